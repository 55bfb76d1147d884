//! Flink's Kafka connector: the clients of SQL tables, exactly-once sinks, and the options of their jobs.
//!
//! SQL files are read here. Builders and SQL strings in source code reach this module from `code`.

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
