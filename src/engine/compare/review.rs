//! Collects the review of a run: its exceptions, and what is new since the base revisions.

use std::{
    collections::{BTreeSet, HashMap},
    hash::Hash,
};

use jiff::civil::Date;

use super::{
    base_pass::BasePass,
    baseline::Baselines,
    gate_notices::{
        RenamedFiles, ended_exceptions, ignored_requirements, kafka_files, services_by_file, summarize,
        weakenings,
    },
    guarantee_changes::ChangedClient,
    verdict::AnswerChange,
};
use crate::{
    analysis::{
        report::{GateNotice, NotChecked, Report, Review, ValueChanges},
        suppress::{Suppressed, SuppressedBy},
    },
    base::{sort::sorted_unique, source::normalize_path, text::yes_no_unknown},
    engine::{
        pass::run::Pass,
        request::{file_request::FileRequest, lookup::Lookup},
    },
    input::document::GapKind,
    kafka::Role,
    workspace::git::{display_path_in, repository_root_in},
};

/// The outcome of comparing a run with its base revision.
#[derive(Default)]
pub(crate) struct Comparison {
    pub(crate) changed: Vec<ChangedClient>,
    pub(crate) notices: Vec<GateNotice>,
    pub(crate) values: ValueChanges,
    /// The checks of the other parent of a merge, and then of the base. Empty if no input differs.
    pub(crate) bases: Vec<BasePass>,
}

impl Comparison {
    /// Returns the files and the settings of the base.
    pub(crate) fn base_lookup(&self) -> Option<&Lookup> {
        self.bases.last().map(|base| &base.request.lookup)
    }
}

/// Returns the review of a run, and the gaps that no base revision has.
pub(crate) fn review(
    comparison: Comparison,
    baselines: &Baselines,
    request: &FileRequest,
    pass: &mut Pass,
) -> (Review, Vec<NotChecked>) {
    let exceptions = baselines.exceptions(&request.lookup, comparison.base_lookup(), &mut pass.run);
    let Comparison { changed, notices: of_clients, values, mut bases, .. } = comparison;
    let report = &pass.run.report;

    // An exception, a gap or a weakened policy is new only if it is new to each base.
    let same_names = RenamedFiles::new();
    let mut is_new_exception = vec![!bases.is_empty(); exceptions.len()];
    let mut is_new_gap = vec![!bases.is_empty(); report.not_checked.len()];
    let mut weakened = Vec::new();
    for base in &mut bases {
        let old_exceptions = baselines.exceptions(&base.request.lookup, None, &mut base.pass.run);
        let old = &base.pass.run.report;
        let renamed = renamed_files(base, report);

        clear_known(
            old_exceptions.iter().map(|exception| exception_key(exception, old, &renamed)),
            exceptions.iter().map(|exception| exception_key(exception, report, &same_names)),
            &mut is_new_exception,
        );
        clear_known(
            old.not_checked.iter().map(|gap| gap_key(gap, &renamed)),
            report.not_checked.iter().map(|gap| gap_key(gap, &same_names)),
            &mut is_new_gap,
        );
        weakened.push(weakenings(base, &renamed, request, pass));
    }
    let weakened: BTreeSet<_> = weakened.into_iter().reduce(|a, b| &a & &b).unwrap_or_default();

    let ignored = &ignored_requirements(request, pass) - &weakened;
    let notices = summarize("gate-weakened", weakened).chain(summarize("requirement-ignored", ignored));

    // A file is labelled with its service only if it has exactly one.
    let services = services_by_file(pass.clients.iter().filter(|client| client.identity.is_service_named));
    let services = services.into_iter().filter(|(_, names)| names.len() == 1);

    let improvements =
        changed.iter().filter_map(|client| Some((client.now.path.clone(), describe_improvements(client)?)));
    let review = Review {
        notices: notices.chain(of_clients).chain(ended_exceptions(&pass.run)).collect(),
        new_exceptions: selected(&exceptions, &is_new_exception),
        exceptions,
        lists_exceptions: false,
        improvements: sorted_unique(improvements),
        changes: request.lookup.options().lists_changes.then_some(values),
        services: services
            .map(|(path, names)| (path.into(), names.into_iter().map(|name| name.full).collect()))
            .collect(),
    };
    (review, selected(&report.not_checked, &is_new_gap))
}

fn renamed_files(base: &BasePass, report: &Report) -> RenamedFiles {
    let files = &*base.request.lookup.file_system;
    let here = &base.request.lookup.here;
    let root = repository_root_in(files, here);
    let [old_names, names] = [&base.pass.run.report, report].map(|report| -> HashMap<_, _> {
        kafka_files(report).map(|name| (normalize_path(here.join(name)), name)).collect()
    });
    let name = |path: &String, reported: &HashMap<_, &str>| {
        let path = normalize_path(root.join(path));
        reported.get(&path).map_or_else(|| display_path_in(files, &path, here), |name| (*name).to_owned())
    };
    base.renames.iter().map(|(old, new)| (name(old, &old_names), name(new, &names))).collect()
}

/// Clears `is_new` for each item of `now` that is also in `before`. Each item of `before` matches at most one item of
/// `now`.
fn clear_known<K: Eq + Hash>(
    before: impl Iterator<Item = K>,
    now: impl Iterator<Item = K>,
    is_new: &mut [bool],
) {
    let mut unmatched: HashMap<K, usize> = HashMap::new();
    for key in before {
        *unmatched.entry(key).or_default() += 1;
    }
    for (key, is_new) in now.zip(is_new) {
        if let Some(count @ 1..) = unmatched.get_mut(&key) {
            *count -= 1;
            *is_new = false;
        }
    }
}

fn selected<T: Clone>(items: &[T], flags: &[bool]) -> Vec<T> {
    items.iter().zip(flags).filter(|(_, flag)| **flag).map(|(item, _)| item.clone()).collect()
}

fn exception_key<'a>(
    Suppressed { finding, by, until, .. }: &'a Suppressed,
    report: &'a Report,
    renamed: &'a RenamedFiles,
) -> (&'a str, &'a str, &'a [String], bool, Option<String>, Option<Date>) {
    // An exception that now covers another value, or ends on another day, is new.
    let facts = finding.shortfall.as_deref().filter(|facts| facts.is_set && facts.is_certain);
    let name = report.file(finding.file).source().name();
    (
        renamed.get(name).map_or(name, String::as_str),
        finding.rule,
        &finding.keys,
        *by == SuppressedBy::Comment,
        facts.and_then(|facts| facts.value.clone()),
        *until,
    )
}

/// Identifies a gap by its file, its kind and its reason without paths and line numbers.
fn gap_key<'a>(gap: &'a NotChecked, renamed: &'a RenamedFiles) -> (&'a str, GapKind, String) {
    let words = gap.because.split(' ').filter(|word| !word.contains('/'));
    let reason = words.flat_map(str::chars).filter(|c| !c.is_ascii_digit()).collect();
    (renamed.get(&gap.path).unwrap_or(&gap.path), gap.kind, reason)
}

fn describe_improvements(client: &ChangedClient) -> Option<String> {
    let changes: Vec<String> = client
        .changes()
        .filter(|&(_, before, now)| !AnswerChange { before, now }.is_worse())
        .map(|(guarantee, before, now)| {
            format!("`{}` {} → {}", guarantee.name(), yes_no_unknown(before), yes_no_unknown(now))
        })
        .collect();
    let role = client.before.role.map_or("client", Role::name);
    let title = client.now.title().map_or_default(|title| format!(" ({title})"));
    (!changes.is_empty()).then(|| format!("{role}{title}: {}", changes.join(", ")))
}
