//! Checks the properties that Spring Boot and its listener containers read themselves.

use super::foreign::{Foreign, KeyOwner};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::{FileContext, FindingBuilder},
        nearest,
        steps::is_manual_ack_mode,
    },
    base::{rule_id, version::VersionSet},
    input::{
        client::{Client, ClientEntry, Correction},
        document::{Host, Syntax},
        frameworks::spring,
    },
    kafka::{ClientType, KeyId, Role, key, prefix::PrefixKind},
};

/// Checks one client of a Spring application.
pub(super) fn check_properties(cx: &mut FileContext<'_>) {
    let client = cx.file.client;
    if client.host() != Some(Host::Spring) {
        return;
    }
    check_binding_brokers(cx);
    for entry in client.entries() {
        let Some(setting) = entry.setting() else { continue };
        let releases = cx.releases.intersection(setting.releases.unwrap_or(VersionSet::ALL));
        if setting.problem.is_none() && !releases.is_empty() {
            check_property(cx, entry);
        }
    }
}

/// Checks an entry that is for Spring or its serializers rather than for the client.
fn check_property(cx: &mut FileContext<'_>, entry: ClientEntry<'_>) {
    if entry.key == "spring.json.trusted.packages" && entry.marked_value().contains(['"', '\'']) {
        let unquoted = entry.with_value(&entry.marked_value().replace(['"', '\''], ""));
        cx.report_at(FileRule::TrustedPackagesQuoted, entry).fix(unquoted);
    } else if let Some(intended) = spring::correct_misplaced_property(entry.key) {
        report_misplaced(cx, entry, intended);
    } else if let Some(intended) = suggest_client_property(cx.file.client, entry)
        && cx.file.role != Role::Streams
    {
        report_unknown(cx, entry, intended).variant(Variant::Prefix);
    } else if let Some(name) = spring::kafka_property_name(entry.key) {
        if name == "listener.ack-mode" {
            check_manual_ack(cx, entry);
        } else if !spring::is_known(&name) && !is_reported_by_reader(entry) {
            check_unknown_name(cx, entry, &name);
        }
    }
}

/// Whether the reader of the application has already found that Spring does not read an entry.
fn is_reported_by_reader(entry: ClientEntry<'_>) -> bool {
    let mut problems = entry.client().layered().into_iter().flat_map(|layered| &layered.problems);
    problems.any(|problem| {
        problem.rule == rule_id::KEY_UNKNOWN_TO_SPRING
            && problem.keys.iter().any(|key| key == entry.raw_key())
    })
}

/// Returns the intended property for a name such as `spring.kafka.properties.producer.acks`. Only Kafka
/// Streams strips such a client prefix.
fn suggest_client_property(configured: &Client, entry: ClientEntry<'_>) -> Option<String> {
    let (client, name) = PrefixKind::Plain.split(entry.key)?;
    let key = KeyId::named(&name.replace('-', ".")).filter(|key| key.is_known_to(client))?;
    let is_for_all = spring::kafka_property_name(entry.raw_key())?.starts_with("properties.");
    let is_used = any_source_contains(configured, "streams")
        || any_source_contains(configured, &format!("${{{}", entry.raw_key()));
    (is_for_all && !is_used).then(|| format!("spring.kafka.{}.properties.{}", client.name(), key.name()))
}

/// Reports a property in the wrong place. A wrongly indented YAML block is one finding, at its first line.
fn report_misplaced(cx: &mut FileContext<'_>, entry: ClientEntry<'_>, intended: String) {
    /// Returns the file and the top-level block of a misplaced YAML property: `listener` for
    /// `spring.kafka.listener.consumer.group-id`.
    fn misplaced_block(entry: ClientEntry<'_>) -> Option<(&str, &str)> {
        if entry.setting()?.location()?.entry().document().syntax() != Syntax::Yaml {
            return None;
        }
        let parent = entry.key.strip_prefix("spring.kafka.")?.split('.').next()?;
        spring::correct_misplaced_property(entry.key).map(|_| (entry.source().name(), parent))
    }

    let client = cx.file.client;
    let block = misplaced_block(entry);
    let is_in_block = |other: ClientEntry<'_>| block.is_some() && misplaced_block(other) == block;
    let mut lines = client.entries().filter(|other| other.index == entry.index || is_in_block(*other));
    if lines.next().is_some_and(|first| first.index == entry.index) {
        let others: Vec<ClientEntry<'_>> = lines.collect();
        let keys = [&entry].into_iter().chain(&others).map(|line| line.key);
        let corrections = others.iter().filter_map(|line| {
            Correction::moves(&spring::correct_misplaced_property(line.key)?, Some(line.marked_value()))
        });
        report_unknown(cx, entry, intended).keys(keys).related(&others).corrects(corrections);
    }
}

/// Whether an entry applies to all clients of an application that uses Kafka Streams.
pub(super) fn applies_to_streams(client: &Client, index: usize) -> bool {
    let is_for_all = spring::kafka_property_name(client.entry(index).raw_key())
        .is_some_and(|name| name.starts_with("properties."));
    is_for_all && any_source_contains(client, "streams")
}

