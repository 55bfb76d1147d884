//! The reasons why a setting has a value that no line gives it.

use std::fmt;

/// The reason for a value. `Display` prints it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Because {
    /// A framework supplies the value only because the user sets none.
    Default(FrameworkDefault),
    /// A connector's client inherits the value from its worker's file.
    WorkerFile,
    /// The value is a placeholder, a variable or a reference to a config provider.
    SetAtRunTime,
    /// No line sets the value, but configuration that was not read may.
    NotRead,
    /// The value is, or follows from, a transactional id that code may not supply.
    OptionalId,
    /// The setting is of the classic group protocol, and the client may use another one.
    ControlledByBroker,
    /// Any other reason. Nothing depends on its text.
    Other(&'static str),
}

impl Because {
    pub(crate) const fn text(self) -> &'static str {
        match self {
            Self::Default(source) => source.text(),
            Self::WorkerFile => "the worker's file",
            Self::SetAtRunTime => "set at run time",
            Self::NotRead => "may be set in configuration that was not read",
            Self::OptionalId => "the transactional id may be missing at run time",
            Self::ControlledByBroker => "the broker controls it unless group.protocol is classic",
            Self::Other(text) => text,
        }
    }
}

impl From<&'static str> for Because {
    fn from(text: &'static str) -> Self {
        Self::Other(text)
    }
}

impl From<FrameworkDefault> for Because {
    fn from(source: FrameworkDefault) -> Self {
        Self::Default(source)
    }
}

impl fmt::Display for Because {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

/// The source of a default that the user's own setting replaces. Any other value of a framework may overwrite the user's.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum FrameworkDefault {
    Alpakka,
    Camel,
    CloudStream,
    Connect,
    DebeziumImage,
    Flink,
    FlinkBuilder,
    ListenerContainer,
    Micronaut,
    MirrorMaker,
    Serializer,
    SmallRye,
    SpringBoot,
    Streams,
    Strimzi,
    Worker,
}

impl FrameworkDefault {
    const fn text(self) -> &'static str {
        match self {
            Self::Alpakka => "default of Alpakka and Pekko",
            Self::Camel => "Camel's default",
            Self::CloudStream => "Spring Cloud Stream's default",
            Self::Connect => "Connect default",
            Self::DebeziumImage => "default of the Debezium image",
            Self::Flink => "Flink's default",
            Self::FlinkBuilder => "Flink's default, because its builder only sees strings",
            Self::ListenerContainer => "default of Spring's listener container",
            Self::Micronaut => "Micronaut's default",
            Self::MirrorMaker => "MirrorMaker default",
            Self::Serializer => "the framework chooses a default",
            Self::SmallRye => "the default of SmallRye's connector",
            Self::SpringBoot => "Spring Boot's default",
            Self::Streams => "Streams default",
            Self::Strimzi => "default of the Strimzi operator",
            Self::Worker => "worker default",
        }
    }
}
