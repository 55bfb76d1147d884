//! Edits a client's configuration to set its transaction timeout, choosing a key and location that take
//! effect.
//!
//! Each candidate edit is tried in memory. It is kept only if the reloaded client has the new value.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use super::{
    code_edits::{indentation, insert_builder_call, insert_similar_line, replace_arithmetic},
    error::SizingError,
    participant::Participant,
    query::Query,
    sizer::Sizer,
};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{SideEffect, apply_edits, verify},
    },
    base::{source::Source, version::Version},
    engine::lint::NoNotices,
    input::{
        config_source::profiles_at,
        document::{Change, NewEntry},
        reader,
    },
    kafka::{Role, Value, key},
    txn_window::millis::Millis,
};

const REFERENCED: &str = "another setting refers to its value and would change too";

/// The edits that set the timeouts, not yet written to disk.
#[derive(Default, Clone)]
pub(crate) struct TimeoutEdits {
    /// The original and the edited contents of each changed file, by file name.
    pub(crate) files: BTreeMap<String, [Source; 2]>,
    /// A message for each timeout that could not be written.
    pub(crate) failures: Vec<String>,
}

/// Finds the id of an error that a change to one file would cause. It gets the client, the earlier edits, and the
/// file before and after the change.
pub(crate) type NewError<'a> =
    &'a dyn Fn(&Query, &TimeoutEdits, [&Source; 2]) -> Result<Option<&'static str>, SizingError>;

/// Computes the edits that set each query's timeout in its client's configuration.
pub(crate) fn write_timeouts(
    sizer: &Sizer<'_>,
    timeouts: &[(&Query, Millis)],
    new_error: NewError<'_>,
) -> Result<TimeoutEdits, SizingError> {
    let mut edits = TimeoutEdits::default();
    // If clients share a setting, the longest timeout is written last.
    let mut timeouts = timeouts.to_vec();
    timeouts.sort_by_key(|(_, timeout)| *timeout);
    for (query, timeout) in &timeouts {
        let Some(writer) = TimeoutWriter::new(sizer, query, *timeout, &timeouts, new_error) else {
            edits.failures.push("there is no client file to write the timeout to".into());
            continue;
        };
        let owner = writer.owner;
        if let Err(reason) = writer.write(&mut edits)? {
            let document = &owner.document;
            let key = owner.new_timeout_key(writer.release).unwrap_or_default();
            let entry = owner.timeout_entry(writer.release);
            let place = entry
                .map_or(document.source().name().into(), |at| format!("{}:{}", at.source().name(), at.line));
            let name = document.name_of(&key);
            edits
                .failures
                .push(format!("{place}: {} was not written: {reason}", timeout.format_assignment(&name)));
        }
    }
    Ok(edits)
}

/// Returns the edit that sets one query's timeout, if there is one. `timeouts` has the new value of every client.
/// The caller must reject an edit that causes an error.
pub(super) fn find_edit(
    sizer: &Sizer<'_>,
    query: &Query,
    timeout: Millis,
    timeouts: &[(&Query, Millis)],
) -> Option<(Source, Change)> {
    let writer = TimeoutWriter::new(sizer, query, timeout, timeouts, &|_, _, _| Ok(None))?;
    writer.write(&mut TimeoutEdits::default()).ok()?.ok()?
}

struct TimeoutWriter<'a> {
    sizer: &'a Sizer<'a>,
    query: &'a Query,
    new_error: NewError<'a>,
    owner: &'a Participant,
    /// All clients whose timeout is set in this run, with their new values.
    timeouts: &'a [(&'a Query, Millis)],
    /// Whether the user selected a profile, in which case the clients of other profiles are not loaded.
    is_for_profile: bool,
    release: Version,
    timeout: Millis,
}

/// The edit that was made, `None` if none was needed, or else the reason why none is acceptable.
type Written = Result<Option<(Source, Change)>, String>;

