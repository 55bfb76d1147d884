//! Finds the names in a line of any syntax, with their values and the keys above them.

use super::{
    names::{is_listed, mentions, squash, strip_ending, words},
    outline::{MAX_CONTEXT_BYTES, Outline},
};
use crate::base::text::is_key_char;

/// The values that a delivery setting can have, apart from numbers and placeholders.
const VALUES: &str = "all at_least_once at-least-once exactly_once exactly_once_v2 false leader no none off on one \
    read_committed read_uncommitted read-committed read-uncommitted true yes";
/// The keys whose values are prose, which may quote a setting.
const PROSE_KEYS: &str = "comment description help message note summary title";
/// The texts that start a reference to a variable.
const REFERENCES: [&str; 7] = ["$", "${", "${?", "$(", "%", "{{", "{{ "];
/// The greatest number of lines between the fields `name` and `value` of one setting.
const MAX_FIELD_DISTANCE: usize = 3;
/// A placeholder without a name. It stands for a value that a script computes.
const RUN_TIME_VALUE: &str = "${}";

/// One occurrence of a name.
pub(crate) struct Name<'a> {
    pub(super) text: &'a str,
    /// The index of its line.
    pub(super) line: usize,
    /// The parts of its line that enclose it, followed by the text since the last bracket or comma.
    pub(super) before: Vec<&'a str>,
    pub(super) after: &'a str,
    /// The end of the text before it on its line.
    pub(super) lead: &'a str,
}

/// The use that a line makes of a name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Usage<'a> {
    Assigns(&'a str),
    /// It refers to the name. The value is a placeholder's default, or that of a script's own variable.
    Reads(Option<&'a str>),
    /// It has the bare name, so the value may come from elsewhere.
    Names,
    /// It is a description or a usage text.
    Quotes,
    /// It only repeats another line's value, or only tests get it.
    StaysLocal,
}

impl<'a> Usage<'a> {
    /// Returns the value that the name has, or may have, after the line.
    pub(super) const fn value(self) -> Option<&'a str> {
        match self {
            Self::Assigns(value) | Self::Reads(Some(value)) => Some(value),
            _ => None,
        }
    }
}

