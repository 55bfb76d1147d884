//! Checks that new comments leave the values of a YAML file unchanged.

use super::tree::inspect;
use crate::{
    base::{source::Source, text::is_key_char},
    input::{
        document::starts_like_json,
        syntax::tree::{Content, Embedded, Member, Node, is_properties},
    },
};

/// The maximum nesting of embedded files whose contents are compared.
const MAX_DEPTH: usize = 4;

/// Whether `after` has the same values as `before`. Only embedded properties and YAML files may gain comments.
///
/// Returns `true` if `before` is not valid YAML, for example because it is a template.
pub(crate) fn has_same_values(before: &Source, after: &Source) -> bool {
    compare_files(before, after, 0).unwrap_or(true)
}

fn compare_files(before: &Source, after: &Source, depth: usize) -> Option<bool> {
    inspect(before, |old, _| inspect(after, |new, _| are_same("", old, new, depth)).unwrap_or(false))
}

fn are_same(name: &str, old: &[Node<'_>], new: &[Node<'_>], depth: usize) -> bool {
    old.len() == new.len() && old.iter().zip(new).all(|(old, new)| is_same(name, old, new, depth))
}

/// Compares two values of the key `name`.
fn is_same(name: &str, old: &Node<'_>, new: &Node<'_>, depth: usize) -> bool {
    // An alias is compared at its anchor.
    if old.is_alias && new.is_alias {
        return true;
    }

    let is_same_member = |(old, new): (&Member<'_>, &Member<'_>)| {
        old.name == new.name && is_same(&old.name, &old.value, &new.value, depth)
    };
    match (&*old.content, &*new.content) {
        (Content::Null, Content::Null) => true,
        (Content::List(old), Content::List(new)) => are_same(name, old, new, depth),
        (Content::Map(old), Content::Map(new)) => {
            old.len() == new.len() && old.iter().zip(new).all(is_same_member)
        }
        (Content::Lines(old), Content::Lines(new)) => {
            old.text() == new.text() || is_same_file(name, old, new, depth)
        }
        _ => old.text().is_some() && old.text() == new.text(),
    }
}

/// Whether two embedded files differ only in comments that their format allows.
fn is_same_file(name: &str, old: &Embedded, new: &Embedded, depth: usize) -> bool {
    if starts_like_json(old.text().as_bytes()) {
        return false;
    }
    if [".yaml", ".yml", "patch", "patchesStrategicMerge"].iter().any(|end| name.ends_with(end)) {
        let [old, new] = [old, new].map(|file| file.document().source());
        return depth < MAX_DEPTH && compare_files(old, new, depth + 1).unwrap_or(true);
    }
    // `sasl.jaas.config` and `jaas.conf` are only named like properties files.
    let is_properties = !name.contains("jaas") && (is_properties(name) || has_only_properties(old.text()));
    let [old, new] =
        [old, new].map(|file| file.document().entries().map(|entry| (entry.key, entry.marked_value())));
    is_properties && old.eq(new)
}

/// Whether each line of a text is a comment or one setting such as `linger.ms=5`, and so no option or shell command.
fn has_only_properties(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.all(|line| {
        line.split_once('=').is_some_and(|(key, _)| {
            key.starts_with(|first: char| first.is_ascii_lowercase())
                && key.trim_end().chars().all(is_key_char)
        })
    })
}
