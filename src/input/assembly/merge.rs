//! Merges the results of all assemblers into one `ParsedFile` for each file.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use super::{assembler::Assembly, files::Files};
use crate::{
    base::source::Source,
    input::{
        client::{LayeredClient, ParsedFile, attach},
        document::{ClientKind, Gap, GapKind},
    },
};

/// The combined results of all assemblers for one file.
#[derive(Default)]
pub(crate) struct AssembledFile {
    claimed: Option<Arc<ParsedFile>>,
    clients: Vec<LayeredClient>,
    gaps: Vec<Gap>,
}

/// Merges the assemblers' results by file.
pub(crate) fn merge(assemblies: Vec<Assembly>, files: &Files) -> BTreeMap<PathBuf, AssembledFile> {
    let mut merged = BTreeMap::new();
    merge_into(&mut merged, assemblies, files);
    merged
}

pub(crate) fn merge_into(
    merged: &mut BTreeMap<PathBuf, AssembledFile>,
    assemblies: Vec<Assembly>,
    files: &Files,
) {
    for assembly in assemblies {
        for file in assembly.claimed {
            let claimed = &mut merged.entry(files.path(file.source())).or_default().claimed;
            let size = |file: &ParsedFile| (file.parts().len(), file.document().entries().len());
            if claimed.as_ref().is_none_or(|earlier| size(earlier) < size(&file)) {
                *claimed = Some(file);
            }
        }
        for client in assembly.clients {
            merged.entry(files.path(&client.file)).or_default().clients.push(client);
        }
        for (source, gap) in assembly.gaps {
            merged.entry(files.path(&source)).or_default().gaps.push(gap);
        }
    }
}

impl AssembledFile {
    /// Returns every file that contributes to one of this file's clients.
    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.clients.iter().flat_map(LayeredClient::sources)
    }

    /// Returns the settings files that code passes to one of this file's clients as they are.
    pub(crate) fn files_loaded_by_code(&self) -> impl Iterator<Item = &Source> {
        let in_code = self.clients.iter().filter(|client| client.is_in_main_code());
        in_code.flat_map(LayeredClient::whole_files)
    }

    /// Whether an assembler claimed the file, so that only its parts are checked.
    pub(crate) fn is_claimed(&self) -> bool {
        self.claimed.is_some()
    }

    /// Removes the client or the gap that was guessed for the bare keys of a file that a framework reads too.
    pub(crate) fn remove_guess_about_bare_keys(&mut self) {
        self.clients.retain(|client| !client.has_whole_files);
        self.gaps.retain(|gap| gap.kind != GapKind::UNREAD_PREFIX);
    }

    /// Returns the file with its clients as parts. `parse` is called unless the file is claimed.
    pub(crate) fn into_file<E>(
        mut self,
        parse: impl FnOnce() -> Result<Arc<ParsedFile>, E>,
    ) -> Result<ParsedFile, E> {
        let file = self.claimed.map_or_else(parse, Ok)?;
        let parsed = Arc::unwrap_or_clone(file).with_gaps(self.gaps);
        self.clients.sort_by_key(|client| client.metadata.reader != Some(ClientKind::Broker));
        for broker in self.clients.iter_mut().flat_map(|client| &mut client.metadata.brokers) {
            *broker += parsed.parts().len();
        }
        Ok(attach(parsed, self.clients))
    }
}
