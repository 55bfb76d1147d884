//! Models the defaults, aliases and required variables of each image's start script.
//!
//! Sources: `docker-entrypoint.sh` of Debezium's connect-base 3.0, `configure` of Confluent's
//! kafka-connect-base, and Bitnami's `libkafka.sh`.

use crate::{
    base::{rule_id, version::VersionSet},
    input::{
        client::Problem,
        deployments::container::{Part, env_var::ContainerEnv},
        document::{ClientKind, FrameworkDefault, FrameworkSetting},
        syntax::variables::images::Image,
    },
};

const JSON_CONVERTER: &str = "org.apache.kafka.connect.json.JsonConverter";

const DEBEZIUM_DEFAULTS: [(&str, &str); 5] = [
    ("group.id", "1"),
    ("key.converter", JSON_CONVERTER),
    ("value.converter", JSON_CONVERTER),
    ("status.storage.topic", "connect-status"),
    ("task.shutdown.graceful.timeout.ms", "10000"),
];

/// The defaults of Debezium's start script that equal Kafka's defaults.
const DEBEZIUM_UNCHANGED: [(&str, &str); 4] = [
    ("offset.flush.interval.ms", "60000"),
    ("offset.flush.timeout.ms", "5000"),
    ("rest.advertised.port", "8083"),
    ("rest.port", "8083"),
];

/// The variables required by Confluent's worker image but not by the worker itself, each with the rule that
/// reports its absence. The container exits without them.
const CONFLUENT_REQUIRED: [(&str, &str); 2] = [
    ("CONNECT_BOOTSTRAP_SERVERS", rule_id::IMAGE_VARIABLE_MISSING),
    ("CONNECT_REST_ADVERTISED_HOST_NAME", rule_id::REST_HOST_NAME_MISSING),
];

/// The keys that a service must set to be treated as a complete worker configuration rather than an excerpt.
const WORKER_KEYS: [&str; 6] = [
    "group.id",
    "config.storage.topic",
    "offset.storage.topic",
    "status.storage.topic",
    "key.converter",
    "value.converter",
];

/// Whether the image's start script still runs with this command.
pub(super) fn runs_start_script(command: &str) -> bool {
    matches!(command.trim(), "" | "start")
        || ["/etc/confluent/docker/run", "docker-entrypoint.sh"].iter().any(|script| command.contains(script))
}

/// Returns the prefixed variables that the start script overwrites with an alias. Debezium does so even if
/// the alias is unset.
pub(super) fn overwritten_variables(image: Image, environment: &ContainerEnv) -> Vec<String> {
    let overwrites = |(alias, _): &(String, String)| {
        let is_always_assigned = image.is_debezium_worker() && alias != "STATUS_STORAGE_TOPIC";
        environment.get(alias).is_some() || is_always_assigned
    };
    image.aliases().filter(overwrites).filter_map(|(_, key)| image.prefixed_variable(&key)).collect()
}

/// Adds the start script's defaults to `worker`, and reports missing or overwritten variables.
pub(super) fn apply_start_script(image: Image, environment: &ContainerEnv, worker: &mut Part<'_>) {
    if image.reader != ClientKind::Worker {
        return;
    }
    if image.uses_only_variables() {
        report_missing_variables(environment, worker);
        return;
    }

    for (key, value) in DEBEZIUM_DEFAULTS {
        worker.add_default(FrameworkSetting::new(
            key,
            value,
            FrameworkDefault::DebeziumImage,
            VersionSet::ALL,
        ));
    }
    if image.is_debezium_worker() {
        report_overwritten_variables(image, environment, worker);
    }
}

fn report_missing_variables(environment: &ContainerEnv, worker: &mut Part<'_>) {
    let is_complete =
        !worker.metadata.is_completed && WORKER_KEYS.iter().all(|key| worker.value(key).is_some());
    if !is_complete {
        return;
    }

    let Some(group_id) = environment.get("CONNECT_GROUP_ID") else { return };
    for (name, rule) in CONFLUENT_REQUIRED.into_iter().filter(|(name, _)| environment.get(name).is_none()) {
        let problem = group_id.problem(rule).variant("missing");
        worker.client_problems.push(Problem { keys: vec![name.into()], ..problem });
    }
}

fn report_overwritten_variables(image: Image, environment: &ContainerEnv, worker: &mut Part<'_>) {
    let is_complete = !worker.metadata.is_completed;
    for (alias, key) in image.aliases() {
        let Some(lost) = image.prefixed_variable(&key).and_then(|name| environment.get(&name)) else {
            continue;
        };
        let default = DEBEZIUM_DEFAULTS
            .into_iter()
            .chain(DEBEZIUM_UNCHANGED)
            .find(|(default_key, _)| *default_key == key);
        let used = worker.value(&key).or(default.map(|(_, value)| value));
        if used == Some(lost.text()) {
            continue;
        }
        let problem = if used.is_none() && is_complete && key.ends_with("storage.topic") {
            // The worker never starts, so its own check for missing keys has nothing to add.
            worker.metadata.is_completed = true;
            lost.problem(rule_id::IMAGE_VARIABLE_MISSING).variant("ignored")
        } else {
            lost.problem(rule_id::IMAGE_VARIABLE_IGNORED)
        };
        worker.client_problems.push(problem.with_arg("meant", alias));
    }
}
