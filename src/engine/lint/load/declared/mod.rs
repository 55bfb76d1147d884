//! Assembles the clients that `[[properties]]` declares. Each is read like one file with the lines of its files.

mod blocks;
mod clients;
mod warnings;

pub(super) use blocks::assemble_declared;
