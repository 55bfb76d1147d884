//! The closing lines of the text output: what was found, in which clients, and what was left out.

use std::collections::{BTreeSet, HashSet};

use super::summary::{counts, not_checked, release};
use crate::{
    analysis::{
        finding::Finding,
        report::{NotChecked, Report},
        rule::ListedClient,
        suppress::By,
    },
    base::{
        spoken::{self, and_more, counted_were},
        version::VersionSet,
    },
    input::client::Evidence,
    kafka::Role,
    model::{classify::Kind, effective::Era, resolve::Guarantee},
    render::{counted, effective::role_name, escaped, guarantees::merge_profiles, list},
    workspace::{build_files::is_build_file, project::FILE_NAME},
};

/// More releases than this are counted, and more build files are left out.
const MAX_NAMED: usize = 2;

/// The outcome of a run, for people.
pub(crate) struct Verdict<'a> {
    pub(crate) report: &'a Report,
    pub(crate) clients: &'a [ListedClient],
    /// The findings that the output shows. The others are hidden infos.
    pub(crate) shown: Vec<&'a Finding>,
    /// Whether a finding fails the run.
    pub(crate) fails: bool,
    /// Whether an error kept the run from checking something.
    pub(crate) is_incomplete: bool,
    /// Whether the notes have listed the gaps.
    pub(crate) is_verbose: bool,
}

impl Verdict<'_> {
    /// The result, then what it leaves out.
    pub(crate) fn paragraphs(&self) -> Vec<String> {
        if self.report.files.is_empty() {
            // A note gives the reason.
            return vec!["No client could be checked.".into()];
        }
        let known = self.report.suppressed.iter().filter(|finding| finding.by == By::Baseline).count();
        let mut omissions = gaps(self.report);
        let hidden = self.report.findings.len() - self.shown.len();
        omissions.extend((hidden > 0).then(|| format!("{} hidden", counted_were(hidden, "info"))));
        let hint = if self.is_verbose { "" } else { " Use -v for details." };
        let mut clients = self.clients.to_vec();
        clients.retain(|client| client.role.is_some() && client.evidence != Evidence::Test);
        let clients = merge_profiles(clients);
        let sentences = [
            Some(self.result(&clients, known > 0)),
            accepted_risk(&clients).filter(|_| !self.fails),
            unknown_roles(self.report).map(|text| format!("The {text}.")),
            (known > 0).then(|| format!("{} not shown.", counted_were(known, "existing finding"))),
            (!omissions.is_empty()).then(|| format!("{}.{hint}", list(&omissions))),
            self.is_incomplete.then(|| "The check is incomplete because of errors.".into()),
        ];
        sentences.into_iter().flatten().collect()
    }

    fn result(&self, clients: &[ListedClient], has_known: bool) -> String {
        let checked = if clients.is_empty() {
            counted(self.report.files.len(), "file") + &release(self.report)
        } else {
            format!("{} ({}): {}", counted(clients.len(), "client"), releases(clients), roles(clients))
        };
        let files = self.shown.iter().map(|finding| finding.file).collect::<HashSet<_>>().len();
        let counts = counts(self.shown.iter().copied());
        match (files, self.report.files.len()) {
            (0, _) => format!("No {}problems in {checked}.", if has_known { "new " } else { "" }),
            _ if !clients.is_empty() => {
                format!("Found {counts} in {}. Checked {checked}.", counted(files, "file"))
            }
            (files, all) if files == all => format!("Found {counts} in {checked}."),
            (files, _) => format!("Found {counts} in {files} of {checked}."),
        }
    }

    /// How many of the shown findings have a fix, and the flags that apply it.
    pub(crate) fn fixable(&self) -> Option<String> {
        let count = |safe| {
            self.shown
                .iter()
                .filter(|finding| finding.fix.as_ref().is_some_and(|fix| fix.safe == safe))
                .count()
        };
        let fixable = |count, flags| format!("{} can be fixed with {flags}", counted(count, "finding"));
        match (count(true), count(false)) {
            (0, 0) => None,
            (safe, 0) => Some(fixable(safe, "--fix.")),
            (0, risky) => Some(fixable(risky, "--fix --unsafe-fixes.")),
            (safe, risky) => {
                Some(format!("{}, and {risky} more with --unsafe-fixes.", fixable(safe, "--fix")))
            }
        }
    }
}

/// The risk that a passing run accepts in producers without idempotence, and the flag that rejects it.
fn accepted_risk(clients: &[ListedClient]) -> Option<String> {
    let risk = match clients.iter().filter(|client| client.duplicates_on_retry == Some(true)).count() {
        0 => String::new(),
        count => format!("Retries can write duplicates in {}. ", counted(count, "producer")),
    };
    let is_lacking = clients.iter().any(|client| !client.lacks_on(Guarantee::Idempotent).is_empty());
    is_lacking.then(|| format!("{risk}--require idempotent would fail."))
}

