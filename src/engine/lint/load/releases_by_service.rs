//! Gives clients the releases that the inventory of `client-from` lists for their services.

use std::{path::PathBuf, sync::Arc};

use super::{file_settings::NewFile, loaded::LoadedFile, services::service_names};
use crate::{
    base::{sort::sorted_unique, version::Family},
    engine::lint::{
        Error, Notices,
        request::{
            applied::{FileSettings, ReleaseOrigin},
            lookup::Lookup,
            release_clues::ReleaseClues,
            task::Task,
        },
    },
    input::{
        assembly::Files,
        client::{Client, DeclaredClient, ParsedFile, attach},
        document::DeclaredReleases,
    },
};

impl NewFile<'_> {
    /// Gives the file the release of its service. If it has several, as a Compose file does, this returns the file with
    /// the release of each client in that client, like one from an image.
    pub(super) fn apply_inventory(
        &self,
        applied: &mut Arc<FileSettings>,
        clues: &ReleaseClues,
        lookup: &Lookup,
        files: &Files,
        notices: &mut dyn Notices,
    ) -> Result<Option<ParsedFile>, Error> {
        let task = Arc::new(Task { input: self.input.clone(), applied: Arc::clone(applied) });
        let file = LoadedFile::new_requested(task, Arc::clone(self.parsed), self.classification.clone());
        let services = service_names(&file, files);

        let declared = self.parsed.parts().iter().filter_map(Client::declared).take(1);
        let sources = declared.flat_map(DeclaredClient::own_files).chain([self.parsed.source()]);
        let paths: Vec<_> = sources.map(|source| files.path(source)).collect();
        let own_files: Vec<_> = paths.iter().map(PathBuf::as_path).collect();

        let applied = Arc::make_mut(applied);
        let names = sorted_unique(services.iter().map(|(_, name)| name.as_deref()));
        if names.len() < 2 {
            lookup.apply_service_release(
                applied,
                &own_files,
                names.first().copied().flatten(),
                clues,
                notices,
            )?;
            return Ok(None);
        }

        let mut clients = Vec::new();
        let mut is_used = false;
        for part in file.parsed.parts() {
            let Some(mut client) = part.layered().cloned() else { continue };
            if let Some((_, name)) = services.iter().find(|(other, _)| std::ptr::eq(*other, part)) {
                let mut own = applied.clone();
                lookup.apply_service_release(&mut own, &own_files, name.as_deref(), clues, notices)?;
                let is_listed =
                    own.settings.replaced_client.is_some() && own.client_from == ReleaseOrigin::Settings;
                if is_listed && part.family() == Family::Java {
                    let releases =
                        part.release().map_or(own.clients, |built| own.clients.union(built.releases));
                    client.metadata.release =
                        Some(DeclaredReleases { releases, because: own.client_because.to_string() });
                    is_used = true;
                }
            }
            clients.push(client);
        }

        if !is_used {
            return Ok(None);
        }
        applied.settings.replaced_client.get_or_insert_with(|| applied.settings.client.clone());
        let plain = self.parsed.parts().iter().filter(|part| part.layered().is_none()).cloned();
        Ok(Some(attach(self.parsed.with_parts(plain.collect()), clients)))
    }
}
