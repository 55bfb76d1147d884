//! Answers the questions about the checked repository's layout, so that all readers agree.
//!
//! Each question takes a path, usually with the project's `Files`, and returns a fact about it. Start with
//! `modules.rs`, which explains the directories that the others refer to.
//!
//! | Question | Answer |
//! |---|---|
//! | Which directories are searched? | `skipped`, `walk` |
//! | Which module, program and build is a file in? | `modules`, `jvm_modules` |
//! | What kind of file is it? | `file_type` |
//! | Which files may be loaded before it? | `bases` |
//! | Is a file a test? | `source_set`, `test_paths` |
//! | What does a module depend on? | `dependencies`, from `maven_project` and `gradle_dependencies` |
//!
//! `pom`, `catalog`, `script` and `statements` parse build files. Release detection adds only the choice of versions,
//! so a build is interpreted once. A test keeps the names of build files out of other modules.
//!
//! The engine finds the files to check in a walk of its own, which also applies git's ignore rules. Readers do not
//! apply them, because an ignored file can still configure an application.

mod artifact;
mod bases;
mod build_files;
mod catalog;
mod dependencies;
mod dependency;
mod file_type;
mod gradle_dependencies;
mod gradle_script;
mod jvm_modules;
mod maven_project;
mod modules;
mod names;
mod pom;
mod script;
mod skipped;
mod source_set;
mod statements;
mod test_paths;
pub(crate) mod vendored;
mod walk;

pub(crate) use artifact::{artifact_name, go_module_path};
pub(crate) use bases::{
    LoadRank, StagedName, is_shared_name, possible_bases, reach_of_base, role_of_defaults,
};
pub(crate) use build_files::{BuildFiles, parse_gradle_properties};
pub(crate) use catalog::Catalog;
#[cfg(feature = "tree-sitter")]
pub(crate) use dependencies::runtime_modules;
pub(crate) use dependencies::{Dependencies, applications_of, may_run_by_itself, modules_sharing_settings};
pub(crate) use dependency::{Dependency, is_well_known_group};
pub(crate) use file_type::{
    FileType, STDIN, can_configure_client, has_dedicated_reader, has_extension, has_format_extension,
    is_candidate, is_form, is_jvm_code, is_non_jvm_code, is_properties, is_source_code, stage_suffix,
};
pub(crate) use gradle_dependencies::GradleProject;
pub(crate) use gradle_script::{GradleScript, project_path};
pub(crate) use jvm_modules::JvmModules;
pub(crate) use maven_project::{ExpandedPomValue, MavenProject};
pub(crate) use modules::{
    build_root, deployed_module, has_build_file, is_runnable, is_source_tree, module_of, search_root,
    source_root,
};
pub(crate) use names::{
    GO_MODULE, GRADLE_SCRIPTS, GRADLE_SETTINGS, MAIN_RESOURCES, MAIN_SOURCES, PLUGIN_SOURCES, POM, PYPROJECT,
    SBT_BUILD, has_jvm_build_file, is_module_file,
};
pub(crate) use pom::{ElementText, Parent, Pom, PomDependency};
pub(crate) use script::{Comments, Script, ScriptLiteral};
pub(crate) use skipped::{SkipReason, is_copy, is_hidden, skip_reason};
pub(crate) use source_set::{SourceSet, split_words};
pub(crate) use statements::GradleStatement;
pub(crate) use test_paths::{is_in_test_environment, is_test_code, is_test_path};
pub(crate) use walk::{MAX_DIRECTORIES_ELSEWHERE, Walk, directories, subdirectories};
