//! The closing summary of the text output: the findings, the clients checked, and anything omitted.

use std::{borrow::Cow, collections::HashSet, path::Path};

use super::{
    client_counts::describe_roles,
    client_findings::ClientFindings,
    exceptions::count_suppressed,
    readers_at_risk::RiskStatement,
    summary::{count_existing, format_counts, release_clause, summarize_gaps},
    unknown_release::is_question,
};
use crate::{
    analysis::{
        finding::Finding,
        report::{NotChecked, Report, ReportedFile},
        rows::{ListedClient, borrowed_rows_to_show},
        rule::definition::PolicyFlag,
        txn_window::millis::Millis,
    },
    base::{
        rule_id,
        sort::sorted_unique,
        text::{self, and_more, pluralize_with_verb},
        version::VersionSet,
    },
    engine::{boundary::ReadersAtRisk, load::assumed::AssumedOrder, request::applied::ReleaseProblem},
    input::client::EvidenceLevel,
    kafka::{DeliveryGuarantee, Role},
    model::{classify::Kind, effective::Era},
    render::{TextStyle, escaped, guarantees::distinct_clients, join_and, pluralize},
};

/// The maximum number of releases to list by name. Beyond this, they are counted.
const MAX_NAMED: usize = 2;

const NO_CLIENT: &str = "No client was checked.";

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
    pub(crate) readers_at_risk: Option<&'a ReadersAtRisk>,
    /// The releases that were assumed for the checked files, some of which have no row in `clients`.
    pub(crate) assumed: VersionSet,
    pub(crate) release_problem: Option<&'a ReleaseProblem>,
    pub(crate) assumed_order: Option<&'a AssumedOrder>,
    /// Whether an error prevented part of the check.
    pub(crate) is_incomplete: bool,
    /// Whether the output is verbose, in which case notes list the releases and everything that was not checked.
    pub(crate) is_verbose: bool,
    pub(crate) steps: AllowedSteps,
}

/// The next steps that make sense for the command that was run.
pub(crate) struct AllowedSteps {
    pub(crate) fix: bool,
    pub(crate) keep_base: bool,
    pub(crate) exclude: bool,
    /// The flags that end the command for sizing a timeout.
    pub(crate) sizing: Option<String>,
}

/// The summary of a run, divided between the report and standard error.
pub(crate) struct Summary {
    /// The lines that end the report.
    pub(crate) lines: Vec<String>,
    /// The notes for standard error. They have only what `lines` lacks.
    pub(crate) notes: Vec<String>,
}

