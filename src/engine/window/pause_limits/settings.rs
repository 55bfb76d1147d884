//! Reads the current value of a limit, and finds the file and the line that would raise it.

use super::{LimitSearch, rounded};
use crate::{
    analysis::txn_window::{millis::Millis, pause::PauseLimit},
    base::version::{Family, Version},
    engine::window::{code_edits::insert_similar_line, loaders::RunningClient, participant::Participant},
    input::{
        client::{Client, ClientEntry},
        document::Syntax,
        reader::is_source_code,
    },
    kafka::{Definition, KeyId, Role},
};

impl<'a> LimitSearch<'a> {
    /// Whether the client of `role` may run with another value of `key`. A written value counts below an outside source.
    fn may_differ(&self, role: Role, key: KeyId, is_written: bool) -> bool {
        self.clients.overrides.iter().any(|line| line.key == key.name())
            || (!is_written && self.client_of(role).is_some_and(|client| client.may_override(key)))
    }

    fn client_of(&self, role: Role) -> Option<RunningClient<'a>> {
        if role == Role::Producer { self.producer } else { self.consumer }
    }

    /// Returns the file or the code in which the client of `role` must change `key`.
    pub(super) fn owner_of(&self, role: Role, key: KeyId) -> Option<&'a Participant> {
        Some(self.client_of(role)?.owner_of(self.clients.request.client, role, key))
    }

    /// Returns a setting of the client of `role`, or the release's default if that client has no file.
    pub(super) fn setting(&self, role: Role, key: KeyId) -> Option<PauseLimit> {
        let release = self.clients.request.client;
        let Some(owner) = self.owner_of(role, key) else {
            let default = self.definition(role, key)?.default.value().as_number()?;
            return Some(self.limit(role, key, Millis::new(default)));
        };

        owner.read_as_written(release, role, |config, client| {
            let mut limit = self.limit(
                role,
                key,
                Millis::new(client.effective.setting(key)?.number_under_classic_protocol()?),
            );
            let entry = client.entry(key);
            let source = entry.map_or(owner.configured.source(), |entry| entry.source());
            limit.path = Some(source.name().into());
            limit.line_number = entry.map(|entry| entry.line);
            limit.is_certain = !self.may_differ(role, key, entry.is_some());
            limit.key = match entry {
                Some(entry) if is_source_code(source.file_name()) => entry.key.into(),
                Some(entry) => entry.raw_key().into(),
                None => owner.configured.name_of(&(config.prefix(client.inner, &[release]) + &limit.key)),
            };

            if let Some(template) = line_template(&owner.configured, entry, &limit.key) {
                limit.template = template;
                return Some(limit);
            }

            limit.template = Syntax::Properties.format_line(&limit.key, PauseLimit::VALUE);
            match &owner.file_for_new_lines {
                Some(file) if entry.is_none() => limit.path = Some(file.name().into()),
                _ => limit.suits_file = false,
            }
            Some(limit)
        })
    }

    /// Returns the definition of `key`, if the release has it for the client of `role`.
    pub(super) fn definition(&self, role: Role, key: KeyId) -> Option<&'static Definition> {
        let release = self.clients.request.client;
        key.counterpart(release.family())?.definition(role.client()?, release)
    }

    pub(super) fn limit(&self, client: Role, id: KeyId, current: Millis) -> PauseLimit {
        let key = id.counterpart(self.clients.request.client.family()).unwrap_or(id).name();
        let template = Syntax::Properties.format_line(key, PauseLimit::VALUE);
        PauseLimit {
            client,
            id,
            path: None,
            line_number: None,
            key: key.into(),
            template,
            suits_file: true,
            current,
            retries: None,
            longest_pause: None,
            is_certain: false,
            condition: None,
            possible_input: None,
            required: Some(rounded(self.needed.wide())),
        }
    }

    pub(super) fn broker_setting(&self, name: &str) -> Option<Millis> {
        let brokers = self.clients.brokers;
        if let Some(fact) = brokers.settings.get(name) {
            return fact.value.trim().parse().ok().map(Millis::new);
        }
        let default = || brokers.default_where_unknown(name, brokers.version.unwrap_or(Version::NEWEST));
        brokers.value(name).or_else(default)?.as_number().map(Millis::new)
    }
}

/// Returns the line that sets `key`, in the syntax of the file that has `entry`, or else of the client's own file.
/// Returns `None` for source code that has no line to copy.
fn line_template(client: &Client, entry: Option<ClientEntry<'_>>, key: &str) -> Option<String> {
    let source = entry.map_or(client.source(), |entry| entry.source());
    if !is_source_code(source.file_name()) {
        let written = entry.and_then(|entry| Some(entry.setting()?.location()?.entry()));
        let syntax = written.map_or_else(|| client.syntax(), |entry| entry.document().syntax());
        // A nested key has only the end of its path on its line.
        let name = match written {
            Some(entry) if syntax == Syntax::Yaml => entry.source().text(entry.key_span),
            _ => key.into(),
        };
        return Some(syntax.format_line(&name, PauseLimit::VALUE));
    }

    // The copied line has a string for its value, which only the Java client is known to parse.
    let can_copy = client.family() == Family::Java && (entry.is_some() || client.name_of(key) == key);
    if !can_copy {
        return None;
    }
    let mut models = entry
        .into_iter()
        .chain(client.entries().rev())
        .filter(|model| model.source().name() == source.name());
    let (_, change) = models.find_map(|model| insert_similar_line(model, key, PauseLimit::VALUE))?;
    Some(change.text.trim().into())
}
