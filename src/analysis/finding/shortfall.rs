//! The typed facts behind a finding about a requirement or a lost guarantee.

use super::clients::ClientKey;
use crate::{
    base::source::Span,
    input::{client::Client, document::describe_environments},
    kafka::KeyId,
    model::{effective::Setting, framework::SET_BY_WORKER},
};

/// Describes how a client falls short of a requirement, or of its own guarantees at the base revision.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a finding, not states")]
pub(crate) struct Shortfall {
    /// The requirement, or `None` for a lost guarantee.
    pub(crate) requirement: Option<UnmetRequirement>,
    /// The setting that is responsible, or `None` if the client was not read.
    pub(crate) key: Option<KeyId>,
    /// The effective value of `key`, with secrets hidden.
    pub(crate) value: Option<String>,
    /// Whether a connector's client inherits `key` from its worker's file.
    pub(crate) is_from_worker: bool,
    /// The rendered environments that the finding's message names, sorted.
    pub(crate) environments: Vec<String>,
    /// The declared services and environments that the finding's message names.
    pub(crate) scope: Option<String>,
    /// The note for the help, if a change of release alone causes the loss.
    pub(crate) release_note: Option<String>,
    /// Whether a file sets `key`, so that the finding points at it.
    pub(crate) is_set: bool,
    /// Whether the cause is a caveat, so that the value of `key` does not explain the finding.
    pub(crate) has_caveat: bool,
    /// Whether a requirement is only unproved because the client fails to start.
    pub(crate) fails_to_start: bool,
    /// Whether the help is to pass `--render`.
    pub(crate) needs_rendering: bool,
    /// Whether the client is known to fall short.
    pub(crate) is_certain: bool,
    /// The clients that fall short of the requirement.
    pub(crate) clients: Vec<ClientKey>,
    /// The override that is responsible. The finding is reported there.
    pub(crate) overriding: Option<OverridePlace>,
    /// The reason for a lost guarantee, with which its message ends.
    pub(crate) loss_reason: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct OverridePlace {
    pub(crate) file: String,
    pub(crate) span: Span,
    /// The place of the gap that lists the line, if there is one.
    pub(crate) gap: Option<Span>,
}

/// The part of a requirement that one finding reports.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct UnmetRequirement {
    /// The place where the requirement is declared.
    pub(crate) origin: String,
    /// The names of the demanded guarantees and settings.
    pub(crate) demands: Vec<&'static str>,
    /// The demands as a message states them, such as `linger.ms to be at most 5`.
    pub(crate) condition: String,
    /// The client, such as `producer (service orders)`.
    pub(crate) client: String,
    /// The reason why the demands are not met, such as `acks=1`.
    pub(crate) cause: String,
    /// Whether the help names a value that meets the demands.
    pub(crate) has_remedy: bool,
}

impl Shortfall {
    /// Describes the loss of a guarantee that now has this status.
    pub(crate) fn of_loss(status: &crate::model::resolve::GuaranteeStatus) -> Self {
        Self {
            key: Some(status.key),
            is_set: status.entry.is_some(),
            is_certain: status.holds == Some(false),
            ..Self::default()
        }
    }

    /// Records the setting that is responsible. If `has_caveat` is true, the cause is a framework that removes the
    /// guarantee, and not the setting's value.
    pub(in crate::analysis) fn caused_by(
        self,
        key: KeyId,
        setting: Option<&Setting<'_>>,
        has_caveat: bool,
    ) -> Self {
        let is_from_worker = !has_caveat && setting.and_then(|setting| setting.by) == Some(SET_BY_WORKER);
        Self {
            key: Some(key),
            value: setting.map(Setting::display_value),
            is_from_worker,
            has_caveat,
            ..self
        }
    }

    /// Adds the service, the profile and the rendered environments to the name of the client.
    pub(crate) fn qualify_client(&mut self, part: &Client, environments: &[String], scope: Option<String>) {
        self.environments = environments.into();
        self.scope.clone_from(&scope);
        let environments = (!environments.is_empty()).then(|| describe_environments(environments));
        let profile = part.profile().map(|profile| format!("profile {profile}"));
        let label =
            profile.into_iter().chain(environments).reduce(|profile, names| format!("{profile}, {names}"));
        if let (Some(unmet), Some(names)) =
            (&mut self.requirement, scope.or_else(|| part.identity().qualify(label)))
        {
            unmet.client = format!("{} ({names})", unmet.client);
        }
    }

    /// Whether both are about the same demand, and the same value is responsible.
    pub(crate) fn has_same_cause(&self, other: &Self) -> bool {
        let demand = |facts: &Self| {
            facts.requirement.as_ref().map(|unmet| (unmet.origin.clone(), unmet.condition.clone()))
        };
        (self.key, &self.value, self.is_certain) == (other.key, &other.value, other.is_certain)
            && demand(self) == demand(other)
    }

    pub(crate) fn demands(&self) -> &[&'static str] {
        self.requirement.as_ref().map_or(&[], |requirement| &requirement.demands)
    }
}
