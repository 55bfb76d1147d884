//! Tells the user which edits `--fix` made, and which steps remain.

use crate::{
    analysis::{
        finding::Finding,
        report::{Report, SecretsCache},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        text::{and_more, pluralize},
    },
    engine::notices::Notices,
};

/// The number of edits that fill a screen.
const MAX_NAMED: usize = 20;

/// One fix, at its line before the edit.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AppliedFix {
    path: String,
    line: usize,
    edit: String,
    steps: Vec<String>,
}

impl AppliedFix {
    pub(super) fn of(finding: &Finding, report: &Report, secrets: &mut SecretsCache<'_>) -> Option<Self> {
        let fix = finding.fix.as_ref()?;
        let edit = fix.edits.first()?;
        let source = report.file(edit.file).source();
        let fix = finding.fix.as_ref()?;
        let secrets = secrets.file(finding.file);
        Some(Self {
            path: source.name().into(),
            line: source.line_at(edit.at.span.start),
            edit: secrets.scrub(&fix.action).into_owned(),
            steps: fix.describe_steps().map(|step| secrets.scrub(&step).into_owned()).collect(),
        })
    }
}

/// Names the edits if they were written, and warns about each step that they leave to the user.
pub(crate) fn report_applied_fixes(fixes: &[AppliedFix], are_written: bool, notices: &mut dyn Notices) {
    if are_written {
        let edits = sorted_unique(fixes.iter().map(|fix| (&fix.path, fix.line, &fix.edit)));
        for (path, line, edit) in edits.iter().take(MAX_NAMED) {
            notices.note(&format!("{path}:{line}: {edit}"));
        }
        if edits.len() > MAX_NAMED {
            notices.note(&format!("and {}", pluralize(edits.len() - MAX_NAMED, "more edit")));
        }
    }

    let steps = fixes.iter().flat_map(|fix| fix.steps.iter().map(|step| (step, &*fix.path)));
    for (step, paths) in group_by_key(steps) {
        let paths = sorted_unique(paths);
        let named = &paths[..paths.len().min(MAX_NAMED)];
        let places = named.join(", ") + &and_more(paths.len() - named.len());
        notices.warning(&format!("{places}: after the fix, {step}"));
    }
}
