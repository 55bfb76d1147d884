//! Flattens YAML into one entry for each scalar, as application frameworks do.

use std::{borrow::Cow, sync::Arc};

use super::{grammar::Yaml, parse::ParsedYaml, tree::with_tree};
use crate::{
    base::source::{Source, Span},
    input::{
        document::{Comment, Document, Draft, Limit, ParsedEntry},
        syntax::{
            grammar_context::GrammarContext,
            tree::{Content, Node, yaml_scalar},
        },
    },
};

/// The size limit for the flattened properties, which aliases and long names can make much larger than the
/// file.
const FLATTENED_SIZE: Limit = Limit::new(33_554_432, "bytes of properties after expanding YAML aliases");

/// The syntactic form of a YAML scalar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Text,
    /// An unquoted scalar, which may be a number or a boolean.
    Plain,
    Null,
    /// An item of a list.
    Item,
}

/// The position and form of a flattened entry in the YAML tree.
pub(crate) struct Leaf {
    /// The index of the `---` document that contains the entry.
    pub(crate) section: usize,
    pub(crate) path: Vec<String>,
    pub(crate) shape: Shape,
}

/// Flattens a YAML file into application properties. Returns the document and a `Leaf` describing each entry.
pub(crate) fn read_properties(source: &Source) -> (Document, Vec<Leaf>) {
    with_tree(source, |_, parsed| flatten(source, parsed, false))
        .unwrap_or_else(|document| (*document, Vec::new()))
}

/// Like [`read_properties`], for a file in which the build turns each `\${` into `${`.
pub(crate) fn read_expanded_properties(source: &Source) -> (Document, Vec<Leaf>) {
    // `$${` is valid in every YAML scalar, and keeps the offsets.
    let mut masked = source.bytes().to_vec();
    for at in memchr::memmem::find_iter(source.bytes(), "\\${") {
        masked[at] = b'$';
    }
    with_tree(&Source::new(source.name(), masked), |_, parsed| flatten(source, parsed, true))
        .unwrap_or_else(|_| read_properties(source))
}

fn flatten(source: &Source, parsed: &ParsedYaml<'_>, is_masked: bool) -> (Document, Vec<Leaf>) {
    let mut walk = PropertyFlattener { source, section: 0, path: Vec::new(), entries: Vec::new(), size: 0 };
    for root in &parsed.documents {
        walk.visit_children(root);
        walk.section += 1;
    }
    walk.entries.sort_by_key(|(entry, _)| entry.key_span);

    let mut draft = Draft::with_capacity(walk.entries.len());
    for &span in &parsed.comments {
        draft.comment(Comment { span, line: source.line_at(span.start) });
    }
    let mut leaves = Vec::with_capacity(walk.entries.len());
    for (mut entry, leaf) in walk.entries {
        if is_masked {
            entry.value = entry.value.replace("$${", "${").into();
        }
        draft.entry(source, entry);
        leaves.push(leaf);
    }

    let about =
        GrammarContext { problems: Vec::from_iter(parsed.syntax_error()), ..GrammarContext::default() };
    let grammar = Yaml { about, embedded: Arc::new([]), alias_uses: parsed.alias_uses.as_slice().into() };
    let gap = (walk.size > FLATTENED_SIZE.max).then(|| FLATTENED_SIZE.exceeded());
    (draft.finish(source.clone(), Box::new(grammar)).with_gaps(gap), leaves)
}

struct PropertyFlattener<'a> {
    source: &'a Source,
    section: usize,
    path: Vec<String>,
    entries: Vec<(ParsedEntry<'a>, Leaf)>,
    size: usize,
}

impl<'a> PropertyFlattener<'a> {
    fn visit_children(&mut self, node: &'a Node<'_>) {
        if self.size > FLATTENED_SIZE.max {
            return;
        }
        for member in node.members() {
            self.path.push(member.name.to_string());
            self.visit_value(&member.value, Some(member.name_span));
            self.path.pop();
        }
        for item in node.items() {
            self.visit_value(item, None);
        }
    }

    fn visit_value(&mut self, node: &'a Node<'_>, name: Option<Span>) {
        self.size += size_of::<ParsedEntry<'_>>() + self.path.iter().map(String::len).sum::<usize>();
        if self.size > FLATTENED_SIZE.max {
            return;
        }

        let key_span = name.unwrap_or(Span::at(node.span.start));
        let (value, value_span, shape): (Cow<'a, str>, _, _) = match &*node.content {
            Content::Map(_) | Content::List(_) => return self.visit_children(node),
            Content::Text(text) => ((&**text).into(), node.span, Shape::Text),
            Content::Lines(text) => (text.text().into(), text.span(), Shape::Text),
            Content::Bare(text) => (yaml_scalar(text), node.span, Shape::Plain),
            Content::Null => ("".into(), Span::at(key_span.end), Shape::Null),
        };
        self.size += value.len();

        let entry =
            ParsedEntry::new(self.path.join("."), key_span, value, value_span).with_lines(self.source);
        let shape = if name.is_some() { shape } else { Shape::Item };
        self.entries.push((entry, Leaf { section: self.section, path: self.path.clone(), shape }));
    }
}
