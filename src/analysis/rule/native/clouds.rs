//! Cloud services, whose addresses imply a protocol and a SASL mechanism.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            client_context::ClientContext,
            definition::{Argument, KeyRef, Variant},
            report::ClientProblem,
        },
    },
    input::document::UNKNOWN,
    kafka::{java_trim, key},
};

/// The protocols and mechanisms that one port accepts, the usual ones first.
struct Endpoint {
    protocols: &'static [&'static str],
    mechanisms: &'static [&'static str],
}

/// Returns the protocols and mechanisms that a cloud service accepts at `address`, if its vendor documents
/// them.
fn known_endpoint(address: &str) -> Option<Endpoint> {
    const OAUTH: &str = "OAUTHBEARER";
    let (host, port) = address.rsplit_once(':')?;
    let is_msk = (host.contains(".kafka.") || host.contains(".kafka-serverless."))
        && (host.ends_with(".amazonaws.com") || host.ends_with(".amazonaws.com.cn"));
    let is_event_hubs = host.ends_with(EVENT_HUBS_DOMAIN);

    let (protocols, mechanisms): (&[_], &[_]) = match port {
        "9093" if is_event_hubs => (&["SASL_SSL"], &["PLAIN", OAUTH]),
        // The other ports of Event Hubs do not use the Kafka protocol.
        _ if is_event_hubs => (&[], &[]),
        "9092" if host.ends_with(".confluent.cloud") => (&["SASL_SSL", "SSL"], &["PLAIN", OAUTH]),
        "9092" if is_msk => (&["PLAINTEXT"], &[]),
        "9094" | "9194" if is_msk => (&["SSL"], &[]),
        "9096" | "9196" if is_msk => (&["SASL_SSL"], &["SCRAM-SHA-512"]),
        "9098" | "9198" if is_msk => (&["SASL_SSL"], &["AWS_MSK_IAM", OAUTH]),
        _ => return None,
    };
    Some(Endpoint { protocols, mechanisms })
}

const EVENT_HUBS_DOMAIN: &str = ".servicebus.windows.net";

/// Reports a protocol or a mechanism that the service does not accept on that port.
pub(super) fn check_protocol(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let mut addresses = cx.bootstrap_addresses().iter().map(|address| java_trim(address));
    let (address, endpoint) = addresses.find_map(|address| Some((address, known_endpoint(address)?)))?;
    if endpoint.protocols.is_empty() {
        return ClientProblem::new([key::BOOTSTRAP_SERVERS])
            .variant(Variant::NotKafka)
            .arg(Argument::Part, address)
            .into();
    }

    let protocol = cx.string(key::SECURITY_PROTOCOL)?;
    let (key, actual, expected) = if endpoint.protocols.contains(&protocol) {
        if !protocol.starts_with("SASL") {
            return None;
        }
        (key::SASL_MECHANISM, cx.string(key::SASL_MECHANISM)?, endpoint.mechanisms)
    } else {
        (key::SECURITY_PROTOCOL, protocol, endpoint.protocols)
    };
    if expected.contains(&actual) {
        return None;
    }

    let usual = expected.first()?;
    let is_set = cx.own.effective.is_set(key);
    ClientProblem::new(if is_set { [key, key::BOOTSTRAP_SERVERS] } else { [key::BOOTSTRAP_SERVERS, key] })
        // Code often sets a key that the file omits.
        .grade(if is_set { Severity::Error } else { Severity::Info }, Outcome::FailsLater)
        .variant(Variant::explicit_or_default(is_set))
        .arg(Argument::Part, address)
        .arg(Argument::Accepted, usual)
        .arg(Argument::OtherKey, key.name())
        .arg(Argument::Given, actual)
        .into()
}

/// Reports a wrong user name for Azure Event Hubs, which requires `$ConnectionString` with the connection
/// string as the password.
pub(super) fn check_event_hubs_user(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let (_, entry) = cx.entry(KeyRef::Own(key::SASL_JAAS_CONFIG))?;
    let jaas = entry.marked_value();
    let is_azure = jaas.contains("Endpoint=sb://")
        || cx.bootstrap_addresses().iter().any(|address| address.contains(EVENT_HUBS_DOMAIN));
    if !is_azure || !jaas.contains("PlainLoginModule") {
        return None;
    }

    let (_, rest) = jaas.split_once("username")?;
    let quoted = rest.trim_start().strip_prefix('=')?.trim_start();
    let quote = quoted.chars().next().filter(|char| matches!(char, '"' | '\''))?;
    let name = quoted[1..].split(quote).next()?;

    // Compose interpolates a dollar sign that is not doubled. Any other placeholder may be right.
    let raw = entry.raw_value();
    let is_replaced = name == UNKNOWN && raw.contains("$ConnectionString");
    let is_literal = !name.contains(UNKNOWN) && !name.contains(['$', '{', '<', '%', '@']);
    (is_replaced || is_literal).then(|| ClientProblem::new([key::SASL_JAAS_CONFIG]))
}
