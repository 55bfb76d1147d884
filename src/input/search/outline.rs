//! Splits a text of any syntax into lines, and finds which lines enclose which.

use std::iter;

use crate::base::source::Span;

/// The number of enclosing lines that are looked at.
const MAX_DEPTH: usize = 32;
/// The number of bytes of an enclosing line that are looked at.
pub(super) const MAX_CONTEXT_BYTES: usize = 200;

/// The number of bytes of a line that are searched for an image.
const MAX_LINE_BYTES: usize = 4096;

/// A line that is not blank.
pub(crate) struct Line<'a> {
    /// The text without indentation and YAML's list markers.
    pub(crate) code: &'a str,
    pub(crate) span: Span,
    /// The offset at which the lines that it encloses end.
    pub(crate) block_end: usize,
    /// The index of the first line of its YAML document.
    pub(crate) document: usize,
    pub(super) parent: Option<usize>,
    /// The index of the first line of the map or list item that it is in.
    pub(super) group: usize,
}

impl<'a> Line<'a> {
    /// Returns the first word, which is usually a key.
    pub(crate) fn key(&self) -> &'a str {
        let start = self.code.trim_start_matches(['"', '\'', '<', '{', ' ']);
        start.split(|next: char| !next.is_ascii_alphanumeric() && next != '_').next().unwrap_or_default()
    }

    /// Returns the span of the first word. The rest of the line may hold a secret.
    pub(crate) fn first_word(&self) -> Span {
        Span::new(
            self.span.start,
            self.span.start + self.code.find([' ', ':', '=']).unwrap_or(self.code.len()),
        )
    }

    /// Returns the unquoted value if the line has the form `key: value` or `key = value`.
    pub(crate) fn value_of(&self, key: &str) -> Option<&'a str> {
        let (name, value) = self.code.split_once([':', '='])?;
        name.trim_matches([' ', '"'])
            .eq_ignore_ascii_case(key)
            .then(|| value.trim_matches([' ', '"', '\'', ',']))
    }

    /// Returns the image of a container that is written in braces on this line.
    pub(super) fn inline_image(&self) -> Option<&'a str> {
        let (before, rest) = self.code[..self.code.len().min(MAX_CONTEXT_BYTES)].split_once("image: ")?;
        before.contains('{').then(|| rest.split([',', '}']).next())?
    }

    /// Whether the line starts with an action of a template. Its indentation then means nothing.
    pub(super) fn is_template_action(&self) -> bool {
        ["{{", "{%", "<%"].iter().any(|start| self.code.starts_with(start))
    }
}

/// The container, resource or document around a sign.
#[derive(Default)]
pub(crate) struct Section {
    pub(crate) span: Span,
    /// The key of the line that gives its image or kind.
    pub(crate) label: Option<Span>,
    /// Its image, kind and name, and the keys above the sign. They tell which service it belongs to.
    pub(crate) title: String,
    pub(crate) is_container: bool,
    /// Whether it is a container whose image is written out, rather than built here or filled in by a template.
    pub(crate) has_literal_image: bool,
}

/// The lines of one map or list item that say what it is.
#[derive(Clone, Copy, Default)]
struct Group {
    end: usize,
    /// The line with its `image`, `build` or `kind`.
    label: Option<usize>,
    name: Option<usize>,
    /// Whether it has the commands of a CI job.
    has_script: bool,
}

pub(crate) struct Outline<'a> {
    pub(crate) lines: Vec<Line<'a>>,
    text: &'a str,
    /// The groups, by the index of their first line.
    groups: Vec<Group>,
}

/// A line whose block has not ended yet.
struct OpenBlock {
    line: usize,
    /// Twice the indentation, plus 1 unless the line is a section header, which encloses unindented lines.
    depth: usize,
    /// The group of the last line directly below it.
    inner_group: Option<usize>,
}

impl<'a> Outline<'a> {
    /// Builds the outline of a text without comments.
    pub(crate) fn new(text: &'a str) -> Self {
        let mut outline = Self { lines: Vec::new(), text, groups: Vec::new() };
        let mut open = Vec::<OpenBlock>::new();
        let mut top_group = None;
        let mut document = 0;
        let mut end = 0;

        for whole in text.split_inclusive('\n') {
            let start = end;
            let index = outline.lines.len();
            end += whole.len();
            if whole.starts_with("---") {
                outline.close(&mut open, 0, start);
                top_group = None;
                document = index;
                continue;
            }

            let mut rest = whole.trim_start();
            let mut is_item = false;
            while let Some(item) = rest.strip_prefix("- ") {
                rest = item.trim_start();
                is_item = true;
            }
            let code = rest.trim_end();
            if code.is_empty() {
                continue;
            }

            let span = Span::new(end - rest.len(), end - rest.len() + code.len());
            let mut line = Line { code, span, block_end: end, document, parent: None, group: index };
            let encloses = is_item || !line.is_template_action();
            let depth = 2 * (span.start - start) + usize::from(!code.starts_with('['));
            if encloses {
                outline.close(&mut open, depth, start);
            }

            line.parent = open.last().map(|block| block.line);
            let group = open.last_mut().map_or(&mut top_group, |block| &mut block.inner_group);
            if is_item {
                *group = None;
            }
            line.group = *group.get_or_insert(index);
            if encloses {
                open.push(OpenBlock { line: index, depth, inner_group: None });
            }
            outline.push(line);
        }

        outline.close(&mut open, 0, text.len());
        outline
    }

