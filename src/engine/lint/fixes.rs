//! Applies fixes in memory, and checks the changed files with their neighbours until no fix is left.

use std::{collections::BTreeMap, sync::Arc};

use super::{Error, Unheard, context::Context, files::Input, mend::Mended, request::Request, run::Pass};
use crate::{
    analysis::finding::{FileId, Finding},
    analysis::fix::{self, SideEffect, Which},
    base::sort::{Sort, grouped, sorted_unique},
    base::source::Source,
    input::reader,
};

/// After this many rounds, the remaining fixes are taken to undo each other.
const MAX_ROUNDS: usize = 100;

/// A file that fixes change.
pub(super) struct Change {
    pub(super) input: Input,
    pub(super) file: Mended,
    /// Why the file must stay as it is, if it must.
    pub(super) rejected: Option<SideEffect>,
}

/// The changed files by name.
type Changes = BTreeMap<String, Change>;

/// Each requested file that fixes change. Nothing is written.
pub(super) fn apply(
    first: &Pass,
    which: Which,
    request: &Request,
    context: &Context,
) -> Result<Vec<Change>, Error> {
    let mut changes = Changes::new();
    let mut applied = round(first, which, &mut changes);
    for _ in 0..MAX_ROUNDS {
        if applied.is_empty() {
            break;
        }
        let lookup = request.lookup.with_texts(changes.values().map(|change| change.file.after.source()));
        let inputs = applied.keys().map(|name| changes[name].input.clone()).collect();
        let mut pass = Pass::new(&Request::of(lookup, inputs), context, &mut Unheard)?;
        for (index, file) in pass.run.report.files.iter().enumerate() {
            let name = file.source().name();
            if let Some(Change { file: mended, .. }) = changes.get_mut(name) {
                mended.after = Arc::clone(&file.document);
            }
            if request.inputs.binary_search_by(|input| input.shown.as_str().cmp(name)).is_ok() {
                pass.requested.insert(FileId(index));
            }
        }
        applied = round(&pass, which, &mut changes);
    }
    for (name, mut rules) in applied {
        rules.order_by(Ord::cmp);
        rules.dedup();
        if let Some(Change { file: mended, .. }) = changes.get_mut(&name) {
            (mended.after, mended.fixes, mended.circular) = (Arc::clone(&mended.before), 0, rules);
        }
    }
    Ok(changes.into_values().collect())
}

/// Applies the fixes of one pass. Returns the rules that changed each file.
fn round(pass: &Pass, which: Which, changes: &mut Changes) -> BTreeMap<String, Vec<&'static str>> {
    let report = &pass.run.report;
    let mut applied: BTreeMap<String, Vec<&'static str>> = BTreeMap::new();
    for (files, findings) in fixable(pass, which) {
        // The offsets of these edits are out of date, so they wait for the next round.
        if files.iter().any(|file| applied.contains_key(report.file(*file).source().name())) {
            continue;
        }
        let round = fix::apply(&findings, which, |file| report.file(file).source());
        let mut count = round.applied.len();
        for (file, bytes) in round.changed {
            let before = Arc::clone(&report.file(file).document);
            let name = before.source().name().to_owned();
            let after = Arc::new(reader::read(Source::new(&name, bytes)));
            let change = changes.entry(name.clone()).or_insert_with(|| Change {
                input: pass.run.tasks[file.0].input.clone(),
                file: Mended {
                    before: Arc::clone(&before),
                    after: Arc::clone(&before),
                    fixes: 0,
                    circular: Vec::new(),
                },
                rejected: None,
            });
            change.rejected =
                change.rejected.or_else(|| fix::verify_fixes(&before, &after, file, &findings, which).err());
            if change.rejected.is_none() {
                change.file.after = after;
                change.file.fixes += std::mem::take(&mut count);
                applied.insert(name, round.applied.clone());
            }
        }
    }
    applied
}

/// The findings whose fixes edit requested files only, by those files.
fn fixable(pass: &Pass, which: Which) -> Vec<(Vec<FileId>, Vec<Finding>)> {
    let mut by_files = Vec::new();
    for finding in &pass.run.report.findings {
        let Some(fix) = finding.fix.as_ref().filter(|fix| which.includes(fix)) else { continue };
        let files = sorted_unique(fix.edits.iter().map(|edit| edit.file));
        if files.iter().all(|file| pass.requested.contains(file)) {
            by_files.push((files, finding.clone()));
        }
    }
    grouped(by_files)
}
