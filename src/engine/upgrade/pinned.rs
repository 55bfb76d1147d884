//! A file and the lines that keep what its clients do → the file with these lines, each where its client
//! reads it.

use std::collections::HashMap;

use super::run::Upgraded;
use crate::{
    analysis::finding::{Edit, FileId},
    analysis::fix::{bytes_of, edited, verify},
    base::source::{Source, Span},
    base::version::Family,
    input::document::{Change, Document, NewEntry, Syntax},
    input::reader,
    kafka::Role,
};

/// A file with the lines that keep what its clients do.
pub struct Pinned {
    /// The file.
    pub document: Document,
    /// What it did not have before, in its order.
    pub added: Vec<Added>,
    /// The lines for which it has no sure place, as it would write them.
    pub by_hand: Vec<String>,
}

/// Lines that a file did not have before.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Added {
    /// The line of the old file below which they stand; `None` where that is its last.
    pub below: Option<usize>,
    /// They themselves, without the last line end.
    pub text: String,
}

/// The width within which a comment is kept.
const WIDTH: usize = 78;

impl Pinned {
    /// Writes the lines of these clients, which all are of one file. `now` is that file, which may have lost
    /// entries since the clients were looked at.
    pub fn of(now: Document, clients: &[Upgraded<'_>], whole: &Document) -> Self {
        let (mut pinned, mut stretches) =
            (Self { document: now, added: Vec::new(), by_hand: Vec::new() }, Stretches::default());
        for batch in batches(clients, whole) {
            if batch.len() > 1 && pinned.insert(&batch, &mut stretches).is_some() {
                continue;
            }
            for pin in &batch {
                if pinned.insert(std::slice::from_ref(pin), &mut stretches).is_none() {
                    let line = line(pin.part.document, &pin.key, &pin.value);
                    pinned.by_hand.extend((!pinned.by_hand.contains(&line)).then_some(line));
                }
            }
        }
        pinned.added = stretches.told(pinned.document.source());
        pinned
    }

    /// Inserts all the pins, or none if one of them would not reach its client.
    fn insert(&mut self, pins: &[Insertion<'_>], stretches: &mut Stretches) -> Option<()> {
        // Another client of the file may have asked for the same line.
        let missing = pins.iter().filter(|pin| !pin.is_in(&self.document));
        let mut changes: Vec<Change> =
            missing.map(|pin| pin.change(&self.document)).collect::<Option<_>>()?;
        if changes.is_empty() {
            return Some(());
        }
        let document = changed(&self.document, changes.clone())
            .filter(|document| pins.iter().all(|pin| pin.is_in(document)))?;
        let source = self.document.source();
        changes.sort_by_key(|change| change.span);
        for edit in changes.into_iter().rev().map(|change| Edit::of(FileId(0), change)) {
            stretches.insert(edit.span.start, bytes_of(&edit, source).len().saturating_sub(edit.span.len()));
        }
        self.document = document;
        Some(())
    }
}

/// A line to add for one client.
struct Insertion<'a> {
    part: Part<'a>,
    key: String,
    value: String,
    because: String,
}

impl Insertion<'_> {
    fn is_in(&self, file: &Document) -> bool {
        self.part.find(file).is_some_and(|part| part.last(&self.key).is_some())
    }

    fn change(&self, file: &Document) -> Option<Change> {
        let Self { part, key, value, because } = self;
        part.find(file)?.with_entry(None, NewEntry { key, value, because })
    }
}

/// Groups the lines that can be inserted together, because the file is parsed again after each group.
/// Connectors are independent of each other; other clients may share settings, so they take turns.
fn batches<'a>(clients: &'a [Upgraded<'_>], whole: &Document) -> Vec<Vec<Insertion<'a>>> {
    let (mut batches, mut turns) = (Vec::<Vec<_>>::new(), HashMap::new());
    for client in clients {
        let part = Part::of(whole, client.given.document);
        let turn =
            turns.entry(part.index.filter(|_| client.given.subject.role == Role::Connector)).or_insert(0);
        for (pin, (key, value)) in client.pins.lines.iter().zip(client.pins.texts()) {
            if *turn == batches.len() {
                batches.push(Vec::new());
            }
            batches[*turn].push(Insertion { part, key, value, because: textwrap::fill(&pin.because, WIDTH) });
            *turn += 1;
        }
    }
    batches
}

/// Which part of a file a client reads.
#[derive(Clone, Copy)]
struct Part<'a> {
    index: Option<usize>,
    document: &'a Document,
}

impl<'a> Part<'a> {
    fn of(whole: &Document, document: &'a Document) -> Self {
        Self { index: whole.parts().iter().position(|part| std::ptr::eq(part, document)), document }
    }

    /// The same part of the file after a change; `None` where it is not sure that there is one.
    fn find<'d>(&self, whole: &'d Document) -> Option<&'d Document> {
        let Some(index) = self.index else { return Some(whole) };
        // Read again without the run's options, a plain librdkafka file has no parts.
        let is_whole_file = self.document.client().is_some_and(|client| client.name.is_none());
        if is_whole_file && self.document.family() != Family::Java && whole.parts().is_empty() {
            return Some(whole);
        }
        let about = |part: &Document| (part.reader(), part.label(), part.file_name().to_owned());
        let is_same = |part: &&Document| about(part) == about(self.document);
        whole.parts().get(index).filter(is_same).or_else(|| {
            let mut same = whole.parts().iter().filter(is_same);
            same.next().filter(|_| same.next().is_none())
        })
    }
}

/// Where a file has what it did not have before, in its order.
#[derive(Default)]
struct Stretches(Vec<Span>);

impl Stretches {
    /// So many bytes come in at an offset.
    fn insert(&mut self, at: usize, length: usize) {
        let goes_on = |span: &Span| span.start <= at && at <= span.end;
        let known = self.0.iter().position(goes_on);
        for (index, span) in self.0.iter_mut().enumerate() {
            if Some(index) == known {
                span.end += length;
            } else if span.start > at {
                *span = Span::new(span.start + length, span.end + length);
            }
        }
        if known.is_none() {
            self.0.push(Span::new(at, at + length));
            self.0.sort_unstable();
        }
    }

    fn told(self, source: &Source) -> Vec<Added> {
        let mut earlier = 0;
        let told = self.0.into_iter().map(|span| {
            let text = source.text(span).replace("\r\n", "\n");
            let line = source.line_at(span.start) - earlier;
            // What begins with a line end stands below the line that it ends.
            let is_below = text.starts_with('\n')
                || source.bytes()[..span.start].last().is_some_and(|end| *end != b'\n');
            earlier += source.line_at(span.end) - source.line_at(span.start);
            Added {
                below: (span.end < source.bytes().len()).then_some(line - usize::from(!is_below)),
                text: text.trim_start_matches([',', '\n']).trim_end_matches('\n').to_owned(),
            }
        });
        told.collect()
    }
}

/// A line as the file would write it.
fn line(document: &Document, key: &str, value: &str) -> String {
    let name = document.name_of(key);
    match document.syntax() {
        Syntax::Json => format!("\"{name}\": \"{value}\""),
        Syntax::Yaml => format!("{name}: {value}"),
        _ => format!("{name}={value}"),
    }
}

/// A file with changes.
pub(super) fn changed(document: &Document, changes: Vec<Change>) -> Option<Document> {
    let source = document.source();
    let edits: Vec<Edit> = changes.into_iter().map(|change| Edit::of(FileId(0), change)).collect();
    let after = reader::read_again(document, Source::new(source.name(), edited(source, &edits)?));
    verify(document, &after, &Vec::from_iter(&edits), &[]).ok().map(|()| after)
}
