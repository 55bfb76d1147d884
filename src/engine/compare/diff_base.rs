//! `--diff-base REV`: reports only findings that are new or worse since the merge base. Each revision is
//! checked with its own configuration and build files.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use super::{
    base_pass::{BasePass, History},
    base_renders::UncomparedRenders,
    baseline::Baselines,
    changed_lines::ChangedLines,
    changes::{Base, Changes},
    client_pairs::{Pairing, pair_revisions},
    guarantee_changes::{ChangedClient, compare},
    moved_release::excuse_left_overrides,
    newly_failing,
    old_clients::limit_to_new_clients,
    old_findings::{find_old, mark_old_clients, name_new_environments},
    opt_outs::remove_opt_outs,
    placeholder_reasons::void_new_placeholders,
    release_changes::findings_of_new_releases,
    restored_names::remove_steps_for_restored_names,
    review::Comparison,
    uncompared_files::uncompared_files,
    value_changes::ComparedClients,
};
use crate::{
    analysis::{
        report::{Baseline, ValueChanges},
        rows::ListedClient,
    },
    base::text::join_and,
    engine::{
        error::Error,
        notices::Notices,
        pass::run::{Pass, Run},
        request::{file_request::FileRequest, scope::Scope},
        rules::context::Context,
        window::WindowFits,
    },
};

/// Suppresses the findings that the base revision has too, and reports lost guarantees.
pub(crate) fn apply(
    revision: &str,
    history: &History<'_>,
    baselines: &Baselines,
    context: &Context,
    pass: &mut Pass,
    notices: &mut dyn Notices,
) -> Result<Comparison, Error> {
    let History { scope, request, .. } = *history;
    let commit = history.work_tree.base(revision)?;
    if compares_nothing(revision, history, scope, &pass.run) {
        notices.warning(&format!(
            "nothing was compared, because `{revision}` is the commit that is checked out and no file differs"
        ));
    }

    let Some(old) = history.check_if_changed(&commit, &pass.run, notices)? else {
        accept_unchanged(&commit, pass, notices);
        return Ok(Comparison::default());
    };

    let pairing = pair_revisions(&old.pass.clients, &pass.clients, &old.renames);
    let Pairing { pairs, splits } = &pairing;

    // A merge commit does not introduce the changes that its other parent made since the merge base.
    let merged = if revision == "HEAD" { OtherParent::check(history, &pass.run, notices)? } else { None };
    let theirs = merged.as_ref().map(|other| other.pair_with(&pass.clients));
    let mut bases = vec![Base { pass: &old, pairing: &pairing }];
    if let (Some(other), Some(theirs)) = (&merged, &theirs) {
        bases.push(Base { pass: &other.parent, pairing: theirs });
    }
    let files: Vec<_> = bases.iter().map(|base| base.files(history)).collect();

    void_new_placeholders(&mut pass.run.report, &files);
    remove_opt_outs(pairs, &mut pass.run.report);
    remove_steps_for_restored_names(pairs, &mut pass.run.report);

    let mut old_findings = OldFindings { baselines, request, fits: &pass.fits };
    for base in &bases {
        let is_old = find_old(base.pass, pass, &BTreeMap::new(), base.pairing);
        old_findings.suppress(base, is_old, &mut pass.run, notices);
        let accepted = || baselines.covered(&base.pass.request.lookup, &base.pass.pass.run);
        mark_old_clients(&base.pass.pass, accepted, &mut pass.run.report, &pass.clients, base.pairing);
    }

    let mut removed = check_removed_applications(history, &old, pairs, request, notices)?;
    if let Some(other) = &merged {
        removed.retain(|client| !other.has_removed(client));
    }
    let uncompared = UncomparedRenders::find(history, &old, pass);

    name_new_environments(pairs, &mut pass.run.report);
    splits.excuse_early_copies(&mut pass.run.report);

    let lines = ChangedLines { bases: &files, lookup: &request.lookup, diffs: RefCell::default() };
    for (index, change) in findings_of_new_releases(pairs, &lines, pass, context) {
        pass.run.report.findings[index].add_note(format!("this finding is new because {change}"));
    }

    let mut values = ValueChanges::default();
    if request.lookup.options().lists_changes {
        let compared = ComparedClients::find(&old.pass.clients, &pass.clients, pairs, &lines);
        values.not_compared = uncompared_files(&compared, &old, &files[0], request, pass);
        values.clients = compared.changes;
    }

    let inherited = merged.as_ref().map_or_default(OtherParent::pairs_since_fork);
    let changes = Changes::find(&bases, &inherited, &uncompared, &lines, request, pass);

    uncompared.report(request, pass, notices);
    let comparison = changes.report(&removed, &old, &lines, request, pass);
    // The comparison has applied the comments to its own findings.
    pass.run.report.void_forbidden_comments();
    void_new_placeholders(&mut pass.run.report, &files);
    limit_to_new_clients(&mut pass.run.report, &lines);
    pass.run.report.sort();

    let bases = merged.map(|other| other.parent).into_iter().chain([old]).collect();
    Ok(Comparison { values, bases, ..comparison })
}

/// Whether `revision` is the current commit by another name than `HEAD`, with the same files. Its user expected a change.
fn compares_nothing(revision: &str, history: &History<'_>, scope: &Scope, run: &Run) -> bool {
    if revision == "HEAD" || !scope.given.is_empty() || !history.git.is_head(revision) {
        return false;
    }

    let work_tree = &history.work_tree;
    work_tree.is_unchanged()
        && !run.tasks.iter().any(|task| work_tree.is_untracked(&task.input.path(&scope.here)))
}

