//! Normalises and formats paths without accessing the file system.
//!
//! Patterns, baselines and caches compare paths as text, so a path gets one spelling where it enters: in
//! `cli/path_arguments`, the editor's URIs, git's listings and the file names in `ackward.toml`.
//!
//! - `normalize_path` gives a path the native separator and an upper-case drive.
//! - `DiskCase` gives each name the case that the disk stores.
//! - `PathSpeller` also replaces a link above the project, and keeps links inside it.
//! - Output uses `slash_path`.
//!
//! A map that decides a result may be keyed by a path's bytes only if its keys come from `normalize_path`. On
//! Windows, `join("a/b")` gives other bytes for the same path.

use std::path::{Component, MAIN_SEPARATOR, Path, PathBuf, Prefix};

/// Resolves the `.` and `..` components of a path lexically. Symbolic links are not followed. On Windows, the
/// result has backslashes and an upper-case drive, so that equal paths have equal bytes.
pub fn normalize_path(path: impl Into<PathBuf>) -> PathBuf {
    let path: PathBuf = path.into();
    if is_normalized(&path) {
        return path;
    }

    let mut normalized = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir
                if matches!(normalized.components().next_back(), Some(Component::Normal(_))) =>
            {
                normalized.pop();
            }
            Component::Prefix(prefix) if matches!(prefix.kind(), Prefix::Disk(_)) => {
                normalized.push(prefix.as_os_str().to_ascii_uppercase());
            }
            part => normalized.push(part),
        }
    }
    normalized
}

/// Formats a path for display on any platform, with `/` separators and without `.` components.
pub fn slash_path(path: &Path) -> String {
    if MAIN_SEPARATOR == '/' && is_normalized(path) {
        return path.to_str().map_or_else(|| path.to_string_lossy().into_owned(), str::to_owned);
    }

    let mut out = String::new();
    for part in path.components() {
        if !out.is_empty() && !out.ends_with('/') {
            out.push('/');
        }
        match part {
            Component::CurDir => {}
            Component::RootDir if out.ends_with('/') => {}
            Component::RootDir => out.push('/'),
            part => out.push_str(&part.as_os_str().to_string_lossy()),
        }
    }
    out
}

/// Returns the last component of a path, or an empty string if it is not valid Unicode. Faster than
/// [`Path::file_name`] for normalised paths.
pub(crate) fn file_name(path: &Path) -> &str {
    str::from_utf8(file_name_bytes(path)).unwrap_or_default()
}

/// Returns the last component of a path, without checking that it is UTF-8.
pub(crate) fn file_name_bytes(path: &Path) -> &[u8] {
    let bytes = path.as_os_str().as_encoded_bytes();
    match memchr::memrchr2(b'/', MAIN_SEPARATOR as u8, bytes).map(|separator| &bytes[separator + 1..]) {
        None | Some(b"" | b"." | b"..") => path.file_name().unwrap_or_default().as_encoded_bytes(),
        Some(name) => name,
    }
}

/// Whether [`normalize_path`] has nothing to change. This fast path runs for every file and nearly always applies.
fn is_normalized(path: &Path) -> bool {
    let bytes = path.as_os_str().as_encoded_bytes();
    if cfg!(windows) && (bytes.contains(&b'/') || matches!(bytes, [b'a'..=b'z', b':', ..])) {
        return false;
    }
    let is_dots = |rest: &[u8]| {
        let after = rest.strip_prefix(b"..").or_else(|| rest.strip_prefix(b"."));
        after.is_some_and(starts_with_empty_component)
    };
    let mut rests =
        memchr::memchr2_iter(b'/', MAIN_SEPARATOR as u8, bytes).map(|separator| &bytes[separator + 1..]);
    !is_dots(bytes) && rests.all(|rest| !starts_with_empty_component(rest) && !is_dots(rest))
}

fn starts_with_empty_component(rest: &[u8]) -> bool {
    rest.first().is_none_or(|byte| *byte == b'/' || char::from(*byte) == MAIN_SEPARATOR)
}

/// Formats the path from `directory` to `path`. Both are absolute and normalised.
pub(crate) fn relative_path(path: &Path, directory: &Path) -> String {
    let shared = path.components().zip(directory.components()).take_while(|(a, b)| a == b).count();
    let up = directory.components().skip(shared).map(|_| Component::ParentDir);
    slash_path(&up.chain(path.components().skip(shared)).collect::<PathBuf>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_paths_with_slashes() {
        for (path, expected) in
            [("a/b", "a/b"), ("./a//b/", "a/b"), ("../a", "../a"), ("/a/./b", "/a/b"), ("", ""), (".", "")]
        {
            assert_eq!(slash_path(Path::new(path)), expected, "{path}");
        }
        assert_eq!(slash_path(&["a", "b"].iter().collect::<PathBuf>()), "a/b");
    }

    #[test]
    fn resolves_dot_components_lexically() {
        for (path, expected) in [
            ("/a/b.properties", "/a/b.properties"),
            ("/a/./b//c", "/a/b/c"),
            ("./a", "a"),
            ("/a/x/../b", "/a/b"),
            ("../a", "../a"),
            ("/..a/b.", "/..a/b."),
            ("/", "/"),
            ("/a/", "/a"),
        ] {
            assert_eq!(
                normalize_path(path).as_os_str(),
                &*expected.replace('/', std::path::MAIN_SEPARATOR_STR)
            );
        }
    }

    #[cfg(windows)]
    #[test]
    fn a_windows_path_has_one_separator_and_one_case_of_its_drive() {
        for path in [r"z:\a\b", "Z:/a/b", r"z:\a/b\"] {
            assert_eq!(normalize_path(path).as_os_str(), r"Z:\a\b");
        }
    }
}
