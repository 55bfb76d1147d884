//! Finds what rendering leaves unknown: failed renders, disabled clients and ambiguous workers.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    analysis::finding::ClientId,
    engine::{
        load::loaded::LoadedFile,
        request::rendering::renders::{RenderedFile, Renders},
    },
    input::{
        assembly::Files,
        client::{Client, ClientLayer, ParsedFile, attach},
        document::{Gap, GapKind, unparsed_document},
        overlays::{OutputCounts, Tool, has_disabled_client},
    },
    workspace::rendering::packaged_templates,
};

/// Returns a gap for each failed render.
pub(super) fn failed_renders(renders: &Renders) -> impl Iterator<Item = (&RenderedFile, Gap)> {
    renders.files.values().filter_map(|file| {
        let cause = file.render.output.as_ref().err()?;
        Some((
            file,
            Gap::new(GapKind::FAILED_RENDER, "failed renders", format!("cannot be rendered: {cause}")),
        ))
    })
}

/// Returns a gap for each template and chart among `requested` with a client that no environment enables.
pub(super) fn disabled_clients<'a>(
    requested: impl Iterator<Item = &'a PathBuf>,
    is_excluded: impl Fn(&Path) -> bool,
    renders: &Renders,
    written: &Files,
) -> HashMap<&'a PathBuf, Gap> {
    // Environments can choose different resources of one template, so each resource has its own count.
    // The output of packaged subcharts counts for `Chart.yaml`.
    let mut counts = HashMap::<_, HashMap<_, OutputCounts>>::new();
    for file in renders.files.values().filter(|file| file.render.unit.tool == Tool::Helm) {
        let origin = file.origin.as_deref().unwrap_or(file.manifest());
        let most = counts.entry(origin).or_default().entry(&file.resource).or_default();
        *most = OutputCounts::of(&file.source.whole_text()).max(*most);
    }

    let packaged_clients = |manifest: &Path| -> usize {
        let entries = written.list(&manifest.with_file_name("charts"));
        let packages =
            entries.iter().filter(|entry| entry.name().ends_with("tgz") && !is_excluded(&entry.path));
        let templates = packages.flat_map(|entry| packaged_templates(&entry.path, &**written.file_system()));
        templates.map(|text| OutputCounts::of(&text).clients).sum()
    };

    let gap = |path: &Path| {
        let rendered = counts.get(path).map(|resources| OutputCounts {
            clients: resources.values().map(|count| count.clients).sum(),
            containers: resources.values().map(|count| count.containers).sum(),
        });

        let is_chart =
            path.ends_with("Chart.yaml") && renders.requested.iter().any(|unit| unit.manifest == path);
        let is_disabled = if is_chart {
            packaged_clients(path) > rendered.unwrap_or_default().clients
        } else {
            has_disabled_client(path, rendered, written)
        };
        if !is_disabled {
            return None;
        }

        let place = if is_chart { "a packaged subchart" } else { "this template" };
        let file = if is_chart { "package" } else { "template" };
        let reason = format!(
            "{place} has a client that no values file enables; enable it in one, or exclude the {file}"
        );
        Some(Gap::new(GapKind::TEMPLATE, "disabled clients", reason))
    };

    requested
        .filter(|path| renders.replaced.contains(*path))
        .filter_map(|path| Some((path, gap(path)?)))
        .collect()
}

/// Handles connectors whose worker is rendered in several environments. If a connector may run in more than one of
/// them, the worker settings that differ between those environments become unknown.
pub(crate) fn mark_ambiguous_workers(
    files: &mut [LoadedFile],
    links: &[(ClientId, ClientId)],
    renders: &Renders,
) {
    const REASON: &str = "its worker differs between environments";
    for (connector, worker) in links {
        let Some(linked) = renders.file(files[worker.file].parsed.source()) else { continue };
        let rendered_connector = renders.file(files[connector.file].parsed.source());
        let may_run = |other: &RenderedFile| {
            let is_same_worker = other.resource == linked.resource
                && (other.base == linked.base || other.environment.name != linked.environment.name);
            is_same_worker
                && rendered_connector.is_none_or(|connector| may_run_elsewhere(connector, linked, other))
        };

        // Find the keys in which the possible workers differ.
        let settings = inherited_settings(&files[worker.file]);
        let mut keys = Vec::new();
        for other in files.iter().filter(|file| renders.file(file.parsed.source()).is_some_and(may_run)) {
            keys.extend(
                inherited_settings(other).symmetric_difference(&settings).map(|(key, _)| (*key).to_owned()),
            );
        }
        if keys.is_empty() {
            continue;
        }

        // Give the connector a copy of its worker in which those keys are unknown.
        let part = worker.client(files);
        let Some(mut client) = part.layered().cloned() else { continue };
        let client_keys: Option<Vec<_>> = keys.iter().map(|key| client_key(key).map(str::to_owned)).collect();
        client.layers.push(match client_keys {
            Some(client_keys) => ClientLayer::open_for(client_keys, REASON),
            // A policy can change any setting.
            None => ClientLayer::open(REASON),
        });
        let open = attach(unparsed_document(part.source(), part.syntax()), vec![client]);

        let gap = Gap::new(GapKind::UNKNOWN_VALUE, "connectors with several workers", REASON);
        let mut parsed = ParsedFile::clone(&files[connector.file].parsed).with_gaps([gap]);
        parsed.set_worker(connector.part, open.parts()[0].clone());
        files[connector.file].parsed = Arc::new(parsed);
    }
}

/// Whether a rendered connector may run on the worker of an `other` environment, as well as on the `linked` one.
fn may_run_elsewhere(connector: &RenderedFile, linked: &RenderedFile, other: &RenderedFile) -> bool {
    if Arc::ptr_eq(&connector.render, &linked.render) {
        return false;
    }
    let environment = &connector.environment;
    environment.name != linked.environment.name
        || (environment.name == "default" && !environment.alternatives.contains(&other.environment.name))
}

/// Returns the settings of a worker that affect the clients of its connectors.
fn inherited_settings(worker: &LoadedFile) -> BTreeSet<(&str, &str)> {
    let entries =
        worker.parts().iter().flat_map(Client::entries).map(|entry| (entry.key, entry.marked_value()));
    let policies = ["connector.client.config.override.policy", "exactly.once.source.support"];
    entries.filter(|(key, _)| client_key(key).is_some() || policies.contains(key)).collect()
}

fn client_key(worker_key: &str) -> Option<&str> {
    worker_key.strip_prefix("producer.").or_else(|| worker_key.strip_prefix("consumer."))
}
