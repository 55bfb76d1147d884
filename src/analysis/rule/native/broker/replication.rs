//! Compares the replication factors of internal topics with the number of brokers.

use super::super::transactions::{LOG_MIN_ISR, MIN_ISR_CAPPED_SINCE};
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            facts::LOG_REPLICAS,
            file_context::FileContext,
            input::RuleInput,
        },
    },
    base::{
        text::join_and,
        version::{Version, VersionSet, release},
    },
    input::document::Host,
    kafka::Role,
};

/// The default replication factor of the internal topics of brokers and workers.
const DEFAULT_REPLICAS: u64 = 3;

const WORKER_KEYS: [&str; 3] = [
    "config.storage.replication.factor",
    "offset.storage.replication.factor",
    "status.storage.replication.factor",
];

/// Reports internal topics whose replication factor exceeds the number of brokers in the file.
pub(in crate::analysis::rule) fn check_replication_factors(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let nodes = file.client.container().and_then(|container| u64::try_from(container.nodes).ok());
    let Some(nodes) = nodes.filter(|nodes| *nodes > 0) else { return };
    let brokers = if nodes == 1 { "single broker".to_owned() } else { format!("{nodes} brokers") };
    let is_too_high =
        |key: &&str| number_or_default(file, key, DEFAULT_REPLICAS).is_some_and(|replicas| replicas > nodes);
    let remedy = |keys: &[&str]| {
        let name = |key: &&str| {
            file.get(key).map_or_else(|| file.client.name_of(key), |set| set.raw_key().to_owned())
        };
        format!("{} to {nodes}", join_and(&keys.iter().map(name).collect::<Vec<_>>()))
    };

    if file.role == Role::ConnectWorker {
        // `TopicAdmin.createTopics`: a worker stops if the brokers reject its topics.
        let keys: Vec<&str> = WORKER_KEYS.into_iter().filter(is_too_high).collect();
        let entry = keys.iter().find_map(|key| file.get(key)).or_else(|| file.get("bootstrap.servers"));
        if let Some(entry) = entry
            && !keys.is_empty()
        {
            cx.report_at(FileRule::CopiesAboveBrokers, entry)
                .arg(Argument::Meant, remedy(&keys))
                .keys(keys)
                .list_keys()
                .variant(Variant::OfWorker)
                .arg(Argument::Limit, brokers);
        }
        return;
    }

    // `AutoTopicCreationManager` waits for enough brokers. Older ones use as many replicas as they can (KIP-115).
    let enforcing = broker_releases(cx, |broker| broker >= release!("0.11.0.0"));
    let topics = [
        ("offsets.topic.replication.factor", "__consumer_offsets", Variant::OfGroups),
        (LOG_REPLICAS, "__transaction_state", Variant::OfTransactions),
    ];
    for (key, topic, variant) in topics.into_iter().filter(|(key, ..)| is_too_high(key)) {
        let entry = [key, "advertised.listeners", "listeners"].into_iter().find_map(|key| file.get(key));
        let Some(entry) = entry else { continue };
        if is_created_by_command(file, topic, nodes) {
            continue;
        }

        let variant = if file.client.host() == Some(Host::Strimzi) { Variant::OfOperator } else { variant };
        cx.report_at(FileRule::CopiesAboveBrokers, entry)
            .only_on(enforcing)
            .arg(Argument::Meant, remedy(&[key]))
            .keys([key])
            .list_keys()
            // Few applications use transactions on a development machine.
            .grade_if(
                variant == Variant::OfTransactions && entry.key != key,
                Severity::Info,
                Outcome::FailsLater,
            )
            .variant(variant)
            .arg(Argument::Limit, &brokers);
    }
}

/// Whether a command in the broker's file creates `topic` on this broker, with at most `nodes` replicas.
fn is_created_by_command(file: &RuleInput<'_>, topic: &str, nodes: u64) -> bool {
    let Some(listeners) = file.get("advertised.listeners") else { return false };
    let text = file.client.source().whole_text().replace("\\\n", " ");
    let commands =
        text.lines().filter_map(|line| line.split('#').next()).flat_map(|line| line.split([';', '&']));
    commands.filter(|command| command.contains("--create")).any(|command| {
        let words = command.split([' ', '=', '"', '\'']).filter(|word| !word.is_empty());
        let option = |name: &str| words.clone().skip_while(|word| *word != name).nth(1);
        option("--topic") == Some(topic)
            && option("--replication-factor")
                .is_some_and(|text| text.parse().is_ok_and(|count: u64| count <= nodes))
            && option("--bootstrap-server")
                .is_some_and(|address| listeners.marked_value().contains(&format!("//{address}")))
    })
}

/// Reports a transaction log whose minimum in-sync replica count exceeds its replication factor.
pub(in crate::analysis::rule) fn check_transaction_log(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(entry) = file.get(LOG_REPLICAS) else { return };
    let Some(min_isr) = number_or_default(file, LOG_MIN_ISR, 2) else { return };
    if entry.trimmed_marked_value().parse().is_ok_and(|replicas: u64| replicas < min_isr) {
        let affected = broker_releases(cx, |broker| broker < MIN_ISR_CAPPED_SINCE);
        cx.report_at(FileRule::TransactionLogNeverInSync, entry)
            .only_on(affected)
            .keys([entry.key, LOG_MIN_ISR])
            .related(file.get(LOG_MIN_ISR).as_slice())
            .arg(Argument::Limit, min_isr)
            .arg(Argument::OtherKey, LOG_MIN_ISR);
    }
}

/// Returns the numeric value of `key`, or `default` if it is unset and cannot be set outside the file.
/// Returns `None` if the value is unknown.
fn number_or_default(file: &RuleInput<'_>, key: &str, default: u64) -> Option<u64> {
    if let Some(entry) = file.get(key) {
        return entry.trimmed_marked_value().parse().ok();
    }
    let client = file.client;
    let is_complete =
        client.container().is_none_or(|container| container.is_whole) && !client.has_external_settings();
    // Strimzi's operator names a worker's topics, but does not set their replication factors.
    let is_strimzi_worker = client.host() == Some(Host::Strimzi) && file.role == Role::ConnectWorker;
    (is_complete || is_strimzi_worker).then_some(default)
}

/// Returns the checked releases for which the broker's release passes `test`. If the broker's release is
/// unknown, each checked release is tested instead.
fn broker_releases(cx: &FileContext<'_>, test: impl Fn(Version) -> bool) -> VersionSet {
    let declared = cx.file.client.release().and_then(|declared| declared.releases.newest());
    let broker = declared.or(cx.options.facts.version);
    cx.releases.iter().filter(|release| test(broker.unwrap_or(*release))).collect()
}
