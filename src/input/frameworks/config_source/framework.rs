//! The interface that each application framework implements, and the inputs that it receives.

use std::{collections::BTreeSet, io::ErrorKind, path::Path, sync::Arc};

use super::{
    draft::BoundClients,
    environment::Environment,
    file::{ConfigFile, ConfigFiles},
    layout::{ResourceLayout, is_application_file, is_yaml, profile_of},
};
use crate::{
    base::version::VersionSet,
    input::{
        assembly::FrameworkVersion,
        client::LayerSetting,
        document::{Gap, Host, Limit},
    },
};

pub(crate) const PROFILE_SETS: Limit = Limit::new(2000, "profiles in one application");

/// A framework that loads configuration files and creates Kafka clients from them.
///
/// An implementation defines which sources are loaded in which order, and how properties map to client keys.
/// Placeholder resolution and the construction of layered clients are shared by all frameworks.
pub(crate) trait AppFramework: Sync {
    fn host(&self) -> Host;

    /// Returns one environment for each set of profiles that the application can run with, starting with the
    /// default.
    fn environments(&self, context: &LaunchContext<'_>) -> Vec<Environment>;

    fn bind(&self, environment: &Environment, versions: &Versions) -> BoundClients;
}

/// The files, library versions, profiles and variables that an application starts with.
#[derive(Clone, Copy)]
pub(crate) struct LaunchContext<'a> {
    pub(crate) files: &'a dyn ConfigFiles,
    pub(crate) layout: &'a ResourceLayout,
    pub(crate) versions: &'a Versions,
    /// The profiles to activate, or `None` to check every profile.
    pub(crate) profiles: Option<&'a [String]>,
    /// The environment variables of the application's container.
    pub(crate) variables: &'a [LayerSetting],
    /// Whether only the profiles that the variables and files select are checked, if `profiles` is `None`.
    pub(crate) is_deployed: bool,
}

impl LaunchContext<'_> {
    /// Returns the profiles that have a profile-specific file, such as `application-prod.yml`.
    pub(crate) fn profiles_with_files(&self) -> BTreeSet<String> {
        let names: Vec<_> = match &self.layout.single_file {
            Some(path) => {
                path.file_name().map(|name| name.to_string_lossy().into_owned()).into_iter().collect()
            }
            None => self
                .layout
                .config_directories()
                .iter()
                .flat_map(|directory| self.files.file_names(directory))
                .collect(),
        };

        let served = self.layout.repository.iter().flat_map(|repository| {
            let module = repository.clients.iter().find(|(resources, _)| *resources == self.layout.resources);
            repository.profiles(module.map_or(self.layout.served_name.as_slice(), |(_, names)| names))
        });
        names.iter().filter_map(|name| profile_of(name)).map(str::to_owned).chain(served).collect()
    }

    /// Adds an environment for each required or `implied` profile that `environments` lack. None is needed if the
    /// profile has only the base settings, and so has the first environment.
    pub(crate) fn add_unmentioned_profiles(
        &self,
        environments: &mut Vec<Environment>,
        implied: Option<&str>,
        activate: &dyn Fn(&[String]) -> Environment,
    ) {
        let is_specific =
            |environment: &Environment| environment.levels.iter().any(|level| level.is_profile_specific);
        if !environments.iter().any(is_specific) {
            return;
        }

        for name in self.files.required_profiles(self.layout).into_iter().chain(implied.map(String::from)) {
            if environments.iter().all(|environment| !environment.profiles.contains(&name)) {
                let added = activate(std::slice::from_ref(&name));
                if is_specific(&added) || is_specific(&environments[0]) {
                    environments.push(Environment { unmentioned_profile: Some(name), ..added });
                }
            }
        }
    }

    /// Returns the profiles that have a variant of the imported file at `path`, such as `prod` for
    /// `kafka-prod.yml`.
    pub(crate) fn profile_variants(&self, path: &Path) -> Vec<String> {
        let name = path.file_name().and_then(|name| name.to_str()).filter(|name| !is_application_file(name));
        let Some((stem, extension)) = name.and_then(|name| name.rsplit_once('.')) else { return Vec::new() };
        let Some(directory) = path.parent() else { return Vec::new() };

        let prefix = format!("{stem}-");
        let suffix = format!(".{extension}");
        let names = self.files.file_names(directory);
        names
            .iter()
            .filter_map(|name| name.strip_prefix(&prefix)?.strip_suffix(&suffix))
            .map(str::to_owned)
            .collect()
    }

    /// Loads an optional file. If it exists but cannot be read, adds a gap to `unreadable`.
    pub(crate) fn load(&self, path: &Path, unreadable: &mut Vec<Gap>) -> Option<Arc<ConfigFile>> {
        self.load_as(path, is_yaml(path), unreadable)
    }

    pub(crate) fn load_as(
        &self,
        path: &Path,
        is_yaml: bool,
        unreadable: &mut Vec<Gap>,
    ) -> Option<Arc<ConfigFile>> {
        let loaded = self.files.load(path, is_yaml);
        let problem = match &loaded {
            Ok(file) if !file.is_complete() => "cannot be parsed".to_owned(),
            Ok(_) | Err(ErrorKind::NotFound) => return loaded.ok(),
            Err(kind) => format!("cannot be read ({kind})"),
        };
        let gap = Gap::unresolved_import(&path.file_name().unwrap_or_default().to_string_lossy(), &problem);
        unreadable.push(Gap { is_syntax_error: loaded.is_ok(), ..gap });
        loaded.ok()
    }
}

impl Environment {
    /// Records gaps for unreadable files, attributing them to the application's first file.
    pub(crate) fn with_unreadable_files(mut self, unreadable: Vec<Gap>) -> Self {
        let files = self.levels.iter().filter_map(|level| Some((level.source.file.as_ref()?, &level.served)));
        let first = files
            .min_by_key(|(_, served)| served.as_ref().map(|scope| scope.is_shared))
            .map(|(file, _)| file.document.source().clone());
        self.unresolved.extend(unreadable.into_iter().filter_map(|gap| Some((first.clone()?, gap))));
        self
    }
}

/// The framework versions and binders that the build file declares.
#[derive(Clone, Default)]
pub(crate) struct Versions {
    pub(crate) libraries: Vec<FrameworkVersion>,
    /// The binders of Spring Cloud Stream, such as `kafka`.
    pub(crate) stream_binders: BTreeSet<String>,
    /// The property prefixes of the outside sources that a bootstrap context would load.
    pub(crate) bootstrap_sources: Vec<&'static str>,
    pub(crate) has_bootstrap_starter: bool,
    /// Whether Spring Cloud Bus adds its bindings.
    pub(crate) has_cloud_bus: bool,
    /// Whether Quarkus has an extension whose Dev Services start a schema registry.
    pub(crate) has_registry_extension: bool,
}

impl Versions {
    pub(crate) fn get(&self, library: &str) -> Option<&FrameworkVersion> {
        self.libraries.iter().find(|version| version.library == library)
    }

    /// Returns the client releases affected by a version-dependent behaviour of `library`.
    ///
    /// `shipped` lists the client releases bundled with the affected library versions. If the build file
    /// declares the library's version, the result is all releases or none.
    pub(crate) fn affected_releases(&self, library: &str, shipped: VersionSet) -> VersionSet {
        match self.get(library) {
            Some(version) if shipped.contains(version.client) => VersionSet::ALL,
            Some(_) => VersionSet::NONE,
            None => shipped,
        }
    }
}
