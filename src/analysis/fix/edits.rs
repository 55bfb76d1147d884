//! Applies one round of non-conflicting fixes to source files in memory.

use std::{borrow::Cow, collections::BTreeMap};

use crate::{
    analysis::finding::{Edit, FileId, Finding, Fix},
    base::source::{Encoding, Source, Span},
};

/// Selects whether unsafe fixes are applied as well as safe ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FixLevel {
    /// Only fixes that leave the client's behaviour unchanged, except for the reported problem.
    Safe,
    /// Both safe and unsafe fixes.
    All,
}

impl FixLevel {
    /// Whether `fix` is applied at this level.
    pub const fn includes(self, fix: &Fix) -> bool {
        fix.safe || matches!(self, Self::All)
    }
}

/// The result of one round of applying fixes.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Round {
    /// The changed files, with their new contents.
    pub changed: Vec<(FileId, Vec<u8>)>,
    /// The rules whose fixes were applied.
    pub applied: Vec<&'static str>,
    /// The number of fixes deferred to the next round because they conflict with an applied fix.
    pub deferred: usize,
}

/// A span of a file and the bytes that replace it.
type Replacement = (Span, Vec<u8>);

/// Non-conflicting replacements in one file. Maps each start offset to the end offset and the new bytes.
#[derive(Default)]
struct DisjointEdits(BTreeMap<usize, (usize, Vec<u8>)>);

impl DisjointEdits {
    fn add(&mut self, (span, bytes): Replacement) {
        self.0.insert(span.start, (span.end, bytes));
    }

    fn contains(&self, (span, bytes): &Replacement) -> bool {
        self.0.get(&span.start).is_some_and(|(end, stored)| *end == span.end && stored == bytes)
    }

    /// Whether `span` conflicts with a stored replacement. Only its two neighbours need to be checked.
    fn conflicts_with(&self, span: Span) -> bool {
        let neighbours = [self.0.range(..=span.start).next_back(), self.0.range(span.start + 1..).next()];
        neighbours
            .into_iter()
            .flatten()
            .any(|(start, (end, _))| spans_conflict(span, Span::new(*start, *end)))
    }

    fn into_replacements(self) -> impl Iterator<Item = Replacement> {
        self.0.into_iter().map(|(start, (end, bytes))| (Span::new(start, end), bytes))
    }
}

/// Applies one round of fixes to the sources. Each fix is applied completely or not at all; if two conflict,
/// the fix of the more severe finding wins. Bytes outside the edits are preserved.
///
/// Line feeds in an edit are converted to the file's line ending, and characters that the file's encoding
/// cannot represent become `\uXXXX`.
pub fn apply<'a>(findings: &[Finding], level: FixLevel, source: impl Fn(FileId) -> &'a Source) -> Round {
    apply_and_list(findings, level, source).0
}

/// Applies fixes like [`apply`], and also returns the findings that were fixed.
pub(crate) fn apply_and_list<'a, 'f>(
    findings: &'f [Finding],
    level: FixLevel,
    source: impl Fn(FileId) -> &'a Source,
) -> (Round, Vec<&'f Finding>) {
    let mut offered: Vec<(&Finding, &Fix)> = findings
        .iter()
        .filter_map(|finding| Some((finding, finding.fix.as_ref().filter(|fix| level.includes(fix))?)))
        .collect();
    offered.sort_by_key(|(finding, _)| std::cmp::Reverse(finding.severity));

    let mut round = Round::default();
    let mut fixed = Vec::new();
    let mut accepted: BTreeMap<FileId, DisjointEdits> = BTreeMap::new();
    for (finding, fix) in offered {
        let Some(edits) = encode_edits(&fix.edits, &source) else { continue };

        // Two findings can share an edit, which is applied once for both.
        let is_new = |(file, edit): &&(FileId, Replacement)| {
            !accepted.get(file).is_some_and(|others| others.contains(edit))
        };
        let new: Vec<_> = edits.iter().filter(is_new).cloned().collect();
        let conflicts = |(file, (span, _)): &(FileId, Replacement)| {
            accepted.get(file).is_some_and(|others| others.conflicts_with(*span))
        };
        if new.iter().any(conflicts) {
            round.deferred += 1;
            continue;
        }

        for (file, edit) in new {
            accepted.entry(file).or_default().add(edit);
        }
        round.applied.push(finding.rule);
        fixed.push(finding);
    }

    for (file, edits) in accepted {
        let edits: Vec<Replacement> = edits.into_replacements().collect();
        round.changed.push((file, splice(source(file).bytes(), &edits)));
    }
    (round, fixed)
}

