//! The hash that stands for a text when two revisions or two runs are compared.

use std::hash::{BuildHasher, Hash};

use foldhash::quality::FixedState;

/// Returns a hash that is the same in each run of one build.
pub(crate) fn stable_hash(value: impl Hash) -> u64 {
    FixedState::default().hash_one(value)
}
