//! Converts the evaluator's results for a module into layered clients.
//!
//! The input is a module's source files, which [`scan`] evaluates. The output is the clients that the code
//! constructs, and a gap for each site that could not be checked. Start with [`assembler`], which runs the steps.
//!
//! Code also affects the clients that a framework builds from configuration files. [`beans`] summarises how the
//! code uses the framework, and [`spring`] applies that summary to those clients.

mod accounting;
mod adjust;
mod annotations;
mod assembler;
mod asynchronous;
mod beans;
mod bindings;
mod boot_module;
mod checkpoints;
mod comments;
mod commit_context;
mod completion;
mod connectors;
mod documents;
mod environments;
mod flink;
pub(super) mod imports;
mod layers;
mod libraries;
mod listeners;
mod lookup;
mod micronaut;
mod offset_calls;
mod own_commits;
mod plugins;
mod poll_loops;
mod problems;
mod property_reads;
mod quarkus;
mod reactor;
mod references;
mod scan;
mod source_scopes;
mod spring;
mod topics;
mod typed;
mod unattached;
mod variation;
mod wiring;

pub(crate) use self::{
    assembler::SourceCode,
    completion::{CompletingCode, may_have_unseen_reader},
    environments::{clients_in_environments, mentions_kafka},
    spring::{ApplicationsWithCode, framework_clients, is_property_source},
};
