//! End-to-end tests of client configuration in source code.

mod annotations;
mod commands;
mod commits;
mod examples;
mod fencing;
mod flink;
mod frameworks;
mod loaded_files;
mod own_commits;
mod programs;
mod recorded_frameworks;
mod robustness;
mod sites;
mod soundness;
mod support;
