//! `--render`: replaces the requested files of charts and overlays with the manifests that they produce.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    renders::{Render, Renders},
    resources::split,
};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        source::{Source, escaped, file_name},
        text::{join_and, pluralize},
        vfs::Memory,
    },
    engine::{
        error::Error,
        notices::{Detail, Notices},
        parallel,
        request::{
            file_request::FileRequest,
            files::{Input, InputSource},
        },
    },
    input::{
        assembly::Files,
        frameworks::config_source::{is_application_file, is_yaml},
        layout::{MAIN_RESOURCES, directories},
        overlays::{RenderUnit, Tool, absent_dependencies, units_of},
        reader::{configured_module, is_candidate, is_source_code, may_name_module},
        search::{SearchScope, has_client_settings, is_searched, search},
    },
    workspace::rendering::{Confined, RenderJob, Renderer},
};

/// The maximum number of notes about failed renders, and of renders that one note names.
const MAX_LISTED_FAILURES: usize = 5;

/// Units, each with the files through which it was found.
type Units = BTreeMap<RenderUnit, Vec<PathBuf>>;

/// Renders the charts and overlays that the requested files belong to, and returns the request for the readers.
///
/// Only the output of a chart or overlay shows which modules it deploys. If a module is requested, the other charts
/// and overlays are therefore rendered too. The readers find those manifests like any other file that was not
/// requested.
pub(crate) fn with_rendered_files(
    request: &FileRequest,
    renderer: &Arc<Renderer>,
    files: &Files,
    notices: &mut dyn Notices,
) -> Result<FileRequest, Error> {
    let paths = || request.inputs.iter().map(|input| input.path(&request.lookup.here));
    let requested = units_with(paths(), request, files);
    let modules: BTreeSet<_> = paths().filter_map(|path| configured_module(&path, files)).collect();
    let mut units = units_around(&modules, request, files);
    units.extend(requested.clone());
    let mut results = render_all(units, renderer, files)?;

    let mut request = request.clone();
    let file_system = without_refused_links(&results, &mut request, files);

    // Drop the failed renders that do not matter, and report the others.
    results.retain(|render| {
        render.output.is_ok() || requested.contains_key(&render.unit) || may_deploy(render, &modules, files)
    });
    for (render, note) in charts_that_need_values(&results, files) {
        request.lookup.notify_once(&note, |note| notices.note(note));
        results.retain(|other| !Arc::ptr_eq(other, &render));
    }
    for render in results.extract_if(.., |render| render.output.is_err() && !may_hide_client(render, files)) {
        let name = files.name(&render.unit.manifest);
        let cause = render.output.as_ref().err().cloned().unwrap_or_default();
        let note =
            escaped(&format!("{name} shows no Kafka client, and cannot be rendered: {cause}")).into_owned();
        request.lookup.notify_once(&note, |note| notices.note(note));
    }

    if request.lookup.options().detail == Detail::Brief {
        for note in failure_notes(&results, files) {
            request.lookup.notify_once(&note, |note| notices.note(note));
        }
    }

    // Split each render into files that exist only in memory.
    let mut renders = Renders::default();
    let mut memory = Memory::over(file_system);
    renders.is_enabled = true;
    renders.finds_deciding_lines = request.lookup.options().finds_deciding_lines;
    renders.finds_lines_of_yes = request.lookup.options().finds_lines_of_yes;
    let read = |render: Arc<Render>| {
        (split(&render, &root_of(&render.unit.manifest, files), files), replaced_inputs(&render, files))
    };
    for (manifests, replaced) in parallel::map_heavy(results, read) {
        renders.replaced.extend(replaced);
        for file in manifests {
            let path = files.path(&file.source);
            memory.insert(&path, file.source.bytes());

            // A project may exclude a whole base only to check it through its overlays.
            let is_excluded = |path: &Path| request.excludes(&unnamed_input(path, files));
            let has_excluded_origin =
                file.origin.as_deref().is_some_and(is_excluded) && !is_excluded(&file.base);
            if requested.contains_key(&file.render.unit) && !has_excluded_origin {
                request.inputs.push(unnamed_input(&path, files));
            }
            renders.files.insert(file.source.name().into(), file);
        }
    }
    renders.requested = requested.into_keys().collect();

    // The rendered files take the place of their inputs.
    for path in renders.replaced.iter().filter(|path| is_hidden_from_readers(path)) {
        memory.insert(path, "");
    }
    request.inputs.retain(|input| !renders.replaced.contains(&input.path(&request.lookup.here)));
    request.inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    request.lookup.file_system = Arc::new(memory);
    request.lookup.renders = Arc::new(renders);
    Ok(request)
}

