//! Finds the clients that an edit changes. Every edit of a timeout or a limit is judged by this answer.

use std::{cell::RefCell, collections::HashMap, rc::Rc};

use super::{
    error::SizingError,
    participant::{Participant, ParticipantKey},
    query::Query,
    reload::{EditedFiles, Readers, inputs_for, reload},
    sizer::Sizer,
    transactional::TransactionUse,
};
use crate::{
    base::{sort::sorted_unique, source::Source, text::join_and},
    input::frameworks::config_source::profiles_at,
    kafka::{Role, key},
};

/// The most clients that a message names.
const NAMED_CLIENTS: usize = 4;

/// Compares the clients of the project's files with and without an edit.
pub(super) struct Reloader<'a> {
    sizer: &'a Sizer<'a>,
    /// The files that earlier edits have changed.
    edited: Vec<Source>,
    /// The readers without an edit, by the names of the files that were loaded.
    unedited: RefCell<HashMap<Vec<String>, Rc<Readers>>>,
}

/// The effect of an edit on the readers of its file.
pub(super) struct EditReach {
    before: Rc<Readers>,
    /// The clients that get a new effective value.
    pub(super) changed: Vec<ChangedClient>,
}

#[derive(Clone)]
pub(super) struct ChangedClient {
    pub(super) before: Participant,
    /// `None` if the edit leaves no such client.
    pub(super) after: Option<Participant>,
    key: ParticipantKey,
    /// The position among the client's branches.
    branch: usize,
    change: ValueChange,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ValueChange {
    None,
    /// Only the timeout of a client without transactions changes.
    Unused,
    Used,
}

impl<'a> Reloader<'a> {
    pub(super) fn new(sizer: &'a Sizer<'a>, edited: &EditedFiles) -> Self {
        let edited = edited.values().map(|[_, new]| new.clone()).collect();
        Self { sizer, edited, unedited: RefCell::default() }
    }

    /// Returns the `clients`, and all other readers of their files and of `files`, as they are without a further edit.
    pub(super) fn readers(
        &self,
        clients: &[&Participant],
        files: &[&Source],
    ) -> Result<Rc<Readers>, SizingError> {
        let inputs = inputs_for(self.sizer, clients, files);
        let names: Vec<_> = inputs.iter().map(|input| input.shown.clone()).collect();
        // A client whose role comes from a flag is only among the readers that were loaded for it.
        if let Some(cached) = self.unedited.borrow().get(&names)
            && clients.iter().all(|client| cached.contains_key(&client.key()))
        {
            return Ok(Rc::clone(cached));
        }

        let readers = Rc::new(reload(self.sizer, clients, &inputs, &Vec::from_iter(&self.edited))?);
        self.unedited.borrow_mut().insert(names, Rc::clone(&readers));
        Ok(readers)
    }

    /// Reloads all readers of the `changed` files, whatever their role, and lists those whose effective values change.
    /// `clients` are the ones that the edit is for.
    pub(super) fn reach(
        &self,
        clients: &[&Participant],
        changed: &[&Source],
    ) -> Result<EditReach, SizingError> {
        Ok(self.reach_and_readers(clients, changed)?.0)
    }

    /// Like [`Self::reach`], and also returns all readers after the edit.
    pub(super) fn reach_and_readers(
        &self,
        clients: &[&Participant],
        changed: &[&Source],
    ) -> Result<(EditReach, Readers), SizingError> {
        let before = self.readers(clients, changed)?;
        let texts: Vec<_> = self.edited.iter().chain(changed.iter().copied()).collect();
        // A new key may show which role a plain file has. The file is still compared in the roles that it had before.
        let expected: Vec<_> = clients.iter().copied().chain(before.values().flatten()).collect();
        let after = reload(self.sizer, &expected, &inputs_for(self.sizer, clients, changed), &texts)?;

        let changed = changed_clients(&before, &after);
        Ok((EditReach { before, changed }, after))
    }

    /// Names the clients that an edit for `client` would change, although this run does not load them. The edit ends at
    /// offset `end` of the `changed` file.
    pub(super) fn unloaded_readers(
        client: &Participant,
        sizer: &Sizer<'_>,
        changed: &Source,
        end: usize,
    ) -> Option<&'static str> {
        let layers = client.configured.layered()?;
        if layers.application.shared_files.iter().any(|file| file.name() == changed.name()) {
            return Some("the other services of the config server");
        }

        // `--profile` leaves the other profiles and environments out of the run.
        sizer.lookup.profiles.as_ref()?;
        if client.configured.declared().is_some_and(|declared| declared.shares_last_file) {
            return Some("the other environments; give this one a file of its own");
        }
        let is_in_profile = !profiles_at(changed, end).is_empty()
            || layers.application.profiles.served_files.iter().any(|(name, _)| name == changed.name());
        (client.configured.profile().is_some() && !is_in_profile).then_some("the other profiles")
    }
}

