//! Adds the findings of lost guarantees to a report, and applies the comments that excuse them.

use std::{
    collections::{HashMap, HashSet},
    rc::Rc,
    sync::Arc,
};

use super::{
    loss_comments::{expired_comments, has_same_cause, newly_accepted, unneeded_comment},
    old_files::OldFiles,
    weaker_lines::WeakerLine,
};
use crate::{
    analysis::{
        finding::{FileId, Finding, Outcome, Severity, Threshold},
        report::GateNotice,
        rows::ListedClient,
        rule::{
            Rule,
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
        suppress::{self, Suppressed, SuppressedBy},
    },
    base::{
        rule_id,
        sort::{group_by_key, sorted_unique},
        source::{FileSpan, Source, Span},
        version::VersionSet,
    },
    engine::{
        pass::{finding_settings::FindingSettings, run::Pass},
        request::task::Task,
    },
    input::{
        document::ClientIdentity,
        layout::is_source_code,
        search::{guarantee_key, squash},
    },
    kafka::KeyId,
};

/// The remedy for a changed line that no single value corrects.
pub(super) const UNDO_LINE: &str = "undo the change of this line";

/// The losses of a run, before comments apply.
pub(super) struct LossReport<'a> {
    pass: &'a mut Pass,
    ids: HashMap<String, FileId>,
    /// Each finding with the settings of the clients that it is about, if there are any.
    findings: Vec<(Finding, Option<FindingSettings>)>,
    pub(super) notices: Vec<GateNotice>,
    /// The file and line of each finding.
    lines: HashSet<(FileId, usize)>,
    /// The file and key of each setting that a loss or a doubt is about.
    explained: HashSet<(String, &'static str)>,
    /// The findings of the rules about each client, including those that a comment excuses.
    by_client: HashMap<Arc<ClientIdentity>, Vec<Rc<RuleFinding>>>,
}

struct RuleFinding {
    finding: Finding,
    is_excused: bool,
}

impl<'a> LossReport<'a> {
    pub(super) fn new(pass: &'a mut Pass) -> Self {
        let ids = pass
            .run
            .report
            .files
            .with_ids()
            .map(|(id, file)| (file.source().name().to_owned(), id))
            .collect();

        let report = &pass.run.report;
        let mut by_client = HashMap::<_, Vec<_>>::new();
        let excused = excused_by_comments(&report.suppressed);
        let reported = report.findings.iter().map(|finding| (finding, false));
        for (finding, is_excused) in reported.chain(excused.map(|finding| (finding, true))) {
            let Some(subject) = &finding.subject else { continue };
            // A finding lists its clients, so a copy for each would take quadratic memory.
            let shared = Rc::new(RuleFinding { finding: finding.clone(), is_excused });
            for client in &subject.clients {
                by_client.entry(client.clone()).or_default().push(Rc::clone(&shared));
            }
        }

        Self {
            pass,
            ids,
            findings: Vec::new(),
            notices: Vec::new(),
            lines: HashSet::new(),
            explained: HashSet::new(),
            by_client,
        }
    }

    /// Returns the id of a file. One that only has unread settings is added to the report first.
    pub(super) fn file(&mut self, name: &str) -> Option<FileId> {
        if !self.ids.contains_key(name) {
            let id = self.pass.list_unread_file(name)?;
            self.ids.insert(name.into(), id);
        }
        self.ids.get(name).copied()
    }

    /// Returns the settings and the text of a file, without adding it to the report.
    pub(super) fn peek(&self, name: &str) -> Option<(&Arc<Task>, &Source)> {
        let Pass { run, unread, .. } = &*self.pass;
        let listed = self.ids.get(name).map(|id| (&run.tasks[*id], run.report.file(*id).source()));
        listed.or_else(|| {
            unread
                .iter()
                .map(|unread| (&unread.task, unread.file.source()))
                .find(|(_, source)| source.name() == name)
        })
    }

    /// Whether a file is in the report, or can be added to it.
    pub(super) fn has_file(&self, name: &str) -> bool {
        self.peek(name).is_some()
    }

    /// Whether a loss in a file is sure to fail the run.
    pub(super) fn is_failed_by_loss_in(&self, name: &str) -> bool {
        let Some(&file) = self.ids.get(name) else { return false };
        let mut loss = any_loss_in(file);
        let settings = FindingSettings::of_file(&self.pass.run.tasks[file]);
        settings.adjust(&mut loss);
        settings.is_selected(&loss) && settings.fails_on(&loss)
    }

    /// Returns the own file of a declared client in which the change adds or edits an `ignore-file` comment for losses.
    pub(super) fn file_accepting_losses(&self, row: &ListedClient, old: &OldFiles<'_>) -> Option<FileId> {
        let accepts = |file: &FileId| {
            let parsed = &self.pass.run.report.file(*file).parsed;
            let expired =
                expired_comments(parsed.source(), suppress::loss_comments(parsed.document()), old, &[]);
            let loss = vec![any_loss_in(*file)];
            let (reported, _) = suppress::silence_except(parsed.document(), *file, loss, &expired.comments);
            reported.is_empty()
        };
        let own_files = row.declared.iter().flat_map(|client| client.own_files().rev());
        own_files.filter_map(|source| self.ids.get(source.name()).copied()).find(accepts)
    }

    /// Returns the settings for a finding in `file` that is about `rows`, unless there are none.
    fn settings_of(&self, rows: &[&ListedClient], file: FileId) -> Option<FindingSettings> {
        let task = &self.pass.run.tasks[file];
        let of_row = |row: &&ListedClient| {
            let listing = self.peek(&row.path).map_or(task, |(listing, _)| listing);
            FindingSettings::of_client(row.declared.as_deref(), listing, task)
        };
        rows.iter().map(of_row).reduce(FindingSettings::and)
    }

    pub(super) fn releases_of(&self, file: FileId) -> VersionSet {
        self.pass.run.report.file(file).releases
    }

    pub(super) fn has_finding_at(&self, file: FileId, span: Span) -> bool {
        self.lines.contains(&(file, self.pass.run.report.file(file).source().line_at(span.start)))
    }

    fn findings_about(&self, row: &ListedClient) -> impl Iterator<Item = &RuleFinding> {
        self.by_client.get(&row.identity).into_iter().flatten().map(Rc::as_ref)
    }

    /// Whether a new error says that a client does not start, and fails the run.
    pub(super) fn has_startup_error(&self, row: &ListedClient) -> bool {
        let run = &self.pass.run;
        self.findings_about(row).any(|RuleFinding { finding, is_excused }| {
            let is_rejected =
                finding.outcome == Outcome::RefusesToStart && finding.releases.overlaps(row.failing_on);
            let prevents_start = is_rejected || finding.rule == rule_id::BROKEN_SYNTAX;
            prevents_start && !is_excused && run.is_failed_by(finding)
        })
    }

    /// Removes the finding that a client does not fit its saved window.
    pub(super) fn remove_misfit(&mut self, row: &ListedClient) {
        let misfit = Rule::of(FileRule::TransactionTimeoutDoesNotFit).id;
        let is_about_row = |finding: &Finding| {
            finding.subject.as_ref().is_some_and(|subject| subject.clients.contains(&row.identity))
        };
        self.pass.run.report.findings.retain(|finding| finding.rule != misfit || !is_about_row(finding));
    }

    /// Returns the place at which a rule or a requirement reports a client's setting, even if a comment excuses it.
    pub(super) fn place_of_mistake(&self, row: &ListedClient, key: KeyId) -> Option<(FileId, Option<Span>)> {
        let about_key = self.findings_about(row).map(|entry| &entry.finding).filter(|finding| {
            finding.outcome == Outcome::WeakerGuarantee
                && finding.keys.iter().any(|name| squash(name).ends_with(&squash(key.name())))
        });
        about_key
            .min_by_key(|finding| (finding.shortfall.is_none(), finding.rule))
            .map(|finding| (finding.file, finding.span()))
    }

    /// Returns the first setting or statement from a line on, or else the last one before. A comment can go above it.
    pub(super) fn place_near(&mut self, name: &str, line: usize) -> Option<(FileId, Option<Span>)> {
        let file = self.file(name)?;
        let parsed = &self.pass.run.report.file(file).parsed;
        let source = parsed.source();
        let span = (line..=source.line_count()).chain((1..line).rev()).find_map(|line| {
            if !is_source_code(source.file_name()) {
                return parsed.document().entry_on(line).map(|entry| entry.span());
            }
            // Blank lines and comments are skipped.
            let span = source.line_span(line)?;
            let code = source.bytes()[span.start..span.end].trim_ascii_start();
            (!b"#/*".contains(code.first()?)).then(|| Span::new(span.end - code.len(), span.end))
        });
        Some((file, span))
    }

    pub(super) fn notice(&mut self, kind: &'static str, path: &str, message: String) {
        self.notices.push(GateNotice::new(kind, path, message));
    }

    pub(super) fn account_for<'p>(&mut self, settings: impl Iterator<Item = (&'p str, &'static str)>) {
        self.explained.extend(settings.map(|(path, key)| (path.to_owned(), key)));
    }

    /// Adds a notice for each line that no finding or other notice is about.
    pub(super) fn add_weaker_lines(&mut self, lines: impl IntoIterator<Item = WeakerLine>) {
        let report = &self.pass.run.report;
        let settings = |findings: &mut dyn Iterator<Item = &Finding>| -> HashSet<_> {
            let serious = findings.filter(|finding| finding.severity > Severity::Info);
            let keys = serious.flat_map(|finding| finding.keys.iter().map(|name| (finding.file, name)));
            keys.filter_map(|(file, name)| {
                Some((report.file(file).source().name().to_owned(), guarantee_key(name)?))
            })
            .collect()
        };
        let reported = settings(&mut self.all_findings());
        let excused = settings(&mut excused_by_comments(&report.suppressed));
        self.explained.extend(reported);

        for WeakerLine { path, key, is_lowered, message } in lines {
            let setting = (path, key);
            // A comment that accepted `acks=1` does not accept `acks=0`.
            if !self.explained.contains(&setting) && (is_lowered || !excused.contains(&setting)) {
                self.notice("weaker-line", &setting.0, message);
            }
        }
    }

    /// Returns the place of a span in a file of the report.
    pub(super) fn place(&self, file: FileId, span: Option<Span>) -> Option<FileSpan> {
        Some(self.source(file).at(span?))
    }

    /// Adds a `not-checked` finding, unless another client or `--fail-on-unchecked` gave the same one.
    pub(super) fn add_gap(&mut self, file: FileId, span: Option<Span>, reason: String) {
        let details = Details::new([(Argument::Fault, reason)]);
        let finding = engine_finding(FileRule::NotChecked, file, self.place(file, span), &details);
        if self.all_findings().all(|earlier| earlier.message != finding.message) {
            self.push(Finding { releases: self.releases_of(file), ..finding }, None);
        }
    }

    /// Returns the findings of the rules, and the losses so far.
    fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.pass.run.report.findings.iter().chain(self.findings.iter().map(|(finding, _)| finding))
    }

    pub(super) fn source(&self, file: FileId) -> &Source {
        self.pass.run.report.file(file).source()
    }

    /// Adds a finding about `rows`, with the comment that accepts it in its help.
    pub(super) fn add(&mut self, mut finding: Finding, rows: &[&ListedClient]) {
        let file = self.pass.run.report.file(finding.file);
        if file.allows_comments {
            finding.advice.exception =
                Some(suppress::describe_comment(file.parsed.document(), finding.span(), &[finding.rule]));
        }
        self.add_with_own_help(finding, rows);
    }

    /// Adds a finding about `rows` whose help already says how to accept it.
    pub(super) fn add_with_own_help(&mut self, finding: Finding, rows: &[&ListedClient]) {
        if let Some(span) = finding.span()
            && finding.rule == rule_id::GUARANTEE_LOST
        {
            self.lines.insert((finding.file, self.source(finding.file).line_at(span.start)));
        }
        let settings = self.settings_of(rows, finding.file);
        self.push(finding, settings);
    }

    fn push(&mut self, mut finding: Finding, settings: Option<FindingSettings>) {
        if let Some(settings) = &settings {
            finding.threshold = Threshold::OfClients(settings.threshold(&finding));
        }
        self.findings.push((finding, settings));
    }

    /// Moves the findings to the report. A comment excuses them only if the change adds or edits it.
    /// Returns the notices, with one for each loss that is disabled, or that another rule's comment excuses.
    pub(super) fn finish(mut self, old: &OldFiles<'_>) -> Vec<GateNotice> {
        let run = &mut self.pass.run;
        let mut by_file: HashMap<_, _> =
            group_by_key(self.findings.into_iter().map(|loss| (loss.0.file, loss))).into_iter().collect();
        let removed = old.removed_from(&run.report);

        for (id, task) in run.tasks.with_ids() {
            let of_file = FindingSettings::of_file(task);
            let file = Arc::clone(&run.report.file(id).parsed);
            let mut losses = by_file.remove(&id).unwrap_or_default();

            // A comment that the base already had excuses nothing. It is reported once its file changes.
            let expired =
                expired_comments(file.source(), suppress::loss_comments(file.document()), old, &removed);
            if expired.is_file_changed {
                losses.extend(
                    expired.comments.iter().map(|span| (unneeded_comment(id, file.source().at(*span)), None)),
                );
            }

            let notice = |loss: &Finding| {
                GateNotice::new(rule_id::GUARANTEE_LOST, &task.input.shown, loss.message.to_string())
            };
            let mut findings = Vec::new();
            for (mut finding, settings) in losses {
                let settings = settings.as_ref().unwrap_or(&of_file);
                if settings.is_selected(&finding) {
                    settings.adjust(&mut finding);
                    findings.push(finding);
                } else if finding.rule == rule_id::GUARANTEE_LOST {
                    // A loss is still a notice if its rule is disabled.
                    self.notices.push(notice(&finding));
                }
            }
            if findings.is_empty() {
                continue;
            }

            let (moves, others): (Vec<_>, Vec<_>) =
                findings.into_iter().partition(|finding| finding.rule == rule_id::CLIENT_RELEASE_UNKNOWN);
            let (mut reported, mut suppressed) =
                suppress::silence_except(file.document(), id, others, &expired.comments);
            if !moves.is_empty() {
                let old_comments =
                    expired_comments(file.source(), suppress::all_comments(file.document()), old, &removed);
                let (moves, accepted_moves) =
                    suppress::silence_except(file.document(), id, moves, &old_comments.comments);
                reported.extend(moves);
                suppressed.extend(accepted_moves);
            }
            let accepted = newly_accepted((id, file.document()), &run.report.suppressed, old, &removed);
            run.report.suppressed.extend(suppressed);

            // A new comment for another rule also excuses the losses that the same setting causes.
            let mut seen = HashSet::new();
            for finding in reported {
                if !seen.insert(finding.appearance()) {
                    continue;
                }
                let has_line = finding.shortfall.as_deref().is_some_and(|facts| facts.is_set);
                match accepted.iter().find(|comment| has_same_cause(&comment.finding, &finding, has_line)) {
                    Some(comment) => {
                        // The comment may be copied from a file for development.
                        self.notices.push(notice(&finding));
                        run.report.suppressed.push(Suppressed { finding, ..comment.clone() });
                    }
                    None => run.report.findings.push(finding),
                }
            }
        }

        run.report.sort();
        sorted_unique(self.notices)
    }
}

fn excused_by_comments(exceptions: &[Suppressed]) -> impl Iterator<Item = &Finding> {
    let by_comment = exceptions.iter().filter(|exception| exception.by == SuppressedBy::Comment);
    by_comment.map(|exception| &exception.finding)
}

/// Returns a loss without a line or details, to ask what would happen to one in `file`.
fn any_loss_in(file: FileId) -> Finding {
    let arguments = [Argument::Client, Argument::Accepted, Argument::Fault].map(|name| (name, String::new()));
    let details = Details { variant: Some(Variant::Lost), ..Details::new(arguments) };
    engine_finding(FileRule::GuaranteeLost, file, None, &details)
}
