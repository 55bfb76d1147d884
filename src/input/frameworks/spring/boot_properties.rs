//! The clients that Spring Boot builds from `spring.kafka.*`: `KafkaProperties` and `KafkaAutoConfiguration`.

use std::collections::BTreeSet;

use super::{
    binder_libraries::STREAMS_LIBRARY,
    keys::{self, SpringType},
    property_binder::Binder,
    variables::match_name_style,
};
use crate::{
    base::{
        rule_id,
        version::{VersionSet, releases},
    },
    input::{
        client::{
            Caveat, Correction, LayerOrigin, LayerSetting, LayerValue, OffsetLink, OffsetRoute, Problem,
        },
        document::{Because, ClientKind, FrameworkDefault, Host},
        frameworks::config_source::{
            ClientDraft, Environment, PropertyDefinition, Versions, audit, framework_defaults,
            is_for_other_role, known_text, relaxed_name,
        },
    },
    kafka::prefix::PrefixKind,
};

pub(super) const PREFIX: &str = "spring.kafka";
pub(super) const BOOTSTRAP_SERVERS: &str = "bootstrap.servers";
pub(crate) const TRANSACTION_PREFIX: &str = "spring.kafka.producer.transaction-id-prefix";

/// Whether `name` is [`TRANSACTION_PREFIX`] in any spelling.
#[cfg(feature = "tree-sitter")]
pub(crate) fn is_transaction_prefix(name: &str) -> bool {
    let letters = |text: &str| text.replace(|c: char| !c.is_alphabetic(), "").to_ascii_lowercase();
    letters(name) == letters(TRANSACTION_PREFIX)
}
pub(crate) const ACK_MODE: &str = "spring.kafka.listener.ack-mode";
const DEFAULT: Because = Because::Default(FrameworkDefault::SpringBoot);

/// The releases that come with Spring Boot 3.1 and later, which have `KafkaConnectionDetails`.
const CONNECTION_DETAILS: VersionSet = releases!("3.4.0"..);
/// The releases bundled with Spring Boot 3.5 and later, whose connection details include the security
/// protocol.
const PROTOCOL_IN_DETAILS: VersionSet = releases!("3.9.1"..);

/// Returns the kind of client that a property configures, given its relaxed name after `spring.kafka`.
pub(super) fn role_of(name: &str) -> ClientKind {
    match name.split('.').next().unwrap_or_default() {
        "producer" => ClientKind::Producer,
        "consumer" | "listener" => ClientKind::Consumer,
        "admin" => ClientKind::Admin,
        "streams" => ClientKind::Streams,
        _ => ClientKind::Clients,
    }
}

fn prefix(role: ClientKind) -> &'static str {
    match role {
        ClientKind::Producer => "spring.kafka.producer",
        ClientKind::Consumer => "spring.kafka.consumer",
        ClientKind::Admin => "spring.kafka.admin",
        ClientKind::Streams => "spring.kafka.streams",
        _ => PREFIX,
    }
}

/// Returns the settings that `KafkaProperties.build…Properties()` produces. `format` is the class name prefix
/// of the default serializers, such as `String`.
pub(super) fn kafka_properties(binder: &Binder<'_>, role: ClientKind, format: &str) -> Vec<LayerSetting> {
    let mut settings = framework_defaults(&[(BOOTSTRAP_SERVERS, "localhost:9092")], DEFAULT);
    settings.extend(bind_section(binder, ClientKind::Clients));
    settings.retain(|setting| !is_for_other_role(&setting.key, role));
    settings.retain(|setting| role == ClientKind::Streams || !is_for_streams(binder, &setting.key));
    if role == ClientKind::Clients {
        return settings;
    }

    let role_settings = bind_section(binder, role);
    for default in role_defaults(binder, role, format) {
        if role_settings.iter().all(|setting| setting.key != default.key) {
            let shared = settings.iter().rfind(|setting| setting.key == default.key);
            settings.extend(shared.and_then(|shared| {
                check_default_override(shared, &default, role, applicable_releases(&default))
            }));
        }
        settings.push(default);
    }
    settings.extend(role_settings);
    settings
}

