use std::sync::Arc;

use super::*;
use crate::base::source::{
    KeyIndex,
    encoding::STARTS_WITH_NUL_BYTE,
    watched::{Lookups, TextUse},
};

static LINE_COUNT: Probe<usize> = Probe::new("line count", Source::line_count);
static UNLISTED: Probe<bool> = Probe::new("unlisted", |_| true);
static WORDS: KeyProbe = KeyProbe {
    name: "words",
    for_each_key: |source, add| source.bytes().split(|byte| *byte == b' ').for_each(add),
};

/// Runs `search` on the text `one two`, and returns whether it could tell that from each of the `others`.
fn tells_apart<T, const N: usize>(search: impl Fn(&Source) -> T, others: [&str; N]) -> [bool; N] {
    let lookups = Arc::new(Lookups::default());
    let usage = Arc::new(TextUse::new(Arc::clone(&lookups)));
    search(&Source::watched("a", b"one two".into(), Some(Arc::clone(&usage))));

    others.map(|other| {
        let versions = ["one two", other].map(|text| Source::new("a", text.into()));
        let is_alike = |queries: Vec<_>| {
            answer_alike(
                versions.each_ref(),
                &queries,
                &[&LINE_COUNT, &STARTS_WITH_NUL_BYTE, &WORDS],
                &lookups.keys(),
            )
        };
        !usage.queries().is_some_and(is_alike)
    })
}

#[test]
fn a_word_counts_if_it_comes_or_goes_at_its_place() {
    let others = ["one, two and three", "ones two", "two one", "two"];
    let has = |place| move |source: &Source| source.has("one", place);
    assert_eq!(tells_apart(has(Place::Anywhere), others), [false, false, false, true]);
    assert_eq!(tells_apart(has(Place::WholeWord), others), [false, true, false, true]);
    assert_eq!(tells_apart(has(Place::Start), others), [false, false, true, true]);
    assert_eq!(
        tells_apart(|source| source.contains_any(&["six", "three"]), others),
        [true, false, false, false]
    );
}

#[test]
fn any_other_access_makes_every_change_count() {
    let others = ["one two!"];
    assert_eq!(tells_apart(|source| source.bytes().len(), others), [true]);
    assert_eq!(tells_apart(|source| source.whole_text().len(), others), [true]);
    assert_eq!(tells_apart(|source| (source.probe(&LINE_COUNT), source.line_count()), others), [true]);
    assert_eq!(tells_apart(|source| source.occurrences("two").count(), others), [true]);
    assert_eq!(tells_apart(|source| source.occurrences("six").count(), ["one two!", "six"]), [false, true]);
}

#[test]
fn a_probe_counts_by_its_answer() {
    assert_eq!(tells_apart(|source| source.probe(&LINE_COUNT), ["six", "one\ntwo"]), [false, true]);
    assert_eq!(tells_apart(|source| source.is_larger_than(7), ["six", "one three"]), [false, true]);
    assert_eq!(tells_apart(Source::starts_with_nul_byte, ["one\0", "o\0n\0e\0"]), [false, true]);
    assert_eq!(tells_apart(|source| source.probe(&UNLISTED), ["six"]), [true]);
}

#[test]
fn an_index_counts_only_the_keys_that_are_looked_up() {
    let others = ["one three", "two", "one six"];
    let look_up = |source: &Source| {
        let mut index = KeyIndex::default();
        index.insert(&source.keys(&WORDS), ());
        [b"one", b"six"].map(|key| index.get(key).len())
    };
    assert_eq!(tells_apart(look_up, others), [false, true, true]);
    assert_eq!(tells_apart(|source| source.keys(&WORDS).contains(b"six"), others), [false, false, true]);
}
