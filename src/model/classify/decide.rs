//! Infers a file's kind from its keys, and explains the decision.

use super::{
    clients::infer_client,
    file_name::FileName,
    kind::{Dialect, Kind},
    mark::KeyMark,
    marks::is_kafka_env_var,
    tally::Tally,
    tools::detect_tool,
    verdict::{InferredKind, format_reason},
};
use crate::{
    base::spelling::distance_within,
    input::{
        client::{Client, ClientEntry},
        document::{ClientKind, Host, Syntax, SyntaxKind},
    },
    kafka::{ClientType, DeliveryUse, KeyId, Role},
};

/// The classification marks for Scala client keys that librdkafka never supported.
const SCALA_ONLY: [KeyMark; 3] = [KeyMark::ScalaProducer, KeyMark::ScalaConsumer, KeyMark::Zookeeper];
/// The classification marks for keys that librdkafka inherited from the Scala clients.
const INHERITED: [KeyMark; 2] = [KeyMark::LibrdkafkaOrScalaProducer, KeyMark::LibrdkafkaOrScalaConsumer];
/// The Java package of RocketMQ Connect, which uses Kafka Connect's keys with different semantics.
const ROCKETMQ_CONNECT: &str = "org.apache.rocketmq.connect.";

pub(super) fn infer_kind(client: &Client, tally: &Tally<'_>) -> InferredKind {
    let name = FileName::of(client.file_name());
    let is_kafka = has_client_keys(client, tally, &name);
    if client.last("connector.class").is_some_and(|class| class.marked_value().starts_with(ROCKETMQ_CONNECT))
    {
        return (Kind::NotKafka, "it is a connector of RocketMQ Connect".into());
    }
    if let Some(reader) = client.client_kind() {
        return infer_from_client_kind(client, tally, reader);
    }

    match client.syntax() {
        Syntax::Yaml if name.is_spring_yaml() => {
            let tool = detect_tool(client).map(|(dialect, because)| (Kind::Dialect(dialect), because));
            return tool.unwrap_or_else(|| classify_spring_yaml(client));
        }
        Syntax::Json | Syntax::Yaml if !client.is_part() => {
            return classify_json_or_yaml(client, tally, &name, is_kafka);
        }
        Syntax::Data => {
            return (
                Kind::Dialect(Dialect::OtherSyntax),
                "it is too large or too deeply nested for a configuration".into(),
            );
        }
        Syntax::Template => return (Kind::Dialect(Dialect::Template), "it is a template".into()),
        _ => {}
    }

    // A file that was read as properties may really have another syntax.
    let has_client = is_kafka || detect_prefixed_keys(tally).is_some();
    if let Some(extension) = name.foreign_extension()
        && (has_client || detect_dialect(tally, &name).is_some())
    {
        return (Kind::Dialect(Dialect::OtherSyntax), format!("the file extension is .{extension}"));
    }
    if has_client && tally.has(KeyMark::OpenBrace) && tally.has(KeyMark::CloseBrace) {
        return (
            Kind::Dialect(Dialect::Hocon),
            format_reason(tally, &[KeyMark::OpenBrace], "opens a block in braces"),
        );
    }

    if has_client
        && name.is_conf()
        && let Some(verdict) = detect_hocon(client, tally)
    {
        return verdict;
    }

    detect_dialect(tally, &name)
        .or_else(|| detect_server_or_framework(tally, &name))
        .or_else(|| is_kafka.then(|| infer_client(tally, &name)))
        .or_else(|| detect_tool(client).map(|(dialect, because)| (Kind::Dialect(dialect), because)))
        .or_else(|| detect_prefixed_keys(tally))
        .or_else(|| detect_misspelled_bootstrap(client))
        .or_else(|| detect_misspelled_keys(client, &name))
        .unwrap_or_else(|| (Kind::NotKafka, not_kafka_reason(client)))
}

