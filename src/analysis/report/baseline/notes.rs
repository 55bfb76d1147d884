//! Keeps the notes of a baseline with their entries, while it is matched and written.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::{
    Baseline, BaselineRoot, Known, baseline_entries,
    matching::{Covering, Unused, all_unused, match_findings},
    note::{Cover, Note},
};
use crate::{
    analysis::{finding::Finding, report::Report, suppress::Terms},
    base::sort::{group_by_key, sorted_unique},
};

/// The old path of each moved file, by its new one. Both are written as in the entries.
pub(crate) type Moves = HashMap<String, String>;

impl Baseline {
    pub(super) fn add_entry(&mut self, entry: Known, count: usize, note: Note) {
        let earlier = self.entries.get(&entry).copied().unwrap_or_default();
        self.add_note(&entry, earlier, note, count);
        self.entries.insert(entry, earlier.saturating_add(count));
    }

    /// Gives a note to `count` findings of an entry, which follow its `earlier` ones.
    fn add_note(&mut self, entry: &Known, earlier: usize, note: Note, count: usize) {
        if note.0.is_empty() && !self.notes.contains_key(entry) {
            return;
        }
        let notes = self.notes.entry(entry.clone()).or_insert_with(|| vec![(Note::default(), earlier)]);
        match notes.iter_mut().find(|(other, _)| *other == note) {
            Some((_, total)) => *total = total.saturating_add(count),
            None => notes.push((note, count)),
        }
        // If the entry's count falls, the last notes go first.
        notes.sort_by_cached_key(|(note, _)| (note.has_ended(), note.0.is_empty()));
    }

    /// Divides the count of an entry among its notes. Those that have ended come last.
    pub(super) fn notes_of(&self, entry: &Known) -> Vec<(Note, usize)> {
        let mut rest = self.entries.get(entry).copied().unwrap_or_default();
        let Some(notes) = self.notes.get(entry) else { return vec![(Note::default(), rest)] };

        let mut shares = Vec::new();
        for (note, count) in notes {
            let share = rest.min(*count);
            rest -= share;
            shares.extend((share > 0).then(|| (note.clone(), share)));
        }
        shares
    }

    /// Whether the last day of any entry has passed, or is invalid.
    pub(crate) fn has_ended_entries(&self) -> bool {
        self.notes.values().flatten().any(|(note, _)| note.has_ended())
    }

    /// Whether an entry has ended for any of its findings.
    pub(crate) fn has_ended(&self, entry: &Known) -> bool {
        self.notes.get(entry).into_iter().flatten().any(|(note, _)| note.has_ended())
    }