/// Handles the charts and overlays that were rejected before rendering. If one of their files links outside the
/// project, it is removed from `request`. Returns a file system that hides those files.
fn without_refused_links(renders: &[Arc<Render>], request: &mut FileRequest, files: &Files) -> Arc<Confined> {
    let here = &request.lookup.here;
    let exempt = request.inputs.iter().map(|input| input.path(here)).collect();
    let mut confined = Confined { inner: Arc::clone(files.file_system()), roots: HashSet::new(), exempt };
    for render in renders.iter().filter(|render| render.output.is_err()) {
        let root = root_of(&render.unit.manifest, files);
        if let Err(refusal) = render.unit.inputs(&root, &*render.file_system) {
            confined.roots.insert(root);
            for path in render.inputs.iter().chain([&refusal.file]) {
                confined.exempt.remove(path);
            }
        }
    }
    request.inputs.retain(|input| !confined.refuses(&input.path(here)));
    Arc::new(confined)
}

pub(crate) fn unnamed_input(path: &Path, files: &Files) -> Input {
    Input { shown: files.name(path), place: InputSource::Disk(path.into()), named: false }
}

/// Whether the readers see a file as empty once rendered output replaces it. The other replaced files keep their
/// text, because Compose or source code may load them too.
pub(crate) fn is_hidden_from_readers(path: &Path) -> bool {
    let is_manifest_or_values = is_yaml(path) && !is_application_file(file_name(path));
    is_manifest_or_values || path.extension().is_some_and(|end| end == "tpl")
}

fn root_of(file: &Path, files: &Files) -> PathBuf {
    let directory = file.parent().unwrap_or(file);
    // Outside any project, a chart still includes its `templates` directory.
    let chart = || directory.ancestors().find(|above| files.file_system().is_file(&above.join("Chart.yaml")));
    files.project().root(directory).unwrap_or_else(|| chart().unwrap_or(directory).into())
}

/// Returns the units that `paths` belong to, unless they are excluded.
fn units_with(paths: impl Iterator<Item = PathBuf>, request: &FileRequest, files: &Files) -> Units {
    let mut units = Units::new();
    for path in paths {
        for unit in units_of(&path, &root_of(&path, files), files) {
            units.entry(unit).or_default().push(path.clone());
        }
    }
    units.retain(|unit, _| {
        !unit.values.iter().chain([&unit.manifest]).any(|path| request.excludes(&unnamed_input(path, files)))
    });
    units
}

/// Returns the units in the projects of `modules` that lie outside the requested paths.
fn units_around(modules: &BTreeSet<PathBuf>, request: &FileRequest, files: &Files) -> Units {
    let roots = sorted_unique(modules.iter().filter_map(|module| files.project().root(module)));
    let mut paths = Vec::new();
    for root in roots.iter().filter(|root| !request.covers(root)) {
        for directory in directories(root, files, |_| true) {
            paths.extend(
                files.list(&directory).iter().map(|entry| &entry.path).filter(|path| is_yaml(path)).cloned(),
            );
        }
    }
    let mut units = units_with(paths.into_iter(), request, files);
    units.retain(|unit, _| !request.covers(unit.values.last().unwrap_or(&unit.manifest)));
    units
}

/// Whether the files or the declared service of a failed render name one of `modules`.
fn may_deploy(render: &Render, modules: &BTreeSet<PathBuf>, files: &Files) -> bool {
    let service = files.project().declared_service(&render.unit.manifest).map(|service| service.name.clone());
    let text: String = render.texts().map(|(path, text)| files.name(path) + &text).chain(service).collect();
    modules.iter().any(|module| may_name_module(&text, module, files))
}

/// Whether a failed render has a sign of a client, or parts that cannot be searched.
fn may_hide_client(render: &Render, files: &Files) -> bool {
    let Render { unit, inputs, file_system, .. } = render;
    if unit.inputs(&root_of(&unit.manifest, files), &**file_system).is_err() {
        return true;
    }

    let mut charts =
        inputs.iter().filter(|path| path.ends_with("Chart.yaml")).filter_map(|path| path.parent());
    if charts.any(|chart| !absent_dependencies(chart, &**file_system).is_empty()) {
        return true;
    }
    if inputs.iter().any(|path| path.extension().is_some_and(|extension| extension == "tgz")) {
        return true;
    }

    render.texts().filter(|(path, _)| is_searched(file_name(path))).any(|(path, text)| {
        has_client_settings(&text)
            || !search(&Source::new(file_name(path), text.into_bytes()), "", SearchScope::Whole, &[])
                .is_empty()
    })
}

