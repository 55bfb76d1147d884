//! Finds delivery settings, broker addresses, connector classes and bindings by their names and values.

use std::{
    cell::LazyCell,
    collections::HashSet,
    sync::{Arc, LazyLock},
};

use super::{
    names::{
        DeliveryName, SUFFIXES, has_client_prefix, is_listed, is_variable, mentions, squash, strip_ending,
    },
    occurrence::{Name, Usage, for_each_name, is_usual_value},
    outline::{Outline, Section},
    tools::is_not_a_client,
    types::{Sign, Spelling, Subject},
    weak::Weakening,
};
use crate::{
    base::{sort::group_by_key, source::Span},
    input::{frameworks::config_source::audit::weakening_keys, layout::split_words},
    kafka::{Role, delivery_name_endings},
};

/// The endings of names that only Kafka's addresses have.
const KAFKA_ADDRESSES: [&str; 3] = ["bootstrapservers", "metadatabrokerlist", "seedbrokers"];
/// The endings of names that are Kafka's addresses if any key above them names Kafka.
const BROKER_ADDRESSES: [&str; 3] = ["brokers", "brokerlist", "bootstrap"];
/// The endings of names that are Kafka's addresses only directly after the word Kafka.
const ADDRESSES: &str =
    "address addresses addr addrs broker brokerurl endpoint host hosts server servers uri url urls";
/// The words for a client's role that may stand between Kafka and an address.
const CLIENT_WORDS: &str =
    "client consumer listener producer publisher reader receiver sender subscriber writer";
/// The words that may directly precede a producer's `retries`. Elsewhere it is usually the application's own option.
const BEFORE_RETRIES: &str = "config configuration kafka override producer properties props";
/// The endings of the names that are signs, apart from settings and addresses.
const OTHER_ENDINGS: [&str; 4] = ["connectorclass", "definition", "destination", "readuncommitted"];
const DATABASES: &str = "database datasource hibernate hikari jdbc";
/// Other libraries that have keys such as `idempotence` and `max-open-requests`.
const OTHER_LIBRARIES: &str =
    "akkahttp amqp cassandra connectionpool datastax httpclient mongo pekkohttp rabbit redis solr";
const FRAMEWORKS: [&str; 6] = ["spring", "mpmessaging", "quarkus", "micronaut", "camel", "connect"];

#[expect(clippy::struct_excessive_bools, reason = "separate facts about a file, not states")]
pub(super) struct SettingSearch<'a> {
    pub(super) outline: &'a Outline<'a>,
    pub(super) path: &'a str,
    pub(super) other_keys: &'a [&'static str],
    /// Whether the file has the word Kafka.
    pub(super) names_kafka: bool,
    /// Whether the whole file counts as a client's context, as one that is named after Kafka does.
    pub(super) is_kafka_code: bool,
    /// Whether the file has the word Kafka or bootstrap.
    pub(super) mentions_kafka: bool,
    pub(super) finds_addresses: bool,
}

