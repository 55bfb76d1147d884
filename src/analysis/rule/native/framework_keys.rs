//! Checks the key names in the files of Streams and Connect, including client keys after a prefix.

use super::{
    foreign,
    foreign::{Foreign, KeyOwner},
    framework_config::check_key_release,
    names, slips,
};
use crate::{
    analysis::{
        finding::Outcome,
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
            nearest,
        },
    },
    input::client::ClientEntry,
    kafka::{ClientType, KeyId, Role, prefix::PrefixKind},
    model::framework::Framework,
};

/// The prefixes of Debezium's schema history clients: the one used since 2.0, then the older one.
pub(super) const HISTORY_PREFIXES: [&str; 2] = ["schema.history.internal.", "database.history."];

/// The prefix of the settings that Iceberg's sink passes to all of its own clients.
pub(super) const ICEBERG_PREFIX: &str = "iceberg.kafka.";

/// The minimum length of a name that is reported as misspelled. A shorter one may be a plugin key that no table
/// lists.
pub(super) const MIN_TYPO_LENGTH: usize = 12;

const WORKERS: [Framework; 2] = [Framework::Distributed, Framework::Standalone];

pub(super) fn check_keys(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let role = cx.file.role;
    for entry in file.client.entries() {
        if let Some(framework) = file.frameworks.first() {
            check_key_release(cx, framework.framework(), entry);
        }

        if let Some((client, name)) = split_client_prefix(role, entry.key) {
            check_prefixed_key(cx, entry, name, &[client]);
        } else if role == Role::Connector {
            match entry.key.strip_prefix(ICEBERG_PREFIX) {
                Some(name) => check_prefixed_key(cx, entry, name, &ClientType::ALL),
                None => report_typo(cx, entry, entry.key, nearest_connector_key(entry.key), connector_keys()),
            }
        } else if role == Role::ConnectWorker && has_plugin_prefix(entry.key) {
            let intended = nearest_framework_key(&WORKERS, entry.key)
                .filter(|key| !entry.key.starts_with(&format!("{key}.")));
            report_typo(cx, entry, entry.key, intended, worker_keys());
        } else if KeyId::named(entry.key).is_none() {
            check_unprefixed_key(cx, entry);
        }
    }
}

/// Splits a key such as `producer.acks` into the target client and the unprefixed key. The accepted prefixes
/// depend on `role`.
fn split_client_prefix(role: Role, name: &str) -> Option<(ClientType, &str)> {
    let for_history = || {
        let rest = HISTORY_PREFIXES.iter().find_map(|prefix| name.strip_prefix(prefix))?;
        PrefixKind::Plain.split(rest).filter(|(client, _)| *client != ClientType::Admin)
    };
    match role {
        Role::Connector => PrefixKind::Override.split(name).or_else(for_history),
        Role::Streams => PrefixKind::Plain.split(name).or_else(|| PrefixKind::StreamsConsumer.split(name)),
        _ => PrefixKind::Plain.split(name),
    }
}

/// Checks a prefixed entry, which `clients` receive under the key `name`.
pub(super) fn check_prefixed_key(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    name: &str,
    clients: &[ClientType],
) {
    let is_read = |key: KeyId| clients.iter().any(|client| key.is_known_to(*client));
    match KeyId::named(name) {
        Some(key) if is_read(key) => names::check_key_release(cx, entry, key, clients),
        Some(key) => {
            cx.report_at(FileRule::PrefixedKeyOfOtherClient, entry)
                .arg(Argument::Owner, names::clients_with_key(key).join(" and "));
        }
        None => {
            let listed = foreign::suggest_prefixed_key(name, is_read);
            if listed.is_some() || !diagnose_unknown_name(cx, entry, name, is_read) {
                report_typo(
                    cx,
                    entry,
                    name,
                    listed.or_else(|| nearest::closest_key(name, is_read)).map(KeyId::name),
                    KeyId::all().filter(|key| is_read(*key)).map(KeyId::name),
                );
            }
        }
    }
}

