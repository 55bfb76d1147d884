//! Splits Flink SQL into tokens. Any text is accepted: an unterminated token ends with the input.

use crate::base::source::Span;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TokenKind {
    /// A keyword or an identifier, which may be in backticks.
    Word,
    String,
    Comment,
    /// `/*+ OPTIONS(…) */`, which overrides the options of a table.
    Hint,
    Symbol,
}

#[derive(Clone, Copy)]
pub(super) struct SqlToken<'a> {
    pub kind: TokenKind,
    pub text: &'a str,
    pub span: Span,
}

impl SqlToken<'_> {
    /// Whether the token is this keyword or symbol.
    pub(super) fn is(&self, text: &str) -> bool {
        self.text.eq_ignore_ascii_case(text)
    }

    /// The value of a string literal.
    pub(super) fn string_value(&self) -> Option<String> {
        Some(self.text.strip_prefix('\'')?.strip_suffix('\'')?.replace("''", "'"))
    }
}

pub(super) fn tokenize(sql: &str) -> impl Iterator<Item = SqlToken<'_>> {
    let mut rest = sql;
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
        let start = sql.len() - rest.len();

        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let through = |end: &str, skip: usize| rest[skip..].find(end).map(|at| skip + at + end.len());
        let (kind, length) = match rest.chars().next()? {
            '-' | '/' if rest.starts_with("--") || rest.starts_with("//") => {
                (TokenKind::Comment, rest.find(['\r', '\n']))
            }
            '/' if rest.starts_with("/*+") => (TokenKind::Hint, through("*/", 2)),
            '/' if rest.starts_with("/*") => (TokenKind::Comment, through("*/", 2)),
            '\'' => (TokenKind::String, string_length(rest)),
            '`' => (TokenKind::Word, through("`", 1)),
            first if is_word(first) => (TokenKind::Word, rest.find(|c| !is_word(c))),
            first => (TokenKind::Symbol, Some(first.len_utf8())),
        };

        let (text, after) = rest.split_at(length.unwrap_or(rest.len()));
        rest = after;
        Some(SqlToken { kind, text, span: Span::new(start, start + text.len()) })
    })
}

/// The length of the string literal that `text` starts with, in which `''` is an escaped quote.
fn string_length(text: &str) -> Option<usize> {
    let mut end = 0;
    while text[end..].starts_with('\'') {
        end += text[end + 1..].find('\'')? + 2;
    }
    Some(end)
}
