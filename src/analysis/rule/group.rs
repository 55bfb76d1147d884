//! Checks clients that belong together: a connector and its worker, Streams applications, a producer and a consumer.

use std::collections::HashSet;

use super::{
    client_check::replace_with_raw_key,
    inner::check_with_worker,
    input::RuleInput,
    native,
    options::Options,
    pairs,
    policy::{self, Violation},
    steps::ClientPart,
    target::{CheckTarget, File},
};
use crate::{analysis::finding::Finding, base::version::VersionSet, kafka::Role};

/// Checks related files against each other, and returns only the findings that arise from their combination.
pub fn check_together(files: &[(File<'_>, VersionSet)], options: &Options) -> Vec<Finding> {
    let targets: Vec<_> = files.iter().map(|(file, releases)| CheckTarget::new(file, *releases)).collect();
    let mut seen = HashSet::new();
    let findings = check_group(&targets, options).into_iter().map(|violation| {
        let document = files[violation.client].0.document;
        violation.into_finding(ClientPart { part: document, file: document })
    });
    findings
        .filter(|finding| {
            seen.insert((finding.rule, finding.file, finding.span, finding.message.clone(), finding.clients))
        })
        .collect()
}

/// Checks the clients of one application against each other.
pub(crate) fn check_application(members: &[CheckTarget<'_>], options: &Options) -> Vec<Violation> {
    let mut violations = check_group(members, options);
    for key in violations.iter_mut().flat_map(|violation| &mut violation.finding.keys) {
        for member in members {
            replace_with_raw_key(key, member.file.document);
        }
    }
    violations
}

/// Checks the members of a group against each other. [`Violation::client`] is an index into the parts of all
/// members, in order.
pub(crate) fn check_group(members: &[CheckTarget<'_>], options: &Options) -> Vec<Violation> {
    let mut inputs = Vec::new();
    let mut part_indices = Vec::new();
    let parts = members.iter().flat_map(|member| member.parts().map(move |part| (member, part)));
    for (part_index, (member, part)) in parts.enumerate() {
        let Some(input) = RuleInput::of(&part, options) else { continue };
        // The other clients of a file may be unrelated to the group.
        let is_whole_file = member.file.document.parts().is_empty();
        if is_whole_file || input.role == Role::Connector {
            inputs.push(input);
            part_indices.push(part_index);
        }
    }

    let mut violations = check_connectors(&inputs, options);
    violations.extend(check_streams_applications(&inputs, options));
    violations.extend(pairs::check_clients(&inputs, options));

    // So far, `client` is an index into `inputs`, which lacks the parts that were skipped.
    for violation in &mut violations {
        violation.client = part_indices[violation.client];
    }
    violations
}

/// Checks each connector against the worker, if there is exactly one worker.
fn check_connectors(inputs: &[RuleInput<'_>], options: &Options) -> Vec<Violation> {
    let workers: Vec<_> = inputs.iter().filter(|input| input.role == Role::ConnectWorker).collect();
    let [worker] = workers[..] else { return Vec::new() };

    let mut violations = Vec::new();
    let connectors = inputs.iter().enumerate().filter(|(_, input)| input.role == Role::Connector);
    for (client, connector) in connectors {
        for violation in check_connector(connector, worker, options) {
            violations.push(Violation { client, ..violation });
        }
    }
    violations
}

fn check_connector(connector: &RuleInput<'_>, worker: &RuleInput<'_>, options: &Options) -> Vec<Violation> {
    let shared = connector.releases.intersection(worker.releases);
    let clients = if shared.is_empty() { connector.releases } else { shared };
    let mut collected = native::run_pair_rules(connector, worker, clients, options);
    collected.findings.extend(check_with_worker(connector, worker, clients, options));
    policy::apply_to_deployment(collected, connector, options)
}

/// Checks each Streams application against those before it.
fn check_streams_applications(inputs: &[RuleInput<'_>], options: &Options) -> Vec<Violation> {
    let mut violations = Vec::new();
    let applications = inputs.iter().enumerate().filter(|(_, input)| input.role == Role::Streams);
    for (client, application) in applications {
        // One earlier application with the same id is enough.
        let earlier = inputs[..client].iter().filter(|input| input.role == Role::Streams);
        let first_conflict = earlier
            .map(|other| native::run_pair_rules(application, other, application.releases, options))
            .find(|collected| !collected.findings.is_empty())
            .unwrap_or_default();

        for violation in policy::apply_to_deployment(first_conflict, application, options) {
            violations.push(Violation { client, ..violation });
        }
    }
    violations
}
