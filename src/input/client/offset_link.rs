//! Connects a transactional producer with the consumers whose offsets it commits.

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
