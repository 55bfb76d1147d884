//! Splits rendered text into files, and traces each to the template or base that it comes from.

use std::{
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::renders::{MARKER, Render, RenderedFile};
use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, file_name, slash_path},
        stage::is_stage,
    },
    input::{
        assembly::Files,
        document::NamedEnvironment,
        frameworks::config_source::is_yaml,
        overlays::{Tool, dependency_directory, units_of},
        syntax::{tree::Node, yaml},
    },
};

/// The line above each resource in Helm's output starts with this.
const SOURCE_COMMENT: &str = "# Source: ";

/// Returns the files of a render. They have a directory of their own, so that readers do not combine them with
/// the ConfigMaps and workers of another environment.
pub(crate) fn split(render: &Arc<Render>, root: &Path, files: &Files) -> Vec<RenderedFile> {
    let unit = &render.unit;
    let relative = |path: &Path| slash_path(path.strip_prefix(root).unwrap_or(path));
    let values: Vec<_> = unit.values.iter().map(|path| relative(path).replace('/', "›")).collect();
    let directory = unit.directory().join(format!("{}{MARKER}{:?}", values.concat(), unit.tool));
    let text = render.output.as_deref().unwrap_or_default();

    let describe = |(index, range): (usize, Range<usize>)| {
        let offset = range.start;
        let text = &text[range];
        let source =
            Source::new(files.name(&directory.join(format!("{index:05}{MARKER}.yaml"))), text.into());

        // Trace the resource to the template or base that declares it.
        let mut resource = first_resource(text);
        let deployed_name = resource.as_ref().map_or_default(|(_, name)| name.clone());
        let (origin, name) = match (unit.tool, &resource) {
            (Tool::Helm, _) => (template(text, render), without_stage(&deployed_name, render)),
            (Tool::Kustomize, Some((kind, name))) => declaration(kind, name, render, files).unzip(),
            (Tool::Kustomize, None) => (None, None),
        };
        if let Some((_, resource_name)) = &mut resource
            && let Some(name) = name
        {
            *resource_name = name;
        }

        let kustomization = match (unit.tool, &origin) {
            (Tool::Kustomize, Some(origin)) => kustomization_of(origin, render),
            _ => None,
        };
        let base = kustomization.unwrap_or(&unit.manifest).clone();

        let environment = Arc::new(NamedEnvironment {
            id: files.name(&directory),
            name: unit.environment.clone(),
            path: relative(unit.values.last().map_or(unit.directory(), PathBuf::as_path)),
            alternatives: sorted_unique(
                units_of(&base, root, files).into_iter().map(|other| other.environment),
            ),
            may_be_any_stage: unit.names_no_stage(),
            has_failed: render.output.is_err(),
            added_later_by: None,
        });

        RenderedFile {
            render: Arc::clone(render),
            source,
            offset,
            origin,
            resource,
            deployed_name,
            base,
            unrelated: Vec::new(),
            environment,
        }
    };
    let mut manifests: Vec<_> = documents(text).into_iter().enumerate().map(describe).collect();

    // Record the bases that only add other workloads to the same overlay.
    let workloads = manifests.iter().filter(|file| file.source.contains_any(&["containers:"]));
    let bases = sorted_unique(workloads.map(|file| file.base.clone()));
    for file in &mut manifests {
        // A base that includes this resource may patch it.
        let may_include = |base: &PathBuf| files.scan(base).is_ok_and(|source| source.contains_any(&["../"]));
        let others = bases
            .iter()
            .filter(|base| **base != file.base && !may_include(base))
            .filter_map(|base| base.parent());
        file.unrelated = others
            .filter(|other| !file.base.starts_with(other) && !unit.manifest.starts_with(other))
            .map(Path::to_owned)
            .collect();
    }
    manifests
}

/// Returns the range of each YAML document. Consecutive documents of one template stay together.
fn documents(text: &str) -> Vec<Range<usize>> {
    let mut starts = vec![if text.starts_with("---\n") { 4 } else { 0 }];
    starts.extend(text.match_indices("\n---\n").map(|(at, separator)| at + separator.len()));
    let template = |start: usize| text[start..].strip_prefix(SOURCE_COMMENT)?.lines().next();
    starts.dedup_by(|next, first| template(*next).is_some() && template(*next) == template(*first));
    let ends = starts.iter().skip(1).map(|next| next - "---\n".len()).chain([text.len()]);
    starts.iter().zip(ends).map(|(start, end)| *start..end).collect()
}

