//! `--diff-base REV`: reports only findings that are new or worse since the merge base. Each revision is
//! checked with its own configuration and build files.

use std::{
    cell::{LazyCell, RefCell},
    collections::{BTreeMap, BTreeSet},
};

use super::{
    added_values::{compared_lines, report_added_values},
    base_pass::{BasePass, History},
    base_renders::UncomparedRenders,
    baseline::Baselines,
    blame::report_changes,
    changed_files::{changed_files, gained_settings},
    changed_lines::ChangedLines,
    client_pairs::{Pairing, pair_revisions},
    deleted_logins::deleted_logins,
    guarantee_changes::{ChangedClient, compare, newly_listed_clients},
    line_users::LineUsers,
    loss_report::LossReport,
    newly_failing::Uncovered,
    observed_peers::defer_to_observed_peers,
    offset_reset::OffsetReset,
    old_files::OldFiles,
    old_findings::{find_old, name_new_environments},
    opt_outs::remove_opt_outs,
    replica_changes::lowered_replicas,
    restored_names::remove_steps_for_restored_names,
    review::Comparison,
    weaker_lines::{WeakerLine, weaker_lines},
    window_changes::UncheckedWindow,
};
use crate::{
    analysis::report::Baseline,
    analysis::rows::ListedClient,
    base::text::{join_and, pluralize_with_verb},
    engine::lint::{
        Error, Notices,
        pass::run::{Pass, Run},
        request::{brokers::Brokers, file_request::FileRequest, scope::Scope},
    },
};

/// Suppresses the findings that the base revision has too, and reports lost guarantees.
pub(crate) fn apply(
    revision: &str,
    scope: &Scope,
    brokers: &Brokers,
    baselines: &Baselines,
    request: &FileRequest,
    pass: &mut Pass,
    notices: &mut dyn Notices,
) -> Result<Comparison, Error> {
    let history = History::open(scope, brokers, request)?;
    let commit = history.git.base(revision)?;
    let Some(old) = history.check_if_changed(&commit, &pass.run, notices)? else {
        accept_unchanged(&commit, pass, notices);
        return Ok(Comparison::default());
    };
    let pairing = pair_revisions(&old.pass.clients, &pass.clients, &old.renames);
    let Pairing { pairs, splits } = &pairing;
    remove_opt_outs(pairs, &pass.subjects, &mut pass.run.report.findings);
    remove_steps_for_restored_names(pairs, &pass.subjects, &mut pass.run.report.findings);
    let mut old_findings = OldFindings { baselines, request, uncovered: Uncovered::default() };
    old_findings.suppress(&old, find_old(&old, pass, &BTreeMap::new(), &pairing), &mut pass.run, notices);
    let mut removed = check_removed_applications(&history, &old, pairs, request, notices)?;
    let uncompared = UncomparedRenders::find(&history, &old, pass);
    let binding = pairing.binding_pairs();
    let mut changed = compare(&binding, &[], &[]);
    let mut bases = vec![Base { pass: &old, pairing: &pairing }];
    // A merge commit does not introduce the changes that its other parent made since the merge base.
    let mut merged =
        if revision == "HEAD" { OtherParent::check(&history, &pass.run, notices)? } else { None };
    let theirs;
    if let Some(OtherParent { parent, fork }) = &mut merged {
        let mut inherited = Vec::new();
        if let Some(fork) = &*fork {
            let since_fork = pair_revisions(&fork.pass.clients, &parent.pass.clients, &fork.renames);
            let is_inherited = find_old(fork, &parent.pass, &parent.renames, &since_fork);
            Baseline::suppress(&mut parent.pass.run.report, &is_inherited);
            inherited = since_fork.pairs;
        }
        theirs = pair_revisions(&parent.pass.clients, &pass.clients, &parent.renames);
        old_findings.suppress(
            parent,
            find_old(parent, pass, &BTreeMap::new(), &theirs),
            &mut pass.run,
            notices,
        );
        changed = compare(&binding, &theirs.pairs, &inherited);
        let has = |base: &BasePass, client: &ChangedClient| {
            base.pass.clients.iter().any(|row| row.id() == client.before.id())
        };
        // An application that the other parent removed is not this commit's loss.
        removed.retain(|client| has(parent, client) || fork.as_ref().is_none_or(|fork| !has(fork, client)));
        bases.push(Base { pass: parent, pairing: &theirs });
    }
    name_new_environments(pairs, &pass.subjects, &mut pass.run.report.findings);
    splits.excuse_early_copies(&pass.subjects, &mut pass.run.report);
    changed.retain(|ChangedClient { now, .. }| {
        now.identity.rendered.as_ref().is_none_or(|own| !uncompared.environments.contains(&own.id))
    });
    let compared = compared_lines(pairs);
    let weak_values = std::mem::take(&mut pass.weak_values);
    let files: Vec<_> = bases
        .iter()
        .map(|base| OldFiles::new(base.pass, base.pairing.splits.clone(), history.git.top().into()))
        .collect();
    let lines = ChangedLines { bases: &files, lookup: &request.lookup, diffs: RefCell::default() };
    let mut newly_listed = newly_listed_clients(pairs, [&old.pass.clients, &pass.clients], &lines);
    defer_to_observed_peers(&mut changed, pairs);
    defer_to_observed_peers(&mut newly_listed, pairs);
    let weaker = weaker_since_all(&bases, &files, request, pass);
    let windows: Vec<_> = binding
        .iter()
        .filter_map(|pair| UncheckedWindow::between(*pair, [&old.pass.fits, &pass.fits]))
        .collect();
    let resets: BTreeSet<_> = binding.iter().filter_map(|pair| OffsetReset::between(*pair, &lines)).collect();
    uncompared.report(request, pass, notices);
    let mut report = LossReport::new(pass);
    let gained = LazyCell::new(|| gained_settings(&changed_files(&old, lines.base(), request)));
    report_changes(
        changed.iter().chain(&removed).chain(&newly_listed),
        &lines,
        &|setting| gained.get(setting).cloned(),
        &mut report,
    );
    drop(gained);
    report_added_values(&weak_values, &old, &compared, &files, &mut report);
    for window in windows {
        window.report(&mut report);
    }
    for reset in resets {
        reset.report(&mut report);
    }
    // These come last, because a weaker line gets a notice only if nothing else has reported it.
    report.add_weaker_lines(weaker);
    let notices = report.finish(lines.base());
    let bases = merged.map(|other| other.parent).into_iter().chain([old]).collect();
    Ok(Comparison { changed, notices, uncovered: old_findings.uncovered, bases })
}

