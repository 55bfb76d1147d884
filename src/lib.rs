//! Checks Kafka client configuration against the exact client release: which values take effect, whether the
//! client starts, and which delivery guarantees it has.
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
//! [`lint::lint_all`] checks several texts together, and [`lint::Check`] checks directories as the command does.
//! The default feature `system` adds everything that needs an operating system. Without it, the library compiles for
//! `wasm32-unknown-unknown`.
//!
//! # How a setting becomes a finding
//!
//! ```text
//! Source ──► Document ──► Client ───► Effective ──► Finding ──► Report
//! bytes      one file     one client  one release   one rule    all files
//! ```
//!
//! A reader parses `acks=1` into an entry of a [`document::Document`]. A [`client::Client`] receives the entries of one
//! document, or the winning settings of several layers. For each release, [`effective`] computes the values that the
//! client runs with. A rule tests those values, and reports a [`finding::Finding`] at the entry.
//!
//! - An unknown value is never shown as a default or counted as a guarantee.
//! - One resolver decides what is certain, so all commands agree about a client.
//! - One policy limits each finding's severity and fix to the evidence that its settings reach a client.
//! - Readers access files only through [`vfs::FileSystem`], and nothing opens a connection.
//!
//! `docs/reference/architecture.md` in the repository has each step.
//!
//! # Stability
//!
//! The supported entry points are [`lint`], [`report`], [`finding`], [`source`], [`version`], [`effective`]
//! and [`txn_window`]. Their signatures also use types from [`vfs`], [`document`], [`client`], [`kafka`]
//! and [`fix`].
//! The other public modules are hidden, and may change in any version.

// Without the command, many private items have no user. The default build reports those that nothing uses.
#![cfg_attr(not(feature = "system"), allow(dead_code, unused_imports))]

mod analysis;
mod base;
#[cfg(feature = "system")]
#[doc(hidden)]
pub mod cli;
mod engine;
mod input;
pub mod kafka;
pub mod lint;
#[cfg(feature = "lsp")]
mod lsp;
mod model;
#[doc(hidden)]
pub mod render;
#[cfg(feature = "web")]
mod web;
mod workspace;

pub use analysis::{finding, fix, report, txn_window};
pub use base::{source, version, vfs};
pub use input::{client, document};
pub use model::effective;

// The tests and benchmarks use these modules.
#[doc(hidden)]
pub use self::{
    analysis::{rule, suppress},
    engine::{simulate, upgrade},
    input::{reader, syntax::properties},
    model::{classify, framework, resolve},
    workspace::{build_files, project},
};
