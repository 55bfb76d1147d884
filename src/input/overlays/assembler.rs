//! Reports what charts and kustomizations leave unknown if they are not rendered.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    change::OverlayChange,
    changes::changes_of,
    chart::{chart_of_values, sources_below},
    graph::Overlay,
    templates::{has_only_unrelated_kinds, inserts_client_settings, values_with_clients},
    values::undeclared_changes,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source, Span, file_name},
    },
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{Caveat, ClientLayer, Inference, LayerSetting, LayeredClient, UnreadSource},
        deployments::{container::NoNeighbours, files::yaml_file::read_deployment},
        document::{ClientKind, Gap, GapKind},
        frameworks::config_source::is_yaml,
        search::{Weakening, guarantee_key, has_client_settings, mentions, squash, tuning_key, words},
    },
    kafka::{KeyId, delivery_name_endings},
};

const DECLARE_VALUES: &str =
    "to render this file, add it to the chart's `[[service]] values` in ackward.toml";
const TITLE: &str = "patches and overrides";
/// The keys whose defaults differ between releases, and decide a guarantee.
const RELEASE_KEYS: [&str; 2] = ["enable.idempotence", "connector.client.config.override.policy"];
/// The prefixes under which workers, connectors and Streams applications hold the keys of their clients.
const CLIENT_PREFIXES: [&str; 5] =
    ["producer.", "consumer.", "producer.override.", "consumer.override.", "main.consumer."];

/// The assembler for patches, values files and templates. It finds gaps but no clients, and each file is a unit.
pub(crate) struct Overlays;

impl Assembler for Overlays {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let may_apply = is_yaml(path)
            || path.extension().is_some_and(|end| end == "json")
            || file_name(path) == "Kustomization";
        if !may_apply {
            return Vec::new();
        }

        let assembly = self.assemble(path, files);
        let is_empty = assembly.gaps.is_empty() && assembly.borrowed.is_empty();
        if is_empty { Vec::new() } else { vec![path.to_owned()] }
    }

    fn assemble(&self, path: &Path, files: &Files) -> Assembly {
        let mut assembly = Assembly::default();
        if files.project().is_rendered(path) {
            return assembly;
        }

        // A change in another directory is reported here only if `path` is a chart's values file.
        let is_own = |file: &Path| {
            file == path || (file.parent() != path.parent() && chart_of_values(path, files).is_some())
        };
        for change in changes_of(path, files).iter().filter(|change| is_own(&files.path(&change.at.source))) {
            if let Some(mut gap) = change_gap(change).map(Gap::until_rendered) {
                if edits_only_listed_clients(change, files) {
                    gap.kind = GapKind::UNKNOWN_VALUE;
                }
                assembly.gaps.push((change.at.source.clone(), gap));
            }
            if change.is_near_client || change.names.contains("env") {
                assembly.borrowed.extend(change.places.iter().map(|(at, _)| at.source.clone()));
            }
        }

        let undeclared = if is_yaml(path) { undeclared_changes(path, files) } else { Vec::new() };
        let gaps = undeclared.iter().filter_map(|change| {
            Some((change.at.source.clone(), change_gap(change)?.with_step(DECLARE_VALUES)))
        });
        assembly.gaps.extend(gaps.chain(unused_patch(path, files)));

        if let Some(chart) = chart_of_values(path, files) {
            for (source, root) in
                values_with_clients(chart, files).iter().filter(|(source, _)| files.path(source) == path)
            {
                root.walk(&mut |_, node| {
                    if node.text.contains('\n') && has_client_settings(&node.text) {
                        let gap = template_gap("a string value has client settings");
                        assembly.gaps.push((source.clone(), gap.at(first_line(source, node.span()))));
                    }
                });
            }
        } else if is_yaml(path) && path.iter().any(|name| name == "templates") {
            add_template(path, files, &mut assembly);
        }
        assembly
    }
}

/// Returns the clients that a manifest has by itself.
fn clients_in(source: &Source) -> Vec<LayeredClient> {
    read_deployment(source, &NoNeighbours).map_or_default(|read| read.clients)
}

/// Whether a patch only changes settings that the clients in its target already have. Such a patch cannot add a
/// client.
fn edits_only_listed_clients(change: &OverlayChange, files: &Files) -> bool {
    let [(at, _)] = &change.places[..] else { return false };
    if change.is_opaque
        || change.noun != "patch"
        || files.project().is_excluded_or_test(&files.path(&at.source))
    {
        return false;
    }
    let clients = clients_in(&at.source);
    let settings = clients.iter().filter(|client| is_within(client, at)).flat_map(LayeredClient::settings);
    let written: Vec<_> = settings.filter_map(LayerSetting::location).map(|at| &at.raw_key).collect();
    let mut names =
        change.names.iter().filter(|name| guarantee_key(name).is_some() || has_client_settings(name));
    names.all(|name| written.contains(&name))
}

