//! The clients involved in a transaction window, and the selection of one per role from a file.

use std::{cmp::Reverse, sync::Arc};

use super::error::SizingError;
use crate::{
    analysis::{rule::rejects_override, txn_window::millis::Millis},
    base::{
        source::Source,
        version::{Version, VersionSet},
    },
    engine::{
        load::{loaded::has_plain_files, reading::load_clients},
        notices::Notices,
        request::{applied::FileSettings, files::Input, lookup::Lookup, task::Task},
        rules::deployed::Configuration,
    },
    input::{
        client::{Client, ClientEntry, LayeredClient, ParsedFile},
        document::Host,
        reader::is_source_code,
    },
    kafka::{KeyId, Role, Value, key},
    model::{
        classify::{classify, classify_as, classify_client_as},
        resolve::{ClientConfig, Closeness, ResolvedClient},
    },
};

/// A timeout in milliseconds that is above every lower limit which other settings impose.
const LONG_TIMEOUT: i64 = 1_000_000_000;

/// A client, a framework or a broker of a transactional pipeline.
#[derive(Clone)]
pub(crate) struct Participant {
    pub(crate) role: Role,
    /// The project's settings, with the release of this client.
    pub(crate) applied: Arc<FileSettings>,
    /// The input file through which this participant was found.
    pub(crate) input: Input,
    pub(crate) configured: Client,
    /// The file, if it takes the role as a whole because none of its clients has that role.
    pub(super) whole_file: Option<Arc<ParsedFile>>,
    /// The clients in code that load this plain file, and may replace its values.
    pub(super) loaders: Vec<Self>,
    /// For a sized client in code, the plain file that takes its new lines, if it loads one.
    pub(super) file_for_new_lines: Option<Source>,
    /// Whether this consumer may be the writer's input, but nobody has named it.
    pub(crate) is_only_possible: bool,
}

/// Tells a client's configuration from the others, also after an edit. The branches of one client in code share it.
/// A [`ClientIdentity`](crate::input::document::ClientIdentity) cannot, because it depends on the other files of a run.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ParticipantKey {
    role: Role,
    file: String,
    label: Option<String>,
    /// Tells the clients of one function apart.
    variable: Option<String>,
    connector: Option<String>,
}

/// The place from which one branch of a client's code gets its timeout.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum TimeoutSource {
    /// A file, or the client's default.
    Files,
    Code,
    /// Code sets a value that is unknown, or sets one under an unknown condition.
    UnknownInCode,
}

impl Participant {
    pub(crate) fn key(&self) -> ParticipantKey {
        let client = &self.configured;
        ParticipantKey {
            role: self.role,
            file: client.source().name().to_owned(),
            label: client.label(),
            variable: client.layered().and_then(|layered| layered.code.variable.clone()),
            connector: client.last("name").map(|name| name.marked_value().to_owned()),
        }
    }

    /// Returns the id that the client has in all of its profiles and environments.
    pub(super) fn stable_id(&self) -> String {
        let identity = self.configured.identity();
        identity.without_location(&identity.id(Some(self.role), None))
    }

    /// Names the client for a message, as in `the consumer in application.yml (profile prod)`.
    pub(super) fn describe(&self) -> String {
        let kind = match self.role {
            Role::Streams => "Streams application",
            role => role.name(),
        };
        let label = match self.configured.layered() {
            Some(client) if client.code.call.is_some() => client.code.variable.clone(),
            _ => self.configured.label(),
        };

        let label = label.filter(|label| label != kind).map_or_default(|label| format!(" ({label})"));
        format!("the {kind} in {}{label}", self.configured.source().name())
    }

    pub(crate) fn new(role: Role, task: &Task, input: &Input, client: Client) -> Self {
        let release = task.applied.releases_for(&client);
        let applied = Arc::new(FileSettings {
            releases: release.releases,
            client_because: release.because,
            client_from: release.from,
            ..FileSettings::clone(&task.applied)
        });
        Self {
            role,
            applied,
            input: input.clone(),
            configured: client,
            whole_file: None,
            loaders: Vec::new(),
            file_for_new_lines: None,
            is_only_possible: false,
        }
    }

