//! A framework's file and a release → the clients that the framework makes, each with what it is given.
//!
//! What a framework puts under, over and around the user's settings is data, in the tables beside this file.
//! Here is the little that needs the word *if*. [`crate::effective`] says what each client runs with.

mod connect;
mod file;
mod given;
mod keys;
#[cfg(feature = "differential")]
pub mod less;
mod mirror;
mod own;
mod prefixed;
mod streams;
mod streams_classes;
mod table;
#[cfg(test)]
mod tests;

pub use file::{File, Ignored, Inner, InnerName};
pub use own::{Accepts, OwnKey, connect_classes};
pub use prefixed::Prefixed;
pub use streams_classes::{STREAMS_CLASSES, StreamsClass};
pub use table::Framework;

pub use crate::compat::resolved::{Configured, Subject};

use crate::{
    base::version::{Version, VersionSet},
    kafka::{KeyId, Role, java_trim, prefix::PrefixKind},
    model::effective::{By, Effective, Refusal, Written, is_unknown, refused_providers, resolve},
};
use file::{Flow, Made, OPEN};
use given::Gathered;
use table::{Brings, CLIENTS, Client, Prefix, State, TEXTS, UNMEASURED};

/// Why a connector's client is given what its worker's file says.
pub const BY_WORKER: &str = "the worker's file";

/// What a framework does with its file, on one release.
pub struct Inside<'f> {
    /// Everything for which the framework itself refuses to start, in the order in which it looks.
    pub refusals: Vec<Refusal>,
    /// The clients that it makes, in this order.
    pub clients: Vec<Inner<'f>>,
    framework: Framework,
    version: Version,
    complete: bool,
}

