//! Parses the value of `--format`.

use std::{path::PathBuf, str::FromStr};

use crate::render::check::Format;

/// A value of `--format`: `FORMAT` or `FORMAT=FILE`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FormatSpec {
    /// The output format.
    pub format: Format,
    /// The output file, or `None` for standard output.
    pub file: Option<PathBuf>,
}

impl FromStr for FormatSpec {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (format, file) = match text.split_once('=') {
            Some((_, "")) => return Err(format!("`{text}` has no file name; expected FORMAT=FILE")),
            Some((format, file)) => (format, Some(file.into())),
            None => (text, None),
        };
        if format == "html" {
            return Err("`check` has no HTML format; did you mean `ackward guarantees --format html`?".into());
        }
        Ok(Self { format: format.parse()?, file })
    }
}