/// Detects HOCON, which also has dotted keys. It quotes strings but not numbers or booleans, and uses
/// `${?NAME}` for optional environment overrides.
fn detect_hocon(client: &Client, tally: &Tally<'_>) -> Option<InferredKind> {
    let kind = Kind::Dialect(Dialect::Hocon);
    if let Some(entry) = client.entries().find(|entry| entry.marked_value().trim_start().starts_with("${?")) {
        return Some((kind, format!("line {} has an optional environment substitution", entry.line)));
    }
    let is_text = |entry: &ClientEntry<'_>| {
        let value = entry.marked_value().trim();
        !matches!(value, "true" | "false") && value.parse::<f64>().is_err()
    };
    let is_quoted = tally.count(KeyMark::Quoted) as usize * 2 > client.entries().filter(is_text).count();
    is_quoted
        .then(|| (kind, format_reason(tally, &[KeyMark::Quoted], "has a quoted value, like most other keys")))
}

/// Infers the kind of a file from the keys under an application-defined prefix.
pub(super) fn infer_prefixed_kind(tally: &Tally<'_>, name: &FileName) -> InferredKind {
    let (kind, because) = detect_dialect(tally, name)
        .or_else(|| detect_server_or_framework(tally, name))
        .unwrap_or_else(|| infer_client(tally, name));
    (kind, format!("{because}, with the prefix {}", tally.prefix()))
}

/// Classifies a section of a file whose component (`reader`) is already known from its location.
fn infer_from_client_kind(client: &Client, tally: &Tally<'_>, reader: ClientKind) -> InferredKind {
    let role = Kind::Role;
    let (kind, component) = match reader {
        ClientKind::Admin => (role(Role::Admin), "an admin client"),
        ClientKind::Broker => (role(Role::Broker), "a broker"),
        ClientKind::Connector => (role(Role::Connector), "a connector"),
        ClientKind::Consumer => (role(Role::Consumer), "a consumer"),
        ClientKind::LikelyWorker if !is_worker(client, tally) => {
            return (Kind::NotKafka, not_kafka_reason(client));
        }
        ClientKind::LikelyWorker | ClientKind::Worker => (role(Role::ConnectWorker), "a Connect worker"),
        ClientKind::Producer => (role(Role::Producer), "a producer"),
        ClientKind::Streams => (role(Role::Streams), "a Streams application"),
        ClientKind::Application | ClientKind::Clients => (Kind::Client, "a client"),
    };

    if tally.has(KeyMark::Connector) {
        return (kind, format_reason(tally, &[KeyMark::Connector], "is a connector setting"));
    }
    let line = client.entries().next().map_or(1, |entry| entry.line);
    let because = match client.host() {
        Some(Host::Quarkus) => format!("the settings from line {line} configure {component} in Quarkus"),
        Some(Host::Spring) => format!("the settings from line {line} configure {component} in Spring"),
        _ => format!("the settings from line {line} configure {component}"),
    };
    (kind, because)
}

/// Whether any key confirms that the `CONNECT` environment variables configure a Connect worker.
fn is_worker(client: &Client, tally: &Tally<'_>) -> bool {
    let marks = [
        KeyMark::Distinctive,
        KeyMark::ConnectWorker,
        KeyMark::ForProducer,
        KeyMark::ForConsumer,
        KeyMark::ForAdmin,
    ];
    tally.sum(&marks) > 0
        || client.entries().any(|entry| ["sasl.", "ssl."].iter().any(|prefix| entry.key.starts_with(prefix)))
}

/// Classifies a Spring YAML file. Most have no Kafka settings, or only configure Kafka's logging.
fn classify_spring_yaml(client: &Client) -> InferredKind {
    let is_monitoring = |key: &str| ["logging.", "management."].iter().any(|other| key.starts_with(other));
    let mentions_kafka = |entry: &ClientEntry<'_>| {
        entry.key.to_ascii_lowercase().contains("kafka") && !is_monitoring(entry.key)
    };
    match client.entries().find(mentions_kafka) {
        Some(entry) => (
            Kind::Dialect(Dialect::Spring),
            format!("line {} mentions Kafka, but is no Spring property for a client", entry.line),
        ),
        None => (Kind::NotKafka, "the file name suggests Spring, but it has no Kafka settings".into()),
    }
}