/// Whether a shared key is intended for Kafka Streams: it has a client prefix that Streams strips, and the
/// application uses Streams.
pub(super) fn is_for_streams(binder: &Binder<'_>, key: &str) -> bool {
    let has = |name| binder.versions.stream_binders.contains(name);
    PrefixKind::Plain.split(key).is_some() && (has("kafka-streams") || has(STREAMS_LIBRARY))
}

/// Binds the typed properties of one role, or the shared ones, followed by the corresponding `properties`
/// map.
pub(super) fn bind_section(binder: &Binder<'_>, role: ClientKind) -> Vec<LayerSetting> {
    let written = binder
        .environment
        .definitions_under(PREFIX)
        .into_iter()
        .map(|definition| relaxed_name(definition.property.name_after(PREFIX)));
    let names: BTreeSet<String> = written.filter(|name| role_of(name) == role).collect();

    let mut settings = Vec::new();
    for (name, property) in names.iter().filter_map(|name| Some((name, keys::lookup(name)?))) {
        let releases = binder.boot_releases(keys::releases(name));
        let name = format!("{PREFIX}.{}", property.name);
        // Properties that only Spring reads are bound too, since a bad value stops the application.
        let mut bound =
            binder.bind_field_for_releases(releases, &name, property.kind, property.key.unwrap_or(&name));
        let Some(key) = property.key else { continue };
        // `client` adds the transaction prefix itself.
        if name == TRANSACTION_PREFIX {
            continue;
        }
        if matches!(key, "batch.size" | "fetch.min.bytes") {
            for setting in &mut bound {
                narrow_to_int(setting);
            }
        }

        // Spring Boot 1.5 has too few properties for their absence to be worth reporting.
        let missing = releases!("1.0.0"..).difference(releases);
        if !missing.is_empty()
            && let Some(setting) = bound.last().cloned()
        {
            let suggestion = match_name_style(name_in_file(&setting), format!("{PREFIX}.properties.{key}"));
            let problem = Problem::for_setting(rule_id::KEY_UNKNOWN_TO_SPRING).variant("unknown");
            let problem = problem.with_arg("key", name_in_file(&setting)).with_arg("meant", suggestion);
            let correction = Correction::sets(key, setting.value.text().as_deref());
            settings.push(setting.with_releases(missing).mark_ignored(problem.with_corrections(correction)));
        }
        settings.extend(bound);
    }

    settings.extend(binder.bind_map(&format!("{}.properties", prefix(role))));
    settings
}

/// Truncates a size to 32 bits, as the cast to `int` in `KafkaProperties` does.
#[expect(clippy::cast_possible_truncation, reason = "Java's cast truncates too")]
fn narrow_to_int(setting: &mut LayerSetting) {
    if let Some(bytes) = known_text(setting).and_then(|text| text.parse::<i64>().ok()) {
        setting.value = LayerValue::Known((bytes as i32).to_string());
    }
}

fn role_defaults(binder: &Binder<'_>, role: ClientKind, format: &str) -> Vec<LayerSetting> {
    let classes = |kind: &str| {
        let class = LayerValue::Known(format!("org.apache.kafka.common.serialization.{format}{kind}"));
        ["key", "value"].map(|part| {
            LayerSetting::from_framework(format!("{part}.{}", kind.to_lowercase()), class.clone(), DEFAULT)
        })
    };
    let since_boot_2_2 = binder.boot_releases(releases!("2.3.0"..));
    let isolation = LayerSetting::from_framework("isolation.level", "read_uncommitted".into(), DEFAULT)
        .with_releases(since_boot_2_2);
    match role {
        ClientKind::Producer => classes("Serializer").into(),
        ClientKind::Consumer => classes("Deserializer").into_iter().chain([isolation]).collect(),
        _ => Vec::new(),
    }
}

