//! The guarantees and settings that a project requires, and the check of clients against them.

mod check;
mod condition;
mod declared;
mod demand;
mod help;
mod release;
mod remedy;
mod transactions;

pub(crate) use self::demand::PartRequirements;
pub(crate) use check::{assumed_guarantees, check_requirements};
pub(crate) use declared::Requirement;
pub(crate) use release::ClientRelease;
pub(super) use remedy::{Remedy, find_guarantee_remedy, prefix_for_new_keys};