impl SettingSearch<'_> {
    pub(super) fn run(&self) -> Vec<Sign> {
        let mut candidates = Vec::new();
        let mut last_section = None::<(_, Arc<Section>)>;
        let mut groups_with_address = HashSet::new();

        for (index, line) in self.outline.lines.iter().enumerate() {
            let has_port = self.names_kafka && line.code.contains(":909");
            let is_candidate = |name: &str| self.may_be_sign(name) || (has_port && mentions(name, "kafka"));
            for_each_name(line.code, index, is_candidate, |name, offset| {
                let usage = LazyCell::new(|| self.outline.usage(name));
                let Some((subject, role, needs_address)) = self.classify(name, || usage.value()) else {
                    return;
                };
                if *usage == Usage::StaysLocal {
                    return;
                }
                if strip_ending(name.text, KAFKA_ADDRESSES[0]).is_some() {
                    groups_with_address.insert(line.group);
                }

                // A container in braces is a section of its own.
                let id = (line.group, line.inline_image().map(|_| index));
                last_section.take_if(|(last, _)| *last != id);
                let (_, section) =
                    last_section.get_or_insert_with(|| (id, self.outline.section(index).into()));
                let is_address = matches!(subject, Subject::Address { .. });
                if is_address && (!self.finds_addresses || is_not_a_client(&section.title, self.path)) {
                    return;
                }

                let span = Span::new(line.span.start + offset, line.span.start + offset + name.text.len());
                let sign = Sign { span, subject, role, section: Arc::clone(section) };
                candidates.push((sign, needs_address.then_some(line.group)));
            });
        }

        candidates.retain(|(_, group)| group.is_none_or(|group| groups_with_address.contains(&group)));
        candidates.into_iter().map(|(sign, _)| sign).collect()
    }

    /// Rules out most names by their endings, before anything around them is examined.
    fn may_be_sign(&self, name: &str) -> bool {
        static ENDINGS: LazyLock<foldhash::HashMap<u16, Vec<&str>>> = LazyLock::new(|| {
            let others = [&KAFKA_ADDRESSES[..], &BROKER_ADDRESSES, &OTHER_ENDINGS].concat();
            let settings =
                delivery_name_endings().map(|(_, ending)| ending).chain(weakening_keys().map(last_word));
            let endings = settings.chain(ADDRESSES.split(' ')).chain(others);
            group_by_key(endings.map(|ending| (last_letters(ending), ending))).into_iter().collect()
        });
        let has_ending = |name: &str| {
            let mut similar = ENDINGS.get(&last_letters(name)).into_iter().flatten();
            similar.any(|ending| strip_ending(name, ending).is_some())
        };
        has_ending(name)
            || SUFFIXES.iter().find_map(|suffix| strip_ending(name, suffix)).is_some_and(has_ending)
            || self.other_keys.iter().any(|key| strip_ending(name, last_word(key)).is_some())
    }

    /// Returns what a name is a sign of, its role, and whether it only counts beside `bootstrap.servers`.
    fn classify<'v>(
        &self,
        name: &Name<'_>,
        value: impl Fn() -> Option<&'v str>,
    ) -> Option<(Subject, Option<Role>, bool)> {
        let path = LazyCell::new(|| self.outline.key_path(name));
        let spelling = || spelling(name.text, &path);
        let is_set = |key: &str| self.is_framework_setting(key, name, &path) && value().is_some();
        let setting = |key, value: &str| Subject::Setting {
            key,
            spelling: spelling(),
            value: value.into(),
            weakening: Weakening::of(key, value),
        };

        if let Some(delivery) = DeliveryName::of(name.text) {
            let value = value()?;
            let counts = self.is_kafka_setting(&delivery, value, &path, name)?;
            return Some((setting(delivery.key, value), delivery.role(), !counts));
        }

        if let Some(key) = self.other_keys.iter().find(|key| is_set(key)) {
            let role = role_named_last(&path, &["producer", "outgoing"], &["consumer", "incoming"]);
            return Some((setting(key, value()?), role, false));
        }
        if let Some(key) = weakening_keys().find(|key| is_set(key)) {
            let value = value()?;
            return Some((setting(key, value), Some(Weakening::of(key, value)?.guarantee.role()), false));
        }

        if strip_ending(name.text, "readuncommitted") == Some("") {
            let is_value = name.before.last().is_some_and(|before| before.contains([':', '=', '>', ',']));
            return (self.mentions_kafka && is_value && !mentions(&path, DATABASES))
                .then(|| (setting("isolation.level", name.text), Some(Role::Consumer), false));
        }

        if strip_ending(name.text, "definition").is_some()
            && path.starts_with("springcloud")
            && path.contains("function")
        {
            return Some((Subject::Functions, None, false));
        }

        if strip_ending(name.text, "connectorclass").is_some() {
            let class = self.outline.value(name)?;
            let is_class = name.text == "connector.class"
                || (name.text.ends_with("connector.class") && !is_lower_case_words(class))
                || (self.mentions_kafka && class.contains('.'));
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
            let topic = self.outline.value(name)?.strip_prefix("kafka:")?;
            let is_address = topic.starts_with(|first: char| first.is_ascii_digit() || first == '/');
            return (!is_address).then_some((Subject::Endpoint, None, false));
        }

        let is_named = self.is_address(name, &path);
        if !is_named && !mentions(name.text, "kafka") {
            return None;
        }
        let value = self.outline.value(name)?;
        let is_address = if is_named { may_be_address(value) } else { is_broker_host(value) };
        (is_address && !is_not_a_client(&path, "")).then(|| {
            let role = role_named_last(&path, &["producer", "output", "sink"], &["consumer", "input"]);
            (Subject::Address { spelling: spelling() }, role, false)
        })
    }

    /// Whether a name stands for `key` under a framework's prefix. The key's words may be nested.
    fn is_framework_setting(
        &self,
        key: &str,
        name: &Name<'_>,
        path: &LazyCell<String, impl FnOnce() -> String>,
    ) -> bool {
        if strip_ending(name.text, last_word(key)).is_none() || !path.ends_with(&squash(key)) {
            return false;
        }
        // Quarkus and Micronaut bind `kafka.*`, which a JVM option writes as `-Dkafka.*`.
        let is_general = |prefix| is_listed(&squash(prefix), "kafka dkafka");
        (has_client_prefix(path) || strip_ending(name.text, &squash(key)).is_some_and(is_general))
            && !mentions(path, "admin")
            && !is_not_a_client(&self.outline.section(name.line).title, self.path)
    }

    /// Whether a setting is Kafka's. Returns `Some(false)` if that depends on its neighbours.
    fn is_kafka_setting(
        &self,
        setting: &DeliveryName<'_>,
        value: &str,
        path: &str,
        name: &Name<'_>,
    ) -> Option<bool> {
        let has_role = mentions(path, "producer consumer");
        let is_in_kafka =
            path.contains("kafka") || has_client_prefix(path) || path.contains("springcloudstream");

        // Rule out the settings of other software.
        let is_of_database = setting.is_common && (mentions(path, DATABASES) || setting.prefix == "db.");
        if is_of_database || is_not_a_client(path, "") {
            return None;
        }
        if mentions(path, OTHER_LIBRARIES) && !is_in_kafka && !has_role && name.text != setting.key {
            return None;
        }

        let has_usual_value = is_usual_value(value);
        let is_possible = match setting.key {
            "retries" => {
                let parent = self.outline.parent_word(name, setting.prefix);
                let is_direct =
                    parent.is_empty() || BEFORE_RETRIES.split(' ').any(|word| parent.ends_with(word));
                let is_zero_for_producer = path.contains("producer") && value.starts_with('0');
                !path.contains("consumer")
                    && has_usual_value
                    && (is_direct || path.contains("outgoing") || is_zero_for_producer)
            }
            // A topic or a feature may be called `idempotent` too.
            "enable.idempotence" if setting.is_common => {
                (has_usual_value && !value.starts_with('$'))
                    || self.outline.parent_word(name, setting.prefix).ends_with("producer")
            }
            _ => true,
        };
        if !is_possible {
            return None;
        }

        let is_shared_word = setting.is_common && !is_listed(setting.key, "acks isolation.level");
        if !is_shared_word
            && Weakening::of(setting.key, value).is_some()
            && self.is_written_to_application_file(name)
        {
            return Some(true);
        }

        let file_name = self.path.rsplit('/').next().unwrap_or_default();
        let has_kafka_file_name =
            mentions(file_name, "kafka producer consumer") && !mentions(file_name, "sql");
        let is_in_kafka_file = has_kafka_file_name || (self.is_kafka_code && setting.key != "retries");
        let is_near_kafka = self.mentions_kafka && (has_role || !setting.is_common || is_in_kafka_file);
        let is_producer_acks = setting.key == "acks" && path.contains("producer");
        let is_exact_key = name.text == setting.key && name.text.contains('.');
        Some(is_in_kafka || is_near_kafka || is_producer_acks || is_exact_key)
    }

    /// Whether a name is in the replacement of a `sed` command for an application's file. It may lack its prefix there.
    fn is_written_to_application_file(&self, name: &Name<'_>) -> bool {
        const MAX_LINES: usize = 16;
        let is_replacement = ["s/", "s|", "s#"].iter().any(|start| {
            let mut scripts = name
                .lead
                .rsplit(['\'', '"', ';'])
                .filter_map(|script| script.trim_start().strip_prefix(start));
            scripts.next().is_some_and(|script| script.matches(&start[1..]).count() == 1)
        });
        let pairs = self.outline.lines[name.line..].windows(2).take(MAX_LINES);
        let continued = pairs.take_while(|pair| pair[0].code.ends_with('\\')).map(|pair| pair[1].code);
        let mut arguments = [name.after].into_iter().chain(continued).flat_map(str::split_whitespace);
        let is_test = |path: &str| split_words(path).any(|word| is_listed(word, "test tests"));
        is_replacement && arguments.any(|path| path.contains("application") && !is_test(path))
    }

    fn is_address(&self, name: &Name<'_>, path: &LazyCell<String, impl FnOnce() -> String>) -> bool {
        let ends_with = |ending: &&str| strip_ending(name.text, ending).is_some();
        let follows_kafka = |ending| {
            strip_ending(name.text, ending).is_some_and(|prefix| {
                let parent = self.outline.parent_word(name, prefix);
                parent.ends_with("kafka")
                    || parent.ends_with("kafkabootstrap")
                    || parent.ends_with("kafkabroker")
            })
        };

        // Installers and other clusters have one bootstrap server too.
        if ends_with(&"bootstrapserver") {
            return self.names_kafka || name.after.contains(":909");
        }
        if let Some(word) = word_before_address(name.text) {
            return is_listed(word, CLIENT_WORDS)
                || self.outline.value(name).is_some_and(|value| value.contains(":9092"));
        }

        if KAFKA_ADDRESSES.iter().any(ends_with) {
            return true;
        }
        let is_broker_below_kafka = || BROKER_ADDRESSES.iter().any(ends_with) && path.contains("kafka");
        self.mentions_kafka && (is_broker_below_kafka() || ADDRESSES.split(' ').any(follows_kafka))
    }
}

