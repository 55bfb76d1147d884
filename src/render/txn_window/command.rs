//! Renders an answer as the command that reproduces it.

use crate::txn_window::{answer::Answer, sources::Origin};

/// The command line that gives the same answer.
pub(crate) fn command(answer: &Answer) -> String {
    let mut words = vec!["ackward txn-window".to_owned()];
    words.extend(answer.driver.map(|driver| format!("--for {}", driver.name())));
    for (input, candidate) in &answer.origins {
        if !matches!(candidate.origin, Origin::Default(_)) {
            words.push(format!("--{input} {}", candidate.value.as_flag()));
        }
    }
    words.join(" ")
}