impl Framework {
    /// The framework that reads a file of this role; `None` for clients and servers.
    fn of(role: Role, written: &[Written<'_>]) -> Option<Self> {
        let has = |keys: &[&str]| written.iter().any(|line| keys.contains(&line.key));
        // MirrorMaker's connectors are sources, although they have `topics`.
        let is_mirror =
            |line: &Written<'_>| line.key == "connector.class" && line.value.contains(".connect.mirror.");
        match role {
            Role::Streams => Some(Self::Streams),
            Role::ConnectWorker if has(&["offset.storage.file.filename"]) => Some(Self::Standalone),
            Role::ConnectWorker => Some(Self::Distributed),
            Role::Connector if has(&["topics", "topics.regex"]) && !written.iter().any(is_mirror) => {
                Some(Self::SinkConnector)
            }
            Role::Connector => Some(Self::SourceConnector),
            Role::MirrorMaker => Some(Self::MirrorMaker),
            _ => None,
        }
    }

    /// Whose ConfigDef checks the file. Each flow of MirrorMaker 2 has a worker that shares its work.
    pub(self) const fn checked_as(self) -> Self {
        if let Self::MirrorMaker = self { Self::Distributed } else { self }
    }
}

impl<'a> File<'a> {
    /// What the framework of a file of this role is given: one for the file, or one for each flow of
    /// MirrorMaker 2 that is enabled. Nothing where no framework reads it.
    #[must_use]
    pub fn read(role: Role, written: &[Written<'a>]) -> Vec<Self> {
        match Framework::of(role, written) {
            Some(Framework::MirrorMaker) => flows(written).map(|flow| Self::of_flow(flow, written)).collect(),
            Some(framework) => vec![Self::new(framework, None, written, written.to_vec())],
            None => Vec::new(),
        }
    }

    fn of_flow(flow: Flow, written: &[Written<'a>]) -> Self {
        let of_worker = mirror::of_worker(written, &flow.target);
        let of_connectors = mirror::of_connectors(written, &flow.name);
        let file = Self::new(Framework::MirrorMaker, Some(flow), written, of_worker);
        Self { alone: written.to_vec(), of_connectors, ..file }
    }

    fn new(framework: Framework, flow: Option<Flow>, all: &[Written<'a>], written: Vec<Written<'a>>) -> Self {
        let own = CLIENTS.iter().filter(|client| client.framework == framework);
        let mut prefixes: Vec<&'static str> =
            own.flat_map(|client| client.prefixes).map(|prefix| prefix.text).collect();
        prefixes.sort_unstable();
        prefixes.dedup();
        let mut file = Self {
            framework,
            flow,
            written,
            alone: Vec::new(),
            of_connectors: Vec::new(),
            reaching: Vec::new(),
            made: Vec::new(),
            members: Vec::new(),
        };
        for template in prefixes {
            let prefix = file.fill(template).text;
            let behind = all
                .iter()
                .filter_map(|line| Some(Written { key: line.key.strip_prefix(prefix.as_str())?, ..*line }));
            file.reaching.extend(behind.filter(|line| reaches(line.key)).map(|line| (template, line)));
        }
        let members = file.reaching.iter().filter(|(_, line)| line.key == "group.instance.id");
        let members = members.filter_map(|(_, line)| Some((line.by.entry()?, format!("{}-N", line.value))));
        file.members = members.collect();
        file.made = TEXTS.iter().map(|text| file.fill(text)).collect();
        file
    }

    /// What the tasks of a connector are given on a worker: what that says for them, and over it what the
    /// connector says. Only the connector's entries are known by their places.
    #[must_use]
    pub fn on_worker(&self, worker: &Self) -> Self {
        let by = By::Framework { because: BY_WORKER, of: None };
        let given: Vec<Written<'a>> = worker.written.iter().map(|line| Written { by, ..*line }).collect();
        let mut joined = Self::new(worker.framework, None, &given, given.clone());
        let over = self.reaching.iter().filter_map(|(template, line)| {
            let (client, _) = PrefixKind::Override.split(template)?;
            Some((client.prefix(), *line))
        });
        joined.reaching.extend(over);
        joined
    }

    fn flow(&self) -> Option<&str> {
        self.flow.as_ref().map(|flow| flow.name.as_str())
    }

    /// The flow of MirrorMaker 2 that it is about, where the file has several, whose clients have the same
    /// names.
    #[must_use]
    pub fn qualifier(&self) -> Option<&str> {
        self.flow.as_ref().filter(|flow| flow.is_one_of_several).map(|flow| flow.name.as_str())
    }

    /// Whether the framework of that release was seen at work; else it is presumed to do as its neighbours.
    #[must_use]
    pub fn is_measured(&self, version: Version) -> bool {
        !UNMEASURED
            .iter()
            .any(|(framework, releases)| *framework == self.framework && releases.contains(version))
    }

    /// What stands before the keys of one of its clients, where that wins on all of these releases, or else
    /// on the last of them.
    pub(crate) fn prefix(&self, client: &str, on: &[Version]) -> String {
        let mut prefixes = self.general_prefixes(client);
        let on_all = |prefix: &&Prefix| on.iter().all(|version| prefix.releases.contains(*version));
        // The first of them may know none yet.
        let at_end = |prefix: &&Prefix| on.last().is_some_and(|version| prefix.releases.contains(*version));
        let last = prefixes.clone().rfind(on_all).or_else(|| prefixes.rfind(at_end));
        last.map_or_else(String::new, |prefix| self.fill(prefix.text).text)
    }

    /// The prefixes under which a client takes any key, from the lowest priority to the highest.
    pub(crate) fn prefixes(&self, client: &str, version: Version) -> Vec<String> {
        let current = self.general_prefixes(client).filter(|prefix| prefix.releases.contains(version));
        current.map(|prefix| self.fill(prefix.text).text).collect()
    }

    /// The prefixes of a client, on any release, that are not limited to security settings.
    fn general_prefixes(&self, client: &str) -> impl DoubleEndedIterator<Item = &'static Prefix> + Clone {
        let own =
            CLIENTS.iter().filter(move |known| known.framework == self.framework && known.name == client);
        own.flat_map(|known| known.prefixes).filter(|prefix| prefix.brings != Brings::Security)
    }

    /// What the framework does with it on a release; `None` where that is not in it.
    #[must_use]
    pub fn on(&self, version: Version, complete: bool) -> Option<Inside<'_>> {
        let framework = self.framework;
        let now = VersionSet::one(version);
        let made =
            CLIENTS.iter().filter(|client| client.framework == framework && client.releases.overlaps(now));
        made.clone().next()?;
        let is_whole = complete && framework != Framework::MirrorMaker;
        let mut refusals = self.refused_providers(version);
        refusals.extend(keys::refusals(framework.checked_as(), version, &self.written, complete, is_whole));
        let state = if framework == Framework::Streams {
            let state = streams::state(self, version, complete);
            refusals.extend(streams::refusals(self, version, state, complete));
            state
        } else {
            refusals.extend(connect::created_topics(self, version, complete));
            if complete {
                refusals.extend(connect::without_type(framework, &self.written, version));
                refusals.extend(connect::without_default_topic(self, version));
            }
            if framework == Framework::MirrorMaker {
                refusals.extend(mirror::refusals(self, version, complete));
            }
            connect::state(self, version, complete)
        };
        let mut clients: Vec<Inner<'_>> = Vec::new();
        for client in made.filter(|client| state.meets(client.when) != Some(false)) {
            // One that is made now or later, where the file leaves open when, is one client.
            if clients.iter().all(|other| other.name != client.name) {
                clients.push(self.inner(client, version, state, complete));
            }
        }
        Some(Inside { refusals, clients, framework, version, complete })
    }

    /// The config providers that some configuration object of the framework cannot load, from 2.3.0 on.
    fn refused_providers(&self, version: Version) -> Vec<Refusal> {
        let mut refusals = Vec::new();
        for lines in [&self.alone, &self.written, &self.of_connectors] {
            for refusal in refused_providers(version, lines) {
                if !refusals.contains(&refusal) {
                    refusals.push(refusal);
                }
            }
        }
        refusals
    }

    fn inner<'f>(
        &'f self,
        client: &'static Client,
        version: Version,
        state: State,
        complete: bool,
    ) -> Inner<'f> {
        let of = self.flow().unwrap_or(client.of);
        let mut inner = Gathered::of(self, client, version, state, complete).finish(client, of);
        if self.framework == Framework::Streams {
            streams::finish(self, &mut inner, version, complete);
        } else {
            if complete {
                connect::fill_in(self, &mut inner, version);
            }
            inner.refusals.extend(connect::nameless_topic(self, client.name));
            inner.refusals.extend(connect::negative_timeout(self, client.name, version));
        }
        inner
    }

