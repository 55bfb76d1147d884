//! Finds and remembers the reach of each edit of a timeout.
//!
//! A reload takes time in proportion to the clients, so one for each edit would be quadratic. Many edits are therefore tried
//! in one reload, and each new value is traced to the edit that wrote its line. An edit whose effect cannot be told from that
//! of another is tried again without it.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet, HashMap},
    ops::Range,
    rc::Rc,
};

use super::{
    error::SizingError,
    participant::Participant,
    reach::{EditReach, Reloader},
    reload::{EditedFiles, Readers},
    sizer::Sizer,
};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{apply_edits, encode_edit_text, spans_conflict},
    },
    base::{
        sort::group_by_key,
        source::{FileSpan, Source, Span},
    },
    input::document::Change,
};

/// An edit that may give a client its timeout.
#[derive(Clone)]
pub(super) struct PossibleEdit {
    pub(super) source: Source,
    pub(super) change: Change,
    /// Whether it adds a setting, which may hide the line of another edit.
    pub(super) is_new_line: bool,
}

/// The file, the span and the text of an edit.
type EditKey = (String, Span, String);

impl PossibleEdit {
    fn key(&self) -> EditKey {
        (self.source.name().into(), self.change.span, self.change.text.clone())
    }

    fn to_edit(&self) -> Edit {
        Edit::of(FileId(0), (self.source.clone(), self.change.clone()))
    }
}

/// The trials on one state of the files.
pub(super) struct Trials<'a> {
    pub(super) reloader: Reloader<'a>,
    reaches: RefCell<BTreeMap<EditKey, Rc<EditReach>>>,
}

impl<'a> Trials<'a> {
    pub(super) fn new(sizer: &'a Sizer<'a>, edited: &EditedFiles) -> Self {
        Self { reloader: Reloader::new(sizer, edited), reaches: RefCell::default() }
    }

    /// Returns the reach of an edit for `owner`. `changed` is its file after the edit.
    pub(super) fn reach(
        &self,
        owner: &Participant,
        edit: &PossibleEdit,
        changed: &Source,
    ) -> Result<Rc<EditReach>, SizingError> {
        if let Some(cached) = self.reaches.borrow().get(&edit.key())
            && cached.has_reader(owner)
        {
            return Ok(Rc::clone(cached));
        }

        let reach = Rc::new(self.reloader.reach(&[owner], &[changed])?);
        self.reaches.borrow_mut().insert(edit.key(), Rc::clone(&reach));
        Ok(reach)
    }

    /// Tries the edits of the `owners` together, so that [`Self::reach`] needs no reload for most of them.
    pub(super) fn try_together(
        &self,
        owners: &[&Participant],
        edits: Vec<PossibleEdit>,
    ) -> Result<(), SizingError> {
        let distinct: BTreeMap<_, _> = edits.into_iter().map(|edit| (edit.key(), edit)).collect();
        let mut edits: Vec<_> = distinct.into_values().collect();
        // A batch cannot have conflicting edits. Those that are left out are tried alone, when they are needed.
        edits.dedup_by(|later, earlier| {
            later.source.name() == earlier.source.name()
                && spans_conflict(earlier.change.span, later.change.span)
        });

        while edits.len() > 1 {
            let batch = Batch::new(&edits);
            let (reach, after) = self.reloader.reach_and_readers(owners, &Vec::from_iter(&batch.changed))?;
            let reaches = batch.split(&reach, &after);

            let count = edits.len();
            let mut entangled = Vec::new();
            for (edit, reach) in edits.into_iter().zip(reaches) {
                if let Some(reach) = reach {
                    self.reaches.borrow_mut().insert(edit.key(), Rc::new(reach));
                } else {
                    entangled.push(edit);
                }
            }

            // The same batch would give the same result.
            if entangled.len() == count {
                break;
            }
            edits = entangled;
        }
        Ok(())
    }
}

