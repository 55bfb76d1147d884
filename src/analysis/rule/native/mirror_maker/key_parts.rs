//! Splits a key of a MirrorMaker 2 file into its scope, its client and its name.

use crate::{
    analysis::rule::{
        input::RuleInput,
        text::{literal, split_list},
    },
    kafka::{ClientType, prefix::PrefixKind},
};

/// Returns the cluster aliases in the `clusters` setting, including any placeholders.
pub(super) fn clusters<'a>(file: &RuleInput<'a>) -> Option<Vec<&'a str>> {
    Some(split_list(file.get("clusters")?.marked_value()).filter(|alias| !alias.is_empty()).collect())
}

/// Returns the cluster aliases in the `clusters` setting, or `None` if any of them is unknown.
pub(super) fn known_clusters<'a>(file: &RuleInput<'a>) -> Option<Vec<&'a str>> {
    clusters(file)?.into_iter().map(literal).collect()
}

/// The part of a deployment that a key applies to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MirrorKeyScope<'a> {
    /// The whole file, as in `tasks.max`.
    File,
    /// One cluster, as in `A.producer.acks`.
    Cluster(&'a str),
    /// One flow from a source to a target cluster, as in `A->B.topics`.
    Flow(&'a str, &'a str),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct KeyParts<'a> {
    pub(super) scope: MirrorKeyScope<'a>,
    /// The key's `source` or `target` prefix, with which connectors refer to their two clusters.
    pub(super) side: Option<&'static str>,
    /// The client selected by the key's prefix, such as `producer.`.
    pub(super) client: Option<ClientType>,
    /// Whether the client prefix is an override prefix, such as `producer.override.`.
    pub(super) is_override: bool,
    /// The key without its prefixes.
    pub(super) name: &'a str,
}

impl<'a> KeyParts<'a> {
    pub(super) fn of(key: &'a str, clusters: &[&'a str]) -> Self {
        let split_cluster = |text: &'a str| {
            clusters
                .iter()
                .find_map(|cluster| Some((*cluster, text.strip_prefix(cluster)?.strip_prefix('.')?)))
        };
        let in_flow = || {
            let (source, rest) = key.split_once("->")?;
            let (target, rest) = split_cluster(rest)?;
            clusters.contains(&source).then_some((MirrorKeyScope::Flow(source, target), rest))
        };
        let in_cluster = split_cluster(key).map(|(cluster, rest)| (MirrorKeyScope::Cluster(cluster), rest));
        let (scope, rest) = in_cluster.or_else(in_flow).unwrap_or((MirrorKeyScope::File, key));

        let sides: &[&str] = if in_cluster.is_some() { &[] } else { &["source", "target"] };
        let (side, rest) = sides
            .iter()
            .find_map(|&side| Some((Some(side), rest.strip_prefix(side)?.strip_prefix('.')?)))
            .unwrap_or((None, rest));

        let overridden = PrefixKind::Override.split(rest);
        let (client, name) = overridden.or_else(|| PrefixKind::Plain.split(rest)).unzip();
        Self { scope, side, client, is_override: overridden.is_some(), name: name.unwrap_or(rest) }
    }

    /// Returns the client that receives the key, if any. An override prefix works only directly after a flow
    /// prefix.
    pub(super) fn receiver(&self) -> Option<ClientType> {
        let is_whole_flow = matches!(self.scope, MirrorKeyScope::Flow(..)) && self.side.is_none();
        let is_received = self.scope != MirrorKeyScope::File && (is_whole_flow || !self.is_override);
        if is_received { self.client } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_receive_the_keys_of_clusters_and_flows() {
        for (key, expected) in [
            ("B.producer.acks", Some(("acks", ClientType::Producer))),
            ("A.consumer.max.poll.records", Some(("max.poll.records", ClientType::Consumer))),
            ("A->B.producer.acks", Some(("acks", ClientType::Producer))),
            ("A->B.producer.override.acks", Some(("acks", ClientType::Producer))),
            ("A->B.source.consumer.max.poll.records", Some(("max.poll.records", ClientType::Consumer))),
            ("A.admin.retries", Some(("retries", ClientType::Admin))),
            ("B.producer.override.acks", None),
            ("A->B.target.producer.override.acks", None),
            ("producer.acks", None),
            ("B.acks", None),
            ("C.producer.acks", None),
            ("A->C.producer.acks", None),
        ] {
            let parts = KeyParts::of(key, &["A", "B"]);
            assert_eq!(parts.receiver().map(|client| (parts.name, client)), expected, "{key}");
        }
    }
}