    /// The setting of that name that the framework is given: the last.
    fn last(&self, name: &str) -> Option<&Written<'a>> {
        self.written.iter().rfind(|line| line.key == name)
    }

    /// A text with what the names in braces stand for. What the file does not write stays open.
    fn fill(&self, text: &str) -> Made {
        let mut made = Made { text: String::new(), of: None };
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, behind) = after.split_once('}').unwrap_or((after, ""));
            made.text += before;
            rest = behind;
            let flow = self.flow.as_ref().and_then(|flow| match name {
                "source" => Some(&flow.source),
                "target" => Some(&flow.target),
                "flow" => Some(&flow.name),
                _ => None,
            });
            if let Some(name) = flow {
                made.text += name;
                continue;
            }
            // The workers of a flow are a group of their own.
            if let ("group", None, Some(flow)) = (name, self.last("group.id"), &self.flow) {
                made.text += &flow.source;
                made.text += "-mm2";
                continue;
            }
            let given = |name| self.last(name).filter(|line| !java_trim(line.value).is_empty());
            let (line, after) = match name {
                // What `KafkaStreams` names its clients after; without a client.id, it draws a random one.
                "client" => given("client.id").map_or((given("application.id"), "-N"), |id| (Some(id), "")),
                "group" => (self.last("group.id"), ""),
                name => (self.last(name), ""),
            };
            match line {
                Some(line) => {
                    made.text += java_trim(line.value);
                    made.text += after;
                    made.of = made.of.or(line.by.entry());
                }
                None => made.text += OPEN,
            }
        }
        made.text += rest;
        made
    }
}

impl<'f> Inside<'f> {
    /// What one of its clients runs with, and whether it is made at all; `None` where a release has no such
    /// client.
    #[must_use]
    pub fn resolve(&self, client: &Inner<'f>) -> Option<Effective<'f>> {
        Some(self.by_itself(client)?.behind(self.refusals.iter()))
    }

    /// The same, where the framework itself refused nothing.
    #[must_use]
    pub fn by_itself(&self, client: &Inner<'f>) -> Option<Effective<'f>> {
        let mut effective = if client.role == Role::ConnectWorker {
            connect::group_member(self.framework.checked_as(), self.version, client, self.complete)?
        } else {
            // What a connector does not say, its worker does.
            let complete = self.complete
                && !matches!(self.framework, Framework::SourceConnector | Framework::SinkConnector);
            resolve(client.role, self.version, &client.settings, complete)?
        };
        effective.is_assigned = ASSIGNED.contains(&client.name);
        Some(effective.behind(client.refusals.iter()))
    }
}

/// The consumers that `assign()` their partitions: `StoreChangelogReader` and `GlobalStreamThread` of
/// Streams, `KafkaBasedLog` of Connect, `MirrorSourceTask` and `OffsetSyncStore` of MirrorMaker 2.
const ASSIGNED: [&str; 8] = [
    "config-topic-consumer",
    "global-consumer",
    "offset-topic-consumer",
    "restore-consumer",
    "source-consumer",
    "source-offset-consumer",
    "status-topic-consumer",
    "target-consumer",
];

/// The flows that are enabled or may be, in the order of the clusters.
fn flows(written: &[Written<'_>]) -> impl Iterator<Item = Flow> {
    let last = |name: &str| written.iter().rfind(|line| line.key == name).map(|line| java_trim(line.value));
    let clusters: Vec<&str> = last("clusters")
        .unwrap_or_default()
        .split(',')
        .map(java_trim)
        .filter(|name| !name.is_empty())
        .collect();
    let mut flows = Vec::new();
    for source in &clusters {
        for target in clusters.iter().filter(|target| *target != source) {
            let name = format!("{source}->{target}");
            let is_enabled = last(&format!("{name}.enabled"))
                .is_some_and(|text| text.eq_ignore_ascii_case("true") || is_unknown(text, false));
            if is_enabled {
                let location = "offset-syncs.topic.location";
                let location = last(&format!("{name}.{location}")).or_else(|| last(location));
                flows.push(Flow {
                    source: (*source).to_owned(),
                    target: (*target).to_owned(),
                    name,
                    is_one_of_several: false,
                    syncs_at_target: location == Some("target"),
                });
            }
        }
    }
    let is_one_of_several = flows.len() > 1;
    flows.into_iter().map(move |flow| Flow { is_one_of_several, ..flow })
}

/// Whether some client reads a key of that name.
fn reaches(key: &str) -> bool {
    KeyId::named(key).is_some() || key.starts_with("config.providers") || key.starts_with("default.list.")
}
