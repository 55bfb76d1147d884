//! The clients that Spring Boot builds from `spring.kafka.*`: `KafkaProperties` and `KafkaAutoConfiguration`.

use std::collections::BTreeSet;

use super::{
    binder::Binder,
    keys::{self, Kind},
    variables::spelled_like,
};
use crate::{
    base::version::{VersionSet, releases},
    input::client::{Origin, Problem, Setting, Value},
    input::config_source::{ClientDraft, Definition, defaults, is_for_other_role, relaxed, text_of},
    input::document::{Host, Reader},
    kafka::prefix::PrefixKind,
};

pub(super) const PREFIX: &str = "spring.kafka";
pub(super) const BOOTSTRAP_SERVERS: &str = "bootstrap.servers";
pub(crate) const TRANSACTION_PREFIX: &str = "spring.kafka.producer.transaction-id-prefix";
pub(super) const OVERRULED: &str = "overruled-by-spring";
const DEFAULT: &str = "Spring Boot's default";

/// The releases that come with Spring Boot 3.1 and later, which have `KafkaConnectionDetails`.
const CONNECTION_DETAILS: VersionSet = releases!("3.4.0"..);
/// From Spring Boot 3.5, the connection details include the security protocol.
const PROTOCOL_IN_DETAILS: VersionSet = releases!("3.9.1"..);

/// The client that a property is for, from its relaxed name after `spring.kafka`.
pub(super) fn role_of(name: &str) -> Reader {
    match name.split('.').next().unwrap_or_default() {
        "producer" => Reader::Producer,
        "consumer" | "listener" => Reader::Consumer,
        "admin" => Reader::Admin,
        "streams" => Reader::Streams,
        _ => Reader::Clients,
    }
}

fn prefix(role: Reader) -> &'static str {
    match role {
        Reader::Producer => "spring.kafka.producer",
        Reader::Consumer => "spring.kafka.consumer",
        Reader::Admin => "spring.kafka.admin",
        Reader::Streams => "spring.kafka.streams",
        _ => PREFIX,
    }
}

/// The result of `KafkaProperties.build…Properties()`. `format` names the default serializers: `String`.
pub(super) fn kafka_properties(binder: &Binder<'_>, role: Reader, format: &str) -> Vec<Setting> {
    let mut settings = defaults(&[(BOOTSTRAP_SERVERS, "localhost:9092")], DEFAULT);
    settings.extend(section(binder, Reader::Clients));
    settings.retain(|setting| !is_for_other_role(&setting.key, role));
    settings.retain(|setting| role == Reader::Streams || !is_for_streams(binder, &setting.key));
    if role == Reader::Clients {
        return settings;
    }
    let own = section(binder, role);
    for default in role_defaults(binder, role, format) {
        if own.iter().all(|setting| setting.key != default.key) {
            let shared = settings.iter().rfind(|setting| setting.key == default.key);
            settings.extend(shared.and_then(|shared| overruled(shared, &default, role, reach(&default))));
        }
        settings.push(default);
    }
    settings.extend(own);
    settings
}

/// Whether a shared key has the prefix of a client, in an application whose Kafka Streams removes it.
pub(super) fn is_for_streams(binder: &Binder<'_>, key: &str) -> bool {
    let has = |name| binder.versions.stream_binders.contains(name);
    PrefixKind::Plain.split(key).is_some() && (has("kafka-streams") || has(super::STREAMS_LIBRARY))
}

