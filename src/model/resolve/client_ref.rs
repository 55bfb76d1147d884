//! A reference to one client of a configuration, for comparing it across releases.

use super::config::ClientConfig;
use crate::{
    base::{source::escaped, version::Version},
    input::client::Client,
    kafka::Role,
    model::{effective::Effective, framework::FrameworkClientName},
};

/// A reference to one client, independent of the release.
#[derive(Clone, Copy)]
pub struct ClientRef<'a> {
    /// The configuration that creates the client.
    pub subject: &'a ClientConfig<'a>,
    /// The client as it is configured, with its entries.
    pub configured: &'a Client,
    /// The client's role.
    pub role: Role,
    /// The client's name within the framework that creates it, if any.
    pub inner: Option<FrameworkClientName<'a>>,
}

impl<'a> ClientRef<'a> {
    /// Returns the clients that `config` creates in either of the two releases.
    pub fn all(config: &'a ClientConfig<'a>, versions: [Version; 2]) -> Vec<Self> {
        let configured = config.client;
        if config.role.client().is_some() {
            return vec![Self { subject: config, configured, role: config.role, inner: None }];
        }

        let after = config.resolve_known_settings(None, versions[1]);
        // If a framework rejects its own settings, it is unknown which clients it would create.
        let is_rejected = !after.is_empty()
            && after.iter().all(|client| {
                let refusal = client.effective.construction().refusal;
                refusal.is_some_and(|refusal| refusal.framework_key.is_some())
            });
        let before = if is_rejected { Vec::new() } else { config.resolve_known_settings(None, versions[0]) };

        let mut clients: Vec<Self> = Vec::new();
        for client in before.into_iter().chain(after) {
            if clients.iter().all(|listed| listed.inner != client.inner) {
                clients.push(Self {
                    subject: config,
                    configured,
                    role: client.effective.role,
                    inner: client.inner,
                });
            }
        }
        clients
    }

    /// Resolves the client's effective values. Returns `None` if the release has no such client.
    pub fn resolve(&self, version: Version) -> Option<Effective<'a>> {
        self.subject.resolve_one(self.inner, version)
    }

    /// Returns the client's name within its framework, or else its role.
    pub fn name(&self) -> String {
        self.inner.map_or_else(|| self.role.name().replace('-', " "), |inner| inner.qualified_name())
    }

    /// Returns the client's name together with its bean, channel and profile.
    pub(crate) fn title(&self) -> String {
        self.configured
            .label()
            .map_or_else(|| self.name(), |label| format!("{} ({})", self.name(), escaped(&label)))
    }

    /// Returns the id that `ackward guarantees` shows for the client.
    pub(crate) fn id(&self) -> String {
        self.configured.identity().id(Some(self.role), self.inner.map(|inner| inner.qualified_name()))
    }

    /// Formats the location of an entry: `line 3`, or `path:3` if it is in another file.
    pub(crate) fn format_location(&self, entry: usize) -> String {
        self.configured.entry(entry).describe()
    }

    /// The line on which an entry begins.
    pub fn line(&self, entry: usize) -> usize {
        self.configured.entry(entry).line
    }
}
