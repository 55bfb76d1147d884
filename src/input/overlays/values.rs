//! Finds what values files change in a chart.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use super::{
    actions::actions,
    change::{OverlayChange, names_client, place, text_of},
    chart::{MANIFEST, OWN_VALUES, charts_around, first_document, is_standard_entry, override_files},
    dependencies::chart_copies,
    digest::{digest, flatten},
    edits::Touched,
    kustomization::is_listed,
    strict_yaml::{Tree, parse},
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{Place, Probe, Source, decode, file_name},
        stage::is_stage,
    },
    input::{
        assembly::Files,
        frameworks::config_source::is_application_file,
        layout::directories,
        search::{guarantee_key, has_client_settings, mentions, tuning_key, words},
        syntax::yaml::{TemplateAction, looks_like_yaml},
    },
};

/// The key whose values every chart gets.
const GLOBAL: &str = "global";

/// Returns a change for each top-level key that a values file or a parent chart sets over a chart's own values.
pub(super) fn values_changes(chart: &Path, files: &Files) -> Vec<Arc<OverlayChange>> {
    let own_path = chart.join(OWN_VALUES);
    let parent = charts_around(&own_path, files).nth(1).into_iter();
    let inherited =
        parent.flat_map(|parent| override_files(parent, files).into_iter().chain([parent.join(OWN_VALUES)]));
    let overrides = override_files(chart, files).into_iter().map(|path| (path, false));

    let mut changes = Vec::new();
    for (path, is_nested) in overrides.chain(inherited.map(|path| (path, true))) {
        let Ok(source) = files.scan(&path) else { continue };
        let Some(root) = first_document(&path, files) else { continue };
        let values = if is_nested { root.get(file_name(chart)) } else { Some(&*root) };
        if let Some(values) = values
            && !files.project().is_excluded_or_test(&path)
        {
            changes.extend(ChartValues::of(chart, files).changes(&source, values).into_iter().map(Arc::new));
        }
    }
    changes
}

/// Returns the changes of a YAML file that looks like values for a chart, but is not rendered with it. Those that
/// cannot concern a client may be left out.
pub(super) fn undeclared_changes(path: &Path, files: &Files) -> Vec<OverlayChange> {
    // Finding the charts lists the whole project, so other kinds of YAML are ruled out first.
    let is_other_tool = file_name(path).split(['-', '.']).any(|word| word == "compose")
        || path.iter().any(|name| name == "group_vars" || name == "host_vars");
    let is_manifest = || files.scan(path).is_ok_and(|source| looks_like_yaml(&source));
    if is_application_file(file_name(path)) || is_other_tool || is_manifest() {
        return Vec::new();
    }

    let around = charts_around(path, files).next();
    let is_in_standard_entry = |chart: &Path| {
        path.ancestors().any(|entry| entry.parent() == Some(chart) && is_standard_entry(file_name(entry)))
    };
    let project = match around {
        Some(chart) if is_in_standard_entry(chart) => return Vec::new(),
        Some(chart) => Arc::new(Charts::new(vec![chart.to_owned()], files)),
        None => Charts::of_project(path, files),
    };
    if project.paths.is_empty() || project.override_files.contains(path) {
        return Vec::new();
    }

    let Ok(source) = files.scan(path) else { return Vec::new() };

    // A change matters only if the file or the chart has a client's setting.
    let charts = if source.probe(&HAS_SETTING_NAME) { &project.paths } else { project.with_settings(files) };
    let is_named = path.ancestors().take(2).any(|part| file_name(part).contains("values"));
    let is_for_chart_around = is_named && around.is_some();

    // Most YAML files are not values, so they are only searched.
    let has_key_of =
        |chart: &PathBuf| ChartValues::of(chart, files).keys().any(|key| source.has(key, Place::WholeWord));
    if !is_for_chart_around && !charts.iter().any(has_key_of) {
        return Vec::new();
    }
    let root =
        first_document(path, files).filter(|root| root.get("apiVersion").and(root.get("kind")).is_none());
    let Some(root) = root else { return Vec::new() };

    let is_likely = is_named || around.is_some() || names_environment(path, files);
    let fits = |chart: &Arc<ChartValues>| {
        let keys_of_chart = root.fields().filter(|(key, _)| {
            *key == GLOBAL || chart.defaults.get(key).is_some() || chart.used.contains(*key)
        });
        let needed = if is_likely { root.members.len().div_ceil(2) } else { root.members.len() };
        is_for_chart_around || keys_of_chart.count() >= needed
    };
    let charts = charts.iter().map(|chart| ChartValues::of(chart, files)).filter(fits);
    charts.flat_map(|chart| chart.changes(&source, &root)).collect()
}

