//! Detects secrets that must never be printed: whole values by the name of their key, and parts of other
//! values.
//!
//! Kafka itself hides values of type PASSWORD. A file can contain other secrets too: in the keys of
//! serializers and other plug-ins, in misspelled keys, as user info in URLs, or as JAAS text that ended up
//! under another key.

mod public;
mod value;

use std::sync::LazyLock;

#[cfg(feature = "system")]
pub(crate) use self::public::known_settings;
pub(crate) use self::public::{is_known_setting, is_public_setting, looks_like_name};
pub use self::value::{redacted, secret_parts};
use super::{ClientType, KeyId};

/// The text printed instead of a secret. Kafka prints the same for a password.
pub const HIDDEN: &str = "[hidden]";

/// Whether the key's whole value is a secret, regardless of its contents.
///
/// This is true for keys of type PASSWORD, with or without a prefix, and for unknown keys whose name mentions
/// a password, secret, token or credential, even if that word is misspelled.
pub fn is_secret_key(key: &str) -> bool {
    let key = key.trim_matches(|char: char| char.is_whitespace() || matches!(char, '"' | '\''));
    // Use the longest suffix that is a Kafka key, and treat the rest as a prefix.
    let mut starts = std::iter::once(0).chain(key.match_indices('.').map(|(dot, _)| dot + 1));
    let prefix_and_id = starts.find_map(|start| Some((&key[..start], KeyId::named(&key[start..])?)));
    match prefix_and_id {
        Some((prefix, id)) => has_secret_definition(id) || mentions_secret(prefix),
        None => mentions_secret(key),
    }
}

/// Returns the offset of a secret that directly follows its key because the separator is missing, as in
/// `ssl.key.passwordhunter2`.
///
/// If the name is not a Kafka key but mentions a secret, several characters must follow: `db.passwords` is an
/// ordinary name.
pub fn secret_in_key(key: &str) -> Option<usize> {
    const MIN_SECRET_LEN: usize = 3;
    if KeyId::named(key).is_some() {
        return None;
    }
    if let Some((id, at)) = key_with_trailing_text(key) {
        return has_secret_definition(id).then_some(at);
    }

    let lower = key.to_ascii_lowercase();
    // `contains` is much faster than `rfind`, and nearly always false.
    let words = SECRET_WORDS.iter().chain(&SECRET_SUFFIXES).filter(|word| lower.contains(**word));
    let ends = words.filter_map(|word| lower.rfind(word).map(|at| at + word.len()));
    let at = ends.max().filter(|at| key.len() >= at + MIN_SECRET_LEN)?;
    (!key[at..].starts_with(['.', '_', '-'])).then_some(at)
}

fn has_secret_definition(id: KeyId) -> bool {
    ClientType::ALL.into_iter().any(|client| id.definitions(client).iter().any(super::Definition::is_secret))
}

/// Finds the longest Kafka key in `key`, after any prefix, that is directly followed by text other than a
/// further dotted segment. Returns that key and the offset of the trailing text.
pub fn key_with_trailing_text(key: &str) -> Option<(KeyId, usize)> {
    let starts = std::iter::once(0).chain(key.match_indices('.').map(|(dot, _)| dot + 1));
    starts.take(4).find_map(|start| {
        let rest = &key[start..];
        let is_prefix = |id: &KeyId| {
            let name = id.name();
            rest.len() > name.len() && rest.bytes().next() == name.bytes().next() && rest.starts_with(name)
        };
        let longest = KeyId::all().filter(is_prefix).max_by_key(|id| id.name().len())?;
        let at = start + longest.name().len();
        (!key[at..].starts_with('.')).then_some((longest, at))
    })
}

/// Whether `text` is part of a standard Kafka key, class name or value. Such occurrences reveal no secret and
/// need no redaction.
pub fn is_common_word(text: &str) -> bool {
    /// Protocol and mechanism names, the Azure Event Hubs user name, and the Schema Registry client's
    /// credentials source.
    const VALUES: [&str; 12] = [
        "AWS_MSK_IAM",
        "ConnectionString",
        "GSSAPI",
        "OAUTHBEARER",
        "PLAIN",
        "PLAINTEXT",
        "SASL_PLAINTEXT",
        "SASL_SSL",
        "SCRAM-SHA-256",
        "SCRAM-SHA-512",
        "SSL",
        "USER_INFO",
    ];
    /// Common prefixes of class names, and of the keys that configure a framework's clients.
    const PREFIXES: [&str; 7] = [
        "admin.override",
        "global.consumer",
        "io.confluent.kafka.serializers",
        "io.confluent.monitoring.clients.interceptor",
        "org.apache.kafka",
        "producer.override",
        "restore.consumer",
    ];

    if VALUES.contains(&text.trim_start_matches(['\\', '$'])) {
        return true;
    }

    // All names consist of these characters, but few secrets do.
    let may_be_in_name =
        text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'.');
    may_be_in_name && (PREFIXES.iter().any(|name| name.contains(text)) || KeyId::NAME_LINES.contains(text))
}