/// Checks an unprefixed key that is not a client key, in the file of a Streams application or a Connect
/// worker.
fn check_unprefixed_key(cx: &mut FileContext<'_>, entry: ClientEntry<'_>) {
    let name = entry.key;
    let role = cx.file.role;
    let is_read = |key: KeyId| ClientType::ALL.into_iter().any(|client| key.is_known_to(client));
    if role == Role::Streams && is_unprefixed_topic_key(name) {
        cx.report_at(FileRule::TopicKeyInClient, entry)
            .variant(Variant::Prefix)
            .arg(Argument::Meant, format!("topic.{name}"));
        return;
    }

    let listed = foreign::correct_known_typo(name);
    let is_typo = Foreign::named(name).is_some_and(|foreign| foreign.whose == KeyOwner::Typo);
    if !is_typo && diagnose_unknown_name(cx, entry, name, is_read) {
        return;
    }

    let framework_key = || {
        if role == Role::Streams {
            nearest::closest_name(KeyOwner::Streams.keys(), name)
                .or_else(|| nearest_framework_key(&[Framework::Streams], name))
        } else if Framework::Distributed.releases_of(name).is_empty() {
            nearest::closest_name(KeyOwner::Connect.keys(), name)
                .or_else(|| nearest_framework_key(&WORKERS, name))
                .or_else(|| key_without_extra_word(name))
        } else {
            None
        }
    };
    let client_key = listed.or_else(|| nearest::closest_key(name, is_read));
    // A listed typo has one meaning, which the search for slips knows.
    let intended =
        if is_typo && listed.is_none() { None } else { client_key.map(KeyId::name).or_else(framework_key) };

    if role == Role::Streams {
        let client_keys = KeyId::all().filter(|key| is_read(*key)).map(KeyId::name);
        report_typo(cx, entry, name, intended, Framework::Streams.names().chain(client_keys));
    } else {
        report_typo(cx, entry, name, intended, worker_keys());
    }
}

/// Whether Streams would give a key to its internal topics if it had the prefix `topic.`.
fn is_unprefixed_topic_key(name: &str) -> bool {
    Foreign::named(name).is_some_and(|foreign| foreign.whose == KeyOwner::Topic)
        && !matches!(name, "num.partitions" | "replication.factor")
}

fn worker_keys() -> impl Iterator<Item = &'static str> {
    WORKERS.into_iter().flat_map(Framework::names)
}

fn connector_keys() -> impl Iterator<Item = &'static str> {
    Framework::SinkConnector.names().chain(Framework::SourceConnector.names())
}

/// Reports an unknown name that is caused by a missing key-value separator. Returns true in that case, or if
/// the name is a known key of another product.
fn diagnose_unknown_name(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    name: &str,
    is_read: impl Fn(KeyId) -> bool,
) -> bool {
    foreign::is_listed(name)
        || names::check_client_separator(cx, entry, is_read)
        || names::check_framework_separator(cx, entry)
}

/// Suggests the closest framework key for the misspelled `name`.
fn nearest_framework_key(frameworks: &[Framework], name: &str) -> Option<&'static str> {
    let keys = || frameworks.iter().flat_map(|framework| framework.names());
    if keys().any(|key| key == name) { None } else { nearest::closest_name(keys(), name) }
}

/// Returns the standard connector key that `name` is probably a misspelling of.
fn nearest_connector_key(name: &str) -> Option<&'static str> {
    let may_be_typo = name.len() >= MIN_TYPO_LENGTH
        && name.contains('.')
        && KeyId::named(name).is_none()
        && !foreign::is_listed(name)
        && !connector_keys().any(|key| key == name);
    if !may_be_typo {
        return None;
    }
    nearest::closest_name(connector_keys().filter(|key| key.contains('.')), name)
}

/// Returns the worker key that results from removing one inner word of `name`, as in
/// `rest.advertised.host.port`.
fn key_without_extra_word(name: &str) -> Option<&'static str> {
    let words: Vec<&str> = name.split('.').collect();
    if words.len() <= 3 {
        return None;
    }

    let omit = |index: usize| [&words[..index], &words[index + 1..]].concat().join(".");
    let shorter: Vec<String> = (1..words.len() - 1).map(omit).collect();
    KeyOwner::Connect.keys().find(|key| shorter.iter().any(|name| name == key))
}

/// Whether a worker passes a setting on to a plugin or an internal topic.
pub(super) fn has_plugin_prefix(name: &str) -> bool {
    const PREFIXES: [&str; 9] = [
        "admin.listeners.",
        "config.providers.",
        "config.storage.",
        "header.converter.",
        "key.converter.",
        "listeners.",
        "offset.storage.",
        "status.storage.",
        "value.converter.",
    ];
    (PREFIXES.iter().any(|prefix| name.starts_with(prefix)) || PrefixKind::Override.split(name).is_some())
        && !KeyOwner::Connect.keys().any(|key| key == name)
}

/// Reports `name`, the end of an entry's key, as a slip in one of `known_keys`, or else as a
/// misspelling of `intended`.
fn report_typo(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    name: &str,
    intended: Option<&'static str>,
    known_keys: impl Iterator<Item = &'static str>,
) {
    let slip = slips::find_slip(cx.file, entry, name, known_keys);
    let Some((rule, intended)) = slip.or(intended.map(|key| (FileRule::MisspeltKey, key))) else {
        return;
    };
    let prefix = entry.key.strip_suffix(name).unwrap_or_default();
    let severity = KeyId::named(intended).map(|key| cx.misnamed_key_grade(key).severity);
    let report = cx.report_at(rule, entry).renames_to(&format!("{prefix}{intended}"));
    // Other rules decide whether the framework starts without the key.
    if let Some(severity) = severity {
        report.grade(severity, Outcome::SilentlyDifferent);
    }
}
