//! The `[[pipeline]]` table of `ackward.toml`: clients that work together, and the inputs for their
//! transaction timeout.

#[cfg(feature = "system")]
pub(crate) mod edit;
#[cfg(feature = "system")]
pub(crate) mod repair;
mod values;

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use schemars::JsonSchema;

pub use self::values::{BrokerSettingValue, Duration, Factor, InputConsumer};
use crate::{
    analysis::txn_window::{
        driver::Driver,
        inputs::InputName,
        interruption::Interruption,
        latencies::{Percentile, Unit},
        millis::ParsedDuration,
        quantity::Quantity,
        request::Request,
        sources::Origin,
    },
    kafka::Role,
};

/// Clients that work together on one flow of records. Paths are relative to the file that names them.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Pipeline {
    /// The name, for `--pipeline` and in output
    pub name: String,
    /// The kafka-clients release of the pipeline
    pub client: Option<String>,
    /// The producer's configuration file
    pub producer: Option<PathBuf>,
    /// The consumer's configuration file
    pub consumer: Option<PathBuf>,
    /// Configuration files of additional producers
    #[serde(default)]
    pub producers: Vec<PathBuf>,
    /// Configuration files of additional consumers
    #[serde(default)]
    pub consumers: Vec<PathBuf>,
    /// The Kafka Streams application's configuration file
    pub streams: Option<PathBuf>,
    /// The Connect worker's configuration file
    pub worker: Option<PathBuf>,
    /// The source connector's configuration file
    pub connector: Option<PathBuf>,
    /// The broker's configuration file
    pub broker: Option<PathBuf>,
    /// The broker release, which supplies its defaults
    pub broker_version: Option<String>,
    /// Broker settings that override the broker's file
    #[serde(default)]
    pub broker_set: BTreeMap<String, BrokerSettingValue>,
    /// The inputs for calculating the transaction timeout
    pub transaction: Option<Transaction>,
    /// The id of the only client that the transaction inputs apply to, as in the JSON of `ackward guarantees`. A
    /// pipeline with an id does not set the roles of its files.
    pub id: Option<String>,
}

/// The inputs of `ackward txn-window`, under the names of its flags.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Transaction {
    /// The application type
    #[serde(rename = "for")]
    pub driver: Option<Driver>,
    /// The file of the consumer whose offsets a loop commits, or false if it is none of those that ackward finds
    pub input: Option<InputConsumer>,
    /// Time between commits
    pub commit_interval: Option<Duration>,
    /// The slowest commit
    pub commit_latency: Option<Duration>,
    /// The longest time until a replacement process runs; give either this or `pause`
    pub restart: Option<Duration>,
    /// The longest interruption of a running client, which the client's own limits must allow too
    pub pause: Option<Duration>,
    /// Longest acceptable delay before consumers see a committed record
    pub visibility: Option<Duration>,
    /// How often the broker looks for timed-out transactions
    pub sweep: Option<Duration>,
    /// The broker's transaction.max.timeout.ms
    pub broker_max: Option<Duration>,
    /// Safety factor applied to the worst case
    pub headroom: Option<Factor>,
    /// The transaction.timeout.ms to check
    pub timeout: Option<Duration>,
    /// max.poll.interval.ms of the consumer in the same loop
    pub max_poll_interval: Option<Duration>,
    /// A file of measured commit latencies
    pub latencies: Option<PathBuf>,
    /// The column of the latency file, by name or number
    pub latency_column: Option<String>,
    /// The latency percentile to use
    pub latency_percentile: Option<Percentile>,
    /// The unit for latencies that do not specify one
    pub latency_unit: Option<Unit>,
}

impl Pipeline {
    /// Returns the role and configuration file of each client in the pipeline.
    pub fn members(&self) -> impl Iterator<Item = (Role, &Path)> {
        let single = [
            (Role::Producer, &self.producer),
            (Role::Consumer, &self.consumer),
            (Role::Streams, &self.streams),
            (Role::ConnectWorker, &self.worker),
            (Role::Connector, &self.connector),
        ];
        let single = single.into_iter().filter_map(|(role, path)| path.as_deref().map(|path| (role, path)));
        let producers = self.producers.iter().map(|path| (Role::Producer, path.as_path()));
        single.chain(producers).chain(self.consumers.iter().map(|path| (Role::Consumer, path.as_path())))
    }

