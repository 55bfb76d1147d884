//! Finds the clients that the fixes of a comparison change, although the fixed findings are not new for them.

use std::collections::{HashMap, HashSet};

use crate::{
    analysis::{finding::Finding, report::ReportedFile, rows::ListedClient},
    base::{sort::group_by_key, source::FileSpan},
    engine::pass::run::Pass,
    input::{client::Client, document::ClientIdentity},
    kafka::Role,
};

/// A row's file, name, environments, role and name within a framework. These do not depend on the other files of a pass.
type RowKey<'a> = (&'a str, Option<&'a str>, &'a [String], Option<Role>, Option<&'a str>);

/// The clients whose settings a trial of some fixes changed, by the name of each file that they load.
#[derive(Default)]
pub(super) struct ChangedClients<'a>(HashMap<&'a str, Vec<&'a Client>>);

impl<'a> ChangedClients<'a> {
    /// Adds the clients of `before` that have other settings in `after`, which may have only some of the files.
    pub(super) fn add(&mut self, before: &'a Pass, after: &Pass) {
        let rows = after.clients.iter().map(|row| (row_key(row), row.settings_hash));
        let hashes: HashMap<_, _> = group_by_key(rows).into_iter().collect();
        let is_changed = |row: &&ListedClient| {
            let hashes = hashes.get(&row_key(row));
            !row.is_redundant && hashes.is_some_and(|hashes| !hashes.contains(&row.settings_hash))
        };

        let files: HashMap<_, &ReportedFile> =
            before.run.report.files.iter().map(|file| (file.source().name(), file)).collect();
        for row in before.clients.iter().filter(is_changed) {
            let Some(file) = files.get(&*row.path) else { continue };
            for name in file.source_names() {
                self.0.entry(name).or_default().extend(file.parsed.parts().get(row.part));
            }
        }
    }

    /// Returns the `edited` files with a changed client that none of the `fixed` findings concerns.
    pub(super) fn files_of_others<'f>(
        &self,
        fixed: &[&Finding],
        edited: impl Iterator<Item = &'f str>,
    ) -> HashSet<&'f str> {
        let concerned = ConcernedClients::of(fixed);
        let has_other_client =
            |name: &&str| self.0.get(*name).into_iter().flatten().any(|client| !concerned.includes(client));
        edited.collect::<HashSet<_>>().into_iter().filter(has_other_client).collect()
    }
}

/// The clients that the fixes of some findings may change.
#[derive(Default)]
struct ConcernedClients<'a> {
    with_new_finding: HashSet<&'a ClientIdentity>,
    /// The file and number of each fixed line that the change wrote. Its author has changed all clients that use it.
    new_lines: HashSet<(&'a str, usize)>,
}

impl<'a> ConcernedClients<'a> {
    fn of(fixed: &[&'a Finding]) -> Self {
        let mut concerned = Self::default();
        for finding in fixed {
            let Some(subject) = finding.subject.as_deref() else { continue };
            concerned.with_new_finding.extend(subject.new_clients().map(|(_, identity)| &**identity));
            if subject.fixes_new_lines {
                concerned
                    .new_lines
                    .extend(finding.fixed_lines().flatten().map(|at| (at.source.name(), at.line())));
            }
        }
        concerned
    }

    fn includes(&self, client: &Client) -> bool {
        self.with_new_finding.contains(&**client.identity())
            || client.entries().any(|entry| self.new_lines.contains(&(entry.source().name(), entry.line)))
    }
}

impl Finding {
    /// Returns the line that each edit of the fix belongs to. That of an inserted line is the finding's own, if it is in that file.
    pub(crate) fn fixed_lines(&self) -> impl Iterator<Item = Option<&FileSpan>> {
        self.fix.iter().flat_map(|fix| &fix.edits).map(|edit| {
            let line = if edit.at.span.is_empty() { self.at.as_ref() } else { Some(&edit.at) };
            line.filter(|at| at.is_in(&edit.at.source))
        })
    }
}

fn row_key(row: &ListedClient) -> RowKey<'_> {
    (&row.path, row.name.as_deref(), &row.environments, row.role, row.inner.as_deref())
}
