//! Reports the requirements that the clients of a file do not meet.

use super::{
    condition::RequiredCondition,
    declared::Requirement,
    demand::{DemandCheck, PartRequirements},
};
use crate::{
    analysis::{
        finding::{ClientKey, Finding},
        rows::listing::{ResolvablePart, UNKNOWN_ROLE},
        rule::{
            FileTarget,
            demands::MIN_CLIENT,
            evaluation::{Evaluation, Proof},
            options::Options,
            policy,
        },
    },
    base::{
        sort::unique_in_order,
        source::{FileSpan, Source},
        version::{Family, VersionSet},
    },
    input::{
        client::{Client, EvidenceLevel, LayerSetting},
        document::{Gap, GapKind},
    },
    kafka::DeliveryGuarantee,
    model::resolve::{ClientConfig, GuaranteeStatus, ResolvedClient},
};

/// Reports the requirements that a file's clients do not meet, or cannot be proved to meet. Tests are exempt.
pub(crate) fn check_requirements(
    target: &FileTarget<'_>,
    options: &Options,
    by_part: &[PartRequirements],
    evaluation: &mut Evaluation,
) -> Vec<Finding> {
    let mut unmet = Vec::new();
    for part in ResolvablePart::all(target, options) {
        if policy::client_evidence_level(&part.input) == EvidenceLevel::Test {
            continue;
        }

        let part_requirements = &by_part[part.index];
        let mut findings = Vec::new();
        for requirement in &part_requirements.requirements {
            if requirement.covers(part.input.client) {
                check_part(&part, requirement, part_requirements, &mut findings, evaluation);
                findings.extend(check_release(&part, requirement, part_requirements, evaluation));
            }
        }

        for finding in &mut findings {
            policy::apply_to_requirement(finding, &part.input, options);
        }
        unmet.extend(findings);
    }
    unmet
}

/// Returns the guarantees that hold only because of a default of the guessed release. `is_guessed` takes the index of
/// a part, and returns whether that part's release is a guess.
pub(crate) fn assumed_guarantees(
    target: &FileTarget<'_>,
    options: &Options,
    is_guessed: &dyn Fn(usize) -> bool,
) -> Vec<(ClientKey, DeliveryGuarantee)> {
    let mut assumed = Vec::new();
    for part in ResolvablePart::all(target, options).iter().filter(|part| is_guessed(part.index)) {
        part.for_each_client(|config, client| {
            let mut add = |config: &ClientConfig<'_>, client: &ResolvedClient<'_>| {
                for guarantee in DeliveryGuarantee::for_role(client.effective.role) {
                    let GuaranteeStatus { holds, entry, .. } = client.guarantee_status(guarantee);
                    if holds == Some(true)
                        && entry.is_none()
                        && RequiredCondition::Guarantee(guarantee).failing_release(config, client).is_some()
                    {
                        assumed.push((part.key(Some(client)), guarantee));
                    }
                }
            };
            // The written answer is the proved one wherever that is known.
            let Some(config) = config.as_written() else { return add(config, client) };
            config
                .resolve_client(client.inner, client.effective.version)
                .inspect(|written| add(&config, written));
        });
    }
    assumed
}

