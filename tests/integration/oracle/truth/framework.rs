//! Compares the predicted settings of a framework's clients with the settings that the real framework passed
//! to them.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use ackward::{
    effective::{RawSetting, Reason, Refusal, StartupVerdict},
    framework::{FrameworkClient, FrameworkConfig, FrameworkInstance},
    kafka::{KeyId, Role},
    version::Version,
};
use serde::{Deserialize, Serialize};

use super::{comparison::Disagreement, scenario};

/// The value of a setting that ackward does not know.
const UNKNOWN: &str = "‹unknown›";
const JSON: &str = "org.apache.kafka.connect.json.JsonConverter";

type Entries = &'static [(&'static str, &'static str)];

/// The name in the harness, the role and the minimal configuration of each framework.
pub(crate) const FRAMEWORKS: [(&str, Role, Entries); 6] = [
    ("streams", Role::Streams, &[("application.id", "app"), ("bootstrap.servers", "localhost:1")]),
    (
        "distributed",
        Role::ConnectWorker,
        &[
            ("bootstrap.servers", "localhost:1"),
            ("group.id", "g"),
            ("key.converter", JSON),
            ("value.converter", JSON),
            ("internal.key.converter", JSON),
            ("internal.value.converter", JSON),
            ("config.storage.topic", "c"),
            ("offset.storage.topic", "o"),
            ("status.storage.topic", "s"),
        ],
    ),
    (
        "standalone",
        Role::ConnectWorker,
        &[
            ("bootstrap.servers", "localhost:1"),
            ("key.converter", JSON),
            ("value.converter", JSON),
            ("internal.key.converter", JSON),
            ("internal.value.converter", JSON),
            ("offset.storage.file.filename", "/tmp/offsets"),
        ],
    ),
    ("source-connector", Role::Connector, &[("name", "NAME"), ("connector.class", "com.example.Connector")]),
    (
        "sink-connector",
        Role::Connector,
        &[("name", "NAME"), ("connector.class", "com.example.Connector"), ("topics", "t")],
    ),
    (
        "mirror-maker",
        Role::MirrorMaker,
        &[
            ("clusters", "A,B"),
            ("A.bootstrap.servers", "localhost:1"),
            ("B.bootstrap.servers", "localhost:2"),
            ("A->B.enabled", "true"),
        ],
    ),
];

/// A configuration of a framework.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Setup {
    /// The index of the framework in [`FRAMEWORKS`].
    pub framework: usize,
    /// The settings, by key.
    pub entries: BTreeMap<String, String>,
}

/// The recorded result of passing a configuration to a real framework.
///
/// An outcome is either complete or a delta from the outcome of the framework's minimal configuration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "outcome", rename_all = "kebab-case")]
pub(crate) enum FrameworkOutcome {
    /// The framework accepts the configuration.
    Starts {
        /// The configuration of each client, by name. In a delta, `None` marks a client that is not created.
        clients: BTreeMap<String, Option<Client>>,
    },
    /// The framework rejects the configuration.
    Refuses(RecordedException),
    /// The release has no such framework, or its jars are unavailable.
    NoSuchFramework,
}

/// The settings that a framework passes to one client, or the exception thrown while building them.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
pub(crate) struct Client {
    /// The client's settings. In a delta, `None` marks a key that is not set.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, Option<String>>,
    /// The exception thrown while building the settings, if any.
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    pub refused: Option<RecordedException>,
}

/// An exception thrown by a framework.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct RecordedException {
    /// The simple class name of the innermost exception.
    pub exception: String,
    /// The setting that caused the exception.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// The reason code, as in ackward's JSON output.
    pub reason: String,
}

impl FrameworkOutcome {
    /// Applies this delta to `base` and returns the complete outcome.
    pub(crate) fn apply_to(self, base: &Self) -> Self {
        let (Self::Starts { clients }, Self::Starts { clients: base_clients }) = (&self, base) else {
            return self;
        };
        let mut all = base_clients.clone();
        for (name, differing) in clients {
            match differing {
                None => drop(all.remove(name)),
                Some(differing) if differing.refused.is_some() => {
                    drop(all.insert(name.clone(), Some(differing.clone())));
                }
                Some(differing) => {
                    let client = all.entry(name.clone()).or_default().get_or_insert_with(Client::default);
                    client.settings.extend(differing.settings.clone());
                    client.settings.retain(|_, value| value.is_some());
                }
            }
        }
        Self::Starts { clients: all }
    }
}

