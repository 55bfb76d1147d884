//! Applies fixes in memory, rechecking the changed and related files until no fixes remain.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    sync::Arc,
};

use super::{
    applied_fixes::AppliedFix, new_errors::new_errors, other_clients::ChangedClients, scope::FixScope,
};
use crate::{
    analysis::{
        finding::{Clause, FileId, Finding, Severity},
        fix::{self, FixLevel, SideEffect},
        report::{Report, SecretsCache},
        rule::{Rule, definition::FileRule},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::{FileSpan, Source},
    },
    engine::{
        error::Error,
        notices::{NoNotices, Notices},
        pass::{fixed_file::FixedFile, run::Pass, shared_edits::SHARED_LINE},
        request::{file_request::FileRequest, files::Input},
        rules::context::Context,
    },
    input::reader,
};

/// The maximum number of fix rounds. Fixes that remain afterwards are assumed to undo each other.
const MAX_ROUNDS: usize = 100;

/// The result of applying fixes to one file.
pub(crate) struct FileChange {
    pub(crate) input: Input,
    pub(crate) file: FixedFile,
    pub(crate) applied: Vec<AppliedFix>,
    /// The side effect that prevents writing the file, if any.
    pub(crate) rejected: Option<SideEffect>,
}

/// The changed files by name.
type Changes = BTreeMap<String, FileChange>;

/// The fixes to skip, as `(file name, rule id)` pairs.
type Skipped<'a> = BTreeSet<(&'a str, &'static str)>;

/// The objection to the fixes of a rule in a file, by the name of that file and the rule.
type Declined = BTreeMap<(String, &'static str), SideEffect>;

/// The result of applying some fixes in memory.
struct Trial<'a> {
    changes: Changes,
    /// Empty without a base revision.
    clients: ChangedClients<'a>,
}

/// The fixes that a run makes, and those that it declines.
struct Decision<'a> {
    changes: Changes,
    declined: Declined,
    /// The findings whose fixes would change another client.
    shared: Vec<&'a Finding>,
}

/// The fixes of one run.
struct Trials<'a> {
    /// The pass with the findings that the run reports.
    first: &'a Pass,
    scope: FixScope<'a>,
    level: FixLevel,
    request: &'a FileRequest,
    context: &'a Context,
}

/// Applies the fixes of the findings that a run reports to the requested files in memory. Skips those that would cause
/// a new error, leave their own finding or change another client. Returns the changed files.
pub(crate) fn apply(
    first: &Pass,
    level: FixLevel,
    request: &FileRequest,
    context: &Context,
    notices: &mut dyn Notices,
) -> Result<Vec<FileChange>, Error> {
    let report = &first.run.report;
    let Decision { changes, mut declined, shared } =
        Trials::new(first, level, request, context).apply_harmless_fixes()?;
    let shared_targets = shared.iter().flat_map(|finding| edit_targets(finding, report));
    declined.extend(shared_targets.map(|(name, rule)| ((name.into(), rule), SideEffect::OtherClient)));
    for ((name, rule), objection) in declined {
        let reason = match objection {
            SideEffect::NewError(error) => format!("that would cause the error `{error}`"),
            other => describe_objection(other).unwrap_or_default().to_owned(),
        };
        notices.warning(&format!("{name}: `{rule}` is not fixed, because {reason}"));
    }

    if changes.is_empty() {
        let wanted = report
            .findings
            .iter()
            .filter_map(|finding| finding.fix.as_ref())
            .filter(|fix| level.includes(fix));
        let edited = report.group_by_file(wanted.flat_map(|fix| &fix.edits).map(|edit| (edit.file, edit)));
        for (file, _) in edited.into_iter().filter(|(file, _)| !first.requested.contains(file)) {
            let name = report.file(file).source().name();
            notices.note(&format!("a fix would edit {name}; name that file to apply it"));
        }
    }
    Ok(changes.into_values().collect())
}

