//! The clues in the contents of a file about the release of its clients.

use std::path::PathBuf;

use crate::base::version::Version;

/// The clues about a release that only a parsed file gives. By default there are none.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct ReleaseClues {
    /// Whether the file is for workers, connectors or containerised brokers. Of the build files, only a Dockerfile counts.
    pub(crate) runs_outside_application: bool,
    /// Whether the file is for brokers only, which do not use the client library of a build.
    pub(crate) has_only_brokers: bool,
    /// The release that a class name implies, such as that of Flink's connector.
    pub(crate) implied: Option<Version>,
    /// The modules that a manifest deploys, if each client that declares no release belongs to one.
    pub(crate) deployed_modules: Vec<PathBuf>,
    /// Whether a client logged its release. That is a fact, so it overrules all settings.
    pub(crate) is_logged: bool,
}
