//! Relates a plain file to its *loaders*: the clients in code that load it, and may replace its values.
//!
//! The file stays the participant, because that is where a new line goes. A loader only owns the keys that it sets itself.

use std::collections::HashSet;

use super::{
    participant::{Participant, sets_timeout_in_code},
    transactional::TransactionUse,
};
use crate::{
    analysis::txn_window::keys::may_affect_input,
    base::version::Version,
    input::client::LayeredClient,
    kafka::{KeyId, Role, key},
};

/// A participant as one of its loaders runs it, or by itself.
#[derive(Clone, Copy)]
pub(super) struct RunningClient<'a> {
    participant: &'a Participant,
    loader: Option<&'a Participant>,
}

impl<'a> RunningClient<'a> {
    pub(super) const fn has_loaders(self) -> bool {
        !self.participant.loaders.is_empty()
    }

    /// Returns the file of a consumer that is only a possible input.
    pub(super) fn possible_input(self) -> Option<&'a str> {
        self.participant.is_only_possible.then(|| self.participant.own_file())
    }

    /// Whether settings that were not read may set `key`. For a file that code loads, that holds if it does for each loader.
    pub(super) fn may_override(self, key: KeyId) -> bool {
        let loaders = &self.participant.loaders;
        self.with_all_settings().may_override(key.name())
            || (self.has_loaders() && loaders.iter().all(|loader| loader.may_override(key.name())))
    }

    pub(super) fn with_all_settings(self) -> &'a Participant {
        self.loader.unwrap_or(self.participant)
    }

    /// Returns the participant that decides `key` for the client of `role`.
    pub(super) fn owner_of(self, release: Version, role: Role, key: KeyId) -> &'a Participant {
        self.loader_that_sets(release, role, key).unwrap_or(self.participant)
    }

    fn loader_that_sets(self, release: Version, role: Role, key: KeyId) -> Option<&'a Participant> {
        let loader = self.loader?;
        let file = self.participant.configured.source().name();

        loader.read_as_written(release, role, |_, client| {
            (client.entry(key)?.source().name() != file).then_some(loader)
        })
    }
}

impl Participant {
    /// Returns this participant with those of its loaders among `clients` that may take part in the transaction.
    pub(super) fn with_loaders(&self, clients: &[Self]) -> Self {
        let is_loader =
            |client: &&Self| client.role == self.role && self.configured.is_loaded_by(&client.configured);
        let mut loaders: Vec<_> = clients.iter().filter(is_loader).cloned().collect();

        if self.role != Role::Consumer {
            loaders.retain(|loader| {
                TransactionUse::of_settings(loader, loader.applied.releases.newest()).is_possible()
            });
        }
        if loaders.iter().any(Self::is_known_input) {
            loaders.retain(Self::is_known_input);
        } else if self.role == Role::Consumer {
            loaders = without_equal_inputs(&loaders);
        }
        Self { loaders, ..self.clone() }
    }

    /// Keeps only the loaders whose offsets `writer` is seen to send, if there are any.
    pub(super) fn keep_inputs_of(&mut self, writer: &Self) {
        if !self.loaders.iter().any(Self::is_known_input) {
            return;
        }

        if self.loaders.iter().any(|loader| writer.commits_offsets_of(loader)) {
            self.loaders.retain(|loader| writer.commits_offsets_of(loader));
        }
        self.loaders = without_equal_inputs(&self.loaders);
    }

    /// Whether this is a consumer whose offsets code is seen to send in a transaction.
    pub(super) fn is_known_input(&self) -> bool {
        self.role == Role::Consumer
            && self.configured.layered().is_some_and(LayeredClient::has_certain_offset_link)
    }

    /// Whether code is seen to send the offsets of `consumer` in this producer's transactions.
    pub(super) fn commits_offsets_of(&self, consumer: &Self) -> bool {
        let [producer_links, consumer_links] = [self, consumer].map(|participant| {
            let links =
                participant.configured.layered().into_iter().flat_map(|client| &client.commits.offset_links);
            links.filter(|link| link.is_certain)
        });
        producer_links.into_iter().any(|link| consumer_links.clone().any(|other| other.route == link.route))
    }