/// Classifies a JSON or YAML file in which no client was found, so the program that reads it is unknown.
fn classify_json_or_yaml(
    client: &Client,
    tally: &Tally<'_>,
    name: &FileName,
    is_kafka: bool,
) -> InferredKind {
    if is_baseline(client) {
        return (Kind::NotKafka, "it is a baseline file".into());
    }

    if let Some(verdict @ (Kind::Dialect(_), _)) = detect_dialect(tally, name) {
        return verdict;
    }
    if let Some((dialect, because)) = detect_tool(client) {
        return (Kind::Dialect(dialect), because);
    }

    if is_kafka || tally.has(KeyMark::PrefixedBootstrap) {
        let because = format_reason(
            tally,
            &[KeyMark::Distinctive, KeyMark::Common, KeyMark::PrefixedBootstrap],
            "is a client setting",
        );
        return (Kind::Dialect(Dialect::OtherSyntax), because);
    }

    let is_variable =
        |entry: &ClientEntry<'_>| is_kafka_env_var(entry.key.rsplit('.').next().unwrap_or_default());
    match client.entries().find(is_variable) {
        Some(entry) => (
            Kind::Dialect(Dialect::Environment),
            format!("line {} sets a container environment variable", entry.line),
        ),
        None if may_have_unparsed_client(client) => {
            (Kind::Dialect(Dialect::OtherSyntax), not_kafka_reason(client))
        }
        None => (Kind::NotKafka, not_kafka_reason(client)),
    }
}

/// Whether the file mentions bootstrap servers but has a syntax error, which may hide a client.
fn may_have_unparsed_client(client: &Client) -> bool {
    let contains = |name: &str| memchr::memmem::find(client.source().bytes(), name.as_bytes()).is_some();
    (contains("bootstrap.servers") || contains("BOOTSTRAP_SERVERS")) && syntax_error(client).is_some()
}

/// Whether the file is the output of `--write-baseline`, regardless of its name.
fn is_baseline(client: &Client) -> bool {
    let leading_keys = ["version", "findings.path", "findings.rule", "findings.role"];
    client.syntax() == Syntax::Json && client.entries().map(|entry| entry.key).take(4).eq(leading_keys)
}

/// Returns the line and message of the syntax error in a JSON or YAML file, if any.
fn syntax_error(client: &Client) -> Option<(usize, String)> {
    let problems = match client.syntax() {
        Syntax::Json | Syntax::Yaml => client.problems(&|_| false),
        _ => Vec::new(),
    };
    problems.into_iter().find_map(|(source, problem)| match problem.kind {
        SyntaxKind::Broken { because } => Some((source.line_at(problem.span.start), because)),
        _ => None,
    })
}

/// Whether the file's unprefixed keys belong to a Kafka client. A key that other software also uses counts
/// only if the file name or the other keys support it.
fn has_client_keys(client: &Client, tally: &Tally<'_>, name: &FileName) -> bool {
    let common = tally.count(KeyMark::Common);
    let has_supported_key = || common > 0 && (name.suggests_kafka() || !tally.has(KeyMark::Unknown));
    let has_mostly_common_keys = || common > 1 && common as usize * 3 > client.entries().len() * 2;

    tally.has(KeyMark::Distinctive)
        || has_scala_client_keys(tally, name)
        || has_supported_key()
        || has_mostly_common_keys()
}

/// Whether the file has enough Scala client keys to count as client configuration. Other software also uses
/// ZooKeeper, and a single key is weak evidence unless the file is named after a client.
fn has_scala_client_keys(tally: &Tally<'_>, name: &FileName) -> bool {
    let inherited = tally.sum(&INHERITED);
    match tally.sum(&SCALA_ONLY) + inherited {
        0 => false,
        1 => name.client().is_some() || (inherited > 0 && name.suggests_kafka()),
        _ => name.client().is_some() || inherited > 0,
    }
}

