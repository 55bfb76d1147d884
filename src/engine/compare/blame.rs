//! Turns verdicts into one finding or notice for each cause, at the line that changed.

use std::ptr;

use super::{
    changed_lines::ChangedLines,
    exactly_once::{ExactlyOnceEnd, MayHaveMoved},
    guarantee_changes::ChangedClient,
    loss_report::{LossReport, UNDO_LINE},
    release_changes::describe_release_change,
    verdict::{CellChange, CellVerdict},
};
use crate::{
    analysis::{
        finding::{Advice, FileId, Finding, Shortfall},
        report::GateNotice,
        rows::{
            ListedGuarantee,
            deciding_lines::{STREAMS_SWITCH, SettingLine},
        },
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::{FileSpan, Span},
        text::{join_and, pluralize},
    },
    input::{client::describe_declared_environments, document::describe_environments},
    kafka::{DeliveryGuarantee, Role, key},
    model::resolve::Basis,
};

/// The maximum number of further services that a message names.
const MAX_SERVICES: usize = 5;

/// The result of a verdict: a finding, or a notice of this kind.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Consequence {
    Blocks,
    Notice(&'static str),
}

/// Finds the properties file to which the change adds a setting.
type FileGaining<'a> = &'a dyn Fn(&str) -> Option<String>;

struct Loss<'a> {
    change: CellChange<'a>,
    verdict: CellVerdict<'a>,
}

/// The cause that the losses of one finding or notice share.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Cause<'a> {
    /// The start of a current setting. Its end differs between the rows that read it and those that may load it.
    Line(&'a str, usize),
    DeletedLine(&'a str, Span),
    /// A reason without a line, in the file of its clients.
    Reason(&'a str, String),
    /// A change of release, for all files in which a loss fails the run.
    Release(String),
    /// Any cause, if a comment in this own file accepts the losses of its declared client.
    AcceptedIn(FileId),
}

pub(super) fn report_changes<'a>(
    changed: impl Iterator<Item = &'a ChangedClient>,
    lines: &'a ChangedLines<'a>,
    file_gaining: FileGaining<'_>,
    may_have_moved: MayHaveMoved<'_>,
    report: &mut LossReport<'_>,
) {
    let mut to_report = Vec::new();
    for client in changed {
        // A start-up error is the only finding for its client.
        let has_startup_error = report.has_startup_error(&client.now);
        if has_startup_error {
            report.remove_misfit(&client.now);
        }

        let mut losses = decide_verdicts(client, lines, may_have_moved, has_startup_error);
        drop_explained_doubts(&mut losses);

        for loss in losses {
            let consequence = loss.consequence();
            // A line that the user is told about needs no second notice.
            if has_startup_error || loss.is_shown(consequence) {
                report.account_for(loss.change.places());
            }
            if let Some(consequence) = consequence {
                to_report.push(((consequence, loss.cause(consequence, report)), loss));
            }
        }
    }

    for ((consequence, _), mut losses) in group_by_key(to_report) {
        // The message describes the first loss, so the clearest one goes first.
        losses.sort_by_key(|loss| (!loss.is_certain(), !loss.has_cause()));
        match consequence {
            Consequence::Blocks => add_finding(&losses, file_gaining, report),
            Consequence::Notice(kind) => {
                let notice =
                    GateNotice::new(kind, &losses[0].change.client.now.path, describe_doubt(&losses));
                report.notices.push(GateNotice { is_hidden: !losses[0].has_cause(), ..notice });
            }
        }
    }
}

/// Returns the verdict for each guarantee of a client that is compared.
fn decide_verdicts<'a>(
    client: &'a ChangedClient,
    lines: &'a ChangedLines<'a>,
    may_have_moved: MayHaveMoved<'_>,
    has_startup_error: bool,
) -> Vec<Loss<'a>> {
    let losses = client.guarantees.iter().map(|&guarantee| {
        let [old, now] = [&client.before, &client.now].map(|row| row.cell(guarantee));
        let end = match guarantee {
            DeliveryGuarantee::Transactional | DeliveryGuarantee::ReadCommitted => {
                ExactlyOnceEnd::find(client, lines, may_have_moved)
            }
            _ => None,
        };
        let change = CellChange { client, guarantee, old, now, lines, end };
        let verdict = change.verdict(has_startup_error);

        let base = client.before.original_path();
        log::debug!("{}: paired with {base}: {}: {}", client.now.path, guarantee.name(), verdict.as_ref());
        Loss { change, verdict }
    });
    losses.collect()
}