/// The named properties of one client, or of all, and then its `properties` map.
pub(super) fn section(binder: &Binder<'_>, role: Reader) -> Vec<Setting> {
    let written =
        binder.environment.under(PREFIX).into_iter().map(|found| relaxed(found.property.name_after(PREFIX)));
    let names: BTreeSet<String> = written.filter(|name| role_of(name) == role).collect();
    let mut settings = Vec::new();
    for (name, property) in names.iter().filter_map(|name| Some((name, keys::named(name)?))) {
        let releases = binder.boot_releases(keys::releases(name));
        let name = format!("{PREFIX}.{}", property.name);
        // Properties that only Spring reads are bound too, since a bad value stops the application.
        let mut bound = binder.field_on(releases, &name, property.kind, property.key.unwrap_or(&name));
        let Some(key) = property.key.filter(|_| name != TRANSACTION_PREFIX) else { continue };
        if matches!(key, "batch.size" | "fetch.min.bytes") {
            bound.iter_mut().for_each(narrow_to_int);
        }
        // Spring Boot 1.5 has too few properties for their absence to be worth reporting.
        let missing = releases!("1.0.0"..).difference(releases);
        let ignored = bound.last().filter(|_| !missing.is_empty()).cloned();
        settings.extend(ignored.map(|setting| {
            let meant = spelled_like(name_in_file(&setting), format!("{PREFIX}.properties.{key}"));
            let problem = Problem::of_setting("key-unknown-to-spring").variant("unknown");
            let problem = problem.with("key", name_in_file(&setting)).with("meant", meant);
            setting.on(missing).ignored(problem)
        }));
        settings.extend(bound);
    }
    settings.extend(binder.map(&format!("{}.properties", prefix(role))));
    settings
}

/// `KafkaProperties` casts some sizes to `int`.
#[expect(clippy::cast_possible_truncation, reason = "Java's cast truncates too")]
fn narrow_to_int(setting: &mut Setting) {
    if let Some(bytes) = text_of(setting).and_then(|text| text.parse::<i64>().ok()) {
        setting.value = Value::Known((bytes as i32).to_string());
    }
}

fn role_defaults(binder: &Binder<'_>, role: Reader, format: &str) -> Vec<Setting> {
    let classes = |kind: &str| {
        let class = Value::Known(format!("org.apache.kafka.common.serialization.{format}{kind}"));
        ["key", "value"]
            .map(|part| Setting::framework(format!("{part}.{}", kind.to_lowercase()), class.clone(), DEFAULT))
    };
    let since_boot_2_2 = binder.boot_releases(releases!("2.3.0"..));
    let isolation =
        Setting::framework("isolation.level", "read_uncommitted".into(), DEFAULT).on(since_boot_2_2);
    match role {
        Reader::Producer => classes("Serializer").into(),
        Reader::Consumer => classes("Deserializer").into_iter().chain([isolation]).collect(),
        _ => Vec::new(),
    }
}

/// The client that the auto-configuration creates.
pub(super) fn client(binder: &Binder<'_>, role: Reader, declared: Definition<'_>) -> ClientDraft {
    let mut draft = ClientDraft::new(Host::Spring, role, &format!("{}.properties", prefix(role)), declared);
    draft.settings = kafka_properties(binder, role, "String");
    prefer_named_servers(&mut draft.settings, binder.boot_releases(CONNECTION_DETAILS));
    prefer_named_protocol(binder, role, &mut draft.settings);
    if role == Reader::Producer {
        let mut prefix = binder.field(TRANSACTION_PREFIX, Kind::Text, "transactional.id");
        // The factory appends a counter, so an empty prefix enables transactions too.
        prefix
            .iter_mut()
            .filter(|setting| text_of(setting) == Some(""))
            .for_each(|setting| setting.value = "0".into());
        let own_id = draft.settings.iter().rfind(|setting| setting.key == "transactional.id").cloned();
        if let Some((id, prefix)) = own_id.zip(prefix.last()) {
            let problem = Problem::of_setting(OVERRULED).variant("prefix").with("key", name_in_file(&id));
            draft.settings.push(id.ignored(problem.with("other-key", name_in_file(prefix))));
        }
        draft.settings.extend(prefix);
        enable_idempotence_for_transactions(&mut draft);
    } else if role == Reader::Consumer {
        // `KafkaMessageListenerContainer`, from spring-kafka 2.3.
        let commits = Setting::framework(
            "enable.auto.commit",
            "false".into(),
            "the listener container commits offsets",
        );
        draft.settings.insert(0, commits.on(binder.boot_releases(releases!("2.3.0"..))));
        draft.settings.extend(binder.environment.property("spring.kafka.listener.ack-mode"));
    } else if role == Reader::Streams
        && let Some(name) = binder.environment.property("spring.application.name")
    {
        draft.settings.insert(
            0,
            Setting::framework("application.id", name.value, "Spring Boot uses spring.application.name"),
        );
    }
    draft
}

