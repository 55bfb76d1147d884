//! Checks clients against the guarantees and settings that a project requires.

use std::{fmt, sync::Arc};

use super::{
    clients::{ResolvablePart, UNKNOWN_ROLE},
    definition::{Argument, FileRule, Rule, Variant},
    evaluation::{ClientKey, Evaluation, Proof},
    message::{Details, Rendered},
    options::Options,
    policy::{self, Violation},
    required_edit,
    required_value::{PROCESSING_GUARANTEE, ValueConstraint},
    shortfall::Shortfall,
    target::CheckTarget,
};
use crate::{
    analysis::finding::{Edit, FileId, Finding, InnerClient},
    base::{
        source::Span,
        stage::{is_before_production, is_production, means_production},
        text::join_or,
        version::{Family, Version, VersionSet},
    },
    input::{
        client::EvidenceLevel,
        config_source::is_application_file,
        document::{Document, NewEntry},
    },
    kafka::{DeliveryGuarantee, KeyId, Role, Value, key},
    model::{
        effective::{Effective, SetBy, StartupVerdict},
        resolve::{ClientConfig, GuaranteeStatus, ResolvedClient},
    },
};

/// The guarantees and settings that a project requires of a set of clients.
#[derive(Debug, Default)]
pub(crate) struct Requirement {
    /// The place where the requirement is declared: `ackward.toml:3` or `the command line`.
    pub(crate) origin: String,
    /// The offset of the declaration, which tells apart several on one line.
    pub(crate) offset: usize,
    /// The services that the requirement applies to. Empty means all services.
    pub(crate) services: Vec<String>,
    /// The profiles that the requirement applies to. Empty means all profiles.
    pub(crate) profiles: Vec<String>,
    /// The profiles that the requirement's fixes may change. Empty means all profiles.
    pub(crate) editable_profiles: Vec<String>,
    pub(crate) guarantees: Vec<DeliveryGuarantee>,
    pub(crate) settings: Vec<(KeyId, ValueConstraint)>,
    /// The values of `processing.guarantee` that Streams applications may have.
    pub(crate) processing: Option<ValueConstraint>,
}

/// The requirements of one part of a file.
pub(crate) struct PartRequirements {
    pub(crate) requirements: Vec<Arc<Requirement>>,
    /// Whether the part's release is a guess, so that its defaults prove nothing.
    pub(crate) is_release_guessed: bool,
    /// Whether the preset has no finding for a demand that holds only on the guessed release.
    pub(crate) accepts_guess: bool,
    /// The releases that a nested `client` replaces, and the inherited requirements that must hold on them too.
    pub(crate) overruled: Option<(VersionSet, Vec<Arc<Requirement>>)>,
}

impl PartRequirements {
    /// Returns the replaced releases on which `requirement` must hold too.
    fn overruled_for(&self, requirement: &Requirement) -> VersionSet {
        let overruled = self
            .overruled
            .as_ref()
            .filter(|(_, inherited)| inherited.iter().any(|one| one.origin == requirement.origin));
        overruled.map_or(VersionSet::NONE, |(releases, _)| *releases)
    }
}