/// Removes the doubts about a client that another of its losses explains.
fn drop_explained_doubts(losses: &mut Vec<Loss<'_>>) {
    // A weak value also rules out what was unknown, such as transactions.
    let is_definite = |loss: &Loss<'_>| {
        matches!(loss.verdict, CellVerdict::Lost(_) | CellVerdict::WeakValue(_) | CellVerdict::GaveUp(_))
    };
    if losses.iter().any(is_definite) {
        losses.retain(|loss| !loss.is_doubt() || loss.change.own_answers().was_yes());
    }

    // The finding of a weak line stands for the doubt that it casts on other guarantees.
    let is_blocking_line = |loss: &Loss<'_>| {
        matches!(loss.verdict, CellVerdict::WeakLine(_)) && loss.consequence() == Some(Consequence::Blocks)
    };
    if losses.iter().any(is_blocking_line) {
        losses.retain(|loss| !loss.is_doubt());
    }
}

impl<'a> Loss<'a> {
    /// Returns whether the loss blocks or is a notice. `None` if there is nothing to report.
    fn consequence(&self) -> Option<Consequence> {
        let CellChange { client, guarantee, end, .. } = &self.change;
        let is_in_doubt = match self.verdict {
            CellVerdict::FailsToStart | CellVerdict::DidNotRun | CellVerdict::NoLoss => return None,
            CellVerdict::InferredLineRemoved => true,
            CellVerdict::OutsideSource => return Some(Consequence::Notice("outside-source")),
            // Source code may supply the value that the line gave. The end of exactly-once blocks all the same.
            CellVerdict::LineRemoved => client.now.is_left_to_code(*guarantee) && end.is_none(),
            _ => self.is_doubt(),
        };
        Some(if is_in_doubt { Consequence::Notice("guarantee-in-doubt") } else { Consequence::Blocks })
    }

    /// Returns the environments that the compared clients have in common, or else the current one's.
    fn environments(&self) -> Vec<String> {
        let ChangedClient { before, now, .. } = self.change.client;
        let mut common = now.environments.clone();
        common.retain(|name| before.environments.contains(name));
        if common.is_empty() { now.environments.clone() } else { common }
    }

    const fn is_doubt(&self) -> bool {
        matches!(self.verdict, CellVerdict::Doubt)
    }

    fn has_cause(&self) -> bool {
        !self.is_doubt() || self.change.is_doubt_worth_showing()
    }

    /// Whether text output shows this loss without `-v`.
    fn is_shown(&self, consequence: Option<Consequence>) -> bool {
        consequence.is_some_and(|consequence| consequence == Consequence::Blocks || self.has_cause())
    }

    fn is_certain(&self) -> bool {
        match self.verdict {
            CellVerdict::Lost(_) => true,
            CellVerdict::GaveUp(_) => self.change.own_answers().now == Some(false),
            _ => false,
        }
    }

