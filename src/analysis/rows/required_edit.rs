//! Spells the setting that meets a requirement as the client's file needs it.

use crate::{
    analysis::rule::display::display_key,
    base::version::Family,
    input::client::{Client, ClientEntry},
    kafka::{DeliveryGuarantee, KeyId, family::Trait, key},
};

/// Formats `name=value` with the framework's property, the variable or the Python literal.
pub(super) fn assignment(client: &Client, entry: Option<ClientEntry<'_>>, name: &str, value: &str) -> String {
    let name = entry.map_or_else(|| client.name_of(name), |entry| entry.raw_key().to_owned());
    let name = display_key(&name);
    if !matches!(client.family(), Family::KafkaPython | Family::Aiokafka) {
        return format!("{name}={value}");
    }

    match value {
        "true" => format!("{name}=True"),
        "false" => format!("{name}=False"),
        number if number.parse::<i64>().is_ok() => format!("{name}={number}"),
        text => format!("{name}={text:?}"),
    }
}

/// Returns the fields or the option that give a Go client a guarantee.
pub(super) fn go_guarantee(family: Family, guarantee: DeliveryGuarantee) -> Option<&'static str> {
    use DeliveryGuarantee::{AcksAll, Idempotent, Ordered, ReadCommitted};
    Some(match (family, guarantee) {
        (Family::Sarama, AcksAll) => "Producer.RequiredAcks = sarama.WaitForAll",
        (Family::Sarama, Idempotent | Ordered) => {
            "Producer.Idempotent = true, with Producer.RequiredAcks = sarama.WaitForAll and Net.MaxOpenRequests = 1"
        }
        (Family::Sarama, ReadCommitted) => "Consumer.IsolationLevel = sarama.ReadCommitted",
        (Family::KafkaGo, AcksAll) => "RequiredAcks to -1 (kafka.RequireAll)",
        (Family::FranzGo, AcksAll) => "kgo.RequiredAcks(kgo.AllISRAcks())",
        (Family::FranzGo, Idempotent | Ordered) => {
            "kgo.RequiredAcks(kgo.AllISRAcks()), without kgo.DisableIdempotentWrite()"
        }
        (Family::FranzGo, ReadCommitted) => "kgo.FetchIsolationLevel(kgo.ReadCommitted())",
        _ => return None,
    })
}

/// Returns the fields or the option that give a Go client's setting a value.
pub(super) fn go_setting(family: Family, key: KeyId, value: &str) -> Option<String> {
    let guarantee = match (key, value) {
        (key::ACKS, "all" | "-1") => DeliveryGuarantee::AcksAll,
        (key::ENABLE_IDEMPOTENCE, "true") => DeliveryGuarantee::Idempotent,
        (key::ISOLATION_LEVEL, "read_committed") => DeliveryGuarantee::ReadCommitted,
        (key::SECURITY_PROTOCOL, _) if family == Family::Sarama => {
            let [tls, sasl] = ["SSL", "SASL"].map(|part| value.to_uppercase().contains(part));
            return Some(format!("Net.TLS.Enable = {tls} and Net.SASL.Enable = {sasl}"));
        }
        _ => {
            // Other keys are derived, and have no field.
            let field =
                key.counterpart(family).filter(|field| field.name().starts_with(char::is_uppercase))?;
            let unit = if field.has_trait(Trait::Duration) { " * time.Millisecond" } else { "" };
            return Some(format!("{} to {value}{unit}", field.name()));
        }
    };
    go_guarantee(family, guarantee).map(String::from)
}
