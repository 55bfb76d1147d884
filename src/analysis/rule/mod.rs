//! The rules in `rules/*/*.toml`: their language, their evaluation, and the policy for what they find.
//!
//! The build script turns each rule file into a constant (see `file_format`). For each client and release,
//! [`check()`] runs the rules that the client's keys can trigger. A rule that the language cannot express names a
//! function in `native`. Rules assume that they see the whole configuration; `policy` corrects for that.

mod accepted;
mod amount;
mod by_release;
mod certainty;
pub(crate) mod check;
mod class_name;
mod client_check;
mod client_context;
mod collector;
mod comment_check;
mod completeness;
pub mod definition;
pub(crate) mod demands;
pub(super) mod display;
pub(crate) mod engine_finding;
mod evaluate;
pub(super) mod evaluation;
mod facts;
mod family_checks;
mod family_problem;
mod file_context;
#[allow(dead_code, unused_imports, reason = "the build script uses what the library does not")]
pub(crate) mod file_format;
mod fixes;
pub(crate) mod former_ids;
mod grade;
mod group;
mod inner;
pub(super) mod input;
pub(crate) mod message;
mod native;
mod nearest;
pub(super) mod options;
mod override_policy;
mod pairs;
pub(super) mod policy;
pub(super) mod project_facts;
mod refusal;
mod report;
pub(super) mod required_value;
mod role;
mod spelling;
mod steps;
pub(super) mod target;
mod text;
mod unknown_key;
mod vocabulary;

pub use certainty::ReleaseCertainty;
pub use check::check;
pub(crate) use check::check_against_broker;
pub(crate) use check::{add_profile, check_each_client, deduplicate};
pub(crate) use client_check::check_client;
pub use comment_check::{CommentCheck, suggest_rule};
pub use definition::{Rule, RuleSet, rule, rules};
pub(crate) use engine_finding::{bare_finding, engine_finding};
pub(crate) use evaluation::{Evaluation, Proof};
pub use facts::{BrokerFacts, Fact};
pub use group::check_together;
pub(crate) use group::{check_application, check_group};
pub(crate) use native::intended_key;
pub use native::{Foreign, KeyOwner};
pub use options::Options;
pub(crate) use override_policy::rejects_override;
pub use refusal::rule_for_refusal;
pub(crate) use required_value::{PROCESSING_GUARANTEE, PROCESSING_MODES, ValueConstraint};
pub(crate) use steps::{ClientPart, ConcernedClients, step_to_commit};
pub use target::File;
pub(crate) use target::{CheckTarget, ClassifiedClient, ClientTarget, FileTarget};

pub(crate) use policy::{
    DowngradeReason, KeyInModule, calls_line_ignored, is_about_delivery, keys_assumed_absent, retain_findings,
};
