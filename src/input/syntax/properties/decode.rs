//! Decodes a raw key or value by resolving escapes and removing line continuations.
//!
//! Follows `Properties.loadConvert` in JDK 17.

use std::{borrow::Cow, ops::Range};

use super::lines::skip_continuations;
use crate::base::source::{Encoding, Source, Span};

/// A `\u` escape that is not followed by four hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("\\u without four hexadecimal digits")]
pub struct Malformed {
    /// The span of the `\u` and any digits that follow it.
    pub span: Span,
}

/// Receives decoded characters, each with its span in the source.
trait DecodeSink {
    /// Receives a run of literal bytes that need no unescaping.
    fn push_raw(&mut self, span: Span);
    /// Receives a character decoded from one escape, or from two escapes that form a surrogate pair.
    fn push_escaped(&mut self, character: EscapedChar, span: Span);
    /// Records a `\u` without four digits. The decoder then emits a plain `u`.
    fn record_malformed(&mut self, span: Span);
}

/// The result of decoding an escape: a character or an unpaired surrogate.
#[derive(Clone, Copy)]
enum EscapedChar {
    Char(char),
    LoneSurrogate(u16),
}

fn decode_into(bytes: &[u8], span: Span, sink: &mut impl DecodeSink) {
    let bytes = &bytes[..span.end];
    let mut from = span.start;
    while let Some(found) = bytes[from..].iter().position(|&byte| byte == b'\\') {
        let at = from + found;
        if at > from {
            sink.push_raw(Span::new(from, at));
        }
        from = skip_continuations(bytes, at).min(bytes.len());
        if from > at {
            continue;
        }
        let (unit, end) = match bytes.get(at + 1) {
            Some(b't') => (EscapedChar::Char('\t'), at + 2),
            Some(b'n') => (EscapedChar::Char('\n'), at + 2),
            Some(b'r') => (EscapedChar::Char('\r'), at + 2),
            Some(b'f') => (EscapedChar::Char('\x0c'), at + 2),
            Some(b'u') => match decode_unicode_escape(bytes, at + 2) {
                Ok(character) => character,
                Err(end) => {
                    sink.record_malformed(Span::new(at, end));
                    (EscapedChar::Char('u'), at + 2)
                }
            },
            Some(&byte) if byte.is_ascii() => (EscapedChar::Char(char::from(byte)), at + 2),
            // The length of this character depends on the encoding, so drop the backslash and treat the rest
            // as literal bytes.
            _ => {
                from = at + 1;
                continue;
            }
        };
        sink.push_escaped(unit, Span::new(at, end));
        from = end;
    }
    if from < bytes.len() {
        sink.push_raw(Span::new(from, bytes.len()));
    }
}

/// Decodes the `\u` escape whose digits start at `at`, together with the next escape if they form a surrogate
/// pair. Returns the character and its end offset, or an error with the offset at which a digit is missing.
fn decode_unicode_escape(bytes: &[u8], at: usize) -> Result<(EscapedChar, usize), usize> {
    let (first, end) = parse_hex_digits(bytes, at)?;
    if let Some(character) = char::from_u32(u32::from(first)) {
        return Ok((EscapedChar::Char(character), end));
    }
    let second = skip_continuations(bytes, end);
    if bytes.get(second..second + 2) == Some(br"\u")
        && let Ok((low, both_end)) = parse_hex_digits(bytes, second + 2)
        && let Some(Ok(character)) = char::decode_utf16([first, low]).next()
    {
        return Ok((EscapedChar::Char(character), both_end));
    }
    Ok((EscapedChar::LoneSurrogate(first), end))
}

/// Parses four hexadecimal digits and returns their value and end offset. They may span a line continuation,
/// because Java joins lines before it decodes escapes.
fn parse_hex_digits(bytes: &[u8], mut at: usize) -> Result<(u16, usize), usize> {
    let mut value = 0;
    for _ in 0..4 {
        let digit_at = skip_continuations(bytes, at);
        let digit = bytes.get(digit_at).and_then(|&byte| char::from(byte).to_digit(16)).ok_or(at)?;
        value = value * 16 + digit;
        at = digit_at + 1;
    }
    Ok((u16::try_from(value).expect("four hexadecimal digits are 16 bits"), at))
}

/// Decodes keys and values to strings, recording the first malformed escape and the first unpaired surrogate.
pub(super) struct StringDecoder<'a> {
    source: &'a Source,
    decoded: String,
    pub(super) malformed: Option<Span>,
    pub(super) lone_surrogate: Option<Span>,
}

