//! Writes files atomically, so that a file always has either its old or its new contents.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use tempfile::{Builder, NamedTempFile};
use thiserror::Error;

use crate::base::source::is_utf16;

use super::interrupt::WriteGuard;

/// The reason why a file could not be written. The file is unchanged.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum WriteError {
    /// The file was modified after it was read.
    #[error("not changed: another process modified the file after it was read")]
    Changed,
    /// The file is UTF-16, and was converted to another encoding when it was read.
    #[error("not changed: the file is UTF-16; save it as UTF-8 first")]
    Utf16,
    /// The file is read-only.
    #[error("not changed: the file is read-only")]
    ReadOnly,
    /// The file has this number of hard links. Replacing it would leave the other links with the old
    /// contents.
    #[error("not changed: replacing the file would separate its {0} hard links")]
    HardLinks(u64),
    /// An I/O error.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// Atomically replaces a file's contents `old` with `new`, by renaming a temporary file over it. Preserves
/// the permissions and, if the system allows it, the owner. For a symbolic link, the target is replaced.
///
/// # Errors
/// Fails if the file cannot be replaced safely; see [`WriteError`].
pub fn write_over(path: &Path, old: &[u8], new: &[u8]) -> Result<(), WriteError> {
    let path = fs::canonicalize(path)?;
    let metadata = require_replaceable(&path)?;
    let _guard = WriteGuard::acquire();
    // Private until it gets the permissions of the original, which may hold secrets.
    let mut file = temp_file_next_to(&path, 0o600)?;
    file.write_all(new)?;
    keep_owner(&file, &metadata);
    file.as_file().set_permissions(metadata.permissions())?;
    file.as_file().sync_data()?;
    match fs::read(&path)? {
        same if same == old => {}
        // A symbolic link and its target get the same edit.
        done if done == new => return Ok(()),
        other if is_utf16(&other) => return Err(WriteError::Utf16),
        _ => return Err(WriteError::Changed),
    }
    file.persist(&path).map_err(|error| error.error)?;
    Ok(())
}

/// Fails if [`write_over`] would refuse the file whatever its contents, so that a plan for several files can stop before the
/// first.
pub(crate) fn require_replaceable(path: &Path) -> Result<fs::Metadata, WriteError> {
    let metadata = fs::metadata(path)?;
    if metadata.permissions().readonly() {
        return Err(WriteError::ReadOnly);
    }
    if let Some(links) = hard_links(&metadata) {
        return Err(WriteError::HardLinks(links));
    }
    Ok(metadata)
}

/// Atomically writes a file that ackward generates, replacing any existing one.
///
/// # Errors
/// Fails on an I/O error, or if an existing file cannot be replaced safely.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    match fs::read(path) {
        Ok(old) if old == bytes => Ok(()),
        Ok(old) => write_over(path, &old, bytes),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            let _guard = WriteGuard::acquire();
            new_temp_file(path, bytes)?.persist(path).map_err(|error| error.error)?;
            Ok(())
        }
        Err(error) => Err(error.into()),
    }
}

/// Waits until no other run updates a file in the directories of these files, which may not exist yet.
///
/// Where a directory cannot be locked, as on Windows, [`write_over`] and [`create_new`] report a conflict instead.
pub(crate) fn lock_directories(files: &BTreeSet<PathBuf>) -> Vec<File> {
    let directories: BTreeSet<_> =
        files.iter().filter_map(|file| file.parent()?.canonicalize().ok()).collect();
    directories.iter().flat_map(File::open).filter(|directory| directory.lock().is_ok()).collect()
}

/// Atomically creates a file. Fails if it exists.
pub(crate) fn create_new(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    let _guard = WriteGuard::acquire();
    new_temp_file(path, bytes)?.persist_noclobber(path).map_err(|error| error.error)?;
    Ok(())
}

fn new_temp_file(path: &Path, bytes: &[u8]) -> io::Result<NamedTempFile> {
    let mut file = temp_file_next_to(path, 0o666)?;
    file.write_all(bytes)?;
    file.as_file().sync_data()?;
    Ok(file)
}

/// Writes a report atomically, so that a full disk leaves the previous one. A path that cannot be replaced is written
/// in place: a device, a pipe, a mounted file, or a file in a read-only directory.
pub(crate) fn write_report(path: &Path, bytes: &[u8]) -> io::Result<()> {
    use io::ErrorKind::{PermissionDenied, ReadOnlyFilesystem, ResourceBusy};

    if cfg!(windows) && path.as_os_str().eq_ignore_ascii_case("NUL") {
        return Ok(());
    }

    // These are links to open files, which a shell may have redirected to a regular file.
    let is_stream =
        ["/dev/fd", "/dev/stderr", "/dev/stdout", "/proc"].iter().any(|name| path.starts_with(name));
    let is_special_file = || path.symlink_metadata().is_ok() && !path.is_file();
    if is_stream || is_special_file() {
        return fs::write(path, bytes);
    }

    // `write_new` would keep the modification time of an unchanged report, which build tools compare.
    match fs::read(path).map_or_else(|_| write_new(path, bytes), |old| write_over(path, &old, bytes)) {
        Ok(()) => Ok(()),
        Err(WriteError::Io(error))
            if !matches!(error.kind(), PermissionDenied | ReadOnlyFilesystem | ResourceBusy) =>
        {
            Err(error)
        }
        Err(_) => fs::write(path, bytes),
    }
}

