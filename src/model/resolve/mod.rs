//! Resolves an assembled client on a release, and decides which of its values and guarantees are certain.
//!
//! ```text
//!  Client ────► ClientSettings ──► ClientConfig ──► ResolvedClient
//!               (one role)         (one framework)  (one client on one release)
//! ```
//!
//! Commands read only the result. They never inspect open layers themselves, so they cannot disagree about a
//! guarantee. `ClientConfig::as_written` gives the second answer, in which outside sources set nothing.

mod answer_scope;
mod blanks;
mod caveats;
mod certainty;
mod client;
mod client_ref;
mod closeness;
mod config;
mod counterparts;
mod fragment;
mod guarantee;
mod settings;
mod startup;
mod template;

pub(crate) use self::closeness::Closeness;
pub(crate) use blanks::{is_blank_template, is_fallback, is_intentionally_blank, uses_default};
pub(crate) use client::{OverriddenValue, ResolvedClient, overridden_values};
pub use client_ref::ClientRef;
pub use config::ClientConfig;
pub(crate) use counterparts::take_known_matches;
pub(crate) use counterparts::{PairedBy, PairingKey, pair_clients};
pub(crate) use fragment::{is_complete, section_prefix};
pub(crate) use guarantee::{Basis, GuaranteeStatus};
pub(crate) use settings::ClientSettings;
pub use settings::settings_on_release;
pub(crate) use startup::fatal_problem;
pub(crate) use template::{are_exclusive, branch_dependent_entries, has_template_directive};
