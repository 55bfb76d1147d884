//! Native rules: those that the rule language cannot express. Each rule file names its function, and the
//! build script generates the calls. A function runs for the roles of the rules that name it.

mod addresses;
mod broker;
mod broker_release;
mod class_kinds;
mod clouds;
mod connect;
mod duplicates;
mod flink;
mod foreign;
mod framework_config;
mod framework_keys;
pub(super) mod idempotence;
mod key_names;
mod mirror_maker;
mod names;
mod patterns;
mod poll_interval;
pub(super) mod problems;
mod registry;
pub(super) mod security;
mod serdes;
mod slips;
mod spring;
mod storage;
mod streams;
mod syntax;
mod transactions;
mod values;

pub use self::foreign::{Foreign, KeyOwner};
pub(in crate::analysis) use self::names::closest_known_key;
pub(crate) use self::names::intended_key;
use super::{
    client_context::ClientContext, collector::Collector, definition::ClientRule, file_context::FileContext,
    input::RuleInput, options::Options, report::ClientProblem,
};
use crate::{analysis::finding::Finding, base::version::VersionSet, kafka::Role};
pub(crate) use foreign::NameNote;

include!(concat!(env!("OUT_DIR"), "/native_calls.rs"));

/// Runs the rules that check a file as a whole.
pub(super) fn run_file_rules(
    file: &RuleInput<'_>,
    releases: VersionSet,
    options: &Options,
    findings: &mut Collector,
) {
    check_file(&mut FileContext { file, releases, options, findings });
}

/// Runs the rules that compare a connector with its worker, or a Streams application with another.
pub(super) fn run_pair_rules(
    file: &RuleInput<'_>,
    partner: &RuleInput<'_>,
    releases: VersionSet,
    options: &Options,
) -> Vec<Finding> {
    let mut findings = Collector::default();
    check_pair(&mut FileContext { file, releases, options, findings: &mut findings }, partner);
    findings.finish(file.client)
}
