//! Finds the key or value being typed. This uses only lines and indentation, because a half-typed file may
//! not parse.

use crate::{
    base::source::{Source, Span},
    input::{frameworks::config_source::is_yaml, reader, syntax::env},
    lsp::positions::BYTE_ORDER_MARK,
};

/// The completion context at the cursor: the key or value being typed, and the surrounding keys. Spans refer
/// to the editor's text.
pub(super) struct Cursor<'a> {
    text: &'a str,
    line: Span,
    /// The indentation and list marker before the key.
    lead: &'a str,
    /// The key, up to the cursor.
    pub(super) key: &'a str,
    pub(super) is_in_value: bool,
    /// The key or value that a completion replaces.
    pub(super) replaced: Span,
    /// Whether the line is `key: value` in a YAML map, rather than `key=value`.
    pub(super) is_in_map: bool,
    /// Whether the line is in a YAML list, or in a file embedded in YAML.
    pub(super) is_embedded: bool,
    /// The enclosing YAML keys, each followed by a dot.
    pub(super) parents: String,
    /// The other keys on the same level, with their line numbers.
    pub(super) siblings: Vec<(usize, &'a str)>,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at `offset`. Returns `None` in comments, continuation lines and unsupported files.
    pub(super) fn at(source: &'a Source, offset: usize) -> Option<Self> {
        let name = source.file_name();
        let number = source.line_at(offset);
        let text = std::str::from_utf8(source.bytes()).ok()?;
        let lines = (1..)
            .map_while(|number| source.line_span(number))
            .map(|span| CursorLine::new(&text[span.start..span.end]));
        let lines: Vec<CursorLine<'_>> = lines.collect();

        let is_continuation = number > 1 && lines[number - 2].rest.ends_with('\\');
        let is_yaml_file = is_yaml(name.as_ref());
        let is_supported = is_yaml_file || reader::is_properties(name) || env::is_env_file_name(name);
        if is_continuation || !is_supported {
            return None;
        }

        let line = source.line_span(number)?;
        let before = CursorLine::new(&text[line.start..offset]);
        let after = &text[offset..line.end];
        let is_in_value = !before.rest.is_empty();
        let typed = if is_in_value { before.last_value()? } else { before.key };
        let remainder = after.trim_start_matches(is_word_character);

        let mut cursor = Self {
            text,
            line,
            lead: before.lead,
            key: before.key,
            is_in_value,
            replaced: Span::new(offset - typed.len(), line.end - remainder.len()),
            is_in_map: is_yaml_file && !before.lead.contains('-'),
            is_embedded: before.lead.contains('-'),
            parents: String::new(),
            siblings: Vec::new(),
        };

        cursor.find_siblings(&lines, number);
        if is_yaml_file {
            cursor.find_parents(&lines[..number - 1]);
        }
        Some(cursor)
    }

    fn find_siblings(&mut self, lines: &[CursorLine<'a>], number: usize) {
        let depth = indent_width(self.lead);
        let is_inside = |index: &usize| {
            let line = &lines[*index];
            !line.starts_document() && (line.key.is_empty() || line.depth() >= depth)
        };
        let block =
            (0..number - 1).rev().take_while(is_inside).chain((number..lines.len()).take_while(is_inside));
        self.siblings = block
            .filter(|index| lines[*index].depth() == depth && !lines[*index].key.is_empty())
            .map(|index| (index + 1, lines[index].key))
            .collect();
    }

    fn find_parents(&mut self, above: &[CursorLine<'a>]) {
        let mut depth = indent_width(self.lead);
        for line in above.iter().rev().take_while(|line| !line.starts_document()) {
            if line.key.is_empty() || line.depth() >= depth {
                continue;
            }
            if line.rest.trim_start_matches([':', ' ']).starts_with('|') {
                self.is_embedded = true;
                self.is_in_map = is_yaml(line.key.as_ref());
                return;
            }
            self.parents = format!("{}.{}", line.key, self.parents);
            depth = line.depth();
        }
    }

    /// Returns the typed key up to and including its last dot.
    pub(super) fn prefix(&self) -> &str {
        self.key.trim_end_matches(|char| char != '.')
    }

    /// Whether the key is followed by a separator or a closing quote.
    pub(super) fn is_key_closed(&self) -> bool {
        self.text[self.replaced.end..self.line.end].trim_start().starts_with(['=', ':', '"', '\''])
    }

    pub(super) fn separator(&self) -> &'static str {
        if self.is_in_map { ": " } else { "=" }
    }

    /// Returns the document text with a dummy setting for each of `keys`. They replace a half-typed key, or
    /// precede the line of a half-typed value.
    pub(super) fn text_with_keys(&self, keys: &[String]) -> String {
        let lead = self.lead.trim_start_matches(BYTE_ORDER_MARK);
        let lines: Vec<_> =
            keys.iter().map(|key| format!("{lead}{key}{}localhost:9092\n", self.separator())).collect();
        let rest = if self.is_in_value { self.line.start } else { self.line.end };
        [
            &self.text[..self.line.start],
            &lines.concat(),
            self.text[rest..].trim_start_matches(BYTE_ORDER_MARK),
        ]
        .concat()
    }
}

/// A line, split around its key.
struct CursorLine<'a> {
    lead: &'a str,
    /// The key without quotes. Empty for comments and blank lines.
    key: &'a str,
    rest: &'a str,
}

impl<'a> CursorLine<'a> {
    fn new(text: &'a str) -> Self {
        let content = text.trim_start_matches([' ', '\t', BYTE_ORDER_MARK]);
        let content =
            content.strip_prefix("- ").or_else(|| content.strip_prefix("export ")).unwrap_or(content);
        let unquoted = content.trim_start_matches(QUOTES);
        let (key, rest) =
            unquoted.split_at(unquoted.find(|char| !is_word_character(char)).unwrap_or(unquoted.len()));
        Self { lead: &text[..text.len() - content.len()], key, rest }
    }

    fn depth(&self) -> usize {
        indent_width(self.lead)
    }

    fn starts_document(&self) -> bool {
        self.key == "---"
    }

    /// Returns the last comma-separated element of the line's value, or `None` if it is not a single word.
    fn last_value(&self) -> Option<&'a str> {
        let value = self.rest.trim_start_matches(QUOTES).trim_start().strip_prefix(['=', ':'])?;
        let last = value.rsplit(',').next()?.trim_start().trim_start_matches(QUOTES);
        (last.chars().all(is_word_character) && !value.contains('#')).then_some(last)
    }
}

const QUOTES: [char; 2] = ['"', '\''];

fn indent_width(lead: &str) -> usize {
    lead.trim_start_matches(BYTE_ORDER_MARK).len()
}

fn is_word_character(char: char) -> bool {
    char.is_alphanumeric() || "._-%>".contains(char)
}
