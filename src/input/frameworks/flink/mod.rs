//! Flink's Kafka connector: the clients of SQL tables, exactly-once sinks, and the options of their jobs.
//!
//! A SQL file goes in, and a producer, a consumer or both come out for each of its Kafka tables. Builders and SQL
//! strings in source code reach this module from `code`.
//!
//! Read `assemble_script` in `assembler.rs` first. It parses a file with `script.rs` and builds the clients with
//! `table.rs`.

mod assembler;
#[cfg(feature = "tree-sitter")]
mod checkpoints;
mod cluster;
pub(crate) mod connector;
mod document;
pub(crate) mod legacy;
mod lexer;
pub(crate) mod options;
pub(crate) mod prefixes;
pub(crate) mod script;
pub(crate) mod sink;
pub(crate) mod table;

pub(crate) use assembler::SqlScripts;
#[cfg(feature = "tree-sitter")]
pub(crate) use checkpoints::deployment_without_checkpoints;
#[cfg(feature = "tree-sitter")]
pub(crate) use cluster::{cluster_options, job_directories};
