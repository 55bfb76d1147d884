//! Finds the keys whose values may depend on a template's conditions, loops and includes.

use std::collections::HashMap;

use crate::{
    base::source::FileSpan,
    input::{
        client::{self, Client, ClientEntry, LayeredClient},
        document::{Document, Syntax},
    },
    kafka::DeliveryUse,
};

/// The opening delimiters of Jinja, Go, ERB and Terraform template tags.
const TAGS: [&str; 4] = ["{%", "{{", "<%", "%{"];

/// A configuration file in which a template engine decides which lines apply.
#[derive(Clone)]
pub(super) struct Template<'a> {
    client: &'a Client,
    /// The offsets at which a run of conditional lines starts or ends, in order. `None` if they are not known.
    boundaries: Option<Vec<usize>>,
}

impl<'a> Template<'a> {
    /// Analyses the client's conditional blocks. Returns `None` unless the client or its worker is a
    /// template.
    pub(super) fn of(configured: &'a Client) -> Option<Self> {
        if !configured.worker().into_iter().chain([configured]).any(is_templated) {
            return None;
        }

        let is_one_file =
            !configured.is_part() && configured.layered().is_none() && configured.worker().is_none();
        // In `{% if a %}acks=1{% endif %}`, the setting is part of another entry's value.
        let has_inline_setting = configured.entries().filter(|entry| is_directive(entry.key)).any(|entry| {
            let line = entry.source().text(entry.location().span);
            ["}", "%>"]
                .iter()
                .any(|end| line.split_once(end).is_some_and(|(_, rest)| rest.contains(char::is_alphabetic)))
        });

        let boundaries = if is_one_file && !has_inline_setting {
            block_boundaries(configured.source().bytes())
        } else {
            None
        };
        Some(Self { client: configured, boundaries })
    }

    /// Whether the template may determine the value of `key`. A key is certain only if its last line is
    /// outside all blocks.
    pub(super) fn may_affect(&self, key: &str) -> bool {
        self.client.last(key).is_none_or(|entry| self.is_conditional(entry))
    }

    fn is_conditional(&self, entry: ClientEntry<'_>) -> bool {
        let is_before = |offset: &usize| *offset <= entry.written().key_span.start;
        self.boundaries.as_ref().is_none_or(|boundaries| boundaries.partition_point(is_before) % 2 == 1)
    }
}

/// Returns the entries of a template that take effect only in some of its branches, and that a check of the last line
/// of each key would miss.
///
/// There are two kinds. One is an entry that only conditional lines override. The other is a delivery setting whose
/// condition has another branch with a delivery setting.
pub(crate) fn branch_dependent_entries(client: &Client) -> Vec<ClientEntry<'_>> {
    let Some(template) = Template::of(client) else { return Vec::new() };
    let delivery: Vec<ClientEntry<'_>> =
        DeliveryUse::Decisive.keys().filter_map(|key| client.last(key)).collect();
    let mut is_open = HashMap::new();
    let applies = |entry: &ClientEntry<'_>| {
        let later = is_open.get(entry.key).copied();
        is_open.insert(entry.key.to_owned(), later != Some(false) && template.is_conditional(*entry));
        later.unwrap_or_else(|| {
            DeliveryUse::Decisive.includes(entry.key)
                && delivery.iter().any(|other| are_exclusive(*entry, *other))
        })
    };
    client.entries().rev().filter(applies).collect()
}