/// Detects the keys of a product or framework that passes settings on to a client.
fn detect_dialect(tally: &Tally<'_>, name: &FileName) -> Option<InferredKind> {
    let products = [
        (KeyMark::Spring, Dialect::Spring),
        (KeyMark::Quarkus, Dialect::Quarkus),
        (KeyMark::Camel, Dialect::Camel),
        (KeyMark::SchemaRegistry, Dialect::SchemaRegistry),
        (KeyMark::RestProxy, Dialect::RestProxy),
        (KeyMark::KsqlDb, Dialect::KsqlDb),
        (KeyMark::ControlCenter, Dialect::ControlCenter),
        (KeyMark::DebeziumServer, Dialect::DebeziumServer),
        (KeyMark::CruiseControl, Dialect::CruiseControl),
    ];
    let is_convincing = |mark| match mark {
        KeyMark::Spring | KeyMark::Quarkus if tally.is_of_mixed_file() => false,
        // Most MicroProfile channels use a broker other than Kafka.
        KeyMark::Quarkus => tally.mentions_kafka(),
        _ => true,
    };
    if let Some((mark, dialect)) =
        products.into_iter().find(|&(mark, _)| tally.has(mark) && is_convincing(mark))
    {
        return Some((
            Kind::Dialect(dialect),
            format_reason(tally, &[mark], "is a setting of another product"),
        ));
    }

    let has_flow_with_address = tally.has(KeyMark::Flow) && tally.has(KeyMark::PrefixedBootstrap);
    let uses_listed_clusters =
        tally.has(KeyMark::Clusters) && tally.sum(&[KeyMark::Flow, KeyMark::PrefixedBootstrap]) > 0;
    if has_flow_with_address || uses_listed_clusters {
        return Some((
            Kind::Role(Role::MirrorMaker),
            format_reason(tally, &[KeyMark::Clusters, KeyMark::Flow], "names the clusters of MirrorMaker 2"),
        ));
    }

    // A Java client with some librdkafka keys is still a Java client, with mistaken keys.
    let non_scala_marks = [KeyMark::Librdkafka, KeyMark::Bootstrap, KeyMark::NotScala];
    let is_scala =
        tally.sum(&SCALA_ONLY) > 0 || (tally.sum(&non_scala_marks) == 0 && name.is_java_properties());
    let librdkafka_keys = tally.count(KeyMark::Librdkafka) + if is_scala { 0 } else { tally.sum(&INHERITED) };
    let is_kafka = librdkafka_keys > 1 || tally.sum(&[KeyMark::Distinctive, KeyMark::Common]) > 0;
    let is_java =
        || tally.has(KeyMark::Java) || tally.has(KeyMark::Broker) || has_only_strays_under_prefix(tally);
    if librdkafka_keys > 0 && is_kafka && !is_java() {
        let because = format_reason(
            tally,
            &[KeyMark::Librdkafka, INHERITED[0], INHERITED[1]],
            "is a librdkafka setting",
        );
        return Some((Kind::Dialect(Dialect::Librdkafka), because));
    }
    None
}

/// Whether too few keys under a prefix are librdkafka's to outweigh the Java client. No reader has that library's keys under a
/// prefix, so they would leave the client unchecked.
fn has_only_strays_under_prefix(tally: &Tally<'_>) -> bool {
    // Several keys of the old Scala clients are strays only beside the address or a delivery setting of a current client.
    let may_be_current = || {
        tally.sum(&INHERITED) + tally.sum(&SCALA_ONLY) < 2
            || tally.has(KeyMark::Bootstrap)
            || DeliveryUse::Guarantee.keys().any(|key| tally.has_key(key))
    };
    tally.is_under_prefix() && tally.count_librdkafka_keys() < 2 && may_be_current()
}

