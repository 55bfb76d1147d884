//! Reads, writes and applies baselines, which list the existing findings that a project accepts.
//!
//! A finding is identified by its file, rule, role, keys and values, so it still matches if its line moves.

mod entry;
mod file;
mod matching;
mod note;
mod notes;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

pub(super) use self::entry::baseline_entries;
pub use self::entry::{BaselineRoot, Known};
pub use self::file::BaselineError;
use self::{matching::all_unused, note::Note};
pub(crate) use self::{note::Cover, notes::Moves};
use super::Report;
use crate::{
    analysis::{
        finding::Finding,
        rule::Rule,
        suppress::{Suppressed, SuppressedBy},
    },
    base::{rule_id, sort::group_by_key},
};

/// The default name of the baseline file.
pub const DEFAULT_FILE: &str = "ackward-baseline.json";

/// The existing findings that a project accepts, so that only new ones are reported.
///
/// A baseline is a multiset: an entry with a count of two suppresses at most two identical findings. Entries
/// contain no line numbers or messages, so they survive unrelated edits and changes of wording.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Baseline {
    entries: BTreeMap<Known, usize>,
    /// The notes of the entries that have any, each with its share of the entry's count.
    notes: BTreeMap<Known, Vec<(Note, usize)>>,
    /// The fields of the file that ackward does not know.
    other_fields: serde_json::Map<String, serde_json::Value>,
    pub(crate) lines_of_invalid_dates: Vec<usize>,
}

/// The result of matching a baseline against the findings of a report.
pub(crate) struct BaselineMatch {
    /// The cover of each finding.
    pub(crate) covers: Vec<Cover>,
    /// The entries that no longer match any finding.
    pub(crate) stale: Vec<Known>,
}

impl Baseline {
    /// Creates a baseline from all the findings of a report.
    pub fn of(report: &Report, base: &BaselineRoot) -> Self {
        let mut baseline = Self::default();
        baseline.add(report, base, &vec![true; report.findings.len()]);
        baseline
    }

    /// Adds an entry for each finding of a report that `is_accepted` marks.
    pub(crate) fn add(&mut self, report: &Report, base: &BaselineRoot, is_accepted: &[bool]) {
        for (entry, &accepted) in baseline_entries(report, base).into_iter().zip(is_accepted) {
            if accepted {
                *self.entries.entry(entry).or_default() += 1;
            }
        }
    }

    /// Returns the entries that the `added` ones replace, and those of deleted files. The report must have all findings
    /// of its run, including the old and the accepted ones.
    pub(crate) fn replaced_by(&self, added: &Self, report: &Report, base: &BaselineRoot) -> Vec<Known> {
        let mut added_keys: HashMap<_, HashSet<&str>> = HashMap::new();
        for entry in added.entries.keys() {
            let place = (entry.path.as_str(), entry.rule.as_str());
            added_keys.entry(place).or_default().extend(matching::lookup_keys(entry));
        }
        let files: HashMap<_, _> =
            report.files.iter().map(|file| (base.relative_path(file.source().name()), file)).collect();

        let is_replaced = |entry: &Known| {
            let Some(keys) = added_keys.get(&(entry.path.as_str(), entry.rule.as_str())) else {
                return false;
            };
            if !Rule::reports_requirement(&entry.rule) {
                return true;
            }

            // An entry does not name its requirement, which may be that of a run with another `--require`.
            matching::lookup_keys(entry).any(|key| keys.contains(key))
                || files.get(&entry.path).is_some_and(|file| entry.has_key_missing_from(file.parsed.whole()))
        };

        let mut stale = self.compare(report, base, |_| true).stale;
        stale.retain(|entry| is_replaced(entry) || !base.file_exists(entry));

        // A loss that happens again is accepted only by a higher count than the base revision has.
        let current: BTreeSet<_> = baseline_entries(report, base).into_iter().collect();
        stale.retain(|entry| entry.rule != rule_id::GUARANTEE_LOST || !current.contains(entry));
        stale
    }

    /// Removes the entries for losses that the baseline of a base revision has too. Each excused only the change that added it.
    #[cfg(feature = "system")]
    pub(crate) fn without_losses_of(mut self, earlier: &Self) -> Self {
        for (entry, count) in
            self.entries.iter_mut().filter(|(entry, _)| entry.rule == rule_id::GUARANTEE_LOST)
        {
            *count = count.saturating_sub(earlier.entries.get(entry).copied().unwrap_or_default());
        }
        self.without(&[])
    }

    /// Whether the file of any entry is missing.
    #[cfg(feature = "system")]
    pub(crate) fn has_missing_files(&self, base: &BaselineRoot) -> bool {
        self.entries.keys().any(|entry| !base.file_exists(entry))
    }

