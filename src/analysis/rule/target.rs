//! The file or client to check, together with the context that the caller supplies.

use super::options::Options;
use crate::{
    analysis::finding::{ClientId, FileId},
    base::{stage::Stage, version::VersionSet},
    input::client::{Client, ParsedFile},
    kafka::Role,
    model::classify::Classification,
};

/// A file to check.
#[derive(Clone, Copy)]
pub struct File<'a> {
    /// The index of the file among the files of the run.
    pub id: FileId,
    /// The file with its clients.
    pub parsed: &'a ParsedFile,
    /// The kind of configuration in the file, including its client roles.
    pub classification: &'a Classification,
}

/// One client of a file to check.
#[derive(Clone, Copy)]
pub(crate) struct ClassifiedClient<'a> {
    pub(crate) id: ClientId,
    pub(crate) client: &'a Client,
    pub(crate) classification: &'a Classification,
}

impl<'a> File<'a> {
    pub(crate) fn clients(&self) -> impl Iterator<Item = ClassifiedClient<'a>> + use<'a> {
        let file = self.id.0;
        let clients = self.classification.zip_clients(self.parsed).enumerate();
        clients.map(move |(part, (client, classification))| ClassifiedClient {
            id: ClientId { file: FileId(file), part },
            client,
            classification,
        })
    }
}

impl ClassifiedClient<'_> {
    /// Returns the releases to check: `requested`, the client's declared releases, or both.
    pub(super) fn releases(&self, requested: VersionSet, options: &Options) -> VersionSet {
        options.certainty.releases_of(self.client, requested)
    }
}

/// A file or one of its clients, the releases to check it against, and the context that the finding policy needs.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct CheckTarget<T> {
    pub(crate) subject: T,
    pub(crate) releases: VersionSet,
    /// Whether neither the user nor the project names the release.
    pub(crate) is_release_guessed: bool,
    /// Whether the user specified the file's role, which confirms that its settings reach a client.
    pub(crate) is_role_given: bool,
    /// Whether the file is in a directory of tests.
    pub(crate) is_test: bool,
    /// Whether the file's module is known to use Kafka Streams.
    pub(crate) is_beside_streams: bool,
    /// The stage that the file's path in its repository names.
    pub(crate) path_stage: Stage,
}

pub(crate) type FileTarget<'a> = CheckTarget<File<'a>>;
pub(crate) type ClientTarget<'a> = CheckTarget<ClassifiedClient<'a>>;

impl<T: Copy> CheckTarget<T> {
    /// Creates a target whose classification is trusted as if the user had specified the role.
    pub(crate) const fn new(subject: T, releases: VersionSet) -> Self {
        Self {
            subject,
            releases,
            is_release_guessed: false,
            is_role_given: true,
            is_test: false,
            is_beside_streams: false,
            path_stage: Stage::Unnamed,
        }
    }

    /// Returns a copy of this target with different releases.
    pub(crate) const fn with_releases(&self, releases: VersionSet) -> Self {
        Self { releases, ..*self }
    }

    /// Returns a target with the same releases and context for another subject.
    pub(crate) const fn with_subject<U>(&self, subject: U) -> CheckTarget<U> {
        let Self {
            releases, is_release_guessed, is_role_given, is_test, is_beside_streams, path_stage, ..
        } = *self;
        CheckTarget {
            subject,
            releases,
            is_release_guessed,
            is_role_given,
            is_test,
            is_beside_streams,
            path_stage,
        }
    }
}

impl<'a> FileTarget<'a> {
    /// Returns a target for each client of the file.
    pub(crate) fn clients(&self) -> impl Iterator<Item = ClientTarget<'a>> {
        self.subject.clients().map(|client| self.with_subject(client))
    }

    /// Returns the clients that are compared with those of other files. Of a file with parts, these are only the
    /// connectors, because its other clients may be unrelated to the group.
    pub(crate) fn group_members(&self) -> impl Iterator<Item = ClientTarget<'a>> {
        let is_one_client = self.subject.parsed.parts().is_empty();
        self.clients().filter(move |client| {
            is_one_client || client.subject.classification.kind.role() == Some(Role::Connector)
        })
    }
}

impl ClientTarget<'_> {
    /// Returns a copy of this target with the releases that its file declares, if they apply.
    pub(in crate::analysis) fn with_declared_releases(&self, options: &Options) -> Self {
        self.with_releases(self.subject.releases(self.releases, options))
    }
}
