//! A file or a part of one, prepared for the rules.

use std::cell::OnceCell;

use super::{
    completeness::{Completeness, key_behind_prefix},
    edition::Edition,
    options::Options,
    shown::shown,
    target::Target,
};
use crate::{
    analysis::finding::{FileId, Finding},
    base::version::{Family, Version, VersionSet, releases},
    input::document::{Document, Entry, Reader},
    kafka::{Client, Default, KEY_COUNT, KeyId, Role, java_trim, key},
    model::classify::{Classification, Kind},
    model::effective::exists,
    model::framework,
    model::resolve::ClientSettings,
};

/// The settings of a file or part, with the facts that rules and the policy share.
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a file, not states")]
pub(super) struct RuleInput<'a> {
    pub(super) id: FileId,
    pub(super) document: &'a Document,
    /// The releases to check.
    pub(super) releases: VersionSet,
    /// Whether the user chose the releases, rather than a build file or an image.
    pub(super) is_release_given: bool,
    /// See [`Target`].
    pub(super) is_role_given: bool,
    pub(super) is_test: bool,
    pub(super) edition: Edition,
    /// `Shared` if it configures several clients.
    pub(super) role: Role,
    /// The settings of each role.
    pub(super) views: Vec<ClientSettings<'a>>,
    /// The input of its framework. Empty for plain clients.
    pub(super) frameworks: Vec<framework::File<'a>>,
    /// Whether it has only keys that every role knows.
    pub(super) is_undecided: bool,
    /// Whether the evidence for its role is weak.
    pub(super) is_doubtful: bool,
    /// Whether it is for the Scala clients, which Kafka had up to 1.1.1.
    pub(super) is_scala: bool,
    classification: &'a Classification,
    pub(super) completeness: Completeness,
    /// For each entry, the client key that it sets, whatever its prefix.
    pub(super) keys: Vec<Option<KeyId>>,
    /// For each key index, whether some role receives the key.
    given: [bool; KEY_COUNT],
    /// The value of each entry as messages show it, computed on demand.
    shown: Vec<OnceCell<Box<str>>>,
}

impl<'a> RuleInput<'a> {
    /// `None` if no rule applies to the file.
    pub(super) fn of(target: &Target<'a>, options: &Options) -> Option<Self> {
        let file = &target.file;
        let document = file.document;
        let views: Vec<_> =
            file.classification.views.iter().map(|view| ClientSettings::new(view, document)).collect();
        let role = match (file.classification.kind.role(), views.as_slice()) {
            (_, []) => return None,
            (Some(role), _) => role,
            (None, _) => Role::Shared,
        };
        let mut keys: Vec<Option<KeyId>> =
            document.entries().map(|entry| key_behind_prefix(entry.key)).collect();
        let mut given = [false; KEY_COUNT];
        for written in views.iter().flat_map(|view| &view.written) {
            let key = KeyId::named_in(document.family(), written.key);
            let Some(key) = key.and_then(|key| key.counterpart(Family::Java)) else { continue };
            given[key.index()] = true;
            if let Some(known) = written.by.entry().and_then(|entry| keys.get_mut(entry)) {
                known.get_or_insert(key);
            }
        }
        let frameworks: Vec<_> = views.iter().flat_map(ClientSettings::frameworks).collect();
        for (entry, key) in frameworks.iter().flat_map(framework::File::reaching) {
            keys[entry].get_or_insert(key);
        }
        let completeness = match file.classification.kind {
            _ if options.for_client(document).complete => Completeness::Complete,
            // Beans and environment variables complete a framework's files.
            _ if document.is_completed() || document.reader().is_some_and(Reader::is_of_application) => {
                Completeness::Snippet
            }
            kind if kind.is_client() => Completeness::of(document, &keys),
            _ => Completeness::Fragment,
        };
        Some(Self {
            id: file.id,
            document,
            releases: target.releases,
            is_release_given: !options.as_named,
            is_role_given: target.is_role_given,
            is_test: target.is_test,
            edition: target.edition,
            role,
            is_undecided: file.classification.kind == Kind::Client,
            is_doubtful: file.classification.is_doubtful,
            is_scala: file.classification.is_scala,
            classification: file.classification,
            completeness,
            views,
            frameworks,
            keys,
            given,
            shown: vec![OnceCell::new(); document.entries().len()],
        })
    }

    /// The releases on which a Java client reads the file. Up to 1.1.1, the Scala clients read a file with their
    /// keys.
    pub(super) fn read_by_java(&self, clients: VersionSet) -> VersionSet {
        if self.is_scala { clients.intersection(releases!("2.0.0"..)) } else { clients }
    }

    /// Whether a finding holds for every role that may read the file.
    pub(super) fn is_about_all(&self, finding: &Finding) -> bool {
        let exists = |role| finding.clients.iter().any(|version| exists(role, version));
        self.views.iter().all(|view| finding.roles.contains(&view.role) || !exists(view.role))
    }

    /// Whether the keys have an application's own prefix, under which it may have other settings too.
    pub(super) const fn is_prefixed(&self) -> bool {
        self.classification.is_prefixed
    }

    /// Whether an application framework creates the client.
    pub(super) fn is_application(&self) -> bool {
        self.document.reader().is_some_and(Reader::is_of_application)
    }

    /// Whether the client is really created. A framework configures every role, used or not.
    pub(super) fn is_in_use(&self) -> bool {
        !self.is_application() || self.entry_specific_to(self.role).is_some()
    }

    /// The first entry that a client of this role reads and an admin client does not.
    pub(super) fn entry_specific_to(&self, role: Role) -> Option<usize> {
        let client = role.client()?;
        let is_specific = |key: KeyId| key.is_known_to(client) && !key.is_known_to(Client::Admin);
        self.keys.iter().position(|key| key.is_some_and(is_specific))
    }

    /// Whether some role receives the key.
    pub(super) fn writes(&self, key: KeyId) -> bool {
        self.given[key.index()]
    }

    /// Whether `bootstrap.servers` is set and not empty.
    pub(super) fn names_brokers(&self) -> bool {
        self.views.iter().flat_map(|view| &view.written).any(|written| {
            written.key == key::BOOTSTRAP_SERVERS.name() && !java_trim(written.value).is_empty()
        })
    }

    /// An entry's value as messages show it. It is cached, because many findings can quote one long value.
    pub(super) fn shown(&self, entry: Entry<'_>) -> &str {
        self.shown[entry.index].get_or_init(|| shown(entry.key, entry.value).into())
    }

    /// Whether one of the file's clients fails to start without the key.
    pub(super) fn requires(&self, key: KeyId) -> bool {
        if self.document.given().iter().any(|given| given.key == key.name()) {
            return false;
        }
        key == key::BOOTSTRAP_SERVERS
            || self.views.iter().filter_map(|view| view.role.client()).any(|client| {
                let newest = key.definition(client, Version::NEWEST);
                newest.is_some_and(|definition| definition.default == Default::Required)
            })
    }
}
