//! Classifies a file by its entries: its kind, the reason, and which entries each client reads.
//!
//! The contents are tested in this order: another dialect, a server or framework, plain clients, and finally
//! not Kafka. The file name is used only if the contents are inconclusive. Treating a file as not Kafka is
//! better than guessing wrong.

mod clients;
mod decide;
mod declared;
mod file_name;
mod kind;
mod mark;
mod marks;
mod names;
mod prefix;
mod sections;
mod tally;
mod tools;
mod unread_prefixes;
mod verdict;
mod view;

use self::{file_name::FileName, tally::Tally, verdict::InferredKind};
use crate::{
    base::version::Family,
    input::{
        client::{Client, ParsedFile},
        document::ClientKind,
        frameworks::{application::is_framework_key, config_source::is_application_file},
        layout::is_source_code,
    },
    kafka::Role,
};

pub(crate) use declared::{clients_of_prefixes, may_tune_framework, read_for_role, role_of_own_lines};
pub use kind::{Dialect, Kind};
pub(crate) use sections::split_by_prefix;
pub(crate) use unread_prefixes::PrefixedKeys;
pub use view::{View, VisibleEntry};

/// The kind of a file, the reason for it, and the entries that each of its clients reads.
///
/// A properties file does not declare which component loads it, so this is inferred from its keys unless the
/// reader or the user supplies a role. The result determines which rules run. For a file with parts,
/// `parts` has one classification for each, in the same order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Classification {
    /// The kind of file.
    pub kind: Kind,
    /// A short explanation, with the deciding key and line.
    pub because: String,
    /// The entries that each client reads. There is one view for a plain client, several for a shared file or
    /// one with only common client settings, one with every entry for a framework or server, and none
    /// otherwise.
    pub views: Vec<View>,
    /// Whether the role was inferred from weak evidence, which makes role-specific findings uncertain.
    pub is_doubtful: bool,
    /// Whether the keys belong to the Scala clients, which Kafka shipped up to 1.1.1. No Java client reads
    /// them.
    pub is_scala: bool,
    /// Whether the keys have an application-defined prefix, which may also cover non-Kafka settings.
    pub is_prefixed: bool,
    /// The classification of each part of the file. If there are parts, the file itself has no views.
    pub parts: Vec<Self>,
}

impl Classification {
    /// Combines the classifications of a file's parts. The file has the kind common to all checked parts, or
    /// is shared if they differ.
    fn from_parts(parts: Vec<Self>) -> Self {
        let leading_part = parts
            .iter()
            .find(|part| part.is_checked())
            .or_else(|| parts.iter().find(|part| part.kind != Kind::NotKafka))
            .or(parts.first());
        let (kind, because) =
            leading_part.map_or((Kind::NotKafka, String::new()), |part| (part.kind, part.because.clone()));

        let is_uniform = parts.iter().all(|part| part.kind == kind || !part.is_checked());
        Self {
            kind: if is_uniform { kind } else { Kind::Role(Role::Shared) },
            because,
            views: Vec::new(),
            is_doubtful: false,
            is_scala: false,
            is_prefixed: false,
            parts,
        }
    }

    /// Whether any rules apply to the file or to one of its parts.
    #[must_use]
    pub fn is_checked(&self) -> bool {
        !self.views.is_empty() || self.parts.iter().any(Self::is_checked)
    }

    /// Returns the roles of the clients, frameworks and servers that read the file.
    #[must_use]
    pub fn roles(&self) -> Vec<Role> {
        let mut roles: Vec<Role> = self.views.iter().map(|view| view.role).collect();
        for role in self.parts.iter().flat_map(Self::roles) {
            if !roles.contains(&role) {
                roles.push(role);
            }
        }
        roles
    }

    /// Returns the classification of the file's client at `index`.
    pub(crate) fn of_client(&self, index: usize) -> &Self {
        self.parts.get(index).unwrap_or(self)
    }

    /// Pairs each client of the file with its classification.
    pub fn zip_clients<'a, 'f: 'a>(
        &'a self,
        file: &'f ParsedFile,
    ) -> impl Iterator<Item = (&'f Client, &'a Self)> {
        let whole = file.parts().is_empty().then_some((file.whole(), self));
        file.parts().iter().zip(&self.parts).chain(whole)
    }
}

/// Classifies a file by its contents.
#[must_use]
pub fn classify(file: &ParsedFile) -> Classification {
    if file.parts().is_empty() {
        return classify_client(file.whole());
    }
    let parts = Classification::from_parts(file.parts().iter().map(classify_client).collect());
    if parts.kind == Kind::NotKafka { infer_from_keys(file.whole()) } else { parts }
}

