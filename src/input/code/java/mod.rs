//! The Java front end.
//!
//! A file's syntax tree goes in, and its IR comes out. Read `lower_file` in `statements.rs` first.
//! The client libraries are described in [`jvm`], which the JVM languages share.

mod declarations;
mod expressions;
mod lombok;
mod statements;

use super::{jvm, syntax::FrontEnd};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: jvm::jvm_language_spec("java", false),
    extensions: &["java"],
    markers: jvm::MARKERS,
    line_comment: "//",
    grammar: || tree_sitter_java::LANGUAGE.into(),
    file: statements::lower_file,
    expression: statements::lower_statement,
    blocks: &["block", "constructor_body", "class_body"],
};
