//! Builds the command line that reproduces a `txn-window` result.

use crate::analysis::txn_window::{answer::Answer, sources::Origin};

/// Returns the command line that reproduces `answer` without any file.
pub(crate) fn command(answer: &Answer) -> String {
    let mut words = vec!["ackward txn-window".to_owned()];
    words.extend(answer.driver.map(|driver| format!("--for {}", driver.name())));
    for (input, candidate) in &answer.origins {
        if !matches!(candidate.origin, Origin::Default(_)) {
            words.push(format!("{} {}", input.flag(Some(answer.interruption)), candidate.value.as_flag()));
        }
    }
    words.join(" ")
}