/// Returns a note for each cause of failed renders.
fn failure_notes(renders: &[Arc<Render>], files: &Files) -> Vec<String> {
    let groups = group_by_key(renders.iter().filter_map(|render| {
        let unit = &render.unit;
        let cause = render.output.as_ref().err()?.as_str();
        let values = unit.values.last().map_or_default(|path| format!(" with {}", files.name(path)));
        let without_place =
            cause.strip_suffix(')').and_then(|rest| rest.rsplit_once(" (")).map_or(cause, |(start, _)| start);
        Some((without_place, (files.name(&unit.manifest) + &values, cause)))
    }));

    let mut notes = Vec::new();
    for (common, failed) in groups.iter().take(MAX_LISTED_FAILURES) {
        let mut names: Vec<_> =
            failed.iter().take(MAX_LISTED_FAILURES).map(|(name, _)| name.clone()).collect();
        if failed.len() > names.len() {
            names.push(format!("{} more", failed.len() - names.len()));
        }
        let (_, first_cause) = failed[0];
        let cause = if failed.iter().all(|(_, cause)| *cause == first_cause) { first_cause } else { *common };
        notes.push(escaped(&format!("{} cannot be rendered: {cause}", join_and(&names))).into());
    }

    let others: usize = groups.iter().skip(MAX_LISTED_FAILURES).map(|(_, failed)| failed.len()).sum();
    if others > 0 {
        notes.push(format!("{} failed; use -v for details", pluralize(others, "more render")));
    }
    notes
}

fn render_all(units: Units, renderer: &Arc<Renderer>, files: &Files) -> Result<Vec<Arc<Render>>, Error> {
    let file_system = files.file_system();
    let mut renders = parallel::map(Vec::from_iter(units), |(unit, requested)| {
        let (inputs, output) = match unit.inputs(&root_of(&unit.manifest, files), &**file_system) {
            Ok(inputs) => (inputs, Ok(Arc::default())),
            Err(refusal) => {
                let line = refusal.line.map_or_default(|line| format!(":{line}"));
                (requested, Err(format!("{} ({}{line})", refusal.reason, files.name(&refusal.file))))
            }
        };
        Render { unit, inputs, output, renderer: Arc::clone(renderer), file_system: Arc::clone(file_system) }
    });

    let runnable = renders.iter().filter(|render| render.output.is_ok());
    let jobs: Vec<_> = runnable.map(|Render { unit, inputs, .. }| RenderJob { unit, inputs }).collect();
    let outputs = renderer
        .render(&**file_system, &jobs)
        .map_err(|missing| Error::Read { path: "--render".into(), error: io::Error::other(missing) })?;
    for (render, output) in renders.iter_mut().filter(|render| render.output.is_ok()).zip(outputs) {
        render.output = output;
    }

    Ok(renders.into_iter().map(Arc::new).collect())
}

/// Returns the charts that fail to render with their default values, but render with all their other values files.
/// Each failed render is returned with a note for the user.
fn charts_that_need_values(renders: &[Arc<Render>], files: &Files) -> Vec<(Arc<Render>, String)> {
    let charts = renders.chunk_by(|a, b| a.unit.manifest == b.unit.manifest).filter(|chart| chart.len() > 1);
    let notes = charts.filter_map(|chart| {
        let mut failed = chart.iter().filter_map(|render| Some((render, render.output.as_ref().err()?)));
        let (render, cause) = failed.next()?;
        let name = files.name(&render.unit.manifest);
        let note = format!(
            "{name}: checked only with its other values files, because its own do not render: {cause}"
        );
        (render.unit.values.is_empty() && failed.next().is_none()).then(|| (Arc::clone(render), note))
    });
    notes.collect()
}

/// Returns the input files that the rendered text replaces. This need not be all inputs, because a chart's directory
/// can also hold unrelated files.
fn replaced_inputs(Render { unit, inputs, output, .. }: &Render, files: &Files) -> Vec<PathBuf> {
    let Ok(output) = output else { return Vec::new() };
    let is_chart = |directory: &Path| inputs.contains(&directory.join("Chart.yaml"));
    let is_templates =
        |directory: &Path| directory.ends_with("templates") && directory.parent().is_some_and(is_chart);

    let lines = std::cell::LazyCell::new(|| output.lines().map(str::trim).collect::<HashSet<_>>());
    let is_copied = |path: &Path| {
        files.scan(path).is_ok_and(|source| {
            let text = source.whole_text();
            let mut literal =
                text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.contains("{{"));
            literal.clone().next().is_some() && literal.all(|line| lines.contains(line))
        })
    };

    let is_replaced = |path: &&PathBuf| {
        let name = file_name(path);
        let is_in_module = is_source_code(name)
            || (is_application_file(name) && path.ancestors().any(|above| above.ends_with(MAIN_RESOURCES)));
        if is_in_module {
            return false;
        }

        let is_chart_file =
            || matches!(name, "Chart.yaml" | "values.yaml") && path.parent().is_some_and(is_chart);
        unit.tool == Tool::Kustomize
            || unit.values.contains(path)
            || is_chart_file()
            || path.ancestors().any(is_templates)
            || (is_candidate(name) && is_copied(path))
    };
    inputs.iter().filter(is_replaced).cloned().collect()
}
