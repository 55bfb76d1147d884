//! The allow list: settings whose values may be printed. Every other value is treated as a secret.

use std::sync::OnceLock;

use super::is_secret_key;
use crate::kafka::{ClientType, Definition, KEY_COUNT, KeyId};

/// Every known setting name in dotted form, sorted: those of the key tables, and of `other_names.tsv`.
static NAMES: &[&str] = &include!(concat!(env!("OUT_DIR"), "/setting_names.rs"));

/// Suffixes of known setting names whose values can contain credentials. `username` is included because it is
/// often an API key.
const SENSITIVE_ENDINGS: &[&str] =
    &["certificates", "chain", "config", "extensions", "key", "options", "pem", "proxy", "user", "username"];

/// Words that identify a key prefix as belonging to Kafka or one of its frameworks.
const KAFKA_WORDS: &[&str] = &[
    "binder",
    "binders",
    "bindings",
    "connect",
    "consumer",
    "kafka",
    "messaging",
    "predicates",
    "producer",
    "properties",
    "providers",
    "streams",
    "topic",
    "transforms",
];

/// An upper bound on the length of a Kafka key, including a framework's prefix.
const MAX_KEY_BYTES: usize = 256;

/// Whether a value may be printed, apart from its [`secret_parts`](super::secret_parts).
///
/// The key may have a prefix and any spelling: `linger.ms`, `lingerMs` or `KAFKA_LINGER_MS`.
pub(crate) fn is_public_setting(key: &str, value: &str) -> bool {
    static IS_SENSITIVE: [OnceLock<bool>; KEY_COUNT] = [const { OnceLock::new() }; KEY_COUNT];
    if let Some(id) = KeyId::named(key) {
        return !IS_SENSITIVE[id.index()].get_or_init(|| is_sensitive(key));
    }
    if KeyId::named_in_any_family(key).next().is_some() {
        return !is_sensitive(key);
    }
    key.len() <= MAX_KEY_BYTES && (value.trim().is_empty() || has_public_name(key)) && !is_secret_key(key)
}

/// Whether Kafka or a product around it defines a setting of exactly this name.
pub(crate) fn is_known_setting(name: &str) -> bool {
    NAMES.binary_search(&name).is_ok()
}

/// Returns the dotted names of all settings that Kafka or a product around it defines.
#[cfg(feature = "system")]
pub(crate) fn known_settings() -> impl Iterator<Item = &'static str> {
    NAMES.iter().copied()
}

fn is_sensitive(name: &str) -> bool {
    let is_password = |id: KeyId| {
        ClientType::ALL.iter().flat_map(|client| id.definitions(*client)).any(Definition::is_secret)
    };
    let last_word = name.rsplit(['.', '_']).find(|word| *word != "url").unwrap_or(name);
    SENSITIVE_ENDINGS.iter().any(|ending| ending.eq_ignore_ascii_case(last_word))
        || KeyId::named_in_any_family(name).any(is_password)
        || is_secret_key(name)
}

/// Whether the key ends with the name of a setting that is not sensitive, or with a misspelling of one.
fn has_public_name(key: &str) -> bool {
    let is_mirror_flow = key.contains("->");
    let key = to_dotted_lowercase(key);
    let starts = std::iter::once(0).chain(key.match_indices('.').map(|(dot, _)| dot + 1));
    let mut splits = starts.map(|start| key.split_at(start));
    let is_kafka = |prefix: &str| {
        prefix.is_empty() || is_mirror_flow || prefix.split('.').any(|word| KAFKA_WORDS.contains(&word))
    };

    let exact_match = splits.clone().find(|(prefix, name)| {
        NAMES.binary_search(name).is_ok()
            // Other software has these names too: `KAFKA_USER_NAME`, `OAUTH_CLIENT_ID`.
            && match name.rsplit_once('.') {
                None if *name == "name" => prefix.is_empty(),
                None | Some((_, "id")) => is_kafka(prefix),
                Some(_) => true,
            }
    });
    match exact_match {
        Some((_, name)) => !is_sensitive(name),
        None => splits.any(|(prefix, name)| is_kafka(prefix) && is_misspelled_public_name(name)),
    }
}

/// Whether a name is a misspelling of one or more known settings, none of which is sensitive.
fn is_misspelled_public_name(name: &str) -> bool {
    let max_edits = (name.len() / 6).min(2);
    let initial = name.bytes().next();
    let mut similar = NAMES[NAMES.partition_point(|setting| setting.bytes().next() < initial)..]
        .iter()
        .take_while(|setting| max_edits > 0 && setting.bytes().next() == initial)
        .filter(|setting| setting.len().abs_diff(name.len()) <= max_edits)
        .filter(|setting| strsim::osa_distance(setting, name) <= max_edits)
        .peekable();
    similar.peek().is_some() && !is_sensitive(name) && !similar.any(|setting| is_sensitive(setting))
}

/// Converts a key to lower-case, dot-separated words: `lingerMs` becomes `linger.ms`.
fn to_dotted_lowercase(key: &str) -> String {
    let mut dotted = String::with_capacity(key.len());
    let mut previous = '.';
    for char in key.chars() {
        if char.is_ascii_alphanumeric() {
            let starts_word =
                !previous.is_ascii_alphanumeric() || (previous.is_lowercase() && char.is_uppercase());
            if starts_word && !dotted.is_empty() {
                dotted.push('.');
            }
            dotted.push(char.to_ascii_lowercase());
        }
        previous = char;
    }
    dotted
}

/// Whether a string looks like a name made of words, as opposed to a generated token.
pub(crate) fn looks_like_name(text: &[u8]) -> bool {
    text.split(|byte| !byte.is_ascii_alphanumeric()).all(|word| {
        let digits = word.iter().filter(|byte| byte.is_ascii_digit()).count();
        let humps =
            word.windows(2).filter(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase());
        word.len() <= 6 || (digits <= 1 && humps.count() * 5 <= word.len())
    })
}
