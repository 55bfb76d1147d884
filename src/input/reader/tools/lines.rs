//! Splits configuration of any syntax into lines and words.

use std::cmp::Reverse;

use crate::base::source::Span;

/// A line that is neither blank nor a comment.
pub(super) struct Line<'a> {
    /// The text without indentation, list markers and a trailing comment. Empty for YAML's `---`.
    pub(super) code: &'a str,
    pub(super) indent: usize,
    pub(super) span: Span,
}

impl<'a> Line<'a> {
    pub(super) fn words(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        let is_separator = |next: char| !next.is_ascii_alphanumeric() && !matches!(next, '_' | '-' | '@');
        self.code.split(is_separator).filter(|word| !word.is_empty())
    }

    pub(super) const fn separates_documents(&self) -> bool {
        self.code.is_empty()
    }

    /// Returns the unquoted value if the line has the form `key: value`.
    pub(super) fn value_of(&self, key: &str) -> Option<&'a str> {
        Some(self.code.strip_prefix(key)?.strip_prefix(':')?.trim_matches([' ', '"', '\'']))
    }
}

/// Returns the lines of `text`, except comments and template directives.
pub(super) fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    let (mut end, mut is_in_xml_comment) = (0, false);
    text.split_inclusive('\n').filter_map(move |line| {
        end += line.len();
        let rest = line.trim_start_matches([' ', '\t', '-']);
        let code = rest.split(" #").next().unwrap_or(rest).trim_end();
        let is_xml_comment = is_in_xml_comment || code.starts_with("<!--");
        is_in_xml_comment = is_xml_comment && !line.contains("-->");
        let is_skipped = is_xml_comment
            || code.is_empty() && !line.starts_with("---")
            || ["#", "//", ";", "{{", "{%", "<%"].iter().any(|start| code.starts_with(start));
        let start = end - rest.len();
        (!is_skipped).then(|| Line {
            code,
            indent: line.len() - rest.len(),
            span: Span::new(start, start + code.len()),
        })
    })
}

/// Sorts blocks, and removes those that are inside another.
pub(super) fn outermost(mut blocks: Vec<Span>) -> Vec<Span> {
    blocks.sort_by_key(|block| (block.start, Reverse(block.end)));
    blocks.dedup_by(|inner, outer| inner.end <= outer.end);
    blocks
}

/// Whether `span` starts in one of `blocks`, which are sorted and disjoint.
pub(super) fn is_inside(span: Span, blocks: &[Span]) -> bool {
    blocks
        .get(blocks.partition_point(|block| block.end <= span.start))
        .is_some_and(|block| block.start <= span.start)
}
