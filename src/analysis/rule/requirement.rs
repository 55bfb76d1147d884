//! Checks clients against the guarantees and settings that a project requires.

use std::{fmt, sync::Arc};

use super::{
    accepted::OFFSET_RESET_ALIASES,
    clients::{ResolvablePart, UNKNOWN_ROLE},
    definition::{Argument, FileRule, Rule, Variant},
    message::{Details, Rendered},
    options::Options,
    policy::{self, Violation},
    target::CheckTarget,
};
use crate::{
    analysis::finding::{Edit, FileId, Finding, InnerClient},
    base::{
        source::Span,
        text::join_or,
        version::{Family, Version, VersionSet},
    },
    input::{
        client::EvidenceLevel,
        config_source::is_application_file,
        document::{Document, NewEntry},
    },
    kafka::{KeyId, Role, Value, key},
    model::{
        effective::{Effective, SetBy, StartupVerdict},
        resolve::{ClientConfig, DeliveryGuarantee, GuaranteeStatus, ResolvedClient},
    },
};

/// The guarantees and settings that a project requires of a set of clients.
#[derive(Debug, Default)]
pub(crate) struct Requirement {
    /// The place where the requirement is declared: `ackward.toml:3` or `the command line`.
    pub(crate) origin: String,
    /// The offset of the declaration, which tells apart several on one line.
    pub(crate) offset: usize,
    /// The profiles that the requirement applies to. Empty means all profiles.
    pub(crate) profiles: Vec<String>,
    /// The profiles that the requirement's fixes may change. Empty means all profiles.
    pub(crate) editable_profiles: Vec<String>,
    pub(crate) guarantees: Vec<DeliveryGuarantee>,
    pub(crate) settings: Vec<(KeyId, ValueConstraint)>,
}

/// The requirements of one part of a file.
pub(crate) struct PartRequirements {
    pub(crate) requirements: Vec<Arc<Requirement>>,
    /// Whether the part's release is a guess, so that its defaults prove nothing.
    pub(crate) is_release_guessed: bool,
}

/// The values that a setting may have.
#[derive(Debug)]
pub(crate) enum ValueConstraint {
    OneOf(Vec<String>),
    Range { min: Option<i64>, max: Option<i64> },
}

impl ValueConstraint {
    fn contains(&self, key: KeyId, value: &Value<'_>, family: Family) -> bool {
        let canonical = |text: &str| match text.trim().to_lowercase().as_str() {
            "all" if key.java_or_self() == key::ACKS => "-1".to_owned(),
            text if key == key::AUTO_OFFSET_RESET => OFFSET_RESET_ALIASES
                .iter()
                .find(|(alias, _)| *alias == text)
                .map_or(text, |(_, name)| name)
                .into(),
            text => text.into(),
        };
        match self {
            Self::OneOf(values) => {
                values.iter().any(|allowed| canonical(allowed) == canonical(&value.to_string()))
            }
            // In librdkafka, a delivery timeout of 0 is infinite.
            Self::Range { max, .. }
                if (family, key, value.as_number())
                    == (Family::Librdkafka, key::DELIVERY_TIMEOUT_MS, Some(0)) =>
            {
                max.is_none()
            }
            Self::Range { min, max } => value.as_number().is_some_and(|number| {
                min.is_none_or(|min| min <= number) && max.is_none_or(|max| number <= max)
            }),
        }
    }

    /// Returns the value that a fix should set: the only allowed value, or the bound that `value` violates.
    fn nearest_value(&self, value: Option<i64>) -> Option<String> {
        match self {
            Self::OneOf(values) => values.first().filter(|_| values.len() == 1).cloned(),
            Self::Range { min, max } => {
                min.filter(|min| value < Some(*min)).or(*max).map(|to| to.to_string())
            }
        }
    }
}

impl fmt::Display for ValueConstraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OneOf(values) => f.write_str(&join_or(values)),
            Self::Range { min: Some(min), max: Some(max) } => write!(f, "{min} to {max}"),
            Self::Range { min: Some(min), .. } => write!(f, "at least {min}"),
            Self::Range { max, .. } => write!(f, "at most {}", max.unwrap_or(i64::MAX)),
        }
    }
}

/// One guarantee or setting of a requirement.
#[derive(Clone, Copy)]
enum RequiredCondition<'a> {
    Guarantee(DeliveryGuarantee),
    Setting(KeyId, &'a ValueConstraint),
}

