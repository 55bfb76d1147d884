//! Searches a whole project for the lines that may change a client, and decides whose lines they are.
//!
//! `search.rs` finds the lines in the project's files. `owner.rs` assigns each line to a service, and `reach.rs`
//! decides from that whether the line reaches the clients of a given module. Start with `Reach` in `reach.rs`, which
//! lists the possible answers.

#[cfg(feature = "tree-sitter")]
mod defaults;
mod module_search;
mod owner;
mod reach;
mod search;

#[cfg(feature = "tree-sitter")]
pub(crate) use defaults::may_override;
pub(crate) use module_search::search_module;
pub(crate) use owner::{Owner, includes, service_of};
pub(crate) use reach::{OwnedLine, Reach};
pub(crate) use search::{ProjectSearch, signs_in};
