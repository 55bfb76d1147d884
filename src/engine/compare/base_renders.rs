//! Finds the charts and overlays whose guarantees cannot be compared, because they do not render at the base revision.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::base_pass::{BasePass, History};
use crate::{
    analysis::{
        finding::Finding,
        report::NotChecked,
        rule::{
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
        suppress,
    },
    base::source::{file_name, normalize_path},
    engine::{
        notices::Notices,
        pass::run::{Pass, Run},
        request::{
            file_request::FileRequest,
            rendering::{
                built_dependencies::{is_built, is_lock},
                renders::{Render, RenderedFile},
            },
            task::Task,
        },
    },
    input::{
        document::{Gap, GapKind},
        overlays::{chart_copies, downloads_for},
    },
};

/// The charts and overlays that do not render at the base revision.
#[derive(Default)]
pub(crate) struct UncomparedRenders {
    /// The reason for each manifest, by its absolute path.
    manifests: BTreeMap<PathBuf, Uncompared>,
    /// The ids of the environments whose rows at the base revision cannot show whether a guarantee was lost.
    pub(crate) environments: HashSet<String>,
}

struct Uncompared {
    reason: String,
    /// Whether the chart or overlay renders in the current revision. If so, the report has no gap for it yet.
    is_unlisted: bool,
    /// Whether an edit of the chart goes unchecked.
    hides_edit: bool,
}

impl UncomparedRenders {
    pub(crate) fn find(history: &History<'_>, old: &BasePass, pass: &Pass) -> Self {
        let mut uncompared = Self::default();
        let mut seen = HashSet::new();
        for file in pass.renders.files.values().filter(|file| seen.insert(&file.environment.id)) {
            let now = &*file.render;
            let Some(base) = failed_base(file, history, old) else { continue };

            let mut changed = changed_inputs(base, now, history);
            if now.output.is_err() {
                changed.extend(deleted_inputs(base, now, old));
            }
            let is_declaration =
                |path: &&Path| is_lock(path) || matches!(file_name(path), "Chart.yaml" | "requirements.yaml");
            let is_edited = !changed.iter().all(is_declaration);

            let lacks_downloads = chart_copies(now.unit.directory(), &*now.file_system)
                .iter()
                .any(|(chart, _)| !downloads_for(chart, &*base.file_system, &*now.file_system).is_empty());
            let (reason, hides_edit) = if let Err(cause) = &now.output {
                if changed.is_empty() {
                    continue;
                }
                (format!("it has changed, and renders neither now nor at the base revision: {cause}"), true)
            } else if lacks_downloads {
                let reason = "the base revision has other dependencies and cannot be rendered, so no guarantees were compared";
                (reason.into(), is_edited)
            } else {
                let cause = base.output.as_ref().err().map_or("", String::as_str);
                let reason =
                    format!("the base revision cannot be rendered, so no guarantees were compared: {cause}");
                (reason, false)
            };

            if now.output.is_ok() && !is_edited {
                uncompared.environments.insert(file.environment.id.clone());
            }

            // The environments of a chart share one entry. An entry that hides an edit stays, because it is a finding.
            let manifest = &now.unit.manifest;
            if !uncompared.manifests.get(manifest).is_some_and(|earlier| earlier.hides_edit) {
                let entry = Uncompared { reason, is_unlisted: now.output.is_ok(), hides_edit };
                uncompared.manifests.insert(manifest.clone(), entry);
            }
        }
        uncompared
    }

    /// Reports each of these charts and overlays as a gap. A gap that hides an edit is also a finding.
    pub(crate) fn report(self, request: &FileRequest, pass: &mut Pass, notices: &mut dyn Notices) {
        for (manifest, Uncompared { reason, is_unlisted, hides_edit }) in self.manifests {
            let unread = pass.unread.iter().map(|unread| &unread.task);
            let is_manifest = |task: &&Arc<Task>| task.input.path(&request.lookup.here) == manifest;
            let Some(task) = pass.run.tasks.iter().chain(unread).find(is_manifest).cloned() else { continue };
            let name = &task.input.shown;
            if is_unlisted {
                let gap = Gap::new(GapKind::FAILED_RENDER, "failed renders", reason.clone());
                pass.run.report.not_checked.push(NotChecked::new(name, gap));
            }

            let fails_on_gaps = request.lookup.fails_on_unchecked(&task.applied.project);
            let needs_finding = hides_edit || (is_unlisted && fails_on_gaps);
            if !needs_finding {
                notices.warning(&format!("{name}: {reason}"));
                continue;
            }

            pass.list_unread_file(name);
            let Some((file, _)) = pass.run.tasks.with_ids().find(|(_, other)| other.input.shown == *name)
            else {
                continue;
            };
            if request.inputs.iter().any(|input| input.shown == *name) {
                pass.requested.insert(file);
            }
            let details = Details::new([(Argument::Fault, reason)]);
            add_finding(engine_finding(FileRule::NotChecked, file, None, &details), &mut pass.run);
        }
    }
}

/// Returns the failed render at the base revision that corresponds to `file`, if any.
///
/// This is normally the render of the same environment. A new environment has no such render. In that case, another
/// render of the same chart is returned, provided that all of the chart's renders failed.
fn failed_base<'a>(file: &RenderedFile, history: &History<'_>, old: &'a BasePass) -> Option<&'a Render> {
    let top = history.git.top();
    let renamed = old.renames.iter().find(|(_, new)| normalize_path(top.join(new)) == file.manifest());
    let manifest = renamed.map_or_else(|| file.manifest().into(), |(old, _)| normalize_path(top.join(old)));

    let mut of_chart = old.pass.renders.files.values().filter(|other| other.manifest() == manifest);
    let base = match of_chart.clone().find(|other| other.environment.name == file.environment.name) {
        Some(same) => same,
        None if of_chart.clone().all(|other| other.environment.has_failed) => of_chart.next()?,
        None => return None,
    };
    base.environment.has_failed.then_some(&*base.render)
}

/// Returns the inputs of either render that differ between the revisions.
fn changed_inputs<'a>(base: &'a Render, now: &'a Render, history: &History<'_>) -> Vec<&'a Path> {
    let inputs = base.inputs.iter().chain(&now.inputs).chain([&now.unit.manifest]).map(AsRef::as_ref);
    inputs
        .filter(|path: &&Path| !is_built(path, &history.work_tree))
        .filter(|path| base.file_system.read(path).ok() != now.file_system.read(path).ok())
        .collect()
}

/// Returns the deleted inputs of all environments of a chart. A deleted values file takes its environment with it.
fn deleted_inputs<'a>(base: &Render, now: &Render, old: &'a BasePass) -> impl Iterator<Item = &'a Path> {
    let files = old.pass.renders.files.values().filter(|file| file.manifest() == base.unit.manifest);
    let inputs = files.flat_map(|file| &file.render.inputs).map(PathBuf::as_path);
    inputs.filter(|path| base.file_system.is_file(path) && !now.file_system.is_file(path))
}

fn add_finding(mut finding: Finding, run: &mut Run) {
    let selection = &run.tasks[finding.file].applied.selection;
    if !selection.is_selected(&finding) {
        return;
    }
    selection.adjust(&mut finding);
    let (reported, suppressed) =
        suppress::silence(run.report.file(finding.file).parsed.document(), finding.file, vec![finding]);
    run.report
        .findings
        .extend(reported.into_iter().filter(|new| !run.report.findings.contains(new)).collect::<Vec<_>>());
    run.report.suppressed.extend(suppressed);
}