/// Returns the branches of clients that have other effective values `after` an edit, or that no longer exist.
fn changed_clients(before: &Readers, after: &Readers) -> Vec<ChangedClient> {
    let mut changed = Vec::new();
    for (key, branches) in before {
        for (branch, old) in branches.iter().enumerate() {
            let new = after.get(key).and_then(|branches| branches.get(branch));
            let change = new.map_or(ValueChange::Used, |new| ValueChange::between(old, new));
            if change == ValueChange::None {
                continue;
            }

            changed.push(ChangedClient {
                before: old.clone(),
                after: new.cloned(),
                key: key.clone(),
                branch,
                change,
            });
        }
    }
    changed
}

impl EditReach {
    /// Returns the reach of a part of the edit, which changes only these clients.
    pub(super) fn with_only(&self, changed: Vec<ChangedClient>) -> Self {
        Self { before: Rc::clone(&self.before), changed }
    }

    /// Whether both edits change the same client.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        self.changed.iter().any(|left| {
            other.changed.iter().any(|right| left.key == right.key && left.branch == right.branch)
        })
    }

    /// Whether the edit is on a worker that the files do not link to the connector of `query`. Its other connectors are then
    /// unknown, although each of them gets the new value.
    pub(super) fn misses_connectors(&self, query: &Query) -> bool {
        let Some(connector) = query.connector_on_owning_worker() else { return false };
        self.changed.iter().all(|client| client.key != connector.key())
    }

    pub(super) fn has_reader(&self, client: &Participant) -> bool {
        self.before.contains_key(&client.key())
    }

    /// Returns the clients that would run with a new value, although the user did not size them.
    pub(super) fn other_clients(&self, is_sized: impl Fn(&Participant) -> bool) -> Vec<&ChangedClient> {
        let is_other = |client: &&ChangedClient| {
            client.change == ValueChange::Used && !is_sized(&client.before) && self.runs(&client.before)
        };
        self.changed.iter().filter(is_other).collect()
    }

    /// Whether a reader is a client of its own in production. A file that code loads is a layer of that code's client.
    fn runs(&self, reader: &Participant) -> bool {
        let client = &reader.configured;
        if client.layered().is_some_and(|layered| layered.is_test || layered.is_unused) {
            return false;
        }

        // Only a whole file can be loaded. Testing that first saves a search of all readers for each client.
        let mut readers = self.before.values().flatten();
        !client.is_whole_file() || !readers.any(|other| client.is_loaded_by(&other.configured))
    }

    /// Returns each branch of a client before and after the edit.
    pub(super) fn branches_of(&self, client: &Participant) -> Vec<(&Participant, Option<&Participant>)> {
        let key = client.key();
        let mut branches: Vec<_> =
            self.before.get(&key).into_iter().flatten().map(|old| (old, Some(old))).collect();

        for changed in self.changed.iter().filter(|changed| changed.key == key) {
            branches[changed.branch].1 = changed.after.as_ref();
        }
        branches
    }

    /// Returns every reader before the edit.
    pub(super) fn readers(&self) -> impl Iterator<Item = &Participant> {
        self.before.values().flatten()
    }
}

impl ValueChange {
    /// Compares the written settings. A source that was not read may replace a new value, but it may also keep it.
    fn between(before: &Participant, after: &Participant) -> Self {
        let Some(release) = before.applied.releases.newest() else { return Self::None };
        let [old, new] = [before, after].map(Participant::configs);
        let [old, new] = [&old, &new]
            .map(|configs| configs.iter().flat_map(|config| config.resolve_known_settings(None, release)));

        let mut change = Self::None;
        for (old, new) in old.zip(new) {
            // A librdkafka file resolves to both of its roles, and each role is a reader of its own.
            let roles = (before.role, old.effective.role);
            if matches!(roles, (Role::Consumer, Role::Producer) | (Role::Producer, Role::Consumer)) {
                continue;
            }

            // A client of librdkafka lists some keys only if they are set, so the two lists may differ in length.
            for setting in old.effective.settings.iter().chain(&new.effective.settings) {
                let key = setting.definition.key;
                let was = old.effective.setting(key).map(|setting| &setting.value);
                let is = new.effective.setting(key).map(|setting| &setting.value);
                if was == is {
                    continue;
                }

                let is_timeout = key.java_or_self() == key::TRANSACTION_TIMEOUT_MS;
                let uses_timeout = || {
                    old.effective.role == Role::Producer
                        && TransactionUse::of_settings(before, Some(release)).is_possible()
                };
                let is_used = !is_timeout || uses_timeout();
                change = change.max(if is_used { Self::Used } else { Self::Unused });
            }
        }
        change
    }
}

/// Names clients for a message, as in `the producer in Audit.java and the consumer in Books.java`.
pub(super) fn describe_clients(clients: &[&ChangedClient]) -> String {
    let mut names = sorted_unique(clients.iter().map(|client| client.before.describe()));
    if names.len() > NAMED_CLIENTS {
        let rest = names.split_off(NAMED_CLIENTS - 1);
        names.push(format!("{} other clients", rest.len()));
    }
    join_and(&names)
}