/// The commit that is being merged into `HEAD`.
struct OtherParent {
    parent: BasePass,
    /// Its merge base with `HEAD`. Unrelated histories have none.
    fork: Option<BasePass>,
}

impl OtherParent {
    /// Checks the other parent and the merge base, and suppresses the findings that the parent inherited from it.
    /// Returns `None` if no merge is in progress.
    fn check(history: &History<'_>, run: &Run, notices: &mut dyn Notices) -> Result<Option<Self>, Error> {
        let Some(commit) = history.git.merge_head() else { return Ok(None) };
        let mut parent = history.check(&commit, run, notices)?;
        let fork =
            history.git.base(&commit).ok().map(|fork| history.check(&fork, run, notices)).transpose()?;

        if let Some(fork) = &fork {
            let since_fork = pair_revisions(&fork.pass.clients, &parent.pass.clients, &fork.renames);
            let is_inherited = find_old(fork, &parent.pass, &parent.renames, &since_fork);
            Baseline::suppress(&mut parent.pass.run.report, &is_inherited);
        }
        Ok(Some(Self { parent, fork }))
    }

    fn pair_with<'a>(&'a self, current: &'a [ListedClient]) -> Pairing<'a> {
        pair_revisions(&self.parent.pass.clients, current, &self.parent.renames)
    }

    /// Pairs the rows of the merge base with those of this parent.
    fn pairs_since_fork(&self) -> Vec<[&ListedClient; 2]> {
        let Some(fork) = &self.fork else { return Vec::new() };
        pair_revisions(&fork.pass.clients, &self.parent.pass.clients, &fork.renames).pairs
    }

    /// Whether this parent removed an application. That loss is not the merge commit's.
    fn has_removed(&self, client: &ChangedClient) -> bool {
        let is_in = |base: &BasePass| base.pass.clients.iter().any(|row| row.id() == client.before.id());
        !is_in(&self.parent) && self.fork.as_ref().is_some_and(is_in)
    }
}

/// Suppresses the findings that the bases already had.
struct OldFindings<'a> {
    baselines: &'a Baselines,
    request: &'a FileRequest,
    fits: &'a WindowFits,
}

impl OldFindings<'_> {
    /// Suppresses each finding of `run` that `is_old` marks, unless it would now make a plain run fail.
    fn suppress(
        &mut self,
        base: &Base<'_, '_>,
        mut is_old: Vec<bool>,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) {
        let lookup = &self.request.lookup;
        newly_failing::reopen(self.baselines, base.pass, lookup, self.fits, run, &mut is_old);
        excuse_left_overrides(
            base.pairing,
            [&base.pass.request.lookup, lookup],
            &run.report.findings,
            &mut is_old,
        );
        Baseline::suppress(&mut run.report, &is_old);
        note_comparison(&base.pass.commit, base.pass.uses_current_config, notices);
    }
}

/// Warns about each application whose files were removed from a config repository.
///
/// The config server still serves the shared files to such an application. Returns the application's clients that
/// lose a guarantee because of a setting in the shared files.
fn check_removed_applications(
    history: &History<'_>,
    old: &BasePass,
    pairs: &[[&ListedClient; 2]],
    request: &FileRequest,
    notices: &mut dyn Notices,
) -> Result<Vec<ChangedClient>, Error> {
    let kept: BTreeSet<_> = pairs.iter().map(|[_, now]| &now.identity.service).collect();
    let exists = |name: &str| request.lookup.file_system.is_file(&request.lookup.here.join(name));

    let mut removed = BTreeMap::<_, BTreeSet<_>>::new();
    let mut empty_files = Vec::new();
    for part in old.pass.run.report.files.iter().flat_map(|file| file.parsed.parts()) {
        let Some(client) = part.layered() else { continue };
        let Some(name) = &client.application.served_name else { continue };
        let service = &part.identity().service;
        if !kept.contains(service) && !exists(client.file.name()) {
            // This line is valid both as YAML and as properties.
            empty_files.push((client.file.name(), format!("spring.application.name: {name}\n")));
            for file in client.application.shared_files.iter().filter(|file| exists(file.name())) {
                removed.entry(service).or_default().insert(file.name().to_owned());
            }
        }
    }

    for (service, shared) in &removed {
        notices.warning(&format!(
            "service {service} is no longer checked, because its file was removed; if it still runs, the config server gives it only {}",
            join_and(&Vec::from_iter(shared.clone()))
        ));
    }
    if removed.is_empty() {
        return Ok(Vec::new());
    }

    // Each removed file is replaced by one that only names its application, which then gets only the shared settings.
    let served = history.check_with(&empty_files)?;
    let mut pairs = pair_revisions(&old.pass.clients, &served.clients, &old.renames).pairs;
    pairs.retain(|[before, _]| removed.contains_key(&before.identity.service));
    Ok(compare(&pairs, &[], &[]).into_iter().map(ChangedClient::into_removed).collect())
}

/// Marks every finding, gap and exception as old, because no input differs from `commit`.
fn accept_unchanged(commit: &str, pass: &mut Pass, notices: &mut dyn Notices) {
    let report = &mut pass.run.report;
    note_comparison(commit, false, notices);
    let is_old = vec![true; report.findings.len()];
    Baseline::suppress(report, &is_old);
}

fn note_comparison(commit: &str, uses_current_config: bool, notices: &mut dyn Notices) {
    let with = if uses_current_config { " using the current configuration" } else { "" };
    let short = commit.get(..9).unwrap_or(commit);
    notices.note(&format!("compared with {short}{with}"));
}
