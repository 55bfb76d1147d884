//! Reports results that vary between patch releases. For a partial version such as `3.0`, only the newest
//! patch is checked.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    base::{
        text::{and_more, format_releases, pluralize},
        version::{Version, VersionSet},
    },
    engine::notices::Notices,
};

/// The maximum number of differing rules or keys to list in a note.
const MAX_LISTED: usize = 3;

/// The patch releases that match a partial version such as `3.0`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Patches {
    /// The patch that is checked, which is the newest.
    pub read_as: Version,
    /// The remaining patches, which were not selected.
    pub others: VersionSet,
}

/// The rules or keys for which one file's results differ on other patch releases.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct PatchDifference {
    patches: Patches,
    on: VersionSet,
    subjects: BTreeSet<&'static str>,
}

impl Patches {
    /// Returns all matching patches, including the checked one.
    pub fn all(self) -> VersionSet {
        self.others.union(VersionSet::one(self.read_as))
    }

    /// Finds the results that differ between the checked patch and the others. Each result is a rule or key
    /// with the releases that it applies to.
    pub fn find_difference(
        self,
        results: impl Iterator<Item = (VersionSet, &'static str)>,
    ) -> Option<PatchDifference> {
        let mut differing =
            PatchDifference { patches: self, on: VersionSet::NONE, subjects: BTreeSet::new() };
        for (applies_to, subject) in results {
            let agreeing = if applies_to.contains(self.read_as) {
                applies_to
            } else {
                VersionSet::ALL.difference(applies_to)
            };
            let on = self.others.difference(agreeing);
            if !on.is_empty() {
                differing.on = differing.on.union(on);
                differing.subjects.insert(subject);
            }
        }
        (!differing.on.is_empty()).then_some(differing)
    }
}

/// The patch differences of all files in a run, grouped by the checked release.
#[derive(Default, Debug)]
pub struct Differences {
    by_release: BTreeMap<Version, DifferenceSummary>,
}

#[derive(Debug)]
struct DifferenceSummary {
    merged: PatchDifference,
    first_file: String,
    files: usize,
}

impl Differences {
    /// Adds the differences of one file.
    pub fn add(&mut self, file: &str, differing: Vec<PatchDifference>) {
        for difference in differing {
            let Some(summary) = self.by_release.get_mut(&difference.patches.read_as) else {
                self.by_release.insert(
                    difference.patches.read_as,
                    DifferenceSummary { merged: difference, first_file: file.to_owned(), files: 1 },
                );
                continue;
            };
            // One file may configure two clients.
            summary.files += usize::from(summary.first_file != file);
            summary.merged.on = summary.merged.on.union(difference.on);
            summary.merged.patches.others = summary.merged.patches.others.union(difference.patches.others);
            summary.merged.subjects.extend(difference.subjects);
        }
    }

    /// Emits one note for each partial version whose patches differ.
    pub fn emit_notes(&self, notices: &mut dyn Notices) {
        for DifferenceSummary { merged, first_file: first, files } in self.by_release.values() {
            let PatchDifference { patches, on, subjects } = merged;
            let differ = if on.len() == 1 { "differs" } else { "differ" };
            let place = if *files == 1 {
                first.clone()
            } else {
                format!("{}, {first} first", pluralize(*files, "file"))
            };
            let named: Vec<&str> = subjects.iter().copied().take(MAX_LISTED).collect();
            let more = and_more(subjects.len().saturating_sub(MAX_LISTED));

            let releases = patches.all();
            let oldest = releases.iter().next().unwrap_or(patches.read_as);
            notices.note(&format!(
                "{} {differ} from {} in {place}: {}{more}; --client {oldest}..{} shows it",
                format_releases(*on, releases),
                patches.read_as,
                named.join(", "),
                releases.newest().unwrap_or(patches.read_as),
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::release;

    fn versions(texts: &[&str]) -> VersionSet {
        texts.iter().filter_map(|text| Version::parse(text)).collect()
    }

    #[test]
    fn detects_extra_and_missing_results_on_other_patches() {
        let patches = Patches { read_as: release!("3.0.2"), others: versions(&["3.0.0", "3.0.1"]) };
        let on = |applies_to: &[&str]| {
            patches.find_difference([(versions(applies_to), "x")].into_iter()).map(|difference| difference.on)
        };
        assert_eq!(on(&["3.0.0", "3.0.1", "3.0.2"]), None);
        assert_eq!(on(&["3.9.1"]), None);
        assert_eq!(on(&["3.0.0"]), Some(versions(&["3.0.0"])));
        assert_eq!(on(&["3.0.1", "3.0.2"]), Some(versions(&["3.0.0"])));
        assert_eq!(on(&["3.0.2"]), Some(versions(&["3.0.0", "3.0.1"])));
    }
}
