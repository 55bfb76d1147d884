//! The names that tell apart the clients of one file: a function in code, or a prefix, channel or binding in settings.

use std::collections::{HashMap, HashSet};

use super::Report;
use crate::{
    analysis::finding::FileId,
    input::document::{Document, Host},
};

/// The names of all clients in a report.
pub(super) struct ClientNames<'a> {
    report: &'a Report,
    functions: HashSet<&'a str>,
    /// The clients that each file configures. Many services have a channel `orders`, so these names count only there.
    by_file: HashMap<&'a str, HashSet<&'a str>>,
}

/// The names that still stand for a client, as seen from one file.
#[derive(Clone, Copy)]
pub(super) struct NamesInUse<'a> {
    functions: &'a HashSet<&'a str>,
    clients: Option<&'a HashSet<&'a str>>,
}

impl<'a> ClientNames<'a> {
    pub(super) fn of(report: &'a Report) -> Self {
        let parts = || report.files.iter().flat_map(|file| file.document.parts());

        let mut by_file = HashMap::<_, HashSet<_>>::new();
        for part in parts() {
            let Some(client) = part.client() else { continue };
            let Some(name) = name_in_settings(part) else { continue };
            for source in client.sources().chain([part.source()]) {
                by_file.entry(source.name()).or_default().insert(name);
            }
        }

        Self { report, functions: parts().filter_map(creating_function).collect(), by_file }
    }

    pub(super) fn in_use(&self, file: FileId) -> NamesInUse<'_> {
        let clients = self.by_file.get(self.report.file(file).source().name());
        NamesInUse { functions: &self.functions, clients }
    }
}

impl NamesInUse<'_> {
    pub(super) fn has_function(self, name: &str) -> bool {
        self.functions.contains(name)
    }

    pub(super) fn has_client(self, name: &str) -> bool {
        self.clients.is_some_and(|names| names.contains(name))
    }
}

/// Returns the name of the function that creates a client, if the client is defined in source code.
pub(super) fn creating_function(part: &Document) -> Option<&str> {
    let client = part.client()?;
    if Host::of(part) == Some(Host::Code) { client.name.as_deref() } else { None }
}

/// Returns the name that settings give a client. It is the same in every container that runs the client.
pub(super) fn name_in_settings(part: &Document) -> Option<&str> {
    let client = part.client()?;
    if Host::of(part) == Some(Host::Code) { None } else { client.name_in_every_container() }
}
