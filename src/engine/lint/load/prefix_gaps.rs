//! Gives a properties file a gap for the clients that its unread prefixes may hide.

use std::{cell::LazyCell, collections::HashSet, sync::Arc};

use super::loaded::LoadedFile;
use crate::{
    input::{
        assembly::InputKind,
        client::LayerSetting,
        document::{Document, Entry, Host, Syntax},
    },
    kafka::{KeyId, prefix::PrefixKind},
    model::classify::{PrefixedKeys, classify},
};

pub(super) fn add_prefix_gaps(files: &mut [LoadedFile]) {
    let used = LazyCell::new(|| lines_in_layers(files));
    let gaps =
        files.iter().enumerate().filter(|(_, file)| may_hide_clients(file)).filter_map(|(index, file)| {
            let document = &*file.document;
            let prefixes = Some(PrefixedKeys::all(document)).filter(|all| !all.is_empty())?;
            let whole = file.classification.zip_parts(document).filter(|(part, _)| part.is_whole_file());
            let own = whole.flat_map(|(part, found)| found.views.iter().flat_map(|view| view.settings(part)));
            let own = own.filter(|(name, _)| KeyId::named(name).is_some()).map(|(_, entry)| entry.line);
            let reported = document
                .gaps()
                .into_iter()
                .filter_map(|gap| Some(document.source().line_at(gap.span?.start)));
            let known: HashSet<_> = own.chain(reported).collect();
            let is_read = |entry: Entry<'_>| {
                known.contains(&entry.line) || used.contains(&(document.source().name(), entry.line))
            };
            let gaps = PrefixedKeys::gaps(&prefixes, document, is_read);
            (!gaps.is_empty() && reports_gaps(file)).then_some((index, gaps))
        });
    let gaps: Vec<_> = gaps.collect();
    drop(used);
    for (index, gaps) in gaps {
        files[index].document = Arc::new(files[index].document.copy().with_gaps(gaps));
    }
}

/// Whether a properties file has clients, and only its keys say which. A framework shows which clients it creates.
fn may_hide_clients(file: &LoadedFile) -> bool {
    file.document.syntax() == Syntax::Properties
        && !file.is_declared
        && file.is_checked()
        && file.classification.kind.is_client()
        && file.classification.kind.role().is_some()
        && file.parts().iter().all(|part| matches!(Host::of(part), None | Some(Host::Application)))
}

/// Whether the preset of a file reports its unread prefixes. Preset 2027.1 does so only if splitting the file by prefix
/// removed the gap for the whole file.
fn reports_gaps(file: &LoadedFile) -> bool {
    let inputs = file.task.applied.settings.preset.value.inputs();
    if inputs.contains(InputKind::EveryPrefix) {
        return true;
    }
    let is_split =
        inputs.contains(InputKind::SeveralPrefixes) && !file.is_claimed && !file.document.parts().is_empty();
    is_split && !classify(&file.document.shared_copy()).is_checked()
}

/// Returns the file and number of each line from which an assembled client gets one of Kafka's keys.
fn lines_in_layers(files: &[LoadedFile]) -> HashSet<(&str, usize)> {
    let clients = files.iter().flat_map(|file| file.document.parts()).filter_map(Document::client);
    let is_client_key = |LayerSetting { key, .. }: &&LayerSetting| {
        KeyId::named(PrefixKind::Plain.split(key).map_or(key, |(_, name)| name)).is_some()
    };
    let locations =
        clients.flat_map(|client| client.settings().filter(is_client_key)).filter_map(LayerSetting::location);
    let lines = locations.flat_map(|at| {
        at.via
            .iter()
            .map(|via| (via.source.name(), via.line()))
            .chain([(at.source().name(), at.entry().line)])
    });
    lines.collect()
}
