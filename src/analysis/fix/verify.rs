//! Verifies an edited file before it is written: only the targeted settings may have changed.

use std::collections::{HashMap, HashSet};

use super::{edits::FixLevel, references::References};
use crate::{
    analysis::finding::{Edit, FileId, Finding},
    base::source::Span,
    input::{
        client::ParsedFile,
        document::{Entry, SyntaxKind},
        frameworks::config_source::is_yaml,
        reader,
        syntax::yaml::{self, UsedAnchors},
    },
};

/// An unintended change that causes a set of edits to be rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum SideEffect {
    #[error("not changed: the edit would cause a syntax error")]
    SyntaxError,
    #[error("not changed: the edit would also change the setting on line {0}")]
    Changed(usize),
    #[error("not changed: the edit would add unintended settings")]
    Added,
    #[error("not changed: other keys use the YAML anchor on line {0}")]
    Anchor(usize),
    #[error("not changed: the setting on line {0} refers to the edited value")]
    Reference(usize),
    #[error("not changed: the fixes would cause the error `{0}`")]
    NewError(&'static str),
    #[error("not changed: the fix would not end the finding `{0}`")]
    FindingRemains(&'static str),
    #[error("not changed: the fix would also change a client for which the finding is not new")]
    OtherClient,
    #[error("not changed: the comment would become part of a value")]
    CommentInValue,
    #[error("not changed: the comment would make settings unreadable")]
    NewGap,
}

/// Verifies one file after the fixes of these findings were applied to it.
pub(crate) fn verify_fixes(
    before: &ParsedFile,
    after: &ParsedFile,
    file: FileId,
    findings: &[Finding],
    level: FixLevel,
) -> Result<(), SideEffect> {
    let mut edits = Vec::new();
    let mut reported = Vec::new();
    for finding in findings {
        if let Some(fix) = finding.fix.as_ref().filter(|fix| level.includes(fix)) {
            edits.extend(fix.edits.iter().filter(|edit| edit.file == file));
            if finding.file == file {
                reported.extend(finding.span());
            }
        }
    }
    verify(before, after, &edits, &reported)
}

/// Checks that `edits` changed only the targeted settings. `reported` are the spans of the findings being
/// fixed.
pub(crate) fn verify(
    before: &ParsedFile,
    after: &ParsedFile,
    edits: &[&Edit],
    reported: &[Span],
) -> Result<(), SideEffect> {
    let anchors = UsedAnchors::of(before.document());
    if let Some(line) = edits.iter().find_map(|edit| anchors.affected_anchor_line(edit.at.span, &edit.text)) {
        return Err(SideEffect::Anchor(line));
    }
    compare_settings(before, after, edits, reported).or_else(|_| {
        // The two files may have been parsed with different neighbouring files, so retry with each in
        // isolation.
        let [before, after] = [before, after].map(|file| reader::read(file.source().clone()));
        compare_settings(&before, &after, edits, reported)
    })
}

/// Checks that `edits`, which only insert comments, changed no value and left everything readable.
pub(crate) fn verify_comments(
    before: &ParsedFile,
    after: &ParsedFile,
    edits: &[&Edit],
) -> Result<(), SideEffect> {
    let old = before.source();
    let name = before.source().file_name();
    let is_yaml = is_yaml(name.as_ref()) || yaml::looks_like_yaml(old) || yaml::is_unnamed_yaml(old);
    if is_yaml && !yaml::has_same_values(old, after.source()) {
        return Err(SideEffect::CommentInValue);
    }
    // `before` may also have the gaps of its neighbours, so the old text is read alone, like the new one.
    // Without a gap, that read is skipped to save time.
    let gaps = after.gaps().len();
    if gaps > 0 && gaps > reader::read(old.clone()).gaps().len() {
        return Err(SideEffect::NewGap);
    }
    // Only in YAML can a value be a whole file, with comments of its own.
    verify(before, after, if is_yaml { edits } else { &[] }, &[])
}

fn compare_settings(
    before: &ParsedFile,
    after: &ParsedFile,
    edits: &[&Edit],
    reported: &[Span],
) -> Result<(), SideEffect> {
    if is_invalid(after) && !is_invalid(before) {
        return Err(SideEffect::SyntaxError);
    }
    let targets =
        EditTargets::new(before, edits.iter().map(|edit| edit.at.span).chain(reported.iter().copied()));
    let mut unmatched: HashMap<_, usize> = HashMap::new();
    for entry in after.document().entries() {
        *unmatched.entry(raw_key_value(entry)).or_default() += 1;
    }
    if let Some(offset) = find_reference_to_changed_key(before, after, &targets) {
        return Err(SideEffect::Reference(before.source().line_at(offset)));
    }
    // Each inserted line may be a new setting, and so may each line of a setting that is split.
    let mut allowed: usize = edits.iter().map(|edit| edit.text.lines().count()).sum();
    for entry in before.document().entries() {
        if targets.contains(entry) {
            allowed += entry.last_line.saturating_sub(entry.line) + 1;
            continue;
        }
        match unmatched.get_mut(&raw_key_value(entry)) {
            Some(count) if *count > 0 => *count -= 1,
            _ => return Err(SideEffect::Changed(entry.line)),
        }
    }
    // One line can be a setting of several clients, and a repaired file shows settings that were unreadable.
    let added: HashSet<Span> = after
        .document()
        .entries()
        .filter(|entry| consume_matching_entry(&mut unmatched, *entry))
        .map(|entry| entry.key_span)
        .collect();
    if added.len() > allowed && !is_invalid(before) { Err(SideEffect::Added) } else { Ok(()) }
}

/// Returns the offset of the first placeholder outside `targets` that refers to an added, changed or removed
/// key.
fn find_reference_to_changed_key(
    before: &ParsedFile,
    after: &ParsedFile,
    targets: &EditTargets,
) -> Option<usize> {
    let references = References::of(before.source());
    let [old, new] =
        [before, after].map(|file| file.document().entries().map(raw_key_value).collect::<HashSet<_>>());
    old.symmetric_difference(&new)
        .filter_map(|(key, _)| references.first_reference_to(key, &targets.spans))
        .min()
}

type RawKeyValue<'a> = (&'a str, Option<&'a [u8]>);

/// Returns the key and the value of an entry exactly as they appear in the source.
fn raw_key_value(entry: Entry<'_>) -> RawKeyValue<'_> {
    let Span { start, end } = entry.value_span;
    (entry.raw_key(), entry.source().bytes().get(start..end).map(<[u8]>::trim_ascii))
}

fn consume_matching_entry<'a>(counts: &mut HashMap<RawKeyValue<'a>, usize>, entry: Entry<'a>) -> bool {
    counts.get_mut(&raw_key_value(entry)).filter(|count| **count > 0).map(|count| *count -= 1).is_some()
}

fn is_invalid(file: &ParsedFile) -> bool {
    file.document().malformed().is_some() || file.document().has_parse_error()
}

/// The spans of a file that edits are allowed to change.
struct EditTargets {
    /// The targeted spans, sorted and disjoint.
    spans: Vec<Span>,
}

impl EditTargets {
    fn new(file: &ParsedFile, spans: impl Iterator<Item = Span>) -> Self {
        let mut spans: Vec<Span> = spans.collect();
        // Restoring a line continuation merges the stray lines after it into the value.
        for part in std::iter::once(file.whole()).chain(file.parts()) {
            let problems = part.problems(&|_| false).into_iter();
            for (source, problem) in problems.filter(|(source, _)| source.name() == file.source().name()) {
                let lines = match problem.kind {
                    SyntaxKind::LostContinuation { .. } | SyntaxKind::MissingContinuation { .. } => 1,
                    SyntaxKind::BrokenJaas { strays } => strays.len(),
                    _ => continue,
                };
                let first = part
                    .entry_at(&source.at(Span::at(problem.span.start.saturating_sub(1))))
                    .map_or(0, |entry| entry.index);
                spans.extend(
                    part.entries_from(first).take(1 + lines).filter_map(|entry| entry.span_in_own_file()),
                );
            }
        }
        Span::merge_overlapping(&mut spans);
        Self { spans }
    }

    fn contains(&self, entry: Entry<'_>) -> bool {
        let span = entry.span();
        let next = self.spans.partition_point(|target| target.end <= span.start);

        // An insertion into an empty value overlaps nothing.
        self.spans.get(next).is_some_and(|target| target.start < span.end)
            || self.spans.binary_search(&entry.value_span).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{analysis::fix::edits::tests::finding, base::source::Source};

    fn read(name: &str, text: &str) -> ParsedFile {
        reader::read(Source::new(name, text.as_bytes().to_vec()))
    }

    /// Verifies the edit that replaces `old` with `new`, between the texts `start` and `end`.
    fn verify_edit(name: &str, [start, old, new, end]: [&str; 4]) -> Result<(), SideEffect> {
        let before = read(name, &format!("{start}{old}{end}"));
        let after = read(name, &format!("{start}{new}{end}"));
        let span = Span::new(start.len(), start.len() + old.len());

        verify(
            &before,
            &after,
            &[&Edit { file: FileId(0), at: before.source().at(span), text: new.to_owned() }],
            &[],
        )
    }

    #[test]
    fn an_empty_value_can_be_filled_in() {
        assert_eq!(verify_edit("producer.properties", ["acks=", "", "all", "\nlinger.ms=5\n"]), Ok(()));
    }

    #[test]
    fn an_edit_that_breaks_yaml_is_a_syntax_error() {
        let edit = ["spring.kafka.producer.acks: ", "1", "\"all", "\nserver.port: 80\n"];
        assert_eq!(verify_edit("application.yml", edit), Err(SideEffect::SyntaxError));
    }

    #[test]
    fn only_a_repair_may_uncover_settings() {
        let uncomment = ["acks=all\n", "#", "", "retries=0\n"];
        assert_eq!(verify_edit("producer.properties", uncomment), Err(SideEffect::Added));

        let hidden = "\nspring.kafka.producer.acks: all\nspring.kafka.producer.retries: 5\n\
                      spring.kafka.producer.batch-size: 5\n";
        let repair = ["", "spring.kafka.client-id: @a", "spring.kafka.client-id: a", hidden];
        assert_eq!(verify_edit("application.yml", repair), Ok(()));
    }

    #[test]
    fn only_an_applied_fix_in_the_same_file_may_change_a_setting() {
        let before = read("producer.properties", "acks=1\nretries=0\n");
        let after = read("producer.properties", "acks=1\nretries=5\n");
        let rejected = Err(SideEffect::Changed(2));

        // The finding and its edit have the offsets of the changed value, each in the given file.
        for (is_safe, reported_file, edited_file, expected) in
            [(true, 1, 0, Ok(())), (true, 0, 1, Ok(())), (true, 1, 1, rejected), (false, 0, 0, rejected)]
        {
            let mut reported = finding("r", is_safe, &[(15..16, "5")]);
            reported.file = FileId(reported_file);
            reported.at = Some(before.source().at(Span::new(15, 16)));
            reported.fix.as_mut().unwrap().edits[0].file = FileId(edited_file);

            let result = verify_fixes(&before, &after, FileId(0), &[reported], FixLevel::Safe);
            assert_eq!(result, expected, "{is_safe} {reported_file} {edited_file}");
        }
    }
}
