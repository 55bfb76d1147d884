//! Detects missing, broken and unintended line continuations.

use super::{keys, search::SyntaxSearch};
use crate::{
    base::source::Span,
    input::{
        document::{Entry, Separator, SyntaxKind},
        syntax::properties::lines,
    },
};

/// Reports a backslash followed by trailing whitespace, which escapes the whitespace instead of continuing
/// the line. Only reported if the next line looks like an intended continuation.
pub(super) fn check_lost_continuation(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let raw = search.bytes(entry.value_span);
    let trimmed_len = raw.len() - raw.iter().rev().take_while(|&&b| lines::is_whitespace(b)).count();
    let backslashes = raw[..trimmed_len].iter().rev().take_while(|&&b| b == b'\\').count();
    // A value never ends in a lone backslash, so an odd number is always followed by whitespace.
    if backslashes % 2 == 0 {
        return;
    }

    let next = search.index + 1;
    let Some(following) = entry_on_next_line(search, search.index) else { return };
    let value = raw[..trimmed_len - 1].trim_ascii_end();
    let is_intended = indent(search, following) > indent(search, entry)
        || value.ends_with(b",")
        || (!value.is_empty() && !is_separate_entry(search, following));
    if is_intended {
        let start = entry.value_span.start + trimmed_len - 1;
        let span = Span::new(start, entry.value_span.end);
        search.fragments_end = next + 1;
        search.add(SyntaxKind::LostContinuation { next }, span);
    }
}

/// Reports a list that is split at a comma without a backslash, if the next line is unlikely to be a separate
/// entry.
pub(super) fn check_missing_continuation(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let value = search.bytes(entry.value_span).trim_ascii_end();
    let Some(next) = entry_on_next_line(search, search.index) else { return };
    let ends_with_comma = value.ends_with(b",");
    let next_starts_with_comma = next.key.starts_with(',');
    if !(ends_with_comma || next_starts_with_comma) || value.is_empty() || is_separate_entry(search, next) {
        return;
    }

    // Java reads a stray `host:9092` as a key, a colon and a value.
    let is_port = next.separator == Separator::Colon
        && next.marked_value().trim_end_matches([',', ' ']).bytes().all(|b| b.is_ascii_digit());
    let is_bare = next.separator == Separator::None;
    let continues = is_bare || is_port || indent(search, next) > indent(search, entry);
    if next_starts_with_comma || continues {
        let end = entry.value_span.start + value.len();
        let index = search.index + 1;
        search.fragments_end = search.fragments_end.max(index + 1);
        search.add(
            SyntaxKind::MissingContinuation { next: index },
            Span::new(if ends_with_comma { end - 1 } else { end }, end),
        );
    }
}

/// Whether an entry looks like a separate setting rather than the remainder of the previous value.
fn is_separate_entry(search: &SyntaxSearch<'_>, entry: Entry<'_>) -> bool {
    let is_dotted_name = entry.key.contains('.') && keys::is_name(entry.key);
    (search.is_key)(entry.key) || (entry.separator == Separator::Equals && is_dotted_name)
}

/// Returns the entry that starts on the line directly after the entry at `index`.
fn entry_on_next_line<'a>(search: &SyntaxSearch<'a>, index: usize) -> Option<Entry<'a>> {
    let document = search.document;
    let next = document.entries_from(index + 1).next()?;
    (next.line == document.entry(index).last_line + 1).then_some(next)
}

fn indent(search: &SyntaxSearch<'_>, entry: Entry<'_>) -> usize {
    let before = search.bytes(Span::new(0, entry.key_span.start));
    before.iter().rev().take_while(|&&byte| lines::is_whitespace(byte)).count()
}

/// Reports comments and entries that a trailing backslash joined to this value. Returns whether there were
/// any.
pub(super) fn check_swallowed_lines(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) -> bool {
    let bytes = search.document.source().bytes();
    let found_before = search.found.len();
    let mut from = entry.span().start;
    let end = entry.value_span.end;
    let mut state = ContinuationState::default();
    // An entry ends with text, so every continuation in it leads to a line that starts before `end`.
    while let Some(backslash) = lines::find_continuation(&bytes[..end], from) {
        let start = lines::skip_continuations(bytes, backslash);
        state.add(&bytes[from.max(entry.value_span.start).min(backslash)..backslash]);
        let line_end = bytes[start..end].iter().position(|&byte| lines::is_line_end(byte));
        let line = Span::new(start, line_end.map_or(end, |len| start + len));
        if let Some(kind) = swallowed_line_kind(search, &state, line) {
            search.add(kind, line);
        }
        from = start;
    }
    search.found.len() > found_before
}

