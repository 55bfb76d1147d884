//! One sign of a client.

use std::sync::Arc;

use super::{libraries::Library, outline::Section, tools::Tool, weak::Weakening};
use crate::{base::source::Span, kafka::Role};

/// A place in a file that suggests a Kafka client.
#[derive(Clone)]
pub(crate) struct Sign {
    /// The name that was found. It never includes a value, which may be a secret.
    pub(crate) span: Span,
    pub(crate) subject: Subject,
    /// The client's role, if the sign shows it.
    pub(crate) role: Option<Role>,
    pub(crate) section: Arc<Section>,
}

impl Sign {
    /// Moves a sign from a part of a file that starts at `offset` to its place in the whole file.
    pub(super) fn shifted(self, offset: usize) -> Self {
        let shift = |span: Span| Span::new(span.start + offset, span.end + offset);
        let in_part = &*self.section;
        let section = Section {
            span: shift(in_part.span),
            label: in_part.label.map(shift),
            title: in_part.title.clone(),
            ..*in_part
        };
        Self { span: shift(self.span), section: section.into(), ..self }
    }

    pub(crate) const fn weakening(&self) -> Option<&Weakening> {
        if let Subject::Setting { weakening, .. } = &self.subject { weakening.as_ref() } else { None }
    }
}

#[derive(Clone)]
pub(crate) enum Subject {
    /// A delivery setting with a value. `key` is Kafka's name for it.
    Setting {
        key: &'static str,
        spelling: Spelling,
        /// The text from the start of the value. It may hold a secret.
        value: String,
        weakening: Option<Weakening>,
    },
    /// The address of a broker.
    Address {
        spelling: Spelling,
    },
    ConnectorClass,
    /// A binding of Spring Cloud Stream, whose binder may or may not be Kafka's.
    Binding,
    /// The list of the functions that Spring Cloud Stream binds.
    Functions,
    /// The URI of a Camel endpoint.
    Endpoint,
    Tool(&'static Tool),
    /// The values or patches of an Argo CD or Flux resource. `command` prints the resulting manifests.
    Override {
        tool: &'static str,
        command: &'static str,
    },
    /// Code that uses a client from another package.
    Use(LibraryUse),
    /// An import from a Kafka library. It shows what the code does with a dependency, and is no client by itself.
    /// It has a role if it names a producer or a consumer.
    Import,
    /// A Kafka library in a build file.
    Dependency(String),
}

/// How the name of a setting is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spelling {
    /// A framework's property, such as `spring.kafka.producer.acks`.
    Property,
    /// A framework's variable, such as `SPRING_KAFKA_PRODUCER_ACKS`.
    FrameworkVariable,
    /// Any other variable, such as `ORDERS_KAFKA_ACKS`.
    Variable,
    Other,
}

impl Spelling {
    /// Whether every application of a framework reads the name.
    pub(crate) const fn is_of_framework(self) -> bool {
        matches!(self, Self::Property | Self::FrameworkVariable)
    }
}

#[derive(Clone)]
pub(crate) struct LibraryUse {
    /// The imported package, as it is written.
    pub(crate) package: String,
    /// The class or function that is used.
    pub(crate) name: String,
    pub(crate) library: Option<&'static Library>,
    /// Whether the name is called, rather than used as a type.
    pub(crate) is_called: bool,
}

impl Sign {
    /// Whether this is code that defines a Streams topology.
    pub(crate) fn is_topology(&self) -> bool {
        matches!(self.subject, Subject::Use(_)) && self.role == Some(Role::Streams)
    }
}
