//! Merges the windows that read the same, such as those of a client's profiles, so that each is printed once.

use super::text::{self, TITLE_SEPARATOR};
use crate::{
    analysis::txn_window::{advice::Solution, inputs::InputName, sources::Origin},
    render::TextStyle,
};

/// A distinct report, with the titles of the clients that get it.
struct Window<'a> {
    report: String,
    solution: Solution,
    titles: Vec<&'a str>,
}

/// Returns one solution for each distinct report, in order. It has the titles of all that it stands for.
pub(crate) fn merge_equal_windows<'a>(
    solutions: impl IntoIterator<Item = &'a Solution>,
    verbose: bool,
) -> Vec<Solution> {
    let mut distinct: Vec<Window<'_>> = Vec::new();
    for solution in solutions {
        let mut untitled = solution.clone();
        for answer in untitled.answers_mut() {
            answer.pipeline = None;
        }

        let report = render(&untitled, verbose);
        let unprefixed = render_without_profile(&untitled, verbose);
        // An unprefixed line does not reach a profile that sets the timeout itself.
        let is_same_without_prefix = |window: &Window<'_>| {
            unprefixed.as_ref() == Some(&window.report)
                && timeout_origin(&window.solution) == timeout_origin(solution)
        };
        let is_same = |window: &Window<'_>| window.report == report || is_same_without_prefix(window);

        let title = solution.answer().pipeline.as_deref();
        match distinct.iter_mut().find(|window| is_same(window) && title.is_some()) {
            Some(Window { titles, .. }) => titles.extend(title.filter(|title| !titles.contains(title))),
            None => distinct.push(Window { report, solution: untitled, titles: Vec::from_iter(title) }),
        }
    }

    let titled = |Window { mut solution, titles, .. }: Window<'_>| {
        let title = (!titles.is_empty()).then(|| titles.join(TITLE_SEPARATOR));
        for answer in solution.answers_mut() {
            answer.pipeline.clone_from(&title);
        }
        solution
    };
    distinct.into_iter().map(titled).collect()
}

/// Renders the report of a Quarkus profile as if its lines had no prefix such as `%dev.`. Returns `None` for other clients.
fn render_without_profile(solution: &Solution, verbose: bool) -> Option<String> {
    let (profile, key) = solution.answer().timeout_key.strip_prefix('%')?.split_once('.')?;
    // The timeout's key decides the width of a column, so it has to change before the report is laid out.
    let mut plain = solution.clone();
    for answer in plain.answers_mut() {
        answer.timeout_key = key;
    }
    Some(render(&plain, verbose).replace(&format!(" %{profile}."), " "))
}

fn timeout_origin(solution: &Solution) -> Option<&Origin> {
    let (_, timeout) = solution.answer().origins.iter().find(|(input, _)| *input == InputName::Timeout)?;
    Some(&timeout.origin)
}

fn render(solution: &Solution, verbose: bool) -> String {
    let mut report = Vec::new();
    text::write(solution, verbose, TextStyle { color: false, width: 100 }, &mut report)
        .expect("a vector takes every write");
    String::from_utf8_lossy(&report).into_owned()
}
