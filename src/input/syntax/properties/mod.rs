//! Parses a properties file exactly as `java.util.Properties.load` does in JDK 17, but keeps comments and
//! duplicate keys.
//!
//! `Properties.load` rejects the whole file if one `\uXXXX` escape is malformed. This parser records the
//! position and continues, dropping the backslash as it would before any other letter.
//!
//! The file's bytes go in, and a [`Document`] comes out. Start at [`read`]: `lines.rs` finds each key and value, and
//! `decode.rs` resolves their escapes. `problems` detects syntax mistakes, and `grammar.rs` makes the edits for fixes.

mod decode;
mod grammar;
mod line_endings;
mod lines;
mod problems;
mod sections;
mod write;

pub use self::decode::Malformed;
pub(crate) use self::problems::is_jaas_word;
pub(crate) use self::sections::{has_sections, section_name};
pub use self::write::{escape_key, escape_value, write_pair};
use crate::{
    base::source::{Source, Span},
    input::document::{Document, Draft, Grammar, MAX_OFFSET, ParsedEntry},
};

/// Parses a properties file. Accepts any bytes and runs in linear time.
#[must_use]
pub fn read(source: Source) -> Document {
    let bytes = source.bytes();
    let bytes = &bytes[..bytes.len().min(MAX_OFFSET)];
    // Most lines are longer than 24 bytes, so a small file needs only one allocation.
    let mut draft = Draft::with_capacity((bytes.len() / 24).min(64));
    let mut lines = lines::LogicalLines::new(bytes);

    while let Some(line) = lines.next(|comment| draft.comment(comment)) {
        let mut text = decode::StringDecoder::new(&source);
        let key = text.decode(line.key, line.has_backslash);
        let value = text.decode(line.value, line.has_backslash);
        draft.entry(
            &source,
            ParsedEntry {
                key,
                value,
                key_span: line.key,
                value_span: line.value,
                separator: line.separator,
                line: line.first,
                last_line: line.last,
                has_lone_surrogate: text.lone_surrogate.is_some(),
                malformed: text.malformed,
                nested: None,
            },
        );
    }

    let has_sections = sections::may_have_sections(bytes);
    draft.finish(source, if has_sections { Box::new(sections::IniGrammar) } else { grammar() })
}

/// Returns the grammar for editing properties files.
#[must_use]
pub fn grammar() -> Box<dyn Grammar> {
    Box::new(grammar::Properties)
}

/// A key and its value as Java stores them, in UTF-16 code units.
pub type Utf16Pair = (Vec<u16>, Vec<u16>);

/// Returns every key and value in file order, treating each byte as one character, as
/// `Properties.load(InputStream)` does.
///
/// # Errors
/// Fails on a malformed `\uXXXX` escape, for which Java throws `IllegalArgumentException`.
pub fn load_utf16(bytes: &[u8]) -> Result<Vec<Utf16Pair>, Malformed> {
    let mut pairs = Vec::new();
    let mut lines = lines::LogicalLines::new(bytes);
    while let Some(line) = lines.next(|_| ()) {
        let part = |span| {
            let raw = |span: Span, units: &mut Vec<u16>| {
                units.extend(bytes[span.start..span.end].iter().map(|&byte| u16::from(byte)));
            };
            let (units, malformed) = decode::to_utf16(bytes, span, raw);
            malformed.map(|()| units)
        };
        pairs.push((part(line.key)?, part(line.value)?));
    }
    Ok(pairs)
}

#[cfg(test)]
mod tests;