/// Returns the contents of `source` with `edits` applied, encoded as in [`apply`]. Returns `None` if the
/// edits change nothing, overlap or are outside their file.
pub fn apply_edits(source: &Source, edits: &[Edit]) -> Option<Vec<u8>> {
    let encoded: Vec<Replacement> =
        encode_edits(edits, &|_| source)?.into_iter().map(|(_, edit)| edit).collect();
    Some(splice(source.bytes(), &encoded))
}

/// Whether edits of two spans conflict. An insertion at the boundary of another edit is a conflict, because
/// their order would be ambiguous.
pub(crate) fn spans_conflict(a: Span, b: Span) -> bool {
    crate::base::source::steps::count(1);
    if a.is_empty() || b.is_empty() {
        a.start <= b.end && b.start <= a.end
    } else {
        a.start < b.end && b.start < a.end
    }
}

/// Encodes edits as byte replacements. Returns `None` if they change nothing, overlap or are outside their file.
fn encode_edits<'a>(
    edits: &[Edit],
    source: &impl Fn(FileId) -> &'a Source,
) -> Option<Vec<(FileId, Replacement)>> {
    let mut encoded: BTreeMap<FileId, DisjointEdits> = BTreeMap::new();
    for edit in edits {
        let source = source(edit.file);
        if !edit.at.is_in(source) {
            return None;
        }
        let replaced = source.bytes().get(edit.at.span.start..edit.at.span.end)?;
        if encoded.get(&edit.file).is_some_and(|others| others.conflicts_with(edit.at.span)) {
            return None;
        }
        let bytes = encode_edit_text(edit, source);
        if bytes != replaced {
            encoded.entry(edit.file).or_default().add((edit.at.span, bytes));
        }
    }

    let replacements: Vec<_> = encoded
        .into_iter()
        .flat_map(|(file, edits)| edits.into_replacements().map(move |edit| (file, edit)))
        .collect();
    (!replacements.is_empty()).then_some(replacements)
}

/// Converts the text of an edit to the encoding and line endings of its file.
pub(crate) fn encode_edit_text(edit: &Edit, source: &Source) -> Vec<u8> {
    let text = if edit.text.contains('\n') {
        let end = line_ending_near(source.bytes(), edit.at.span.start);
        Cow::Owned(edit.text.replace("\r\n", "\n").replace('\n', end))
    } else {
        Cow::Borrowed(edit.text.as_str())
    };
    let mut bytes = Vec::with_capacity(text.len());
    for c in text.chars() {
        match (source.encoding(), u8::try_from(c)) {
            (_, Ok(byte)) if c.is_ascii() => bytes.push(byte),
            (Encoding::Latin1, Ok(byte)) => bytes.push(byte),
            // The encoding of a pure ASCII file is ambiguous, so only escapes are read the same way
            // everywhere.
            (Encoding::Utf8, _) if !source.is_ascii() => {
                bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
            }
            _ => bytes.extend(
                c.encode_utf16(&mut [0; 2]).iter().flat_map(|unit| format!("\\u{unit:04x}").into_bytes()),
            ),
        }
    }
    bytes
}

/// Returns the first line ending at or after offset `at`, or the last one before it if there is none.
fn line_ending_near(bytes: &[u8], at: usize) -> &'static str {
    let is_end = |byte: &u8| matches!(byte, b'\n' | b'\r');
    let at = at.min(bytes.len());
    let end = bytes[at..]
        .iter()
        .position(is_end)
        .map(|distance| at + distance)
        .or_else(|| bytes[..at].iter().rposition(is_end));
    match end {
        Some(end) if bytes[end] == b'\r' && bytes.get(end + 1) == Some(&b'\n') => "\r\n",
        Some(end) if bytes[end] == b'\n' && end > 0 && bytes[end - 1] == b'\r' => "\r\n",
        Some(end) if bytes[end] == b'\r' => "\r",
        _ => "\n",
    }
}

