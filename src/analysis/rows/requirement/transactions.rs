//! Names the setting that makes a producer transactional. No fix writes it, because the code has to change too.

use crate::{
    analysis::{rows::required_edit, rule::required_value::PROCESSING_GUARANTEE},
    base::version::release,
    input::document::Host,
    kafka::{Role, key},
    model::resolve::{ClientConfig, ResolvedClient},
};

const FLINK_SINK: &str = "the sink's delivery guarantee to exactly-once, with checkpoints, a transactional id prefix and a \
                          timeout from `ackward txn-window`";

/// Returns what to set, in the words of the producer's framework. Returns `None` if that alone would not be enough.
pub(super) fn transactional_setting(
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
) -> Option<String> {
    let configured = client.configured;
    let version = client.effective.version;
    if configured.host() == Some(Host::Flink) {
        return Some(FLINK_SINK.into());
    }
    if config.role == Role::Streams {
        let mode = if version < release!("3.0.0") { "exactly_once" } else { "exactly_once_v2" };
        let entry = config.settings.last_setting(PROCESSING_GUARANTEE).map(|(_, entry)| entry);
        return becomes_transactional(config, client, PROCESSING_GUARANTEE, mode)
            .then(|| required_edit::assignment(configured, entry, PROCESSING_GUARANTEE, mode));
    }
    // Connect chooses the ids of its tasks, and a Go client needs more than one field.
    if client.inner.is_some() || version.family().is_go() {
        return None;
    }

    let name = key::TRANSACTIONAL_ID.counterpart(version.family())?.name();
    // Quarkus replaces its connector's default for `acks` once a channel has an id.
    let follows_id =
        configured.host() == Some(Host::Quarkus) && client.effective.is_set_by_framework(key::ACKS);
    if !follows_id && !becomes_transactional(config, client, name, "id") {
        return None;
    }
    Some(match configured.layered() {
        Some(own) if own.application.is_binding => {
            "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix".into()
        }
        Some(own) if own.code.call.is_none() && configured.host() == Some(Host::Spring) => {
            "spring.kafka.producer.transaction-id-prefix".into()
        }
        _ => configured.name_of(&format!("{}{name}", config.prefix(None, &[version]))),
    })
}

/// Whether one more setting makes the producer transactional, without keeping it from starting.
fn becomes_transactional(
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    key: &str,
    value: &str,
) -> bool {
    let lines = [(key.to_owned(), value.to_owned())];
    let changed = config.with_changes(&lines, &[], "");

    let after = changed.resolve_known_settings(client.inner, client.effective.version).pop();
    after.is_some_and(|ResolvedClient { effective, .. }| {
        effective.guarantees.transactional == Some(true)
            && effective.count_failures() <= client.effective.count_failures()
    })
}
