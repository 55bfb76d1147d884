//! Runs the searches that apply to one file.

use std::sync::Arc;

use super::{
    comments::{settings_text, without_comments},
    dependencies::find_dependency,
    names::mentions,
    outline::Outline,
    scope::{addresses_count_in, only_quotes_settings, parts_to_search},
    settings::SettingSearch,
    signatures::find_tools,
    tools::{FRAMEWORK_CLIENTS, Tool},
    types::{Sign, Spelling, Subject},
    uses::{find_uses, has_type},
};
use crate::{
    base::source::{Source, Span},
    input::{
        frameworks::camel::find_endpoint_uri,
        layout::{FileType, is_module_file},
    },
};

const SYSTEM_PROPERTY: &str = "System.setProperty(";

/// The settings that a search looks for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SearchScope {
    /// The reader of source code accounts for the file's settings, except those that the code gives to a framework or to
    /// another program.
    BesideCodeReader,
    Whole,
    /// In code that mentions Kafka, a common word such as `acks` counts too. This is enough for a notice.
    Lenient,
    /// The file is known to configure a client, so a common word counts even if nothing mentions Kafka.
    OfClient,
}

/// Returns the signs in a file, in order. `path` is its path in the project.
///
/// `other_keys` count like delivery settings, but only under a framework's prefix.
pub(crate) fn search(
    source: &Source,
    path: &str,
    scope: SearchScope,
    other_keys: &[&'static str],
) -> Vec<Sign> {
    let name = source.file_name();
    let bytes = source.bytes();
    if only_quotes_settings(bytes) {
        return Vec::new();
    }

    let mut in_file = Vec::new();
    for part in parts_to_search(name, bytes) {
        for sign in search_part(name, &bytes[part.start..part.end], path, scope, other_keys) {
            in_file.push(if part.start == 0 { sign } else { sign.shifted(part.start) });
        }
    }
    in_file
}

fn search_part(
    name: &str,
    bytes: &[u8],
    path: &str,
    scope: SearchScope,
    other_keys: &[&'static str],
) -> Vec<Sign> {
    let is_read_as_code = scope == SearchScope::BesideCodeReader;
    let mut text = without_comments(name, bytes);
    let is_build = is_module_file(name);
    let extension = name.rsplit('.').next().unwrap_or_default();
    let is_code = FileType::of(name) == FileType::SourceCode;

    // These searches need no outline.
    let mut in_part = if is_code && !is_build { find_uses(&text, extension) } else { Vec::new() };
    in_part.extend(FRAMEWORK_CLIENTS.iter().filter_map(|client| find_framework_client(client, &text)));
    if let Some(span) = find_endpoint_uri(text.as_bytes()) {
        in_part.push(Sign { span, subject: Subject::Endpoint, role: None, section: Arc::default() });
    }

    if is_read_as_code
        && !is_build
        && !["SPRING_", "MP_MESSAGING_", "CONNECT_", SYSTEM_PROPERTY].iter().any(|start| text.contains(start))
    {
        return in_part;
    }

    if !is_code {
        text = settings_text(&text);
    }
    let outline = Outline::new(&text);
    let (tools, mut blocks) = if is_code || extension == "json" || FileType::of(name) == FileType::Script {
        Default::default()
    } else {
        find_tools(&outline, &text)
    };
    Span::merge_overlapping(&mut blocks);

    let is_of_client = scope == SearchScope::OfClient;
    let names_kafka =
        is_of_client || mentions(name, "kafka") || text.contains("afka") || text.contains("AFKA");
    let settings = SettingSearch {
        outline: &outline,
        path,
        other_keys,
        names_kafka,
        is_kafka_code: is_of_client || (scope == SearchScope::Lenient && is_code && names_kafka),
        mentions_kafka: names_kafka || text.contains("ootstrap") || text.contains("OOTSTRAP"),
        finds_addresses: !is_build && addresses_count_in(path, bytes),
    };

    // Keep the settings that neither a tool nor the reader of source code accounts for.
    let is_in_tool = |sign: &Sign| {
        let next = blocks.get(blocks.partition_point(|block| block.end <= sign.span.start));
        next.is_some_and(|block| block.start <= sign.span.start)
    };
    let is_system_property = |sign: &Sign| {
        matches!(sign.subject, Subject::Setting { spelling: Spelling::Property, .. })
            && text[..sign.span.start].trim_end_matches('"').trim_end().ends_with(SYSTEM_PROPERTY)
    };
    let is_unread = |sign: &Sign| {
        !is_read_as_code
            || is_build
            || matches!(sign.subject, Subject::Setting { spelling: Spelling::FrameworkVariable, .. })
            || is_system_property(sign)
    };
    in_part.extend(settings.run().into_iter().filter(|setting| is_unread(setting) && !is_in_tool(setting)));

    in_part.extend(tools);
    if is_build {
        in_part.extend(find_dependency(&outline, bytes));
    }
    in_part.sort_by_key(|sign| sign.span);
    in_part
}

fn find_framework_client(client: &'static Tool, text: &str) -> Option<Sign> {
    /// The type of each call's receiver costs a pass over the text, so any further call counts.
    const MAX_CALLS: usize = 64;
    if !text.contains(client.marker) {
        return None;
    }

    let mut matches = client.pattern.split('|').flat_map(|word| text.match_indices(word)).enumerate();
    let (_, (start, word)) = matches.find(|(count, (at, word))| {
        !word.starts_with('.') || *count >= MAX_CALLS || has_type(text, *at, client.marker)
    })?;
    let span = Span::new(start, start + word.len());
    Some(Sign { span, subject: Subject::Tool(client), role: client.role, section: Arc::default() })
}
