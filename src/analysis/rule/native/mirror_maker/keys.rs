//! Checks the key names in a MirrorMaker 2 file.

use super::{
    super::framework_keys::{MIN_TYPO_LENGTH, check_prefixed_key},
    super::slips::find_slip,
    key_parts::{KeyParts, clusters, known_clusters},
};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        nearest,
    },
    base::version::{VersionSet, releases},
    input::client::ClientEntry,
    kafka::KeyId,
    model::framework::Framework,
};

/// The releases for which the modelled clients were verified against the real MirrorMaker 2.
const MEASURED: VersionSet = releases!("2.8.2"..);

/// Common misspellings that no release accepts, each with the intended key.
const TYPOS: [(&str, &str); 6] = [
    ("group.exclude", "groups.exclude"),
    ("task.max", "tasks.max"),
    ("topic", "topics"),
    ("topic.blacklist", "topics.exclude"),
    ("topic.exclude", "topics.exclude"),
    ("topics.whitelist", "topics"),
];

pub(in crate::analysis::rule) fn check_keys(cx: &mut FileContext<'_>) {
    let clusters = clusters(cx.file);
    let are_clusters_known = known_clusters(cx.file).is_some();
    for entry in cx.file.client.entries() {
        check_filter_name(cx, entry);
        let Some(parts) = clusters.as_ref().map(|clusters| KeyParts::of(entry.key, clusters)) else {
            continue;
        };
        // MirrorMaker has keys of its own that start like a client's, such as `admin.timeout.ms`.
        if parts.client.is_some()
            && let Some((rule, intended)) = find_slip(cx.file, entry, entry.key, known_keys())
        {
            cx.report_at(rule, entry).arg(Argument::Meant, intended);
        } else if let Some(client) = parts.receiver() {
            cx.with_releases(cx.releases.intersection(MEASURED), |cx| {
                check_prefixed_key(cx, entry, parts.name, &[client]);
            });
        } else if parts.client.is_none() && are_clusters_known {
            let typo = suggest_mirror_maker_key(parts.name).map(|key| (FileRule::MisspeltKey, key));
            if let Some((rule, intended)) =
                typo.or_else(|| find_slip(cx.file, entry, parts.name, known_keys()))
            {
                let prefix = entry.key.strip_suffix(parts.name).unwrap_or_default();
                cx.report_at(rule, entry).arg(Argument::Meant, format!("{prefix}{intended}"));
            }
        }
    }
}

fn known_keys() -> impl Iterator<Item = &'static str> {
    Framework::MirrorMaker.names().chain(Framework::Distributed.names())
}

/// Suggests the closest MirrorMaker 2 or worker key for the misspelled `name`.
fn suggest_mirror_maker_key(name: &str) -> Option<&'static str> {
    // Quotes have their own rule.
    if name.starts_with(['"', '\'']) || KeyId::named(name).is_some() || known_keys().any(|key| key == name) {
        return None;
    }

    if let Some((_, intended)) = TYPOS.into_iter().find(|(typo, _)| *typo == name) {
        return Some(intended);
    }
    if name.len() < MIN_TYPO_LENGTH {
        return None;
    }
    nearest::closest_name(known_keys(), name)
}

/// Reports a `*.blacklist` or `*.exclude` filter on releases that support only the other spelling, and so
/// ignore it (KIP-629).
fn check_filter_name(cx: &mut FileContext<'_>, entry: ClientEntry<'_>) {
    let Some((filter, suffix)) = entry.key.rsplit_once('.') else { return };
    let is_filter = ["topics", "groups", "config.properties"].iter().any(|name| {
        filter.strip_suffix(name).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
    });
    if !is_filter {
        return;
    }

    let (rule, releases, release, intended) = match suffix {
        "blacklist" => {
            (FileRule::KeyOfEarlierRelease, releases!("4.0.0"..), "3.9.2", format!("{filter}.exclude"))
        }
        "exclude" => (FileRule::KeyOfLaterRelease, releases!("2.4.0".."2.7.0"), "2.7.0", String::new()),
        _ => return,
    };
    cx.report_at(rule, entry)
        .only_on(releases)
        .arg(Argument::Release, release)
        .arg(Argument::Meant, intended);
}