fn detect_server_or_framework(tally: &Tally<'_>, name: &FileName) -> Option<InferredKind> {
    let client_keys = tally.sum(&[KeyMark::Distinctive, KeyMark::Common]);

    let has_connector = tally.has(KeyMark::Connector) && !is_worker_without_connector(tally, name);
    if has_connector && tally.has(KeyMark::OffsetStore) {
        let because =
            format_reason(tally, &[KeyMark::OffsetStore], "is a setting of an embedded connector engine");
        return Some((Kind::Dialect(Dialect::DebeziumEngine), because));
    }
    if has_connector {
        let because = format_reason(tally, &[KeyMark::Connector], "is a connector setting");
        return Some((Kind::Role(Role::Connector), because));
    }
    if tally.count(KeyMark::ConnectWorker) > 1 || (tally.has(KeyMark::ConnectWorker) && client_keys > 0) {
        let because = format_reason(tally, &[KeyMark::ConnectWorker], "is a Connect worker setting");
        return Some((Kind::Role(Role::ConnectWorker), because));
    }

    if is_broker(tally, name) {
        let because = format_reason(
            tally,
            &[KeyMark::Broker, KeyMark::BrokerLike, KeyMark::Zookeeper],
            "is a broker setting",
        );
        return Some((Kind::Role(Role::Broker), because));
    }

    // Streams creates its own clients, so a file with `group.id` is a plain consumer whose application
    // happens to have an id.
    let is_plain_consumer = tally.has(KeyMark::GroupId);
    let is_application =
        tally.has(KeyMark::ApplicationId) && tally.has(KeyMark::Bootstrap) && !is_plain_consumer;
    let is_supported = tally.has(KeyMark::Streams) || tally.has(KeyMark::ApplicationId);
    let streams_keys = if is_supported { tally.sum(&[KeyMark::Streams, KeyMark::FormerStreams]) } else { 0 };
    if streams_keys > 1 || (streams_keys > 0 && client_keys > 0) || is_application {
        let because =
            format_reason(tally, &[KeyMark::ApplicationId, KeyMark::Streams], "is a Streams setting");
        return Some((Kind::Role(Role::Streams), because));
    }

    // The contents are inconclusive, so use the file name.
    let has_serdes = tally.sum(&[KeyMark::Serializer, KeyMark::Deserializer]) > 0;
    if has_serdes || client_keys == 0 {
        return None;
    }
    detect_by_file_name(tally, name)
}

/// Whether a file's broker keys outweigh its client keys, or its name and keys agree on a broker.
fn is_broker(tally: &Tally<'_>, name: &FileName) -> bool {
    let client_score = tally.evidence_score(ClientType::Producer)
        + tally.evidence_score(ClientType::Consumer)
        + tally.sum(&[KeyMark::Bootstrap, KeyMark::Protocol])
        - tally.count(KeyMark::Compression);

    // A stray producer key does not turn a broker's file into a producer's, which would set bootstrap servers
    // or serializers.
    let has_required_key = tally.sum(&[KeyMark::Bootstrap, KeyMark::Serializer, KeyMark::Deserializer]) > 0;
    let has_stray_keys = !has_required_key
        && tally.has(KeyMark::Broker)
        && tally.sum(&[KeyMark::Broker, KeyMark::BrokerLike]) > client_score;
    let is_server = name.has_word("server") && !has_required_key && tally.has(KeyMark::Broker);
    if tally.count(KeyMark::Broker) > client_score || has_stray_keys || is_server {
        return true;
    }

    // Other software may use these keys too, so it takes several of them.
    let broker_like = tally.sum(&[KeyMark::BrokerLike, KeyMark::Zookeeper]);
    let is_named_for_broker = || name.has_any_word(&["server", "broker", "controller"]);
    client_score == 0 && (broker_like > 2 || (broker_like > 1 && is_named_for_broker()))
}

