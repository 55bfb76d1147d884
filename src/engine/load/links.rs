//! Resolves connector-to-worker links, so that each connector inherits its worker's release and settings.

use std::{collections::HashMap, sync::Arc};

use super::loaded::{Interest, LoadedFile, with_ids};
use crate::{
    analysis::finding::{ClientId, FileId},
    base::source::{FileSpan, Span},
    engine::request::{
        applied::{FileSettings, ReleaseOrigin, ReleaseSelection},
        task::Task,
    },
    input::{
        assembly::WorkerLink,
        document::{ClientMetadata, DeclaredReleases},
    },
    kafka::Role,
};

/// Resolves links to pairs of connector and worker, and applies each worker's release and settings to its
/// connectors.
pub(crate) fn resolve(
    links: &[WorkerLink],
    files: &mut [LoadedFile],
    by_name: &HashMap<String, FileId>,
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

    for pairs_of_file in pairs.chunk_by(|(a, _), (b, _)| a.file == b.file) {
        let (ClientId { file, .. }, _) = pairs_of_file[0];
        let releases = pairs_of_file
            .iter()
            .map(|(connector, worker)| (connector.part, worker_release(*worker, files)))
            .collect();
        inherit_releases(&mut files[file], &releases);

        for (connector, worker) in pairs_of_file {
            let worker = worker.client(files).clone();
            Arc::make_mut(&mut files[file].parsed).set_worker(connector.part, worker);
        }
    }

    // A file that affects a worker also affects its connectors.
    for (connector, worker) in &pairs {
        if files[worker.file].is_affected(worker.part) && files[connector.file].interest == Interest::Related
        {
            files[connector.file].set_affected(connector.part, true);
        }
    }
    pairs
}

/// The entries of all clients of one role, sorted by file and span.
struct EntryIndex(Vec<(FileId, Span, ClientId)>);

impl EntryIndex {
    fn of(role: Role, files: &[LoadedFile], by_name: &HashMap<String, FileId>) -> Self {
        let mut entries = Vec::new();
        for (file_id, file) in with_ids(files).filter(|(_, file)| file.has_clients()) {
            let ids = (0..file.parts().len()).map(|part| ClientId { file: file_id, part });
            for id in ids.filter(|id| file.client(*id).classification.kind.role() == Some(role)) {
                let anchors = file.part(id).entries().map(FileSpan::from);
                entries.extend(anchors.filter_map(|at| Some((*by_name.get(at.source.name())?, at.span, id))));
            }
        }
        entries.sort_unstable();
        Self(entries)
    }

    fn find(&self, file: FileId, span: Span) -> Option<ClientId> {
        let next = self.0.partition_point(|(other, entry, _)| (*other, entry.end) <= (file, span.start));
        self.0
            .get(next)
            .filter(|(other, entry, _)| *other == file && entry.start <= span.end)
            .map(|(.., id)| *id)
    }
}

fn worker_release(worker: ClientId, files: &[LoadedFile]) -> ReleaseSelection {
    let file = &files[worker.file];
    let release = file.task.applied.releases_for(file.part(worker));
    match release.from {
        ReleaseOrigin::Nobody | ReleaseOrigin::Unclear | ReleaseOrigin::TooOld => release,
        ReleaseOrigin::Settings | ReleaseOrigin::File | ReleaseOrigin::BuildFiles => {
            let because = format!("the worker in {}: {}", file.name(), release.because);
            ReleaseSelection { because: because.into(), from: ReleaseOrigin::File, ..release }
        }
    }
}

/// Gives a file's connectors the releases of their workers, unless the user has chosen exact ones.
fn inherit_releases(file: &mut LoadedFile, releases: &HashMap<usize, ReleaseSelection>) {
    let applied = &file.task.applied;
    if applied.certainty.is_exact {
        return;
    }

    // If every client of the file has a worker, the file as a whole takes the release of the first.
    if releases.len() == file.parts().len()
        && let Some(worker) = releases.get(&0)
    {
        let ReleaseSelection { releases: inherited_releases, because: client_because, from: client_from } =
            applied.with_inherited(worker);
        let applied = FileSettings {
            releases: inherited_releases,
            client_because,
            client_from,
            ..FileSettings::clone(applied)
        };
        file.task = Arc::new(Task { input: file.task.input.clone(), applied: Arc::new(applied) });
    }

    let mut parts = file.parsed.parts().to_vec();
    for (index, part) in parts.iter_mut().enumerate() {
        let inherited = releases.get(&index).filter(|release| release.from == ReleaseOrigin::File);
        let release = inherited.map(|worker| DeclaredReleases {
            releases: worker.releases,
            because: worker.because.to_string(),
        });
        if let Some(metadata) = part.metadata().filter(|metadata| metadata.release.is_none()).cloned() {
            *part = part.clone().with_metadata(ClientMetadata { release, ..metadata });
        }
    }
    file.parsed = Arc::new(file.parsed.with_parts(parts));
}