/// One guarantee or setting of a requirement.
#[derive(Clone, Copy)]
enum RequiredCondition<'a> {
    Guarantee(DeliveryGuarantee),
    Setting(KeyId, &'a ValueConstraint),
    Processing(&'a ValueConstraint),
}

impl RequiredCondition<'_> {
    /// Returns the name by which a suppression comment refers to this condition.
    fn demand(self) -> &'static str {
        match self {
            Self::Guarantee(guarantee) => guarantee.name(),
            Self::Setting(key, _) => key.name(),
            Self::Processing(_) => PROCESSING_GUARANTEE,
        }
    }

    const fn guarantee(self) -> Option<DeliveryGuarantee> {
        if let Self::Guarantee(guarantee) = self { Some(guarantee) } else { None }
    }

    fn applies_to(self, role: Role) -> bool {
        match self {
            Self::Guarantee(guarantee) => guarantee.role() == role,
            Self::Setting(key, _) => role.client().is_some_and(|client| key.is_known_to(client)),
            Self::Processing(_) => role == Role::Streams,
        }
    }

    /// Whether the condition concerns `client`. A setting that the Java client lacks concerns only the libraries
    /// that have it.
    fn concerns(self, config: &ClientConfig<'_>, client: &Effective<'_>) -> bool {
        let families = [Family::Java, client.version.family()];
        match self {
            Self::Processing(_) => self.applies_to(config.role) && client.role == Role::Producer,
            Self::Setting(key, _) if families.iter().all(|family| key.counterpart(*family).is_none()) => {
                false
            }
            _ => self.applies_to(client.role),
        }
    }

    fn is_met_by(self, client: &Effective<'_>) -> Option<bool> {
        match self {
            Self::Guarantee(guarantee) => guarantee.is_provided_by(client),
            Self::Setting(key, allowed) => allowed.check(key, client).1,
            Self::Processing(_) => None,
        }
    }

    fn evaluate(self, config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> GuaranteeStatus {
        match self {
            Self::Guarantee(guarantee) => client.guarantee_status(guarantee),
            Self::Setting(key, allowed) => {
                let ((key, holds), family) =
                    (allowed.check(key, &client.effective), client.effective.version.family());
                let mut status = client.status_for_key(key, holds);
                if key.counterpart(family).is_none() {
                    status.because = format!("ackward reads no counterpart of {} in {family}", key.name());
                }
                status
            }
            Self::Processing(allowed) => allowed.check_processing(config, client),
        }
    }

    /// Returns the newest release on which the client starts, supports the features that it asks for, and still
    /// fails the condition.
    fn failing_release(self, config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> Option<Version> {
        let is_set = |key: &KeyId| client.effective.setting(*key).is_some_and(|setting| setting.by.is_some());
        let features = [key::ENABLE_IDEMPOTENCE, key::TRANSACTIONAL_ID, key::ISOLATION_LEVEL];
        VersionSet::all_of(client.effective.version.family()).iter().rfind(|version| {
            config.resolve_one(client.inner, *version).is_some_and(|other| {
                self.is_met_by(&other) == Some(false)
                    && other.construction().verdict != StartupVerdict::Refuses
                    && features.into_iter().filter(is_set).all(|key| other.setting(key).is_some())
            })
        })
    }

    fn remedies(self, client: &Effective<'_>) -> Vec<(KeyId, String)> {
        match self {
            Self::Guarantee(guarantee) => {
                guarantee.remedies().iter().map(|(key, value)| (*key, (*value).to_owned())).collect()
            }
            Self::Setting(key, allowed) => Vec::from_iter(
                allowed.nearest_value(client.value(key).and_then(Value::as_number)).map(|to| (key, to)),
            ),
            Self::Processing(_) => Vec::new(),
        }
    }
}

impl fmt::Display for RequiredCondition<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Guarantee(guarantee) => write!(f, "`{}`", guarantee.name()),
            Self::Setting(key, allowed) => write!(f, "{} to be {allowed}", key.name()),
            Self::Processing(allowed) => write!(f, "{PROCESSING_GUARANTEE} to be {allowed}"),
        }
    }
}

impl Requirement {
    /// Creates the requirement of `--require`, if it names a guarantee. Its fixes may change `profiles`.
    #[cfg(feature = "system")]
    pub(crate) fn of_flag(guarantees: &[DeliveryGuarantee], profiles: &[String]) -> Option<Arc<Self>> {
        let required = Self {
            origin: "the command line".into(),
            guarantees: guarantees.into(),
            editable_profiles: profiles.into(),
            ..Self::default()
        };
        (!guarantees.is_empty()).then(|| required.into())
    }

