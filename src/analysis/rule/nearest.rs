//! The name that a text nearly is.

use std::{collections::HashMap, str::Chars, sync::LazyLock};

use crate::kafka::KeyId;

/// The one of the words that the text nearly is: at most two slips of the hand from it, fewer in a short
/// word; letters in the other case are none. The nearest wins, then the first.
pub(super) fn among<'a>(words: impl Iterator<Item = &'a str>, text: &str) -> Option<&'a str> {
    let lower = text.to_lowercase();
    let most = match lower.len() {
        0..=2 => 0,
        3..=11 => 1,
        _ => 2,
    };
    let own = letters(&lower);
    words
        .filter(|word| word.len().abs_diff(lower.len()) <= most)
        .map(|word| (word.to_lowercase(), word))
        .filter(|(other, _)| {
            !lower.is_ascii() || !other.is_ascii() || (letters(other) ^ own).count_ones() as usize <= 2 * most
        })
        .map(|(other, word)| (distance(&lower, &other), word))
        .filter(|(distance, _)| *distance <= most)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, word)| word)
}

/// The key that a name nearly is, among those that suit: two slips in a long name, one in a short one,
/// where a changed letter makes another word more often than a slip does (`client.ip`).
pub(super) fn key(name: &str, suits: impl Fn(KeyId) -> bool) -> Option<KeyId> {
    /// Which letters each key has.
    static LETTERS: LazyLock<Vec<u64>> =
        LazyLock::new(|| KeyId::all().map(|key| letters(key.name())).collect());
    if !name.is_ascii() || !(6..=80).contains(&name.len()) || is_quoted(name) {
        return None;
    }
    let short = name.len() < 12;
    let most = if short { 1 } else { 2 };
    let mine = letters(name);
    KeyId::all()
        .filter(|key| key.name().len().abs_diff(name.len()) <= most)
        .filter(|key| (LETTERS[key.index()] ^ mine).count_ones() <= 2 * u32::try_from(most).unwrap_or(2))
        .filter(|key| suits(*key))
        .map(|key| (distance(name, key.name()), key))
        .filter(|(distance, key)| *distance <= most && !(short && is_substitution(name, key.name())))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, key)| key)
        .or_else(|| alike(name).into_iter().find(|key| suits(*key)))
}

/// The keys that have the same words as a name, save for one at most: see [`is_alike`].
fn alike(name: &str) -> Vec<KeyId> {
    /// The keys by the number of their words, and by the stem of the first or the last of them: one of the
    /// two is that of the name.
    type Ends = HashMap<(usize, bool, &'static str), Vec<KeyId>>;
    static ENDS: LazyLock<Ends> = LazyLock::new(|| {
        let mut ends = Ends::new();
        for key in KeyId::all() {
            for (is_last, word) in both_ends(key.name()) {
                ends.entry((key.name().matches('.').count(), is_last, stem(word))).or_default().push(key);
            }
        }
        ends
    });
    let dots = name.matches('.').count();
    if dots == 0 {
        return Vec::new();
    }
    let ends =
        both_ends(name).into_iter().filter_map(|(is_last, word)| ENDS.get(&(dots, is_last, stem(word))));
    let mut found: Vec<KeyId> = ends.flatten().copied().filter(|key| is_alike(name, key.name())).collect();
    found.sort_unstable();
    found
}

/// The first and the last word of a name, and whether it is the last.
fn both_ends(name: &str) -> [(bool, &str); 2] {
    let first = name.split('.').next().unwrap_or(name);
    [(false, first), (true, name.rsplit('.').next().unwrap_or(name))]
}

/// Whether two names of as many words have the same between their dots, save that some are inflected or
/// written in full, and one of six letters or more has up to two slips: `retries.backoff.ms`,
/// `fetch.maximum.wait.ms`, `lnigre.ms`.
fn is_alike(name: &str, key: &str) -> bool {
    let others = || {
        name.split('.').zip(key.split('.')).filter(|(word, meant)| word != meant && stem(word) != stem(meant))
    };
    let is_slip = |(word, meant): (&str, &str)| {
        meant.len() >= 6 && word.len().abs_diff(meant.len()) <= 2 && strsim::osa_distance(word, meant) <= 2
    };
    others().count() <= 1 && others().all(is_slip)
}

/// The one form of a word that people write in several.
fn stem(word: &str) -> &str {
    /// Words in full, and inflected otherwise than by an `s`.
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
    if let Some((_, form)) = FORMS.iter().find(|(written, _)| *written == word) {
        return form;
    }
    let singular = word.strip_suffix('s').filter(|singular| singular.len() > 2 && !singular.ends_with('s'));
    singular.unwrap_or(word)
}

/// The name that another nearly is, by the same measure.
pub(super) fn name<'a>(names: impl Iterator<Item = &'a str>, name: &str) -> Option<&'a str> {
    let most = if name.len() < 12 { 1 } else { 2 };
    let own = letters(name);
    names
        .filter(|_| !is_quoted(name))
        .filter(|other| other.len() >= 8 && other.len().abs_diff(name.len()) <= most)
        .filter(|other| !name.is_ascii() || (letters(other) ^ own).count_ones() as usize <= 2 * most)
        .map(|other| (distance(name, other), other))
        .filter(|(distance, other)| *distance <= most && !(most == 1 && is_substitution(name, other)))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, other)| other)
}

/// Quotes around a name are no slip of the hand: they are said as what they are.
fn is_quoted(name: &str) -> bool {
    name.starts_with(['"', '\''])
}

/// A bit for each letter and digit that occurs.
fn letters(name: &str) -> u64 {
    name.bytes().fold(0, |letters, byte| letters | 1 << (byte & 0x3f))
}

/// Whether one letter, and no more, is another.
fn is_substitution(a: &str, b: &str) -> bool {
    a.len() == b.len() && a.bytes().zip(b.bytes()).filter(|(x, y)| x != y).count() == 1
}

/// The edit distance. A common prefix or suffix cannot change it, and similar names are mostly that.
fn distance(a: &str, b: &str) -> usize {
    let (mut a, mut b) = (a.chars(), b.chars());
    for step in [Chars::next, Chars::next_back] {
        while step(&mut a.clone()).is_some_and(|char| Some(char) == step(&mut b.clone())) {
            step(&mut a);
            step(&mut b);
        }
    }
    strsim::osa_distance(a.as_str(), b.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trimming_does_not_change_the_edit_distance() {
        let word = |number: usize| {
            let digits =
                std::iter::successors(Some(number), |rest| Some(rest / 4)).take_while(|rest| *rest > 0);
            digits.map(|rest| ["", "a", "b", "é"][rest % 4]).collect::<String>()
        };
        let words: Vec<String> = (0..256).map(word).collect();
        for (a, b) in words.iter().flat_map(|a| words.iter().map(move |b| (a, b))) {
            assert_eq!(distance(a, b), strsim::osa_distance(a, b), "{a} {b}");
        }
    }

    #[test]
    fn slips_of_the_hand_are_seen() {
        for (slip, meant) in [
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
        ] {
            assert_eq!(key(slip, |_| true).map(KeyId::name), Some(meant), "{slip}");
        }
    }

    #[test]
    fn other_names_are_left_alone() {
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
        ] {
            assert_eq!(key(name, |_| true), None, "{name}");
        }
    }

    #[test]
    fn words_are_compared_in_any_case() {
        assert_eq!(among(["true", "false"].into_iter(), "ture"), Some("true"));
        assert_eq!(among(["latest", "earliest"].into_iter(), "LATEST"), Some("latest"));
        assert_eq!(among(["none"].into_iter(), "no"), None);
    }
}
