//! Finds the values and patches of Argo CD and Flux resources that may hold or change a client.

use std::path::{Path, PathBuf};

use super::lines::{Line, is_inside, lines};
use crate::{
    base::source::{Span, normalize_path},
    input::{assembly::Files, document::Gap, reader::unsupported::find_client_marker},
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

/// Parts of names that only Kafka clients have, without separators.
const CLIENT_NAMES: &[&str] = &[
    "autooffsetreset",
    "connectconsumer",
    "connectorclass",
    "connectproducer",
    "consumeroverride",
    "enableautocommit",
    "idempotence",
    "kafkaacks",
    "kindkafkabridge",
    "kindkafkaconnect",
    "kindkafkamirrormaker",
    "maxinflightrequests",
    "mpmessaging",
    "processingguarantee",
    "produceracks",
    "produceroverride",
    "requiredacks",
    "springcloudstreamkafka",
    "springkafka",
    "transactionalid",
    "transactionidprefix",
];

/// Parts of names that give a client its brokers.
const ADDRESS_NAMES: &[&str] = &["bootstrapserver", "kafkabootstrap", "kafkabrokers"];

/// Charts that connect to brokers only to display or manage them.
const CONSOLES: &[&str] = &["akhq", "kafdrop", "kafka-ui", "kafka-exporter", "lag-exporter", "kminion"];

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

/// Returns a gap for each resource that may contain or change a client, together with the resource's span. Lines
/// inside the `listed` spans are ignored.
pub(super) fn find_overrides(text: &str, listed: &[Span], path: &Path, files: &Files) -> Vec<(Gap, Span)> {
    if !RESOURCES.iter().any(|(_, group, ..)| text.contains(group)) {
        return Vec::new();
    }
    let all: Vec<Line<'_>> =
        lines(text).filter(|line| line.separates_documents() || !is_inside(line.span, listed)).collect();
    let find = |resource: &[Line<'_>]| {
        let values = |key| resource.iter().filter_map(move |line| line.value_of(key));
        let (tool, .., command) = RESOURCES.iter().find(|(_, group, kinds, _)| {
            values("apiversion").any(|api| api.contains(group))
                && values("kind").any(|kind| kinds.contains(&kind))
        })?;
        let is_console = values("chart").chain(values("path")).any(|chart| contains_any(chart, CONSOLES));
        let line = override_lines(resource).find(|line| names_client(line, is_console)).or_else(|| {
            let line = override_lines(resource).find(|line| contains_any(line.code, INDIRECT_OVERRIDES))?;
            deploys_client(resource, path, files).then_some(line)
        })?;
        let reason = format!(
            "{tool} values or patches may configure a client; pipe `{command}` to `ackward -`, then exclude the file"
        );
        let key = Span::new(
            line.span.start,
            line.span.start + line.code.find([' ', ':', '=']).unwrap_or(line.code.len()),
        );
        let gap = Gap::new(Gap::GITOPS, "Argo CD and Flux overrides", reason).at(key);
        Some((gap, resource.first()?.span.cover(resource.last()?.span)))
    };
    all.split(Line::separates_documents).filter_map(find).collect()
}

/// Returns the lines of a resource that belong to one of [`FIELDS`].
fn override_lines<'a, 't>(resource: &'a [Line<'t>]) -> impl Iterator<Item = &'a Line<'t>> {
    let mut field = None;
    resource.iter().filter(move |line| {
        // The lines of a quoted string start at any column.
        field.take_if(|(indent, is_quoted): &mut (usize, bool)| line.indent <= *indent && !*is_quoted);
        if field.is_none()
            && line.words().any(|word| FIELDS.contains(&word) && line.code.contains(&format!("{word}:")))
        {
            field = Some((line.indent, false));
        }
        if let Some((_, is_quoted)) = &mut field {
            *is_quoted ^= line.code.matches('"').count() % 2 == 1;
        }
        field.is_some()
    })
}

fn names_client(line: &Line<'_>, is_console: bool) -> bool {
    let joined: String = line.code.chars().filter(char::is_ascii_alphanumeric).collect();
    line.words().any(|word| word == "acks" || word.ends_with("_acks") || word == "read_uncommitted")
        || contains_any(&joined, CLIENT_NAMES)
        || !is_console && contains_any(&joined, ADDRESS_NAMES)
}

/// Whether the resource deploys a directory of this repository that configures a client.
fn deploys_client(resource: &[Line<'_>], path: &Path, files: &Files) -> bool {
    let (Ok(source), Some(directory)) = (files.scan(path), path.parent()) else { return false };
    let mut targets = resource.iter().filter_map(|line| {
        let original = Line { code: source.borrowed_text(line.span)?, ..*line };
        let target = original.value_of("path").or_else(|| original.value_of("chart"))?;
        (!target.is_empty() && !target.starts_with('/') && !target.contains("..")).then_some(target)
    });
    targets.any(|target| {
        let mut inputs = files
            .ancestors(directory)
            .flat_map(|root| deployed_files(&normalize_path(root.join(target)), root, files));
        inputs.any(|input| files.scan(&input).is_ok_and(|input| find_client_marker(input.bytes()).is_some()))
    })
}

/// Returns the YAML files of a directory, with the templates and bases that it uses.
fn deployed_files(directory: &Path, root: &Path, files: &Files) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = files.list(directory).iter().map(|entry| entry.path.clone()).collect();
    paths.retain(|path| crate::input::config_source::is_yaml(path));
    let units = paths.iter().flat_map(|path| crate::input::overlays::units_of(path, root, files));
    for unit in crate::base::sort::sorted_unique(units) {
        paths.extend(unit.inputs(root, &**files.file_system()).unwrap_or_default());
    }
    paths
}

fn contains_any(text: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| text.contains(part))
}
