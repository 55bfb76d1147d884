//! Searches requested files, to decide whether the shortcut may leave them out.

use crate::{
    base::source::decode,
    engine::{
        parallel,
        request::{files::Input, lookup::Lookup},
    },
};

/// Returns the names of the `inputs` whose text `matches`.
pub(super) fn matching_files<'a>(
    inputs: Vec<&'a Input>,
    lookup: &Lookup,
    matches: impl Fn(&str) -> bool + Sync,
) -> Vec<&'a str> {
    let matching = parallel::map(inputs, |input| {
        let bytes = lookup.file_system.read(&input.path(&lookup.here)).ok()?;
        matches(&decode(&bytes)).then_some(&*input.shown)
    });
    matching.into_iter().flatten().collect()
}
