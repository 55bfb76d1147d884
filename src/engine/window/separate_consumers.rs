//! Finds the consumers that may only read a writer's output, and takes them out of its window.

use super::{offset_reset, participant::Participant, query::Query, values};
use crate::{
    base::{sort::group_by_key, version::Version},
    kafka::{Role, Value, key},
    txn_window::{driver::Driver, inputs::InputName, note::Note},
};

/// A consumer in a file that the writer does not read. Only the user knows whether the writer commits its offsets.
pub(crate) struct SeparateConsumer {
    pub(crate) file: String,
    pub(crate) commits_automatically: bool,
}

impl Query {
    /// Returns the separate consumers that the window takes figures from. `is_named` says whether the user named a file.
    pub(crate) fn separate_consumers(&self, is_named: impl Fn(&str) -> bool) -> Vec<SeparateConsumer> {
        if !matches!(self.request.driver, Some(Driver::Loop | Driver::Spring)) {
            return Vec::new();
        }

        let mut separate = Vec::new();
        for (file, consumers) in group_by_key(self.consumers().map(|consumer| (own_file(consumer), consumer)))
        {
            let is_certain = |consumer: &&Participant| {
                consumer.is_known_input()
                    || consumer.loaders.iter().any(Participant::is_known_input)
                    || is_named(&consumer.input.shown)
            };
            if self.reads(file) || is_named(file) || consumers.iter().any(is_certain) {
                continue;
            }

            let commits_automatically =
                consumers.iter().all(|consumer| commits_automatically(consumer, self.request.client));
            separate.push(SeparateConsumer { file: file.into(), commits_automatically });
        }
        separate
    }

    /// Marks the separate consumers, apart from those in the `named` files.
    pub(super) fn mark_consumers_found_by_place(&mut self, named: &[String]) {
        for consumer in self.separate_consumers(|file| named.iter().any(|name| name == file)) {
            self.set_found_by_place(&consumer.file, true);
        }
    }

    /// Records that the writer commits the offsets of a [`SeparateConsumer`].
    pub(crate) fn confirm_consumer(&mut self, file: &str) {
        self.set_found_by_place(file, false);
    }

    fn set_found_by_place(&mut self, file: &str, is_found_by_place: bool) {
        for client in self.participants.iter_mut().chain(&mut self.other_consumers) {
            if client.role == Role::Consumer && own_file(client) == file {
                client.is_found_by_place = is_found_by_place;
            }
        }
    }

    /// Removes a [`SeparateConsumer`] with its figures and its notes.
    pub(crate) fn drop_consumer(&mut self, file: &str) {
        let is_dropped = |client: &Participant| client.role == Role::Consumer && own_file(client) == file;
        if !self.consumers().any(is_dropped) {
            return;
        }

        // The old note is found by its contents, so it has to be built while the consumer is still there.
        let offset_note = offset_reset::warn_of_default(self);

        self.participants.retain(|client| !is_dropped(client));
        self.other_consumers.retain(|client| !is_dropped(client));
        let has_consumer = self.participants.iter().any(|client| client.role == Role::Consumer);
        if !has_consumer && !self.other_consumers.is_empty() {
            self.participants.push(self.other_consumers.remove(0));
        }
        let next = self.consumers().next().cloned();

        // Only a poll interval that the user gave outlasts the consumer.
        let input = InputName::MaxPollInterval;
        let request = &mut self.request;
        match request.sources.get(input).filter(|winner| winner.origin.is_override()).cloned() {
            Some(given) => request.sources.replace(input, given.value, given.origin),
            None => request.sources.withdraw(input),
        }
        self.supplied.retain(|(name, _)| *name != input);

        let is_in_file = |note: &Note| note.place.as_ref().is_some_and(|(path, _)| path == file);
        request.notes.retain(|note| Some(note) != offset_note.as_ref() && !is_in_file(note));
        if next.is_none() {
            request.unread.retain(|(name, _)| *name != input);
            request.notes.retain(|note| note.about != Some(input) || note.is_unit_warning);
        }

        values::add_paired_consumer(request, next.as_ref());
        let offset_note = offset_reset::warn_of_default(self);
        self.request.notes.extend(offset_note);
    }
}

/// Returns the file that stands for a consumer in all of its environments, and for the code that loads it.
fn own_file(consumer: &Participant) -> &str {
    let declared = consumer.configured.declared().and_then(|declared| declared.own_files().next());
    declared.or(consumer.file_for_new_lines.as_ref()).map_or(&consumer.input.shown, |file| file.name())
}

/// Code that loads the consumer's file has all of its lines, so it decides.
fn commits_automatically(consumer: &Participant, release: Version) -> bool {
    if !consumer.loaders.is_empty() {
        return consumer.loaders.iter().all(|loader| commits_automatically(loader, release));
    }

    let is_enabled = consumer.read_as_written(release, Role::Consumer, |_, client| {
        Some(client.effective.value(key::ENABLE_AUTO_COMMIT) == Some(&Value::Boolean(true)))
    });
    is_enabled == Some(true)
}
