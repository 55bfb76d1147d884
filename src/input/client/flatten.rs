//! Flattens a client's layers into a document that holds the winning settings.

use std::{collections::HashMap, sync::Arc};

use super::{
    grammar::{FlattenedClient, LayeredGrammar, ProblemCache, SettingIndex},
    setting::{Explicit, LayerOrigin, LayerSetting, SettingLocation},
    stack::LayeredClient,
};
use crate::{
    base::version::VersionSet,
    input::document::{Document, Draft, FrameworkSetting, Nested, ParsedEntry, SourceMap},
};

/// Adds one part for each client to the document of the file that they are listed under.
pub(crate) fn attach(document: Document, clients: Vec<LayeredClient>) -> Document {
    if clients.is_empty() {
        return document;
    }

    let mut map = SourceMap::new(document.source().clone());
    for source in clients.iter().flat_map(LayeredClient::sources) {
        map.add(source);
    }

    let map = Arc::new(map);
    let problems = Arc::default();
    let parts = clients.into_iter().map(|client| flatten(client, &document, &map, &problems)).collect();
    document.with_parts(parts).with_source_map(map)
}

/// Returns the part of a client that is listed under `file`, so that it can be read like one file.
pub(crate) fn flatten_alone(file: &Document, client: LayeredClient) -> Document {
    attach(file.shared_copy().copy(), vec![client]).into_parts().remove(0)
}

fn flatten(
    client: LayeredClient,
    file: &Document,
    map: &Arc<SourceMap>,
    problems: &Arc<ProblemCache>,
) -> Document {
    // Settings from files become entries, and those from a framework go in the metadata.
    let mut metadata = client.metadata.clone();
    let mut from_files = Vec::new();
    let all_releases = VersionSet::all_of(client.library.family());
    for WinningSetting { position, setting, releases } in winning_settings(&client, all_releases) {
        if setting.explicit == Explicit::No {
            continue;
        }
        let Some(value) = setting.value.text() else { continue };

        match &setting.origin {
            LayerOrigin::File(location) => {
                from_files.push((flattened_entry(&setting.key, value, location, map), position, releases));
            }
            LayerOrigin::Framework(reason) => {
                metadata.given.push(FrameworkSetting::new(
                    setting.key.clone(),
                    value,
                    *reason,
                    releases.unwrap_or(all_releases),
                ));
            }
        }
    }

    // A draft needs its entries in file order.
    from_files.sort_by_key(|(entry, position, _)| (entry.key_span, entry.value_span, *position));
    let mut draft = Draft::with_capacity(from_files.len());
    let mut entries = Vec::with_capacity(from_files.len());
    for (entry, position, releases) in from_files {
        metadata.partly.extend(releases.map(|releases| (entries.len(), releases)));
        draft.entry(file.source(), entry);
        entries.push(position);
    }

    let gaps = client.gaps.clone();
    let flattened = Arc::new(FlattenedClient { client, entries });
    let grammar = LayeredGrammar {
        flattened: Arc::clone(&flattened),
        file: file.shared_copy(),
        map: Arc::clone(map),
        problems: Arc::clone(problems),
    };
    let document = draft.finish(file.source().clone(), Box::new(grammar)).with_metadata(metadata);
    document.with_gaps(gaps).with_source_map(Arc::clone(map)).with_backing(flattened)
}

/// A setting that takes effect because no later one overrides it. If `releases` is set, it does so only on
/// those releases.
struct WinningSetting<'a> {
    position: SettingIndex,
    setting: &'a LayerSetting,
    releases: Option<VersionSet>,
}

/// Returns the settings that are not overridden, plus any earlier duplicates of them that should be reported.
fn winning_settings(client: &LayeredClient, all_releases: VersionSet) -> Vec<WinningSetting<'_>> {
    let mut winners: Vec<WinningSetting<'_>> = Vec::new();
    // For each key, the releases that are still undecided and the latest of its winners.
    let mut keys: HashMap<&str, (VersionSet, usize)> = HashMap::new();
    for (level, layer) in client.layers.iter().enumerate().rev() {
        for (index, setting) in layer.settings.iter().enumerate().rev() {
            let applies_to = setting.releases.unwrap_or(all_releases);
            let (undecided, releases) = match keys.get(&*setting.key) {
                None => (all_releases, setting.releases.filter(|releases| *releases != all_releases)),
                Some(&(undecided, above)) => {
                    let above = &winners[above];
                    let is_duplicate = layer.reports_duplicates
                        && above.position.0 == level
                        && is_duplicate_of(above.setting, setting);
                    let releases =
                        if is_duplicate { above.releases } else { Some(undecided.intersection(applies_to)) };
                    (undecided, releases)
                }
            };

            if releases.is_none_or(|releases| !releases.is_empty()) {
                keys.insert(&setting.key, (undecided.difference(applies_to), winners.len()));
                winners.push(WinningSetting { position: (level, index), setting, releases });
            }
        }
    }

    winners.reverse();
    winners
}

/// Whether `later` repeats the exact name of `earlier` in the same file.
fn is_duplicate_of(later: &LayerSetting, earlier: &LayerSetting) -> bool {
    later.location().zip(earlier.location()).is_some_and(|(later, earlier)| {
        Arc::ptr_eq(&later.document, &earlier.document)
            && later.raw_key == earlier.raw_key
            && later.entry > earlier.entry
    })
}

fn flattened_entry<'a>(
    key: &'a str,
    value: String,
    location: &SettingLocation,
    map: &SourceMap,
) -> ParsedEntry<'a> {
    let entry = location.entry();
    let global = |span| map.global_span(location.source(), span).unwrap_or(span);
    let is_extended = location.value_span != entry.value_span;
    let last_line = if is_extended {
        location.source().line_at(location.value_span.end).max(entry.line)
    } else {
        entry.last_line
    };

    ParsedEntry {
        key: key.into(),
        value: value.into(),
        key_span: global(entry.key_span),
        value_span: global(location.value_span),
        separator: entry.separator,
        line: entry.line,
        last_line,
        has_lone_surrogate: entry.has_lone_surrogate,
        malformed: entry
            .is_malformed
            .then(|| global(location.document.malformed().unwrap_or(entry.value_span))),
        nested: (location.raw_key != key)
            .then(|| Nested { written: location.raw_key.as_str().into(), parents: Box::default() }),
    }
}
