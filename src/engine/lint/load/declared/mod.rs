//! Assembles the clients that `[[properties]]` declares. Each is read like one file with the lines of its files.

mod clients;
mod layouts;
mod warnings;

pub(super) use layouts::assemble_declared;
