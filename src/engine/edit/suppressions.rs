//! Suppresses the findings of a run by adding comments to the files.

use std::{collections::HashSet, io, path::Path};

use super::shared_lines::{findings_to_comment, repeat_deciding_lines};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        fix::{apply_edits, encode_edit_text, verify_comments},
        report::Report,
        suppress::REASON_PLACEHOLDER,
    },
    base::{source::Source, text::pluralize},
    engine::{
        error::Error,
        notices::Notices,
        pass::{
            fixed_file::replace,
            run::{Pass, Run},
        },
        request::{file_request::FileRequest, files::InputSource},
    },
    input::{client::ParsedFile, reader},
    workspace::project::ProjectError,
};

/// The findings of one file, and the comments that should suppress them.
struct Plan<'a> {
    id: FileId,
    parsed: &'a ParsedFile,
    findings: Vec<Finding>,
    edits: Vec<Edit>,
    /// Whether the planned edits passed verification together, and not only in parts.
    is_verified: bool,
}

/// Adds suppression comments to the requested files, keeping only those that work in a trial run. Returns the
/// changed files. `check` returns all findings for a request.
pub(crate) fn add_suppressions(
    pass: Pass,
    reason: &str,
    request: &FileRequest,
    check: impl Fn(&FileRequest) -> Result<Pass, Error>,
    notices: &mut dyn Notices,
) -> Result<Vec<Source>, Error> {
    if pass.run.tasks.iter().any(|task| matches!(task.input.place, InputSource::Given(_))) {
        let error = io::Error::other("cannot add suppression comments to standard input");
        return Err(Error::Write { path: "-".into(), error });
    }

    let repeated = repeat_deciding_lines(&pass, notices)?;
    let request = &FileRequest { lookup: request.lookup.with_overlay(repeated.iter()), ..request.clone() };
    // Without a copied line, a second check would only cost time.
    let pass = if repeated.is_empty() { pass } else { check(request)? };
    let gaps = pass.gap_kinds();
    let Pass { run, requested, .. } = pass;

    // Plan the comments of each file.
    let findings = findings_to_comment(&run.report, notices)
        .into_iter()
        .filter(|finding| requested.contains(&finding.file));
    let by_file = run.report.group_by_file(findings.map(|finding| (finding.file, finding)));
    let plan = |(id, findings): (FileId, Vec<Finding>)| {
        let file = &run.report.file(id).parsed;
        let comments = run.report.suppression_edits(id, &findings, reason);
        let is_verified = are_harmless(file, &comments);
        let edits = if is_verified { comments } else { harmless_parts(file, &comments) };
        Plan { id, parsed: file, findings, edits, is_verified }
    };
    let mut plans: Vec<Plan<'_>> = by_file.into_iter().map(plan).collect();

    // A trial run shows which comments work.
    let try_plans = |plans: &[Plan<'_>]| {
        let texts: Vec<Source> = plans.iter().filter_map(Plan::edited_source).collect();
        check(&FileRequest { lookup: request.lookup.with_overlay(texts.iter()), ..request.clone() })
    };
    let adds_gap = |trial: &Pass| !trial.gap_kinds().is_subset(&gaps);
    let mut trial = try_plans(&plans)?;
    // A comment that breaks a render also removes its findings, and the gap may be in another file.
    if adds_gap(&trial) {
        // Plans without edits are skipped to save their trial runs.
        for plan in plans.iter_mut().filter(|plan| !plan.edits.is_empty()) {
            if adds_gap(&try_plans(std::slice::from_ref(plan))?) {
                plan.edits.clear();
            }
        }
        trial = try_plans(&plans)?;
    }
    let trial = trial.run.report;
    let remaining: HashSet<_> = trial.findings.iter().map(|finding| finding_key(finding, &trial)).collect();

    let mut changed = Vec::new();
    for mut plan in plans {
        let source = plan.parsed.source();
        let count = plan.take_unsuppressed_findings(&remaining).len();

        // Plan again, for only the findings that the comments suppressed in the trial run.
        let verified = plan.edits;
        let tried: HashSet<_> = verified.iter().map(|edit| edit.at.span).collect();
        plan.edits = run.report.suppression_edits(plan.id, &plan.findings, reason);
        plan.edits.retain(|edit| tried.contains(&edit.at.span));

        if count > 0 {
            let is_json = Path::new(source.name()).extension().is_some_and(|extension| extension == "json");
            let cause = if is_json { " (JSON has no comments)" } else { "" };
            notices.warning(&format!(
                "{}: no comment can be added for {}{cause}; use a baseline, or `ignore` in ackward.toml",
                source.name(),
                pluralize(count, "finding"),
            ));
        }

        if let Some(after) = plan.edited_source() {
            // No file is written unless exactly these edits have passed verification together.
            if !plan.is_verified || plan.edits != verified {
                let side_effect =
                    |error| Error::Write { path: source.name().into(), error: io::Error::other(error) };
                verify_comments(plan.parsed, &reader::read(after.clone()), &Vec::from_iter(&plan.edits))
                    .map_err(side_effect)?;
            }
            replace(&run.tasks[plan.id].input, source, &after)?;
            changed.push(after);
        }
    }

    Ok([repeated, changed].concat())
}

