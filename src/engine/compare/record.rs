//! Keeps the dependencies of the quiet hook's pass in git's directory, so that a later commit may need no pass at all.
//!
//! A record says that the hook has nothing to print for one staged tree, if that tree is compared with itself. That is
//! also true for any two trees that differ from it only in irrelevant files. In every other case, and if anything about
//! the record fails, the hook runs in full.

use std::{
    fs,
    io::{self, Write},
    path::{Path, PathBuf},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

use super::dependencies::Dependencies;
use crate::{
    analysis::suppress::calendar,
    base::{
        hash::stable_hash,
        vfs::{Access, FileKind, FileSystem, Recording},
    },
    workspace::{
        git::{Snapshot, WorkTree},
        project::MISNAMED_FILE,
    },
};

const FILE_NAME: &str = "ackward-record";

/// The record of one work tree, for this build and one set of options.
pub(crate) struct RecordFile {
    path: PathBuf,
    /// The hash of the build and the options.
    key: u64,
    work_tree: Arc<WorkTree>,
    staged: Arc<Snapshot>,
}

/// A file has a checksum, this as one line of JSON, and git's listing of the tree.
#[derive(Serialize, Deserialize)]
struct Record {
    dependencies: Dependencies,
    /// The accessed paths whose state the tree does not give, such as a policy outside the repository.
    outside: Vec<OutsidePath>,
    /// The day of the pass, if it has compared the date of an exception with it.
    day: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct OutsidePath {
    path: PathBuf,
    is_read: bool,
    state: u64,
}

impl RecordFile {
    /// `options` must describe everything that the command line gives to the run.
    pub(crate) fn locate(options: &str, work_tree: &Arc<WorkTree>, staged: &Arc<Snapshot>) -> Option<Self> {
        // Two builds can have the same version.
        let program = std::env::current_exe().ok()?;
        let metadata = program.metadata().ok()?;
        let build = (env!("CARGO_PKG_VERSION"), &program, metadata.len(), metadata.modified().ok()?);

        Some(Self {
            path: work_tree.git.path_in_git_directory(FILE_NAME).ok()?,
            key: stable_hash((build, options)),
            work_tree: Arc::clone(work_tree),
            staged: Arc::clone(staged),
        })
    }

    /// Succeeds if the record shows that the hook has nothing to print. Otherwise returns the reason.
    pub(crate) fn prove_silence(&self, here: &Path) -> Result<(), &'static str> {
        let Self { work_tree, staged, .. } = self;
        let bytes = self.read().ok_or("there is no record for this build and these options")?;
        let end = memchr::memchr(b'\n', &bytes).ok_or("the record is damaged")?;
        let Record { dependencies, outside, day } =
            serde_json::from_slice(&bytes[..end]).or(Err("the record is damaged"))?;

        if day.is_some_and(|day| day != calendar::today().to_string()) {
            return Err("an exception may have ended");
        }
        if outside.iter().any(|file| state_of(&file.path, file.is_read, &**staged) != file.state) {
            return Err("a file outside the tree has changed");
        }
        // The warning for such a file comes from the disk, and not from the pass.
        if work_tree
            .files_named(MISNAMED_FILE)
            .chain(work_tree.untracked_files_named(MISNAMED_FILE))
            .next()
            .is_some()
        {
            return Err("a policy has the wrong name");
        }

        let recorded = work_tree.revision_of_listing(&bytes[end + 1..]);
        if recorded.is_none_or(|recorded| dependencies.may_differ(&recorded, &**staged, here)) {
            return Err("the index differs from the recorded tree");
        }
        // Otherwise the second attempt of a commit could pass on the record of the first.
        let head = work_tree.base("HEAD").and_then(|commit| work_tree.revision(&commit));
        if head.is_err() || head.is_ok_and(|head| dependencies.may_differ(&head, &**staged, here)) {
            return Err("HEAD differs from the recorded tree");
        }
        if work_tree.git.merge_head().is_some() {
            return Err("a merge has two bases");
        }
        staged.verify().or(Err("git failed"))
    }

    /// Replaces the record with that of a run that has printed nothing.
    pub(crate) fn write(&self, recording: &Recording) -> io::Result<()> {
        if !self.work_tree.is_disk_unchanged() {
            return Err(io::Error::other("a file changed during the run"));
        }

        let accesses = recording.accesses(|_| true);
        let is_in_tree = |path: &Path| {
            self.staged.path_in_repository(path).is_some_and(|real| self.work_tree.lists_state_of(&real))
        };
        let (inside, outside): (Vec<_>, Vec<_>) = accesses.iter().partition(|(path, _)| is_in_tree(path));
        let outside = outside.into_iter().map(|(path, access)| {
            let is_read = !matches!(access, Access::LookedFor);
            OutsidePath { path: path.clone(), is_read, state: state_of(path, is_read, &*self.staged) }
        });

        let mut body = serde_json::to_vec(&Record {
            dependencies: Dependencies::new(inside, recording.looked_up_keys(), &self.staged),
            outside: outside.collect(),
            day: calendar::first_day_used().map(|day| day.to_string()),
        })?;
        body.push(b'\n');
        body.extend(self.work_tree.staged_listing());

        // Another hook may be reading the record, so it is replaced in one step.
        let mut file = tempfile::NamedTempFile::with_prefix_in(FILE_NAME, self.path.with_file_name(""))?;
        file.write_all(&self.checksum(&body))?;
        file.write_all(&body)?;
        file.persist(&self.path)?;
        Ok(())
    }

    /// Returns the file without its checksum, if that is right.
    fn read(&self) -> Option<Vec<u8>> {
        let mut bytes = self.path.is_file().then(|| fs::read(&self.path))?.ok()?;
        let (checksum, body) = bytes.split_first_chunk()?;
        if *checksum != self.checksum(body) {
            return None;
        }
        bytes.drain(..checksum.len());
        Some(bytes)
    }

    /// The checksum covers the key, so the record of another build or other options counts as damaged.
    fn checksum(&self, body: &[u8]) -> [u8; 8] {
        stable_hash((self.key, body)).to_le_bytes()
    }
}

/// Returns a hash of the kind of a path, and of its contents or entries if it `is_read`.
fn state_of(path: &Path, is_read: bool, files: &dyn FileSystem) -> u64 {
    let kind = files.kind(path);
    let contents = (is_read && kind == Some(FileKind::File)).then(|| files.read(path).ok());
    let entries = (is_read && kind == Some(FileKind::Directory)).then(|| files.list(path).ok());
    stable_hash((kind, contents, entries))
}
