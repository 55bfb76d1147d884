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
        .filter(|one| seen.insert((one.rule, one.file, one.span, one.message.clone(), one.clients)))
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
    let parts = members
        .iter()
        .flat_map(|member| member.parts().map(|part| (part, !member.file.document.parts().is_empty())));
    let inputs = parts.enumerate().filter_map(|(index, (part, is_one_of_several))| {
        let input = RuleInput::of(&part, options)?;
        // The other clients of a file may be unrelated to the group.
        (!is_one_of_several || input.role == Role::Connector).then_some((index, input))
    });
    let (indices, inputs): (Vec<usize>, Vec<RuleInput<'_>>) = inputs.unzip();
    let with_role = |role| inputs.iter().enumerate().filter(move |(_, input)| input.role == role);
    let mut violations = Vec::new();
    if let [(_, worker)] = with_role(Role::ConnectWorker).collect::<Vec<_>>()[..] {
        for (client, connector) in with_role(Role::Connector) {
            let found = check_connector(connector, worker, options).into_iter();
            violations.extend(found.map(|violation| Violation { client, ..violation }));
        }
    }
    for (count, (client, file)) in with_role(Role::Streams).enumerate() {
        // One earlier application with the same id is enough.
        let earlier = with_role(Role::Streams).take(count);
        let found = earlier
            .map(|(_, other)| native::run_pair_rules(file, other, file.releases, options))
            .find(|found| !found.findings.is_empty());
        let found = policy::apply_to_deployment(found.unwrap_or_default(), file, options).into_iter();
        violations.extend(found.map(|violation| Violation { client, ..violation }));
    }
    violations.extend(pairs::check_clients(&inputs, options));
    for violation in &mut violations {
        violation.client = indices[violation.client];
    }
    violations
}

fn check_connector(connector: &RuleInput<'_>, worker: &RuleInput<'_>, options: &Options) -> Vec<Violation> {
    let shared = connector.releases.intersection(worker.releases);
    let clients = if shared.is_empty() { connector.releases } else { shared };
    let mut found = native::run_pair_rules(connector, worker, clients, options);
    found.findings.extend(check_with_worker(connector, worker, clients, options));
    policy::apply_to_deployment(found, connector, options)
}