/// Fails if the project of the working directory or of a finding forbids comments.
pub(crate) fn reject_if_forbidden(run: &Run, request: &FileRequest) -> Result<(), Error> {
    let own_project = request.lookup.project(&request.lookup.here)?;
    let of_findings = run.report.findings.iter().map(|finding| &run.tasks[finding.file].applied.project);
    let Some(project) = of_findings.chain([&own_project]).find_map(|project| project.forbidding_comments())
    else {
        return Ok(());
    };

    let message = "comments excuse nothing under `suppression-comments = false`; use --write-baseline".into();
    Err(ProjectError { place: project.layers[0].shown.to_string(), message }.into())
}

/// Whether each of `findings` can get a comment that changes no value.
pub(crate) fn take_comments(report: &Report, findings: &[&Finding]) -> bool {
    let edits = |file, findings: &[Finding]| report.suppression_edits(file, findings, REASON_PLACEHOLDER);
    let by_file = report.group_by_file(findings.iter().map(|&finding| (finding.file, finding.clone())));
    by_file.into_iter().all(|(file, findings)| {
        findings.chunks(1).all(|finding| !edits(file, finding).is_empty())
            && are_harmless(&report.file(file).parsed, &edits(file, &findings))
    })
}

fn are_harmless(file: &ParsedFile, edits: &[Edit]) -> bool {
    let source = file.source();
    apply_edits(source, edits).is_some_and(|bytes| {
        let after = reader::read(Source::new(source.name(), bytes));
        verify_comments(file, &after, &Vec::from_iter(edits)).is_ok()
    })
}

/// Halves a list of comments that fails verification, and returns the parts that pass.
fn harmless_parts(file: &ParsedFile, edits: &[Edit]) -> Vec<Edit> {
    let keep = |half: &[Edit]| {
        if are_harmless(file, half) { half.to_vec() } else { harmless_parts(file, half) }
    };
    match edits.split_at(edits.len() / 2) {
        ([], _) => Vec::new(),
        (first, second) => [keep(first), keep(second)].concat(),
    }
}

/// A finding's file, rule and offset.
type FindingKey<'a> = (&'a str, &'static str, Option<usize>);

fn finding_key<'a>(finding: &Finding, report: &'a Report) -> FindingKey<'a> {
    (report.file(finding.file).source().name(), finding.rule, finding.span().map(|span| span.start))
}

impl Plan<'_> {
    fn edited_source(&self) -> Option<Source> {
        let source = self.parsed.source();
        Some(Source::new(source.name(), apply_edits(source, &self.edits)?))
    }

    /// Removes from the plan the findings that are still reported after the comments are added, and returns them.
    fn take_unsuppressed_findings(&mut self, remaining: &HashSet<FindingKey<'_>>) -> Vec<Finding> {
        let source = self.parsed.source();
        self.edits.sort_by_key(|edit| edit.at.span.start);
        let mut inserted = vec![0];
        for edit in &self.edits {
            inserted.push(inserted[inserted.len() - 1] + encode_edit_text(edit, source).len());
        }
        let moved =
            |offset| offset + inserted[self.edits.partition_point(|edit| edit.at.span.start <= offset)];
        let is_reported = |finding: &mut Finding| {
            remaining.contains(&(source.name(), finding.rule, finding.span().map(|span| moved(span.start))))
        };
        self.findings.extract_if(.., is_reported).collect()
    }
}
