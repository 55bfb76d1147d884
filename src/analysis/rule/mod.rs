//! What is wrong with what a client would run with: `rules/*/*.toml`, their language, and their evaluation.
//!
//! A rule is a file. The build script reads it (see [`format`](mod@format)) and writes it as a constant of
//! [`catalogue`]; `check` asks, for each client of a file and each release, the rules that the written keys
//! can make fire; what the language cannot say stands in `native`.

mod accepted;
mod amount;
mod ask;
mod by_release;
mod case;
mod check;
mod class_name;
mod comment_check;
pub(crate) mod definition;
mod extent;
mod facts;
mod family;
mod file_check;
pub(crate) mod file_format;
mod findings;
pub(crate) mod former_ids;
mod grade;
mod inner;
mod mend;
mod native;
mod nearest;
mod once;
mod options;
mod pairs;
mod parts;
mod policy;
mod refusal;
mod report;
mod role;
mod shown;
mod spelling;
mod subject;
mod vocabulary;
pub(crate) mod words;

pub use check::check_together;
pub use comment_check::{CommentCheck, rule_like};
pub use definition::{Rule, RuleSet, rule, rules};
pub use facts::{BrokerFacts, Fact};
pub(crate) use native::intended_key;
pub use native::{Foreign, Whose};
pub use options::Options;
pub use parts::check;
pub(crate) use parts::{check_application, check_each, under_profile, without_repeats};
pub use refusal::rule_about;
pub use subject::File;

#[allow(deprecated)]
pub use crate::compat::{catalogue, details::Details, rule_format as format};
pub(crate) use policy::keys_assumed_absent;
