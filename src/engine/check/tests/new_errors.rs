//! The findings that an edit may uncover.

use crate::{
    analysis::finding::Severity,
    engine::{check::entry::lint, edit::new_errors::new_findings},
};

#[test]
fn an_edit_may_uncover_only_what_an_earlier_error_could_hide() {
    for (before, after, is_new) in [
        ("linger.ms=5\n", "linger.ms=-1\n", true),
        // An error can hide one finding of its setting.
        ("linger.ms=soon\n", "linger.ms=-1\n", false),
        ("linger.ms=soon\n", "linger.ms=1\nlinger.ms=-1\n", true),
        ("acks=2x\n", "linger.ms=-1\n", true),
        // An error does not excuse further errors of its rule.
        ("linger.ms=soon\n", "linger.ms=soon\n", false),
        ("linger.ms=soon\n", "linger.ms=soon\nbatch.size=big\nretries=many\n", true),
        // An error of the whole file can hide any number of findings.
        ("linger.ms=5\nx=\\u00\n", "linger.ms=-1\nbatch.size=big\n", false),
        // A warning hides nothing.
        ("acks=1\n", "acks=2x\n", true),
    ] {
        let old = lint("producer.properties", before, "3.9.1").unwrap();
        let new = lint("producer.properties", after, "3.9.1").unwrap();

        let caused = new_findings(&old, &new, Severity::Warning);
        assert_eq!(caused.contains_key("producer.properties"), is_new, "{before:?} to {after:?}");
    }
}
