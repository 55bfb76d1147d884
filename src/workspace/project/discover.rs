//! Finds the nearest `ackward.toml` for a file.

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use foldhash::HashMap;

use super::{config::FILE_NAME, error::ProjectError};
pub use super::{
    globs::Globs,
    layers::{Layer, Project},
};
use crate::base::{
    source::normalize_path,
    vfs::{Disk, FileSystem},
};

/// Finds the project configuration for each file in a run.
///
/// By default, a file uses the nearest `ackward.toml` in its repository, so one run can span several
/// projects. Results and errors are cached by directory, so each project is loaded once.
#[derive(Debug)]
pub struct Projects {
    working_dir: PathBuf,
    file_system: Arc<dyn FileSystem>,
    mode: Mode,
    cache: Mutex<ProjectsByDirectory>,
}

type ProjectsByDirectory = HashMap<OsString, Result<Arc<Project>, ProjectError>>;

#[derive(Debug)]
enum Mode {
    /// Each file uses the nearest `ackward.toml`.
    Nearest,
    /// All files use one explicitly specified configuration.
    Explicit(Arc<Project>),
    /// Configuration files are ignored.
    Isolated,
}

impl Projects {
    /// Creates a resolver that uses `config_path` for every file, if specified. Otherwise configurations are
    /// discovered on demand, unless `isolated` is set.
    pub fn new(working_dir: &Path, config_path: Option<&Path>, isolated: bool) -> Result<Self, ProjectError> {
        Self::new_in(Arc::new(Disk), working_dir, config_path, isolated)
    }

    pub(crate) fn new_in(
        file_system: Arc<dyn FileSystem>,
        working_dir: &Path,
        config_path: Option<&Path>,
        isolated: bool,
    ) -> Result<Self, ProjectError> {
        let mode = match config_path {
            Some(path) => {
                let path = normalize_path(working_dir.join(path));
                Mode::Explicit(Arc::new(Project::read(&*file_system, &path, working_dir)?))
            }
            None if isolated => Mode::Isolated,
            None => Mode::Nearest,
        };
        Ok(Self { working_dir: working_dir.into(), file_system, mode, cache: Mutex::default() })
    }

    /// Returns the project that applies to a file.
    pub fn of(&self, file: &Path) -> Result<Arc<Project>, ProjectError> {
        let path = normalize_path(self.working_dir.join(file));
        self.for_directory(path.parent().unwrap_or(&self.working_dir))
    }