    fn conditions(&self) -> impl Iterator<Item = RequiredCondition<'_>> {
        let settings = self.settings.iter().map(|(key, allowed)| RequiredCondition::Setting(*key, allowed));
        self.guarantees
            .iter()
            .copied()
            .map(RequiredCondition::Guarantee)
            .chain(settings)
            .chain(self.processing.iter().map(RequiredCondition::Processing))
    }

    /// Whether the requirement applies to a service. Equal names need not be told apart by path.
    pub(crate) fn covers_service(&self, service: &str) -> bool {
        self.services.is_empty()
            || self.services.iter().any(|name| name == service || name == unqualified(service))
    }

    /// Whether a demand on a client with the role `before` is no longer checked if its file has the roles `now`.
    pub(crate) fn stops_checking(&self, before: Role, now: &[Role]) -> bool {
        before != Role::Broker
            && !now.contains(&before)
            && self.conditions().any(|condition| {
                (before.client().is_none() || condition.applies_to(before))
                    && !now.iter().any(|role| condition.applies_to(*role))
            })
    }

    /// Whether a client belongs to one of the requirement's services, and is in force under one of its profiles.
    fn covers(&self, document: &Document) -> bool {
        let label = document.profile(None);
        let is_active = |name: &String| match document.client() {
            Some(client) => client.profiles.include(name, label, client.environment.is_some()),
            None => label.is_none_or(|names| names.split(',').any(|own| own == name)),
        };
        self.covers_service(&document.identity().service)
            && (self.profiles.is_empty()
                || self
                    .profiles
                    .iter()
                    .any(|name| selects_rendered(name, document).unwrap_or_else(|| is_active(name))))
    }

    /// Whether a client may also run under profiles that the requirement does not name.
    fn excludes_profiles_of(&self, document: &Document) -> bool {
        !self.editable_profiles.is_empty()
            && document.client().is_some_and(|client| {
                !client.profiles.known.is_empty()
                    || client.sources().any(|source| is_application_file(source.file_name()))
            })
    }

    /// Whether an edit affects only profiles that this requirement's fixes may change.
    fn allows_edit(&self, edit: &Edit, document: &Document) -> bool {
        if !self.excludes_profiles_of(document) {
            return true;
        }
        let edited = policy::edited_profiles(edit, document);
        !edited.is_empty() && edited.iter().all(|profile| self.editable_profiles.contains(profile))
    }

    /// Describes the conditions that a client fails with the settings `before` and meets with the settings
    /// `after`.
    #[cfg(feature = "system")]
    pub(crate) fn newly_met_conditions(
        &self,
        document: &Document,
        before: &Effective<'_>,
        after: &Effective<'_>,
    ) -> Vec<String> {
        self.conditions()
            .filter(|condition| self.covers(document) && condition.applies_to(after.role))
            .filter(|condition| {
                condition.is_met_by(before) == Some(false) && condition.is_met_by(after) == Some(true)
            })
            .map(|condition| condition.to_string())
            .collect()
    }

    /// Creates a finding for a requirement that cannot be verified because the client's settings or role are
    /// unknown. Returns `None` if it demands nothing of `role`.
    pub(crate) fn unverified_finding(
        &self,
        file: FileId,
        span: Option<Span>,
        role: Option<Role>,
        reason: &str,
    ) -> Option<(Finding, Shortfall)> {
        let role = role.filter(|role| role.client().is_some());
        let relevant =
            self.conditions().filter(|condition| role.is_none_or(|role| condition.applies_to(role)));
        let (demands, conditions): (Vec<_>, Vec<_>) =
            relevant.map(|condition| (condition.demand(), condition.to_string())).unzip();
        let details = self.message_details(crate::base::text::join_and(&conditions), "client", reason);
        let details = Details { variant: Some(Variant::Unread), ..details };
        let shortfall = Shortfall::of_requirement(demands, &details);
        (!conditions.is_empty())
            .then(|| (engine_finding(FileRule::RequirementNotProved, file, span, &details), shortfall))
    }

    fn message_details(&self, condition: String, role: &str, reason: &str) -> Details {
        Details::new([
            (Argument::Owner, self.origin.clone()),
            (Argument::Accepted, condition),
            (Argument::Client, role.into()),
            (Argument::Fault, reason.into()),
        ])
    }
}

/// Whether a name in `profiles` selects a rendered client. `None` if its environment does not decide that.
///
/// `prod` also selects `prd`, `prod2`, `prod-eu` and `prod/eu`. An environment is left out only if its chart or base
/// has another of that name, or if it is a stage before production.
fn selects_rendered(name: &String, document: &Document) -> Option<bool> {
    let environment = document.identity().rendered.as_ref()?;
    let is_early = is_before_production(&environment.name);
    let rules_out_production = is_production(name) && means_production(&environment.name) == Some(false);
    let is_name = |word: &str| {
        let stem = word.trim_end_matches(|c: char| c.is_ascii_digit()).to_ascii_lowercase();
        word == name || stem == *name || is_production(name) && means_production(word) == Some(true)
    };
    let words = environment.name.split(['-', '_', '.']).chain([&*environment.name]);
    // `prod/dev` is not production.
    let directories = environment.path.split('/').filter(|_| !(is_early && is_production(name)));
    if !rules_out_production && words.chain(directories).any(is_name) {
        return Some(true);
    }
    let has_profile = document.client().is_some_and(|client| {
        client.profiles.active.contains(name) && !client.profiles.unmentioned.contains(name)
    });
    let is_other = environment.alternatives.contains(name)
        || rules_out_production
        || is_early && !is_before_production(name);
    (is_other && !has_profile).then_some(false)
}

