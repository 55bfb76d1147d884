//! Reads a Compose file, Kubernetes manifests, a Helm template or flat YAML, with the files that it refers to.

use std::sync::Arc;

use crate::{
    base::source::Source,
    input::{
        deployments::container::{
            Contents, Deployment, Neighbours, Part, ResourceRef, application_maps, find_clients,
            find_clients_with_neighbours, read_top_level_keys,
        },
        document::{ClientKind, Gap, Host, MAX_OFFSET, Syntax, unparsed_document},
        syntax::{
            env,
            tree::MergeTags,
            yaml::{
                grammar::Yaml,
                parse::{ParsedYaml, parse},
                template::MaskedTemplate,
                tree::{configures_client, with_tree},
            },
        },
    },
};

/// Substrings that mark a file as related to Kafka. A file without one is recognised only by its containers
/// and top-level keys.
const KAFKA_MARKERS: [&str; 6] =
    ["afka", "AFKA", "CONNECT_", "bootstrap.servers", ".properties", "platform.confluent.io"];

/// Reads the clients, workers and brokers of a file. Accepts any bytes and runs in linear time.
///
/// Returns `None` if the file only has maps under application-defined keys, because a framework that loads
/// the file may bind those.
pub(crate) fn read_deployment(source: &Source, neighbours: &dyn Neighbours) -> Option<Deployment> {
    let deployment = with_tree(source, |text, parsed| {
        let flat = parsed.documents.iter().filter_map(read_top_level_keys).collect();
        let parts = find_parts(source, text, parsed, neighbours, flat);
        // An override file can remove every client that the file has on its own.
        let is_emptied =
            || text.contains("services:") && find_clients(&parsed.documents).iter().any(Part::is_container);
        (!parts.iter().all(Part::is_application_defined) || is_emptied())
            .then(|| assemble(source, parsed, parts))
    });
    deployment.unwrap_or_else(|document| {
        let is_template = document.syntax() == Syntax::Template;
        is_template.then(|| read_template(source, neighbours))?
    })
}

/// Reads a file outside a project. Unlike [`read_deployment`], it skips templates and client keys at the top level.
pub(crate) fn read_standalone(source: &Source, neighbours: &dyn Neighbours) -> Deployment {
    read_if_kafka_related(source, |text, parsed| find_parts(source, text, parsed, neighbours, Vec::new()))
}

/// Reads client settings from the maps under application-defined keys in an application's YAML file.
pub(crate) fn read_custom_maps(source: &Source) -> Deployment {
    read_if_kafka_related(source, |_, parsed| parsed.documents.iter().flat_map(application_maps).collect())
}

/// Parses the file only if it contains a Kafka marker, because most YAML in a repository is unrelated to
/// Kafka.
fn read_if_kafka_related(
    source: &Source,
    find: impl for<'a> FnOnce(&str, &'a ParsedYaml<'_>) -> Vec<Part<'a>>,
) -> Deployment {
    if !source.contains_any(&KAFKA_MARKERS) {
        return Deployment::without_clients(unparsed_document(source, Syntax::Yaml));
    }
    with_tree(source, |text, parsed| assemble(source, parsed, find(text, parsed)))
        .unwrap_or_else(|document| Deployment::without_clients(*document))
}

/// Returns the parts of a file, followed by `flat`, which holds the clients whose keys are at the top level.
fn find_parts<'a>(
    source: &Source,
    text: &str,
    parsed: &'a ParsedYaml<'_>,
    neighbours: &dyn Neighbours,
    flat: Vec<Part<'a>>,
) -> Vec<Part<'a>> {
    let mut parts = find_clients_with_neighbours(&parsed.documents, &parsed.tags, neighbours);

    let is_about_kafka = !flat.is_empty()
        || parts.iter().any(|part| part.is_container() || !part.gaps.is_empty())
        || (!parts.is_empty() && source.contains_any(&KAFKA_MARKERS));
    if !is_about_kafka {
        parts.clear();
    }
    parts.extend(flat);

    if parsed.first_error.is_some() && !parts.iter().any(Part::is_known_client) && is_kafka_deployment(text) {
        // The syntax error may hide every client, so add one to report the error on.
        parts.insert(0, Part::new(Host::Yaml, Some(ClientKind::Clients)).with_external_settings());
    }
    parts
}

