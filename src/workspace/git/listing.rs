//! Parses the listings that git prints with `-z`.

use std::path::PathBuf;

/// The modes of index entries that are no regular files.
pub(super) const LINK: &str = "120000";
pub(super) const SUBMODULE: &str = "160000";
/// The mode of a path in a state that lacks it.
pub(super) const ABSENT: &str = "000000";

/// A path that differs between an old and a new state. The mode and the object are the old ones.
pub(super) struct PathChange {
    pub(super) mode: String,
    pub(super) id: String,
    pub(super) path: PathBuf,
    pub(super) renamed_to: Option<PathBuf>,
    pub(super) is_deleted: bool,
    pub(super) is_unmerged: bool,
}

/// Parses the output of `diff --raw`.
pub(super) fn changes(listing: &[u8]) -> Vec<PathChange> {
    let mut fields = fields(listing);
    let mut changes = Vec::new();

    // The format is `:<old mode> <mode> <old object> <object> <status>`, then one path, or two for a rename.
    while let (Some(header), Some(path)) = (fields.next(), fields.next().map(to_path)) {
        let [mode, _, id, _, status] = words(&header[1..]);
        let renamed_to = if status.starts_with('R') { fields.next().map(to_path) } else { None };
        changes.push(PathChange {
            mode: mode.into(),
            id: id.into(),
            path,
            renamed_to,
            is_deleted: status == "D",
            is_unmerged: status == "U",
        });
    }
    changes
}

pub(super) fn fields(listing: &[u8]) -> impl Iterator<Item = &[u8]> {
    listing.split(|byte| *byte == 0).filter(|field| !field.is_empty())
}

/// Splits a line of `ls-files` or `ls-tree` into its first three words and its path.
pub(super) fn record(line: &[u8]) -> Option<([&str; 3], PathBuf)> {
    let tab = line.iter().position(|byte| *byte == b'\t')?;
    Some((words(&line[..tab]), to_path(&line[tab + 1..])))
}

fn words<const N: usize>(header: &[u8]) -> [&str; N] {
    let mut words = std::str::from_utf8(header).unwrap_or_default().split(' ');
    std::array::from_fn(|_| words.next().unwrap_or_default())
}

#[cfg(unix)]
pub(super) fn to_path(bytes: &[u8]) -> PathBuf {
    <std::ffi::OsStr as std::os::unix::ffi::OsStrExt>::from_bytes(bytes).into()
}

#[cfg(not(unix))]
pub(super) fn to_path(bytes: &[u8]) -> PathBuf {
    String::from_utf8_lossy(bytes).into_owned().into()
}
