//! A client, prepared for the rules.

use std::{
    cell::{OnceCell, RefCell},
    collections::BTreeMap,
};

use super::{
    completeness::{Completeness, unprefixed_key},
    display::display_value,
    options::Options,
    target::ClientTarget,
};
use crate::{
    analysis::finding::{ClientId, FileId, Finding},
    base::{
        stage::Stage,
        version::{Family, Version, VersionSet, releases},
    },
    input::{
        client::{Client, ClientEntry},
        document::ClientKind,
    },
    kafka::{ClientType, Default, Definition, KEY_COUNT, KeyId, Role, Value, java_trim, key},
    model::{
        classify::{Classification, Kind},
        effective::exists,
        framework,
        resolve::{ClientConfig, ClientSettings},
    },
};

/// A client, prepared for the rules.
///
/// It is built once per check and contains the facts that the rules and the finding policy share: the
/// settings that each role receives, how complete the configuration is and how certain its role is. There is
/// always at least one view.
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a file, not states")]
pub(in crate::analysis) struct RuleInput<'a> {
    pub(in crate::analysis) id: FileId,
    pub(in crate::analysis) client_id: ClientId,
    pub(in crate::analysis) client: &'a Client,
    /// The releases to check.
    pub(in crate::analysis) releases: VersionSet,
    /// Those of the releases that may not be in use.
    pub(super) releases_in_doubt: VersionSet,
    /// Whether neither the user nor the project names the release.
    pub(super) is_release_guessed: bool,
    /// Whether the user specified the file's role; see [`CheckTarget`].
    pub(super) is_role_given: bool,
    pub(super) is_test: bool,
    pub(super) path_stage: Stage,
    /// The file's role, or `Shared` if it configures several clients.
    pub(super) role: Role,
    /// The settings of each role.
    pub(super) views: Vec<ClientSettings<'a>>,
    /// The file's settings as input for its framework. Empty for plain clients.
    pub(super) frameworks: Vec<framework::FrameworkConfig<'a>>,
    /// Whether the role is undecided because the file has only keys that are common to every role.
    pub(in crate::analysis) is_undecided: bool,
    /// Whether the file's role was inferred from weak evidence.
    pub(super) is_role_uncertain: bool,
    pub(super) is_beside_streams: bool,
    /// Whether the file is for the Scala clients, which Kafka shipped up to 1.1.1.
    pub(in crate::analysis) is_scala: bool,
    classification: &'a Classification,
    pub(super) completeness: Completeness,
    /// For each entry, the client key that it sets, whatever its prefix.
    pub(super) keys: Vec<Option<KeyId>>,
    /// For each key index, whether some role receives the key.
    received: [bool; KEY_COUNT],
    /// The value of each entry as messages show it, computed on demand.
    display_values: Vec<OnceCell<Box<str>>>,
    /// The effective settings of all clients on each release, computed on demand.
    effective_settings: RefCell<BTreeMap<Version, Vec<EffectiveSetting>>>,
}

