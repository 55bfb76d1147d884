//! The `[[properties]]` blocks of `ackward.toml`, which declare the files that each client loads and their order.
//!
//! The input is a [`DeclaredBlock`] with its path patterns, and the file system. The output is [`DeclaredClients`]: the
//! files of each client in each environment. Read `clients.rs` first. `matching.rs` decides which pattern a file gets.
//! `derive` goes the other way, from layered files to blocks.

mod block;
mod clients;
mod derive;
mod keys;
mod matching;
mod pattern;

pub(crate) use self::{
    block::DeclaredBlock,
    clients::{DeclaredClients, DeclaredFiles, LoadOrder},
    derive::{DerivedBlock, LayerFile, Layout, LoadedLast, derive_blocks},
    keys::{as_intended, has_key, is_kafka_key},
    matching::Ambiguity,
    pattern::Pattern,
};
