//! Finds the clients that lose their `sasl.jaas.config`, if the new finding about that is only an info.

use std::collections::HashSet;

use super::{changed_files::ChangedFile, weaker_lines::WeakerLine};
use crate::{
    analysis::{
        finding::{Finding, Severity},
        rows::ListedClient,
    },
    base::{rule_id, source::Source},
    engine::pass::run::Pass,
    input::search::mentions,
};

/// Returns a notice for each file from which such a client got its login. `pairs` has the old and the current rows.
pub(super) fn deleted_logins(
    files: &[ChangedFile],
    old: &Pass,
    now: &Pass,
    pairs: &[[&ListedClient; 2]],
) -> Vec<WeakerLine> {
    let is_lowered = |finding: &&Finding| {
        finding.rule == rule_id::JAAS_CONFIG_MISSING && finding.severity == Severity::Info
    };
    let findings = now.run.report.findings.iter().filter(is_lowered);
    let subjects = findings.filter_map(|finding| finding.subject.as_deref());
    let without_login: HashSet<_> = subjects.flat_map(|subject| &subject.clients).collect();
    let affected = pairs.iter().filter(|[_, row]| without_login.contains(&row.identity));

    let notice = |[before, row]: &[&ListedClient; 2]| {
        let name = file_with_login(before, old)?;
        let file = files.iter().find(|file| file.old.as_ref().map(Source::name) == Some(name))?;
        Some(WeakerLine {
            path: file.now.as_ref().map_or(&*row.path, Source::name).into(),
            key: "sasl.jaas.config",
            is_lowered: false,
            message: "sasl.jaas.config is removed, so the client starts only if its JVM gets a JAAS file"
                .into(),
        })
    };
    affected.filter_map(notice).collect()
}

/// Returns the name of the file that gives a row its JAAS setting.
fn file_with_login<'a>(row: &ListedClient, pass: &'a Pass) -> Option<&'a str> {
    let file = pass.run.report.files.iter().find(|file| file.source().name() == row.original_path())?;
    let part = file.parsed.clients().get(row.part)?;
    let login = part.entries().find(|entry| mentions(entry.key, "jaas"))?;
    Some(login.source().name())
}
