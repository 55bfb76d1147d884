//! Builds the command line that reproduces a `txn-window` result.

use crate::txn_window::{answer::Answer, driver::Driver, inputs::InputName, sources::Origin};

/// Returns the command line that reproduces `answer`. `selection` has the arguments that name its files and its client.
pub(crate) fn command(answer: &Answer, selection: &[String]) -> String {
    let mut words = vec!["ackward txn-window".to_owned()];
    words.extend_from_slice(selection);
    words.extend(answer.driver.map(|driver| format!("--for {}", driver.name())));
    for (input, candidate) in &answer.origins {
        let is_needed = if *input == InputName::Timeout && !selection.is_empty() {
            // The flag would hide the client's own timeout, even after that is corrected.
            matches!(candidate.origin, Origin::Flag(_) | Origin::Prompt)
        } else {
            !matches!(candidate.origin, Origin::Default(_))
        };
        if is_needed {
            words.push(format!("{} {}", Driver::flag_for(answer.driver, *input), candidate.value.as_flag()));
        }
    }
    words.join(" ")
}
