//! Files that no other reader claimed. `java.util.Properties` accepts any text, so a script or a log has to
//! be recognised first: otherwise it would be reported on, and edited, as if it were a properties file.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};

use super::names::{FileType, has_own_syntax};
use crate::{
    base::source::{Source, Span, Utf16, to_utf8},
    input::camel::find_endpoint_uri,
    input::document::{Document, Gap, Syntax, unread},
};

/// Text that shows that a file configures a Kafka client, in any letter case.
const CLIENT_MARKERS: &[&str] = &[
    "bootstrap.servers",
    "bootstrap_servers",
    "bootstrap-servers",
    "bootstrapservers",
    "metadata.broker.list",
    "connector.class",
    "enable.idempotence",
    "enable.auto.commit",
    "auto.offset.reset",
    "sasl.jaas.config",
    "spring.kafka.",
    "spring_kafka_",
    "connect_producer_",
    "connect_consumer_",
    "kafka.strimzi.io",
    "--producer-property",
    "--consumer-property",
    "clients.producer.producerconfig",
    "clients.consumer.consumerconfig",
    "streams.streamsconfig",
    "new kafka(",
    "kafka.new(",
    "new kafka.kafkaclient(",
    "transport.kafka",
    "sarama.newconfig(",
    "kgo.seedbrokers(",
    "kafka.readerconfig{",
    "kafka.writerconfig{",
    "kafka.writer{",
    "requiredacks:",
    "new producerbuilder<",
    "new consumerbuilder<",
];

/// Client libraries whose use in code is not checked: text in the import, and the library's name.
const UNCHECKED_LIBRARIES: [(&str, &str); 8] = [
    ("using Confluent.Kafka", "Confluent.Kafka"),
    ("@confluentinc/kafka-javascript", "confluent-kafka-javascript"),
    ("node-rdkafka", "node-rdkafka"),
    ("kafkajs", "KafkaJS"),
    ("rdkafka::", "rust-rdkafka"),
    ("/sarama\"", "Sarama"),
    ("twmb/franz-go", "franz-go"),
    ("segmentio/kafka-go", "kafka-go"),
];

fn library_name(source: &Source) -> &'static str {
    let text = source.text(Span::new(0, source.bytes().len()));
    UNCHECKED_LIBRARIES.iter().find(|(import, _)| text.contains(import)).map_or("Kafka", |(_, name)| name)
}

/// Finds the first sign that a text configures a Kafka client. For UTF-16, the span is in the decoded text.
pub(crate) fn find_client_marker(bytes: &[u8]) -> Option<Span> {
    static MARKERS: LazyLock<AhoCorasick> = LazyLock::new(|| {
        let markers = AhoCorasick::builder().match_kind(MatchKind::LeftmostFirst).build(CLIENT_MARKERS);
        markers.expect("a few short patterns fit any automaton")
    });
    let decoded = Utf16::detect(bytes).map(|_| to_utf8(bytes));
    let bytes = decoded.as_deref().unwrap_or(bytes);
    // A case-insensitive automaton cannot use vector instructions, and is slower than this copy.
    let text = bytes.to_ascii_lowercase();
    let found = MARKERS.find_iter(&text).find(|found| !only_mentions_spring(&text, found.start()));
    found.map(|found| Span::new(found.start(), found.end())).or_else(|| find_endpoint_uri(bytes))
}

/// Whether `spring.kafka.` at an offset sets nothing: it names a package, a version or a property that is read.
fn only_mentions_spring(lowercase: &[u8], at: usize) -> bool {
    let (before, rest) = lowercase.split_at(at);
    rest.strip_prefix(b"spring.kafka.").is_some_and(|name| {
        name.starts_with(b"version")
            || [".", "${", "getproperty(\""].iter().any(|start| before.ends_with(start.as_bytes()))
    })
}

/// Returns an empty document, with a gap if the file configures a client; `None` for a properties file.
pub(super) fn read(source: &Source) -> Option<Document> {
    let name = source.file_name();
    let (kind, title, what) = match FileType::of(name) {
        FileType::Properties => return None,
        FileType::Template | FileType::Unknown if !has_own_syntax(name) && looks_like_properties(source) => {
            return None;
        }
        FileType::SourceCode => ("source-code", "source code", "source code"),
        FileType::Script => ("script", "scripts", "a script"),
        FileType::Template => ("template", "templates", "a template"),
        _ => ("other-syntax", "unsupported formats", "an unsupported format"),
    };
    // The requirements in ackward's own configuration quote settings.
    let only_quotes = || is_xml_report(source.bytes()) || source.contains_any(&["[[require]]"]);
    // The reader of source code lists its own sites, but knows neither all libraries nor Camel.
    let is_accounted_for = is_evaluated(name) && (!name.ends_with(".go") || library_name(source) == "Kafka");
    let marker = if is_accounted_for { find_endpoint_uri } else { find_client_marker };
    let gap = marker(source.bytes()).filter(|_| !only_quotes()).map(|span| {
        Gap::new(kind, title, format!("{} client settings in {what}", library_name(source))).at(span)
    });
    Some(unread(source, Syntax::Properties).with_gaps(gap))
}

#[cfg_attr(not(feature = "tree-sitter"), allow(unused_variables, reason = "this build reads no source code"))]
fn is_evaluated(name: &str) -> bool {
    #[cfg(feature = "tree-sitter")]
    return crate::input::code::SourceCode::reads(name);
    #[cfg(not(feature = "tree-sitter"))]
    false
}

/// Reports of linters and test runners, our own included, quote settings.
fn is_xml_report(bytes: &[u8]) -> bool {
    bytes
        .split(|byte| *byte == b'<')
        .take(3)
        .any(|tag| tag.starts_with(b"checkstyle") || tag.starts_with(b"testsuite"))
}

/// Whether a file with an uninformative name consists of settings. A few stray lines are allowed, because
/// they are among the mistakes to report.
fn looks_like_properties(source: &Source) -> bool {
    let text = String::from_utf8_lossy(source.bytes());
    if text.starts_with("#!/") {
        return false;
    }
    let (mut settings, mut others, mut is_continued) = (0_usize, 0_usize, false);
    for line in text.lines().map(str::trim) {
        let was_continued = std::mem::replace(&mut is_continued, line.ends_with('\\'));
        if was_continued || line.is_empty() || line.starts_with(['#', '!']) {
            continue;
        }
        if line.ends_with("Config values:")
            || matches!(line, "{" | "}" | "}," | "EOF" | "fi" | "done" | "```")
        {
            return false;
        }
        let key = line.split(['=', ':']).next().unwrap_or(line);
        if key.split_whitespace().count() <= 2 && !key.starts_with(|first: char| first.is_ascii_digit()) {
            settings += 1;
        } else {
            others += 1;
        }
    }
    others <= settings
}
