//! Recognises JSON inside another format, where no comment may be added.

/// Whether embedded text starts like a JSON object or a list of objects. `{{` starts an action of a template.
pub(crate) fn starts_like_json(text: &[u8]) -> bool {
    let text = text.trim_ascii_start();
    let item = text.strip_prefix(b"[").map_or(text, <[u8]>::trim_ascii_start);
    item.starts_with(b"{") && !item.starts_with(b"{{")
}
