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
    while at < text.len() {
        let rest = &text[at..];
        let mut length = rest.find(['\n', ';']).map_or(rest.len(), |end| end + 1);
        let line = rest[..length].trim();
        let first = line.split([' ', '\t', '(', '{', '"']).next().unwrap_or_default();
        let is_import = is_in_go_block || STARTS.contains(&first) || line.contains("require(");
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

/// Returns the length of an import whose list of names may continue on the next lines.
fn statement_length(text: &str) -> usize {
    let mut depth = 0_usize;
    let end = text.bytes().take(MAX_STATEMENT_BYTES).position(|byte| {
        depth =
            (depth + usize::from(b"({".contains(&byte))).saturating_sub(usize::from(b")}".contains(&byte)));
        depth == 0 && b"\n;".contains(&byte)
    });
    end.map_or(text.len().min(MAX_STATEMENT_BYTES), |end| end + 1)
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
    let is_open =
        before.trim_end().ends_with('.') || alias.is_none() && last.contains('-') && !last.contains("go");
    Some(Import { span, path, names: names.into_iter().map(|name| (name, name)).collect(), is_open })
}

fn parse(statement: &str, span: Span) -> Option<Import<'_>> {
    let quoted = statement
        .split(['"', '\''])
        .nth(1)
        .or_else(|| statement.strip_prefix("#include")?.split(['<', '>']).nth(1));
    let is_path_char = |next: char| is_identifier_char(next) || ".:\\".contains(next);
    let outside_quotes = statement.split(['"', '\'']).step_by(2);
    let words: Vec<&str> = outside_quotes.flat_map(|part| part.split(|next| !is_path_char(next))).collect();
    let mut words = words.into_iter().filter(|word| !word.is_empty());
    let mut names = Vec::<(&str, &str)>::new();
    while let Some(word) = words.next() {
        if word == "as"
            && let (Some(last), Some(alias)) = (names.last_mut(), words.next())
        {
            last.0 = alias;
        } else if !is_listed(word, KEYWORDS) || word.starts_with(|first: char| first.is_ascii_uppercase()) {
            names.push((word, word));
        }
    }
    let written = quoted.or(names.first().map(|(_, declared)| *declared))?;
    let is_wildcard = statement.trim_end_matches([';', '}']).ends_with(['*', '_']);
    // Only the JVM, Python and Rust list the names. Elsewhere, a client often comes from a method of an imported class.
    let is_open = is_wildcard || quoted.is_some() || statement.starts_with("using");
    if statement.starts_with("from") && quoted.is_none() {
        names.remove(0);
    }
    let last_name = |path| str::rsplit(path, ['.', ':', '\\']).next().unwrap_or_default();
    let names = names.into_iter().map(|(local, declared)| (last_name(local), last_name(declared)));
    let path =
        Some(written.trim_end_matches(['.', ':', '_'])).filter(|path| !path.is_empty()).unwrap_or(written);
    Some(Import {
        span,
        path,
        names: names.filter(|(local, _)| !matches!(*local, "" | "_")).collect(),
        is_open,
    })
}
