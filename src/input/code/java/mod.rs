//! The Java front end.

mod declarations;
mod expressions;
mod statements;

use super::{ir::Dialect, jvm, syntax::FrontEnd};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: Dialect { name: "java", is_jvm: true, has_implicit_calls: false, targets: jvm::TARGETS },
    extensions: &["java"],
    markers: jvm::MARKERS,
    line_comment: "//",
    grammar: || tree_sitter_java::LANGUAGE.into(),
    file: statements::file,
    expression: statements::statement,
    blocks: &["block", "constructor_body", "class_body"],
};