    /// Returns the number of findings in the baseline.
    pub fn len(&self) -> usize {
        self.entries.values().sum()
    }

    /// Whether the baseline has no findings.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Suppresses the findings that the baseline covers, and returns the stale entries.
    ///
    /// An unmatched entry is stale if its file was checked and its rule `ran`, or if its file no longer
    /// exists. Other entries cannot be verified by this run.
    pub fn apply(&self, report: &mut Report, base: &BaselineRoot, ran: impl Fn(&str) -> bool) -> Vec<Known> {
        let BaselineMatch { covers, stale } = self.compare(report, base, ran);
        Self::apply_covers(report, covers);
        stale
    }

    /// Matches the entries against the findings of a report. `ran` returns whether a rule was run.
    pub(crate) fn compare(
        &self,
        report: &Report,
        base: &BaselineRoot,
        ran: impl Fn(&str) -> bool,
    ) -> BaselineMatch {
        let mut unmatched = all_unused(&self.entries);
        let current = baseline_entries(report, base);
        let covered = matching::match_findings(&mut unmatched, report, base, &current);
        // An entry that has ended covers nothing, but it is not stale while it has a finding.
        let in_force = self
            .has_ended_entries()
            .then(|| matching::match_findings(&mut self.in_force(), report, base, &current));
        let covers = self.covers(in_force.as_ref().unwrap_or(&covered), &covered);

        // A finding that spread to another client is reported, but its old clients still need their entry.
        let reported = current.iter().zip(&covered).filter(|(_, covering)| covering.is_empty());
        let reported = reported.map(|(now, _)| ((&now.path, &now.rule, &now.keys), &now.reach));
        let reported: HashMap<_, _> = group_by_key(reported).into_iter().collect();
        unmatched.retain(|old, _| {
            let mut scopes = reported.get(&(&old.path, &old.rule, &old.keys)).into_iter().flatten();
            !scopes.any(|now| now.has_spread_from(&old.reach))
        });

        let reported_paths = base.reported_paths(report);
        let unchecked_part = base.unchecked_part(report);
        let is_deleted = |entry: &Known| !reported_paths.contains(&entry.path) && !base.file_exists(entry);
        let was_checked = |entry: &Known| ran(&entry.rule) && unchecked_part(entry).is_none();
        let is_stale = |entry: &Known| is_deleted(entry) || was_checked(entry);
        let unused = unmatched.into_iter().flat_map(|(entry, count)| std::iter::repeat_n(entry, count));
        BaselineMatch { covers, stale: unused.filter(|entry| is_stale(entry)).cloned().collect() }
    }

    /// Suppresses each finding whose cover is in force, and marks those whose cover has ended.
    pub(crate) fn apply_covers(report: &mut Report, covers: Vec<Cover>) {
        for (mut finding, cover) in std::mem::take(&mut report.findings).into_iter().zip(covers) {
            match cover {
                Cover::InForce(terms) => {
                    finding.policy.ended_exception = None;
                    report.suppressed.push(Suppressed::on_terms(finding, SuppressedBy::Baseline, terms));
                    continue;
                }
                Cover::Ended(end) => finding.policy.ended_exception = Some(end),
                Cover::Missing => {}
            }
            report.findings.push(finding);
        }
    }

    /// Moves each finding whose `covered` flag is set to the report's list of suppressed findings.
    pub(crate) fn suppress(report: &mut Report, covered: &[bool]) {
        for (finding, is_covered) in std::mem::take(&mut report.findings).into_iter().zip(covered) {
            if *is_covered {
                report.suppressed.push(Suppressed::new(finding, SuppressedBy::Baseline, None));
            } else {
                report.findings.push(finding);
            }
        }
    }

    /// Returns the baseline with the `stale` entries removed.
    #[must_use]
    pub fn without(mut self, stale: &[Known]) -> Self {
        for entry in stale {
            if let Some(count) = self.entries.get_mut(entry) {
                *count = count.saturating_sub(1);
            }
        }
        self.entries.retain(|_, count| *count > 0);
        self
    }

    /// Adds the entries of an `earlier` baseline for files that still exist but were not checked in this run, and for
    /// the unchecked clients of a shared file.
    #[must_use]
    pub fn with_unchecked_files(mut self, earlier: &Self, report: &Report, base: &BaselineRoot) -> Self {
        let unchecked_part = base.unchecked_part(report);
        let mut kept = BTreeMap::new();
        for (entry, &count) in &earlier.entries {
            // This run has the last word on an entry whose clients it all checked.
            let Some(unchecked) = unchecked_part(entry) else { continue };
            if let Some(entry) = self.entry_to_keep(entry, unchecked, count) {
                *kept.entry(entry).or_default() += count;
            }
        }
        // A second entry for a finding that a kept one covers would also cover a new copy of that finding.
        self = self.without(&covered_by(&kept, report, base));
        for (entry, count) in kept {
            *self.entries.entry(entry).or_default() += count;
        }
        self
    }

