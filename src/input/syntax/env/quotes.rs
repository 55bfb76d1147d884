//! Finds the end of a quoted value.

/// Returns the offset of the closing quote. Backslash escapes apply only within double quotes.
pub(super) fn find_closing_quote(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    text.char_indices().find_map(|(at, char)| {
        let closes = char == quote && !is_escaped;
        is_escaped = quote == '"' && char == '\\' && !is_escaped;
        closes.then_some(at)
    })
}