/// Classifies one client.
pub(crate) fn classify_client(configured: &Client) -> Classification {
    if let Some(classification) = classify_assembled_client(configured) {
        return classification;
    }
    if let Some(role) = configured.declared().and_then(|client| client.role) {
        return classify_client_as(configured, role, "its own files show this role");
    }

    if let Some(decoded) = configured.decoded_as_utf16() {
        let intended = classify_client(&decoded);
        // A client that loads the UTF-16 file recognises none of its keys.
        let views = intended.views.into_iter().map(|view| View { seen: Vec::new(), ..view }).collect();
        return Classification {
            because: format!("{}, read as UTF-16", intended.because),
            views,
            ..intended
        };
    }

    infer_from_keys(configured)
}

fn infer_from_keys(client: &Client) -> Classification {
    let tally = Tally::of(client);
    let name = FileName::of(client.file_name());
    let verdict = decide::infer_kind(client, &tally);
    if verdict.0 == Kind::Dialect(Dialect::Prefixed)
        && let Some(prefix) = prefix::common_prefix(client)
    {
        let tally = Tally::with_prefix(prefix, client);
        let (kind, because) = decide::infer_prefixed_kind(&tally, &name);
        if kind.is_client() {
            return inferred_classification(client, &tally, &name, (kind, because));
        }
    }
    inferred_classification(client, &tally, &name, verdict)
}

/// Counts the keys of librdkafka that neither the Java client nor the old Scala clients have.
pub(crate) fn count_librdkafka_keys(client: &Client) -> u32 {
    Tally::of(client).count_librdkafka_keys()
}

/// Counts the keys that librdkafka inherited from the old Scala clients.
pub(crate) fn count_inherited_keys(client: &Client) -> u32 {
    Tally::of(client)
        .sum(&[mark::KeyMark::LibrdkafkaOrScalaProducer, mark::KeyMark::LibrdkafkaOrScalaConsumer])
}

/// Classifies a file with librdkafka's keys as the configuration of a Java client.
pub(crate) fn classify_as_java_client(file: &ParsedFile) -> Classification {
    let classifications = file.clients().iter().map(|client| {
        let tally = Tally::of(client);
        let name = FileName::of(client.file_name());
        inferred_classification(client, &tally, &name, clients::infer_client(&tally, &name))
    });
    of_file(file, classifications.collect())
}

/// Combines the classifications of a file's clients. A file without parts is its own only client.
fn of_file(file: &ParsedFile, mut clients: Vec<Classification>) -> Classification {
    clients.pop_if(|_| file.parts().is_empty()).unwrap_or_else(|| Classification::from_parts(clients))
}

/// Whether nothing but `enable.auto.commit` suggests that a file has a consumer.
#[cfg(feature = "tree-sitter")]
pub(crate) fn has_only_auto_commit(client: &Client) -> bool {
    clients::has_only_auto_commit(&Tally::of(client))
}

/// Classifies a client whose role was determined by the input reader. The client receives every entry
/// unchanged.
fn classify_assembled_client(client: &Client) -> Option<Classification> {
    let layered = client.layered()?;
    if client.family() != Family::Java && layered.site.is_none() {
        return Some(classify_non_java_client(client, layered.role));
    }

    let role = layered.role?;
    let because = match (layered.site, client.host()) {
        (Some(site), _) => format!("line {} creates the {role}", layered.file.line_at(site.start)),
        (None, Some(host)) => format!("the {} configuration defines the {role}", host.name()),
        (None, None) => format!("the file defines the {role}"),
    };

    let seen = (0..client.entries().len()).map(|entry| VisibleEntry { entry, prefix: 0 }).collect();
    let views = vec![View { role, seen }];
    let is_prefixed = tally::is_section(client);
    Some(Classification {
        kind: Kind::Role(role),
        because,
        views,
        is_prefixed,
        is_scala: is_prefixed && clients::is_scala(&Tally::of(client)),
        ..Classification::from_parts(Vec::new())
    })
}

/// Classifies a non-Java client. These accept the keys of either role, so every view contains all entries.
fn classify_non_java_client(client: &Client, role: Option<Role>) -> Classification {
    let seen: Vec<VisibleEntry> =
        (0..client.entries().len()).map(|entry| VisibleEntry { entry, prefix: 0 }).collect();
    let roles = role
        .filter(|role| *role != Role::Shared)
        .map_or(vec![Role::Producer, Role::Consumer], |role| vec![role]);
    let kind = role.map_or(Kind::Client, Kind::Role);
    Classification {
        kind,
        because: format!("it holds {} settings for {}", kind.name(), client.family()),
        views: roles.into_iter().map(|role| View { role, seen: seen.clone() }).collect(),
        ..Classification::from_parts(Vec::new())
    }
}