/// Words that mark a key as secret. A key segment matches if it contains one or is a misspelling of one.
const SECRET_WORDS: [&str; 10] = [
    "password",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "credentials",
    "jaas",
    "apikey",
    "privatekey",
];

/// Suffixes that mark a key as secret. They must match in full at the end of the key.
const SECRET_SUFFIXES: [&str; 7] =
    ["user.info", "userinfo", "private.key", "api.key", "access.key", "accesskey", "accountkey"];

fn mentions_secret(key: &str) -> bool {
    if key.is_empty() {
        return false;
    }
    let lower = key.to_lowercase();
    let has_suffix = |ending: &&str| {
        let dotted = lower.bytes().rev().map(|byte| if matches!(byte, b'_' | b'-') { b'.' } else { byte });
        dotted.take(ending.len()).eq(ending.bytes().rev())
    };
    SECRET_SUFFIXES.iter().any(has_suffix)
        || lower.split(|char: char| !char.is_alphanumeric()).any(is_secret_segment)
}

/// Whether a segment of a key contains one of [`SECRET_WORDS`] or is a misspelling of one.
fn is_secret_segment(segment: &str) -> bool {
    static LETTERS: LazyLock<[u64; SECRET_WORDS.len()]> = LazyLock::new(|| SECRET_WORDS.map(letter_set));
    let absent = !letter_set(segment);
    matches!(segment, "pwd" | "pw")
        || SECRET_WORDS.iter().zip(*LETTERS).any(|(word, letters)| match (letters & absent).count_ones() {
            0 => segment.contains(word) || is_misspelling_of(segment, word),
            1 | 2 => is_misspelling_of(segment, word),
            _ => false,
        })
}

/// Returns the letters of a string as a bit set.
fn letter_set(text: &str) -> u64 {
    text.bytes().fold(0, |set, byte| set | 1 << (byte & 63))
}

/// Whether `text` is within one typo of `word`, or two if the word is long. A typo is a missing, doubled or
/// wrong letter, or a transposition.
fn is_misspelling_of(text: &str, word: &str) -> bool {
    // Changing one of four letters usually gives another word, so only reordered letters count.
    if word.len() < 5 {
        let is_reordered =
            text.len() == word.len() && text != word && sorted_bytes(text) == sorted_bytes(word);
        return is_reordered || text == "jass";
    }

    let max_edits =
        if word.len() >= 8 { 2 } else { usize::from(word.len() >= 6 || text.len() == word.len()) };
    text.len().abs_diff(word.len()) <= max_edits && strsim::osa_distance(text, word) <= max_edits
}

fn sorted_bytes(text: &str) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    bytes.sort_unstable();
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_type_password_are_secret_under_any_prefix() {
        for key in [
            "ssl.key.password",
            "sasl.jaas.config",
            "producer.override.sasl.jaas.config",
            "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
            "ssl.truststore.certificates",
            "\"ssl.key.password\"",
        ] {
            assert!(is_secret_key(key), "{key}");
        }
    }

    #[test]
    fn keys_mentioning_a_secret_are_secret_even_if_misspelled() {
        for key in [
            "basic.auth.user.info",
            "schema.registry.basic.auth.user.info",
            "bearer.auth.token",
            "aws.secret.access.key",
            "ssl.keystore.pasword",
            "ssl.key.passwrod",
            "ssl.key.passsword",
            "sasl.jass.config",
            "sasl.jaas.confg",
            "my.clientSecret",
            "secret.group.id",
            "SSL_KEY_PASSWORD",
            "db.pwd",
            "consumer.credentails",
            "auth.tokne",
        ] {
            assert!(is_secret_key(key), "{key}");
        }
    }

    #[test]
    fn finds_secret_joined_to_its_key() {
        for (key, secret) in [
            ("ssl.key.passwordhunter2", Some("hunter2")),
            ("producer.ssl.keystore.passwordx", Some("x")),
            ("ssl.key.password;hunter2", Some(";hunter2")),
            ("sasl.jaas.configorg.x.Module", Some("org.x.Module")),
            ("db.passwordhunter2", Some("hunter2")),
            ("basic.auth.user.infobob", Some("bob")),
            ("ssl.key.password", None),
            ("ssl.keystore.key", None),
            ("db.passwords", None),
            ("token.endpoint", None),
            ("password_file", None),
            ("retries3", None),
        ] {
            assert_eq!(secret_in_key(key).map(|at| &key[at..]), secret, "{key}");
        }
    }

    #[test]
    fn ordinary_keys_are_not_secret() {
        for key in [
            "acks",
            "bootstrap.servers",
            "sasl.oauthbearer.token.endpoint.url",
            "producer.sasl.oauthbearer.token.endpoint.url",
            "ssl.keystore.location",
            "key.serializer",
            "compression.type",
            "passenger.count",
            "secure.mode",
            "",
        ] {
            assert!(!is_secret_key(key), "{key}");
        }
    }
}
