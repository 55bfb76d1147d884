//! Read a Kafka client's configuration the way the named client release reads it, say what will
//! really happen, and say it at the line that causes it.
//!
//! ```
//! let text = "bootstrap.servers=broker:9092\nacks=1\n";
//! let report = ackward::lint::lint("producer.properties", text, "3.9.1")?;
//! for finding in &report.findings {
//!     println!("{:?}: {}", report.position(finding), finding.message);
//! }
//! assert_eq!(report.findings[0].rule, "idempotence-silently-off");
//! # Ok::<(), ackward::lint::Error>(())
//! ```
//!
//! ```text
//!  bytes ──► entries ──► settings ──► effective ──► findings ──► output
//! ```
//!
//! [`lint::lint_all`] judges texts that belong together, [`lint::Check`] the files of a folder, as the
//! command does. What needs an operating system is behind the feature `system`, which is on unless it is
//! switched off; without it the library compiles for `wasm32-unknown-unknown`.
//!
//! The supported entry points are [`lint`], [`report`], [`finding`], [`source`], [`version`], [`effective`]
//! and [`txn_window`]. The other public modules stay source-compatible, but new features may not appear in them.

mod analysis;
mod base;
#[cfg(feature = "system")]
pub mod cli;
mod compat;
mod engine;
mod input;
pub mod kafka;
#[cfg(feature = "lsp")]
mod lsp;
mod model;
pub mod render;
pub mod txn_window;
#[cfg(feature = "web")]
mod web;
mod workspace;

pub use analysis::{finding, fix, report, rule, suppress};
pub use base::{source, spoken, version, vfs};
pub use engine::{lint, simulate, sizing, upgrade};
pub use input::{container, document, env, json, properties, quarkus, reader, spring, yaml};
pub use model::{classify, effective, framework};
pub use workspace::{build_files, git, project};

#[cfg(feature = "system")]
pub(crate) use analysis::symptom;
#[cfg(feature = "tree-sitter")]
pub(crate) use input::code;
pub(crate) use input::{
    application, assembly, camel, client, config_source, flink, hocon, log, micronaut, script,
};