    /// Returns a participant for each role of a configuration that was found through `input`.
    pub(super) fn all_of(Configuration { task, client, roles }: &Configuration, input: &Input) -> Vec<Self> {
        roles.iter().map(|role| Self::new(*role, task, input, client.clone())).collect()
    }

    /// Loads every participant that a file contributes to, starting with those listed under the file itself.
    pub(crate) fn load(
        input: &Input,
        source: &Source,
        lookup: &Lookup,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Self>, SizingError> {
        let (files, _) =
            load_clients(lookup.with_overlay([source].into_iter()), vec![input.clone()], notices)?;

        let mut participants = Vec::new();
        for (task, file) in files {
            for (client, classification) in classify(&file).zip_clients(&file) {
                let roles = classification.roles().into_iter();
                participants.extend(roles.map(|role| Self::new(role, &task, input, client.clone())));
            }
        }
        Ok(participants)
    }

    /// Sets the client releases to check. If `has_one_role` is true, also assigns this participant's role to
    /// the whole file.
    pub(crate) fn set_releases(&mut self, releases: VersionSet, has_one_role: bool) {
        let role = has_one_role.then(|| (self.role, "its role in the pipeline".to_owned()));
        self.applied = Arc::new(FileSettings { releases, role, ..FileSettings::clone(&self.applied) });
    }

    /// Returns the files that configure the participant, some of them more than once.
    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.configured
            .layered()
            .into_iter()
            .flat_map(LayeredClient::sources)
            .chain([self.configured.source()])
    }

    /// Returns the file that stands for a consumer in all of its environments, and for the code that loads it.
    pub(super) fn own_file(&self) -> &str {
        let declared = self.configured.declared().and_then(|declared| declared.own_files().next());
        declared.or(self.file_for_new_lines.as_ref()).map_or(&self.input.shown, |file| file.name())
    }

    pub(super) fn reads(&self, file: &Source) -> bool {
        self.sources().any(|source| source.name() == file.name())
    }

    /// Whether this is a declared producer or Streams application, which is sized in each of its environments.
    pub(crate) fn is_declared_writer(&self) -> bool {
        self.configured.declared().is_some() && matches!(self.role, Role::Producer | Role::Streams)
    }

    pub(crate) fn has_plain_files(&self) -> bool {
        has_plain_files(&self.configured)
    }

    /// Whether code outside tests creates the client.
    pub(crate) fn is_in_main_code(&self) -> bool {
        self.configured.layered().is_some_and(LayeredClient::is_in_main_code)
    }

    pub(crate) fn is_flink(&self) -> bool {
        self.as_file().host() == Some(Host::Flink)
    }

    /// Whether configuration that could not be read may override `key`.
    pub(crate) fn may_override(&self, key: &str) -> bool {
        let client = &self.configured;
        let is_unread = || is_source_code(client.source().file_name()) || !self.as_file().gaps().is_empty();
        client.layered().map_or_else(is_unread, |layered| layered.may_override(key))
    }

    pub(crate) fn has_transactional_id(&self) -> bool {
        self.configured.has_transactional_id()
    }

    /// Whether a saved window may be right that Flink or code gives this producer a transactional id.
    pub(crate) fn may_get_transactional_id(&self) -> bool {
        if self.role != Role::Producer || self.applied.complete {
            return false;
        }
        let Some(release) = self.applied.releases.newest() else { return false };
        let Some(id) = key::TRANSACTIONAL_ID.counterpart(release.family()) else { return false };

        let accepts_id = self.resolve(release, |config, client| {
            let prefix = config.prefix(client.inner, &[release]);
            let line = [(format!("{prefix}{}", id.name()), "id".to_owned())];
            let changed = config.with_changes(&line, &[], &prefix);
            changed.resolve_one(client.inner, release).is_some_and(|after| {
                after.refusals.len() <= client.effective.refusals.len()
                    && after.guarantees.transactional != Some(false)
            })
        });
        accepts_id == Some(true)
    }

