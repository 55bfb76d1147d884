//! Compares the policies that two revisions of a project apply to one file.

mod saved_inputs;

use std::{collections::BTreeSet, path::Path, sync::Arc};

use super::{config::FailOn, layers::Project, selection::Selection, settings::Settings};
use crate::{
    analysis::{
        finding::Severity,
        rows::Requirement,
        rule::{Rule, ValueConstraint, definition::FileRule, demands::MIN_CLIENT, former_ids::FormerId},
    },
    base::{
        text::{and_more, join_and},
        version::{Family, Version},
    },
    input::{deployments::declared::DeclaredBlock, document::ServiceName},
    kafka::{DeliveryGuarantee, Role},
};

/// The maximum number of rules that a description names.
const MAX_NAMED_RULES: usize = 3;

/// A file in one revision of a project.
#[derive(Clone, Copy)]
pub(crate) struct GovernedFile<'a> {
    pub(crate) project: &'a Project,
    pub(crate) path: &'a Path,
    /// The service that the file configures, if it is known.
    pub(crate) service: Option<ServiceName<'a>>,
    /// The roles of the file's clients.
    pub(crate) roles: &'a [Role],
    /// Whether the release of one of the file's clients is assumed.
    pub(crate) is_release_assumed: bool,
}

impl GovernedFile<'_> {
    /// Describes each way in which the file's policy is less strict than it was `before`.
    pub(crate) fn weakenings_since(self, before: Self) -> Vec<String> {
        if before.project.excluded(before.path).is_some() {
            return Vec::new();
        }
        if let Some(glob) = self.project.excluded(self.path) {
            return vec![format!("excluding `{}` disables all checks", glob.value)];
        }

        let old = before.project.settings(before.path);
        let new = self.project.settings(self.path);
        let mut weakenings = self.dropped_demands(before);
        if old.role.value != new.role.value {
            weakenings
                .extend(before.roles.iter().filter_map(|role| self.describe_removed_role(*role, before)));
        }

        weakenings.extend(weaker_rules(&old, &new));
        if Selection::of(&old).rules.contains(Rule::of(FileRule::TransactionTimeoutDoesNotFit)) {
            weakenings
                .extend(saved_inputs::weakenings((before.project, before.path), (self.project, self.path)));
        }

        let old_level = old.fail_on.value;
        let level = new.fail_on.value;
        if old_level.min_severity().is_some_and(|old| level.min_severity().is_none_or(|new| new > old)) {
            weakenings.push(format!("`fail-on` is `{}` instead of `{}`", level.name(), old_level.name()));
        }
        if before.project.fails_on_unchecked() && !self.project.fails_on_unchecked() {
            weakenings.push("`fail-on-unchecked` is no longer set".into());
        }

        if !before.project.allows_comments() && self.project.allows_comments() {
            weakenings.push("`suppression-comments` is no longer false".into());
        }

        let is_kept = |old: &DeclaredBlock| self.project.properties_blocks().any(|new| new.continues(old));
        if before.project.properties_blocks().any(|old| old.matches(before.path) && !is_kept(old)) {
            weakenings.push("a [[properties]] block is removed or edited".into());
        }
        if old.complete.value && !new.complete.value {
            weakenings.push("`complete` is no longer set".into());
        }

        let [old_place, place] = [before, self]
            .map(|file| file.project.client_from().map(|(from, _)| (from.path(), &from.key.value)));
        if old_place.is_some() && old_place != place {
            weakenings.push("`client-from` is removed or edited".into());
        }

        let detected = Settings::default().client.value;
        let is_client_removed = old.client.value != detected && new.client.value == detected;
        if is_client_removed && self.is_release_assumed && !before.is_release_assumed {
            weakenings.push("`client` no longer names a release, so one is assumed".into());
        }
        weakenings
    }

    /// Says what a changed `role` removes a client from, if the file no longer has that client.
    fn describe_removed_role(self, role: Role, before: Self) -> Option<String> {
        if role == Role::Shared || self.roles.contains(&role) {
            return None;
        }

        let is_listed = !matches!(role, Role::Admin | Role::Broker | Role::ShareConsumer);
        let place = if before.requirements(false).iter().any(|old| old.stops_checking(role, self.roles)) {
            "a requirement"
        } else if is_listed {
            "the comparison"
        } else {
            return None;
        };
        Some(format!("a changed `role` removes the {role} client from {place}"))
    }

    /// Returns the file's enforced requirements. If its service is unknown, `keeps_undecided` says whether those for
    /// named services are included.
    fn requirements(self, keeps_undecided: bool) -> Vec<Arc<Requirement>> {
        let mut requirements = self.project.requirements_of(self.path, self.service);
        if self.service.is_none() && !keeps_undecided {
            requirements.retain(|requirement| requirement.services.is_empty());
        }
        requirements.retain(|requirement| !requirement.is_unenforced);
        requirements
    }

    fn dropped_demands(self, before: Self) -> Vec<String> {
        let current = self.requirements(true);
        let mut announced = self.project.requirements_of(self.path, self.service);
        announced.retain(|requirement| requirement.is_unenforced);

        let mut dropped = Vec::new();
        for old in before.requirements(false) {
            for demand in Demand::all_of(&old) {
                let kept: Vec<_> = current.iter().filter(|new| demand.follows_from(new)).collect();
                if kept.is_empty() && announced.iter().any(|new| demand.follows_from(new)) {
                    dropped.push(format!("`{}` is no longer enforced", demand.name()));
                    continue;
                }
                if old.message.is_some() && !kept.is_empty() && kept.iter().all(|new| new.message.is_none()) {
                    dropped.push(format!("`{}` no longer has a `message`", demand.name()));
                }
                if !old.accepts_written && !kept.is_empty() && kept.iter().all(|new| new.accepts_written) {
                    dropped.push(demand.describe_removal() + " with proof, but only as written");
                    continue;
                }

                // A new block that accepts less must not stand in for the old one in some profiles.
                let kept: Vec<_> =
                    kept.into_iter().filter(|new| old.accepts_written || !new.accepts_written).collect();
                if kept.iter().any(|new| new.profiles.is_empty()) {
                    continue;
                }

                let is_kept = |name: &&String| kept.iter().any(|new| new.profiles.contains(name));
                let lost: Vec<_> = old.profiles.iter().filter(|name| !is_kept(name)).collect();
                let scope = if kept.is_empty() {
                    String::new()
                } else if old.profiles.is_empty() {
                    " in every profile".into()
                } else if lost.is_empty() {
                    continue;
                } else {
                    format!(" in {}", join_and(&lost))
                };
                dropped.push(demand.describe_removal() + &scope);
            }
        }
        dropped
    }
}

