//! `--diff-base REV`: reports only findings that are new or worse since the merge base. Each revision is
//! checked with its own configuration and build files.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    fs,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    Error, NoNotices, Notices,
    brokers::Brokers,
    context::Context,
    exported::ExportedCommit,
    guarantee_changes::{ChangedClient, compare, report_lost_guarantees},
    lookup::GateOptions,
    pipelines::absolute_path,
    request::FileRequest,
    run::{Pass, Run},
    scope::Scope,
};
use crate::{
    analysis::report::{BaselineRoot, retain_regressions},
    analysis::rule::ListedClient,
    base::source::slash_path,
    base::text::pluralize_with_verb,
    base::vfs::Disk,
    input::reader::is_candidate,
    workspace::git::Git,
    workspace::project::FILE_NAME,
};

/// Suppresses the findings that the base revision has too, and reports lost guarantees.
pub(super) fn apply(
    revision: &str,
    scope: &Scope,
    brokers: &Brokers,
    gate: &GateOptions,
    pass: &mut Pass,
    notices: &mut dyn Notices,
) -> Result<Vec<ChangedClient>, Error> {
    let run = &mut pass.run;
    let working_dir = &scope.here.canonicalize().map_err(|error| Error::Read { path: ".".into(), error })?;
    let git = Git::at(working_dir)?;
    // Suppresses the findings of a commit, and returns its clients under their current paths.
    let mut compare_with = |commit: &str| -> Result<Vec<ListedClient>, Error> {
        let renames = git.renames(commit)?;
        let before = ExportedCommit::export_for_check(&git, commit, working_dir, run)?;
        let mut adopted = !before.has_configuration;
        if adopted {
            before.copy_current_config(run)?;
        }
        let mut checked = before.check(scope, brokers, gate, &renames, run);
        if matches!(checked, Err(Error::Project(_))) && !adopted {
            // An invalid configuration in the old commit must not fail this run.
            adopted = true;
            before.copy_current_config(run)?;
            checked = before.check(scope, brokers, gate, &renames, run);
        }
        let (known, mut clients) = checked?.map_or_else(Default::default, |old| {
            let base = |top: &Path, working_dir: &Path| BaselineRoot::of(&top.join(FILE_NAME), working_dir);
            let (old_base, new_base) =
                (base(before.directory.path(), &before.working_dir), base(git.top(), working_dir));
            (
                retain_regressions((&old.run.report, &old_base), &renames, (&mut run.report, &new_base)),
                old.clients,
            )
        });
        for client in &mut clients {
            let new_path = renames.get(&format!("{}{}", run.report.here, client.path));
            if let Some(path) = new_path.and_then(|path| path.strip_prefix(&run.report.here)) {
                path.clone_into(&mut client.path);
            }
        }
        let with = if adopted { " using the current configuration" } else { "" };
        let short = commit.get(..9).unwrap_or(commit);
        notices.note(&format!(
            "compared with {short}{with}: {} already present",
            pluralize_with_verb(known, "finding")
        ));
        Ok(clients)
    };
    let mut changed = compare(&compare_with(&git.base(revision)?)?, &pass.clients);
    // A merge commit does not introduce changes that are already in its other parent.
    if let Some(parent) = (revision == "HEAD").then(|| git.merge_head()).flatten() {
        let merged = compare_with(&parent)?;
        changed.retain(|client| !merged.iter().any(|other| client.matches_current(other)));
    }
    report_lost_guarantees(&changed, &mut pass.unread, run);
    Ok(changed)
}

impl ExportedCommit {
    /// Exports every file of `commit` that a check might read.
    fn export_for_check(git: &Git, commit: &str, working_dir: &Path, run: &Run) -> Result<Self, Error> {
        let top = git.top().canonicalize().map_err(|error| Error::Read { path: ".".into(), error })?;
        let current_paths: BTreeSet<String> = run
            .tasks
            .iter()
            .filter_map(|task| {
                Some(slash_path(absolute_path(&task.input, working_dir).strip_prefix(&top).ok()?))
            })
            .collect();
        Self::export(git, commit, working_dir, |path| {
            #[cfg(feature = "tree-sitter")]
            if crate::input::code::is_settings_file(Path::new(path)) {
                return true;
            }
            is_candidate(path.rsplit('/').next().unwrap_or(path)) || current_paths.contains(path)
        })
    }

    /// Copies the current project configuration into the exported tree.
    fn copy_current_config(&self, run: &Run) -> Result<(), Error> {
        for layer in run.tasks.iter().flat_map(|task| &task.applied.project.layers) {
            let name = layer.shown.rsplit('/').next().unwrap_or(FILE_NAME);
            let from = layer.folder.join(name);
            if let Some(to) = self.exported_path(&from) {
                let copied =
                    to.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::copy(&from, &to));
                copied.map_err(|error| Error::Write { path: to, error })?;
            }
        }
        Ok(())
    }

    /// Checks the exported tree. Returns `None` if none of the requested paths existed at that commit.
    fn check(
        &self,
        scope: &Scope,
        brokers: &Brokers,
        gate: &GateOptions,
        renames: &BTreeMap<String, String>,
        run: &Run,
    ) -> Result<Option<Pass>, Error> {
        let paths = self.paths_to_check(scope, renames, run);
        if paths.is_empty() {
            return Ok(None);
        }
        let old_path = |path: &PathBuf| self.exported_or_current_path(path, &scope.here);
        let old_scope = Scope {
            here: self.working_dir.clone(),
            paths,
            given: Vec::new(),
            config: scope.config.as_ref().map(old_path),
            isolated: scope.isolated,
            overrides: scope.overrides.clone(),
        };
        let brokers = Brokers { file: brokers.file.as_ref().map(old_path), ..brokers.clone() };
        let mut request = FileRequest::new(Arc::new(Disk), &old_scope, &mut NoNotices)?;
        request.lookup.gate = gate.clone();
        let context = Context::new(request.inputs.iter(), &request.lookup, &brokers)?;
        let mut pass = Pass::new(&request, &context, &mut NoNotices)?;
        pass.run.report.findings.append(&mut pass.unaffected);
        Ok(Some(pass))
    }

    /// Returns the requested paths that exist in the exported tree, and the old paths of renamed files.
    fn paths_to_check(&self, scope: &Scope, renames: &BTreeMap<String, String>, run: &Run) -> Vec<PathBuf> {
        let in_export = |path: PathBuf| {
            if path.is_absolute() { self.exported_path(&path) } else { Some(self.working_dir.join(path)) }
        };
        let mut paths: Vec<PathBuf> = scope.roots().into_iter().filter_map(in_export).collect();
        let roots = paths.len();
        let old: HashMap<&String, &String> = renames.iter().map(|(old, new)| (new, old)).collect();
        for task in &run.tasks {
            // A new file can share a client with old ones, whose findings are not new.
            if !paths[..roots].iter().any(|root| self.working_dir.join(&task.input.shown).starts_with(root))
                && Path::new(&task.input.shown).is_relative()
            {
                paths.push(self.working_dir.join(&task.input.shown));
            }
            let current = absolute_path(
                &task.input,
                &self
                    .repository_root
                    .join(self.working_dir.strip_prefix(self.directory.path()).unwrap_or(Path::new(""))),
            );
            let current = current.strip_prefix(&self.repository_root).map(slash_path);
            if let Some(old) = current.ok().and_then(|current| old.get(&current).copied()) {
                paths.push(self.directory.path().join(old));
            }
        }
        paths.retain(|path| path.exists());
        paths
    }
}
