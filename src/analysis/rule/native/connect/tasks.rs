//! Worker settings that do not reach the clients of its tasks, which receive only prefixed settings.

use super::worker::OVERRIDE_POLICY;
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
    },
    base::text::join_and,
    input::client::ClientEntry,
    kafka::{ClientType, KeyId, key},
    model::{
        effective::SetBy,
        framework::{Framework, FrameworkClient, FrameworkInstance},
    },
};

/// The clients that connector tasks use to produce and consume records.
const TASK_CLIENTS: [(&str, ClientType); 2] =
    [("task-producer", ClientType::Producer), ("task-consumer", ClientType::Consumer)];

/// Checks the task clients that a worker creates on one release.
pub(in crate::analysis::rule) fn check_task_clients(
    cx: &mut FileContext<'_>,
    resolved: &FrameworkInstance<'_>,
) {
    // Debezium's embedded engine has this key. It hands records to the application itself.
    if cx.file.has("offset.storage") {
        return;
    }

    let kind =
        |inner: &FrameworkClient<'_>| Some(TASK_CLIENTS.iter().find(|(name, _)| *name == inner.name)?.1);
    let tasks = || resolved.clients.iter().filter_map(|inner| Some((kind(inner)?, &inner.settings)));
    let unsecured =
        tasks().filter(|(_, settings)| settings.iter().all(|set| set.key != key::SECURITY_PROTOCOL.name()));
    report_unsecured(cx, &unsecured.map(|(client, _)| client.name()).collect::<Vec<_>>());

    for entry in cx.file.client.entries() {
        let Some(key) = KeyId::named(entry.key).filter(|key| !key.is_known_to(ClientType::Admin)) else {
            continue;
        };
        let arrives =
            tasks().any(|(_, settings)| settings.iter().any(|set| set.by == SetBy::Entry(entry.index)));
        let client = key.producer_or_consumer();
        if arrives || Framework::Distributed.has_key(entry.key) || !key.is_known_to(client) {
            continue;
        }

        let intended = format!("{}{}", client.prefix(), key.name());
        if !cx.file.has(&intended) {
            cx.report_at(FileRule::BareKeyMissesTasks, entry)
                .arg(Argument::Client, client.name())
                .renames_to(&intended);
        }
    }
}

/// Reports task clients that connect in plain text although their worker uses TLS or SASL.
fn report_unsecured(cx: &mut FileContext<'_>, clients: &[&str]) {
    let file = cx.file;
    let Some(protocol) = file.get(key::SECURITY_PROTOCOL.name()).filter(|entry| is_secure(*entry)) else {
        return;
    };
    // Connectors may bring their own credentials, and something else completes a file without brokers.
    let may_be_completed =
        file.get(OVERRIDE_POLICY).is_some_and(|policy| policy.trimmed_marked_value() != "None")
            || !file.has(key::BOOTSTRAP_SERVERS.name());
    if clients.is_empty() || may_be_completed {
        return;
    }
    let missing = clients.iter().map(|client| format!("{client}.{}", protocol.key));
    let plurals: Vec<String> = clients.iter().map(|client| format!("{client}s")).collect();
    cx.report_at(FileRule::TasksNotSecured, protocol)
        .keys(missing.chain([protocol.key.to_owned()]))
        .arg(Argument::Client, join_and(&plurals));
}

/// Whether a `security.protocol` is known to be other than `PLAINTEXT`.
pub(super) fn is_secure(protocol: ClientEntry<'_>) -> bool {
    !protocol.may_equal("PLAINTEXT")
}
