//! Finds the containers of a file, and the names that connect a program to Kafka: an address, a group or a topic.

use super::{
    comments::without_comments,
    names::strip_ending,
    occurrence::for_each_name,
    outline::{Line, Outline},
};
use crate::base::source::{Source, Span};

/// The endings of the names of an address, a group or a topic.
const CONNECTION_NAMES: [&str; 8] = [
    "bootstrapserver",
    "bootstrapservers",
    "brokerlist",
    "brokers",
    "groupid",
    "topic",
    "topics",
    "zookeeperconnect",
];

/// The keys with which a container imports variables. `: *` refers to a YAML anchor.
const IMPORTS: [&str; 4] = ["envFrom", "env_file", "extends:", ": *"];

/// The containers of a file, and its names of addresses, groups and topics.
#[derive(Default)]
pub(crate) struct Connections {
    /// The offsets of the names of addresses, groups and topics.
    names: Vec<usize>,
    pub(crate) containers: Vec<Container>,
}

/// A container in a Compose file or a manifest.
pub(crate) struct Container {
    /// The last part of the image's name without its tag, if the image is written out.
    pub(crate) image: Option<String>,
    /// The name of its Compose service or its workload. Another file may change the container under this name.
    pub(crate) name: Option<String>,
    pub(crate) span: Span,
    /// Whether it takes variables from a file, a `ConfigMap`, a Secret or an anchor without naming them.
    pub(crate) imports_variables: bool,
}

impl Connections {
    pub(crate) fn of(source: &Source) -> Self {
        let text = without_comments(source.file_name(), source.bytes());
        let outline = Outline::new(&text);
        let is_connection =
            |name: &str| CONNECTION_NAMES.iter().any(|ending| strip_ending(name, ending).is_some());

        let mut connections = Self::default();
        for (index, line) in outline.lines.iter().enumerate() {
            for_each_name(line.code, index, is_connection, |_, offset| {
                connections.names.push(line.span.start + offset);
            });

            let image = line.value_of("image").or_else(|| line.inline_image());
            if image.is_none() && line.value_of("build").is_none() {
                continue;
            }
            let section = outline.section(index);
            let section_text = &text[section.span.start..section.span.end];
            let literal_image = if section.has_literal_image { image } else { None };
            connections.containers.push(Container {
                image: literal_image.map(|image| short_name(image).into()),
                name: workload_name(&outline, index).map(Into::into),
                span: section.span,
                imports_variables: IMPORTS.iter().any(|marker| section_text.contains(marker)),
            });
        }
        connections
    }

    /// Returns the lines of `source` with an address, a group or a topic.
    #[cfg(feature = "system")]
    pub(crate) fn lines(&self, source: &Source) -> Vec<String> {
        self.names
            .iter()
            .map(|offset| source.text(source.whole_line(*offset)).trim_end().to_owned())
            .collect()
    }

    pub(crate) fn has_any(&self) -> bool {
        !self.names.is_empty()
    }

    pub(crate) fn has_any_in(&self, span: Span) -> bool {
        self.names.iter().any(|offset| span.contains(*offset))
    }

    /// Returns the container around an offset, if its image is written out.
    pub(crate) fn container_at(&self, offset: usize) -> Option<&Container> {
        self.containers.iter().rfind(|container| container.image.is_some() && container.span.contains(offset))
    }
}

impl Container {
    /// Returns its image and its name. A container that shares either may be the same service.
    pub(crate) fn labels(&self) -> impl Iterator<Item = &String> {
        self.image.iter().chain(&self.name)
    }
}

/// Returns the `metadata.name` of the document around a line, or else the key above the line.
fn workload_name<'a>(outline: &Outline<'a>, index: usize) -> Option<&'a str> {
    let start = &outline.lines[index];
    let is_manifest = outline.path(index).any(|line| line.code == "spec:");
    if !is_manifest {
        return outline.lines[start.parent?].code.split(':').next();
    }

    let document = outline.lines[start.document..].iter().take_while(|line| line.document == start.document);
    let is_in_metadata =
        |line: &Line<'_>| line.parent.is_some_and(|parent| outline.lines[parent].code == "metadata:");
    document.filter(|line| is_in_metadata(line)).find_map(|line| line.value_of("name"))
}

fn short_name(image: &str) -> &str {
    let last = image.trim_matches([' ', '"', '\'']).rsplit('/').next().unwrap_or(image);
    last.split([':', '@']).next().unwrap_or(last)
}