/// Returns the kind and the name of the first resource, without parsing what may be a large schema.
fn first_resource(text: &str) -> Option<(String, String)> {
    let value = |line: &str, key: &str| {
        let word = line.strip_prefix(key)?.split_whitespace().next()?.trim_matches(['"', '\'']);
        word.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)).then(|| word.to_owned())
    };
    let kind = text.lines().find_map(|line| value(line, "kind:"))?;
    let below = text.lines().skip_while(|line| line.trim_end() != "metadata:").skip(1);
    let mut members = below.filter(|line| !line.trim().is_empty()).take_while(|line| line.starts_with(' '));
    let indent = members.clone().next()?.bytes().take_while(|byte| *byte == b' ').count();
    Some((kind, members.find_map(|line| value(line.get(indent..)?, "name:"))?))
}

fn template(text: &str, render: &Render) -> Option<PathBuf> {
    let (_chart, below) = text.strip_prefix(SOURCE_COMMENT)?.lines().next()?.split_once('/')?;
    let chart = render.unit.directory();
    Some(chart.join(below)).filter(|path| render.inputs.contains(path)).or_else(|| {
        // Helm names a dependency by its alias or its name, neither of which has to be its directory.
        let (dependency, template) = below.rsplit_once("/templates/")?;
        let directory = dependency_directory(
            chart,
            dependency.rsplit('/').next()?,
            &render.inputs,
            &*render.file_system,
        )?;
        Some(directory.join("templates").join(template)).filter(|path| render.inputs.contains(path))
    })
}

/// Removes the stage from a name, turning `orders-prod` into `orders`. Returns `None` if the full name occurs outside
/// the values files, because the chart then uses that name in every environment.
fn without_stage(name: &str, render: &Render) -> Option<String> {
    let splits = [name.split_once('-'), name.rsplit_once('-').map(|(rest, stage)| (stage, rest))];
    let (_, rest) = splits.into_iter().flatten().find(|(word, _)| is_stage(word))?;
    let is_values =
        |path: &PathBuf| file_name(path).starts_with("values") || render.unit.values.contains(path);
    render.texts().all(|(path, text)| is_values(path) || !text.contains(name)).then(|| rest.to_owned())
}

/// Returns the file of the lowest base that declares a resource, and the resource's name in that file. That name
/// lacks the prefix, suffix or hash that rendering adds.
fn declaration(kind: &str, name: &str, render: &Render, files: &Files) -> Option<(PathBuf, String)> {
    /// The kind and the name of each resource that a file declares or generates.
    struct Declared(Vec<(String, String)>);

    let declared = |root: &Node<'_>| {
        let name_of = |node: &Node<'_>| Some(node.get("name")?.text()?.to_owned());
        let kind = root.get("kind").and_then(Node::text).map(str::to_owned);
        let mut resources = Vec::from_iter(kind.zip(root.get("metadata").and_then(name_of)));
        for (key, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
            let names = root.get(key).into_iter().flat_map(Node::items).filter_map(name_of);
            resources.extend(names.map(|name| (kind.to_owned(), name)));
        }
        resources
    };

    let candidates = render.inputs.iter().filter(|path| is_yaml(path)).filter_map(|path| {
        let read =
            || yaml::inspect(&files.scan(path).ok()?, |roots, _| roots.iter().flat_map(declared).collect());
        let Declared(resources) = &*files.cached(path, || Declared(read().unwrap_or_default()));
        let of_kind = resources.iter().filter(|(declared_kind, _)| declared_kind == kind);
        let matching = of_kind.map(|(_, base_name)| base_name).filter(|base_name| name.contains(*base_name));
        Some((path.clone(), matching.max_by_key(|base_name| base_name.len())?.clone()))
    });
    candidates.max_by_key(|(_, name)| name.len())
}

fn kustomization_of<'a>(file: &Path, render: &'a Render) -> Option<&'a PathBuf> {
    let is_above = |path: &&PathBuf| {
        path.file_stem().is_some_and(|stem| stem.eq_ignore_ascii_case("kustomization"))
            && path.parent().is_some_and(|directory| file.starts_with(directory))
    };
    render.inputs.iter().filter(is_above).max_by_key(|path| path.components().count())
}
