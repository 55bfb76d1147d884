//! Expands Compose's `include`. Each item is a separate project, whose services the including file overrides.

use std::path::{Path, PathBuf};

use super::{
    file::{ComposeFile, Include, Service, VARIABLES},
    project::ComposeProject,
};
use crate::{
    base::source::normalize_path,
    input::{
        deployments::container::env_var::EnvLayer,
        document::{Gap, Limit},
    },
};

const FILES: Limit = Limit::new(256, "included files in one Compose project");

/// The state for recursively expanding a Compose project's includes.
#[derive(Default)]
pub(super) struct Includes {
    /// The files that are being loaded.
    stack: Vec<PathBuf>,
    loaded: usize,
    pub(super) is_circular: bool,
    pub(super) gaps: Vec<Gap>,
}

impl Includes {
    /// Returns `file` merged over the services that it includes.
    pub(super) fn expand(&mut self, file: &ComposeFile, project: &ComposeProject<'_>) -> ComposeFile {
        let mut expanded = ComposeFile::default().with_directory(&file.directory);
        let earlier_gaps = self.gaps.len();
        for include in &file.includes {
            let first_gap = self.gaps.len();
            for mut service in self.load(include, &file.directory, project) {
                service.site = include.site;
                service.sources.extend(include.source.clone());
                expanded.merge(service);
            }
            for gap in &mut self.gaps[first_gap..] {
                gap.span = include.site;
            }
        }

        for mut service in file.services.iter().cloned() {
            // The file that was not loaded may define the rest of this service.
            if service.is_partial()
                && let Some(gap) = self.gaps.get(earlier_gaps)
            {
                service.environment.layers.insert(0, EnvLayer::open(gap.reason.clone()));
            }
            expanded.merge(service);
        }
        expanded
    }

    fn load(&mut self, include: &Include, directory: &Path, parent: &ComposeProject<'_>) -> Vec<Service> {
        let locate = |name: &String| normalize_path(directory.join(parent.interpolate(name)));
        let first_directory = || Some(locate(include.paths.first()?).parent()?.to_owned());
        let Some(root) = include.project_directory.as_ref().map(locate).or_else(first_directory) else {
            return Vec::new();
        };

        let default = include.env_files.is_empty().then(|| root.join(".env"));
        let env_files: Vec<PathBuf> = include.env_files.iter().map(locate).chain(default).collect();
        let project = parent.subproject(&env_files);

        let missing = include.env_files.iter().find(|name| parent.neighbours.source(&locate(name)).is_none());
        let mut files = Vec::new();
        let mut problem = missing.map(|_| unresolved_include("has a missing or unreadable env_file"));
        for path in include.paths.iter().map(locate) {
            match self.read(path, &root, &project) {
                Ok(file) => files.push(file),
                Err(gap) => problem = Some(gap),
            }
        }

        let mut services: Vec<Service> = project
            .merged_services(&files)
            .into_iter()
            .map(|service| project.interpolate_included_service(service))
            .collect();
        for service in &mut services {
            service.environment.layers.extend(problem.iter().map(|gap| EnvLayer::open(gap.reason.clone())));
        }
        self.gaps.extend(problem);
        services
    }

    fn read(&mut self, path: PathBuf, root: &Path, project: &ComposeProject<'_>) -> Result<ComposeFile, Gap> {
        if path == project.neighbours.path() || self.stack.contains(&path) {
            self.is_circular = true;
            return Err(unresolved_include("is circular"));
        }
        self.loaded += 1;
        if self.loaded > FILES.max {
            return Err(FILES.exceeded());
        }

        let file = project
            .neighbours
            .compose_file(&path)
            .ok_or_else(|| unresolved_include("names a file that is missing, unreadable or remote"))?;
        if file.is_truncated {
            self.gaps.push(VARIABLES.exceeded());
        }

        self.stack.push(path);
        let expanded = self.expand(&file.with_directory(root), project);
        self.stack.pop();
        Ok(expanded)
    }
}

fn unresolved_include(problem: &str) -> Gap {
    Gap::unresolved_import("include", problem)
}
