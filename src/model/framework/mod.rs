//! Determines which clients a framework creates on a given release, and the settings that each receives.
//!
//! The defaults, overrides and prefixes of each framework are data, in the tables in this directory. This
//! module applies them and adds the little conditional logic that they cannot express. [`crate::effective`]
//! then resolves each client's effective values.

mod config;
mod connect;
mod definitions;
mod keys;
mod merge;
mod mirror;
#[cfg(feature = "differential")]
pub mod mutation;
mod prefixed;
mod streams;
mod streams_classes;
mod table;
#[cfg(test)]
mod tests;

pub use config::{FrameworkClient, FrameworkClientName, FrameworkConfig, Ignored};
pub use definitions::{Accepts, FrameworkKey, connect_classes};
pub(crate) use keys::missing_class_exception;
pub use prefixed::Prefixed;
pub use streams_classes::{STREAMS_CLASSES, StreamsClass};
pub use table::Framework;

use crate::{
    base::version::{Version, VersionSet},
    input::document::{Because, UNKNOWN},
    kafka::{KeyId, Role, java_trim, key, prefix::PrefixKind},
    model::effective::{
        Effective, RawSetting, Refusal, SESSION_KEYS, SetBy, is_unknown, provider_refusals, resolve,
    },
};
use config::{ExpandedTemplate, Flow, UNKNOWN_VALUE};
use merge::SettingsMerger;
use table::{CLIENTS, ClientSpec, ConditionState, ForwardedKeys, PrefixSpec, TEXTS, UNMEASURED};

/// The origin of a setting that a connector inherits from its worker.
pub(crate) const SET_BY_WORKER: SetBy = SetBy::Framework { because: Because::WorkerFile, of: None };

/// The result of applying a framework's configuration on one release.
///
/// It lists the framework's own start-up failures and the clients that it creates. Clients are listed even if
/// the framework fails, and their settings are not resolved until `resolve` is called.
pub struct FrameworkInstance<'f> {
    /// The framework's own start-up failures, in the order in which it checks for them.
    pub refusals: Vec<Refusal>,
    /// The clients that the framework creates, in creation order.
    pub clients: Vec<FrameworkClient<'f>>,
    framework: Framework,
    version: Version,
    complete: bool,
    may_use_streams_protocol: bool,
}

