//! Expresses the behaviour of an old client as the value of a key that was added later.

use std::borrow::Cow;

use crate::{
    base::version::Family,
    kafka::{ClientType, Default, KeyId, Value, key},
    model::effective::{Effective, Setting, ValueOrigin},
};

/// Returns the client's setting for `key`. If the release predates the key, returns the value that is
/// equivalent to the client's built-in behaviour.
pub fn implied_setting<'e, 'a>(effective: &'e Effective<'a>, key: KeyId) -> Option<Cow<'e, Setting<'a>>> {
    if let Some(setting) = effective.setting(key) {
        return Some(Cow::Borrowed(setting));
    }
    if effective.version.family() != Family::Java {
        return None;
    }
    let definition = key.definitions(effective.settings.first()?.definition.client).first()?;
    let is_older = definition.releases.iter().next()? > effective.version;
    let value = legacy_value(definition.client, key, effective).unwrap_or_else(|| definition.default.value());
    let setting =
        Setting { definition, value, declared: None, origin: ValueOrigin::Default, by: None, because: None };
    (is_older && definition.default != Default::Required).then_some(Cow::Owned(setting))
}

/// Returns the value of `key` that reproduces the behaviour of releases that predate it. Only covers keys
/// whose introduction changed the default behaviour; the others were added with a backward-compatible
/// default, as Kafka expects.
fn legacy_value<'a>(client: ClientType, key: KeyId, effective: &Effective<'a>) -> Option<Value<'a>> {
    let value_of = |other| effective.value(other).cloned();
    match key {
        // A consumer that did not poll sent no heartbeat either (KIP-62).
        key::MAX_POLL_INTERVAL_MS => value_of(key::SESSION_TIMEOUT_MS),
        // The backoff was constant (KIP-144, KIP-580).
        key::RECONNECT_BACKOFF_MAX_MS => value_of(key::RECONNECT_BACKOFF_MS),
        key::RETRY_BACKOFF_MAX_MS => value_of(key::RETRY_BACKOFF_MS),
        // KIP-533.
        key::DEFAULT_API_TIMEOUT_MS if client == ClientType::Admin => value_of(key::REQUEST_TIMEOUT_MS),
        // `commitSync()` and `position()` had no timeout (KIP-266), and fetches had no size limit (KIP-74).
        key::DEFAULT_API_TIMEOUT_MS | key::FETCH_MAX_BYTES => Some(Value::Number(i64::from(i32::MAX))),
        // Each attempt was limited by the request timeout, whether queued or awaiting a response (KIP-91).
        key::DELIVERY_TIMEOUT_MS => {
            let number = |key| effective.value(key).and_then(Value::as_number);
            let attempts = number(key::RETRIES)?.saturating_add(1);
            let request_time = number(key::REQUEST_TIMEOUT_MS)?.saturating_mul(attempts);
            let backoff_time = number(key::RETRY_BACKOFF_MS)?.saturating_mul(attempts - 1);
            Some(Value::Number(request_time.saturating_add(backoff_time).min(i32::MAX.into())))
        }
        // The operating system's timeout applied; Linux gives up after six retries (KIP-601).
        key::SOCKET_CONNECTION_SETUP_TIMEOUT_MS => Some(Value::Number(127_000)),
        // The client rebootstrapped only when no known broker was left (KIP-1102).
        key::METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS => Some(Value::Number(i64::MAX)),
        // Sources, in order: KAFKA-2832, KIP-714 and the 4.4.0 documentation.
        key::EXCLUDE_INTERNAL_TOPICS | key::ENABLE_METRICS_PUSH | key::METADATA_CLUSTER_CHECK_ENABLE => {
            Some(Value::Boolean(false))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        base::version::release, engine::upgrade::impact::impact_of, kafka::Role, model::effective::resolve,
    };

    #[test]
    fn release_that_predates_a_key_has_an_implied_setting() {
        let implied = |role, version, key| {
            let effective = resolve(role, version, &[], false).expect("the release has the client");
            implied_setting(&effective, key).map(|setting| setting.display_value())
        };
        let producer = |version, key| implied(Role::Producer, version, key);
        assert_eq!(producer(release!("2.8.2"), key::METADATA_RECOVERY_STRATEGY).as_deref(), Some("none"));
        assert_eq!(producer(release!("2.8.2"), key::RETRY_BACKOFF_MAX_MS).as_deref(), Some("100"));
        assert_eq!(producer(release!("0.10.2.2"), key::ENABLE_IDEMPOTENCE).as_deref(), Some("false"));
        let admin = implied(Role::Admin, release!("2.4.1"), key::DEFAULT_API_TIMEOUT_MS);
        assert_eq!(admin.as_deref(), Some("120000"));
        // Removed keys and keys of other client types have no implied setting.
        assert_eq!(producer(release!("4.0.0"), key::AUTO_INCLUDE_JMX_REPORTER), None);
        assert_eq!(producer(release!("2.8.2"), key::MAX_POLL_RECORDS), None);
    }

    /// Later-added keys whose non-empty default preserved the earlier behaviour. For each new key, look up
    /// how clients behaved without it, then add it either here or to [`legacy_value`].
    const BACKWARD_COMPATIBLE_KEYS: [&str; 36] = [
        // The default was the only behaviour available.
        "allow.auto.create.topics",
        "auto.include.jmx.reporter",
        "buffer.memory.allocation.strategy",
        "client.dns.lookup",
        "compression.lz4.level",
        "compression.zstd.level",
        "group.protocol",
        "internal.leave.group.on.close",
        "isolation.level",
        "max.poll.records",
        "metadata.max.idle.ms",
        "metadata.recovery.strategy",
        "metrics.recording.level",
        "sasl.mechanism",
        "share.acknowledgement.mode",
        "share.acquire.mode",
        "socket.connection.setup.timeout.max.ms",
        // Covered by the simultaneous change to the default of partitioner.class (KIP-794).
        "partitioner.adaptive.partitioning.enable",
        // Added together with the feature that they configure.
        "sasl.login.refresh.buffer.seconds",
        "sasl.login.refresh.min.period.seconds",
        "sasl.login.refresh.window.factor",
        "sasl.login.refresh.window.jitter",
        "sasl.login.retry.backoff.max.ms",
        "sasl.login.retry.backoff.ms",
        "sasl.oauthbearer.assertion.algorithm",
        "sasl.oauthbearer.assertion.claim.exp.seconds",
        "sasl.oauthbearer.assertion.claim.nbf.seconds",
        "sasl.oauthbearer.clock.skew.seconds",
        "sasl.oauthbearer.jwks.endpoint.refresh.ms",
        "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms",
        "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms",
        "sasl.oauthbearer.jwt.retriever.class",
        "sasl.oauthbearer.jwt.validator.class",
        "sasl.oauthbearer.scope.claim.name",
        "sasl.oauthbearer.sub.claim.name",
        "transaction.timeout.ms",
    ];

    #[test]
    fn legacy_behaviour_is_recorded_for_every_added_key() {
        let mut unknown = Vec::new();
        for key in KeyId::all() {
            for client in ClientType::ALL {
                let Some(first) = key.definitions(client).first() else { continue };
                let Some(version) = first.releases.iter().next() else { continue };
                let is_later = Some(version) != client.releases().iter().next();
                let is_empty_default = match first.default {
                    Default::Boolean(value) => !value,
                    Default::Number(value) => value <= 0,
                    Default::Text(value) => value.is_empty(),
                    Default::List(value) => value.is_empty(),
                    Default::Double(_) => false,
                    Default::Null | Default::Required => true,
                };
                let effective =
                    resolve(client.into(), version, &[], false).expect("the release has the client");
                let has_legacy_value = legacy_value(client, key, &effective).is_some();
                assert!(!has_legacy_value || impact_of(key).is_some(), "{key:?} has no line in impact.rs");
                if is_later
                    && !is_empty_default
                    && !has_legacy_value
                    && !BACKWARD_COMPATIBLE_KEYS.contains(&key.name())
                {
                    unknown.push(key.name());
                }
            }
        }
        unknown.dedup();
        assert_eq!(unknown, [""; 0]);
    }
}
