//! Parses `.env` files as Docker Compose does, and the variables of systemd units.
//!
//! A `.env` file has comments and `KEY=value` lines with optional `export` and quotes. `dotenv.rs` and `unit.rs` parse the
//! two syntaxes, and `grammar.rs` edits them.

pub(in crate::input) mod dotenv;
mod grammar;
mod quotes;
pub(in crate::input) mod unit;

use self::grammar::EnvFileGrammar;
use crate::{
    base::source::Source,
    input::{
        document::{Grammar, MAX_OFFSET, Syntax},
        syntax::{grammar_context::GrammarContext, variables::EnvVar},
    },
};

/// Whether a file name denotes an environment file or a systemd unit.
#[must_use]
pub(crate) fn is_env_file_name(name: &str) -> bool {
    name == ".env"
        || name.starts_with(".env.")
        || name.to_ascii_lowercase().ends_with(".env")
        || unit::is_unit_file_name(name)
}

pub(crate) fn grammar_for(context: GrammarContext) -> Box<dyn Grammar> {
    Box::new(EnvFileGrammar { context })
}

/// Parses the variables in a Compose project's environment file, without interpolating them.
pub(crate) fn read_definitions(source: &Source, is_raw: bool) -> Vec<EnvVar> {
    let (variables, _) = dotenv::parse(&source.as_utf8(MAX_OFFSET).0, is_raw);
    let file = Some((source.clone(), Syntax::Environment));
    variables.into_iter().map(|variable| EnvVar { file: file.clone(), ..variable }).collect()
}