impl Framework {
    /// Detects the framework that reads a file with this role. Returns `None` for plain clients and brokers.
    fn detect(role: Role, settings: &[RawSetting<'_>]) -> Option<Self> {
        let has = |keys: &[&str]| settings.iter().any(|line| keys.contains(&line.key));
        // MirrorMaker's connectors are sources, although they have `topics`.
        let is_mirror =
            |line: &RawSetting<'_>| line.key == "connector.class" && line.value.contains(".connect.mirror.");
        match role {
            Role::Streams => Some(Self::Streams),
            Role::ConnectWorker if has(&["offset.storage.file.filename"]) => Some(Self::Standalone),
            Role::ConnectWorker => Some(Self::Distributed),
            Role::Connector if has(&["topics", "topics.regex"]) && !settings.iter().any(is_mirror) => {
                Some(Self::SinkConnector)
            }
            Role::Connector => Some(Self::SourceConnector),
            Role::MirrorMaker => Some(Self::MirrorMaker),
            _ => None,
        }
    }

    /// Returns the framework whose `ConfigDef` validates the file. Each MirrorMaker 2 flow runs a distributed
    /// worker.
    pub(self) const fn validating_framework(self) -> Self {
        if let Self::MirrorMaker = self { Self::Distributed } else { self }
    }
}

impl<'a> FrameworkConfig<'a> {
    /// Builds the framework configurations for a file with this role: one for the file, or one for each
    /// enabled MirrorMaker 2 flow. Empty if no framework reads the file.
    #[must_use]
    pub fn read(role: Role, settings: &[RawSetting<'a>]) -> Vec<Self> {
        match Framework::detect(role, settings) {
            Some(Framework::MirrorMaker) => {
                enabled_flows(settings).map(|flow| Self::for_flow(flow, settings)).collect()
            }
            Some(framework) => vec![Self::new(framework, None, settings, settings.to_vec())],
            None => Vec::new(),
        }
    }

    fn for_flow(flow: Flow, settings: &[RawSetting<'a>]) -> Self {
        let worker_settings = mirror::worker_settings(settings, &flow.target);
        let connector_settings = mirror::connector_settings(settings, &flow.name);
        let file = Self::new(Framework::MirrorMaker, Some(flow), settings, worker_settings);
        Self { top_level: settings.to_vec(), connector_settings, ..file }
    }

    fn new(
        framework: Framework,
        flow: Option<Flow>,
        file_settings: &[RawSetting<'a>],
        settings: Vec<RawSetting<'a>>,
    ) -> Self {
        let clients = CLIENTS.iter().filter(|client| client.framework == framework);
        let mut prefixes: Vec<&'static str> =
            clients.flat_map(|client| client.prefixes).map(|prefix| prefix.text).collect();
        prefixes.sort_unstable();
        prefixes.dedup();

        let mut file = Self {
            framework,
            flow,
            settings,
            top_level: Vec::new(),
            connector_settings: Vec::new(),
            client_settings: Vec::new(),
            expanded: Vec::new(),
            instance_ids: Vec::new(),
        };

        // Collect the client settings under each prefix.
        for template in prefixes {
            let prefix = file.expand_template(template).text;
            let matching = file_settings.iter().filter_map(|line| {
                Some(RawSetting { key: line.key.strip_prefix(prefix.as_str())?, ..*line })
            });
            file.client_settings
                .extend(matching.filter(|line| is_client_key(line.key)).map(|line| (template, line)));
        }

        let members = file.client_settings.iter().filter(|(_, line)| line.key == "group.instance.id");
        let members = members.filter_map(|(_, line)| Some((line.by.entry()?, format!("{}-N", line.value))));
        file.instance_ids = members.collect();
        file.expanded = TEXTS.iter().map(|text| file.expand_template(text)).collect();
        file
    }

    /// Layers this connector's client overrides over the settings of `worker`, which gives the configuration
    /// of its tasks. Only the connector's settings keep their entry indices.
    #[must_use]
    pub fn on_worker(&self, worker: &Self) -> Self {
        let inherited: Vec<RawSetting<'a>> =
            worker.settings.iter().map(|line| RawSetting { by: SET_BY_WORKER, ..*line }).collect();
        let mut joined = Self::new(worker.framework, None, &inherited, inherited.clone());
        let overrides = self.client_settings.iter().filter_map(|(template, line)| {
            let (client, _) = PrefixKind::Override.split(template)?;
            Some((client.prefix(), *line))
        });
        joined.client_settings.extend(overrides);
        joined
    }

    fn flow(&self) -> Option<&str> {
        self.flow.as_ref().map(|flow| flow.name.as_str())
    }

    /// Returns the name of the MirrorMaker 2 flow if the file has several, because their clients have the
    /// same names.
    #[must_use]
    pub fn qualifier(&self) -> Option<&str> {
        self.flow.as_ref().filter(|flow| flow.is_one_of_several).map(|flow| flow.name.as_str())
    }

    /// Whether the framework's behaviour was recorded on this release. Otherwise it is assumed to match the
    /// adjacent releases.
    #[must_use]
    pub fn is_measured(&self, version: Version) -> bool {
        !UNMEASURED
            .iter()
            .any(|(framework, releases)| *framework == self.framework && releases.contains(version))
    }

    /// Returns the highest-priority key prefix for `client` that all of `versions` support. Falls back to one
    /// that the last version supports.
    pub(crate) fn prefix(&self, client: &str, versions: &[Version]) -> String {
        let mut prefixes = self.general_prefixes(client);
        let on_all = |prefix: &&PrefixSpec| versions.iter().all(|version| prefix.releases.contains(*version));
        // The earliest of these releases may not support any prefix yet.
        let at_end =
            |prefix: &&PrefixSpec| versions.last().is_some_and(|version| prefix.releases.contains(*version));
        let last = prefixes.clone().rfind(on_all).or_else(|| prefixes.rfind(at_end));
        last.map_or_else(String::new, |prefix| self.expand_template(prefix.text).text)
    }

    /// Returns the prefixes that pass arbitrary keys to `client`, from lowest to highest priority.
    pub(crate) fn prefixes(&self, client: &str, version: Version) -> Vec<String> {
        let current = self.general_prefixes(client).filter(|prefix| prefix.releases.contains(version));
        current.map(|prefix| self.expand_template(prefix.text).text).collect()
    }

    /// Returns the key prefixes for `client` across all releases, excluding those that forward only security
    /// settings.
    fn general_prefixes(&self, client: &str) -> impl DoubleEndedIterator<Item = &'static PrefixSpec> + Clone {
        let clients =
            CLIENTS.iter().filter(move |spec| spec.framework == self.framework && spec.name == client);
        clients.flat_map(|spec| spec.prefixes).filter(|prefix| prefix.forwards != ForwardedKeys::Security)
    }

    /// Applies the configuration on one release. Returns `None` if that release lacks the framework.
    #[must_use]
    pub fn instantiate(&self, version: Version, complete: bool) -> Option<FrameworkInstance<'_>> {
        let framework = self.framework;
        let release = VersionSet::one(version);
        let candidates = CLIENTS
            .iter()
            .filter(|client| client.framework == framework && client.releases.overlaps(release));
        // A release in which the framework creates no clients lacks the framework.
        candidates.clone().next()?;

        // Validate the framework's own keys.
        let is_whole = complete && framework != Framework::MirrorMaker;
        let mut refusals = self.provider_refusals(version);
        refusals.extend(keys::validate(
            framework.validating_framework(),
            version,
            &self.settings,
            complete,
            is_whole,
        ));

        // Run the framework's other checks, and find out which of its optional features are enabled.
        let state = if framework == Framework::Streams {
            let state = streams::evaluate_conditions(self, version, complete);
            refusals.extend(streams::validate(self, version, state, complete));
            state
        } else {
            refusals.extend(connect::check_topic_creation(self, version, complete));
            if complete {
                refusals.extend(connect::check_plugin_types(framework, &self.settings, version));
                refusals.extend(connect::check_default_topic_group(self, version));
            }
            if framework == Framework::MirrorMaker {
                refusals.extend(mirror::validate(self, version, complete));
            }
            connect::evaluate_conditions(self, version, complete)
        };

        // Build the clients that those features do not rule out.
        let mut clients: Vec<FrameworkClient<'_>> = Vec::new();
        for client in candidates.filter(|client| state.meets(client.when) != Some(false)) {
            // If it is unknown whether a client is created at start-up or later, list it only once.
            if clients.iter().all(|other| other.name != client.name) {
                clients.push(self.build_client(client, version, state, complete));
            }
        }

        let may_use_streams_protocol =
            framework == Framework::Streams && streams::may_use_own_protocol(self, version, complete);
        Some(FrameworkInstance { refusals, clients, framework, version, complete, may_use_streams_protocol })
    }

    /// Returns the config provider failures of all the framework's configuration objects, from 2.3.0.
    fn provider_refusals(&self, version: Version) -> Vec<Refusal> {
        let mut refusals = Vec::new();
        for lines in [&self.top_level, &self.settings, &self.connector_settings] {
            for refusal in provider_refusals(version, lines) {
                if !refusals.contains(&refusal) {
                    refusals.push(refusal);
                }
            }
        }
        refusals
    }

    fn build_client<'f>(
        &'f self,
        client: &'static ClientSpec,
        version: Version,
        state: ConditionState,
        complete: bool,
    ) -> FrameworkClient<'f> {
        let owner = self.flow().unwrap_or(client.owner);
        let mut inner = SettingsMerger::merge(self, client, version, state, complete).finish(client, owner);
        if self.framework == Framework::Streams {
            streams::finalize_main_consumer(self, &mut inner, version, complete);
        } else {
            if complete {
                connect::apply_default_address(self, &mut inner, version);
            }
            inner.refusals.extend(connect::check_storage_topic_name(self, client.name));
            inner.refusals.extend(connect::check_rebalance_timeout(self, client.name, version));
        }
        inner
    }