/// Names the plain files whose settings suit every kind of client, because rules about defaults skip them. The caller
/// adds the article.
pub(crate) fn unknown_roles(report: &Report) -> Option<String> {
    let files = report
        .files
        .iter()
        .filter(|file| file.role == Kind::Client.name() && file.document.holder(None).is_none());
    let name = escaped(files.clone().next()?.source().name());
    let releases = files.clone().flat_map(|file| file.clients.iter());
    let with_bug: VersionSet =
        releases.filter(|release| Era::of(*release) == Era::DefaultNotApplied).collect();
    let risk = if with_bug.is_empty() {
        String::new()
    } else {
        format!(
            "; a producer would not be idempotent on {} (KAFKA-13598)",
            spoken::releases(with_bug, VersionSet::ALL)
        )
    };
    Some(format!("role of {name}{} is unknown (use --role){risk}", and_more(files.count() - 1)))
}

/// `2 files were not checked (scripts and templates)`, and the same for files that were partly checked.
fn gaps(report: &Report) -> Vec<String> {
    let clause = |(files, state, kinds)| format!("{} {state} ({kinds})", counted_were(files, "file"));
    not_checked(report).map(clause).collect()
}

/// The gaps of a run that prints no verdict, as one note. Exceeded limits are already reported as errors.
pub(crate) fn gap_note(report: &Report) -> Option<String> {
    match &report.not_checked[..] {
        all if all.iter().all(NotChecked::is_limit) => None,
        [only] => Some(only.describe()),
        _ => Some(format!("{}; use -v for details", list(&gaps(report)))),
    }
}

/// `kafka-clients 4.2.1, from pom.xml`.
fn releases(clients: &[ListedClient]) -> String {
    let all = clients.iter().map(|client| client.releases).fold(VersionSet::NONE, VersionSet::union);
    let named = if all.len() <= MAX_NAMED || clients.iter().all(|client| client.releases == all) {
        all.titled()
    } else {
        let libraries: Vec<String> = all.families().map(|family| family.to_string()).collect();
        format!("{} of {}", counted(all.len(), "release"), list(&libraries))
    };
    let sources: Option<BTreeSet<&str>> =
        clients.iter().map(|client| source(&client.release_because)).collect();
    match (clients.iter().filter(|client| client.is_release_assumed).count(), sources) {
        (0, Some(files)) if files.len() <= MAX_NAMED => {
            format!("{named}, from {}", escaped(&list(&Vec::from_iter(files))))
        }
        (0, _) => named,
        (assumed, _) if assumed == clients.len() => format!("{named}, assumed"),
        (assumed, _) => format!("{named}, assumed for {assumed}"),
    }
}

/// The name of the file that the evidence for a release cites first, if that is a build file or `ackward.toml`.
fn source(evidence: &str) -> Option<&str> {
    let (path, _) = evidence.split_once(':')?;
    let name = path.rsplit('/').next()?;
    (name == FILE_NAME || is_build_file(path)).then_some(name)
}

/// `1 producer, idempotent; 4 consumers`.
fn roles(clients: &[ListedClient]) -> String {
    let roles = [Role::Producer, Role::Consumer, Role::ShareConsumer].into_iter().filter_map(|role| {
        let own: Vec<&ListedClient> = clients.iter().filter(|client| client.role == Some(role)).collect();
        let detail = if role == Role::Producer { idempotence(&own) } else { String::new() };
        (!own.is_empty()).then(|| counted(own.len(), &role_name(role)) + &detail)
    });
    roles.collect::<Vec<_>>().join("; ")
}

/// `, idempotent`, or `, 2 idempotent and 1 not idempotent`.
fn idempotence(producers: &[&ListedClient]) -> String {
    let undecided = producers.iter().filter(|client| client.holds(Guarantee::Idempotent).is_none());
    let mut lacking: Vec<VersionSet> = undecided
        .map(|client| client.lacks_on(Guarantee::Idempotent))
        .filter(|set| !set.is_empty())
        .collect();
    lacking.dedup();
    let partly = match lacking[..] {
        [releases] if releases.overlaps(VersionSet::ALL) => {
            format!("not idempotent on {}", spoken::releases(releases, VersionSet::ALL))
        }
        _ => "not idempotent on some releases".into(),
    };
    let states = [
        "idempotent",
        "idempotent on the assumed release",
        "not idempotent",
        &partly,
        "with unknown idempotence",
    ];
    let state = |client: &ListedClient| match client.holds(Guarantee::Idempotent) {
        Some(true) => states[usize::from(client.is_release_assumed)],
        Some(false) => states[2],
        None if !client.lacks_on(Guarantee::Idempotent).is_empty() => states[3],
        None => states[4],
    };
    let counts = states.into_iter().filter_map(|name| {
        match producers.iter().filter(|one| state(one) == name).count() {
            0 => None,
            all if all == producers.len() => Some(name.to_owned()),
            some => Some(format!("{some} {name}")),
        }
    });
    format!(", {}", list(&counts.collect::<Vec<_>>()))
}
