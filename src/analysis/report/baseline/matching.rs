//! Matches findings with the entries of a baseline, including entries that another version wrote.
//!
//! Another version may use another rule id, list other keys, hide other values or report at a related place.
//! Its entry still covers a finding if they share a key and the file has every value that the entry recorded.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::entry::{BaselineRoot, Known};
use crate::{
    analysis::{
        finding::{AffectedClients, FileId, Finding, short_digest},
        report::{Report, client_names::ClientNames},
        rule::former_ids::{current_and_former_ids, may_share_entry},
    },
    base::{sort::group_by_key, source::Source},
    input::{
        client::{Client, ParsedFile},
        document::Entry,
    },
};

/// The number of findings that each entry can still cover.
pub(super) type Unused<'a> = BTreeMap<&'a Known, usize>;

/// The entries that cover a finding together. Empty if it is not covered.
pub(super) type Covering<'a> = Vec<&'a Known>;

pub(super) fn all_unused(entries: &BTreeMap<Known, usize>) -> Unused<'_> {
    entries.iter().map(|(entry, count)| (entry, *count)).collect()
}

/// Returns the entries that cover each finding. `current_entries` lists the findings as baseline entries. Each match
/// decrements its count in `unused`.
pub(super) fn match_findings<'a>(
    unused: &mut Unused<'a>,
    report: &Report,
    base: &BaselineRoot,
    current_entries: &[Known],
) -> Vec<Covering<'a>> {
    let identical = |current: &Known| {
        let (&entry, _) = unused.get_key_value(current)?;
        unused.get_mut(current).is_some_and(try_decrement).then_some(entry)
    };
    let mut covered: Vec<Covering<'a>> = current_entries.iter().map(identical).map(Vec::from_iter).collect();

    // Index the entries that no finding matches exactly.
    let mut rest: Vec<(&'a Known, &mut usize)> =
        unused.iter_mut().filter(|(_, count)| **count > 0).map(|(entry, count)| (*entry, count)).collect();
    let client_names = ClientNames::of(report);
    let mut by_key: HashMap<[&str; 3], Vec<usize>> = HashMap::new();
    for (index, &(entry, _)) in rest.iter().enumerate() {
        for key in lookup_keys(entry) {
            by_key.entry([&entry.path, &entry.rule, key]).or_default().push(index);
        }
    }

    // An entry that is not identical still covers a finding if it shares a key and its values are unchanged.
    let findings = || report.findings.iter().zip(current_entries);
    for ((finding, current), covering) in findings().zip(&mut covered) {
        if !covering.is_empty() {
            continue;
        }
        let in_use = client_names.in_use(finding.file);
        let covers_reach = |entry: &Known| {
            if entry.reach.covers(&current.reach, in_use) {
                return true;
            }
            is_same_in_every_profile(entry, finding, report)
                && entry.reach.in_any_profile().covers(&current.reach, in_use)
        };
        // An older version may have recorded a key that this one hides.
        let names = || lookup_keys(current).chain(finding.keys.iter().map(String::as_str));

        let mut files =
            std::iter::once(finding.file).chain(finding.related.iter().map(|related| related.file));
        let index = files.find_map(|file| {
            let parsed = &report.file(file).parsed;
            let path = &base.relative_path(parsed.source().name());
            let lookups = current_and_former_ids(finding)
                .flat_map(|id| names().map(move |key| [path.as_str(), id, key]));
            lookups.filter_map(|lookup| by_key.get(&lookup)).flatten().copied().find(|index| {
                let (entry, count) = &mut rest[*index];
                covers_reach(entry)
                    && is_unchanged(entry, current, finding, (file, parsed))
                    // One entry at a shared line may stand for several services that now have a finding each.
                    && (try_decrement(count) || (file != finding.file && !entry.reach.declared().is_empty()))
            })
        });
        covering.extend(index.map(|index| rest[index].0));
    }

    // A shared line has one finding, but its services or profiles may have been accepted one at a time.
    for ((finding, current), covering) in findings().zip(&mut covered) {
        if !covering.is_empty() {
            continue;
        }
        let entries =
            lookup_keys(current).next().and_then(|key| by_key.get(&[&*current.path, &current.rule, key]));
        let is_part = |index: &&usize| {
            let (entry, count) = &rest[**index];
            **count > 0 && entry.keys == current.keys && entry.reach.may_be_part_of(&current.reach)
        };
        let parts: Vec<_> = entries.into_iter().flatten().filter(is_part).collect();
        if parts.len() < 2 {
            continue;
        }

        let joined = parts.iter().map(|index| rest[**index].0.reach.clone()).reduce(AffectedClients::joined);
        if joined.is_some_and(|reach| reach.covers(&current.reach, client_names.in_use(finding.file)))
            && parts.iter().all(|index| try_decrement(rest[**index].1))
        {
            covering.extend(parts.into_iter().map(|index| rest[*index].0));
        }
    }

    // An entry for an unread client covers all findings at the overrides that its gap lists.
    let mut covered_gaps = HashMap::new();
    for ((finding, current), covering) in findings().zip(&mut covered) {
        if !covering.is_empty() {
            continue;
        }
        let Some(gap) = finding.shortfall.as_ref().and_then(|facts| facts.overriding.as_ref()?.gap) else {
            continue;
        };
        covering.extend(*covered_gaps.entry((finding.file, gap)).or_insert_with(|| {
            let entries = by_key.get(&[&*current.path, finding.rule, ""]);
            let index = entries.into_iter().flatten().find(|index| try_decrement(rest[**index].1))?;
            Some(rest[*index].0)
        }));
    }

    cover_split_findings(report, current_entries, &mut covered);
    cover_other_declared_clients(unused, report, current_entries, &mut covered);
    covered
}

