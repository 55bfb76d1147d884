//! An error-tolerant JSON parser that builds a tree of maps, lists and scalars and records the first syntax
//! error.

use std::{borrow::Cow, iter::Peekable};

use serde::de::IgnoredAny;

use super::scan::{Token, Tokens};
use crate::{
    base::source::Span,
    input::syntax::tree::{Content, Member, Node},
};

/// The maximum nesting depth. No real configuration is nested more deeply.
const MAX_DEPTH: usize = 100;
/// The maximum number of tokens. A larger file is treated as data rather than configuration.
const MAX_TOKENS: usize = 1 << 18;

/// The result of parsing a JSON file.
pub(crate) struct ParsedJson<'a> {
    /// The top-level value.
    pub(crate) root: Option<Node<'a>>,
    /// The position and cause of the first syntax error, at which a strict parser would stop.
    pub(crate) first_error: Option<(Span, String)>,
    /// The spans of comments, which are common even though JSON does not allow them.
    pub(crate) comments: Vec<Span>,
}

/// Parses `text` as strict JSON and records the first syntax error. Returns `None` if it is too long or too
/// deeply nested to be configuration.
pub(crate) fn parse(text: &str) -> Option<ParsedJson<'_>> {
    let mut parser = JsonParser {
        text,
        tokens: Tokens::of(text).peekable(),
        end: 0,
        token_count: 0,
        first_error: None,
        comments: Vec::new(),
        is_template: false,
        is_data: false,
    };

    let root = parser.parse_value(0);
    if parser.is_template {
        parser.first_error = None;
    }
    (!parser.is_data).then_some(ParsedJson {
        root,
        first_error: parser.first_error,
        comments: parser.comments,
    })
}

struct JsonParser<'a> {
    text: &'a str,
    tokens: Peekable<Tokens<'a>>,
    /// The end offset of the last consumed token.
    end: usize,
    /// The number of tokens consumed so far.
    token_count: usize,
    first_error: Option<(Span, String)>,
    comments: Vec<Span>,
    /// Whether the input has template placeholders, and so is valid JSON only after rendering.
    is_template: bool,
    /// Whether the input exceeded a size limit, and so is treated as data rather than configuration.
    is_data: bool,
}

impl<'a> JsonParser<'a> {
    fn parse_value(&mut self, depth: usize) -> Option<Node<'a>> {
        let (token, span) = self.peek()?;
        if matches!(token, Token::Punctuation(b'}' | b']' | b',' | b':')) {
            self.record_error(span, "missing value");
            return Some(Node::new(Span::at(span.start), Content::Null));
        }

        self.advance();
        if depth == MAX_DEPTH {
            self.abort_parsing();
            return None;
        }

