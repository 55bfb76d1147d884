//! Whether a Flink sink or a Streams application asks for exactly-once, however much else is unknown about it.

use crate::{
    analysis::rule::PROCESSING_GUARANTEE,
    base::source::FileSpan,
    input::{
        client::{ClientEntry, LayeredClient},
        document::Host,
    },
    kafka::Role,
    model::resolve::ResolvedClient,
};

/// The mode that the lines of a producer's framework select.
#[derive(Clone, Debug, Default)]
pub(crate) enum DeliveryMode {
    ExactlyOnce(FileSpan),
    Weaker(FileSpan),
    /// No line selects a mode.
    Unset,
    /// The mode is chosen at run time, or the client has no such framework.
    #[default]
    Unknown,
}

impl DeliveryMode {
    pub(super) fn of(client: &ResolvedClient<'_>) -> Self {
        // The mode of Streams also decides the isolation of its consumers.
        if client.effective.role != Role::Producer && client.inner.is_none() {
            return Self::Unknown;
        }
        if client.configured.host() == Some(Host::Flink) {
            return client.configured.layered().map_or(Self::Unknown, Self::of_sink);
        }
        if client.inner.is_none() {
            return Self::Unknown;
        }

        let line = client.configured.last(PROCESSING_GUARANTEE).filter(ClientEntry::has_text);
        let Some(line) = line else { return Self::Unset };
        match line.known_value().map(str::trim) {
            Some("exactly_once" | "exactly_once_beta" | "exactly_once_v2") => Self::ExactlyOnce(line.into()),
            Some("at_least_once") => Self::Weaker(line.into()),
            _ => Self::Unknown,
        }
    }

    fn of_sink(client: &LayeredClient) -> Self {
        if let Some(sink) = &client.commits.sink {
            return Self::ExactlyOnce(sink.guarantee.clone());
        }
        if let Some(line) = &client.commits.weaker_delivery {
            return Self::Weaker(line.clone());
        }
        if client.gaps.is_empty() { Self::Unset } else { Self::Unknown }
    }

    pub(crate) const fn is_exactly_once(&self) -> bool {
        matches!(self, Self::ExactlyOnce(_))
    }
}
