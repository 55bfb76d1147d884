//! Splits a Groovy or Kotlin build script into nested statements.

use std::ops::Range;

/// The maximum number of enclosing blocks to inspect. Real build scripts are shallow.
const MAX_DEPTH: usize = 32;

/// The statements of a script, ordered by start offset.
#[derive(Debug, Default)]
pub(crate) struct Statements {
    /// The script without comments, and with its literals masked.
    code: String,
    nodes: Vec<StatementNode>,
}

#[derive(Debug)]
struct StatementNode {
    /// The statement's byte range, including its blocks.
    span: Range<usize>,
    /// The offset of the statement's first block.
    block: Option<usize>,
    parent: Option<usize>,
}

#[derive(Clone, Copy)]
pub(crate) struct GradleStatement<'a> {
    all: &'a Statements,
    node: &'a StatementNode,
}

impl Statements {
    pub(crate) fn new(code: String) -> Self {
        let mut nodes: Vec<StatementNode> = Vec::new();
        // The statements whose blocks are open, each with its number of open brackets.
        let mut outer: Vec<(usize, usize)> = Vec::new();
        let mut current = None;
        let mut brackets = 0_usize;
        let mut last = b' ';

        for (at, byte) in code.bytes().enumerate() {
            // A statement continues on the next line inside brackets, and after `,`, `+` or `=`.
            let ends_at_line_break = byte == b'\n' && brackets == 0 && !b",+=".contains(&last);
            if byte == b';' || ends_at_line_break {
                current = None;
            }
            if byte == b';' || byte.is_ascii_whitespace() {
                continue;
            }

            // A closing brace resumes the statement that opened the block.
            if byte == b'}'
                && let Some((statement, open)) = outer.pop()
            {
                current = Some(statement);
                brackets = open;
            }
            let index = *current.get_or_insert_with(|| {
                nodes.push(StatementNode {
                    span: at..at,
                    block: None,
                    parent: outer.last().map(|(parent, _)| *parent),
                });
                nodes.len() - 1
            });
            nodes[index].span.end = at + 1;
            last = byte;

            match byte {
                b'(' | b'[' => brackets += 1,
                b')' | b']' => brackets = brackets.saturating_sub(1),
                b'{' => {
                    nodes[index].block.get_or_insert(at);
                    outer.push((index, brackets));
                    current = None;
                    brackets = 0;
                }
                _ => {}
            }
        }
        Self { code, nodes }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = GradleStatement<'_>> {
        self.nodes.iter().map(|node| GradleStatement { all: self, node })
    }

    /// Returns the innermost statement that contains `offset`.
    pub(crate) fn innermost_at(&self, offset: usize) -> Option<GradleStatement<'_>> {
        let index = self.nodes.partition_point(|node| node.span.start <= offset).checked_sub(1)?;
        let last = GradleStatement { all: self, node: &self.nodes[index] };
        std::iter::once(last).chain(last.ancestors()).find(|statement| statement.node.span.contains(&offset))
    }
}

impl<'a> GradleStatement<'a> {
    pub(crate) fn span(self) -> Range<usize> {
        self.node.span.clone()
    }

    /// Returns the span of the statement's head, which is the part before its first block.
    pub(crate) fn head_span(self) -> Range<usize> {
        self.node.span.start..self.node.block.unwrap_or(self.node.span.end)
    }

    pub(crate) fn head(self) -> &'a str {
        &self.all.code[self.head_span()]
    }

    /// Returns the identifiers before the statement's first block.
    pub(crate) fn identifiers(self) -> impl Iterator<Item = &'a str> {
        self.head().split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
    }

    /// Returns the possibly qualified names, such as `libs.kafka.clients`, before the statement's first block.
    pub(crate) fn dotted_names(self) -> impl Iterator<Item = &'a str> {
        self.head().split(|c: char| !c.is_alphanumeric() && !"._".contains(c)).filter(|name| !name.is_empty())
    }

    pub(crate) fn has_word(self, words: &[&str]) -> bool {
        // Searching is much faster than splitting, and most statements have none of the words.
        words.iter().any(|word| self.head().contains(word))
            && self.identifiers().any(|word| words.contains(&word))
    }

    /// Returns the offset just after `word` in the statement's head.
    pub(crate) fn offset_after(self, word: &str) -> Option<usize> {
        self.has_word(&[word]).then_some(self.node.span.start + self.head().find(word)? + word.len())
    }

    /// Returns the statements that enclose this one, innermost first.
    pub(crate) fn ancestors(self) -> impl Iterator<Item = Self> {
        let parent = move |node: &StatementNode| node.parent.map(|index| &self.all.nodes[index]);
        let nodes = std::iter::successors(parent(self.node), move |node| parent(node));
        nodes.take(MAX_DEPTH).map(move |node| Self { node, ..self })
    }

    pub(crate) fn is_inside(self, words: &[&str]) -> bool {
        self.ancestors().any(|block| block.has_word(words))
    }

    /// Returns this statement and all statements nested in it.
    pub(crate) fn descendants(self) -> impl Iterator<Item = Self> {
        let first = self.all.nodes.partition_point(|node| node.span.start < self.node.span.start);
        let nodes =
            self.all.nodes[first..].iter().take_while(move |node| node.span.start < self.node.span.end);
        nodes.map(move |node| Self { node, ..self })
    }
}