/// Whether any of the client's files contains `text`.
fn any_source_contains(client: &Client, text: &str) -> bool {
    let mut sources =
        client.layered().into_iter().flat_map(|layered| &layered.depends_on).chain([client.source()]);
    sources.any(|source| memchr::memmem::find(source.bytes(), text.as_bytes()).is_some())
}

fn check_binding_brokers(cx: &mut FileContext<'_>) {
    let is_binding_key = |entry: &ClientEntry<'_>| {
        let name = entry.raw_key().strip_prefix("spring.cloud.stream.kafka.");
        name.is_some_and(|name| name.starts_with("bindings.") || name.starts_with("default."))
    };
    if let Some(entry) = cx.file.client.last(key::BOOTSTRAP_SERVERS.name()).filter(is_binding_key) {
        cx.report_at(FileRule::BrokersOfOneBinding, entry);
    }
}

/// Reports a manual acknowledgement mode combined with auto-commit. Since 1.1, the constructor of
/// `KafkaMessageListenerContainer.ListenerConsumer` asserts against this.
fn check_manual_ack(cx: &mut FileContext<'_>, mode: ClientEntry<'_>) {
    let is_manual = is_manual_ack_mode(mode);
    let commits = cx.file.client.last("enable.auto.commit");
    let commits = commits.filter(|entry| {
        is_manual && entry.known_value().is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
    });
    if let Some(commits) = commits {
        cx.report_at(FileRule::ManualAckWithAutoCommit, commits)
            .related(&[mode])
            .arg(Argument::Given, mode.marked_value());
    }
}

/// Whether the property `name` and `class` are both serializers or both deserializers.
fn is_same_serde_kind(name: &str, class: &str) -> bool {
    name.ends_with("serializer") && name.ends_with("deserializer") == class.trim().ends_with("Deserializer")
}

fn is_streams_key(name: &str) -> bool {
    let client_key = ["producer.", "consumer.", "admin."].iter().find_map(|prefix| name.strip_prefix(prefix));
    client_key.and_then(KeyId::named).is_some()
        || Foreign::named(name).is_some_and(|foreign| foreign.whose == KeyOwner::Streams)
}

/// Reports an unknown Spring Boot property, if the intended property can be identified.
fn check_unknown_name(cx: &mut FileContext<'_>, entry: ClientEntry<'_>, name: &str) {
    let file = cx.file;
    let clients: Vec<ClientType> = file.views.iter().filter_map(|view| view.role.client()).collect();
    let (client, rest) = match name.split_once('.') {
        Some((client, rest)) if matches!(client, "producer" | "consumer" | "admin" | "streams") => {
            (format!("{client}."), rest)
        }
        _ => (String::new(), name),
    };

    // Spring's names use hyphens: `group-id`, not `group.id`.
    let hyphened = format!("{client}{}", rest.replace('.', "-"));
    let dotted = rest.replace('-', ".");
    let named = ["", ".ms", ".bytes"].iter().find_map(|unit| KeyId::named(&format!("{dotted}{unit}")));
    let named =
        named.filter(|key| clients.is_empty() || clients.iter().any(|client| key.is_known_to(*client)));
    // The application uses the name itself if the key is set beside it or a placeholder refers to it.
    if named.is_some_and(|key| file.sets_key(key) && !file.fails_to_override(entry, key.name())) {
        return;
    }

    let is_used = || any_source_contains(file.client, &format!("${{{}", entry.raw_key()));
    let intended = match (spring::documented_name(&hyphened), named) {
        (Some(documented), _) => Some(documented.to_owned()),
        (None, Some(key)) => Some(format!("{client}properties.{}", key.name())),
        (None, None) if client == "streams." && is_streams_key(&dotted) => {
            Some(format!("streams.properties.{dotted}"))
        }
        // Only the value distinguishes a misspelled `value-serializer` from a deserializer in the wrong block.
        (None, None)
            if is_same_serde_kind(rest, entry.marked_value())
                && matches!(&*client, "producer." | "consumer.") =>
        {
            let other = if client == "producer." { "consumer" } else { "producer" };
            spring::documented_name(&format!("{other}.{rest}"))
                .or_else(|| nearest::closest_name(spring::names(), name))
                .map(str::to_owned)
        }
        (None, None) => nearest::closest_name(spring::names(), name).map(str::to_owned),
    };
    if let Some(intended) = intended
        && !is_used()
    {
        report_unknown(cx, entry, format!("spring.kafka.{intended}"));
    }
}

fn report_unknown<'c, 'a>(
    cx: &'c mut FileContext<'a>,
    entry: ClientEntry<'c>,
    intended: String,
) -> FindingBuilder<'c, 'a> {
    let report = cx.report_at(FileRule::KeyUnknownToSpring, entry).variant(Variant::Unknown);
    report
        .corrects(Correction::moves(&intended, Some(entry.marked_value())))
        .arg(Argument::Key, entry.raw_key())
        .arg(Argument::Meant, spring::match_name_style(entry.raw_key(), intended))
}
