//! The `[[properties]]` blocks of `ackward.toml`, which declare the files that each client loads and their order.
//!
//! The input is a [`DeclaredBlock`] with its path patterns, and the file system. The output is [`DeclaredClients`]: the
//! files of each client in each environment. Read `clients.rs` first. `matching.rs` decides which pattern a file gets.

mod block;
mod clients;
mod matching;
mod pattern;

pub(crate) use self::{
    block::DeclaredBlock,
    clients::{DeclaredClients, DeclaredFiles, LoadOrder},
    matching::Ambiguity,
    pattern::Pattern,
};
