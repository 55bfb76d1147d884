//! Answers a query from the user's files, before the general text.

use std::cell::Cell;

use super::args::ExplainArgs;
use crate::{
    analysis::{
        finding::{Finding, Severity},
        symptom::{Audience, Diagnosis, Exposure, Hazard, Risk, Subject, is_spelling_of},
    },
    base::rule_id,
    cli::{CliError, Status, Terminal, reading::build_scope},
    engine::{
        check::{entry::Check, queries::inspection::inspect_clients},
        notices::Notices,
        request::{options::RunOptions, scope::Overrides},
    },
    kafka::KeyId,
    render::{
        check::Format,
        client_answers,
        symptom::{
            write_findings, write_gaps, write_library_names, write_other_findings, write_section,
            write_unlinked_findings, written_settings,
        },
    },
};

/// Rules that report a whole block of ignored settings without naming each of them.
const BLOCK_RULES: [&str; 3] = [
    rule_id::BINDING_SETTING_MISPLACED,
    rule_id::CHANNEL_WITHOUT_CONNECTOR,
    rule_id::CONSUMER_FACTORY_IGNORED,
];

/// The things to look for in the files. If there are none, all warnings and errors are shown.
#[derive(Default)]
pub(super) struct Inquiry<'a> {
    pub diagnosis: Option<&'a Diagnosis>,
    /// The risks or guarantees to report for each client.
    pub subjects: Vec<Subject>,
    /// The settings that the query names.
    pub settings: Vec<String>,
    /// Whether the question already has its answer, which the warnings and errors only add to.
    pub is_answered: bool,
    /// Whether the answer showed a finding or a setting as the cause of a risk.
    pub has_cause: Cell<bool>,
}

/// Returns the kinds of client in the files. If there is none, or one that was not read, any advice may apply.
pub(super) fn audience(args: &ExplainArgs) -> Result<Audience, CliError> {
    if args.reading.paths.is_empty() {
        return Ok(Audience::default());
    }
    let scope = build_scope(&args.reading, Overrides::from(&args.reading))?;
    let clients = inspect_clients(&scope, |_, client, _| vec![Audience::traits_of(client)])?;
    if clients.iter().any(|(_, traits)| traits.is_empty()) {
        return Ok(Audience::default());
    }
    Ok(Audience(clients.into_iter().flat_map(|(_, traits)| traits).collect()))
}

