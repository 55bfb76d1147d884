//! The operations that every file system provides.

use std::{
    fmt::Debug,
    io,
    panic::RefUnwindSafe,
    path::{Path, PathBuf},
};

use crate::base::source::file_name;

/// The size of the largest file that is read, in bytes.
pub const MAX_FILE_SIZE: u64 = 16 << 20;

/// Read access to files. Paths are absolute and contain no `.` or `..`.
pub trait FileSystem: Debug + Send + Sync + RefUnwindSafe {
    /// The content of a regular file. Fails for pipes and devices, which could block, and with
    /// [`io::ErrorKind::FileTooLarge`] above [`MAX_FILE_SIZE`].
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;

    /// Like [`Self::read`], for a path that [`Self::list`] gave as a [`FileKind::File`], which needs no second check.
    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.read(path)
    }

    /// The entries of a directory, sorted by path. A link to a directory is [`FileKind::Other`], so that
    /// recursion ends.
    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>>;

    /// What a path leads to, following links. `None` if nothing is there.
    fn kind(&self, path: &Path) -> Option<FileKind>;

    /// Whether paths also name files on the disk, where ignore files and git apply.
    fn is_on_disk(&self) -> bool {
        false
    }

    /// Whether a path leads to a regular file.
    fn is_file(&self, path: &Path) -> bool {
        self.kind(path) == Some(FileKind::File)
    }

    /// Whether a path leads to a directory.
    fn is_directory(&self, path: &Path) -> bool {
        self.kind(path) == Some(FileKind::Directory)
    }

    /// Whether a directory is the root of a git repository.
    fn is_repository(&self, directory: &Path) -> bool {
        self.kind(&directory.join(".git")).is_some()
    }
}

/// What a path leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// A regular file.
    File,
    /// A directory.
    Directory,
    /// Something that is never read, such as a pipe.
    Other,
}

/// An entry of a directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DirEntry {
    /// The directory joined with the name of the entry.
    pub path: PathBuf,
    /// What it is.
    pub kind: FileKind,
}

impl DirEntry {
    /// The last part of the path. Empty if that is not valid Unicode.
    pub fn name(&self) -> &str {
        file_name(&self.path)
    }
}