    /// Returns the participant as a file that rules can check by itself.
    pub(super) fn as_file(&self) -> Arc<ParsedFile> {
        self.whole_file.clone().unwrap_or_else(|| Arc::new(self.configured.clone().into()))
    }

    /// Returns the configurations that the participant has in its role.
    pub(super) fn configs(&self) -> Vec<ClientConfig<'_>> {
        match &self.whole_file {
            Some(file) => ClientConfig::all(file, &classify_as(file, self.role, ""), false),
            None => ClientConfig::of(
                &self.configured,
                &classify_client_as(&self.configured, self.role, ""),
                false,
            ),
        }
    }

    /// Resolves the client on `release` and passes it to `read`. For a framework, resolves the producer that
    /// writes its records.
    pub(crate) fn resolve<T>(
        &self,
        release: Version,
        read: impl FnOnce(&ClientConfig<'_>, &ResolvedClient<'_>) -> T,
    ) -> Option<T> {
        let configs = self.configs();
        let config = configs.first()?;
        let clients = config.resolve(release);

        let writes_records = |client: &&ResolvedClient<'_>| {
            client.effective.role == Role::Producer && client.handles_application_records()
        };
        let is_main = |client: &&ResolvedClient<'_>| {
            client.inner.is_none_or(|inner| matches!(inner.name, "producer" | "task-producer"))
        };
        let client = clients.iter().find(is_main).or_else(|| clients.iter().find(writes_records))?;

        Some(read(config, client))
    }

    /// Returns the `max.poll.interval.ms` of a consumer, or of a framework's input consumer.
    pub(crate) fn poll_interval(&self, release: Version) -> Option<Millis> {
        self.duration(release, Role::Consumer, key::MAX_POLL_INTERVAL_MS)
    }

    /// Returns a setting in milliseconds of the client of `role` that handles the application's records.
    pub(super) fn duration(&self, release: Version, role: Role, key: KeyId) -> Option<Millis> {
        self.read_as_written(release, role, |_, client| {
            client.effective.setting(key)?.number_under_classic_protocol().map(Millis::new)
        })
    }

    /// Reads the client of `role` that handles the application's records, as if its outside sources set nothing.
    pub(super) fn read_as_written<T>(
        &self,
        release: Version,
        role: Role,
        read: impl FnOnce(&ClientConfig<'_>, &ResolvedClient<'_>) -> Option<T>,
    ) -> Option<T> {
        let configs = self.configs();
        let config = configs.first()?;
        let without_outside_sources = config.as_written();
        let clients = without_outside_sources.as_ref().unwrap_or(config).resolve(release);

        let client = clients
            .iter()
            .find(|client| client.effective.role == role && client.handles_application_records())?;
        read(config, client)
    }

    /// Whether this is a worker whose policy forbids connectors to override the timeout.
    fn forbids_override(&self) -> bool {
        let rejects = |release| rejects_override(&self.configured, key::TRANSACTION_TIMEOUT_MS, release);
        self.role == Role::ConnectWorker && self.applied.releases.newest().is_some_and(rejects)
    }

    pub(crate) fn uses_two_phase_commit(&self, release: Version) -> bool {
        self.resolve(release, |_, client| {
            client.effective.value(key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE) == Some(&Value::Boolean(true))
        }) == Some(true)
    }

    pub(super) fn timeout(&self, release: Version) -> Option<Millis> {
        self.resolve(release, |_, client| {
            client.effective.value(key::TRANSACTION_TIMEOUT_MS)?.as_number().map(Millis::new)
        })?
    }

    /// Returns the entry that sets the transaction timeout.
    pub(crate) fn timeout_entry(&self, release: Version) -> Option<ClientEntry<'_>> {
        let index =
            self.resolve(release, |_, client| client.entry(key::TRANSACTION_TIMEOUT_MS).map(|at| at.index));
        Some(self.configured.entry(index??))
    }

    pub(super) fn timeout_source(&self) -> TimeoutSource {
        match timeout_in_code(&self.configured) {
            None => TimeoutSource::Files,
            Some(entry) if entry.known_value().is_some() => TimeoutSource::Code,
            Some(_) => TimeoutSource::UnknownInCode,
        }
    }

    /// Returns the key, including any client prefix, under which a new timeout takes effect.
    pub(crate) fn new_timeout_key(&self, release: Version) -> Option<String> {
        let name = key::TRANSACTION_TIMEOUT_MS.counterpart(release.family())?.name();
        self.resolve(release, |config, client| config.prefix(client.inner, &[release]) + name)
    }

    /// Returns the entry of the timeout, unless a new value has to go under another key. Streams passes a bare key to its
    /// producer, but compares its commit interval only with the prefixed one, and fails to start if that is shorter.
    pub(super) fn timeout_entry_to_edit(&self, release: Version) -> Option<ClientEntry<'_>> {
        let entry = self.timeout_entry(release)?;
        let Some(new_key) = self.new_timeout_key(release).filter(|key| key != entry.key) else {
            return Some(entry);
        };

        let [in_place, under_new_key] =
            [entry.key, &new_key].map(|key| self.count_problems(release, key, LONG_TIMEOUT));
        (in_place <= under_new_key).then_some(entry)
    }

    /// Counts the start-up failures and other problems that the client would have with `timeout` under `key`.
    fn count_problems(&self, release: Version, key: &str, timeout: i64) -> Option<usize> {
        let line = [(key.to_owned(), timeout.to_string())];
        self.resolve(release, |config, client| {
            let changed = config.with_changes(&line, &[], &config.prefix(client.inner, &[release]));
            changed
                .resolve_one(client.inner, release)
                .map(|after| after.refusals.len() + after.problems.len())
        })?
    }

    /// Finds the lowest timeout in `from..=to` that the client's other settings allow. A binary search works
    /// because they only impose lower limits.
    pub(crate) fn lowest_accepted_timeout(
        &self,
        release: Version,
        from: Millis,
        to: Millis,
    ) -> Option<Millis> {
        let Some(key) = self.new_timeout_key(release) else { return Some(from) };

        // The problems that remain with a very long timeout have other causes.
        let unrelated = self.count_problems(release, &key, LONG_TIMEOUT);
        let is_accepted = |timeout: i64| self.count_problems(release, &key, timeout) <= unrelated;
        if is_accepted(from.get()) {
            return Some(from);
        }
        if !is_accepted(to.get()) {
            return None;
        }

        let mut rejected = from.get();
        let mut accepted = to.get();
        while accepted - rejected > 1 {
            let middle = rejected.midpoint(accepted);
            if is_accepted(middle) {
                accepted = middle;
            } else {
                rejected = middle;
            }
        }
        Some(Millis::new(accepted))
    }
}

