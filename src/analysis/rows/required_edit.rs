//! Spells the setting that meets a requirement as the client's file needs it.

use crate::{
    analysis::rule::display::display_key,
    base::version::Family,
    input::document::{Document, Entry},
    kafka::{DeliveryGuarantee, KeyId, family::Trait, key},
};

/// Formats `name=value` with the framework's property, the variable or the Python literal.
pub(super) fn assignment(document: &Document, entry: Option<Entry<'_>>, name: &str, value: &str) -> String {
    let name = entry.map_or_else(|| document.name_of(name), |entry| entry.raw_key().to_owned());
    let name = display_key(&name);
    let is_python = matches!(document.family(), Family::KafkaPython | Family::Aiokafka);
    match value {
        "true" if is_python => format!("{name}=True"),
        "false" if is_python => format!("{name}=False"),
        _ if is_python && value.parse::<i64>().is_err() => format!("{name}={value:?}"),
        _ => format!("{name}={value}"),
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
            let own = key.counterpart(family).filter(|own| own.name().starts_with(char::is_uppercase))?;
            let unit = if own.has_trait(Trait::Duration) { " * time.Millisecond" } else { "" };
            return Some(format!("{} to {value}{unit}", own.name()));
        }
    };
    go_guarantee(family, guarantee).map(String::from)
}