/// Returns the gap for a patch with client settings that no kustomization names and no reader checks.
fn unused_patch(path: &Path, files: &Files) -> Option<(Source, Gap)> {
    let above: Vec<_> =
        files.ancestors(path.parent()?).filter_map(|above| Overlay::at(above, files)).collect();
    let uses =
        |overlay: &Arc<Overlay>| overlay.manifest == path || overlay.paths(|_| true).any(|used| used == path);
    let is_named = path
        .ancestors()
        .take(2)
        .any(|part| file_name(part).split(['-', '_', '.']).any(|word| word.starts_with("patch")));
    if (!is_named && above.is_empty()) || above.iter().any(uses) {
        return None;
    }

    let source = files.scan(path).ok()?;
    let is_patch = source.contains_any(&["/spec/", "kind: KafkaConnect\n"])
        || (is_named && source.contains_any(&["kind:"]));
    let is_silent = is_patch
        && has_client_settings(&source.whole_text())
        && !source.contains_any(&["{{", "kind: CustomResourceDefinition"])
        && changes_of(path, files).is_empty()
        && clients_in(&source).is_empty();
    let reason = "no kustomization uses this patch; add it to one, or exclude the file";
    is_silent.then(|| (source, Gap::new(GapKind::NOT_LOADED, TITLE, reason)))
}

fn template_gap(problem: &str) -> Gap {
    Gap::new(GapKind::TEMPLATE, "templates", problem).until_rendered()
}

fn first_line(source: &Source, span: Span) -> Span {
    Span::new(span.start, span.start + source.text(span).lines().next().map_or(0, str::len))
}

/// Adds a gap for a template that inserts client settings from its values, unless a reader reports the template.
fn add_template(path: &Path, files: &Files, assembly: &mut Assembly) {
    let Some(source) = files.scan(path).ok().filter(|source| source.contains_any(&["{{"])) else { return };
    let text = source.whole_text();
    if !has_only_unrelated_kinds(&text)
        && inserts_client_settings(path, &text, files)
        && read_deployment(&source, &NoNeighbours).is_none()
    {
        assembly
            .gaps
            .push((source.clone(), template_gap("the template inserts client settings from its values")));
    }
}

/// Returns the gap for a change to client settings. It fails a requirement only if a guarantee may change.
fn change_gap(change: &OverlayChange) -> Option<Gap> {
    if !change.is_near_client {
        return None;
    }

    let keys = change.guarantee_keys();
    let (kind, what) = if change.is_opaque {
        (GapKind::TEMPLATE, "any setting of a client".into())
    } else if keys.is_empty() {
        (GapKind::UNKNOWN_VALUE, tuned_key(change)?.name().into())
    } else {
        (GapKind::TEMPLATE, keys.join(", "))
    };
    let reason = format!("a {} may change {what}", change.noun);
    let gap = Gap { digest: Some(change.digest), ..Gap::new(kind, TITLE, reason) };
    Some(gap.at(first_line(&change.at.source, change.at.span)))
}

/// Returns a client key that a change touches. Other programs also have names such as `batch-size`.
fn tuned_key(change: &OverlayChange) -> Option<KeyId> {
    let names_client = mentions(&change.at.source.text(change.at.span), "kafka producer consumer");
    let mut names = change
        .names
        .iter()
        .filter(|name| names_client || change.noun != "patch" || name.contains(['.', '_']));
    names.find_map(|name| tuning_key(name))
}

/// Adds open layers for the keys that a patch or an override may change. Also marks the clients that were read from a
/// patch or an override.
pub(crate) fn mark_overlaid_clients(assembly: &mut Assembly, files: &Files) {
    assembly.clients.retain_mut(|client| {
        if client.is_test || client.metadata.reader == Some(ClientKind::Broker) {
            return true;
        }

        let is_deployed =
            |source: &&Source| is_yaml(source.name().as_ref()) || source.file_name().contains("env");
        let mut sources: Vec<_> = client.sources().filter(is_deployed).collect();
        sources.dedup_by_key(|source| source.name());
        let paths = sorted_unique(sources.into_iter().map(|source| files.path(source)));
        for path in paths.iter().filter(|path| !files.project().is_rendered(path)) {
            for change in changes_of(path, files) {
                apply(&change, client);
            }
        }

        let is_duplicate =
            client.metadata.reader == Some(ClientKind::Worker) && !mark_values_worker(client, files);
        if is_duplicate {
            let gap = template_gap("the chart's worker runs from a file, and may ignore these values");
            assembly.gaps.push((client.file.clone(), Gap { span: client.site, ..gap }));
        }
        !is_duplicate
    });
}

/// Handles a Connect worker that is configured in a values file. Adds an open layer for the keys that the chart's
/// templates set. Returns `false` if the templates define the worker themselves.
fn mark_values_worker(client: &mut LayeredClient, files: &Files) -> bool {
    let path = files.path(&client.file);
    let Some(chart) = chart_of_values(&path, files) else { return true };
    let mut keys = Vec::new();
    for template in sources_below(&chart.join("templates"), files) {
        if template.contains_any(&["key.converter=", "offset.storage.topic="])
            && client.settings().all(|setting| guarantee_key(&setting.key).is_none())
        {
            return false;
        }
        keys.extend(words(&template.whole_text()).filter_map(guarantee_key));
    }
    if !keys.is_empty() {
        add_open_layer(client, keys, format!("a template may add settings; {}", Gap::RENDER_HINT), None);
    }
    true
}

