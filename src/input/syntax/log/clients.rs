//! Reconstructs a client's configuration from the values that it logged.
//!
//! A dump prints defaults too, and the client treats an explicit value differently from the same value by
//! default. A value therefore counts as set only if it differs from the release's default or another line
//! proves it.

use super::digest::{Digest, Dump, DumpKind, LoggedSetting};
use crate::{
    base::{
        source::Source,
        spelling,
        version::{Version, VersionSet, release},
    },
    input::{
        client::{
            ClientLayer, Editable, Explicit, LayerOrigin, LayerSetting, LayerValue, LayeredClient,
            SettingLocation,
        },
        document::{ClientKind, ClientMetadata, DeclaredReleases, Entry, Gap, GapKind, Host},
    },
    kafka::{self, BrokerSetting, KeyId, Layout, Role, apache_release_for_platform, releases_beginning_with},
};

/// The placeholder that Kafka logs instead of a password.
pub(super) const HIDDEN: &str = "[hidden]";
const IDEMPOTENCE: &str = "enable.idempotence";

/// Returns the logged settings to check: Apache Kafka settings, and unused keys that look like misspellings
/// of them.
///
/// Other keys come from a vendor's build, or are intended for a serializer or a framework.
pub(super) fn relevant_settings(dump: &Dump) -> impl Iterator<Item = &LoggedSetting> {
    dump.settings.iter().filter(|LoggedSetting { key, value, .. }| {
        match (role(dump).client(), KeyId::named(key)) {
            (None, _) => BrokerSetting::all().iter().any(|setting| setting.name == key),
            (Some(client), Some(id)) => value.is_some() && id.is_known_to(client),
            (Some(_), None) => {
                value.is_none() && spelling::closest(key, KeyId::all().map(KeyId::name), 2).is_some()
            }
        }
    })
}

pub(super) fn build(dump: &Dump, entries: &[Entry<'_>], log: &Digest, source: &Source) -> LayeredClient {
    let keys: Vec<KeyId> = entries.iter().filter_map(|entry| KeyId::named(entry.key)).collect();
    let logged = logged_release(dump, log);
    let is_unknown_release = logged.is_none() && dump.version.is_some();
    let release = logged.or_else(|| inferred_release(dump, &keys));
    let is_whole = dump.kind == DumpKind::Kafka
        || release.iter().flat_map(|named| named.releases.iter()).any(|version| {
            layout(dump, version).is_some_and(|layout| contains_all_layout_keys(&keys, layout))
        });

    // Without a version line, --client may select any release.
    let has_started = dump.version.is_some();
    let releases = match &release {
        Some(named) if has_started => named.releases,
        _ => VersionSet::ALL,
    };

    let mut layer =
        ClientLayer::new(entries.iter().flat_map(|entry| settings_for_entry(dump, *entry, releases)));
    layer.open = (!is_whole).then(|| format!("the dump at line {} is incomplete", dump.line).into());
    let missing = if is_whole { ClientLayer::default() } else { missing_settings(dump, &keys, releases) };

    let reader = (dump.kind == DumpKind::Kafka).then_some(ClientKind::Broker);
    let gap = is_unknown_release.then(|| {
        Gap::new(GapKind::LOG, "logs", format!("the client at line {} logs an unknown release", dump.line))
    });

    let mut client = LayeredClient {
        role: Some(role(dump)),
        name: Some(format!("logged at line {}", dump.line)),
        site: entries.first().map(|entry| entry.key_span),
        metadata: ClientMetadata {
            host: Some(Host::Log),
            reader,
            release,
            application: dump.line,
            ..ClientMetadata::default()
        },
        is_complete: has_started && is_whole && reader.is_none(),
        has_started,
        gaps: gap.into_iter().collect(),
        ..LayeredClient::new(source, vec![missing, layer])
    };

    if !has_started
        && !dump.is_idempotent
        && let Some(entry) =
            entries.iter().find(|entry| (entry.key, entry.known_value()) == (IDEMPOTENCE, Some("true")))
    {
        mark_unproven_idempotence(&mut client, *entry, &keys);
    }
    client
}

/// Builds a layer that marks the keys missing from a truncated dump as unknown.
///
/// A key without a default stays unset, because its presence alone would change the client's behaviour.
fn missing_settings(dump: &Dump, keys: &[KeyId], releases: VersionSet) -> ClientLayer {
    let definitions =
        releases.newest().and_then(|version| layout(dump, version)).into_iter().flat_map(Layout::iter);
    let missing = definitions.filter(|definition| {
        let has_value = definition.default.value() != kafka::Value::Null
            || (dump.is_transactional && definition.key == kafka::key::TRANSACTIONAL_ID);
        has_value && !keys.contains(&definition.key)
    });
    ClientLayer::new(missing.map(|definition| {
        LayerSetting::from_framework(definition.key.name(), LayerValue::Unknown, "missing from the log")
    }))
}

const fn role(dump: &Dump) -> Role {
    match dump.kind {
        DumpKind::Producer => Role::Producer,
        DumpKind::Consumer => Role::Consumer,
        DumpKind::ShareConsumer => Role::ShareConsumer,
        DumpKind::AdminClient => Role::Admin,
        DumpKind::Kafka => Role::Broker,
    }
}

fn layout(dump: &Dump, version: Version) -> Option<&'static Layout> {
    Layout::of(role(dump).client()?, version)
}

