//! Locates the literals, comments and syntax errors of a source file, for redaction.

use super::{
    languages::front_end,
    syntax::{Node, span},
};
use crate::base::source::{Source, Span};

/// The spans of a source file's literals, comments and syntax errors.
#[derive(Default)]
pub(crate) struct Literals {
    /// The text of strings, characters and numbers, in order.
    pub fragments: Vec<Fragment>,
    /// Comments, and other free text such as Scala's XML literals.
    pub comments: Vec<Span>,
    /// The full lines that contain syntax errors.
    pub errors: Vec<Span>,
}

/// The text of a literal between its quotes and interpolations.
pub(crate) struct Fragment {
    pub text: Span,
    /// The whole literal, with its quotes.
    pub literal: Span,
    pub is_number: bool,
}

const STRINGS: &[&str] = &[
    "character_literal",
    "interpolated_string",
    "interpreted_string_literal",
    "multiline_string_literal",
    "raw_string_literal",
    "rune_literal",
    "string",
    "string_literal",
];

const NUMBER_SUFFIXES: &[&str] = &[
    "float",
    "float_literal",
    "floating_point_literal",
    "imaginary_literal",
    "int_literal",
    "integer",
    "integer_literal",
    "number_literal",
];

const FREE_TEXT: &[&str] = &["format_specifier", "shebang", "xml_expression", "xml_pattern"];

impl Literals {
    /// Parses a file. `None` if this build has no grammar for it.
    pub(crate) fn of(source: &Source) -> Option<Self> {
        let tree = front_end(source.file_name())?.parse(source)?;
        let mut literals = Self::default();
        let mut cursor = tree.walk();
        'walk: loop {
            literals.add(source, cursor.node());
            if !cursor.goto_first_child() {
                while !cursor.goto_next_sibling() {
                    if !cursor.goto_parent() {
                        break 'walk;
                    }
                }
            }
        }

        literals.fragments.sort_by_key(|fragment| fragment.text);
        Span::merge_overlapping(&mut literals.errors);
        Some(literals)
    }

    fn add(&mut self, source: &Source, node: Node<'_>) {
        let kind = node.kind();
        let at = span(node);
        if node.is_error() || node.is_missing() {
            let last = at.end.saturating_sub(1).max(at.start);
            self.errors.push(source.whole_line(at.start).cover(source.whole_line(last)));
        } else if !node.is_named() {
            // Keywords such as `float` have the same kinds as some literals.
        } else if kind.ends_with("comment") || FREE_TEXT.contains(&kind) {
            self.comments.push(at);
        } else if STRINGS.contains(&kind) {
            self.add_string(source, node);
        } else if NUMBER_SUFFIXES.iter().any(|suffix| kind.ends_with(suffix)) {
            self.fragments.push(Fragment { text: at, literal: at, is_number: true });
        }
    }

    fn add_string(&mut self, source: &Source, node: Node<'_>) {
        let literal = span(node);
        let mut cursor = node.walk();
        let mut rest = without_quotes(source, literal);
        // After an error in the same line, such as Kotlin's `$$` prefix, an interpolation may be plain text.
        let is_reliable = self.errors.last().is_none_or(|line| line.end <= literal.start);
        for child in node.children(&mut cursor) {
            let at = span(child);
            let is_inside = rest.start <= at.start && at.end <= rest.end;
            if is_reliable && is_inside && child.kind().ends_with("interpolation") {
                let text = Span::new(rest.start, at.start);
                self.fragments.push(Fragment { text, literal, is_number: false });
                rest.start = at.end;
            }
        }
        self.fragments.push(Fragment { text: rest, literal, is_number: false });
    }
}

/// Returns the span of a string literal without its prefix and quotes, or the whole span if the quotes do not
/// match.
fn without_quotes(source: &Source, literal: Span) -> Span {
    let bytes = &source.bytes()[literal.start..literal.end];
    let prefix = bytes.iter().take_while(|byte| byte.is_ascii_alphabetic()).count();
    let encloses = |quote: &&str| {
        bytes[prefix..].strip_prefix(quote.as_bytes()).is_some_and(|rest| rest.ends_with(quote.as_bytes()))
    };
    let quote = ["\"\"\"", "'''", "\"", "'", "`"].into_iter().find(encloses);
    quote.map_or(literal, |quote| Span::new(literal.start + prefix + quote.len(), literal.end - quote.len()))
}