/// Whether a path is like `prod.yaml`, `prod/orders.yaml` or `envs/eu/orders.yaml`.
fn names_environment(path: &Path, files: &Files) -> bool {
    let root = path.parent().and_then(|directory| files.project().root(directory));
    let path = root.and_then(|root| path.strip_prefix(root).ok()).unwrap_or(path);
    let mut stems = path.ancestors().filter_map(|part| part.file_stem()?.to_str());
    stems.any(|stem| is_stage(stem) || is_listed(stem, "env envs environments"))
}

/// The charts for which a file may have values.
#[derive(Default)]
struct Charts {
    paths: Vec<PathBuf>,
    /// The values files that are rendered with one of them.
    override_files: BTreeSet<PathBuf>,
    with_settings: OnceLock<Vec<PathBuf>>,
}

impl Charts {
    fn new(paths: Vec<PathBuf>, files: &Files) -> Self {
        let override_files = paths.iter().flat_map(|chart| override_files(chart, files)).collect();
        Self { paths, override_files, with_settings: OnceLock::new() }
    }

    fn of_project(path: &Path, files: &Files) -> Arc<Self> {
        let Some(root) = path.parent().and_then(|directory| files.project().root(directory)) else {
            return Arc::default();
        };
        let has_manifest =
            |directory: &PathBuf| files.list(directory).iter().any(|entry| entry.name() == MANIFEST);
        files.cached(&root, || {
            Self::new(directories(&root, files, |_| true).filter(has_manifest).collect(), files)
        })
    }

    /// Returns the charts in which a value may change a client although its own name says nothing.
    fn with_settings(&self, files: &Files) -> &Vec<PathBuf> {
        let has_settings = |chart: &&PathBuf| {
            let values = ChartValues::of(chart, files);
            values.source.probe(&HAS_SETTING_NAME) || !values.deciding().is_empty()
        };
        self.with_settings.get_or_init(|| self.paths.iter().filter(has_settings).cloned().collect())
    }
}

pub(crate) static HAS_SETTING_NAME: Probe<bool> = Probe::new("has the name of a setting", |source| {
    words(&source.whole_text()).any(|word| {
        guarantee_key(word).is_some() || tuning_key(word).is_some() || mentions(word, "connector")
    })
});

/// A chart's own values, and how its templates use values.
struct ChartValues {
    source: Source,
    defaults: Arc<Tree>,
    /// The keys that templates refer to, and the names of subcharts.
    used: BTreeSet<String>,
    templates: Vec<String>,
    /// The keys on the path of each value that may decide a guarantee.
    deciding: OnceLock<Vec<BTreeSet<String>>>,
}

impl ChartValues {
    /// Returns the top-level keys that a values file can have for this chart.
    fn keys(&self) -> impl Iterator<Item = &str> {
        self.defaults.fields().map(|(key, _)| key).chain(self.used.iter().map(String::as_str)).chain([GLOBAL])
    }

    fn of(chart: &Path, files: &Files) -> Arc<Self> {
        files.cached(chart, || {
            let file_system =
                files.project().unrendered_files().unwrap_or_else(|| Arc::clone(files.file_system()));
            let read = |path: &Path| file_system.read(path).unwrap_or_default();
            let path = chart.join(OWN_VALUES);
            let source = Source::new(files.name(&path), read(&path));
            let defaults =
                parse(source.bytes()).and_then(|roots| roots.into_iter().next()).unwrap_or_default();

            let mut used = BTreeSet::new();
            let mut templates = Vec::new();
            for (chart, _) in chart_copies(chart, &*file_system) {
                used.insert(file_name(&chart).to_owned());
                used.extend(files.list(&chart.join("charts")).iter().map(|entry| entry.name().to_owned()));
                for directory in ["templates", "charts"]
                    .iter()
                    .flat_map(|name| directories(&chart.join(name), files, |_| true))
                {
                    templates.extend(
                        files.list(&directory).iter().map(|entry| decode(&read(&entry.path)).into_owned()),
                    );
                }
            }

            used.extend(templates.iter().flat_map(|text| value_paths(text)).flatten());
            Self { source, defaults, used, templates, deciding: OnceLock::new() }
        })
    }

    fn deciding(&self) -> &[BTreeSet<String>] {
        self.deciding.get_or_init(|| deciding_paths(&self.templates))
    }