    /// Whether the values of this loader count instead of its file's. Otherwise both count: other code may load the file
    /// unseen, and a file's value is the best evidence if that in code is unknown.
    fn replaces_file(&self, release: Version) -> bool {
        let is_known = |key| self.duration(release, Role::Consumer, key).is_some();
        self.is_known_input() && is_known(key::SESSION_TIMEOUT_MS) && is_known(key::MAX_POLL_INTERVAL_MS)
    }

    pub(super) fn running_clients(&self, release: Version) -> Vec<RunningClient<'_>> {
        let mut clients = Vec::new();
        if self.loaders.is_empty() || !self.loaders.iter().all(|loader| loader.replaces_file(release)) {
            clients.push(RunningClient { participant: self, loader: None });
        }

        clients.extend(
            self.loaders.iter().map(|loader| RunningClient { participant: self, loader: Some(loader) }),
        );
        clients
    }

    /// Whether this writer was found through a plain file, but cannot stand for the code that loads that file. Either it is
    /// only one of the loaders, or it is the file and a loader replaces its timeout.
    pub(crate) fn needs_loaders_sized(&self) -> bool {
        if !matches!(self.role, Role::Producer | Role::Streams) {
            return false;
        }

        let is_loader = self
            .configured
            .layered()
            .is_some_and(|client| client.is_in_main_code() && client.loads(&self.input.shown));
        is_loader || self.loaders.iter().any(|loader| sets_timeout_in_code(&loader.configured))
    }

    /// Whether both are the same client, and have their timeout from the same kind of place.
    pub(crate) fn is_same_branch(&self, other: &Self) -> bool {
        self.key() == other.key() && self.timeout_source() == other.timeout_source()
    }

    /// Returns the loader if there is only one, which may have several branches.
    pub(super) fn only_loader(&self) -> Option<&Self> {
        let (first, others) = self.loaders.split_first()?;
        others.iter().all(|other| other.key() == first.key()).then_some(first)
    }

    /// Returns the loader that sets the shortest poll interval, or `None` if the participant's own value counts.
    pub(super) fn loader_with_shortest_poll_interval(&self, release: Version) -> Option<&Self> {
        let mut intervals = Vec::new();
        for client in self.running_clients(release).into_iter().filter(|client| client.has_loaders()) {
            let loader = client.loader_that_sets(release, Role::Consumer, key::MAX_POLL_INTERVAL_MS);
            if let Some(interval) = loader.unwrap_or(self).poll_interval(release) {
                intervals.push((interval, loader));
            }
        }

        let (_, loader) = intervals.into_iter().min_by_key(|(interval, _)| *interval)?;
        loader
    }

    /// Returns the consumer whose poll interval counts: this one, or one of its loaders.
    pub(super) fn poll_interval_owner(&self, release: Version) -> &Self {
        self.loader_with_shortest_poll_interval(release).unwrap_or(self)
    }
}

/// Keeps one of the consumers that run with the same lines. Each writer is judged with each of them, which would take
/// quadratic time.
fn without_equal_inputs(consumers: &[Participant]) -> Vec<Participant> {
    let mut seen = HashSet::new();
    let mut distinct = Vec::new();
    for consumer in consumers {
        let client = &consumer.configured;
        let entries = client.entries().filter(|entry| may_affect_input(entry.key));
        let lines: Vec<_> = entries
            .map(|entry| (entry.key, entry.marked_value(), entry.source().name(), entry.line))
            .collect();

        let is_partly_unknown = client.layered().is_some_and(LayeredClient::is_open);
        if is_partly_unknown || seen.insert((lines, &client.identity().service, client.family())) {
            distinct.push(consumer.clone());
        }
    }
    distinct
}

/// Moves each of the `clients` that loads the file of another into the loaders of that file.
pub(super) fn group_by_loaded_file(clients: &[Participant]) -> Vec<Participant> {
    let in_code: Vec<_> = clients.iter().filter(|client| client.is_in_main_code()).cloned().collect();
    let files: Vec<_> = clients.iter().filter(|client| client.configured.is_whole_file()).collect();

    let mut grouped = Vec::new();
    for client in clients {
        if !client.is_in_main_code() {
            grouped.push(client.with_loaders(&in_code));
        } else if !files.iter().any(|file| file.configured.is_loaded_by(&client.configured)) {
            grouped.push(client.clone());
        }
    }
    grouped
}
