//! Flattens a client's layers into the settings that take effect.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, OnceLock},
};

use super::{
    setting::{Explicit, LayerOrigin, LayerSetting, SettingLocation},
    stack::LayeredClient,
    types::{Client, Flattened, ParsedFile, ProblemCache, Settings, Winner, position_of},
};
use crate::{
    base::{source::Source, version::VersionSet},
    input::document::FrameworkSetting,
};

/// Adds one part for each client to the file that they are listed under.
pub(crate) fn attach(file: impl Into<ParsedFile>, clients: Vec<LayeredClient>) -> ParsedFile {
    let mut file = file.into();
    if clients.is_empty() {
        return file;
    }

    let sources = list_sources(&file.whole, &clients);
    let problems = Arc::default();
    file.parts.extend(clients.into_iter().map(|client| flatten(client, &file.whole, &sources, &problems)));
    file.sources = sources;
    file.part_entries.take();
    file
}

/// Flattens a client that was made from `owner`, without listing it under a file.
pub(crate) fn flatten_alone(owner: &Client, client: LayeredClient) -> Client {
    let sources = list_sources(owner, std::slice::from_ref(&client));
    flatten(client, owner, &sources, &Arc::default())
}

/// Lists the file of `owner`, and then each other file of the clients once.
fn list_sources(owner: &Client, clients: &[LayeredClient]) -> Arc<[Source]> {
    let mut seen = HashSet::new();
    let sources = [owner.source()].into_iter().chain(clients.iter().flat_map(LayeredClient::sources));
    sources.filter(|source| seen.insert(source.name())).cloned().collect()
}

fn flatten(
    layered: LayeredClient,
    owner: &Client,
    sources: &Arc<[Source]>,
    problems: &Arc<ProblemCache>,
) -> Client {
    // Settings from files become entries, and those from a framework go in the metadata.
    let mut metadata = layered.metadata.clone();
    let mut from_files = Vec::new();
    let all_releases = VersionSet::all_of(layered.library.family());
    for WinningSetting { position, setting, releases } in winning_settings(&layered, all_releases) {
        if setting.explicit == Explicit::No {
            continue;
        }
        let Some(value) = setting.value.text() else { continue };

        match &setting.origin {
            LayerOrigin::File(location) => {
                from_files.push((winner(position, value, location, sources), location, releases));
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

    // Entries are ordered by position.
    from_files.sort_by_key(|(winner, ..)| (winner.file, winner.key_span, winner.value_span, winner.position));
    let limited =
        from_files.iter().enumerate().filter_map(|(index, (.., releases))| Some((index, (*releases)?)));
    metadata.partly.extend(limited);
    let malformed = from_files.iter().find(|(winner, ..)| winner.is_malformed).map(|(_, at, _)| {
        let span = at.document.malformed().unwrap_or(at.entry().value_span);
        at.source().at(span)
    });

    let gaps = layered.gaps.clone();
    let flattened = Flattened {
        winners: from_files.into_iter().map(|(winner, ..)| winner).collect(),
        layered,
        malformed,
        owner: owner.clone(),
        sources: Arc::clone(sources),
        problems: Arc::clone(problems),
        by_key: OnceLock::new(),
        by_raw_key: OnceLock::new(),
    };
    Client::new(Settings::Layered(Arc::new(flattened)), gaps).with_metadata(metadata)
}

/// A setting that takes effect because no later one overrides it. If `releases` is set, it does so only on
/// those releases.
struct WinningSetting<'a> {
    position: (usize, usize),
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
        later.document.id() == earlier.document.id()
            && later.raw_key == earlier.raw_key
            && later.entry > earlier.entry
    })
}

fn winner(position: (usize, usize), value: String, location: &SettingLocation, sources: &[Source]) -> Winner {
    let entry = location.entry();

    let is_extended = location.value_span != entry.value_span;
    let last_line = if is_extended {
        location.source().line_at(location.value_span.end).max(entry.line)
    } else {
        entry.last_line
    };

    Winner {
        position,
        marked_value: value.into(),
        file: position_of(location.source(), sources),
        key_span: entry.key_span,
        value_span: location.value_span,
        separator: entry.separator,
        line: entry.line,
        last_line,
        has_lone_surrogate: entry.has_lone_surrogate,
        is_malformed: entry.is_malformed,
    }
}
