//! Turns files into clients: the parser for each syntax, the layout of the repository, and the assemblers that combine
//! the files of an application, a container or a module.
//!
//! The input is the bytes of a project's files. The output is a `ParsedFile` for each file, with its
//! clients. Read `reader/mod.rs` first, which chooses the parser. `reader/assemblers.rs` lists the assemblers.

pub(crate) mod assembly;
pub mod client;
#[cfg(feature = "tree-sitter")]
pub(crate) mod code;
pub(crate) mod deployments;
pub mod document;
pub(crate) mod frameworks;
pub(crate) mod layout;
pub(crate) mod overlays;
pub(crate) mod ownership;
pub mod reader;
pub(crate) mod search;
pub(crate) mod syntax;