    /// Returns the last framework setting with this name, which is the one that takes effect.
    fn last_setting(&self, name: &str) -> Option<&RawSetting<'a>> {
        self.settings.iter().rfind(|line| line.key == name)
    }

    /// Substitutes the `{name}` variables in a template. A variable that the file does not set becomes an
    /// unknown value.
    fn expand_template(&self, text: &str) -> ExpandedTemplate {
        let mut expanded = ExpandedTemplate { text: String::new(), source_entry: None };
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, remaining) = after.split_once('}').unwrap_or((after, ""));
            expanded.text += before;
            rest = remaining;
            let flow = self.flow.as_ref().and_then(|flow| match name {
                "source" => Some(&flow.source),
                "target" => Some(&flow.target),
                "flow" => Some(&flow.name),
                _ => None,
            });
            if let Some(name) = flow {
                expanded.text += name;
                continue;
            }
            // The workers of each flow form their own group.
            if let ("group", None, Some(flow)) = (name, self.last_setting("group.id"), &self.flow) {
                expanded.text += &flow.source;
                expanded.text += "-mm2";
                continue;
            }
            let non_blank = |name| self.last_setting(name).filter(|line| !java_trim(line.value).is_empty());
            let (line, after) = match name {
                // `KafkaStreams` names its clients after `client.id`, and generates a random one if it is not
                // set.
                "client" => {
                    non_blank("client.id").map_or((non_blank("application.id"), "-N"), |id| (Some(id), ""))
                }
                "group" => (self.last_setting("group.id"), ""),
                name => (self.last_setting(name), ""),
            };
            match line {
                Some(line) => {
                    expanded.text += java_trim(line.value);
                    expanded.text += after;
                    expanded.source_entry = expanded.source_entry.or(line.by.entry());
                }
                None => expanded.text += UNKNOWN_VALUE,
            }
        }
        expanded.text += rest;
        expanded
    }
}

