//! Decides which charts and overlays are rendered, and names their environments.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    chart::{
        MANIFEST, charts_around, environment_of, first_document, is_chart, is_standard_entry,
        override_stacks, sources_below,
    },
    dependencies::chart_copies,
    graph::Overlay,
    kustomization::{Purpose, is_listed},
};
use crate::{
    base::stage::{is_stage, means_production},
    base::{sort::sorted_unique, source::file_name},
    input::assembly::Files,
    input::layout::directories,
};

const DEFAULT_ENVIRONMENT: &str = "default";

/// The program that renders a unit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Tool {
    Helm,
    Kustomize,
}

/// A chart with one choice of values, or an overlay.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) struct RenderUnit {
    pub(crate) tool: Tool,
    /// The `Chart.yaml` or the kustomization file.
    pub(crate) manifest: PathBuf,
    pub(crate) environment: String,
    /// The values files to apply over the chart's own, in order.
    pub(crate) values: Vec<PathBuf>,
}

impl RenderUnit {
    pub(crate) fn directory(&self) -> &Path {
        self.manifest.parent().unwrap_or(&self.manifest)
    }

    /// Whether the environment has a name that is no stage. A chart with only its own values has no name.
    pub(crate) fn names_no_stage(&self) -> bool {
        let is_stage = |word: &str| is_stage(word.trim_end_matches(|c: char| c.is_ascii_digit()));
        let name = self.environment.to_ascii_lowercase();
        name != DEFAULT_ENVIRONMENT
            && means_production(&name).is_none()
            && !name.split(['-', '_', '.']).any(is_stage)
    }
}

/// Returns the units that a file belongs to, among those below `root`.
pub(crate) fn units_of(file: &Path, root: &Path, files: &Files) -> Vec<RenderUnit> {
    let index = files.cached(root, || UnitIndex::read(root, files));
    let mut units = index.0.get(file).cloned().unwrap_or_default();
    if let Some(chart) = charts_around(file, files).last()
        && !units.iter().any(|unit| unit.directory() == chart)
        && is_read_by_chart(file, chart, files)
    {
        units.extend(
            chart_units(chart, files).iter().chain(index.0.get(chart).into_iter().flatten()).cloned(),
        );
    }
    sorted_unique(units)
}

/// Whether Helm reads a file, or a template may read it with `.Files`.
fn is_read_by_chart(file: &Path, chart: &Path, files: &Files) -> bool {
    struct ReadsFiles(bool);
    let probe = || {
        ReadsFiles(
            sources_below(&chart.join("templates"), files).any(|template| template.contains_any(&[".Files"])),
        )
    };
    let entry = file.ancestors().find(|entry| entry.parent() == Some(chart));
    entry.map(file_name).is_some_and(is_standard_entry) || files.cached(chart, probe).0
}

/// Maps a path to the units that use it. It covers values overrides, local dependencies, and the files that a
/// kustomization names.
struct UnitIndex(HashMap<PathBuf, Vec<RenderUnit>>);

impl UnitIndex {
    fn read(root: &Path, files: &Files) -> Self {
        let mut index: HashMap<PathBuf, Vec<RenderUnit>> = HashMap::new();
        let mut add = |path: PathBuf, unit: &RenderUnit| index.entry(path).or_default().push(unit.clone());

        for chart in directories(root, files, |_| true).filter(|directory| is_chart(directory, files)) {
            let copies = chart_copies(&chart, &**files.file_system());
            for unit in chart_units(&chart, files).iter() {
                let dependencies = copies.iter().skip(1).map(|(dependency, _)| dependency);
                for path in unit.values.iter().chain(dependencies) {
                    add(path.clone(), unit);
                }
            }
        }

        for (overlay, aggregators) in deployed_overlays(root, files) {
            let environment = environment_name(&overlay.directory, root).into();
            let unit = RenderUnit {
                tool: Tool::Kustomize,
                manifest: overlay.manifest.clone(),
                environment,
                values: Vec::new(),
            };
            let used = overlay.closure(|_| true, files);
            let paths =
                used.iter().flat_map(|overlay| overlay.paths(|_| true).chain([overlay.manifest.clone()]));
            for path in paths.chain(aggregators) {
                add(path, &unit);
            }
        }
        Self(index)
    }
}

fn chart_units(chart: &Path, files: &Files) -> Arc<Vec<RenderUnit>> {
    files.cached(chart, || {
        let manifest = chart.join(MANIFEST);
        let is_library =
            first_document(&manifest, files).is_some_and(|root| root.string("type") == "library");
        if is_library || charts_around(&manifest, files).count() > 1 {
            return Vec::new();
        }
        let unit = |values: Vec<PathBuf>| RenderUnit {
            tool: Tool::Helm,
            manifest: manifest.clone(),
            environment: stack_name(&values, chart).into(),
            values,
        };
        [Vec::new()].into_iter().chain(override_stacks(chart, files)).map(unit).collect()
    })
}

/// Names an environment after the last of its values files that names a stage, or else after the last file.
fn stack_name<'p>(values: &'p [PathBuf], chart: &Path) -> &'p str {
    let mut names = values.iter().rev().map(|path| values_name(path, chart));
    names
        .clone()
        .find(|name| has_word(name, is_stage))
        .or_else(|| names.next())
        .unwrap_or(DEFAULT_ENVIRONMENT)
}

/// Returns `prod` for `values-prod.yaml`, `prod.yaml`, `prod/values.yaml` and `prod/CHART.yaml`.
fn values_name<'p>(path: &'p Path, chart: &Path) -> &'p str {
    let name = file_name(path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let mut names =
        [stem.trim_start_matches("values.")].into_iter().chain(path.ancestors().skip(1).map(file_name));
    environment_of(name)
        .or_else(|| names.find(|name| !["values", file_name(chart)].contains(name)))
        .unwrap_or(stem)
}

