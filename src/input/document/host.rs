//! The frameworks, platforms and kinds of file that a client's settings come from.

use strum::IntoStaticStr;

/// The origin of a client's settings: a framework, a platform or a kind of input.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Host {
    Spring,
    Quarkus,
    Micronaut,
    Camel,
    Flink,
    Kubernetes,
    Strimzi,
    /// A map of Kafka keys under an application-defined name.
    Application,
    Code,
    Log,
    Compose,
    ConfigMap,
    Secret,
    /// A resource of Confluent's operator.
    Confluent,
    Env,
    Script,
    Yaml,
    Hocon,
}

impl Host {
    /// Returns the name in messages, which JSON has as `source`.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// Whether this only holds settings, and says nothing of what the client does with them.
    pub(crate) const fn only_holds_settings(self) -> bool {
        matches!(
            self,
            Self::Compose
                | Self::ConfigMap
                | Self::Secret
                | Self::Confluent
                | Self::Env
                | Self::Script
                | Self::Yaml
                | Self::Hocon
        )
    }
}