impl Setup {
    /// Returns the minimal configuration of a framework.
    pub(crate) fn minimal(framework: usize) -> Self {
        let entries = FRAMEWORKS[framework].2.iter().map(|&(key, value)| (key.to_owned(), value.to_owned()));
        Self { framework, entries: entries.collect() }
    }

    /// Returns the role of the framework's configuration file.
    pub(crate) const fn role(&self) -> Role {
        FRAMEWORKS[self.framework].1
    }

    /// Returns the entries as raw settings for the resolver.
    pub(crate) fn raw_settings(&self) -> Vec<RawSetting<'_>> {
        self.entries
            .iter()
            .enumerate()
            .map(|(entry, (key, value))| RawSetting::from_entry(key, value, entry))
            .collect()
    }

    /// Parses the format that `Display` writes. A key without a value is removed from the minimal
    /// configuration.
    pub(crate) fn parse(line: &str) -> Result<Self, String> {
        let mut fields = line.split('|').map(str::trim);
        let name = fields.next().unwrap_or_default();
        let framework = FRAMEWORKS
            .iter()
            .position(|known| known.0 == name)
            .ok_or_else(|| format!("no framework `{name}`"))?;
        let mut setup = Self::minimal(framework);
        for field in fields {
            match field.split_once('=') {
                Some((key, value)) => {
                    drop(setup.entries.insert(scenario::unescape(key)?, scenario::unescape(value)?));
                }
                None if setup.entries.remove(field).is_some() => {}
                None => return Err(format!("`{field}` sets nothing")),
            }
        }
        Ok(setup)
    }
}

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, _, needed) = FRAMEWORKS[self.framework];
        f.write_str(name)?;
        for (key, value) in self.entries.iter().filter(|(key, value)| !needed.contains(&(key, value))) {
            write!(f, " | {}={}", scenario::escape(key), scenario::escape(value))?;
        }
        for (key, _) in needed.iter().filter(|(key, _)| !self.entries.contains_key(*key)) {
            write!(f, " | {key}")?;
        }
        Ok(())
    }
}

/// Returns every mismatch between the prediction and the recorded outcome for one configuration on one
/// release.
pub(crate) fn compare_framework(
    setup: &Setup,
    version: Version,
    recorded: &FrameworkOutcome,
) -> Vec<Disagreement> {
    let name = FRAMEWORKS[setup.framework].0;
    let settings = setup.raw_settings();
    let files = FrameworkConfig::read(setup.role(), &settings);
    let resolved = files.first().and_then(|file| file.instantiate(version, true));
    let differs = |aspect: String, ours: String, real: String| {
        vec![Disagreement { kind: format!("{name}: {aspect}"), ours, real }]
    };
    match (&resolved, recorded) {
        (Some(_), FrameworkOutcome::NoSuchFramework) if files[0].is_measured(version) => {
            differs("whether it can be measured".into(), "yes".into(), "no".into())
        }
        (_, FrameworkOutcome::NoSuchFramework) => Vec::new(),
        (None, _) => differs("whether the release has it".into(), "no".into(), "yes".into()),
        (Some(resolved), FrameworkOutcome::Refuses(real))
            if predicts_exception(&resolved.refusals, real) || is_jvm_dependent(setup, real) =>
        {
            Vec::new()
        }
        (Some(resolved), FrameworkOutcome::Refuses(real)) => {
            let (ours, real) = (format_predicted(&resolved.refusals), format_recorded(Some(real)));
            differs(format!("{ours} <> {real}"), ours, real)
        }
        (Some(resolved), FrameworkOutcome::Starts { clients }) => {
            // Only the REST server rejects an invalid listener address, and the harness does not create one.
            let is_rest_failure =
                |refusal: &&Refusal| refusal.key_name().is_some_and(|key| key.ends_with("listeners"));
            // A path that a config provider is allowed to read may well exist.
            let may_pass = |refusal: &&Refusal| {
                refusal.reason == Reason::ConfigProviderFile && refusal.part.is_some() && !refusal.certain
            };
            let mut refusals =
                resolved.refusals.iter().filter(|refusal| !is_rest_failure(refusal) && !may_pass(refusal));
            if let Some(refusal) = refusals.next() {
                let ours = format_predicted(std::slice::from_ref(refusal));
                return differs(format!("{ours} <> starts"), ours, "starts".into());
            }
            clients
                .iter()
                .flat_map(|(client, recorded)| {
                    compare_inner_client(name, resolved, client, recorded.as_ref(), version)
                })
                .collect()
        }
    }
}