pub(super) fn sets_timeout_in_code(loader: &Client) -> bool {
    timeout_in_code(loader).is_some()
}

/// Returns the last timeout that code writes, even if a file that it loads later may replace it.
pub(super) fn timeout_in_code(client: &Client) -> Option<ClientEntry<'_>> {
    // In Streams, the key may have a prefix.
    let mut timeouts =
        client.entries().filter(|entry| entry.key.ends_with(key::TRANSACTION_TIMEOUT_MS.name()));
    timeouts.rfind(|entry| is_source_code(entry.source().file_name()))
}

/// Whether `file` is source code that neither constructs a client nor has a line that configures it.
pub(super) fn only_refers_to(client: &Client, file: &Source) -> bool {
    let is_elsewhere = |source: &Source| source.name() != file.name();

    is_source_code(file.file_name())
        && is_elsewhere(client.source())
        && client.entries().all(|entry| is_elsewhere(entry.source()))
}

/// Returns the participant whose timeout setting takes precedence.
pub(crate) fn timeout_owner(participants: &[Participant]) -> Option<&Participant> {
    let roles = [Role::Streams, Role::Connector, Role::ConnectWorker, Role::MirrorMaker, Role::Producer];
    let may_set =
        |role: &Role| *role != Role::Connector || !participants.iter().any(Participant::forbids_override);
    roles
        .into_iter()
        .filter(may_set)
        .find_map(|role| participants.iter().find(|participant| participant.role == role))
}