/// Returns a service's name without the path that tells equal names apart.
pub(crate) fn unqualified(service: &str) -> &str {
    service.split_once(" (").map_or(service, |(name, _)| name)
}

/// Creates a finding on behalf of the engine, with no keys, roles or releases.
pub(crate) fn engine_finding(rule: FileRule, file: FileId, span: Option<Span>, details: &Details) -> Finding {
    let rule = Rule::of(rule);
    let Rendered { message, label, help, related, fix } = Rendered::of(rule, details, None);
    Finding {
        rule: rule.id,
        severity: rule.severity,
        outcome: rule.outcome,
        file,
        span,
        keys: Vec::new(),
        roles: vec![Role::Shared],
        inner: Vec::new(),
        clients: VersionSet::NONE,
        message,
        label,
        help,
        related,
        fix,
    }
}

/// Reports the requirements that a file's clients do not meet, or cannot be proved to meet. Tests are exempt.
pub(crate) fn check_requirements(
    target: &CheckTarget<'_>,
    options: &Options,
    by_part: &[PartRequirements],
    evaluation: &mut Evaluation,
) -> Vec<Violation> {
    let mut violations = Vec::new();
    for part in ResolvablePart::all(target, options) {
        if policy::client_evidence_level(&part.input) == EvidenceLevel::Test {
            continue;
        }
        let own = &by_part[part.index];
        let mut findings = Vec::new();
        for requirement in
            own.requirements.iter().filter(|requirement| requirement.covers(part.input.document))
        {
            check_part(&part, requirement, own, &mut findings, evaluation);
        }
        let concluded = findings.into_iter().map(|(finding, shortfall)| Violation {
            shortfall: Some(Box::new(shortfall)),
            ..policy::apply_to_requirement(finding, &part.input, options)
        });
        violations.extend(concluded.map(|violation| Violation { client: part.index, ..violation }));
    }
    violations
}

/// Returns the guarantees that rest on a default, in the parts whose release `is_guessed`.
pub(crate) fn assumed_guarantees(
    target: &CheckTarget<'_>,
    options: &Options,
    is_guessed: &dyn Fn(usize) -> bool,
) -> Vec<(ClientKey, DeliveryGuarantee)> {
    let mut assumed = Vec::new();
    for part in ResolvablePart::all(target, options).iter().filter(|part| is_guessed(part.index)) {
        part.for_each_client(|config, client| {
            for guarantee in DeliveryGuarantee::for_role(client.effective.role) {
                let GuaranteeStatus { holds, entry, .. } = client.guarantee_status(guarantee);
                if holds == Some(true)
                    && entry.is_none()
                    && RequiredCondition::Guarantee(guarantee).failing_release(config, client).is_some()
                {
                    assumed.push((part.key(Some(client)), guarantee));
                }
            }
        });
    }
    assumed
}

