//! The parsers of file formats. They find entries and trees, and edit them for fixes.

pub(crate) mod env;
pub(crate) mod grammar_context;
pub(crate) mod hocon;
pub(crate) mod json;
pub(crate) mod log;
pub(crate) mod named_values;
pub mod properties;
pub(crate) mod tree;
pub(crate) mod variables;
pub(crate) mod yaml;