    /// Returns the files whose clients the transaction inputs apply to, frameworks first. A worker is one only if
    /// the pipeline has no connector.
    pub(crate) fn writers(&self) -> impl Iterator<Item = (Role, &Path)> {
        let connect = if self.connector.is_some() { Role::Connector } else { Role::ConnectWorker };
        let with_role = |role| self.members().filter(move |(own, _)| *own == role);
        [Role::Streams, connect, Role::Producer].into_iter().flat_map(with_role)
    }

    /// Returns the file of the saved window's input, unless that is a member too.
    pub(crate) fn separate_input(&self) -> Option<&Path> {
        let input = self.transaction.as_ref()?.input.as_ref()?.file()?;
        self.members().all(|(_, path)| path != input).then_some(input)
    }

    /// Returns the files of the members, of the window's input and of the broker.
    pub(crate) fn files(&self) -> impl Iterator<Item = (Role, &Path)> {
        let input = self.separate_input().map(|path| (Role::Consumer, path));
        self.members().chain(input).chain(self.broker.as_deref().map(|path| (Role::Broker, path)))
    }

    pub(super) fn files_mut(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        let Self {
            producer,
            consumer,
            streams,
            worker,
            connector,
            broker,
            producers,
            consumers,
            transaction,
            ..
        } = self;
        let input = match transaction {
            Some(Transaction { input: Some(InputConsumer::File(path)), .. }) => Some(path),
            _ => None,
        };
        [producer, consumer, streams, worker, connector, broker]
            .into_iter()
            .flatten()
            .chain(producers)
            .chain(consumers)
            .chain(input)
    }
}

/// The key of `[pipeline.transaction]` that names the input.
pub(crate) const INPUT_KEY: &str = "input";

/// Returns the key of `[[pipeline]]` that names the file of a role.
pub(crate) const fn role_key(role: Role) -> &'static str {
    match role {
        Role::Consumer => "consumer",
        Role::Streams => "streams",
        Role::ConnectWorker => "worker",
        Role::Connector => "connector",
        Role::Broker => "broker",
        _ => "producer",
    }
}

impl Transaction {
    /// Returns the kind of the interruption, if there is one.
    pub(crate) fn interruption(&self) -> Option<Interruption> {
        match (self.pause, self.restart) {
            (Some(_), _) => Some(Interruption::Pause),
            (None, Some(_)) => Some(Interruption::Restart),
            (None, None) => None,
        }
    }

    /// Returns each input that is a duration, whether or not it is set.
    pub(crate) fn times(&self) -> [(InputName, Option<Duration>); 8] {
        [
            (InputName::CommitInterval, self.commit_interval),
            (InputName::CommitLatency, self.commit_latency),
            (InputName::Restart, self.pause.or(self.restart)),
            (InputName::Visibility, self.visibility),
            (InputName::Sweep, self.sweep),
            (InputName::BrokerMax, self.broker_max),
            (InputName::Timeout, self.timeout),
            (InputName::MaxPollInterval, self.max_poll_interval),
        ]
    }

