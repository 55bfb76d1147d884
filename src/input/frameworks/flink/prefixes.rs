//! Finds sinks that use the same transactional ids on the same brokers.

use std::{collections::HashMap, sync::Arc};

use crate::{
    base::{rule_id, source::FileSpan},
    input::client::{
        ExactlyOnceSink, LayerSetting, LayerValue, LayeredClient, Problem, TransactionalIdPrefix,
    },
};

/// The bootstrap servers and transactional id prefix of a sink.
type IdNamespace = (String, String);

/// Sinks grouped by brokers and transactional id prefix, in insertion order.
#[derive(Default)]
pub(crate) struct SinksByPrefix(HashMap<IdNamespace, Vec<Arc<ExactlyOnceSink>>>);

impl SinksByPrefix {
    pub(super) fn add(&mut self, client: &LayeredClient) {
        if let Some(ids) = id_namespace(client)
            && let Some(sink) = &client.commits.sink
        {
            self.0.entry(ids).or_default().push(Arc::clone(sink));
        }
    }

    /// Returns the sinks with the same brokers and transactional id prefix as `client`.
    pub(super) fn sinks_sharing_prefix(&self, client: &LayeredClient) -> &[Arc<ExactlyOnceSink>] {
        id_namespace(client).and_then(|ids| self.0.get(&ids)).map_or(&[], Vec::as_slice)
    }
}

fn id_namespace(client: &LayeredClient) -> Option<IdNamespace> {
    let sink = client.commits.sink.as_deref().filter(|sink| sink.job.is_some())?;
    match (client.settings().rfind(|setting| setting.key == "bootstrap.servers")?, &sink.prefix) {
        (LayerSetting { value: LayerValue::Known(brokers), .. }, TransactionalIdPrefix::Known(prefix, _)) => {
            Some((brokers.clone(), prefix.clone()))
        }
        _ => None,
    }
}

fn prefix_location(sink: &ExactlyOnceSink) -> &FileSpan {
    if let TransactionalIdPrefix::Known(_, at) = &sink.prefix { at } else { &sink.guarantee }
}

/// Reports each sink that shares its transactional ids with an earlier one. `others` are the sinks of files
/// that are read separately.
pub(crate) fn report_shared_prefixes(clients: &mut [LayeredClient], others: &SinksByPrefix) {
    let mut earlier = SinksByPrefix::default();
    for client in clients {
        let Some(sink) = client.commits.sink.clone() else { continue };
        let at = prefix_location(&sink);
        let in_earlier_files = others
            .sinks_sharing_prefix(client)
            .iter()
            .filter(|other| other.guarantee.source.name() < at.source.name());
        let candidates = || earlier.sinks_sharing_prefix(client).iter().chain(in_earlier_files.clone());
        let in_same_job =
            candidates().find(|other| other.job == sink.job && prefix_location(other).span != at.span);
        // Scripts that write to one topic are versions of one job.
        let is_other_job = |other: &&Arc<ExactlyOnceSink>| {
            let has_same_topic = sink.topic.is_some() && sink.topic == other.topic;
            sink.is_whole_job && other.is_whole_job && other.job != sink.job && !has_same_topic
        };
        if let Some(other) = in_same_job.or_else(|| candidates().find(is_other_job)).cloned() {
            let first = prefix_location(&other);
            let problem = Problem::new(rule_id::FLINK_PREFIX_SHARED, sink.prefix_name)
                .with_location(at.clone())
                .variant(if in_same_job.is_some() { "sink" } else { "job" })
                .with_arg("path", format!("{}:{}", first.source.file_name(), first.line()));
            client.problems.push(problem);
            client.depends_on.push(first.source.clone());
        }
        earlier.add(client);
    }
}
