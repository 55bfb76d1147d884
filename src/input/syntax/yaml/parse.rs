//! Parses YAML into document trees, resolving aliases and merge keys. A document with a syntax error keeps
//! everything before the error, and parsing resumes at the next document.

use std::{
    borrow::Cow,
    collections::{HashMap, HashSet},
    sync::Arc,
};

use granit_parser::{ErrorKind, Event, Parser, ScalarStyle, options};

use super::{errors, placeholder::restore_placeholders, schemas::non_schema_ranges};
use crate::{
    base::source::Span,
    input::{
        document::{Limit, UNKNOWN},
        syntax::tree::{Content, Embedded, Member, MergeTag, MergeTags, Node, is_properties},
    },
    kafka::KeyId,
};

const DEPTH: Limit = Limit::new(100, "levels of nesting in YAML");
const NODES: Limit = Limit::new(262_144, "nodes or lines in one YAML document");
const FILE_NODES: Limit = Limit::new(750_000, "nodes or lines in one YAML file");
const MERGED: Limit = Limit::new(65_536, "keys merged with << in one YAML file");
/// The maximum number of alias uses to record.
const MAX_ALIAS_USES: usize = 1 << 10;

/// The result of parsing a YAML file: its document trees, plus the comments, aliases and errors that the
/// trees do not represent. All spans are offsets into the original text.
pub(crate) struct ParsedYaml<'a> {
    /// The root node of each document.
    pub(crate) documents: Vec<Node<'a>>,
    /// The position and cause of the first syntax error.
    pub(crate) first_error: Option<(Span, String)>,
    /// The offset of each `#` that the parser rejected because no space precedes it.
    pub(super) joined_comments: Vec<usize>,
    /// The first byte that is not UTF-8.
    pub(super) invalid_byte: Option<(Span, String)>,
    /// The spans of comments and of lines that could not be parsed.
    pub(crate) comments: Vec<Span>,
    /// The properties files embedded in scalars.
    pub(crate) embedded: Vec<Arc<Embedded>>,
    /// Pairs of an anchored node's span and the span of an alias that refers to it.
    pub(crate) alias_uses: Vec<(Span, Span)>,
    /// The span of the node that each alias refers to. Unlike `alias_uses`, this list is never truncated.
    pub(super) aliased: Vec<Span>,
    pub(crate) tags: MergeTags,
}

/// Parses a YAML file, or returns the limit that it exceeds. `masked` is `text` with a letter in place of the
/// opening `@` of each Maven placeholder, and `placeholders` lists their offsets.
pub(crate) fn parse<'a>(
    text: &'a str,
    masked: &'a str,
    placeholders: &'a [usize],
) -> Result<ParsedYaml<'a>, Limit> {
    let parsed = ParsedYaml {
        documents: Vec::new(),
        first_error: None,
        joined_comments: Vec::new(),
        invalid_byte: None,
        comments: Vec::new(),
        embedded: Vec::new(),
        alias_uses: Vec::new(),
        aliased: Vec::new(),
        tags: MergeTags::new(),
    };

    let mut builder = YamlTreeBuilder {
        text,
        placeholders,
        parsed,
        open: Vec::new(),
        anchors: HashMap::new(),
        merged: 0,
        earlier_events: 0,
        end: 0,
        skipped_from: None,
    };

    for range in non_schema_ranges(masked) {
        builder.read(range.start, &masked[range])?;
    }
    Ok(builder.finish())
}

fn merge_tag(event: &Event<'_>) -> Option<MergeTag> {
    let (Event::Scalar { tag, .. } | Event::SequenceStart { tag, .. } | Event::MappingStart { tag, .. }) =
        event
    else {
        return None;
    };
    match tag.as_ref()?.suffix() {
        "reset" => Some(MergeTag::Reset),
        "override" => Some(MergeTag::Override),
        _ => None,
    }
}

/// Whether a node has a custom tag such as `!env` or `!Ref`, meaning that its value is computed at load time.
fn has_custom_tag(event: &Event<'_>) -> bool {
    merge_tag(event).is_none()
        && event.tag().is_some_and(|tag| {
            !matches!(tag.suffix(), "" | "!") && tag.suffix_in_namespace("tag:yaml.org,2002:").is_none()
        })
}

/// Creates an unknown value for a node with a custom tag. Its span includes the tag, which is how secrets in
/// it are recognised.
fn computed_node<'a>(span: Span) -> Node<'a> {
    Node::new(span, Content::Text(UNKNOWN.into()))
}