impl RunVerdict<'_> {
    /// Decides the summary: the result, the omissions, the assumed release and one next step. `style` is `None` for a
    /// format without a summary.
    pub(crate) fn summarize(&self, style: Option<TextStyle>) -> Summary {
        let role = unknown_role_note(self.report);
        let risk = self.readers_at_risk.map(|risk| RiskStatement::of(risk, self.is_verbose));
        let Some(style) = style else {
            return Summary { lines: Vec::new(), notes: self.collect_notes(role, risk.as_ref()) };
        };
        if self.report.files.is_empty() {
            let lines = if self.report.not_checked.is_empty() { Vec::new() } else { vec![NO_CLIENT.into()] };
            return Summary { lines, notes: self.collect_notes(role, risk.as_ref()) };
        }

        let role = role.map(|text| format!("The {text}."));
        let wrap = |text: String| style.fill(&text, "", "  ");
        let repairs: Vec<_> = [self.fix_hint(), self.exclusion_hint()].into_iter().flatten().collect();
        let names_role = repairs.is_empty() || self.is_verbose;
        let incomplete = self.is_incomplete.then(|| "The check is incomplete because of errors.".into());
        let omissions: Vec<_> =
            [self.count_omissions(names_role), incomplete].into_iter().flatten().collect();

        // A clean result stays on one line, and so does a command, so that it can be copied.
        let result = self.format_result();
        let steps = repairs.into_iter().chain(role).map(wrap).chain(self.sizing_hint());

        let mut lines = vec![if self.displayed.is_empty() { result } else { wrap(result) }];
        lines.extend(self.describe_duplicates().map(|text| style.fill(&text, "  ", "  ")));
        lines.extend(self.describe_met_as_written().into_iter().chain(self.describe_unapplied()).map(wrap));
        if !omissions.is_empty() {
            lines.push(wrap(omissions.join(" ")));
        }
        lines.extend(risk.iter().flat_map(RiskStatement::sentences).map(wrap));
        lines.extend(self.assumed_release());
        if self.is_verbose {
            lines.extend(steps.chain(self.assumed_order.into_iter().flat_map(list_assumed_blocks)));
        } else {
            lines.extend(self.assumed_order.map(|order| format!("Assumed {}.", order.describe())));
            lines.extend(steps.take(1));
        }
        Summary { lines, notes: Vec::new() }
    }

    /// Returns the notes that stand in for a full summary.
    fn collect_notes(&self, unknown_role: Option<String>, risk: Option<&RiskStatement>) -> Vec<String> {
        let gaps = if self.is_verbose { None } else { gap_note(self.report) };
        let role = unknown_role.map(|text| format!("the {text}"));
        [gaps, role, risk.map(RiskStatement::as_note)].into_iter().flatten().collect()
    }

    /// Counts what was not checked or not shown. Files without a role are left out if the next step names them.
    fn count_omissions(&self, names_role: bool) -> Option<String> {
        let mut counts: Vec<_> =
            summarize_gaps(self.report).map(|(files, state, _)| (files, "file", state)).collect();
        let without_role = if names_role { 0 } else { files_without_role(self.report).count() };
        counts.push((
            without_role,
            "file",
            "checked only for connection settings (unknown role: producer or consumer)",
        ));
        counts.push((self.report.findings.len() - self.displayed.len(), "info", "hidden"));
        let has_details = !self.is_verbose && counts.iter().any(|(count, ..)| *count > 0);
        counts.push((count_existing(self.report), "existing finding", "not shown"));
        counts.push((count_suppressed(self.report), "finding", "suppressed (--show-suppressed)"));
        counts.retain(|(count, ..)| *count > 0);
        let clauses: Vec<_> = counts
            .iter()
            .map(|(count, noun, state)| format!("{} {state}", pluralize_with_verb(*count, noun)))
            .collect();
        let hint = if has_details { format!(" Use {}.", gap_options(self.report)) } else { String::new() };
        (!clauses.is_empty()).then(|| format!("{}.{hint}", join_and(&clauses)))
    }

    /// Names the producers that only a hidden info calls not idempotent, unless that is already required of them.
    fn describe_duplicates(&self) -> Option<String> {
        if !self.displayed.is_empty() {
            return None;
        }
        let hidden = ClientFindings::new(self.report.findings.iter(), self.report);
        let accepted = ClientFindings::new(
            self.report.suppressed.iter().map(|suppressed| &suppressed.finding),
            self.report,
        );
        let requires_idempotence = |finding: &Finding| {
            let shortfall = finding.shortfall.as_ref();
            shortfall
                .is_some_and(|shortfall| shortfall.demands().contains(&DeliveryGuarantee::Idempotent.name()))
        };

        let rows = self.clients.iter().filter(|row| {
            !row.is_redundant
                && row.may_need(DeliveryGuarantee::Idempotent)
                && row.has_guarantee_as_written(DeliveryGuarantee::Idempotent) != Some(true)
                && hidden.any_of(row, |finding| PolicyFlag::RetriesDuplicate.applies_to(finding))
                && !accepted.any_of(row, requires_idempotence)
        });
        let producers = distinct_clients(rows);
        let (first, others) = producers.split_first()?;
        let title = first.title_with_environments().map_or_default(|title| format!(" ({title})"));
        Some(format!(
            "Retries can write duplicates from the producer in {}{}; --require idempotent forbids that.",
            escaped(&format!("{}{title}", first.path)),
            and_more(others.len())
        ))
    }

    fn describe_met_as_written(&self) -> Option<String> {
        let clients = pluralize(self.met_as_written, "client");
        (self.met_as_written > 0)
            .then(|| format!("For {clients}, a requirement is met as written, but not proved."))
    }

    fn describe_unapplied(&self) -> Option<String> {
        let sentences = self.unapplied.iter().map(|(origin, role)| {
            format!("The requirement of {} applied to no {}.", escaped(origin), role.name())
        });
        sentences.reduce(|text, next| format!("{text} {next}"))
    }

    fn format_result(&self) -> String {
        let mut rows = borrowed_rows_to_show(self.clients.iter().map(Cow::Borrowed));
        rows.retain(|client| client.role.is_some() && client.evidence != EvidenceLevel::Test);

        let files = self.displayed.iter().map(|finding| finding.file).collect::<HashSet<_>>().len();
        let headline = match files {
            0 if count_existing(self.report) > 0 => "No new findings".into(),
            0 => "No findings".into(),
            _ => format!("Found {}", format_counts(self.displayed.iter().copied())),
        };
        let Some(first) = rows.first() else { return self.format_result_without_clients(&headline, files) };

        let is_unproved =
            self.displayed.iter().any(|finding| finding.rule == rule_id::REQUIREMENT_NOT_PROVED);
        let displayed = ClientFindings::new(self.displayed.iter().copied(), self.report);
        let mut checked =
            describe_roles(&distinct_clients(rows.iter().map(Cow::as_ref)), &displayed, is_unproved);
        if !first.releases.is_empty()
            && rows.iter().all(|row| !row.is_release_assumed && row.releases == first.releases)
        {
            checked = format!("{checked} on {}", first.releases.format_with_library());
        }
        match files {
            0 => format!("{headline} in {checked}."),
            _ => format!("{headline} in {}. Checked {checked}.", pluralize(files, "file")),
        }
    }

    /// Words the result if no producer or consumer outside tests was checked.
    fn format_result_without_clients(&self, headline: &str, with_findings: usize) -> String {
        let file_count = self.report.files.len();
        let mut files = pluralize(file_count, "file");
        if (1..file_count).contains(&with_findings) {
            files = format!("{with_findings} of {files}");
        }

        let has_rows = self.clients.iter().any(|client| client.unread.is_none());
        let is_for_client = |file: &&ReportedFile| file.roles.iter().any(|role| *role != Role::Broker);
        let mut client_files = self.report.files.iter().filter(is_for_client).peekable();
        if !has_rows && client_files.peek().is_none() {
            return format!("{NO_CLIENT} {headline} in {files}.");
        }
        // Without a role, a file gets no check of delivery, so "No findings" alone would mislead.
        if !has_rows && with_findings == 0 && client_files.all(|file| file.role == Kind::Client.name()) {
            return format!("{headline} in {files}, but only connection settings were checked.");
        }

        let release = if self.assumed.is_empty() { release_clause(self.report) } else { String::new() };
        format!("{headline} in {files}{release}.")
    }

    /// Returns the line about assumed releases. Verbose output has notes instead.
    pub(crate) fn assumed_release(&self) -> Option<String> {
        Some(format!("Assumed {}.", self.describe_assumption()?))
    }

    /// Returns that line for output without a summary, if one of the `blocking` findings is for an assumed release.
    pub(crate) fn assumption_behind(&self, blocking: &[&Finding]) -> Option<String> {
        let rows = self.clients.iter().filter(|client| client.is_release_assumed);
        let assumed = rows.fold(self.assumed, |releases, client| releases.union(client.releases));
        if !blocking.iter().any(|finding| finding.releases.overlaps(assumed)) {
            return None;
        }
        Some(format!("This check assumed {}.", self.describe_assumption()?))
    }

    /// Names the assumed releases, and the way to set the real one.
    fn describe_assumption(&self) -> Option<String> {
        if self.is_verbose {
            return None;
        }
        let rows: Vec<_> = self.clients.iter().filter(|client| client.is_release_assumed).collect();
        let assumed = describe_releases(rows.iter().map(|client| client.releases).chain([self.assumed]))?;
        let has_known =
            self.clients.iter().any(|client| !client.is_release_assumed && !client.releases.is_empty());
        let scope = if has_known { " for some clients" } else { "" };
        let problem =
            self.release_problem.map_or_default(|problem| format!(" ({})", escaped(&problem.description)));
        // Naming the release does not help if it is newer than all known ones.
        let is_newer = !rows.is_empty() && rows.iter().all(|client| client.is_release_newer);
        let is_asked = self.displayed.iter().any(|finding| is_question(finding));
        if is_newer || is_asked || self.release_problem.is_some_and(|problem| problem.names_flag) {
            return Some(format!("{assumed}{scope}{problem}"));
        }
        Some(format!("{assumed}{scope}{problem}; set it with --client or `client` in ackward.toml"))
    }

    fn exclusion_hint(&self) -> Option<String> {
        self.steps.exclude.then(|| "If a file is never deployed, add it to `exclude` in ackward.toml.".into())
    }

    /// Returns the line that names the command to size the producers without a saved window.
    fn sizing_hint(&self) -> Option<String> {
        if self.is_incomplete {
            return None;
        }
        let flags = self.steps.sizing.as_ref()?;

        let mut rows: Vec<_> =
            self.clients.iter().filter(|client| client.needs_window && !client.is_redundant).collect();
        rows.retain(|client| client.evidence != EvidenceLevel::Test && client.identity.rendered.is_none());
        let first = rows.first()?;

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
    fn fix_hint(&self) -> Option<String> {
        if !self.steps.fix {
            return None;
        }

        let count = |safe| {
            self.displayed
                .iter()
                .filter(|finding| finding.fix.as_ref().is_some_and(|fix| fix.safe == safe))
                .count()
        };
        let fixable = |count, flags| format!("{} can be fixed with {flags}", pluralize(count, "finding"));

        let (safe, risky) = (count(true), count(false));
        let mut hint = match (safe, risky) {
            (0, 0) => return None,
            (safe, 0) => fixable(safe, "--fix."),
            (0, risky) => fixable(risky, "--fix --unsafe-fixes."),
            (safe, risky) => format!("{}, and {risky} more with --unsafe-fixes.", fixable(safe, "--fix")),
        };

        let fixes = self.report.findings.iter().filter_map(|finding| finding.fix.as_ref());
        let infos = fixes.filter(|fix| fix.safe || risky > 0).count() - safe - risky;
        if infos > 0 {
            hint = format!("{hint} That also fixes {}.", pluralize(infos, "hidden info"));
        }
        // The reader of a job's log may not know its flags.
        if self.steps.keep_base && self.report.hidden().any(|finding| finding.fix.is_some()) {
            hint += " Keep --diff-base, to leave the old findings alone.";
        }
        Some(hint)
    }
}