/// The scanner state after the preceding lines of a multi-line value.
#[derive(Default)]
struct ContinuationState {
    in_quotes: bool,
    in_login_module: bool,
    /// The last non-whitespace byte.
    last: Option<u8>,
}

impl ContinuationState {
    fn add(&mut self, raw: &[u8]) {
        self.in_quotes = raw.iter().fold(self.in_quotes, |open, &byte| open ^ (byte == b'"'));
        self.in_login_module |= raw.windows(11).any(|window| window == b"LoginModule");
        self.last = raw.trim_ascii_end().last().copied().or(self.last);
        self.in_login_module &= self.last != Some(b';');
    }
}

/// Classifies a continuation line as a swallowed comment or entry. Returns `None` if it looks like an
/// intended part of the value.
fn swallowed_line_kind(
    search: &SyntaxSearch<'_>,
    before: &ContinuationState,
    line: Span,
) -> Option<SyntaxKind> {
    let line = search.document.source().text(line);
    if before.in_quotes {
        return None;
    }

    // A comment starts with `#` or `!`, but `#{blue}` and `!green` can be values.
    if let Some(rest) = line.strip_prefix('#') {
        return (!rest.starts_with(['{', '['])).then_some(SyntaxKind::SwallowedComment);
    }
    if line.strip_prefix('!').is_some_and(|rest| rest.starts_with([' ', '\t'])) {
        return Some(SyntaxKind::SwallowedComment);
    }

    // An entry assigns to a name. The options of a login module do too, but they belong to the value.
    let (name, rest) = line.split_at(line.find(['=', ':', ' ', '\t'])?);
    let separator = rest.trim_start_matches([' ', '\t']).chars().next();
    if !matches!(separator, Some('=' | ':')) || !keys::is_name(name) || before.in_login_module {
        return None;
    }
    let value_seems_complete = !matches!(before.last, None | Some(b',' | b';'));
    let looks_like_key = name.contains('.') && separator == Some('=') && value_seems_complete;
    ((search.is_key)(name) || looks_like_key).then(|| SyntaxKind::SwallowedEntry { key: name.to_owned() })
}

/// Reports a JAAS login module whose options are on separate lines without continuation backslashes.
pub(super) fn check_broken_jaas(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    if !is_jaas_key(entry.key) {
        return;
    }
    let value = entry.marked_value().trim_end();
    let may_be_truncated = value.is_empty() || value.contains("LoginModule");
    if !may_be_truncated || value.trim_end_matches(['"', '\'']).ends_with(';') {
        return;
    }

    // A lost continuation already explains why the value is cut off.
    let mut entry_problems =
        search.found.iter().rev().take_while(|problem| problem.entry == Some(search.index));
    if entry_problems.any(|problem| matches!(problem.kind, SyntaxKind::LostContinuation { .. })) {
        return;
    }

    // Find the stray entries, up to the semicolon that ends the login module.
    let first = search.index + 1;
    let mut end = first;
    while let Some(stray) = entry_on_next_line(search, end - 1).filter(|next| is_jaas_fragment(search, *next))
    {
        end += 1;
        if stray.marked_value().trim_end().ends_with(';') || stray.key.ends_with(';') {
            break;
        }
    }

    if end > first {
        let span = if value.is_empty() { entry.key_span } else { entry.value_span };
        search.fragments_end = end;
        search.add(SyntaxKind::BrokenJaas { strays: first..end }, span);
    }
}

fn is_jaas_key(key: &str) -> bool {
    key == "sasl.jaas.config" || key.ends_with(".sasl.jaas.config")
}

/// The usual options of login modules.
const JAAS_OPTIONS: [&str; 14] = [
    "username",
    "password",
    "tokenauth",
    "serviceName",
    "useKeyTab",
    "storeKey",
    "keyTab",
    "principal",
    "useTicketCache",
    "renewTicket",
    "refreshKrb5Config",
    "clientId",
    "clientSecret",
    "scope",
];

/// Whether a word is part of the syntax of a JAAS value. Any other word in it may be a piece of a password.
pub(crate) fn is_jaas_word(word: &str) -> bool {
    JAAS_OPTIONS.contains(&word) || is_module_or_flag(word)
}

fn is_module_or_flag(word: &str) -> bool {
    word.ends_with("LoginModule") || word == "required" || word == ";"
}

/// Whether an entry looks like the login module, a flag or an option of a JAAS value.
fn is_jaas_fragment(search: &SyntaxSearch<'_>, entry: Entry<'_>) -> bool {
    let key = entry.key;
    let value = entry.marked_value().trim_end();
    let has_option_form = entry.separator == Separator::Equals
        && (JAAS_OPTIONS.contains(&key) || value.starts_with('"') || value.ends_with(';'));
    !(search.is_key)(key) && !is_jaas_key(key) && (has_option_form || is_module_or_flag(key))
}
