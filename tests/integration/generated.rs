//! Compares generated files and snapshots, or rewrites them under `UPDATE=1 cargo test`.

use std::{env, fs, path::Path};

use snapbox::{Assert, IntoData, assert::Action};

const HINT: &str = "`UPDATE=1 cargo test` regenerates it";

pub(crate) fn is_updating() -> bool {
    env::var_os("UPDATE").is_some()
}

/// Asserts that the generated file at `path` matches `actual`, or rewrites it under `UPDATE=1`.
#[track_caller]
pub(crate) fn assert_generated(path: impl AsRef<Path>, actual: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    let expected = fs::read_to_string(&path).unwrap_or_default().replace("\r\n", "\n");
    if is_updating() && expected != actual {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, actual).unwrap();
    } else if let Err(diff) = Assert::new().try_eq(None, actual.into_data(), expected.raw()) {
        panic!("{} is out of date; {HINT}\n{diff}", path.display());
    }
}

/// Asserts that `actual` matches an inline `snapbox::str!` snapshot.
#[track_caller]
pub(crate) fn assert_snapshot(actual: impl IntoData, expected: impl IntoData) {
    let action = if is_updating() { Action::Overwrite } else { Action::Verify };
    if let Err(diff) = Assert::new().action(action).try_eq(None, actual.into_data(), expected.into_data()) {
        panic!("the snapshot is out of date; {HINT}\n{diff}");
    }
}