impl Outline<'_> {
    /// Decides what a line does with a name. The answer does not depend on the name's words.
    pub(crate) fn usage<'n>(&'n self, name: &Name<'n>) -> Usage<'n> {
        if self.has_no_effect(name) {
            return Usage::StaysLocal;
        }
        if self.is_in_prose(name) || is_in_usage_text(name.lead) {
            return Usage::Quotes;
        }

        let value = self.value(name);
        let is_reference = REFERENCES.iter().any(|start| name.lead.ends_with(start));
        // `${ACKS:=all}` and `${ACKS=all}` also assign their default.
        let assigns_default =
            name.after.starts_with(":=") || (name.lead.ends_with("${") && name.after.starts_with('='));
        if !is_reference || assigns_default {
            return value.map_or(Usage::Names, Usage::Assigns);
        }

        // A shell compares in `[ "$ACKS" = 1 ]`, and demands a value in `${ACKS:?message}`.
        let command = name.lead.strip_suffix('$').and_then(|lead| lead.rsplit(' ').nth(1));
        let is_compared = command.is_some_and(|word| is_listed(word, "[ [[ test"));
        if is_compared || name.after.starts_with(":?") { Usage::Reads(None) } else { Usage::Reads(value) }
    }

    /// Whether a name is in the text of a field such as `description`.
    fn is_in_prose(&self, name: &Name<'_>) -> bool {
        let is_prose_field = |text: &str| {
            text.split_once([':', '='])
                .is_some_and(|(key, _)| is_listed(key.trim_matches([' ', '"']), PROSE_KEYS))
        };
        let is_prose_block =
            |line: &&str| is_prose_field(line) && line.trim_end_matches('-').ends_with(['|', '>']);
        name.before.last().is_some_and(|before| is_prose_field(before))
            || self.path(name.line).nth(1).is_some_and(|line| is_prose_block(&line.code))
    }

    /// Returns the keys above a name and the name itself, in lower case and without separators.
    pub(super) fn key_path(&self, name: &Name<'_>) -> String {
        let above: Vec<&str> = self.path(name.line).skip(1).map(|line| line.code).collect();
        let above = above.into_iter().rev().map(|code| &code[..code.len().min(MAX_CONTEXT_BYTES)]);
        let parts = above.chain(name.before.iter().copied()).chain([name.text]);
        parts
            .flat_map(str::chars)
            .filter(char::is_ascii_alphanumeric)
            .map(|next| next.to_ascii_lowercase())
            .collect()
    }

    /// Returns the text directly before the last words of a name: its `prefix`, or else the enclosing key.
    pub(super) fn parent_word(&self, name: &Name<'_>, prefix: &str) -> String {
        let on_line = name.before.iter().rev().skip(1).copied();
        let above = self.path(name.line).skip(1).map(|line| line.code);
        let parent = [prefix].into_iter().chain(on_line).chain(above).find_map(|text| words(text).last());
        squash(parent.unwrap_or_default())
    }

    /// Returns the value that a name is given, or `None` if the name is only mentioned.
    pub(super) fn value<'n>(&'n self, name: &Name<'n>) -> Option<&'n str> {
        let after = unquoted(name.after.trim_start_matches(['"', '\'', '\\', ']']));
        let assigned =
            ["=>", ":=", "?=", "=", ":"].iter().find_map(|separator| after.strip_prefix(separator));
        match assigned.map(unquoted) {
            Some(value) if value.starts_with(['=', ':', '}', ',']) || is_listed(value, "{} [] null ~") => {
                None
            }
            Some("" | "{" | "|" | ">" | ">-" | "[") => {
                let inner = self.lines.get(name.line + 1).filter(|next| next.parent == Some(name.line))?;
                let is_scalar = !inner.code.contains(": ") && !inner.code.ends_with(':');
                inner
                    .value_of("value")
                    .or_else(|| inner.value_of("default"))
                    .or(is_scalar.then_some(inner.code))
            }
            Some(_) if self.starts_counter(name) => Some(RUN_TIME_VALUE),
            // The name is the one in `${ACKS:-all}`.
            Some(value) if name.lead.ends_with("${") && !value.starts_with("-1}") => {
                Some(value.strip_prefix('-').unwrap_or(value))
            }
            Some(value) => Some(own_default(value, name.text).unwrap_or(value)),
            None if name.before.last().is_some_and(|before| is_in_name_field(before)) => {
                self.value_in_sibling_field(name)
            }
            None => self.value_without_operator(name, after),
        }
    }

    /// Returns the field `value` beside a name that is itself a value, as in `name: KAFKA_ACKS`.
    fn value_in_sibling_field<'n>(&'n self, name: &Name<'n>) -> Option<&'n str> {
        let group = self.lines[name.line].group;
        let beside = (1..=MAX_FIELD_DISTANCE)
            .flat_map(|distance| [Some(name.line + distance), name.line.checked_sub(distance)])
            .filter_map(|index| self.lines.get(index?))
            .find(|neighbour| neighbour.group == group && mentions(neighbour.key(), "value"));

        let fields_after = name.after.split('}').next().unwrap_or_default();
        // Closed braces are a placeholder in the name, as in `{{ .Values.prefix }}_ACKS`.
        let fields_before = name.lead.rsplit_once('{').map_or("", |(_, fields)| fields);
        let fields_before = if fields_before.ends_with('}') { "" } else { fields_before };
        let on_line = [fields_after, fields_before]
            .into_iter()
            .find_map(|text| Some(&text[text.to_ascii_lowercase().find("value")?..]));

        let field = on_line.or(beside.map(|line| line.code))?;
        Some(field.split_once([':', '=', '>']).map_or(field, |(_, value)| unquoted(value)))
    }

    /// Returns the value in `after`, the text that follows a name without an `=` or a `:` in between.
    fn value_without_operator<'n>(&'n self, name: &Name<'n>, after: &'n str) -> Option<&'n str> {
        let is_reference = name.before.last().is_some_and(|before| before.ends_with('$'))
            || name.text.contains("Values.")
            || after.starts_with(['}', ')']);
        if is_reference {
            return None;
        }

        let mut value = unquoted(after.trim_start_matches([',', '>', '(', '<', '|', '~', ' ']));
        // Kotlin pairs a key with its value as in `ACKS_CONFIG to "all"`.
        if let Some(paired) = value.strip_prefix("to ")
            && (name.text.ends_with("_CONFIG") || name.lead.ends_with("(\"") || name.lead.trim() == "\"")
        {
            value = unquoted(paired);
        }
        let is_constant = name.text.ends_with("_CONFIG")
            && words(value).next().and_then(|word| word.rsplit('.').next()).is_some_and(is_usual_value);
        if value.ends_with('{') {
            value = self.lines.get(name.line + 1)?.value_of("default")?;
        }

        // Code passes a key and its value as two arguments.
        let is_argument = name.text.contains('.')
            && after.starts_with(',')
            && name.before.last().is_some_and(|before| before.ends_with("(\"") || before.ends_with("('"));
        (is_argument || is_constant || is_usual_value(value) || value.contains(":909")).then_some(value)
    }
}

