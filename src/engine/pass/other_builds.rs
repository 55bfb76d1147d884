//! Names the releases of the repository's builds in each finding that asks for a release.

use std::collections::HashMap;

use super::run::Run;
use crate::{
    analysis::{finding::Finding, rule::definition::PolicyFlag},
    engine::request::{applied::ReleaseOrigin, lookup::Lookup},
};

/// Adds the note. It takes a search of the whole project, so only the findings that are finally reported get it.
pub(crate) fn mention_other_builds(run: &mut Run, lookup: &Lookup) {
    let mut by_root = HashMap::new();
    for index in 0..run.report.findings.len() {
        let finding: &Finding = &run.report.findings[index];
        let applied = &run.tasks[finding.file].applied;
        if !PolicyFlag::AsksForRelease.applies_to(finding) || applied.client_from != ReleaseOrigin::Nobody {
            continue;
        }

        let root = applied.project.root(&lookup.here);
        if let Some(builds) = by_root.entry(root).or_insert_with(|| lookup.describe_builds_below(root)) {
            run.report.findings[index].add_note(format!("other builds in this project use {builds}"));
        }
    }
}