    fn push(&mut self, line: Line<'a>) {
        let index = self.lines.len();
        self.groups.push(Group { end: line.block_end, ..Group::default() });
        match &*line.key().to_ascii_lowercase() {
            "image" => self.groups[line.group].label = Some(index),
            "build" | "kind" => _ = self.groups[line.group].label.get_or_insert(index),
            "commands" | "script" => self.groups[line.group].has_script = true,
            "name" | "chart" | "family" => {
                let metadata =
                    line.parent.map(|parent| &self.lines[parent]).filter(|above| above.key() == "metadata");
                self.groups[metadata.map_or(line.group, |above| above.group)].name.get_or_insert(index);
            }
            _ => {}
        }
        self.lines.push(line);
    }

    fn close(&mut self, open: &mut Vec<OpenBlock>, depth: usize, end: usize) {
        while let Some(OpenBlock { line, .. }) = open.pop_if(|block| block.depth >= depth) {
            self.lines[line].block_end = end;
            self.groups[self.lines[line].group].end = end;
        }
    }

    /// Returns a line and the lines that enclose it, innermost first.
    pub(crate) fn path(&self, index: usize) -> impl Iterator<Item = &Line<'a>> + Clone {
        iter::successors(Some(&self.lines[index]), |line| Some(&self.lines[line.parent?])).take(MAX_DEPTH)
    }

    /// Returns the span of the map or list item that a line is in.
    pub(super) fn group_span(&self, line: &Line<'_>) -> Span {
        Span::new(self.lines[line.group].span.start, self.groups[line.group].end)
    }

    /// Returns the nearest container or resource around a line, or else its document.
    pub(crate) fn section(&self, index: usize) -> Section {
        let current = &self.lines[index];
        let groups = self.path(index).map(|line| self.groups[line.group]);
        let label = groups.clone().find_map(|group| group.label).map(|line| &self.lines[line]);
        let described = groups
            .clone()
            .flat_map(|group| [group.label, group.name])
            .flatten()
            .map(|line| &self.lines[line]);

        // The image of a CI job only runs the commands that deploy a service.
        let is_job = groups
            .clone()
            .find(|group| group.has_script || group.label.is_some())
            .is_some_and(|group| group.has_script)
            && described.clone().all(|line| line.key() != "kind");

        let blocks = described.map(|line| &self.text[line.span.start..line.block_end]);
        let inline = current.inline_image().map(|_| current.code);
        let nearby = if label.is_none() { self.image_near(index) } else { None };
        let parts = inline
            .into_iter()
            .chain(blocks)
            .chain(nearby)
            .chain(self.path(index).skip(1).map(|line| line.code));

        let image =
            current.inline_image().or_else(|| label?.value_of("image")).filter(|image| !image.is_empty());
        let span = match (inline, label) {
            (Some(_), _) => current.span,
            (None, Some(label)) => self.group_span(label),
            (None, None) => self.lines[current.document].span.cover(current.span),
        };

        Section {
            span,
            label: inline.map(|_| current).or(label).map(Line::first_word),
            title: parts
                .map(|part| &part[..part.len().min(MAX_CONTEXT_BYTES)])
                .collect::<Vec<_>>()
                .join("\n"),
            is_container: image.is_some() || label.is_some_and(|line| line.key() == "build"),
            has_literal_image: !is_job && image.or(nearby).is_some_and(is_literal_image),
        }
    }

    /// Returns the last quoted image in or just above a line. Its field need not enclose the line, as in Nomad's
    /// `config { image = "…" }`.
    fn image_near(&self, index: usize) -> Option<&'a str> {
        let above = self.lines[self.lines[index].document..=index].iter().rev().take(MAX_DEPTH);
        // The image of an earlier top-level block says nothing about this one.
        let above = above.take_while(|line| line.parent.is_some() || line.code != "}");
        above.map(|line| line.code).find_map(|code| {
            let field = code.get(..code.len().min(MAX_LINE_BYTES))?.rsplit_once("image")?.1;
            let value =
                field.trim_start_matches("_uri").trim_start_matches(['"', ' ']).strip_prefix([':', '='])?;
            value.trim_start().strip_prefix('"')?.split('"').next()
        })
    }
}

/// Whether an image's name is written out, and is no placeholder, call or reference to a variable.
fn is_literal_image(image: &str) -> bool {
    let last = image.rsplit('/').next().unwrap_or(image);
    !last.split(':').next().unwrap_or(last).contains(['{', '$', '<', '%', '!'])
        && (!last.contains(')') || image.contains("fromRegistry("))
        && !["each.", "local.", "var."].iter().any(|start| last.starts_with(start))
}
