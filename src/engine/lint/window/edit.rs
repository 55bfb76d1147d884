//! Finds the edits that set one client's transaction timeout, with a key and at a place that take effect.
//!
//! Each edit is tried in memory. It counts only if the reloaded client has the new value.

use std::{cell::RefCell, collections::HashMap, path::Path, rc::Rc};

use super::{
    code_edits::{indentation, insert_builder_call, insert_similar_line, replace_arithmetic},
    error::SizingError,
    participant::{Participant, ParticipantKey},
    query::Query,
    reload::{EditedFiles, apply, reload},
    sizer::Sizer,
};
use crate::{
    analysis::fix::SideEffect,
    base::{source::Source, version::Version},
    engine::lint::files::Input,
    input::{
        config_source::profiles_at,
        document::{Change, NewEntry},
        reader,
    },
    kafka::{Role, Value, key},
    txn_window::millis::Millis,
};

const REFERENCED: &str = "another setting refers to its value and would change too";
const SEVERAL: &str = "several clients share this configuration";

/// The clients of one role that a file contributes to, with the timeout of each branch.
type Timeouts = HashMap<ParticipantKey, Vec<(Participant, Option<Millis>)>>;

/// Keeps the result of each reload, because the windows of one file try the same edits. It is valid until one is accepted.
#[derive(Default)]
pub(super) struct ReloadCache(RefCell<HashMap<ReloadKey, Rc<Timeouts>>>);

#[derive(PartialEq, Eq, Hash)]
struct ReloadKey {
    input: String,
    role: Role,
    release: Version,
    changed: Option<(String, Vec<u8>)>,
}

/// An edit that gives its client the new timeout.
pub(super) struct TriedEdit {
    pub(super) source: Source,
    pub(super) change: Change,
    pub(super) changed: Source,
    pub(super) timeout: Millis,
    /// The clients whose timeout it changes, its own among them, with their old values.
    pub(super) reached: Vec<(Participant, Option<Millis>)>,
}

pub(super) struct TimeoutWriter<'a> {
    sizer: &'a Sizer<'a>,
    cache: &'a ReloadCache,
    edited: &'a EditedFiles,
    query: &'a Query,
    /// The client that sets the timeout, as it is after the earlier edits.
    pub(super) owner: Participant,
    release: Version,
}

impl<'a> TimeoutWriter<'a> {
    pub(super) fn new(
        sizer: &'a Sizer<'a>,
        cache: &'a ReloadCache,
        edited: &'a EditedFiles,
        query: &'a Query,
        owner: &Participant,
    ) -> Result<Self, SizingError> {
        let mut writer =
            Self { sizer, cache, edited, query, owner: owner.clone(), release: query.request.client };

        // Earlier edits have moved the lines of their files.
        if owner.sources().any(|source| edited.contains_key(source.name())) {
            let clients = writer.timeouts(&owner.input, None)?;
            if let Some(branches) = clients.get(&owner.key()) {
                writer.owner = branches[0].0.clone();
            }
        }
        Ok(writer)
    }

    /// Returns the reason why no edit may give the client this timeout.
    pub(super) fn obstacle(&self, timeout: Millis) -> Option<String> {
        if self.owner.document.decoded_as_utf16().is_some() {
            return Some("the file is UTF-16, so the client reads none of its keys; save it as UTF-8".into());
        }

        let is_for_connector = self.owner.role == Role::ConnectWorker
            && self.query.participants.iter().any(|one| one.role == Role::Connector);
        if is_for_connector && self.owner.timeout(self.release) > Some(timeout) {
            return Some("the edit would shorten the timeout of all connectors of this worker".into());
        }
        self.declared_obstacle(&self.owner)
    }

