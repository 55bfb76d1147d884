//! A file system that answers from the directory listings of a search, to save system calls.

use std::{
    ffi::{OsStr, OsString},
    fmt, io,
    path::Path,
    sync::Arc,
};

use foldhash::HashMap;

use super::interface::{DirEntry, FileKind, FileSystem};

/// The complete, sorted entries of directories, by their path.
pub(crate) type Listings = HashMap<OsString, Vec<DirEntry>>;

/// Answers from listings where they suffice, and asks the file system that they came from otherwise.
/// It does not see files that are created or removed later.
pub(crate) struct Listed {
    listings: Listings,
    below: Arc<dyn FileSystem>,
}

/// What the listings say about a path.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    Present(FileKind),
    Absent,
    Unknown,
}

impl Listed {
    pub(crate) fn new(listings: Listings, below: Arc<dyn FileSystem>) -> Self {
        Self { listings, below }
    }

    fn presence(&self, path: &Path) -> Presence {
        let (Some(directory), Some(name)) = (path.parent(), path.file_name().and_then(OsStr::to_str)) else {
            return Presence::Unknown;
        };
        let Some(entries) = self.listings.get(directory.as_os_str()) else {
            return if self.presence(directory) == Presence::Absent {
                Presence::Absent
            } else {
                Presence::Unknown
            };
        };
        // The disk may ignore case and normalise Unicode.
        let may_be_alias =
            |entry: &DirEntry| entry.name().eq_ignore_ascii_case(name) || !entry.name().is_ascii();
        match entries.binary_search_by(|entry| entry.name().cmp(name)).map(|index| entries[index].kind) {
            // A link to a directory, or a broken one.
            Ok(FileKind::Other) => Presence::Unknown,
            Ok(kind) => Presence::Present(kind),
            Err(_) if entries.iter().any(|entry| entry.name().is_empty() || may_be_alias(entry)) => {
                Presence::Unknown
            }
            Err(_) => Presence::Absent,
        }
    }
}

impl FileSystem for Listed {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.presence(path) {
            Presence::Absent => Err(io::ErrorKind::NotFound.into()),
            Presence::Present(FileKind::File) => self.below.read_listed(path),
            _ => self.below.read(path),
        }
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.listings.get(directory.as_os_str()).cloned().map_or_else(|| self.below.list(directory), Ok)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        match self.presence(path) {
            Presence::Present(kind) => Some(kind),
            Presence::Absent => None,
            Presence::Unknown => self.below.kind(path),
        }
    }

    fn is_on_disk(&self) -> bool {
        self.below.is_on_disk()
    }
}

impl fmt::Debug for Listed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Listed")
            .field("directories", &self.listings.len())
            .field("below", &self.below)
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::vfs::Memory;

    /// Lists `/a` with one set of files, and has another below it, so that each answer shows its source.
    fn listed(listed: &[&str], below: &[&str]) -> Listed {
        let memory = |paths: &[&str]| {
            let mut memory = Memory::default();
            for path in paths {
                memory.insert(path, "");
            }
            memory
        };
        let entries = memory(listed).list(Path::new("/a")).unwrap();
        Listed::new(Listings::from_iter([("/a".into(), entries)]), Arc::new(memory(below)))
    }

    #[test]
    fn a_listing_answers_for_its_entries_and_below_missing_ones() {
        let files =
            listed(&["/a/file", "/a/sub/file"], &["/a/new", "/a/gone/file", "/a/sub/other", "/b/file"]);
        let kind = |path| files.kind(Path::new(path));
        assert_eq!((kind("/a/file"), kind("/a/sub")), (Some(FileKind::File), Some(FileKind::Directory)));
        assert_eq!((kind("/a/new"), kind("/a/gone/file")), (None, None));
        assert_eq!((kind("/a/sub/other"), kind("/b/file")), (Some(FileKind::File), Some(FileKind::File)));
    }

    #[test]
    fn another_spelling_of_a_listed_name_is_left_to_the_disk() {
        assert!(listed(&["/a/POM.xml"], &["/a/pom.xml"]).is_file(Path::new("/a/pom.xml")));
        assert!(listed(&["/a/e\u{301}"], &["/a/é"]).is_file(Path::new("/a/é")));
    }
}
