//! Finds the known key or value that is closest to a misspelled one.

use std::{collections::HashMap, sync::LazyLock};

use crate::{base::spelling, kafka::KeyId};

/// Returns the candidate that is closest to `text`, ignoring case. At most two edits are allowed, and fewer
/// if `text` is short. The first candidate wins a tie.
pub(super) fn closest_word<'a>(candidates: impl Iterator<Item = &'a str>, text: &str) -> Option<&'a str> {
    let lower = text.to_lowercase();
    let max_edits = match lower.len() {
        0..=2 => 0,
        3..=11 => 1,
        _ => 2,
    };
    candidates
        .filter(|word| word.len().abs_diff(lower.len()) <= max_edits)
        .filter_map(|word| Some((spelling::distance_within(&lower, &word.to_lowercase(), max_edits)?, word)))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, word)| word)
}

/// Returns the key that is closest to `name` and satisfies `is_candidate`. Allows two edits in a long name
/// and one in a short name. In a short name, a substituted letter is not treated as a typo, because it more
/// often forms another word (`client.ip`).
pub(super) fn closest_key(name: &str, is_candidate: impl Fn(KeyId) -> bool) -> Option<KeyId> {
    if !name.is_ascii() || !(6..=80).contains(&name.len()) || is_quoted(name) {
        return None;
    }
    let short = name.len() < 12;
    let max_edits = if short { 1 } else { 2 };
    KeyId::all()
        .filter_map(|key| Some((spelling::distance_within(name, key.name(), max_edits)?, key)))
        .filter(|(_, key)| is_candidate(*key) && !(short && is_substitution(name, key.name())))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, key)| key)
        .or_else(|| keys_with_similar_words(name).into_iter().find(|key| is_candidate(*key)))
        .or_else(|| key_with_other_last_word(name).filter(|key| is_candidate(*key)))
}

/// Returns the key that `name` spells up to a last word after `per`, with at most one typo, such as
/// `max.in.flight.requests.per.session`. Any other last word says what the value is, so a new name would change its meaning.
fn key_with_other_last_word(name: &str) -> Option<KeyId> {
    let (start, _) = name.rsplit_once(".per.").filter(|(_, last)| !last.contains('.'))?;
    KeyId::all().find(|key| {
        let intended = key.name().rsplit_once(".per.");
        intended.is_some_and(|(intended, _)| spelling::distance_within(start, intended, 1).is_some())
    })
}

/// Returns the keys that differ from `name` in at most one word; see [`has_similar_words`].
fn keys_with_similar_words(name: &str) -> Vec<KeyId> {
    /// Keys indexed by their word count and the stem of their first or last word. A similar name shares at
    /// least one of those two stems.
    type KeysByOuterWord = HashMap<(usize, bool, &'static str), Vec<KeyId>>;
    static INDEX: LazyLock<KeysByOuterWord> = LazyLock::new(|| {
        let mut buckets = KeysByOuterWord::new();
        for key in KeyId::all() {
            for (is_last, word) in outer_words(key.name()) {
                buckets.entry((key.name().matches('.').count(), is_last, stem(word))).or_default().push(key);
            }
        }
        buckets
    });

    let dots = name.matches('.').count();
    if dots == 0 {
        return Vec::new();
    }
    let buckets =
        outer_words(name).into_iter().filter_map(|(is_last, word)| INDEX.get(&(dots, is_last, stem(word))));
    let mut similar: Vec<KeyId> =
        buckets.flatten().copied().filter(|key| has_similar_words(name, key.name())).collect();
    similar.sort_unstable();
    similar
}

/// Returns the first and the last word of a dotted name, each with a flag that is true for the last.
fn outer_words(name: &str) -> [(bool, &str); 2] {
    let first = name.split('.').next().unwrap_or(name);
    [(false, first), (true, name.rsplit('.').next().unwrap_or(name))]
}

/// Whether two dotted names with the same word count match word for word. Inflected or unabbreviated forms
/// are allowed, and one word of six or more letters may have up to two typos: `retries.backoff.ms`,
/// `fetch.maximum.wait.ms`, `lnigre.ms`.
fn has_similar_words(name: &str, key: &str) -> bool {
    let differing = || {
        name.split('.')
            .zip(key.split('.'))
            .filter(|(word, intended)| word != intended && stem(word) != stem(intended))
    };
    let is_typo = |(word, intended): (&str, &str)| {
        intended.len() >= 6 && spelling::distance_within(word, intended, 2).is_some()
    };
    differing().count() <= 1 && differing().all(is_typo)
}

/// Whether two dotted names differ only in the forms of their words, such as `number` for `num`.
pub(super) fn has_same_stems(name: &str, key: &str) -> bool {
    name.bytes().next() == key.bytes().next() && name.split('.').map(stem).eq(key.split('.').map(stem))
}

/// Normalises a word to its singular, abbreviated form.
fn stem(word: &str) -> &str {
    /// Unabbreviated and irregular word forms, with their stems.
    const FORMS: [(&str, &str); 13] = [
        ("classes", "class"),
        ("identifier", "id"),
        ("idempotent", "idempotence"),
        ("maximal", "max"),
        ("maximum", "max"),
        ("millis", "ms"),
        ("milliseconds", "ms"),
        ("minimal", "min"),
        ("minimum", "min"),
        ("number", "num"),
        ("retries", "retry"),
        ("sec", "second"),
        ("transactions", "transaction"),
    ];

    if let Some((_, form)) = FORMS.iter().find(|(variant, _)| *variant == word) {
        return form;
    }
    let singular = word.strip_suffix('s').filter(|singular| singular.len() > 2 && !singular.ends_with('s'));
    singular.unwrap_or(word)
}

/// Returns the entry of `names` that is closest to `name`, with the same edit limits as for keys.
pub(super) fn closest_name<'a>(names: impl Iterator<Item = &'a str>, name: &str) -> Option<&'a str> {
    if is_quoted(name) {
        return None;
    }

    let max_edits = if name.len() < 12 { 1 } else { 2 };
    let names = names.filter(|other| other.len() >= 8 && !(max_edits == 1 && is_substitution(name, other)));
    spelling::closest(name, names, max_edits)
}