fn check_part(
    part: &ResolvablePart<'_>,
    requirement: &Requirement,
    own: &PartRequirements,
    findings: &mut Vec<(Finding, Shortfall)>,
    evaluation: &mut Evaluation,
) {
    let overruled = own.overruled_for(requirement);
    let (file, document) = (part.input.id, part.input.document);
    let is_undecidable = |condition: &RequiredCondition<'_>| {
        part.has_unknown_role() && matches!(condition, RequiredCondition::Guarantee(_))
    };
    if requirement.conditions().any(|condition| is_undecidable(&condition)) {
        let first = document.entries().next().map(|entry| entry.span());
        let finding = requirement.unverified_finding(file, first, None, UNKNOWN_ROLE);
        if let Some((finding, mut facts)) = finding {
            facts.clients.push(part.key(None));
            findings.push((Finding { clients: part.input.releases, ..finding }, facts));
        }
    }
    part.for_each_client(|config, client| {
        let (role, release) = (client.effective.role, VersionSet::one(client.effective.version));
        for condition in requirement
            .conditions()
            .filter(|condition| condition.concerns(config, &client.effective) && !is_undecidable(condition))
        {
            let GuaranteeStatus { mut holds, key, entry, mut because } = condition.evaluate(config, client);
            let name = if matches!(condition, RequiredCondition::Processing(_)) {
                PROCESSING_GUARANTEE
            } else {
                key.name()
            };
            let is_missing = matches!(condition, RequiredCondition::Setting(..))
                && client.effective.setting(key).is_none();
            let caveat = condition.guarantee().and_then(|own| client.effective.deciding_caveat(own));
            let remedy = caveat.and_then(|caveat| caveat.remedy.clone());
            let mut variant = match caveat {
                Some(_) if remedy.is_some() => Variant::Caveat,
                None if !is_missing => Variant::Unknown,
                _ => Variant::Missing,
            };
            if own.is_release_guessed
                && holds == Some(true)
                && entry.is_none()
                && let Some(other) = condition.failing_release(config, client)
            {
                let other = VersionSet::one(other).format_with_library();
                because = format!("{} is not set, and {other} would not meet it", key.name());
                (holds, variant) = (None, Variant::Guessed);
            }
            let fails_on = |version: &Version| {
                config
                    .resolve_one(client.inner, *version)
                    .is_some_and(|other| condition.is_met_by(&other) == Some(false))
            };
            if holds == Some(true)
                && let Some(other) = overruled.iter().rfind(fails_on)
            {
                let other = VersionSet::one(other).format_with_library();
                because = format!("a nested `client` replaces {other}, which would not meet it");
                (holds, variant) = (None, Variant::Overruled);
            }
            if holds == Some(true) || variant == Variant::Guessed && own.accepts_guess {
                let proof = if holds.is_some() { Proof::Proved } else { Proof::Assumed };
                evaluation.demands.push((part.key(Some(client)), condition.demand(), proof));
                continue;
            }
            let violated = holds.map_or(FileRule::RequirementNotProved, |_| FileRule::RequirementNotMet);
            // A setting that all roles of a file share is one finding.
            let subject =
                if matches!(condition, RequiredCondition::Guarantee(_)) { role.name() } else { "client" };
            let mut details = requirement.message_details(condition.to_string(), subject, &because);
            details.variant = Some(variant);
            if caveat.is_some() {
                details.arguments.extend(remedy.map(|line| (Argument::Meant, line)));
            } else if let Some((line, edit)) =
                holds.and_then(|_| find_remedy(requirement, condition, config, client, file))
            {
                details.arguments.push((Argument::Meant, line));
                details.edits.extend(edit);
            } else if variant == Variant::Guessed {
                details
                    .arguments
                    .push((Argument::Meant, explicit_setting(condition, key, name, config, client)));
            }
            let entry = entry.map(|entry| document.entry(entry));
            let finding = Finding {
                keys: vec![entry.map_or(name, |entry| entry.raw_key()).into()],
                roles: vec![role],
                inner: Vec::from_iter(client.inner.map(|inner| InnerClient {
                    of: inner.of.into(),
                    role,
                    is_late: false,
                })),
                clients: release,
                ..engine_finding(violated, file, entry.map(|entry| entry.span()), &details)
            };
            let shortfall = Shortfall {
                key: Some(key),
                is_set: entry.is_some(),
                has_caveat: caveat.is_some(),
                is_certain: holds.is_some(),
                clients: vec![part.key(Some(client))],
                ..Shortfall::of_requirement(vec![condition.demand()], &details)
            };
            merge_finding(findings, finding, shortfall);
        }
    });
}

/// Returns the line that makes `condition` independent of the default of `key`, which messages call `name`.
fn explicit_setting(
    condition: RequiredCondition<'_>,
    key: KeyId,
    name: &str,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
) -> String {
    let mut remedies = condition.remedies(&client.effective).into_iter();
    let Some((_, value)) =
        remedies.find(|(own, _)| *own == key.java_or_self() && !client.document.family().is_go())
    else {
        return format!("{name} explicitly");
    };
    let prefix = config.prefix(client.inner, &[client.effective.version]);
    required_edit::assignment(client.document, None, &format!("{prefix}{name}"), &value)
}

/// Adds `new` to `findings`, or merges its release and client into an equal finding.
fn merge_finding(findings: &mut Vec<(Finding, Shortfall)>, new: Finding, shortfall: Shortfall) {
    let Some((known, facts)) =
        findings.iter_mut().find(|(known, _)| (known.span, &known.message) == (new.span, &new.message))
    else {
        return findings.push((new, shortfall));
    };
    facts.clients.extend(shortfall.clients);
    known.clients = known.clients.union(new.clients);
    known.fix.take_if(|fix| new.fix.as_ref() != Some(fix));
    known.roles.extend(new.roles.first().filter(|role| !known.roles.contains(role)));
    known.inner.extend(new.inner.into_iter().next().filter(|inner| !known.inner.contains(inner)));
}

