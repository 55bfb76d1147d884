//! A file with its assembled clients.

use std::{
    ops::{Index, IndexMut},
    path::PathBuf,
    sync::{Arc, OnceLock},
};

use crate::{
    analysis::{
        finding::{ClientId, FileId},
        rule::{ClassifiedClient, ClientPart, File},
    },
    base::version::Family,
    engine::request::{applied::ReleaseOrigin, task::Task},
    input::{
        client::{Client, LayeredClient, ParsedFile},
        document::{ClientIdentity, Gap},
        layout::is_properties,
    },
    kafka::Role,
    model::classify::Classification,
};

/// A parsed file that was either requested or configures the same client as a requested file.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct LoadedFile {
    pub(crate) task: Arc<Task>,
    /// The parsed file, whose parts are the clients listed under it.
    pub(crate) parsed: Arc<ParsedFile>,
    pub(crate) classification: Classification,
    pub(crate) interest: Interest,
    /// Whether an assembler uses the file's settings, so that the file is not a standalone client.
    pub(crate) is_claimed: bool,
    /// Whether a client of a `[[properties]]` block loads the file.
    pub(crate) is_declared: bool,
    /// What the run knows about each client.
    pub(super) states: Vec<ClientState>,
    /// The modules that the file's unclaimed settings name. Their requirements apply to its gaps.
    pub(crate) named_modules: Vec<PathBuf>,
    /// Whether the file as a whole only overrides or mentions the clients of other rows.
    pub(crate) is_mention: bool,

    /// Whether an import in this file leaves the settings of a listed client open.
    pub(crate) opens_listed_client: bool,
    /// Whether the file's code has a broker's address, and its service has a row.
    pub(crate) is_in_listed_service: bool,
    /// The parts of the file that may hide a client. Set when the clients are assigned to services.
    pub(crate) unread_clients: OnceLock<Vec<(Gap, Arc<ClientIdentity>)>>,
    /// The identity that a declared file would have without its block. Set when it is first needed.
    pub(super) identity_alone: OnceLock<Box<ClientIdentity>>,
}

/// The facts about a client that depend on the request and on the other files.
#[derive(Clone)]
pub(super) struct ClientState {
    /// Whether a requested file affects the client.
    is_affected: bool,
    /// The client in code that this one only stands in for.
    real_client: Option<ClientId>,
}

/// Which findings in a file are reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Interest {
    /// All findings are reported. Only requested files are edited.
    Requested,
    /// Only findings of clients that a requested file affects are reported.
    Related,
    /// No findings are reported.
    Excluded,
}

impl Index<FileId> for [LoadedFile] {
    type Output = LoadedFile;

    fn index(&self, id: FileId) -> &LoadedFile {
        &self[id.0]
    }
}

impl IndexMut<FileId> for [LoadedFile] {
    fn index_mut(&mut self, id: FileId) -> &mut LoadedFile {
        &mut self[id.0]
    }
}

impl Index<FileId> for Vec<LoadedFile> {
    type Output = LoadedFile;

    fn index(&self, id: FileId) -> &LoadedFile {
        &self[id.0]
    }
}

impl IndexMut<FileId> for Vec<LoadedFile> {
    fn index_mut(&mut self, id: FileId) -> &mut LoadedFile {
        &mut self[id.0]
    }
}

impl ClientId {
    /// Returns the client with this id.
    pub(crate) fn client(self, files: &[LoadedFile]) -> &Client {
        files[self.file].part(self)
    }
}

impl LoadedFile {
    pub(crate) fn new_requested(
        task: Arc<Task>,
        file: Arc<ParsedFile>,
        classification: Classification,
    ) -> Self {
        let states = vec![ClientState { is_affected: true, real_client: None }; file.clients().len()];
        Self {
            task,
            parsed: file,
            classification,
            interest: Interest::Requested,
            is_claimed: false,
            is_declared: false,
            states,
            named_modules: Vec::new(),
            is_mention: false,

            opens_listed_client: false,
            is_in_listed_service: false,
            unread_clients: OnceLock::new(),
            identity_alone: OnceLock::new(),
        }
    }

    /// Whether a requested file affects the client at index `part`.
    pub(crate) fn is_affected(&self, part: usize) -> bool {
        self.states[part].is_affected
    }

    pub(crate) fn has_affected_client(&self) -> bool {
        self.states.iter().any(|state| state.is_affected)
    }

    pub(crate) fn set_affected(&mut self, part: usize, is_affected: bool) {
        self.states[part].is_affected = is_affected;
    }

