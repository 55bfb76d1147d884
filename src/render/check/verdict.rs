//! The closing summary of the text output: the findings, the clients checked, and anything omitted.

use std::{collections::HashSet, path::Path};

use super::{
    client_counts::describe_roles,
    exceptions::count_suppressed,
    summary::{format_counts, release_clause, summarize_gaps},
};
use crate::{
    analysis::{
        finding::Finding,
        report::{NotChecked, Report, ReportedFile},
        rows::{ListedClient, rows_to_show},
        rule::definition::PolicyFlag,
        suppress::SuppressedBy,
    },
    base::{
        sort::sorted_unique,
        text::{self, and_more, pluralize_with_verb},
        version::VersionSet,
    },
    input::client::EvidenceLevel,
    kafka::Role,
    model::{classify::Kind, effective::Era},
    render::{escaped, guarantees::distinct_clients, join_and, pluralize},
    txn_window::millis::Millis,
};

/// The maximum number of releases to list by name. Beyond this, they are counted.
const MAX_NAMED: usize = 2;

/// The human-readable summary of a run's outcome.
pub(crate) struct RunVerdict<'a> {
    pub(crate) report: &'a Report,
    pub(crate) clients: &'a [ListedClient],
    /// The findings shown in the output, which excludes hidden info-level findings.
    pub(crate) displayed: Vec<&'a Finding>,
    /// The number of clients that meet a requirement only as written.
    pub(crate) met_as_written: usize,
    /// The origin and the role of each requirement that applied to no client of that role.
    pub(crate) unapplied: &'a [(String, Role)],
    /// Whether an error prevented part of the check.
    pub(crate) is_incomplete: bool,
    /// Whether the output is verbose, in which case earlier notes already list everything that was not
    /// checked.
    pub(crate) is_verbose: bool,
}