/// Returns `bytes` with `edits` applied. The edits must be sorted and disjoint.
fn splice(bytes: &[u8], edits: &[Replacement]) -> Vec<u8> {
    let mut out = Vec::with_capacity(bytes.len() + edits.iter().map(|(_, new)| new.len()).sum::<usize>());
    let mut from = 0;
    for (span, new) in edits {
        out.extend_from_slice(&bytes[from..span.start]);
        out.extend_from_slice(new);
        from = span.end;
    }
    out.extend_from_slice(&bytes[from..]);
    out
}

#[cfg(test)]
pub(super) mod tests {
    use std::ops::Range;

    use proptest::prelude::*;

    use super::*;
    use crate::analysis::finding::{Outcome, Severity};

    /// Creates a finding in the first file, with a fix that consists of `edits`.
    pub(in crate::analysis::fix) fn finding(
        rule: &'static str,
        safe: bool,
        edits: &[(Range<usize>, &str)],
    ) -> Finding {
        let edit = |(range, text): &(Range<usize>, &str)| Edit {
            file: FileId(0),
            at: Source::new("a.properties", Vec::new()).at(Span::new(range.start, range.end)),
            text: (*text).to_owned(),
        };
        Finding {
            fix: Some(Fix::new(safe, "".into(), edits.iter().map(edit).collect())),
            ..Finding::new(rule, Severity::Warning, Outcome::Hygiene, FileId(0))
        }
    }

    fn apply_round(bytes: &[u8], level: FixLevel, findings: &[Finding]) -> (Vec<u8>, Round) {
        let source = Source::new("a.properties", bytes.to_vec());
        let round = apply(findings, level, |_| &source);
        let fixed = round.changed.first().map_or(bytes.to_vec(), |(_, bytes)| bytes.clone());
        (fixed, round)
    }

    #[test]
    fn edit_of_another_file_is_not_applied() {
        let edits = finding("a", true, &[(5..6, "all")]).fix.unwrap().edits;
        let apply_to = |name: &str| apply_edits(&Source::new(name, b"acks=1".to_vec()), &edits);
        assert_eq!(apply_to("a.properties"), Some(b"acks=all".to_vec()));
        assert_eq!(apply_to("b.properties"), None);
    }

    #[test]
    fn unsafe_fixes_are_opt_in() {
        let findings = [finding("a", false, &[(5..6, "all")]), finding("b", true, &[(0..4, "ack")])];
        assert_eq!(apply_round(b"acks=1", FixLevel::Safe, &findings).0, b"ack=1");
        assert_eq!(apply_round(b"acks=1", FixLevel::All, &findings).0, b"ack=all");
    }

    #[test]
    fn more_severe_finding_wins_a_conflict() {
        let mut findings = [finding("a", true, &[(5..6, "all")]), finding("b", true, &[(0..6, "acks=0")])];
        findings[1].severity = Severity::Error;
        let (bytes, round) = apply_round(b"acks=1", FixLevel::Safe, &findings);
        assert_eq!((bytes.as_slice(), round.applied, round.deferred), (&b"acks=0"[..], vec!["b"], 1));
    }

    #[test]
    fn fixes_are_atomic_and_shared_edits_apply_once() {
        let both = [finding("a", true, &[(0..1, "x")]), finding("b", true, &[(0..1, "y"), (2..3, "z")])];
        assert_eq!(apply_round(b"a=b", FixLevel::Safe, &both).0, b"x=b");
        let same = [finding("a", true, &[(0..1, "x")]), finding("b", true, &[(0..1, "x"), (2..3, "z")])];
        let (bytes, round) = apply_round(b"a=b", FixLevel::Safe, &same);
        assert_eq!((bytes.as_slice(), round.applied, round.deferred), (&b"x=z"[..], vec!["a", "b"], 0));
    }

    #[test]
    fn edits_with_the_same_text_but_another_end_conflict() {
        let findings = [finding("a", true, &[(0..1, "x")]), finding("b", true, &[(0..3, "x")])];
        let (bytes, round) = apply_round(b"a=b", FixLevel::Safe, &findings);
        assert_eq!((bytes.as_slice(), round.applied, round.deferred), (&b"x=b"[..], vec!["a"], 1));
    }

