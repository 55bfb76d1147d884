//! Finds the clients in code that load a plain file.

use std::collections::HashMap;

use super::loaded::{LoadedFile, with_ids};
use crate::{
    analysis::finding::ClientId,
    base::{sort::sorted_unique, source::Source},
    input::client::Client,
    kafka::Role,
};

pub(crate) struct LoaderIndex<'a> {
    files: &'a [LoadedFile],
    /// The clients in code, by the display path of each file that they load.
    by_file: HashMap<&'a str, Vec<ClientId>>,
}

impl<'a> LoaderIndex<'a> {
    pub(crate) fn new(files: &'a [LoadedFile]) -> Self {
        let mut by_file = HashMap::<_, Vec<_>>::new();
        for (file, loaded) in with_ids(files).filter(|(_, loaded)| loaded.has_clients()) {
            for (part, client) in loaded.parts().iter().enumerate() {
                let Some(layered) = client.layered().filter(|layered| layered.is_in_main_code()) else {
                    continue;
                };
                for name in sorted_unique(layered.whole_files().map(Source::name)) {
                    by_file.entry(name).or_default().push(ClientId { file, part });
                }
            }
        }

        Self { files, by_file }
    }

    /// Returns the clients of any role that load the plain file of `client`.
    pub(crate) fn of(&self, client: ClientId) -> impl Iterator<Item = ClientId> {
        let file = self.client(client);
        let candidates = self.by_file.get(file.source().name()).into_iter().flatten().copied();

        candidates.filter(move |id| file.is_loaded_by(self.client(*id)))
    }

    /// Returns the `consumers` of plain files, followed by those in code that load one of these files.
    pub(crate) fn with_consumers_in_code(&self, consumers: &[ClientId]) -> Vec<ClientId> {
        let is_consumer =
            |id: &ClientId| self.files[id.file].client(*id).classification.roles().contains(&Role::Consumer);
        let in_code = consumers.iter().flat_map(|id| self.of(*id)).filter(is_consumer);

        consumers.iter().copied().chain(in_code).collect()
    }

    fn client(&self, id: ClientId) -> &'a Client {
        id.client(self.files)
    }
}
