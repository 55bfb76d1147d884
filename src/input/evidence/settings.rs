//! Finds delivery settings, broker addresses, connector classes and bindings by their names and values.

use std::{cell::LazyCell, collections::HashSet, sync::Arc};

use super::{
    names::{CLIENT_PREFIXES, DeliveryName, is_listed, mentions, squash, strip_ending, words},
    outline::{MAX_CONTEXT_BYTES, Outline, Section},
    tools::is_not_a_client,
    types::{Evidence, Spelling, Subject},
    weak::Weakening,
};
use crate::{base::source::Span, base::text::is_key_char, kafka::Role};

/// The endings of names that only Kafka's addresses have.
const KAFKA_ADDRESSES: [&str; 3] = ["bootstrapservers", "metadatabrokerlist", "seedbrokers"];
/// The endings of names that are Kafka's addresses if any key above them names Kafka.
const BROKER_ADDRESSES: [&str; 3] = ["brokers", "brokerlist", "bootstrap"];
/// The endings of names that are Kafka's addresses only directly after the word Kafka.
const ADDRESSES: &str =
    "address addresses addr addrs broker brokerurl endpoint host hosts server servers uri url urls";
/// The values that a delivery setting can have, apart from numbers and placeholders.
const VALUES: &str = "all at_least_once at-least-once exactly_once exactly_once_v2 false leader no none off on one \
    read_committed read_uncommitted read-committed read-uncommitted true yes";
/// The words that may directly precede a producer's `retries`. Elsewhere it is usually the application's own option.
const BEFORE_RETRIES: &str = "config configuration kafka override producer properties props";
/// The keys whose values are prose, which may quote a setting.
const PROSE_KEYS: &str = "comment description help message note summary title";
/// The greatest number of lines between the fields `name` and `value` of one setting.
const MAX_FIELD_DISTANCE: usize = 3;
const DATABASES: &str = "database datasource hibernate hikari jdbc";
/// Other libraries that have keys such as `idempotence` and `max-open-requests`.
const OTHER_LIBRARIES: &str =
    "akkahttp amqp cassandra connectionpool datastax httpclient mongo pekkohttp rabbit redis";
const FRAMEWORKS: [&str; 6] = ["spring", "mpmessaging", "quarkus", "micronaut", "camel", "connect"];

/// One occurrence of a name.
struct Name<'a> {
    text: &'a str,
    /// The index of its line.
    line: usize,
    /// The parts of its line that enclose it, followed by the text since the last bracket or comma.
    before: Vec<&'a str>,
    after: &'a str,
    /// The text between the name and the last opening brace before it.
    object_start: &'a str,
}

pub(super) struct SettingSearch<'a> {
    pub(super) outline: &'a Outline<'a>,
    pub(super) path: &'a str,
    pub(super) other_keys: &'a [&'static str],
    /// Whether the file has the word Kafka.
    pub(super) names_kafka: bool,
    /// Whether the file has the word Kafka or bootstrap.
    pub(super) mentions_kafka: bool,
    pub(super) finds_addresses: bool,
}