impl<'a> TimeoutWriter<'a> {
    fn new(
        sizer: &'a Sizer<'a>,
        query: &'a Query,
        timeout: Millis,
        timeouts: &'a [(&'a Query, Millis)],
        new_error: NewError<'a>,
    ) -> Option<Self> {
        let owner = query.owner()?;
        let is_for_profile = sizer.lookup.profiles.is_some() && owner.document.profile(None).is_some();
        Some(Self {
            sizer,
            query,
            new_error,
            owner,
            timeouts,
            is_for_profile,
            release: query.request.client,
            timeout,
        })
    }

    /// Adds the first acceptable edit to `edits`.
    fn write(&self, edits: &mut TimeoutEdits) -> Result<Written, SizingError> {
        let before = reload(self.sizer, self.owner, edits, None)?;
        // The branches and containers of one client have the same id, and one edit has to reach them all.
        let same: Vec<_> = before.iter().filter(|one| is_same_client(one, self.owner)).collect();
        let id = |one: &Participant| one.document.identity().id(Some(Role::Producer), None);
        if same.is_empty() || same.iter().any(|one| id(one) != id(same[0])) {
            return Ok(Err("several clients share this configuration".into()));
        }
        let Some(&owner) = same.iter().find(|one| self.timeout_of(one) != Some(self.timeout.get())) else {
            return Ok(Ok(None));
        };
        let is_for_connector = owner.role == Role::ConnectWorker
            && self.query.participants.iter().any(|one| one.role == Role::Connector);
        if is_for_connector && self.timeout_of(owner) > Some(self.timeout.get()) {
            return Ok(Err("the edit would shorten the timeout of all connectors of this worker".into()));
        }
        if let Some(reason) = self.declared_obstacle(owner) {
            return Ok(Err(reason));
        }
        let mut reason =
            "no edit is known to take effect and to change nothing else; set it yourself".to_owned();
        for (source, change) in self.possible_edits(owner) {
            let end = change.span.start + change.text.len();
            let changed = match apply(&source, change.clone()) {
                Some(Ok(changed)) => changed,
                Some(Err(SideEffect::Reference(_))) => {
                    reason = REFERENCED.into();
                    continue;
                }
                _ => continue,
            };
            let client = owner.document.client();
            if client.iter().flat_map(|client| &client.shared_files).any(|file| file.name() == source.name())
            {
                reason = "the edit would also change the other services of the config server".into();
                continue;
            }
            let mut profile_files = client.iter().flat_map(|client| &client.profiles.served_files);
            if self.is_for_profile
                && profiles_at(&changed, end).is_empty()
                && profile_files.all(|(name, _)| name != source.name())
            {
                reason = "the edit would also change the other profiles".into();
                continue;
            }
            let after = reload(self.sizer, self.owner, edits, Some(&changed))?;
            let timeout_after = |one| self.timeout_of(after.iter().find(|other| is_same_client(one, other))?);
            let is_shortened = |one| {
                let is_own = |query: &Query| query.owner().is_some_and(|owner| is_same_client(one, owner));
                let advised =
                    self.timeouts.iter().filter(|(query, _)| is_own(query)).map(|(_, timeout)| timeout).max();
                timeout_after(one) < self.timeout_of(one)
                    && advised.is_none_or(|advised| timeout_after(one) < Some(advised.get()))
            };
            let edited: Vec<_> = after.iter().filter(|one| is_same_client(one, owner)).collect();
            if edited.len() != same.len() || !edited.iter().all(|one| self.has_new_timeout(one)) {
                continue;
            }
            if same.iter().zip(edited).any(|(old, new)| self.changes_another_setting(old, new)) {
                reason = REFERENCED.into();
                continue;
            }
            if before
                .iter()
                .filter(|one| one.role == owner.role && one.may_use_transactions(self.release))
                .any(is_shortened)
            {
                reason = "the edit would also shorten the timeout of another client or profile".into();
                continue;
            }
            if let Some(rule) = (self.new_error)(self.query, edits, [&source, &changed])? {
                reason = format!("the edit would cause the error {rule}");
                continue;
            }
            edits.files.entry(source.name().into()).or_insert_with(|| [source.clone(), source.clone()])[1] =
                changed;
            return Ok(Ok(Some((source, change))));
        }
        Ok(Err(reason))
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

    fn timeout_of(&self, client: &Participant) -> Option<i64> {
        client.resolve(self.release, |_, client| {
            client.effective.value(key::TRANSACTION_TIMEOUT_MS)?.as_number()
        })?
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

    /// Whether a client's effective timeout is known to equal the new value.
    fn has_new_timeout(&self, client: &Participant) -> bool {
        let timeout = client.resolve(self.release, |_, client| {
            client.effective.certain_value(key::TRANSACTION_TIMEOUT_MS).and_then(Value::as_number)
        });
        timeout.flatten() == Some(self.timeout.get())
    }

    /// Returns the candidate edits that set the timeout, least intrusive first.
    fn possible_edits(&self, owner: &Participant) -> Vec<(Source, Change)> {
        let document = &*owner.document;
        let value = self.timeout.get().to_string();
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

/// Loads the clients of the `owner`'s file again, with `edits` and `changed` applied.
pub(super) fn reload(
    sizer: &Sizer<'_>,
    owner: &Participant,
    edits: &TimeoutEdits,
    changed: Option<&Source>,
) -> Result<Vec<Participant>, SizingError> {
    let mut texts: HashMap<&str, &Source> =
        edits.files.iter().map(|(name, [_, new])| (&**name, new)).collect();
    texts.extend(changed.map(|source| (source.name(), source)));
    let input = &owner.input;
    let owner_source =
        texts.get(&*input.shown).map_or_else(|| sizer.read(input), |source| Ok((*source).clone()))?;

    let lookup = sizer.lookup.with_overlay(texts.into_values());
    let mut clients = Participant::load(input, &owner_source, &lookup, &mut NoNotices)?;
    // A flag may have given the file a role that its content does not show.
    if !owner.document.is_part() && clients.iter().all(|one| one.role != owner.role) {
        clients.push(Participant { document: Arc::new(reader::read(owner_source)), ..owner.clone() });
    }
    Ok(clients)
}

pub(crate) fn is_same_client(one: &Participant, other: &Participant) -> bool {
    let identity = |client: &Participant| {
        let document = &client.document;
        (
            client.role,
            document.source().name().to_owned(),
            document.label(),
            document.last("name").map(|name| name.value.to_owned()),
        )
    };
    identity(one) == identity(other)
}

/// Applies a change to `source`. The inner result is an error if another setting would change too.
pub(super) fn apply(source: &Source, change: Change) -> Option<Result<Source, SideEffect>> {
    let edit = Edit::of(FileId(0), change);
    let changed = Source::new(source.name(), apply_edits(source, std::slice::from_ref(&edit))?);
    let [before, after] = [source, &changed].map(|source| reader::read(source.clone()));
    Some(verify(&before, &after, &[&edit], &[]).map(|()| changed))
}