/// Builds the client that Spring Boot's auto-configuration creates for `role`.
pub(super) fn client(binder: &Binder<'_>, role: ClientKind, declared: PropertyDefinition<'_>) -> ClientDraft {
    let mut draft = ClientDraft::new(Host::Spring, role, &format!("{}.properties", prefix(role)), declared);
    draft.settings = kafka_properties(binder, role, "String");
    prefer_typed_bootstrap_servers(&mut draft.settings, binder.boot_releases(CONNECTION_DETAILS));
    prefer_typed_security_protocol(binder, role, &mut draft.settings);

    // Only the prefix makes Spring Boot create a transaction manager.
    if role != ClientKind::Producer || !binder.environment.get(TRANSACTION_PREFIX).is_empty() {
        draft.offset_links.push(OffsetLink { route: OffsetRoute::ListenerContainer, is_certain: true });
    }

    if role == ClientKind::Producer {
        let mut prefix = binder.bind_field(TRANSACTION_PREFIX, SpringType::Text, "transactional.id");
        // The factory appends a counter, so an empty prefix enables transactions too.
        for setting in prefix.iter_mut().filter(|setting| known_text(setting) == Some("")) {
            setting.value = "0".into();
        }

        let explicit_id = draft.settings.iter().rfind(|setting| setting.key == "transactional.id").cloned();
        if let Some(id) = explicit_id
            && let Some(prefix) = prefix.last()
        {
            let problem = Problem::for_setting(rule_id::OVERRULED_BY_SPRING)
                .variant("prefix")
                .with_arg("key", name_in_file(&id));
            draft.settings.push(id.mark_ignored(problem.with_arg("other-key", name_in_file(prefix))));
        }
        draft.settings.extend(prefix);
        enable_idempotence_for_transactions(&mut draft);
        draft.caveats = template_caveats(binder.environment);
    } else if role == ClientKind::Consumer {
        let commits = LayerSetting::from_framework(
            "enable.auto.commit",
            "false".into(),
            "the listener container commits offsets",
        );
        draft.settings.insert(0, commits.with_releases(releases_without_auto_commit(binder.versions)));
        draft.settings.extend(binder.environment.property(ACK_MODE));
    } else if role == ClientKind::Streams
        && let Some(name) = binder
            .environment
            .property("spring.application.name")
            .map(|name| name.value)
            .or_else(|| binder.environment.served_name.clone().map(LayerValue::Known))
    {
        draft.settings.insert(
            0,
            LayerSetting::from_framework("application.id", name, "Spring Boot uses spring.application.name"),
        );
    }
    draft
}

/// Returns the caveats of the factory behind Spring Boot's `KafkaTemplate`.
pub(crate) fn template_caveats(environment: &Environment) -> Vec<Caveat> {
    audit::SPRING.for_properties("boot", &[PREFIX], environment)
}

/// Returns the releases on which listener containers disable auto-commit unless it is set. They do from
/// spring-kafka 2.3, in `KafkaMessageListenerContainer.determineAutoCommit`.
pub(crate) fn releases_without_auto_commit(versions: &Versions) -> VersionSet {
    let library = if versions.get("spring-kafka").is_some() { "spring-kafka" } else { "spring-boot" };
    versions.affected_releases(library, releases!("2.3.0"..))
}

/// Enables idempotence by default for a transactional producer, as
/// `DefaultKafkaProducerFactory.enableIdempotentBehaviour` does.
pub(super) fn enable_idempotence_for_transactions(draft: &mut ClientDraft) {
    if draft.is_set_in_file("transactional.id") {
        draft.settings.insert(
            0,
            LayerSetting::from_framework(
                "enable.idempotence",
                "true".into(),
                "Spring enables it for transactions",
            ),
        );
    }
}

