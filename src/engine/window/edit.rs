//! Finds the edits that set one client's transaction timeout, with a key and at a place that take effect.
//!
//! Each edit is tried in memory. It counts only if the reloaded client has the new value.

use std::rc::Rc;

use super::{
    code_edits::{indentation, insert_builder_call, insert_similar_line, replace_arithmetic},
    error::SizingError,
    participant::{Participant, sets_timeout_in_code},
    reach::{EditReach, Reloader},
    reload::apply,
    sizer::Sizer,
    transactional::TransactionUse,
    trials::{PossibleEdit, Trials},
};
use crate::{
    analysis::{fix::SideEffect, txn_window::millis::Millis},
    base::{source::Source, version::Version},
    input::{
        document::{Change, NewEntry},
        reader,
    },
    kafka::{Value, key},
};

const REFERENCED: &str = "another setting refers to its value and would change too";
const SEVERAL: &str = "several clients share this configuration";

/// An edit that gives its client the new timeout.
pub(super) struct TriedEdit {
    pub(super) source: Source,
    pub(super) change: Change,
    pub(super) timeout: Millis,
    pub(super) reach: Rc<EditReach>,
}

/// The outcome of trying an edit in memory.
pub(super) enum Attempt {
    Works(TriedEdit),
    /// Has the reason why the edit must not be made.
    Harmful(String),
    /// The edit cannot be made, or the client would not get the timeout from it.
    NoEffect,
}

pub(super) struct TimeoutWriter<'a> {
    sizer: &'a Sizer<'a>,
    trials: &'a Trials<'a>,
    /// The client that sets the timeout, as it is after the earlier edits.
    pub(super) owner: Participant,
    release: Version,
}

impl<'a> TimeoutWriter<'a> {
    pub(super) const fn new(
        sizer: &'a Sizer<'a>,
        trials: &'a Trials<'a>,
        owner: Participant,
        release: Version,
    ) -> Self {
        Self { sizer, trials, owner, release }
    }

    /// Whether the client's timeout would be a new line in a file that its code loads.
    pub(super) fn adds_to_loaded_file(&self, edit: &TriedEdit) -> bool {
        self.owner.timeout_entry(self.release).is_none()
            && self.owner.file_for_new_lines.as_ref().is_some_and(|file| file.name() == edit.source.name())
    }

    /// Tries the [possible edit](Self::possible_edits) at index `place`.
    pub(super) fn try_edit(&self, place: usize, timeout: Millis) -> Result<Attempt, SizingError> {
        let Some(edit) = self.possible_edits(timeout).into_iter().nth(place) else {
            return Ok(Attempt::NoEffect);
        };
        let PossibleEdit { source, change, .. } = edit.clone();

        // These checks come first, because they need no reload.
        if let Some(reason) = self.sizer.why_optional(&source, &self.owner) {
            return Ok(Attempt::Harmful(reason));
        }
        let changed = match apply(&source, change.clone()) {
            Some(Ok(changed)) => changed,
            Some(Err(SideEffect::Reference(_))) => return Ok(Attempt::Harmful(REFERENCED.into())),
            _ => return Ok(Attempt::NoEffect),
        };
        let end = change.span.start + change.text.len();
        if let Some(others) = Reloader::unloaded_readers(&self.owner, self.sizer, &changed, end) {
            return Ok(Attempt::Harmful(format!("the edit would also change {others}")));
        }

        let reach = self.trials.reach(&self.owner, &edit, &changed)?;
        let source_of_timeout = self.owner.timeout_source();
        let (branches, others): (Vec<_>, Vec<_>) = self
            .transactional_branches(&reach)
            .into_iter()
            .partition(|(old, _)| old.timeout_source() == source_of_timeout);

        // A branch with a timeout from elsewhere has a window of its own. A new line must not undo what its code sets.
        let is_unchanged = |(old, new): &(&Participant, Option<&Participant>)| {
            new.is_some_and(|new| new.timeout(self.release) == old.timeout(self.release))
        };
        if !others.iter().all(is_unchanged) {
            return Ok(Attempt::NoEffect);
        }

        // The branches and containers of one client have the same id, and one edit has to reach them all.
        let Some((first, _)) = branches.first() else { return Ok(Attempt::Harmful(SEVERAL.into())) };
        if branches.iter().any(|(old, _)| old.stable_id() != first.stable_id()) {
            return Ok(Attempt::Harmful(SEVERAL.into()));
        }
        for (old, new) in branches {
            let Some(new) = new.filter(|new| self.has_timeout(new, timeout)) else {
                return Ok(Attempt::NoEffect);
            };
            if self.changes_another_setting(old, new) {
                return Ok(Attempt::Harmful(REFERENCED.into()));
            }
        }
        Ok(Attempt::Works(TriedEdit { source, change, timeout, reach }))
    }

