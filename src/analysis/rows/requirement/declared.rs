//! A declared requirement, and the clients that it covers.

use std::sync::Arc;

use super::condition::RequiredCondition;
use crate::{
    analysis::{
        finding::{ClientKey, Edit, FileId, Finding, PolicyFacts, Shortfall},
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding::engine_finding,
            message::Details,
            policy,
            required_value::{PROCESSING_GUARANTEE, ValueConstraint},
        },
    },
    base::{source::FileSpan, version::Version},
    input::{
        client::{Client, LayeredClient},
        document::{Gap, GapKind, NamedEnvironment, ServiceName},
        frameworks::config_source::is_application_file,
        layout::stage_suffix,
    },
    kafka::{DeliveryGuarantee, KeyId, Role, SerializerKey},
    model::effective::Effective,
};

/// The guarantees and settings that a project requires of a set of clients.
#[derive(Clone, Debug, Default)]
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
    pub(crate) serializer_settings: Vec<(SerializerKey, ValueConstraint)>,
    /// The oldest release that Java clients may use.
    pub(crate) min_client: Option<Version>,
    /// The team's text for each finding.
    pub(crate) message: Option<Arc<str>>,
    /// Whether the findings only announce the requirement.
    pub(crate) is_unenforced: bool,
    /// Whether the written answer is enough, so that outside sources need not be ruled out.
    pub(crate) accepts_written: bool,
}

impl Requirement {
    /// Creates the requirement of `--require`, if it names a guarantee. Its fixes may change `profiles`.
    pub(crate) fn of_flag(
        guarantees: &[DeliveryGuarantee],
        profiles: &[String],
        accepts_written: bool,
    ) -> Option<Arc<Self>> {
        let required = Self {
            origin: "the command line".into(),
            guarantees: guarantees.into(),
            editable_profiles: profiles.into(),
            accepts_written,
            ..Self::default()
        };
        (!guarantees.is_empty()).then(|| required.into())
    }

