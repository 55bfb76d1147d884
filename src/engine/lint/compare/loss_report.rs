//! Adds the findings of lost guarantees to a report, and applies the comments that excuse them.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{
    loss_comments::{expired_comments, has_same_cause, newly_accepted, unneeded_comment},
    old_files::OldFiles,
    weaker_lines::WeakerLine,
};
use crate::{
    analysis::{
        finding::{FileId, Finding, Outcome, Severity},
        report::{FindingKey, GateNotice},
        rows::ListedClient,
        rule::{
            Advice, Rule,
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
            shortfall::Shortfall,
        },
        suppress::{self, Suppressed, SuppressedBy},
    },
    base::{
        rule_id,
        sort::{group_by_key, sorted_unique},
        source::{Source, Span},
        version::VersionSet,
    },
    engine::lint::{
        pass::{finding_settings::FindingSettings, run::Pass},
        request::task::Task,
    },
    input::document::ClientIdentity,
    input::evidence::{guarantee_key, squash},
    input::layout::is_source_code,
    kafka::KeyId,
};

/// The remedy for a changed line that no single value corrects.
pub(super) const UNDO_LINE: &str = "undo the change of this line";

/// The losses of a run, before comments apply.
pub(super) struct LossReport<'a> {
    pass: &'a mut Pass,
    ids: HashMap<String, FileId>,
    findings: Vec<Finding>,
    /// The settings of the clients that each loss is about.
    settings: HashMap<(FileId, FindingKey), FindingSettings>,
    pub(super) notices: Vec<GateNotice>,
    /// The file and line of each finding.
    lines: HashSet<(FileId, usize)>,
    /// The file and key of each setting that a loss or a doubt is about.
    explained: HashSet<(String, &'static str)>,
    /// The findings of the rules about each client, including those that a comment excuses.
    by_client: HashMap<Arc<ClientIdentity>, Vec<RuleFinding>>,
}

struct RuleFinding {
    finding: Finding,
    is_excused: bool,
}

