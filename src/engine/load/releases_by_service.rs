//! Gives clients the releases that the inventory of `client-from` lists for their services.

use std::{path::PathBuf, sync::Arc};

use super::{file_settings::NewFile, loaded::LoadedFile, services::service_names};
use crate::{
    base::{sort::sorted_unique, version::Family},
    engine::{
        error::Error,
        notices::Notices,
        request::{
            applied::{FileSettings, ReleaseOrigin},
            lookup::Lookup,
            release_clues::ReleaseClues,
            task::Task,
        },
    },
    input::{
        assembly::Files,
        client::{Client, DeclaredClient, LayeredClient, ParsedFile, attach},
        document::{ClientMetadata, DeclaredReleases},
    },
};

impl NewFile<'_> {
    /// Gives the file the release of its service. If it has several, as a Compose file does, this returns the file with
    /// the release of each client in that client.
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

        let mut plain = Vec::new();
        let mut layered = Vec::new();
        let mut is_used = false;
        for part in file.parsed.parts() {
            let mut listed = None;
            if let Some((_, name)) = services.iter().find(|(other, _)| std::ptr::eq(*other, part)) {
                let mut own = applied.clone();
                lookup.apply_service_release(&mut own, &own_files, name.as_deref(), clues, notices)?;
                listed = own.settings.replaced_client.is_some().then_some(own);
            }
            is_used |= listed.is_some();

            match (part.layered().cloned(), listed) {
                (Some(client), None) => layered.push(client),
                (Some(client), Some(own)) => {
                    layered.push(LayeredClient {
                        metadata: with_release(client.metadata, part, &own),
                        ..client
                    });
                }
                (None, None) => plain.push(part.clone()),
                (None, Some(own)) => {
                    let metadata = with_release(part.metadata().cloned().unwrap_or_default(), part, &own);
                    plain.push(part.clone().with_metadata(metadata));
                }
            }
        }

        if !is_used {
            return Ok(None);
        }
        applied.settings.replaced_client.get_or_insert_with(|| applied.settings.client.clone());
        Ok(Some(attach(self.parsed.with_parts(plain), layered)))
    }
}

/// Adds the release of a part's service to its metadata. The release of its image is still checked, like that of a build.
fn with_release(mut metadata: ClientMetadata, part: &Client, service: &FileSettings) -> ClientMetadata {
    if part.family() == Family::Java && service.client_from == ReleaseOrigin::Settings {
        let releases = service.certainty.releases_of(part, service.releases);
        metadata.release =
            Some(DeclaredReleases { releases, because: service.releases_for(part).because.to_string() });
    }
    metadata.listed = Some(service.request());
    metadata
}
