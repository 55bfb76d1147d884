//! The sources of the values that a framework supplies only if the user sets none.

/// The source of a default that the user's own setting replaces. Any other value of a framework may overwrite the user's.
///
/// `SetBy` and `FrameworkSetting` are public and cannot gain a field, so they carry a default as its [`Self::reason`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, strum::VariantArray)]
pub(crate) enum FrameworkDefault {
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
    /// Returns the default that a framework's setting comes from, if it is one.
    pub(crate) fn of(reason: &str) -> Option<Self> {
        <Self as strum::VariantArray>::VARIANTS.iter().copied().find(|default| default.reason() == reason)
    }

    pub(crate) const fn reason(self) -> &'static str {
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