impl<'a> LossReport<'a> {
    pub(super) fn new(pass: &'a mut Pass) -> Self {
        let names = pass.run.report.files.iter().map(|file| file.source().name().to_owned());
        let ids = names.zip((0..).map(FileId)).collect();

        let report = &pass.run.report;
        let mut by_client = HashMap::<_, Vec<_>>::new();
        let excused = excused_by_comments(&report.suppressed);
        let reported = report.findings.iter().map(|finding| (finding, false));
        for (finding, is_excused) in reported.chain(excused.map(|finding| (finding, true))) {
            let subject = pass.subjects.get(&finding.file).and_then(|in_file| in_file.get(finding));
            for client in subject.into_iter().flat_map(|subject| &subject.clients) {
                by_client
                    .entry(client.clone())
                    .or_default()
                    .push(RuleFinding { finding: finding.clone(), is_excused });
            }
        }

        Self {
            pass,
            ids,
            findings: Vec::new(),
            settings: HashMap::new(),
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
        let listed = self.ids.get(name).map(|id| (&run.tasks[id.0], run.report.file(*id).source()));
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
        let settings = FindingSettings::of_file(&self.pass.run.tasks[file.0]);
        settings.adjust(&mut loss);
        settings.is_selected(&loss) && settings.fails_on(&loss)
    }

    /// Returns the own file of a declared client in which the change adds or edits an `ignore-file` comment for losses.
    pub(super) fn file_accepting_losses(&self, row: &ListedClient, old: &OldFiles<'_>) -> Option<FileId> {
        let accepts = |file: &FileId| {
            let document = &self.pass.run.report.file(*file).document;
            let expired = expired_comments(document.source(), suppress::loss_comments(document), old, &[]);
            let loss = vec![any_loss_in(*file)];
            let (reported, _) =
                suppress::silence_except(document, *file, loss, &expired.comments, &|_| Vec::new());
            reported.is_empty()
        };
        let own_files = row.declared.iter().flat_map(|client| client.own_files().rev());
        own_files.filter_map(|source| self.ids.get(source.name()).copied()).find(accepts)
    }

    /// Returns the settings for a finding in `file` that is about `rows`, unless there are none.
    fn settings_of(&self, rows: &[&ListedClient], file: FileId) -> Option<FindingSettings> {
        let task = &self.pass.run.tasks[file.0];
        let of_row = |row: &&ListedClient| {
            let listing = self.peek(&row.path).map_or(task, |(listing, _)| listing);
            FindingSettings::of_client(row.declared.as_deref(), listing, task)
        };
        rows.iter().map(of_row).reduce(FindingSettings::and)
    }

    pub(super) fn releases_of(&self, file: FileId) -> VersionSet {
        self.pass.run.report.file(file).clients
    }

    pub(super) fn has_finding_at(&self, file: FileId, span: Span) -> bool {
        self.lines.contains(&(file, self.pass.run.report.file(file).source().line_at(span.start)))
    }

    fn findings_about(&self, row: &ListedClient) -> impl Iterator<Item = &RuleFinding> {
        self.by_client.get(&row.identity).into_iter().flatten()
    }

    /// Whether a new error says that a client does not start, and fails the run.
    pub(super) fn has_startup_error(&self, row: &ListedClient) -> bool {
        let run = &self.pass.run;
        self.findings_about(row).any(|RuleFinding { finding, is_excused }| {
            let is_rejected =
                finding.outcome == Outcome::RefusesToStart && finding.clients.overlaps(row.failing_on);
            let prevents_start = is_rejected || finding.rule == rule_id::BROKEN_SYNTAX;
            prevents_start && !is_excused && run.is_failed_by(finding)
        })
    }

    /// Removes the finding that a client does not fit its saved window.
    pub(super) fn remove_misfit(&mut self, row: &ListedClient) {
        let misfit = Rule::of(FileRule::TransactionTimeoutDoesNotFit).id;
        let Pass { run, subjects, .. } = &mut *self.pass;
        let is_about_row = |finding: &Finding| {
            let subject = subjects.get(&finding.file).and_then(|in_file| in_file.get(finding));
            subject.is_some_and(|subject| subject.clients.contains(&row.identity))
        };
        run.report.findings.retain(|finding| finding.rule != misfit || !is_about_row(finding));
    }

    /// Returns the place at which a rule or a requirement reports a client's setting, even if a comment excuses it.
    pub(super) fn place_of_mistake(&self, row: &ListedClient, key: KeyId) -> Option<(FileId, Option<Span>)> {
        let report = &self.pass.run.report;
        let about_key = self.findings_about(row).map(|entry| &entry.finding).filter(|finding| {
            finding.outcome == Outcome::WeakerGuarantee
                && finding.keys.iter().any(|name| squash(name).ends_with(&squash(key.name())))
        });
        about_key
            .min_by_key(|finding| (report.shortfall(finding).is_none(), finding.rule))
            .map(|finding| (finding.file, finding.span))
    }

    /// Returns the first setting or statement from a line on, or else the last one before. A comment can go above it.
    pub(super) fn place_near(&mut self, name: &str, line: usize) -> Option<(FileId, Option<Span>)> {
        let file = self.file(name)?;
        let document = &self.pass.run.report.file(file).document;
        let source = document.source();
        let span = (line..=source.line_count()).chain((1..line).rev()).find_map(|line| {
            if !is_source_code(source.file_name()) {
                return document.entry_on(line).map(|entry| entry.span());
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
        self.explained.extend(settings(&mut report.findings.iter().chain(&self.findings)));
        let excused = settings(&mut excused_by_comments(&report.suppressed));

        for WeakerLine { path, key, is_lowered, message } in lines {
            let setting = (path, key);
            // A comment that accepted `acks=1` does not accept `acks=0`.
            if !self.explained.contains(&setting) && (is_lowered || !excused.contains(&setting)) {
                self.notice("weaker-line", &setting.0, message);
            }
        }
    }

    /// Adds a `not-checked` finding, unless another client or `--fail-on-unchecked` gave the same one.
    pub(super) fn add_gap(&mut self, file: FileId, span: Option<Span>, reason: String) {
        let details = Details::new([(Argument::Fault, reason)]);
        let finding = engine_finding(FileRule::NotChecked, file, span, &details);
        let report = &self.pass.run.report;
        if self.findings.iter().chain(&report.findings).all(|earlier| earlier.message != finding.message) {
            self.findings.push(Finding { clients: self.releases_of(file), ..finding });
        }
    }

    pub(super) fn source(&self, file: FileId) -> &Source {
        self.pass.run.report.file(file).source()
    }

    /// Adds a finding about `rows`. Unless it has a help, it gets one with `remedy` and the comment that accepts the loss.
    pub(super) fn add(
        &mut self,
        mut finding: Finding,
        rows: &[&ListedClient],
        remedy: &str,
        shortfall: Shortfall,
    ) {
        let settings = self.settings_of(rows, finding.file);
        let run = &mut self.pass.run;
        let document = &run.report.file(finding.file).document;
        self.lines.extend(finding.span.map(|span| (finding.file, document.source().line_at(span.start))));

        let mut advice = Advice::new(finding.help.as_deref().unwrap_or(remedy));
        if finding.help.is_none() && run.report.file(finding.file).allows_comments {
            advice.exception =
                Some(suppress::describe_comment(document, finding.span, &[rule_id::GUARANTEE_LOST]));
        }
        run.report.record_facts(finding.file, |facts| {
            facts.advice().set(advice, &mut finding);
            facts.insert_shortfall(&finding, shortfall);
        });
        self.push(finding, settings);
    }

    /// Adds the finding that a move changed the release of `row`, with the comment that accepts it.
    pub(super) fn add_move(&mut self, mut finding: Finding, row: &ListedClient) {
        let settings = self.settings_of(&[row], finding.file);
        let report = &mut self.pass.run.report;
        let document = &report.file(finding.file).document;
        let mut advice = Advice::of_plain(&finding);
        if report.file(finding.file).allows_comments {
            advice.exception = Some(suppress::describe_comment(document, finding.span, &[finding.rule]));
        }
        report.record_facts(finding.file, |facts| facts.advice().set(advice, &mut finding));
        self.push(finding, settings);
    }

    fn push(&mut self, finding: Finding, settings: Option<FindingSettings>) {
        if let Some(settings) = settings {
            let threshold = settings.threshold(&finding);
            self.pass
                .run
                .report
                .record_facts(finding.file, |facts| facts.insert_threshold(&finding, threshold));
            self.settings.insert((finding.file, FindingKey::of(&finding)), settings);
        }
        self.findings.push(finding);
    }

    /// Moves the findings to the report. A comment excuses them only if the change adds or edits it.
    /// Returns the notices, with one for each loss that is disabled, or that another rule's comment excuses.
    pub(super) fn finish(mut self, old: &OldFiles<'_>) -> Vec<GateNotice> {
        let run = &mut self.pass.run;
        let mut by_file: HashMap<_, _> =
            group_by_key(self.findings.into_iter().map(|finding| (finding.file, finding)))
                .into_iter()
                .collect();
        let removed = old.removed_from(&run.report);

        for (index, task) in run.tasks.iter().enumerate() {
            let id = FileId(index);
            let of_file = FindingSettings::of_file(task);
            let settings =
                |finding: &Finding| self.settings.get(&(id, FindingKey::of(finding))).unwrap_or(&of_file);
            let document = Arc::clone(&run.report.file(id).document);
            let mut findings = by_file.remove(&id).unwrap_or_default();

            // A comment that the base already had excuses nothing. It is reported once its file changes.
            let expired =
                expired_comments(document.source(), suppress::loss_comments(&document), old, &removed);
            if expired.is_file_changed {
                findings.extend(expired.comments.iter().map(|span| unneeded_comment(id, *span)));
            }

            // A loss is still a notice if its rule is disabled.
            let disabled = findings.extract_if(.., |finding| !settings(finding).is_selected(finding));
            let notice = |loss: &Finding| {
                GateNotice::new(rule_id::GUARANTEE_LOST, &task.input.shown, loss.message.clone())
            };
            let disabled_losses = disabled.filter(|finding| finding.rule == rule_id::GUARANTEE_LOST);
            self.notices.extend(disabled_losses.map(|loss| notice(&loss)));
            if findings.is_empty() {
                continue;
            }

            for finding in &mut findings {
                settings(finding).adjust(finding);
            }
            let (moves, others): (Vec<_>, Vec<_>) =
                findings.into_iter().partition(|finding| finding.rule == rule_id::CLIENT_RELEASE_UNKNOWN);
            let (mut reported, mut suppressed) =
                suppress::silence_except(&document, id, others, &expired.comments, &|_| Vec::new());
            if !moves.is_empty() {
                let old_comments =
                    expired_comments(document.source(), suppress::all_comments(&document), old, &removed);
                let (moves, accepted_moves) =
                    suppress::silence_except(&document, id, moves, &old_comments.comments, &|_| Vec::new());
                reported.extend(moves);
                suppressed.extend(accepted_moves);
            }
            let accepted = newly_accepted((id, &document), &run.report.suppressed, old, &removed);
            run.report.suppressed.extend(suppressed);

            // A new comment for another rule also excuses the losses that the same setting causes.
            let mut seen = HashSet::new();
            for finding in reported {
                if !seen.insert((finding.span, finding.message.clone())) {
                    continue;
                }
                let has_line = run.report.shortfall(&finding).is_some_and(|facts| facts.is_set);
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
