//! Finds the keys that are valid at the cursor, using the input readers to determine how they are spelled.

use super::cursor::Cursor;
use crate::{
    base::version::Version,
    input::{
        document::{Host, Syntax},
        frameworks::{
            application,
            config_source::relaxed_name,
            spring::{self, PropertyDescription},
        },
    },
    kafka::{ClientType, KeyId, Role, family::Trait, key},
    lsp::{clients::DocumentClients, key_info::KeyInfo, workspace::OpenDocument},
    model::{classify::is_named_for_kafka, resolve::ClientConfig},
};

/// A made-up key, inserted to see which clients receive it. Unlike a real key, it does not make an unrelated
/// file or map look like Kafka configuration.
const PROBE: &str = "ackwardprobe";

/// The maximum number of prefix segments to probe. No framework uses more.
const MAX_PREFIX_PARTS: usize = 12;

pub(super) struct KeyCandidate {
    /// The name, relative to the cursor's YAML parents.
    pub(super) name: String,
    /// The length of the suffix of `name` that remains a single key in YAML. The segments before it are
    /// nested maps.
    pub(super) flat_length: usize,
    pub(super) info: Option<KeyInfo>,
    /// The type description and named values, if the candidate is a Spring property.
    pub(super) spring_type: Option<(&'static str, &'static [&'static str])>,
}

/// Returns the keys to suggest at the cursor, best first.
pub(super) fn find(
    document: OpenDocument<'_>,
    cursor: &Cursor<'_>,
    file_name: &str,
) -> Option<Vec<KeyCandidate>> {
    let mut clients = DocumentClients::load_without_code(document, &cursor.text_with_keys(&[]))?;
    let hosts: Vec<_> = clients.configs().map(|(config, _)| config.client.host()).collect();
    let typed = format!("{}{}", cursor.parents, cursor.key);
    let is_application = application::has_application_file_name(file_name);

    let may_be_spring =
        hosts.contains(&Some(Host::Spring)) || (hosts.is_empty() && "spring.".starts_with(&typed));
    let mut candidates = Vec::new();
    if typed.starts_with("spring.k") || (is_application && may_be_spring) {
        candidates.extend(
            spring_properties(cursor, clients.project_settings.releases.newest()?)
                .chain(spring_map_prefixes(cursor)),
        );
    }

    // A new file configures no client until it has a key, but its name may indicate its purpose.
    if hosts.is_empty()
        && !is_application
        && !cursor.is_in_map
        && !cursor.is_embedded
        && cursor.siblings.is_empty()
        && is_named_for_kafka(file_name)
    {
        clients = DocumentClients::load_without_code(
            document,
            &cursor.text_with_keys(&[key::BOOTSTRAP_SERVERS.name().into()]),
        )?;
    }

    candidates.extend(probe_typed_prefixes(document, cursor)?);
    for (config, releases) in
        clients.configs().filter(|(config, _)| document.is_same_file(config.client.source()))
    {
        candidates.extend(insertable_keys(&config, releases.releases.newest()?, cursor));
    }
    Some(candidates)
}

fn spring_properties(cursor: &Cursor<'_>, version: Version) -> impl Iterator<Item = KeyCandidate> {
    spring::names().filter(move |name| spring::releases_of(name).contains(version)).filter_map(
        move |suffix| {
            let full = format!("spring.kafka.{suffix}");
            let name = strip_parents(&full, cursor)?;
            let property = PropertyDescription::named(&full)?;
            let client =
                suffix.split('.').next()?.parse().ok().and_then(Role::client).unwrap_or(ClientType::Producer);
            let definition = property.key.and_then(|key| KeyId::named(&key)?.definition(client, version));
            Some(KeyCandidate {
                name: name.into(),
                flat_length: 0,
                info: definition.map(|definition| KeyInfo::for_client_key(definition, version)),
                spring_type: Some((property.value, spring::constants(suffix))),
            })
        },
    )
}

/// Returns the prefixes of Spring's `properties` maps, which accept native Kafka keys.
fn spring_map_prefixes(cursor: &Cursor<'_>) -> impl Iterator<Item = KeyCandidate> {
    let groups = Role::ALL.map(|role| format!("{role}.")).into_iter().chain([String::new()]);
    groups.filter_map(|group| {
        let map = format!("spring.kafka.{group}properties.");
        PropertyDescription::named(&format!("{map}{PROBE}"))?;
        Some(KeyCandidate {
            name: strip_parents(&map, cursor)?.into(),
            flat_length: 0,
            info: None,
            spring_type: None,
        })
    })
}

/// Finds candidates by inserting a probe after each prefix of the typed key. If a client receives a probe,
/// its keys are valid after that prefix.
fn probe_typed_prefixes(document: OpenDocument<'_>, cursor: &Cursor<'_>) -> Option<Vec<KeyCandidate>> {
    let ends = cursor.key.match_indices('.').map(|(index, _)| index + 1).take(MAX_PREFIX_PARTS);
    let probes: Vec<_> = ends.chain([0]).map(|end| (&cursor.key[..end], format!("{PROBE}{end}"))).collect();
    let keys: Vec<String> = probes.iter().map(|(prefix, probe)| format!("{prefix}{probe}")).collect();
    let clients = DocumentClients::load_without_code(document, &cursor.text_with_keys(&keys))?;
    let mut candidates = Vec::new();
    for (config, releases) in clients.configs() {
        let received = || config.settings.explicit.iter().map(|setting| setting.key);
        for (prefix, _) in probes.iter().filter(|(_, probe)| received().any(|key| key == probe)) {
            let keys = available_keys(&config, releases.releases.newest()?).into_iter();
            candidates.extend(keys.filter_map(|(key, info)| {
                make_candidate(&config, cursor, format!("{prefix}{key}"), &key, info)
            }));
        }
    }
    Some(candidates)
}

/// Returns a client's keys, spelled as they would be if a fix inserted them.
fn insertable_keys(config: &ClientConfig<'_>, version: Version, cursor: &Cursor<'_>) -> Vec<KeyCandidate> {
    let client = config.client;
    let is_in_client_block = client.entries().any(|entry| {
        entry.source().name() == client.source().name()
            && cursor.siblings.contains(&(entry.line, &*client.name_of(entry.key)))
    });
    let prefix = config.prefix(None, &[version]);

    let spelled = available_keys(config, version).into_iter().filter_map(|(key, info)| {
        let full = client.name_of(&format!("{prefix}{key}"));
        // A bare key or an environment variable does not determine its position in a nested file.
        let is_full_path = full.strip_suffix(&key).is_some_and(|path| !path.is_empty());
        let fits_anywhere = !cursor.is_embedded
            && (is_full_path || !client.is_part() || client.syntax() == Syntax::Environment);
        let name = if is_in_client_block {
            &full
        } else if fits_anywhere {
            strip_parents(&full, cursor)?
        } else {
            return None;
        };
        make_candidate(config, cursor, name.into(), &key, info)
    });
    spelled.collect()
}

fn make_candidate(
    config: &ClientConfig<'_>,
    cursor: &Cursor<'_>,
    name: String,
    key: &str,
    info: KeyInfo,
) -> Option<KeyCandidate> {
    // SmallRye quotes a YAML key that contains dots, so the client does not recognise it.
    let must_nest = cursor.is_in_map && config.client.host() == Some(Host::Quarkus);
    let flat_length = if must_nest { 0 } else { key.len() };
    (!must_nest || cursor.prefix().is_empty()).then_some(KeyCandidate {
        name,
        flat_length,
        info: Some(info),
        spring_type: None,
    })
}

/// Lists the keys that can be set in `config`. For a framework, its own keys come first, followed by the
/// prefixed keys of its clients.
fn available_keys(config: &ClientConfig<'_>, version: Version) -> Vec<(String, KeyInfo)> {
    let mut keys: Vec<_> =
        KeyInfo::framework_keys(config, version).map(|info| (info.name.to_owned(), info)).collect();

    for client in config.resolve(version) {
        let prefixes = config.prefixes(client.inner, version);
        let definitions =
            client.effective.settings.iter().map(|setting| setting.definition).filter(|definition| {
                !definition.internal
                    && ![Trait::Hidden, Trait::Deprecated].into_iter().any(|flag| definition.has_trait(flag))
                    && client.effective.role.client().is_none_or(|client| definition.is_used_by(client))
            });

        for definition in definitions {
            let info = KeyInfo::for_client_key(definition, version);
            for name in definition.key.aliases().chain([info.name]) {
                keys.extend(prefixes.iter().map(|prefix| (format!("{prefix}{name}"), info)));
            }
        }
    }
    keys
}

/// Strips the cursor's YAML parents from a full name, ignoring profile prefixes. Returns `None` if they do
/// not match.
fn strip_parents<'a>(full: &'a str, cursor: &Cursor<'_>) -> Option<&'a str> {
    let mut parents = cursor
        .parents
        .split_terminator('.')
        .skip_while(|name| name.starts_with('%') && !full.starts_with('%'));
    parents.try_fold(full, |rest, parent| {
        rest.split_once('.')
            .filter(|(first, _)| relaxed_name(first) == relaxed_name(parent))
            .map(|(_, rest)| rest)
    })
}
