//! `--diff-base REV` → only what is worse than at the commit from which the work at hand departed: both sides
//! are judged, each with its own configuration and build files.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    fs,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    Error, Notices, Unheard,
    brokers::Brokers,
    context::Context,
    exported::Exported,
    guarantee_changes::{ChangedClient, compare, report_lost},
    lookup::GateOptions,
    pipelines::place,
    request::Request,
    run::{Pass, Run},
    scope::Scope,
};
use crate::{
    analysis::report::{Base, keep_worse},
    analysis::rule::ListedClient,
    base::source::slashed,
    base::spoken::counted_were,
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
    let here = &scope.here.canonicalize().map_err(|error| Error::Read { path: ".".into(), error })?;
    let git = Git::at(here)?;
    // Suppresses the findings of a commit, and returns its clients under their current paths.
    let mut compare_with = |commit: &str| -> Result<Vec<ListedClient>, Error> {
        let renames = git.renames(commit)?;
        let before = Exported::for_judging(&git, commit, here, run)?;
        let mut adopted = !before.has_configuration;
        if adopted {
            before.adopt(run)?;
        }
        let mut judged = before.judge(scope, brokers, gate, &renames, run);
        if matches!(judged, Err(Error::Project(_))) && !adopted {
            // An invalid configuration in the old commit must not fail this run.
            adopted = true;
            before.adopt(run)?;
            judged = before.judge(scope, brokers, gate, &renames, run);
        }
        let (known, mut clients) = judged?.map_or_else(Default::default, |old| {
            let base = |top: &Path, here: &Path| Base::of(&top.join(FILE_NAME), here);
            let (then, now) = (base(before.folder.path(), &before.here), base(git.top(), here));
            (keep_worse((&old.run.report, &then), &renames, (&mut run.report, &now)), old.clients)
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
            counted_were(known, "finding")
        ));
        Ok(clients)
    };
    let mut changed = compare(&compare_with(&git.base(revision)?)?, &pass.clients);
    // A merge commit does not introduce what its other parent has.
    if let Some(parent) = (revision == "HEAD").then(|| git.merge_head()).flatten() {
        let merged = compare_with(&parent)?;
        changed.retain(|client| !merged.iter().any(|other| client.has_become(other)));
    }
    report_lost(&changed, &mut pass.unread, run);
    Ok(changed)
}

impl Exported {
    /// With every file that may have been judged.
    fn for_judging(git: &Git, commit: &str, here: &Path, run: &Run) -> Result<Self, Error> {
        let top = git.top().canonicalize().map_err(|error| Error::Read { path: ".".into(), error })?;
        let now: BTreeSet<String> = run
            .tasks
            .iter()
            .filter_map(|task| Some(slashed(place(&task.input, here).strip_prefix(&top).ok()?)))
            .collect();
        Self::of(git, commit, here, |path| {
            is_candidate(path.rsplit('/').next().unwrap_or(path)) || now.contains(path)
        })
    }

    /// Takes the configuration of now.
    fn adopt(&self, run: &Run) -> Result<(), Error> {
        for layer in run.tasks.iter().flat_map(|task| &task.applied.project.layers) {
            let name = layer.shown.rsplit('/').next().unwrap_or(FILE_NAME);
            let from = layer.folder.join(name);
            if let Some(to) = self.then(&from) {
                let copied =
                    to.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::copy(&from, &to));
                copied.map_err(|error| Error::Write { path: to, error })?;
            }
        }
        Ok(())
    }

    /// Judges what there was; `None` where nothing of it was there.
    fn judge(
        &self,
        scope: &Scope,
        brokers: &Brokers,
        gate: &GateOptions,
        renames: &BTreeMap<String, String>,
        run: &Run,
    ) -> Result<Option<Pass>, Error> {
        let paths = self.paths(scope, renames, run);
        if paths.is_empty() {
            return Ok(None);
        }
        let as_it_was = |path: &PathBuf| self.as_it_was(path, &scope.here);
        let then = Scope {
            here: self.here.clone(),
            paths,
            given: Vec::new(),
            config: scope.config.as_ref().map(as_it_was),
            isolated: scope.isolated,
            overrides: scope.overrides.clone(),
        };
        let brokers = Brokers { file: brokers.file.as_ref().map(as_it_was), ..brokers.clone() };
        let mut request = Request::new(Arc::new(Disk), &then, &mut Unheard)?;
        request.lookup.gate = gate.clone();
        let context = Context::new(request.inputs.iter(), &request.lookup, &brokers)?;
        let mut pass = Pass::new(&request, &context, &mut Unheard)?;
        pass.run.report.findings.append(&mut pass.unaffected);
        Ok(Some(pass))
    }

    /// The paths that were asked for, as far as they were there, and the old names of what was renamed.
    fn paths(&self, scope: &Scope, renames: &BTreeMap<String, String>, run: &Run) -> Vec<PathBuf> {
        let then =
            |path: PathBuf| if path.is_absolute() { self.then(&path) } else { Some(self.here.join(path)) };
        let mut paths: Vec<PathBuf> = scope.roots().into_iter().filter_map(then).collect();
        let roots = paths.len();
        let old: HashMap<&String, &String> = renames.iter().map(|(old, new)| (new, old)).collect();
        for task in &run.tasks {
            // A new file can share a client with old ones, whose findings are not new.
            if !paths[..roots].iter().any(|root| self.here.join(&task.input.shown).starts_with(root))
                && Path::new(&task.input.shown).is_relative()
            {
                paths.push(self.here.join(&task.input.shown));
            }
            let now = place(
                &task.input,
                &self.top.join(self.here.strip_prefix(self.folder.path()).unwrap_or(Path::new(""))),
            );
            let now = now.strip_prefix(&self.top).map(slashed);
            if let Some(old) = now.ok().and_then(|now| old.get(&now).copied()) {
                paths.push(self.folder.path().join(old));
            }
        }
        paths.retain(|path| path.exists());
        paths
    }
}
