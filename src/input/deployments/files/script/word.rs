//! Removes shell quoting from one word or here-document, and keeps the position of every byte.

use crate::base::source::Span;

/// The placeholder that replaces a shell expansion in decoded text. The JSON reader accepts it inside and
/// outside strings.
const EXPANSION: &str = "${shell}";

/// A shell word or here-document after quote removal, as the command receives it.
pub(super) struct ShellText {
    pub(super) text: String,
    /// The offset in the script of each byte of `text`.
    offsets: Vec<usize>,
    /// The spans in the script of the variables and command substitutions.
    pub(super) expansions: Vec<Span>,
    /// The offset in the script at which decoding stopped.
    pub(super) end: usize,
}

impl ShellText {
    /// Decodes the word at `start`, which may join several quoted strings: `'a'"$B"'c'`.
    pub(super) fn word(script: &str, start: usize) -> Self {
        let mut word = Self::starting_at(start);
        let mut quote = None;
        while let Some(next) = script[word.end..].chars().next() {
            match (quote, next) {
                (None, ' ' | '\t' | '\r' | '\n' | ';' | '|' | '&' | ')' | '<' | '>') => break,
                (None, '\'' | '"') => (quote, word.end) = (Some(next), word.end + 1),
                (Some(open), _) if open == next => (quote, word.end) = (None, word.end + 1),
                (Some('\''), _) => word.push_literal(next),
                (Some(_), _) => word.expand(script, next, |escaped| "$`\\\"".contains(escaped)),
                (None, _) => word.expand(script, next, |_| true),
            }
        }
        word
    }

    /// Decodes the body of a here-document. A quoted delimiter disables expansion.
    pub(super) fn here_document(script: &str, body: Span, is_quoted: bool) -> Self {
        let script = &script[..body.end];
        let mut document = Self::starting_at(body.start);
        while let Some(next) = script[document.end..].chars().next() {
            if is_quoted {
                document.push_literal(next);
            } else {
                document.expand(script, next, |escaped| "$`\\".contains(escaped));
            }
        }
        document
    }

    /// Maps a span of the decoded text to the script.
    pub(super) fn locate(&self, span: Span) -> Span {
        let offset = |at: usize| self.offsets.get(at).copied().unwrap_or(self.end);
        let start = offset(span.start);
        Span::new(start, if span.is_empty() { start } else { offset(span.end - 1) + 1 })
    }

    /// Whether an expansion appears in place of a JSON object member, and so may add settings.
    pub(super) fn may_add_json_members(&self) -> bool {
        self.text
            .match_indices(EXPANSION)
            .any(|(at, _)| self.text[..at].trim_end_matches([' ', '\t']).ends_with([',', '{', '\n']))
    }

    const fn starting_at(start: usize) -> Self {
        Self { text: String::new(), offsets: Vec::new(), expansions: Vec::new(), end: start }
    }

    fn push_literal(&mut self, character: char) {
        self.text.push(character);
        self.offsets.extend(self.end..self.end + character.len_utf8());
        self.end += character.len_utf8();
    }

    /// Reads one character, escape sequence or expansion.
    fn expand(&mut self, script: &str, next: char, can_escape: fn(char) -> bool) {
        let rest = &script[self.end..];
        if let Some(length) = expansion_length(rest) {
            let span = Span::new(self.end, self.end + length);
            self.text.push_str(EXPANSION);
            self.offsets.resize(self.text.len() - 1, span.start);
            self.offsets.push(span.end - 1);
            self.expansions.push(span);
            self.end = span.end;
            return;
        }

        match (next, rest.chars().nth(1)) {
            ('\\', Some('\n')) => self.end += 2,
            ('\\', Some(escaped)) if can_escape(escaped) => {
                self.end += 1;
                self.push_literal(escaped);
            }
            _ => self.push_literal(next),
        }
    }
}

/// Returns the length of the expansion at the start of `text`. An unclosed expansion extends to the end.
fn expansion_length(text: &str) -> Option<usize> {
    let balanced = |open: u8, close: u8| {
        let mut depth = 0;
        let end = text.bytes().position(|byte| {
            depth += i32::from(byte == open) - i32::from(byte == close);
            byte == close && depth == 0
        });
        end.map_or(text.len(), |end| end + 1)
    };
    match text.as_bytes() {
        [b'`', ..] => Some(text[1..].find('`').map_or(text.len(), |end| end + 2)),
        [b'$', b'{', ..] => Some(balanced(b'{', b'}')),
        [b'$', b'(', ..] => Some(balanced(b'(', b')')),
        [b'$', b'@' | b'*' | b'#' | b'?' | b'$' | b'!', ..] => Some(2),
        [b'$', name @ ..] => {
            let length =
                name.iter().take_while(|byte| byte.is_ascii_alphanumeric() || **byte == b'_').count();
            (length > 0).then_some(length + 1)
        }
        _ => None,
    }
}
