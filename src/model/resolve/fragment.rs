//! Decides whether settings are a whole, real client. Only such a client gets a guarantee from a default.

use super::{certainty::certain_guarantees, template::is_templated};
use crate::{
    base::version::VersionSet,
    input::{
        client::{Caveat, CaveatEffect, Client, Inference},
        document::{ClientKind, Host},
    },
    kafka::{DeliveryGuarantee, KeyId},
    model::{classify::Classification, effective::Effective},
};

/// Whether a client's entries are all that it gets, if the user has `declared` that of every file. The declaration
/// does not cover what a template's directives add, or what an operator or a chart gives to a Connect worker.
pub(crate) fn is_complete(client: &Client, declared: bool) -> bool {
    let is_completed_elsewhere = || {
        let is_worker = matches!(client.client_kind(), Some(ClientKind::Worker | ClientKind::LikelyWorker));
        is_templated(client)
            || client.host() == Some(Host::Strimzi)
            || (is_worker && client.has_external_settings())
    };
    (declared && !is_completed_elsewhere()) || client.layered().is_some_and(|layered| layered.is_complete)
}

/// Returns the longest prefix that is removed from a client's entries, such as `kafka.producer.`.
pub(crate) fn section_prefix<'a>(configured: &'a Client, client: &Effective<'_>) -> &'a str {
    let prefixes = client.settings.iter().filter_map(|setting| {
        configured.entries_from(setting.entry()?).next()?.key.strip_suffix(setting.definition.key.name())
    });
    prefixes.max_by_key(|prefix| prefix.len()).unwrap_or_default()
}

/// The reason why a group of settings is not known to be all that a real client gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fragment {
    /// The keys are those of the Scala clients, which have other defaults and no idempotence.
    Scala,
    /// Other files replace the values.
    Defaults,
    /// Only the application can pass the map or section on, and it may add any key.
    Section,
    /// The file has a role and keys, but none of them is Kafka's.
    Unread,
}

impl Fragment {
    /// Classifies one part of a file. A section counts as a whole client if the user declares it `complete`.
    pub(super) fn of(configured: &Client, classification: &Classification, complete: bool) -> Option<Self> {
        if classification.is_scala {
            return Some(Self::Scala);
        }
        if complete {
            return None;
        }

        let client = configured.layered();
        if client.is_none_or(|client| client.has_whole_files) && has_only_own_keys(configured, classification)
        {
            return Some(Self::Unread);
        }

        let is_section =
            classification.is_prefixed || client.is_some_and(|client| client.is_unclaimed_section);
        match client.and_then(|client| client.inference) {
            Some(Inference::DefaultsFile) => Some(Self::Defaults),
            Some(Inference::CustomMap) => Some(Self::Section),
            _ => is_section.then_some(Self::Section),
        }
    }

    /// Returns a caveat for each guarantee that holds only if the client gets these settings and no others.
    pub(super) fn caveats(self, client: &Client, effective: &Effective<'_>) -> Vec<Caveat> {
        let mut open = effective.clone();
        let replaceable =
            effective.settings.iter().filter(|setting| self != Self::Section || setting.by.is_none());
        open.overridable.extend(replaceable.cloned());
        open.guarantees = certain_guarantees(&open);

        let is_lost_if_open = |guarantee: DeliveryGuarantee| {
            guarantee.is_provided_by(effective) == Some(true) && guarantee.is_provided_by(&open) != Some(true)
        };
        let lost = DeliveryGuarantee::for_role(effective.role)
            .filter(|guarantee| self == Self::Unread || is_lost_if_open(*guarantee));

        let caveat = |guarantee: DeliveryGuarantee| {
            let key = guarantee.keys()[0];
            let value = guarantee
                .remedies()
                .iter()
                .find(|(remedy_key, _)| *remedy_key == key)
                .map(|(_, value)| value);
            let key = effective.setting(key).map_or(key, |setting| setting.definition.key).name();
            let reason = match self {
                Self::Scala => "the file is for the Scala clients".into(),
                Self::Defaults => "the file holds defaults that other files may replace".into(),
                Self::Unread => "none of the file's keys was read".into(),
                Self::Section => format!("{key} is not set in this section, and the application may add it"),
            };

            let is_prefixed = client.host() == Some(Host::Application)
                || client.layered().is_none_or(|layered| {
                    layered.has_whole_files || layered.inference == Some(Inference::CustomPrefix)
                });
            let key = if is_prefixed {
                client.name_of(&format!("{}{key}", section_prefix(client, effective)))
            } else {
                key.into()
            };
            let remedy = match (self, value) {
                (Self::Section, Some(value)) => Some(format!("{key}={value} in this section")),
                _ => None,
            };

            Caveat {
                remedy,
                effect: if self == Self::Unread { CaveatEffect::Decides } else { CaveatEffect::MayRemove },
                releases: VersionSet::one(effective.version),
                ..Caveat::new(guarantee, reason, None)
            }
        };
        lost.map(caveat).collect()
    }
}

fn has_only_own_keys(client: &Client, classification: &Classification) -> bool {
    let mut settings = classification.views.iter().flat_map(|view| view.settings(client));
    classification.kind.is_client()
        && client.entries().len() > 0
        && settings.all(|(name, _)| KeyId::named(name).is_none())
}
