//! Inserts pins into a file, each at a position where its client will read it.

use std::collections::HashMap;

use super::run::ClientUpgrade;
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{apply_edits, encode_edit_text, verify},
    },
    base::{
        source::{Source, Span},
        version::Family,
    },
    input::{
        client::{Client, FileChange, ParsedFile},
        document::NewEntry,
        reader,
    },
    kafka::Role,
};

/// A file after the insertion of pins, the settings that preserve its clients' behaviour.
pub struct PinnedFile {
    /// The edited file.
    pub parsed: ParsedFile,
    /// The inserted lines, in file order.
    pub added: Vec<AddedLines>,
    /// The lines that could not be inserted safely and must be added manually, in the file's syntax.
    pub by_hand: Vec<String>,
}

/// A block of consecutive lines inserted into a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AddedLines {
    /// The line of the original file after which the block was inserted, or `None` if it was appended.
    pub below: Option<usize>,
    /// The inserted text, without the final line ending.
    pub text: String,
}

/// The column at which inserted comments are wrapped.
const COMMENT_WIDTH: usize = 78;

impl PinnedFile {
    /// Inserts the pins of `clients` into `current`. All the clients belong to `original`, and `current` is
    /// that file after any entries have been removed.
    pub fn of(current: ParsedFile, clients: &[ClientUpgrade<'_>], original: &ParsedFile) -> Self {
        let mut pinned = Self { parsed: current, added: Vec::new(), by_hand: Vec::new() };
        let mut inserted = InsertedSpans::default();
        for batch in insertion_batches(clients, original) {
            if batch.len() > 1 && pinned.insert(&batch, &mut inserted).is_some() {
                continue;
            }

            for pin in &batch {
                if pinned.insert(std::slice::from_ref(pin), &mut inserted).is_none() {
                    let client = pin.part.client;
                    let line = client.syntax().format_line(&client.name_of(&pin.key), &pin.value);
                    if !pinned.by_hand.contains(&line) {
                        pinned.by_hand.push(line);
                    }
                }
            }
        }

        pinned.added = inserted.into_added_lines(pinned.parsed.source());
        pinned
    }

    /// Inserts all the pins, or none if one of them would not reach its client.
    fn insert(&mut self, pins: &[PinInsertion<'_>], inserted: &mut InsertedSpans) -> Option<()> {
        // The line may already have been inserted for another client of the file.
        let missing = pins.iter().filter(|pin| !pin.is_present_in(&self.parsed));
        let mut changes: Vec<FileChange> =
            missing.map(|pin| pin.to_change(&self.parsed)).collect::<Option<_>>()?;
        if changes.is_empty() {
            return Some(());
        }

        let parsed = apply_changes(&self.parsed, changes.clone())
            .filter(|parsed| pins.iter().all(|pin| pin.is_present_in(parsed)))?;

        let source = self.parsed.source();
        changes.sort_by_key(|(_, change)| change.span);
        for edit in changes.into_iter().rev().map(|change| Edit::of(FileId(0), change)) {
            let added_length = encode_edit_text(&edit, source).len().saturating_sub(edit.at.span.len());
            inserted.insert(edit.at.span.start, added_length);
        }
        self.parsed = parsed;
        Some(())
    }
}

/// A pinned setting to insert into one client's configuration.
struct PinInsertion<'a> {
    part: PartLocator<'a>,
    key: String,
    value: String,
    reason: String,
}

impl PinInsertion<'_> {
    fn is_present_in(&self, file: &ParsedFile) -> bool {
        self.target(file).is_some_and(|(part, key)| part.last(&key).is_some())
    }

    /// Returns the client that takes the pin, and its key there. For a declared client, that is its last own file.
    fn target<'d>(&self, file: &'d ParsedFile) -> Option<(&'d Client, String)> {
        let client = self.part.client;
        match client.declared() {
            Some(declared) if declared.may_disturb_others(&self.key) => None,
            None if !client.is_whole_file() || !client.is_part() => {
                Some((self.part.find(file)?, self.key.clone()))
            }
            _ => Some((file.whole(), client.name_of(&self.key))),
        }
    }

    fn to_change(&self, file: &ParsedFile) -> Option<FileChange> {
        let (part, key) = self.target(file)?;
        part.with_entry(None, NewEntry { key: &key, value: &self.value, because: &self.reason })
    }
}

