//! The file or client to check, together with the context that the caller supplies.

use super::options::Options;
use crate::{
    analysis::finding::FileId, base::stage::Stage, base::version::VersionSet, input::document::Document,
    model::classify::Classification,
};

/// A file to check.
pub struct File<'a> {
    /// The index of the file among the files of the run.
    pub id: FileId,
    /// The index of `document` among the parts of its file, or 0 for a whole file.
    pub part: usize,
    /// The parsed file.
    pub document: &'a Document,
    /// The kind of configuration in the file, including its client roles.
    pub classification: &'a Classification,
}

impl<'a> File<'a> {
    /// Returns the releases to check: `requested`, the file's declared releases, or both.
    pub(super) fn releases(&self, requested: VersionSet, options: &Options) -> VersionSet {
        options.certainty.releases_of(self.document, requested)
    }

    /// Returns the parts of the file, or the file itself if it has none.
    pub(in crate::analysis) fn parts(&self) -> impl Iterator<Item = File<'a>> + use<'a> {
        let Self { id, part, document, classification } = *self;
        let parts = classification.zip_parts(document).zip(part..);
        parts.map(move |((document, classification), part)| File { id, part, document, classification })
    }
}

/// The subject of a check: a file or one of its parts, the releases to check it against, and the context that
/// the finding policy needs.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct CheckTarget<'a> {
    pub(crate) file: File<'a>,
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

impl<'a> CheckTarget<'a> {
    /// Creates a target whose classification is trusted as if the user had specified the role.
    pub(crate) const fn new(file: &File<'a>, releases: VersionSet) -> Self {
        Self {
            file: File { ..*file },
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
        Self { file: File { ..self.file }, releases, ..*self }
    }

    /// Returns a target for each part of the file, or this target if the file has no parts.
    pub(in crate::analysis) fn parts(&self) -> impl Iterator<Item = Self> {
        self.file.parts().map(|file| Self { file, ..*self })
    }

    /// Returns a copy of this target with the releases that its file declares, if they apply.
    pub(in crate::analysis) fn with_declared_releases(&self, options: &Options) -> Self {
        self.with_releases(self.file.releases(self.releases, options))
    }
}