struct YamlTreeBuilder<'a> {
    text: &'a str,
    /// The offsets of the Maven placeholders that start a value.
    placeholders: &'a [usize],
    parsed: ParsedYaml<'a>,
    open: Vec<OpenCollection<'a>>,
    /// Each anchored node and its nesting depth, by anchor id.
    anchors: HashMap<usize, (Node<'a>, usize)>,
    merged: usize,
    /// The number of events and scalar lines in the documents before the current one.
    earlier_events: usize,
    /// The end offset of the last event.
    end: usize,
    /// The start of the text that was skipped after a syntax error.
    skipped_from: Option<usize>,
}

/// A map key and its span.
type SpannedKey<'a> = (Cow<'a, str>, Span);

/// A map or list that is still being parsed.
struct OpenCollection<'a> {
    start: usize,
    /// The offset of the collection's custom tag, if it is the computed value of a Kafka setting.
    tag: Option<usize>,
    anchor: usize,
    /// The nesting depth of the contents, including aliased nodes.
    depth: usize,
    items: Vec<Node<'a>>,
    /// For a map, the members so far and the key whose value comes next. `None` for a list.
    members: Option<(Vec<Member<'a>>, Option<SpannedKey<'a>>)>,
}

impl<'a> YamlTreeBuilder<'a> {
    /// Reads the documents in the part of the file that starts at `offset`.
    fn read(&mut self, offset: usize, text: &'a str) -> Result<(), Limit> {
        let options = options! { emit_unresolved_aliases: true, flow_nesting_limit: DEPTH.max, block_nesting_limit: DEPTH.max };
        let mut parser = Parser::new_from_str_with_options(text, options);
        let mut events = 0;
        while let Some(next) = parser.next_event() {
            events = match &next {
                Ok((Event::DocumentStart { .. }, _)) => {
                    self.earlier_events += events;
                    0
                }
                Ok((Event::Scalar { value, .. }, _)) => {
                    events + 1 + memchr::memchr_iter(b'\n', value.as_bytes()).count()
                }
                _ => events + 1,
            };
            match next {
                Ok(_) if events > NODES.max => return Err(NODES),
                Ok(_) if self.earlier_events + events > FILE_NODES.max => return Err(FILE_NODES),
                Ok(_) if self.merged > MERGED.max => return Err(MERGED),
                Ok((event, span)) => {
                    let place = span.byte_range().map_or(Span::at(self.end), |range| {
                        Span::new(offset + range.start, offset + range.end)
                    });
                    self.handle_event(event, place, span.indent);
                }
                Err(error) if matches!(error.kind(), ErrorKind::RecursionLimitExceeded) => return Err(DEPTH),
                Err(error) => {
                    let at = error.marker().byte_offset().map(|at| offset + at);
                    if matches!(error.kind(), ErrorKind::CommentNotSeparated) {
                        self.parsed.joined_comments.extend(at);
                    }
                    self.abort_document(at.unwrap_or(self.end), &errors::error_message(error.kind()));
                    // The rest of this document is lost, but not the next.
                    if !matches!(parser.proceed_next_document(), Ok(true)) {
                        break;
                    }
                }
            }
        }
        self.earlier_events += events;
        Ok(())
    }