/// Whether a recorded failure can only be predicted by a JVM: a third-party class that the harness lacks, an
/// algorithm of a security provider, or a pattern that `java.util.regex` rejects.
fn is_jvm_dependent(setup: &Setup, real: &RecordedException) -> bool {
    real.key.as_deref().is_some_and(|key| {
        let mut settings = setup.entries.iter().filter(|(name, _)| {
            // MirrorMaker prefixes keys with a cluster or a flow.
            name.strip_suffix(key).is_some_and(|before| matches!(before, "" | "A." | "B." | "A->B."))
        });
        real.reason == "class-not-found" && settings.any(|(_, value)| is_external_class(value))
            || key.starts_with("inter.worker.") && key.contains("algorithm")
            || key == "topics.regex"
    })
}

/// Whether `name` could be a class on the class path outside kafka-clients.
fn is_external_class(name: &str) -> bool {
    let name = name.trim();
    let is_built_in = ["org.apache.kafka.clients.", "org.apache.kafka.common."]
        .iter()
        .any(|package| name.starts_with(package));
    !name.is_empty() && !is_built_in
}

fn compare_inner_client(
    framework: &str,
    resolved: &FrameworkInstance<'_>,
    name: &str,
    recorded: Option<&Client>,
    version: Version,
) -> Vec<Disagreement> {
    // MirrorMaker also creates workers for disabled flows, to send heartbeats.
    let name = match name.split_once(' ') {
        Some(("A->B", name)) => name,
        Some(_) => return Vec::new(),
        None => name,
    };
    // A connector's configuration does not determine which clients it creates, and no MirrorMaker flow has a
    // sink.
    let may_lack = framework.ends_with("-connector") || framework == "mirror-maker";
    let (Some(recorded), Some(client)) =
        (recorded, resolved.clients.iter().find(|client| client.name == name))
    else {
        let missing = Disagreement {
            kind: format!("{framework}: {name}"),
            ours: "is not made".into(),
            real: "is made".into(),
        };
        return if may_lack { Vec::new() } else { vec![missing] };
    };
    if client.role == Role::ConnectWorker && resolved.refusals.is_empty() {
        let verdict = resolved.resolve(client).map(|effective| effective.construction().verdict);
        let agrees = verdict == Some(StartupVerdict::Depends)
            || (verdict == Some(StartupVerdict::Refuses)) == recorded.refused.is_some();
        let found = Disagreement {
            kind: format!("{framework}: whether {name} starts"),
            ours: format!("{verdict:?}"),
            real: format_recorded(recorded.refused.as_ref()),
        };
        return if agrees { Vec::new() } else { vec![found] };
    }
    if client.role == Role::ConnectWorker {
        return Vec::new();
    }
    if let Some(real) = &recorded.refused {
        if predicts_exception(&client.refusals, real) || is_admin_failure(resolved, client, real) {
            return Vec::new();
        }
        let (ours, real) = (format_predicted(&client.refusals), format_recorded(Some(real)));
        return vec![Disagreement { kind: format!("{framework}: {name}: {ours} <> {real}"), ours, real }];
    }
    if !client.refusals.is_empty() {
        let ours = format_predicted(&client.refusals);
        return vec![Disagreement {
            kind: format!("{framework}: {name}: {ours} <> starts"),
            ours,
            real: "starts".into(),
        }];
    }
    let is_read = |name: &&str| {
        let role = client.role.client();
        KeyId::named(name)
            .is_some_and(|key| role.is_some_and(|client| key.definition(client, version).is_some()))
    };
    let keys =
        client.settings.iter().map(|setting| setting.key).chain(recorded.settings.keys().map(String::as_str));
    let keys: BTreeSet<&str> =
        keys.filter(|key| !is_unobservable_key(framework, client.name, key)).filter(is_read).collect();
    let differing = keys.into_iter().filter_map(|key| {
        let ours = client
            .settings
            .iter()
            .find(|setting| setting.key == key)
            .map(|setting| normalize_value(key, setting.value));
        let real = recorded
            .settings
            .get(key)
            .cloned()
            .flatten()
            .map(|value| mask_instance_number(key, &normalize_value(key, &value)));
        // A connector that requires exactly-once leaves these settings to its worker, and the harness has only one.
        let depends_on_worker =
            framework == "source-connector" && matches!(key, "enable.idempotence" | "transactional.id");
        if depends_on_worker && ours.as_deref() == Some(UNKNOWN) {
            return None;
        }

        let kind = format!("{framework}: {name}: {key}");
        (ours != real).then(|| Disagreement { kind, ours: format!("{ours:?}"), real: format!("{real:?}") })
    });
    differing.collect()
}

