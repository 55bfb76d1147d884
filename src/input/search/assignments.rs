//! Finds the lines that may set a given variable or property.

use std::sync::Arc;

use memchr::memmem;
use self_cell::self_cell;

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

self_cell!(
    struct OutlinedText {
        owner: String,
        #[covariant]
        dependent: Outline,
    }
);

/// A file that is ready to be searched for many names.
pub(crate) struct AssignmentSearch {
    source: Source,
    is_code: bool,
    text: OutlinedText,
    /// The lines of the outline in lower case and without separators, so that one search finds every spelling.
    squashed: String,
    /// The offset in `squashed` at which each line ends.
    line_ends: Vec<usize>,
}

/// Returns the lines of a file that may set `wanted`, in any spelling.
pub(crate) fn find_assignments(source: &Source, wanted: &str) -> Vec<Assignment> {
    AssignmentSearch::new(source).find(wanted)
}

impl AssignmentSearch {
    pub(crate) fn new(source: &Source) -> Self {
        let is_code = is_source_code(source.file_name()) && !is_module_file(source.file_name());
        let bytes = if only_quotes_settings(source.bytes()) { &[] } else { source.bytes() };
        let text = without_comments(source.file_name(), bytes);
        let text = if is_code { text } else { settings_text(&text) };
        let text = OutlinedText::new(text, |text| Outline::new(text));

        let mut squashed = String::new();
        let mut line_ends = Vec::new();
        for line in &text.borrow_dependent().lines {
            squashed.push_str(&squash(line.code));
            squashed.push('\n');
            line_ends.push(squashed.len());
        }
        Self { source: source.clone(), is_code, text, squashed, line_ends }
    }

    /// Returns the lines that may set `wanted`, in any spelling.
    pub(crate) fn find(&self, wanted: &str) -> Vec<Assignment> {
        let outline = self.text.borrow_dependent();
        let squashed = squash(wanted);
        let last_word = squash(wanted.rsplit(['.', '-']).next().unwrap_or(wanted));
        let is_candidate = |name: &str| strip_ending(name, &last_word).is_some();

        let mut assignments = Vec::new();
        for index in self.lines_with(&last_word) {
            let line = &outline.lines[index];
            for_each_name(line.code, index, is_candidate, |name, offset| {
                let Some(has_prefix) = compare(name, wanted, &squashed, outline) else { return };
                // In code, the client's key `acks` is not the variable `ACKS`.
                if self.is_code && is_variable(wanted) && !is_variable(name.text) {
                    return;
                }
                let Some(value) = assigned_value(name, self.is_code, outline) else { return };

                let span = Span::new(line.span.start + offset, line.span.start + offset + name.text.len());
                let at = FileSpan { source: self.source.clone(), span };
                let section = outline.section(index).into();
                assignments.push(Assignment { at, value: value.into(), has_prefix, section });
            });
        }
        assignments
    }

    /// Returns the indices of the lines that contain a squashed word.
    fn lines_with(&self, word: &str) -> Vec<usize> {
        let mut lines = Vec::new();
        for at in memmem::find_iter(self.squashed.as_bytes(), word) {
            let index = self.line_ends.partition_point(|end| *end <= at);
            // An empty word is also found after the last line.
            if index < self.line_ends.len() && lines.last() != Some(&index) {
                lines.push(index);
            }
        }
        lines
    }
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
