//! The layout of the checked repository.

mod pom;
mod script;
mod statements;

pub(crate) use pom::{ElementText, Parent, Pom, PomDependency};
pub(crate) use script::{Comments, Script, ScriptLiteral};
pub(crate) use statements::{GradleStatement, Statements};