impl SettingSearch<'_> {
    pub(super) fn run(&self) -> Vec<Evidence> {
        let (mut found, mut last_section) = (Vec::new(), None::<(usize, Arc<Section>)>);
        let mut groups_with_address = HashSet::new();
        for (index, line) in self.outline.lines.iter().enumerate() {
            last_section.take_if(|_| line.inline_image().is_some());
            for_each_name(line.code, index, |name, offset| {
                let Some((subject, role, needs_address)) = self.classify(name) else { return };
                if strip_ending(name.text, KAFKA_ADDRESSES[0]).is_some() {
                    groups_with_address.insert(line.group);
                }
                last_section.take_if(|(group, _)| *group != line.group);
                let (_, section) =
                    last_section.get_or_insert_with(|| (line.group, self.outline.section(index).into()));
                let is_address = matches!(subject, Subject::Address(_));
                if is_address && (!self.finds_addresses || is_not_a_client(&section.title, self.path)) {
                    return;
                }
                let span = Span::new(line.span.start + offset, line.span.start + offset + name.text.len());
                let evidence = Evidence { span, subject, role, section: Arc::clone(section) };
                found.push((evidence, needs_address.then_some(line.group)));
            });
            last_section.take_if(|_| line.inline_image().is_some());
        }
        found.retain(|(_, group)| group.is_none_or(|group| groups_with_address.contains(&group)));
        found.into_iter().map(|(evidence, _)| evidence).collect()
    }

    /// Returns what a name is evidence of, its role, and whether it only counts beside `bootstrap.servers`.
    fn classify(&self, name: &Name<'_>) -> Option<(Subject, Option<Role>, bool)> {
        let path = LazyCell::new(|| self.key_path(name));
        let spelling = || spelling(name.text, &path);
        if let Some(setting) = DeliveryName::of(name.text) {
            let value = self.value(name).filter(|_| !self.is_in_prose(name))?;
            let counts = self.is_kafka_setting(&setting, value, &path, name)?;
            return Some((
                Subject::Setting {
                    key: setting.key,
                    spelling: spelling(),
                    weakening: Weakening::of(setting.key, value),
                },
                setting.role(),
                !counts,
            ));
        }
        if let Some(key) = self.other_keys.iter().find(|key| self.is_framework_setting(key, name, &path)) {
            let role = role_named_last(&path, &["producer", "outgoing"], &["consumer", "incoming"]);
            return Some((Subject::Setting { key, spelling: spelling(), weakening: None }, role, false));
        }
        if strip_ending(name.text, "readuncommitted") == Some("") {
            let is_value = name.before.last().is_some_and(|before| before.contains([':', '=', '>', ',']));
            return (self.mentions_kafka && is_value && !mentions(&path, DATABASES)).then(|| {
                (
                    Subject::Setting {
                        key: "isolation.level",
                        spelling: spelling(),
                        weakening: Weakening::of("isolation.level", name.text),
                    },
                    Some(Role::Consumer),
                    false,
                )
            });
        }
        if strip_ending(name.text, "connectorclass").is_some() {
            let class = self.value(name)?;
            let is_class =
                name.text.ends_with("connector.class") || self.mentions_kafka && class.contains('.');
            return (is_class && !class.contains("rocketmq")).then_some((
                Subject::ConnectorClass,
                None,
                false,
            ));
        }
        if strip_ending(name.text, "destination").is_some() && path.contains("springcloudstreambindings") {
            let role = role_named_last(&path, &["out0", "output"], &["in0", "input"]);
            return Some((Subject::Binding, role, false));
        }
        if name.text == "uri" {
            let topic = self.value(name)?.strip_prefix("kafka:")?;
            let is_address = topic.starts_with(|first: char| first.is_ascii_digit() || first == '/');
            return (!is_address).then_some((Subject::Endpoint, None, false));
        }
        (self.is_address(name, &path)
            && self.value(name).is_some_and(may_be_address)
            && !is_not_a_client(&path, ""))
        .then(|| {
            let role = role_named_last(&path, &["producer", "output", "sink"], &["consumer", "input"]);
            (Subject::Address(spelling()), role, false)
        })
    }

    /// Whether a name gives `key` a value under a framework's prefix. The key's words may be nested.
    fn is_framework_setting(
        &self,
        key: &str,
        name: &Name<'_>,
        path: &LazyCell<String, impl FnOnce() -> String>,
    ) -> bool {
        let last_word = key.rsplit('.').next().unwrap_or(key);
        if strip_ending(name.text, last_word).is_none() || !path.ends_with(&squash(key)) {
            return false;
        }
        // Quarkus and Micronaut bind `kafka.*`, which a JVM option writes as `-Dkafka.*`.
        let is_general = |prefix| is_listed(&squash(prefix), "kafka dkafka");
        (mentions(path, CLIENT_PREFIXES) || strip_ending(name.text, &squash(key)).is_some_and(is_general))
            && !mentions(path, "admin")
            && !is_not_a_client(&self.outline.section(name.line).title, self.path)
            && self.value(name).is_some()
            && !self.is_in_prose(name)
    }

    /// Whether a name is in the text of a field such as `description`.
    fn is_in_prose(&self, name: &Name<'_>) -> bool {
        let is_prose_field = |text: &str| {
            text.split_once([':', '='])
                .is_some_and(|(key, _)| is_listed(key.trim_matches([' ', '"']), PROSE_KEYS))
        };
        let is_prose_block =
            |line: &&str| is_prose_field(line) && line.trim_end_matches('-').ends_with(['|', '>']);
        name.before.last().is_some_and(|before| is_prose_field(before))
            || self.outline.path(name.line).nth(1).is_some_and(|line| is_prose_block(&line.code))
    }

    /// Whether a setting is Kafka's. Returns `Some(false)` if that depends on its neighbours.
    fn is_kafka_setting(
        &self,
        setting: &DeliveryName<'_>,
        value: &str,
        path: &str,
        name: &Name<'_>,
    ) -> Option<bool> {
        let has_usual_value = is_usual_value(value);
        let has_role = mentions(path, "producer consumer");
        let is_in_kafka =
            path.contains("kafka") || mentions(path, CLIENT_PREFIXES) || path.contains("springcloudstream");
        let file_name = self.path.rsplit('/').next().unwrap_or_default();
        let is_in_kafka_file = mentions(file_name, "kafka producer consumer") && !mentions(file_name, "sql");
        let is_possible = match setting.key {
            _ if mentions(path, DATABASES) && setting.is_common || is_not_a_client(path, "") => false,
            _ if mentions(path, OTHER_LIBRARIES) && !is_in_kafka && !has_role && name.text != setting.key => {
                false
            }
            "retries" => {
                let parent = self.parent_word(name, setting.prefix);
                let is_direct =
                    parent.is_empty() || BEFORE_RETRIES.split(' ').any(|word| parent.ends_with(word));
                !path.contains("consumer")
                    && has_usual_value
                    && (is_direct
                        || path.contains("outgoing")
                        || path.contains("producer") && value.starts_with('0'))
            }
            // A topic or a feature may be called `idempotent` too.
            "enable.idempotence" if setting.is_common => {
                has_usual_value && !value.starts_with('$')
                    || self.parent_word(name, setting.prefix).ends_with("producer")
            }
            _ => true,
        };
        let counts = is_in_kafka
            || self.mentions_kafka && (has_role || !setting.is_common || is_in_kafka_file)
            || setting.key == "acks" && path.contains("producer")
            || name.text == setting.key && name.text.contains('.');
        is_possible.then_some(counts)
    }

    fn is_address(&self, name: &Name<'_>, path: &LazyCell<String, impl FnOnce() -> String>) -> bool {
        let ends_with = |ending: &&str| strip_ending(name.text, ending).is_some();
        let follows_kafka = |ending| {
            strip_ending(name.text, ending).is_some_and(|prefix| {
                let parent = self.parent_word(name, prefix);
                parent.ends_with("kafka")
                    || parent.ends_with("kafkabootstrap")
                    || parent.ends_with("kafkabroker")
            })
        };
        // Installers and other clusters have one bootstrap server too.
        if ends_with(&"bootstrapserver") {
            return self.names_kafka || name.after.contains(":909");
        }
        KAFKA_ADDRESSES.iter().any(ends_with)
            || self.mentions_kafka
                && (BROKER_ADDRESSES.iter().any(ends_with) && path.contains("kafka")
                    || ADDRESSES.split(' ').any(follows_kafka))
    }

    /// Returns the keys above a name and the name itself, in lower case and without separators.
    fn key_path(&self, name: &Name<'_>) -> String {
        let above: Vec<&str> = self.outline.path(name.line).skip(1).map(|line| line.code).collect();
        let above = above.into_iter().rev().map(|code| &code[..code.len().min(MAX_CONTEXT_BYTES)]);
        let parts = above.chain(name.before.iter().copied()).chain([name.text]);
        parts
            .flat_map(str::chars)
            .filter(char::is_ascii_alphanumeric)
            .map(|next| next.to_ascii_lowercase())
            .collect()
    }

    /// Returns the text directly before the last words of a name: its `prefix`, or else the enclosing key.
    fn parent_word(&self, name: &Name<'_>, prefix: &str) -> String {
        let own = name.before.iter().rev().skip(1).copied();
        let above = self.outline.path(name.line).skip(1).map(|line| line.code);
        let parent = [prefix].into_iter().chain(own).chain(above).find_map(|text| words(text).last());
        squash(parent.unwrap_or_default())
    }

    /// Returns the value that a name is given, or `None` if the name is only mentioned.
    fn value<'n>(&'n self, name: &Name<'n>) -> Option<&'n str> {
        let unquoted = |text: &'n str| text.trim_start_matches([' ', '\t', '"', '\'', '`', '\\']);
        let after = unquoted(name.after.trim_start_matches(['"', '\'', '\\', ']']));
        let (lines, own) = (&self.outline.lines, &self.outline.lines[name.line]);
        let distances = 1..=MAX_FIELD_DISTANCE;
        let neighbours = distances.flat_map(|far| [Some(name.line + far), name.line.checked_sub(far)]);
        let mut neighbours = neighbours.filter_map(|index| lines.get(index?));
        let assigned =
            ["=>", ":=", "?=", "=", ":"].iter().find_map(|separator| after.strip_prefix(separator));
        match assigned.map(unquoted) {
            Some(value) if value.starts_with(['=', ':', '}', ',']) || is_listed(value, "{} [] null ~") => {
                None
            }
            Some("" | "{" | "|" | ">" | ">-" | "[") => {
                let inner = lines.get(name.line + 1).filter(|next| next.parent == Some(name.line))?;
                let is_scalar = !inner.code.contains(": ") && !inner.code.ends_with(':');
                inner
                    .value_of("value")
                    .or_else(|| inner.value_of("default"))
                    .or(is_scalar.then_some(inner.code))
            }
            Some(value) => Some(value),
            // The name is itself a value, as in `name: KAFKA_ACKS`, and its own value is in a field beside it.
            None if name.before.last().is_some_and(|before| is_in_name_field(before)) => {
                let beside =
                    neighbours.find(|other| other.group == own.group && mentions(other.key(), "value"));
                let on_line = [name.after.split('}').next().unwrap_or_default(), name.object_start]
                    .into_iter()
                    .find_map(|text| Some(&text[text.to_ascii_lowercase().find("value")?..]));
                let field = on_line.or(beside.map(|line| line.code))?;
                Some(field.split_once([':', '=', '>']).map_or(field, |(_, value)| unquoted(value)))
            }
            None => {
                let is_reference = name.before.last().is_some_and(|before| before.ends_with('$'))
                    || name.text.contains("Values.")
                    || after.starts_with(['}', ')']);
                let value = unquoted(after.trim_start_matches([',', '>', '(', '<', '|', '~', ' ']));
                let value =
                    if value.ends_with('{') { lines.get(name.line + 1)?.value_of("default")? } else { value };
                // Code passes a key and its value as two arguments.
                let is_argument = name.text.contains('.')
                    && after.starts_with(',')
                    && name
                        .before
                        .last()
                        .is_some_and(|before| before.ends_with("(\"") || before.ends_with("('"));
                (!is_reference && (is_argument || is_usual_value(value) || value.contains(":909")))
                    .then_some(value)
            }
        }
    }
}

