//! Types for a framework's configuration and the clients that it creates.

use super::table::Framework;
use crate::{
    input::document::Because,
    kafka::Role,
    model::effective::{RawSetting, Refusal},
};

/// The configuration of one framework: a whole file, or the part of it for one MirrorMaker 2 flow.
///
/// It is independent of the release. Settings are grouped by client prefix and value templates are expanded
/// once, so that the clients built for each release can borrow their strings from here.
pub struct FrameworkConfig<'a> {
    pub(super) framework: Framework,
    pub(super) flow: Option<Flow>,
    /// The settings that the framework's own configuration class reads.
    pub(super) settings: Vec<RawSetting<'a>>,
    /// The top-level settings that MirrorMaker 2 itself reads.
    pub(super) top_level: Vec<RawSetting<'a>>,
    /// The settings that the connectors of a MirrorMaker 2 flow read.
    pub(super) connector_settings: Vec<RawSetting<'a>>,
    /// The client settings, each with the prefix template that was stripped from its key.
    pub(super) client_settings: Vec<(&'static str, RawSetting<'a>)>,
    pub(super) expanded: Vec<ExpandedTemplate>,
    /// The `group.instance.id` that each Streams thread receives, by the index of the entry that sets it.
    pub(super) instance_ids: Vec<(usize, String)>,
}

/// A MirrorMaker 2 replication flow from one cluster to another.
pub(super) struct Flow {
    pub(super) source: String,
    pub(super) target: String,
    pub(super) name: String,
    /// Whether the file enables other flows too.
    pub(super) is_one_of_several: bool,
    /// Whether the offset-syncs topic is in the target cluster, which is supported from 3.0.0.
    pub(super) syncs_at_target: bool,
}

/// A template after its variables have been replaced with values from the file.
pub(super) struct ExpandedTemplate {
    pub(super) text: String,
    /// The index of the first entry that supplied a variable.
    pub(super) source_entry: Option<usize>,
}

/// A client that a framework creates, with the settings that the framework passes to it.
pub struct FrameworkClient<'f> {
    /// The client's name, such as `main-consumer`. It is unique within its framework or flow.
    pub name: &'static str,
    /// The client's owner, such as `streams main consumer`, `worker`, `tasks` or `us-east->us-west`.
    pub of: &'f str,
    /// The client's role. A worker's group member has the role [`Role::ConnectWorker`].
    pub role: Role,
    /// Whether the client is created for a task, after the framework has started.
    pub is_late: bool,
    /// The settings that the client receives, one per key.
    pub settings: Vec<RawSetting<'f>>,
    /// The entries intended for this client that the framework discards.
    pub ignored: Vec<Ignored>,
    /// The start-up failures that occur while the framework assembles this client's settings.
    pub refusals: Vec<Refusal>,
}

/// Identifies one of the clients that a framework creates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FrameworkClientName<'a> {
    /// The client's flow or connector, if the file has several.
    pub among: Option<&'a str>,
    /// The client's name, which is unique within its framework or flow.
    pub name: &'a str,
    /// The client's owner: `tasks`, `worker` or a flow.
    pub of: &'a str,
}

impl FrameworkClientName<'_> {
    /// Returns a name that is unique within the file.
    pub fn qualified_name(&self) -> String {
        self.among.map_or_else(|| self.name.to_owned(), |among| format!("{among} {}", self.name))
    }

    /// Whether the client handles the application's records, rather than the framework's internal state.
    pub(crate) fn handles_application_records(&self) -> bool {
        const INTERNAL: [&str; 6] = ["config-", "offset-", "status-", "restore-", "global-", "dead-letter-"];
        !INTERNAL.iter().any(|purpose| self.name.contains(purpose))
    }

    /// Whether this is the producer of a sink connector that names a dead-letter topic.
    pub(crate) fn writes_dead_letters(&self) -> bool {
        (self.of, self.name) == ("connector", "dead-letter-producer")
    }
}

/// An entry that a framework does not pass on to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ignored {
    /// The index of the entry.
    pub entry: usize,
    /// A short explanation of why the entry is ignored.
    pub because: Because,
}

/// The placeholder for a value that is supplied elsewhere and therefore unknown.
pub(super) const UNKNOWN_VALUE: &str = "${unknown}";