/// The smallest part of a requirement. The bounds of a range are separate, since two blocks may set them.
#[derive(Clone, Copy)]
enum Demand<'a> {
    Guarantee(DeliveryGuarantee),
    Release(Version),
    /// A list of values, or a pattern.
    OneOf(&'static str, &'a ValueConstraint),
    AtLeast(&'static str, i64),
    AtMost(&'static str, i64),
}

impl<'a> Demand<'a> {
    fn all_of(requirement: &'a Requirement) -> impl Iterator<Item = Self> {
        let settings = requirement.named_settings().flat_map(|(key, allowed)| match allowed {
            ValueConstraint::OneOf(_) | ValueConstraint::Pattern(..) => {
                [Some(Self::OneOf(key, allowed)), None]
            }
            ValueConstraint::Range { min, max } => {
                [min.map(|min| Self::AtLeast(key, min)), max.map(|max| Self::AtMost(key, max))]
            }
        });
        let guarantees = requirement.guarantees.iter().copied().map(Self::Guarantee);
        guarantees.chain(requirement.min_client.map(Self::Release)).chain(settings.flatten())
    }

    /// Whether every client that meets `requirement` also meets this demand.
    fn follows_from(self, requirement: &Requirement) -> bool {
        use DeliveryGuarantee::{AcksAll, Idempotent, Ordered, Transactional};
        Demand::all_of(requirement).any(|other| match (self, other) {
            (
                Self::Guarantee(AcksAll | Ordered | Idempotent),
                Demand::Guarantee(Idempotent | Transactional),
            ) => true,
            (Self::Guarantee(old), Demand::Guarantee(new)) => old == new,
            (Self::Release(old), Demand::Release(new)) => new >= old,
            // Whether one pattern includes another is not decided, so any edit counts.
            (
                Self::OneOf(key, ValueConstraint::Pattern(old, _)),
                Demand::OneOf(other, ValueConstraint::Pattern(new, _)),
            ) => key == other && old == new,
            (Self::AtLeast(key, old), Demand::AtLeast(other, new)) => key == other && new >= old,
            (Self::AtMost(key, old), Demand::AtMost(other, new)) => key == other && new <= old,
            (_, Demand::OneOf(key, ValueConstraint::OneOf(values))) => {
                values.iter().all(|value| self.is_met_by(key, value))
            }
            _ => false,
        })
    }

    fn is_met_by(self, key: &'static str, value: &str) -> bool {
        let number = value.parse::<i64>().ok();
        match self {
            Self::Guarantee(_) | Self::Release(_) => false,
            Self::OneOf(demanded, allowed) => demanded == key && allowed.contains(key, value, Family::Java),
            Self::AtLeast(demanded, min) => demanded == key && number.is_some_and(|number| number >= min),
            Self::AtMost(demanded, max) => demanded == key && number.is_some_and(|number| number <= max),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Self::Guarantee(guarantee) => guarantee.name(),
            Self::Release(_) => MIN_CLIENT,
            Self::OneOf(key, _) | Self::AtLeast(key, _) | Self::AtMost(key, _) => key,
        }
    }

    fn describe_removal(self) -> String {
        let values = match self {
            Self::Guarantee(_) => String::new(),
            Self::Release(minimum) => {
                return format!("kafka-clients {minimum} or later is no longer required");
            }
            Self::OneOf(_, allowed) => format!(" to be {allowed}"),
            Self::AtLeast(_, min) => format!(" to be at least {min}"),
            Self::AtMost(_, max) => format!(" to be at most {max}"),
        };
        format!("`{}` is no longer required{values}", self.name())
    }
}

/// Describes the rules that are disabled or less severe.
fn weaker_rules(old: &Settings, new: &Settings) -> impl Iterator<Item = String> + use<> {
    let before = Selection::of(old);
    let now = Selection::of(new);
    let mut disabled = before.rules;
    disabled.remove(now.rules);
    let mut disabled: Vec<&str> = disabled.iter().map(|rule| rule.id).collect();
    disabled.extend(ignored_former_ids(new).difference(&ignored_former_ids(old)));
    let is_lowered = |rule: &&Rule| {
        // Without a configured severity, a requirement finding fails the run even if `fail-on` is `error`. It
        // therefore counts as an error.
        let is_error = Rule::reports_requirement(rule.id) && new.fail_on.value == FailOn::Error;
        let (usual, highest) =
            if is_error { (Severity::Error, Severity::Error) } else { (rule.severity, rule.severest) };
        let (old, new) = (before.configured_severity(rule), now.configured_severity(rule));
        old != new && new.unwrap_or(usual) < old.unwrap_or(highest)
    };
    let lowered: Vec<&str> =
        before.rules.and(now.rules).iter().filter(is_lowered).map(|rule| rule.id).collect();
    let verb = if disabled.len() == 1 { "is" } else { "are" };
    let disabled = name_rules(&disabled).map(|rules| format!("{rules} {verb} disabled"));
    disabled.into_iter().chain(name_rules(&lowered).map(|rules| format!("the severity of {rules} is lower")))
}

fn ignored_former_ids(settings: &Settings) -> BTreeSet<&str> {
    let ignored = settings.steps.iter().filter(|step| !step.applies).map(|step| step.rule.value.as_str());
    ignored.filter(|name| FormerId::find(name).is_some()).collect()
}

fn name_rules(ids: &[&str]) -> Option<String> {
    if ids.is_empty() {
        return None;
    }
    let named: Vec<String> = ids.iter().take(MAX_NAMED_RULES).map(|id| format!("`{id}`")).collect();
    match ids.len() - named.len() {
        0 => Some(join_and(&named)),
        others => Some(named.join(", ") + &and_more(others)),
    }
}
