//! The operations that every file system provides.

use std::{
    fmt::Debug,
    io,
    panic::RefUnwindSafe,
    path::{Path, PathBuf},
};

use crate::base::source::{Source, file_name};

/// The maximum size of a file to read, in bytes.
pub const MAX_FILE_SIZE: u64 = 16 << 20;

/// Read-only access to files.
///
/// The engine reads through this trait, so the same code can check the disk, an editor's unsaved buffers or
/// files in memory. Paths are absolute and contain no `.` or `..`.
pub trait FileSystem: Debug + Send + Sync + RefUnwindSafe {
    /// Reads a regular file. Fails for pipes and devices, which could block, and with
    /// [`io::ErrorKind::FileTooLarge`] above [`MAX_FILE_SIZE`].
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;

    /// Like [`Self::read`], but may skip the file type check because [`Self::list`] returned the path as a
    /// [`FileKind::File`].
    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.read(path)
    }

    /// Like [`Self::read`], but returns the contents under a display name.
    fn read_source(&self, path: &Path, name: &str) -> io::Result<Source> {
        Ok(Source::new(name, self.read(path)?))
    }

    /// Lists a directory, sorted by path. A link to a directory is [`FileKind::Other`], so that recursion
    /// terminates.
    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>>;

    /// Returns the file type of a path, following links, or `None` if it does not exist.
    fn kind(&self, path: &Path) -> Option<FileKind>;

    /// Whether this file system is backed by the disk, so that git and ignore files apply.
    fn is_on_disk(&self) -> bool {
        false
    }

    /// Whether a path points to a regular file.
    fn is_file(&self, path: &Path) -> bool {
        self.kind(path) == Some(FileKind::File)
    }

    /// Whether a path points to a directory.
    fn is_directory(&self, path: &Path) -> bool {
        self.kind(path) == Some(FileKind::Directory)
    }

    /// Whether a directory is the root of a git repository.
    fn is_repository(&self, directory: &Path) -> bool {
        self.kind(&directory.join(".git")).is_some()
    }
}

/// The type of a file system entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FileKind {
    /// A regular file.
    File,
    /// A directory.
    Directory,
    /// Any other type, such as a pipe. These entries are never read.
    Other,
}

/// An entry of a directory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DirEntry {
    /// The full path of the entry.
    pub path: PathBuf,
    /// The entry's file type.
    pub kind: FileKind,
}

impl DirEntry {
    /// Returns the file name, or an empty string if it is not valid Unicode.
    pub fn name(&self) -> &str {
        file_name(&self.path)
    }
}
