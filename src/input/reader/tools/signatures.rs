//! Recognises a tool's Kafka client by the words of a line and of the lines that enclose it.

use super::lines::{Line, lines, outermost};
use crate::{
    base::source::Span,
    input::document::Gap,
    kafka::Role::{self, Consumer, Producer},
};

/// A tool's name, a string that its file contains, the client's role, and a pattern.
///
/// A pattern lists consecutive words, each with its alternatives. `a > b` means `b` anywhere inside `a`.
type Signature = (&'static str, &'static str, Option<Role>, &'static str);

const SHIPPERS: &[Signature] = &[
    ("Beats", "hosts", Some(Producer), "output kafka hosts"),
    ("Beats", "filebeat", Some(Consumer), "inputs type kafka"),
    ("Fluent Bit", "brokers", Some(Producer), "output|outputs name kafka"),
    ("Fluent Bit", "brokers", Some(Consumer), "input|inputs name kafka"),
    ("Fluent Operator", "fluent.io/", Some(Producer), "spec|outputs kafka brokers"),
    (
        "Fluentd",
        "<match",
        Some(Producer),
        "match|store > @type|type kafka|kafka2|kafka_buffered|rdkafka|rdkafka2",
    ),
    ("Fluentd", "<source", Some(Consumer), "source @type|type kafka|kafka_group|rdkafka_group"),
    ("Log4j", "<kafka ", Some(Producer), "appenders kafka"),
    ("Logback", "kafkaappender", Some(Producer), "appender > kafka kafkaappender"),
    ("Logging operator", "logging.banzaicloud.io/", Some(Producer), "spec kafka brokers"),
    ("Logstash", "=>", Some(Producer), "output > topic_id"),
    ("Logstash", "=>", Some(Consumer), "input kafka"),
    ("OpenShift Logging", "kind: clusterlogforwarder", Some(Producer), "outputs > type kafka"),
    ("OpenTelemetry Collector", "pipelines", Some(Producer), "exporters kafka"),
    ("OpenTelemetry Collector", "pipelines", Some(Consumer), "receivers kafka"),
    ("OpenTelemetry Collector", "brokers", Some(Producer), "exporters kafka brokers"),
    ("OpenTelemetry Collector", "brokers", Some(Consumer), "receivers kafka brokers"),
    (
        "prometheus-kafka-adapter",
        "/prometheus-kafka-adapter",
        Some(Producer),
        "image > prometheus-kafka-adapter",
    ),
    ("Promtail", "scrape_configs", Some(Consumer), "scrape_configs kafka brokers"),
    ("Telegraf", "outputs", Some(Producer), "outputs kafka brokers"),
    ("Telegraf", "kafka_consumer", Some(Consumer), "inputs kafka_consumer"),
    ("Vector", "bootstrap_servers", Some(Producer), "sinks > type kafka"),
    ("Vector", "bootstrap_servers", Some(Consumer), "sources > type kafka"),
];

/// The tools that carry an application's data, so that requirements apply to them.
const OTHER_TOOLS: &[Signature] = &[
    ("Argo Events", "kind: eventsource", Some(Consumer), "spec kafka"),
    ("Argo Events", "kind: sensor", Some(Producer), "triggers template kafka"),
    ("Confluent REST Proxy", "platform.confluent.io/", None, "kind kafkarestproxy"),
    ("Dapr", "dapr.io/", None, "spec type pubsub|bindings kafka"),
    ("Helidon", "helidon-kafka", Some(Producer), "outgoing > connector helidon-kafka"),
    ("Helidon", "helidon-kafka", Some(Consumer), "incoming > connector helidon-kafka"),
    ("Knative", "sources.knative.dev/", Some(Consumer), "kind kafkasource"),
    ("ksqlDB", "platform.confluent.io/", None, "kind ksqldb"),
    (
        "MSK Connect",
        "aws_mskconnect",
        None,
        "resource aws_mskconnect_connector|aws_mskconnect_worker_configuration",
    ),
    ("MSK Connect", "awscc_", None, "resource awscc_kafkaconnect_connector"),
    ("MSK Connect", "aws::kafkaconnect", None, "type aws kafkaconnect connector"),
    ("Open Liberty", "liberty-kafka", Some(Producer), "outgoing > connector liberty-kafka"),
    ("Open Liberty", "liberty-kafka", Some(Consumer), "incoming > connector liberty-kafka"),
    ("Terraform connector", "_connector\"", None, "resource confluent_connector|kafka-connect_connector"),
    ("Trino", "kafka.nodes", None, "connector name kafka"),
];

/// The number of words to compare for one line, including those of the enclosing lines.
const MAX_WORDS: usize = 128;

/// A line that encloses the following ones.
struct Block {
    /// Twice the indentation, plus 1 unless the line is a section header, which encloses unindented lines.
    depth: usize,
    start: usize,
    first_word: usize,
    has_client: bool,
}

/// The current line and the lines that enclose it.
#[derive(Default)]
struct Outline<'a> {
    open: Vec<Block>,
    words: Vec<&'a str>,
    /// The closed blocks that configure a client.
    clients: Vec<Span>,
}

