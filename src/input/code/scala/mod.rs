//! The Scala front end.
//!
//! A file's syntax tree goes in, and its IR comes out. Read `lower_file` in `declarations.rs` first.
//! The client libraries are described in [`jvm`], which the JVM languages share.

mod declarations;
mod expressions;
mod statements;

use super::{jvm, syntax::FrontEnd};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: jvm::jvm_language_spec("scala", true),
    extensions: &["scala"],
    markers: jvm::MARKERS,
    line_comment: "//",
    grammar: || tree_sitter_scala::LANGUAGE.into(),
    file: declarations::lower_file,
    expression: statements::lower_statement,
    blocks: &["block", "indented_block", "template_body"],
};