/// Whether a value is not a number, a switch or the rest of a JMX bean's name.
fn may_be_address(value: &str) -> bool {
    let first = value.split([' ', ',', '"', '\'', '}']).next().unwrap_or_default();
    first.parse::<i64>().is_err()
        && !is_listed(first, "true false")
        && !first.contains("type=")
        && !first.starts_with("name=")
}

/// Whether the text before a name ends in a field such as `name = "`, or in a path that starts there.
fn is_in_name_field(before: &str) -> bool {
    let field = before.split_once('/').filter(|_| before.ends_with('/')).map_or(before, |(field, _)| field);
    words(field)
        .last()
        .is_some_and(|word| ["name", "key"].iter().any(|ending| strip_ending(word, ending).is_some()))
}

/// Whether a text starts with a number, a placeholder or a word that a delivery setting accepts.
fn is_usual_value(value: &str) -> bool {
    let first = value.split(|next| !is_key_char(next)).next().unwrap_or_default();
    value.starts_with('$')
        || value.starts_with("{{")
        || first.parse::<i64>().is_ok()
        || is_listed(first, VALUES)
}

fn spelling(name: &str, path: &str) -> Spelling {
    let is_variable = name.contains('_') && !name.contains(|next: char| next.is_ascii_lowercase());
    let starts_with_framework = |text: &str| FRAMEWORKS.iter().any(|start| text.starts_with(start));
    if is_variable {
        let is_bound = starts_with_framework(&squash(name));
        if is_bound { Spelling::FrameworkVariable } else { Spelling::Variable }
    } else if mentions(path, "springkafka springcloudstream mpmessaging quarkus camel") {
        Spelling::Property
    } else {
        Spelling::Other
    }
}

