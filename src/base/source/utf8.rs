//! Strict UTF-8 decoding, to match SnakeYAML and Jackson, which throw on any invalid byte.

use std::borrow::Cow;

use super::{Encoding, Source, Span};

impl Source {
    /// Returns the whole file as text, for searching it. Its offsets are those of the file, as with [`Self::as_utf8`].
    pub(crate) fn whole_text(&self) -> Cow<'_, str> {
        self.as_utf8(usize::MAX).0
    }

    /// Decodes the first `max_len` bytes as UTF-8. Also returns the span and an error message for the first
    /// invalid byte, if any. Each invalid byte becomes `?`, so offsets are preserved.
    #[must_use]
    pub fn as_utf8(&self, max_len: usize) -> (Cow<'_, str>, Option<(Span, String)>) {
        let whole = Span::new(0, self.bytes().len().min(max_len));
        if self.encoding() == Encoding::Utf8 {
            return (self.text(whole), None);
        }
        let mut text = String::with_capacity(whole.len());
        let mut invalid = None;
        for chunk in self.bytes()[..whole.end].utf8_chunks() {
            text.push_str(chunk.valid());
            if let (None, [byte, ..]) = (&invalid, chunk.invalid()) {
                let at = text.len();
                invalid = Some((Span::new(at, at + 1), format!("byte {byte:02X} is not valid UTF-8")));
            }
            text.extend(chunk.invalid().iter().map(|_| '?'));
        }
        (text.into(), invalid)
    }
}