/// Creates a temporary file in the same directory as `path`, so that renaming it copies no data. The file is
/// deleted unless it is persisted.
#[cfg_attr(not(unix), allow(unused_variables, reason = "only Unix has modes"))]
fn temp_file_next_to(path: &Path, mode: u32) -> io::Result<NamedTempFile> {
    // The parent of a bare file name is empty, and `tempfile` does not promise to accept that.
    let directory =
        path.parent().filter(|directory| !directory.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let mut builder = Builder::new();
    builder.prefix(".ackward-").suffix(".tmp");
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        builder.permissions(fs::Permissions::from_mode(mode));
    }
    builder.tempfile_in(directory)
}

#[cfg(unix)]
fn hard_links(metadata: &fs::Metadata) -> Option<u64> {
    use std::os::unix::fs::MetadataExt as _;
    Some(metadata.nlink()).filter(|links| *links > 1)
}

#[cfg(not(unix))]
fn hard_links(_: &fs::Metadata) -> Option<u64> {
    None
}

/// Copies the owner and group of the original file. Only root can change the owner; any other user becomes
/// the new owner, as with editors that save by renaming.
#[cfg(unix)]
fn keep_owner(file: &NamedTempFile, metadata: &fs::Metadata) {
    use std::os::unix::fs::{MetadataExt as _, fchown};
    if fchown(file, Some(metadata.uid()), Some(metadata.gid())).is_err() {
        // The user may still be allowed to set the group. Otherwise the group permissions apply to the user's
        // group.
        fchown(file, None, Some(metadata.gid())).unwrap_or_default();
    }
}

#[cfg(not(unix))]
fn keep_owner(_: &NamedTempFile, _: &fs::Metadata) {}

#[cfg(test)]
mod tests {
    use super::*;

    fn temp_dir_with_file(name: &str, bytes: &[u8]) -> (tempfile::TempDir, std::path::PathBuf) {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join(name);
        fs::write(&path, bytes).unwrap();
        (directory, path)
    }

    fn file_names(directory: &Path) -> Vec<String> {
        let mut names: Vec<String> = fs::read_dir(directory)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        names.sort();
        names
    }

    #[test]
    fn replacing_leaves_no_temporary_file() {
        let (directory, path) = temp_dir_with_file("a b.properties", b"old");
        write_over(&path, b"old", b"new").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"new");
        assert_eq!(file_names(directory.path()), ["a b.properties"]);
    }

    #[test]
    fn concurrently_modified_file_is_not_overwritten() {
        let (directory, path) = temp_dir_with_file("a", b"theirs");
        assert!(matches!(write_over(&path, b"old", b"new"), Err(WriteError::Changed)));
        assert_eq!(fs::read(&path).unwrap(), b"theirs");
        assert_eq!(file_names(directory.path()), ["a"]);
        let (_directory, path) = temp_dir_with_file("a.yaml", b"\xff\xfea\0");
        assert!(matches!(write_over(&path, b"a", b"b"), Err(WriteError::Utf16)));
        let (_directory, path) = temp_dir_with_file("a.yaml", b"\xfe\xff\0a");
        assert!(matches!(write_over(&path, b"a", b"b"), Err(WriteError::Utf16)));
    }

    #[test]
    fn write_new_creates_and_overwrites() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("new.json");
        write_new(&path, b"1").unwrap();
        write_new(&path, b"2").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"2");
        assert!(write_new(&directory.path().join("no/such/folder"), b"1").is_err());
    }

    #[cfg(unix)]
    #[test]
    fn a_read_only_generated_file_is_accepted_if_it_is_up_to_date() {
        use std::os::unix::fs::PermissionsExt as _;
        let (_directory, path) = temp_dir_with_file("baseline.json", b"1");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o444)).unwrap();

        write_new(&path, b"1").unwrap();
        assert!(matches!(write_new(&path, b"2"), Err(WriteError::ReadOnly)));
    }

    #[cfg(unix)]
    #[test]
    fn permissions_and_symlinks_are_preserved() {
        use std::os::unix::fs::{PermissionsExt as _, symlink};
        let (directory, path) = temp_dir_with_file("real", b"old");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        let link = directory.path().join("link");
        symlink("real", &link).unwrap();
        write_over(&link, b"old", b"new").unwrap();
        assert!(fs::symlink_metadata(&link).unwrap().is_symlink());
        assert_eq!(fs::read(&path).unwrap(), b"new");
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o7777, 0o640);
    }

    #[cfg(unix)]
    #[test]
    fn hard_linked_and_read_only_files_are_rejected() {
        use std::os::unix::fs::PermissionsExt as _;
        let (directory, path) = temp_dir_with_file("real", b"old");
        let other = directory.path().join("other");
        fs::hard_link(&path, &other).unwrap();
        assert!(matches!(write_over(&path, b"old", b"new"), Err(WriteError::HardLinks(2))));
        fs::remove_file(&other).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o444)).unwrap();
        assert!(matches!(write_over(&path, b"old", b"new"), Err(WriteError::ReadOnly)));
        assert_eq!(fs::read(&path).unwrap(), b"old");
    }
}
