//! Merges the windows that read the same, such as those of a client's profiles, so that each is printed once.

use super::text::{self, TITLE_SEPARATOR};
use crate::{render::TextStyle, txn_window::advice::Solution};

/// Returns one solution for each distinct report, in order. It has the titles of all that it stands for.
pub(crate) fn merge_equal_windows<'a>(
    solutions: impl IntoIterator<Item = &'a Solution>,
    verbose: bool,
) -> Vec<Solution> {
    let mut distinct: Vec<(Vec<u8>, Solution, Vec<&str>)> = Vec::new();
    for solution in solutions {
        let mut untitled = solution.clone();
        untitled.answers_mut().for_each(|answer| answer.pipeline = None);
        let report = render(&untitled, verbose);
        // A Quarkus profile spells the key with its prefix, as in `%dev.`, but shares the unprefixed key's window.
        let key = solution.answer().timeout_key;
        let unprefixed = key.strip_prefix('%').and_then(|rest| rest.split_once('.')).map(|(_, key)| {
            let mut plain = untitled.clone();
            plain.answers_mut().for_each(|answer| answer.timeout_key = key);
            render(&plain, verbose)
        });
        let is_same = |known: &Vec<u8>| *known == report || unprefixed.as_ref() == Some(known);
        let title = solution.answer().pipeline.as_deref();
        match distinct.iter_mut().find(|(known, ..)| is_same(known) && title.is_some()) {
            Some((_, _, titles)) => titles.extend(title.filter(|own| !titles.contains(own))),
            None => distinct.push((report, untitled, Vec::from_iter(title))),
        }
    }
    let titled = |(_, mut solution, titles): (_, Solution, Vec<&str>)| {
        let title = (!titles.is_empty()).then(|| titles.join(TITLE_SEPARATOR));
        solution.answers_mut().for_each(|answer| answer.pipeline.clone_from(&title));
        solution
    };
    distinct.into_iter().map(titled).collect()
}

fn render(solution: &Solution, verbose: bool) -> Vec<u8> {
    let mut report = Vec::new();
    text::write(solution, verbose, TextStyle { color: false, width: 100 }, &mut report)
        .expect("a vector takes every write");
    report
}
