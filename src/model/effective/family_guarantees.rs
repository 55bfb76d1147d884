//! Derives the delivery guarantees of librdkafka and the Python clients from their effective settings.

use super::{GroupProtocol, Guarantees, Reads, resolution::Resolution};
use crate::{
    base::version::Family,
    kafka::{ClientType, KeyId, Value, family::property, key},
};

pub(super) fn derive(config: &mut Resolution<'_>) {
    // Rules and commands expect `acks` to be a string, as it is in the Java client.
    if let Some(acks) = key::ACKS.counterpart(config.version.family())
        && let Some(number) = config.integer(acks)
    {
        config.set_canonical(acks, Value::Text(number.to_string().into()));
    }
    config.guarantees = match config.client {
        ClientType::Producer => producer_guarantees(config),
        ClientType::Consumer => consumer_guarantees(config),
        ClientType::Admin => Guarantees::default(),
    };
}

/// Returns the value of this client's equivalent of the Java client setting `key`.
fn equivalent_value<'r, 'a>(config: &'r Resolution<'a>, key: KeyId) -> Option<&'r Value<'a>> {
    Some(&config.setting(key.counterpart(config.version.family())?)?.value)
}

fn producer_guarantees(config: &Resolution<'_>) -> Guarantees {
    let text = |key| equivalent_value(config, key).and_then(Value::as_text);
    // aiokafka has neither setting: it always retries, and sends one batch of a partition at a time.
    let equals = |key, number, otherwise| {
        equivalent_value(config, key).map_or(Some(otherwise), |value| Some(value.as_number()? == number))
    };
    let never_retries = equals(key::RETRIES, 0, false);
    // librdkafka queues its next request before the last is answered, so even one in flight can overtake a retry.
    let is_librdkafka = config.version.family() == Family::Librdkafka;
    let one_at_a_time =
        if is_librdkafka { Some(false) } else { equals(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1, true) };
    let idempotent = equivalent_value(config, key::ENABLE_IDEMPOTENCE).map_or(Some(false), Value::as_bool);
    let has_id = equivalent_value(config, key::TRANSACTIONAL_ID).is_some_and(|id| *id != Value::Null)
        && (text(key::TRANSACTIONAL_ID) != Some("") || config.version.family() == Family::Aiokafka);
    let mut guarantees = Guarantees::for_producer(idempotent, never_retries, one_at_a_time, text(key::ACKS));
    if has_id {
        guarantees.transactional = idempotent;
    }
    if config.text(property::QUEUING_STRATEGY) == Some("lifo") {
        guarantees.ordered = Some(false);
    }
    guarantees
}

fn consumer_guarantees(config: &Resolution<'_>) -> Guarantees {
    // A release without the setting lacks the feature.
    let equals = |key, word: &str| {
        equivalent_value(config, key)
            .map_or(Some(false), |value| Some(value.as_text()?.eq_ignore_ascii_case(word)))
    };
    Guarantees {
        auto_commit: equivalent_value(config, key::ENABLE_AUTO_COMMIT).and_then(Value::as_bool),
        reads: equals(key::ISOLATION_LEVEL, "read_committed")
            .map(|committed| if committed { Reads::Committed } else { Reads::Uncommitted }),
        group_protocol: equals(key::GROUP_PROTOCOL, "consumer")
            .map(|consumer| if consumer { GroupProtocol::Consumer } else { GroupProtocol::Classic }),
        ..Guarantees::default()
    }
}
