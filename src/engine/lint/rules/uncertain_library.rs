//! Makes the advice safe for a file that is checked as the Java client's, but that librdkafka may read.

use crate::{
    analysis::finding::{Clause, Finding},
    base::version::Family,
    kafka::KeyId,
};

/// Removes the fix of each finding about a key that librdkafka accepts, and says how to name that library.
pub(super) fn allow_for_librdkafka(findings: &mut [Finding]) {
    const NOTE: &str =
        "if librdkafka reads this file, set `client = \"librdkafka-latest\"` for it in an [[override]]";
    for finding in findings {
        let is_accepted = |key: &String| KeyId::named_in(Family::Librdkafka, key).is_some();
        if finding.keys.first().is_some_and(is_accepted) {
            finding.fix = None;
            finding.advise(Clause::Note(NOTE.into()));
        }
    }
}