/// Returns the role whose words come last in a key path.
fn role_named_last(path: &str, producers: &[&str], consumers: &[&str]) -> Option<Role> {
    let last = |words: &[&str]| words.iter().filter_map(|word| path.rfind(word)).max();
    let (producer, consumer) = (last(producers), last(consumers));
    (producer != consumer).then_some(if producer > consumer { Role::Producer } else { Role::Consumer })
}

/// Calls `visit` with each name in a line, and its offset. Brackets and commas in the line decide what encloses it.
fn for_each_name<'a>(code: &'a str, line: usize, mut visit: impl FnMut(&Name<'a>, usize)) {
    const MAX_BRACKETS: usize = 32;
    let near = |start: usize, end: usize| &code[start.max(end.saturating_sub(MAX_CONTEXT_BYTES))..end];
    let mut name = Name { text: "", line, before: Vec::new(), after: "", object_start: "" };
    let (mut at, mut start, mut outer_starts) = (0, 0, Vec::new());
    while let Some(&byte) = code.as_bytes().get(at) {
        let length = code[at..].find(|next| !is_key_char(next)).unwrap_or(code.len() - at);
        match byte {
            _ if length > 0 => {
                name.text = code[at..at + length].trim_end_matches(['-', '.']);
                name.after = &code[at + name.text.len()..code.len().min(at + length + MAX_CONTEXT_BYTES)];
                name.object_start = near(0, at).rsplit_once('{').map_or("", |(_, fields)| fields);
                name.before.push(near(start, at));
                visit(&name, at);
                name.before.pop();
            }
            b'{' | b'[' if outer_starts.len() < MAX_BRACKETS => {
                name.before.push(near(start, at));
                outer_starts.push(std::mem::replace(&mut start, at + 1));
            }
            b'}' | b']' if name.before.pop().is_some() => start = outer_starts.pop().unwrap_or(0),
            b',' if !outer_starts.is_empty() => start = at + 1,
            _ => {}
        }
        at += length.max(1);
    }
}