impl Inquiry<'_> {
    pub(super) fn all_risks() -> Self {
        Self { subjects: Risk::ALL.map(Subject::Risk).into(), ..Self::default() }
    }

    /// Prints the answer, if there are paths. Ignored and suppressed findings are included, since they can
    /// still be the cause.
    pub(super) fn answer(&self, args: &ExplainArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
        if args.reading.paths.is_empty() {
            return Ok(Status::Clean);
        }

        let check = self.build_check(args, terminal)?;
        let names_assumed_release = !self.subjects.is_empty();
        let options = RunOptions { lists_clients: true, names_assumed_release, ..RunOptions::default() };
        let mut run = check.run_with_options(options, terminal)?;

        let report = &mut run.report;
        let mut findings = std::mem::take(&mut report.findings);
        findings.extend(report.suppressed.drain(..).map(|suppressed| suppressed.finding));
        let named_lines = written_settings(&self.settings, report);
        let has_risk = self.subjects.iter().any(|subject| matches!(subject, Subject::Risk(_)));
        let hazards = if has_risk { Hazard::find_all(&findings, report) } else { Vec::new() };

        let (linked, mut others): (Vec<_>, Vec<_>) = findings.into_iter().partition(|finding| {
            let path = report.file(finding.file).parsed.source().name();
            let has_named_setting = || named_lines.iter().any(|(at, _)| at.starts_with(path));
            self.is_answered_by(finding) || (BLOCK_RULES.contains(&finding.rule) && has_named_setting())
        });
        others.retain(|finding| finding.severity != Severity::Info);
        report.findings = linked;
        report.sort();

        let settings = self.related_settings();
        let keys = settings.iter().filter_map(|name| KeyId::named_in_any_family(name).next());
        let shown: Vec<_> = self.subjects.iter().copied().chain(keys.map(Subject::Setting)).collect();
        let other_risks =
            Risk::ALL.into_iter().map(Subject::Risk).filter(|risk| has_risk && !shown.contains(risk));
        let assessed: Vec<_> = shown.iter().copied().chain(other_risks).collect();

        let mut clients = inspect_clients(&check.scope, |row, client, secrets| {
            assessed.iter().flat_map(|subject| subject.assess(row, client, secrets)).collect()
        })?;
        for hazard in &hazards {
            hazard.apply(&mut clients);
        }

        // A finding answers a question about a symptom, so the clients that cannot cause it need no answer.
        if has_risk && self.diagnosis.is_some() && !args.verbose && !report.findings.is_empty() {
            clients.retain(|(row, statements)| {
                let mut asked = statements.iter().filter(|statement| shown.contains(&statement.subject));
                row.unread.is_some() || asked.any(|statement| statement.exposure != Exposure::Protected)
            });
        }

        let style = terminal.style;
        let out = terminal.out();
        if self.is_answered && !report.findings.is_empty() {
            write_findings(report, false, style, out)?;
        } else if self.is_empty() {
            write_unlinked_findings(report, style, out)?;
        } else if self.subjects.is_empty() {
            write_findings(report, self.are_causes(&report.findings), style, out)?;
        } else if clients.is_empty() && report.findings.is_empty() {
            writeln!(out, "\nNo producer or consumer was found in these files.")?;
        }

        client_answers::write(&clients, &shown, style, out)?;
        if !self.subjects.is_empty() && !report.findings.is_empty() {
            self.has_cause.set(true);
            if args.verbose || self.diagnosis.is_none() {
                write_findings(report, true, style, out)?;
            } else {
                writeln!(out)?;
                Format::Concise.write(report, style, out)?;
            }
        }

        let statements = || clients.iter().flat_map(|(_, statements)| statements);
        let cited = || statements().filter(|statement| statement.is_written);
        let mut exposed = cited().filter(|statement| statement.exposure == Exposure::Exposed);
        if exposed.any(|statement| self.subjects.contains(&statement.subject)) {
            self.has_cause.set(true);
        }

        let mut lines = written_settings(&settings, report);
        lines.retain(|(at, _)| cited().all(|statement| statement.location != *at));
        write_section("related lines", lines.iter().map(|(at, text)| format!("{at}: {text}")), style, out)?;
        if let Some(Diagnosis { symptom, .. }) = self.diagnosis {
            write_library_names(symptom, report, style, out)?;
        }
        if report.findings.is_empty() {
            write_other_findings(&others, report, style, out)?;
        }
        write_gaps(report, style, out)?;
        Ok(if run.incomplete { Status::Failed } else { Status::Clean })
    }

    fn build_check(&self, args: &ExplainArgs, terminal: &mut Terminal) -> Result<Check, CliError> {
        let mut overrides = Overrides { select: vec!["all".into()], ..Overrides::from(&args.reading) };
        if let Some(Diagnosis { symptom, .. }) = self.diagnosis {
            overrides.select.extend(symptom.linked_rules().map(|rule| rule.id.into()));
            if symptom.missing_key && !overrides.complete {
                overrides.complete = true;
                terminal.note("assuming that the files are the whole configuration, as with --complete");
            }
        }
        let brokers = args.broker.read(&args.reading)?;
        Ok(Check { scope: build_scope(&args.reading, overrides)?, brokers, ..Check::default() })
    }

    /// Returns the settings that the query names and, if there are no subjects, those of the diagnosis.
    fn related_settings(&self) -> Vec<String> {
        let mut settings = self.settings.clone();
        if self.subjects.is_empty()
            && let Some(diagnosis) = self.diagnosis
        {
            settings.extend(diagnosis.key.iter().chain(&diagnosis.symptom.settings).cloned());
        }
        settings
    }

    fn is_empty(&self) -> bool {
        self.diagnosis.is_none() && self.subjects.is_empty() && self.settings.is_empty()
    }

    fn is_answered_by(&self, finding: &Finding) -> bool {
        let is_about = |name: &String| {
            // A binding repeats the last part of Spring Boot's property under its own prefix.
            let last_part = name.strip_prefix("spring.").and_then(|rest| rest.rsplit('.').next());
            let name = last_part.filter(|part| part.contains('-')).unwrap_or(name);
            finding.keys.iter().any(|key| is_spelling_of(key, name))
        };
        self.settings.iter().any(is_about)
            || (self.is_empty() && finding.severity != Severity::Info)
            || self.diagnosis.is_some_and(|diagnosis| {
                diagnosis.is_explained_by(finding) || diagnosis.is_worsened_by(finding)
            })
    }

    /// Whether the question is about a symptom, and none of the findings only worsens it.
    fn are_causes(&self, findings: &[Finding]) -> bool {
        self.diagnosis.is_some_and(|diagnosis| {
            findings
                .iter()
                .all(|finding| diagnosis.is_explained_by(finding) || !diagnosis.is_worsened_by(finding))
        })
    }
}
