//! The key prefixes that frameworks and shared files use to restrict a setting to one kind of client.

use super::ClientType;

/// A set of client prefixes that are used together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PrefixKind {
    /// The prefixes of Streams, Connect workers, MirrorMaker 2 and shared files.
    Plain,
    /// The prefixes that a connector uses to override its worker's client settings.
    Override,
    /// The prefixes that target a specific consumer of a Streams application.
    StreamsConsumer,
}

impl PrefixKind {
    pub(crate) const ALL: [Self; 3] = [Self::Plain, Self::Override, Self::StreamsConsumer];

    /// Returns each prefix of this kind, paired with the client that it applies to.
    pub(crate) const fn prefixes(self) -> [(&'static str, ClientType); 3] {
        use ClientType::{Admin, Consumer, Producer};
        match self {
            Self::Plain => {
                [(Producer.prefix(), Producer), (Consumer.prefix(), Consumer), (Admin.prefix(), Admin)]
            }
            Self::Override => [
                ("producer.override.", Producer),
                ("consumer.override.", Consumer),
                ("admin.override.", Admin),
            ],
            Self::StreamsConsumer => [
                ("main.consumer.", Consumer),
                ("restore.consumer.", Consumer),
                ("global.consumer.", Consumer),
            ],
        }
    }

    /// Strips a client prefix from `key`, returning the client and the unprefixed key.
    pub(crate) fn split(self, key: &str) -> Option<(ClientType, &str)> {
        self.prefixes().into_iter().find_map(|(prefix, client)| Some((client, key.strip_prefix(prefix)?)))
    }
}