/// Whether the harness cannot observe a key, because it is passed to the constructor separately or configures
/// providers that the framework has already resolved.
pub(crate) fn is_unobservable_key(framework: &str, client: &str, key: &str) -> bool {
    let classes = matches!(framework, "streams" | "mirror-maker") && key.ends_with("serializer");
    let by_thread = framework == "streams" && client == "producer" && key == "transactional.id";
    // The harness runs connectors on its own worker.
    let set_by_worker = framework.ends_with("-connector") && key == "bootstrap.servers";
    matches!(key, "client.id" | "config.providers") || classes || by_thread || set_by_worker
}

/// Normalises a value for comparison. Address lists need this because Connect parses and rejoins them.
fn normalize_value(key: &str, value: &str) -> String {
    if key != "bootstrap.servers" {
        return value.trim().to_owned();
    }
    let mut addresses: Vec<&str> = value.split(',').map(str::trim).collect();
    let mut seen = BTreeSet::new();
    addresses.retain(|address| seen.insert(*address));
    addresses.join(",")
}

/// Replaces the thread or task number at the end of an id with `N`.
fn mask_instance_number(key: &str, value: &str) -> String {
    match (key, value.strip_suffix("-7"), value.strip_suffix("-0")) {
        ("group.instance.id", Some(id), _) | ("transactional.id", _, Some(id)) => format!("{id}-N"),
        _ => value.to_owned(),
    }
}

/// Whether a recorded failure of the main consumer comes from the admin client's settings. From 1.1.0 to
/// 2.6.3 the main consumer's settings depend on those of the admin client, which is created first and also
/// throws.
fn is_admin_failure(
    resolved: &FrameworkInstance<'_>,
    client: &FrameworkClient<'_>,
    real: &RecordedException,
) -> bool {
    let admin = resolved
        .clients
        .iter()
        .find(|client| client.name == "admin")
        .filter(|_| client.name == "main-consumer");
    let effective = admin.and_then(|admin| resolved.resolve(admin));
    effective.is_some_and(|admin| {
        predicts_exception(&admin.refusals, real)
            || admin.refusals.iter().any(|refusal| refusal.key_name() == real.key.as_deref())
    })
}

/// Whether any predicted start-up failure matches the recorded exception. If several values are invalid, the
/// one reported first may vary by release.
fn predicts_exception(ours: &[Refusal], real: &RecordedException) -> bool {
    ours.iter().any(|refusal| {
        // A class loader's exception names the class but not the key.
        let is_loader_failure =
            real.reason.starts_with("unknown: IllegalName") && refusal.reason == Reason::ClassNotFound;
        // A config provider's exception names the class or the file.
        let is_provider_failure =
            matches!(refusal.reason, Reason::ConfigProviderClass | Reason::ConfigProviderFile);
        let is_same = refusal.reason.name() == real.reason
            && (is_provider_failure || refusal.key_name() == real.key.as_deref());
        refusal.exception == real.exception && (is_loader_failure || is_same)
    })
}

fn format_predicted(refusals: &[Refusal]) -> String {
    refusals.first().map_or_else(
        || "starts".into(),
        |refusal| {
            format!("{} {} {}", refusal.exception, refusal.reason.name(), refusal.key_name().unwrap_or("-"))
        },
    )
}

fn format_recorded(refused: Option<&RecordedException>) -> String {
    refused.map_or_else(
        || "starts".into(),
        |refused| {
            format!("{} {} {}", refused.exception, refused.reason, refused.key.as_deref().unwrap_or("-"))
        },
    )
}