/// Removes the fixes that [`apply`] would skip from a comparison, so that it offers only those that it would make.
pub(crate) fn remove_declined(
    pass: &mut Pass,
    request: &FileRequest,
    context: &Context,
) -> Result<(), Error> {
    // The quiet hook shows no info, so a commit that passes it needs no trial.
    let shows_infos = !request.lookup.options().shows_only_new_problems;
    let shows_fix =
        |finding: &Finding| finding.fix.is_some() && (shows_infos || finding.severity > Severity::Info);
    if !pass.run.report.findings.iter().any(shows_fix) {
        return Ok(());
    }
    let Decision { declined, shared, .. } =
        Trials::new(pass, FixLevel::All, request, context).apply_harmless_fixes()?;
    let shared: HashSet<_> = shared.into_iter().map(std::ptr::from_ref).collect();

    let report = &mut pass.run.report;
    let reason_for = |finding: &Finding| {
        if shared.contains(&std::ptr::from_ref(finding)) {
            return Some(SHARED_LINE);
        }
        let objection =
            edit_targets(finding, report).find_map(|(name, rule)| declined.get(&(name.into(), rule)));
        describe_objection(*objection?)
    };
    let reasons: Vec<_> = report.findings.iter().map(reason_for).collect();
    for (finding, reason) in report.findings.iter_mut().zip(reasons) {
        if let Some(reason) = reason {
            finding.advise(Clause::NoFix(reason));
        }
    }
    Ok(())
}

/// Returns the reason to skip a fix with this side effect. Any other one is an error.
const fn describe_objection(side_effect: SideEffect) -> Option<&'static str> {
    match side_effect {
        SideEffect::NewError(_) => Some("it would cause another error"),
        SideEffect::FindingRemains(_) => Some("the edit would not end the finding"),
        SideEffect::OtherClient => Some(SHARED_LINE),
        _ => None,
    }
}

/// Returns the file name and rule id for each edit in a finding's fix.
fn edit_targets<'a>(
    finding: &'a Finding,
    report: &'a Report,
) -> impl Iterator<Item = (&'a str, &'static str)> {
    let edits = finding.fix.iter().flat_map(|fix| &fix.edits);
    edits.map(move |edit| (report.file(edit.file).source().name(), finding.rule))
}

impl<'a> Trials<'a> {
    fn new(first: &'a Pass, level: FixLevel, request: &'a FileRequest, context: &'a Context) -> Self {
        Self {
            first,
            scope: FixScope::of(&first.run.report, request.lookup.options().has_base),
            level,
            request,
            context,
        }
    }

    fn apply_harmless_fixes(&self) -> Result<Decision<'a>, Error> {
        let report = &self.first.run.report;
        let is_wanted = |finding: &&Finding| finding.fix.as_ref().is_some_and(|fix| self.level.includes(fix));
        let mut chosen: Vec<_> = report.findings.iter().filter(is_wanted).collect();
        let mut trial = self.apply_until_stable(&chosen, &Skipped::new())?;

        let shared = self.find_shared_fixes(&chosen, &trial.clients)?;
        if !shared.is_empty() {
            let addresses: HashSet<_> = shared.iter().copied().map(std::ptr::from_ref).collect();
            chosen.retain(|finding| !addresses.contains(&std::ptr::from_ref(*finding)));
            trial = self.apply_until_stable(&chosen, &Skipped::new())?;
        }

