//! A tally of marks → what the file is, with the reason.

use super::{
    clients::client,
    file_name::FileName,
    kind::{Dialect, Kind},
    mark::Mark,
    marks::is_environment,
    tally::Tally,
    tools::tool,
    verdict::{Verdict, reason},
};
use crate::{
    input::document::{Document, Entry, Reader, Syntax, SyntaxKind},
    kafka::{Client, Role},
};

/// What the Scala clients had and librdkafka never.
const SCALA: [Mark; 3] = [Mark::ScalaProducer, Mark::ScalaConsumer, Mark::Zookeeper];
/// What librdkafka took over from them.
const TAKEN_OVER: [Mark; 2] = [Mark::LibrdkafkaOrScalaProducer, Mark::LibrdkafkaOrScalaConsumer];
/// The package of a framework that has the keys of Kafka Connect, but other rules for them.
const ROCKETMQ_CONNECT: &str = "org.apache.rocketmq.connect.";

pub(super) fn decide(document: &Document, tally: &Tally<'_>) -> Verdict {
    let name = FileName::of(document.file_name());
    let is_kafka = is_kafka(document, tally, &name);
    if document.last("connector.class").is_some_and(|class| class.value.starts_with(ROCKETMQ_CONNECT)) {
        return (Kind::NotKafka, "it is a connector of RocketMQ Connect".into());
    }
    if let Some(reader) = document.reader() {
        return of_reader(document, tally, reader);
    }
    match document.syntax() {
        Syntax::Yaml if name.is_of_spring() => {
            let tool = tool(document).map(|(dialect, because)| (Kind::Dialect(dialect), because));
            return tool.unwrap_or_else(|| spring(document));
        }
        Syntax::Json | Syntax::Yaml if !document.is_part() => {
            return nested(document, tally, &name, is_kafka);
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
    if let Some(extension) = name
        .foreign_extension()
        .filter(|_| is_kafka || behind_a_prefix(tally).is_some() || dialect(tally, &name).is_some())
    {
        return (Kind::Dialect(Dialect::OtherSyntax), format!("the file extension is .{extension}"));
    }
    let has_client = is_kafka || behind_a_prefix(tally).is_some();
    if has_client && tally.has(Mark::OpenBrace) && tally.has(Mark::CloseBrace) {
        return (Kind::Dialect(Dialect::Hocon), reason(tally, &[Mark::OpenBrace], "opens a block in braces"));
    }
    if has_client
        && name.is_conf()
        && let Some(verdict) = hocon(document, tally)
    {
        return verdict;
    }
    dialect(tally, &name)
        .or_else(|| server_or_framework(tally, &name))
        .or_else(|| is_kafka.then(|| client(tally, &name)))
        .or_else(|| tool(document).map(|(dialect, because)| (Kind::Dialect(dialect), because)))
        .or_else(|| behind_a_prefix(tally))
        .or_else(|| misspelt_bootstrap(document))
        .unwrap_or_else(|| (Kind::NotKafka, not_kafka(document)))
}

/// HOCON has keys with dots as well. Its texts stand in quotes, numbers and truth values do not, and
/// `${?NAME}` is what the environment may say instead.
fn hocon(document: &Document, tally: &Tally<'_>) -> Option<Verdict> {
    let kind = Kind::Dialect(Dialect::Hocon);
    if let Some(entry) = document.entries().find(|entry| entry.value.trim_start().starts_with("${?")) {
        return Some((kind, format!("line {} has an optional environment substitution", entry.line)));
    }
    let is_text = |entry: &Entry<'_>| {
        let value = entry.value.trim();
        !matches!(value, "true" | "false") && value.parse::<f64>().is_err()
    };
    let is_quoted = tally.count(Mark::Quoted) as usize * 2 > document.entries().filter(is_text).count();
    is_quoted.then(|| (kind, reason(tally, &[Mark::Quoted], "has a quoted value, like most other keys")))
}

/// What the names behind a prefix of the application's own say that its client is.
pub(super) fn behind(tally: &Tally<'_>, name: &FileName) -> Verdict {
    let (kind, because) = dialect(tally, name)
        .or_else(|| server_or_framework(tally, name))
        .unwrap_or_else(|| client(tally, name));
    (kind, format!("{because}, with the prefix {}", tally.prefix()))
}

/// A place in a file that only one thing reads.
fn of_reader(document: &Document, tally: &Tally<'_>, reader: Reader) -> Verdict {
    let role = Kind::Role;
    let (kind, who) = match reader {
        Reader::Admin => (role(Role::Admin), "an admin client"),
        Reader::Broker => (role(Role::Broker), "a broker"),
        Reader::Connector => (role(Role::Connector), "a connector"),
        Reader::Consumer => (role(Role::Consumer), "a consumer"),
        Reader::LikelyWorker if !is_worker(document, tally) => return (Kind::NotKafka, not_kafka(document)),
        Reader::LikelyWorker | Reader::Worker => (role(Role::ConnectWorker), "a Connect worker"),
        Reader::Producer => (role(Role::Producer), "a producer"),
        Reader::Streams => (role(Role::Streams), "a Streams application"),
        Reader::Application | Reader::Clients => (Kind::Client, "a client"),
    };
    let line = document.entries().next().map_or(1, |entry| entry.line);
    let because = match document.holder(None) {
        _ if tally.has(Mark::Connector) => reason(tally, &[Mark::Connector], "is a connector setting"),
        Some("quarkus") => format!("the settings from line {line} configure {who} in Quarkus"),
        Some("spring") => format!("the settings from line {line} configure {who} in Spring"),
        _ => format!("the settings from line {line} configure {who}"),
    };
    (kind, because)
}

/// Whether some name tells that variables for something called `CONNECT` are those of a worker.
fn is_worker(document: &Document, tally: &Tally<'_>) -> bool {
    let marks = [Mark::Telling, Mark::ConnectWorker, Mark::ForProducer, Mark::ForConsumer, Mark::ForAdmin];
    tally.sum(&marks) > 0
        || document
            .entries()
            .any(|entry| ["sasl.", "ssl."].iter().any(|prefix| entry.key.starts_with(prefix)))
}

/// A file that Spring reads, in YAML. Most have nothing of Kafka's in them, or say what is logged of it.
fn spring(document: &Document) -> Verdict {
    let is_watched = |key: &str| ["logging.", "management."].iter().any(|other| key.starts_with(other));
    let speaks =
        |entry: &Entry<'_>| entry.key.to_ascii_lowercase().contains("kafka") && !is_watched(entry.key);
    match document.entries().find(speaks) {
        Some(entry) => (
            Kind::Dialect(Dialect::Spring),
            format!("the file name suggests Spring, and line {} mentions Kafka", entry.line),
        ),
        None => (Kind::NotKafka, "the file name suggests Spring, but it has no Kafka settings".into()),
    }
}

/// JSON and YAML in which no client was found. What stands there is read by something that nobody knows.
fn nested(document: &Document, tally: &Tally<'_>, name: &FileName, is_kafka: bool) -> Verdict {
    if is_baseline(document) {
        return (Kind::NotKafka, "it is a baseline file".into());
    }
    if let Some(verdict @ (Kind::Dialect(_), _)) = dialect(tally, name) {
        return verdict;
    }
    if let Some((dialect, because)) = tool(document) {
        return (Kind::Dialect(dialect), because);
    }
    if is_kafka || tally.has(Mark::PrefixedBootstrap) {
        let because =
            reason(tally, &[Mark::Telling, Mark::Common, Mark::PrefixedBootstrap], "is a client setting");
        return (Kind::Dialect(Dialect::OtherSyntax), because);
    }
    let is_variable = |entry: &Entry<'_>| is_environment(entry.key.rsplit('.').next().unwrap_or_default());
    match document.entries().find(is_variable) {
        Some(entry) => (
            Kind::Dialect(Dialect::Environment),
            format!("line {} sets a container environment variable", entry.line),
        ),
        None if hides_a_client(document) => (Kind::Dialect(Dialect::OtherSyntax), not_kafka(document)),
        None => (Kind::NotKafka, not_kafka(document)),
    }
}

/// Whether a file breaks off, and says further down where the brokers are.
fn hides_a_client(document: &Document) -> bool {
    let says = |name: &str| memchr::memmem::find(document.source().bytes(), name.as_bytes()).is_some();
    (says("bootstrap.servers") || says("BOOTSTRAP_SERVERS")) && broken(document).is_some()
}

/// Whether it is what `--write-baseline` writes, under whatever name.
fn is_baseline(document: &Document) -> bool {
    let begins = ["version", "findings.path", "findings.rule", "findings.role"];
    document.syntax() == Syntax::Json && document.entries().map(|entry| entry.key).take(4).eq(begins)
}

/// Where JSON and YAML break off, and why.
fn broken(document: &Document) -> Option<(usize, String)> {
    let problems = match document.syntax() {
        Syntax::Json | Syntax::Yaml => document.problems(&|_| false),
        _ => Vec::new(),
    };
    problems.into_iter().find_map(|problem| match problem.kind {
        SyntaxKind::Broken { because } => Some((document.source().line_at(problem.span.start), because)),
        _ => None,
    })
}

/// Whether the plain keys of the file are those of a client. One key that much other software has
/// tells nothing unless the file's name or its other keys agree.
fn is_kafka(document: &Document, tally: &Tally<'_>, name: &FileName) -> bool {
    let common = tally.count(Mark::Common);
    tally.has(Mark::Telling)
        || is_scala(tally, name)
        || common > 0 && (name.is_of_kafka() || !tally.has(Mark::Unknown))
        || common > 1 && common as usize * 3 > document.entries().len() * 2
}

/// Whether names of the Scala clients make it a client's file. Others speak of ZooKeeper, too, and one name
/// alone tells little, unless the file is named for a client.
fn is_scala(tally: &Tally<'_>, name: &FileName) -> bool {
    let taken_over = tally.sum(&TAKEN_OVER);
    match tally.sum(&SCALA) + taken_over {
        0 => false,
        1 => name.client().is_some() || taken_over > 0 && name.is_of_kafka(),
        _ => name.client().is_some() || taken_over > 0,
    }
}

/// Names of something that only hands settings on to a client.
fn dialect(tally: &Tally<'_>, name: &FileName) -> Option<Verdict> {
    let named = [
        (Mark::Spring, Dialect::Spring),
        (Mark::Quarkus, Dialect::Quarkus),
        (Mark::Camel, Dialect::Camel),
        (Mark::SchemaRegistry, Dialect::SchemaRegistry),
        (Mark::RestProxy, Dialect::RestProxy),
        (Mark::KsqlDb, Dialect::KsqlDb),
        (Mark::ControlCenter, Dialect::ControlCenter),
        (Mark::DebeziumServer, Dialect::DebeziumServer),
        (Mark::CruiseControl, Dialect::CruiseControl),
    ];
    // Most channels are of other brokers.
    let is_told = |mark| tally.has(mark) && (mark != Mark::Quarkus || tally.speaks_of_kafka());
    if let Some((mark, dialect)) = named.into_iter().find(|&(mark, _)| is_told(mark)) {
        return Some((Kind::Dialect(dialect), reason(tally, &[mark], "is a setting of another product")));
    }
    if tally.has(Mark::Flow) && tally.has(Mark::PrefixedBootstrap)
        || tally.has(Mark::Clusters) && tally.sum(&[Mark::Flow, Mark::PrefixedBootstrap]) > 0
    {
        return Some((
            Kind::Role(Role::MirrorMaker),
            reason(tally, &[Mark::Clusters, Mark::Flow], "names the clusters of MirrorMaker 2"),
        ));
    }
    // A Java client that someone gave librdkafka's names is a Java client with wrong names.
    let of_both = [Mark::Librdkafka, Mark::Bootstrap, Mark::NotScala];
    let is_scala = tally.sum(&SCALA) > 0 || tally.sum(&of_both) == 0 && name.is_of_java();
    let librdkafka = tally.count(Mark::Librdkafka) + if is_scala { 0 } else { tally.sum(&TAKEN_OVER) };
    let kafka = librdkafka > 1 || tally.sum(&[Mark::Telling, Mark::Common]) > 0;
    if librdkafka > 0 && kafka && !tally.has(Mark::Java) && !tally.has(Mark::Broker) {
        let because =
            reason(tally, &[Mark::Librdkafka, TAKEN_OVER[0], TAKEN_OVER[1]], "is a librdkafka setting");
        return Some((Kind::Dialect(Dialect::Librdkafka), because));
    }
    None
}

fn server_or_framework(tally: &Tally<'_>, name: &FileName) -> Option<Verdict> {
    let clients = tally.votes(Client::Producer)
        + tally.votes(Client::Consumer)
        + tally.sum(&[Mark::Bootstrap, Mark::Protocol])
        - tally.count(Mark::Compression);
    let known = tally.sum(&[Mark::Telling, Mark::Common]);
    if tally.has(Mark::Connector) && tally.has(Mark::OffsetStore) {
        let because = reason(tally, &[Mark::OffsetStore], "is a setting of an embedded connector engine");
        return Some((Kind::Dialect(Dialect::DebeziumEngine), because));
    }
    if tally.has(Mark::Connector) {
        let because = reason(tally, &[Mark::Connector], "is a connector setting");
        return Some((Kind::Role(Role::Connector), because));
    }
    if tally.count(Mark::ConnectWorker) > 1 || tally.has(Mark::ConnectWorker) && known > 0 {
        let because = reason(tally, &[Mark::ConnectWorker], "is a Connect worker setting");
        return Some((Kind::Role(Role::ConnectWorker), because));
    }
    let like = tally.sum(&[Mark::BrokerLike, Mark::Zookeeper]);
    // A producer's key that strayed into a broker's file makes it no producer: that would say where
    // its brokers are, or how it serializes.
    let is_told = tally.sum(&[Mark::Bootstrap, Mark::Serializer, Mark::Deserializer]) > 0;
    let strayed =
        !is_told && tally.has(Mark::Broker) && tally.sum(&[Mark::Broker, Mark::BrokerLike]) > clients;
    let is_server = name.has("server") && !is_told && tally.has(Mark::Broker);
    if tally.count(Mark::Broker) > clients
        || strayed
        || is_server
        || clients == 0 && (like > 2 || like > 1 && name.has_any(&["server", "broker", "controller"]))
    {
        let because =
            reason(tally, &[Mark::Broker, Mark::BrokerLike, Mark::Zookeeper], "is a broker setting");
        return Some((Kind::Role(Role::Broker), because));
    }
    // Streams makes its clients itself: a consumer whose application has an id of its own says how it
    // commits.
    let plain = tally.has(Mark::GroupId);
    let application = tally.has(Mark::ApplicationId) && tally.has(Mark::Bootstrap) && !plain;
    let is_supported = tally.has(Mark::Streams) || tally.has(Mark::ApplicationId);
    let streams = if is_supported { tally.sum(&[Mark::Streams, Mark::FormerStreams]) } else { 0 };
    if streams > 1 || streams > 0 && known > 0 || application {
        let because = reason(tally, &[Mark::ApplicationId, Mark::Streams], "is a Streams setting");
        return Some((Kind::Role(Role::Streams), because));
    }
    // What the content leaves open, the name settles.
    let only_common = tally.sum(&[Mark::Serializer, Mark::Deserializer]) == 0;
    if !only_common || known == 0 {
        return None;
    }
    if tally.has(Mark::Bootstrap)
        && name.has("connect")
        && (tally.has(Mark::GroupId) || tally.has(Mark::ForProducer))
    {
        let because = reason(
            tally,
            &[Mark::GroupId, Mark::ForProducer],
            "may be a Connect worker setting, and the file name suggests a worker",
        );
        return Some((Kind::Role(Role::ConnectWorker), because));
    }
    let named = [
        (name.has("rest") && name.has("kafka"), Dialect::RestProxy),
        (name.has("registry"), Dialect::SchemaRegistry),
        (name.has("ksql"), Dialect::KsqlDb),
        (name.has("cruisecontrol") || name.has("cruise"), Dialect::CruiseControl),
        (name.has_any(&["librdkafka", "rdkafka"]) && !tally.has(Mark::Java), Dialect::Librdkafka),
    ];
    // An application can have any name, so that of a product must not hide a plain client.
    let is_plain = name.client().is_some() || tally.has_role_key();
    let (_, dialect) =
        named.into_iter().find(|&(named, dialect)| named && (!is_plain || dialect == Dialect::Librdkafka))?;
    Some((Kind::Dialect(dialect), format!("the file name suggests {}", dialect.title())))
}

fn behind_a_prefix(tally: &Tally<'_>) -> Option<Verdict> {
    let marks = [
        (Mark::Environment, Dialect::Environment),
        (Mark::Flink, Dialect::Flink),
        (Mark::KafkaPrefix, Dialect::Prefixed),
        (Mark::PrefixedBootstrap, Dialect::Prefixed),
    ];
    let (mark, dialect) = marks.into_iter().find(|&(mark, _)| tally.has(mark))?;
    let what = match mark {
        Mark::Environment => "is an environment variable of a Kafka application",
        _ => "is a client setting with a custom prefix",
    };
    Some((Kind::Dialect(dialect), reason(tally, &[mark], what)))
}

/// A file whose only key of Kafka's is misspelt.
fn misspelt_bootstrap(document: &Document) -> Option<Verdict> {
    const NAME: &str = "bootstrap.servers";
    let close = |entry: &Entry<'_>| {
        (NAME.len() - 2..=NAME.len() + 2).contains(&entry.key.len())
            && entry.key.contains('.')
            && differs_by(entry.key.as_bytes(), NAME.as_bytes(), 2)
    };
    let entry = document.entries().find(close)?;
    Some((Kind::Client, format!("a key on line {} resembles {NAME}", entry.line)))
}

/// Whether two texts differ by so many letters added, lost or changed, or fewer.
fn differs_by(a: &[u8], b: &[u8], most: usize) -> bool {
    match (a, b) {
        ([], rest) | (rest, []) => rest.len() <= most,
        ([x, a @ ..], [y, b @ ..]) if x == y => differs_by(a, b, most),
        ([_, a_rest @ ..], [_, b_rest @ ..]) => {
            most > 0
                && [(a_rest, b), (a, b_rest), (a_rest, b_rest)]
                    .into_iter()
                    .any(|(a, b)| differs_by(a, b, most - 1))
        }
    }
}

fn not_kafka(document: &Document) -> String {
    if let Some((line, because)) = broken(document) {
        return format!("no Kafka settings before the syntax error on line {line}: {because}");
    }
    let because = if document.entries().len() == 0 {
        "it contains no settings"
    } else if document.source().bytes().contains(&0) {
        "it is binary"
    } else {
        "it contains no Kafka client settings"
    };
    because.to_owned()
}
