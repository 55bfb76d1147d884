//! Adds the settings that Strimzi's operator supplies to a Connect worker, and checks the required fields.
//!
//! Sources: `KafkaConnectConfiguration` and `KafkaConnectConfigurationBuilder`, Strimzi 0.45 to 1.0.

use crate::{
    base::{rule_id, text::join_and, version::VersionSet},
    input::{
        client::Problem,
        deployments::container::Part,
        document::{FrameworkDefault, FrameworkSetting, SyntaxKind, SyntaxProblem, UNKNOWN},
        syntax::tree::Node,
    },
};

const OPERATOR: &str = "set by the Strimzi operator";

/// The fields that the `v1` API requires, each with its setting and its default in earlier APIs.
pub(in crate::input::deployments::container) const IDENTITY_FIELDS: [(&str, &str, &str); 4] = [
    ("groupId", "group.id", "connect-cluster"),
    ("configStorageTopic", "config.storage.topic", "connect-cluster-configs"),
    ("offsetStorageTopic", "offset.storage.topic", "connect-cluster-offsets"),
    ("statusStorageTopic", "status.storage.topic", "connect-cluster-status"),
];

/// Sets the security settings that follow from `tls` and `authentication`. They override `config`.
pub(super) fn apply_security(part: &mut Part<'_>, spec: &Node<'_>, prefixes: &[&str]) {
    let authentication = spec.get("authentication");
    let field = |name: &str| authentication?.get(name)?.text();
    let mechanism = match field("type") {
        Some("plain") => Some("PLAIN"),
        Some("scram-sha-256") => Some("SCRAM-SHA-256"),
        Some("scram-sha-512") => Some("SCRAM-SHA-512"),
        Some("oauth") => Some("OAUTHBEARER"),
        Some("custom") if field("sasl") == Some("true") => Some(UNKNOWN),
        _ => None,
    };
    let protocol = match (mechanism.is_some(), spec.get("tls").is_some()) {
        (true, true) => "SASL_SSL",
        (true, false) => "SASL_PLAINTEXT",
        (false, true) => "SSL",
        (false, false) => "PLAINTEXT",
    };

    let sasl = mechanism.map(|mechanism| [("sasl.mechanism", mechanism), ("sasl.jaas.config", UNKNOWN)]);
    for (key, value) in [("security.protocol", protocol)].into_iter().chain(sasl.into_iter().flatten()) {
        for prefix in prefixes {
            override_setting(part, format!("{prefix}{key}"), value);
        }
    }
}

fn override_setting(part: &mut Part<'_>, key: String, value: &'static str) {
    for lost in part.settings.extract_if(.., |setting| setting.key == key && setting.value != value) {
        let kind = SyntaxKind::Dropped { key: key.clone() };
        part.problems.push(SyntaxProblem { kind, span: lost.key_span.cover(lost.value_span), entry: None });
    }
    // PLAINTEXT is the client's default too.
    if value != "PLAINTEXT" {
        part.add_default(FrameworkSetting::new(key, value, OPERATOR, VersionSet::ALL));
    }
}

/// Adds the defaults of a `KafkaConnect`, or reports the fields that its API requires.
pub(super) fn apply_operator_defaults(worker: &mut Part<'_>, spec: &Node<'_>, is_v1: bool) {
    let default = |key: &'static str, value: &'static str| {
        FrameworkSetting::new(key, value, FrameworkDefault::Strimzi, VersionSet::ALL)
    };
    if !is_v1 {
        for (_, key, value) in IDENTITY_FIELDS {
            worker.add_default(default(key, value));
        }
    }
    for key in ["key.converter", "value.converter"] {
        worker.add_default(default(key, "org.apache.kafka.connect.json.JsonConverter"));
    }

    let missing = IDENTITY_FIELDS.into_iter().filter(|(field, ..)| is_v1 && spec.get(field).is_none());
    let (fields, keys): (Vec<String>, Vec<&str>) =
        missing.map(|(field, key, _)| (format!("spec.{field}"), key)).unzip();
    let problem = |key: &str, span| {
        Problem::new(rule_id::STRIMZI_FIELD_MISSING, key).with_span(span).with_arg("keys", join_and(&fields))
    };
    if let Some(misplaced) = worker.settings.iter().find(|setting| keys.contains(&&*setting.key)) {
        let span = misplaced.key_span.cover(misplaced.value_span);
        worker.client_problems.push(problem(&misplaced.key, span).variant("misplaced"));
    } else if let (Some(key), Some(brokers)) = (keys.first(), spec.get("bootstrapServers"))
    // A patch would not repeat all of these.
    && ["replicas", "version"].iter().all(|field| spec.get(field).is_some())
    {
        worker.client_problems.push(problem(key, brokers.span).variant("missing"));
    }
}
