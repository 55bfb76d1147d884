//! Finds the YAML documents that are schemas: CustomResourceDefinitions and OpenAPI descriptions.
//!
//! They name Kafka's settings without setting any, and are often most of the YAML in a repository.

use std::ops::Range;

use memchr::memmem;

/// Returns the ranges of `text` to parse: everything except the bodies of schema documents.
pub(super) fn non_schema_ranges(text: &str) -> Vec<Range<usize>> {
    let mut ranges = Vec::new();
    let mut start = 0;
    for schema in document_bodies(text).filter(|body| is_schema(&text[body.clone()])) {
        ranges.push(start..schema.start);
        start = schema.end;
    }
    ranges.push(start..text.len());
    ranges
}

/// Returns the ranges between `---` markers. YAML forbids such a line inside any scalar.
fn document_bodies(text: &str) -> impl Iterator<Item = Range<usize>> {
    const MARKER: &str = "\n---";
    let markers = memmem::find_iter(text.as_bytes(), MARKER)
        .filter(|at| text[at + MARKER.len()..].starts_with([' ', '\t', '\r', '\n']));
    markers.chain([text.len()]).scan(0, |start, end| Some(std::mem::replace(start, end + MARKER.len())..end))
}

fn is_schema(body: &str) -> bool {
    let mut kinds = top_level_values(body, "\nkind:");
    let is_schema = match kinds.next() {
        // With two kinds a marker is missing, which has to be reported.
        Some(kind) => kind == "CustomResourceDefinition" && kinds.next().is_none(),
        None => {
            top_level_values(body, "\npaths:").next().is_some()
                && top_level_values(body, "\nopenapi:").any(|version| version.starts_with("3."))
        }
    };
    // A suppression comment may apply to the whole file.
    is_schema
        && memmem::find_iter(body.as_bytes(), "ackward").all(|at| body[..at].ends_with(char::is_alphabetic))
}

/// Returns the values of an unindented key. `key` must include the preceding line feed.
fn top_level_values<'a>(body: &'a str, key: &'static str) -> impl Iterator<Item = &'a str> {
    let later = memmem::find_iter(body.as_bytes(), key).map(|at| &body[at + key.len()..]);
    let values = body.strip_prefix(&key[1..]).into_iter().chain(later);
    values.map(|rest| rest.lines().next().unwrap_or_default().trim_matches([' ', '\r', '"', '\'']))
}

#[cfg(test)]
mod tests {
    use super::*;

    const CRD: &str =
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec:\n  group: kafka\n";
    const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\ndata:\n  producer.properties: |\n    acks=1\n";

    fn strip_schemas(text: &str) -> String {
        non_schema_ranges(text).into_iter().map(|range| &text[range]).collect()
    }

    #[test]
    fn only_schema_documents_are_skipped() {
        assert_eq!(strip_schemas(CRD), "");
        assert_eq!(strip_schemas("openapi: '3.0.2'\npaths:\n  /kafka: {}\n"), "");
        for text in [
            CONFIG_MAP,
            &format!("{CRD}{CONFIG_MAP}"),
            &format!("# ackward: ignore-file[misspelt-key]\n{CRD}"),
            "kind: List\nitems:\n- kind: CustomResourceDefinition\n",
            "openapi:\n  title: orders\npaths: [a]\n",
        ] {
            assert_eq!(strip_schemas(text), text);
        }
    }
}