impl RequiredCondition<'_> {
    fn applies_to(self, role: Role) -> bool {
        match self {
            Self::Guarantee(guarantee) => guarantee.role() == role,
            Self::Setting(key, _) => role.client().is_some_and(|client| key.is_known_to(client)),
        }
    }

    fn is_met_by(self, client: &Effective<'_>) -> Option<bool> {
        match self {
            Self::Guarantee(guarantee) => guarantee.is_provided_by(client),
            Self::Setting(key, allowed) => {
                client.certain_value(key).map(|value| allowed.contains(key, value, client.version.family()))
            }
        }
    }

    fn evaluate(self, client: &ResolvedClient<'_>) -> GuaranteeStatus {
        match self {
            Self::Guarantee(guarantee) => client.guarantee_status(guarantee),
            Self::Setting(key, _) => client.status_for_key(key, self.is_met_by(&client.effective)),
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
        }
    }
}

impl fmt::Display for RequiredCondition<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Guarantee(guarantee) => write!(f, "`{}`", guarantee.name()),
            Self::Setting(key, allowed) => write!(f, "{} to be {allowed}", key.name()),
        }
    }
}

impl Requirement {
    fn conditions(&self) -> impl Iterator<Item = RequiredCondition<'_>> {
        let settings = self.settings.iter().map(|(key, allowed)| RequiredCondition::Setting(*key, allowed));
        self.guarantees.iter().copied().map(RequiredCondition::Guarantee).chain(settings)
    }

    /// Whether a client is active under one of the requirement's profiles. For a profile that the application
    /// does not define, the clients without a profile are active.
    fn covers(&self, document: &Document) -> bool {
        let declared: Vec<&str> =
            document.profile(None).into_iter().flat_map(|list| list.split(',')).collect();
        let profiles = document.client().map(|client| &client.profiles);
        let is_active = |name: &String| {
            declared.contains(&name.as_str())
                || profiles.is_some_and(|profiles| profiles.active.contains(name))
                || profiles.is_some_and(|profiles| profiles.with_client.contains(name))
                || declared.is_empty() && profiles.is_none_or(|profiles| !profiles.known.contains(name))
        };
        let may_exist = |name: &&String| profiles.is_none_or(|all| !all.without_client.contains(name));
        self.profiles.is_empty() || self.profiles.iter().filter(may_exist).any(is_active)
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
    ) -> Option<Finding> {
        let role = role.filter(|role| role.client().is_some());
        let relevant =
            self.conditions().filter(|condition| role.is_none_or(|role| condition.applies_to(role)));
        let conditions: Vec<String> = relevant.map(|condition| condition.to_string()).collect();
        let details = self.message_details(crate::base::text::join_and(&conditions), "client", reason);
        let details = Details { variant: Some(Variant::Unread), ..details };
        (!conditions.is_empty()).then(|| engine_finding(FileRule::RequirementNotProved, file, span, &details))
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
) -> Vec<Violation> {
    let mut violations = Vec::new();
    for part in ResolvablePart::all(target, options) {
        if policy::client_evidence_level(&part.input) == EvidenceLevel::Test {
            continue;
        }
        let PartRequirements { requirements, is_release_guessed } = &by_part[part.index];
        let mut findings = Vec::new();
        for requirement in requirements.iter().filter(|requirement| requirement.covers(part.input.document)) {
            check_part(&part, requirement, *is_release_guessed, &mut findings);
        }
        let concluded =
            findings.into_iter().map(|finding| policy::apply_to_requirement(finding, &part.input, options));
        violations.extend(concluded.map(|violation| Violation { client: part.index, ..violation }));
    }
    violations
}

