//! Determines the evidence for a violation, and the highest severity that this evidence supports.

use super::keys::{absent_keys, entries, tested_keys};
use crate::{
    analysis::{
        finding::{Finding, Severity},
        rule::{definition::PolicyFlag, input::RuleInput, native::intended_key},
    },
    input::{
        client::{Evidence, Inference, Library},
        document::Entry,
    },
    kafka::{DELIVERY_KEYS, KeyId, Role},
};

/// The evidence that the settings of a finding reach the client.
pub(super) fn evidence_for(input: &RuleInput<'_>, finding: &Finding) -> Evidence {
    let client = input.document.client();
    if is_test(input) {
        return Evidence::Test;
    }
    // A wrong name stays wrong whatever else is set.
    let is_overridable = || {
        !PolicyFlag::MisnamedKey.applies_to(finding)
            && client.is_some_and(|client| {
                entries(finding, input.document).any(|entry| client.may_override(entry.key))
            })
            || PolicyFlag::SingleCause.applies_to(finding) && assumes_unread_key_is_absent(input, finding)
    };
    inference_from_shape(input, finding)
        .or_else(|| is_overridable().then_some(Inference::OpenLayer))
        .map_or(Evidence::Observed, Evidence::Inferred)
}

/// Whether a finding needs a key to be absent that an open layer may set.
pub(super) fn assumes_unread_key_is_absent(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let Some(client) = input.document.client() else { return false };
    if PolicyFlag::UnparsedSetting.applies_to(finding) {
        return false;
    }
    if (client.lacks_application_files || client.assumes_no_other_settings)
        && PolicyFlag::SingleCause.applies_to(finding)
    {
        return false;
    }
    // A finding about a pair also names the other client's keys.
    let is_own = |name: &&str| {
        KeyId::named(name).zip(input.role.client()).is_none_or(|(key, role)| key.is_known_to(role))
    };
    absent_keys(finding, input.document).filter(is_own).any(|key| client.may_override(key))
        || tested_keys(finding).any(|key| !input.writes(key) && client.may_override(key.name()))
}

/// The evidence that a file's settings, taken together, reach a client.
pub(in crate::analysis::rule) fn evidence_of_client(input: &RuleInput<'_>) -> Evidence {
    if is_test(input) {
        return Evidence::Test;
    }
    inference_for(input, std::iter::empty()).map_or(Evidence::Observed, Evidence::Inferred)
}

fn is_test(input: &RuleInput<'_>) -> bool {
    input.is_test || input.document.client().is_some_and(|client| client.is_test)
}

/// Why only the shape of a file suggests that it configures a client.
pub(super) fn inference_from_shape(input: &RuleInput<'_>, finding: &Finding) -> Option<Inference> {
    inference_for(input, entries(finding, input.document))
}

fn inference_for<'a>(
    input: &RuleInput<'_>,
    mut entries: impl Iterator<Item = Entry<'a>>,
) -> Option<Inference> {
    let document = input.document;
    if input.is_role_given {
        return None;
    }
    let has_prefix = |entry: Entry<'_>| {
        input.views.iter().any(|view| view.name_of(entry.index).is_some_and(|name| name != entry.key))
    };
    match document.client() {
        Some(client) if client.library == Library::LibrdkafkaOrJava => Some(Inference::UncertainLibrary),
        Some(client) if client.inference.is_some() => client.inference,
        _ if is_mixed_yaml(input) => Some(Inference::OwnMap),
        _ => (input.is_prefixed() || entries.any(has_prefix)).then_some(Inference::OwnPrefix),
    }
}

/// No Kafka tool reads flat YAML. If half of the keys are foreign, the others may be the application's own too.
fn is_mixed_yaml(input: &RuleInput<'_>) -> bool {
    let entries = input.document.entries();
    let is_foreign = |entry: &Entry<'_>| input.keys[entry.index].is_none() && !input.reads(entry.key);
    input.document.holder(None) == Some("yaml")
        && input.role != Role::Connector
        && !input.document.is_broken_off()
        && 2 * entries.clone().filter(is_foreign).count() >= entries.len()
}

pub(super) fn highest_severity(evidence: Evidence, finding: &Finding) -> Severity {
    match evidence {
        Evidence::Observed => Severity::Error,
        Evidence::Inferred(Inference::DefaultsFile | Inference::Unattached) => Severity::Info,
        Evidence::Inferred(_) if is_about_delivery(finding) => Severity::Warning,
        Evidence::Inferred(_) | Evidence::Test => Severity::Info,
    }
}

fn is_about_delivery(finding: &Finding) -> bool {
    let is_delivery_key = |name: &String| {
        let name = KeyId::named_anywhere(name).next().map_or(name.as_str(), |key| key.java_or_self().name());
        DELIVERY_KEYS.iter().any(|key| {
            name.strip_suffix(key).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
        })
    };
    finding.keys.iter().chain(&intended_key(finding)).any(is_delivery_key)
}
