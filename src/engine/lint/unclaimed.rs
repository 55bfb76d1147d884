//! Finds delivery settings in configuration files that reach no known client.
//!
//! The search uses only lines and indentation, independently of the readers, so it also finds settings that
//! they miss.

use std::{collections::HashSet, sync::Arc};

use super::{
    loaded::{Interest, LoadedFile},
    test_paths::is_test_path,
};
use crate::{
    base::source::{Source, Span},
    input::{
        assembly::{Files, InputKind},
        client::{LayerSetting, LayeredClient},
        document::{Document, Gap},
    },
    model::classify::Kind,
};

const KEYS: [&str; 4] = ["acks", "enable.auto.commit", "enable.idempotence", "isolation.level"];
const EXTENSIONS: [&str; 6] = ["conf", "env", "ini", "properties", "yaml", "yml"];
/// Key prefixes that are skipped because a framework's reader handles them.
const FRAMEWORKS: [&str; 6] = ["%", "camel", "micronaut", "mp.", "quarkus", "spring"];

/// Finds the lines that set one of [`KEYS`], in any spelling, under a name that suggests a Kafka client.
/// Endpoints in Camel's YAML routes are included.
pub(super) fn find_delivery_settings(source: &Source) -> Vec<(Span, &'static str)> {
    let name = source.file_name();
    let is_candidate = name.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.contains(&extension))
        && source.contains_any(&["acks", "Acks", "ACKS", "dempoten", "DEMPOTEN", "ommit", "OMMIT", "uri:"])
        && source.contains_any(&["afka", "AFKA", "ootstrap"]);
    let Some(text) = is_candidate.then(|| str::from_utf8(source.bytes()).ok()).flatten() else {
        return Vec::new();
    };
    let (mut sites, mut parents, mut end) = (Vec::new(), Vec::<(usize, String)>::new(), 0);
    for line in text.split_inclusive('\n') {
        end += line.len();
        let code = line.trim_start_matches([' ', '\t', '-']);
        let Some((raw_key, value)) =
            code.split_once([':', '=', '{']).filter(|_| !code.starts_with(['#', '/', '!']))
        else {
            continue;
        };
        let (indent, raw_key) = (line.len() - code.len(), raw_key.trim_end());
        parents.truncate(parents.partition_point(|(outer, _)| *outer < indent));
        parents.push((indent, raw_key.to_ascii_lowercase()));
        let is_about_kafka = || {
            let names = || parents.iter().map(|(_, name)| name.as_str());
            names()
                .chain([name])
                .any(|name| ["afka", "producer", "consumer"].iter().any(|word| name.contains(word)))
                && !FRAMEWORKS.iter().any(|start| parents[0].1.starts_with(start) || parents[0].1 == "mp")
        };
        let key = KEYS.into_iter().find(|key| ends_with_key(raw_key, key));
        let key = key.filter(|_| !value.trim().is_empty() && is_about_kafka());
        let topic =
            value.trim().trim_start_matches(['"', '\'']).strip_prefix("kafka:").filter(|_| raw_key == "uri");
        let is_endpoint = topic
            .is_some_and(|topic| !topic.starts_with(|first: char| first.is_ascii_digit() || first == '/'));
        if let Some(key) = key.or(is_endpoint.then_some("a Camel endpoint")) {
            sites.push((Span::new(end - code.len(), end - code.len() + raw_key.len()), key));
        }
    }
    sites
}

/// Whether `name` ends with the words of `key`, ignoring case and separators.
fn ends_with_key(name: &str, key: &str) -> bool {
    let mut rest = name.as_bytes();
    for word in key.rsplit('.') {
        let end = rest.iter().rposition(u8::is_ascii_alphanumeric).map_or(0, |last| last + 1);
        match end.checked_sub(word.len()) {
            Some(start) if rest[start..end].eq_ignore_ascii_case(word.as_bytes()) => rest = &rest[..start],
            _ => return false,
        }
    }
    let is_capital = name.as_bytes()[rest.len()].is_ascii_uppercase();
    !name.contains(' ')
        && rest
            .last()
            .is_none_or(|last| !last.is_ascii_alphabetic() || is_capital && last.is_ascii_lowercase())
}

/// Adds a gap for each delivery setting whose line does not contribute to any client.
pub(super) fn add_gaps(files: &mut [LoadedFile], cache: &Files) {
    let has_chosen_profiles = cache.project().profiles().is_some();
    let is_searched = |file: &LoadedFile| {
        let is_plain_client = file.has_clients() && file.document.parts().is_empty();
        let applied = &file.task.applied;
        let path = file.task.input.shown.trim_start_matches("../");
        file.interest == Interest::Requested
            && !file.document.has_parse_error()
            && file.document.gaps().iter().all(|gap| gap.kind != Gap::LIMIT)
            && applied.settings.preset.value.inputs().contains(InputKind::UnclaimedSettings)
            && !(is_plain_client || file.is_claimed && has_chosen_profiles || is_test_path(path.as_ref()))
            && (file.is_claimed || !matches!(file.classification.kind, Kind::Dialect(_)))
    };
    let searched = files.iter().enumerate().filter(|(_, file)| is_searched(file));
    let mut found: Vec<_> =
        searched.map(|(index, file)| (index, find_delivery_settings(file.document.source()))).collect();
    found.retain(|(_, sites)| !sites.is_empty());
    let claimed = if found.is_empty() { HashSet::new() } else { claimed_lines(files) };
    for (index, sites) in found {
        let source = files[index].document.source();
        let sites = sites.into_iter();
        #[cfg(feature = "tree-sitter")]
        let sites = sites.filter(|(span, _)| !is_bound_by_module(source, *span, cache));
        let gaps = sites.filter_map(|(span, key)| {
            let reason = format!("{key} is set, but no client is known to receive it");
            (!claimed.contains(&(source.name().to_owned(), source.line_at(span.start))))
                .then(|| Gap::new("unclaimed-setting", "settings of unknown clients", reason).at(span))
        });
        files[index].document = Arc::new(files[index].document.copy().with_gaps(gaps));
    }
}

/// Whether a line gives one of Spring Boot's variables to a module. The module's clients are known even if their
/// factory beans ignore it.
#[cfg(feature = "tree-sitter")]
fn is_bound_by_module(source: &Source, span: Span, files: &Files) -> bool {
    let (path, line) = (files.path(source), source.line_at(span.start));
    source.contains_any(&["SPRING_KAFKA_"])
        && crate::input::reader::linked_variables(&path, line, path.parent().unwrap_or(&path), files)
            .iter()
            .any(|(name, _)| name.starts_with("SPRING_KAFKA_"))
}

/// Returns the `(file, line)` pairs that either supply a client setting or are already reported as unchecked.
fn claimed_lines(files: &[LoadedFile]) -> HashSet<(String, usize)> {
    let mut lines = HashSet::new();
    let mut add =
        |source: &Source, span: Span| lines.insert((source.name().to_owned(), source.line_at(span.start)));
    for file in files {
        for span in file.document.gaps().iter().filter_map(|gap| gap.span) {
            add(file.document.source(), span);
        }
        for entry in file.document.parts().iter().flat_map(Document::entries) {
            let (source, span) = entry.document().locate(entry.key_span);
            add(source, span);
        }
        let clients = file.document.parts().iter().filter_map(Document::client);
        for location in clients.flat_map(LayeredClient::settings).filter_map(LayerSetting::location) {
            add(location.source(), location.entry().key_span);
            location.via.as_ref().map(|via| add(&via.source, via.span));
        }
    }
    lines
}
