//! Estimates how much of a client's configuration a file holds.

use crate::{
    input::client::Client,
    kafka::{KeyId, key, prefix::PrefixKind},
    model::resolve::is_blank_template,
};

/// How much of a client's configuration a file holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Completeness {
    /// The whole configuration, according to the user or the reader.
    Complete,
    /// Enough settings to connect, although code may add more.
    Fragment,
    /// The file lacks `bootstrap.servers`, so more settings must come from elsewhere, and a missing key may
    /// not be a mistake.
    Snippet,
    /// A snippet whose empty values, including `bootstrap.servers`, are filled in by code.
    Template,
}

impl Completeness {
    /// Estimates the completeness of a client from its entries. `keys` has the client key of each entry.
    pub(super) fn of(client: &Client, keys: &[Option<KeyId>]) -> Self {
        let entries = client.entries().zip(keys.iter().copied());
        let is_address = |key| matches!(key, Some(key::BOOTSTRAP_SERVERS | key::BOOTSTRAP_CONTROLLERS));
        if entries.clone().any(|(entry, key)| is_address(key) && !entry.trimmed_marked_value().is_empty()) {
            return Self::Fragment;
        }
        if is_blank_template(&entries) { Self::Template } else { Self::Snippet }
    }

    /// Whether the file is a snippet or a template, and so needs settings from another source.
    pub(super) fn is_snippet(self) -> bool {
        matches!(self, Self::Snippet | Self::Template)
    }
}

/// Returns the client key in `name`, after removing any framework prefix.
pub(super) fn unprefixed_key(name: &str) -> Option<KeyId> {
    KeyId::named(name).or_else(|| PrefixKind::ALL.iter().find_map(|kind| KeyId::named(kind.split(name)?.1)))
}
