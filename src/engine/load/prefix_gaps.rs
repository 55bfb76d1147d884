//! Gives a properties file a gap for the clients that its unread prefixes may hide.

use std::{cell::LazyCell, collections::HashSet, sync::Arc};

use super::loaded::LoadedFile;
use crate::{
    input::{
        client::{Client, ClientEntry, LayeredClient, ParsedFile},
        document::{Host, Syntax},
    },
    kafka::{KeyId, prefix::PrefixKind},
    model::classify::PrefixedKeys,
};

pub(super) fn add_prefix_gaps(files: &mut [LoadedFile]) {
    let used = LazyCell::new(|| lines_in_layers(files));
    let mut gaps_by_file = Vec::new();
    for (index, file) in files.iter().enumerate().filter(|(_, file)| may_hide_clients(file)) {
        let parsed = &*file.parsed;
        let prefixes = PrefixedKeys::all(parsed.whole());
        if prefixes.is_empty() {
            continue;
        }

        let accounted = accounted_lines(file);
        let is_read = |entry: ClientEntry<'_>| {
            accounted.contains(&entry.line) || used.contains(&(parsed.source().name(), entry.line))
        };
        let gaps = PrefixedKeys::gaps(&prefixes, parsed.whole(), is_read);
        if !gaps.is_empty() {
            gaps_by_file.push((index, gaps));
        }
    }
    drop(used);

    for (index, gaps) in gaps_by_file {
        files[index].parsed = Arc::new(ParsedFile::clone(&files[index].parsed).with_gaps(gaps));
    }
}

/// Returns the lines from which a file's plain clients get one of Kafka's keys, and those that already have a gap.
fn accounted_lines(file: &LoadedFile) -> HashSet<usize> {
    let parsed = &*file.parsed;
    let plain = file.classification.zip_clients(parsed).filter(|(part, _)| part.is_whole_file());
    let settings = plain
        .flat_map(|(part, classification)| classification.views.iter().flat_map(|view| view.settings(part)));
    let read = settings.filter(|(name, _)| KeyId::named(name).is_some()).map(|(_, entry)| entry.line);

    let reported = parsed.gaps().into_iter().filter_map(|gap| Some(parsed.source().line_at(gap.span?.start)));
    read.chain(reported).collect()
}

/// Whether a properties file has clients, and only its keys say which. A framework shows which clients it creates.
fn may_hide_clients(file: &LoadedFile) -> bool {
    file.parsed.syntax() == Syntax::Properties
        && !file.is_declared
        && file.is_checked()
        && file.classification.kind.is_client()
        && file.classification.kind.role().is_some()
        && file.parts().iter().all(|part| {
            part.host().is_none_or(|host| host == Host::Application || host.only_holds_settings())
        })
}

/// Returns the file and number of each line from which an assembled client gets one of Kafka's keys.
fn lines_in_layers(files: &[LoadedFile]) -> HashSet<(&str, usize)> {
    let clients = files.iter().flat_map(|file| file.parsed.parts()).filter_map(Client::layered);

    let mut lines = HashSet::new();
    for setting in clients.flat_map(LayeredClient::settings) {
        let key: &str = &setting.key;
        let unprefixed = PrefixKind::Plain.split(key).map_or(key, |(_, name)| name);
        if KeyId::named(unprefixed).is_some()
            && let Some(location) = setting.location()
        {
            lines.extend(location.via.iter().map(|via| (via.source.name(), via.line())));
            lines.insert((location.source().name(), location.entry().line));
        }
    }
    lines
}
