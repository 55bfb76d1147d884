//! The JSON tokeniser. Any input yields tokens, so a syntax error never hides the text after it and a secret
//! is never mistaken for something else.

use crate::base::source::{BYTE_ORDER_MARK, Span};

/// The kind of a JSON token.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Token {
    /// One of `{}[]:,`.
    Punctuation(u8),
    /// A quoted string. The span includes the quotes.
    Quoted,
    /// A string that is not closed before the end of the line.
    Unclosed,
    /// Any other text up to whitespace, punctuation or a quote: a number, `true`, or invalid input.
    Word,
    /// A template placeholder such as `${…}` or `{{ … }}`.
    Template,
    /// A comment, from `//` or `#` to the end of the line, or between `/*` and `*/`.
    Comment,
}

/// An iterator over JSON tokens and their spans.
pub(super) struct Tokens<'a> {
    text: &'a [u8],
    at: usize,
}

impl<'a> Tokens<'a> {
    pub(super) fn of(text: &'a str) -> Self {
        let text = text.as_bytes();
        Self { text, at: if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 } }
    }

    fn scan_until(&self, from: usize, ends: impl Fn(u8) -> bool) -> usize {
        self.text[from..]
            .iter()
            .position(|byte| ends(*byte))
            .map_or(self.text.len(), |distance| from + distance)
    }

    fn scan_past(&self, from: usize, end: &[u8]) -> usize {
        memchr::memmem::find(&self.text[from..], end)
            .map_or(self.text.len(), |distance| from + distance + end.len())
    }

    fn scan_string(&self, start: usize) -> (Token, usize) {
        let quote = self.text[start];
        let mut at = start + 1;
        loop {
            at = self.scan_until(at, |byte| byte == quote || matches!(byte, b'\\' | b'\n' | b'\r'));
            match self.text.get(at) {
                Some(b'\\') if !matches!(self.text.get(at + 1), None | Some(b'\n' | b'\r')) => at += 2,
                Some(b'\\') => at += 1,
                Some(byte) if *byte == quote => return (Token::Quoted, at + 1),
                _ => return (Token::Unclosed, at),
            }
        }
    }
}

impl Iterator for Tokens<'_> {
    type Item = (Token, Span);

    fn next(&mut self) -> Option<(Token, Span)> {
        let start = self.scan_until(self.at, |byte| !is_whitespace(byte));
        let rest = &self.text[start..];
        let ends_word = |byte| is_whitespace(byte) || is_punctuation(byte) || matches!(byte, b'"' | b'\'');

        let (token, end) = match *rest.first()? {
            b'{' if rest.starts_with(b"{{") => (Token::Template, self.scan_past(start, b"}}")),
            b'{' if rest.starts_with(b"{%") => (Token::Template, self.scan_past(start, b"%}")),
            b'$' if rest.starts_with(b"${") => (Token::Template, self.scan_past(start, b"}")),
            sign if is_punctuation(sign) => (Token::Punctuation(sign), start + 1),
            b'"' | b'\'' => self.scan_string(start),
            b'/' if rest.starts_with(b"/*") => (Token::Comment, self.scan_past(start, b"*/")),
            b'/' if rest.starts_with(b"//") => (Token::Comment, self.scan_until(start, is_line_end)),
            b'#' => (Token::Comment, self.scan_until(start, is_line_end)),
            _ => (Token::Word, self.scan_until(start + 1, ends_word)),
        };
        self.at = end;
        Some((token, Span::new(start, end)))
    }
}

const fn is_whitespace(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\n' | b'\r')
}

const fn is_line_end(byte: u8) -> bool {
    matches!(byte, b'\n' | b'\r')
}

const fn is_punctuation(byte: u8) -> bool {
    matches!(byte, b'{' | b'}' | b'[' | b']' | b':' | b',')
}
