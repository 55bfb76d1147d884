//! Stand-ins for `helm` and `kustomize`, which replay `fixtures/renders`.
//!
//! `tests/harness/render/run` runs the modules whose names start with `render` with the real programs.

use std::{
    env,
    ffi::OsString,
    fs,
    os::unix::fs::symlink,
    path::{Path, PathBuf},
    thread,
};

use crate::project::Project;

/// A directory with both stand-ins. Dropping it fails the test if a recording was missing.
pub(crate) struct Programs(Project);

impl Programs {
    pub(crate) fn new() -> Self {
        let directory = Project::with(&[("calls", ""), ("path", &(env::var("PATH").unwrap() + "\n"))]);
        let link = |name: &str, target: &Path| {
            symlink(Path::new(env!("CARGO_MANIFEST_DIR")).join(target), directory.path().join(name)).unwrap();
        };
        link("helm", Path::new("tests/harness/render/stand-in"));
        link("kustomize", Path::new("tests/harness/render/stand-in"));
        link("recordings", Path::new("fixtures/renders"));
        if let Some(real) = Self::real_directory() {
            assert!(real.is_dir(), "RENDER_PROGRAMS is not a directory");
            link("real", &real);
            if env::var_os("RECORD").is_some_and(|value| !value.is_empty()) {
                directory.write("record", "");
            }
        }
        Self(directory)
    }

    /// Creates programs that run a shell script. It receives their `PATH`, and then their arguments.
    pub(crate) fn scripted(script: &str) -> Self {
        let programs = Self::new();
        programs.0.write("script", script);
        programs
    }

    /// Returns the directory of the real programs, if this run uses them.
    pub(crate) fn real_directory() -> Option<PathBuf> {
        env::var_os("RENDER_PROGRAMS").map(PathBuf::from)
    }

    pub(crate) fn directory(&self) -> &Path {
        self.0.path()
    }

    /// Returns a `PATH` that starts with the stand-ins.
    pub(crate) fn path(&self) -> OsString {
        format!("{}:{}", self.directory().display(), env::var("PATH").unwrap()).into()
    }

    /// Returns the number of programs that have been started.
    pub(crate) fn calls(&self) -> usize {
        self.0.read("calls").lines().count()
    }
}

impl Drop for Programs {
    fn drop(&mut self) {
        let missing = fs::read_to_string(self.directory().join("missing")).unwrap_or_default();
        assert!(
            missing.is_empty() || thread::panicking(),
            "{missing}run `RECORD=1 tests/harness/render/run`"
        );
    }
}
