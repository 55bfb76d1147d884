//! Suppresses the findings of a run by adding comments to the files.

use std::{collections::HashSet, io, path::Path};

use super::{Error, Notices, files::InputSource, fixed_file::write, request::FileRequest, run::Pass};
use crate::{
    analysis::finding::{Edit, FileId, Finding},
    analysis::fix::{apply_edits, encode_edit_text, verify},
    analysis::report::Report,
    base::sort::group_by_key,
    base::source::Source,
    base::text::pluralize,
    input::document::Document,
    input::reader,
};

/// The findings of one file, and the comments that should suppress them.
struct Plan<'a> {
    id: FileId,
    document: &'a Document,
    findings: Vec<Finding>,
    edits: Vec<Edit>,
}

/// Adds suppression comments to the requested files, keeping only those that work in a trial run. Returns the
/// changed files. `check` returns all findings for a request.
pub(super) fn add_suppressions(
    Pass { mut run, requested, .. }: Pass,
    reason: &str,
    request: &FileRequest,
    check: impl Fn(&FileRequest) -> Result<Pass, Error>,
    notices: &mut dyn Notices,
) -> Result<Vec<Source>, Error> {
    if run.tasks.iter().any(|task| matches!(task.input.place, InputSource::Given(_))) {
        let error = io::Error::other("cannot add suppression comments to standard input");
        return Err(Error::Write { path: "-".into(), error });
    }
    let findings = run.report.findings.drain(..).filter(|finding| requested.contains(&finding.file));
    let by_file = group_by_key(findings.map(|finding| (finding.file, finding)));
    let plan = |(id, findings): (FileId, Vec<Finding>)| {
        let document = &run.report.file(id).document;
        Plan { id, document, edits: run.report.suppression_edits(id, &findings, reason), findings }
    };
    let plans: Vec<Plan<'_>> = by_file.into_iter().map(plan).collect();
    let texts: Vec<Source> = plans.iter().filter_map(Plan::edited_source).collect();
    let lookup = request.lookup.with_overlay(texts.iter());
    let trial = check(&FileRequest { lookup, ..request.clone() })?.run.report;
    let remaining: HashSet<_> = trial.findings.iter().map(|finding| finding_key(finding, &trial)).collect();
    let mut changed = Vec::new();
    for mut plan in plans {
        let source = plan.document.source();
        let count = plan.findings.len();
        plan.drop_unsuppressed_findings(&remaining);
        plan.edits = run.report.suppression_edits(plan.id, &plan.findings, reason);
        if plan.findings.len() < count {
            let is_json = Path::new(source.name()).extension().is_some_and(|extension| extension == "json");
            let cause = if is_json { " (JSON has no comments)" } else { "" };
            notices.note(&format!(
                "{}: no comment can be added for {}{cause}; use a baseline, or `ignore` in ackward.toml",
                source.name(),
                pluralize(count - plan.findings.len(), "finding"),
            ));
        }
        if let Some(after) = plan.edited_source() {
            let side_effect =
                |error| Error::Write { path: source.name().into(), error: io::Error::other(error) };
            verify(plan.document, &reader::read(after.clone()), &Vec::from_iter(&plan.edits), &[])
                .map_err(side_effect)?;
            write(&run.tasks[plan.id.0].input, source, &after)?;
            changed.push(after);
        }
    }
    notices.note(&format!("comments added to {}", pluralize(changed.len(), "file")));
    Ok(changed)
}

/// A finding's file, rule and offset.
type FindingKey<'a> = (&'a str, &'static str, Option<usize>);

fn finding_key<'a>(finding: &Finding, report: &'a Report) -> FindingKey<'a> {
    (report.file(finding.file).source().name(), finding.rule, finding.span.map(|span| span.start))
}

impl Plan<'_> {
    fn edited_source(&self) -> Option<Source> {
        let source = self.document.source();
        Some(Source::new(source.name(), apply_edits(source, &self.edits)?))
    }

    /// Removes from the plan any finding that is still reported after the comments are added.
    fn drop_unsuppressed_findings(&mut self, remaining: &HashSet<FindingKey<'_>>) {
        let source = self.document.source();
        self.edits.sort_by_key(|edit| edit.span.start);
        let mut inserted = vec![0];
        for edit in &self.edits {
            inserted.push(inserted[inserted.len() - 1] + encode_edit_text(edit, source).len());
        }
        let moved = |offset| offset + inserted[self.edits.partition_point(|edit| edit.span.start <= offset)];
        self.findings.retain(|finding| {
            !remaining.contains(&(source.name(), finding.rule, finding.span.map(|span| moved(span.start))))
        });
    }
}
