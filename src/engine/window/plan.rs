//! Plans the edits that give windows their advised timeouts. Every command takes its edits from here.
//!
//! A line gets a value only if that value suits every window that uses the line, including those that pass.

use std::{
    cell::{Cell, RefCell},
    collections::{HashMap, HashSet},
    rc::Rc,
};

use super::{
    edit::{Attempt, TimeoutWriter, TriedEdit},
    error::SizingError,
    obstacles::Obstacle,
    participant::{Participant, ParticipantKey, TimeoutSource},
    query::Query,
    reach::describe_clients,
    reload::{EditedFiles, Readers},
    risk::Risk,
    sizer::Sizer,
    trials::Trials,
    verdict::CheckedWindow,
};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{apply_edits, spans_conflict},
        txn_window::millis::Millis,
    },
    base::{sort::sorted_unique, source::Source, text::join_and},
    input::document::Change,
};

const NO_EDIT: &str = "no edit is known to take effect and to change nothing else; set it yourself";

/// The edits of a run, not yet written to disk.
#[derive(Default)]
pub(crate) struct EditPlan {
    pub(crate) files: EditedFiles,
    pub(crate) written: Vec<WrittenSetting>,
    /// The windows that get no edit because it is unsafe, by their index.
    pub(crate) withheld: HashMap<usize, Vec<Risk>>,
    /// A message for each other timeout that could not be written.
    pub(crate) refusals: Vec<String>,
    /// The edit that each window gets, by its index. One edit may serve several.
    edits: HashMap<usize, Rc<PlannedEdit>>,
    /// The windows whose advised timeout is already written once the other edits are made.
    settled: HashMap<usize, Millis>,
}

impl EditPlan {
    /// Returns the new timeout of a plan for one window.
    pub(crate) fn first_timeout(&self) -> Option<Millis> {
        self.written.first().map(|setting| setting.timeout)
    }

    /// Returns the timeout that the window at an index gets. It differs from the advised one if another window shares its line.
    #[cfg(feature = "system")]
    pub(crate) fn timeout_of(&self, index: usize) -> Option<Millis> {
        let Some(planned) = self.edits.get(&index) else { return self.settled.get(&index).copied() };
        let edit = &planned.edit;
        self.files.contains_key(edit.source.name()).then_some(edit.timeout)
    }

    /// Applies an edit. Those that were applied since it was tried must come later in the file.
    fn write(&mut self, window: &CheckedWindow<'_>, planned: &PlannedEdit) {
        let TriedEdit { ref source, ref change, timeout, .. } = planned.edit;
        let file = source.name().to_owned();

        self.renumber_later_lines(source, change);
        self.written.push(WrittenSetting {
            file: file.clone(),
            line: line_of_timeout(&planned.edit),
            timeout,
            assignment: assignment(window, timeout),
            risks: planned.risks.clone(),
        });

        let [_, text] = self.files.entry(file).or_insert_with(|| [source.clone(), source.clone()]);
        let bytes = apply_edits(text, &[Edit::of(FileId(0), (source.clone(), change.clone()))]);
        *text = Source::new(source.name(), bytes.expect("the edit was tried on the same bytes"));
    }

    /// Corrects the line numbers of the written settings that `change` moves.
    fn renumber_later_lines(&mut self, source: &Source, change: &Change) {
        let start = change.span.start;
        let added = count_line_breaks(&change.text);
        let removed = count_line_breaks(&source.text(change.span));

        // An edit that appends to a line, as at the end of a file without a final line break, does not move that line.
        let starts_line = source.whole_line(start).start == start;
        let first_moved = source.line_at(start) + usize::from(!starts_line);
        for setting in &mut self.written {
            if setting.file == source.name() && setting.line >= first_moved {
                setting.line = setting.line + added - removed;
            }
        }
    }

    /// Withdraws the edits of one file.
    pub(crate) fn refuse_file(&mut self, name: &str, reason: &str) {
        self.files.remove(name);
        let withdrawn = self.written.extract_if(.., |setting| setting.file == name);
        for WrittenSetting { line, assignment, .. } in withdrawn {
            self.refusals.push(format!("{name}:{line}: {assignment} was not written: {reason}"));
        }
    }
}

