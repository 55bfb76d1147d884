//! Models how Flink's Kafka connector changes the properties of every source and sink.

use std::path::Path;

use crate::{
    base::version::VersionSet,
    input::{
        assembly::Files,
        client::{ClientLayer, Editable, LayerOrigin, LayerSetting, LayerValue, LayeredClient, ParsedFile},
        document::{DeclaredReleases, FrameworkDefault, Host},
        layout::{Dependencies, module_of},
    },
    kafka::Role,
};

/// The option with which a source can be told not to commit its offsets on checkpoints.
pub(crate) const COMMIT_ON_CHECKPOINTS: &str = "commit.offsets.on.checkpoint";

/// Whether a property is read by the connector and not by the client.
pub(crate) fn is_connector_key(key: &str) -> bool {
    const KEYS: &[&str] = &[
        "client.id.prefix",
        "partition.discovery.interval.ms",
        COMMIT_ON_CHECKPOINTS,
        "register.consumer.metrics",
        "register.producer.metrics",
    ];
    KEYS.contains(&key) || key.starts_with("flink.")
}

/// Whether the build uses connector 4.0.0 or later, which has no default transactional id prefix.
pub(crate) fn requires_transactional_id_prefix(file: &Path, files: &Files) -> bool {
    connector_version(file, files).is_some_and(|[major, ..]| major >= 4)
}

/// Returns the release of the relocated kafka-clients inside the SQL connector, which no other dependency can replace.
pub(crate) fn shaded_release(file: &Path, files: &Files) -> Option<DeclaredReleases> {
    let connector = files
        .project()
        .frameworks(file)
        .into_iter()
        .find(|framework| framework.library == "flink-connector-kafka")?;
    let is_shaded =
        Dependencies::direct(module_of(file.parent()?, files)?, files).has_library(&["sql-connector-kafka"]);
    is_shaded.then(|| DeclaredReleases {
        releases: VersionSet::one(connector.client),
        because: "flink-sql-connector-kafka contains it".into(),
    })
}

/// Whether a file is a SQL script whose build has no Kafka connector. The connector then comes from the cluster,
/// and brings its own kafka-clients.
pub(crate) fn runs_on_connector_of_cluster(file: &ParsedFile, files: &Files) -> bool {
    let is_script = || file.parts().first().is_some_and(|table| table.host() == Some(Host::Flink));
    let path = || files.path(file.source());
    let has_connector = |path: &Path| {
        let module = path.parent().and_then(|directory| module_of(directory, files));
        connector_version(path, files).is_some()
            || module.is_some_and(|module| {
                Dependencies::transitive(module, files).has_library(&["connector-kafka"])
            })
    };
    is_script() && is_sql(&path()) && !has_connector(&path())
}

pub(super) fn is_sql(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("sql"))
}

fn connector_version(file: &Path, files: &Files) -> Option<[u32; 3]> {
    let frameworks = files.project().frameworks(file);
    Some(frameworks.iter().find(|framework| framework.library == "flink-connector-kafka")?.numbers)
}

/// The version of Flink's restart defaults that applies to a job. Flink 1.19 made `exponential-delay` the
/// default strategy, and lowered its `max-backoff` from 5 min to 1 min.
#[derive(Clone, Copy)]
pub(crate) enum RestartDefaults {
    Before1_19,
    Since1_19,
}

impl RestartDefaults {
    /// Infers the defaults from the connector version in the build. Returns `None` for connector 3.2, which
    /// is published for both Flink 1.18 and 1.19.
    pub(crate) fn from_build(file: &Path, files: &Files) -> Option<Self> {
        match connector_version(file, files)? {
            [3, 2, _] => None,
            version if version < [3, 2, 0] => Some(Self::Before1_19),
            _ => Some(Self::Since1_19),
        }
    }

    /// The defaults for a `flinkVersion` such as `v1_20`.
    pub(super) fn from_flink_version(version: &str) -> Option<Self> {
        let (major, minor) = version.strip_prefix('v')?.split_once('_')?;
        let version: [u32; 2] = [major.parse().ok()?, minor.parse().ok()?];
        Some(if version < [1, 19] { Self::Before1_19 } else { Self::Since1_19 })
    }
}

/// Adds the Flink connector's default settings to `client` as its lowest-priority layer.
pub(crate) fn add_defaults(client: &mut LayeredClient) {
    let ((key, value), kind) = match client.role {
        Some(Role::Producer) => (("transaction.timeout.ms", "3600000"), "Serializer"),
        _ => (("enable.auto.commit", "false"), "Deserializer"),
    };
    let class = LayerValue::Known(format!("org.apache.kafka.common.serialization.ByteArray{kind}"));
    let serdes = ["key", "value"].map(|part| {
        LayerSetting::from_framework(
            format!("{part}.{}", kind.to_lowercase()),
            class.clone(),
            FrameworkDefault::Flink,
        )
    });
    let default = LayerSetting::from_framework(key, value.into(), FrameworkDefault::Flink);

    for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
        unshade_class_names(setting);
    }
    client.layers.insert(0, ClientLayer::new(serdes.into_iter().chain([default])));
    client.metadata.host = Some(Host::Flink);
}

/// Restores the original names of Kafka classes that the SQL connector's jar relocates, so that rules
/// recognise them.
fn unshade_class_names(setting: &mut LayerSetting) {
    const SHADED: &str = "org.apache.flink.kafka.shaded.";
    if let (LayerValue::Known(text), LayerOrigin::File(location)) = (&mut setting.value, &mut setting.origin)
        && text.contains(SHADED)
    {
        *text = text.replace(SHADED, "");
        location.editable = Editable::NONE;
    }
}
