//! Reports a client that gets another release because it moved out of the paths of an `[[override]]`.

use std::path::{Path, PathBuf};

use super::{
    changed_lines::ChangedLines, client_pairs::Pairing, loss_report::LossReport,
    release_changes::describe_replacement,
};
use crate::{
    analysis::{
        finding::Finding,
        rows::ListedClient,
        rule::{
            bare_finding,
            definition::{Argument, Variant},
            message::Details,
            rule,
        },
    },
    base::{
        rule_id,
        source::{FileSpan, Source, normalize_path},
    },
    engine::request::lookup::Lookup,
    input::client::EvidenceLevel,
    kafka::Role,
    workspace::{git::display_path_in, project::ReleaseOverride},
};

/// A client that an unchanged override no longer matches.
pub(super) struct MovedRelease {
    now: ListedClient,
    /// The file and line of the override's `client`.
    place: String,
    change: String,
}

impl MovedRelease {
    /// Returns the clients that moved since each base, which comes with its lookup. A merge does not introduce the
    /// move of one parent.
    pub(super) fn find_all<'a>(
        bases: impl Iterator<Item = (&'a Pairing<'a>, &'a Lookup)>,
        lines: &ChangedLines<'_>,
        lookup: &Lookup,
    ) -> Vec<Self> {
        let by_base = bases.map(|(pairing, old_lookup)| -> Vec<Self> {
            let pairs = pairing.binding_pairs().into_iter();
            pairs.filter_map(|pair| Self::between(pair, [old_lookup, lookup], lines)).collect()
        });
        let common = by_base.reduce(|mut ours, theirs| {
            ours.retain(|moved| theirs.iter().any(|other| other.now.identity == moved.now.identity));
            ours
        });
        common.unwrap_or_default()
    }

    fn between(
        [before, now]: [&ListedClient; 2],
        [old_lookup, lookup]: [&Lookup; 2],
        lines: &ChangedLines<'_>,
    ) -> Option<Self> {
        let was_read = !before.releases.is_empty() && !now.releases.is_empty();
        if !was_read || before.releases == now.releases || now.evidence == EvidenceLevel::Test {
            return None;
        }

        let (old_file, old): (_, ReleaseOverride) = own_files(before, lookup)
            .into_iter()
            .rev()
            .find_map(|file| Some((file.clone(), release_override(&file, old_lookup)?)))?;

        let files = own_files(now, lookup);
        let place = lookup.project(old_file.parent()?).ok()?.unchanged_override_missing(&old, &files)?;
        if files.iter().any(|file| is_build_edited(file, lines, lookup)) {
            return None;
        }

        let change = describe_replacement(before, now);
        Some(Self { now: now.clone(), place: place.to_string(), change })
    }

    pub(super) fn report(self, report: &mut LossReport<'_>) {
        let Self { now, place, change } = self;
        let Some(rule) = rule(rule_id::CLIENT_RELEASE_UNKNOWN) else { return };
        let Some((file, span)) = report.place_near(&now.path, now.line.unwrap_or(1)) else { return };

        let client = now.role.map_or("client", Role::name).to_owned();
        let arguments = [(Argument::Client, client), (Argument::Path, place), (Argument::Fault, change)];
        let details = Details { variant: Some(Variant::Moved), ..Details::new(arguments) };
        let finding = Finding {
            roles: vec![now.role.unwrap_or(Role::Shared)],
            releases: now.releases,
            ..bare_finding(rule, file, report.place(file, span), &details)
        };
        report.add(finding, &[&now]);
    }
}

/// Marks the findings about the paths of an override that its clients left. [`MovedRelease`] judges that move.
pub(super) fn excuse_left_overrides(
    pairing: &Pairing<'_>,
    [old_lookup, lookup]: [&Lookup; 2],
    findings: &[Finding],
    is_old: &mut [bool],
) {
    let was_left = |at: &FileSpan| {
        let mut files = pairing.pairs.iter().flat_map(|[before, _]| own_files(before, lookup));
        files.any(|file| {
            let Some(old) = release_override(&file, old_lookup) else { return false };
            let project = file.parent().and_then(|directory| lookup.project(directory).ok());
            project.is_some_and(|project| project.has_path_of(&old, at))
        })
    };
    for (finding, is_old) in findings.iter().zip(is_old) {
        // A finding in `ackward.toml` has no role of its own.
        if finding.rule == rule_id::REQUIREMENT_NOT_PROVED && finding.roles == [Role::Shared] {
            *is_old |= finding.at.as_ref().is_some_and(was_left);
        }
    }
}

fn release_override(file: &Path, lookup: &Lookup) -> Option<ReleaseOverride> {
    lookup.project(file.parent()?).ok()?.release_override(file)
}

/// Returns the absolute paths of the files that can select an override for a client, as its own revision has them.
fn own_files(row: &ListedClient, lookup: &Lookup) -> Vec<PathBuf> {
    let names: Vec<&str> = match &row.declared {
        Some(client) => client.own_files().map(Source::name).collect(),
        None => vec![row.former_path.as_ref().unwrap_or(&row.path)],
    };
    names.into_iter().map(|name| normalize_path(lookup.here.join(name))).collect()
}

/// Whether the change edits a build file that names the release for `file`.
fn is_build_edited(file: &Path, lines: &ChangedLines<'_>, lookup: &Lookup) -> bool {
    let Some(project) = file.parent().and_then(|directory| lookup.project(directory).ok()) else {
        return false;
    };
    let Some(build) = lookup.own_build(file, &project) else { return false };
    build.lines.iter().any(|line| {
        let Ok(bytes) = lookup.file_system.read(&line.path) else { return false };
        let name = display_path_in(&*lookup.file_system, &line.path, &lookup.here);
        lines.is_edited(&Source::new(name, bytes))
    })
}