/// A key, and the text of its effective value if it has a known one.
type EffectiveSetting = (&'static Definition, Option<String>);

impl<'a> RuleInput<'a> {
    /// Prepares a target for the rules. Returns `None` if no rule applies to the file.
    pub(in crate::analysis) fn of(target: &ClientTarget<'a>, options: &Options) -> Option<Self> {
        let subject = target.subject;
        let configured = subject.client;
        let views: Vec<_> =
            subject.classification.views.iter().map(|view| ClientSettings::new(view, configured)).collect();
        let role = match (subject.classification.kind.role(), views.as_slice()) {
            (_, []) => return None,
            (Some(role), _) => role,
            (None, _) => Role::Shared,
        };

        let mut keys: Vec<Option<KeyId>> =
            configured.entries().map(|entry| unprefixed_key(entry.key)).collect();
        let mut received = [false; KEY_COUNT];
        for setting in views.iter().flat_map(|view| &view.explicit) {
            let key = KeyId::named_in(configured.family(), setting.key);
            let Some(key) = key.and_then(|key| key.counterpart(Family::Java)) else { continue };
            received[key.index()] = true;
            if let Some(key_of_entry) = setting.by.entry().and_then(|entry| keys.get_mut(entry)) {
                key_of_entry.get_or_insert(key);
            }
        }

        let frameworks: Vec<_> = views.iter().flat_map(ClientSettings::frameworks).collect();
        for (entry, key) in frameworks.iter().flat_map(framework::FrameworkConfig::client_entries) {
            keys[entry].get_or_insert(key);
        }

        let completeness = if options.for_client(configured).complete {
            Completeness::Complete
        } else if configured.has_external_settings()
            || configured.client_kind().is_some_and(ClientKind::is_application_client)
        {
            // Beans and environment variables complete a framework's files.
            Completeness::Snippet
        } else if subject.classification.kind.is_client() {
            Completeness::of(configured, &keys)
        } else {
            Completeness::Fragment
        };

        Some(Self {
            id: subject.id.file,
            client_id: subject.id,
            client: configured,
            releases: target.releases,
            releases_in_doubt: options.certainty.in_doubt_for(configured),
            is_release_guessed: target.is_release_guessed,
            is_role_given: target.is_role_given,
            is_test: target.is_test,
            is_beside_streams: target.is_beside_streams,
            path_stage: target.path_stage,
            role,
            is_undecided: subject.classification.kind == Kind::Client,
            is_role_uncertain: subject.classification.is_doubtful,
            is_scala: subject.classification.is_scala,
            classification: subject.classification,
            completeness,
            views,
            frameworks,
            keys,
            received,
            display_values: vec![OnceCell::new(); configured.entries().len()],
            effective_settings: RefCell::default(),
        })
    }

    /// Returns the subset of `releases` on which a Java client reads the file. Up to 1.1.1, a file with Scala
    /// client keys is read by the Scala clients instead.
    pub(in crate::analysis) fn java_client_releases(&self, releases: VersionSet) -> VersionSet {
        if self.is_scala { releases.intersection(releases!("2.0.0"..)) } else { releases }
    }

    /// Returns the configuration of each role, which can be resolved on any release.
    pub(super) fn configs(&self) -> Vec<ClientConfig<'a>> {
        ClientConfig::of(self.client, self.classification, self.completeness == Completeness::Complete)
    }

    /// Whether every client that knows `key` runs with the value `text` on a release. At least one must know it.
    pub(super) fn has_effective_value(&self, key: KeyId, text: &str, release: Version) -> bool {
        // Many findings can ask, so each release is resolved only once.
        let mut by_release = self.effective_settings.borrow_mut();
        let settings = by_release.entry(release).or_insert_with(|| self.resolve_settings(release));

        let mut of_key = settings.iter().filter(|(definition, _)| definition.key == key).peekable();
        of_key.peek().is_some()
            && of_key.all(|(definition, effective)| {
                Value::parse(definition.kind, text).is_ok_and(|value| Some(value.to_string()) == *effective)
            })
    }

    fn resolve_settings(&self, release: Version) -> Vec<EffectiveSetting> {
        let mut settings = Vec::new();
        for config in &self.configs() {
            for client in config.resolve(release) {
                for setting in &client.effective.settings {
                    let is_known = !matches!(setting.value, Value::Null | Value::Unknown);
                    settings.push((setting.definition, is_known.then(|| setting.value.to_string())));
                }
            }
        }
        settings
    }

    /// Whether a finding holds for every role that may read the file.
    pub(super) fn affects_all_roles(&self, finding: &Finding) -> bool {
        let exists = |role| finding.releases.iter().any(|version| exists(role, version));
        self.views.iter().all(|view| finding.roles.contains(&view.role) || !exists(view.role))
    }

    /// Whether the keys have an application-defined prefix, which non-Kafka settings may share.
    pub(super) const fn is_prefixed(&self) -> bool {
        self.classification.is_prefixed
    }

    /// Whether an application framework creates the client.
    pub(in crate::analysis) fn is_application(&self) -> bool {
        self.client.client_kind().is_some_and(ClientKind::is_application_client)
    }

    /// Whether the application appears to use this client. Frameworks configure every role, so their clients
    /// count only if they have a role-specific setting.
    pub(super) fn is_in_use(&self) -> bool {
        !self.is_application() || self.entry_specific_to(self.role).is_some()
    }

    /// Returns the index of the first entry that is specific to `role`, meaning that an admin client does not
    /// read it.
    pub(in crate::analysis) fn entry_specific_to(&self, role: Role) -> Option<usize> {
        let client = role.client()?;
        let is_specific = |key: KeyId| key.is_known_to(client) && !key.is_known_to(ClientType::Admin);
        self.keys.iter().position(|key| key.is_some_and(is_specific))
    }

    /// Whether the file sets `key` for at least one of its clients.
    pub(super) fn sets_key(&self, key: KeyId) -> bool {
        self.received[key.index()]
    }

    /// Whether `bootstrap.servers` is set and not empty.
    pub(super) fn has_bootstrap_servers(&self) -> bool {
        self.views.iter().flat_map(|view| &view.explicit).any(|setting| {
            setting.key == key::BOOTSTRAP_SERVERS.name() && !java_trim(setting.value).is_empty()
        })
    }

    /// Returns an entry's value formatted for messages. The result is cached, because many findings can quote
    /// one long value.
    pub(super) fn display_value(&self, entry: ClientEntry<'_>) -> &str {
        self.display_values[entry.index].get_or_init(|| display_value(entry.key, entry.marked_value()).into())
    }

    /// Whether one of the file's clients fails to start without the key.
    pub(super) fn requires_key(&self, key: KeyId) -> bool {
        if self.client.framework_settings().iter().any(|supplied| supplied.key == key.name()) {
            return false;
        }
        key == key::BOOTSTRAP_SERVERS
            || self.views.iter().filter_map(|view| view.role.client()).any(|client| {
                let newest = key.definition(client, Version::NEWEST);
                newest.is_some_and(|definition| definition.default == Default::Required)
            })
    }
}