/// Returns the line on which an edit puts its timeout.
///
/// A [`Change`] does not say where its value is. That may be below its first line, because the text can start with a line
/// break, or with the `name:` line of a container's variable. The search for the digits works because every syntax writes
/// them unescaped, and because the edit adds no comment and no other value before them.
fn line_of_timeout(edit: &TriedEdit) -> usize {
    let digits = edit.timeout.get().to_string();
    let before_timeout = edit.change.text.split(&digits).next().unwrap_or_default();

    edit.source.line_at(edit.change.span.start) + count_line_breaks(before_timeout)
}

fn count_line_breaks(text: &str) -> usize {
    text.matches('\n').count()
}

/// A setting that an edit wrote.
pub(crate) struct WrittenSetting {
    pub(crate) file: String,
    /// The line in the new text.
    pub(crate) line: usize,
    pub(crate) timeout: Millis,
    pub(crate) assignment: String,
    /// The reasons why the edit is unsafe.
    pub(crate) risks: Vec<Risk>,
}

/// The edit for one window.
pub(super) struct PlannedEdit {
    pub(super) edit: TriedEdit,
    pub(super) risks: Vec<Risk>,
    /// Whether another place is better, because this one changes a client that needs no edit.
    is_last_resort: bool,
}

impl PlannedEdit {
    /// Whether this edit has to be tried again on top of an `earlier` one, because they share a place or a client.
    /// A needless second try only costs time.
    fn interferes_with(&self, earlier: &Self) -> bool {
        let is_same_file = self.edit.source.name() == earlier.edit.source.name();
        let shares_place = is_same_file && spans_conflict(self.edit.change.span, earlier.edit.change.span);

        shares_place || self.edit.reach.overlaps(&earlier.edit.reach)
    }
}

/// The outcome of the search for a window's edit.
pub(super) enum FoundEdit {
    Planned(Rc<PlannedEdit>),
    /// The window has no new timeout, or its client already has that timeout.
    NotNeeded,
    Refused(EditRefusal),
}

/// The outcome of trying one place for a window's edit.
enum Placement {
    Usable(PlannedEdit),
    Refused(EditRefusal),
    /// The client would not get the timeout from this place, or the retry with another window's value failed.
    NoEffect,
}

/// The reason why a window gets no edit.
pub(super) enum EditRefusal {
    /// These pipelines use the line, and no advised value suits them all.
    Conflict(Vec<String>),
    /// The line also sets the timeout of these clients, which the user did not size.
    Shortens(String),
    Obstacle(Obstacle),
    Other(String),
}

impl EditRefusal {
    pub(super) fn reason(&self) -> String {
        match self {
            Self::Conflict(names) => {
                let noun = if names.len() == 1 { "pipeline" } else { "pipelines" };
                format!(
                    "no advised value suits every window that uses this line ({noun} {})",
                    join_and(names)
                )
            }
            Self::Shortens(names) => format!("the edit would also shorten the timeout of {names}"),
            Self::Obstacle(obstacle) => obstacle.reason().into(),
            Self::Other(reason) => reason.clone(),
        }
    }
}

/// A client, with the files that only this branch of its code loads, and the source of its timeout there.
type Branch = (ParticipantKey, Vec<String>, TimeoutSource);

fn branch_of(client: &Participant) -> Branch {
    (client.key(), client.conditional_files(), client.timeout_source())
}

/// The search for edits of one state of the files.
struct Round<'a> {
    /// The windows that need an edit.
    pending: Vec<&'a CheckedWindow<'a>>,
    trials: Trials<'a>,
    /// Their clients, if earlier rounds have moved the lines of files.
    reloaded: Option<Rc<Readers>>,
    /// The number of each window's possible edits that were tried together.
    tried_places: Cell<usize>,
}

impl<'a> Round<'a> {
    fn new(sizer: &'a Sizer<'a>, pending: Vec<&'a CheckedWindow<'a>>, edited: &EditedFiles) -> Self {
        Self { pending, trials: Trials::new(sizer, edited), reloaded: None, tried_places: Cell::new(0) }
    }
}

