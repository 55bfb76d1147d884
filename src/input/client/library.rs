//! The client libraries, and their names in package registries.

use crate::base::version::Family;

/// A client library or language binding. It determines the client family and the dependency that specifies
/// the release.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum ClientLibrary {
    #[default]
    Java,
    /// librdkafka through any binding.
    Librdkafka,
    /// librdkafka or the Java client, for a file that is valid for both. It is resolved as librdkafka
    /// configuration.
    LibrdkafkaOrJava,
    Kcat,
    ConfluentPython,
    ConfluentGo,
    ConfluentDotnet,
    KafkaPython,
    Aiokafka,
    /// A client that is written in Go. Only code can configure it.
    Go(Family),
}

/// A package registry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Registry {
    Cargo,
    Go,
    NuGet,
    /// The Python Package Index. Names are normalised to lower case, with `-` for `_`.
    PyPi,
}

/// A library's registry and package name, as declared in dependency files.
type Package = (Registry, &'static str);

impl ClientLibrary {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        use ClientLibrary::{
            Aiokafka, ConfluentDotnet, ConfluentGo, ConfluentPython, Java, KafkaPython, Kcat, Librdkafka,
            LibrdkafkaOrJava,
        };
        let go = Family::ALL.iter().copied().filter(|family| family.is_go()).map(Self::Go);
        let bindings = [ConfluentPython, ConfluentGo, ConfluentDotnet];
        [Java, Librdkafka, LibrdkafkaOrJava, Kcat]
            .into_iter()
            .chain(bindings)
            .chain([KafkaPython, Aiokafka])
            .chain(go)
    }

    /// Returns the library's family and packages. If a project declares several of the packages, the first
    /// determines the release.
    const fn definition(self) -> (Family, &'static [Package]) {
        use Registry::{Cargo, Go, NuGet, PyPi};
        match self {
            Self::Java => (Family::Java, &[]),
            Self::Librdkafka => (Family::Librdkafka, &[(Cargo, "rdkafka-sys")]),
            Self::LibrdkafkaOrJava | Self::Kcat => (Family::Librdkafka, &[]),
            Self::ConfluentPython => (Family::Librdkafka, &[(PyPi, "confluent-kafka")]),
            Self::ConfluentGo => (Family::Librdkafka, &[(Go, "confluentinc/confluent-kafka-go")]),
            Self::ConfluentDotnet => {
                (Family::Librdkafka, &[(NuGet, "librdkafka.redist"), (NuGet, "Confluent.Kafka")])
            }
            Self::KafkaPython => (Family::KafkaPython, &[(PyPi, "kafka-python"), (PyPi, "kafka-python-ng")]),
            Self::Aiokafka => (Family::Aiokafka, &[(PyPi, "aiokafka")]),
            Self::Go(family) => (family, &[]),
        }
    }

    pub(crate) const fn family(self) -> Family {
        self.definition().0
    }
}

impl Registry {
    /// Returns the packages of all libraries in this registry.
    pub(crate) fn packages(self) -> impl Iterator<Item = (&'static str, ClientLibrary)> {
        ClientLibrary::all().flat_map(move |library| {
            let (family, packages) = library.definition();
            let go_modules = family.go_modules().iter().map(|path| (Self::Go, *path));
            let packages = packages.iter().copied().chain(go_modules);
            packages.filter(move |(registry, _)| *registry == self).map(move |(_, name)| (name, library))
        })
    }
}

/// Returns a family's representative library, which is the first one listed.
impl From<Family> for ClientLibrary {
    fn from(family: Family) -> Self {
        Self::all().find(|library| library.family() == family).unwrap_or_default()
    }
}

/// How the release of a client other than the Java client was chosen.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum ReleaseSource {
    /// Specified by `--client` or `ackward.toml`.
    Requested,
    /// Pinned to an exact version in a dependency file.
    Pinned,
    /// The newest release that matches the version range in a dependency file.
    Allowed,
    /// The newest known release, in place of a later one that a dependency file pins.
    Newer,
    #[default]
    Newest,
}

impl ReleaseSource {
    pub(crate) const fn is_assumed(self) -> bool {
        matches!(self, Self::Allowed | Self::Newer | Self::Newest)
    }
}