/// Whether a name starts with a quote. Quotes are reported separately, not as a typo.
fn is_quoted(name: &str) -> bool {
    name.starts_with(['"', '\''])
}

/// Whether two strings differ by exactly one substituted character.
fn is_substitution(a: &str, b: &str) -> bool {
    a.len() == b.len() && a.bytes().zip(b.bytes()).filter(|(x, y)| x != y).count() == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_suggest_the_intended_key() {
        for (typo, intended) in [
            ("boostrap.servers", "bootstrap.servers"),
            ("enable.idempotent", "enable.idempotence"),
            ("gruop.id", "group.id"),
            ("group.idd", "group.id"),
            ("max.pool.records", "max.poll.records"),
            ("max.inflight.requests.per.connection", "max.in.flight.requests.per.connection"),
            ("key.serialiser", "key.serializer"),
            ("retries.backoff.ms", "retry.backoff.ms"),
            ("fetch.maximum.wait.ms", "fetch.max.wait.ms"),
            ("fetch.minimum.bytes", "fetch.min.bytes"),
            ("session.timeout.milliseconds", "session.timeout.ms"),
            ("connection.max.idle.ms", "connections.max.idle.ms"),
            ("request.timeouts.ms", "request.timeout.ms"),
            ("lnigre.ms", "linger.ms"),
            ("max.in.flight.requests.per.session", "max.in.flight.requests.per.connection"),
            ("max.in.flights.requests.per.session", "max.in.flight.requests.per.connection"),
            ("max.inflight.requests.per.broker", "max.in.flight.requests.per.connection"),
        ] {
            assert_eq!(closest_key(typo, |_| true).map(KeyId::name), Some(intended), "{typo}");
        }
    }

    #[test]
    fn unrelated_names_get_no_suggestion() {
        for name in [
            "client.ip",
            "topic",
            "ack",
            "schema.registry.url",
            "topic.id",
            "batch.sizes.max",
            "app.name",
            "größe.id",
            "retry",
            "max.retries",
            "tenant.id",
            "cluster.id",
            "timer.ms",
            "maximum.records",
            "max.in.flight.messages.per.session",
            "sasl.login.callback.handler.options",
            "max.in.flight.requests.per.connection.override",
            "sasl.kerberos.ticket.renew.window.seconds",
            "sasl.login.retry.backoff.max.attempts",
            "socket.connection.setup.timeout.max.seconds",
            "sasl.oauthbearer.client.credentials.client.tenant",
        ] {
            assert_eq!(closest_key(name, |_| true), None, "{name}");
        }
    }

    #[test]
    fn word_comparison_ignores_case() {
        assert_eq!(closest_word(["true", "false"].into_iter(), "ture"), Some("true"));
        assert_eq!(closest_word(["latest", "earliest"].into_iter(), "LATEST"), Some("latest"));
        assert_eq!(closest_word(["none"].into_iter(), "no"), None);
    }
}