pub(crate) struct Planner<'a> {
    sizer: &'a Sizer<'a>,
    /// The windows that each client has to fit.
    windows: HashMap<ParticipantKey, Vec<&'a CheckedWindow<'a>>>,
    /// The clients whose timeout this run is asked to change.
    to_change: HashSet<ParticipantKey>,
    round: Round<'a>,
    plan: EditPlan,
    /// The safe or accepted edit that reaches each client. One line often serves many profiles or environments.
    served: RefCell<HashMap<Branch, Rc<PlannedEdit>>>,
}

impl<'a> Planner<'a> {
    /// `saved` has every other saved window of the files of the windows to fix.
    pub(crate) fn new(
        sizer: &'a Sizer<'a>,
        to_fix: &[&'a CheckedWindow<'a>],
        saved: &'a [CheckedWindow<'a>],
    ) -> Self {
        let mut windows = HashMap::<_, Vec<_>>::new();
        for window in to_fix.iter().copied().chain(saved) {
            for writer in window.newest().sized_writers() {
                windows.entry(writer.key()).or_default().push(window);
            }
        }

        let failing: Vec<_> =
            to_fix.iter().copied().filter(|window| window.new_timeout().is_some()).collect();
        let failing_writers = failing.iter().flat_map(|window| window.newest().sized_writers());
        let to_change = failing_writers.map(Participant::key).collect();

        Self {
            sizer,
            windows,
            to_change,
            round: Round::new(sizer, failing, &EditedFiles::new()),
            plan: EditPlan::default(),
            served: RefCell::default(),
        }
    }

    /// Returns the key that orders windows for their edits. Those without a new timeout come first, so no edit serves them.
    /// A base file comes before its profiles, which then need no line of their own.
    pub(super) fn edit_order(window: &CheckedWindow<'_>) -> (Option<Millis>, Option<usize>) {
        let files =
            window.newest().owner().map(|owner| sorted_unique(owner.sources().map(Source::name)).len());
        (window.new_timeout(), files)
    }

    /// Plans the edits of several windows.
    pub(crate) fn plan(
        mut self,
        to_fix: &'a [CheckedWindow<'a>],
        accepts_risk: bool,
    ) -> Result<EditPlan, SizingError> {
        let mut pending: Vec<_> = to_fix.iter().enumerate().collect();
        pending.sort_by_cached_key(|(_, window)| Self::edit_order(window));

        // An edit may serve a window that got none, or take another client off its line, so those are tried again.
        loop {
            self.plan.refusals.clear();
            self.plan.withheld.clear();

            let mut accepted = Vec::new();
            let mut left = Vec::new();
            for (index, window) in pending {
                if !self.add_to_round(index, window, accepts_risk, &mut accepted)? {
                    left.push((index, window));
                }
            }

            // Stopping when none is left saves a reload.
            let is_done = left.is_empty() || accepted.is_empty();

            // From the end of a file to its start, so that no edit moves the span of the next.
            accepted.sort_by_key(|(_, planned)| std::cmp::Reverse(planned.edit.change.span));
            for (window, planned) in &accepted {
                self.plan.write(window, planned);
            }

            if is_done {
                self.plan.written.sort_by_key(|setting| setting.line);
                return Ok(self.plan);
            }

            pending = left;
            self.start_round(pending.iter().map(|(_, window)| *window).collect())?;
        }
    }

    fn start_round(&mut self, pending: Vec<&'a CheckedWindow<'a>>) -> Result<(), SizingError> {
        let owners: Vec<_> = pending.iter().filter_map(|window| window.newest().owner()).collect();

        self.round = Round::new(self.sizer, pending, &self.plan.files);
        self.round.reloaded = Some(self.round.trials.reloader.readers(&owners, &[])?);
        Ok(())
    }

    /// Adds a window's edit to the `accepted` ones of this round. Returns whether the window then needs no other.
    fn add_to_round(
        &mut self,
        index: usize,
        window: &'a CheckedWindow<'a>,
        accepts_risk: bool,
        accepted: &mut Vec<(&'a CheckedWindow<'a>, Rc<PlannedEdit>)>,
    ) -> Result<bool, SizingError> {
        if let Some(planned) = self.serving_edit(window) {
            self.plan.edits.insert(index, planned);
            return Ok(true);
        }

        let outcome = self.edit_for(window)?;
        let risks = risks_of(window, &outcome);
        if !accepts_risk && !risks.is_empty() {
            self.plan.withheld.insert(index, risks);
            return Ok(false);
        }

        match outcome {
            FoundEdit::Planned(planned) => {
                if accepted.iter().any(|(_, earlier)| planned.interferes_with(earlier)) {
                    return Ok(false);
                }
                self.record_served_clients(&planned);
                self.plan.edits.insert(index, Rc::clone(&planned));
                accepted.push((window, planned));
                Ok(true)
            }
            FoundEdit::NotNeeded => {
                self.plan.settled.extend(window.new_timeout().map(|timeout| (index, timeout)));
                Ok(true)
            }
            FoundEdit::Refused(refusal) => {
                self.plan.refusals.push(describe_refusal(window, &refusal));
                Ok(false)
            }
        }
    }

    fn record_served_clients(&self, planned: &Rc<PlannedEdit>) {
        let reached = planned.edit.reach.changed.iter();
        self.served
            .borrow_mut()
            .extend(reached.map(|client| (branch_of(&client.before), Rc::clone(planned))));
    }

    /// Returns the edit of an earlier window that also makes this one fit.
    fn serving_edit(&self, window: &CheckedWindow<'_>) -> Option<Rc<PlannedEdit>> {
        let planned = self.served.borrow().get(&branch_of(window.newest().owner()?)).cloned()?;
        // An edit that was tried again with another value may reach clients whose windows did not choose that value.
        window.accepts(planned.edit.timeout).then_some(planned)
    }

    /// Returns a window's edit of the unchanged files, for `check` to offer as a fix.
    pub(super) fn fix_for(&self, window: &CheckedWindow<'_>) -> Result<FoundEdit, SizingError> {
        if let Some(planned) = self.serving_edit(window) {
            return Ok(FoundEdit::Planned(planned));
        }

        let outcome = self.edit_for(window)?;
        if let FoundEdit::Planned(planned) = &outcome
            && planned.risks.is_empty()
        {
            self.record_served_clients(planned);
        }
        Ok(outcome)
    }

    /// Finds a window's edit, unless it needs none or an obstacle rules out every place.
    fn edit_for(&self, window: &CheckedWindow<'_>) -> Result<FoundEdit, SizingError> {
        let Some((query, solution)) = window.deciding() else { return Ok(FoundEdit::NotNeeded) };
        let Some(advised) = window.new_timeout() else { return Ok(FoundEdit::NotNeeded) };

        let Some(owner) = query.owner() else {
            let reason = "there is no client file to write the timeout to";
            return Ok(FoundEdit::Refused(EditRefusal::Other(reason.into())));
        };
        if let Some(obstacle) = Obstacle::of(query, solution, self.sizer) {
            return Ok(FoundEdit::Refused(EditRefusal::Obstacle(obstacle)));
        }

        let writer = self.writer_for(owner, query);
        // An earlier round may have written the value. A default does not count, because the driver may have another.
        let release = query.request.client;
        if writer.owner.timeout_entry(release).is_some() && writer.owner.timeout(release) == Some(advised) {
            return Ok(FoundEdit::NotNeeded);
        }

        self.choose_place(&writer, query, advised)
    }

    /// Returns the edit at the first usable place, but a last resort only if there is no other. If no place is usable,
    /// returns the last refusal.
    fn choose_place(
        &self,
        writer: &TimeoutWriter<'_>,
        query: &Query,
        advised: Millis,
    ) -> Result<FoundEdit, SizingError> {
        let mut last_resort = None;
        let mut last_refusal = EditRefusal::Other(NO_EDIT.into());
        for place in 0..writer.possible_edits(advised).len() {
            self.try_pending_together(place)?;
            match self.edit_at(writer, query, place, advised)? {
                Placement::Usable(edit) if edit.is_last_resort => last_resort = last_resort.or(Some(edit)),
                Placement::Usable(edit) => return Ok(FoundEdit::Planned(Rc::new(edit))),
                Placement::Refused(refusal) => last_refusal = refusal,
                Placement::NoEffect => {}
            }
        }

        Ok(match last_resort {
            Some(edit) => FoundEdit::Planned(Rc::new(edit)),
            None => FoundEdit::Refused(last_refusal),
        })
    }

    /// Returns the writer for a client as it is after the earlier rounds.
    fn writer_for(&self, owner: &Participant, query: &Query) -> TimeoutWriter<'_> {
        let mut current = owner.clone();
        if let Some(branches) = self.round.reloaded.as_ref().and_then(|readers| readers.get(&owner.key())) {
            let same = branches.iter().find(|branch| branch_of(branch) == branch_of(owner));
            current.configured = same.unwrap_or(&branches[0]).configured.clone();
        }
        TimeoutWriter::new(self.sizer, &self.round.trials, current, query.request.client)
    }

    /// Tries the possible edit at index `place` of every pending window, when the first of them needs it.
    fn try_pending_together(&self, place: usize) -> Result<(), SizingError> {
        // This only saves time: a second trial would find the same.
        if place < self.round.tried_places.get() {
            return Ok(());
        }
        self.round.tried_places.set(place + 1);

        let mut owners = Vec::new();
        let mut edits = Vec::new();
        for window in &self.round.pending {
            let Some((query, _)) = window.deciding() else { continue };
            let Some(advised) = window.new_timeout() else { continue };
            let Some(owner) = query.owner() else { continue };

            owners.push(owner);
            edits.extend(self.writer_for(owner, query).possible_edits(advised).into_iter().nth(place));
        }
        self.round.trials.try_together(&owners, edits)
    }

    /// Tries one of the writer's possible edits with the longest advised value that suits all users of its line.
    fn edit_at(
        &self,
        writer: &TimeoutWriter<'_>,
        query: &Query,
        place: usize,
        advised: Millis,
    ) -> Result<Placement, SizingError> {
        let mut edit = match writer.try_edit(place, advised)? {
            Attempt::Works(edit) => edit,
            Attempt::Harmful(reason) => return Ok(Placement::Refused(EditRefusal::Other(reason))),
            Attempt::NoEffect => return Ok(Placement::NoEffect),
        };

        // Only the trial shows which windows use the line, so the value is chosen after it. The owner counts even if the
        // value equals its client's default, because its driver may have another.
        let changed = edit.reach.changed.iter().map(|client| &client.before);
        let users: Vec<_> =
            changed.chain(query.owner()).flat_map(|client| self.windows_of(client)).copied().collect();
        let values = sorted_unique(users.iter().filter_map(|user| user.new_timeout()).chain([advised]));
        let Some(timeout) = values.into_iter().rfind(|value| users.iter().all(|user| user.accepts(*value)))
        else {
            let names = users.iter().filter_map(|user| Some(user.newest().pipeline.as_ref()?.name.clone()));
            return Ok(Placement::Refused(EditRefusal::Conflict(sorted_unique(names))));
        };
        if timeout != advised {
            let Attempt::Works(retried) = writer.try_edit(place, timeout)? else {
                return Ok(Placement::NoEffect);
            };
            edit = retried;
        }

        Ok(self.weigh_side_effects(edit, &users, writer, query))
    }

    /// Refuses an edit that would shorten the timeout of a client that the user did not size. Otherwise adds its risks.
    /// `users` are the windows that use the edit's line.
    fn weigh_side_effects(
        &self,
        edit: TriedEdit,
        users: &[&CheckedWindow<'_>],
        writer: &TimeoutWriter<'_>,
        query: &Query,
    ) -> Placement {
        let timeout = edit.timeout;
        let mut risks = sorted_unique(users.iter().flat_map(|user| Risk::of(user, timeout)));
        let is_covered = |client: &Participant| self.is_covered(client, query);
        let is_lowered = |client: &Participant| client.timeout(query.request.client) > Some(timeout);

        // A writer that the window covers may be a Flink sink, although the window is not one of Flink.
        let without_window = edit.reach.other_clients(|client| !self.windows_of(client).is_empty());
        if without_window.iter().any(|client| client.before.is_flink() && is_lowered(&client.before)) {
            risks = sorted_unique(risks.into_iter().chain([Risk::FlinkLosesRecords]));
        }

        let others: Vec<_> =
            without_window.into_iter().filter(|client| !is_covered(&client.before)).collect();
        let shortened: Vec<_> = others.iter().copied().filter(|client| is_lowered(&client.before)).collect();
        if !shortened.is_empty() {
            return Placement::Refused(EditRefusal::Shortens(describe_clients(&shortened)));
        }

        if !others.is_empty() {
            risks.push(Risk::ChangesOtherClients(describe_clients(&others)));
        } else if edit.reach.misses_connectors(query) {
            risks.push(Risk::ChangesOtherClients("every other connector of this worker".into()));
        }

        let reached = edit.reach.changed.iter().map(|client| &client.before);
        let referrers = reached.filter(|client| self.is_only_referrer(client));
        risks.extend(
            sorted_unique(referrers.map(Participant::describe)).into_iter().map(Risk::ChangesReferrer),
        );

        // A line in code changes no other client, not even one whose saved window would accept the value.
        let is_to_change =
            |client: &Participant| self.to_change.contains(&client.key()) || is_covered(client);
        let is_code_better =
            || writer.adds_to_loaded_file(&edit) && !edit.reach.other_clients(is_to_change).is_empty();
        let is_last_resort = !others.is_empty() || is_code_better();
        Placement::Usable(PlannedEdit { edit, risks, is_last_resort })
    }

    /// Whether a client counts as sized with the writer of `query`. An `id` that `--save` has just written counts too.
    fn is_covered(&self, client: &Participant, query: &Query) -> bool {
        let windows = query.writer().map_or(&[][..], |writer| self.windows_of(writer));
        windows.iter().all(|window| window.newest().covers(client))
    }

    /// Whether a client has windows, but each covers it only through a reference to another class.
    fn is_only_referrer(&self, client: &Participant) -> bool {
        let windows = self.windows_of(client);
        !windows.is_empty() && windows.iter().all(|window| window.newest().is_referrer)
    }

    fn windows_of(&self, client: &Participant) -> &[&'a CheckedWindow<'a>] {
        self.windows.get(&client.key()).map_or(&[], Vec::as_slice)
    }
}

