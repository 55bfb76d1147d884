//! The Kotlin front end.
//!
//! A file's syntax tree goes in, and its IR comes out. Read `lower_file` in `declarations.rs` first.
//! The client libraries are described in [`jvm`], which the JVM languages share.

mod declarations;
mod expressions;
mod statements;

use super::{jvm, syntax::FrontEnd};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: jvm::jvm_language_spec("kotlin", true),
    extensions: &["kt"],
    markers: jvm::MARKERS,
    line_comment: "//",
    grammar: || tree_sitter_kotlin_ng::LANGUAGE.into(),
    file: declarations::lower_file,
    expression: statements::lower_statement,
    blocks: &["block", "lambda_literal", "class_body"],
};
