//! Decides whether the listed clients account for a use of a library, or for a dependency on one.

use std::path::{Path, PathBuf};

use super::{Accounting, Searched, is_inferred};
use crate::{
    base::source::file_name,
    engine::load::coverage::{
        packages::is_in_project,
        standing::Standing::{self, Read, UnreadClient},
    },
    input::{
        layout::{Dependencies, GRADLE_SCRIPTS, POM, build_root, deployed_module, is_source_code},
        ownership::{includes, service_of},
        reader::is_read_as_code,
        search::{LibraryUse, Support, is_camel_component},
    },
    kafka::Role,
};

impl Accounting<'_> {
    /// Returns the standing of a Streams topology. A library may start it, with settings that are not in view.
    pub(super) fn topology(&self, Searched { path, .. }: &Searched<'_>) -> Standing {
        let service = service_of(path, self.cache);
        let whole = build_root(&service, self.cache).unwrap_or(&service);
        if !self.request.covers(whole)
            || self.has_related_client(&service, Some(Role::Streams))
            || *self.has_streams_outside_modules.get_or_init(|| self.finds_streams_outside_modules())
        {
            return Read;
        }
        UnreadClient
    }

    /// Whether a file in no module configures Streams. Any module may be started with that file.
    fn finds_streams_outside_modules(&self) -> bool {
        self.files.iter().filter(|file| file.classification.roles().contains(&Role::Streams)).any(|file| {
            let path = self.cache.path(file.parsed.source());
            deployed_module(path.parent().unwrap_or(&path), self.cache).is_none()
        })
    }

    pub(super) fn accounts_for_use(
        &self,
        used: &LibraryUse,
        role: Option<Role>,
        Searched { file, path, .. }: &Searched<'_>,
    ) -> bool {
        let service = service_of(path, self.cache);
        // Settings that the file prepares for a library are the same client.
        let has_own_row = || {
            let parts = file.classification.zip_clients(&file.parsed);
            parts.into_iter().any(|(part, classification)| {
                is_inferred(part) && role.is_some_and(|role| classification.roles().contains(&role))
            })
        };
        match used.library.map(|library| library.support) {
            Some(Support::NoClients) => true,
            Some(Support::Read) if is_read_as_code(file_name(path)) || !used.is_called => {
                let whole = build_root(&service, self.cache).unwrap_or(&service);
                !self.request.covers(whole)
                    || self.has_related_client(&service, role)
                    || is_in_project(used, path, self.cache)
            }
            Some(Support::Unread | Support::Wrapper) => false,
            _ => has_own_row() || is_in_project(used, path, self.cache),
        }
    }

    pub(super) fn accounts_for_dependency(&self, name: &str, Searched { path, .. }: &Searched<'_>) -> bool {
        let module = path.parent().unwrap_or(path);
        if !self.request.covers(build_root(module, self.cache).unwrap_or(module)) {
            return true;
        }
        let is_jvm = file_name(path) == POM || GRADLE_SCRIPTS.contains(&file_name(path));
        let dependencies = || Dependencies::transitive(module, self.cache);
        if is_jvm && !dependencies().has_library(&[&name.replace('.', "-")]) {
            return true;
        }
        // A route may compute the URI of its endpoint, and then neither its code nor another client shows it.
        if is_camel_component(name) {
            let is_related = |other: &PathBuf| {
                other == module || includes(other, module, self.cache) || includes(module, other, self.cache)
            };
            return self.with_camel.iter().any(is_related) || !self.has_production_code(module);
        }
        // Without a library that could hide a client, the dependency is a leftover of the project's other clients.
        if is_jvm && !dependencies().has_unfamiliar_library() && !self.listed.services.is_empty() {
            return true;
        }
        self.importers.contains(module)
            || self.has_related_client(module, None)
            || !self.has_production_code(module)
    }

    fn has_production_code(&self, service: &Path) -> bool {
        let cache = self.cache;
        let with_code = || {
            let code = self.request.inputs.iter().filter(|input| {
                is_source_code(&input.shown)
                    && Path::new(&input.shown).extension().is_none_or(|extension| extension != "kts")
            });
            let paths = code.map(|input| input.path(&self.request.lookup.here));

            let is_build_code = |path: &Path| {
                let is_sbt_code = path.parent().is_some_and(|above| above.ends_with("project"))
                    && path.extension().is_some_and(|extension| extension == "scala");
                is_sbt_code || path.ends_with("setup.py")
            };
            let production =
                paths.filter(|path| !cache.project().is_excluded_or_test(path) && !is_build_code(path));
            production.map(|path| service_of(&path, cache)).collect()
        };
        self.with_code.get_or_init(with_code).contains(service)
    }
}