    /// Returns what to keep of an `earlier` entry with `count` findings. `unchecked` is the part that this run did not see.
    fn entry_to_keep(&self, earlier: &Known, unchecked: Known, count: usize) -> Option<Known> {
        let is_found_again = |entry: &Known| self.entries.get(entry) == Some(&count);
        // This run wrote the same entry, so keeping it would double its count.
        if is_found_again(earlier) {
            return None;
        }
        // If the checked clients still have the finding, the entry stays in one piece, so that the file does not change.
        let checked = earlier.limited_to(|client| !unchecked.reach.declared().contains(client));
        if checked.as_ref().is_some_and(is_found_again) {
            return Some(earlier.clone());
        }
        Some(unchecked)
    }

    /// Splits the baseline into the entries whose rule satisfies `is_selected`, and the others. Neither has notes.
    pub(crate) fn split_by_rule(&self, is_selected: impl Fn(&str) -> bool) -> (Self, Self) {
        let (selected, others) =
            self.entries.clone().into_iter().partition(|(entry, _)| is_selected(&entry.rule));
        (Self { entries: selected, ..Self::default() }, Self { entries: others, ..Self::default() })
    }

    /// Adds the entries of `other`. An entry that both have gets the higher count.
    pub(crate) fn union(mut self, other: Self) -> Self {
        for (entry, count) in other.entries {
            let current = self.entries.entry(entry).or_default();
            *current = (*current).max(count);
        }
        self
    }
}

/// Returns the entries for the findings of a report that the `kept` entries of unchecked clients cover too.
fn covered_by(kept: &BTreeMap<Known, usize>, report: &Report, base: &BaselineRoot) -> Vec<Known> {
    let current = baseline_entries(report, base);
    let by_any = matching::match_findings(&mut all_unused(kept), report, base, &current);
    let mut of_profiles = all_unused(kept);
    of_profiles.retain(|entry, _| entry.reach.profiles().next().is_some());
    let by_profile = matching::match_findings(&mut of_profiles, report, base, &current);
    let is_covered = |index: usize, entry: &Known| {
        // A profile's line may repeat one of the base settings, which still needs the entry without profiles.
        let is_repeat =
            entry.reach.profiles().next().is_some() && repeats_earlier_key(&report.findings[index], report);
        let covering = if is_repeat { &by_profile[index] } else { &by_any[index] };
        !covering.is_empty()
    };
    let entries = current.into_iter().enumerate();
    entries.filter(|(index, entry)| is_covered(*index, entry)).map(|(_, entry)| entry).collect()
}