fn check_part(
    part: &ResolvablePart<'_>,
    requirement: &Requirement,
    part_requirements: &PartRequirements,
    findings: &mut Vec<Finding>,
    evaluation: &mut Evaluation,
) {
    let file = part.input.id;
    let configured = part.input.client;
    let is_undecidable = |condition: &RequiredCondition<'_>| {
        part.has_unknown_role() && matches!(condition, RequiredCondition::Guarantee(_))
    };

    if !part_requirements.is_mention && requirement.conditions().any(|condition| is_undecidable(&condition)) {
        let first = configured.entries().next().map(|entry| entry.location());
        let finding = requirement.unverified_finding(
            file,
            first,
            &Gap::new(GapKind::ROLE, "unknown roles", UNKNOWN_ROLE),
            Some(part.key(None)),
        );
        findings.extend(finding.map(|finding| Finding { releases: part.input.releases, ..finding }));
    }

    part.for_each_client(|config, client| {
        let as_written = config.as_written();
        let written = as_written
            .as_ref()
            .and_then(|config| config.resolve_client(client.inner, client.effective.version));
        let proved = (config, client);
        let written = as_written.as_ref().zip(written.as_ref());

        for condition in requirement
            .conditions()
            .filter(|condition| condition.concerns(config, &client.effective) && !is_undecidable(condition))
        {
            let check = DemandCheck { requirement, condition, part_requirements };
            evaluation.applied.push((requirement.origin.clone(), client.effective.role));
            match check.judge(proved, written) {
                Ok(proof) => evaluation.demands.push((part.key(Some(client)), condition.demand(), proof)),
                Err(unmet) => {
                    let reports = match written {
                        Some(written) if unmet.is_written => check.report(unmet, written, part),
                        _ => check.report(unmet, proved, part),
                    };
                    for finding in reports {
                        merge_finding(findings, finding);
                    }
                }
            }
        }
    });
}

/// Checks `min-client` once for all Java clients of a part, because they share their release.
fn check_release(
    part: &ResolvablePart<'_>,
    requirement: &Requirement,
    part_requirements: &PartRequirements,
    evaluation: &mut Evaluation,
) -> Option<Finding> {
    let (Some(release), Some(_)) = (&part_requirements.release, &requirement.min_client) else { return None };
    let mut clients = Vec::new();
    let mut releases = VersionSet::NONE;
    part.for_each_client(|_, client| {
        let effective = &client.effective;
        if effective.version.family() == Family::Java && effective.role.client().is_some() {
            clients.push((part.key(Some(client)), effective.role));
            releases = releases.union(VersionSet::one(effective.version));
        }
    });
    let (keys, roles): (Vec<_>, Vec<_>) = unique_in_order(clients).into_iter().unzip();
    if keys.is_empty() {
        return None;
    }

    let at = place_of_client(part.input.client);
    let overruled = part_requirements.overruled_for(requirement);
    let Some(finding) = requirement.release_finding(release, overruled, (part.input.id, at), keys.clone())
    else {
        evaluation.demands.extend(keys.into_iter().map(|key| (key, MIN_CLIENT, Proof::Proved)));
        return None;
    };
    Some(Finding { releases, roles: unique_in_order(roles), ..finding })
}

/// Returns the call that creates a client, or else its first line outside the files that declared clients share. That is
/// the same in every profile, so one exception covers them all.
fn place_of_client(client: &Client) -> Option<FileSpan> {
    let Some(layered) = client.layered() else {
        return client.entries().next().map(|entry| entry.location());
    };
    let is_own = |source: &Source| {
        client.declared().is_none_or(|declared| declared.own_files().any(|own| own.name() == source.name()))
    };
    let mut lines = layered.settings().filter_map(LayerSetting::location);
    let first = lines.find(|at| layered.code.call.is_none() && is_own(at.source()));
    first.map(|at| at.source().at(at.entry().span())).or_else(|| client.site())
}

/// Adds `new` to `findings`, or merges its release and client into an equal finding.
fn merge_finding(findings: &mut Vec<Finding>, new: Finding) {
    let overriding = |finding: &Finding| finding.shortfall.as_ref()?.overriding.clone();
    let is_equal = |existing: &&mut Finding| {
        (&existing.at, &existing.message) == (&new.at, &new.message)
            && overriding(existing) == overriding(&new)
    };
    let Some(existing) = findings.iter_mut().find(is_equal) else { return findings.push(new) };

    existing.add_clients_falling_short(&new);
    existing.releases = existing.releases.union(new.releases);
    existing.fix.take_if(|fix| new.fix.as_ref() != Some(fix));
    existing.roles.extend(new.roles.first().filter(|role| !existing.roles.contains(role)));
    existing.inner.extend(new.inner.into_iter().next().filter(|inner| !existing.inner.contains(inner)));
}