/// Returns the kustomizations that may be deployed, each with the aggregators that list it.
fn deployed_overlays(root: &Path, files: &Files) -> Vec<(Arc<Overlay>, Vec<PathBuf>)> {
    let mut overlays = Overlay::all_below(root, files);
    overlays.retain(|overlay| !overlay.contents.is_component);

    let users = overlays.iter().filter(|overlay| !files.project().is_excluded_or_test(&overlay.manifest));
    let mut links = HashSet::new();
    let mut bases = Vec::new();
    for user in users {
        let resources = user.closure(|purpose| purpose == Purpose::Resource, files);
        for lower in user.closure(|_| true, files) {
            links.insert((user.directory.clone(), lower.directory.clone()));
            if !resources.iter().any(|resource| Arc::ptr_eq(resource, &lower))
                || is_only_base(&lower, user, root, files)
            {
                bases.push((lower.directory.clone(), user.directory.clone()));
            }
        }
    }

    // The members of a cycle stay, so that Kustomize reports it.
    let bases: HashSet<_> =
        bases.into_iter().filter(|link| !links.contains(link)).map(|(base, _)| base).collect();
    let tops = overlays.into_iter().filter(|overlay| !bases.contains(&overlay.directory));
    let mut pending: Vec<_> = tops.map(|overlay| (overlay, Vec::new())).collect();

    // An aggregator is replaced by the environments that it lists.
    let mut deployed = Vec::new();
    let mut expanded = HashSet::new();
    while let Some((overlay, mut aggregators)) = pending.pop() {
        if aggregators.contains(&overlay.manifest) || !aggregates_environments(&overlay, root, files) {
            deployed.push((overlay, aggregators));
        } else if expanded.insert(overlay.manifest.clone()) {
            aggregators.push(overlay.manifest.clone());
            pending.extend(
                overlay.children(|_| true, files).into_iter().map(|child| (child, aggregators.clone())),
            );
        }
    }
    deployed
}

/// Whether `lower` is clearly a base or a part of `user`, rather than an environment that `user` builds on.
fn is_only_base(lower: &Overlay, user: &Overlay, root: &Path, files: &Files) -> bool {
    let own_stage = stage(&lower.directory, root);
    let user_stage = stage(&user.directory, root);
    let mut names = names_below_overlays(&lower.directory, root);
    let marker = names.find(|name| has_word(name, is_base) || has_word(name, is_stage));

    let is_part = own_stage == user_stage
        && lower.directory.starts_with(&user.directory)
        && !is_among_overlays(lower, root);
    let is_repeated = !user.contents.transforms
        && environment_name(&lower.directory, root) == environment_name(&user.directory, root)
        && user.paths(|_| true).any(|path| path == lower.directory);
    let is_base_of_production = || {
        own_stage.is_none()
            && !is_among_overlays(lower, root)
            && user_stage.is_some_and(|name| means_production(name) == Some(true))
            && lower
                .children(|purpose| purpose == Purpose::Resource, files)
                .iter()
                .all(|child| child.directory.starts_with(&lower.directory))
    };

    marker.is_some_and(|name| has_word(name, is_base)) || is_part || is_repeated || is_base_of_production()
}

fn is_among_overlays(overlay: &Overlay, root: &Path) -> bool {
    let parent = overlay.directory.parent().filter(|parent| parent.starts_with(root));
    matches!(parent.map(file_name), Some("overlays" | "envs" | "environments"))
}

fn is_base(word: &str) -> bool {
    is_listed(word, "base bases common components")
}

fn has_word(name: &str, matches: fn(&str) -> bool) -> bool {
    name.split(['-', '_']).any(matches)
}

/// Returns the parts of a path after the root and any `overlays`, last first.
fn names_below_overlays<'p>(directory: &'p Path, root: &Path) -> impl Iterator<Item = &'p str> {
    let names = directory.strip_prefix(root).into_iter().flatten().rev().filter_map(|name| name.to_str());
    names.take_while(|name| *name != "overlays")
}

/// Whether a kustomization only lists environments, rather than the parts of one environment.
fn aggregates_environments(overlay: &Overlay, root: &Path, files: &Files) -> bool {
    let is_named =
        |overlay: &Overlay| stage(&overlay.directory, root).is_some() || is_among_overlays(overlay, root);
    if overlay.contents.transforms || overlay.contents.refusal.is_some() || is_named(overlay) {
        return false;
    }

    let mut seen = HashSet::new();
    let mut used =
        overlay.children(|_| true, files).into_iter().flat_map(|child| child.closure(|_| true, files));
    // If two of the listed kustomizations use the same base, they are variants of that base.
    used.any(|lower| {
        !lower.contents.is_component && (is_named(&lower) || !seen.insert(lower.directory.clone()))
    })
}

/// Returns the last part of a path that names a stage, such as `prod-eu` in `prod-eu/orders`.
fn stage<'p>(directory: &'p Path, root: &Path) -> Option<&'p str> {
    names_below_overlays(directory, root).find(|name| has_word(name, is_stage))
}

fn environment_name<'p>(directory: &'p Path, root: &Path) -> &'p str {
    let mut names = directory.ancestors().take_while(|above| *above != root).map(file_name);
    let directory_name = names.find(|name| !is_listed(name, "env overlay overlays"));
    stage(directory, root).or(directory_name).unwrap_or(DEFAULT_ENVIRONMENT)
}