    fn handle_event(&mut self, event: Event<'a>, span: Span, indent: Option<usize>) {
        if let Some(from) = self.skipped_from.take() {
            self.record_skipped_lines(from, span.start);
        }

        let tag = merge_tag(&event);
        self.parsed.tags.extend(tag.map(|tag| (span.start, tag)));
        let custom_tag = if has_custom_tag(&event) { self.tag_before(span.start) } else { None };

        match event {
            Event::Scalar { value, style, anchor_id, .. } => {
                let first = self.placeholders.partition_point(|at| *at < span.start);
                let within = self.placeholders[first..].iter().take_while(|at| **at < span.end).count();
                let value = restore_placeholders(self.text, value, &self.placeholders[first..first + within]);
                let node = self.scalar_node(value, style, span, indent);
                self.parsed.tags.extend(tag.map(|tag| (node.span.start, tag)));

                let end = self.text[..span.end].trim_end().len();
                let node = match custom_tag {
                    Some(start) if self.is_plain_value(&node) => {
                        computed_node(Span::new(start, end.max(start)))
                    }
                    _ => node,
                };
                self.add_node(node, anchor_id, 0);
            }
            Event::SequenceStart { anchor_id: anchor, .. } => {
                let is_computed_setting =
                    custom_tag.is_some() && self.pending_name().and_then(KeyId::named).is_some();
                self.open.push(OpenCollection {
                    start: span.start,
                    tag: if is_computed_setting { custom_tag } else { None },
                    anchor,
                    depth: 1,
                    items: Vec::new(),
                    members: None,
                });
            }
            Event::MappingStart { anchor_id: anchor, .. } => {
                self.open.push(OpenCollection {
                    start: span.start,
                    tag: None,
                    anchor,
                    depth: 1,
                    items: Vec::new(),
                    members: Some((Vec::new(), None)),
                });
            }
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => self.close(span.end),
            Event::Alias { anchor_id, .. } => {
                match self.anchors.get(&anchor_id).cloned() {
                    Some((node, depth)) if depth < DEPTH.max => {
                        self.parsed.aliased.push(node.span);
                        if self.parsed.alias_uses.len() < MAX_ALIAS_USES {
                            self.parsed.alias_uses.push((node.span, span));
                        }
                        self.add_node(Node { is_alias: true, ..node }, 0, depth);
                    }
                    // The alias refers to an enclosing node, or aliases are nested too deeply.
                    _ => self.add_node(Node::new(span, Content::Null), 0, 0),
                }
            }
            Event::UnresolvedAlias { .. } => {
                self.record_error(span.start, "the alias refers to an undefined anchor");
                self.add_node(Node::new(span, Content::Null), 0, 0);
            }
            Event::Comment { .. } => self.parsed.comments.push(span),
            Event::DocumentStart { .. } => self.anchors.clear(),
            _ => {}
        }
        self.end = self.end.max(span.end);
    }

    /// Returns the start of the tag that precedes the node at `offset`.
    fn tag_before(&self, offset: usize) -> Option<usize> {
        Some(self.end + self.text.get(self.end..offset)?.find('!')?)
    }

    /// Returns the map key whose value comes next.
    fn pending_name(&self) -> Option<&str> {
        self.open.last()?.members.as_ref()?.1.as_ref().map(|(name, _)| &**name)
    }

    /// Whether the next scalar is a single value: not a name, an embedded file or a `NAME=value` item.
    fn is_plain_value(&self, node: &Node<'_>) -> bool {
        match self.pending_name() {
            Some(name) if matches!(*node.content, Content::Lines(_)) => {
                !is_properties(name) && ![".yml", ".yaml"].iter().any(|extension| name.ends_with(extension))
            }
            Some(_) => true,
            None => {
                self.open.last().is_some_and(|open| open.members.is_none())
                    && node.text().is_some_and(|text| !text.contains('='))
            }
        }
    }

    fn scalar_node(
        &mut self,
        value: Cow<'a, str>,
        style: ScalarStyle,
        span: Span,
        indent: Option<usize>,
    ) -> Node<'a> {
        let content = match style {
            ScalarStyle::Plain { .. } if matches!(&*value, "" | "~" | "null" | "Null" | "NULL") => {
                Content::Null
            }
            ScalarStyle::Plain { .. } => {
                let text = self.embedded_file(&value, span, true);
                text.map_or(Content::Bare(value), |text| self.add_embedded(text))
            }
            ScalarStyle::SingleQuoted { .. } | ScalarStyle::DoubleQuoted { .. } => {
                let within = Span::new(span.start + 1, span.end - 1);
                let is_double = matches!(style, ScalarStyle::DoubleQuoted { .. });
                let text = if is_double { self.embedded_file(&value, within, false) } else { None };
                let text = text.or_else(|| self.embedded_file(&value, within, true));
                return Node::new(within, text.map_or(Content::Text(value), |text| self.add_embedded(text)));
            }
            ScalarStyle::Folded { .. } => {
                let text = self.embedded_file(&value, span, true);
                text.map_or(Content::Text(value), |text| self.add_embedded(text))
            }
            ScalarStyle::Literal { .. } => {
                let text = indent.and_then(|indent| {
                    Embedded::of(self.text, span.start, indent, value.clone().into_owned())
                });
                text.map_or(Content::Text(value), |text| self.add_embedded(text))
            }
            _ => Content::Text(value),
        };

