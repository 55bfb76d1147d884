//! Digests the values of a patch or an override, so that baselines and `--diff-base` notice an edit.

use sha2::{Digest, Sha256};

use super::strict_yaml::Tree;
use crate::input::search::{guarantee_key, tuning_key, words};

/// Returns one line for each line of each scalar, prefixed with the keys and names above it.
pub(super) fn flatten(tree: &Tree, prefix: &str) -> Vec<String> {
    // The end of a path is enough to recognise a setting, and bounds the size of the result.
    let prefix = format!("{prefix} {}", tree.string("name"));
    let prefix = &prefix[prefix.char_indices().rev().nth(200).map_or(0, |(at, _)| at)..];
    if tree.is_scalar() {
        let mut previous = "";
        // In embedded YAML, a variable's value follows its name.
        let lines = tree.text.split('\n').map(|line| {
            let name = Some(std::mem::replace(&mut previous, line)).filter(|above| above.contains("name:"));
            format!("{prefix} {} {line}", name.unwrap_or_default())
        });
        return lines.collect();
    }
    let children = tree.fields().chain(tree.items.iter().map(|item| ("", item)));
    children.flat_map(|(key, child)| flatten(child, &format!("{prefix} {key}"))).collect()
}

/// Digests the lines that name a client setting, or all if there is none or `keeps_all` is set. Two bytes are too few
/// to recover a secret from.
pub(super) fn digest(mut lines: Vec<String>, keeps_all: bool) -> u16 {
    let decides =
        |line: &String| words(line).any(|word| guarantee_key(word).is_some() || tuning_key(word).is_some());
    if !keeps_all && lines.iter().any(decides) {
        lines.retain(decides);
    }
    lines.sort();
    let hash = Sha256::digest(lines.join("\n"));
    u16::from_be_bytes([hash[0], hash[1]])
}