    /// Returns the cell that explains the loss, unless the client is no longer read.
    fn cell(&self) -> Option<&'a ListedGuarantee> {
        match self.verdict {
            CellVerdict::Lost(cell) | CellVerdict::WeakValue(cell) => Some(cell),
            CellVerdict::LineRemoved => self.change.now.map(ListedGuarantee::without_overrides),
            CellVerdict::OutsideSource => self.change.now,
            _ => self.change.now.map(ListedGuarantee::as_written),
        }
    }

    fn reason(&self) -> String {
        if let CellVerdict::WeakLine(line) = self.verdict {
            return line.reason.clone();
        }
        if let CellVerdict::GaveUp(end) = self.verdict {
            return end.describe().into();
        }
        let client = self.change.client;
        let reason = self.cell().map(describe_answer).or_else(|| client.now.unread.clone());
        reason.unwrap_or_default() + &release_clause(client)
    }

    /// Whether a framework derived the lost settings from the `deleted` line. Its users never write those themselves.
    fn ends_exactly_once(&self, deleted: &SettingLine) -> bool {
        match self.verdict {
            CellVerdict::GaveUp(_) => true,
            CellVerdict::Lost(_) => deleted.key == STREAMS_SWITCH,
            _ => false,
        }
    }

    /// Returns the reason, with the setting that the change deleted.
    fn reason_with_deletion(&self) -> String {
        let reason = self.reason();
        if matches!(self.verdict, CellVerdict::WeakLine(_)) {
            return reason;
        }
        match self.change.deleted_line() {
            None => reason,
            Some(line) if self.is_only_unset(&line.quote) || self.ends_exactly_once(line) => {
                format!("this change deletes `{}`", line.quote)
            }
            Some(line) => format!("{reason}; this change deletes `{}`", line.quote),
        }
    }

    /// Whether the whole reason is that the key `name` has no value. Its deletion then says the same.
    fn is_only_unset(&self, name: &str) -> bool {
        let is_unset =
            |cell: &ListedGuarantee| cell.answer.basis == Basis::NotSet && cell.answer.key.name() == name;
        self.cell().is_some_and(is_unset) && !self.change.client.has_other_release()
    }

    /// Returns the current line that is responsible.
    fn line(&self) -> Option<(&'a str, Span)> {
        let place = |at: &'a FileSpan| (at.source.name(), at.span);
        if let CellVerdict::WeakLine(line) = self.verdict {
            return Some(place(&line.at));
        }
        if let CellVerdict::GaveUp(end) = self.verdict {
            return end.current_line().map(place);
        }

        let CellChange { client, guarantee, .. } = self.change;
        let setting = self.cell()?.location.as_ref().map(|(path, span, _)| (&**path, *span));
        setting.or_else(|| Some(place(&client.further_weak_lines(guarantee).first()?.at)))
    }

    /// Returns the changed variable or constant that an unchanged setting reads, unless a rule reports that setting.
    fn changed_supplier(&self, report: &LossReport<'_>) -> Option<(&'a str, Span)> {
        if matches!(self.verdict, CellVerdict::WeakLine(_)) {
            return None;
        }

        let CellChange { client, lines, .. } = &self.change;
        let cell = self.cell()?;
        let setting = self.change.current_line(cell)?;
        let via = setting.via.as_ref().filter(|via| lines.is_new(via) && !lines.is_new(&setting.at))?;
        report.place_of_mistake(&client.now, cell.answer.key).is_none().then(|| (via.source.name(), via.span))
    }

    /// Returns the step that gives the client its guarantee back.
    fn remedy(&self, report: &LossReport<'_>) -> String {
        let CellChange { client: ChangedClient { before, now, .. }, lines, .. } = self.change;
        if self.changed_supplier(report).is_some() || matches!(self.verdict, CellVerdict::WeakLine(_)) {
            return UNDO_LINE.into();
        }
        if let CellVerdict::GaveUp(end) = self.verdict
            && self.change.lost_answer().is_none()
        {
            return end.remedy(lines).into();
        }

        let current = self.cell().and_then(|cell| self.change.current_line(cell));
        let removed = self.change.removed_line();
        // Beside a removed line, a line that the change left as it was is not the one to correct.
        let current = current.filter(|line| removed.is_none() || lines.is_new(&line.at));

        match (current, removed) {
            (Some(SettingLine { remedy: Some(line), key, .. }), _) => self.step_to_set(key, line),
            (None, Some(SettingLine { remedy: Some(line), key, .. })) => {
                // The old spelling would not bring the guarantee back if the file's prefix changed, or if it names a
                // channel that was renamed. A line that all channels share still works.
                let has_new_spelling = before.lines.remedies != now.lines.remedies;
                let is_own_line = before.lines.remedies.iter().any(|(_, own)| own == line);
                let names_old_channel = is_own_line && before.name != now.name;
                let is_respelled = has_new_spelling && (now.is_of_plain_file() || names_old_channel);
                let respelled = now.lines.remedies.iter().find(|(name, _)| is_respelled && name == key);
                self.step_to_set(key, respelled.map_or(line, |(_, line)| line))
            }
            (Some(line), _) if lines.is_new(&line.at) => UNDO_LINE.into(),
            (_, Some(deleted)) => match &self.conflicts_with(deleted.key)[..] {
                [] => "restore the deleted setting".into(),
                lines => format!("restore the deleted setting, and set {}", join_and(lines)),
            },
            (_, None) if self.change.client.has_other_release() => {
                let go_back = format!("go back to {}", before.releases.format_with_library());
                let Some(line) = self.idempotence_setting() else { return go_back };
                format!("{go_back}, or {}", self.step_to_set(key::ENABLE_IDEMPOTENCE.name(), line))
            }
            (_, None) => "undo this change".into(),
        }
    }

    /// Words the step that writes `line` for the key `name`, with all lines that the producer then needs to start.
    fn step_to_set(&self, name: &str, line: &str) -> String {
        let mut lines = self.conflicts_with(name);
        lines.push(line);
        format!("set {}", join_and(&lines))
    }

    /// Returns the other lines to set if the key `name` enables idempotence.
    fn conflicts_with(&self, name: &str) -> Vec<&'a str> {
        if ![key::ENABLE_IDEMPOTENCE.name(), key::TRANSACTIONAL_ID.name()].contains(&name) {
            return Vec::new();
        }

        let conflicts = self.change.client.now.lines.conflicts.iter();
        conflicts.filter(|(key, _)| *key != name).map(|(_, line)| line.as_str()).collect()
    }

    /// Returns the line that restores idempotence, if the client only lost that as a default.
    fn idempotence_setting(&self) -> Option<&'a str> {
        let is_idempotence = |cell: &&ListedGuarantee| cell.answer.key == key::ENABLE_IDEMPOTENCE;
        self.cell().filter(is_idempotence)?;

        let mut remedies = self.change.client.now.lines.remedies.iter();
        remedies.find(|(name, _)| *name == key::ENABLE_IDEMPOTENCE.name()).map(|(_, line)| line.as_str())
    }

    fn accepting_file(&self, report: &LossReport<'_>) -> Option<FileId> {
        report.file_accepting_losses(&self.change.client.now, self.change.lines.base())
    }

    /// Returns the key by which losses are grouped. The doubts of one file share a notice, whatever their reasons.
    fn cause(&self, consequence: Consequence, report: &LossReport<'_>) -> Cause<'a> {
        let path = &self.change.client.now.path;
        if consequence != Consequence::Blocks {
            return Cause::Reason(path, String::new());
        }
        if let Some(file) = self.accepting_file(report) {
            return Cause::AcceptedIn(file);
        }

        let line = self.changed_supplier(report).or_else(|| self.line());
        if let Some((path, span)) = line.filter(|(_, span)| !span.is_empty()) {
            return Cause::Line(path, span.start);
        }

        let release = release_clause(self.change.client);
        match self.change.removed_line() {
            Some(old) => Cause::DeletedLine(old.at.source.name(), old.at.span),
            None if !self.change.client.has_other_release() => Cause::Reason(path, self.reason()),
            None if report.is_failed_by_loss_in(path) => Cause::Release(release),
            None => Cause::Reason(path, release),
        }
    }

    /// Returns the place of the finding. It is that of a plain run's finding, if there is one, so that one comment covers both.
    fn place(&self, report: &mut LossReport<'_>) -> Option<(FileId, Option<Span>)> {
        let now = &self.change.client.now;
        let plain = self.cell().and_then(|cell| report.place_of_mistake(now, cell.answer.key));
        for (path, span) in self.changed_supplier(report).into_iter().chain(self.line()) {
            if let Some(file) = report.file(path) {
                // A rendered value that no line of the chart decides has an empty span at the start of the manifest.
                let has_line = span.end > 0 || now.identity.rendered.is_none();
                return Some((file, has_line.then_some(span)));
            }
        }

        plain
            .or_else(|| self.place_near_deleted_line(report))
            .or_else(|| Some((report.file(&now.path)?, now.span)))
    }

    /// Returns the neighbour of the line that the change removed, where a comment can go.
    fn place_near_deleted_line(&self, report: &mut LossReport<'_>) -> Option<(FileId, Option<Span>)> {
        let CellChange { client: ChangedClient { now, .. }, lines, .. } = self.change;
        let old = match self.verdict {
            CellVerdict::GaveUp(end) => end.removed_line()?,
            _ => &self.change.removed_line()?.at,
        };
        let (source, line) = lines.successor(old)?;
        let (file, span) = report.place_near(source.name(), line)?;

        // A comment for another setting that this change wrote must not accept this loss too.
        let is_other_change = now.lines.settings.iter().any(|SettingLine { key, at, .. }| {
            *key != STREAMS_SWITCH
                && at.source.name() == source.name()
                && Some(at.span) == span
                && lines.is_new(at)
        });
        Some((file, if is_other_change { None } else { span }))
    }
}

