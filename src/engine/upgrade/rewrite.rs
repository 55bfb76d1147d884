//! Rewrites a file for an upgrade: adds pins and removes entries that only repeat a default.

use super::{
    pinned::{PinnedFile, apply_changes},
    run::ClientUpgrade,
};
use crate::{
    base::source::FileSpan,
    input::client::{ClientEntry, ParsedFile},
    model::effective::Setting,
};

/// The edits that an upgrade should make to a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RewriteOptions {
    /// Whether to add the settings that preserve the previous behaviour.
    pub pin: bool,
    /// Whether to remove the entries whose value has become the default.
    pub adopt: bool,
}

impl RewriteOptions {
    /// Returns the edited file. A pin that cannot be inserted in the file's syntax is omitted.
    pub fn apply(self, file: &ParsedFile, clients: &[ClientUpgrade<'_>]) -> ParsedFile {
        let mut current = file.clone();
        if self.adopt {
            let removals = removable_entries(clients).into_iter().filter_map(|entry| entry.removal_edit());
            current = apply_changes(&current, removals.collect()).unwrap_or(current);
        }
        if self.pin { PinnedFile::of(current, clients, file).parsed } else { current }
    }
}

/// Returns the entries that repeat a default for every client of the file that reads them.
fn removable_entries<'a>(clients: &[ClientUpgrade<'a>]) -> Vec<ClientEntry<'a>> {
    // Entry indices are local to each part of a file.
    let entry = |client: &ClientUpgrade<'a>, index: usize| client.given.configured.entry(index);
    let mut entries: Vec<ClientEntry<'a>> = Vec::new();
    for client in clients {
        for new in client.adopt.iter().map(|index| entry(client, *index)) {
            if entries.iter().all(|listed| listed.key_location() != new.key_location()) {
                entries.push(new);
            }
        }
    }

    let needs = |client: &ClientUpgrade<'a>, at: &FileSpan| {
        let is_same_entry = |index: &usize| entry(client, *index).key_location() == *at;
        let settings = client.changes.after.iter().flat_map(|after| &after.settings);
        settings.filter_map(Setting::entry).any(|index| is_same_entry(&index))
            && !client.adopt.iter().any(is_same_entry)
    };
    entries.retain(|entry| !clients.iter().any(|client| needs(client, &entry.key_location())));
    entries
}