    /// Tries the [possible edit](Self::possible_edits) at index `place`. The inner error is the reason why it does harm, or
    /// `None` if it has no effect.
    pub(super) fn try_edit(
        &self,
        place: usize,
        timeout: Millis,
    ) -> Result<Result<TriedEdit, Option<&'static str>>, SizingError> {
        let Some((source, change)) = self.possible_edits(timeout).into_iter().nth(place) else {
            return Ok(Err(None));
        };
        let changed = match apply(&source, change.clone()) {
            Some(Ok(changed)) => changed,
            Some(Err(SideEffect::Reference(_))) => return Ok(Err(Some(REFERENCED))),
            _ => return Ok(Err(None)),
        };
        if let Some(reason) = self.unloaded_readers(&changed, change.span.start + change.text.len()) {
            return Ok(Err(Some(reason)));
        }

        let key = self.owner.key();
        let input = self.input_with_all_readers(&source);
        let before = self.timeouts(&input, None)?;
        let after = self.timeouts(&input, Some(&changed))?;
        let Some(old) = before.get(&key) else { return Ok(Err(Some(SEVERAL))) };

        // The branches and containers of one client have the same id, and one edit has to reach them all.
        let id = |one: &Participant| one.document.identity().id(Some(Role::Producer), None);
        if old.iter().any(|(one, _)| id(one) != id(&old[0].0)) {
            return Ok(Err(Some(SEVERAL)));
        }
        let new = after.get(&key).map_or(&[][..], Vec::as_slice);
        if new.len() != old.len() || !new.iter().all(|(one, _)| self.has_timeout(one, timeout)) {
            return Ok(Err(None));
        }
        if old.iter().zip(new).any(|((old, _), (new, _))| self.changes_another_setting(old, new)) {
            return Ok(Err(Some(REFERENCED)));
        }

