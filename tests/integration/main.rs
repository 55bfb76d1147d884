//! Every test that needs only Rust and git. `cargo test --test integration cli::` runs one module.
#![allow(clippy::unwrap_used, reason = "a test may panic")]

// Shared helpers.
mod generated;
mod poms;
mod project;
mod sample;
mod single_file;

mod applications;
mod baselines;
mod boundary;
mod brokers;
mod build_tools;
mod cli;
mod compatibility;
mod config_repositories;
mod containers;
mod declared;
mod diagnose;
mod doubt;
mod families;
mod fix;
mod guarantees;
mod hook;
mod idempotence_advice;
mod imports;
mod layout;
mod library;
#[cfg(feature = "lsp")]
mod lsp;
mod made_up;
mod main_checks;
mod model;
mod mutants;
mod oracle;
mod packaging;
mod policy;
mod prefixes;
mod properties_reader;
mod quickstart;
mod release;
mod render;
mod rules;
mod safety;
mod severity;
mod silent;
mod snapshots;
mod source_code;
mod suppressions;
mod txn_window;
