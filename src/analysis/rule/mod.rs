//! The rules in `rules/*/*.toml`: their language, their evaluation, and the policy for what they find.
//!
//! The build script turns each rule file into a constant (see [`format`](mod@format)). For each client and release,
//! [`check()`] runs the rules that the client's keys can trigger. A rule that the language cannot express names a
//! function in `native`. Rules assume that they see the whole configuration; `policy` corrects for that.

mod accepted;
mod amount;
mod by_release;
mod check;
mod class_name;
mod client_check;
mod client_context;
mod clients;
mod collector;
mod comment_check;
mod completeness;
mod constructions;
pub(crate) mod deciding_lines;
mod declared_facts;
pub(crate) mod definition;
mod display;
mod edition;
mod engine_finding;
mod evaluate;
mod evaluation;
mod facts;
mod family_checks;
mod family_problem;
mod file_context;
pub(crate) mod file_format;
mod fixes;
pub(crate) mod former_ids;
mod grade;
mod group;
mod inner;
mod input;
mod listed_guarantee;
pub(crate) mod message;
mod native;
mod nearest;
mod options;
mod pairs;
mod policy;
mod refusal;
mod report;
mod required_edit;
mod required_value;
mod requirement;
mod role;
pub(crate) mod shortfall;
mod spelling;
mod target;
mod text;
mod unknown_key;
mod vocabulary;

pub(crate) use self::listed_guarantee::ListedGuarantee;
pub use check::check;
pub(crate) use check::check_against_broker;
pub(crate) use check::{check_file, deduplicate, with_profile_suffix};
pub(crate) use clients::{ListedClient, list_clients};
pub(crate) use clients::{editable_parts, for_each_resolved_client};
pub use comment_check::{CommentCheck, suggest_rule};
pub(crate) use constructions::merge_branches;
pub(crate) use constructions::rows_to_show;
pub use definition::{Rule, RuleSet, rule, rules};
pub(crate) use edition::Edition;
pub(crate) use engine_finding::engine_finding;
pub(crate) use evaluation::{ClientKey, Evaluation, Proof};
pub use facts::{BrokerFacts, Fact};
pub use group::check_together;
pub(crate) use group::{check_application, check_group};
pub(crate) use native::intended_key;
pub use native::{Foreign, KeyOwner};
pub use options::Options;
pub use refusal::rule_for_refusal;
pub(crate) use required_value::{PROCESSING_GUARANTEE, PROCESSING_MODES, ValueConstraint};
pub(crate) use requirement::{PartRequirements, Requirement, assumed_guarantees, check_requirements};
pub(crate) use target::CheckTarget;
pub use target::File;

#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::rule::*;
#[allow(deprecated)]
pub use crate::compat::{catalogue, details::Details, rule_format as format};
pub(crate) use policy::{DowngradeReason, Violation, keys_assumed_absent};
