//! Connects a transactional producer with the consumers whose offsets it commits.

use crate::{input::document::Document, kafka::key};

/// A client's part in committing offsets within a transaction. A producer and a consumer of one service belong
/// together if they have the same route.
#[derive(Clone)]
pub(crate) struct OffsetLink {
    pub(crate) route: OffsetRoute,
    /// Whether the client is known to use the route. Otherwise it counts only if it is the only candidate.
    pub(crate) is_certain: bool,
}

/// The code that sends a consumer's offsets to a producer.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum OffsetRoute {
    /// A call of `sendOffsetsToTransaction`, by its file and offset.
    #[cfg(feature = "tree-sitter")]
    Call(String, usize),
    /// Spring's listener containers, if they have a Kafka transaction manager.
    ListenerContainer,
    /// A binder of Spring Cloud Stream, by its name.
    Binder(Option<String>),
    /// SmallRye's `KafkaTransactions`, whose input channel has `commit-strategy=ignore`.
    Channel,
}

impl Document {
    pub(crate) fn has_transactional_id(&self) -> bool {
        key::TRANSACTIONAL_ID.counterpart(self.family()).is_some_and(|key| {
            self.last(key.name()).is_some()
                || self.framework_settings().iter().any(|given| given.key == key.name())
        })
    }
}