    pub(crate) fn set_all_affected(&mut self, is_affected: bool) {
        for state in &mut self.states {
            state.is_affected = is_affected;
        }
    }

    /// Returns the client in code that the client at index `part` only stands in for.
    pub(crate) fn real_client(&self, part: usize) -> Option<ClientId> {
        self.states[part].real_client
    }

    pub(crate) fn set_real_client(&mut self, part: usize, real: ClientId) {
        self.states[part].real_client = Some(real);
    }

    /// Whether any client is listed under the file.
    pub(crate) fn has_clients(&self) -> bool {
        let is_layer_only = self.is_claimed && self.parsed.parts().is_empty();
        self.classification.is_checked() && !is_layer_only && !self.parsed.is_skipped()
    }

    /// Whether rules run on this file's clients.
    pub(crate) fn is_checked(&self) -> bool {
        self.has_clients()
            && self.interest != Interest::Excluded
            && self.task.applied.client_from != ReleaseOrigin::TooOld
    }

    /// Returns the clients of this file.
    pub(crate) fn parts(&self) -> &[Client] {
        self.parsed.clients()
    }

    /// Returns one of this file's clients.
    pub(crate) fn part(&self, id: ClientId) -> &Client {
        &self.parts()[id.part]
    }

    /// Returns the file's path as the output shows it.
    pub(crate) fn name(&self) -> &str {
        &self.task.input.shown
    }

    /// Returns the whole file as input for rules, under the id that it has among the loaded files.
    pub(crate) fn rule_input(&self, id: FileId) -> File<'_> {
        File { id, parsed: &self.parsed, classification: &self.classification }
    }

    /// Returns one of this file's clients as input for rules.
    pub(crate) fn client(&self, id: ClientId) -> ClassifiedClient<'_> {
        let classification = self.classification.of_client(id.part);
        ClassifiedClient { id, client: self.part(id), classification }
    }

    /// Returns one of this file's clients together with the file.
    pub(crate) fn client_part(&self, id: ClientId) -> ClientPart<'_> {
        ClientPart { part: self.part(id), file: &self.parsed }
    }

    /// Returns the role of a checked file that consists of a single standalone configuration, and otherwise
    /// `None`.
    pub(crate) fn standalone_role(&self) -> Option<Role> {
        let role = self.classification.kind.role()?;
        (self.parsed.parts().is_empty() && self.is_checked()).then_some(role)
    }

    /// Returns the role of a checked part that stands for whole plain files.
    pub(crate) fn plain_role(&self, part: usize) -> Option<Role> {
        let classification = self.classification.of_client(part);
        let role = classification.kind.role()?;
        (self.parts()[part].is_whole_file() && self.is_checked()).then_some(role)
    }

    /// Like [`Self::plain_role`], but also for the plain properties file of another library than the Java client.
    pub(crate) fn role_in_any_library(&self, part: usize) -> Option<Role> {
        let classification = self.classification.of_client(part);
        let role = classification.kind.role()?;
        (has_plain_files(&self.parts()[part]) && self.is_checked()).then_some(role)
    }
}

/// Iterates over the files with their ids.
pub(crate) fn with_ids(files: &[LoadedFile]) -> impl Iterator<Item = (FileId, &LoadedFile)> + Clone {
    (0..).map(FileId).zip(files)
}

/// Returns the clients that readers have assembled, and that a service creates outside its tests.
pub(crate) fn layered_clients(files: &[LoadedFile]) -> impl Iterator<Item = (ClientId, &LayeredClient)> {
    let files = with_ids(files).filter(|(_, file)| {
        !file.parsed.parts().is_empty()
            && file.is_checked()
            && !file.task.is_test(&file.task.applied.project.here)
    });
    let parts = files.flat_map(|(file, loaded)| {
        loaded.parts().iter().enumerate().map(move |(part, client)| (ClientId { file, part }, client))
    });
    parts
        .filter_map(|(id, part)| Some((id, part.layered()?)))
        .filter(|(_, client)| !client.is_test && !client.is_unused && !client.is_unattached())
}

/// Whether a client takes all of its settings from plain properties files, whichever library it uses.
pub(crate) fn has_plain_files(client: &Client) -> bool {
    let is_of_other_library = client.family() != Family::Java
        && is_properties(client.source().file_name())
        && client.layered().is_some_and(|layered| layered.name.is_none());
    client.is_whole_file() || is_of_other_library
}
