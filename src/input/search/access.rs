//! Classifies what a text does with a key, or with a constant that holds one, from the words and brackets around it.

use crate::base::text::{is_key_char, simple_name};

/// The starts of the names of calls that write a key.
const WRITERS: [&str; 14] = [
    "add",
    "compute",
    "entry",
    "mapOf",
    "merge",
    "of",
    "option",
    "Pair",
    "property",
    "put",
    "replace",
    "set",
    "singletonMap",
    "with",
];
/// The starts of the names of calls that print or log a text.
const PRINTERS: [&str; 12] = [
    "debug", "error", "fatal", "info", "log", "print", "printf", "println", "severe", "trace", "warn",
    "warning",
];
/// The starts of the names of the other calls that only format or compare a text.
const BYSTANDERS: [&str; 12] = [
    "append",
    "assert",
    "compare",
    "endsWith",
    "equals",
    "format",
    "if",
    "indexOf",
    "matches",
    "startsWith",
    "switch",
    "write",
];
/// The ends of the names of typed getters, such as `getString`.
const GETTER_TYPES: [&str; 12] = [
    "Bool", "Boolean", "Double", "Duration", "Float", "Int", "Integer", "List", "Long", "Property", "Short",
    "String",
];
/// The classes whose `of` builds no map.
const COLLECTIONS: [&str; 5] = ["ImmutableList", "ImmutableSet", "List", "Set", "Stream"];
/// The number of bytes within which the bracket around a name is looked for.
const MAX_BRACKET_DISTANCE: usize = 4000;

/// The use that code makes of a key, or of a constant that holds one, at one place.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Access<'t> {
    /// A placeholder or a getter reads it, whatever the key.
    Read,
    /// A call whose name starts with `get` receives it. That reads a setting only if the key has a dot.
    Fetched,
    /// It is the first argument of another call that does not write, print, log or compare it.
    Passed,
    /// It is given this value, as written.
    Written(&'t str),
    /// It is the value of the constant or variable with this name.
    Named(&'t str),
    Other,
}

/// A constant or variable whose value is a key.
pub(crate) struct KeyConstant {
    pub(crate) name: String,
    /// The name of the file that defines it.
    pub(crate) file: String,
}

impl KeyConstant {
    /// Whether its name means this constant in `file`. `declares_name` tells whether that file gives the name a value.
    pub(crate) fn is_visible_in(&self, file: &str, declares_name: impl FnOnce() -> bool) -> bool {
        if file == self.file {
            return true;
        }
        // A name in lower case is too common to follow into other files.
        self.name.starts_with(char::is_uppercase) && !declares_name()
    }
}

/// Returns the offset and the access of each place where `key` stands in a text without comments.
pub(crate) fn accesses_to_key<'t>(text: &'t str, key: &str) -> Vec<(usize, Access<'t>)> {
    let classify = |(at, before, after): (usize, &'t str, &'t str)| {
        if before.ends_with("${") && after.starts_with(['}', ':']) {
            return (at, Access::Read);
        }
        let quoted = before.strip_suffix(['"', '\'']).zip(after.strip_prefix(['"', '\'']));
        (at, quoted.map_or(Access::Other, |(before, after)| classify_expression(text, before, after)))
    };
    whole_words(text, key, is_key_char).map(classify).collect()
}

/// Like [`accesses_to_key`], for a constant, with or without the name of its class.
pub(crate) fn accesses_to_constant<'t>(text: &'t str, name: &str) -> Vec<(usize, Access<'t>)> {
    let classify = |(at, before, after): (usize, &'t str, &'t str)| {
        let before = before.trim_end_matches(|char| is_name_char(char) || char == '.');
        (at, classify_expression(text, before, after))
    };
    whole_words(text, name, is_name_char).map(classify).collect()
}

/// Whether a text gives `name` a value of its own, so that it means no constant of another file.
pub(crate) fn declares(text: &str, name: &str) -> bool {
    whole_words(text, name, is_name_char).any(|(_, _, after)| {
        let rest = after.trim_start();
        assigned_value(rest.strip_prefix(": String").unwrap_or(rest).trim_start()).is_some()
    })
}

/// Whether the first call on a line of code prints or logs.
pub(crate) fn prints_message(line: &str) -> bool {
    line.split_once('(').is_some_and(|(before, _)| PRINTERS.contains(&Call::ending(before).name))
}