/// Returns the lines that end verbose output, so that the blocks can be copied.
fn list_assumed_blocks(order: &AssumedOrder) -> impl Iterator<Item = String> {
    let heading = [format!("Assumed {}:", order.describe_briefly()), String::new()];
    heading.into_iter().chain(order.blocks.lines().map(|line| escaped(line).to_string()))
}

/// Returns the plain configuration files whose role is unknown. Rules about defaults skip them.
fn files_without_role(report: &Report) -> impl Iterator<Item = &ReportedFile> + Clone {
    report.files.iter().filter(|file| file.role == Kind::Client.name() && file.parsed.host().is_none())
}

/// Returns a note about the files without a role. The caller prepends "the".
fn unknown_role_note(report: &Report) -> Option<String> {
    let files = files_without_role(report);
    let name = escaped(files.clone().next()?.source().name());
    let releases = files.clone().map(|file| file.releases).fold(VersionSet::NONE, VersionSet::union);
    let with_bug = Era::DefaultNotApplied.among(releases);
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

/// Names the options that help with a report's gaps.
fn gap_options(report: &Report) -> &'static str {
    let needs_rendering = report.not_checked.iter().any(|gap| gap.needs_rendering);
    if needs_rendering {
        "--render to check charts and overlays, or -v for details"
    } else {
        "-v for details"
    }
}

/// Summarises everything that was not checked in one note, for runs without a closing summary. Exceeded
/// limits are already reported as errors.
fn gap_note(report: &Report) -> Option<String> {
    let clause = |(files, state, kinds)| format!("{} {state} ({kinds})", pluralize_with_verb(files, "file"));
    let clauses: Vec<_> = summarize_gaps(report).map(clause).collect();
    match &report.not_checked[..] {
        gaps if gaps.iter().all(NotChecked::is_limit) => None,
        [only] => Some(only.describe()),
        _ => Some(format!("{}; use {}", join_and(&clauses), gap_options(report))),
    }
}

fn describe_releases(sets: impl Iterator<Item = VersionSet>) -> Option<String> {
    let sets: Vec<_> = sets.filter(|set| !set.is_empty()).collect();
    let releases = sets.iter().copied().reduce(VersionSet::union)?;
    if releases.len() <= MAX_NAMED || sets.iter().all(|set| *set == releases) {
        return Some(releases.format_with_library());
    }
    let libraries: Vec<String> = releases.families().map(|family| family.to_string()).collect();
    Some(format!("{} of {}", pluralize(releases.len(), "release"), join_and(&libraries)))
}
