//! The `[[properties]]` blocks of `ackward.toml`, which declare the files that each client loads and their order.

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
