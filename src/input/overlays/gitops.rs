//! Finds the values and patches of Argo CD and Flux resources that may hold or change a client.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::units::units_of;
use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, Span, normalize_path},
    },
    input::{
        assembly::Files,
        frameworks::config_source::is_yaml,
        search::{
            Line, Outline, Sign, Subject, guarantee_key, has_client_settings, mentions, without_comments,
            words,
        },
    },
};

/// Each tool's name, API group and kinds, and the command that prints the resulting manifests.
const RESOURCES: [(&str, &str, &[&str], &str); 3] = [
    ("Argo CD", "argoproj.io/", &["application", "applicationset"], "argocd app manifests"),
    ("Flux", "fluxcd.io/", &["helmrelease"], "helm get manifest"),
    ("Flux", "fluxcd.io/", &["kustomization"], "flux build kustomization"),
];

/// The fields that hold values or patches.
const FIELDS: &[&str] = &[
    "elements",
    "helm",
    "kustomize",
    "patches",
    "patchesjson6902",
    "patchesstrategicmerge",
    "plugin",
    "postbuild",
    "postrenderers",
    "templatepatch",
    "values",
    "valuesfrom",
];

/// Parts of names that configure a client, besides those that every search knows.
const CLIENT_NAMES: &str = "autooffsetreset kind:kafkabridge kind:kafkamirrormaker springcloudstreamkafka";

/// Strings in overrides that can change a client without naming a Kafka setting.
const INDIRECT_OVERRIDES: &[&str] = &[
    "/data",
    "/env/",
    "/spec/config",
    "autocommit",
    "consumer",
    "env[",
    "envfrom",
    "fileparameters",
    "idempotent",
    "isolation",
    "producer",
    "profiles_active",
    "quarkus_profile",
    "retries",
    "valuesfrom",
];

/// Replaces the signs in each resource that may contain or change a client with one sign for that resource.
/// The clients of known tools stay, and their settings are ignored.
pub(crate) fn find_overrides(source: &Source, signs: &mut Vec<Sign>, files: &Files) {
    if !RESOURCES.iter().any(|(_, group, ..)| source.contains_any(&[group]))
        || source.contains_any(&["openAPIV3Schema"])
    {
        return;
    }
    let text = without_comments(source.file_name(), source.bytes()).replace("\\n", " \n");
    let outline = Outline::new(&text);

    let mut overrides = Vec::new();
    for resource in outline.lines.chunk_by(|a, b| a.document == b.document) {
        let Some((tool, command)) = tool_and_command(resource) else { continue };
        let Some(line) = find_client_override(resource, signs, source, files) else { continue };

        let subject = Subject::Override { tool, command };
        let piece = Sign { span: line.first_word(), subject, role: None, section: Arc::default() };
        overrides.push((resource_span(resource), piece));
    }

    let is_in_overriding_resource = |offset: usize| {
        let next = overrides.partition_point(|(whole, _)| whole.end <= offset);
        overrides.get(next).is_some_and(|(whole, _)| whole.start <= offset)
    };
    signs.retain(|piece| is_known_tool(piece) || !is_in_overriding_resource(piece.span.start));
    signs.extend(overrides.into_iter().map(|(_, piece)| piece));
}

/// Returns the tool and the command that [`RESOURCES`] lists for a resource.
fn tool_and_command(resource: &[Line<'_>]) -> Option<(&'static str, &'static str)> {
    let values = |key| resource.iter().filter_map(move |line| line.value_of(key));
    let (tool, .., command) = RESOURCES.iter().find(|(_, group, kinds, _)| {
        values("apiVersion").any(|api| api.contains(group))
            && values("kind").any(|kind| kinds.contains(&&*kind.to_ascii_lowercase()))
    })?;
    Some((tool, command))
}

/// Returns the first line of a resource's values or patches that has a sign of a client, or else the first
/// that may change a deployed client indirectly.
fn find_client_override<'a, 't>(
    resource: &'a [Line<'t>],
    signs: &[Sign],
    source: &Source,
    files: &Files,
) -> Option<&'a Line<'t>> {
    let signs_in = |span: Span| {
        let first = signs.partition_point(|piece| piece.span.start < span.start);
        signs[first..].iter().take_while(move |piece| piece.span.start < span.end)
    };

    let has_known_tool = signs_in(resource_span(resource)).any(is_known_tool);
    for line in override_lines(resource) {
        let has_sign = signs_in(line.span).any(|piece| !is_known_tool(piece));
        if has_sign || (!has_known_tool && names_client(line.code)) {
            return Some(line);
        }
    }

    let indirect = override_lines(resource)
        .find(|line| contains_any(&line.code.to_ascii_lowercase(), INDIRECT_OVERRIDES))?;
    deploys_client(resource, &files.path(source), files).then_some(indirect)
}

fn resource_span(resource: &[Line<'_>]) -> Span {
    resource[0].span.cover(resource[resource.len() - 1].span)
}

fn is_known_tool(piece: &Sign) -> bool {
    matches!(piece.subject, Subject::Tool(_))
}

/// Returns the lines of a resource that belong to one of [`FIELDS`].
fn override_lines<'a, 't>(resource: &'a [Line<'t>]) -> impl Iterator<Item = &'a Line<'t>> {
    let mut field_end: Option<usize> = None;
    let mut is_in_quotes = false;
    resource.iter().filter(move |line| {
        // The lines of a quoted string start at any column.
        let continues_field = is_in_quotes || field_end.is_some_and(|end| line.span.start < end);
        if !continues_field {
            let is_field = |word: &str| {
                FIELDS.contains(&&*word.to_ascii_lowercase()) && line.code.contains(&format!("{word}:"))
            };
            if !words(line.code).any(is_field) {
                field_end = None;
                return false;
            }
            field_end = Some(line.block_end);
        }

        if line.code.matches('"').count() % 2 == 1 {
            is_in_quotes = !is_in_quotes;
        }
        true
    })
}

/// Whether a line names a client's setting. Unlike elsewhere, its file need not mention Kafka, because the chart does.
fn names_client(code: &str) -> bool {
    words(code)
        .any(|word| guarantee_key(word).is_some_and(|key| key != "retries") || word == "read_uncommitted")
        || (has_client_settings(code) && !mentions(code, "bootstrapserver"))
        || mentions(&code.replace(' ', ""), CLIENT_NAMES)
}

/// Whether the resource deploys a directory of this repository that configures a client.
fn deploys_client(resource: &[Line<'_>], path: &Path, files: &Files) -> bool {
    let Some(directory) = path.parent() else { return false };
    let mut targets = resource.iter().filter_map(|line| {
        let target = line.value_of("path").or_else(|| line.value_of("chart"))?;
        (!target.is_empty() && !target.starts_with('/') && !target.contains("..")).then_some(target)
    });
    targets.any(|target| {
        let mut inputs = files
            .ancestors(directory)
            .flat_map(|root| deployed_files(&normalize_path(root.join(target)), root, files));
        inputs.any(|input| files.scan(&input).is_ok_and(|input| has_client_settings(&input.whole_text())))
    })
}

/// Returns the YAML files of a directory, with the templates and bases that it uses.
fn deployed_files(directory: &Path, root: &Path, files: &Files) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = files.list(directory).iter().map(|entry| entry.path.clone()).collect();
    paths.retain(|path| is_yaml(path));
    let units = paths.iter().flat_map(|path| units_of(path, root, files));
    for unit in sorted_unique(units) {
        paths.extend(unit.inputs(root, &**files.file_system()).unwrap_or_default());
    }
    paths
}

fn contains_any(text: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| text.contains(part))
}