    /// Returns the owner's branches that need a timeout, each before and after the edit.
    fn transactional_branches<'r>(
        &self,
        reach: &'r EditReach,
    ) -> Vec<(&'r Participant, Option<&'r Participant>)> {
        let mut branches = reach.branches_of(&self.owner);

        // A branch that does not ask for transactions needs no timeout.
        let writes = |old| TransactionUse::of_settings(old, Some(self.release)) == TransactionUse::Configured;
        if branches.iter().any(|(old, _)| writes(old)) {
            branches.retain(|(old, _)| writes(old));
        }

        // A branch with a timeout from a conditional file has a window of its own, which names that file.
        branches.retain(|(old, _)| {
            old.timeout_entry(self.release).is_none_or(|entry| !old.loads_under_condition(entry.source()))
        });
        branches
    }

    /// Whether an edit changed a setting other than the timeout, such as one that refers to it through a
    /// placeholder.
    fn changes_another_setting(&self, before: &Participant, after: &Participant) -> bool {
        let timeout = before.timeout_entry(self.release).map(|entry| entry.key);
        let mut others =
            before.configured.entries().map(|entry| entry.key).filter(|key| Some(*key) != timeout);
        others.any(|key| {
            let [old, new] =
                [before, after].map(|client| client.configured.last(key).map(|entry| entry.marked_value()));
            old != new
        })
    }

    /// Whether a client's effective timeout is known to equal `timeout`.
    fn has_timeout(&self, client: &Participant, timeout: Millis) -> bool {
        let effective = client.resolve(self.release, |_, client| {
            client.effective.certain_value(key::TRANSACTION_TIMEOUT_MS).and_then(Value::as_number)
        });
        effective.flatten() == Some(timeout.get())
    }

    /// Returns the candidate edits that set the timeout, least intrusive first.
    pub(super) fn possible_edits(&self, timeout: Millis) -> Vec<PossibleEdit> {
        let owner = &self.owner;
        let client = &owner.configured;
        let value = timeout.get().to_string();
        let Some(key) = owner.new_timeout_key(self.release) else { return Vec::new() };

        // A declared client overrides a line of another file.
        let entry = owner
            .timeout_entry_to_edit(self.release)
            .filter(|entry| client.declared().is_none() || entry.source().name() == client.source().name());

        let new_value = |(source, change)| PossibleEdit { source, change, is_new_line: false };
        let new_line = |(source, change)| PossibleEdit { source, change, is_new_line: true };

        let replaced = entry.and_then(|entry| entry.with_value(&value));
        let mut edits = Vec::from_iter(replaced.map(new_value));

        let is_new_key = entry.is_none_or(|entry| entry.raw_key() != client.name_of(&key));
        if is_new_key {
            let added = client.with_entry(None, NewEntry::new(&key, &value));
            edits.extend(added.map(new_line));
        }

        edits.extend(entry.and_then(|entry| replace_arithmetic(entry, &value)).map(new_value));
        if entry.is_none() && reader::is_source_code(client.source().file_name()) {
            edits.extend(self.new_lines_for_code(&key, &value).into_iter().map(new_line));
        } else if sets_timeout_in_code(client) {
            // The code may only pass on the file's value, or supply a default for it.
            let in_file = owner.file_for_new_lines.as_ref().and_then(|file| set_in_file(file, &key, &value));
            edits.extend(in_file);
        }
        edits
    }

    /// Returns the ways to add a setting to a client in code: first in a file that it loads, and then in the code itself.
    fn new_lines_for_code(&self, key: &str, value: &str) -> Vec<(Source, Change)> {
        let owner = &self.owner;
        let client = &owner.configured;
        let mut lines = Vec::new();

        // A file that git ignores is refused, and so gives the reason if the code takes no line either.
        let ignored = owner.always_loaded_files().next_back().filter(|file| self.sizer.is_ignored(file));
        if let Some(file) = owner.file_for_new_lines.as_ref().or(ignored) {
            let added = reader::read(file.clone()).document().with_entry(None, NewEntry::new(key, value));
            lines.extend(added.map(|change| (file.clone(), change)));
        }

        lines.extend(insert_builder_call(client, key, value));

        // A line that is indented further than the transactional id may be under another condition.
        let anchor = client.last(key::TRANSACTIONAL_ID.name()).or_else(|| client.entries().next());
        let max_indentation = anchor.map(indentation);
        let models = client.entries().rev().filter(|entry| Some(indentation(*entry)) <= max_indentation);
        lines.extend(models.filter_map(|model| insert_similar_line(model, key, value)).take(3));
        lines
    }
}

/// Returns the edit that gives a key this value in a properties file.
fn set_in_file(file: &Source, key: &str, value: &str) -> Option<PossibleEdit> {
    let parsed = reader::read(file.clone());
    let entry = parsed.document().last(key);
    let change = match entry {
        Some(entry) => entry.with_value(value),
        None => parsed.document().with_entry(None, NewEntry::new(key, value)),
    };

    Some(PossibleEdit { source: file.clone(), change: change?, is_new_line: entry.is_none() })
}
