//! The rules in `rules/*/*.toml`: their language, their evaluation, and the policy for what they find.
//!
//! The build script turns each rule file into a constant (see [`format`](mod@format)). For each client and release,
//! [`check`] runs the rules that the client's keys can trigger. A rule that the language cannot express names a
//! function in `native`. Rules assume that they see the whole configuration; `policy` corrects for that.

mod accepted;
mod amount;
mod by_release;
mod check;
mod class_name;
mod client_check;
mod client_context;
#[cfg_attr(not(feature = "system"), expect(dead_code, reason = "only the command line prints clients"))]
mod clients;
mod collector;
mod comment_check;
mod completeness;
pub(crate) mod definition;
mod edition;
mod evaluate;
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
pub(crate) mod message;
mod native;
mod nearest;
mod options;
mod pairs;
mod policy;
mod refusal;
mod report;
mod requirement;
mod role;
mod shown;
mod spelling;
mod target;
mod text;
mod unknown_key;
mod vocabulary;

pub use check::check;
pub(crate) use check::check_against_broker;
pub(crate) use check::{check_file, under_profile, without_repeats};
pub(crate) use clients::{ListedClient, list_clients};
#[cfg(feature = "system")]
pub(crate) use clients::{ListedGuarantee, editable_parts};
pub use comment_check::{CommentCheck, rule_like};
pub use definition::{Rule, RuleSet, rule, rules};
pub(crate) use edition::Edition;
pub use facts::{BrokerFacts, Fact};
pub use group::check_together;
pub(crate) use group::{check_application, check_group};
pub(crate) use native::intended_key;
pub use native::{Foreign, Whose};
pub use options::Options;
pub use refusal::rule_about;
pub(crate) use requirement::{Allowed, Requirement, check_requirements, engine_finding};
pub use target::File;
pub(crate) use target::Target;

#[allow(deprecated)]
pub use crate::compat::{catalogue, details::Details, rule_format as format};
pub(crate) use policy::{Doubt, Violation, keys_assumed_absent};