impl<'a> Outline<'a> {
    /// Moves to the next line, and returns the index of its first word.
    fn enter(&mut self, line: &Line<'a>) -> usize {
        let is_header = line.code.starts_with('[') || line.separates_documents();
        let indent = if line.separates_documents() { 0 } else { line.indent };
        let depth = 2 * indent + usize::from(!is_header);
        self.close(depth, line.span.start);
        let first_word = self.words.len();
        self.words.extend(line.words().take(MAX_WORDS - first_word));
        self.open.push(Block { depth, start: line.span.start, first_word, has_client: false });
        first_word
    }

    fn close(&mut self, depth: usize, end: usize) {
        while let Some(block) = self.open.pop_if(|block| block.depth >= depth) {
            self.words.truncate(block.first_word);
            self.clients.extend(block.has_client.then(|| Span::new(block.start, end)));
        }
    }

    /// Returns the block in which `pattern` starts, if it ends at the word `from` or later.
    fn find(&mut self, pattern: &str, from: usize) -> Option<&mut Block> {
        let is = |choices: &str, index: usize| choices.split('|').any(|choice| choice == self.words[index]);
        let (outer, sequence) =
            pattern.split_once(" > ").map_or((None, pattern), |(outer, rest)| (Some(outer), rest));
        let start = (from..self.words.len()).find_map(|last| {
            let step = |next: usize, choices| next.checked_sub(1).filter(|index| is(choices, *index));
            let start = sequence.rsplit(' ').try_fold(last + 1, step)?;
            outer.map_or(Some(start), |outer| (0..start).rfind(|index| is(outer, *index)))
        })?;
        self.open.iter_mut().rfind(|block| block.first_word <= start)
    }
}

/// Returns one gap for each tool and role in each document of `text`, and the blocks that configure them.
pub(super) fn find_blocks(text: &str) -> (Vec<Gap>, Vec<Span>) {
    let signatures: Vec<_> =
        SHIPPERS.iter().chain(OTHER_TOOLS).filter(|(_, needed, ..)| text.contains(needed)).collect();
    let (mut outline, mut gaps, mut listed, mut disabled) =
        (Outline::default(), Vec::new(), Vec::new(), Vec::new());
    for line in lines(text).take_while(|_| !signatures.is_empty()) {
        listed.retain(|_| !line.separates_documents());
        let from = outline.enter(&line);
        if line.code.contains("enabled") {
            disabled.extend(outline.find("output kafka enabled false", from).map(|block| block.start));
        }
        for signature @ (tool, _, role, pattern) in &signatures {
            let Some(block) = outline.find(pattern, from) else { continue };
            block.has_client = true;
            if !listed.contains(&(tool, role)) {
                listed.push((tool, role));
                // Only the first word is marked, because the rest of the line may hold a secret.
                let length = line.code.find([' ', ':', '=']).unwrap_or(line.code.len());
                gaps.push((
                    block.start,
                    gap(signature).at(Span::new(line.span.start, line.span.start + length)),
                ));
            }
        }
    }
    outline.close(0, text.len());
    let enabled = gaps.into_iter().filter(|(block, _)| disabled.binary_search(block).is_err());
    (enabled.map(|(_, gap)| gap).collect(), outermost(outline.clients))
}

fn gap(signature @ (tool, _, role, _): &Signature) -> Gap {
    let (kind, title) = if SHIPPERS.contains(signature) {
        // Logstash has the same kind under every preset.
        (if *tool == "Logstash" { "logstash" } else { "log-shipper" }, Gap::SHIPPERS)
    } else {
        (Gap::TOOL, "clients of other tools")
    };
    let client = role.map_or("client", Role::name);
    let reason = format!("{tool} {client} settings are not read; review them, then exclude the file");
    Gap { role: *role, ..Gap::new(kind, title, reason) }
}
