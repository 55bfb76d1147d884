//! The types of application that run a transactional producer. Each has its own descriptions of the inputs,
//! documented defaults and restart behaviour.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::EnumMessage as _;

use super::{
    inputs::{DEFAULT_TIMEOUT, InputName},
    millis::Millis,
};
use crate::{
    base::version::{Family, Version, release},
    kafka::{ClientType, key},
};

/// The type of application that runs the producer.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    JsonSchema,
    strum::IntoStaticStr,
    strum::EnumMessage,
    strum::VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Driver {
    /// A standalone producer
    #[strum(message = "a plain producer")]
    Plain,
    /// A consume-transform-produce loop
    #[strum(message = "a consume-transform-produce loop")]
    Loop,
    /// Kafka Streams under exactly-once
    #[strum(message = "Kafka Streams with exactly-once")]
    Streams,
    /// A Connect source connector on a worker with exactly-once source support
    #[strum(message = "a Connect source connector with exactly-once")]
    Connect,
    /// Flink's Kafka sink with the exactly-once guarantee
    #[strum(message = "Flink's exactly-once Kafka sink")]
    Flink,
    /// A Spring Kafka listener container with a Kafka transaction manager
    #[strum(message = "a Spring Kafka listener with a transaction manager")]
    Spring,
}

impl Driver {
    /// Returns the name that `--for` accepts.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns a noun phrase for use in messages, such as "a plain producer".
    #[must_use]
    pub fn description(self) -> &'static str {
        self.get_message().unwrap_or_default()
    }

    /// Returns the inputs that apply to this type of application, each with a description.
    #[must_use]
    pub const fn inputs(self) -> &'static [(InputName, &'static str)] {
        match self {
            Self::Plain => &[
                (InputName::CommitInterval, "longest time from the first send to the start of the commit"),
                (InputName::CommitLatency, "slowest commitTransaction(), including its flush"),
                (InputName::Restart, "longest pause that the same producer recovers from"),
            ],
            Self::Loop => &[
                (
                    InputName::CommitInterval,
                    "longest time from the first send after a poll to the start of the commit",
                ),
                (InputName::CommitLatency, "slowest commitTransaction(), including its flush"),
                (InputName::Restart, "longest pause that the same loop recovers from"),
                (InputName::MaxPollInterval, "max.poll.interval.ms of its consumer"),
            ],
            Self::Streams => &[
                (InputName::CommitInterval, "commit.interval.ms"),
                (InputName::CommitLatency, "slowest task commit, including flushing its stores and producer"),
                (InputName::Restart, "longest pause that the same instance recovers from"),
            ],
            Self::Connect => &[
                (
                    InputName::CommitInterval,
                    "transaction.boundary.interval.ms or offset.flush.interval.ms; with \
                     transaction.boundary=poll, the duration of one batch",
                ),
                (InputName::CommitLatency, "slowest commit of records and source offsets"),
                (InputName::Restart, "longest pause that the same task recovers from"),
            ],
            Self::Flink => &[
                (InputName::CommitInterval, "checkpoint interval"),
                (InputName::CommitLatency, "longest checkpoint, from its trigger to the commit after it"),
                (
                    InputName::Restart,
                    "longest job restart, from the failure to the commit of the resumed transaction",
                ),
            ],
            Self::Spring => &[
                (
                    InputName::CommitInterval,
                    "longest run of the listener: one record, or one batch with a batch listener",
                ),
                (InputName::CommitLatency, "slowest commitTransaction(), including its flush"),
                (InputName::Restart, "longest pause that the same container recovers from"),
                (InputName::MaxPollInterval, "max.poll.interval.ms of its consumer"),
            ],
        }
    }

    /// Whether the application's own consumer supplies the offsets of its transactions.
    pub(crate) const fn has_input(self) -> bool {
        matches!(self, Self::Loop | Self::Spring)
    }

    /// Describes an input in the terms of this application type, or returns `None` if it does not apply.
    #[must_use]
    pub fn meaning_of(self, input: InputName) -> Option<&'static str> {
        self.inputs().iter().find(|(name, _)| *name == input).map(|(_, description)| *description)
    }

    /// Returns an input's documented default in a client release, and a description of its source.
    #[must_use]
    pub fn default_of(self, input: InputName, client: Version) -> Option<(Millis, String)> {
        let documented = |millis, description: &str| Some((Millis::new(millis), description.to_owned()));
        match (self, input) {
            (Self::Streams, InputName::CommitInterval) => {
                documented(100, "the Streams default commit.interval.ms with exactly-once")
            }
            (Self::Connect, InputName::CommitInterval) => documented(
                60_000,
                "Connect's default offset.flush.interval.ms, used with transaction.boundary=interval",
            ),
            (Self::Loop | Self::Spring, InputName::MaxPollInterval) => {
                documented(300_000, "the consumer's default max.poll.interval.ms")
            }
            (_, InputName::Timeout) => {
                Some((self.default_timeout(client), self.default_timeout_source(client)))
            }
            _ => None,
        }
    }

    /// Returns the default `transaction.timeout.ms`. Streams overrides the producer's default from 2.6.0
    /// (StreamsConfig), and Flink's sink sets it to one hour (KafkaSinkBuilder).
    #[must_use]
    pub fn default_timeout(self, client: Version) -> Millis {
        match self {
            Self::Streams if client >= STREAMS_SETS_TIMEOUT => Millis::seconds(10),
            Self::Flink => Millis::seconds(3_600),
            _ => key::TRANSACTION_TIMEOUT_MS
                .counterpart(client.family())
                .and_then(|key| key.definition(ClientType::Producer, client)?.default.value().as_number())
                .map_or(DEFAULT_TIMEOUT, Millis::new),
        }
    }

    /// Returns the first release of a client family that supports transactions.
    pub(crate) fn first_transactional_release(self, family: Family) -> Version {
        if family == Family::Java {
            return self.since();
        }
        let id_key = key::TRANSACTIONAL_ID.counterpart(family);
        id_key
            .and_then(|id_key| id_key.releases(ClientType::Producer).of_family(family).iter().next())
            .unwrap_or(self.since())
    }

    fn default_timeout_source(self, client: Version) -> String {
        match self {
            Self::Streams if client >= STREAMS_SETS_TIMEOUT => {
                "the Streams default with exactly-once".to_owned()
            }
            Self::Flink => "the default of Flink's sink".to_owned(),
            _ => "the producer's default".to_owned(),
        }
    }

    /// Returns the configuration key that sets the producer's timeout in this type of application.
    #[must_use]
    pub const fn timeout_key(self) -> &'static str {
        match self {
            Self::Plain | Self::Loop | Self::Flink => "transaction.timeout.ms",
            Self::Streams => "producer.transaction.timeout.ms",
            Self::Connect => "producer.override.transaction.timeout.ms",
            Self::Spring => "spring.kafka.producer.properties.transaction.timeout.ms",
        }
    }

    /// Returns a short explanation of which interruptions a transaction of this type of application can outlast.
    #[must_use]
    pub const fn restart_explanation(self) -> &'static str {
        match self {
            Self::Flink => {
                "Flink resumes and commits the same transaction after a restart, so --restart must cover \
                 the whole restart; if the transaction times out first, its data is lost"
            }
            Self::Streams => {
                "a transaction outlasts only a pause of a running instance (GC, VM migration, network); after a \
                 crash, the replacement has a new transactional.id unless it keeps a persistent store on the \
                 same disk, so consumers are usually blocked for the whole stall"
            }
            Self::Plain | Self::Loop | Self::Connect | Self::Spring => {
                "a transaction outlasts only a pause of a running producer (GC, VM migration, network); after a \
                 restart, a replacement with the same transactional.id aborts it immediately, regardless of the timeout"
            }
        }
    }

    /// Returns the first kafka-clients release that supports transactions for this type of application
    /// (KIP-98 and KIP-129, or KIP-618 for Connect sources).
    #[must_use]
    pub const fn since(self) -> Version {
        match self {
            Self::Connect => release!("3.3.0"),
            Self::Plain | Self::Loop | Self::Streams | Self::Flink | Self::Spring => release!("0.11.0.0"),
        }
    }

    /// Whether the framework generates a `transactional.id` for its producers, so that no file has to set
    /// one.
    #[must_use]
    pub const fn generates_transactional_id(self) -> bool {
        matches!(self, Self::Streams | Self::Connect | Self::Flink | Self::Spring)
    }
}

