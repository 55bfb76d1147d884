//! Reads the release that a service names in the file of `client-from`.

use std::{
    path::{Path, PathBuf},
    sync::{Arc, PoisonError},
};

use super::{applied::FileSettings, lookup::Lookup, release_clues::ReleaseClues};
use crate::{
    base::{
        source::{Source, file_name, normalize_path},
        vfs::read_unrestricted,
    },
    engine::{error::Error, notices::Notices},
    input::syntax::named_values::NamedValues,
    workspace::{
        git::{display_path_in, repository_root_in},
        project::{ClientFrom, Project, ProjectError, SettingSource, Sourced},
    },
};

impl Lookup {
    /// Returns the release that `client-from` gives a client with these own files. Without a `service`, their path names it.
    pub(crate) fn service_release(
        &self,
        project: &Project,
        own_files: &[&Path],
        service: Option<&str>,
    ) -> Result<Option<Sourced<String>>, ProjectError> {
        let Some((from, directory)) = project.client_from() else { return Ok(None) };
        let own_files: Vec<_> = own_files.iter().map(|file| normalize_path(self.here.join(file))).collect();
        let nearest =
            own_files.iter().filter_map(|file| Some((self.release_file_of(file, from, directory)?, file)));
        let Some((path, own_file)) = nearest.max_by_key(|(path, _)| path.components().count()) else {
            return Ok(None);
        };

        let top = self.top_of_search(own_file, directory);
        let directories =
            || own_file.ancestors().skip(1).take_while(|above| *above != top).map(file_name).collect();
        let services =
            service.or_else(|| project.service_name(own_file)).map_or_else(directories, |name| vec![name]);
        let keys = from.keys_for(&services);
        let name = display_path_in(&*self.file_system, &path, &self.here);
        let values = self.read_release_file(&path, &name, from)?;
        let Some((key, value)) = keys.iter().find_map(|key| values.get_key_value(key)) else {
            return Ok(None);
        };

        let by = SettingSource::Line(name.into(), value.line);
        match value.text.as_deref().map(str::trim).filter(|text| !text.is_empty()) {
            Some(text) => Ok(Some(Sourced { value: text.into(), by })),
            None => Err(ProjectError {
                place: by.to_string(),
                message: format!("`{key}` must be a release, such as 3.9.1"),
            }),
        }
    }

    /// Gives a file the release of its one service. `None` is a service without a name.
    pub(crate) fn apply_service_release(
        &self,
        applied: &mut FileSettings,
        own_files: &[&Path],
        service: Option<&str>,
        clues: &ReleaseClues,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let Some(last) = own_files.last() else { return Ok(()) };
        applied.settings.set_service_release(self.service_release(&applied.project, own_files, service)?);
        let release = self.decide_release(
            &applied.settings,
            &applied.project,
            applied.built_file(last),
            clues,
            notices,
        )?;
        applied.set_release(release);
        Ok(())
    }

    /// Returns the directory of the clients whose release the file at an absolute path may name.
    pub(crate) fn directory_released_by<'a>(&self, path: &'a Path) -> Option<&'a Path> {
        let project = self.project(path.parent()?).ok()?;
        let (from, _) = project.client_from().filter(|(from, _)| path.ends_with(from.path()))?;
        path.ancestors().nth(from.path().components().count())
    }

    /// Returns the last directory in which the release of `file` is looked for. `--config` may name a policy elsewhere.
    fn top_of_search<'a>(&'a self, file: &'a Path, policy_directory: &'a Path) -> &'a Path {
        let directory = file.parent().unwrap_or(file);
        let mut candidates = [policy_directory]
            .into_iter()
            .chain(std::iter::once_with(|| repository_root_in(&*self.file_system, directory)))
            .chain([&*self.here]);
        candidates.find(|top| top.parent().is_some() && file.starts_with(top)).unwrap_or(directory)
    }

    fn release_file_of(&self, file: &Path, from: &ClientFrom, policy_directory: &Path) -> Option<PathBuf> {
        let top = self.top_of_search(file, policy_directory);
        let directories = file.ancestors().skip(1).take_while(|directory| directory.starts_with(top));
        directories.map(|directory| directory.join(from.path())).find(|path| self.file_system.is_file(path))
    }

    fn read_release_file(
        &self,
        path: &Path,
        name: &str,
        from: &ClientFrom,
    ) -> Result<Arc<NamedValues>, ProjectError> {
        let depth = from.key.value.split('.').count();
        let mut cache = self.release_files.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(values) = cache.get(&(path.to_owned(), depth)) {
            return Ok(Arc::clone(values));
        }

        let bytes = read_unrestricted(&*self.file_system, path)
            .map_err(|error| ProjectError::unreadable(name, &error))?;
        let source = Source::new(name, bytes);
        let values = from.format().map(|format| format.read(&source, depth)).transpose();
        let values = values.map_err(|(offset, cause)| {
            ProjectError::at(&source, offset, format!("cannot read the release for `client-from`: {cause}"))
        })?;
        Ok(Arc::clone(cache.entry((path.to_owned(), depth)).or_insert(values.unwrap_or_default().into())))
    }
}

impl FileSettings {
    /// Whether the release depends on the names of the file's services.
    pub(crate) fn has_release_by_service(&self) -> bool {
        !self.settings.is_client_exact
            && self.project.client_from().is_some_and(|(from, _)| from.is_by_service())
    }
}