        let length = self.text[span.start..span.end].trim_end().len();
        Node::new(Span::new(span.start, span.start + length), content)
    }

    /// Records an embedded file and its comments, and returns it as node content.
    fn add_embedded(&mut self, text: Embedded) -> Content<'a> {
        let text = Arc::new(text);
        let comments = text.document().comments().map(|comment| text.outer_span(comment.span));
        self.parsed.comments.extend(comments);
        self.parsed.embedded.push(Arc::clone(&text));
        Content::Lines(text)
    }

    /// Parses a scalar as an embedded file if its key is the name of a configuration file.
    fn embedded_file(&self, text: &str, span: Span, is_folded: bool) -> Option<Embedded> {
        let (name, _) = self.open.last().and_then(|open| open.members.as_ref()?.1.as_ref())?;
        let is_yaml = !is_folded && [".yml", ".yaml"].iter().any(|extension| name.ends_with(extension));
        let is_yaml_file = is_yaml && text.contains('\n');
        let is_properties_file = || name.contains('.') && is_properties(name) && text.contains('=');
        if !is_yaml_file && !is_properties_file() {
            return None;
        }

        let read = if is_folded { Embedded::folded } else { Embedded::quoted };
        read(self.text, span, text.to_owned())
    }

    /// Adds a node to the innermost open collection, or as a new document if there is none.
    fn add_node(&mut self, node: Node<'a>, anchor: usize, depth: usize) {
        if anchor > 0 {
            self.anchors.insert(anchor, (node.clone(), depth));
        }
        if let Some(open) = self.open.last_mut() {
            open.depth = open.depth.max(depth + 1);
        }
        match self.open.last_mut() {
            None => self.parsed.documents.push(node),
            Some(OpenCollection { members: None, items, .. }) => items.push(node),
            Some(OpenCollection { members: Some((members, name)), .. }) => match name.take() {
                Some((name, name_span)) => members.push(Member { name, name_span, value: node }),
                // A collection used as a key is never a setting.
                None => *name = Some((node.text().unwrap_or_default().to_owned().into(), node.span)),
            },
        }
    }

    fn close(&mut self, end: usize) {
        let Some(OpenCollection { start, tag, anchor, depth, items, members }) = self.open.pop() else {
            return;
        };
        let content = match members {
            None => Content::List(items),
            Some((members, _)) => Content::Map(self.expand_merge_keys(members)),
        };
        let end = start + self.text[start..end.max(start)].trim_end().len();
        let node = match tag {
            Some(tag) => computed_node(Span::new(tag, end)),
            None => Node::new(Span::new(start, end), content),
        };
        self.add_node(node, anchor, depth);
    }

    /// Expands `<<` merge keys. Merged members do not override the map's existing keys.
    fn expand_merge_keys(&mut self, members: Vec<Member<'a>>) -> Vec<Member<'a>> {
        if !members.iter().any(|member| member.name == "<<") {
            return members;
        }

        let (merges, mut members): (Vec<_>, Vec<_>) =
            members.into_iter().partition(|member| member.name == "<<");
        let mut names: HashSet<Cow<'a, str>> = members.iter().map(|member| member.name.clone()).collect();

        for map in merges.iter().flat_map(|merge| [&merge.value].into_iter().chain(merge.value.items())) {
            for member in map.members() {
                self.merged += 1;
                if self.merged > MERGED.max {
                    return members;
                }
                if names.insert(member.name.clone()) {
                    let is_alias = map.is_alias || member.value.is_alias;
                    members
                        .push(Member { value: Node { is_alias, ..member.value.clone() }, ..member.clone() });
                }
            }
        }
        members
    }

    /// Records a syntax error that makes the rest of the document unreadable, and closes all open
    /// collections.
    fn abort_document(&mut self, at: usize, reason: &str) {
        self.record_error(at, reason);
        self.skipped_from.get_or_insert(self.end);
        self.close_all();
    }

    /// Records a syntax error if it is the first.
    fn record_error(&mut self, at: usize, reason: &str) {
        let at = (0..=at.min(self.text.len())).rev().find(|at| self.text.is_char_boundary(*at)).unwrap_or(0);
        let end = at + self.text[at..].chars().next().map_or(0, char::len_utf8);
        if self.parsed.first_error.is_none() {
            self.parsed.first_error = Some((Span::new(at, end), reason.to_owned()));
        }
    }

    fn close_all(&mut self) {
        while !self.open.is_empty() {
            self.close(self.end);
        }
    }

    /// Records unparsed lines as comments, because they may contain secrets.
    fn record_skipped_lines(&mut self, from: usize, to: usize) {
        let mut start = from;
        for line in self.text[from..to.max(from)].split_inclusive('\n') {
            if !line.trim().is_empty() {
                self.parsed.comments.push(Span::new(start, start + line.trim_end().len()));
            }
            start += line.len();
        }
    }

    fn finish(mut self) -> ParsedYaml<'a> {
        if let Some(from) = self.skipped_from.take() {
            self.record_skipped_lines(from, self.text.len());
        }
        self.close_all();
        self.parsed.comments.sort_unstable();
        self.parsed
    }
}
