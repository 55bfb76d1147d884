//! The structure of the report page, which Markdown and HTML both write. All of its text is unescaped.

use super::cells::Tone;
use crate::base::text::spell_acks;

pub(super) const TITLE: &str = "Kafka delivery guarantees";

pub(super) struct Page {
    /// Labelled facts about the run, such as its commit.
    pub(super) facts: Vec<(&'static str, String)>,
    pub(super) headlines: Vec<Headline>,
    /// Statements that qualify the headlines.
    pub(super) caveats: Vec<String>,
    pub(super) sections: Vec<Section>,
}

/// A total, such as `19 of 21 producers meet the policy`.
pub(super) struct Headline {
    pub(super) statement: String,
    pub(super) details: Vec<Line>,
    /// The same numbers, for a bar.
    pub(super) shares: Vec<(Tone, usize)>,
}

/// A titled table.
pub(super) struct Section {
    pub(super) title: &'static str,
    pub(super) introduction: String,
    pub(super) headings: Vec<&'static str>,
    pub(super) rows: Vec<Vec<Cell>>,
}

pub(super) type Cell = Vec<Line>;

/// One line of a cell.
#[derive(Clone, PartialEq)]
pub(super) enum Line {
    /// Text in which pairs of backticks enclose code.
    Prose(String),
    /// A user's words, in which nothing is markup.
    Text(String),
    Name(String),
    /// Secondary text.
    Note(String),
    Code(String),
    /// A path, with its line number if it has one.
    Place(String),
    /// An answer, shown with the symbol of its tone.
    Mark(Tone, String),
    /// A mark that sums up its row.
    Verdict(Tone, String),
    /// A mark that links to the `Evidence` with this number.
    Answer(Tone, String, usize),
    /// Some answers and their reason on one line, with the number that links lead to.
    Evidence(Vec<Line>, usize),
}

impl Section {
    /// Creates a section, which is left out if it has no rows.
    pub(super) fn new(
        title: &'static str,
        introduction: &str,
        headings: &[&'static str],
        rows: Vec<Vec<Cell>>,
    ) -> Self {
        Self { title, introduction: introduction.into(), headings: headings.into(), rows }
    }
}

/// Formats prose with one function for its text and one for its code.
pub(super) fn format_prose(prose: &str, text: fn(&str) -> String, code: fn(&str) -> String) -> String {
    let prose = &spell_acks(prose);
    if prose.contains("``") || prose.matches('`').count() % 2 == 1 {
        return text(prose);
    }
    prose.split('`').zip([text, code].into_iter().cycle()).map(|(part, format)| format(part)).collect()
}