fn contains_all_layout_keys(keys: &[KeyId], layout: &Layout) -> bool {
    layout.iter().all(|definition| keys.contains(&definition.key))
}

/// Returns the release that the client logged, falling back to that of the nearest dump from the same
/// container.
fn logged_release(dump: &Dump, log: &Digest) -> Option<DeclaredReleases> {
    let versioned = log.dumps.iter().filter(|other| other.stream == dump.stream && other.version.is_some());
    let text = versioned.min_by_key(|other| other.line.abs_diff(dump.line))?.version.as_deref()?;
    let number = text.split(|character: char| !character.is_ascii_digit() && character != '.').next()?;

    let prefix = |parts: usize| number.split('.').take(parts).collect::<Vec<_>>().join(".");
    let releases = if text.ends_with("-ccs") || text.ends_with("-ce") {
        releases_beginning_with(apache_release_for_platform(number)?)
    } else {
        // Vendors append their own build number.
        let exact_release = [4, 3]
            .into_iter()
            .find_map(|parts| Version::parse(&prefix(parts)).filter(|version| version.index().is_some()));
        VersionSet::one(exact_release.or_else(|| releases_beginning_with(&prefix(2)).newest())?)
    };
    (!releases.is_empty())
        .then(|| DeclaredReleases { releases, because: format!("the log reports Kafka version {number}") })
}

/// Infers the client's possible releases by finding those that define exactly the logged keys.
fn inferred_release(dump: &Dump, keys: &[KeyId]) -> Option<DeclaredReleases> {
    let matches = |version: &Version| {
        layout(dump, *version)
            .is_some_and(|layout| layout.len() == keys.len() && contains_all_layout_keys(keys, layout))
    };
    let releases: VersionSet = VersionSet::ALL.iter().filter(matches).collect();
    (!releases.is_empty())
        .then(|| DeclaredReleases { releases, because: "inferred from the settings in the log".into() })
}

/// Converts a logged entry to settings: a default, overridden by an explicit setting on the releases where
/// the value must have been set.
fn settings_for_entry(dump: &Dump, entry: Entry<'_>, releases: VersionSet) -> Vec<LayerSetting> {
    let setting = |value, explicit| LayerSetting {
        explicit,
        ..LayerSetting::new(entry.key, value, LayerOrigin::File(SettingLocation::of(entry, Editable::NONE)))
    };
    let value = parse_value(entry);
    let mut set: VersionSet = releases.iter().filter(|version| !is_default(dump, entry, *version)).collect();
    if (entry.key, entry.known_value()) == (IDEMPOTENCE, Some("true")) && dump.is_idempotent {
        set = set.union(releases.intersection(idempotence_bug_releases()));
    }
    if set == releases {
        // A broker's values are all passed on, defaults included.
        let explicit = if dump.kind == DumpKind::Kafka { Explicit::Unknown } else { Explicit::Yes };
        return vec![setting(value, explicit)];
    }
    let explicit = (!set.is_empty()).then(|| setting(value.clone(), Explicit::Yes).with_releases(set));
    [setting(value, Explicit::No)].into_iter().chain(explicit).collect()
}