/// A commit that the change is compared with, and how its clients correspond to the current ones.
struct Base<'base, 'rows> {
    pass: &'base BasePass,
    pairing: &'rows Pairing<'rows>,
}

/// The commit that is being merged into `HEAD`.
struct OtherParent {
    parent: BasePass,
    /// Its merge base with `HEAD`. Unrelated histories have none.
    fork: Option<BasePass>,
}

impl OtherParent {
    /// Checks the other parent and the merge base. Returns `None` if no merge is in progress.
    fn check(history: &History<'_>, run: &Run, notices: &mut dyn Notices) -> Result<Option<Self>, Error> {
        let Some(commit) = history.git.merge_head() else { return Ok(None) };
        let parent = history.check(&commit, run, notices)?;
        let fork =
            history.git.base(&commit).ok().map(|fork| history.check(&fork, run, notices)).transpose()?;
        Ok(Some(Self { parent, fork }))
    }
}

/// Suppresses the findings that the bases already had.
struct OldFindings<'a> {
    baselines: &'a Baselines,
    request: &'a FileRequest,
    uncovered: Uncovered,
}

impl OldFindings<'_> {
    /// Suppresses each finding of `run` that `is_old` marks, unless it would now make a plain run fail.
    fn suppress(&mut self, base: &BasePass, mut is_old: Vec<bool>, run: &mut Run, notices: &mut dyn Notices) {
        self.uncovered.reopen(self.baselines, base, &self.request.lookup, run, &mut is_old);
        Baseline::suppress(&mut run.report, &is_old);
        let known = is_old.iter().filter(|is_old| **is_old).count();
        note_comparison(&base.commit, base.uses_current_config, known, notices);
    }
}

/// Returns the lines that are weaker than in each of `bases`. `old_files` has the files of each base.
fn weaker_since_all(
    bases: &[Base<'_, '_>],
    old_files: &[OldFiles<'_>],
    request: &FileRequest,
    now: &Pass,
) -> BTreeSet<WeakerLine> {
    let each = bases.iter().zip(old_files).map(|(Base { pass: base, pairing }, old)| {
        let files = changed_files(base, old, request);
        let users = || LineUsers::new(&base.pass.clients, &now.clients, pairing);
        let mut lines = weaker_lines(&files, users);
        lines.extend(lowered_replicas(&files));
        lines.extend(deleted_logins(&files, &base.pass, now, &pairing.pairs));
        lines
    });
    each.reduce(|all, lines| all.into_iter().filter(|line| lines.contains(line)).collect())
        .unwrap_or_default()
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
    for part in old.pass.run.report.files.iter().flat_map(|file| file.document.parts()) {
        let Some(client) = part.client() else { continue };
        let Some(name) = &client.served_name else { continue };
        let service = &part.identity().service;
        if !kept.contains(service) && !exists(client.file.name()) {
            // This line is valid both as YAML and as properties.
            empty_files.push((client.file.name(), format!("spring.application.name: {name}\n")));
            for file in client.shared_files.iter().filter(|file| exists(file.name())) {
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
    let served = history.check_with(&empty_files)?;
    let mut pairs = pair_revisions(&old.pass.clients, &served.clients, &old.renames).pairs;
    pairs.retain(|[before, _]| removed.contains_key(&before.identity.service));
    Ok(compare(&pairs, &[], &[]).into_iter().map(ChangedClient::into_removed).collect())
}

/// Marks every finding, gap and exception as old, because no input differs from `commit`.
fn accept_unchanged(commit: &str, pass: &mut Pass, notices: &mut dyn Notices) {
    let report = &mut pass.run.report;
    note_comparison(commit, false, report.findings.len(), notices);
    let all = vec![true; report.findings.len()];
    Baseline::suppress(report, &all);
}

fn note_comparison(commit: &str, uses_current_config: bool, known: usize, notices: &mut dyn Notices) {
    let with = if uses_current_config { " using the current configuration" } else { "" };
    let short = commit.get(..9).unwrap_or(commit);
    let known = pluralize_with_verb(known, "finding");
    notices.note(&format!("compared with {short}{with}: {known} already present"));
}