    /// Returns the counts of the entries without the findings whose notes have ended.
    pub(super) fn in_force(&self) -> Unused<'_> {
        let count = |entry: &Known| -> usize {
            self.notes_of(entry).iter().filter(|(note, _)| !note.has_ended()).map(|(_, count)| count).sum()
        };
        self.entries.keys().map(|entry| (entry, count(entry))).filter(|(_, count)| *count > 0).collect()
    }

    /// Returns the cover of each finding, from its matches among the entries in force and among all of them.
    pub(super) fn covers(&self, in_force: &[Covering<'_>], all: &[Covering<'_>]) -> Vec<Cover> {
        let mut uses = BTreeMap::<&Known, usize>::new();
        let mut covers = Vec::new();
        for (in_force, all) in in_force.iter().zip(all) {
            if in_force.is_empty() {
                let ended =
                    all.iter().flat_map(|entry| self.notes_of(entry)).find(|(note, _)| note.has_ended());
                covers.push(ended.map_or(Cover::Missing, |(note, _)| note.cover()));
                continue;
            }

            let annotated = in_force.iter().filter_map(|entry| self.notes.get_key_value(*entry));
            let notes = annotated.filter_map(|(entry, _)| {
                let nth = uses.entry(entry).or_default();
                *nth += 1;
                self.note_in_force(entry, *nth)
            });
            covers.push(notes.min_by_key(Note::urgency).unwrap_or_default().cover());
        }
        covers
    }

    /// Returns the note for the `nth` finding that an entry covers. One entry may cover more findings than it counts.
    fn note_in_force(&self, entry: &Known, nth: usize) -> Option<Note> {
        let mut found = None;
        let mut seen = 0_usize;
        for (note, count) in self.notes_of(entry) {
            if seen >= nth || note.has_ended() {
                break;
            }
            seen = seen.saturating_add(count);
            found = Some(note);
        }
        found
    }

    pub(crate) fn paths(&self) -> HashSet<&str> {
        self.entries.keys().map(Known::path).collect()
    }

    /// Returns the paths of the missing files whose entries have notes.
    pub(crate) fn missing_files_with_notes(&self, base: &BaselineRoot) -> Vec<&str> {
        sorted_unique(self.notes.keys().filter(|entry| !base.file_exists(entry)).map(Known::path))
    }

    /// Gives the entries the notes that they have in the `earlier` form of the file, and the new ones the `given` terms.
    ///
    /// A new entry takes over the note of one that it replaces for the same mistake in the same file. Otherwise a move, or
    /// one more profile, would remove the date.
    pub(crate) fn with_notes_of(
        mut self,
        earlier: &Self,
        moves: &Moves,
        given: &Terms,
        report: &Report,
        base: &BaselineRoot,
    ) -> Self {
        self.other_fields.clone_from(&earlier.other_fields);
        self.notes.clone_from(&earlier.notes);

        // An entry without a note only needs to stay if its successor would get terms that are meant for new findings.
        let has_terms = *given != Terms::default();
        let mut replaced = all_unused(&earlier.entries);
        replaced.retain(|entry, _| {
            !self.entries.contains_key(*entry) && (has_terms || earlier.notes.contains_key(*entry))
        });
        self.restore(&replaced, earlier, report, base);
        let by_mistake =
            group_by_key(replaced.into_keys().map(|entry| ((entry.path(), mistake_of(entry)), entry)));
        let by_mistake: HashMap<_, _> = by_mistake.into_iter().collect();

        for (entry, count) in self.entries.clone() {
            let old_count = earlier.entries.get(&entry).copied().unwrap_or_default();
            if count <= old_count {
                continue;
            }
            let old_path = moves.get(&entry.path).unwrap_or(&entry.path);
            let predecessors = by_mistake.get(&(old_path.as_str(), mistake_of(&entry))).into_iter().flatten();
            let notes = predecessors.flat_map(|old| earlier.notes_of(old)).map(|(note, _)| note);
            let inherited = notes.filter(|note| !note.0.is_empty()).min_by_key(Note::urgency);
            let mut note = Note::default().with_terms(given);
            note.0.extend(inherited.unwrap_or_default().0);
            self.add_note(&entry, old_count, note, count - old_count);
        }
        self
    }

    /// Puts back the `replaced` entries that still cover their findings, in place of the new entries for those.
    fn restore(&mut self, replaced: &Unused<'_>, earlier: &Self, report: &Report, base: &BaselineRoot) {
        if replaced.is_empty() {
            return;
        }
        let current = baseline_entries(report, base);
        let mut unused = replaced.clone();
        for (new, old) in current.iter().zip(match_findings(&mut unused, report, base, &current)) {
            if old.is_empty() || earlier.entries.contains_key(new) {
                continue;
            }
            let Some(count @ 1..) = self.entries.get_mut(new) else { continue };
            *count -= 1;
            self.entries
                .extend(old.into_iter().map(|old| (old.clone(), (replaced[old] - unused[old]).max(1))));
        }
        self.entries.retain(|_, count| *count > 0);
    }

    /// Removes the new entries that would renew a comment which has ended.
    pub(crate) fn without_ended_comments(self, earlier: &Self, report: &Report, base: &BaselineRoot) -> Self {
        let is_ended = |finding: &Finding| finding.policy.ended_exception.is_some();
        if !report.findings.iter().any(is_ended) {
            return self;
        }
        let current = baseline_entries(report, base).into_iter().zip(&report.findings);
        let added =
            current.filter(|(entry, finding)| is_ended(finding) && !earlier.entries.contains_key(entry));
        self.without(&added.map(|(entry, _)| entry).collect::<Vec<_>>())
    }

    /// Gives the `given` terms to the entries that have ended and still have a finding.
    pub(crate) fn renewed(mut self, given: &Terms, report: &Report, base: &BaselineRoot) -> Self {
        let current = baseline_entries(report, base);
        for entry in
            match_findings(&mut all_unused(&self.entries), report, base, &current).into_iter().flatten()
        {
            for (note, _) in
                self.notes.get_mut(entry).into_iter().flatten().filter(|(note, _)| note.has_ended())
            {
                *note = std::mem::take(note).with_terms(given);
            }
        }
        self
    }
}

/// Returns the rule and the written values of an entry. Versions differ in the unset keys that they list.
fn mistake_of(entry: &Known) -> (String, Vec<(String, Option<String>)>) {
    let has_values = entry.keys.values().any(Option::is_some);
    let keys = entry.keys.clone().into_iter().filter(|(_, value)| value.is_some() || !has_values);
    (entry.rule.clone(), keys.collect())
}
