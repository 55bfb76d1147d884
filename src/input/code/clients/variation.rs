//! Finds the writes whose values differ between the branches of one construction.

use std::collections::HashMap;

use crate::input::{
    client::BranchVariation,
    code::site::{CodeClient, ConfigStep, Constant, Write},
};

/// The file and offset of a write's key.
type KeyOffset<'a> = (&'a str, usize);

/// The values that each write has in the branches of one construction.
pub(super) struct Variations<'a> {
    branches: &'a [CodeClient],
    /// Whether some branch sets a login that is only known at run time.
    pub(super) has_guarded_login: bool,
    values: HashMap<KeyOffset<'a>, Vec<&'a Constant>>,
}

impl<'a> Variations<'a> {
    pub(super) fn of(branches: &'a [CodeClient]) -> Self {
        let mut values: HashMap<_, Vec<_>> = HashMap::new();
        for write in branches.iter().filter(|client| client.is_branch).flat_map(CodeClient::writes) {
            values.entry(key_offset(write)).or_default().push(&write.value);
        }
        let mut writes = branches.iter().flat_map(CodeClient::writes);
        let has_guarded_login =
            writes.any(|write| &*write.key == "sasl.jaas.config" && write.value.known_text().is_none());
        Self { branches, has_guarded_login, values }
    }

    /// Whether another branch of the call of `client` lacks a step. A branch that nothing in the project selects does not count.
    pub(super) fn is_conditional(&self, step: &ConfigStep, client: &CodeClient) -> bool {
        let mut others = self.branches.iter().filter(|other| other.is_same_call(client));
        others.any(|other| !other.steps.contains(step) && !other.steps.contains(&ConfigStep::Hypothetical))
    }

    pub(super) fn variation_of(&self, write: &Write) -> Option<BranchVariation> {
        let values = self.values.get(&key_offset(write))?;
        if write.value.known_text().is_some() && values.iter().any(|value| value.known_text().is_none()) {
            return Some(BranchVariation::Fallback);
        }
        (values.len() < self.branches.len() || values.iter().any(|value| **value != write.value))
            .then_some(BranchVariation::Branch)
    }
}

fn key_offset(write: &Write) -> KeyOffset<'_> {
    (write.place.key.source.name(), write.place.key.span.start)
}
