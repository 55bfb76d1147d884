//! Splits and normalises property names as Spring does.

/// Splits a property name into its elements at dots and brackets. Dots inside brackets do not split.
pub(super) fn elements(name: &str) -> Vec<&str> {
    let mut elements = Vec::new();
    let mut rest = name;
    while !rest.is_empty() {
        let bracketed = rest.strip_prefix('[').and_then(|inner| inner.split_once(']'));
        let (element, after) = bracketed.unwrap_or_else(|| {
            let end = rest.find(['.', '[']).unwrap_or(rest.len());
            rest.split_at(end)
        });
        if !element.is_empty() {
            elements.push(element);
        }

        let next = after.strip_prefix('.').unwrap_or(after);
        // An unclosed bracket is part of the name.
        let is_stuck = next.len() == rest.len();
        if is_stuck {
            elements.push(rest);
            break;
        }
        rest = next;
    }
    elements
}

/// Converts a name element to its documented form, so `sessionTimeoutMs` becomes `session-timeout-ms`.
pub(super) fn to_kebab_case(element: &str) -> String {
    let mut name = String::with_capacity(element.len() + 4);
    let mut before = '-';
    for char in element.chars() {
        if char.is_ascii_uppercase() && before.is_ascii_lowercase() {
            name.push('-');
        }
        name.push(if char == '_' { '-' } else { char.to_ascii_lowercase() });
        before = char;
    }
    name
}

/// Strips the `spring.kafka.` prefix and returns the rest in kebab case, as Spring Boot documents it. Returns
/// `None` if the prefix is missing.
#[must_use]
pub(crate) fn kafka_property_name(name: &str) -> Option<String> {
    let names = elements(name);
    let [first, second, rest @ ..] = &names[..] else { return None };
    let has_prefix =
        first.eq_ignore_ascii_case("spring") && second.eq_ignore_ascii_case("kafka") && !rest.is_empty();
    has_prefix.then(|| rest.iter().map(|name| to_kebab_case(name)).collect::<Vec<_>>().join("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_keep_dots_together() {
        for (name, expected) in [
            ("spring.kafka.producer.acks", &["spring", "kafka", "producer", "acks"][..]),
            ("a.properties[x.y]", &["a", "properties", "x.y"]),
            ("a.properties.[x.y].z", &["a", "properties", "x.y", "z"]),
            ("a.servers[0]", &["a", "servers", "0"]),
            ("a..b.", &["a", "b"]),
            ("a[b", &["a", "[b"]),
            ("", &[]),
        ] {
            assert_eq!(elements(name), expected, "{name}");
        }
    }

    #[test]
    fn word_separators_and_case_are_ignored() {
        for name in ["bootstrap-servers", "bootstrapServers", "bootstrap_servers", "BOOTSTRAPSERVERS"] {
            assert_eq!(crate::input::frameworks::config_source::relaxed_name(name), "bootstrapservers");
        }
        for name in ["session-timeout-ms", "sessionTimeoutMs", "SESSION_TIMEOUT_MS"] {
            assert_eq!(to_kebab_case(name), "session-timeout-ms");
        }
    }
}