impl<'f> FrameworkInstance<'f> {
    /// Resolves one of the framework's clients, including the framework's own start-up failures. Returns
    /// `None` if the release has no such client.
    #[must_use]
    pub fn resolve(&self, client: &FrameworkClient<'f>) -> Option<Effective<'f>> {
        Some(self.resolve_in_isolation(client)?.with_earlier_refusals(self.refusals.iter()))
    }

    /// Resolves one of the framework's clients, ignoring the framework's own start-up failures.
    #[must_use]
    pub fn resolve_in_isolation(&self, client: &FrameworkClient<'f>) -> Option<Effective<'f>> {
        let mut effective = if client.role == Role::ConnectWorker {
            connect::resolve_group_member(
                self.framework.validating_framework(),
                self.version,
                client,
                self.complete,
            )?
        } else {
            // A connector's configuration is never complete, because its worker supplies the rest.
            let complete = self.complete
                && !matches!(self.framework, Framework::SourceConnector | Framework::SinkConnector);
            resolve(client.role, self.version, &client.settings, complete)?
        };

        // A transactional id that depends on an unknown condition may be absent, so it proves no transactions.
        let is_optional_id = |setting: &RawSetting<'_>| {
            setting.key == key::TRANSACTIONAL_ID.name() && setting.value == UNKNOWN
        };
        if client.settings.iter().any(is_optional_id) {
            effective.guarantees.transactional.take_if(|is_transactional| *is_transactional);
        }

        effective.is_assigned = ASSIGNED_CONSUMERS.contains(&client.name);

        if self.may_use_streams_protocol && !effective.is_assigned {
            for setting in &mut effective.settings {
                if SESSION_KEYS.contains(&setting.definition.key) {
                    setting.leave_to_broker();
                }
            }
        }
        Some(effective.with_earlier_refusals(client.refusals.iter()))
    }
}

/// The consumers that `assign()` their partitions: `StoreChangelogReader` and `GlobalStreamThread` of
/// Streams, `KafkaBasedLog` of Connect, `MirrorSourceTask` and `OffsetSyncStore` of MirrorMaker 2.
const ASSIGNED_CONSUMERS: [&str; 8] = [
    "config-topic-consumer",
    "global-consumer",
    "offset-topic-consumer",
    "restore-consumer",
    "source-consumer",
    "source-offset-consumer",
    "status-topic-consumer",
    "target-consumer",
];

/// Returns the MirrorMaker 2 flows that are or may be enabled, in the order of `clusters`.
fn enabled_flows(settings: &[RawSetting<'_>]) -> impl Iterator<Item = Flow> {
    let last = |name: &str| settings.iter().rfind(|line| line.key == name).map(|line| java_trim(line.value));
    let clusters: Vec<&str> = last("clusters")
        .unwrap_or_default()
        .split(',')
        .map(java_trim)
        .filter(|name| !name.is_empty())
        .collect();

    let mut flows = Vec::new();
    for source in &clusters {
        for target in clusters.iter().filter(|target| *target != source) {
            let name = format!("{source}->{target}");
            let is_enabled = last(&format!("{name}.enabled"))
                .is_some_and(|text| text.eq_ignore_ascii_case("true") || is_unknown(text, false));
            if is_enabled {
                let location = "offset-syncs.topic.location";
                let location = last(&format!("{name}.{location}")).or_else(|| last(location));
                flows.push(Flow {
                    source: (*source).to_owned(),
                    target: (*target).to_owned(),
                    name,
                    is_one_of_several: false,
                    syncs_at_target: location == Some("target"),
                });
            }
        }
    }

    let is_one_of_several = flows.len() > 1;
    flows.into_iter().map(move |flow| Flow { is_one_of_several, ..flow })
}

/// Whether any client reads a key with this name.
fn is_client_key(key: &str) -> bool {
    KeyId::named(key).is_some() || key.starts_with("config.providers") || key.starts_with("default.list.")
}
