//! The text of everything that `ackward explain` can show, as the search sees it.

use super::topics::{GLOSSARY, TOPICS};
use crate::{
    analysis::{
        rule::{Rule, rules},
        symptom::{Audience, Symptom, symptoms},
    },
    base::{sort::sorted_unique, version::Family},
    cli::txn_window::EXACTLY_ONCE,
    kafka::{BrokerSetting, DeliveryGuarantee, KeyId, description_of},
    model::framework::FrameworkKey,
    render::txn_window::exactly_once,
};

/// An error, rule, setting, guarantee or topic.
pub(super) struct Entry {
    /// The argument of `ackward explain` that shows the entry.
    pub name: &'static str,
    pub title: String,
    /// The sentences or list items that a result may quote.
    pub passages: Vec<String>,
    /// Further text that identifies the entry, such as the names of exceptions.
    pub keywords: String,
    /// The factor for the entry's score. People ask about symptoms, and an error's entry names its rules and settings.
    pub weight: f32,
}

/// Returns the entries that concern `audience`.
pub(super) fn all(audience: &Audience) -> Vec<Entry> {
    let topics =
        TOPICS.iter().map(|topic| (topic.name, topic.text)).chain([(EXACTLY_ONCE, exactly_once::PAGE)]);
    let mut entries: Vec<_> = symptoms()
        .iter()
        .filter(|symptom| audience.includes_symptom(symptom))
        .map(|symptom| of_symptom(symptom, audience))
        .collect();
    entries.extend(topics.flat_map(|(name, text)| of_topic(name, text)));
    entries.extend(DeliveryGuarantee::ALL.map(of_guarantee));
    entries.extend(rules().iter().filter(|rule| audience.includes_rule(rule)).map(of_rule));

    let others =
        FrameworkKey::all().map(|key| key.name).chain(BrokerSetting::all().iter().map(|key| key.name));
    let described = Family::ALL.iter().flat_map(|family| KeyId::all_in(*family)).map(KeyId::name);
    let others = others.chain(described.filter(|name| description_of(name).is_some()));
    entries.extend(sorted_unique(KeyId::all().map(KeyId::name).chain(others)).into_iter().map(of_setting));
    entries
}

fn of_symptom(symptom: &'static Symptom, audience: &Audience) -> Entry {
    let texts =
        [&symptom.what].into_iter().chain(&symptom.causes).chain(&symptom.other_causes).chain([&symptom.fix]);
    let lists =
        [&symptom.words, &symptom.phrases, &symptom.settings].into_iter().flatten().map(String::as_str);
    Entry {
        name: &symptom.id,
        title: symptom.title.clone(),
        passages: texts.flat_map(|text| sentences(&audience.select(text))).collect(),
        keywords: lists
            .chain(symptom.all_names())
            .chain(symptom.all_messages())
            .collect::<Vec<_>>()
            .join("\n"),
        weight: 1.0,
    }
}

/// Returns an entry for each item of a topic, because a topic covers too many subjects to rank as a whole.
fn of_topic(name: &'static str, text: &'static str) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut heading = "";
    // A line with a placeholder needs the user's figures.
    for line in text.lines().filter(|line| !line.is_empty() && !line.contains('{')) {
        let Some(item) = line.strip_prefix("- ") else {
            heading = line;
            continue;
        };

        let (name, title, passage) = match item.split_once(": ") {
            Some((term, meaning)) if name == GLOSSARY => (term, "a term".into(), meaning),
            _ => (name, format!("a topic, under \"{heading}\""), item),
        };
        let passages = vec![passage.into()];
        entries.push(Entry { name, title, passages, keywords: String::new(), weight: 0.7 });
    }
    entries
}

fn of_guarantee(guarantee: DeliveryGuarantee) -> Entry {
    Entry {
        name: guarantee.name(),
        title: "a guarantee".into(),
        passages: vec![guarantee.definition().into(), guarantee.limits().into()],
        keywords: String::new(),
        weight: 0.6,
    }
}

fn of_rule(rule: &'static Rule) -> Entry {
    Entry {
        name: rule.id,
        title: rule.title.into(),
        passages: sentences(rule.why),
        keywords: rule.sources.join("\n"),
        weight: 0.7,
    }
}

fn of_setting(name: &'static str) -> Entry {
    let description = description_of(name);
    Entry {
        name,
        title: "a setting".into(),
        passages: description.map_or_default(sentences),
        keywords: String::new(),
        weight: 0.6,
    }
}

fn sentences(text: &str) -> Vec<String> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    text.split_inclusive(". ").map(|sentence| sentence.trim().to_owned()).collect()
}
