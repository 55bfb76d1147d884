//! Parses and validates the `[[service]]` and `[config-server]` blocks of `ackward.toml`.

use std::{
    collections::BTreeMap,
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

use schemars::JsonSchema;
use serde::Deserialize;

use super::{error::ProjectError, spanned::Spanned};
use crate::{
    base::source::{Source, Span, normalize_path},
    base::vfs::{DiskCase, FileSystem},
    input::{
        assembly::{ConfigServer, DeclaredService},
        document::ParsedEntry,
    },
};

/// The repository of a Spring Cloud Config server.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct ServedDirectory {
    /// The root of the served files, relative to this file.
    directory: Spanned<String>,
    /// The directories below it that the server also searches, with `{application}`, `{profile}` or `*`. Later
    /// ones take precedence.
    #[serde(default)]
    search_paths: Vec<Spanned<String>>,
}

impl ServedDirectory {
    /// Resolves the paths. `file` is the path of `source`.
    pub(super) fn validate(
        &self,
        file_system: &dyn FileSystem,
        file: &Path,
        source: &Source,
    ) -> Result<Arc<ConfigServer>, ProjectError> {
        let parent = file.with_file_name("");
        let written = DiskCase::default().respell(file_system, &parent, Path::new(&self.directory.value));
        let directory = normalize_path(parent.join(written));
        let mut search_paths = vec![directory.clone()];
        for pattern in &self.search_paths {
            let path = normalize_path(directory.join(pattern.value.trim_start_matches('/')));
            let literal = pattern.value.replace("{application}", "").replace("{profile}", "");
            if literal.contains(['{', '}', ',']) || !path.starts_with(&directory) {
                let message = "expected one path below `directory`, with no placeholder but `{application}` and `{profile}`";
                return Err(ProjectError::at(source, pattern.span().start, message.into()));
            }
            search_paths.push(path);
        }
        Ok(Arc::new(ConfigServer { defined_in: file.into(), search_paths, doubt: None, is_declared: true }))
    }
}

/// A service and its files.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NamedService {
    /// The name in the list of clients and in their ids.
    pub(super) name: Spanned<String>,
    /// Globs of the files whose clients belong to the service: its modules, and the manifests that run them.
    pub(super) paths: Vec<Spanned<String>>,
    /// The images that run the service, without a tag. The registry may be left out.
    #[serde(default)]
    images: Vec<Spanned<String>>,
    /// Further values files for the service's Helm chart, relative to this file. Each is an environment. A nested
    /// list is one environment, in which later files override earlier ones.
    #[serde(default)]
    values: Vec<ValuesFiles>,
    /// Environment variables that are set outside the repository. A value in a manifest takes precedence.
    #[serde(default)]
    #[schemars(with = "BTreeMap<String, String>")]
    env: BTreeMap<toml::Spanned<String>, Spanned<String>>,
}

impl NamedService {
    pub(super) fn values_files_mut(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        self.values.iter_mut().flat_map(|files| match files {
            ValuesFiles::One(path) => std::slice::from_mut(path),
            ValuesFiles::Stacked(paths) => paths,
        })
    }

    pub(super) fn validate(
        &self,
        directory: &Path,
        source: &Source,
    ) -> Result<DeclaredService, ProjectError> {
        let span = |range: Range<usize>| Span::new(range.start, range.end);
        let error = |at, message: &str| Err(ProjectError::at(source, span(at).start, message.into()));

        if self.name.value.trim().is_empty() || self.paths.is_empty() {
            return error(self.name.span(), "a service needs a name and at least one path");
        }
        let is_image = |image: &str| {
            image.rsplit('/').next().is_some_and(|name| !name.is_empty() && !name.contains([':', '@', '*']))
        };
        if let Some(image) = self.images.iter().find(|image| !is_image(&image.value)) {
            return error(image.span(), "expected the name of an image, without a tag or wildcard");
        }
        let is_name = |name: &str| !name.is_empty() && !name.contains(['=', ' ']);
        if let Some(name) = self.env.keys().find(|name| !is_name(name.get_ref())) {
            return error(name.span(), "expected the name of an environment variable");
        }

        let variables = self.env.iter().map(|(name, value)| {
            ParsedEntry::new(name.get_ref(), span(name.span()), &value.value, span(value.span()))
        });
        let images = self.images.iter().map(|image| image.value.clone()).collect();
        let values = self
            .values
            .iter()
            .map(|files| files.paths().iter().map(|path| normalize_path(directory.join(path))).collect())
            .collect();
        Ok(DeclaredService {
            values,
            ..DeclaredService::new(self.name.value.clone(), images, source, variables.collect())
        })
    }
}

/// The values files of one environment.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected a path or a list of paths")]
enum ValuesFiles {
    One(PathBuf),
    Stacked(Vec<PathBuf>),
}

impl ValuesFiles {
    fn paths(&self) -> &[PathBuf] {
        match self {
            Self::One(path) => std::slice::from_ref(path),
            Self::Stacked(paths) => paths,
        }
    }
}
