//! Tests the scope, validation and insertion of suppression comments.

use std::sync::Arc;

use ackward::{
    classify::classify_as,
    client::ParsedFile,
    finding::{FileId, Finding},
    fix::{FixLevel, apply_edits, fix_until_stable},
    kafka::Role,
    reader::read,
    rule::{File, Options, rule},
    source::{Source, Span},
    suppress::{Suppressed, add, apply},
    version::VersionSet,
};
use proptest::prelude::*;

use crate::{made_up, project::Project};

/// The short aliases used in these tests, each with the rule id that it expands to.
const ALIASES: [(&str, &str); 4] = [
    ("r", "duplicate-key"),
    ("s", "quoted-value"),
    ("not-asked", "inline-comment"),
    ("rr", "duplicate-keys"),
];
const R: &str = ALIASES[0].1;
const S: &str = ALIASES[1].1;
const DISABLED_RULE: &str = ALIASES[2].1;

/// Replaces the aliases between brackets with full rule ids.
fn expand_aliases(text: &str) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, list)) = rest.split_once('[') {
        let (list, after) = list.split_once(']').unwrap_or((list, ""));
        let name = |name: &str| {
            ALIASES
                .iter()
                .find(|(short, _)| *short == name.trim())
                .map_or(name.to_owned(), |(short, long)| name.replace(short, long))
        };
        out.extend([before, "[", &list.split(',').map(name).collect::<Vec<_>>().join(","), "]"]);
        rest = after;
    }
    out + rest
}

fn finding(rule: &'static str, source: &Source, at: usize) -> Finding {
    made_up::finding(rule, Some(source.at(Span::new(at, at + 1))))
}

/// Creates a finding for each marker in a value: `1` for rule `R`, `2` for rule `S`, and `3` for rule `R`
/// without a span.
fn fake_findings(source: &Source) -> Vec<Finding> {
    let document = read(source.clone());
    let offsets =
        document.document().entries().flat_map(|entry| entry.value_span.start..entry.value_span.end);
    let found = offsets.filter_map(|at| match source.bytes()[at] {
        b'1' => Some(finding(R, source, at)),
        b'2' => Some(finding(S, source, at)),
        b'3' => Some(made_up::finding(R, None)),
        _ => None,
    });
    found.collect()
}

fn apply_suppressions(source: &Source, found: Vec<Finding>) -> (Vec<Finding>, Vec<Suppressed>) {
    let document = read(source.clone());
    let classification = classify_as(&document, Role::Producer, "the test says so");
    let mut options = Options::default();
    options.rules.set(rule(DISABLED_RULE).unwrap(), false);
    apply(
        &File { id: FileId(0), parsed: &document, classification: &classification },
        VersionSet::ALL,
        &options,
        found,
    )
}

fn source(bytes: impl AsRef<[u8]>) -> Source {
    Source::new("a.properties", bytes.as_ref().to_vec())
}

/// Returns the unsuppressed findings as `line:rule`, and the number of suppressed ones.
fn summary(text: &str) -> (Vec<String>, usize) {
    let source = source(expand_aliases(text));
    let (reported, suppressed) = apply_suppressions(&source, fake_findings(&source));
    let line = |finding: &Finding| finding.span().map_or(0, |span| source.line_at(span.start));
    let name =
        |rule: &'static str| ALIASES.iter().find(|(_, long)| *long == rule).map_or(rule, |(short, _)| short);
    (
        reported.iter().map(|finding| format!("{}:{}", line(finding), name(finding.rule))).collect(),
        suppressed.len(),
    )
}

#[test]
fn a_comment_silences_its_rules_at_the_setting_below() {
    for (text, reported, suppressed) in [
        ("# ackward: ignore[r] x\na=1\nb=1\n", vec!["3:r"], 1),
        ("# ackward: ignore[r, s] x\n# other\na=1,\\\n  2\n", vec![], 2),
        ("! ackward: ignore-file[r] x\na=1\n\nb=1\nc=2\nd=3\n", vec!["5:s"], 3),
        ("# ackward: ignore[r] x\na=3\n", vec!["0:r", "1:suppression-unused"], 0),
        ("# ackward: ignore[r] x\n# ackward: ignore[s] y\na=12\n", vec![], 2),
        ("a=1\n# ackward: ignore[r] x\n\nb=1\n", vec!["1:r", "4:r", "2:suppression-unused"], 0),
        ("# ackward: ignore[r]\na=1\n", vec!["1:suppression-without-reason"], 1),
        ("# ackward: ignore[rr, r] x\na=1\n", vec!["1:suppression-unknown-rule"], 1),
        ("# ackward: ignore r\na=1\n", vec!["2:r", "1:suppression-malformed"], 0),
        ("# ackward: ignore[not-asked] x\na=b\n", vec![], 0),
    ] {
        assert_eq!(summary(text), (reported.into_iter().map(str::to_owned).collect(), suppressed), "{text}");
    }
}

#[test]
fn suppression_problems_can_only_be_ignored_file_wide() {
    let for_the_file =
        "# ackward: ignore-file[suppression-without-reason] ours need none\n# ackward: ignore[r]\na=1\n";
    assert_eq!(summary(for_the_file), (vec![], 2));
    let above = "# ackward: ignore[suppression-without-reason] x\n# ackward: ignore[r]\na=1\n";
    assert_eq!(
        summary(above),
        (vec!["2:suppression-without-reason".to_owned(), "1:suppression-unused".to_owned()], 1)
    );
    let unused = "# ackward: ignore-file[suppression-unused] x\na=b\n";
    assert_eq!(summary(unused), (vec!["1:suppression-unused".to_owned()], 0));
}

