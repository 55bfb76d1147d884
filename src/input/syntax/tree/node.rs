//! A tree of maps, lists and scalars with their spans, shared by the nested syntaxes.

use std::{borrow::Cow, collections::HashMap, rc::Rc, sync::Arc};

use super::embedded::Embedded;
use crate::base::source::Span;

/// A value in a JSON or YAML file.
///
/// Both parsers produce this tree, so the code that finds clients is independent of the syntax. Clones share
/// their content, so they are cheap however large the value is.
#[derive(Clone, Debug)]
pub(crate) struct Node<'a> {
    /// The span of the value, excluding any quotes.
    pub span: Span,
    /// The scalar, list or map that the node contains.
    pub content: Rc<Content<'a>>,
    /// Whether the node is a YAML alias of a value defined elsewhere.
    pub is_alias: bool,
}

/// The value of a node: a scalar, a list or a map.
#[derive(Debug)]
pub(crate) enum Content<'a> {
    /// An explicit `null`.
    Null,
    /// A quoted string.
    Text(Cow<'a, str>),
    /// An unquoted scalar, which may be a number or a boolean.
    Bare(Cow<'a, str>),
    /// A multi-line string, which may be an embedded file.
    Lines(Arc<Embedded>),
    /// A sequence of values.
    List(Vec<Node<'a>>),
    /// The members of a map, in file order. Names may repeat.
    Map(Vec<Member<'a>>),
}

/// A name and its value in a map.
#[derive(Clone, Debug)]
pub(crate) struct Member<'a> {
    /// The member's key in the map.
    pub name: Cow<'a, str>,
    /// The span of the name, excluding any quotes.
    pub name_span: Span,
    /// The member's value.
    pub value: Node<'a>,
}

impl<'a> Node<'a> {
    /// Creates a node that is not an alias.
    #[must_use]
    pub(crate) fn new(span: Span, content: Content<'a>) -> Self {
        Self { span, content: Rc::new(content), is_alias: false }
    }

    /// Returns the members of a map, or an empty slice for any other node.
    #[must_use]
    pub(crate) fn members(&self) -> &[Member<'a>] {
        if let Content::Map(members) = &*self.content { members } else { &[] }
    }

    /// Returns the items of a list, or an empty slice for any other node.
    #[must_use]
    pub(crate) fn items(&self) -> &[Self] {
        if let Content::List(items) = &*self.content { items } else { &[] }
    }

    /// Returns the value of the last map member with this name.
    #[must_use]
    pub(crate) fn get(&self, name: &str) -> Option<&Self> {
        self.members().iter().rfind(|member| member.name == name).map(|member| &member.value)
    }

    /// Returns a field of a Kubernetes resource's `metadata`.
    pub(crate) fn metadata(&self, name: &str) -> Option<&Self> {
        self.get("metadata")?.get(name)
    }

    /// Joins the string values of the given fields with spaces, including list items and map values.
    pub(crate) fn join_fields(&self, names: &[&str]) -> String {
        let items =
            names.iter().filter_map(|name| self.get(name)).flat_map(|node| node.items().iter().chain([node]));
        let values = items.flat_map(|item| item.members().iter().map(|member| &member.value).chain([item]));
        values.filter_map(|value| Some(value.whole_text()?.0)).collect::<Vec<_>>().join(" ")
    }

    /// Returns the text of a single-line scalar.
    #[must_use]
    pub(crate) fn text(&self) -> Option<&str> {
        if let Content::Text(text) | Content::Bare(text) = &*self.content { Some(text) } else { None }
    }

    /// Returns the text and span of a scalar with any number of lines.
    #[must_use]
    pub(crate) fn whole_text(&self) -> Option<(&str, Span)> {
        match &*self.content {
            Content::Lines(text) => Some((text.text(), text.span())),
            _ => Some((self.text()?, self.span)),
        }
    }
}

/// Whether a file name denotes a properties file. In other files, lines that look like settings are ignored.
#[must_use]
pub(crate) fn is_properties(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    matches!(extension, "properties" | "props" | "conf" | "config" | "cfg") || name.ends_with("properties")
}

/// A YAML tag that changes how Compose merges a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MergeTag {
    Reset,
    Override,
}

/// A file's merge tags, keyed by the offset of the tagged value.
pub(crate) type MergeTags = HashMap<usize, MergeTag>;
