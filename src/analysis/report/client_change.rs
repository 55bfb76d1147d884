//! The differences in the values and the releases of the clients between two revisions.

use crate::{analysis::rows::ChangedValue, base::version::VersionSet, kafka::Role};

/// Everything that a change does to Kafka settings.
#[derive(Default)]
pub(crate) struct ValueChanges {
    pub(crate) clients: Vec<ClientChange>,
    pub(crate) not_compared: Vec<UncomparedFile>,
}

/// A file with changed Kafka settings whose effect is unknown.
pub(crate) struct UncomparedFile {
    pub(crate) path: String,
    /// The current lines of those settings. A deleted setting has none.
    pub(crate) lines: Vec<usize>,
}

/// The changes of a client that are the same in a group of its environments.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ClientChange {
    pub(crate) service: String,
    /// The name by which a reader knows the service.
    pub(crate) label: String,
    pub(crate) id: String,
    /// The place of the call that creates the client in code. Each of its callers has an id of its own.
    pub(crate) call: Option<String>,
    /// Whether only settings suggest that there is such a client.
    pub(crate) is_inferred: bool,
    pub(crate) role: Option<Role>,
    pub(crate) environments: Vec<String>,
    /// All environments of the client.
    pub(crate) all_environments: Vec<String>,
    pub(crate) status: ChangeStatus,
    /// The releases before and after. A side is empty if the client does not exist there.
    pub(crate) releases: [VersionSet; 2],
    /// Whether each of those is only assumed.
    pub(crate) is_release_assumed: [bool; 2],
    /// For a client that did not run before, the guarantees that it has as written.
    pub(crate) guarantees: Vec<&'static str>,
    /// Whether the client is certain to fail to start, before and after.
    pub(crate) fails_to_start: [bool; 2],
    pub(crate) settings: Vec<ChangedValue>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
#[cfg_attr(not(feature = "system"), allow(dead_code, reason = "a comparison needs git"))]
pub(crate) enum ChangeStatus {
    Added,
    AddedEnvironment,
    Changed,
    Removed,
    RemovedEnvironment,
}

impl ValueChanges {
    pub(crate) const fn is_empty(&self) -> bool {
        self.clients.is_empty() && self.not_compared.is_empty()
    }
}

impl ClientChange {
    /// Whether the client is known to get another release.
    pub(crate) fn has_other_release(&self) -> bool {
        let [from, to] = self.releases;
        from != to && !from.is_empty() && !to.is_empty() && self.is_release_assumed == [false; 2]
    }
}
