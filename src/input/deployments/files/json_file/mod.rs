//! Reads the connectors of a JSON file. Each is one part.

use memchr::memchr2;

use crate::{
    base::source::Source,
    input::{
        client::ParsedFile,
        deployments::container::{Contents, connectors},
        document::{MAX_OFFSET, Syntax, SyntaxKind, SyntaxProblem, unparsed_document},
        syntax::json::{
            SIZE_LIMIT,
            grammar::Json,
            parse::{ParsedJson, parse},
        },
    },
};

/// Substrings that mark a file as Kafka configuration. Files without one are common, and are skipped.
const KAFKA_MARKERS: [&str; 8] = [
    "BootstrapServers",
    "\"Kafka",
    "metadata.broker.list",
    "rdkafka",
    "connector.class",
    "bootstrap.servers",
    ".override.",
    "iceberg.kafka.",
];

/// Parses a JSON file. Accepts any bytes and runs in linear time.
#[must_use]
pub(crate) fn read(source: &Source) -> ParsedFile {
    // A .NET environment file may override one setting of a section without naming a broker.
    let may_override = source.file_name().starts_with("appsettings.")
        && source.contains_any(&["afka", "Acks", "Idempotence", "Producer", "Consumer"]);
    if !source.contains_any(&KAFKA_MARKERS) && !may_override {
        return unparsed_document(source, Syntax::Json).into();
    }

    let (text, encoding_error) = source.as_utf8(MAX_OFFSET);
    if is_shell_template(&text) {
        return unparsed_document(source, Syntax::Template).into();
    }
    let Some(ParsedJson { root, first_error, comments }) = parse(&text) else {
        return unparsed_document(source, Syntax::Data)
            .with_gaps(text.contains("\"connector.class\":").then(|| SIZE_LIMIT.exceeded()))
            .into();
    };

    let parts = root.as_ref().and_then(connectors).unwrap_or_default();
    let mut contents = Contents::of(root.as_slice(), parts, comments);
    if let Some((span, because)) = encoding_error.or(first_error) {
        contents.whole.problem(SyntaxProblem { kind: SyntaxKind::Broken { because }, span, entry: None });
    }
    contents.into_file(source, |about| Box::new(Json { about }))
}

/// Whether the text is a shell template: it has both a shell variable and `\$`, which is not a valid JSON
/// escape.
fn is_shell_template(text: &str) -> bool {
    let mut has_variable = false;
    let mut has_escaped_dollar = false;

    let mut at = 0;
    while let Some(distance) = memchr2(b'$', b'\\', &text.as_bytes()[at..]) {
        at += distance;
        let next = text.as_bytes().get(at + 1);
        if text.as_bytes()[at] == b'\\' {
            has_escaped_dollar |= next == Some(&b'$');
            at += 1;
        } else {
            has_variable |=
                next.is_some_and(|next| next.is_ascii_alphabetic() || matches!(next, b'_' | b'{'));
        }
        at = (at + 1).min(text.len());
    }

    has_variable && has_escaped_dollar
}

#[cfg(test)]
mod tests;