fn inferred_classification(
    client: &Client,
    tally: &Tally<'_>,
    name: &FileName,
    (kind, mut because): InferredKind,
) -> Classification {
    let is_doubtful = client.client_kind().is_none() && clients::has_weak_evidence(tally, kind, name);
    if is_doubtful {
        because.push_str(", which is weak evidence");
    }

    let mut classification = build_classification(client, tally, kind, because);
    // The framework may load the file too, so its keys are not known to be ignored.
    if tally.is_of_mixed_file() {
        for view in &mut classification.views {
            view.seen.retain(|seen| !is_framework_key(client.entry(seen.entry).key));
        }
    }
    Classification { is_doubtful, ..classification }
}

/// Classifies a file with an explicitly specified role instead of inferring one.
///
/// A client keeps its own role if code or a framework defines it, or if it is one of several in the file.
#[must_use]
pub fn classify_as(file: &ParsedFile, role: Role, because: impl Into<String>) -> Classification {
    let because = because.into();
    if file.parts().is_empty() {
        return classify_client_as(file.whole(), role, because);
    }

    let parts = file.parts().iter().map(|part| {
        let inferred = classify_client(part);
        // Released versions let the user choose between the two roles of Connect.
        let is_connect = |role| matches!(role, Role::Connector | Role::ConnectWorker);
        let differs = |part_role| part_role != role && !(is_connect(part_role) && is_connect(role));
        let has_other_role = !inferred.is_doubtful && inferred.kind.role().is_some_and(differs);
        if has_other_role && (file.parts().len() > 1 || is_framework_client(part)) {
            inferred
        } else {
            classify_client_as(part, role, because.clone())
        }
    });
    Classification::from_parts(parts.collect())
}

/// Corrects a classification for releases without a share consumer. A name or a key that suggests one is then a consumer's.
pub(crate) fn without_share_consumers(file: &ParsedFile, classification: &Classification) -> Classification {
    let parts = classification.zip_clients(file).map(|(part, inferred)| {
        if inferred.kind != Kind::Role(Role::ShareConsumer) {
            return inferred.clone();
        }
        classify_client_as(part, Role::Consumer, "its release has no share consumer")
    });
    of_file(file, parts.collect())
}

/// Classifies one client with an explicitly specified role, unless code or a framework defines it.
pub(crate) fn classify_client_as(client: &Client, role: Role, because: impl Into<String>) -> Classification {
    if let Some(classification) = classify_assembled_client(client) {
        return classification;
    }

    let mut tally = Tally::of(client);
    if tally.has_no_client_keys()
        && role.client().is_some()
        && let Some(prefix) = prefix::common_prefix(client)
    {
        tally = Tally::with_prefix(prefix, client);
    }
    build_classification(client, &tally, Kind::Role(role), because.into())
}

/// Whether a file is recognised as that of Streams, Connect or an application framework. Source code that constructs no
/// client, such as a listener, counts too.
pub(crate) fn is_framework_file(file: &ParsedFile, classification: &Classification) -> bool {
    let name = file.source().file_name();
    if is_source_code(name) && file.parts().is_empty() {
        return true;
    }
    classification.zip_clients(file).any(|(part, inferred)| match inferred.kind {
        Kind::NotKafka => is_application_file(name),
        Kind::Role(Role::Streams | Role::ConnectWorker | Role::Connector | Role::MirrorMaker) => {
            !inferred.is_doubtful
        }
        Kind::Dialect(Dialect::Spring | Dialect::Quarkus | Dialect::Micronaut | Dialect::Camel) => true,
        _ => is_framework_client(part),
    })
}

/// Whether a framework's own syntax says which client a part configures.
fn is_framework_client(part: &Client) -> bool {
    part.client_kind().is_some_and(ClientKind::is_application_client)
        && part.layered().is_none_or(|client| client.inference.is_none())
}

fn build_classification(client: &Client, tally: &Tally<'_>, kind: Kind, because: String) -> Classification {
    let is_scala = kind.is_client() && clients::is_scala(tally);
    let views = view::build_views(client, tally, kind);
    let is_prefixed = tally.is_under_prefix();
    Classification { kind, because, views, is_doubtful: false, is_scala, is_prefixed, parts: Vec::new() }
}

#[cfg(test)]
mod tests;

/// Whether a file name mentions Kafka or one of its clients.
#[cfg(feature = "lsp")]
pub(crate) fn is_named_for_kafka(name: &str) -> bool {
    FileName::of(name).suggests_kafka()
}
