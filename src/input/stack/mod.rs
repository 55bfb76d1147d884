//! The `[[properties]]` blocks of `ackward.toml`, which declare the files that each client loads and their order.

mod block;
mod layout;
mod matching;
mod pattern;

pub(crate) use self::{
    block::PropertiesBlock,
    layout::{ClientFiles, Layout, Stack},
    matching::Ambiguity,
    pattern::Pattern,
};