/// Makes the typed `bootstrap-servers` property, or its default, override `bootstrap.servers` in the
/// `properties` maps on `releases`, as Spring Boot's connection details do.
pub(super) fn prefer_typed_bootstrap_servers(settings: &mut Vec<LayerSetting>, releases: VersionSet) {
    let named = settings.iter().rposition(|setting| {
        setting.key == BOOTSTRAP_SERVERS && !normalised_name(setting).contains("properties")
    });
    if let Some(named) = named {
        override_later_settings(settings, named, releases);
    }
}

fn prefer_typed_security_protocol(binder: &Binder<'_>, role: ClientKind, settings: &mut Vec<LayerSetting>) {
    let typed_index = |role: ClientKind, settings: &[LayerSetting]| {
        let name = format!("{}securityprotocol", prefix(role).replace('.', ""));
        let index = settings
            .iter()
            .rposition(|setting| setting.key == "security.protocol" && normalised_name(setting) == name)?;
        (known_text(&settings[index]) != Some("")).then_some(index)
    };

    // From 3.5.0 to at least 4.0.4, the consumer gets the shared protocol even if it has its own. 4.0.10 is correct.
    let ignores_own = if role == ClientKind::Consumer {
        match binder.versions.get("spring-boot") {
            Some(boot) if boot.numbers > [4, 0, 4] => VersionSet::NONE,
            Some(_) => binder.boot_releases(PROTOCOL_IN_DETAILS),
            None => releases!("3.9.1".."4.1.2"),
        }
    } else {
        VersionSet::NONE
    };
    let uses_own = binder.boot_releases(PROTOCOL_IN_DETAILS).difference(ignores_own);

    let role_index = typed_index(role, settings);
    let shared_index = typed_index(ClientKind::Clients, settings);
    for (winner, releases) in [(role_index.or(shared_index), uses_own), (shared_index, ignores_own)] {
        if let Some(index) = winner {
            override_later_settings(settings, index, releases);
        }
    }
}

/// Makes the setting at `index` override later settings of the same key on `releases`.
fn override_later_settings(settings: &mut Vec<LayerSetting>, index: usize, releases: VersionSet) {
    let winner = settings[index].clone();
    let mut loser = None;
    for later in settings[index + 1..].iter_mut().filter(|later| later.key == winner.key) {
        loser = check_default_override(later, &winner, ClientKind::Clients, releases);
        later.releases = Some(applicable_releases(later).difference(releases));
    }
    settings.extend(loser);
}

/// Returns a copy of `setting` marked as ignored if a different Spring Boot default overrides it. The
/// suggested replacement is the typed property of `role`.
fn check_default_override(
    setting: &LayerSetting,
    default: &LayerSetting,
    role: ClientKind,
    releases: VersionSet,
) -> Option<LayerSetting> {
    let LayerOrigin::Framework(_) = default.origin else { return None };
    let value = known_text(default)?;

    let written = name_in_file(setting);
    let suggestion = match_name_style(written, format!("{}.{}", prefix(role), setting.key.replace('.', "-")));
    let problem = Problem::new(rule_id::OVERRULED_BY_SPRING, &setting.key).with_arg("key", written);
    let problem = problem.variant("default").with_arg("given", value).with_arg("meant", suggestion);
    (known_text(setting).map(str::trim) != Some(value))
        .then(|| setting.clone().with_releases(releases).mark_ignored(problem))
}

fn name_in_file(setting: &LayerSetting) -> &str {
    setting.location().map_or(&setting.key, |location| &location.raw_key)
}

fn applicable_releases(setting: &LayerSetting) -> VersionSet {
    setting.releases.unwrap_or(VersionSet::ALL)
}

/// Returns the name of a setting's property or environment variable, in lower case and without separators.
fn normalised_name(setting: &LayerSetting) -> String {
    setting.location().map_or_default(|location| relaxed_name(&location.raw_key).replace('.', ""))
}
