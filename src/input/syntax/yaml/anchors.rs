//! Finds YAML anchors that are referenced by aliases. Editing such a node would change several keys at once.

use super::{parse::ParsedYaml, tree::with_tree};
use crate::{
    base::source::{Source, Span},
    input::document::{Document, Syntax},
};

/// The anchored nodes that are referenced by an alias, in a file and its embedded YAML files.
pub(crate) struct UsedAnchors<'a> {
    source: &'a Source,
    /// The spans of the anchored nodes, sorted and disjoint.
    nodes: Vec<Span>,
}

impl<'a> UsedAnchors<'a> {
    pub(crate) fn of(document: &'a Document) -> Self {
        let with_embedded = |parsed: &ParsedYaml<'_>| {
            let embedded = parsed.embedded.iter().flat_map(|text| {
                let nodes = find(&Source::new("", text.text().into()), |inner| inner.aliased.clone());
                nodes.into_iter().map(|node| text.outer_span(node))
            });
            embedded.chain(parsed.aliased.iter().copied()).collect()
        };
        let source = document.source();
        let mut nodes =
            if document.syntax() == Syntax::Yaml { find(source, with_embedded) } else { Vec::new() };
        Span::merge_overlapping(&mut nodes);
        Self { source, nodes }
    }

    /// Returns the line of the anchored node that would change if `text` replaced `span`, if any.
    pub(crate) fn affected_anchor_line(&self, span: Span, text: &str) -> Option<usize> {
        let next = self.nodes.partition_point(|node| node.end <= span.start);
        let node = self.nodes[next.saturating_sub(1)..].iter().take(2).find(|node| {
            let overlaps = node.start < span.end && span.start < node.end;
            let extends = || span.is_empty() && self.insertion_extends_block(**node, span.start, text);
            **node == span || overlaps || extends()
        })?;
        (!self.edits_only_comments(span, text)).then(|| self.source.line_at(node.start))
    }

    /// Whether inserting `text` at `offset`, directly above or below the block `node`, would make it part of
    /// that block.
    fn insertion_extends_block(&self, node: Span, offset: usize, text: &str) -> bool {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let first = self.source.whole_line(node.start);
        let last = self.source.whole_line(node.end.saturating_sub(1));
        let lead = self.source.text(Span::new(first.start, node.start));
        lead.trim_matches([' ', '-']).is_empty()
            && (first.start..=last.end).contains(&offset)
            && text
                .lines()
                .find(|line| !is_comment_or_blank(line))
                .is_some_and(|line| indent(line) >= indent(&lead))
    }

    fn edits_only_comments(&self, span: Span, text: &str) -> bool {
        let lead = self.source.text(Span::new(self.source.whole_line(span.start).start, span.start));
        let is_comment = |text: &str| text.lines().all(is_comment_or_blank);
        [&*self.source.text(span), text].iter().all(|text| is_comment(&format!("{lead}{text}")))
    }
}

fn is_comment_or_blank(line: &str) -> bool {
    line.trim_start().chars().next().is_none_or(|first| first == '#')
}

fn find(source: &Source, read: impl FnOnce(&ParsedYaml<'_>) -> Vec<Span>) -> Vec<Span> {
    if !source.bytes().contains(&b'&') || !source.bytes().contains(&b'*') {
        return Vec::new();
    }
    with_tree(source, |_, parsed| read(parsed)).unwrap_or_default()
}