/// Finds a setting, or else two, that meets `condition` without causing a start-up failure. Returns it as
/// `key=value`, with the edit that sets it for the required profiles, if there is one.
fn find_remedy(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<(String, Option<Edit>)> {
    let (effective, document) = (&client.effective, client.document);
    let family = effective.version.family();
    match condition {
        RequiredCondition::Processing(allowed) => {
            let entry = config.settings.last_setting(PROCESSING_GUARANTEE).map(|(_, entry)| entry);
            let line = required_edit::assignment(
                document,
                entry,
                PROCESSING_GUARANTEE,
                &allowed.nearest_value(None)?,
            );
            return Some((line, None));
        }
        RequiredCondition::Guarantee(guarantee) if family.is_go() => {
            return Some((required_edit::go_guarantee(family, guarantee)?.into(), None));
        }
        RequiredCondition::Setting(..) if family.is_go() => {
            let (key, value) = condition.remedies(effective).pop()?;
            return Some((required_edit::go_setting(family, key, &value)?, None));
        }
        _ => {}
    }
    let prefix = config.prefix(client.inner, &[effective.version]);
    let failures = |client: &Effective<'_>| client.refusals.iter().filter(|refusal| refusal.certain).count();
    let candidates = condition.remedies(effective).into_iter().filter_map(|(key, value)| {
        let setting = effective.setting(key)?;
        let entry = match setting.by {
            Some(SetBy::Entry(entry)) => Some(document.entry(entry)),
            // The framework may overwrite a new value.
            Some(SetBy::Framework { because, .. }) if !because.contains("default") => return None,
            _ => None,
        };
        let name =
            entry.map_or_else(|| format!("{prefix}{}", setting.definition.key.name()), |at| at.key.into());
        Some((key, entry, name, value))
    });
    let meets = |lines: &[(String, String)]| {
        let changed = config.with_changes(lines, &[], &prefix);
        changed.resolve_one(client.inner, effective.version).is_some_and(|after| {
            // The next run reports a caveat that remains, with its own remedy.
            let caveat = condition.guarantee().and_then(|own| after.deciding_caveat(own));
            let holds =
                condition.is_met_by(&after) == Some(true) || caveat.is_some_and(|one| one.remedy.is_some());
            holds && failures(&after) <= failures(effective)
        })
    };
    let Some((key, entry, name, value)) =
        candidates.clone().find(|(.., name, value)| meets(&[(name.clone(), value.clone())]))
    else {
        let (texts, lines): (Vec<_>, Vec<_>) = candidates
            .take(2)
            .map(|(_, entry, name, value)| {
                (required_edit::assignment(document, entry, &name, &value), (name, value))
            })
            .unzip();
        return (lines.len() == 2 && meets(&lines)).then(|| (texts.join(" and "), None));
    };
    let added = || document.with_entry(None, NewEntry::new(&name, &value));
    let line = required_edit::assignment(document, entry, &name, &value);
    let change = entry.map_or_else(added, |entry| entry.with_value(&value));
    let Some(change) = change.filter(|_| !effective.is_set_by_framework(key)) else {
        let variable = entry.and_then(|entry| entry.setting()?.location()?.via.as_ref()).filter(|via| {
            via.source.name() == document.source().name()
                && document.client().is_some_and(|client| client.environment.is_some())
        });
        let line = variable
            .map_or(line, |via| format!("the variable at {}:{} to {value}", via.source.name(), via.line()));
        let needs_commits = key == key::ENABLE_AUTO_COMMIT && value == "false";
        return Some((line + if needs_commits { ", and commit offsets after processing" } else { "" }, None));
    };
    let edit = Edit::of(file, change);
    if requirement.allows_edit(&edit, document) {
        return Some((line, Some(edit)));
    }
    // A container's variable has no profile.
    if document.client().is_some_and(|client| client.environment.is_some())
        && document.locate(edit.span).0.name() == document.source().name()
    {
        return Some((line, None));
    }
    let edit =
        added().map(|change| Edit::of(file, change)).filter(|edit| requirement.allows_edit(edit, document));
    let profiles = join_or(&requirement.editable_profiles);
    Some((format!("{line} under profile {}", profiles.escape_debug()), edit))
}
