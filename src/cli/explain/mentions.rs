//! Finds the settings that a sentence names, in the spelling of any client or framework.

use crate::{
    analysis::symptom::{is_prose, to_dotted},
    input::frameworks::spring::PropertyDescription,
    kafka::KeyId,
    render::foreign_key,
};

/// Returns the proper names of the settings in a sentence. A log line names none, since its `groupId=…` is
/// only context.
pub(super) fn settings_in(text: &str) -> Vec<String> {
    let mut names = Vec::new();
    if !is_prose(text) || !text.contains([' ', '=']) {
        return names;
    }
    let words = text.split(|character: char| !character.is_alphanumeric() && !"._-".contains(character));
    let words: Vec<_> =
        words.map(|word| word.trim_matches(['.', '-'])).filter(|word| !word.is_empty()).collect();
    for (index, word) in words.iter().enumerate() {
        // Names such as `retries` and `group id` are also ordinary words.
        let is_marked = |name: &str| {
            ["=", "`", " config", " setting", " propert", " is ignored", " ignored", " not working"]
                .iter()
                .any(|mark| text.contains(&format!("{name}{mark}")))
        };
        let in_words = (1..=6).rev().find_map(|length| {
            let name = words.get(index..index + length)?.join(" ");
            let dotted = name.to_lowercase().replace(' ', ".");
            let key = KeyId::named(&dotted).or_else(|| KeyId::named(&format!("{dotted}.ms")))?;
            (length > 2 || dotted == "acks" || is_marked(&name)).then(|| key.name().to_owned())
        });
        let name = in_words.or_else(|| to_dotted(word).contains('.').then(|| proper_name(word))?);
        names.extend(name.filter(|name| !names.contains(name)));
    }
    names
}

/// Returns the name of the setting that a word spells, without its prefix.
pub(super) fn proper_name(word: &str) -> Option<String> {
    let known_name = |name: &str| match KeyId::named_in_any_family(name).next() {
        Some(key) => Some(key.java_or_self().name().to_owned()),
        None => foreign_key::is_known(name).then(|| name.to_owned()),
    };

    let dotted = to_dotted(word.trim_end_matches("_CONFIG"));
    let in_spring = |name: String| match PropertyDescription::named(&name)?.key {
        Some(key) => known_name(&key),
        None => Some(name),
    };
    let suffixes = dotted.match_indices('.').map(|(dot, _)| &dotted[dot + 1..]);

    known_name(word)
        .or_else(|| known_name(&dotted))
        .or_else(|| in_spring(word.into()))
        .or_else(|| {
            ["producer", "consumer", "listener"]
                .iter()
                .find_map(|role| in_spring(format!("spring.kafka.{role}.{}", dotted.replace('.', "-"))))
        })
        .or_else(|| {
            let is_specific =
                |name: &&str| name.contains('.') || *name == "acks" || dotted.ends_with("producer.retries");
            suffixes.filter(is_specific).find_map(known_name)
        })
}
