//! Decides whether a template that is not rendered can hold a client.

use std::{path::Path, sync::Arc};

use super::{
    chart::{OWN_VALUES, charts_around, first_document, override_files},
    kustomization::is_listed,
    strict_yaml::Tree,
};
use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        deployments::container::is_jmx_exporter_config,
        search::{has_client_settings, mentions, words},
    },
};

/// The kinds of resource that configure no client.
const KINDS_WITHOUT_CLIENTS: &str = "AuthorizationPolicy Certificate ClusterIssuer ClusterRole ClusterRoleBinding \
    CustomResourceDefinition DestinationRule Endpoints Gateway HTTPRoute HorizontalPodAutoscaler Ingress Issuer \
    KafkaRebalance KafkaTopic KafkaUser LimitRange Namespace NetworkPolicy PeerAuthentication PersistentVolume \
    PersistentVolumeClaim PodDisruptionBudget PodMonitor PodSecurityPolicy PriorityClass PrometheusRule \
    ResourceQuota Role RoleBinding Route ScaledObject Service ServiceAccount ServiceEntry ServiceMonitor \
    StorageClass TriggerAuthentication VerticalPodAutoscaler VirtualService";

/// Whether a template only has resources of kinds that configure no client.
pub(super) fn has_only_unrelated_kinds(text: &str) -> bool {
    let is_unrelated = |document: &str| {
        if has_only_unrelated_data(document) {
            return true;
        }

        let mut kinds = document.lines().filter_map(|line| line.strip_prefix("kind:")).peekable();
        let inserts_resource = |line: &str| {
            line.starts_with("{{") && inserts_text(line) && !mentions(line, "indent := if range with")
        };
        let is_blank = |line: &str| {
            line.trim().is_empty() || (line.trim_start().starts_with(['#', '{']) && !line.contains("indent"))
        };
        (kinds.peek().is_some() || document.lines().all(is_blank))
            && kinds.all(|kind| is_listed(kind.trim().trim_matches(['"', '\'']), KINDS_WITHOUT_CLIENTS))
            && !document.lines().any(inserts_resource)
    };
    text.contains("kind:") && text.trim_start_matches("---").split("\n---").all(is_unrelated)
}

/// Whether a resource only fetches secrets, or only holds the rules of a JMX exporter.
fn has_only_unrelated_data(document: &str) -> bool {
    let is_rules = |(_, data): (&str, &str)| {
        let keys = data.lines().filter_map(|line| line.strip_prefix("  "));
        is_jmx_exporter_config(data)
            && !inserts_text(data)
            && keys.filter(|key| !key.starts_with([' ', '#'])).count() == 1
    };
    let only_fetches_secrets = document.contains("\nkind: ExternalSecret")
        && !document.contains("template:")
        && !mentions(document, "producer consumer acks");
    only_fetches_secrets || document.split_once("\ndata:").is_some_and(is_rules)
}

fn inserts_text(text: &str) -> bool {
    ["toYaml", "toJson", "tpl ", "range ", "include ", "template ", "indent", ".Files"]
        .iter()
        .any(|call| text.contains(call))
}

/// Whether a template inserts a whole block of values that has client settings.
pub(super) fn inserts_client_settings(path: &Path, text: &str, files: &Files) -> bool {
    let Some(chart) = charts_around(path, files).next() else { return false };
    values_with_clients(chart, files).iter().any(|(source, root)| {
        let lines = text.lines().filter(|line| inserts_text(line) || line.contains("with "));
        let paths = lines.flat_map(words).filter_map(|word| Some(word.split_once(".Values.")?.1));
        let mut blocks =
            paths.filter_map(|path| path.split('.').try_fold(&**root, |node, key| node.get(key)));
        blocks.any(|block| {
            (!block.is_scalar() || block.text.contains('\n'))
                && has_client_settings(&source.text(block.span()))
        })
    })
}

/// Returns the values files of a chart that have client settings.
pub(super) fn values_with_clients(chart: &Path, files: &Files) -> Arc<Vec<(Source, Arc<Tree>)>> {
    files.cached(chart, || {
        let paths = override_files(chart, files).into_iter().chain([chart.join(OWN_VALUES)]);
        let read = paths.filter_map(|path| {
            let source = files.scan(&path).ok()?;
            if !has_client_settings(&source.whole_text()) {
                return None;
            }
            Some((source, first_document(&path, files)?))
        });
        read.collect()
    })
}
