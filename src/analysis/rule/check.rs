//! Checks a file: each of its clients on each release, then the clients of each application together.

use std::collections::{HashMap, hash_map::Entry};

use super::{
    advice::Clause,
    client_check::check_client,
    definition::PolicyFlag,
    facts::BrokerFacts,
    group::check_application,
    options::Options,
    policy::{self, DowngradeReason, Violation},
    steps::ClientPart,
    target::{CheckTarget, File},
};
use crate::{
    analysis::finding::{Finding, Related},
    base::sort::group_by_key,
    base::version::{Family, VersionSet},
    input::document::{ClientKind, Document},
};

/// Checks a file against the releases in `clients` and returns its findings. The file's classification is
/// trusted as if the user had specified the role.
pub fn check(file: &File<'_>, clients: VersionSet, options: &Options) -> Vec<Finding> {
    deduplicate(check_each_client(&CheckTarget::new(file, clients), options), file.document)
}

/// Checks each client of a file. A mistake that several clients share produces one violation per client.
pub(crate) fn check_each_client(target: &CheckTarget<'_>, options: &Options) -> Vec<Violation> {
    let document = target.file.document;
    if document.parts().is_empty() {
        return check_client(target, options);
    }

    // Check each client, together with the brokers that the same file configures for it.
    let mut violations = Vec::new();
    for (client, part) in target.parts().enumerate() {
        let brokers = part.file.document.brokers().iter().filter_map(|index| document.parts().get(*index));
        let part = part.with_declared_releases(options);
        for mut violation in check_with_brokers(&part, &brokers.collect::<Vec<_>>(), options) {
            add_value_origin(&mut violation.finding, part.file.document);
            violations.push(Violation { client, ..violation });
        }
    }

    // Compare the clients of each application. Such a violation has the index of a member, not yet of a part.
    for (parts, members) in group_by_application(target, options) {
        for violation in check_application(&members, options) {
            violations.push(Violation { client: parts[violation.client], ..violation });
        }
    }

    // A key that seems to be missing may come after a syntax error.
    if document.has_parse_error() {
        violations.retain(|violation| {
            document.parts()[violation.client].family() != Family::Java
                || policy::survives_syntax_error(&violation.finding, document)
        });
    }
    violations
}

/// Merges identical findings from several clients of a file, keeping the most severe.
pub(crate) fn deduplicate(violations: Vec<Violation>, document: &Document) -> Vec<Finding> {
    let mut findings = Vec::<Finding>::new();
    let mut positions = HashMap::new();
    for violation in violations {
        let client = violation.client;
        let finding =
            violation.into_finding(ClientPart { part: &document.parts_or_self()[client], file: document });
        // A file without parts has one client, so there is nothing to merge.
        let Some(part) = document.parts().get(client) else {
            findings.push(finding);
            continue;
        };

        match positions.entry((finding.rule, finding.span, finding.message.clone())) {
            Entry::Vacant(position) => {
                position.insert(findings.len());
                findings.push(with_profile_suffix(finding, part));
            }
            Entry::Occupied(position) if findings[*position.get()].severity < finding.severity => {
                findings[*position.get()] = with_profile_suffix(finding, part);
            }
            Entry::Occupied(_) => {}
        }
    }
    findings
}

/// Adds the client's profile to the message.
pub(crate) fn with_profile_suffix(mut finding: Finding, client: &Document) -> Finding {
    let running =
        |label| client.client().map_or(Some(label), |layered| layered.profiles.running_example(label));
    if let Some(profile) = client.profile(None).and_then(running) {
        let message = finding.message;
        let profile = profile.escape_debug();
        finding.message = if message.ends_with('?') {
            format!("{message} (under profile {profile})")
        } else {
            format!("{message}, under profile {profile}")
        };
    }
    finding
}

/// Checks a client against a broker that is configured in another file, and returns only the additional
/// violations.
pub(crate) fn check_against_broker(
    client: &CheckTarget<'_>,
    broker: &Document,
    options: &Options,
) -> Vec<Violation> {
    let without_broker = check_client(client, options);
    let mut additional = check_with_brokers(client, &[broker], options);
    additional
        .retain(|violation| without_broker.iter().all(|other| other.finding.rule != violation.finding.rule));

    let path = broker.source().name();
    for violation in &mut additional {
        violation.finding.message = format!("{} (assuming the broker in {path})", violation.finding.message);
        violation.advise(Clause::Note("name the producer's broker with --broker".into()));
    }
    additional
}

/// Checks a client against the settings of `brokers`. Broker settings supplied by the user are used instead,
/// if there are any.
fn check_with_brokers(client: &CheckTarget<'_>, brokers: &[&Document], options: &Options) -> Vec<Violation> {
    let document = client.file.document;
    let without_brokers = check_client(client, options);
    if brokers.is_empty() || options.facts != *BrokerFacts::NONE {
        return without_brokers;
    }

    let facts = BrokerFacts::from_brokers(brokers.iter().copied());
    let mut violations = check_client(client, &Options { facts, ..options.clone() });
    // A guessed release cannot be compared with that of the brokers.
    violations.retain(|violation| {
        document.release().is_some() || !PolicyFlag::ComparesReleases.applies_to(&violation.finding)
    });

    for violation in violations.iter_mut().filter(|violation| !without_brokers.contains(violation)) {
        violation.downgrade(DowngradeReason::OtherBrokers);
    }
    violations
}

/// Adds a related location that shows where the reported value is defined. If the finding has no span, points
/// it at the client's construction site.
fn add_value_origin(finding: &mut Finding, document: &Document) {
    let definition = finding.span.and_then(|span| {
        let via = document.entry_at(span.start)?.setting()?.location()?.via.as_ref()?;
        document.source_map()?.global_span(&via.source, via.span)
    });
    if let Some(span) = definition {
        finding.related.push(Related {
            file: finding.file,
            span,
            message: "the value comes from here".into(),
        });
    }

    finding.span = finding.span.or_else(|| document.client()?.site);
}

/// Groups a file's clients by application and profile. Yields the part indices and the clients of each group
/// that has at least two members.
fn group_by_application<'a>(
    target: &CheckTarget<'a>,
    options: &Options,
) -> impl Iterator<Item = (Vec<usize>, Vec<CheckTarget<'a>>)> {
    let members = target.parts().enumerate().filter_map(|(index, part)| {
        let document = part.file.document;
        let name = document.client().and_then(|client| client.application.as_deref());
        let is_member =
            name.is_some() || document.client_kind().is_some_and(ClientKind::is_application_client);
        let key = (document.profile(None), name, document.application());
        is_member.then(|| (key, (index, part.with_declared_releases(options))))
    });
    group_by_key(members)
        .into_iter()
        .filter(|(_, members)| members.len() > 1)
        .map(|(_, members)| members.into_iter().unzip())
}
