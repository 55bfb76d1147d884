//! Helpers for formatting names and lists as Rust source.

/// The `expect` message for writes to a `String`, which cannot fail.
pub(super) const INFALLIBLE: &str = "a String takes every write";

/// Returns the path of a key's constant: `key::LINGER_MS` for `linger.ms`.
pub(super) fn key_constant(key: &str) -> String {
    format!("key::{}", key.replace('.', "_").to_uppercase())
}

/// Converts kebab case to camel case: `below-min` becomes `BelowMin`.
pub(super) fn camel_case(name: &str) -> String {
    name.split('-')
        .map(|word| {
            let mut chars = word.chars();
            chars.next().map_or_default(|first| first.to_uppercase().chain(chars).collect::<String>())
        })
        .collect()
}

/// Formats `items` as comma-separated array elements, without the brackets.
pub(super) fn comma_list<T>(items: &[T], render: impl Fn(&T) -> String) -> String {
    items.iter().map(render).collect::<Vec<_>>().join(", ")
}

/// Formats `value` as a `Some(…)` or `None` expression.
pub(super) fn option_expr<T>(value: Option<T>, render: impl Fn(T) -> String) -> String {
    value.map_or("None".into(), |value| format!("Some({})", render(value)))
}