    pub(super) fn conditions(&self) -> impl Iterator<Item = RequiredCondition<'_>> {
        let settings = self.settings.iter().map(|(key, allowed)| RequiredCondition::Setting(*key, allowed));
        self.guarantees
            .iter()
            .copied()
            .map(RequiredCondition::Guarantee)
            .chain(settings)
            .chain(self.processing.iter().map(RequiredCondition::Processing))
            .chain(
                self.serializer_settings
                    .iter()
                    .map(|(key, allowed)| RequiredCondition::Serializer(*key, allowed)),
            )
    }

    /// Returns each required setting by its name.
    pub(crate) fn named_settings(&self) -> impl Iterator<Item = (&'static str, &ValueConstraint)> {
        let settings = self.settings.iter().map(|(key, allowed)| (key.name(), allowed));
        let processing = self.processing.iter().map(|allowed| (PROCESSING_GUARANTEE, allowed));
        settings
            .chain(processing)
            .chain(self.serializer_settings.iter().map(|(key, allowed)| (key.name, allowed)))
    }

    /// Adds the facts that every finding of this requirement has.
    pub(super) fn complete(&self, finding: Finding, shortfall: Shortfall) -> Finding {
        let policy = PolicyFacts {
            team_message: self.message.clone(),
            is_unenforced: self.is_unenforced,
            ended_exception: None,
        };
        Finding { shortfall: Some(Box::new(shortfall)), policy, ..finding }
    }

    /// Returns the requirement without its `services`, for a client that overrides one of them under another name.
    pub(crate) fn for_any_service(&self) -> Self {
        Self { services: Vec::new(), ..self.clone() }
    }

    /// Whether the requirement applies to a service. If several services have the same name, the requirement can use
    /// that name without a path.
    pub(crate) fn covers_service(&self, service: ServiceName<'_>) -> bool {
        self.services.is_empty() || self.services.iter().any(|name| service.is(name))
    }

    /// Whether changing a file's roles to `now` exempts its client from one of this requirement's demands. `before`
    /// is the client's original role. For example, a producer's demands are not checked once the file is declared a
    /// consumer.
    pub(crate) fn stops_checking(&self, before: Role, now: &[Role]) -> bool {
        before != Role::Broker
            && !now.contains(&before)
            && self.conditions().any(|condition| {
                (before.client().is_none() || condition.applies_to(before))
                    && !now.iter().any(|role| condition.applies_to(*role))
            })
    }

    /// Whether a client belongs to one of the requirement's services, and is in force under one of its profiles.
    pub(crate) fn covers(&self, configured: &Client) -> bool {
        let label = configured.profile();
        let is_active = |name: &String| match configured.layered() {
            Some(LayeredClient { declared: Some(declared), .. }) => declared.is_selected_by(name),
            Some(client) => {
                client.application.profiles.include(name, label, client.deployment.workload.is_some())
            }
            None => label.is_none_or(|names| names.split(',').any(|profile| profile == name)),
        };
        self.covers_service(configured.identity().service_name())
            && (self.profiles.is_empty()
                || self
                    .profiles
                    .iter()
                    .any(|name| selects_environment(name, configured).unwrap_or_else(|| is_active(name))))
    }

    /// Whether a client may also run under profiles that the requirement does not name.
    fn excludes_profiles_of(&self, configured: &Client) -> bool {
        !self.editable_profiles.is_empty()
            && configured.layered().is_some_and(|client| {
                !client.application.profiles.known.is_empty()
                    || client.sources().any(|source| is_application_file(source.file_name()))
            })
    }

    /// Whether an edit affects only profiles that this requirement's fixes may change.
    pub(super) fn allows_edit(&self, edit: &Edit, client: &Client) -> bool {
        if !self.excludes_profiles_of(client) {
            return true;
        }
        let edited = policy::edited_profiles(edit, client);
        !edited.is_empty() && edited.iter().all(|profile| self.editable_profiles.contains(profile))
    }

    /// Describes the conditions that a client fails with the settings `before` and meets with the settings
    /// `after`.
    pub(crate) fn newly_met_conditions(
        &self,
        client: &Client,
        before: &Effective<'_>,
        after: &Effective<'_>,
    ) -> Vec<String> {
        self.conditions()
            .filter(|condition| self.covers(client) && condition.applies_to(after.role))
            .filter(|condition| {
                condition.is_met_by(before) == Some(false) && condition.is_met_by(after) == Some(true)
            })
            .map(|condition| condition.to_string())
            .collect()
    }

    /// Creates a finding for a requirement that cannot be verified because the client's settings or role are
    /// unknown. Returns `None` if it demands nothing of the gap's role.
    pub(crate) fn unverified_finding(
        &self,
        file: FileId,
        at: Option<FileSpan>,
        gap: &Gap,
        client: Option<ClientKey>,
    ) -> Option<Finding> {
        let role = gap.role.filter(|role| role.client().is_some());
        let relevant =
            self.conditions().filter(|condition| role.is_none_or(|role| condition.applies_to(role)));
        let (demands, conditions): (Vec<_>, Vec<_>) =
            relevant.map(|condition| (condition.demand(), condition.to_string())).unzip();
        if conditions.is_empty() {
            return None;
        }

        let details = self.message_details(crate::base::text::join_and(&conditions), "client", &gap.reason);
        let variant = if gap.kind == GapKind::FAILED_RENDER {
            Variant::FailedRender
        } else if gap.needs_rendering {
            Variant::UnreadTemplate
        } else {
            Variant::Unread
        };
        let details = Details { variant: Some(variant), ..details };
        let shortfall =
            Shortfall { clients: Vec::from_iter(client), ..Shortfall::of_requirement(demands, &details) };
        let finding = engine_finding(FileRule::RequirementNotProved, file, at, &details);
        Some(self.complete(finding, shortfall))
    }

    pub(super) fn message_details(&self, condition: String, role: &str, reason: &str) -> Details {
        Details::new([
            (Argument::Owner, self.origin.clone()),
            (Argument::Accepted, condition),
            (Argument::Client, role.into()),
            (Argument::Fault, reason.into()),
        ])
    }
}

/// Returns the environment that follows the extension of a client's file. A declaration has environments of its own.
fn environment_of_copy(client: &Client) -> Option<NamedEnvironment> {
    if client.declared().is_some() {
        return None;
    }
    let stage = stage_suffix(client.source().file_name())?;
    Some(NamedEnvironment { name: stage.into(), ..NamedEnvironment::default() })
}

/// Whether `name`, an entry of `profiles`, selects a rendered client or the copy of a file for a stage. Returns `None` if
/// the client's environment does not decide this.
fn selects_environment(name: &String, client: &Client) -> Option<bool> {
    let has_profile = client.layered().is_some_and(|layered| {
        layered.application.profiles.active.contains(name)
            && !layered.application.profiles.unmentioned.contains(name)
    });
    let is_selected = match &client.identity().rendered {
        Some(environment) => environment.is_selected_by(name)?,
        None => environment_of_copy(client)?.is_selected_by(name)?,
    };
    (is_selected || !has_profile).then_some(is_selected)
}
