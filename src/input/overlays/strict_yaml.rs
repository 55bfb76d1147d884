//! Parses the subset of YAML on which this parser and Kustomize's two parsers agree.
//!
//! Those differ in which duplicate or merged key wins, so a map keeps all of them.

use std::{collections::HashMap, sync::Arc};

use granit_parser::{Event, Parser, ScalarStyle};

use crate::base::source::Span;

const MAX_DEPTH: usize = 100;
/// The maximum number of nodes and scalar bytes in a file, after aliases are expanded.
const MAX_SIZE: usize = 4 << 20;

/// A scalar, list or map. A null has no text, items or members.
#[derive(Default)]
pub(super) struct Tree {
    start: usize,
    end: usize,
    depth: usize,
    size: usize,
    pub(super) text: String,
    pub(super) items: Vec<Arc<Tree>>,
    pub(super) members: Vec<(Arc<Tree>, Arc<Tree>)>,
}

impl Tree {
    pub(super) fn span(&self) -> Span {
        Span::new(self.start, self.end.max(self.start))
    }

    pub(super) fn fields(&self) -> impl DoubleEndedIterator<Item = (&str, &Arc<Self>)> {
        self.members.iter().map(|(key, value)| (key.text.as_str(), value))
    }

    /// Returns every value of a field. Like Kustomize, this ignores the case of its name.
    pub(super) fn all(&self, name: &str) -> impl DoubleEndedIterator<Item = &Arc<Self>> {
        self.fields().filter(move |(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value)
    }

    pub(super) fn get(&self, name: &str) -> Option<&Self> {
        self.all(name).next_back().map(|value| &**value)
    }

    pub(super) fn string(&self, name: &str) -> &str {
        self.get(name).map_or("", |value| &value.text)
    }

    pub(super) fn list(&self, name: &str) -> impl Iterator<Item = &Arc<Self>> {
        self.all(name).flat_map(|list| &list.items)
    }

    /// Returns the name of a resource, a generator or a selector.
    pub(super) fn name(&self) -> &str {
        self.get("metadata").unwrap_or(self).string("name")
    }

    pub(super) fn is_scalar(&self) -> bool {
        self.items.is_empty() && self.members.is_empty()
    }

    /// Calls `visit` with the key and value of each node below this one. A list item has an empty key.
    pub(super) fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a str, &'a Self)) {
        for (key, value) in self.fields().chain(self.items.iter().map(|item| ("", item))) {
            visit(key, value);
            value.walk(visit);
        }
    }

    /// Converts a list of alternating keys and values to a map.
    fn into_map(mut self) -> Self {
        let mut items = std::mem::take(&mut self.items).into_iter();
        let mut explicit_members = Vec::new();
        while let Some(key) = items.next()
            && let Some(value) = items.next()
        {
            if key.text == "<<" {
                self.members.extend(value.items.iter().chain([&value]).flat_map(|map| map.members.clone()));
            } else {
                explicit_members.push((key, value));
            }
        }
        self.members.extend(explicit_members);
        self
    }
}

/// Returns the documents that are not empty, or `None` if the text is invalid, ambiguous or too large.
pub(super) fn parse(bytes: &[u8]) -> Option<Vec<Arc<Tree>>> {
    let text = str::from_utf8(bytes).ok()?;
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    // YAML 1.1 has more line breaks, which also end a comment.
    if text.contains(['\0', '\u{85}', '\u{2028}', '\u{2029}', '\u{feff}']) {
        return None;
    }

    let offset = bytes.len() - text.len();
    let mut parser = Parser::new_from_str(text);
    let mut open = vec![(Tree::default(), 0)];
    let mut anchors: HashMap<usize, Arc<Tree>> = HashMap::new();
    while let Some(next) = parser.next_event() {
        let (event, span) = next.ok()?;
        // A tag such as `!!binary` changes the text of a scalar.
        if event.tag().is_some_and(|tag| tag.suffix() != "str") {
            return None;
        }

        let range = span.byte_range().unwrap_or_default();
        let empty = Tree { start: offset + range.start, end: offset + range.end, ..Tree::default() };
        let (node, anchor) = match event {
            Event::Scalar { value, style, anchor_id, .. } => {
                let is_null = matches!(style, ScalarStyle::Plain { .. }) && matches!(&*value, "~" | "null");
                let text = if is_null { String::new() } else { value.into_owned() };
                (Arc::new(Tree { size: text.len(), text, ..empty }), anchor_id)
            }
            Event::SequenceStart { anchor_id, .. } | Event::MappingStart { anchor_id, .. } => {
                if open.len() >= MAX_DEPTH {
                    return None;
                }
                open.push((empty, anchor_id));
                continue;
            }
            Event::SequenceEnd { .. } => open.pop().map(|(list, anchor)| (Arc::new(list), anchor))?,
            Event::MappingEnd { .. } => open.pop().map(|(map, anchor)| (Arc::new(map.into_map()), anchor))?,
            Event::Alias { anchor_id, .. } => (Arc::clone(anchors.get(&anchor_id)?), 0),
            _ => continue,
        };
        if anchor > 0 {
            anchors.insert(anchor, Arc::clone(&node));
        }

        let (parent, _) = open.last_mut()?;
        parent.size += node.size + 1;
        parent.end = parent.end.max(node.end);
        parent.depth = parent.depth.max(node.depth + 1);
        if parent.size >= MAX_SIZE || parent.depth >= MAX_DEPTH {
            return None;
        }
        parent.items.push(node);
    }

    if !anchors.is_empty() && has_ambiguous_anchor(text) {
        return None;
    }
    Some(open.pop()?.0.items.into_iter().filter(|document| document.size > 0).collect())
}

/// Whether the name of an anchor may end earlier in YAML 1.1.
fn has_ambiguous_anchor(text: &str) -> bool {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    text.split('&')
        .skip(1)
        .any(|rest| rest.trim_start_matches(is_name).starts_with([':', '?', '%', '@', '`']))
}
