//! Finds the imports of source code in any language.

use super::names::is_listed;
use crate::base::source::Span;

/// The words that start an import.
const STARTS: [&str; 7] = ["import", "from", "using", "use", "require", "#include", "alias"];
/// The words in an import that are neither a package nor an imported name.
const KEYWORDS: &str = "alias as const from global import include let require static type use using var";
const MAX_STATEMENT_BYTES: usize = 4096;

pub(super) struct Import<'a> {
    pub(super) span: Span,
    /// The imported package, module or class.
    pub(super) path: &'a str,
    /// The names that the code can now use, each as `(local name, declared name)`.
    pub(super) names: Vec<(&'a str, &'a str)>,
    /// Whether the code can also use names that the import does not list.
    pub(super) is_open: bool,
}

pub(super) fn is_identifier_char(next: char) -> bool {
    next.is_ascii_alphanumeric() || next == '_'
}

/// Returns the imports of a text without comments, in order.
pub(super) fn find_imports(text: &str, is_go: bool) -> Vec<Import<'_>> {
    let mut imports = Vec::new();
    let mut at = 0;
    let mut is_in_go_block = false;
    // Most files lack `require(`, and one search of the text costs less than one of each line.
    let has_require = text.contains("require(");

    while at < text.len() {
        let rest = &text[at..];
        let mut length = memchr::memchr2(b'\n', b';', rest.as_bytes()).map_or(rest.len(), |end| end + 1);
        let line = rest[..length].trim_ascii();
        let is_import = is_in_go_block || starts_import(line) || (has_require && line.contains("require("));

        if is_go && is_import {
            is_in_go_block = (is_in_go_block || line.contains('(')) && !line.ends_with(')');
            imports.extend(go_import(line, Span::new(at, at + length)));
        } else if is_import {
            length = length.max(statement_length(rest));
            imports.extend(parse(rest[..length].trim(), Span::new(at, at + length)));
        }
        at += length;
    }
    imports
}

fn starts_import(line: &str) -> bool {
    let ends_word = |rest: &str| rest.is_empty() || rest.starts_with([' ', '\t', '(', '{', '"']);
    STARTS.iter().any(|start| line.strip_prefix(start).is_some_and(ends_word))
}

/// Returns the length of an import whose list of names may continue on the next lines.
fn statement_length(text: &str) -> usize {
    let mut depth = 0_usize;
    for (at, byte) in text.bytes().take(MAX_STATEMENT_BYTES).enumerate() {
        match byte {
            b'(' | b'{' => depth += 1,
            b')' | b'}' => depth = depth.saturating_sub(1),
            b'\n' | b';' if depth == 0 => return at + 1,
            _ => {}
        }
    }
    text.len().min(MAX_STATEMENT_BYTES)
}

fn go_import(line: &str, span: Span) -> Option<Import<'_>> {
    let mut parts = line.split(['"', '`']);
    let before = parts.next()?;
    let path = parts.next()?;

    let alias = before.split(|next| !is_identifier_char(next)).rfind(|word| !matches!(*word, "" | "import"));
    let is_version = |part: &&str| part.strip_prefix('v').is_some_and(|number| number.parse::<u32>().is_ok());
    let last = path.rsplit('/').find(|part| !is_version(part))?;
    // The package of `acme/kafka-go` is called `kafka`.
    let names: Vec<_> = alias.map_or_else(|| last.split(['-', '.']).collect(), |alias| vec![alias]);

    // A package whose name has a hyphen can have any name.
    let has_unknown_name = alias.is_none() && last.contains('-') && !last.contains("go");
    let is_open = has_unknown_name || before.trim_end().ends_with('.');
    Some(Import { span, path, names: names.into_iter().map(|name| (name, name)).collect(), is_open })
}

fn parse(statement: &str, span: Span) -> Option<Import<'_>> {
    let quoted = statement
        .split(['"', '\''])
        .nth(1)
        .or_else(|| statement.strip_prefix("#include")?.split(['<', '>']).nth(1));
    let mut names = unquoted_names(statement);

    let written = quoted.or(names.first().map(|(_, declared)| *declared))?;
    let trimmed = written.trim_end_matches(['.', ':', '_']);
    let path = if trimmed.is_empty() { written } else { trimmed };

    // In `from kafka import KafkaProducer`, the first name is only the path.
    if statement.starts_with("from") && quoted.is_none() {
        names.remove(0);
    }
    let last_name = |path| str::rsplit(path, ['.', ':', '\\']).next().unwrap_or_default();
    let names = names
        .into_iter()
        .map(|(local, declared)| (last_name(local), last_name(declared)))
        .filter(|(local, _)| !matches!(*local, "" | "_"))
        .collect();

    let is_wildcard = statement.trim_end_matches([';', '}']).ends_with(['*', '_']);
    // Only the JVM, Python and Rust list the names. Elsewhere, a client often comes from a method of an imported class.
    let is_open = is_wildcard || quoted.is_some() || statement.starts_with("using");
    Some(Import { span, path, names, is_open })
}

/// Returns the names and paths outside the quotes of an import, each as `(local name, declared name)`.
fn unquoted_names(statement: &str) -> Vec<(&str, &str)> {
    let is_path_char = |next: char| is_identifier_char(next) || ".:\\".contains(next);
    let outside_quotes = statement.split(['"', '\'']).step_by(2);
    let mut words = outside_quotes
        .flat_map(|part| part.split(|next| !is_path_char(next)))
        .filter(|word| !word.is_empty());

    let mut names = Vec::new();
    while let Some(word) = words.next() {
        if word == "as" {
            let Some(alias) = words.next() else { break };
            if let Some((local, _)) = names.last_mut() {
                *local = alias;
            }
        } else if !is_listed(word, KEYWORDS) || word.starts_with(|first: char| first.is_ascii_uppercase()) {
            names.push((word, word));
        }
    }
    names
}
