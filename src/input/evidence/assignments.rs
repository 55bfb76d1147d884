//! Finds the lines that may set a given variable or property.

use std::sync::Arc;

use super::{
    comments::{settings_text, without_comments},
    names::{is_variable, squash, strip_ending},
    occurrence::{Name, Usage, for_each_name, is_in_name_field, is_usual_value},
    outline::{Outline, Section},
    scope::only_quotes_settings,
};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::layout::{is_module_file, is_source_code},
};

/// The code that sets a variable or a property of its own process.
pub(crate) const SETTERS: [&str; 9] = [
    "getProperties().put(",
    "System.setProperty(",
    "Setenv(",
    "environ[",
    "environ.setdefault(",
    "environ.update(",
    "putenv(",
    "setDefaultProperties(",
    "SpringApplicationBuilder",
];

/// A line that may give a name a value.
pub(crate) struct Assignment {
    pub(crate) at: FileSpan,
    /// The text from the start of the value. It is empty if the value comes from elsewhere.
    pub(crate) value: String,
    /// Whether the name has a prefix, which only some libraries remove.
    pub(crate) has_prefix: bool,
    pub(crate) section: Arc<Section>,
}

/// Returns the lines of a file that may set `wanted`, in any spelling.
pub(crate) fn find_assignments(source: &Source, wanted: &str) -> Vec<Assignment> {
    if only_quotes_settings(source.bytes()) {
        return Vec::new();
    }

    let is_code = is_source_code(source.file_name()) && !is_module_file(source.file_name());
    let text = without_comments(source.file_name(), source.bytes());
    let text = if is_code { text } else { settings_text(&text) };
    let outline = Outline::new(&text);

    let squashed = squash(wanted);
    let last_word = squash(wanted.rsplit(['.', '-']).next().unwrap_or(wanted));
    let is_candidate = |name: &str| strip_ending(name, &last_word).is_some();

    let mut assignments = Vec::new();
    for (index, line) in outline.lines.iter().enumerate() {
        for_each_name(line.code, index, is_candidate, |name, offset| {
            let Some(has_prefix) = compare(name, wanted, &squashed, &outline) else { return };
            // In code, the client's key `acks` is not the variable `ACKS`.
            if is_code && is_variable(wanted) && !is_variable(name.text) {
                return;
            }
            let Some(value) = assigned_value(name, is_code, &outline) else { return };

            let span = Span::new(line.span.start + offset, line.span.start + offset + name.text.len());
            let at = FileSpan { source: source.clone(), span };
            let section = outline.section(index).into();
            assignments.push(Assignment { at, value: value.into(), has_prefix, section });
        });
    }
    assignments
}

/// Returns whether `name` is `wanted` with a prefix, or `None` if it is another name.
fn compare(name: &Name<'_>, wanted: &str, squashed: &str, outline: &Outline<'_>) -> Option<bool> {
    let Some(prefix) = strip_ending(name.text, squashed) else {
        return (wanted.contains('.') && outline.key_path(name).ends_with(squashed)).then_some(false);
    };
    let is_nested_variable = prefix.ends_with('.') && is_variable(&name.text[prefix.len()..]);
    if is_nested_variable || prefix.ends_with("env.vars.") {
        return Some(false);
    }

    let is_plain = matches!(prefix, "" | "--" | "-D");
    Some(!is_plain || (is_variable(wanted) && !is_variable(name.text)))
}

/// Returns the value that a line gives to a name, or `None` if it gives none.
fn assigned_value<'n>(name: &Name<'n>, is_code: bool, outline: &'n Outline<'n>) -> Option<&'n str> {
    let value = match outline.usage(name) {
        Usage::Assigns(value) => Some(value),
        Usage::Names => None,
        Usage::Reads(_) | Usage::Quotes | Usage::StaysLocal => return None,
    };
    if !is_code {
        // `docker run -e NAME` passes the variable on.
        return value.or((is_variable(name.text) && !name.text.contains('.')).then_some(""));
    }
    let above = outline.lines[name.line.saturating_sub(1)].code;
    let call = if above.ends_with('(') { format!("{above}{}", name.lead) } else { name.lead.into() };
    if SETTERS.iter().any(|setter| call.contains(setter)) {
        return value.or(name.after.trim_start_matches(['"', '\'']).starts_with(',').then_some(""));
    }
    let is_argument =
        name.after.trim_start_matches(['"', '\'']).starts_with(',') && !is_in_name_field(name.lead);
    let is_stored = ["put(", "of(", "Property(", "Map(", "nvironment("].iter().any(|end| call.contains(end))
        && !call.rsplit('.').next().is_some_and(|method| method.contains("get"));
    value.filter(|value| {
        if is_argument { is_stored } else { is_usual_value(value) || name.lead.ends_with(['"', '\'']) }
    })
}
