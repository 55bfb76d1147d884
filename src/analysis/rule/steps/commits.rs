//! Says how a consumer commits its offsets once auto-commit is off.

use crate::{
    analysis::finding::RemainingStep,
    base::version::Family,
    input::{
        client::{Client, ClientEntry, FrameworkCommits, LayeredClient, MANUAL_ACK_MODES},
        document::Host,
        frameworks::{config_source::relaxed_name, spring::ACK_MODE},
        reader::is_source_code,
    },
};

/// Returns what must be done for a consumer to commit, whether or not its code does that already. The consumers of Streams
/// and Connect need nothing, and are not passed to this.
///
/// Only a poll loop is told to call its consumer. In a record listener, `commitSync` commits the rest of the poll too.
pub(crate) fn step_to_commit(consumer: &Client) -> Option<RemainingStep> {
    if consumer.family() != Family::Java {
        return Some(RemainingStep::CommitInOtherLoop);
    }
    let Some(client) = consumer.layered() else { return Some(RemainingStep::CommitInJavaLoop) };

    let step = match (consumer.host(), client.commits.by_framework) {
        (Some(Host::Spring), _) if !has_listener_container(client) => {
            RemainingStep::CommitInLoopBesideListeners
        }
        (_, Some(FrameworkCommits::OnAcknowledgement)) => RemainingStep::Acknowledge,
        (Some(Host::Spring), _) if has_manual_ack_mode(consumer) => RemainingStep::Acknowledge,
        (Some(Host::Spring), _) | (_, Some(FrameworkCommits::Seen)) => return None,
        (_, Some(FrameworkCommits::SwitchedOff { has_checkpoints: true })) => RemainingStep::SwitchCommitsOn,
        (_, Some(FrameworkCommits::SwitchedOff { has_checkpoints: false })) => {
            RemainingStep::SwitchCommitsAndCheckpointsOn
        }
        (Some(Host::Flink), _) => RemainingStep::CommitOnCheckpoints,
        (Some(Host::Quarkus), _) => RemainingStep::CommitInChannel,
        (Some(Host::Micronaut | Host::Camel | Host::Strimzi), _) | (_, Some(FrameworkCommits::NotSeen)) => {
            RemainingStep::CommitInFramework
        }
        _ if is_of_stream_library(consumer, client) => RemainingStep::CommitInFramework,
        _ if client.inference.is_some() => RemainingStep::CommitInLoopBesideListeners,
        _ => RemainingStep::CommitInJavaLoop,
    };
    Some(step)
}

/// Whether one of Spring's consumers runs in a container. One that code takes from the factory has none.
fn has_listener_container(client: &LayeredClient) -> bool {
    let mut code = client.sources().filter(|source| is_source_code(source.file_name()));
    !is_created_by_factory_call(client) && !code.any(|source| source.contains_any(&["createConsumer("]))
}

pub(super) fn is_created_by_factory_call(client: &LayeredClient) -> bool {
    client.name.as_ref().is_some_and(|name| name.ends_with("createConsumer"))
}

pub(super) fn has_manual_ack_mode(client: &Client) -> bool {
    client.last(ACK_MODE).is_some_and(is_manual_ack_mode)
}

pub(crate) fn is_manual_ack_mode(mode: ClientEntry<'_>) -> bool {
    MANUAL_ACK_MODES.contains(&&*relaxed_name(mode.trimmed_marked_value()))
}

/// Whether a HOCON block is that of Alpakka or Pekko. Any other block is only inferred to be a client.
fn is_of_stream_library(consumer: &Client, client: &LayeredClient) -> bool {
    consumer.host() == Some(Host::Hocon) && client.inference.is_none()
}
