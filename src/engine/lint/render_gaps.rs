//! Finds what rendering leaves unknown: failed renders, output without a reader, and ambiguous workers.

use std::{
    collections::{BTreeSet, HashSet},
    sync::Arc,
};

use super::{
    loaded::{ClientId, LoadedFile},
    rendered::{RenderedFile, Renders},
    skipped::file_gaps,
};
use crate::{
    input::{
        assembly::Files,
        client::{ClientLayer, LayeredClient, attach},
        document::{Document, Gap, unparsed_document},
        overlays::{Tool, output_suggests_client},
        reader::linked_modules,
    },
    model::classify::{Kind, classify},
};

/// Returns a gap for each failed render, and for each output of a template that suggests a client but is neither read
/// nor listed. `rendered` holds the files as readers see them, and `written` as the project has them.
pub(super) fn unread_files<'a>(
    loaded: &[LoadedFile],
    renders: &'a Renders,
    rendered: &Files,
    written: &Files,
) -> Vec<(&'a RenderedFile, Gap)> {
    let mut known = HashSet::new();
    for file in loaded.iter().filter(|file| file.has_clients() || !file_gaps(file).is_empty()) {
        let sources = file.parts().iter().filter_map(Document::client).flat_map(LayeredClient::sources);
        for source in sources.chain([file.document.source()]) {
            known.insert(source.name());
        }
    }
    let is_workload = |file: &RenderedFile| file.source.contains_any(&["containers:"]);
    // A module's clients are read from its own files, even if they use nothing of the manifest.
    let serves_module = |file: &RenderedFile| {
        let own = renders
            .files
            .values()
            .filter(|other| Arc::ptr_eq(&other.render, &file.render) && is_workload(other));
        own.filter(|other| other.offset == file.offset || !is_workload(file))
            .any(|other| !linked_modules(&rendered.path(&other.source), rendered).is_empty())
    };
    let gap = |file: &RenderedFile| {
        if let Err(cause) = &file.render.output {
            return Some(Gap::new("render", "failed renders", format!("cannot be rendered: {cause}")));
        }
        let is_listed = || {
            let template = file.origin.as_ref().and_then(|path| written.scan_document(path).ok());
            template.is_some_and(|template| classify(&template).kind != Kind::NotKafka)
        };
        let is_unread = file.render.unit.tool == Tool::Helm
            && renders.requested.contains(&file.render.unit)
            && !known.contains(file.source.name())
            && output_suggests_client(&String::from_utf8_lossy(file.source.bytes()), is_listed)
            && !serves_module(file);
        is_unread.then(|| {
            Gap::new(
                "unclaimed-setting",
                "settings of unknown clients",
                "Kafka settings reach no known client",
            )
        })
    };
    renders.files.values().filter_map(|file| Some((file, gap(file)?))).collect()
}

/// If a connector may run on several environments of a worker, makes the settings in which they differ unknown.
pub(super) fn mark_ambiguous_workers(
    files: &mut [LoadedFile],
    links: &[(ClientId, ClientId)],
    renders: &Renders,
) {
    const REASON: &str = "its worker differs between environments";
    for (connector, worker) in links {
        let Some(linked) = renders.file(&files[worker.file].document) else { continue };
        let own = renders.file(&files[connector.file].document);
        let may_run = |other: &RenderedFile| {
            other.resource == linked.resource
                && (other.base == linked.base || other.environment.name != linked.environment.name)
                && own.is_none_or(|own| {
                    let name = &own.environment.name;
                    !Arc::ptr_eq(&own.render, &linked.render)
                        && (*name != linked.environment.name
                            || name == "default"
                                && !own.environment.alternatives.contains(&other.environment.name))
                })
        };
        let (settings, mut keys) = (inherited_settings(&files[worker.file]), Vec::new());
        for other in files.iter().filter(|file| renders.file(&file.document).is_some_and(may_run)) {
            keys.extend(
                inherited_settings(other).symmetric_difference(&settings).map(|(key, _)| (*key).to_owned()),
            );
        }
        let part = &files[worker.file].parts()[worker.part];
        let Some(mut client) = part.client().filter(|_| !keys.is_empty()).cloned() else { continue };
        // A policy can change any setting.
        let keys: Option<Vec<_>> = keys.iter().map(|key| client_key(key).map(str::to_owned)).collect();
        client
            .layers
            .push(keys.map_or_else(|| ClientLayer::open(REASON), |keys| ClientLayer::open_for(keys, REASON)));
        let open = attach(unparsed_document(part.source(), part.syntax()), vec![client]);
        let gap = Gap::new("unknown-value", "connectors with several workers", REASON);
        let mut document = files[connector.file].document.copy().with_gaps([gap]);
        document.set_worker(connector.part, open.parts()[0].shared_copy());
        files[connector.file].document = Arc::new(document);
    }
}

/// Returns the settings of a worker that affect the clients of its connectors.
fn inherited_settings(worker: &LoadedFile) -> BTreeSet<(&str, &str)> {
    let entries = worker.parts().iter().flat_map(Document::entries).map(|entry| (entry.key, entry.value));
    let policies = ["connector.client.config.override.policy", "exactly.once.source.support"];
    entries.filter(|(key, _)| client_key(key).is_some() || policies.contains(key)).collect()
}

fn client_key(worker_key: &str) -> Option<&str> {
    worker_key.strip_prefix("producer.").or_else(|| worker_key.strip_prefix("consumer."))
}
