//! Parses the `Environment=` and `Image=` lines of systemd units and Podman container units.

use super::quotes::find_closing_quote;
use crate::{base::source::Span, input::syntax::variables::EnvVar};

/// Whether a file name denotes a systemd service or Podman container unit.
pub(crate) fn is_unit_file_name(name: &str) -> bool {
    [".service", ".container"].iter().any(|extension| name.ends_with(extension))
}

/// Returns the value of an `Image=` line.
pub(crate) fn parse_image(line: &str) -> Option<&str> {
    line.trim().strip_prefix("Image=")
}

/// Returns the variables of a unit, and the spans of its other lines.
pub(crate) fn parse(text: &str) -> (Vec<EnvVar>, Vec<Span>) {
    let mut variables = Vec::new();
    let mut others = Vec::new();
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let on_line = parse_variables(line.trim_end(), start);
        if on_line.is_empty() && !line.trim().is_empty() {
            others
                .push(Span::new(start + line.len() - line.trim_start().len(), start + line.trim_end().len()));
        }
        variables.extend(on_line);
        start += line.len();
    }
    (variables, others)
}

/// Parses the variables of an `Environment=` line at offset `start`. An assignment that contains spaces is
/// quoted.
fn parse_variables(line: &str, start: usize) -> Vec<EnvVar> {
    let bare = line.trim_start();
    let Some(mut rest) = bare.strip_prefix("Environment=") else { return Vec::new() };

    let mut variables = Vec::new();
    while !rest.trim_start().is_empty() {
        rest = rest.trim_start();
        let at = start + line.len() - rest.len();
        let quote = rest.chars().next().filter(|first| matches!(first, '"' | '\''));
        let closed = quote.and_then(|quote| find_closing_quote(&rest[1..], quote));
        let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
        let (assignment, at, length) =
            closed.map_or((&rest[..end], at, end), |closed| (&rest[1..=closed], at + 1, closed + 2));

        if let Some((name, value)) = assignment.split_once('=') {
            let name_span = Span::new(at, at + name.len());
            let value_start = at + name.len() + 1;
            let value_span = Span::new(value_start, value_start + value.len());
            variables.push(EnvVar::new(name, name_span, Some(value), value_span));
        }
        rest = &rest[length..];
    }
    variables
}
