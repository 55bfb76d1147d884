//! Decides whether a change made a guarantee worse. It blocks only if the cause can be shown.

use super::{
    changed_lines::ChangedLines, exactly_once::ExactlyOnceEnd, guarantee_changes::ChangedClient,
    old_files::OldFiles, weaker_lines::earlier_places,
};
use crate::{
    analysis::rows::{
        ListedGuarantee,
        deciding_lines::{STREAMS_SWITCH, SettingLine, WeakLine},
    },
    base::source::FileSpan,
    input::layout::is_source_code,
    kafka::{DeliveryGuarantee, KeyId, key},
};

/// The effect of a change on one guarantee of one client.
#[derive(Clone, Copy, strum::AsRefStr)]
pub(super) enum CellVerdict<'a> {
    /// A start-up error already fails the run.
    FailsToStart,
    /// Only an inferred client lost its line, and no observed client shows an effect.
    InferredLineRemoved,
    /// This answer was yes and is now no.
    Lost(&'a ListedGuarantee),
    /// The change gives the client this weak value, or moves it out of development.
    WeakValue(&'a ListedGuarantee),
    /// The change adds a weak override, annotation or key of a framework.
    WeakLine(&'a WeakLine),
    /// The line that gave the guarantee is gone, or its value is now unknown.
    LineRemoved,
    /// A Flink sink or a Streams application no longer asks for exactly-once.
    GaveUp(ExactlyOnceEnd<'a>),
    /// The client's chart or overlay no longer renders.
    RenderFails,
    /// The client is new or did not start, so it had nothing to lose.
    DidNotRun,
    /// The guarantee still holds as written.
    OutsideSource,
    /// An answer got worse, but no line is to blame.
    Doubt,
    NoLoss,
}

/// One guarantee of a changed client. A client that is new or not read has no cell.
pub(super) struct CellChange<'a> {
    pub(super) client: &'a ChangedClient,
    pub(super) guarantee: DeliveryGuarantee,
    pub(super) old: Option<&'a ListedGuarantee>,
    pub(super) now: Option<&'a ListedGuarantee>,
    pub(super) lines: &'a ChangedLines<'a>,
    /// Set if the guarantee is `transactional` or `read-committed`, and the change ends exactly-once.
    pub(super) end: Option<ExactlyOnceEnd<'a>>,
}

/// One kind of answer, in the base revision and in the current one. `None` is unknown.
#[derive(Clone, Copy)]
pub(super) struct AnswerChange {
    pub(super) before: Option<bool>,
    pub(super) now: Option<bool>,
}

impl AnswerChange {
    pub(super) fn was_yes(self) -> bool {
        self.before == Some(true)
    }

    fn goes_from_yes_to(self, answer: Option<bool>) -> bool {
        self.was_yes() && self.now == answer
    }

    /// Whether a yes became unknown or no, or an unknown answer became no.
    pub(super) const fn is_worse(self) -> bool {
        matches!((self.before, self.now), (Some(true), None | Some(false)) | (None, Some(false)))
    }
}

impl<'a> CellChange<'a> {
    /// Returns the first verdict that applies.
    pub(super) fn verdict(&self, has_startup_error: bool) -> CellVerdict<'a> {
        let now = &self.client.now;
        if has_startup_error {
            return CellVerdict::FailsToStart;
        }
        if self.client.kept_by_peers.contains(&self.guarantee) && self.deleted_line().is_some() {
            return CellVerdict::InferredLineRemoved;
        }

        // These verdicts have a cause to show.
        if let Some(cell) = self.lost_answer() {
            // The cell's reason is the missing transactional id, which users of these frameworks never write.
            return self.end.map_or(CellVerdict::Lost(cell), CellVerdict::GaveUp);
        }
        if let Some(cell) = self.added_weak_value() {
            return CellVerdict::WeakValue(cell);
        }
        if let Some(line) = self.added_weak_line() {
            return CellVerdict::WeakLine(line);
        }

        let became_unknown = self.own_answers().goes_from_yes_to(None);
        if became_unknown && now.identity.rendered.as_ref().is_some_and(|render| render.has_failed) {
            return CellVerdict::RenderFails;
        }
        if became_unknown && self.removed_line().is_some() {
            return CellVerdict::LineRemoved;
        }
        if self.guarantee == DeliveryGuarantee::Transactional
            && let Some(end) = self.end
        {
            return CellVerdict::GaveUp(end);
        }

        // No line is to blame from here on.
        if self.old.is_none() || self.failed_before() {
            return CellVerdict::DidNotRun;
        }
        if self.proved_answers().is_worse() && self.written_answers().now == Some(true) {
            return CellVerdict::OutsideSource;
        }
        if [self.proved_answers(), self.written_answers(), self.own_answers()]
            .into_iter()
            .any(AnswerChange::is_worse)
        {
            return CellVerdict::Doubt;
        }
        CellVerdict::NoLoss
    }

    fn proved_answers(&self) -> AnswerChange {
        self.answers(|cell| cell)
    }

    /// Returns the answers if the sources outside the repository set nothing.
    pub(super) fn written_answers(&self) -> AnswerChange {
        self.answers(ListedGuarantee::as_written)
    }

    /// Returns the written answers without overrides. An override makes an answer unknown, and so could hide a loss.
    pub(super) fn own_answers(&self) -> AnswerChange {
        self.answers(ListedGuarantee::without_overrides)
    }

    fn answers(&self, kind: fn(&ListedGuarantee) -> &ListedGuarantee) -> AnswerChange {
        let answer = |cell: Option<&ListedGuarantee>| kind(cell?).answer.holds;
        AnswerChange { before: answer(self.old), now: answer(self.now) }
    }

    /// Returns the file and the key of each old and current line that may decide the guarantee.
    pub(super) fn places(&self) -> impl Iterator<Item = (&'a str, &'static str)> {
        let keys = self.guarantee.keys().iter().map(|key| key.name()).chain([STREAMS_SWITCH]);
        let ChangedClient { before, now, .. } = self.client;
        let sides = [&before.lines, &now.lines];
        let old_path = before.original_path();
        keys.flat_map(move |key| {
            let settings =
                sides.into_iter().flat_map(|lines| &lines.settings).filter(move |line| line.key == key);
            let weak = now.lines.weak.iter().map(|line| &line.at);
            let files = settings.flat_map(SettingLine::places).chain(weak).map(|at| at.source.name());
            // A line of a renamed or split file is missing from the file that took its place.
            files.flat_map(move |name| [(name, key), (if name == old_path { &*now.path } else { name }, key)])
        })
    }

    /// Whether a deciding line was removed or got an unknown value, or the client may no longer run.
    pub(super) fn is_doubt_worth_showing(&self) -> bool {
        let now = &self.client.now;
        let mut deciding = self.guarantee.keys().iter().filter_map(|key| now.lines.setting(key.name()));
        let is_overridden = self.written_answers().now != self.own_answers().now;
        self.removed_line().or_else(|| self.deleted_line()).is_some()
            || deciding.any(|line| !line.is_known && line.places().any(|at| self.lines.is_new(at)))
            || is_overridden
            || now.lines.may_not_be_created
            || !now.failing_on.is_empty()
    }

    fn failed_before(&self) -> bool {
        self.old.is_some() && self.client.before.never_starts()
    }

    pub(super) fn lost_answer(&self) -> Option<&'a ListedGuarantee> {
        let ChangedClient { before, now, .. } = self.client;
        let [old, cell] = [self.old?, self.now?].map(ListedGuarantee::without_overrides);
        // The default of a guessed release proves nothing, so learning the real release loses nothing.
        let was_guess = before.is_release_assumed
            && before.releases != now.releases
            && old.location.is_none()
            && cell.location.is_none();
        (self.own_answers().goes_from_yes_to(Some(false)) && !was_guess).then_some(cell)
    }

    fn added_weak_value(&self) -> Option<&'a ListedGuarantee> {
        let weak = self.client.other_weak_value(self.guarantee)?;
        // Disabling idempotence repairs a client that failed to start because its `acks` rules it out.
        let has_weak_acks =
            self.client.now.has_guarantee_as_written(DeliveryGuarantee::AcksAll) == Some(false);
        if self.failed_before() && has_weak_acks && weak.answer.key.java_or_self() == key::ENABLE_IDEMPOTENCE
        {
            return None;
        }

        let mut places = self.current_line(weak)?.places();
        let is_written = |at: &FileSpan| self.lines.is_new(at) && !self.has_only_moved(at);
        // A client that had the guarantee cannot have had the value, however old its line is.
        let is_added = self.own_answers().was_yes()
            || places.any(|at| is_written(at) || self.lines.has_left_development(at));
        is_added.then_some(weak)
    }

    /// Whether a source file had a weak value before, where the analysis did not see it reach any client. In a settings
    /// file, a line that moves may enter another profile or container.
    fn has_only_moved(&self, at: &FileSpan) -> bool {
        let name = at.source.name();
        let had_untraced = |base: &OldFiles<'_>| {
            let before = base.source(name).and_then(|old| earlier_places(at, &old));
            before.is_some_and(|places| !places.iter().any(|place| base.reached_client(place)))
        };
        self.old.is_some() && is_source_code(name) && self.lines.bases.iter().any(had_untraced)
    }

    fn added_weak_line(&self) -> Option<&'a WeakLine> {
        let mut added = self.client.further_weak_lines(self.guarantee);
        added.retain(|line| !self.lines.base().splits.may_be_weaker(line.at.source.name()));

        // An override's value may be on another line. An old override starts to count once the client reads its name.
        let counts = |line: &WeakLine| {
            (self.lines.is_edited(&line.at.source) && !self.is_old_value_in_upgrade(&line.at))
                || self.lines.has_left_development(&line.at)
                || self.own_answers().was_yes()
        };
        let reached = || added.iter().find(|line| line.is_override && counts(line));
        added.iter().find(|line| self.lines.is_new(&line.at)).or_else(reached).copied()
    }

    /// Whether the change replaces the release, and the file already had a weak value as often as now.
    fn is_old_value_in_upgrade(&self, at: &FileSpan) -> bool {
        let had_value = |base: &OldFiles<'_>| {
            base.source(at.source.name()).is_some_and(|old| earlier_places(at, &old).is_some())
        };
        self.client.has_other_release() && self.lines.bases.iter().any(had_value)
    }

    /// Returns the old line that gave the guarantee, if the change deleted it or made its value unknown.
    pub(super) fn removed_line(&self) -> Option<&'a SettingLine> {
        let deciding = self.old?.without_overrides().answer.key.java_or_self();

        // A key can imply another guarantee, as a transactional id implies idempotence. No other key implies transactions.
        let is_transactional = self.guarantee == DeliveryGuarantee::Transactional;
        let implying: &[KeyId] =
            if is_transactional { &[] } else { &[key::ACKS, key::ENABLE_IDEMPOTENCE, key::TRANSACTIONAL_ID] };
        let keys = [&deciding].into_iter().chain(implying).map(|key| key.name()).chain([STREAMS_SWITCH]);

        keys.filter_map(|key| self.client.before.lines.setting(key)).find(|old| {
            let was_known = old.is_known || is_transactional;
            self.client.now.lines.setting(old.key).is_none_or(|line| was_known && !line.is_known)
                && old.places().any(|at| self.lines.is_gone(at))
        })
    }

    /// Returns the old line that gave the guarantee, if the change deleted it and wrote no value that decides instead.
    pub(super) fn deleted_line(&self) -> Option<&'a SettingLine> {
        let is_written = |line: &SettingLine| line.places().any(|at| self.lines.is_new(at));
        let current = self.now.and_then(|cell| self.current_line(cell.without_overrides()));
        let answers = self.own_answers();
        if !answers.was_yes() || !answers.is_worse() || current.is_some_and(is_written) {
            return None;
        }

        // The key may still be set, by an old line that the deleted one overrode.
        let overriding = || self.client.before.lines.setting(current?.key);
        let old = self.removed_line().or_else(overriding).filter(|old| self.lines.is_gone(&old.at))?;
        self.client.now.lines.setting(old.key).is_none_or(|line| !is_written(line)).then_some(old)
    }

    /// Returns the line of the key that decides a cell. Of several such lines, the one at the cell's location comes first.
    pub(super) fn current_line(&self, cell: &ListedGuarantee) -> Option<&'a SettingLine> {
        let key = cell.answer.key.java_or_self().name();
        let with_key = self.client.now.lines.settings.iter().filter(|line| line.key == key);
        with_key.min_by_key(|line| cell.location.as_ref().is_none_or(|(_, span, _)| *span != line.at.span))
    }
}