/// Returns the risks of a window's edit. Without an edit, they are those of following the advice by hand.
pub(super) fn risks_of(window: &CheckedWindow<'_>, outcome: &FoundEdit) -> Vec<Risk> {
    match outcome {
        FoundEdit::Planned(edit) => edit.risks.clone(),
        // `--unsafe-fixes` would not make these edits either.
        FoundEdit::Refused(EditRefusal::Conflict(_) | EditRefusal::Obstacle(_)) => Vec::new(),
        FoundEdit::NotNeeded | FoundEdit::Refused(EditRefusal::Shortens(_) | EditRefusal::Other(_)) => {
            window.new_timeout().map_or_default(|timeout| Risk::of(window, timeout))
        }
    }
}

fn assignment(window: &CheckedWindow<'_>, timeout: Millis) -> String {
    let key = window.deciding().map(|(_, solution)| solution.answer().timeout_key);
    timeout.format_assignment(key.unwrap_or_default())
}

fn describe_refusal(window: &CheckedWindow<'_>, refusal: &EditRefusal) -> String {
    let query = window.newest();
    let Some(owner) = query.owner() else { return refusal.reason() };
    let Some(timeout) = window.new_timeout() else { return refusal.reason() };

    let release = query.request.client;
    let place = match owner.timeout_entry(release) {
        Some(entry) => format!("{}:{}", entry.source().name(), entry.line),
        None => owner.configured.source().name().into(),
    };
    // A client that cannot read its file has no key for the timeout.
    let setting = match owner.new_timeout_key(release) {
        Some(key) => timeout.format_assignment(&owner.configured.name_of(&key)),
        None => assignment(window, timeout),
    };
    format!("{place}: {setting} was not written: {}", refusal.reason())
}