fn add_finding(losses: &[Loss<'_>], file_gaining: FileGaining<'_>, report: &mut LossReport<'_>) {
    let first = &losses[0];
    let client @ ChangedClient { before, now, .. } = first.change.client;
    let cell = first.cell();
    let accepted = first.accepting_file(report).map(|file| (file, None));
    let Some((file, span)) = accepted.or_else(|| first.place(report)) else { return };

    let is_written = first.is_certain() && now.answers(first.change.guarantee).only_written() == Some(false);
    let reason = first.reason_with_deletion() + &describe_others(losses);
    let details = Details {
        variant: Some(if first.is_certain() { Variant::Lost } else { Variant::Unknown }),
        ..Details::new([
            (Argument::Client, describe_client(losses)),
            (Argument::Accepted, describe_guarantees(losses) + if is_written { " as written" } else { "" }),
            (Argument::Fault, reason.clone()),
            (Argument::Instead, describe_effect(first.change.guarantee).into()),
        ])
    };

    let mut finding = Finding {
        keys: Vec::from_iter(cell.map(|cell| cell.answer.key.name().to_owned())),
        roles: Vec::from_iter(before.role),
        releases: if now.releases.is_empty() { before.releases } else { now.releases },
        ..engine_finding(FileRule::GuaranteeLost, file, report.place(file, span), &details)
    };

    // Without a line to blame, the place only says where a comment goes.
    if first.line().is_none() && (now.call.is_none() || first.change.deleted_line().is_some()) {
        finding.label = None;
    }

    let mut shortfall = cell.map_or_default(|cell| Shortfall::of_loss(&cell.answer));
    shortfall.loss_reason = Some(reason);
    if now.identity.rendered.is_some() {
        shortfall.environments = sorted_unique(now.environments.clone());
    }
    if first.line().is_none() && first.change.removed_line().is_none() {
        let others = describe_others(losses);
        let change = describe_release_change(before, now);
        shortfall.release_note = change.map(|change| format!("this finding is new because {change}{others}"));
    }

    finding.shortfall = Some(Box::new(shortfall));

    let rows: Vec<_> = losses.iter().map(|loss| &loss.change.client.now).collect();
    if client.is_removed {
        let service = before.identity.service.escape_debug();
        finding.message.assume(format!("{service} still runs"));
        let source = report.source(file);
        let line = span.map_or(1, |span| source.line_at(span.start));
        let comment = format!("# ackward: ignore[guarantee-lost] {service} is retired");
        finding.advice = Advice::new(format!(
            "restore the file of {service}, or add `{comment}` above {}:{line}",
            source.name()
        ));
        return report.add_with_own_help(finding, &rows);
    }

    // The deleted line may have moved to a file that the client loads. A plain file does not show what else is loaded.
    let mut remedy = first.remedy(report);
    if now.is_of_plain_file()
        && !now.identity.is_declared
        && let Some(deleted) = first.change.deleted_line()
        && let Some(other) = file_gaining(&deleted.quote)
        && other != now.path
    {
        remedy = format!(
            "{remedy}; if this client loads {other} too, declare that with [[properties]] in ackward.toml"
        );
    }

    finding.advice = Advice::new(remedy);
    report.add(finding, &rows);
}

/// Returns the reason for an answer. A derived value must not look like a line of the change.
fn describe_answer(ListedGuarantee { answer, .. }: &ListedGuarantee) -> String {
    match (answer.basis, &answer.value) {
        (Basis::Derived(cause), Some(value)) => {
            format!("{} is not set, so it is {value} ({cause})", answer.key.name())
        }
        _ => answer.because.clone(),
    }
}

/// Returns what a client does while it has a guarantee.
const fn describe_effect(guarantee: DeliveryGuarantee) -> &'static str {
    match guarantee {
        DeliveryGuarantee::AcksAll => "waits for all replicas",
        DeliveryGuarantee::Idempotent => "retries without duplicates",
        DeliveryGuarantee::Ordered => "keeps the order on a retry",
        DeliveryGuarantee::Transactional => "writes in transactions",
        DeliveryGuarantee::ReadCommitted => "skips aborted records",
        DeliveryGuarantee::ManualCommit => "commits only processed records",
    }
}