fn transactional_producer(participants: &[Participant]) -> Option<&Participant> {
    participants
        .iter()
        .find(|participant| participant.role == Role::Producer && participant.has_transactional_id())
}

/// Returns the roles that take part in the transaction window: the broker, and either the plain clients or
/// the frameworks.
pub(crate) fn roles_in_window(participants: &[Participant]) -> Vec<Role> {
    let present = |roles: &[Role]| -> Vec<Role> {
        roles
            .iter()
            .copied()
            .filter(|role| participants.iter().any(|participant| participant.role == *role))
            .collect()
    };
    let frameworks = present(&[Role::Streams, Role::ConnectWorker, Role::Connector]);
    let is_plain = frameworks.is_empty() || transactional_producer(participants).is_some();
    let clients = if is_plain { present(&[Role::Producer, Role::Consumer]) } else { frameworks };
    [clients, present(&[Role::Broker])].concat()
}

/// Selects the participant for a role, preferring a transactional one and then the one closest to the
/// transactional producer. Emits a note if there were several candidates.
pub(crate) fn select_for_role(
    participants: &[Participant],
    role: Role,
    notices: &mut dyn Notices,
) -> Option<Participant> {
    let producer = transactional_producer(participants);
    let preference = |candidate: &Participant| {
        let closeness =
            producer.map(|producer| Closeness::of(&producer.configured, false, &candidate.configured));
        (candidate.has_transactional_id(), closeness)
    };

    // Of equally good candidates, the first wins. `max_by_key` would return the last.
    let candidates = participants.iter().filter(|participant| participant.role == role);
    let picked = candidates.clone().min_by_key(|candidate| Reverse(preference(candidate)))?;
    let with_loaders = picked.with_loaders(participants);

    let count = candidates.clone().filter(|candidate| counts_as_choice(candidate, picked)).count();
    let is_declared_consumer = role == Role::Consumer && picked.configured.declared().is_some();
    let uses_all = picked.is_declared_writer() || is_declared_consumer;
    if count > 1 && role != Role::Broker && !uses_all {
        let has_profiles = candidates.clone().any(|candidate| candidate.configured.profile().is_some());
        notices.note(&describe_choice(picked, count, has_profiles));
    }
    Some(with_loaders)
}

/// Whether `candidate` is one of the configurations from which `picked` was chosen.
fn counts_as_choice(candidate: &Participant, picked: &Participant) -> bool {
    // The clients that load a file are not alternatives to it, or to each other: all of them are sized.
    if picked.configured.is_loaded_by(&candidate.configured) {
        return false;
    }
    if picked.needs_loaders_sized() && !picked.configured.is_same(&candidate.configured) {
        return false;
    }
    !only_refers_to(&candidate.configured, picked.configured.source())
}

/// Says that `picked` is used, of `count` configurations with its role.
fn describe_choice(picked: &Participant, count: usize, has_profiles: bool) -> String {
    let path = picked.configured.source().name();
    let role = picked.role;
    let unlabelled = if has_profiles { "no profile" } else { "the first" };
    let label = picked.configured.label().unwrap_or_else(|| unlabelled.into());
    let hint = if has_profiles { "; select another with --profile" } else { "" };
    format!("{path}: using one of {count} {role} configurations ({label}){hint}")
}