fn assemble<'a>(source: &Source, parsed: &'a ParsedYaml<'_>, parts: Vec<Part<'a>>) -> Deployment {
    let mut contents = Contents::of(&parsed.documents, parts, parsed.comments.clone());
    if let Some(error) = parsed.syntax_error() {
        contents.whole.problem(error);
    }
    let texts: Arc<[_]> = parsed.embedded.as_slice().into();
    let uses: Arc<[_]> = parsed.alias_uses.as_slice().into();
    contents.assemble(source, &|other_file, about| match other_file {
        None => Box::new(Yaml { about, embedded: Arc::clone(&texts), alias_uses: Arc::clone(&uses) }),
        Some(Syntax::Environment) => env::grammar_for(about),
        Some(_) => Box::new(Yaml { about, embedded: Arc::default(), alias_uses: Arc::default() }),
    })
}

/// Whether the text is a Compose or Kubernetes file that configures a client and has no template syntax.
fn is_kafka_deployment(text: &str) -> bool {
    configures_client(text) && is_plain_manifest(text)
}

/// Whether a Compose or Kubernetes file without template syntax has a syntax error.
pub(crate) fn is_invalid_manifest(source: &Source) -> bool {
    with_tree(source, |text, parsed| parsed.first_error.is_some() && is_plain_manifest(text)).unwrap_or(false)
}

fn is_plain_manifest(text: &str) -> bool {
    text.lines().any(|line| ["services:", "apiVersion:"].iter().any(|key| line.starts_with(key)))
        && !["{{", "<%", "%{", "\n$", "#@", "..."].iter().any(|marker| text.contains(marker))
}

/// The files beside a template. They only show how its keys are loaded, because their values may depend on rendering.
struct TemplateNeighbours<'a>(&'a dyn Neighbours);

impl Neighbours for TemplateNeighbours<'_> {
    fn consumer_image_in_any_file(&self, resource: &ResourceRef) -> Option<String> {
        self.0.consumer_image_in_any_file(resource)
    }
}

fn read_template(source: &Source, neighbours: &dyn Neighbours) -> Option<Deployment> {
    let template = &source.as_utf8(MAX_OFFSET).0;
    let masked = MaskedTemplate::new(template)?;
    let parsed = parse(&masked.text, &masked.text, &[]).ok().filter(|parsed| parsed.first_error.is_none())?;

    let parts =
        find_clients_with_neighbours(&parsed.documents, &MergeTags::new(), &TemplateNeighbours(neighbours));
    let parts = parts.into_iter().map(|part| {
        let is_open = part.span().is_some_and(|span| masked.may_add_settings(span));
        let insertion = part.last_key_offset().and_then(|key| masked.last_insertion(key));
        let part = part
            .mask_templated_values(template, &masked.holes)
            .with_external_settings()
            .with_override_offset(insertion);
        if is_open { part.with_unseen_settings("the template may add settings") } else { part }
    });
    let parts: Vec<Part<'_>> = parts.collect();
    if parts.is_empty() {
        return None;
    }

    let is_helm = source.contains_any(&[".Values", ".Release", ".Chart", "include \""]);
    let condition = if is_helm { " without --render" } else { "" };
    let gap = Gap::partly_read_template(condition);
    let contents = Contents { parts, whole: Part::default(), comments: parsed.comments };
    Some(contents.assemble_read_only(source, Syntax::Yaml).with_gaps([gap]))
}

#[cfg(test)]
mod tests;
