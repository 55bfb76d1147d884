//! Regular expressions that are written like shell globs.

use super::mirror_maker::connectors::is_mirror;
use crate::analysis::{
    finding::{Outcome, Severity},
    rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        text::split_list,
    },
};

/// The keys that MirrorMaker 2 reads as lists of patterns, for the whole file or for a flow.
const MIRROR_KEYS: [&str; 6] =
    ["topics", "topics.exclude", "topics.blacklist", "groups", "groups.exclude", "groups.blacklist"];

pub(super) fn check_globs(cx: &mut FileContext<'_>) {
    let is_mirror = is_mirror(cx.file);
    for entry in cx.file.client.entries() {
        let in_flow = entry.key.split_once("->").and_then(|(_, rest)| rest.split_once('.'));
        let name = in_flow.map_or(entry.key, |(_, name)| name);
        let is_pattern = if is_mirror { MIRROR_KEYS.contains(&name) } else { name == "topics.regex" };
        if !is_pattern {
            continue;
        }
        let Some(value) = entry.literal() else { continue };

        // A comma separates the patterns of a list, but is part of a sink's pattern.
        let patterns: Vec<&str> = if is_mirror { split_list(value).collect() } else { vec![value] };
        let invalid = patterns.iter().find(|pattern| pattern.starts_with('*'));
        let Some(pattern) = invalid.or_else(|| patterns.iter().find(|pattern| is_glob(pattern))) else {
            continue;
        };
        cx.report_at(FileRule::PatternLikeAShells, entry)
            .grade_if(invalid.is_none(), Severity::Warning, Outcome::SilentlyDifferent)
            .variant(if invalid.is_none() { Variant::Repeats } else { Variant::Dangling })
            .arg(Argument::Part, pattern)
            .arg(Argument::Meant, pattern.replace('*', ".*"));
    }
}

/// Whether a pattern looks like a shell glob: `*` is its only special character.
fn is_glob(text: &str) -> bool {
    text.contains('*')
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'*' | b'-' | b'_'))
}
