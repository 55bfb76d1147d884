//! The `[[properties]]` blocks of `ackward.toml`, which declare the files that each client loads and their order.

mod block;
mod clients;
mod matching;
mod pattern;

pub(crate) use self::{
    block::PropertiesBlock,
    clients::{ClientFiles, Layout, Stack},
    matching::Ambiguity,
    pattern::Pattern,
};
