//! Checks clients that belong together: a connector and its worker, Streams applications, a producer and a consumer.

use std::collections::HashSet;

use super::{
    client_check::replace_with_raw_key,
    inner::check_with_worker,
    input::RuleInput,
    native,
    options::Options,
    pairs, policy,
    steps::ClientPart,
    target::{CheckTarget, ClientTarget, File},
};
use crate::{
    analysis::{finding::Finding, rule::steps::ConcernedClients},
    base::version::VersionSet,
    kafka::Role,
};

/// Checks related files against each other, and returns only the findings that arise from their combination.
pub fn check_together(files: &[(File<'_>, VersionSet)], options: &Options) -> Vec<Finding> {
    let file_targets: Vec<_> =
        files.iter().map(|(file, releases)| CheckTarget::new(*file, *releases)).collect();
    let targets: Vec<_> = file_targets.iter().flat_map(CheckTarget::group_members).collect();
    let mut seen = HashSet::new();
    let mut findings = check_group(&targets, options);
    for (file, _) in files {
        let clients = ConcernedClients::only(ClientPart { part: file.parsed.whole(), file: file.parsed });
        for finding in findings.iter_mut().filter(|finding| finding.client.file == file.id) {
            finding.name_remaining_steps(&clients);
        }
    }
    findings.retain(|finding| seen.insert((finding.appearance(), finding.releases)));
    findings
}

/// Checks the clients of one application against each other.
pub(crate) fn check_application(members: &[ClientTarget<'_>], options: &Options) -> Vec<Finding> {
    let mut findings = check_group(members, options);
    for key in findings.iter_mut().flat_map(|finding| &mut finding.keys) {
        for member in members {
            replace_with_raw_key(key, member.subject.client);
        }
    }
    findings
}

/// Checks the members of a group against each other.
pub(crate) fn check_group(members: &[ClientTarget<'_>], options: &Options) -> Vec<Finding> {
    let inputs: Vec<_> = members.iter().filter_map(|member| RuleInput::of(member, options)).collect();

    let mut findings = check_connectors(&inputs, options);
    findings.extend(check_streams_applications(&inputs, options));
    findings.extend(pairs::check_clients(&inputs, options));
    findings
}

/// Checks each connector against the worker, if there is exactly one worker.
fn check_connectors(inputs: &[RuleInput<'_>], options: &Options) -> Vec<Finding> {
    let workers: Vec<_> = inputs.iter().filter(|input| input.role == Role::ConnectWorker).collect();
    let [worker] = workers[..] else { return Vec::new() };

    let connectors = inputs.iter().filter(|input| input.role == Role::Connector);
    connectors.flat_map(|connector| check_connector(connector, worker, options)).collect()
}

fn check_connector(connector: &RuleInput<'_>, worker: &RuleInput<'_>, options: &Options) -> Vec<Finding> {
    let shared = connector.releases.intersection(worker.releases);
    let releases = if shared.is_empty() { connector.releases } else { shared };
    let mut findings = native::run_pair_rules(connector, worker, releases, options);
    findings.extend(check_with_worker(connector, worker, releases, options));
    policy::apply_to_deployment(findings, connector, options)
}

/// Checks each Streams application against those before it.
fn check_streams_applications(inputs: &[RuleInput<'_>], options: &Options) -> Vec<Finding> {
    let mut findings = Vec::new();
    let applications = inputs.iter().enumerate().filter(|(_, input)| input.role == Role::Streams);
    for (index, application) in applications {
        // One earlier application with the same id is enough.
        let earlier = inputs[..index].iter().filter(|input| input.role == Role::Streams);
        let first_conflict = earlier
            .map(|other| native::run_pair_rules(application, other, application.releases, options))
            .find(|findings| !findings.is_empty())
            .unwrap_or_default();

        findings.extend(policy::apply_to_deployment(first_conflict, application, options));
    }
    findings
}
