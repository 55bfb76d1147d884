//! Masks Maven placeholders such as `version: @project.version@`. A YAML value cannot start with `@`, but
//! many Spring files contain them.

use std::borrow::Cow;

/// Replaces the `@` of each Maven placeholder that starts a value with a letter, so that the text parses as
/// YAML. Returns the new text and the replaced offsets.
pub(super) fn mask_placeholders(text: &str) -> (Cow<'_, str>, Vec<usize>) {
    let offsets: Vec<usize> = memchr::memchr_iter(b'@', text.as_bytes())
        .filter(|at| placeholder_length(&text[*at..]) > 0 && starts_value(text, *at))
        .collect();
    if offsets.is_empty() {
        return (Cow::Borrowed(text), offsets);
    }
    let mut masked = String::with_capacity(text.len());
    let mut from = 0;
    for at in &offsets {
        masked.push_str(&text[from..*at]);
        masked.push(MASK);
        from = at + 1;
    }
    masked.push_str(&text[from..]);
    (Cow::Owned(masked), offsets)
}

/// The letter that replaces a placeholder's opening `@`.
const MASK: char = 'x';

/// Restores the masked placeholders in a parsed `scalar`. `offsets` are their positions in the original
/// `text`.
pub(super) fn restore_placeholders<'a>(
    text: &'a str,
    scalar: Cow<'a, str>,
    offsets: &[usize],
) -> Cow<'a, str> {
    offsets.iter().fold(scalar, |scalar, at| {
        let placeholder = &text[*at..*at + placeholder_length(&text[*at..])];
        scalar.replacen(&format!("{MASK}{}", &placeholder[1..]), placeholder, 1).into()
    })
}

/// Returns the length of the placeholder at the start of `text`, or 0 if there is none.
fn placeholder_length(text: &str) -> usize {
    let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_');
    let name = text.bytes().skip(1).take_while(|byte| is_name_byte(byte)).count();
    if name > 0 && text.as_bytes().get(name + 1) == Some(&b'@') { name + 2 } else { 0 }
}

/// Whether a value starts at `at`: after a colon or dash followed by whitespace, or in a flow list.
fn starts_value(text: &str, at: usize) -> bool {
    let before = text[..at].trim_end_matches([' ', '\t']);
    let follows_space = before.len() < at;
    before.ends_with(['[', ',']) || (follows_space && before.ends_with([':', '-']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_placeholders_that_start_a_value_are_masked() {
        for (text, expected) in [
            ("a: @b.c@", "a: xb.c@"),
            ("a: [@b@, @c@]", "a: [xb@, xc@]"),
            ("- @b@-1", "- xb@-1"),
            ("a: me@b.c", "a: me@b.c"),
            ("a: '@b@'", "a: '@b@'"),
            ("a: @b", "a: @b"),
            ("a: @@", "a: @@"),
        ] {
            let (masked, offsets) = mask_placeholders(text);
            assert_eq!(masked, expected);
            assert_eq!(restore_placeholders(text, masked, &offsets), text);
        }
    }
}
