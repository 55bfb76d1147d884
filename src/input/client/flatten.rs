//! Flattens a client's layers into a document that holds the winning settings.

use std::{collections::HashMap, sync::Arc};

use super::{
    grammar::{Flattened, LayeredGrammar, Position, ProblemCache},
    setting::{Explicit, Location, Origin, Setting},
    stack::Client,
};
use crate::{
    base::version::VersionSet,
    input::document::{Document, Draft, Given, Nested, Read, SourceMap},
};

/// Adds one part for each client to the document of the file that they are listed under.
pub(crate) fn attach(document: Document, clients: Vec<Client>) -> Document {
    if clients.is_empty() {
        return document;
    }
    let mut map = SourceMap::new(document.source().clone());
    clients.iter().flat_map(Client::sources).for_each(|source| map.add(source));
    let (map, problems) = (Arc::new(map), Arc::default());
    let parts = clients.into_iter().map(|client| flatten(client, &document, &map, &problems)).collect();
    document.with_parts(parts).with_source_map(map)
}

fn flatten(client: Client, file: &Document, map: &Arc<SourceMap>, problems: &Arc<ProblemCache>) -> Document {
    let mut place = client.place.clone();
    let (mut written, all) = (Vec::new(), VersionSet::all_of(client.library.family()));
    for Winner { position, setting, releases } in winners(&client, all) {
        let Some(value) = setting.value.text().filter(|_| setting.explicit != Explicit::No) else { continue };
        match &setting.origin {
            Origin::File(at) => written.push((entry(&setting.key, value, at, map), position, releases)),
            Origin::Framework(reason) => {
                place.given.push(Given::new(setting.key.clone(), value, reason, releases.unwrap_or(all)));
            }
        }
    }
    written.sort_by_key(|(read, position, _)| (read.key_span, read.value_span, *position));
    let (mut draft, mut entries) = (Draft::of_about(written.len()), Vec::with_capacity(written.len()));
    for (read, position, releases) in written {
        place.partly.extend(releases.map(|releases| (entries.len(), releases)));
        draft.entry(file.source(), read);
        entries.push(position);
    }
    let gaps = client.gaps.clone();
    let flattened = Arc::new(Flattened { client, entries });
    let grammar = LayeredGrammar {
        flattened: Arc::clone(&flattened),
        file: file.shared(),
        map: Arc::clone(map),
        problems: Arc::clone(problems),
    };
    let document = draft.finish(file.source().clone(), Box::new(grammar)).at(place);
    document.with_gaps(gaps).with_source_map(Arc::clone(map)).with_backing(flattened)
}

/// A setting that nothing overrides on some releases, or on all (`None`).
struct Winner<'a> {
    position: Position,
    setting: &'a Setting,
    releases: Option<VersionSet>,
}

/// The winning settings, and the duplicates that they repeat.
fn winners(client: &Client, all: VersionSet) -> Vec<Winner<'_>> {
    let mut winners: Vec<Winner<'_>> = Vec::new();
    // For each key, the releases that are still undecided and the latest of its winners.
    let mut keys: HashMap<&str, (VersionSet, usize)> = HashMap::new();
    for (level, layer) in client.layers.iter().enumerate().rev() {
        for (index, setting) in layer.settings.iter().enumerate().rev() {
            let reach = setting.releases.unwrap_or(all);
            let (undecided, releases) = match keys.get(&*setting.key) {
                None => (all, setting.releases.filter(|releases| *releases != all)),
                Some(&(undecided, above)) => {
                    let above = &winners[above];
                    let is_duplicate = layer.reports_duplicates
                        && above.position.0 == level
                        && repeats(above.setting, setting);
                    (
                        undecided,
                        if is_duplicate { above.releases } else { Some(undecided.intersection(reach)) },
                    )
                }
            };
            if releases.is_none_or(|releases| !releases.is_empty()) {
                keys.insert(&setting.key, (undecided.difference(reach), winners.len()));
                winners.push(Winner { position: (level, index), setting, releases });
            }
        }
    }
    winners.reverse();
    winners
}

/// Whether a setting writes the same name as an earlier one of the same file.
fn repeats(later: &Setting, earlier: &Setting) -> bool {
    later.location().zip(earlier.location()).is_some_and(|(later, earlier)| {
        Arc::ptr_eq(&later.document, &earlier.document)
            && later.written == earlier.written
            && later.entry > earlier.entry
    })
}

fn entry<'a>(key: &'a str, value: String, at: &Location, map: &SourceMap) -> Read<'a> {
    let entry = at.entry();
    let global = |span| map.global(at.source(), span).unwrap_or(span);
    let is_extended = at.value_span != entry.value_span;
    Read {
        key: key.into(),
        value: value.into(),
        key_span: global(entry.key_span),
        value_span: global(at.value_span),
        separator: entry.separator,
        line: entry.line,
        last_line: if is_extended {
            at.source().line_at(at.value_span.end).max(entry.line)
        } else {
            entry.last_line
        },
        has_lone_surrogate: entry.has_lone_surrogate,
        malformed: entry.is_malformed.then(|| global(at.document.malformed().unwrap_or(entry.value_span))),
        nested: (at.written != key)
            .then(|| Nested { written: at.written.as_str().into(), parents: Box::default() }),
    }
}
