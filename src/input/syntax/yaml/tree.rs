//! Decodes and parses a YAML file for all its readers.

use std::collections::HashSet;

use super::{
    parse::{ParsedYaml, parse},
    placeholder::mask_placeholders,
    template::{MaskedTemplate, is_template},
};
use crate::{
    base::source::{Source, Span},
    input::{
        document::{Document, Limit, MAX_OFFSET, Syntax, SyntaxKind, SyntaxProblem, unparsed_document},
        syntax::tree::{MergeTags, Node},
    },
};

/// Parses a file and calls `read` with its text and tree. A callback is needed because the tree borrows from
/// the text.
///
/// For a template, or a file that exceeds a limit, the error is the empty document to use instead.
pub(crate) fn with_tree<T>(
    source: &Source,
    read: impl FnOnce(&str, &ParsedYaml<'_>) -> T,
) -> Result<T, Box<Document>> {
    let (text, invalid_byte) = source.as_utf8(MAX_OFFSET);
    if is_template(&text) {
        return Err(unparsed_document(source, Syntax::Template).into());
    }

    let (mut masked, placeholders) = mask_placeholders(&text);
    let mut passes = 0;
    loop {
        let parsed =
            parse(&text, &masked, &placeholders).map_err(|limit| oversized_document(source, &text, limit))?;
        passes += 1;
        if parsed.joined_comments.is_empty() || passes * text.len() > REPARSED_BYTES {
            return Ok(read(&text, &ParsedYaml { invalid_byte, ..parsed }));
        }

        // The parser rejects a comment without a space before it, so add the spaces and parse again.
        let mut separated = masked.to_string();
        for &at in &parsed.joined_comments {
            separate_comment(&mut separated, at);
        }
        drop(parsed);
        masked = separated.into();
    }
}

/// The maximum number of bytes to reparse in a file with many comments that lack a preceding space.
const REPARSED_BYTES: usize = 1 << 20;

/// Rewrites the comment at `at` to start with a space, preserving all offsets. SnakeYAML and libyaml accept
/// comments without one, as in `"a"# b`.
fn separate_comment(text: &mut String, at: usize) {
    let Some(comment) = text.get(at..).and_then(|rest| rest.strip_prefix('#')) else { return };
    let first =
        comment.chars().next().filter(|first| !matches!(first, '\n' | '\r')).map_or(0, char::len_utf8);
    text.replace_range(at..=at + first, &format!(" {}", "#".repeat(first)));
}

/// Parses a template with its actions masked, and calls `read` with its documents. Returns `None` for any other file.
pub(crate) fn inspect_template<T>(source: &Source, read: impl FnOnce(&[Node<'_>]) -> T) -> Option<T> {
    let (text, _) = source.as_utf8(MAX_OFFSET);
    if !is_template(&text) {
        return None;
    }

    let masked = MaskedTemplate::new(&text)?;
    let parsed = parse(&masked.text, &masked.text, &[]).ok()?;
    Some(read(&parsed.documents))
}

/// Parses a YAML file and calls `read` with its documents and merge tags. Returns `None` for a template or
/// invalid YAML.
pub(crate) fn inspect<T>(source: &Source, read: impl FnOnce(&[Node<'_>], &MergeTags) -> T) -> Option<T> {
    with_tree(source, |_, parsed| parsed.first_error.is_none().then(|| read(&parsed.documents, &parsed.tags)))
        .ok()?
}

/// Calls `read` with the documents of a YAML file, or of a template with its actions masked. Fails with the offset and the
/// cause of an error.
pub(crate) fn inspect_or_explain(
    source: &Source,
    mut read: impl FnMut(&[Node<'_>]),
) -> Result<(), (usize, String)> {
    if is_template(&source.as_utf8(MAX_OFFSET).0) {
        inspect_template(source, read);
        return Ok(());
    }
    let result = with_tree(source, |_, parsed| {
        let error = parsed.invalid_byte.as_ref().or(parsed.first_error.as_ref());
        read(&parsed.documents);
        error.map_or(Ok(()), |(span, cause)| Err((span.start, cause.clone())))
    });
    result.unwrap_or_else(|_| Err((0, "the file is too large or too deeply nested".into())))
}

impl ParsedYaml<'_> {
    /// Returns the error that would make the loading program reject the file, if any.
    pub(crate) fn syntax_error(&self) -> Option<SyntaxProblem> {
        let error = self.invalid_byte.as_ref().or(self.first_error.as_ref()).cloned();
        let (span, because) = error.or_else(|| duplicate_key_for_spring(&self.documents))?;
        Some(SyntaxProblem { kind: SyntaxKind::Broken { because }, span, entry: None })
    }
}

/// Finds a duplicate key in a Spring file, which Spring Boot has rejected since 2.0. Other readers use the
/// last value.
fn duplicate_key_for_spring(documents: &[Node<'_>]) -> Option<(Span, String)> {
    let is_for_spring =
        |root: &&Node<'_>| root.members().iter().any(|member| member.name.starts_with("spring"));
    documents.iter().filter(is_for_spring).find_map(duplicate_key)
}

/// The first key that occurs twice in one map.
fn duplicate_key(node: &Node<'_>) -> Option<(Span, String)> {
    let mut names = HashSet::new();
    // An alias is checked at its anchor. A key that is a collection has an empty name.
    let members = node.members().iter().filter(|member| !member.value.is_alias && !member.name.is_empty());
    let items = node.items().iter().filter(|item| !item.is_alias);
    members
        .clone()
        .find(|member| !names.insert(&*member.name))
        .map(|member| (member.name_span, format!("duplicate key {}", member.name.escape_debug())))
        .or_else(|| members.map(|member| &member.value).chain(items).find_map(duplicate_key))
}

/// Returns the empty document for a file that exceeds `limit`. The run fails only if the file seems to have
/// Kafka settings.
fn oversized_document(source: &Source, text: &str, limit: Limit) -> Document {
    let is_application = source.file_name().starts_with("application") || text.contains("spring");
    let has_settings = configures_client(text) || (is_application && text.contains("kafka"));
    unparsed_document(source, Syntax::Data).with_gaps(has_settings.then(|| limit.exceeded()))
}

/// Whether unparsed text appears to contain Kafka client settings.
pub(crate) fn configures_client(text: &str) -> bool {
    let markers = [
        "bootstrap.servers",
        "bootstrap-servers",
        "BOOTSTRAP_SERVERS",
        "CONNECT_PRODUCER_",
        "CONNECT_CONSUMER_",
        "SPRING_KAFKA_",
        "producer.properties",
        "consumer.properties",
        "apiVersion: kafka.strimzi.io/",
    ];
    markers.iter().any(|marker| text.contains(marker))
}