fn apply(change: &OverlayChange, client: &mut LayeredClient) {
    if is_within(client, &change.at) {
        if client.deployment.module.is_none() && client.embedded_file().is_none() && !change.places.is_empty()
        {
            client.inference = client.inference.or((change.noun == "patch").then_some(Inference::OpenLayer));
            if !client.is_open() {
                client.assumes_no_other_settings = true;
                let reason = format!("a {} has only some of the settings; {}", change.noun, Gap::RENDER_HINT);
                client.layers.insert(0, ClientLayer::open(UnreadSource::unrendered(reason)));
            }
        }
        return;
    }

    let runs_in =
        |name: &str| client.deployment.workload.as_ref().is_some_and(|workload| workload.name() == name);
    if !change.places.iter().any(|(at, name)| is_within(client, at) || runs_in(name)) {
        return;
    }

    // Find the keys that the change may set.
    let selects_files = client.application.id.is_some()
        && !client.application.lacks_own_files
        && change
            .names
            .iter()
            .any(|name| mentions(name, "springprofiles springconfig quarkusprofile micronautenvironments"));
    let mut keys = if change.is_opaque || selects_files {
        sorted_unique(delivery_name_endings().map(|(key, _)| key))
    } else {
        change.guarantee_keys()
    };
    for setting in client.settings() {
        if let Some(key) = guarantee_key(&setting.key)
            && reads_variable(setting, change)
        {
            keys.push(key);
        }
    }
    let changes_release = change.may_change_release() && client.metadata.reader == Some(ClientKind::Worker);
    if keys.is_empty() && !changes_release {
        return;
    }

    let what = if keys.is_empty() { "Kafka release" } else { "client" };
    let reason = format!("a {} may change the {what}; {}", change.noun, Gap::RENDER_HINT);
    if change_gap(change).is_none() {
        client.gaps.push(Gap {
            span: client.site,
            digest: Some(change.digest),
            needs_rendering: true,
            ..Gap::new(GapKind::UNKNOWN_VALUE, TITLE, &reason)
        });
    }

    // The search cannot find this value, because its line does not name the variable.
    if !selects_files
        && let Some(value) = &change.variable_value
        && let Some(weak) = keys.iter().find_map(|key| Weakening::of(key, value))
    {
        let reason = format!("a patch sets {}; {}", weak.setting, Gap::RENDER_HINT);
        client.caveats.push(Caveat::new(weak.guarantee, &reason, Some(change.at.clone())));
    }

    client.depends_on.push(change.at.source.clone());
    client.deployment.patch_digests.push(change.digest);
    if changes_release {
        add_open_layer(client, RELEASE_KEYS.into(), reason.clone(), Some(change.at.clone()));
        // Defaults are below all written settings.
        client.layers.rotate_right(1);
    }
    if !keys.is_empty() {
        add_open_layer(client, keys, reason, Some(change.at.clone()));
    }
}

fn add_open_layer(client: &mut LayeredClient, keys: Vec<&str>, reason: String, opened_at: Option<FileSpan>) {
    let keys = sorted_unique(keys).into_iter().map(str::to_owned).collect();
    let mut layer = ClientLayer::open_for(keys, UnreadSource::unrendered(reason));
    if let Some(keys) = &mut layer.open_keys {
        let written = client
            .settings()
            .map(|setting| setting.key.clone())
            .filter(|name| keys.iter().any(|key| name.ends_with(key)));
        let prefixed = keys.iter().flat_map(|key| CLIENT_PREFIXES.map(|prefix| format!("{prefix}{key}")));
        *keys = sorted_unique(prefixed.chain(written).chain(keys.iter().cloned()));
    }
    client.assumes_no_other_settings |= !client.is_open();
    client.layers.push(ClientLayer { opened_at, ..layer });
}

/// Whether a client is defined in `place`, or takes a value from it.
fn is_within(client: &LayeredClient, place: &FileSpan) -> bool {
    let holds =
        |source: &Source, span: Span| source.name() == place.source.name() && place.span.contains(span.start);
    client.site.is_some_and(|site| holds(&client.file, site))
        || client.settings().filter_map(LayerSetting::location).any(|at| {
            holds(at.source(), at.value_span)
                || at.via.as_ref().is_some_and(|via| holds(&via.source, via.span))
        })
}

/// Whether the value of a setting refers to a variable that `change` touches.
fn reads_variable(setting: &LayerSetting, change: &OverlayChange) -> bool {
    let Some(at) = setting.location() else { return false };
    let via = at.via.as_ref().map_or_default(|via| via.source.text(via.span));
    let text = format!("{} {via}", at.source().text(at.value_span));
    let is_variable = |word: &&str| word.contains(|c: char| c.is_ascii_uppercase() || c == '.');
    words(&text).filter(is_variable).any(|word| change.names.iter().any(|name| squash(name) == squash(word)))
}
