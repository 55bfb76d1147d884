//! The extension point for readers whose clients span several files.
//!
//! An [`Assembler`] gets a path and the run's [`Files`]. It names the units that the file belongs to, such as an
//! application, and returns an [`Assembly`] with the clients of each unit. `merge.rs` turns the assemblies into one
//! `ParsedFile` for each file. Read `assembler.rs` first.

mod assembler;
mod cache;
mod declared;
mod editor_texts;
mod files;
mod indexed_texts;
pub(crate) mod merge;
mod module_texts;
pub(crate) mod unchanged;

pub(crate) use self::indexed_texts::IndexedTexts;
#[cfg(feature = "system")]
pub(crate) use self::indexed_texts::WORD_ENDINGS;
pub(crate) use assembler::{Assembler, Assembly, WorkerLink};
pub(crate) use declared::{ConfigServer, DeclaredService};
pub(crate) use editor_texts::EditorTexts;
#[cfg(feature = "lsp")]
pub(crate) use editor_texts::KeptModules;
#[cfg(feature = "tree-sitter")]
pub(crate) use files::WrittenDefault;
pub(crate) use files::{Files, FrameworkVersion, NoProject, ProjectInfo};
pub(crate) use merge::{AssembledFile, merge, merge_into};
pub(crate) use module_texts::ModuleTexts;

/// Extensions of programming languages, whether or not they have a reader.
pub(crate) const SOURCE_CODE: &[&str] = &[
    "c", "cc", "cjs", "clj", "cpp", "cs", "erl", "ex", "exs", "fs", "go", "groovy", "ipynb", "java", "js",
    "jsx", "kt", "kts", "lua", "mjs", "php", "py", "rb", "rs", "sc", "scala", "sql", "swift", "ts", "tsx",
];
