//! Parses HOCON into a flat list of assignments with their positions.

use crate::{
    base::source::{Source, Span},
    input::document::{Gap, GapKind, Limit},
};

const DEPTH: Limit = Limit::new(100, "levels of nesting in HOCON");
pub(super) const TOKENS: Limit = Limit::new(262_144, "values and separators in a HOCON file");
const PATH_LENGTH: Limit = Limit::new(1000, "bytes in one HOCON path");

/// A `path = value` assignment. Objects are flattened, so `a { b = 1 }` assigns to `a.b`.
#[derive(Clone)]
pub(crate) struct Assignment {
    pub(crate) path: String,
    /// The key as spelt in the assignment, without the path of the enclosing objects.
    pub(crate) key: String,
    pub(crate) key_span: Span,
    /// The pieces to concatenate. The items of an array are joined by commas.
    pub(super) value: Vec<Piece>,
    pub(crate) value_span: Span,
    /// The included file that contains the assignment, or `None` for the root file.
    pub(crate) file: Option<Source>,
}

impl Assignment {
    const fn new(path: String, key: String, key_span: Span, value: Vec<Piece>, value_span: Span) -> Self {
        Self { path, key, key_span, value, value_span, file: None }
    }

    /// Returns the target if this is an `include` statement.
    pub(super) fn include_target(&self) -> Option<&str> {
        if let [Piece::Include(target)] = &self.value[..] { Some(target) } else { None }
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(super) enum Piece {
    Text(String),
    Null,
    /// The whole value of an `include` statement, without quotes: `classpath(a.conf)`. The path is that of the
    /// enclosing object, with its trailing dot.
    Include(String),
    /// `${path}`, or `${?path}` if it is optional.
    Substitution {
        path: String,
        is_optional: bool,
    },
}

#[derive(Default)]
pub(crate) struct HoconFile {
    pub(crate) assignments: Vec<Assignment>,
    pub(crate) comments: Vec<Span>,
    /// Whether the file uses braces or `${?…}`, which rules out a properties file.
    pub(crate) is_unambiguous: bool,
}

/// Parses a file, or returns the reason why it cannot be checked.
pub(super) fn parse(text: &str) -> Result<HoconFile, Gap> {
    let mut parser = Parser { text, at: 0, tokens: 0, file: HoconFile::default() };
    parser.skip_separators();
    let has_braces = parser.eat("{");
    parser.parse_fields("", usize::from(has_braces))?;
    Ok(parser.file)
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    tokens: usize,
    file: HoconFile,
}

impl<'a> Parser<'a> {
    /// Reads the fields of an object up to its closing brace; at depth 0, up to the end of the file.
    fn parse_fields(&mut self, prefix: &str, depth: usize) -> Result<(), Gap> {
        loop {
            self.skip_separators();
            if self.rest().is_empty() {
                return if depth == 0 { Ok(()) } else { Err(self.syntax_error("`}`")) };
            }
            if depth > 0 && self.eat("}") {
                return Ok(());
            }
            self.parse_field(prefix, depth)?;
        }
    }

    fn parse_field(&mut self, prefix: &str, depth: usize) -> Result<(), Gap> {
        let start = self.at;
        let mut key = String::new();
        let is_include = self.eat("include ");
        let mut end = self.at;
        while let Some(text) = self.parse_string()? {
            key.push_str(&text);
            end = self.at;
            self.take_spaces();
        }
        let key_span = self.without_quotes(Span::new(start, end));

        if is_include && !key.is_empty() {
            self.file.is_unambiguous |= self.text[start..end].contains('"');
            self.file.assignments.push(Assignment::new(
                prefix.into(),
                String::new(),
                key_span,
                vec![Piece::Include(key)],
                key_span,
            ));
            return Ok(());
        }

        let path = format!("{prefix}{key}");
        if path.len() > PATH_LENGTH.max {
            return Err(PATH_LENGTH.exceeded().at(key_span));
        }

        // `a += b` is read as `a = ${?a},b`.
        self.skip_separators();
        let mut value = Vec::new();
        if self.eat("+=") {
            value.extend([Piece::Substitution { path: path.clone(), is_optional: true }, comma()]);
        } else if start == end || !(self.eat("=") || self.eat(":") || self.rest().starts_with('{')) {
            return Err(self.syntax_error("a key followed by `=`, `:` or `{`"));
        }

        self.skip_separators();
        let first = self.file.assignments.len();
        let start = self.at;
        let end = self.parse_value(&path, depth, &mut value)?;
        if !value.is_empty() {
            // In `${base} { … }` the fields override the substitution, and in `{ … } ${base}` they do not.
            let index = if self.text[start..].starts_with('{') { self.file.assignments.len() } else { first };
            let value_span = self.without_quotes(Span::new(start, end));
            self.file.assignments.insert(index, Assignment::new(path, key, key_span, value, value_span));
        }
        Ok(())
    }

    /// Reads a concatenation of values, and returns the offset of its end.
    fn parse_value(&mut self, path: &str, depth: usize, pieces: &mut Vec<Piece>) -> Result<usize, Gap> {
        if depth >= DEPTH.max {
            return Err(DEPTH.exceeded().at(Span::at(self.at)));
        }

        let start = self.at;
        loop {
            self.tokens += 1;
            if self.tokens > TOKENS.max {
                return Err(TOKENS.exceeded().at(Span::at(self.at)));
            }

            let end = self.at;
            let spaces = self.take_spaces();
            if self.eat("{") {
                self.file.is_unambiguous = true;
                self.parse_fields(&format!("{path}."), depth + 1)?;
            } else if self.eat("[") {
                pieces.push(if end == start { Piece::Text(String::new()) } else { comma() });
                self.parse_items(path, depth + 1, pieces)?;
            } else if let Some(piece) = self.parse_piece()? {
                if !spaces.is_empty() {
                    pieces.push(Piece::Text(spaces.to_owned()));
                }
                pieces.push(piece);
            } else {
                return if end == start { Err(self.syntax_error("a value")) } else { Ok(end) };
            }
        }
    }

    fn parse_items(&mut self, path: &str, depth: usize, pieces: &mut Vec<Piece>) -> Result<(), Gap> {
        let mut is_first = true;
        loop {
            self.skip_separators();
            if self.eat("]") {
                return Ok(());
            }
            if !is_first {
                pieces.push(comma());
            }
            self.parse_value(&format!("{path}[{}]", self.at), depth, pieces)?;
            is_first = false;
        }
    }

    fn parse_piece(&mut self) -> Result<Option<Piece>, Gap> {
        if !self.eat("${") {
            let is_quoted = self.rest().starts_with('"');
            let piece = |text| if text == "null" && !is_quoted { Piece::Null } else { Piece::Text(text) };
            return Ok(self.parse_string()?.map(piece));
        }
        let is_optional = self.eat("?");
        self.file.is_unambiguous |= is_optional;
        let path = self.take_while(|next| !matches!(next, '}' | '\n')).trim().replace('"', "");
        if self.eat("}") {
            Ok(Some(Piece::Substitution { path, is_optional }))
        } else {
            Err(self.syntax_error("`}`"))
        }
    }

    /// Reads a quoted or unquoted string, if one starts here.
    fn parse_string(&mut self) -> Result<Option<String>, Gap> {
        const TRIPLE: &str = "\"\"\"";
        if self.eat(TRIPLE) {
            let start = self.at;
            self.at += self.rest().find(TRIPLE).ok_or_else(|| self.syntax_error("closing quotes"))?;
            self.take_while(|next| next == '"');
            return Ok(Some(self.text[start..self.at - TRIPLE.len()].to_owned()));
        }

        if self.rest().starts_with('"') {
            let mut strings = serde_json::Deserializer::from_str(self.rest()).into_iter::<String>();
            let text =
                strings.next().and_then(Result::ok).ok_or_else(|| self.syntax_error("a valid string"))?;
            self.at += strings.byte_offset();
            return Ok(Some(text));
        }

        let start = self.at;
        let word = self.take_while(|next| !next.is_whitespace() && !"$\"{}[]:=,+#`^?!@*&\\".contains(next));
        let word = word.split("//").next().unwrap_or(word);
        self.at = start + word.len();
        Ok((!word.is_empty()).then(|| word.to_owned()))
    }

    /// Skips whitespace, commas and comments.
    fn skip_separators(&mut self) {
        loop {
            self.take_while(|next| next.is_whitespace() || matches!(next, ',' | '\u{feff}'));
            let start = self.at;
            if !self.eat("#") && !self.eat("//") {
                return;
            }
            self.take_while(|next| !matches!(next, '\r' | '\n'));
            self.file.comments.push(Span::new(start, self.at));
        }
    }

    fn take_spaces(&mut self) -> &'a str {
        self.take_while(|next| next.is_whitespace() && next != '\n')
    }

    fn take_while(&mut self, accepts: impl Fn(char) -> bool) -> &'a str {
        let rest = self.rest();
        let length = rest.find(|next| !accepts(next)).unwrap_or(rest.len());
        self.at += length;
        &rest[..length]
    }

    fn eat(&mut self, token: &str) -> bool {
        let is_next = self.rest().starts_with(token);
        self.at += if is_next { token.len() } else { 0 };
        is_next
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn without_quotes(&self, span: Span) -> Span {
        match self.text.as_bytes()[span.start..span.end] {
            [b'"', .., b'"'] => Span::new(span.start + 1, span.end - 1),
            _ => span,
        }
    }

    fn syntax_error(&self, what: &str) -> Gap {
        Gap::new(GapKind::HOCON, "HOCON", format!("invalid HOCON: expected {what}")).at(Span::at(self.at))
    }
}

fn comma() -> Piece {
    Piece::Text(",".to_owned())
}
