//! Reads a Compose file, Kubernetes manifests, a Helm template or flat YAML, with the files that it refers to.

use std::sync::Arc;

use super::{
    grammar::Yaml,
    parse::{Parsed, parse},
    placeholder::readable,
    template::{MaskedTemplate, is_template},
};
use crate::{
    container::{
        About, Contents, Deployment, MergeTags, Neighbours, Node, Part, clients_alone, clients_among,
        flat_map,
    },
    document::{Gap, Grammar, LARGEST, Reader, Syntax, SyntaxKind, SyntaxProblem},
    source::Source,
};

/// Returns `None` if reading the file on its own gives the same result.
///
/// `all_formats` enables templates and flat YAML. `env_grammar` makes the grammar of an `env_file`.
pub(crate) fn read_deployment(
    source: &Source,
    neighbours: &dyn Neighbours,
    all_formats: bool,
    env_grammar: fn(About) -> Box<dyn Grammar>,
) -> Option<Deployment> {
    let (text, invalid_byte) = source.as_utf8(LARGEST);
    if is_template(&text) {
        return all_formats.then(|| read_template(source, &text))?;
    }
    let (readable, opening) = readable(&text);
    let Parsed { documents, broken, comments, texts, uses, tags } = parse(&text, &readable, &opening).ok()?;
    let mut parts = clients_among(&documents, &tags, neighbours);
    let found = parts.len();
    parts.extend(documents.iter().filter(|_| all_formats).filter_map(flat_map));
    if broken.is_some() && parts.iter().all(|part| !part.needs_assembly()) && is_kafka_deployment(&text) {
        // The syntax error may hide every client, and it needs one to be reported on.
        parts.insert(0, Part::held_by("yaml", Some(Reader::Clients)).completed());
    }
    // An override file can remove every client that the file has on its own.
    let is_emptied =
        || parts.is_empty() && text.contains("services:") && !clients_alone(&documents).is_empty();
    if parts.len() == found && !parts.iter().any(Part::needs_assembly) && !is_emptied() {
        return None;
    }
    let mut contents = Contents::of(&documents, parts, comments);
    if let Some((span, because)) = invalid_byte.or(broken) {
        contents.whole.problem(SyntaxProblem { kind: SyntaxKind::Broken { because }, span, entry: None });
    }
    let (texts, uses): (Arc<[_]>, Arc<[_]>) = (texts.into(), uses.into());
    Some(contents.assemble(source, &|other_file, about| match other_file {
        None => Box::new(Yaml { about, texts: Arc::clone(&texts), uses: Arc::clone(&uses) }),
        Some(Syntax::Environment) => env_grammar(about),
        Some(_) => Box::new(Yaml { about, texts: Arc::default(), uses: Arc::default() }),
    }))
}

/// Passes the documents of a file to a function. Returns `None` for a template or invalid YAML.
pub(crate) fn inspect<T>(source: &Source, look: impl FnOnce(&[Node<'_>], &MergeTags) -> T) -> Option<T> {
    let (text, _) = source.as_utf8(LARGEST);
    if is_template(&text) {
        return None;
    }
    let (readable, opening) = readable(&text);
    let parsed = parse(&text, &readable, &opening).ok()?;
    parsed.broken.is_none().then(|| look(&parsed.documents, &parsed.tags))
}

/// Whether a text that could not be parsed shows signs of Kafka client settings.
pub(super) fn configures_client(text: &str) -> bool {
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

/// Whether Compose or Kubernetes reads the text as it is, and it configures a client.
fn is_kafka_deployment(text: &str) -> bool {
    configures_client(text)
        && text.lines().any(|line| ["services:", "apiVersion:"].iter().any(|key| line.starts_with(key)))
        && !["{{", "<%", "%{", "\n$", "#@", "..."].iter().any(|marker| text.contains(marker))
}

fn read_template(source: &Source, template: &str) -> Option<Deployment> {
    let masked = MaskedTemplate::new(template)?;
    let parsed = parse(&masked.text, &masked.text, &[]).ok().filter(|parsed| parsed.broken.is_none())?;
    let parts = clients_alone(&parsed.documents).into_iter().map(|part| {
        let is_open = part.span().is_some_and(|span| masked.may_add_settings(span));
        let insertion = part.last_key().and_then(|key| masked.last_insertion(key));
        let part = part.templated(template, &masked.holes).completed().overridable_before(insertion);
        if is_open { part.open("the template may add settings") } else { part }
    });
    let parts: Vec<Part<'_>> = parts.collect();
    if parts.is_empty() {
        return None;
    }
    let gap = Gap::new("template", "templates", "only literal, unconditional settings are checked");
    let contents = Contents { parts, whole: Part::default(), comments: parsed.comments };
    Some(contents.read_only(source, Syntax::Yaml).with_gaps([gap]))
}
