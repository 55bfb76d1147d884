//! Finds the clients that links point to, and gives each connector the release and the settings of its worker.

use std::{collections::HashMap, sync::Arc};

use super::{
    applied::{Applied, ClientFrom, ReadAs},
    loaded::{ClientId, Interest, LoadedFile},
    task::Task,
};
use crate::{
    base::source::Span,
    input::assembly::Link,
    input::client::FileSpan,
    input::document::{Named, Place},
    kafka::Role,
};

/// Each connector with its worker.
pub(super) fn resolve(
    links: &[Link],
    files: &mut [LoadedFile],
    by_name: &HashMap<String, usize>,
) -> Vec<(ClientId, ClientId)> {
    if links.is_empty() {
        return Vec::new();
    }
    let [connectors, workers] =
        [Role::Connector, Role::ConnectWorker].map(|role| EntryIndex::of(role, files, by_name));
    let find =
        |index: &EntryIndex, anchor: &FileSpan| index.find(*by_name.get(anchor.source.name())?, anchor.span);
    let mut pairs: Vec<_> = links
        .iter()
        .filter_map(|link| find(&connectors, &link.connector).zip(find(&workers, &link.worker)))
        .collect();
    pairs.sort_unstable();
    pairs.dedup();
    for pairs in pairs.chunk_by(|a, b| a.0.file == b.0.file) {
        let releases =
            pairs.iter().map(|(connector, worker)| (connector.part, release_of(*worker, files))).collect();
        let file = pairs[0].0.file;
        inherit(&mut files[file], &releases);
        let mut document = files[file].document.copy();
        for (connector, worker) in pairs {
            document.set_worker(connector.part, files[worker.file].parts()[worker.part].shared());
        }
        files[file].document = Arc::new(document);
    }
    for (connector, worker) in &pairs {
        if files[worker.file].affected[worker.part] && files[connector.file].interest == Interest::Related {
            files[connector.file].affected[connector.part] = true;
        }
    }
    pairs
}

/// The entries of all clients of one role, sorted by file and span.
struct EntryIndex(Vec<(usize, Span, ClientId)>);

impl EntryIndex {
    fn of(role: Role, files: &[LoadedFile], by_name: &HashMap<String, usize>) -> Self {
        let mut entries = Vec::new();
        for (index, file) in files.iter().enumerate().filter(|(_, file)| file.has_clients()) {
            let ids = (0..file.parts().len()).map(|part| ClientId { file: index, part });
            for id in ids.filter(|id| file.client(*id).classification.kind.role() == Some(role)) {
                let anchors = file.parts()[id.part].entries().map(FileSpan::from);
                entries.extend(anchors.filter_map(|at| Some((*by_name.get(at.source.name())?, at.span, id))));
            }
        }
        entries.sort_unstable();
        Self(entries)
    }

    fn find(&self, file: usize, span: Span) -> Option<ClientId> {
        let next = self.0.partition_point(|(other, entry, _)| (*other, entry.end) <= (file, span.start));
        self.0
            .get(next)
            .filter(|(other, entry, _)| *other == file && entry.start <= span.end)
            .map(|(.., id)| *id)
    }
}

fn release_of(worker: ClientId, files: &[LoadedFile]) -> ReadAs {
    let file = &files[worker.file];
    let release = file.task.applied.read_as_in(&file.parts()[worker.part]);
    match release.from {
        ClientFrom::Nobody | ClientFrom::Unclear | ClientFrom::TooOld => release,
        ClientFrom::Settings | ClientFrom::File | ClientFrom::BuildFiles => {
            let because = format!("the worker in {}: {}", file.task.input.shown, release.because);
            ReadAs { because: because.into(), from: ClientFrom::File, ..release }
        }
    }
}

/// Sets the releases of a file's connectors, unless the user has chosen one.
fn inherit(file: &mut LoadedFile, releases: &HashMap<usize, ReadAs>) {
    if file.task.applied.client_from == ClientFrom::Settings {
        return;
    }
    if let Some(ReadAs { clients, because, from }) =
        releases.get(&0).filter(|_| releases.len() == file.parts().len())
    {
        let (clients, client_because, client_from) = (*clients, Arc::clone(because), *from);
        let applied = Applied { clients, client_because, client_from, ..Applied::clone(&file.task.applied) };
        file.task = Arc::new(Task { input: file.task.input.clone(), applied: Arc::new(applied) });
    }
    let mut indices = 0..;
    file.document = Arc::new(file.document.copy().with_each_part(|part| {
        let known = indices
            .next()
            .and_then(|index| releases.get(&index))
            .filter(|release| release.from == ClientFrom::File);
        let release =
            known.map(|known| Named { releases: known.clients, because: known.because.to_string() });
        match part.place().filter(|place| place.release.is_none()).cloned() {
            Some(place) => vec![part.at(Place { release, ..place })],
            None => vec![part],
        }
    }));
}