impl RunVerdict<'_> {
    /// Returns the paragraphs of the summary: the result, followed by any omissions.
    pub(crate) fn paragraphs(&self) -> Vec<String> {
        if self.report.files.is_empty() {
            // A note gives the reason.
            return ["No client was checked.".into()].into_iter().chain(self.describe_hook()).collect();
        }
        let known =
            self.report.suppressed.iter().filter(|finding| finding.by == SuppressedBy::Baseline).count();
        let mut omissions = gap_clauses(self.report);
        let hidden = self.report.findings.len() - self.displayed.len();
        omissions.extend((hidden > 0).then(|| format!("{} hidden", pluralize_with_verb(hidden, "info"))));
        let hint =
            if self.is_verbose { String::new() } else { format!(" Use {}.", gap_options(self.report)) };
        let mut rows = rows_to_show(self.clients.to_vec());
        rows.retain(|client| client.role.is_some() && client.evidence != EvidenceLevel::Test);
        let clients = distinct_clients(&rows);
        let excepted = count_suppressed(self.report);
        let sentences = [
            self.has_no_client().then(|| "No client was checked.".into()),
            Some(self.format_result(&clients, known > 0)),
            self.describe_hook(),
            (self.displayed.is_empty()
                && self.report.findings.iter().any(|hidden| PolicyFlag::RetriesDuplicate.applies_to(hidden)))
            .then(|| "Retries can write duplicates; --require idempotent forbids that.".into()),
            (self.met_as_written > 0).then(|| {
                format!(
                    "For {}, a requirement is met as written, but not proved.",
                    pluralize(self.met_as_written, "client")
                )
            }),
            self.describe_unapplied(),
            unknown_role_note(self.report).map(|text| format!("The {text}.")),
            (known > 0).then(|| format!("{} not shown.", pluralize_with_verb(known, "existing finding"))),
            (excepted > 0).then(|| {
                format!("{} suppressed (--show-suppressed).", pluralize_with_verb(excepted, "finding"))
            }),
            (!omissions.is_empty()).then(|| format!("{}.{hint}", join_and(&omissions))),
            self.is_incomplete.then(|| "The check is incomplete because of errors.".into()),
        ];
        sentences.into_iter().flatten().collect()
    }

    fn has_no_client(&self) -> bool {
        // Without a role, a file gets no check of delivery, so "No findings" alone would mislead.
        let lacks_role = |file: &&ReportedFile| file.role == Kind::Client.name() && self.displayed.is_empty();
        self.report
            .files
            .iter()
            .filter(|file| !lacks_role(file))
            .flat_map(|file| &file.roles)
            .all(|role| *role == Role::Broker)
            && self.clients.iter().all(|client| client.unread.is_some())
    }

    /// Says what still protects a repository whose clients have little more than an address.
    fn describe_hook(&self) -> Option<String> {
        let has_unread = !self.clients.is_empty() && !self.is_incomplete;
        (has_unread && self.displayed.is_empty() && self.has_no_client())
            .then(|| "With --diff-base, the hook still blocks a weak value added to a settings file.".into())
    }

    fn describe_unapplied(&self) -> Option<String> {
        let sentences = self.unapplied.iter().map(|(origin, role)| {
            format!("The requirement of {} applied to no {}.", escaped(origin), role.name())
        });
        sentences.reduce(|all, next| format!("{all} {next}"))
    }

    fn format_result(&self, clients: &[&ListedClient], has_known: bool) -> String {
        let checked = if clients.is_empty() {
            pluralize(self.report.files.len(), "file") + &release_clause(self.report)
        } else {
            let known = describe_releases(
                clients.iter().filter(|client| !client.is_release_assumed).map(|client| client.releases),
            );
            describe_roles(clients) + &known.map(|releases| format!(" on {releases}")).unwrap_or_default()
        };
        let files = self.displayed.iter().map(|finding| finding.file).collect::<HashSet<_>>().len();
        let counts = format_counts(self.displayed.iter().copied());
        match (files, self.report.files.len()) {
            (0, _) => format!("No {}findings in {checked}.", if has_known { "new " } else { "" }),
            _ if !clients.is_empty() => {
                format!("Found {counts} in {}. Checked {checked}.", pluralize(files, "file"))
            }
            (files, all) if files == all => format!("Found {counts} in {checked}."),
            (files, _) => format!("Found {counts} in {files} of {checked}."),
        }
    }

    /// Returns the last line, if a release had to be assumed.
    pub(crate) fn assumed_release(&self) -> Option<String> {
        let rows = self.clients.iter().filter(|client| client.is_release_assumed && !self.is_verbose);
        let paths: HashSet<_> = rows.clone().map(|client| &*client.path).collect();
        // A row whose role is unknown has no release, but its file was checked against one.
        let files = self
            .report
            .files
            .iter()
            .filter(|file| file.role == Kind::Client.name() && paths.contains(file.source().name()));
        let assumed = describe_releases(
            rows.clone().map(|client| client.releases).chain(files.map(|file| file.clients)),
        )?;
        if rows.into_iter().all(|client| client.is_release_newer) {
            return Some(format!("Assumed {assumed}, the newest known release."));
        }
        Some(format!("Assumed {assumed}; set it with --client or in ackward.toml."))
    }

    /// Returns the line that names the command to size the producers without a saved window. `flags` ends that command.
    pub(crate) fn sizing_hint(&self, flags: &str) -> Option<String> {
        let mut rows: Vec<_> =
            self.clients.iter().filter(|client| client.needs_window && !client.is_redundant).collect();
        rows.retain(|client| client.evidence != EvidenceLevel::Test && client.identity.rendered.is_none());
        let first = rows.first().filter(|_| !self.is_incomplete)?;
        let timeouts = sorted_unique(rows.iter().map(|client| client.transaction_timeout.map(Millis::new)));
        let state = match timeouts[..] {
            [None] => "The transaction timeout is unknown".into(),
            [Some(only)] => format!("The transaction timeout is {only}"),
            [Some(min), .., Some(max)] => format!("The transaction timeouts are {min} to {max}"),
            _ => "Some transaction timeouts are unknown".into(),
        };
        let common = Path::new(&first.path)
            .ancestors()
            .find(|above| rows.iter().all(|client| Path::new(&client.path).starts_with(above)));
        let path = common.and_then(Path::to_str).filter(|path| !path.is_empty()).unwrap_or(".");
        let pronoun = if timeouts.len() == 1 { "it" } else { "them" };
        Some(format!(
            "{state}; size {pronoun} with `ackward txn-window {}{flags}`.",
            escaped(&text::shell_word(path))
        ))
    }

    /// Describes how many displayed findings can be fixed, and with which flags.
    pub(crate) fn fix_hint(&self) -> Option<String> {
        let count = |safe| {
            self.displayed
                .iter()
                .filter(|finding| finding.fix.as_ref().is_some_and(|fix| fix.safe == safe))
                .count()
        };
        let fixable = |count, flags| format!("{} can be fixed with {flags}", pluralize(count, "finding"));
        match (count(true), count(false)) {
            (0, 0) => None,
            (safe, 0) => Some(fixable(safe, "--fix.")),
            (0, risky) => Some(fixable(risky, "--fix --unsafe-fixes.")),
            (safe, risky) => {
                Some(format!("{}, and {risky} more with --unsafe-fixes.", fixable(safe, "--fix")))
            }
        }
    }
}

