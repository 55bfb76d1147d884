//! Turns verdicts into one finding or notice for each cause, at the line that changed.

use std::ptr;

use super::{
    changed_lines::ChangedLines,
    exactly_once::{ExactlyOnceEnd, MayHaveMoved},
    guarantee_changes::ChangedClient,
    loss_report::{LossReport, UNDO_LINE},
    release_changes::describe_release_change,
    verdict::{CellChange, Verdict},
};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::GateNotice,
        rows::{
            ListedGuarantee,
            deciding_lines::{STREAMS_SWITCH, SettingLine},
        },
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
            shortfall::Shortfall,
        },
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::Span,
        text::{join_and, pluralize},
    },
    input::{
        client::{FileSpan, describe_declared_environments},
        document::{Gap, describe_environments},
    },
    kafka::{DeliveryGuarantee, Role, key},
    model::resolve::Basis,
    workspace::project::preset::Edition,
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
    verdict: Verdict<'a>,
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
    let mut all = Vec::new();
    for client in changed {
        let has_startup_error = report.has_startup_error(&client.now);
        if has_startup_error {
            report.remove_misfit(&client.now);
        }
        let losses = client.guarantees.iter().map(|&guarantee| {
            let [old, now] = [&client.before, &client.now].map(|row| row.cell(guarantee));
            let end =
                matches!(guarantee, DeliveryGuarantee::Transactional | DeliveryGuarantee::ReadCommitted)
                    .then(|| ExactlyOnceEnd::find(client, lines, may_have_moved));
            let change = CellChange { client, guarantee, old, now, lines, end: end.flatten() };
            let verdict = change.verdict(has_startup_error);
            let base = client.before.original_path();
            log::debug!(
                "{}: paired with {base}: {}: {}",
                client.now.path,
                guarantee.name(),
                verdict.as_ref()
            );
            Loss { change, verdict }
        });
        let mut losses: Vec<_> = losses.collect();
        // A weak value also rules out what was unknown, such as transactions.
        if losses
            .iter()
            .any(|loss| matches!(loss.verdict, Verdict::Lost(_) | Verdict::WeakValue(_) | Verdict::GaveUp(_)))
        {
            losses.retain(|loss| {
                !matches!(loss.verdict, Verdict::Doubt) || loss.change.own_answers().was_yes()
            });
        }
        // The finding of a weak line stands for the doubt that it casts on other guarantees.
        if losses.iter().any(|loss| {
            matches!(loss.verdict, Verdict::WeakLine(_))
                && loss.consequence(report) == Some(Consequence::Blocks)
        }) {
            losses.retain(|loss| !matches!(loss.verdict, Verdict::Doubt));
        }
        all.extend(losses.into_iter().filter_map(|loss| {
            let consequence = loss.consequence(report);
            if consequence == Some(Consequence::Blocks)
                || consequence.is_some() && loss.has_cause()
                || has_startup_error
            {
                report.account_for(loss.change.places());
            }
            let consequence = consequence?;
            Some(((consequence, loss.cause(consequence, report)), loss))
        }));
    }
    for ((consequence, _), mut losses) in group_by_key(all) {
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

impl<'a> Loss<'a> {
    /// Applies the preset. Older presets compare fewer answers, and block on doubt.
    fn consequence(&self, report: &LossReport<'_>) -> Option<Consequence> {
        let change = &self.change;
        let doubt = Consequence::Notice("guarantee-in-doubt");
        let includes = |edition| report.includes(&change.client.now.path, edition);
        Some(match self.verdict {
            Verdict::FailsToStart | Verdict::DidNotRun | Verdict::NoLoss => return None,
            Verdict::InferredLineRemoved => doubt,
            Verdict::LineRemoved
                if includes(Edition::V2027_2)
                    && change.client.now.is_left_to_code(change.guarantee)
                    && change.end.is_none() =>
            {
                doubt
            }
            _ if !includes(Edition::V2026_4) && !change.proved_answers().was_yes() => doubt,
            Verdict::OutsideSource if includes(Edition::V2026_5) => Consequence::Notice("outside-source"),
            Verdict::Doubt if includes(Edition::V2026_6) || change.client.was_replaced => doubt,
            // No preset blocks on doubt that an override adds or hides.
            Verdict::Doubt if change.own_answers().is_worse() != change.written_answers().is_worse() => doubt,
            _ => Consequence::Blocks,
        })
    }

    /// Returns the environments that the compared clients have in common, or else the current one's.
    fn environments(&self) -> Vec<String> {
        let ChangedClient { before, now, .. } = self.change.client;
        let mut common = now.environments.clone();
        common.retain(|name| before.environments.contains(name));
        if common.is_empty() { now.environments.clone() } else { common }
    }

    fn has_cause(&self) -> bool {
        !matches!(self.verdict, Verdict::Doubt) || self.change.is_doubt_worth_showing()
    }

    fn is_certain(&self) -> bool {
        match self.verdict {
            Verdict::Lost(_) => true,
            Verdict::GaveUp(_) => self.change.own_answers().now == Some(false),
            _ => false,
        }
    }

    /// Returns the cell that explains the loss, unless the client is no longer read.
    fn cell(&self) -> Option<&'a ListedGuarantee> {
        match self.verdict {
            Verdict::Lost(cell) | Verdict::WeakValue(cell) => Some(cell),
            Verdict::LineRemoved => self.change.now.map(ListedGuarantee::without_overrides),
            Verdict::OutsideSource => self.change.now,
            _ => self.change.now.map(ListedGuarantee::as_written),
        }
    }

    fn reason(&self) -> String {
        if let Verdict::WeakLine(line) = self.verdict {
            return line.reason.clone();
        }
        if let Verdict::GaveUp(end) = self.verdict {
            return end.describe().into();
        }
        let client = self.change.client;
        let reason = self.cell().map(describe_answer).or_else(|| client.now.unread.clone());
        reason.unwrap_or_default() + &release_clause(client)
    }

    /// Whether a framework derived the lost settings from the `deleted` line. Its users never write those themselves.
    fn ends_exactly_once(&self, deleted: &SettingLine) -> bool {
        match self.verdict {
            Verdict::GaveUp(_) => true,
            Verdict::Lost(_) => deleted.key == STREAMS_SWITCH,
            _ => false,
        }
    }

    /// Returns the reason, with the setting that the change deleted.
    fn reason_with_deletion(&self) -> String {
        let reason = self.reason();
        match self.change.deleted_line().filter(|_| !matches!(self.verdict, Verdict::WeakLine(_))) {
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
        if let Verdict::WeakLine(line) = self.verdict {
            return Some(place(&line.at));
        }
        if let Verdict::GaveUp(end) = self.verdict {
            return end.current_line().map(place);
        }

        let CellChange { client, guarantee, .. } = self.change;
        let setting = self.cell()?.location.as_ref().map(|(path, span, _)| (&**path, *span));
        setting.or_else(|| Some(place(&client.further_weak_lines(guarantee).first()?.at)))
    }

    /// Returns the changed variable or constant that an unchanged setting reads, unless a rule reports that setting.
    fn changed_supplier(&self, report: &LossReport<'_>) -> Option<(&'a str, Span)> {
        let CellChange { client, lines, .. } = &self.change;
        let cell = self.cell()?;
        let setting =
            self.change.current_line(cell).filter(|_| !matches!(self.verdict, Verdict::WeakLine(_)))?;
        let via = setting.via.as_ref().filter(|via| lines.is_new(via) && !lines.is_new(&setting.at))?;
        report.place_of_mistake(&client.now, cell.answer.key).is_none().then(|| (via.source.name(), via.span))
    }

    /// Returns the step that gives the client its guarantee back.
    fn remedy(&self, report: &LossReport<'_>) -> String {
        let CellChange { client: ChangedClient { before, now, .. }, lines, .. } = self.change;
        if self.changed_supplier(report).is_some() || matches!(self.verdict, Verdict::WeakLine(_)) {
            return UNDO_LINE.into();
        }
        if let Verdict::GaveUp(end) = self.verdict
            && self.change.lost_answer().is_none()
        {
            return end.remedy(lines).into();
        }

        let current = self.cell().and_then(|cell| self.change.current_line(cell));
        let removed = self.change.removed_line();
        match (current.filter(|line| removed.is_none() || lines.is_new(&line.at)), removed) {
            (Some(SettingLine { remedy: Some(line), key, .. }), _) => self.step_to_set(key, line),
            (None, Some(SettingLine { remedy: Some(line), key, .. })) => {
                let is_respelled = now.is_of_plain_file() && before.lines.remedies != now.lines.remedies;
                let current = now.lines.remedies.iter().find(|(own, _)| is_respelled && own == key);
                self.step_to_set(key, current.map_or(line, |(_, line)| line))
            }
            (Some(line), _) if lines.is_new(&line.at) => UNDO_LINE.into(),
            (_, Some(deleted)) => match &self.conflicts_with(deleted.key)[..] {
                [] => "restore the deleted setting".into(),
                lines => format!("restore the deleted setting, and set {}", join_and(lines)),
            },
            _ if before.releases != now.releases && !now.releases.is_empty() => {
                let or_setting = self
                    .idempotence_setting()
                    .map(|line| format!(", or {}", self.step_to_set(key::ENABLE_IDEMPOTENCE.name(), line)));
                format!(
                    "go back to {}{}",
                    before.releases.format_with_library(),
                    or_setting.unwrap_or_default()
                )
            }
            _ => "undo this change".into(),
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
        let CellChange { client: ChangedClient { now, .. }, lines, .. } = self.change;
        let plain = self.cell().and_then(|cell| report.place_of_mistake(now, cell.answer.key));
        for (path, span) in self.changed_supplier(report).into_iter().chain(self.line()) {
            if let Some(file) = report.file(path) {
                return Some((
                    file,
                    Some(span).filter(|span| span.end > 0 || now.identity.rendered.is_none()),
                ));
            }
        }
        let deleted = || {
            let old = match self.verdict {
                Verdict::GaveUp(end) => end.removed_line()?,
                _ => &self.change.removed_line()?.at,
            };
            let (source, line) = lines.successor(old)?;
            let (file, span) = report.place_near(source.name(), line)?;
            // A comment for another setting that this change wrote must not accept this loss too.
            let is_other_change = |own: &SettingLine| {
                own.at.source.name() == source.name() && Some(own.at.span) == span && lines.is_new(&own.at)
            };
            Some((
                file,
                span.filter(|_| {
                    now.lines.settings.iter().all(|own| own.key == STREAMS_SWITCH || !is_other_change(own))
                }),
            ))
        };
        plain.or_else(deleted).or_else(|| Some((report.file(&now.path)?, now.span)))
    }
}

fn add_finding(losses: &[Loss<'_>], file_gaining: FileGaining<'_>, report: &mut LossReport<'_>) {
    let first = &losses[0];
    let client @ ChangedClient { before, now, .. } = first.change.client;
    let cell = first.cell();
    let accepted = first.accepting_file(report).map(|file| (file, None));
    let Some((file, span)) = accepted.or_else(|| first.place(report)) else { return };
    let is_written = first.is_certain() && now.answers(first.change.guarantee).only_written() == Some(false);
    let details = Details {
        variant: Some(if first.is_certain() { Variant::Lost } else { Variant::Unknown }),
        ..Details::new([
            (Argument::Client, describe_client(losses)),
            (Argument::Accepted, describe_guarantees(losses) + if is_written { " as written" } else { "" }),
            (Argument::Fault, first.reason_with_deletion() + &describe_others(losses)),
            (Argument::Instead, describe_effect(first.change.guarantee).into()),
        ])
    };
    let mut finding = Finding {
        keys: Vec::from_iter(cell.map(|cell| cell.answer.key.name().to_owned())),
        roles: Vec::from_iter(before.role),
        clients: if now.releases.is_empty() { before.releases } else { now.releases },
        help: None,
        ..engine_finding(FileRule::GuaranteeLost, file, span, &details)
    };
    // Without a line to blame, the place only says where a comment goes.
    if first.line().is_none() && (now.call.is_none() || first.change.deleted_line().is_some()) {
        finding.label = None;
    }
    if client.is_removed {
        let service = before.identity.service.escape_debug();
        finding.message = format!("if {service} still runs, {}", finding.message);
        let source = report.source(file);
        let line = span.map_or(1, |span| source.line_at(span.start));
        let comment = format!("# ackward: ignore[guarantee-lost] {service} is retired");
        let help =
            format!("restore the file of {service}, or add `{comment}` above {}:{line}", source.name());
        finding.help = Some(help.into());
    }
    let mut shortfall = cell.map(|cell| Shortfall::of_loss(&cell.answer)).unwrap_or_default();
    if now.identity.rendered.is_some() {
        shortfall.environments = sorted_unique(now.environments.clone());
    }
    if first.line().is_none() && first.change.removed_line().is_none() {
        let others = describe_others(losses);
        let change = describe_release_change(before, now);
        shortfall.release_note = change.map(|change| format!("this finding is new because {change}{others}"));
    }
    let mut remedy = first.remedy(report);
    let deleted = first.change.deleted_line().filter(|_| now.is_of_plain_file() && !now.identity.is_declared);
    if let Some(other) = deleted.and_then(|line| file_gaining(&line.quote)).filter(|other| *other != now.path)
    {
        remedy = format!(
            "{remedy}; if this client loads {other} too, declare that with [[properties]] in ackward.toml"
        );
    }
    let rows: Vec<_> = losses.iter().map(|loss| &loss.change.client.now).collect();
    report.add(finding, &rows, &remedy, shortfall);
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
    if !matches!(losses[0].verdict, Verdict::OutsideSource) {
        let reason = losses[0].reason_with_deletion();
        let others = describe_others(losses);
        return format!(
            "{} may have lost {}: {reason}{others}",
            describe_client(losses),
            describe_guarantees(losses)
        );
    }
    let added = now.outside_sources.iter().filter(|one| !before.outside_sources.contains(one));
    let sources = added.map(|reason| Gap::without_consequence(reason)).collect::<Vec<_>>().join("; ");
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
    let own = losses.iter().filter(|loss| {
        ptr::eq(loss.change.client, losses[0].change.client) && loss.is_certain() == losses[0].is_certain()
    });
    join_and(&own.map(|loss| format!("`{}`", loss.change.guarantee.name())).collect::<Vec<_>>())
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
        others.extend((others.is_empty() && clients > 0).then(|| pluralize(clients, "more client")));
        others.extend((!further.is_empty()).then(|| describe_environments(&further)));
    }
    let environments = sorted_unique(
        rows()
            .filter(|row| !row.identity.is_declared)
            .flat_map(|row| &row.environments)
            .filter(|name| !first.environments.contains(name)),
    )
    .len();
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
    let container = now.identity.container.as_ref().or(before.identity.container.as_ref());
    // The settings without a profile take over from a removed profile.
    let profile =
        (now.profile.is_empty() && !before.profile.is_empty()).then(|| format!("profile {}", before.profile));
    let has_failed = now.identity.rendered.as_ref().is_some_and(|own| own.has_failed);
    let title = if has_failed { before.title() } else { now.title() };
    let rendered = now
        .identity
        .rendered
        .as_ref()
        .map(|_| describe_environments(&sorted_unique(now.environments.clone())));
    let declared = now.identity.is_declared.then(|| environments_of_first(losses));
    let declared = declared.and_then(|names| describe_declared_environments(&names));
    let environment =
        rendered.or(declared).or_else(|| container.map(|id| id.environment.clone())).or(profile);
    let environment =
        environment.filter(|name| title.iter().flat_map(|title| title.split(", ")).all(|part| part != name));
    let names =
        title.into_iter().chain(environment).reduce(|title, environment| format!("{title}, {environment}"));
    let role = before.role.map_or("client", Role::name);
    let names = names.filter(|names| names != role).map(|names| format!(" ({names})")).unwrap_or_default();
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
    describe_release_change(before, now).map(|change| format!("; {change}")).unwrap_or_default()
}