impl<'a> StringDecoder<'a> {
    pub(super) fn new(source: &'a Source) -> Self {
        Self { source, decoded: String::new(), malformed: None, lone_surrogate: None }
    }

    pub(super) fn decode(&mut self, span: Span, has_backslash: bool) -> Cow<'a, str> {
        let bytes = self.source.bytes();
        // Fast path: text without a backslash is borrowed instead of copied.
        if !has_backslash || !bytes[span.start..span.end].contains(&b'\\') {
            return self.source.text(span);
        }
        decode_into(bytes, span, self);
        Cow::Owned(std::mem::take(&mut self.decoded))
    }
}

impl DecodeSink for StringDecoder<'_> {
    fn push_raw(&mut self, span: Span) {
        self.decoded.push_str(&self.source.text(span));
    }

    fn push_escaped(&mut self, unit: EscapedChar, span: Span) {
        match unit {
            EscapedChar::Char(character) => self.decoded.push(character),
            EscapedChar::LoneSurrogate(_) => {
                self.lone_surrogate = self.lone_surrogate.or(Some(span));
                self.decoded.push(char::REPLACEMENT_CHARACTER);
            }
        }
    }

    fn record_malformed(&mut self, span: Span) {
        self.malformed = self.malformed.or(Some(span));
    }
}

/// Decodes `span` to UTF-16 code units. `raw` converts the literal bytes between escapes.
pub(super) fn to_utf16(
    bytes: &[u8],
    span: Span,
    raw: impl Fn(Span, &mut Vec<u16>),
) -> (Vec<u16>, Result<(), Malformed>) {
    let mut sink = Utf16Decoder { raw, units: Vec::with_capacity(span.len()), malformed: Ok(()) };
    decode_into(bytes, span, &mut sink);
    (sink.units, sink.malformed)
}

struct Utf16Decoder<R> {
    raw: R,
    units: Vec<u16>,
    malformed: Result<(), Malformed>,
}

impl<R: Fn(Span, &mut Vec<u16>)> DecodeSink for Utf16Decoder<R> {
    fn push_raw(&mut self, span: Span) {
        (self.raw)(span, &mut self.units);
    }

    fn push_escaped(&mut self, unit: EscapedChar, _: Span) {
        match unit {
            EscapedChar::Char(character) => self.units.extend(character.encode_utf16(&mut [0; 2]).iter()),
            EscapedChar::LoneSurrogate(half) => self.units.push(half),
        }
    }

    fn record_malformed(&mut self, span: Span) {
        self.malformed = self.malformed.and(Err(Malformed { span }));
    }
}

/// Maps the byte range `part` of the decoded text of `span` back to a span in the source.
pub(super) fn locate(source: &Source, span: Span, part: Range<usize>) -> Span {
    let mut sink = RangeLocator { source, part, at: 0, start: None, end: None };
    decode_into(source.bytes(), span, &mut sink);
    let start = sink.start.unwrap_or(span.end);
    Span::new(start, sink.end.unwrap_or(start).max(start))
}

struct RangeLocator<'a> {
    source: &'a Source,
    part: Range<usize>,
    /// The number of decoded bytes so far.
    at: usize,
    start: Option<usize>,
    end: Option<usize>,
}

impl RangeLocator<'_> {
    /// Advances past one character that occupies `len` bytes of the decoded text.
    fn advance(&mut self, len: usize, span: Span) {
        let after = self.at + len;
        if self.start.is_none() && self.part.start < after {
            self.start = Some(span.start);
        }
        if self.at < self.part.end && self.part.start < self.part.end {
            self.end = Some(span.end);
        }
        self.at = after;
    }
}

impl DecodeSink for RangeLocator<'_> {
    fn push_raw(&mut self, span: Span) {
        let bytes = &self.source.bytes()[span.start..span.end];
        match self.source.encoding() {
            Encoding::Latin1 => {
                for (at, byte) in (span.start..).zip(bytes) {
                    self.advance(if byte.is_ascii() { 1 } else { 2 }, Span::new(at, at + 1));
                }
            }
            Encoding::Utf8 => {
                for (at, character) in self.source.text(span).char_indices() {
                    let start = span.start + at;
                    let len = character.len_utf8();
                    self.advance(len, Span::new(start, start + len));
                }
            }
        }
    }

    fn push_escaped(&mut self, unit: EscapedChar, span: Span) {
        let len = match unit {
            EscapedChar::Char(character) => character.len_utf8(),
            EscapedChar::LoneSurrogate(_) => char::REPLACEMENT_CHARACTER.len_utf8(),
        };
        self.advance(len, span);
    }

    fn record_malformed(&mut self, _: Span) {}
}