        let mut reached = Vec::new();
        // A test has no window, and its timeout does no harm.
        let is_test = |client: &Participant| client.document.client().is_some_and(|own| own.is_test);
        for (key, branches) in
            before.iter().filter(|(other, branches)| **other == key || !is_test(&branches[0].0))
        {
            let now = |index: usize| after.get(key)?.get(index)?.1;
            let changed = branches.iter().enumerate().find(|(index, (_, was))| now(*index) != *was);
            reached.extend(changed.map(|(_, branch)| branch.clone()));
        }
        Ok(Ok(TriedEdit { source, change, changed, timeout, reached }))
    }

    /// Returns the reason why an edit that ends at offset `end` would reach clients that this run has not loaded.
    fn unloaded_readers(&self, changed: &Source, end: usize) -> Option<&'static str> {
        let client = self.owner.document.client()?;
        if client.shared_files.iter().any(|file| file.name() == changed.name()) {
            return Some("the edit would also change the other services of the config server");
        }

        let is_for_profile =
            self.sizer.lookup.profiles.is_some() && self.owner.document.profile(None).is_some();
        let is_in_profile = !profiles_at(changed, end).is_empty()
            || client.profiles.served_files.iter().any(|(name, _)| name == changed.name());
        (is_for_profile && !is_in_profile).then_some("the edit would also change the other profiles")
    }

    /// Returns the file to reload after an edit of `source`. That file itself leads to all of its readers, unless it only
    /// supplies a constant.
    fn input_with_all_readers(&self, source: &Source) -> Input {
        if source.name() != self.owner.input.shown && !reader::is_source_code(source.file_name()) {
            let input = self.sizer.input(Path::new(source.name()));
            if self.timeouts(&input, None).is_ok_and(|clients| clients.contains_key(&self.owner.key())) {
                return input;
            }
        }
        self.owner.input.clone()
    }

    fn timeouts(&self, input: &Input, changed: Option<&Source>) -> Result<Rc<Timeouts>, SizingError> {
        let key = ReloadKey {
            input: input.shown.clone(),
            role: self.owner.role,
            release: self.release,
            changed: changed.map(|source| (source.name().to_owned(), source.bytes().to_vec())),
        };
        if let Some(known) = self.cache.0.borrow().get(&key) {
            return Ok(Rc::clone(known));
        }

        let mut clients = Timeouts::new();
        for client in reload(self.sizer, &self.owner, input, self.edited, changed)? {
            if client.role == self.owner.role {
                let timeout = client.timeout(self.release);
                clients.entry(client.key()).or_default().push((client, timeout));
            }
        }
        Ok(Rc::clone(self.cache.0.borrow_mut().entry(key).or_insert(Rc::new(clients))))
    }

    /// Returns the reason why a declared client's timeout cannot go in its last own file.
    fn declared_obstacle(&self, owner: &Participant) -> Option<String> {
        let declared = owner.document.declared()?;
        let entry = owner.timeout_entry(self.release);
        let mut later = declared.files.iter().rev().take_while(|one| !one.is_own).map(|one| one.file.name());
        if let Some(name) = later.find(|name| entry.is_some_and(|entry| entry.source().name() == *name)) {
            return Some(format!("the shared file {name} is loaded later, and would override it"));
        }
        (self.sizer.lookup.profiles.is_some() && declared.shares_last_file).then(|| {
            "the edit would also change the other environments; give this one a file of its own".into()
        })
    }

    /// Whether an edit changed a setting other than the timeout, such as one that refers to it through a
    /// placeholder.
    fn changes_another_setting(&self, before: &Participant, after: &Participant) -> bool {
        let timeout = before.timeout_entry(self.release).map(|entry| entry.key);
        let mut others = before.document.entries().map(|entry| entry.key).filter(|key| Some(*key) != timeout);
        others.any(|key| {
            let [old, new] = [before, after].map(|client| client.document.last(key).map(|entry| entry.value));
            old != new
        })
    }

    /// Whether a client's effective timeout is known to equal `timeout`.
    fn has_timeout(&self, client: &Participant, timeout: Millis) -> bool {
        let own = client.resolve(self.release, |_, client| {
            client.effective.certain_value(key::TRANSACTION_TIMEOUT_MS).and_then(Value::as_number)
        });
        own.flatten() == Some(timeout.get())
    }

    /// Returns the candidate edits that set the timeout, least intrusive first.
    pub(super) fn possible_edits(&self, timeout: Millis) -> Vec<(Source, Change)> {
        let owner = &self.owner;
        let document = &*owner.document;
        let value = timeout.get().to_string();
        let Some(key) = owner.new_timeout_key(self.release) else { return Vec::new() };
        let entry = owner.timeout_entry(self.release);
        // A declared client overrides a line of another file.
        let entry = entry.filter(|entry| {
            document.declared().is_none() || entry.source().name() == document.source().name()
        });
        let replaced = entry.and_then(|entry| entry.with_value(&value));
        let is_new = entry.is_none_or(|entry| entry.raw_key() != document.name_of(&key));
        let added = document.with_entry(None, NewEntry::new(&key, &value)).filter(|_| is_new);
        let local = |change: Change| {
            let (source, span) = document.locate(change.span);
            (source.clone(), Change { span, ..change })
        };
        let mut edits: Vec<_> = replaced.into_iter().chain(added).map(local).collect();
        edits.extend(entry.and_then(|entry| replace_arithmetic(entry, &value)));
        if entry.is_none() && reader::is_source_code(document.source().file_name()) {
            if let Some(file) = owner.last_loaded_file() {
                let added = reader::read(file.clone()).with_entry(None, NewEntry::new(&key, &value));
                edits.extend(added.map(|change| (file.clone(), change)));
            }
            edits.extend(insert_builder_call(document, &key, &value));
            // A line that is indented further than the transactional id may be under another condition.
            let limit = document
                .last(key::TRANSACTIONAL_ID.name())
                .or_else(|| document.entries().next())
                .map(indentation);
            edits.extend(
                document
                    .entries()
                    .rev()
                    .filter(|entry| Some(indentation(*entry)) <= limit)
                    .filter_map(|entry| insert_similar_line(entry, &key, &value))
                    .take(3),
            );
        }
        edits
    }
}
