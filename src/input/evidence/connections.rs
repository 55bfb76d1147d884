//! Finds the containers of a file, and the names that connect a program to Kafka: an address, a group or a topic.

use super::{comments::without_comments, names::strip_ending, occurrence::for_each_name, outline::Outline};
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

/// A container whose image is written out.
pub(crate) struct Container {
    /// The last part of the image's name, without its tag.
    pub(crate) image: String,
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
        let mut found = Self::default();
        for (index, line) in outline.lines.iter().enumerate() {
            for_each_name(line.code, index, is_connection, |_, offset| {
                found.names.push(line.span.start + offset)
            });
            let Some(image) = line.value_of("image").or_else(|| line.inline_image()) else { continue };
            let section = outline.section(index);
            if section.has_literal_image {
                let own = &text[section.span.start..section.span.end];
                let imports_variables = IMPORTS.iter().any(|marker| own.contains(marker));
                found.containers.push(Container {
                    image: short_name(image).into(),
                    span: section.span,
                    imports_variables,
                });
            }
        }
        found
    }

    pub(crate) fn has_any(&self) -> bool {
        !self.names.is_empty()
    }

    pub(crate) fn has_any_in(&self, span: Span) -> bool {
        self.names.iter().any(|offset| span.contains(*offset))
    }

    /// Returns the container around an offset.
    pub(crate) fn container_at(&self, offset: usize) -> Option<&Container> {
        self.containers.iter().rfind(|container| container.span.contains(offset))
    }
}

fn short_name(image: &str) -> &str {
    let last = image.trim_matches([' ', '"', '\'']).rsplit('/').next().unwrap_or(image);
    last.split([':', '@']).next().unwrap_or(last)
}
