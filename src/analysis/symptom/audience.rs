//! Selects the advice that concerns the clients in the user's files.
//!
//! A text of a symptom can limit its sentences with a tag: `[for spring] …` or `[unless streams] …`. A tag holds until
//! the next one, and `[for all]` ends it.

use std::collections::BTreeSet;

use super::catalog::Symptom;
use crate::{
    analysis::{
        finding::RemainingStep,
        rule::{Rule, step_to_commit},
    },
    base::{sort::sorted_unique, text::to_sentence},
    input::{client::RiskyChange, document::Host},
    kafka::{Role, Value, key},
    model::resolve::ResolvedClient,
};

/// The frameworks that a tag can name, which are also categories of rules. A tag can name a client library too.
const FRAMEWORKS: [&str; 7] =
    ["connect", "flink", "micronaut", "mirror-maker", "quarkus", "spring", "streams"];

/// The library, the frameworks and the weak points of one client.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ClientTraits {
    names: BTreeSet<&'static str>,
    step_to_commit: Option<RemainingStep>,
}

impl ClientTraits {
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }
}

/// The kinds of client that an answer is for. The default is for every kind.
#[derive(Default)]
pub(crate) struct Audience(pub(crate) BTreeSet<ClientTraits>);

impl Audience {
    pub(crate) fn traits_of(client: &ResolvedClient<'_>) -> ClientTraits {
        let configured = client.configured;
        let mut traits = BTreeSet::from([client.effective.version.family().name()]);
        traits.extend(match configured.host() {
            Some(Host::Spring) => Some("spring"),
            Some(Host::Quarkus) => Some("quarkus"),
            Some(Host::Micronaut) => Some("micronaut"),
            Some(Host::Flink) => Some("flink"),
            // A factory bean builds its client in code.
            _ => configured.source().contains_any(&["org.springframework"]).then_some("spring"),
        });
        traits.extend(
            client.inner.map(|inner| if inner.of.starts_with("streams") { "streams" } else { "connect" }),
        );

        let effective = &client.effective;
        if effective.role == Role::Consumer {
            traits.insert("consumer");
        }
        if effective.role == Role::Producer {
            if !matches!(effective.value(key::ACKS).and_then(Value::as_text), Some("all" | "-1")) {
                traits.insert("weak-acks");
            }
            if effective.value(key::RETRIES).and_then(Value::as_number) < Some(i32::MAX.into()) {
                traits.insert("few-retries");
            }
        }

        let needs_commits = effective.role == Role::Consumer && client.inner.is_none();
        ClientTraits {
            names: traits,
            step_to_commit: if needs_commits { step_to_commit(configured) } else { None },
        }
    }

    /// Returns the sentences of `text` that concern a client, without their tags.
    pub(crate) fn select(&self, text: &str) -> String {
        let mut selected = Vec::new();
        let mut rest = text;
        let mut applies = true;
        loop {
            let next = ["[for ", "[unless "].iter().filter_map(|tag| rest.find(tag)).min();
            let (sentences, tagged) = rest.split_at(next.unwrap_or(rest.len()));
            selected.extend(Some(sentences.trim()).filter(|sentences| applies && !sentences.is_empty()));
            let Some((tag, after)) = tagged.split_once(']') else { return selected.join(" ") };
            applies = self.matches_tag(tag);
            rest = after;
        }
    }

    /// Returns a sentence for each step that a remedy with these effects leaves to one of the clients.
    pub(crate) fn remaining_steps(&self, effects: &[RiskyChange]) -> Vec<String> {
        let steps_after = |effect: &RiskyChange| match self.0.len() {
            0 if *effect == RiskyChange::AutoCommitOff => {
                vec![RemainingStep::CommitInJavaLoop, RemainingStep::CommitInFramework]
            }
            0 => vec![RemainingStep::usual_after(*effect)],
            _ => self.0.iter().flat_map(|traits| steps_for_client(*effect, traits)).collect(),
        };
        sorted_unique(effects.iter().flat_map(steps_after))
            .into_iter()
            .map(|step| to_sentence(&step.clause()))
            .collect()
    }

    fn matches_tag(&self, tag: &str) -> bool {
        let (word, names) = tag.split_once(' ').unwrap_or_default();
        let is_named =
            |traits: &ClientTraits| names.split(", ").any(|name| name == "all" || traits.contains(name));
        self.0.is_empty() || self.0.iter().any(|traits| is_named(traits) == (word == "[for"))
    }

    /// Whether a rule can report one of the clients.
    pub(crate) fn includes_rule(&self, rule: &Rule) -> bool {
        let framework = match rule.category {
            "mirror-maker" => Some("connect"),
            category if FRAMEWORKS.contains(&category) => Some(category),
            _ => (rule.roles == [Role::Streams]).then_some("streams"),
        };
        let applies = |traits: &ClientTraits| {
            framework.is_none_or(|name| traits.contains(name))
                && rule.releases().families().any(|family| traits.contains(family.name()))
        };
        self.0.is_empty() || self.0.iter().any(applies)
    }

    /// Whether one of the clients can have a symptom, judged by the rules that find its causes.
    pub(crate) fn includes_symptom(&self, symptom: &Symptom) -> bool {
        let is_of_framework = |rule: &Rule| FRAMEWORKS.contains(&rule.category);
        symptom.rules.is_empty()
            || symptom.linked_rules().any(|rule| !is_of_framework(rule) || self.includes_rule(rule))
    }
}

/// Returns the steps that an effect leaves to a client.
fn steps_for_client(effect: RiskyChange, traits: &ClientTraits) -> Vec<RemainingStep> {
    let has = |name| traits.contains(name);
    let is_concerned = match effect {
        RiskyChange::AutoCommitOff => return Vec::from_iter(traits.step_to_commit),
        RiskyChange::ManualAckMode => has("spring"),
        RiskyChange::TransactionalId => !["consumer", "connect", "flink", "streams"].into_iter().any(has),
        RiskyChange::ExactlyOnce | RiskyChange::NewApplicationId => has("streams"),
        RiskyChange::NewGroupId => has("consumer") && !has("streams"),
        RiskyChange::TooManyInFlight => !has("consumer"),
        RiskyChange::IgnoredSettings => true,
    };
    Vec::from_iter(is_concerned.then(|| RemainingStep::usual_after(effect)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{analysis::symptom::symptoms, base::version::Family};

    #[test]
    fn every_tag_names_a_trait() {
        let texts = symptoms()
            .iter()
            .flat_map(|one| one.causes.iter().chain(&one.other_causes).chain([&one.what, &one.fix]));
        let tags =
            texts.flat_map(|text| ["[for ", "[unless "].map(|start| text.split(start).skip(1))).flatten();
        let names: BTreeSet<_> = tags.flat_map(|rest| rest.split(']').next().unwrap().split(", ")).collect();
        assert!(names.contains("spring"));
        for name in names {
            let is_library = Family::ALL.iter().any(|family| family.name() == name);
            assert!(
                ["all", "consumer", "weak-acks", "few-retries"].contains(&name)
                    || is_library
                    || FRAMEWORKS.contains(&name),
                "{name}"
            );
        }
    }
}