/// Groups the pins into batches to reduce reparsing, which happens after each batch. Pins of different
/// connectors are independent and can share a batch. Other clients may share settings, so their pins are
/// inserted one at a time.
fn insertion_batches<'a>(
    clients: &'a [ClientUpgrade<'_>],
    original: &ParsedFile,
) -> Vec<Vec<PinInsertion<'a>>> {
    let mut batches = Vec::<Vec<_>>::new();
    let mut next_batches = HashMap::new();
    for client in clients {
        let part = PartLocator::of(original, client.given.configured);
        let connector = if client.given.subject.role == Role::Connector { part.index } else { None };
        let batch_index = next_batches.entry(connector).or_insert(0);

        for (pin, (key, value)) in client.pins.lines.iter().zip(client.pins.key_value_pairs()) {
            if *batch_index == batches.len() {
                batches.push(Vec::new());
            }
            batches[*batch_index].push(PinInsertion {
                part,
                key,
                value,
                reason: textwrap::fill(&pin.because, COMMENT_WIDTH),
            });
            *batch_index += 1;
        }
    }
    batches
}

/// Identifies the part of a file that a client reads, so that it can be found again after an edit.
#[derive(Clone, Copy)]
struct PartLocator<'a> {
    index: Option<usize>,
    client: &'a Client,
}

impl<'a> PartLocator<'a> {
    fn of(original: &ParsedFile, configured: &'a Client) -> Self {
        Self {
            index: original.parts().iter().position(|part| std::ptr::eq(part, configured)),
            client: configured,
        }
    }

    /// Finds this part in the edited file. Returns `None` if there is no unambiguous match.
    fn find<'d>(&self, edited: &'d ParsedFile) -> Option<&'d Client> {
        let Some(index) = self.index else { return Some(edited.whole()) };
        // Read again without the run's options, a plain librdkafka file has no parts.
        let is_whole_file = self.client.layered().is_some_and(|client| client.name.is_none());
        if is_whole_file && self.client.family() != Family::Java && edited.parts().is_empty() {
            return Some(edited.whole());
        }

        let identity = |part: &Client| (part.client_kind(), part.label(), part.file_name().to_owned());
        let is_same = |part: &&Client| identity(part) == identity(self.client);
        edited.parts().get(index).filter(is_same).or_else(|| {
            let mut same = edited.parts().iter().filter(is_same);
            let first = same.next()?;
            same.next().is_none().then_some(first)
        })
    }
}

/// The spans of text inserted into a file, in file order.
#[derive(Default)]
struct InsertedSpans(Vec<Span>);

impl InsertedSpans {
    /// Records that `length` bytes were inserted at offset `at`.
    fn insert(&mut self, at: usize, length: usize) {
        let touches = |span: &Span| span.start <= at && at <= span.end;
        let extended = self.0.iter().position(touches);
        for (index, span) in self.0.iter_mut().enumerate() {
            if Some(index) == extended {
                span.end += length;
            } else if span.start > at {
                *span = Span::new(span.start + length, span.end + length);
            }
        }
        if extended.is_none() {
            self.0.push(Span::new(at, at + length));
            self.0.sort_unstable();
        }
    }

    fn into_added_lines(self, source: &Source) -> Vec<AddedLines> {
        let mut lines_added = 0;
        let blocks = self.0.into_iter().map(|span| {
            let text = source.text(span).replace("\r\n", "\n");
            let line = source.line_at(span.start) - lines_added;
            // Text that starts with a line ending appears below the line on which it was inserted.
            let is_below = text.starts_with('\n')
                || source.bytes()[..span.start].last().is_some_and(|end| *end != b'\n');
            lines_added += source.line_at(span.end) - source.line_at(span.start);
            AddedLines {
                below: (span.end < source.bytes().len()).then_some(line - usize::from(!is_below)),
                text: text.trim_start_matches([',', '\n']).trim_end_matches('\n').to_owned(),
            }
        });
        blocks.collect()
    }
}

/// Applies `changes` and reparses the file. Returns `None` if they cannot be applied or fail verification.
pub(super) fn apply_changes(file: &ParsedFile, changes: Vec<FileChange>) -> Option<ParsedFile> {
    let source = file.source();
    let edits: Vec<Edit> = changes.into_iter().map(|change| Edit::of(FileId(0), change)).collect();
    let after = reader::reread(file, Source::new(source.name(), apply_edits(source, &edits)?));
    verify(file, &after, &Vec::from_iter(&edits), &[]).ok().map(|()| after)
}