/// Returns the word between Kafka and the address in a name such as `kafka.publisher.host` or `KAFKA_SENDER_URL`.
fn word_before_address(name: &str) -> Option<&str> {
    let mut words = name.rsplit(['.', '_', '-']);
    let [last, word, first] = [words.next()?, words.next()?, words.next()?];
    (first.eq_ignore_ascii_case("kafka")
        && is_listed(last, ADDRESSES)
        && !is_listed(word, "bootstrap broker kafka"))
    .then_some(word)
}

fn last_word(key: &str) -> &str {
    key.rsplit(['.', '-']).next().unwrap_or(key)
}

/// Packs the last two letters of a name, ignoring case and separators.
fn last_letters(name: &str) -> u16 {
    let letters = name.bytes().rev().filter(u8::is_ascii_alphanumeric).take(2);
    letters.fold(0, |packed, letter| packed << 8 | u16::from(letter.to_ascii_lowercase()))
}

/// Whether a value is not a number, a switch or the rest of a JMX bean's name.
fn may_be_address(value: &str) -> bool {
    let first = value.split([' ', ',', '"', '\'', '}']).next().unwrap_or_default();
    first.parse::<i64>().is_err()
        && !is_listed(first, "true false")
        && !first.contains("type=")
        && !first.starts_with("name=")
}

