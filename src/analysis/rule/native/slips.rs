//! Recognises the slips in a key's name that are more than a wrong letter, in the same way for every role.

use super::foreign::{Foreign, KeyOwner};
use crate::{
    analysis::rule::{definition::FileRule, input::RuleInput, nearest},
    input::client::ClientEntry,
    kafka::KeyId,
};

/// Names that applications and connectors commonly define themselves, although they resemble a key.
const OWN_NAMES: [&str; 2] = ["topic.regex", "window.size"];

/// Returns the key among `known_keys` that `name`, the end of an entry's key, stands for, and the rule that reports the
/// slip in `file`.
pub(super) fn find_slip(
    file: &RuleInput<'_>,
    entry: ClientEntry<'_>,
    name: &str,
    known_keys: impl Iterator<Item = &'static str>,
) -> Option<(FileRule, &'static str)> {
    // Under its own prefix, an application chooses its own names.
    if file.is_prefixed() {
        return None;
    }
    let (rule, key) = closest_by_slip(name, known_keys)?;
    // Beside the real key, the name is probably the application's.
    (!file.has(key) || file.fails_to_override(entry, key)).then_some((rule, key))
}

/// Like [`find_slip`], but without regard to the rest of the file.
pub(super) fn closest_by_slip(
    name: &str,
    known_keys: impl Iterator<Item = &'static str>,
) -> Option<(FileRule, &'static str)> {
    let listed = Foreign::named(name);
    if KeyId::named(name).is_some()
        || listed.is_some_and(|listed| listed.whose != KeyOwner::Typo)
        || OWN_NAMES.contains(&name)
    {
        return None;
    }
    // Quotes have their own rule.
    if name.starts_with(['"', '\'']) {
        return None;
    }

    let listed = listed.and_then(|listed| listed.meant).map(KeyId::name);
    let dotted = to_dotted(name);
    let mut closest = None;
    for key in known_keys {
        if key == name {
            return None;
        }

        let is_in_other_style = key.len() == dotted.len()
            && key.replace(['_', '-'], ".").eq_ignore_ascii_case(&dotted)
            && key.contains('.');
        let is_similar =
            || name.contains('.') && (lacks_unit(name, key) || nearest::has_same_stems(name, key));
        if is_in_other_style {
            closest = Some((FileRule::KeyInOtherStyle, key));
        } else if listed == Some(key) || is_similar() {
            closest.get_or_insert((FileRule::MisspeltKey, key));
        }
    }
    closest
}

fn lacks_unit(name: &str, key: &str) -> bool {
    matches!(key.strip_prefix(name), Some(".ms" | ".bytes" | ".seconds"))
}

/// Converts a name such as `bootstrap_servers`, `BOOTSTRAP-SERVERS` or `bootstrapServers` to Kafka's style.
pub(super) fn to_dotted(name: &str) -> String {
    let mut dotted = String::with_capacity(name.len() + 4);
    let camel = name.starts_with(|char: char| char.is_ascii_lowercase()) && !name.contains(['_', '-', '.']);
    for char in name.chars() {
        match char {
            '_' | '-' => dotted.push('.'),
            char if camel && char.is_ascii_uppercase() => dotted.extend(['.', char.to_ascii_lowercase()]),
            char => dotted.push(char.to_ascii_lowercase()),
        }
    }
    dotted
}
