//! A file system that reuses the listings of a directory walk, to save system calls.

use std::{
    ffi::{OsStr, OsString},
    fmt, io,
    path::Path,
    sync::Arc,
};

use foldhash::HashMap;

use super::interface::{DirEntry, FileKind, FileSystem};
use crate::base::source::file_name_bytes;

/// The longest listing that is searched for other spellings of a name. Beyond it, a system call is cheaper.
const MAX_SCANNED: usize = 128;

/// Complete, sorted directory listings, keyed by directory path.
pub(crate) type Listings = HashMap<OsString, Vec<DirEntry>>;

/// A file system that serves lookups from cached directory listings if possible, and otherwise from the
/// underlying file system. The listings do not reflect files that are created or removed later.
pub(crate) struct ListingCache {
    listings: Listings,
    inner: Arc<dyn FileSystem>,
}

/// Whether a path exists according to the cached listings.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    Present(FileKind),
    Absent,
    Unknown,
}

impl ListingCache {
    pub(crate) fn new(listings: Listings, inner: Arc<dyn FileSystem>) -> Self {
        Self { listings, inner }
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
        let may_be_alias = |entry: &DirEntry| {
            let listed = file_name_bytes(&entry.path);
            listed.eq_ignore_ascii_case(name.as_bytes()) || !listed.is_ascii()
        };
        let position = entries.binary_search_by_key(&name.as_bytes(), |entry| file_name_bytes(&entry.path));
        match position.map(|index| entries[index].kind) {
            // A link to a directory, or a broken one.
            Ok(FileKind::Other) => Presence::Unknown,
            Ok(kind) => Presence::Present(kind),
            Err(_) if entries.len() > MAX_SCANNED => Presence::Unknown,
            Err(_) if entries.iter().any(may_be_alias) => Presence::Unknown,
            Err(_) => Presence::Absent,
        }
    }
}

impl FileSystem for ListingCache {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.presence(path) {
            Presence::Absent => Err(io::ErrorKind::NotFound.into()),
            Presence::Present(FileKind::File) => self.inner.read_listed(path),
            _ => self.inner.read(path),
        }
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.listings.get(directory.as_os_str()).cloned().map_or_else(|| self.inner.list(directory), Ok)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        match self.presence(path) {
            Presence::Present(kind) => Some(kind),
            Presence::Absent => None,
            Presence::Unknown => self.inner.kind(path),
        }
    }

    fn is_on_disk(&self) -> bool {
        self.inner.is_on_disk()
    }
}

impl fmt::Debug for ListingCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListingCache")
            .field("directories", &self.listings.len())
            .field("inner", &self.inner)
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::vfs::Memory;

    /// Builds a cache with an outdated listing of `/a`, so that tests can distinguish cached from uncached
    /// results.
    fn stale_cache(listed: &[&str], inner: &[&str]) -> ListingCache {
        let memory = |paths: &[&str]| {
            let mut memory = Memory::default();
            for path in paths {
                memory.insert(path, "");
            }
            memory
        };
        let entries = memory(listed).list(Path::new("/a")).unwrap();
        ListingCache::new(Listings::from_iter([("/a".into(), entries)]), Arc::new(memory(inner)))
    }

    #[test]
    fn lookups_use_cached_listings_when_available() {
        let files =
            stale_cache(&["/a/file", "/a/sub/file"], &["/a/new", "/a/gone/file", "/a/sub/other", "/b/file"]);
        let kind = |path| files.kind(Path::new(path));
        assert_eq!((kind("/a/file"), kind("/a/sub")), (Some(FileKind::File), Some(FileKind::Directory)));
        assert_eq!((kind("/a/new"), kind("/a/gone/file")), (None, None));
        assert_eq!((kind("/a/sub/other"), kind("/b/file")), (Some(FileKind::File), Some(FileKind::File)));
    }

    #[test]
    fn case_and_unicode_variants_fall_back_to_the_disk() {
        assert!(stale_cache(&["/a/POM.xml"], &["/a/pom.xml"]).is_file(Path::new("/a/pom.xml")));
        assert!(stale_cache(&["/a/e\u{301}"], &["/a/é"]).is_file(Path::new("/a/é")));
    }
}
