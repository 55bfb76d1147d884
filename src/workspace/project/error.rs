//! Errors in a project's configuration, each reported as one line with its location.

use std::io;

use super::nearest;
use crate::base::source::Source;

/// An error from loading or validating a project's configuration.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{place}: {message}")]
pub struct ProjectError {
    /// The location of the error, such as `ackward.toml:3:1`.
    pub place: String,
    /// A description of the problem.
    pub message: String,
}

impl ProjectError {
    /// Creates an error at a byte offset in a file.
    pub fn at(source: &Source, offset: usize, message: String) -> Self {
        Self { place: format!("{}:{}", source.name(), source.position(offset)), message }
    }

    /// Splits `place` into a file name and a position. A missing line or column defaults to 1.
    #[cfg(feature = "lsp")]
    pub(crate) fn location(&self) -> (&str, crate::base::source::Position) {
        let mut name = &*self.place;
        let mut line = 1;
        let mut column = 1;
        while let Some((rest, last)) = name.rsplit_once(':')
            && let Ok(number) = last.parse()
        {
            (name, line, column) = (rest, number, line);
        }
        (name, crate::base::source::Position { line, column })
    }

    /// Creates an error for a file that cannot be read.
    pub fn unreadable(path: &str, error: &io::Error) -> Self {
        let text = error.to_string();
        let text = text.split(" (os error").next().unwrap_or_default();
        Self { place: path.into(), message: text.to_lowercase() }
    }
}

/// Rewords an error from the TOML parser, adding a suggestion for an unknown key or value.
///
/// This relies on the parser listing the expected names in backticks, which a test in `config` verifies.
pub(super) fn reword_toml_error(message: &str) -> String {
    let first = message.lines().next().unwrap_or_default();
    let mut names = first.split('`').skip(1).step_by(2);
    let Some(name) = names.next() else { return lowercase_first_char(first) };
    let expected: Vec<&str> = names.collect();
    if first.starts_with("missing field") {
        return format!("`{name}` is missing");
    }
    // A line that is appended to the file belongs to its last table.
    if first.starts_with("unknown field") && matches!(name, "baseline" | "client" | "client-from") {
        return format!("unknown key `{name}` in this table; move it above the first table");
    }

    let problem = if first.starts_with("unknown field") {
        format!("unknown key `{name}`")
    } else if first.starts_with("unknown variant") {
        format!("unknown value `{name}`")
    } else {
        return lowercase_first_char(first);
    };
    format!("{problem}; {}", nearest::suggestion(name, expected.iter().copied(), "here"))
}

fn lowercase_first_char(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_default(|first| first.to_lowercase().chain(chars).collect())
}