    fn changes(&self, source: &Source, values: &Tree) -> Vec<OverlayChange> {
        let change = |(key, value): &(Arc<Tree>, Arc<Tree>)| {
            let mut touched = Touched::default();
            let old = self.defaults.get(&key.text);
            if !touched.add_merge(value, old, false) {
                return None;
            }
            touched.add_text(&key.text);

            let deciding: Vec<_> = self.deciding().iter().filter(|path| path.is_subset(&touched.0)).collect();
            let decides_unnamed_key =
                deciding.iter().any(|path| path.iter().all(|name| guarantee_key(name).is_none()));
            let adds_connector = touched.0.iter().any(|name| mentions(name, "connectorclass"))
                || (mentions(&key.text, "connector") && touched.0.contains("class"));
            let is_opaque = decides_unnamed_key || adds_connector;

            let old = Vec::from_iter(old.map(|old| place(&self.source, old.span())));
            Some(OverlayChange {
                at: place(source, key.span().cover(value.span())),
                noun: "values override",
                is_near_client: adds_connector
                    || !deciding.is_empty()
                    || names_client(&touched)
                    || key.text == "acks"
                    || has_client_settings(&text_of(&old)),
                names: touched.0,
                variable_value: None,
                is_opaque,
                places: old.into_iter().map(|at| (at, String::new())).collect(),
                digest: digest(flatten(value, &key.text), is_opaque),
            })
        };
        values.members.iter().filter_map(change).collect()
    }
}

/// Returns the keys of each path in a template's actions, such as `kafka` and `mode` for `.Values.kafka.mode`.
fn value_paths(text: &str) -> impl Iterator<Item = BTreeSet<String>> {
    let paths = sorted_unique(actions(text)).into_iter().flat_map(|action| {
        let indexed = action.split('"').skip(1).step_by(2).filter(|_| mentions(action, "index dig get"));
        words(action).filter_map(|word| Some(word.split_once('.')?.1)).chain(indexed)
    });
    let keys = paths.map(|path| {
        let mut keys = Touched::default();
        keys.add_text(&path.trim_start_matches("Values").replace('.', " "));
        keys.0
    });
    keys.filter(|keys| !keys.is_empty())
}

/// Returns the paths of the values that may decide a guarantee. A template uses such a value either in a setting that
/// decides a guarantee, or in a condition or loop around a client.
fn deciding_paths(templates: &[String]) -> Vec<BTreeSet<String>> {
    let mut deciding = BTreeSet::new();
    let mut pending = Vec::new();
    for template in templates.iter().filter(|text| text.contains("{{") && has_client_settings(text)) {
        let mut conditions = Vec::new();
        let mut awaits_value = false;
        for line in template.lines() {
            let has_key = words(line).any(|word| guarantee_key(word).is_some());
            if has_key || awaits_value {
                deciding.insert(line);
                pending.push(line);
            }
            if has_key || awaits_value || has_client_settings(line) {
                deciding.extend(conditions.iter().flatten());
            }
            awaits_value =
                if line.contains("name:") { has_key } else { awaits_value && !line.contains("value") };

            for action in actions(line) {
                match TemplateAction::of(action) {
                    TemplateAction::Open if action.starts_with("if") || action.starts_with("range") => {
                        conditions.push(vec![line]);
                    }
                    TemplateAction::Open => conditions.push(Vec::new()),
                    TemplateAction::Else => {
                        if let Some(lines) = conditions.last_mut() {
                            lines.push(line);
                        }
                    }
                    TemplateAction::End => drop(conditions.pop()),
                    _ => {}
                }
            }
        }
    }

    // Follow the variables and named templates of those settings to the lines that define them.
    let mut followed = BTreeSet::new();
    while let Some(line) = pending.pop() {
        let names = actions(line).flat_map(|action| action.split([' ', '(', ')', '|', ',']));
        let names = names.filter_map(|name| {
            if name.starts_with('$') { name.split('.').next() } else { name.starts_with('"').then_some(name) }
        });
        for name in names.filter(|name| name.len() > 1 && followed.insert(*name)) {
            pending.extend(
                templates
                    .iter()
                    .filter(|text| text.contains(name))
                    .flat_map(|text| defining_lines(text, name)),
            );
        }
        deciding.insert(line);
    }
    deciding.into_iter().flat_map(value_paths).collect()
}

/// Returns the lines that give a `$variable` or a quoted named template its value.
fn defining_lines<'t>(template: &'t str, name: &str) -> Vec<&'t str> {
    if !name.starts_with('$') {
        return template
            .split("define ")
            .filter(|body| body.starts_with(name))
            .flat_map(str::lines)
            .collect();
    }

    let is_reassigned = template.contains(&format!("{name} = "));
    let defines = |action: &str| {
        let assigns = action.split_once('=').is_some_and(|(left, right)| {
            left.contains(name) || (left.starts_with("$_") && right.contains(name))
        });
        assigns || (is_reassigned && action.contains("if "))
    };
    template.lines().filter(|line| actions(line).any(defines)).collect()
}