        let (changes, declined) = self.skip_rejected_fixes(&chosen, trial.changes)?;
        Ok(Decision { changes, declined, shared })
    }

    /// Returns the findings whose fixes change another client. `changed` are the clients that all fixes together change.
    fn find_shared_fixes(
        &self,
        chosen: &[&'a Finding],
        changed: &ChangedClients<'_>,
    ) -> Result<Vec<&'a Finding>, Error> {
        let targets =
            |finding: &&'a Finding| edit_targets(finding, &self.first.run.report).map(|(name, _)| name);

        // That a client has one mistake is no reason to fix another for it, so each kind of mistake is judged alone.
        let mut shared = Vec::new();
        for (_, kind) in group_by_key(chosen.iter().map(|finding| ((finding.rule, &finding.keys), *finding)))
        {
            let edited = || kind.iter().flat_map(targets);
            if changed.files_of_others(&kind, edited()).is_empty() {
                continue;
            }

            let alone = self.apply_until_stable(&kind, &Skipped::new())?;
            let files = alone.clients.files_of_others(&kind, edited());
            shared.extend(kind.iter().filter(|finding| targets(finding).any(|name| files.contains(name))));
        }
        Ok(shared)
    }

    /// Finds the fixes for which files among the `changes` were rejected, and applies the others.
    fn skip_rejected_fixes(
        &self,
        chosen: &[&'a Finding],
        mut changes: Changes,
    ) -> Result<(Changes, Declined), Error> {
        let objection = |changes: &Changes, name: &str| {
            changes.get(name)?.rejected.filter(|side_effect| describe_objection(*side_effect).is_some())
        };
        let fixes = chosen.iter().flat_map(|finding| edit_targets(finding, &self.first.run.report));
        // Each suspect costs a trial run, so the fixes of other files are left alone.
        let suspects: Skipped<'_> = fixes.filter(|(name, _)| objection(&changes, name).is_some()).collect();
        let mut skipped = suspects.clone();
        let mut declined = Declined::new();

        // In those files, re-enable the fixes one rule at a time to find the cause.
        for rule in suspects.iter().map(|(_, rule)| *rule).collect::<BTreeSet<_>>() {
            skipped.retain(|(_, other)| *other != rule);
            let trial = self.apply_until_stable(chosen, &skipped)?.changes;
            for &(name, _) in suspects.iter().filter(|(_, other)| *other == rule) {
                if let Some(side_effect) = objection(&trial, name) {
                    declined.insert((name.into(), rule), side_effect);
                    skipped.insert((name, rule));
                }
            }
        }
        if !skipped.is_empty() {
            changes = self.apply_until_stable(chosen, &skipped)?.changes;
        }
        Ok((changes, declined))
    }

    /// Checks the files that the last round changed, and those that the next one would.
    fn recheck<'n>(
        &self,
        chosen: &[&Finding],
        changes: &Changes,
        last_round: impl Iterator<Item = &'n String>,
    ) -> Result<Pass, Error> {
        let Self { request, context, scope, level, .. } = self;
        let requested = |name: &str| {
            let index = request.inputs.binary_search_by(|input| input.shown.as_str().cmp(name)).ok()?;
            Some(&request.inputs[index])
        };
        let mut inputs: BTreeMap<_, _> =
            last_round.map(|name| (name.as_str(), &changes[name].input)).collect();

        loop {
            let lookup =
                request.lookup.with_overlay(changes.values().map(|change| change.file.after.source()));
            let subset = FileRequest::for_inputs(lookup, inputs.values().copied().cloned().collect());
            let mut pass = Pass::new(&subset, context, &mut NoNotices)?;
            scope.limit_fixes(&mut pass.run.report, chosen, |at| {
                changes
                    .get(at.source.name())
                    .is_some_and(|change| lacks_line(change.file.before.source(), at))
            });

            // A pass knows all clients of a file only if it is an input, and a fix must not change those that it lacks.
            let report = &pass.run.report;
            let fixes = report
                .findings
                .iter()
                .filter_map(|finding| finding.fix.as_ref())
                .filter(|fix| level.includes(fix));
            let edited = fixes.flat_map(|fix| &fix.edits).filter_map(|edit| requested(edit.at.source.name()));
            let count = inputs.len();
            inputs.extend(edited.map(|input| (input.shown.as_str(), input)));
            if inputs.len() == count {
                return Ok(pass);
            }
        }
    }

    fn apply_until_stable(&self, chosen: &[&'a Finding], skipped: &Skipped<'_>) -> Result<Trial<'a>, Error> {
        let &Self { first, ref scope, level, .. } = self;
        let mut changes = Changes::new();
        let mut clients = ChangedClients::default();
        let fixable = fixable_findings(first, chosen.iter().copied(), level, skipped);
        let mut applied = apply_round(first, &fixable, level, &mut changes);
        let attempted: Vec<_> = fixable.into_iter().flat_map(|(_, findings)| findings).collect();

        // A later round may fix an error that an earlier one caused, so only a file's last check counts.
        let mut caused = HashMap::new();
        for _ in 0..MAX_ROUNDS {
            if applied.is_empty() {
                break;
            }

            let pass = self.recheck(chosen, &changes, applied.keys())?;
            for file in pass.run.report.files.iter() {
                if let Some(change) = changes.get_mut(file.source().name()) {
                    change.file.after = Arc::clone(&file.parsed);
                }
            }

            let errors = new_errors(&scope.before, &pass.run.report);
            let remaining = remaining_findings(&attempted, &scope.before, &pass.run.report);
            for name in pass.run.report.files.iter().map(|file| file.source().name()) {
                let error = errors.get(name).copied().map(SideEffect::NewError);
                let remaining_finding = remaining.get(name).copied().map(SideEffect::FindingRemains);
                caused.insert(name.to_owned(), error.or(remaining_finding));
            }
            if scope.has_base {
                clients.add(first, &pass);
            }

            let fixable = fixable_findings(&pass, pass.run.report.findings.iter(), level, skipped);
            applied = apply_round(&pass, &fixable, level, &mut changes);
        }

        // Two fixes may uncover a third that neither does alone.
        for name in clients.files_of_others(chosen, changes.keys().map(String::as_str)) {
            caused.entry(name.to_owned()).or_default().get_or_insert(SideEffect::OtherClient);
        }
        for (name, change) in &mut changes {
            change.rejected = change.rejected.or(caused.remove(name).flatten());
        }

        // A file that still changed in the last round has fixes that undo each other, so it gets none.
        for (name, mut rules) in applied {
            rules.sort_unstable();
            rules.dedup();
            if let Some(FileChange { file: fixed, .. }) = changes.get_mut(&name) {
                fixed.after = Arc::clone(&fixed.before);
                fixed.fixes = 0;
                fixed.circular = rules;
            }
        }
        Ok(Trial { changes, clients })
    }
}

