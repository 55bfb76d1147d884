//! Judges one demand of a requirement for one client, by its proved or its written answer.

use std::sync::Arc;

use super::{
    condition::RequiredCondition,
    declared::Requirement,
    help,
    release::ClientRelease,
    remedy::{explicit_setting, find_remedy},
};
use crate::{
    analysis::{
        finding::{Finding, InnerClient, OverridePlace, Shortfall},
        rows::listing::ResolvablePart,
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding::engine_finding,
            evaluation::Proof,
        },
    },
    base::version::{Version, VersionSet},
    input::client::Caveat,
    model::resolve::{Basis, ClientConfig, GuaranteeStatus, ResolvedClient},
};

/// The requirements of one part of a file.
pub(crate) struct PartRequirements {
    pub(crate) requirements: Vec<Arc<Requirement>>,
    /// Whether the part's release is a guess, so that its defaults prove nothing.
    pub(crate) is_release_guessed: bool,
    /// Whether the release is a guess because the build names one that is newer than all known releases.
    pub(crate) is_release_newer: bool,
    /// The part's release of the Java client, if a requirement has a minimum.
    pub(crate) release: Option<ClientRelease>,
    /// Whether the part only says how the clients of other rows connect.
    pub(crate) is_mention: bool,
    /// The releases that a nested `client` replaces, and the inherited requirements that must hold on them too.
    pub(crate) overruled: Option<(VersionSet, Vec<Arc<Requirement>>)>,
}

impl PartRequirements {
    /// Returns the replaced releases on which `requirement` must hold too.
    pub(super) fn overruled_for(&self, requirement: &Requirement) -> VersionSet {
        let overruled = self
            .overruled
            .as_ref()
            .filter(|(_, inherited)| inherited.iter().any(|other| other.origin == requirement.origin));
        overruled.map_or(VersionSet::NONE, |(releases, _)| *releases)
    }
}

/// A client with the configuration that it was resolved from.
type Subject<'r, 'a, 'c> = (&'r ClientConfig<'a>, &'r ResolvedClient<'c>);

/// The reason why a client does not meet a demand.
pub(super) struct Unmet {
    /// Whether `status` is the written answer.
    pub(super) is_written: bool,
    status: GuaranteeStatus,
    /// The variant of the message, if the demand is not proved.
    variant: Variant,
}

impl Unmet {
    /// Whether a written line rules the demand out.
    fn is_written_no(&self) -> bool {
        self.status.holds == Some(false) && self.status.entry.is_some()
    }
}

pub(super) struct DemandCheck<'a> {
    pub(super) requirement: &'a Requirement,
    pub(super) condition: RequiredCondition<'a>,
    pub(super) part_requirements: &'a PartRequirements,
}

