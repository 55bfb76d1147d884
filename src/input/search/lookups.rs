//! Finds the lines that look a key up, and those that give a JVM its Kafka login.

use super::{
    access::{Access, accesses_to_constant, accesses_to_key, declares},
    comments::without_comments,
    names::mentions,
    tools::is_not_a_client,
};
use crate::{base::source::Source, input::layout::is_source_code};

pub(crate) const LOGIN_SECTION: &str = "KafkaClient";
pub(crate) const LOGIN_PROPERTY: &str = "java.security.auth.login.config";

/// Parts of the settings and commands that start a broker or ZooKeeper, without separators.
const SERVER_WORDS: &str = "advertisedlisteners brokerid cfglisteners kafkalisteners processroles serverjaas serverstart zookeeperclientport";

/// How a file uses a key of a settings file. Renaming the key would break any of these uses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum KeyUse {
    /// The key is the value of a constant.
    InConstant,
    /// A statement reads the key and writes it under the same name, so a client may still ignore it.
    Copied,
    /// A call that is not known to be a getter receives the key.
    Passed,
    LookedUp,
}

/// The uses of a key, or of a constant that holds it, in one file.
pub(crate) struct FileUses {
    /// The strongest use, if the key has a dot.
    with_dot: KeyUse,
    without_dot: KeyUse,
    /// The names that the file gives to the key.
    pub(crate) constants: Vec<String>,
    /// Whether the file defines the constant itself, or another one of the same name.
    pub(crate) declares_constant: bool,
}

impl FileUses {
    pub(crate) fn of_key(source: &Source, key: &str) -> Option<Self> {
        let text = without_comments(source.file_name(), source.bytes());
        let mut accesses = accesses_to_key(&text, key);
        // Only code has constants. Elsewhere, `name="key"` is an attribute.
        if !is_source_code(source.file_name()) {
            for (_, access) in &mut accesses {
                if matches!(access, Access::Named(_)) {
                    *access = Access::Other;
                }
            }
        }
        Self::of(&text, &accesses)
    }

    pub(crate) fn of_constant(source: &Source, name: &str) -> Option<Self> {
        if !is_source_code(source.file_name()) {
            return None;
        }
        let text = without_comments(source.file_name(), source.bytes());
        let uses = Self::of(&text, &accesses_to_constant(&text, name))?;
        Some(Self { declares_constant: declares(&text, name), ..uses })
    }

    fn of(text: &str, accesses: &[(usize, Access<'_>)]) -> Option<Self> {
        let statements = || accesses.chunk_by(|(first, _), (next, _)| is_one_statement(&text[*first..*next]));
        let strongest =
            |has_dot| statements().filter_map(|statement| use_in_statement(statement, has_dot)).max();
        let constants = accesses.iter().filter_map(|(_, access)| match access {
            Access::Named(name) => Some((*name).to_owned()),
            _ => None,
        });
        Some(Self {
            with_dot: strongest(true)?,
            without_dot: strongest(false)?,
            constants: constants.collect(),
            declares_constant: false,
        })
    }

    pub(crate) fn strongest(&self, key: &str) -> KeyUse {
        if key.contains('.') { self.with_dot } else { self.without_dot }
    }
}

fn use_in_statement(accesses: &[(usize, Access<'_>)], has_dot: bool) -> Option<KeyUse> {
    let of_access = |(_, access): &(usize, Access<'_>)| match access {
        Access::Read => Some(KeyUse::LookedUp),
        Access::Fetched if has_dot => Some(KeyUse::LookedUp),
        Access::Fetched | Access::Passed => Some(KeyUse::Passed),
        Access::Named(_) => Some(KeyUse::InConstant),
        Access::Written(_) | Access::Other => None,
    };
    let strongest = accesses.iter().filter_map(of_access).max()?;
    let is_copied =
        strongest != KeyUse::InConstant && accesses.iter().any(|access| of_access(access).is_none());
    Some(if is_copied { KeyUse::Copied } else { strongest })
}

/// Whether each line of `text` continues the one before it, as in a wrapped call, assignment or XML element.
fn is_one_statement(text: &str) -> bool {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.clone().zip(lines.skip(1)).all(|(line, next)| {
        line.ends_with([',', '(', '=', ':', '"']) || line.ends_with("\">") || next.starts_with(['.', ','])
    })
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
        || (line.starts_with("image:") && (line.contains("zookeeper") || is_not_a_client(line, "")))
}

/// Returns the lines of the block two levels above a line, such as its Compose service, or else all lines.
fn block_around<'a>(lines: &'a [&'a str], index: usize) -> &'a [&'a str] {
    let indent = |index: usize| lines[index].len() - lines[index].trim_start_matches([' ', '-']).len();
    let parent = |index: usize| (0..index).rfind(|above| indent(*above) < indent(index));
    let Some(start) = parent(index).and_then(parent) else { return lines };
    &lines[start..(index..lines.len()).find(|below| indent(*below) <= indent(start)).unwrap_or(lines.len())]
}
