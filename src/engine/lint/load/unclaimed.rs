//! Finds delivery settings in configuration files that reach no known client, and lists the clients of other tools.
//!
//! The search uses only lines and indentation, independently of the readers, so it also finds settings that
//! they miss.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{
    loaded::{Interest, LoadedFile},
    skipped::file_gaps,
};
use crate::{
    base::source::{Source, Span},
    engine::lint::parallel,
    input::{
        assembly::{Files, InputKind},
        client::{LayerSetting, LayeredClient},
        document::{Document, Gap},
        reader::{ToolClients, find_client_resources, find_delivery_variables, find_nested_connector},
    },
    kafka::DeliveryUse,
    model::classify::Kind,
};

/// The kind of gap for a delivery setting in a variable with an application's own prefix.
pub(super) const UNCLAIMED_VARIABLE: &str = "unclaimed-variable";

const EXTENSIONS: [&str; 6] = ["conf", "env", "ini", "properties", "yaml", "yml"];
/// Key prefixes that are skipped because a framework's reader handles them.
const FRAMEWORKS: [&str; 6] = ["%", "camel", "micronaut", "mp.", "quarkus", "spring"];

/// Finds the lines that set a delivery setting, in any spelling, under a name that suggests a Kafka client.
/// Endpoints in Camel's YAML routes are included.
fn find_delivery_settings(source: &Source) -> Vec<(Span, &'static str)> {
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
        let key = DeliveryUse::Unclaimed.keys().find(|key| ends_with_key(raw_key, key));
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

/// Whether [`add_gaps`] may list something in a file.
pub(super) fn may_have_gaps(source: &Source, cache: &Files) -> bool {
    !find_delivery_settings(source).is_empty()
        || !find_delivery_variables(source).is_empty()
        || find_nested_connector(source).is_some()
        || !find_client_resources(source, cache).is_empty()
        || ToolClients::find(source, cache).is_some()
}

/// The parts of a file that may need a gap.
struct Candidates {
    tools: Option<ToolClients>,
    connector: Option<Gap>,
    resources: Vec<(Gap, Span)>,
    settings: Vec<(Span, &'static str)>,
    variables: Vec<(Span, &'static str)>,
}

impl Candidates {
    fn find(file: &LoadedFile, cache: &Files) -> Option<Self> {
        let (source, inputs) = (file.document.source(), file.task.applied.settings.preset.value.inputs());
        if file.interest != Interest::Requested
            || !inputs.contains(InputKind::UnclaimedSettings)
            || file.document.gaps().iter().any(|gap| gap.kind == Gap::LIMIT)
            || file.task.is_test(&file.task.applied.project.here)
        {
            return None;
        }
        let (tools, mut settings, mut variables) = (ToolClients::find(source, cache), Vec::new(), Vec::new());
        let is_plain_client = file.has_clients() && file.document.parts().is_empty();
        let is_partly_read =
            file.document.has_parse_error() || file.is_claimed && cache.project().profiles().is_some();
        let is_listed =
            !file.is_claimed && tools.is_none() && matches!(file.classification.kind, Kind::Dialect(_));
        if !(is_plain_client || is_partly_read || is_listed) {
            settings = find_delivery_settings(source);
            if inputs.contains(InputKind::UnreadTools) {
                variables = find_delivery_variables(source);
            }
        }
        for sites in [&mut settings, &mut variables] {
            sites.retain(|(span, _)| tools.as_ref().is_none_or(|tools| !tools.cover(*span)));
        }
        let may_be_silent = inputs.contains(InputKind::UnreadTools) && tools.is_none() && !file.has_clients();
        let connector = may_be_silent
            .then(|| find_nested_connector(source))
            .flatten()
            .filter(|_| file_gaps(file).is_empty());
        let mut resources = find_client_resources(source, cache);
        if !resources.is_empty() {
            let mut listed = file_gaps(file);
            listed.extend(tools.iter().flat_map(|tools| &tools.gaps).chain(&connector).cloned());
            let sites = file.document.parts().iter().filter_map(|part| part.client()?.site);
            let sites: Vec<_> = sites.map(Some).chain(listed.iter().map(|gap| gap.span)).collect();
            resources.retain(|(_, resource)| {
                inputs.contains(InputKind::UnreadTools)
                    && !sites.iter().any(|site| site.is_none_or(|site| resource.contains(site.start)))
            });
        }
        (tools.is_some()
            || connector.is_some()
            || !resources.is_empty()
            || !settings.is_empty()
            || !variables.is_empty())
        .then_some(Self { tools, connector, resources, settings, variables })
    }
}

/// Adds a gap for each client of another tool, and for each delivery setting whose line does not contribute to
/// any client.
pub(super) fn add_gaps(files: &mut [LoadedFile], cache: &Files) {
    let found = parallel::map(files.iter().collect(), |file| Candidates::find(file, cache));
    let claimed = if found.iter().any(Option::is_some) { claimed_lines(files) } else { HashMap::new() };
    for (file, found) in files.iter_mut().zip(found) {
        let Some(Candidates { tools, connector, mut resources, mut settings, mut variables }) = found else {
            continue;
        };
        let source = file.document.source();
        let claim = |span: &Span| claimed.get(&(source.name().to_owned(), source.line_at(span.start)));
        variables.retain(|(span, _)| claim(span) != Some(&true));
        let lines: HashSet<usize> = variables.iter().map(|(span, _)| source.line_at(span.start)).collect();
        settings.retain(|(span, _)| claim(span).is_none() && !lines.contains(&source.line_at(span.start)));
        #[cfg(feature = "tree-sitter")]
        settings.retain(|(span, _)| !is_bound_by_module(source, *span, cache));
        resources.retain(|(_, resource)| {
            let mut lines = source.line_at(resource.start)..=source.line_at(resource.end);
            !settings.iter().chain(&variables).any(|(span, _)| resource.contains(span.start))
                && !lines.any(|line| claimed.get(&(source.name().to_owned(), line)) == Some(&true))
        });
        let gap = |kind, help| {
            move |(span, key)| {
                let reason = format!("{key} is set, but no client is known to receive it{help}");
                Gap::new(kind, "settings of unknown clients", reason).at(span)
            }
        };
        let help = "; link its container to the code with [[service]], or exclude the file";
        let document = tools
            .map_or_else(|| file.document.copy(), |tools| with_tool_gaps(file, tools))
            .with_gaps(connector)
            .with_gaps(resources.into_iter().map(|(gap, _)| gap))
            .with_gaps(settings.into_iter().map(gap("unclaimed-setting", "")))
            .with_gaps(variables.into_iter().map(gap(UNCLAIMED_VARIABLE, help)));
        file.document = Arc::new(document);
    }
}

/// Returns a file's document with a gap added for each client of another tool. These gaps replace a gap for the whole
/// file, unless the file also has other clients.
fn with_tool_gaps(file: &LoadedFile, tools: ToolClients) -> Document {
    let document = file.document.copy();
    let document = if file.has_clients() {
        document
    } else if tools.are_alone_in(document.source()) {
        document.without_gap_kinds(&["other-syntax", "template"])
    } else {
        document.with_gaps(file_gaps(file))
    };
    document.with_gaps(tools.gaps)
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

/// Returns the `(file, line)` pairs that either supply a setting or are already reported as unchecked. The value
/// is false if the setting belongs only to parts that are not clients.
fn claimed_lines(files: &[LoadedFile]) -> HashMap<(String, usize), bool> {
    let mut lines = HashMap::new();
    let mut add = |source: &Source, span: Span, is_client: bool| {
        *lines.entry((source.name().to_owned(), source.line_at(span.start))).or_insert(false) |= is_client;
    };
    for file in files {
        for span in file.document.gaps().iter().filter_map(|gap| gap.span) {
            add(file.document.source(), span, true);
        }
        for (index, part) in file.document.parts().iter().enumerate() {
            let is_client = file.classification.parts.get(index).unwrap_or(&file.classification).is_checked();
            for entry in part.entries() {
                let (source, span) = entry.document().locate(entry.key_span);
                add(source, span, is_client);
            }
            for location in
                part.client().into_iter().flat_map(LayeredClient::settings).filter_map(LayerSetting::location)
            {
                add(location.source(), location.entry().key_span, is_client);
                location.via.iter().for_each(|via| add(&via.source, via.span, is_client));
            }
        }
    }
    lines
}
