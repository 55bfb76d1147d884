//! Finds what an edit did to the clients of a project, from the output of `effective` before and after it.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use serde_json::Value;

use crate::project::Project;

const KEYS: &str =
    "enable.auto.commit,transactional.id,group.id,enable_auto_commit,transactional_id,group_id";

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Effect {
    AutoCommitOff,
    ManualAckMode,
    TransactionalId,
    ExactlyOnce,
    NewGroup,
    NewApplicationId,
}

/// The clients of a project at one moment.
pub(super) struct State {
    /// The entries of `effective`, by id and profile.
    clients: BTreeMap<String, Value>,
    /// The text of all files.
    text: String,
}

impl State {
    /// Reads a project. `args` are those of its `check`, of which only the ones that `effective` has count.
    pub(super) fn of(project: &Project, args: &[String]) -> Self {
        let mut command = vec!["effective", "--keys", KEYS, "--format", "json"];
        for (index, argument) in args.iter().enumerate() {
            let flag = if argument.starts_with('-') { argument } else { &args[index.saturating_sub(1)] };
            if ["--client", "--role", "--profile", "--complete"].contains(&flag.as_str())
                || !flag.starts_with('-')
            {
                command.push(argument);
            }
        }

        // A project may have no client that `effective` shows, such as one with only a broker.
        let report: Value = serde_json::from_str(&project.run(&command).out).unwrap_or_default();
        let entries = report["files"].as_array().into_iter().flatten();
        let clients =
            entries.map(|client| (format!("{} {}", client["id"], client["profile"]), client.clone()));

        let files = ignore::WalkBuilder::new(project.path())
            .build()
            .filter_map(|file| fs::read(file.ok()?.path()).ok());
        let text = String::from_utf8_lossy(&files.collect::<Vec<_>>().join(&b'\n')).into_owned();
        Self { clients: clients.collect(), text }
    }

    /// Returns the effects of the edit that led to `after`, apart from those with which the code already complied.
    pub(super) fn effects_of_edit(&self, after: &Self) -> BTreeSet<Effect> {
        // The id of a sink's consumer changes with its name. A client that the edit adds had none of the settings.
        let sink = self.clients.values().find(|client| client["client_name"] == "task-consumer");
        let pairs = after.clients.iter().map(|(id, now)| {
            let renamed = sink.filter(|_| now["client_name"] == "task-consumer");
            (self.clients.get(id).or(renamed).unwrap_or(&Value::Null), now)
        });
        let mut effects: BTreeSet<Effect> =
            pairs.flat_map(|(before, now)| self.effects_on_client(before, now)).collect();

        if after.has_manual_ack_mode() && !self.has_manual_ack_mode() {
            effects.insert(Effect::ManualAckMode);
        }
        effects
    }

    fn effects_on_client(&self, before: &Value, now: &Value) -> Vec<Effect> {
        let is_of_streams = now["client_of"].as_str().is_some_and(|owner| owner.starts_with("streams"));
        let is_plain = now["client_of"].is_null();
        let mut effects = Vec::new();

        if is_plain && has_auto_commit_off(now) && !has_auto_commit_off(before) && !self.commits(now) {
            effects.push(Effect::AutoCommitOff);
        }

        // An id that is only known at run time may be absent, unless the producer is known to be transactional.
        let is_transactional = now["clients"][0]["guarantees"]["transactional"] == true;
        let has_id = id(now, "transactional.id").is_some_and(|id| id.is_string() || is_transactional);
        if has_id && id(before, "transactional.id").is_none() {
            effects.extend(is_of_streams.then_some(Effect::ExactlyOnce));
            effects.extend((is_plain && now["source"] != "flink").then_some(Effect::TransactionalId));
        }

        // Connect rejects a connector without a name, and `effective` then has no name to derive the group from.
        let is_nameless =
            before["client_name"] == "task-consumer" && id(before, "group.id") == Some(&Value::Null);
        let started = before["clients"][0]["construction"]["outcome"] != "refuses" && !is_nameless;
        let is_for_records =
            is_plain || ["main-consumer", "task-consumer"].iter().any(|name| now["client_name"] == *name);
        if started
            && is_for_records
            && id(before, "group.id").is_some_and(|old| id(now, "group.id").is_some_and(|new| new != old))
        {
            effects.push(if is_of_streams { Effect::NewApplicationId } else { Effect::NewGroup });
        }
        effects
    }

    /// Whether a consumer's framework or code commits its offsets.
    fn commits(&self, consumer: &Value) -> bool {
        match consumer["source"].as_str() {
            Some("spring") => true,
            Some("quarkus") => !self.text.contains("commit-strategy=ignore"),
            Some("flink") => self.text.to_lowercase().contains("checkpointing"),
            _ => [".commit(", ".commitSync(", ".Commit"].iter().any(|call| self.text.contains(call)),
        }
    }

    /// Whether a line gives Spring Boot's container or a binding a manual mode. `effective` shows only Kafka's keys.
    fn has_manual_ack_mode(&self) -> bool {
        self.text.lines().any(|line| {
            let is_of_binding = line.starts_with("spring.cloud.stream.kafka.bindings.")
                && line.ends_with(".consumer.ack-mode=manual");
            is_of_binding
                || matches!(
                    line.strip_prefix("spring.kafka.listener.ack-mode="),
                    Some("manual" | "manual_immediate")
                )
        })
    }
}

fn setting<'a>(client: &'a Value, key: &str) -> Option<&'a Value> {
    let mut settings = client["clients"][0]["settings"].as_array()?.iter();
    settings.find(|setting| setting["key"].as_str().is_some_and(|name| name.replace('_', ".") == key))
}

/// Whether a line or a framework turns auto-commit off. Without a group, it is off only until code supplies one.
fn has_auto_commit_off(consumer: &Value) -> bool {
    let commits_anyway = consumer["clients"][0]["guarantees"]["auto_commit"] == true;
    !commits_anyway
        && setting(consumer, "enable.auto.commit").is_some_and(|own| {
            let is_given = !own["line"].is_null() || own["origin"] == "framework";
            is_given && own["value"].as_str().is_some_and(|value| value.eq_ignore_ascii_case("false"))
        })
}

/// Returns an id that the client has. One that is only known at run time is JSON's null.
fn id<'a>(client: &'a Value, key: &str) -> Option<&'a Value> {
    let value = &setting(client, key).filter(|own| own["origin"] != "default")?["value"];
    ["null", "None", ""].iter().all(|absent| value != absent).then_some(value)
}