    /// Returns the keys of the inputs that are set.
    pub fn keys(&self) -> impl Iterator<Item = &'static str> {
        let times = self.times().into_iter().filter_map(|(input, duration)| duration.map(|_| input));
        times.chain(self.headroom.map(|_| InputName::Headroom)).map(|input| input.key(self.interruption()))
    }

    /// Adds the configured inputs to `request` as candidate values. `origin` supplies the origin of each key.
    pub fn offer(&self, request: &mut Request, origin: impl Fn(&str) -> Origin) {
        request.driver = request.driver.or(self.driver);
        for (input, duration) in self.times() {
            let Some(Duration(parsed)) = duration else { continue };
            match self.interruption() {
                Some(kind) if input == InputName::Restart => {
                    request.sources.offer_interruption(kind, parsed.millis, origin(kind.name()));
                }
                _ => request.sources.offer_time(input, parsed.millis, origin(input.name())),
            }
        }
        if let Some(Factor(headroom)) = self.headroom {
            request.sources.offer(
                InputName::Headroom,
                Quantity::Factor(headroom),
                origin(InputName::Headroom.name()),
            );
        }
    }

    /// Takes the values of a request that come from a flag or from the prompt.
    #[cfg(feature = "system")]
    pub(crate) fn set_given(&mut self, request: &Request) {
        let given = |input| {
            let winner = request.sources.get(input)?;
            matches!(winner.origin, Origin::Flag(_) | Origin::Prompt).then_some(winner.value)
        };
        let time = |input| match given(input)? {
            Quantity::Time(millis) => Some(Duration(ParsedDuration { millis, bare: false })),
            Quantity::Factor(_) => None,
        };

        self.commit_interval = time(InputName::CommitInterval);
        self.commit_latency = time(InputName::CommitLatency);
        (self.pause, self.restart) = match request.interruption().unwrap_or_default() {
            Interruption::Pause => (time(InputName::Restart), None),
            Interruption::Restart => (None, time(InputName::Restart)),
        };
        self.visibility = time(InputName::Visibility);
        self.sweep = time(InputName::Sweep);
        self.broker_max = time(InputName::BrokerMax);
        self.timeout = time(InputName::Timeout);
        self.max_poll_interval = time(InputName::MaxPollInterval);
        if let Some(Quantity::Factor(headroom)) = given(InputName::Headroom) {
            self.headroom = Some(Factor(headroom));
        }
    }

    /// Describes each number that may mean seconds, although it has no unit.
    pub(crate) fn missing_units(&self) -> Vec<(InputName, String)> {
        let mut missing = Vec::new();
        for (input, duration) in self.times() {
            let Some(Duration(parsed)) = duration else { continue };
            if input.require_unit(parsed).is_err() {
                missing
                    .push((input, format!("`{}` = {}", input.key(self.interruption()), parsed.millis.get())));
            }
        }
        missing
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        analysis::txn_window::{answer::Answer, millis::Millis},
        base::version::Version,
    };

    #[derive(Debug, serde::Deserialize)]
    struct File {
        pipeline: Vec<Pipeline>,
    }

    fn read(text: &str) -> Result<Vec<Pipeline>, toml::de::Error> {
        toml::from_str::<File>(text).map(|file| file.pipeline)
    }

    fn project_origin(_: &str) -> Origin {
        Origin::Project { path: "ackward.toml".to_owned(), pipeline: "ledger".to_owned() }
    }

    #[test]
    fn transaction_keys_match_the_flag_names() {
        let text = r#"
            [[pipeline]]
            name = "ledger"
            producer = "producer.properties"
            [pipeline.transaction]
            for = "flink"
            commit-interval = "30s"
            commit-latency = 12000
            restart = "3m"
            visibility = "480s"
            headroom = 2.0
            latency-percentile = "p99.9"
            latency-unit = "ns"
        "#;
        let pipelines = read(text).unwrap();
        let mut request = Request::new(Version::NEWEST);
        pipelines[0].transaction.as_ref().unwrap().offer(&mut request, project_origin);
        assert_eq!(request.driver, Some(Driver::Flink));
        assert_eq!(request.notes, []);
        let answer = Answer::of(request).unwrap();
        assert_eq!(answer.window.recommended, Some(Millis::new(450_000)));
        assert_eq!(answer.origin(InputName::Restart).unwrap().to_string(), "ackward.toml, pipeline ledger");
    }

    #[test]
    fn errors_name_the_value_and_the_field() {
        let problem = |line: &str| {
            read(&format!("[[pipeline]]\nname = \"a\"\n[pipeline.transaction]\n{line}\n"))
                .unwrap_err()
                .to_string()
        };
        assert!(problem("restart = \"3x\"").contains("unknown unit \"x\""));
        assert!(problem("restart = true").contains("expected a duration"));
        assert!(problem("headroom = 0.5").contains("must be at least 1"));
        assert!(problem("restrat = 1").contains("unknown field `restrat`"));
        assert!(problem("for = \"kafka\"").contains("unknown variant `kafka`"));
    }
}
