//! Converts between the spellings of property names.

/// Normalises a name for relaxed binding, so that `group-id`, `groupId` and `GROUP_ID` are equal.
pub(crate) fn relaxed_name(name: &str) -> String {
    let mut name = name.to_ascii_lowercase();
    name.retain(|char| !matches!(char, '-' | '_'));
    name
}

/// Converts a property name to an environment variable name, such as `SPRING_KAFKA_CONSUMER_GROUP_ID`.
pub(crate) fn variable_name(name: &str) -> String {
    name.replace(['.', '-', '"'], "_").to_ascii_uppercase()
}

/// Splits a comma-separated list, dropping empty items.
pub(crate) fn split_list(text: &str) -> Vec<String> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect()
}
