//! Renders findings and effective settings in human-readable and machine-readable formats. Each format has
//! its own file, writes to a `&mut dyn Write`, and contains no rule-specific logic.

pub mod check;
#[cfg(feature = "system")]
pub(crate) mod client_answers;
mod definitions;
pub mod effective;
#[cfg(feature = "system")]
pub(crate) mod family_key;
pub mod foreign_key;
#[cfg(feature = "system")]
pub(crate) mod guarantees;
pub mod key;
mod key_filter;
pub mod rule;
mod rule_entry;
#[cfg(feature = "system")]
pub(crate) mod rule_reference;
pub mod simulate;
#[cfg(feature = "system")]
pub(crate) mod symptom;
pub(crate) mod table;
mod topic;
pub mod txn_window;
pub mod upgrade;
mod xml;

use textwrap::core::display_width;

pub use table::table;
pub use topic::write_topic;
pub use xml::escape_xml;

use crate::base::text::is_name_char;
pub use crate::{
    analysis::report::{LazySequence, write_json},
    base::source::{escaped, is_unsafe, push_escaped},
    base::text::{format_releases, join_and, join_or, pluralize},
};

/// The colour and width options for human-readable output.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TextStyle {
    /// Whether to use ANSI colours.
    pub color: bool,
    /// The output width in columns.
    pub width: usize,
}

impl TextStyle {
    /// Wraps text at spaces, so that anything a user might copy stays intact if it fits on a line. `first`
    /// and `rest` are the indents of the first and subsequent lines.
    pub fn fill(self, text: &str, first: &str, rest: &str) -> String {
        let is_too_long = |word: &str| display_width(word) + rest.len() > self.width;
        let must_overflow = text.split(' ').any(|word| is_too_long(word) && is_unbreakable(word));

        let options = textwrap::Options::new(self.width)
            .initial_indent(first)
            .subsequent_indent(rest)
            .word_separator(textwrap::WordSeparator::AsciiSpace)
            .word_splitter(textwrap::WordSplitter::NoHyphenation)
            .break_words(!must_overflow);
        textwrap::fill(text, options)
    }

    /// Wraps text like `fill`, but gives a suppression comment, or a command to run, a line of its own. That line is
    /// never wrapped, so that it can be pasted.
    pub(crate) fn fill_advice(self, text: &str, first: &str, rest: &str) -> String {
        let Some(Dictation { before, quoted, after }) = Dictation::first_in(text) else {
            return self.fill(text, first, rest);
        };
        let start = format!("{}\n{rest}  {quoted}", self.fill(before.trim_end(), first, rest));
        match after.trim_start_matches([' ', ';', ',', '.']) {
            "" => start,
            after => format!("{start}\n{}", self.fill_advice(after, rest, rest)),
        }
    }

    /// Wraps text like `fill`, but never between a number and its unit.
    pub fn fill_prose(self, text: &str, first: &str, rest: &str) -> String {
        let mut glued = String::with_capacity(text.len());
        let mut words = text.split(' ').peekable();
        while let Some(word) = words.next() {
            glued.push_str(word);
            match words.peek() {
                Some(next) if word.ends_with(|end: char| end.is_ascii_digit()) && is_unit(next) => {
                    glued.push('\u{a0}');
                }
                Some(_) => glued.push(' '),
                None => {}
            }
        }
        self.fill(&glued, first, rest).replace('\u{a0}', " ")
    }
}

/// A text that is split at a comment or command in backticks.
struct Dictation<'a> {
    before: &'a str,
    quoted: &'a str,
    after: &'a str,
}

impl<'a> Dictation<'a> {
    fn first_in(text: &'a str) -> Option<Self> {
        text.match_indices('`').step_by(2).find_map(|(start, _)| {
            let (quoted, after) = text[start + 1..].split_once('`')?;
            // A command that is only mentioned stays in its sentence.
            let is_command = text[..start].ends_with("run ") && quoted.starts_with("ackward ");
            let is_comment = quoted.split(' ').nth(1) == Some("ackward:");
            (is_command || is_comment).then(|| Self { before: &text[..start], quoted, after })
        })
    }
}

/// Whether a word, with any surrounding punctuation, looks like a class name, address or setting and so must
/// not be split.
fn is_unbreakable(word: &str) -> bool {
    word.chars()
        .all(|char| is_name_char(char) || matches!(char, '=' | ',' | ';' | '`' | '(' | ')' | '\u{1b}'))
}

/// Whether a word is a unit, ignoring trailing punctuation.
fn is_unit(word: &str) -> bool {
    matches!(word.trim_end_matches([',', ';', '.', ':', ')']), "s" | "ms" | "min" | "h" | "d" | "%")
}

impl Default for TextStyle {
    fn default() -> Self {
        Self { color: false, width: 80 }
    }
}
