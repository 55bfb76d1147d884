//! Escapes user-supplied text so that hovers do not interpret it as markup.

use gen_lsp_types::{MarkupContent, MarkupKind};

use crate::base::source::escaped;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Markup {
    PlainText,
    Markdown,
}

impl Markup {
    /// Formats a key or value as inline code.
    pub(super) fn code(self, text: &str) -> String {
        let text = escaped(if text.is_empty() { "\"\"" } else { text });
        if self == Self::PlainText {
            return text.into();
        }

        // The fence must be longer than any run of backticks in the text.
        match text.split(|char| char != '`').map(str::len).max().unwrap_or(0) {
            0 => format!("`{text}`"),
            longest => format!("{0} {text} {0}", "`".repeat(longest + 1)),
        }
    }

    /// Formats prose. A word that could be read as markup or a link becomes inline code, because some editors
    /// display backslash escapes literally.
    pub(super) fn text(self, text: &str) -> String {
        let is_plain = |word: &str| {
            word.chars().all(|char| char.is_alphanumeric() || "\"'(),-./:;=_".contains(char))
                // An underscore inside a word is not emphasis.
                && word.split('_').skip(1).all(|part| part.starts_with(char::is_alphanumeric))
                && !word.contains("//")
                && !word.contains("www.")
        };
        let words = text.split(' ').map(|word| if is_plain(word) { word.into() } else { self.code(word) });
        words.collect::<Vec<_>>().join(" ")
    }

    pub(super) fn content(self, value: String) -> MarkupContent {
        let kind = if self == Self::Markdown { MarkupKind::Markdown } else { MarkupKind::PlainText };
        MarkupContent { kind, value }
    }
}
