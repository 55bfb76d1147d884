//! The names that tell apart the clients of one file: a function in code, or a prefix, channel or binding in settings.

use std::collections::{HashMap, HashSet};

use super::Report;
use crate::analysis::finding::{FileId, NamesInUse, creating_function, name_in_settings};

/// The names of all clients in a report.
pub(super) struct ClientNames<'a> {
    report: &'a Report,
    functions: HashSet<&'a str>,
    /// The clients that each file configures. Many services have a channel `orders`, so these names count only there.
    by_file: HashMap<&'a str, HashSet<&'a str>>,
}

impl<'a> ClientNames<'a> {
    pub(super) fn of(report: &'a Report) -> Self {
        let parts = || report.files.iter().flat_map(|file| file.parsed.parts());

        let mut by_file = HashMap::<_, HashSet<_>>::new();
        for part in parts() {
            let Some(client) = part.layered() else { continue };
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
