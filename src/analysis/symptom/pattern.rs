//! Compares error messages regardless of case, quotes, spacing and each language's naming style.

use std::collections::HashSet;

use crate::{input::frameworks::spring::PropertyDescription, kafka::KeyId};

/// The maximum number of bytes that a `*` matches.
const MAX_GAP: usize = 400;
const KEY: &str = "{key}";

/// Converts `text` to lower case, collapses whitespace and removes quotes.
pub(super) fn normalize(text: &str) -> String {
    let text = text.replace(['"', '\'', '`', '\\', '‘', '’', '“', '”'], "").to_lowercase();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Converts a name such as `groupId`, `GROUP_ID` or `group-id` to `group.id`.
pub(crate) fn to_dotted(name: &str) -> String {
    let mut dotted = String::new();
    let mut follows_lower_case = false;
    for character in name.trim_end_matches(']').chars() {
        if follows_lower_case && character.is_ascii_uppercase() {
            dotted.push('.');
        }
        follows_lower_case = character.is_ascii_lowercase();
        dotted.push(if matches!(character, '_' | '-' | '[') { '.' } else { character.to_ascii_lowercase() });
    }
    dotted
}

/// Whether `raw_key` is `key`, possibly with a prefix, in another style or under another library's name.
pub(crate) fn is_spelling_of(raw_key: &str, key: &str) -> bool {
    format!(".{}", to_dotted(raw_key)).ends_with(&format!(".{}", to_dotted(key)))
        || KeyId::named_in_any_family(raw_key).any(|id| id.java_or_self().name() == key)
        || PropertyDescription::named(raw_key).is_some_and(|property| property.key.as_deref() == Some(key))
}

/// Returns the stems of the error names that a sentence may spell as words, as in "leader not available".
pub(super) fn spaced_names(text: &str) -> HashSet<String> {
    let text = text.to_lowercase();
    let words: Vec<_> = text.split(|character: char| !character.is_alphanumeric()).collect();
    let runs = (3..=6).flat_map(|length| words.windows(length));
    runs.filter(|run| !run.contains(&"") && KeyId::named(&run.join(".")).is_none())
        .map(|run| stem(&run.concat()))
        .collect()
}

/// Reduces an error name to a language-independent stem, so that `ProducerFencedException`,
/// `ErrProducerFenced` and `RD_KAFKA_RESP_ERR_PRODUCER_FENCED` compare equal.
pub(super) fn stem(name: &str) -> String {
    let name = ["RD_KAFKA_RESP_ERR_", "ERR_", "Err", "Local_"]
        .iter()
        .find_map(|prefix| name.strip_prefix(prefix))
        .unwrap_or(name);
    name.replace('_', "").to_lowercase().trim_end_matches("exception").trim_end_matches("error").to_owned()
}

/// Returns the stems of the words in `text` that could be Kafka error names.
pub(super) fn error_names(text: &str) -> HashSet<String> {
    let words = text.split(|character: char| !character.is_alphanumeric() && !"_.".contains(character));
    let names = words.filter_map(|word| {
        let (package, name) =
            word.trim_end_matches('.').rsplit_once('.').unwrap_or(("", word.trim_end_matches('.')));
        let is_foreign = package.contains('.')
            && !package.to_lowercase().contains("kafka")
            && !package.starts_with("javax.security");
        // `SSL`, `FATAL` and `TimeoutError` are not specific to Kafka, so a name needs two parts.
        let bare = name.trim_end_matches("Error");
        let has_parts = bare.contains(|character: char| character == '_' || character.is_ascii_digit())
            || bare
                .as_bytes()
                .windows(2)
                .any(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase());
        // `AutoOffsetReset` is a setting, although librdkafka has an error of that name.
        if has_parts && KeyId::named(&to_dotted(name)).is_some() {
            return None;
        }
        (!is_foreign && (has_parts || name.ends_with("exception") || name.ends_with("Exception")))
            .then(|| stem(name))
    });
    names.collect()
}

/// A wildcard pattern that matches a substring of an error message.
pub(super) struct Pattern {
    /// The literal pieces, each paired with a flag that is set if `{key}` follows it.
    pieces: Vec<(String, bool)>,
}

/// A match of a [`Pattern`].
pub(super) struct Match<'a> {
    pub key: Option<&'a str>,
}

impl Pattern {
    pub(super) fn new(pattern: &str) -> Self {
        let pattern = normalize(pattern).replace(KEY, "{key}*");
        Self {
            pieces: pattern.split('*').map(|piece| (piece.replace(KEY, ""), piece.ends_with(KEY))).collect(),
        }
    }

    /// Returns the length of the pattern's literal text. If two patterns match, the longer is more specific.
    pub(super) fn length(&self) -> usize {
        self.pieces.iter().map(|(piece, _)| piece.len()).sum()
    }

    /// Finds the first match in `text`, which must be [normalised](normalize).
    pub(super) fn find<'a>(&self, text: &'a str) -> Option<Match<'a>> {
        text.match_indices(&self.pieces.first()?.0).find_map(|(start, _)| self.match_at(&text[start..]))
    }

    fn match_at<'a>(&self, mut rest: &'a str) -> Option<Match<'a>> {
        let mut key = None;
        for (piece, precedes_key) in &self.pieces {
            let window = &rest.as_bytes()[..rest.len().min(MAX_GAP + piece.len())];
            rest = &rest[memchr::memmem::find(window, piece.as_bytes())? + piece.len()..];
            if *precedes_key {
                let is_key_character =
                    |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);
                key = rest.trim_start_matches('{').split(|character| !is_key_character(character)).next();
            }
        }
        Some(Match { key: key.map(|key| key.trim_end_matches('.')).filter(|key| !key.is_empty()) })
    }
}