impl DemandCheck<'_> {
    /// Returns how the demand is met. `written` is the client without its outside sources, if it has any.
    pub(super) fn judge(
        &self,
        proved: Subject<'_, '_, '_>,
        written: Option<Subject<'_, '_, '_>>,
    ) -> Result<Proof, Unmet> {
        let Some(written) = written else { return self.evaluate(proved) };
        let (config, client) = proved;
        if self.condition.evaluate(config, client).holds.is_some() {
            return self.evaluate(proved);
        }

        let as_written = self.evaluate(written).map_err(|unmet| Unmet { is_written: true, ..unmet });
        let accepts_written = self.requirement.accepts_written;
        match as_written {
            Ok(_) if accepts_written => Ok(Proof::AsWritten),
            Err(mut unmet) if unmet.is_written_no() => {
                unmet.status.because.push_str(", as written");
                Err(unmet)
            }
            Err(mut unmet) if accepts_written => {
                // A no that rests on a default is not certain, because an outside source may replace the default.
                unmet.status.holds = None;
                Err(unmet)
            }
            _ => self.evaluate(proved).map_err(|unmet| {
                let variant = match (&as_written, unmet.variant) {
                    (Ok(_), Variant::Below) => Variant::OutsideBelow,
                    (Ok(_), Variant::Code) => Variant::OutsideCode,
                    (Ok(_), _) => Variant::Outside,
                    (Err(other), Variant::Missing)
                        if other.status.holds.is_some()
                            || matches!(other.variant, Variant::Guessed | Variant::Newer) =>
                    {
                        Variant::OutsideDefault
                    }
                    (Err(_), variant) => variant,
                };
                Unmet { variant, ..unmet }
            }),
        }
    }

    fn evaluate(&self, (config, client): Subject<'_, '_, '_>) -> Result<Proof, Unmet> {
        let Self { requirement, condition, part_requirements } = *self;
        let status = condition.evaluate(config, client);
        let unproved = |variant, because| Unmet {
            is_written: false,
            variant,
            status: GuaranteeStatus { holds: None, value: None, because, basis: Basis::Other, ..status },
        };
        if status.holds != Some(true) {
            return Err(Unmet { is_written: false, variant: self.variant(client, &status), status });
        }

        // The defaults of a guessed release prove nothing.
        if part_requirements.is_release_guessed
            && status.entry.is_none()
            && let Some(other) = condition.failing_release(config, client)
        {
            let name = status.key.name();
            let other = VersionSet::one(other).format_with_library();
            if part_requirements.is_release_newer {
                let because = format!("{name} is not set, and the defaults of the newer release are unknown");
                return Err(unproved(Variant::Newer, because));
            }
            return Err(unproved(
                Variant::Guessed,
                format!("{name} is not set, and {other} would not meet it"),
            ));
        }

        // An inherited requirement must also hold on the releases that a nested `client` replaces.
        let fails_on = |version: &Version| {
            config
                .resolve_one(client.inner, *version)
                .is_some_and(|other| condition.is_met_by(&other) == Some(false))
        };
        let Some(other) = part_requirements.overruled_for(requirement).iter().rfind(fails_on) else {
            return Ok(Proof::Proved);
        };
        let other = VersionSet::one(other).format_with_library();
        Err(unproved(
            Variant::Overruled,
            format!("a nested `client` replaces {other}, which would not meet it"),
        ))
    }

    fn caveat<'s>(&self, client: &'s ResolvedClient<'_>) -> Option<&'s Caveat> {
        client.effective.deciding_caveat(self.condition.guarantee()?)
    }

    fn variant(&self, client: &ResolvedClient<'_>, status: &GuaranteeStatus) -> Variant {
        let is_missing = matches!(self.condition, RequiredCondition::Setting(..))
            && client.effective.setting(status.key).is_none();
        match self.caveat(client) {
            Some(caveat) if caveat.remedy.is_some() => Variant::Caveat,
            None if status.holds.is_none() && !is_missing => help::for_unknown_setting(client, status.key),
            None if !is_missing => Variant::Unknown,
            _ => Variant::Missing,
        }
    }

    /// Returns one finding for each override that is responsible, so that an exception for one does not hide another.
    pub(super) fn report(
        &self,
        unmet: Unmet,
        subject: Subject<'_, '_, '_>,
        part: &ResolvablePart<'_>,
    ) -> Vec<Finding> {
        let overrides = match self.condition {
            RequiredCondition::Serializer(key, _) => {
                subject.1.overrides_where(|line| unmet.status.holds.is_none() && line.key == key.name)
            }
            _ => subject.1.deciding_overrides(self.condition.guarantee(), &unmet.status),
        };
        if overrides.is_empty() {
            return vec![self.finding(unmet, subject, part)];
        }

        let findings = overrides.into_iter().map(|line| {
            let status = GuaranteeStatus {
                because: line.reason.clone(),
                value: None,
                basis: Basis::Other,
                ..unmet.status
            };
            let mut finding =
                self.finding(Unmet { status, variant: Variant::Override, ..unmet }, subject, part);
            if let Some(facts) = &mut finding.shortfall {
                facts.overriding = Some(OverridePlace {
                    file: line.at.source.name().into(),
                    span: line.at.span,
                    gap: line.gap,
                });
                facts.is_set = true;
                facts.has_caveat = false;
            }
            finding
        });
        findings.collect()
    }

    fn finding(
        &self,
        unmet: Unmet,
        (config, client): Subject<'_, '_, '_>,
        part: &ResolvablePart<'_>,
    ) -> Finding {
        let Self { requirement, condition, .. } = *self;
        let Unmet { status: GuaranteeStatus { holds, key, entry, because, basis, .. }, variant, .. } = unmet;
        let file = part.input.id;
        let role = client.effective.role;
        let caveat = self.caveat(client);
        let name = if condition.is_foreign_setting() { condition.demand() } else { key.name() };

        // Name the role only for a guarantee, so that a setting shared by all roles of a file gives one finding.
        let noun = if matches!(condition, RequiredCondition::Guarantee(_)) { role.name() } else { "client" };
        let mut details = requirement.message_details(condition.to_string(), noun, &because);
        details.variant = Some(variant);

        let is_written_no = holds.is_some() || condition.is_met_by(&client.effective) == Some(false);
        if let Some(caveat) = caveat {
            details.arguments.extend(caveat.remedy.clone().map(|line| (Argument::Meant, line)));
            details.corrections.extend(caveat.correction.clone());
        } else if is_written_no
            && let Some(remedy) = find_remedy(requirement, condition, config, client, file)
        {
            details.arguments.push((Argument::Meant, remedy.text));
            if holds.is_some() {
                details.edits.extend(remedy.edits);
            }
        } else if holds.is_none() && help::names_setting(variant) {
            details.arguments.push((Argument::Meant, explicit_setting(condition, key, name, config, client)));
        }
        // The other helps ask for a review, a flag or an exception, which change no client.
        if holds.is_some() || variant == Variant::Caveat || help::names_setting(variant) {
            details.corrections.extend(condition.correction(config, client));
        }

        let entry = entry.map(|entry| part.input.client.entry(entry));
        let broken_rule =
            if holds.is_some() { FileRule::RequirementNotMet } else { FileRule::RequirementNotProved };
        let finding = Finding {
            keys: vec![entry.map_or(name, |entry| entry.raw_key()).into()],
            roles: vec![role],
            inner: Vec::from_iter(client.inner.map(|inner| InnerClient {
                of: inner.of.into(),
                role,
                is_late: false,
            })),
            releases: VersionSet::one(client.effective.version),
            ..engine_finding(broken_rule, file, entry.map(|entry| entry.location()), &details)
        };

        let facts = Shortfall::of_requirement(vec![condition.demand()], &details);
        let shortfall = Shortfall {
            is_set: entry.is_some(),
            is_certain: holds.is_some(),
            fails_to_start: basis == Basis::FailsToStart,
            clients: vec![part.key(Some(client))],
            ..facts.caused_by(key, client.effective.setting(key), caveat.is_some())
        };
        requirement.complete(finding, shortfall)
    }
}
