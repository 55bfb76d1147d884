//! Finds the names of settings, whatever the syntax: `name:`, `NAME=`, `- "name":`, `# name=`.

use crate::{
    base::source::{Source, Span},
    base::text::is_key_char,
    kafka::{KeyId, is_public_setting, looks_like_name},
};

/// Calls `reveal` with the span of each suppression directive and setting name. If `any_name` is false, only
/// Kafka keys count as setting names.
pub(super) fn reveal_names(source: &Source, any_name: bool, mut reveal: impl FnMut(Span)) {
    let mut start = 0;
    for line in source.bytes().split(|byte| matches!(byte, b'\n' | b'\r')) {
        let indent = line.iter().take_while(|byte| b" \t-#!/*{[\"'".contains(byte)).count();
        let text = line[indent..].utf8_chunks().next().map_or("", |chunk| chunk.valid());
        if let Some(length) = directive_len(text).or_else(|| visible_assignment_len(text, any_name)) {
            reveal(Span::new(start, start + indent + length));
        }
        if any_name {
            for at in memchr::memchr2_iter(b'{', b',', line) {
                if let Some(length) = json_name_len(&line[at + 1..]) {
                    reveal(Span::new(start + at, start + at + 1 + length));
                }
            }
        }
        start += line.len() + 1;
    }
}

/// Returns the length of a leading `"name":`, including any whitespace before it.
fn json_name_len(bytes: &[u8]) -> Option<usize> {
    let quoted = bytes.trim_ascii_start().strip_prefix(b"\"")?;
    let (name, rest) = quoted.split_at(quoted.iter().position(|byte| !is_key_char(char::from(*byte)))?);
    let rest = rest.strip_prefix(b"\":")?;
    looks_like_name(name).then_some(bytes.len() - rest.len())
}

/// Returns the length of a leading `ackward: ignore[rule]`, excluding the free-text reason after it.
fn directive_len(text: &str) -> Option<usize> {
    if !text.starts_with("ackward:") {
        return None;
    }
    Some(text.find(']')? + 1)
}

/// Returns the length of a leading name and its separator, plus the value if that is a single word on the
/// allow list.
fn visible_assignment_len(text: &str, any_name: bool) -> Option<usize> {
    let bare = text.strip_prefix("export ").unwrap_or(text);
    let (name, rest) = bare.split_at(bare.find(|char| !is_key_char(char))?);
    let rest = rest.trim_start_matches(['"', '\'', ' ']);
    // `user:password` and the padding of Base64 are not assignments.
    let value = match rest.split_at_checked(1)? {
        (":", value) if value.is_empty() || value.starts_with([' ', '"', '{', '[']) => value,
        ("=", value) if !value.trim_matches(['=', '"', '\'', ',', ' ', '\\']).is_empty() => value,
        _ => return None,
    };

    let is_setting_name = KeyId::named(name).is_some() || (any_name && looks_like_name(name.as_bytes()));
    if !is_setting_name {
        return None;
    }

    let word = value.trim_matches([' ', '"', '\'', ',']);
    let is_word = word.chars().all(|char| is_key_char(char) || matches!(char, ':' | '/' | ','));
    Some(if is_word && is_public_setting(name, word) { text.len() } else { text.len() - value.len() })
}