/// Whether the line of `at` is not in the `original` text of its file.
fn lacks_line(original: &Source, at: &FileSpan) -> bool {
    let line = at.source.text(at.source.whole_line(at.span.start));
    original.whole_text().lines().all(|old| old.trim() != line.trim())
}

/// Returns, by edited file, the rule of an `attempted` fix whose finding is as frequent `after` the edits as `before`.
fn remaining_findings<'a>(
    attempted: &'a [Finding],
    before: &'a Report,
    after: &'a Report,
) -> HashMap<&'a str, &'static str> {
    let key = |finding: &'a Finding, report: &'a Report| {
        (report.file(finding.file).source().name(), finding.rule, &finding.keys)
    };
    let mut ended = HashMap::<_, isize>::new();
    for (report, step) in [(before, 1), (after, -1)] {
        for finding in &report.findings {
            *ended.entry(key(finding, report)).or_default() += step;
        }
    }
    // The best available timeout is worth writing, although it lacks the headroom.
    let window = Rule::of(FileRule::TransactionTimeoutDoesNotFit).id;
    let remaining =
        attempted.iter().filter(|finding| finding.rule != window && ended[&key(finding, before)] <= 0);
    remaining
        .flat_map(|finding| edit_targets(finding, before).map(|(name, _)| (name, finding.rule)))
        .collect()
}

/// Applies the fixes of one pass. Returns the rules that changed each file.
fn apply_round(
    pass: &Pass,
    fixable: &[(Vec<FileId>, Vec<Finding>)],
    level: FixLevel,
    changes: &mut Changes,
) -> BTreeMap<String, Vec<&'static str>> {
    let report = &pass.run.report;
    let mut applied: BTreeMap<String, Vec<&'static str>> = BTreeMap::new();
    let mut secrets = SecretsCache::new(report);
    for (files, findings) in fixable {
        // The offsets of these edits are out of date, so they wait for the next round.
        if files.iter().any(|file| applied.contains_key(report.file(*file).source().name())) {
            continue;
        }

        let (round, fixed) = fix::apply_and_list(findings, level, |file| report.file(file).source());
        let mut fixed: Vec<_> =
            fixed.into_iter().filter_map(|finding| AppliedFix::of(finding, report, &mut secrets)).collect();
        let mut count = round.applied.len();

        for (file, bytes) in round.changed {
            let before = Arc::clone(&report.file(file).parsed);
            let name = before.source().name().to_owned();
            let after = Arc::new(reader::read(Source::new(&name, bytes)));
            let change = changes.entry(name.clone()).or_insert_with(|| FileChange {
                input: pass.run.tasks[file].input.clone(),
                file: FixedFile {
                    before: Arc::clone(&before),
                    after: Arc::clone(&before),
                    fixes: 0,
                    circular: Vec::new(),
                },
                applied: Vec::new(),
                rejected: None,
            });

            change.rejected =
                change.rejected.or_else(|| fix::verify_fixes(&before, &after, file, findings, level).err());
            if change.rejected.is_none() {
                change.file.after = after;
                change.file.fixes += std::mem::take(&mut count);
                change.applied.append(&mut fixed);
                applied.insert(name, round.applied.clone());
            }
        }
    }
    applied
}

/// Returns the `findings` of a pass whose fixes edit only requested files, grouped by the files that they edit.
fn fixable_findings<'a>(
    pass: &Pass,
    findings: impl Iterator<Item = &'a Finding>,
    level: FixLevel,
    skipped: &Skipped<'_>,
) -> Vec<(Vec<FileId>, Vec<Finding>)> {
    let mut by_files = Vec::new();
    for finding in findings {
        let Some(fix) = finding.fix.as_ref().filter(|fix| level.includes(fix)) else { continue };
        let files = sorted_unique(fix.edits.iter().map(|edit| edit.file));
        let is_skipped = edit_targets(finding, &pass.run.report).any(|target| skipped.contains(&target));
        if !is_skipped && files.iter().all(|file| pass.requested.contains(file)) {
            by_files.push((files, finding.clone()));
        }
    }
    group_by_key(by_files)
}
