//! Findings → comments in the files that silence them.

use std::{collections::BTreeMap, io, path::Path};

use super::{Error, Notices, files::Whereabouts, mend::write, run::Pass};
use crate::{
    document::Syntax,
    finding::{FileId, Finding},
    fix::{edited, verify},
    json, reader,
    source::Source,
    spoken::counted,
    suppress,
};

/// Suppresses the findings in requested files with comments. Returns the files that changed.
pub(super) fn add_suppressions(
    Pass { run, requested, .. }: Pass,
    reason: &str,
    notices: &mut dyn Notices,
) -> Result<Vec<Source>, Error> {
    if run.tasks.iter().any(|task| matches!(task.input.place, Whereabouts::Given(_))) {
        let error = io::Error::other("cannot add suppression comments to standard input");
        return Err(Error::Write { path: "-".into(), error });
    }
    let mut by_file: BTreeMap<FileId, Vec<Finding>> = BTreeMap::new();
    for finding in run.report.findings.into_iter().filter(|finding| requested.contains(&finding.file)) {
        by_file.entry(finding.file).or_default().push(finding);
    }
    let mut changed = Vec::new();
    for (id, findings) in by_file {
        let document = &run.report.files[id.0].document;
        let source = document.source();
        let edits = suppress::add(id, document, &findings, reason);
        if edits.is_empty() {
            // HOCON files and scripts are read with the syntax of JSON too.
            let is_json = document.syntax() == Syntax::Json
                && (Path::new(source.name())
                    .extension()
                    .is_some_and(|extension| extension.eq_ignore_ascii_case("json"))
                    || json::looks_like_it(source.bytes()));
            let cause =
                if is_json { "JSON has no comments" } else { "comments cannot be added automatically" };
            notices.note(&format!("{}: {cause}; use a baseline, or `ignore` in ackward.toml", source.name()));
        }
        if let Some(bytes) = edited(source, &edits) {
            let silenced = Source::new(source.name(), bytes);
            verify(document, &reader::read(silenced.clone()), &edits.iter().collect::<Vec<_>>(), &[])
                .map_err(|side_effect| Error::Write {
                    path: source.name().into(),
                    error: io::Error::other(side_effect),
                })?;
            write(&run.tasks[id.0].input, source, &silenced)?;
            changed.push(silenced);
        }
    }
    notices.note(&format!("comments added to {}", counted(changed.len(), "file")));
    Ok(changed)
}
