//! The kinds of input that a preset reads.

use strum::VariantArray;

/// A kind of input that was added after the first preset. The kinds are in the order of their presets.
#[derive(Clone, Copy, PartialEq, Eq, VariantArray)]
pub(crate) enum InputKind {
    SourceCode,
    Logs,
    Hocon,
    Scripts,
    Sql,
    Templates,
    /// YAML with client keys at its top level.
    FlatYaml,
    /// The application files of the module that a Compose service builds.
    ComposeModules,
    /// Hidden and ignored files in a directory.
    HiddenFiles,
    NonJavaClients,
    /// Micronaut, Camel and any framework that can be detected only from the build file.
    OtherFrameworks,
    /// Values that Spring Boot fails to convert.
    SpringConversions,
    /// Delivery settings in configuration files that reach no known client.
    UnclaimedSettings,
    /// The clients that are written in Go.
    GoClients,
    /// The clients of libraries that wrap a Kafka client, which are listed as unread.
    WrapperLibraries,
    /// Log shippers, Argo CD and Flux overrides and variables with an application's own prefix, which are listed as unread.
    UnreadTools,
    /// Every container that runs a module, including those that are matched by name.
    ModuleEnvironments,
    /// Rendered environments whose name is no stage, which are held to the requirements of every profile.
    StagelessEnvironments,
    /// Kafka settings that are in the wrong block of a Spring file, or in a map that the wrong client gets.
    StraySettings,
    /// Containers that configure nothing, but run several replicas of a module.
    BareReplicas,
    /// Lines in any file that may set any name on the way to a value, even if they are not known to be weak.
    EveryOverride,
    /// The clients, keys and annotations of a framework that no reader models.
    UnmodelledFeatures,
    /// Spring Boot's transaction prefix beside a custom factory that gets the other properties.
    TransactionPrefix,
    /// The clients of a properties file that has several prefixes.
    SeveralPrefixes,
    /// A broker's address under a name such as `kafka.publisher.host`.
    AddressesOfRoles,
    /// A host with a broker's port, under any name that mentions Kafka.
    AddressesByPort,
    /// Prefixed keys in another spelling, and the prefixes that are not read beside a file's client.
    EveryPrefix,
    /// A line such as `include=common.properties`, as an outside source.
    Includes,
    /// The doubt about a default that depends on the version of Cloud Stream's binder or of Flink's connector.
    FrameworkVersions,
}

/// A set of enabled input kinds. All are enabled by default.
#[derive(Clone, Copy, Default)]
pub(crate) struct InputKinds {
    excluded: &'static [InputKind],
}

impl InputKinds {
    pub(crate) const NONE: Self = Self { excluded: InputKind::VARIANTS };

    /// Returns the kinds that are older than `first`.
    pub(crate) const fn before(first: InputKind) -> Self {
        Self { excluded: InputKind::VARIANTS.split_at(first as usize).1 }
    }

    pub(crate) fn contains(self, kind: InputKind) -> bool {
        !self.excluded.contains(&kind)
    }
}
