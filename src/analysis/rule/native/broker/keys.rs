//! Checks the key names in a broker's file.

use super::super::{foreign, foreign::KeyOwner, framework_keys::MIN_TYPO_LENGTH, names, slips::find_slip};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        nearest,
    },
    base::text::join_and,
    kafka::{KeyId, key},
};

/// Client keys that no broker has in any release, with the broker key for the same purpose.
const CLIENT_KEYS: [(KeyId, &str); 16] = [
    (key::ACKS, ""),
    (key::AUTO_OFFSET_RESET, ""),
    (key::BATCH_SIZE, ""),
    (key::DELIVERY_TIMEOUT_MS, ""),
    (key::ENABLE_AUTO_COMMIT, ""),
    (key::ENABLE_IDEMPOTENCE, ""),
    (key::HEARTBEAT_INTERVAL_MS, "group.consumer.heartbeat.interval.ms"),
    (key::ISOLATION_LEVEL, ""),
    (key::LINGER_MS, ""),
    (key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, ""),
    (key::MAX_POLL_INTERVAL_MS, ""),
    (key::MAX_POLL_RECORDS, ""),
    (key::MAX_REQUEST_SIZE, "message.max.bytes"),
    (key::SESSION_TIMEOUT_MS, "group.max.session.timeout.ms"),
    (key::TRANSACTIONAL_ID, ""),
    (key::TRANSACTION_TIMEOUT_MS, "transaction.max.timeout.ms"),
];

/// Reports client keys, which a broker ignores, and misspelled broker keys.
pub(in crate::analysis::rule) fn check_keys(cx: &mut FileContext<'_>) {
    for entry in cx.file.client.entries() {
        let named = KeyId::named(entry.key);
        if let Some((key, intended)) = CLIENT_KEYS.into_iter().find(|(key, _)| Some(*key) == named) {
            cx.report_at(FileRule::ClientKeyInBroker, entry)
                .arg(Argument::Owner, join_and(&names::clients_with_key(key)))
                .arg(Argument::Meant, intended);
        } else if !names::check_framework_separator(cx, entry)
            && named.is_none()
            && foreign::NameNote::of(entry.key) != Some(foreign::NameNote::AlsoOfApplications)
            && !foreign::is_listed(entry.key)
        {
            let may_be_typo = entry.key.len() >= MIN_TYPO_LENGTH;
            let typo =
                if may_be_typo { nearest::closest_name(KeyOwner::Broker.keys(), entry.key) } else { None };
            let slip = || find_slip(cx.file, entry, entry.key, KeyOwner::Broker.keys());
            let Some((rule, intended)) = typo.map(|key| (FileRule::MisspeltKey, key)).or_else(slip) else {
                continue;
            };
            if !is_for_text_logs(entry.key, cx) {
                cx.report_at(rule, entry).variant(Variant::Broker).arg(Argument::Meant, intended);
            }
        }
    }
}

/// Whether a key is a `logs.dir` beside the data directory. Renaming it would start the broker without its records.
fn is_for_text_logs(name: &str, cx: &FileContext<'_>) -> bool {
    name.starts_with("logs.dir") && ["log.dir", "log.dirs"].iter().any(|key| cx.file.get(key).is_some())
}
