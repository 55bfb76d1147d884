//! The channels that an application's source code uses.

use crate::input::document::ClientKind;

/// The channels that annotations name. The default stands for code that is not in view.
#[derive(Clone, Default)]
pub(crate) struct DeclaredChannels {
    /// The channels that Quarkus attaches to Kafka unless they name a connector.
    pub(crate) attachable: Vec<(ClientKind, String)>,
    /// The channels that are injected as `KafkaTransactions`.
    pub(crate) transactional: Vec<String>,
    /// All channels that are used, or `None` if there may be others.
    pub(crate) used: Option<Vec<String>>,
}

impl DeclaredChannels {
    /// Whether no code uses a channel. Only letters and digits count, as in the name of a variable.
    pub(super) fn is_unused(&self, channel: &str) -> bool {
        let relaxed = |name: &str| name.replace(|char: char| !char.is_alphanumeric(), "").to_lowercase();
        self.used.as_ref().is_some_and(|used| used.iter().all(|name| relaxed(name) != relaxed(channel)))
    }
}