/// Whether a value starts with a host and one of Kafka's usual ports. A broker's listeners and voters have other forms.
fn is_broker_host(value: &str) -> bool {
    let first = value.split([' ', ',', '"', '\'']).next().unwrap_or_default();
    let Some((host, "9092" | "9093")) = first.split_once(':') else { return false };
    // `9092:9092` publishes a port.
    host.contains(|next: char| !next.is_ascii_digit())
        && host.chars().all(|next| next.is_ascii_alphanumeric() || "-_.".contains(next))
}

fn spelling(name: &str, path: &str) -> Spelling {
    let starts_with_framework = |text: &str| FRAMEWORKS.iter().any(|start| text.starts_with(start));
    if name.contains('_') && is_variable(name) {
        let is_bound = starts_with_framework(&squash(name));
        if is_bound { Spelling::FrameworkVariable } else { Spelling::Variable }
    } else if mentions(path, "springkafka springcloudstream mpmessaging quarkus camel") {
        Spelling::Property
    } else {
        Spelling::Other
    }
}

/// Whether a value is only words such as `icon icon-plus`. A Java class, its alias and a placeholder have other characters.
fn is_lower_case_words(value: &str) -> bool {
    let words = value.trim_end_matches([' ', '"', '\'', ',']);
    words.chars().all(|char| char.is_ascii_lowercase() || char.is_ascii_digit() || matches!(char, ' ' | '-'))
}

/// Returns the role whose words come last in a key path.
fn role_named_last(path: &str, producers: &[&str], consumers: &[&str]) -> Option<Role> {
    let last = |words: &[&str]| words.iter().filter_map(|word| path.rfind(word)).max();
    let producer = last(producers);
    let consumer = last(consumers);
    (producer != consumer).then_some(if producer > consumer { Role::Producer } else { Role::Consumer })
}
