//! Shows that a change adds no problem, from only the files that it can affect.
//!
//! The shortcut can only pass a change. It compares the two revisions without the other files, and succeeds if that finds
//! the same clients in both and nothing to report. In every other case the whole repository is compared, so all output comes
//! from a whole comparison. The files that are left out stay readable, and a client that needs one still gets it.
//!
//! 1. `policy` makes sure that an untouched client causes no message.
//! 2. `change` accepts only documents and JVM code. Any other file may configure any client.
//! 3. `documents` keeps the files that name a changed document, and `code` the modules that can see changed code.
//!
//! `ACKWARD_LOG=debug` prints the reason for a whole comparison.

mod change;
#[cfg(feature = "tree-sitter")]
mod code;
mod documents;
mod policy;
mod text_search;

use std::path::{Path, PathBuf};

use foldhash::HashSet;

use self::change::ChangedPaths;
use super::{base_pass::History, review::Comparison};
use crate::{
    analysis::rows::{Answers, ListedClient},
    base::{version::VersionSet, vfs::FileSystem},
    engine::{
        error::Error,
        load::file_cache::file_cache,
        notices::{Notices, Progress},
        pass::run::{Pass, Run},
        request::{brokers::Brokers, file_request::FileRequest, options::RunOptions, scope::Scope},
    },
    input::client::EvidenceLevel,
};

/// A comparison without the files that a change cannot affect.
pub(crate) struct Shortcut {
    pub(crate) request: FileRequest,
    /// The changed documents, sorted.
    documents: Vec<PathBuf>,
}

impl Shortcut {
    /// Returns the shortcut for a check, or the reason why there is none. `current` has the files of `request`, but does not
    /// record which are read.
    pub(crate) fn find(
        revision: &str,
        scope: &Scope,
        brokers: &Brokers,
        request: &FileRequest,
        current: &dyn FileSystem,
    ) -> Result<Self, &'static str> {
        let history = History::open(scope, brokers, request).or(Err("git failed"))?;
        if !scope.paths.is_empty() || scope.here != history.git.top() || scope.overrides.profiles.is_some() {
            return Err("the run is for a part of the repository");
        }

        let change = ChangedPaths::since(revision, &history, current)?;
        #[cfg_attr(not(feature = "tree-sitter"), expect(unused_variables, reason = "only code has tests"))]
        let policy = policy::inspect(request, &history.work_tree)?;
        let files = file_cache(request);

        let mut skipped_files: HashSet<String> = if change.other_files.is_empty() {
            request.inputs.iter().map(|input| input.shown.clone()).collect()
        } else {
            #[cfg(not(feature = "tree-sitter"))]
            return Err("this build reads no code");
            #[cfg(feature = "tree-sitter")]
            code::unaffected_files(&change.other_files, &policy, request, &files)?
        };
        for name in documents::possible_readers(&change.documents, request, &files)? {
            skipped_files.remove(name);
        }
        log::debug!("the change cannot affect {} files", skipped_files.len());

        let options = RunOptions { skipped_files, ..request.lookup.options().clone() };
        let lookup = request.lookup.with_separate_notices().with_options(options);
        Ok(Self { request: FileRequest { lookup, ..request.clone() }, documents: change.documents })
    }

    /// Whether a reader has opened or looked for a changed document, which then is configuration.
    pub(crate) fn has_read_changed_document(&self) -> bool {
        let is_changed =
            |path: &Path| self.documents.binary_search_by(|document| (**document).cmp(path)).is_ok();
        self.request
            .recordings
            .iter()
            .flatten()
            .any(|recording| !recording.paths_where(is_changed).is_empty())
    }
}

/// Whether a shortcut found nothing to report.
pub(crate) fn is_silent(run: &Run, messages: &HeldMessages<'_>) -> bool {
    run.report.findings.is_empty() && run.details.review.notices.is_empty() && !messages.has_problem
}

/// Whether each base has the same clients and gaps as the current pass. A client that differs may replace, or account for,
/// something in a file that was left out.
pub(crate) fn has_same_clients_and_gaps(comparison: &Comparison, pass: &Pass) -> bool {
    comparison.bases.iter().all(|base| {
        let [old, now] = [&base.pass, pass].map(|pass| pass.clients.iter().map(ComparedRow::of));
        old.eq(now) && base.pass.gap_kinds() == pass.gap_kinds()
    })
}

/// A row without its lines and offsets, which any edit moves.
#[derive(PartialEq)]
struct ComparedRow<'a> {
    path: &'a str,
    id: String,
    environments: &'a [String],
    settings_hash: Option<u64>,
    evidence: EvidenceLevel,
    releases: VersionSet,
    is_redundant: bool,
    answers: Vec<Answers>,
}

impl<'a> ComparedRow<'a> {
    fn of(row: &'a ListedClient) -> Self {
        Self {
            path: &row.path,
            id: row.id(),
            environments: &row.environments,
            settings_hash: row.settings_hash,
            evidence: row.evidence,
            releases: row.releases,
            is_redundant: row.is_redundant,
            answers: row.guarantees.iter().map(|cell| row.answers(cell.guarantee)).collect(),
        }
    }
}

/// Keeps the messages of a shortcut from the user, because the whole comparison would repeat them.
pub(crate) struct HeldMessages<'a> {
    user: &'a mut dyn Notices,
    has_problem: bool,
}

impl<'a> HeldMessages<'a> {
    pub(crate) fn new(user: &'a mut dyn Notices) -> Self {
        Self { user, has_problem: false }
    }
}

impl Notices for HeldMessages<'_> {
    fn note(&mut self, _: &str) {}

    fn warning(&mut self, _: &str) {
        self.has_problem = true;
    }

    fn error(&mut self, _: &Error) {
        self.has_problem = true;
    }

    fn progress(&mut self, files: usize) -> Box<dyn Progress> {
        self.user.progress(files)
    }
}
