//! Says that a run has assumed an order of loading, and how to settle it.

use std::collections::HashSet;

use super::AssumedBlocks;
use crate::{
    base::{source::Source, text::pluralize},
    engine::{load::loaded::LoadedFile, request::lookup::Lookup},
    input::{
        assembly::Files,
        client::{Client, DeclaredClient},
    },
};

/// The order of loading that a run has assumed, for its summary.
#[derive(Clone, Debug)]
pub(crate) struct AssumedOrder {
    /// The number of files that the run's clients load in that order.
    files: usize,
    has_config: bool,
    /// The text of all blocks, for `ackward.toml`.
    pub(crate) blocks: String,
}

impl AssumedOrder {
    /// Returns `None` unless a requested file affects a client that loads several files in an assumed order.
    pub(crate) fn of(
        assumed: &AssumedBlocks,
        loaded: &[LoadedFile],
        lookup: &Lookup,
        cache: &Files,
    ) -> Option<Self> {
        let first = assumed.files().next()?;
        let listing = loaded.iter().filter(|file| assumed.has_client(&cache.path(file.parsed.source())));
        let affected = listing.flat_map(|file| {
            file.parts()
                .iter()
                .enumerate()
                .filter(|(part, _)| file.is_affected(*part))
                .map(|(_, client)| client)
        });
        let layered = affected.filter_map(Client::declared).filter(|client| client.files.len() > 1);
        let names: HashSet<_> = layered.flat_map(DeclaredClient::sources).map(Source::name).collect();
        if names.is_empty() {
            return None;
        }

        let directory = lookup.directory_for_blocks(first);
        let blocks: Vec<_> = assumed.blocks.iter().map(|derived| derived.block.toml(&directory)).collect();
        let has_config = lookup.project(&directory).is_ok_and(|project| !project.layers.is_empty());
        Some(Self { files: names.len(), has_config, blocks: blocks.join("\n") })
    }

    /// Returns the statement as the rest of a sentence that starts with "assumed".
    pub(crate) fn describe(&self) -> String {
        let step = if self.has_config { "`ackward -v` prints it" } else { "`ackward init` writes it" };
        format!("{}; {step}", self.describe_briefly())
    }

    pub(crate) fn describe_briefly(&self) -> String {
        format!("an order of loading for {}, which [[properties]] settles", pluralize(self.files, "file"))
    }
}
