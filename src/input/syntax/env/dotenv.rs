//! Parses an environment file as Compose does.
//!
//! Values are returned before interpolation: a literal dollar sign is doubled.

use crate::{base::source::Span, input::syntax::variables::EnvVar};

/// Parses an environment file. Returns its variables, and the spans of comments and unparsable lines.
pub(crate) fn parse(text: &str, is_raw: bool) -> (Vec<EnvVar>, Vec<Span>) {
    let mut variables = Vec::new();
    let mut comments = Vec::new();
    let mut rest = text.trim_start_matches('\u{feff}').trim_start();
    while !rest.is_empty() {
        let start = text.len() - rest.len();
        let parsed = parse_variable(text, start, is_raw);
        let end = parsed.as_ref().map_or(start, |variable| variable.value_span.end);
        let tail = first_line(&text[end..]);
        match parsed {
            Some(variable) => variables.push(variable),
            None => comments.push(Span::new(start, start + tail.trim_end().len())),
        }
        rest = text[end + tail.len()..].trim_start();
    }
    (variables, comments)
}

fn parse_variable(text: &str, start: usize, is_raw: bool) -> Option<EnvVar> {
    let line = first_line(&text[start..]).trim_end_matches('\r');
    let offset = |suffix: &str| start + line.len() - suffix.len();

    let statement = line.strip_prefix("export ").map_or(line, str::trim_start);
    let (name, value) = statement.split_once(['=', ':']).unzip();
    let name = name.unwrap_or(statement).trim_end();
    if name.is_empty() || !name.chars().all(|next| next.is_ascii_alphanumeric() || "_.-[]".contains(next)) {
        return None;
    }
    let name_span = Span::new(offset(statement), offset(statement) + name.len());

    let Some(value) = value else { return Some(EnvVar::new(name, name_span, None, Span::at(name_span.end))) };
    let at = offset(value.trim_start());
    let (template, at, length) = if is_raw {
        (value.replace('$', "$$"), offset(value), value.len())
    } else if let Some((template, length)) = decode_quoted(&text[at..]) {
        (template, at + 1, length)
    } else {
        let plain = value.trim_start().split(" #").next().unwrap_or_default().trim_end();
        (plain.to_owned(), at, plain.len())
    };

    // Compose takes the following lines as part of the value, and they may be secret.
    let value = (!has_bare_carriage_return(&text[at..at + length])).then_some(template.as_str());
    Some(EnvVar::new(name, name_span, value, Span::new(at, at + length)))
}

/// Decodes a quoted value, which may span lines. Also returns its length between the quotes.
fn decode_quoted(text: &str) -> Option<(String, usize)> {
    let mut characters = text.char_indices();
    let (_, quote) = characters.next().filter(|(_, first)| matches!(first, '"' | '\''))?;

    let mut value = String::new();
    loop {
        match characters.next()? {
            (at, next) if next == quote => {
                return Some((if quote == '"' { value } else { value.replace('$', "$$") }, at - 1));
            }
            (_, '\\') => match (quote, characters.next()?.1) {
                (_, escaped) if escaped == quote => value.push(quote),
                ('"', 'n') => value.push('\n'),
                ('"', 'r') => value.push('\r'),
                ('"', 't') => value.push('\t'),
                ('"', '\\') => value.push('\\'),
                ('"', '$') => value.push_str("$$"),
                (_, other) => value.extend(['\\', other]),
            },
            (_, next) => value.push(next),
        }
    }
}

/// Whether a line ends with CR alone, which Compose only accepts after a closing quote.
pub(crate) fn has_bare_carriage_return(text: &str) -> bool {
    text.lines().any(|line| line.trim_end().contains('\r'))
}

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or(text)
}