/// These releases log `enable.idempotence = true` by default, but apply it only if it is explicit (KAFKA-13598).
const MISLEADING_RELEASES: &[Version] = &[release!("3.0.0"), release!("3.1.0")];

fn idempotence_bug_releases() -> VersionSet {
    MISLEADING_RELEASES.iter().copied().collect()
}

/// Marks idempotence as unknown on the releases where the dump alone does not prove that it is enabled.
fn mark_unproven_idempotence(client: &mut LayeredClient, entry: Entry<'_>, keys: &[KeyId]) {
    let unknown = LayerSetting::from_framework(
        IDEMPOTENCE,
        LayerValue::Unknown,
        "the log does not show whether it is set",
    );
    client.layers.push(ClientLayer::new([unknown.with_releases(idempotence_bug_releases())]));
    let may_have_logged = |version| match &client.metadata.release {
        Some(named) => named.releases.contains(version),
        None => keys.iter().all(|key| key.definition(kafka::ClientType::Producer, version).is_some()),
    };
    if idempotence_bug_releases().iter().any(may_have_logged) {
        let reason = "on 3.0.0 and 3.1.0, this log does not show whether enable.idempotence takes effect";
        let gap = Gap::unknown_value(IDEMPOTENCE).at(entry.key_span);
        client.gaps.push(Gap { reason: reason.into(), releases: Some(MISLEADING_RELEASES), ..gap });
    }
}

fn parse_value(entry: Entry<'_>) -> LayerValue {
    match entry.marked_value() {
        "null" => LayerValue::Unset,
        HIDDEN => LayerValue::Unknown,
        text if text.contains("...") || text.contains("***") => LayerValue::Unknown,
        text => match text.strip_prefix('[').and_then(|list| list.strip_suffix(']')) {
            Some(list) => LayerValue::Known(list.split(", ").map(class_name).collect::<Vec<_>>().join(",")),
            None => class_name(text).into(),
        },
    }
}

fn class_name(text: &str) -> &str {
    text.strip_prefix("class ").unwrap_or(text)
}

/// Whether the client logs this value when the key is not set.
fn is_default(dump: &Dump, entry: Entry<'_>, version: Version) -> bool {
    let Some(key) = KeyId::named(entry.key) else { return false };
    let Some(client) = role(dump).client() else { return false };
    // A vendor's build may have keys of a later release.
    let Some(definition) = key.definition(client, version) else { return true };

    let default = definition.default.value();
    match (entry.key, entry.marked_value()) {
        (IDEMPOTENCE, "false") if dump.was_downgraded => true,
        ("acks", "-1") => default.as_text() == Some("all"),
        ("client.id", id) => is_generated_id(dump, id),
        // These defaults depend on the JVM.
        ("ssl.protocol", "TLSv1.2")
        | ("ssl.enabled.protocols", "[TLSv1.2]")
        | ("ssl.keymanager.algorithm", "IbmX509" | "PKIX") => true,
        _ => {
            let LayerValue::Known(text) = parse_value(entry) else { return false };
            kafka::Value::parse(definition.kind, &text).is_ok_and(|value| value == default)
        }
    }
}

fn is_generated_id(dump: &Dump, id: &str) -> bool {
    let Some(("producer" | "consumer" | "adminclient", suffix)) = id.split_once('-') else {
        return id.is_empty();
    };
    let suffix = dump
        .value("group.id")
        .and_then(|group| suffix.strip_prefix(group)?.strip_prefix('-'))
        .unwrap_or(suffix);
    suffix.parse::<u32>().is_ok()
        || ["transactional.id", "group.instance.id"].iter().any(|key| dump.value(key) == Some(suffix))
}
