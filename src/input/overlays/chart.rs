//! The layout of a Helm chart.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::strict_yaml::{Tree, parse};
use crate::{
    base::sort::sorted_unique,
    base::source::{Source, file_name},
    input::assembly::Files,
    input::layout::directories,
};

pub(crate) const MANIFEST: &str = "Chart.yaml";
pub(crate) const OWN_VALUES: &str = "values.yaml";

/// Whether Helm itself reads an entry of a chart's directory.
pub(super) fn is_standard_entry(name: &str) -> bool {
    [MANIFEST, OWN_VALUES, ".helmignore", "Chart.lock", "charts", "crds", "templates", "values.schema.json"]
        .contains(&name)
        || matches!(name, "requirements.yaml" | "requirements.lock")
}

/// Returns the `NAME` of `values-NAME.yaml`.
pub(super) fn environment_of(file_name: &str) -> Option<&str> {
    let name = file_name.strip_prefix("values-")?;
    name.strip_suffix(".yaml").or_else(|| name.strip_suffix(".yml")).filter(|name| !name.is_empty())
}

pub(super) fn is_chart(directory: &Path, files: &Files) -> bool {
    struct IsChart(bool);
    files.cached(directory, || IsChart(files.file_system().is_file(&directory.join(MANIFEST)))).0
}

/// Returns the directory of the chart that contains a file, followed by the charts of which it is a subchart.
pub(crate) fn charts_around<'p>(file: &'p Path, files: &Files) -> impl Iterator<Item = &'p Path> {
    let nearest = file.parent().and_then(|start| files.ancestors(start).find(|above| is_chart(above, files)));
    std::iter::successors(nearest, |chart| {
        chart
            .parent()
            .filter(|parent| parent.ends_with("charts"))?
            .parent()
            .filter(|above| is_chart(above, files))
    })
}

/// Returns the chart whose directory holds a values file.
pub(super) fn chart_of_values<'p>(file: &'p Path, files: &Files) -> Option<&'p Path> {
    let name = file_name(file);
    file.parent()
        .filter(|chart| (name == OWN_VALUES || environment_of(name).is_some()) && is_chart(chart, files))
}

/// Returns the templates that a values file of a chart may fill in.
pub(crate) fn templates_filled_by(file: &Path, files: &Files) -> Vec<PathBuf> {
    let Some(chart) = chart_of_values(file, files) else { return Vec::new() };
    let templates = chart.join("templates");
    let with_values = sources_below(&templates, files).filter(|source| source.contains_any(&[".Values"]));
    with_values.map(|source| files.path(&source)).collect()
}

/// Returns the values files that can be applied over a chart's own.
pub(super) fn override_files(chart: &Path, files: &Files) -> Vec<PathBuf> {
    sorted_unique(override_stacks(chart, files).into_iter().flatten())
}

/// Returns the values files of each environment of a chart, in the order in which Helm applies them. A file that
/// `ackward.toml` declares is not also an environment by its name.
pub(super) fn override_stacks(chart: &Path, files: &Files) -> Vec<Vec<PathBuf>> {
    let service = files.project().declared_service(&chart.join(MANIFEST));
    let declared = service.as_ref().map_or(&[][..], |service| &service.values);
    let entries = files.list(chart);
    let named = entries.iter().filter(|entry| {
        environment_of(entry.name()).is_some() && !declared.iter().any(|stack| stack.contains(&entry.path))
    });
    let mut stacks: Vec<_> =
        named.map(|entry| vec![entry.path.clone()]).chain(declared.iter().cloned()).collect();
    // Helm always starts with the chart's own values.
    for stack in stacks.iter_mut().filter(|stack| stack.first() == Some(&chart.join(OWN_VALUES))) {
        stack.remove(0);
    }
    sorted_unique(stacks.into_iter().filter(|stack| !stack.is_empty()))
}

/// Reads all files below a directory.
pub(super) fn sources_below(directory: &Path, files: &Files) -> impl Iterator<Item = Source> {
    let entries = directories(directory, files, |_| true).flat_map(|below| files.list(&below).to_vec());
    entries.filter_map(|entry| files.scan(&entry.path).ok())
}

/// Parses and caches a YAML file. `None` if that fails.
pub(super) fn documents(path: &Path, files: &Files) -> Arc<Option<Vec<Arc<Tree>>>> {
    files.cached(path, || parse(files.scan(path).ok()?.bytes()))
}

pub(super) fn first_document(path: &Path, files: &Files) -> Option<Arc<Tree>> {
    documents(path, files).as_deref()?.first().cloned()
}
