//! The file system of the operating system.

use std::{
    fs,
    io::{self, Read},
    path::Path,
};

use super::interface::{DirEntry, FileKind, FileSystem, MAX_FILE_SIZE};

/// The file system of the operating system.
#[derive(Clone, Copy, Debug, Default)]
pub struct Disk;

impl FileSystem for Disk {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let size = size_of_regular_file(&fs::metadata(path)?)?;
        read_all(fs::File::open(path)?, size)
    }

    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        let file = fs::File::open(path)?;
        let size = size_of_regular_file(&file.metadata()?)?;
        read_all(file, size)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        let mut entries = Vec::new();
        for entry in fs::read_dir(if directory.as_os_str().is_empty() { Path::new(".") } else { directory })?
        {
            let entry = entry?;
            let path = directory.join(entry.file_name());
            let file_type = entry.file_type()?;
            let is_linked_file = file_type.is_symlink() && self.is_file(&path);
            entries.push(DirEntry {
                path,
                kind: if is_linked_file { FileKind::File } else { kind_of(file_type) },
            });
        }
        entries.sort_unstable_by(|a, b| a.path.as_os_str().cmp(b.path.as_os_str()));
        Ok(entries)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        fs::metadata(path).ok().map(|metadata| kind_of(metadata.file_type()))
    }

    fn is_on_disk(&self) -> bool {
        true
    }
}

/// Reads a file specified by a command-line option. Unlike `FileSystem::read`, this accepts pipes and
/// oversized files on disk.
pub(crate) fn read_unrestricted(file_system: &dyn FileSystem, path: &Path) -> io::Result<Vec<u8>> {
    file_system.read(path).or_else(|error| {
        let is_unusual =
            error.kind() == io::ErrorKind::FileTooLarge || file_system.kind(path) == Some(FileKind::Other);
        if is_unusual && file_system.is_on_disk() { fs::read(path) } else { Err(error) }
    })
}

fn size_of_regular_file(metadata: &fs::Metadata) -> io::Result<usize> {
    if metadata.is_file() { check_size(metadata.len()) } else { Err(io::Error::other("not a regular file")) }
}

fn read_all(mut file: fs::File, size: usize) -> io::Result<Vec<u8>> {
    // Requesting one extra byte detects the end of the file in a single call.
    let mut bytes = vec![0; size + 1];
    let read = file.read(&mut bytes)?;
    bytes.truncate(read);
    if read != size {
        file.take(MAX_FILE_SIZE + 1).read_to_end(&mut bytes)?;
        check_size(bytes.len() as u64)?;
    }
    Ok(bytes)
}

fn check_size(size: u64) -> io::Result<usize> {
    if size > MAX_FILE_SIZE {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    usize::try_from(size).map_err(|_| io::ErrorKind::FileTooLarge.into())
}

fn kind_of(file_type: fs::FileType) -> FileKind {
    match (file_type.is_file(), file_type.is_dir()) {
        (true, _) => FileKind::File,
        (_, true) => FileKind::Directory,
        _ => FileKind::Other,
    }
}