    /// Returns the project that applies to the files in a directory.
    pub fn for_directory(&self, directory: &Path) -> Result<Arc<Project>, ProjectError> {
        if let Mode::Explicit(project) = &self.mode {
            return Ok(Arc::clone(project));
        }
        self.search_cached(directory, &mut self.cache.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns a directory's project from the cache, or searches for it. A directory without a configuration
    /// inherits its parent's.
    fn search_cached(
        &self,
        directory: &Path,
        cache: &mut ProjectsByDirectory,
    ) -> Result<Arc<Project>, ProjectError> {
        if let Some(project) = cache.get(directory.as_os_str()) {
            return project.clone();
        }
        let project = self.search(directory, cache);
        cache.insert(directory.into(), project.clone());
        project
    }

    fn search(
        &self,
        directory: &Path,
        cache: &mut ProjectsByDirectory,
    ) -> Result<Arc<Project>, ProjectError> {
        let config = directory.join(FILE_NAME);
        if !matches!(self.mode, Mode::Isolated) && self.file_system.is_file(&config) {
            let mut project = match Project::read(&*self.file_system, &config, &self.working_dir) {
                Ok(project) => project,
                Err(error) => {
                    // An enclosing file may require a newer version, which would explain this error.
                    if let Some(parent) = directory.parent()
                        && !self.file_system.is_repository(directory)
                    {
                        self.search_cached(parent, cache)?;
                    }
                    return Err(error);
                }
            };
            let is_root = project.layers[0].config.root.as_ref().is_some_and(|root| root.value)
                || self.file_system.is_repository(directory);
            if !is_root && let Some(parent) = directory.parent() {
                // An invalid enclosing file may have requirements, so it is an error.
                project.layers[0].enclosing = Some(self.search_cached(parent, cache)?);
            }
            project.reject_nested_blocks()?;
            return Ok(Arc::new(project));
        }

        match directory.parent() {
            Some(parent) if !self.file_system.is_repository(directory) => self.search_cached(parent, cache),
            _ => Ok(Arc::new(Project {
                layers: Vec::new(),
                top: directory.into(),
                here: self.working_dir.clone(),
                notices: Vec::new(),
            })),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// Creates a temporary repository with these files.
    fn temp_repository(files: &[(&str, &str)]) -> tempfile::TempDir {
        let directory = tempfile::tempdir().unwrap();
        fs::create_dir(directory.path().join(".git")).unwrap();
        for (path, text) in files {
            let path = directory.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        directory
    }

    fn layer_paths(directory: &Path, file: &str) -> Result<Vec<String>, String> {
        let projects = Projects::new(directory, None, false).unwrap();
        match projects.of(Path::new(file)) {
            Ok(project) => Ok(project.layers.iter().map(|layer| layer.shown.to_string()).collect()),
            Err(error) => Err(error.to_string()),
        }
    }

    #[test]
    fn uses_the_nearest_configuration_in_the_repository() {
        let outer = temp_repository(&[
            ("ackward.toml", ""),
            ("a/ackward.toml", ""),
            ("inner/.git", "gitdir: elsewhere"),
            ("a/b/c.properties", ""),
        ]);
        let at = |file| layer_paths(outer.path(), file).unwrap();
        assert_eq!(at("a/b/c.properties"), ["a/ackward.toml"]);
        assert_eq!(at("x/y.properties"), ["ackward.toml"]);
        assert_eq!(at("inner/y.properties"), [""; 0]);
    }

    #[test]
    fn extends_chain_is_loaded_and_validated() {
        let directory = temp_repository(&[
            ("base.toml", "client = \"3.0.0\""),
            ("a/ackward.toml", "root = true\nextends = \"../base.toml\""),
            ("lost/ackward.toml", "\nextends = \"nowhere.toml\""),
            ("circle/ackward.toml", "extends = \"other.toml\""),
            ("circle/other.toml", "extends = \"ackward.toml\""),
            ("twice/ackward.toml", "[[pipeline]]\nname = \"a\"\n[[pipeline]]\nname = \"a\""),
            ("bad/ackward.toml", "extends = \"bad.toml\""),
            ("bad/bad.toml", "\n\nclinet = 1"),
        ]);
        assert_eq!(layer_paths(directory.path(), "a/x").unwrap(), ["a/ackward.toml", "base.toml"]);
        let projects = Projects::new(directory.path(), None, false).unwrap();
        assert_eq!(projects.of(Path::new("a/x")).unwrap().top, directory.path().join("a"));
        let error_for = |file| layer_paths(directory.path(), file).unwrap_err();
        assert_eq!(error_for("lost/x"), "lost/ackward.toml:2:11: nowhere.toml: no such file");
        assert_eq!(
            error_for("circle/x"),
            "circle/other.toml:1:11: circular `extends`: circle/ackward.toml → circle/other.toml"
        );
        let chain: Vec<(String, String)> =
            (0..9).map(|file| (format!("{file}.toml"), format!("extends = \"{}.toml\"", file + 1))).collect();
        let chain: Vec<(&str, &str)> =
            chain.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
        let directory = temp_repository(
            &[&chain[..], &[("ackward.toml", "extends = \"2.toml\""), ("9.toml", "")]].concat(),
        );
        assert_eq!(
            layer_paths(directory.path(), "x").unwrap_err(),
            "8.toml:1:11: the `extends` chain is longer than 8 files"
        );
        fs::write(directory.path().join("8.toml"), "").unwrap();
        assert_eq!(layer_paths(directory.path(), "x").unwrap().len(), 8);
        assert_eq!(error_for("twice/x"), "twice/ackward.toml:3:1: duplicate pipeline `a`");
        assert_eq!(error_for("bad/x"), "bad/bad.toml:3:1: unknown key `clinet`; did you mean `client`?");
    }

    #[test]
    fn unmet_required_version_is_an_error() {
        let directory = temp_repository(&[
            ("b/ackward.toml", "required-version = \">=77\""),
            ("a/ackward.toml", "required-version = \"newest\""),
        ]);
        let current = env!("CARGO_PKG_VERSION");
        assert_eq!(
            layer_paths(directory.path(), "b/x").unwrap_err(),
            format!("b/ackward.toml:1:20: this is ackward {current}, but the configuration requires >=77")
        );
        assert!(
            layer_paths(directory.path(), "a/x")
                .unwrap_err()
                .starts_with("a/ackward.toml:1:20: invalid version range `newest`: ")
        );
    }

    #[test]
    fn globs_use_gitignore_syntax() {
        let text = "exclude = [\"legacy/\", \"*.bak.properties\", \"/top.properties\", \"a/**/gen\", \
            \"!kept.bak.properties\"]";
        let directory = temp_repository(&[("ackward.toml", text)]);
        let projects = Projects::new(directory.path(), None, false).unwrap();
        let excluded = |file: &str| {
            let project = projects.of(Path::new(file)).unwrap();
            project.exclusion(Path::new(file)).map(|(_, glob)| glob.value.clone())
        };
        assert_eq!(excluded("x/legacy/y/z.properties").as_deref(), Some("legacy/"));
        assert_eq!(excluded("x/y.bak.properties").as_deref(), Some("*.bak.properties"));
        assert_eq!(excluded("top.properties").as_deref(), Some("/top.properties"));
        assert_eq!(excluded("a/b/c/gen/x.properties").as_deref(), Some("a/**/gen"));
        for file in ["x/top.properties", "kept.bak.properties", "legacy", "producer.properties"] {
            assert_eq!(excluded(file), None, "{file}");
        }
        let broken = temp_repository(&[("ackward.toml", "\nexclude = [\"a\", \"b/{x\"]")]);
        assert!(
            layer_paths(broken.path(), "x")
                .unwrap_err()
                .starts_with("ackward.toml:2:17: invalid glob `b/{x`: ")
        );
    }

    #[test]
    fn explicit_configuration_or_isolation_disables_discovery() {
        let directory = temp_repository(&[("ackward.toml", ""), ("other.toml", "")]);
        let layers_for = |config_path, isolated| {
            let projects = Projects::new(directory.path(), config_path, isolated)?;
            projects
                .of(Path::new("x"))
                .map(|project| project.layers.iter().map(|layer| layer.shown.to_string()).collect::<Vec<_>>())
        };
        assert_eq!(layers_for(Some(Path::new("other.toml")), false).unwrap(), ["other.toml"]);
        assert_eq!(layers_for(None, true).unwrap(), [""; 0]);
        assert_eq!(
            layers_for(Some(Path::new("none.toml")), false).unwrap_err().to_string(),
            "none.toml: no such file"
        );
    }
}
