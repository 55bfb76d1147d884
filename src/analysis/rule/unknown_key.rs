//! Reports an unknown key that a client rejects, and suggests a replacement.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        native::Foreign,
    },
    base::version::{Family, VersionSet},
    input::client::ClientEntry,
    kafka::{
        KeyId,
        family::{closest_name, lookup, property},
    },
    model::effective::Effective,
};

/// Settings of other clients, each with its librdkafka and its Python equivalent.
const REPLACEMENTS: [(&str, &str, &str); 6] = [
    ("buffer.memory", "queue.buffering.max.kbytes (in KiB)", ""),
    ("sasl.jaas.config", "sasl.username and sasl.password", "sasl_plain_username and sasl_plain_password"),
    ("sasl.password", "sasl.password", "sasl_plain_password"),
    ("sasl.username", "sasl.username", "sasl_plain_username"),
    ("ssl.truststore.certificates", "ssl.ca.pem", "ssl_context"),
    ("ssl.truststore.location", "ssl.ca.location (a PEM file)", "ssl_context"),
];

pub(super) fn report(
    entry: ClientEntry<'_>,
    exception: &str,
    effective: &Effective<'_>,
    check: &mut FileContext<'_>,
) {
    let family = effective.version.family();
    let family_key = lookup(family, entry.key);
    let releases_for = |client| {
        family_key.map_or(VersionSet::NONE, |(key, with_name)| with_name.intersection(key.releases(client)))
    };

    // In a file shared by both roles, each client receives only the keywords that it accepts.
    let mut clients = check.file.views.iter().filter_map(|view| view.role.client());
    if clients.any(|client| releases_for(client).contains(effective.version)) {
        return;
    }

    let releases = effective.role.client().map_or(VersionSet::NONE, releases_for);
    // Later releases of librdkafka accept max.poll.records, but only a share consumer uses it.
    let takes_effect = family_key.is_some_and(|(key, _)| key != property::MAX_POLL_RECORDS);
    let upgrade = releases.iter().find(|release| takes_effect && *release > effective.version);
    let variant = if upgrade.is_some() {
        Variant::LaterRelease
    } else if !releases.is_empty() {
        Variant::OtherRelease
    } else if family_key.is_some() {
        Variant::OtherRole
    } else {
        Variant::Default
    };

    check
        .report_at(FileRule::UnknownKeyRejected, entry)
        .variant(variant)
        .arg(Argument::Exception, exception)
        .arg(Argument::Owner, family)
        .arg(Argument::Client, effective.role.name())
        .arg(Argument::Release, releases.format_with_library())
        .arg(Argument::Instead, upgrade.map_or_default(|first| VersionSet::one(first).format_with_library()))
        .renames_to(suggest_replacement(entry.key, effective).unwrap_or_default());
}

fn suggest_replacement(name: &str, effective: &Effective<'_>) -> Option<&'static str> {
    let family = effective.version.family();
    let dotted = name.replace(['_', '-'], ".");
    if let Some((_, property, keyword)) = REPLACEMENTS.iter().find(|(foreign, ..)| *foreign == dotted) {
        return Some(if family == Family::Librdkafka { property } else { keyword });
    }
    let exists =
        |name: &&str| KeyId::named_in(family, name).is_some_and(|key| effective.setting(key).is_some());
    let own_name = |key| Some(effective.setting(key)?.definition.key.name());
    let counterpart = || own_name(KeyId::named(&dotted)?);
    let successor = || own_name(Foreign::named(&dotted).filter(|old| old.takes_value)?.meant?);
    closest_name(family, name).filter(exists).or_else(counterpart).or_else(successor)
}
