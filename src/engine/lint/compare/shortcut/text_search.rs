//! Searches requested files for words, to decide whether the shortcut may leave them out.

use aho_corasick::AhoCorasick;

use crate::{
    base::source::decode,
    engine::lint::{
        parallel,
        request::{files::Input, lookup::Lookup},
    },
};

/// Returns the names of the `inputs` that contain one of `words`.
pub(super) fn files_containing<'a>(
    words: &[&str],
    inputs: Vec<&'a Input>,
    lookup: &Lookup,
) -> Result<Vec<&'a str>, &'static str> {
    let words = AhoCorasick::new(words).or(Err("there are too many names to search for"))?;
    let matching = parallel::map(inputs, |input| {
        let bytes = lookup.file_system.read(&input.path(&lookup.here)).ok()?;
        words.is_match(decode(&bytes).as_bytes()).then_some(&*input.shown)
    });
    Ok(matching.into_iter().flatten().collect())
}