        Some(match token {
            Token::Punctuation(b'{') => self.parse_map(span, depth),
            Token::Punctuation(_) => self.parse_list(span, depth),
            Token::Template => Node::new(span, Content::Bare(self.text[span.start..span.end].into())),
            Token::Word => match &self.text[span.start..span.end] {
                "null" => Node::new(span, Content::Null),
                word => {
                    if serde_json::from_str::<IgnoredAny>(word).is_err() {
                        self.record_error(span, "unquoted string or invalid number");
                    }
                    Node::new(span, Content::Bare(word.into()))
                }
            },
            Token::Quoted | Token::Unclosed | Token::Comment => {
                let (text, span) = self.parse_string(token, span);
                Node::new(span, Content::Text(text))
            }
        })
    }

    fn parse_map(&mut self, open: Span, depth: usize) -> Node<'a> {
        let mut members: Vec<Member<'a>> = Vec::new();
        while let Some((token, span)) = self.next_item(open, b'}', !members.is_empty()) {
            self.advance();
            let (name, name_span) = match token {
                Token::Punctuation(_) => {
                    self.record_error(span, "missing key");
                    continue;
                }
                // Template tags such as `{% if … %}` may appear between members.
                Token::Template if !matches!(self.peek(), Some((Token::Punctuation(b':'), _))) => continue,
                Token::Word | Token::Template => {
                    self.record_error(span, "unquoted key");
                    (self.text[span.start..span.end].into(), span)
                }
                _ => self.parse_string(token, span),
            };

            if !matches!(self.peek(), Some((Token::Punctuation(b':'), _))) {
                self.record_error(span, "missing colon after the key");
                // Keep a value whose key is missing, because it may be a secret.
                let value = Node::new(name_span, Content::Text(name));
                members.push(Member { name: "".into(), name_span: Span::at(name_span.start), value });
                continue;
            }
            self.advance();

            let Some(value) = self.parse_value(depth + 1) else {
                self.record_error(self.last_character_span(), "the file ends where a value is expected");
                break;
            };
            members.push(Member { name, name_span, value });
        }
        Node::new(Span::new(open.start, self.end), Content::Map(members))
    }

    fn parse_list(&mut self, open: Span, depth: usize) -> Node<'a> {
        let mut items = Vec::new();
        while let Some((token, span)) = self.next_item(open, b']', !items.is_empty()) {
            if token == Token::Punctuation(b':') {
                self.record_error(span, "unexpected colon in an array");
                self.advance();
                continue;
            }
            items.extend(self.parse_value(depth + 1));
        }
        Node::new(Span::new(open.start, self.end), Content::List(items))
    }

    /// Peeks at the first token of the next member or item, or returns `None` at the closing bracket `close`.
    /// `needs_comma` is true if a comma must precede the item.
    fn next_item(&mut self, open: Span, close: u8, needs_comma: bool) -> Option<(Token, Span)> {
        let mut comma: Option<Span> = None;
        loop {
            let Some((token, span)) = self.peek() else {
                let last = self.last_character_span();
                let text = self.text;
                self.record_error_with(last, || {
                    let line = 1 + text[..open.start].matches('\n').count();
                    format!(
                        "the file ends, but the {} of line {line} is still open",
                        &text[open.start..open.end]
                    )
                });
                return None;
            };

            match token {
                Token::Punctuation(b',') => {
                    if comma.is_some() || !needs_comma {
                        self.record_error(span, "unexpected comma");
                    }
                    comma = Some(span);
                }
                Token::Punctuation(sign @ (b'}' | b']')) => {
                    if sign != close {
                        self.record_error(span, "mismatched closing bracket");
                    } else if let Some(comma) = comma {
                        self.record_error(comma, "trailing comma");
                    }
                    self.advance();
                    return None;
                }
                _ => {
                    if needs_comma && comma.is_none() {
                        self.record_error(span, "missing comma");
                    }
                    return Some((token, span));
                }
            }
            self.advance();
        }
    }

    /// Returns the unescaped contents of a quoted string and their span.
    fn parse_string(&mut self, token: Token, span: Span) -> (Cow<'a, str>, Span) {
        let raw = &self.text[span.start..span.end];
        let within = Span::new(span.start + 1, if token == Token::Quoted { span.end - 1 } else { span.end });
        let text = &self.text[within.start..within.end];
        if token == Token::Unclosed {
            self.record_error(span, "the quotes are not closed");
        } else if raw.starts_with('\'') {
            self.record_error(span, "JSON does not allow single quotes");
        } else if text.bytes().any(|byte| byte == b'\\' || byte < b' ') {
            match serde_json::from_str::<String>(raw) {
                Ok(text) => return (text.into(), within),
                // Jackson accepts an unpaired surrogate.
                Err(error)
                    if ["surrogate", "end of hex escape"]
                        .iter()
                        .any(|what| error.to_string().contains(what)) => {}
                Err(_) => {
                    let (at, length, reason) =
                        find_invalid_character(text).unwrap_or((0, text.len(), "invalid JSON string"));
                    self.record_error(Span::new(within.start + at, within.start + at + length), reason);
                }
            }
        }
        (text.into(), within)
    }

    /// Returns the next token without consuming it, skipping comments.
    fn peek(&mut self) -> Option<(Token, Span)> {
        while let Some(&(token, span)) = self.tokens.peek() {
            self.is_template |= token == Token::Template;
            if token != Token::Comment {
                return Some((token, span));
            }
            self.record_error(span, "JSON does not allow comments");
            self.comments.push(span);
            self.tokens.next();
        }
        None
    }

    /// Consumes the next token.
    fn advance(&mut self) {
        if let Some((_, span)) = self.tokens.next() {
            self.end = span.end;
            self.token_count += 1;
            if self.token_count == MAX_TOKENS {
                self.abort_parsing();
            }
        }
    }

    fn abort_parsing(&mut self) {
        self.is_data = true;
        self.tokens = Tokens::of("").peekable();
    }

    fn record_error(&mut self, span: Span, reason: &str) {
        self.record_error_with(span, || reason.to_owned());
    }

    /// Records a syntax error if it is the first. Later errors are usually caused by the first.
    fn record_error_with(&mut self, span: Span, reason: impl FnOnce() -> String) {
        if self.first_error.is_none() {
            self.first_error = Some((span, reason()));
        }
    }

    /// Returns the span of the last consumed character.
    fn last_character_span(&self) -> Span {
        let start = self.text[..self.end].char_indices().next_back().map_or(0, |(at, _)| at);
        Span::new(start, self.end)
    }
}

/// Finds the first invalid character or escape in a JSON string. Returns its offset, its length and the
/// reason.
fn find_invalid_character(text: &str) -> Option<(usize, usize, &'static str)> {
    let mut characters = text.char_indices();
    while let Some((at, character)) = characters.next() {
        if character < ' ' {
            return Some((at, 1, "unescaped control character in a string"));
        }
        if character != '\\' {
            continue;
        }

        let escaped = characters.next().map_or('\\', |(_, escaped)| escaped);
        let has_digits = || {
            text.get(at + 2..at + 6).is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
        };
        let is_known = match escaped {
            '"' | '\\' | '/' | 'b' | 'f' | 'n' | 'r' | 't' => true,
            'u' => has_digits(),
            _ => false,
        };
        if !is_known {
            return Some((at, 1 + escaped.len_utf8(), "invalid escape sequence"));
        }
    }
    None
}
