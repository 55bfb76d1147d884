//! The locations and names of an application's configuration files.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::repository::ConfigRepository;
use crate::{
    input::assembly::Files,
    input::layout::{MAIN_RESOURCES, SourceSet, has_extension},
};

/// The extensions of configuration files, from Spring Boot's lowest priority to its highest.
pub(crate) const EXTENSIONS: [&str; 3] = ["yaml", "yml", "properties"];

/// The directories in which a framework looks for files.
#[derive(Clone, Default)]
pub(crate) struct ResourceLayout {
    /// The application's resource directory.
    pub(crate) resources: PathBuf,
    /// For a test, the main resource directory, which comes next on the class path.
    pub(crate) inherited: Option<PathBuf>,
    /// The working directory: the module, or `resources` outside a Maven or Gradle layout.
    pub(crate) module: PathBuf,
    /// A file that is loaded in place of the files named `application`.
    pub(crate) single_file: Option<PathBuf>,
    /// The files of the application's config server.
    pub(crate) repository: Option<Arc<ConfigRepository>>,
    /// The application's name in `repository`, if all of its files are in that repository. `single_file` is then the
    /// first of those files.
    pub(crate) served_name: Option<String>,
    /// Whether the application has files of its own that are not in the project.
    pub(crate) lacks_module: bool,
}

impl ResourceLayout {
    /// Returns the layout of an application's resources. Those of a test source set inherit the main resources.
    pub(crate) fn for_source_set(resources: &Path, files: &Files) -> Self {
        let tests = source_set_of(resources).filter(|set| set.is_test(files));
        Self { inherited: tests.map(|set| set.module.join(MAIN_RESOURCES)), ..Self::for_resources(resources) }
    }

    /// Returns the layout of one resource directory, without inherited resources.
    pub(crate) fn for_resources(resources: &Path) -> Self {
        Self {
            resources: resources.into(),
            module: source_set_of(resources).map_or(resources, |set| set.module).into(),
            ..Self::default()
        }
    }

    pub(crate) fn for_single_file(path: &Path) -> Self {
        let directory = path.parent().unwrap_or(path);
        Self {
            resources: directory.into(),
            module: directory.into(),
            single_file: Some(path.into()),
            ..Self::default()
        }
    }

    /// Whether a file is in the repository of the application's config server.
    pub(crate) fn is_served(&self, path: &Path) -> bool {
        self.repository.as_ref().is_some_and(|repository| repository.files.contains_key(path))
    }

    /// Iterates over the class path directories in search order.
    pub(crate) fn classpath(&self) -> impl DoubleEndedIterator<Item = &PathBuf> {
        [&self.resources].into_iter().chain(&self.inherited)
    }

    /// Returns the directories of the application's files, excluding inherited ones. For tests, only the test
    /// resources count.
    pub(crate) fn config_directories(&self) -> Vec<PathBuf> {
        let module =
            Some(&self.module).filter(|module| self.inherited.is_none() && **module != self.resources);
        [&self.resources]
            .into_iter()
            .chain(module)
            .flat_map(|root| [root.clone(), root.join("config")])
            .collect()
    }
}

fn source_set_of(resources: &Path) -> Option<SourceSet<'_>> {
    if resources.ends_with("resources") { SourceSet::at(resources.parent()?) } else { None }
}

/// Returns the part of a configuration file's stem that follows `application` or `bootstrap`.
fn stem_suffix(file_name: &str) -> Option<&str> {
    let (stem, _) = file_name.rsplit_once('.').filter(|(_, extension)| EXTENSIONS.contains(extension))?;
    stem.strip_prefix("application").or_else(|| stem.strip_prefix("bootstrap"))
}

/// Whether `file_name` is a configuration file name that frameworks load automatically.
pub(crate) fn is_application_file(file_name: &str) -> bool {
    stem_suffix(file_name) == Some("") || profile_of(file_name).is_some()
}

/// Whether a file of an application belongs to the bootstrap context.
pub(crate) fn is_bootstrap_file(file_name: &str) -> bool {
    file_name.starts_with("bootstrap")
}

/// Extracts the profile from a file name, such as `prod` from `application-prod.yml`.
pub(crate) fn profile_of(file_name: &str) -> Option<&str> {
    stem_suffix(file_name)?.strip_prefix('-').filter(|profile| !profile.is_empty())
}

/// Returns the profile-specific variant of `path`, such as `kafka-prod.yml` for `kafka.yml`.
pub(crate) fn path_for_profile(path: &Path, profile: &str) -> PathBuf {
    let extension = path.extension().map_or_default(|extension| format!(".{}", extension.display()));
    path.with_file_name(format!("{}-{profile}{extension}", path.file_stem().unwrap_or_default().display()))
}

pub(crate) fn is_yaml(path: &Path) -> bool {
    has_extension(path, &["yml", "yaml"])
}