/// Edits that are applied at once.
struct Batch<'a> {
    edits: &'a [PossibleEdit],
    changed: Vec<Source>,
    /// The index of each edit with the place of its text in the changed file, by file name.
    places: HashMap<&'a str, Vec<(usize, Range<usize>)>>,
}

impl<'a> Batch<'a> {
    /// The edits of one file must be in order, and must not conflict.
    fn new(edits: &'a [PossibleEdit]) -> Self {
        let mut batch = Self { edits, changed: Vec::new(), places: HashMap::new() };
        for (name, indices) in group_by_key(edits.iter().map(|edit| edit.source.name()).zip(0..)) {
            let source = &edits[indices[0]].source;
            let file_edits: Vec<_> = indices.iter().map(|index: &usize| edits[*index].to_edit()).collect();

            let mut added = 0;
            let mut removed = 0;
            for (index, edit) in indices.into_iter().zip(&file_edits) {
                let start = edit.at.span.start + added - removed;
                let length = encode_edit_text(edit, source).len();
                batch.places.entry(name).or_default().push((index, start..start + length));
                added += length;
                removed += edit.at.span.end - edit.at.span.start;
            }

            let bytes = apply_edits(source, &file_edits).unwrap_or_else(|| source.bytes().to_vec());
            batch.changed.push(Source::new(name, bytes));
        }
        batch
    }

    /// Returns the reach that each edit would have alone, or `None` if the other edits obscure it.
    fn split(&self, reach: &EditReach, after: &Readers) -> Vec<Option<EditReach>> {
        let mut entangled = BTreeSet::new();

        // A new line can hide another edit of the client's files, which would reach the client if it were made alone.
        for client in after.values().flatten() {
            for new_line in
                self.edits_used_by(client).into_iter().filter(|index| self.edits[*index].is_new_line)
            {
                entangled.extend(self.edits_read_by(client).into_iter().filter(|index| *index != new_line));
            }
        }

        let mut changed = vec![Vec::new(); self.edits.len()];
        for client in &reach.changed {
            if let Some(index) =
                client.after.as_ref().and_then(|after| self.only_cause(&client.before, after))
            {
                changed[index].push(client.clone());
                continue;
            }

            // A connector is changed through its worker, whose file is not among its own.
            let suspects = self.edits_read_by(&client.before);
            if suspects.is_empty() {
                return self.edits.iter().map(|_| None).collect();
            }
            entangled.extend(suspects);
        }

        let by_edit = changed.into_iter().enumerate();
        by_edit
            .map(|(index, changed)| (!entangled.contains(&index)).then(|| reach.with_only(changed)))
            .collect()
    }

    /// Returns the edit that wrote the one line in which a client differs.
    fn only_cause(&self, before: &Participant, after: &Participant) -> Option<usize> {
        let [index] = self.edits_used_by(after)[..] else { return None };

        let differing = after.configured.entries().filter(|entry| {
            let [old, new] = [before, after]
                .map(|client| client.configured.last(entry.key).map(|last| last.marked_value()));
            old != new
        });
        (differing.count() == 1).then_some(index)
    }

    /// Returns the edits that wrote one of a client's values.
    fn edits_used_by(&self, client: &Participant) -> Vec<usize> {
        let mut used = Vec::new();
        for entry in client.configured.entries() {
            let FileSpan { source, span } = entry.value_location();
            let places = self.places.get(source.name()).into_iter().flatten();
            let overlapping = places.filter(|(_, place)| place.start < span.end && span.start < place.end);
            used.extend(overlapping.map(|(index, _)| *index));
        }
        used
    }

    /// Returns all edits of a client's files.
    fn edits_read_by(&self, client: &Participant) -> Vec<usize> {
        let files: BTreeSet<_> = client.sources().map(Source::name).collect();
        files
            .into_iter()
            .filter_map(|name| self.places.get(name))
            .flatten()
            .map(|(index, _)| *index)
            .collect()
    }
}