/// Whether an earlier line of a finding's file sets the same key as the finding's line.
fn repeats_earlier_key(finding: &Finding, report: &Report) -> bool {
    let file = &report.file(finding.file).parsed;
    let Some(entry) = finding.span().and_then(|span| file.document().entry_at(span.start)) else {
        return false;
    };
    file.document().entries().any(|other| other.line < entry.line && other.raw_key() == entry.raw_key())
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::base::source::{FileSpan, Source};
    use crate::{
        analysis::finding::{FileId, Outcome, Severity},
        analysis::report::ReportedFile,
        base::version::VersionSet,
        input::reader,
        kafka::Role,
    };

    /// Builds a report with a finding for each entry whose value contains `1` or `hunter2`.
    fn report(files: &[(&str, &str)]) -> Report {
        let mut report = Report::default();
        for (index, (name, text)) in files.iter().enumerate() {
            let file = reader::read(Source::new(*name, text.as_bytes().to_vec()));
            for entry in file.document().entries() {
                if entry.marked_value().contains('1') || entry.marked_value().contains("hunter2") {
                    report.findings.push(finding(index, entry.key, entry.into()));
                }
            }
            report.files.push(ReportedFile {
                parsed: file.into(),
                role: "producer",
                roles: vec![Role::Producer],
                role_because: String::new(),
                releases: VersionSet::ALL,
                client_because: "".into(),
                allows_comments: true,
                public_spans: Vec::new(),
            });
        }
        report
    }

    fn finding(file: usize, key: &str, at: FileSpan) -> Finding {
        Finding {
            at: Some(at),
            keys: vec![key.to_owned(), "absent".to_owned()],
            roles: vec![Role::Producer],
            releases: VersionSet::ALL,
            ..Finding::new("r", Severity::Warning, Outcome::Hygiene, FileId(file))
        }
    }

    fn baseline_root() -> BaselineRoot {
        BaselineRoot::of(Path::new("../base.json"), Path::new("/no/such/repo/here"))
    }

    fn to_json(baseline: &Baseline) -> String {
        let mut out = Vec::new();
        baseline.write(&mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    fn apply_to_files(baseline: &Baseline, files: &[(&str, &str)]) -> (usize, Vec<String>) {
        let mut report = report(files);
        let stale = baseline.apply(&mut report, &baseline_root(), |_| true);
        (report.findings.len(), stale.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn round_trips_through_readable_json() {
        let baseline = Baseline::of(
            &report(&[("a.properties", "b=x1\nacks=1\nacks=1\nssl.key.password=hunter2\n")]),
            &baseline_root(),
        );
        snapbox::assert_data_eq!(
            to_json(&baseline),
            snapbox::str![[r#"
{
  "version": 1,
  "findings": [
    {
      "path": "here/a.properties",
      "rule": "r",
      "role": "producer",
      "keys": {
        "absent": null,
        "acks": "1"
      },
      "count": 2
    },
    {
      "path": "here/a.properties",
      "rule": "r",
      "role": "producer",
      "keys": {
        "absent": null,
        "b": "[hidden] [..]"
      }
    },
    {
      "path": "here/a.properties",
      "rule": "r",
      "role": "producer",
      "keys": {
        "absent": null,
        "ssl.key.password": "[hidden] [..]"
      }
    }
  ]
}

"#]]
        );
        let text = to_json(&baseline);
        assert_eq!(Baseline::read(&Source::new("b", text.into_bytes())).unwrap(), baseline);
    }

    #[test]
    fn findings_still_match_after_lines_move() {
        let baseline =
            Baseline::of(&report(&[("a.properties", "a=1\nssl.key.password=hunter2\n")]), &baseline_root());
        assert_eq!(
            apply_to_files(&baseline, &[("a.properties", "# new\n\nssl.key.password = hunter2\na : 1\n")]),
            (0, vec![])
        );
        let other_value = apply_to_files(&baseline, &[("a.properties", "a=11\nssl.key.password=hunter2\n")]);
        assert_eq!(other_value, (1, vec!["here/a.properties: r (a, absent)".to_owned()]));
        let other_secret = apply_to_files(&baseline, &[("a.properties", "a=1\nssl.key.password=hunter23\n")]);
        assert_eq!(other_secret, (1, vec!["here/a.properties: r (absent, ssl.key.password)".to_owned()]));
        // A long value is stored as a prefix and a digest, which is enough to detect a change.
        let long = |end: &str| format!("a={}{end}\n", "1".repeat(5000));
        let baseline_of_long = Baseline::of(&report(&[("a.properties", &long("x"))]), &baseline_root());
        assert!(to_json(&baseline_of_long).len() < 1000);
        assert_eq!(apply_to_files(&baseline_of_long, &[("a.properties", &long("x"))]).0, 0);
        assert_eq!(apply_to_files(&baseline_of_long, &[("a.properties", &long("y"))]).0, 1);
        let once_more =
            apply_to_files(&baseline, &[("a.properties", "a=1\nssl.key.password=hunter2\na=1\n")]);
        assert_eq!(once_more, (1, vec![]));
    }

    #[test]
    fn pruning_keeps_entries_of_unchecked_files() {
        let project = tempfile::tempdir().unwrap();
        std::fs::write(project.path().join("b.properties"), "b=1").unwrap();
        let base = BaselineRoot::of(Path::new("base.json"), project.path());
        let both = Baseline::of(
            &report(&[("a.properties", "a=1\n"), ("b.properties", "b=1\n"), ("gone.properties", "c=1\n")]),
            &base,
        );
        let mut fixed = report(&[("a.properties", "a=2\n")]);
        let stale = both.apply(&mut fixed, &base, |_| true);
        assert!(
            both.apply(&mut report(&[("a.properties", "a=2\n")]), &base, |rule| rule != "r")
                .iter()
                .all(|known| known.path() == "gone.properties")
        );
        assert_eq!(stale.iter().map(Known::path).collect::<Vec<_>>(), ["a.properties", "gone.properties"]);
        assert_eq!(both.clone().without(&stale).len(), 1);
        let again = Baseline::of(&fixed, &base).with_unchecked_files(&both, &fixed, &base);
        assert_eq!(again, both.without(&stale));
    }

    #[test]
    fn invalid_baselines_are_rejected() {
        for text in ["", "acks=1", "{}", r#"{"version":2,"findings":[]}"#] {
            let error =
                Baseline::read(&Source::new("base.json", text.as_bytes().to_vec())).unwrap_err().to_string();
            assert!(error.starts_with("base.json: "), "{error}");
        }
    }
}
