//! Shortens a pair of values, so that the part in which they differ stays visible.

/// The length from which the package of a class is left out.
const LONG_CLASS_CHARS: usize = 30;

/// Returns both values with at most `most` characters, apart from their ellipses.
pub(in crate::render::check) fn shorten(values: &[String; 2], most: usize) -> [String; 2] {
    let simple = values.each_ref().map(|value| without_package(value).unwrap_or_else(|| value.clone()));
    let values = if simple[0] == simple[1] { values } else { &simple };

    let common = values[0].chars().zip(values[1].chars()).take_while(|(old, new)| old == new).count();
    let longest = values.iter().map(|value| value.chars().count()).max().unwrap_or(0);
    let skipped = longest.saturating_sub(most).min(common.saturating_sub(most / 4));

    values.each_ref().map(|value| {
        let rest: Vec<char> = value.chars().skip(skipped).collect();
        let start = if skipped > 0 { "…" } else { "" };
        if rest.len() <= most {
            return format!("{start}{}", String::from_iter(rest));
        }
        // The end has the default of a placeholder, or the name of a file.
        let kept_at_end = most / 3;
        let [head, tail] =
            [&rest[..most - kept_at_end], &rest[rest.len() - kept_at_end..]].map(String::from_iter);
        format!("{start}{head}…{tail}")
    })
}

/// Returns the simple name of a long class name after an ellipsis.
fn without_package(value: &str) -> Option<String> {
    let (package, name) = value.rsplit_once('.')?;
    let is_class = value.chars().all(|next| next.is_ascii_alphanumeric() || matches!(next, '.' | '_' | '$'))
        && package.starts_with(|first: char| first.is_ascii_lowercase())
        && name.starts_with(|first: char| first.is_ascii_uppercase());
    (is_class && value.len() > LONG_CLASS_CHARS).then(|| format!("…{name}"))
}
