//! Source text, release numbers and other types that every module uses.

pub(crate) mod hash;
#[cfg(feature = "system")]
pub(crate) mod line_diff;
pub(crate) mod placeholder;
pub(crate) mod rule_id;
#[cfg(test)]
pub(crate) mod sample;
pub(crate) mod sort;
pub mod source;
pub(crate) mod spelling;
pub(crate) mod stage;
pub(crate) mod text;
pub mod version;
pub mod vfs;