fn describe_doubt(losses: &[Loss<'_>]) -> String {
    let ChangedClient { before, now, .. } = losses[0].change.client;
    if !matches!(losses[0].verdict, CellVerdict::OutsideSource) {
        let reason = losses[0].reason_with_deletion();
        let others = describe_others(losses);
        return format!(
            "{} may have lost {}: {reason}{others}",
            describe_client(losses),
            describe_guarantees(losses)
        );
    }

    let added = now.outside_sources.iter().filter(|source| !before.outside_sources.contains(source));
    let sources = added.map(|source| &*source.cause).collect::<Vec<_>>().join("; ");
    let cause = if sources.is_empty() { "an outside source can now override the value" } else { &sources };
    let names = sorted_unique(losses.iter().map(|loss| format!("`{}`", loss.change.guarantee.name())));
    format!(
        "{} now {} only as written: {cause}",
        join_and(&names),
        if names.len() == 1 { "holds" } else { "hold" }
    )
}

/// Names the guarantees that the first client has lost.
fn describe_guarantees(losses: &[Loss<'_>]) -> String {
    let like_first = losses.iter().filter(|loss| {
        ptr::eq(loss.change.client, losses[0].change.client) && loss.is_certain() == losses[0].is_certain()
    });
    join_and(&like_first.map(|loss| format!("`{}`", loss.change.guarantee.name())).collect::<Vec<_>>())
}

/// Names the further services that a cause affects. Within one service, it counts the further clients or environments.
fn describe_others(losses: &[Loss<'_>]) -> String {
    let first = &losses[0].change.client.now;
    let rows = || losses.iter().map(|loss| &loss.change.client.now);

    let mut others = sorted_unique(
        rows().map(|row| row.identity.service.clone()).filter(|name| *name != first.identity.service),
    );
    let mut kind = "more service";
    // The comment that accepts a downgrade is in one client's file, so the other files must be named.
    if others.is_empty() && losses[0].change.client.has_other_release() {
        others = sorted_unique(rows().map(|row| row.path.clone()).filter(|path| *path != first.path));
        kind = "more file";
    }
    if others.len() > MAX_SERVICES {
        let rest = others.split_off(MAX_SERVICES).len();
        others.push(pluralize(rest, kind));
    }

    let clients = sorted_unique(rows().map(|row| (row.id(), row.role))).len() - 1;
    if first.identity.is_declared {
        let named = environments_of_first(losses);
        let further =
            sorted_unique(losses.iter().flat_map(Loss::environments).filter(|name| !named.contains(name)));
        if others.is_empty() && clients > 0 {
            others.push(pluralize(clients, "more client"));
        }
        if !further.is_empty() {
            others.push(describe_environments(&further));
        }
    }

    let undeclared = rows().filter(|row| !row.identity.is_declared).flat_map(|row| &row.environments);
    let environments = sorted_unique(undeclared.filter(|name| !first.environments.contains(name))).len();
    match (others.len(), clients, environments) {
        (0, 0, 0) => String::new(),
        (0, 0, _) => format!("; this also affects {}", pluralize(environments, "more environment")),
        (0, ..) => format!("; this also affects {}", pluralize(clients, "more client")),
        _ => format!("; this also affects {}", join_and(&others)),
    }
}

/// Describes the first client and its environment for a message, such as `the producer (service orders, profile prod)`.
fn describe_client(losses: &[Loss<'_>]) -> String {
    let ChangedClient { before, now, .. } = losses[0].change.client;
    let render = now.identity.rendered.as_ref();
    let has_failed = render.is_some_and(|render| render.has_failed);
    let title = if has_failed { before.title() } else { now.title() };

    let container = now.identity.container.as_ref().or(before.identity.container.as_ref());
    // The settings without a profile take over from a removed profile.
    let profile =
        (now.profile.is_empty() && !before.profile.is_empty()).then(|| format!("profile {}", before.profile));
    let rendered = render.map(|_| describe_environments(&sorted_unique(now.environments.clone())));
    let declared = now.identity.is_declared.then(|| environments_of_first(losses));
    let declared = declared.and_then(|names| describe_declared_environments(&names));
    let environment =
        rendered.or(declared).or_else(|| container.map(|id| id.environment.clone())).or(profile);

    // No name appears twice, such as that of a container which is called like its service.
    let environment =
        environment.filter(|name| title.iter().flat_map(|title| title.split(", ")).all(|part| part != name));
    let names =
        title.into_iter().chain(environment).reduce(|title, environment| format!("{title}, {environment}"));
    let role = before.role.map_or("client", Role::name);
    let names = names.filter(|names| names != role).map_or_default(|names| format!(" ({names})"));
    format!("the {role}{names}")
}

/// Returns the environments in which the first client has the first loss.
fn environments_of_first(losses: &[Loss<'_>]) -> Vec<String> {
    let kind = |loss: &Loss<'_>| (loss.change.client.now.id(), loss.change.guarantee, loss.is_certain());
    let first = kind(&losses[0]);
    sorted_unique(losses.iter().filter(|loss| kind(loss) == first).flat_map(Loss::environments))
}

/// Returns the end of a reason that names a change of release, if there is one.
fn release_clause(ChangedClient { before, now, .. }: &ChangedClient) -> String {
    describe_release_change(before, now).map_or_default(|change| format!("; {change}"))
}