fn check_part(
    part: &ResolvablePart<'_>,
    requirement: &Requirement,
    is_release_guessed: bool,
    findings: &mut Vec<Finding>,
) {
    let (file, document) = (part.input.id, part.input.document);
    let is_undecidable = |condition: &RequiredCondition<'_>| {
        part.has_unknown_role() && matches!(condition, RequiredCondition::Guarantee(_))
    };
    if requirement.conditions().any(|condition| is_undecidable(&condition)) {
        let first = document.entries().next().map(|entry| entry.span());
        let finding = requirement.unverified_finding(file, first, None, UNKNOWN_ROLE);
        findings.extend(finding.map(|finding| Finding { clients: part.input.releases, ..finding }));
    }
    part.for_each_client(|config, client| {
        let (role, release) = (client.effective.role, VersionSet::one(client.effective.version));
        for condition in requirement
            .conditions()
            .filter(|condition| condition.applies_to(role) && !is_undecidable(condition))
        {
            let GuaranteeStatus { mut holds, key, entry, mut because } = condition.evaluate(client);
            let mut variant = Variant::Unknown;
            if is_release_guessed
                && holds == Some(true)
                && entry.is_none()
                && let Some(other) = condition.failing_release(config, client)
            {
                let other = VersionSet::one(other).format_with_library();
                because = format!("{} is not set, and {other} would not meet it", key.name());
                (holds, variant) = (None, Variant::Guessed);
            }
            let violated = match holds {
                Some(true) => continue,
                Some(false) => FileRule::RequirementNotMet,
                None => FileRule::RequirementNotProved,
            };
            // A setting that all roles of a file share is one finding.
            let subject =
                if matches!(condition, RequiredCondition::Guarantee(_)) { role.name() } else { "client" };
            let mut details = requirement.message_details(condition.to_string(), subject, &because);
            details.variant = Some(variant);
            if let Some((line, edit)) =
                holds.and_then(|_| find_remedy(requirement, condition, config, client, file))
            {
                details.arguments.push((Argument::Meant, line));
                details.edits.extend(edit);
            }
            let entry = entry.map(|entry| document.entry(entry));
            let finding = Finding {
                keys: vec![entry.map_or(key.name(), |entry| entry.raw_key()).into()],
                roles: vec![role],
                inner: Vec::from_iter(client.inner.map(|inner| InnerClient {
                    of: inner.of.into(),
                    role,
                    is_late: false,
                })),
                clients: release,
                ..engine_finding(violated, file, entry.map(|entry| entry.span()), &details)
            };
            merge_finding(findings, finding);
        }
    });
}

/// Adds `new` to `findings`, or merges its release and client into an equal finding.
fn merge_finding(findings: &mut Vec<Finding>, new: Finding) {
    let Some(known) =
        findings.iter_mut().find(|known| (known.span, &known.message) == (new.span, &new.message))
    else {
        return findings.push(new);
    };
    known.clients = known.clients.union(new.clients);
    known.fix.take_if(|fix| new.fix.as_ref() != Some(fix));
    known.roles.extend(new.roles.first().filter(|role| !known.roles.contains(role)));
    known.inner.extend(new.inner.into_iter().next().filter(|inner| !known.inner.contains(inner)));
}

/// Finds a single setting that meets `condition` without causing a start-up failure. Returns it as
/// `key=value`, with the edit that sets it for the required profiles, if there is one.
fn find_remedy(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<(String, Option<Edit>)> {
    let (effective, document) = (&client.effective, client.document);
    let prefix = config.prefix(client.inner, &[effective.version]);
    let failures = |client: &Effective<'_>| client.refusals.iter().filter(|refusal| refusal.certain).count();
    condition.remedies(effective).into_iter().find_map(|(key, value)| {
        let setting = effective.setting(key)?;
        let entry = match setting.by {
            Some(SetBy::Entry(entry)) => Some(document.entry(entry)),
            // The framework may overwrite a new value.
            Some(SetBy::Framework { .. }) => return None,
            None => None,
        };
        let name =
            entry.map_or_else(|| format!("{prefix}{}", setting.definition.key.name()), |at| at.key.into());
        let line = [(name.clone(), value.clone())];
        let changed = config.with_changes(&line, &[], &prefix);
        let after = changed.resolve_one(client.inner, effective.version)?;
        if condition.is_met_by(&after) != Some(true) || failures(&after) > failures(effective) {
            return None;
        }
        let added = || document.with_entry(None, NewEntry::new(&name, &value));
        let edit = Edit::of(file, entry.map_or_else(added, |entry| entry.with_value(&value))?);
        if requirement.allows_edit(&edit, document) {
            return Some((format!("{name}={value}"), Some(edit)));
        }
        let edit = added()
            .map(|change| Edit::of(file, change))
            .filter(|edit| requirement.allows_edit(edit, document));
        let profiles = join_or(&requirement.editable_profiles);
        Some((format!("{name}={value} under profile {}", profiles.escape_debug()), edit))
    })
}
