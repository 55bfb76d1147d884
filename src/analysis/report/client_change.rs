//! The differences in the values and the release of one client between two revisions.

use crate::{analysis::rows::ChangedValue, base::version::VersionSet, kafka::Role};

/// The changes of a client that are the same in a group of its environments.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ClientChange {
    pub(crate) service: String,
    pub(crate) id: String,
    pub(crate) role: Role,
    pub(crate) environments: Vec<String>,
    /// All environments of the client.
    pub(crate) all_environments: Vec<String>,
    pub(crate) status: ChangeStatus,
    /// The releases before and after. A side is empty if the client does not exist there.
    pub(crate) releases: [VersionSet; 2],
    pub(crate) settings: Vec<ChangedValue>,
}

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
#[cfg_attr(not(feature = "system"), allow(dead_code, reason = "a comparison needs git"))]
pub(crate) enum ChangeStatus {
    Added,
    Changed,
    Removed,
}
