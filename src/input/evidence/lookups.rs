//! Finds the lines that look a key up, and those that give a JVM its Kafka login.

use super::{comments::without_comments, names::mentions, tools::is_not_a_client};
use crate::{
    base::{source::Source, text::is_key_char},
    input::layout::is_source_code,
};

pub(crate) const LOGIN_SECTION: &str = "KafkaClient";
pub(crate) const LOGIN_PROPERTY: &str = "java.security.auth.login.config";

/// The starts of the names of calls whose first argument is a key that they write or remove.
const WRITERS: [&str; 11] =
    ["add", "entry", "mapOf", "of", "option", "Pair", "put", "remove", "set", "singletonMap", "with"];

/// Parts of the settings and commands that start a broker or ZooKeeper, without separators.
const SERVER_WORDS: &str = "advertisedlisteners brokerid cfglisteners kafkalisteners processroles serverjaas serverstart zookeeperclientport";

/// How a file uses a key of a settings file. Renaming the key would break either use.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum KeyUse {
    /// A constant holds the key, or a statement reads and writes it under the same name. A client may still ignore it.
    Mentioned,
    LookedUp,
}

/// Finds `${KEY}`, `${KEY:…}`, constants, and calls whose first argument is the quoted key.
pub(crate) fn find_key_use(source: &Source, key: &str) -> Option<KeyUse> {
    let text = without_comments(source.file_name(), source.bytes());
    let around = |at: &usize| (&text[..*at], &text[at + key.len()..]);
    let mut places: Vec<_> = text.match_indices(key).map(|(at, _)| at).collect();
    places.retain(|at| {
        let (before, after) = around(at);
        !before.ends_with(is_key_char) && !after.starts_with(is_key_char)
    });
    let statements = places.chunk_by(|first, next| is_one_statement(&text[*first..*next]));
    let uses = statements.filter_map(|places| {
        let (lookups, others): (Vec<_>, Vec<_>) =
            places.iter().map(around).partition(|(before, after)| is_lookup(before, after));
        if !lookups.is_empty() {
            return Some(if others.is_empty() { KeyUse::LookedUp } else { KeyUse::Mentioned });
        }
        let is_constant = others.iter().any(|(before, _)| before_quote(before, '=').is_some());
        (is_constant && is_source_code(source.file_name())).then_some(KeyUse::Mentioned)
    });
    uses.max()
}

/// Whether each line of `text` continues the one before it, as in a wrapped call, assignment or XML element.
fn is_one_statement(text: &str) -> bool {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.clone().zip(lines.skip(1)).all(|(line, next)| {
        line.ends_with([',', '(', '=', ':', '"']) || line.ends_with("\">") || next.starts_with(['.', ','])
    })
}

/// Returns the text before `symbol`, if that symbol and an opening quote end `text`.
fn before_quote(text: &str, symbol: char) -> Option<&str> {
    text.strip_suffix(['"', '\''])?.trim_end().strip_suffix(symbol)
}

fn is_lookup(before: &str, after: &str) -> bool {
    if before.ends_with("${") {
        return after.starts_with(['}', ':']);
    }
    let call = before_quote(before, '(');
    let Some((call, rest)) = call.zip(after.strip_prefix(['"', '\''])) else { return false };
    let name = call.rsplit(|next: char| !next.is_alphanumeric() && next != '>').next().unwrap_or_default();
    let is_writer =
        |start: &&str| name.strip_prefix(start).is_some_and(|end| !end.starts_with(char::is_lowercase));
    !name.is_empty() && rest.trim_start().starts_with([')', ',']) && !WRITERS.iter().any(is_writer)
}

/// Whether a file has a JAAS section for clients, or names a JAAS file outside a broker's definition.
pub(crate) fn supplies_login(source: &Source) -> bool {
    let text = without_comments(source.file_name(), source.bytes());
    // In code, `KafkaClient {` starts a class.
    if is_source_code(source.file_name()) {
        return text.contains(LOGIN_PROPERTY);
    }
    let lines: Vec<_> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let is_for_server = |index| block_around(&lines, index).iter().any(|line| shows_server(line.trim()));
    text.split(LOGIN_SECTION).skip(1).any(|rest| rest.trim_start().starts_with('{'))
        || (0..lines.len()).any(|index| sets_login_property(lines[index]) && !is_for_server(index))
}

/// Whether a line gives the property a value. An error message only quotes its name.
fn sets_login_property(line: &str) -> bool {
    let Some((_, after)) = line.split_once(LOGIN_PROPERTY) else { return false };
    let rest = after.trim_start_matches([' ', '"', '\'']);
    rest.starts_with(['=', ':', '>']) || rest.starts_with("value=")
}

fn shows_server(line: &str) -> bool {
    mentions(line, SERVER_WORDS)
        || line.starts_with("image:") && (line.contains("zookeeper") || is_not_a_client(line, ""))
}

/// Returns the lines of the block two levels above a line, such as its Compose service, or else all lines.
fn block_around<'a>(lines: &'a [&'a str], index: usize) -> &'a [&'a str] {
    let indent = |index: usize| lines[index].len() - lines[index].trim_start_matches([' ', '-']).len();
    let parent = |index: usize| (0..index).rfind(|above| indent(*above) < indent(index));
    let Some(start) = parent(index).and_then(parent) else { return lines };
    &lines[start..(index..lines.len()).find(|below| indent(*below) <= indent(start)).unwrap_or(lines.len())]
}