/// Returns a note about plain configuration files whose client role is unknown, since rules about defaults
/// skip these files. The caller prepends "the".
pub(crate) fn unknown_role_note(report: &Report) -> Option<String> {
    let files = report
        .files
        .iter()
        .filter(|file| file.role == Kind::Client.name() && file.document.source_kind(None).is_none());
    let name = escaped(files.clone().next()?.source().name());
    let releases = files.clone().flat_map(|file| file.clients.iter());
    let with_bug: VersionSet =
        releases.filter(|release| Era::of(*release) == Era::DefaultNotApplied).collect();
    let risk = if with_bug.is_empty() {
        String::new()
    } else {
        format!(
            "; a producer would not be idempotent on {} (KAFKA-13598)",
            text::format_releases(with_bug, VersionSet::ALL)
        )
    };
    Some(format!("role of {name}{} is unknown (use --role){risk}", and_more(files.count() - 1)))
}

/// Returns clauses for unchecked and partly checked files, such as
/// `2 files were not checked (scripts and templates)`.
fn gap_clauses(report: &Report) -> Vec<String> {
    let clause = |(files, state, kinds)| format!("{} {state} ({kinds})", pluralize_with_verb(files, "file"));
    summarize_gaps(report).map(clause).collect()
}

/// Names the options that help with a report's gaps.
fn gap_options(report: &Report) -> &'static str {
    let needs_rendering = report.not_checked.iter().any(NotChecked::needs_rendering);
    if needs_rendering {
        "--render to check charts and overlays, or -v for details"
    } else {
        "-v for details"
    }
}

/// Summarises everything that was not checked in one note, for runs without a closing summary. Exceeded
/// limits are already reported as errors.
pub(crate) fn gap_note(report: &Report) -> Option<String> {
    match &report.not_checked[..] {
        all if all.iter().all(NotChecked::is_limit) => None,
        [only] => Some(only.describe()),
        _ => Some(format!("{}; use {}", join_and(&gap_clauses(report)), gap_options(report))),
    }
}

fn describe_releases(sets: impl Iterator<Item = VersionSet>) -> Option<String> {
    let sets: Vec<_> = sets.filter(|set| !set.is_empty()).collect();
    let all = sets.iter().copied().reduce(VersionSet::union)?;
    if all.len() <= MAX_NAMED || sets.iter().all(|own| *own == all) {
        return Some(all.format_with_library());
    }
    let libraries: Vec<String> = all.families().map(|family| family.to_string()).collect();
    Some(format!("{} of {}", pluralize(all.len(), "release"), join_and(&libraries)))
}
