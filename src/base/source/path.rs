//! Paths as they are written → where they lead, by their text alone.

use std::path::{Component, MAIN_SEPARATOR, Path, PathBuf};

/// The path without `.` and `..`. Links are not followed.
pub fn plain(path: impl Into<PathBuf>) -> PathBuf {
    let path: PathBuf = path.into();
    if is_plain(&path) {
        return path;
    }
    let mut plain = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir if matches!(plain.components().next_back(), Some(Component::Normal(_))) => {
                plain.pop();
            }
            part => plain.push(part),
        }
    }
    plain
}

/// The path as it is shown on every system: with `/` between its parts, and without `.`.
pub fn slashed(path: &Path) -> String {
    if MAIN_SEPARATOR == '/' && is_plain(path) {
        return path.to_str().map_or_else(|| path.to_string_lossy().into_owned(), str::to_owned);
    }
    let mut slashed = String::new();
    for part in path.components() {
        if !slashed.is_empty() && !slashed.ends_with('/') {
            slashed.push('/');
        }
        match part {
            Component::CurDir => {}
            Component::RootDir if slashed.ends_with('/') => {}
            Component::RootDir => slashed.push('/'),
            part => slashed.push_str(&part.as_os_str().to_string_lossy()),
        }
    }
    slashed
}

/// Whether there is nothing to leave out, as in nearly every path: every file of a run asks.
fn is_plain(path: &Path) -> bool {
    let is_separator = |byte: &u8| *byte == b'/' || char::from(*byte) == MAIN_SEPARATOR;
    let mut parts = path.as_os_str().as_encoded_bytes().split(is_separator).enumerate();
    parts.all(|(index, part)| !matches!(part, b"." | b"..") && (index == 0 || !part.is_empty()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_shown_with_slashes() {
        for (path, expected) in
            [("a/b", "a/b"), ("./a//b/", "a/b"), ("../a", "../a"), ("/a/./b", "/a/b"), ("", ""), (".", "")]
        {
            assert_eq!(slashed(Path::new(path)), expected, "{path}");
        }
        assert_eq!(slashed(&["a", "b"].iter().collect::<PathBuf>()), "a/b");
    }

    #[test]
    fn dots_go_by_the_text_alone() {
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
            assert_eq!(plain(path).as_os_str(), expected);
        }
    }
}