    #[test]
    fn insertions_at_the_same_offset_are_deferred() {
        let findings = [
            finding("a", true, &[(3..3, "x")]),
            finding("b", true, &[(3..3, "y")]),
            finding("c", true, &[(2..3, "z")]),
        ];
        let (bytes, round) = apply_round(b"a=b", FixLevel::Safe, &findings);
        assert_eq!((bytes.as_slice(), round.deferred), (&b"a=bx"[..], 2));
    }

    #[test]
    fn invalid_fixes_are_skipped() {
        let findings = [
            finding("outside", true, &[(2..9, "x")]),
            finding("overlapping", true, &[(0..2, "x"), (1..3, "y")]),
            finding("nothing", true, &[(0..1, "a")]),
        ];
        let (_, round) = apply_round(b"a=b", FixLevel::Safe, &findings);
        assert!(round.changed.is_empty() && round.applied.is_empty());
    }

    #[test]
    fn edits_use_the_line_ending_of_the_file() {
        for (before, at, after) in [
            (&b"a=1\r\nb=2\r\n"[..], 5, &b"a=1\r\nx=y\r\nb=2\r\n"[..]),
            (b"a=1\rb=2\r", 4, b"a=1\rx=y\rb=2\r"),
            (b"a=1\nb=2", 4, b"a=1\nx=y\nb=2"),
            (b"a=1", 0, b"x=y\na=1"),
            (b"a=1\r\n", 5, b"a=1\r\nx=y\r\n"),
            // A blank line is not the second half of a CRLF.
            (b"a=1\n\nb=2", 0, b"x=y\na=1\n\nb=2"),
            (b"a=1\r\rb=2", 5, b"a=1\r\rx=y\rb=2"),
            (b"\na=1", 1, b"\nx=y\na=1"),
            // With mixed line endings, the edited line decides.
            (b"a=1\nb=2\r\n", 4, b"a=1\nx=y\r\nb=2\r\n"),
        ] {
            assert_eq!(
                apply_round(before, FixLevel::Safe, &[finding("a", true, &[(at..at, "x=y\n")])]).0,
                after,
                "{before:?}"
            );
        }
    }

    #[test]
    fn unencodable_characters_are_escaped() {
        let insert =
            |bytes: &[u8]| apply_round(bytes, FixLevel::Safe, &[finding("a", true, &[(0..0, "é€=😀\n")])]).0;
        assert_eq!(insert(b"a=\xe9\n"), b"\xe9\\u20ac=\\ud83d\\ude00\na=\xe9\n");
        assert_eq!(insert("a=é\n".as_bytes()), "é€=😀\na=é\n".as_bytes());
        assert_eq!(insert(b"a=e\n"), b"\\u00e9\\u20ac=\\ud83d\\ude00\na=e\n");
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        /// Bytes outside the edits never change, whatever the file contains.
        #[test]
        fn bytes_outside_edits_are_preserved(
            bytes in prop::collection::vec(any::<u8>(), 0..60),
            cuts in prop::collection::vec((0_usize..60, 0_usize..4), 0..6),
        ) {
            let findings: Vec<Finding> = cuts.iter()
                .map(|&(start, len)| (start.min(bytes.len()), len))
                .map(|(start, len)| finding("r", true, &[(start..(start + len).min(bytes.len()), "<>")]))
                .collect();
            let (after, round) = apply_round(&bytes, FixLevel::Safe, &findings);
            prop_assert_eq!(round.applied.len() + round.deferred, findings.len());
            // Build the expected result by replacing each non-conflicting span with the marker.
            let mut covered: Vec<(usize, usize)> = Vec::new();
            for &(start, len) in &cuts {
                let start = start.min(bytes.len());
                let span = Span::new(start, (start + len).min(bytes.len()));
                if !covered.iter().any(|&(a, b)| spans_conflict(Span::new(a, b), span)) {
                    covered.push((span.start, span.end));
                }
            }
            covered.sort_unstable();
            let mut expected = Vec::new();
            let mut from = 0;
            for (start, end) in covered {
                expected.extend_from_slice(&bytes[from..start]);
                expected.extend_from_slice(b"<>");
                from = end;
            }
            expected.extend_from_slice(&bytes[from..]);
            // Equal edits count once but are both applied.
            prop_assert_eq!(after, expected);
        }
    }
}