/// Covers a finding if the same mistake is covered with another severity, which it has on other releases.
fn cover_split_findings(report: &Report, current_entries: &[Known], covered: &mut [Covering<'_>]) {
    let findings = report.findings.iter().enumerate().filter(|(_, finding)| may_share_entry(finding));
    let mistakes = findings.map(|(index, finding)| ((&current_entries[index], finding.span()), index));
    for (_, indexes) in group_by_key(mistakes) {
        cover_all_if_any(&indexes, covered);
    }
}

fn cover_all_if_any(indexes: &[usize], covered: &mut [Covering<'_>]) {
    let Some(first) = indexes.iter().find(|index| !covered[**index].is_empty()) else { return };
    let covering = covered[*first].clone();
    for index in indexes {
        if covered[*index].is_empty() {
            covered[*index].clone_from(&covering);
        }
    }
}

/// Covers a finding of declared clients if the same mistake at its place is covered by an entry that names no clients. That
/// entry is for the whole file, although its clients may now word the finding differently.
fn cover_other_declared_clients(
    entries: &Unused<'_>,
    report: &Report,
    current_entries: &[Known],
    covered: &mut [Covering<'_>],
) {
    let unlimited = entries.keys().filter(|entry| entry.reach.declared().is_empty());
    let unlimited: HashSet<_> = unlimited.map(|entry| (&entry.path, &entry.rule, &entry.keys)).collect();

    let is_declared = |id| report.client(id).is_some_and(|client| client.declared().is_some());
    // Two findings of requirements at one place may be about different demands.
    let findings = report.findings.iter().enumerate();
    let findings = findings.filter(|(_, finding)| finding.shortfall.is_none() && is_declared(finding.client));
    let mistakes = findings.map(|(index, finding)| {
        let Known { path, rule, keys, reach, .. } = &current_entries[index];
        (((path, rule, keys), &reach.causes, finding.span()), index)
    });
    for ((mistake, ..), indexes) in group_by_key(mistakes) {
        if unlimited.contains(&mistake) {
            cover_all_if_any(&indexes, covered);
        }
    }
}

/// Returns the setting names under which a baseline entry is indexed. An entry without keys is indexed under
/// the empty string.
pub(super) fn lookup_keys(entry: &Known) -> impl Iterator<Item = &str> {
    let fallback = entry.keys.is_empty().then_some("");
    entry.keys.keys().map(String::as_str).chain(fallback)
}

fn try_decrement(count: &mut usize) -> bool {
    let is_available = *count > 0;
    *count -= usize::from(is_available);
    is_available
}

/// Whether a finding's values are literals that none of the stored entry's profiles supplies. Another profile that
/// gets the finding then has the very line that was accepted.
fn is_same_in_every_profile(stored: &Known, finding: &Finding, report: &Report) -> bool {
    let Some(span) = finding.span() else { return false };

    // The line may have come from a profile that is gone.
    let clients = report.file(finding.file).parsed.parts().iter().filter_map(Client::layered);
    let mentioned_profiles: HashSet<_> =
        clients.flat_map(|client| client.application.profiles.mentioned()).map(String::as_str).collect();
    if !stored.reach.profiles().all(|profile| mentioned_profiles.contains(profile)) {
        return false;
    }

    let related = finding.related.iter().map(|related| (related.file, related.at.span));
    related.chain([(finding.file, span)]).all(|(file, span)| {
        let parsed = &report.file(file).parsed;
        let is_literal =
            parsed.document().entry_at(span.start).is_some() && !parsed.source().text(span).contains("${");
        is_literal && !stored.reach.profiles().any(|profile| may_belong_to(profile, parsed.source()))
    })
}

/// Whether a file, or a part of it, may apply only under `profile`. Every framework then names the profile in the
/// file's path or text, other than in the line that activates it.
fn may_belong_to(profile: &str, source: &Source) -> bool {
    let text = source.whole_text();
    let mut lines = text.lines().filter(|line| !line.contains("active")).chain([source.name()]);
    lines.any(|line| line.contains(profile))
}

/// Whether the file still has the values that an entry recorded.
fn is_unchanged(
    stored: &Known,
    current: &Known,
    finding: &Finding,
    (file, parsed): (FileId, &ParsedFile),
) -> bool {
    let is_primary = file == finding.file;
    let primary_span = if is_primary { finding.span() } else { None };
    let related = finding.related.iter().filter(|related| related.file == file);
    let spans = primary_span.into_iter().chain(related.map(|related| related.at.span));
    let marked: Vec<Entry<'_>> = spans.filter_map(|span| parsed.document().entry_at(span.start)).collect();

    stored.keys.iter().all(|(key, value)| {
        if is_primary && current.keys.get(key) == Some(value) {
            return true;
        }

        let mut entries: Vec<Entry<'_>> =
            marked.iter().copied().filter(|entry| entry.raw_key() == key).collect();
        if entries.is_empty() {
            entries.extend(parsed.document().last_by_raw_key(key));
        }
        match value {
            Some(value) => entries.iter().any(|entry| matches_stored_value(value, key, entry.marked_value())),
            None => entries.is_empty(),
        }
    })
}

/// Whether `stored` equals `value`, or ends with the digest that is recorded for a redacted or truncated
/// value.
fn matches_stored_value(stored: &str, key: &str, value: &str) -> bool {
    stored.trim() == value.trim()
        || stored.rsplit_once(' ').is_some_and(|(_, trace)| trace == short_digest(key, value))
}