/// Skips the quotes and spaces that start a text.
fn unquoted(text: &str) -> &str {
    text.trim_start_matches([' ', '\t', '"', '\'', '`', '\\'])
}

/// Whether a text ends inside a usage text. One in `${1:?usage: …}` ends at the brace.
fn is_in_usage_text(lead: &str) -> bool {
    ["Usage:", "usage:"].iter().filter_map(|word| lead.rsplit_once(word)).any(|(before, rest)| {
        !rest.contains(|next| matches!(next, '"' | '\'' | ';') || (next == '}' && before.ends_with(":?")))
    })
}

/// Returns the default in `ACKS=${ACKS:-all}`. Any other value of the variable has a line of its own.
fn own_default<'v>(value: &'v str, name: &str) -> Option<&'v str> {
    let (default, rest) =
        value.strip_prefix("${")?.strip_prefix(name)?.strip_prefix(":-")?.split_once('}')?;
    // `${A:-1}` is 1 in a shell, but -1 in Spring.
    (default != "1" && !rest.starts_with(|next| next == '$' || is_key_char(next))).then_some(default)
}

/// Whether the text before a name ends in a field such as `name = "`, or in a path or a placeholder that starts there.
pub(super) fn is_in_name_field(before: &str) -> bool {
    let field = match (before.split_once('/'), before.split_once('{')) {
        (Some((field, _)), _) if before.ends_with('/') => field,
        (_, Some((field, _))) if before.ends_with('}') => field,
        _ => before,
    };
    // Ansible's `ini_file` has a field `option`. Spark's method of that name takes the value as its next argument.
    field.trim_end() == "option:"
        || words(field).last().is_some_and(|word| {
            ["name", "key", "path"].iter().any(|ending| strip_ending(word, ending).is_some())
        })
}

/// Whether a text starts with a number, a placeholder or a word that a delivery setting accepts.
pub(super) fn is_usual_value(value: &str) -> bool {
    let first = value.split(|next| !is_key_char(next)).next().unwrap_or_default();
    value.starts_with('$')
        || value.starts_with("{{")
        || first.parse::<i64>().is_ok()
        || is_listed(first, VALUES)
}

/// Calls `visit` with each candidate name in a line, and its offset. Brackets and commas decide what encloses it.
pub(crate) fn for_each_name<'a>(
    code: &'a str,
    line: usize,
    is_candidate: impl Fn(&str) -> bool,
    mut visit: impl FnMut(&Name<'a>, usize),
) {
    const MAX_BRACKETS: usize = 32;
    let near = |start: usize, end: usize| &code[start.max(end.saturating_sub(MAX_CONTEXT_BYTES))..end];

    let mut name = Name { text: "", line, before: Vec::new(), after: "", lead: "" };
    let mut at = 0;
    let mut start = 0;
    let mut outer_starts = Vec::new();

    while let Some(&byte) = code.as_bytes().get(at) {
        let length = code[at..].bytes().take_while(|next| is_key_char(char::from(*next))).count();
        if length > 0 && is_candidate(&code[at..at + length]) {
            name.text = code[at..at + length].trim_end_matches(['-', '.']);
            name.after = &code[at + name.text.len()..code.len().min(at + length + MAX_CONTEXT_BYTES)];
            name.lead = near(0, at);
            name.before.push(near(start, at));
            visit(&name, at);
            name.before.pop();
            at += length;
            continue;
        }

        match byte {
            b'{' | b'[' if outer_starts.len() < MAX_BRACKETS => {
                name.before.push(near(start, at));
                outer_starts.push(std::mem::replace(&mut start, at + 1));
            }
            b'}' | b']' if name.before.pop().is_some() => start = outer_starts.pop().unwrap_or(0),
            b',' if !outer_starts.is_empty() => start = at + 1,
            _ => {}
        }
        at += length.max(1);
    }
}