#[test]
fn comment_does_not_suppress_the_same_offset_in_another_file() {
    let text = expand_aliases("# ackward: ignore[r] x\na=1\n");
    let other = Source::new("other.properties", text.clone().into_bytes());
    let (_, suppressed) = apply_suppressions(&source(text), fake_findings(&other));
    assert!(suppressed.is_empty());
}

#[test]
fn comment_at_a_related_location_suppresses_the_finding() {
    let source = source(expand_aliases("# ackward: ignore[r] x\na=b\nc=1\n"));
    for (file, reported) in [(FileId(0), 0), (FileId(1), 2)] {
        let mut found = fake_findings(&source);
        found[0].related.push(made_up::related(file, &read(source.clone()).document().entry(0).into(), ""));
        assert_eq!(apply_suppressions(&source, found).0.len(), reported);
    }
}

#[test]
fn fix_removes_unused_suppressions() {
    for (before, after) in [
        ("# ackward: ignore[r] x\r\na=b\r\n", "a=b\r\n"),
        ("a=1\n  # ackward: ignore[s, r] x", "a=1\n"),
        ("# ackward: ignore[s, r] x\na=1\n", "# ackward: ignore[r] x\na=1\n"),
        ("# ackward: ignore[r ,s,not-asked] x\na=1\n", "# ackward: ignore[r ,not-asked] x\na=1\n"),
        ("# ackward: ignore[r,s] x\na=1\n", "# ackward: ignore[r] x\na=1\n"),
    ] {
        let lint =
            |document: &ParsedFile| apply_suppressions(document.source(), fake_findings(document.source())).0;
        let document = Arc::new(read(source(expand_aliases(before))));
        let settled = fix_until_stable(&document, &lint(&document), FixLevel::Safe, lint);
        assert_eq!(
            String::from_utf8_lossy(settled.parsed.source().bytes()),
            expand_aliases(after),
            "{before}"
        );
    }
}

/// Returns the source with a suppression comment added for every finding.
fn add_suppressions(source: &Source, reason: &str) -> Source {
    let edits = add(FileId(0), read(source.clone()).document(), &fake_findings(source), reason);
    Source::new(source.name(), apply_edits(source, &edits).unwrap_or_else(|| source.bytes().to_vec()))
}

#[test]
fn suppressions_are_inserted_at_the_correct_position() {
    for (before, after) in [
        ("a=1\nb=x\n  c=12\n", "# ackward: ignore[r] y\na=1\nb=x\n  # ackward: ignore[r, s] y\n  c=12\n"),
        ("# x\r\na=3\r\n", "# ackward: ignore-file[r] y\r\n# x\r\na=3\r\n"),
        ("a=31", "# ackward: ignore-file[r] y\n# ackward: ignore[r] y\na=31"),
        ("\u{feff}a=1", "\u{feff}a=1"),
        ("\u{feff}a=3", "\u{feff}a=3\n# ackward: ignore-file[r] y\n"),
        ("\u{feff}a=3\n# end", "\u{feff}a=3\n# end\n# ackward: ignore-file[r] y\n"),
        ("\u{feff}a=3\\\n", "\u{feff}a=3\\\n"),
        ("a=x\n", "a=x\n"),
    ] {
        assert_eq!(
            String::from_utf8_lossy(add_suppressions(&source(before), "y").bytes()),
            expand_aliases(after),
            "{before:?}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    /// For any file, adding suppression comments silences all findings and leaves every setting unchanged.
    #[test]
    fn added_suppressions_silence_all_findings_and_preserve_settings(
        text in "([ab#!= 123]|\\\\|\n|\r\n|\t|é){0,40}",
    ) {
        let before = source(&text);
        let after = add_suppressions(&before, "because");
        let pairs = |source: &Source| {
            let document = read(source.clone());
            document.document().entries().map(|entry| (entry.key.to_owned(), entry.marked_value().to_owned())).collect::<Vec<_>>()
        };
        prop_assert_eq!(pairs(&before), pairs(&after));
        let (reported, _) = apply_suppressions(&after, fake_findings(&after));
        prop_assert!(reported.is_empty(), "{:?} in {:?}", reported, String::from_utf8_lossy(after.bytes()));
    }
}

#[test]
fn unused_unknown_and_malformed_suppressions_are_reported() {
    let text = "\
# ackward: ignore[misspelt-key] was mended
enable.idempotence=true
# ackward: ignore[mispelt-key] misspelt
acks=all
# ackward: ignore[duplicate-key]
linger.ms=5
# ackward: ignore duplicate-key
linger.ms=5
";
    let project = Project::with(&[("a.properties", text)]);
    let run = project.run(&["--client", "3.9.1", "--format", "json"]);
    assert_eq!(
        run.findings(),
        [
            "suppression-unused:1",
            "suppression-unknown-rule:3",
            "suppression-without-reason:5",
            "suppression-malformed:7"
        ]
    );
    run.assert_status(1);
}

#[test]
fn an_unused_comment_is_not_counted_as_a_finding_that_needs_a_baseline() {
    let text = "bootstrap.servers=k:9092\n# ackward: ignore[duplicate-key] generated\nlinger.ms=5\nacks=1\n";
    let project = Project::with(&[("producer.properties", text)]);

    let run = project.run_line("check --client 3.9.1 --add-suppressions=reviewed");
    run.assert_status(0);
    assert!(!run.err.contains("no comment can be added"), "{}", run.err);
}
