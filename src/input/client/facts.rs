//! The facts about a client that only some readers know, grouped by their source. Each is empty for other clients.

use std::{path::PathBuf, sync::Arc};

use super::{
    call::ConstructionCall, framework_commits::FrameworkCommits, late_commit::LateCommit,
    listeners::Listener, offset_link::OffsetLink, profiles::Profiles, sink::ExactlyOnceSink,
    workload::Workload,
};
use crate::{
    base::{
        source::{FileSpan, Source},
        version::Version,
    },
    input::document::ContainerId,
};

/// The facts that only the analysis of source code gives.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a client, not states")]
pub(crate) struct CodeFacts {
    /// The kafka-clients release that the client's class depends on. It applies if no other is known.
    pub(crate) implied_release: Option<Version>,
    /// The variable or field that code assigns the client to. Nested assignments are joined by dots.
    pub(crate) variable: Option<String>,
    pub(crate) call: Option<ConstructionCall>,
    /// The listeners that are known to use this consumer.
    pub(crate) listeners: Vec<Listener>,
    /// Whether the code shows that no listener container starts this Spring producer's transactions.
    pub(crate) serves_no_listener: bool,
    /// Whether the consumer's topics are known, and its module sends to none of them.
    pub(crate) reads_only_external_topics: bool,
    /// Whether no unread code can add a key. Unlike the client's `is_complete`, this also holds for one branch of the code.
    pub(crate) has_all_keys: bool,
    /// Whether code sets `sasl.jaas.config` if the deployment supplies it.
    pub(crate) has_guarded_login: bool,
    /// The file of another module whose factory bean replaces this default client of Spring Boot.
    pub(crate) replaced_by: Option<Source>,
    /// Whether code is known to send with this default producer of Spring Boot, even if no line configures it.
    pub(crate) is_used_to_send: bool,
    /// The configured classes whose names suggest the opposite of their function, such as a `…Serializer`
    /// that deserializes.
    pub(crate) misnamed_classes: Vec<String>,
    /// Whether code builds the client from the application's Kafka properties.
    #[cfg(feature = "tree-sitter")]
    pub(crate) uses_application: bool,
}

/// The facts about the application of a framework that creates the client.
#[derive(Clone, Default)]
pub(crate) struct ApplicationFacts {
    /// The id of the client's application. Clients with the same application and profile run in one process
    /// and are checked together.
    pub(crate) id: Option<String>,
    /// The name of the SmallRye channel that the client serves.
    pub(crate) channel: Option<String>,
    /// Whether the client serves one binding of Spring Cloud Stream.
    pub(crate) is_binding: bool,
    /// The application's name in a config repository, if its module is not in the project.
    pub(crate) served_name: Option<String>,
    /// The files that a config server also sends to other services.
    pub(crate) shared_files: Vec<Source>,
    pub(crate) profiles: Profiles,
    /// Whether only the application's variables or served files are known. The lowest layer is then open.
    pub(crate) lacks_own_files: bool,
    /// Whether served or mounted files are known, and nothing is unread except the application's own files.
    pub(crate) lacks_only_module: bool,
    /// The delivery settings that differ if the application imports its served files.
    pub(crate) if_imported: Vec<(String, String)>,
}

/// The facts about the container that runs the client.
#[derive(Clone, Default)]
pub(crate) struct DeploymentFacts {
    /// The Compose service or workload whose variables the client gets.
    pub(crate) workload: Option<Workload>,
    /// The directory of the build module that `workload` runs.
    pub(crate) module: Option<PathBuf>,
    /// The container that runs `module`.
    pub(crate) container: Option<ContainerId>,
    /// The number of instances that run with this configuration, if a deployment specifies it.
    pub(crate) replicas: Option<usize>,
    /// Whether the settings are the environment variables of an image whose start script is unknown.
    pub(crate) has_unknown_image: bool,
    /// For the client of a mounted file, the modules whose own files it lies over.
    pub(crate) overlaid_modules: Vec<PathBuf>,
    /// Digests of the unapplied patches and overrides that may change the client.
    pub(crate) patch_digests: Vec<u16>,
}

/// How the client commits offsets, or writes in transactions.
#[derive(Clone, Default)]
pub(crate) struct CommitFacts {
    pub(crate) offset_links: Vec<OffsetLink>,
    pub(crate) late: Option<LateCommit>,
    /// Set if Flink, a channel or a library such as Reactor polls the consumer.
    pub(crate) by_framework: Option<FrameworkCommits>,
    /// The exactly-once sink that uses this client as its transactional producer.
    pub(crate) sink: Option<Arc<ExactlyOnceSink>>,
    /// The option or call that gives a Flink sink a known guarantee other than exactly-once.
    pub(crate) weaker_delivery: Option<FileSpan>,
}