/// Whether two entries are in different branches of one condition, so that no rendered file has both.
pub(crate) fn are_exclusive(a: ClientEntry<'_>, b: ClientEntry<'_>) -> bool {
    let [a, b] = [a, b].map(FileSpan::from);
    if a.source.name() != b.source.name() {
        return false;
    }
    let start = a.span.start.min(b.span.start);
    let end = a.span.start.max(b.span.start);
    let between = a.source.bytes().get(start..end).unwrap_or_default();

    // `outermost` is the depth of the innermost block that contains everything so far.
    let mut depth = 0_isize;
    let mut outermost = 0;
    let mut is_exclusive = false;
    for offset in memchr::memchr3_iter(b'{', b'<', b'%', between) {
        match tag_at(between, offset) {
            Some(Tag::Open) => depth += 1,
            Some(Tag::Else) => is_exclusive |= depth == outermost,
            Some(Tag::End) => {
                depth -= 1;
                is_exclusive &= depth >= outermost;
                outermost = outermost.min(depth);
            }
            Some(Tag::Output | Tag::Other) | None => {}
        }
    }

    is_exclusive
}

/// Whether a client, or a properties file that it reads, contains template directives.
pub(super) fn is_templated(client: &Client) -> bool {
    let locations = client
        .layered()
        .into_iter()
        .flat_map(LayeredClient::settings)
        .filter_map(client::LayerSetting::location);
    let mut files: Vec<&Document> = locations.map(|at| at.entry().document()).collect();
    files.dedup_by(|a, b| a.id() == b.id());
    files.retain(|file| file.syntax() == Syntax::Properties);
    files.into_iter().flat_map(Document::entries).any(|entry| is_directive(entry.key))
        || has_template_directive(client)
}

/// Whether any entry of the client starts with a template tag.
pub(crate) fn has_template_directive(client: &Client) -> bool {
    client.entries().any(|entry| is_directive(entry.key))
}

fn is_directive(key: &str) -> bool {
    TAGS.iter().any(|tag| key.starts_with(tag))
}

/// The kind of a template tag.
enum Tag {
    Open,
    Else,
    End,
    /// An expression whose value is inserted.
    Output,
    Other,
}

/// Returns the kind of the tag that starts at `offset`, if there is one.
fn tag_at(text: &[u8], offset: usize) -> Option<Tag> {
    let code = TAGS.iter().find_map(|tag| text[offset..].strip_prefix(tag.as_bytes()))?;
    let start = code.iter().position(|byte| !b"-~+ ".contains(byte)).unwrap_or(code.len());
    let mut words = code[start..].split(|byte| !byte.is_ascii_alphanumeric() && *byte != b'_');
    // A Ruby block, as in `<% list.each do |item| %>`, also has an `end`.
    let opens_block = || {
        let statement = code.split(|byte| b"%\n".contains(byte)).next().unwrap_or_default();
        text[offset] == b'<' && statement.split(|byte| *byte == b' ').any(|word| word == b"do")
    };
    Some(match words.next().unwrap_or_default() {
        b"if" | b"unless" | b"for" | b"range" | b"with" => Tag::Open,
        b"end" | b"endif" | b"endfor" | b"endwith" => Tag::End,
        b"else" | b"elif" | b"elsif" => Tag::Else,
        _ if text[offset..].starts_with(b"{{") || code.starts_with(b"=") => Tag::Output,
        _ if opens_block() => Tag::Open,
        _ => Tag::Other,
    })
}

/// Returns the start and end offsets of the outermost blocks, or `None` if they are unbalanced or a tag may
/// generate arbitrary keys.
fn block_boundaries(text: &[u8]) -> Option<Vec<usize>> {
    let mut boundaries = Vec::new();
    let mut depth = 0_usize;
    let mut is_in_key = true;

    for (offset, byte) in text.iter().enumerate() {
        is_in_key = *byte == b'\n' || (is_in_key && !b"=#".contains(byte));
        let Some(tag) = tag_at(text, offset) else { continue };

        let was_outside = depth == 0;
        match tag {
            Tag::Open => depth += 1,
            Tag::End => depth = depth.checked_sub(1)?,
            Tag::Else => {}
            Tag::Output if !is_in_key => {}
            Tag::Output | Tag::Other => return None,
        }
        if was_outside != (depth == 0) {
            boundaries.push(offset);
        }
    }
    (depth == 0).then_some(boundaries)
}