/// The release from which StreamsConfig sets `transaction.timeout.ms` itself.
const STREAMS_SETS_TIMEOUT: Version = release!("2.6.0");

/// The explanation of the interruptions that is shown if the application type is not specified.
pub const DEFAULT_RESTART_EXPLANATION: &str = "Flink resumes a transaction after a restart, but that of a plain producer outlasts only a pause, \
     because a replacement aborts it immediately (use --for to specify the application type)";

#[cfg(test)]
mod tests {
    use strum::VariantArray as _;

    use super::*;

    #[test]
    fn default_timeout_depends_on_application_and_release() {
        let timeout = |driver: Driver, release| driver.default_timeout(release).get();
        assert_eq!(timeout(Driver::Streams, release!("2.5.1")), 60_000);
        assert_eq!(timeout(Driver::Streams, release!("2.6.0")), 10_000);
        assert_eq!(timeout(Driver::Flink, release!("3.9.1")), 3_600_000);
        assert_eq!(timeout(Driver::Plain, release!("0.11.0.0")), 60_000);
    }

    #[test]
    fn the_default_timeout_is_attributed_to_streams_from_the_release_that_sets_it() {
        for (client, source) in [
            (release!("2.5.1"), "the producer's default"),
            (release!("2.6.0"), "the Streams default with exactly-once"),
        ] {
            assert_eq!(Driver::Streams.default_of(InputName::Timeout, client).unwrap().1, source);
        }
    }

    #[test]
    fn every_application_type_lists_the_floor_inputs_first() {
        for driver in Driver::VARIANTS {
            let inputs: Vec<InputName> = driver.inputs().iter().map(|(input, _)| *input).collect();
            assert!(inputs.starts_with(&[
                InputName::CommitInterval,
                InputName::CommitLatency,
                InputName::Restart
            ]));
        }
    }
}