fn whole_words<'t>(
    text: &'t str,
    word: &str,
    is_in_word: fn(char) -> bool,
) -> impl Iterator<Item = (usize, &'t str, &'t str)> {
    let places =
        text.match_indices(word).map(move |(at, matched)| (at, &text[..at], &text[at + matched.len()..]));
    places.filter(move |(_, before, after)| !before.ends_with(is_in_word) && !after.starts_with(is_in_word))
}

/// Classifies the expression that stands between `before` and `after`.
fn classify_expression<'t>(text: &str, before: &'t str, after: &'t str) -> Access<'t> {
    let before = before.trim_end();
    let after = after.trim_start();
    if let Some(name) = before.strip_suffix('=').and_then(assigned_name) {
        return Access::Named(name);
    }

    if let Some(before_bracket) = before.strip_suffix('[')
        && let Some(rest) = after.strip_prefix(']')
    {
        return classify_index(text, last_name(before_bracket), rest.trim_start());
    }
    if let Some(value) = paired_value(before, after) {
        return Access::Written(value);
    }

    match before.strip_suffix('(') {
        Some(callee) if after.starts_with([')', ',']) => classify_first_argument(text, &Call::ending(callee)),
        _ => Access::Other,
    }
}

fn classify_index<'t>(text: &str, receiver: &str, after: &'t str) -> Access<'t> {
    if receiver.is_empty() {
        return Access::Other;
    }
    if let Some(value) = assigned_value(after) {
        return Access::Written(value);
    }
    if is_properties(text, receiver) { Access::Read } else { Access::Fetched }
}

fn classify_first_argument(text: &str, call: &Call<'_>) -> Access<'static> {
    if let Some(kind) = call.name.strip_prefix("get").or_else(|| call.name.strip_prefix("Get")) {
        let is_typed = GETTER_TYPES.iter().any(|end| kind.ends_with(end));
        let is_on_properties = matches!(kind, "" | "OrDefault") && is_properties(text, call.receiver);
        return if is_typed || is_on_properties { Access::Read } else { Access::Fetched };
    }
    let is_bystander = call.starts_with_any(&PRINTERS)
        || call.starts_with_any(&BYSTANDERS)
        || call.name == "contains"
        || call.name.ends_with("Exception");
    let is_writer = call.name != "property" && call.starts_with_any(&WRITERS);
    if call.name.is_empty() || is_bystander || is_writer { Access::Other } else { Access::Passed }
}

/// Returns the value that a call or a map's literal pairs with an expression.
fn paired_value<'t>(before: &str, after: &'t str) -> Option<&'t str> {
    if !before.ends_with(['(', '{', ',']) && !before.ends_with("+=") {
        return None;
    }
    if let Some(value) = ["to ", "->", "=>", ":"].iter().find_map(|operator| after.strip_prefix(operator)) {
        // An arrow directly in braces starts a branch of Kotlin's `when`.
        let is_branch =
            after.starts_with("->") && !before.ends_with("+=") && enclosing_call(before).is_none();
        return (!is_branch).then(|| first_value(value));
    }
    let value = after.strip_prefix(',')?;
    let call = enclosing_call(before)?;
    (call.starts_with_any(&WRITERS) && !COLLECTIONS.contains(&call.receiver)).then(|| first_value(value))
}

/// Returns the value of an assignment whose `=` starts `text`.
fn assigned_value(text: &str) -> Option<&str> {
    text.strip_prefix('=').filter(|value| !value.starts_with(['=', '>'])).map(first_value)
}

/// Returns the first expression of a text, without its quotes or its class, as in `Boolean.TRUE`.
fn first_value(text: &str) -> &str {
    let value = text.trim_start().split([',', ')', ';', '}', '\n']).next().unwrap_or_default().trim_end();
    if value.starts_with(['"', '\'']) { value.trim_matches(['"', '\'']) } else { simple_name(value) }
}

/// Returns the name on the left of an assignment, from the text before its `=`.
fn assigned_name(before: &str) -> Option<&str> {
    let target = before.trim_end_matches([':', ' ', '\n']);
    let untyped = target.strip_suffix(": String").or_else(|| target.strip_suffix(": str")).unwrap_or(target);
    Some(last_name(untyped)).filter(|name| !name.is_empty())
}

