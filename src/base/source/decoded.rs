//! Converts a file to UTF-8 with LF-terminated lines, for renderers that require that.

use super::{Decoded, STEP, Source, Span, Text, decode_latin1, line_ends};

impl Source {
    /// Returns the whole file as UTF-8 in which every line break ends with LF, as some renderers require. The
    /// result also maps file offsets to offsets in the converted text.
    #[must_use]
    pub fn decoded(&self) -> DecodedText<'_> {
        match self.0.text.get() {
            Text::Utf8 { text, with_line_feeds } => {
                let changed = with_line_feeds.get_or_init(|| {
                    lone_carriage_returns(text.as_bytes())
                        .next()
                        .map(|_| replace_lone_carriage_returns(text.clone()))
                });
                let bytes = text.as_bytes();
                DecodedText { text: changed.as_ref().unwrap_or(text), bytes, non_ascii_counts: &[] }
            }
            Text::Latin1 { bytes, decoded } => {
                let Decoded { text, non_ascii_counts } = decoded.get_or_init(|| Decoded {
                    text: replace_lone_carriage_returns(decode_latin1(bytes)),
                    non_ascii_counts: prefix_sums(bytes.len(), |from, to| count_non_ascii(&bytes[from..to])),
                });
                DecodedText { text, bytes, non_ascii_counts }
            }
        }
    }
}

/// A file converted to UTF-8 by [`Source::decoded`], with a mapping from the original offsets.
#[derive(Clone, Copy)]
pub struct DecodedText<'a> {
    text: &'a str,
    bytes: &'a [u8],
    non_ascii_counts: &'a [usize],
}

impl<'a> DecodedText<'a> {
    /// Returns the decoded text.
    #[must_use]
    pub fn as_str(self) -> &'a str {
        self.text
    }

    /// Converts an offset in the file to an offset in the decoded text.
    #[must_use]
    pub fn offset(self, offset: usize) -> usize {
        let offset = offset.min(self.bytes.len());
        let checkpoint = offset / STEP;
        match self.non_ascii_counts.get(checkpoint) {
            None => offset,
            Some(before) => offset + before + count_non_ascii(&self.bytes[checkpoint * STEP..offset]),
        }
    }

    /// Converts a span in the file to a span in the decoded text.
    #[must_use]
    pub fn span(self, span: Span) -> Span {
        Span::new(self.offset(span.start), self.offset(span.end))
    }
}

/// Returns the prefix sums of `count` over `0..len`, sampled every `STEP` bytes.
fn prefix_sums(len: usize, count: impl Fn(usize, usize) -> usize) -> Vec<usize> {
    let mut before = 0;
    (0..=len)
        .step_by(STEP)
        .map(|from| {
            let total = before;
            before += count(from, len.min(from + STEP));
            total
        })
        .collect()
}

fn count_non_ascii(bytes: &[u8]) -> usize {
    bytes.iter().filter(|byte| !byte.is_ascii()).count()
}

fn lone_carriage_returns(bytes: &[u8]) -> impl Iterator<Item = usize> {
    line_ends(bytes, 0, bytes.len()).filter(|&at| bytes[at] == b'\r')
}

fn replace_lone_carriage_returns(text: String) -> String {
    let mut bytes = text.into_bytes();
    for at in 0..bytes.len() {
        if bytes[at] == b'\r' && bytes.get(at + 1) != Some(&b'\n') {
            bytes[at] = b'\n';
        }
    }
    String::from_utf8(bytes).expect("one ASCII byte was replaced by another")
}