/// `DefaultKafkaProducerFactory.enableIdempotentBehaviour`
pub(super) fn enable_idempotence_for_transactions(draft: &mut ClientDraft) {
    if draft.sets("transactional.id") {
        draft.settings.insert(
            0,
            Setting::framework("enable.idempotence", "true".into(), "Spring enables it for transactions"),
        );
    }
}

/// The connection details replace `bootstrap.servers` of the maps with the named property, or its default.
pub(super) fn prefer_named_servers(settings: &mut Vec<Setting>, releases: VersionSet) {
    let named = settings
        .iter()
        .rposition(|setting| setting.key == BOOTSTRAP_SERVERS && !written(setting).contains("properties"));
    if let Some(named) = named {
        prefer(settings, named, releases);
    }
}

fn prefer_named_protocol(binder: &Binder<'_>, role: Reader, settings: &mut Vec<Setting>) {
    let named = |role: Reader, settings: &[Setting]| {
        let name = format!("{}securityprotocol", prefix(role).replace('.', ""));
        let index = settings
            .iter()
            .rposition(|setting| setting.key == "security.protocol" && written(setting) == name)?;
        (text_of(&settings[index]) != Some("")).then_some(index)
    };
    // From 3.5.0 to at least 4.0.4, the consumer gets the shared protocol even if it has its own. 4.0.10 is correct.
    let ignores_own = match binder.versions.of("spring-boot") {
        _ if role != Reader::Consumer => VersionSet::NONE,
        Some(boot) if boot.numbers > [4, 0, 4] => VersionSet::NONE,
        Some(_) => binder.boot_releases(PROTOCOL_IN_DETAILS),
        None => releases!("3.9.1".."4.1.2"),
    };
    let (own, shared) = (named(role, settings), named(Reader::Clients, settings));
    let uses_own = binder.boot_releases(PROTOCOL_IN_DETAILS).difference(ignores_own);
    for (winner, releases) in [(own.or(shared), uses_own), (shared, ignores_own)] {
        if let Some(index) = winner {
            prefer(settings, index, releases);
        }
    }
}

/// Lets a setting win over later ones on some releases.
fn prefer(settings: &mut Vec<Setting>, index: usize, releases: VersionSet) {
    let winner = settings[index].clone();
    let mut loser = None;
    for later in settings[index + 1..].iter_mut().filter(|later| later.key == winner.key) {
        loser = overruled(later, &winner, Reader::Clients, releases);
        later.releases = Some(reach(later).difference(releases));
    }
    settings.extend(loser);
}

/// Marks a setting that loses to a default of Spring Boot. `role` has the named property that would win.
fn overruled(setting: &Setting, default: &Setting, role: Reader, releases: VersionSet) -> Option<Setting> {
    let value = text_of(default).filter(|_| matches!(default.origin, Origin::Framework(_)))?;
    let written = name_in_file(setting);
    let meant = spelled_like(written, format!("{}.{}", prefix(role), setting.key.replace('.', "-")));
    let problem = Problem::new(OVERRULED, &setting.key).with("key", written);
    let problem = problem.variant("default").with("given", value).with("meant", meant);
    (text_of(setting).map(str::trim) != Some(value)).then(|| setting.clone().on(releases).ignored(problem))
}

fn name_in_file(setting: &Setting) -> &str {
    setting.location().map_or(&setting.key, |location| &location.written)
}

fn reach(setting: &Setting) -> VersionSet {
    setting.releases.unwrap_or(VersionSet::ALL)
}

/// The letters of a setting's property or variable, in lower case.
fn written(setting: &Setting) -> String {
    setting.location().map(|location| relaxed(&location.written).replace('.', "")).unwrap_or_default()
}
