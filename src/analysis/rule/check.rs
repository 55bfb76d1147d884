//! Checks a file: each of its clients on each release, then the clients of each application together.

use std::collections::{HashMap, hash_map::Entry};

use super::{
    client_check::{check_client, find_unread_settings},
    definition::PolicyFlag,
    facts::BrokerFacts,
    group::check_application,
    options::Options,
    policy::{self, DowngradeReason},
    steps::ClientPart,
    target::{CheckTarget, ClientTarget, File, FileTarget},
};
use crate::{
    analysis::{
        finding::{Clause, Finding, Qualifier, Related},
        rule::steps::ConcernedClients,
    },
    base::{
        sort::group_by_key,
        version::{Family, VersionSet},
    },
    input::{
        client::{Client, ParsedFile},
        document::ClientKind,
    },
};

/// Checks a file against the releases in `releases` and returns its findings. The file's classification is
/// trusted as if the user had specified the role.
pub fn check(file: &File<'_>, releases: VersionSet, options: &Options) -> Vec<Finding> {
    deduplicate(check_each_client(&CheckTarget::new(*file, releases), options), file.parsed)
}

/// Checks each client of a file. A mistake that several clients share produces one finding per client.
pub(crate) fn check_each_client(target: &FileTarget<'_>, options: &Options) -> Vec<Finding> {
    let file = target.subject.parsed;
    if file.parts().is_empty() {
        return target.clients().flat_map(|client| check_client(&client, options)).collect();
    }

    // Check each client, together with the brokers that the same file configures for it.
    let mut findings = Vec::new();
    for part in target.clients() {
        let brokers = part.subject.client.brokers().iter().filter_map(|index| file.parts().get(*index));
        let part = part.with_declared_releases(options);
        for mut finding in check_with_brokers(&part, &brokers.collect::<Vec<_>>(), options) {
            add_value_origin(&mut finding, part.subject.client);
            findings.push(finding);
        }
    }
    policy::drop_if_read_on_other_branch(&mut findings, file.parts(), |part| {
        target.clients().nth(part).map_or_default(|branch| find_unread_settings(&branch, options))
    });

    // Compare the clients of each application.
    for members in group_by_application(target, options) {
        findings.extend(check_application(&members, options));
    }

    // A key that seems to be missing may come after a syntax error.
    if file.document().has_parse_error() {
        findings.retain(|finding| {
            file.parts()[finding.client.part].family() != Family::Java
                || policy::survives_syntax_error(finding, file.whole())
        });
    }
    findings
}

/// Merges identical findings from several clients of a file, keeping the most severe.
pub(crate) fn deduplicate(findings: Vec<Finding>, file: &ParsedFile) -> Vec<Finding> {
    let mut merged = Vec::<Finding>::new();
    let mut positions = HashMap::new();
    for mut finding in findings {
        let part = &file.clients()[finding.client.part];
        finding.name_remaining_steps(&ConcernedClients::only(ClientPart { part, file }));
        // A file without parts has one client, so there is nothing to merge.
        if file.parts().is_empty() {
            merged.push(finding);
            continue;
        }

        let position = positions.entry(finding.appearance());
        add_profile(&mut finding, part);
        match position {
            Entry::Vacant(position) => {
                position.insert(merged.len());
                merged.push(finding);
            }
            Entry::Occupied(position) if merged[*position.get()].severity < finding.severity => {
                merged[*position.get()] = finding;
            }
            Entry::Occupied(_) => {}
        }
    }
    merged
}

/// Adds the client's profile to the message.
pub(crate) fn add_profile(finding: &mut Finding, client: &Client) {
    let running = |label| {
        client.layered().map_or(Some(label), |layered| layered.application.profiles.running_example(label))
    };
    if let Some(profile) = client.profile().and_then(running) {
        finding.message.qualify(Qualifier::Profile(profile.into()));
    }
}

/// Checks a client against a broker that is configured in another file, and returns only the additional
/// findings.
pub(crate) fn check_against_broker(
    client: &ClientTarget<'_>,
    broker: &Client,
    options: &Options,
) -> Vec<Finding> {
    let without_broker = check_client(client, options);
    let mut additional = check_with_brokers(client, &[broker], options);
    additional.retain(|finding| without_broker.iter().all(|other| other.rule != finding.rule));

    let path = broker.source().name();
    for finding in &mut additional {
        finding.message.remark(format!("assuming the broker in {path}"));
        finding.advise(Clause::Note("name the producer's broker with --broker".into()));
    }
    additional
}

/// Checks a client against the settings of `brokers`. Broker settings supplied by the user are used instead,
/// if there are any.
fn check_with_brokers(client: &ClientTarget<'_>, brokers: &[&Client], options: &Options) -> Vec<Finding> {
    let configured = client.subject.client;
    let without_brokers = check_client(client, options);
    if brokers.is_empty() || options.facts != *BrokerFacts::NONE {
        return without_brokers;
    }

    let facts = BrokerFacts::from_brokers(brokers.iter().copied());
    let mut findings = check_client(client, &Options { facts, ..options.clone() });
    // A guessed release cannot be compared with that of the brokers.
    findings.retain(|finding| {
        configured.release().is_some() || !PolicyFlag::ComparesReleases.applies_to(finding)
    });

    for finding in findings.iter_mut().filter(|finding| !without_brokers.contains(finding)) {
        finding.downgrade(DowngradeReason::OtherBrokers);
    }
    findings
}

/// Adds a related location that shows where the reported value is defined. If the finding has no span, points
/// it at the client's construction site.
fn add_value_origin(finding: &mut Finding, client: &Client) {
    let definition =
        finding.at.as_ref().and_then(|at| client.entry_at(at)?.setting()?.location()?.via.clone());
    if let Some(at) = definition {
        finding.related.push(Related { file: finding.file, at, message: "the value comes from here".into() });
    }
    if finding.at.is_none() {
        finding.at = client.site();
    }
}

/// Groups a file's clients by application and profile. Yields each group that has at least two members.
fn group_by_application<'a>(
    target: &FileTarget<'a>,
    options: &Options,
) -> impl Iterator<Item = Vec<ClientTarget<'a>>> {
    let members = target.clients().filter_map(|part| {
        let client = part.subject.client;
        let name = client.layered().and_then(|layered| layered.application.id.as_deref());
        let is_member = name.is_some() || client.client_kind().is_some_and(ClientKind::is_application_client);
        let key = (client.profile(), name, client.application_offset());
        is_member.then(|| (key, part.with_declared_releases(options)))
    });
    group_by_key(members).into_iter().filter(|(_, members)| members.len() > 1).map(|(_, members)| members)
}