/// Detects a Connect worker or another product that the file name suggests.
fn detect_by_file_name(tally: &Tally<'_>, name: &FileName) -> Option<InferredKind> {
    if tally.has(KeyMark::Bootstrap)
        && name.has_word("connect")
        && (tally.has(KeyMark::GroupId) || tally.has(KeyMark::ForProducer))
    {
        let because = format_reason(
            tally,
            &[KeyMark::GroupId, KeyMark::ForProducer],
            "may be a Connect worker setting, and the file name suggests a worker",
        );
        return Some((Kind::Role(Role::ConnectWorker), because));
    }

    let products = [
        (name.has_word("rest") && name.has_word("kafka"), Dialect::RestProxy),
        (name.has_word("registry"), Dialect::SchemaRegistry),
        (name.has_word("ksql"), Dialect::KsqlDb),
        (name.has_word("cruisecontrol") || name.has_word("cruise"), Dialect::CruiseControl),
        (name.has_any_word(&["librdkafka", "rdkafka"]) && !tally.has(KeyMark::Java), Dialect::Librdkafka),
    ];
    // An application can have any name, so a product name must not override the evidence for a plain client.
    let is_plain = name.client().is_some() || tally.has_role_key();
    let (_, dialect) = products
        .into_iter()
        .find(|&(is_named, dialect)| is_named && (!is_plain || dialect == Dialect::Librdkafka))?;
    Some((Kind::Dialect(dialect), format!("the file name suggests {}", dialect.title())))
}

/// Whether a file has the keys that a worker requires, and lacks the name that a connector requires.
fn is_worker_without_connector(tally: &Tally<'_>, name: &FileName) -> bool {
    const DISTRIBUTED: [&str; 4] =
        ["group.id", "config.storage.topic", "offset.storage.topic", "status.storage.topic"];
    if tally.has_key("name") {
        return false;
    }

    // An embedded engine has the keys of a standalone worker, so only the file's name tells them apart.
    let is_standalone =
        name.has_word("standalone") && tally.has(KeyMark::Bootstrap) && tally.has(KeyMark::ConnectWorker);
    is_standalone || DISTRIBUTED.iter().all(|key| tally.has_key(key))
}

fn detect_prefixed_keys(tally: &Tally<'_>) -> Option<InferredKind> {
    let marks = [
        (KeyMark::Environment, Dialect::Environment),
        (KeyMark::Flink, Dialect::Flink),
        (KeyMark::KafkaPrefix, Dialect::Prefixed),
        (KeyMark::PrefixedBootstrap, Dialect::Prefixed),
    ];
    let (mark, dialect) = marks.into_iter().find(|&(mark, _)| tally.has(mark))?;
    let description = match mark {
        KeyMark::Environment => "is an environment variable of a Kafka application",
        _ => "is a client setting with a custom prefix",
    };
    Some((Kind::Dialect(dialect), format_reason(tally, &[mark], description)))
}

/// Detects a file whose only Kafka key is a misspelling of `bootstrap.servers`.
fn detect_misspelled_bootstrap(client: &Client) -> Option<InferredKind> {
    const NAME: &str = "bootstrap.servers";
    let close = |entry: &ClientEntry<'_>| {
        (NAME.len() - 2..=NAME.len() + 2).contains(&entry.key.len())
            && entry.key.contains('.')
            && strsim::levenshtein(entry.key, NAME) <= 2
    };
    let entry = client.entries().find(close)?;
    Some((Kind::Client, format!("a key on line {} resembles {NAME}", entry.line)))
}

/// Detects a file with a role in its name, in which every key is a misspelling of one of that role's keys.
fn detect_misspelled_keys(client: &Client, name: &FileName) -> Option<InferredKind> {
    let role = name.client()?;
    let is_misspelling = |entry: ClientEntry<'_>| {
        let mut keys = KeyId::all().filter(|key| key.is_known_to(role));
        keys.any(|key| {
            distance_within(entry.key, key.name(), 1 + usize::from(key.name().len() > 10)).is_some()
        })
    };
    let first = client.entries().next()?;
    let because =
        format!("the key on line {} resembles a setting, and the file name suggests its role", first.line);
    client.entries().all(is_misspelling).then_some((Kind::Role(role.into()), because))
}

fn not_kafka_reason(client: &Client) -> String {
    if let Some((line, because)) = syntax_error(client) {
        return format!("no Kafka settings before the syntax error on line {line}: {because}");
    }
    let because = if client.entries().len() == 0 {
        "it contains no settings"
    } else if client.source().bytes().contains(&0) {
        "it is binary"
    } else {
        "it contains no Kafka client settings"
    };
    because.to_owned()
}