/// Whether a text declares `variable` with the type `Properties`.
fn is_properties(text: &str, variable: &str) -> bool {
    !variable.is_empty()
        && whole_words(text, variable, is_name_char).any(|(_, before, after)| {
            let initializer = after.trim_start_matches([':', '=', ' ']);
            before.trim_end().ends_with("Properties")
                || initializer.trim_start_matches("new ").starts_with("Properties")
        })
}

/// Returns the call whose arguments contain the end of `before`.
fn enclosing_call(before: &str) -> Option<Call<'_>> {
    let mut depth = 0_usize;
    for (at, byte) in before.bytes().enumerate().rev().take(MAX_BRACKET_DISTANCE) {
        match byte {
            b')' | b']' | b'}' => depth += 1,
            b'(' | b'[' | b'{' if depth > 0 => depth -= 1,
            b'(' => return Some(Call::ending(&before[..at])),
            b'[' | b'{' => return None,
            _ => {}
        }
    }
    None
}

struct Call<'t> {
    /// The name before the dot, which is empty if there is none.
    receiver: &'t str,
    name: &'t str,
}

impl<'t> Call<'t> {
    /// Reads the call from the text before its opening parenthesis.
    fn ending(text: &'t str) -> Self {
        let text = text.trim_end();
        let without_types = text.strip_suffix('>').and_then(|rest| rest.rsplit_once('<'));
        let callee = without_types.map_or(text, |(callee, _)| callee);
        let name = last_name(callee);
        let qualifier = callee[..callee.len() - name.len()].trim_end().strip_suffix('.');
        Self {
            receiver: qualifier.map_or("", |text| last_name(text.trim_end().trim_end_matches(['?', '!']))),
            name,
        }
    }

    /// Whether the first word of the name is one of `words`, in either case.
    fn starts_with_any(&self, words: &[&str]) -> bool {
        words.iter().filter_map(|word| Some((word, self.name.split_at_checked(word.len())?))).any(
            |(word, (start, rest))| start.eq_ignore_ascii_case(word) && !rest.starts_with(char::is_lowercase),
        )
    }
}

fn last_name(text: &str) -> &str {
    &text[text.trim_end_matches(is_name_char).len()..]
}

const fn is_name_char(char: char) -> bool {
    char.is_ascii_alphanumeric() || char == '_'
}

#[cfg(test)]
mod tests {
    use super::{Access::*, *};

    #[test]
    fn the_code_around_a_key_decides_its_access() {
        for (text, expected) in [
            ("@Value(\"${ack:all}\")", Read),
            ("file.getProperty(\n  \"ack\", \"1\")", Read),
            ("config.GetString(\"ack\")", Read),
            ("Properties file; file\n  .get(\"ack\")", Read),
            ("val file = Properties(); file[\"ack\"]", Read),
            ("reply.get(\"ack\")", Fetched),
            ("reply['ack'] == 1", Fetched),
            ("settings.number(\"ack\")", Passed),
            ("settings.property(\"ack\")", Passed),
            ("builder.property(\"ack\", \"true\")", Written("true")),
            ("p.put(\n  \"ack\", Boolean.TRUE)", Written("TRUE")),
            ("p[\"ack\"] = level", Written("level")),
            ("Map.of(\"a\", f(1), \"ack\", 1)", Written("1")),
            ("mapOf(\"ack\" to true)", Written("true")),
            ("Map(\"ack\" -> \"1\")", Written("1")),
            ("{'ack': 'all'}", Written("all")),
            ("static final String KEY = \"ack\";", Named("KEY")),
            ("const val KEY: String = \"ack\"", Named("KEY")),
            ("type.equals(\"ack\")", Other),
            ("type == \"ack\"", Other),
            ("when (type) { \"ack\" -> 1 }", Other),
            ("case \"ack\": break;", Other),
            ("log.info(\"{} {}\", \"ack\", level)", Other),
            ("System.out.println(\"ack\")", Other),
            ("List.of(\"ack\", \"retries\")", Other),
            ("p.remove(\"ack\")", Passed),
        ] {
            let found: Vec<_> = accesses_to_key(text, "ack").into_iter().map(|(_, access)| access).collect();
            assert_eq!(found, [expected], "{text}");
        }
    }
}
