//! Determines the evidence for a finding, and the highest severity that this evidence supports.

use super::keys::{absent_keys, entries, keys_assumed_absent, tested_keys};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        rule::{Rule, definition::PolicyFlag, input::RuleInput, native::intended_key},
    },
    base::{rule_id, text::join_and},
    input::{
        client::{ClientEntry, ClientLibrary, EvidenceLevel, Inference, UnreadSource},
        document::Host,
    },
    kafka::{DeliveryUse, KeyId, Role},
};

/// Determines how certain it is that a finding's settings reach the client.
pub(super) fn evidence_for(input: &RuleInput<'_>, finding: &Finding) -> EvidenceLevel {
    let client = input.client.layered();
    if is_test(input) {
        return EvidenceLevel::Test;
    }

    let has_overridable_entry = || {
        !is_about_a_name(input, finding)
            && client.is_some_and(|client| {
                entries(finding, input.client).any(|entry| client.may_override(entry.key))
            })
    };
    // If only the module is missing, the finding gets a condition and an unsafe fix instead.
    let relies_on_unset_key = || {
        stays_below_open_layer(finding)
            && !client.is_some_and(|client| client.application.lacks_only_module)
            && assumes_overridable_key_is_unset(input, finding)
    };
    inference_for_finding(input, finding)
        .or_else(|| (has_overridable_entry() || relies_on_unset_key()).then_some(Inference::OpenLayer))
        .map_or(EvidenceLevel::Observed, EvidenceLevel::Inferred)
}

/// Whether a finding can be reported although an open layer may set a key that it assumes is absent.
pub(super) fn stays_below_open_layer(finding: &Finding) -> bool {
    PolicyFlag::SingleCause.applies_to(finding) || PolicyFlag::MainCheck.applies_to(finding)
}

/// Whether a finding is about a name that the client never reads. It stays wrong whatever else is set.
fn is_about_a_name(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_unread = |entry: ClientEntry<'_>| {
        input.keys[entry.index].is_none() && KeyId::named_in(input.client.family(), entry.key).is_none()
    };
    let is_ignored_property = || {
        finding.outcome == Outcome::Ignored
            && input.is_application()
            && entries(finding, input.client).next().is_some_and(is_unread)
    };
    PolicyFlag::MisnamedKey.applies_to(finding) || is_ignored_property()
}

/// Whether a finding assumes that a key is unset, although a configuration source that ackward cannot read
/// may set it.
pub(super) fn assumes_overridable_key_is_unset(input: &RuleInput<'_>, finding: &Finding) -> bool {
    assumes_key_is_unset(input, finding, |_| true)
}

/// Like [`assumes_overridable_key_is_unset`], for only the sources that `counts` selects.
pub(super) fn assumes_key_is_unset(
    input: &RuleInput<'_>,
    finding: &Finding,
    counts: impl Fn(&UnreadSource) -> bool,
) -> bool {
    let Some(client) = input.client.layered() else { return false };
    // A poll interval that is too short for any session is reported without the session's key.
    let needs_no_other_key = finding.rule == rule_id::POLL_INTERVAL_BELOW_SESSION && finding.keys.len() == 1;
    if needs_no_other_key || PolicyFlag::UnparsedSetting.applies_to(finding) {
        return false;
    }
    if (client.application.lacks_own_files || client.assumes_no_other_settings)
        && PolicyFlag::SingleCause.applies_to(finding)
    {
        return false;
    }
    // A finding about a pair also names the other client's keys.
    let is_client_key = |name: &&str| {
        KeyId::named(name).zip(input.role.client()).is_none_or(|(key, role)| key.is_known_to(role))
    };
    let may_load = |key: &str| client.sources_that_may_set(key).any(&counts);
    absent_keys(finding, input.client).filter(is_client_key).any(may_load)
        || tested_keys(finding).any(|key| !input.sets_key(key) && may_load(key.name()))
}

/// Qualifies a finding whose client belongs to a module that was not read.
///
/// The finding assumes that some keys are unset, but the module may set them, so the help lists those keys. The fix
/// is marked as unsafe, because it may override the module's values.
pub(super) fn add_module_condition(finding: &mut Finding, input: &RuleInput<'_>) {
    let lacks_module = input.client.layered().is_some_and(|client| client.application.lacks_only_module);
    if !lacks_module
        || Rule::reports_requirement(finding.rule)
        || !assumes_overridable_key_is_unset(input, finding)
    {
        return;
    }
    let keys: Vec<_> = keys_assumed_absent(finding, input.client).map(str::to_owned).collect();
    if !keys.is_empty() {
        let condition = format!("the application's own files were not read, and may set {}", join_and(&keys));
        finding.add_note(condition);
        if let Some(fix) = &mut finding.fix {
            fix.safe = false;
        }
    }
}

/// Determines how certain it is that a file's settings as a whole reach a client.
pub(in crate::analysis) fn client_evidence_level(input: &RuleInput<'_>) -> EvidenceLevel {
    if is_test(input) {
        return EvidenceLevel::Test;
    }
    inference_for_entries(input, std::iter::empty()).map_or(EvidenceLevel::Observed, EvidenceLevel::Inferred)
}

fn is_test(input: &RuleInput<'_>) -> bool {
    input.is_test || input.client.layered().is_some_and(|client| client.is_test)
}

/// Returns the heuristic that links a finding's settings to a client, such as a custom key prefix, or `None`
/// if none was needed.
pub(super) fn inference_for_finding(input: &RuleInput<'_>, finding: &Finding) -> Option<Inference> {
    inference_for_entries(input, entries(finding, input.client))
}

fn inference_for_entries<'a>(
    input: &RuleInput<'_>,
    mut entries: impl Iterator<Item = ClientEntry<'a>>,
) -> Option<Inference> {
    if input.is_role_given {
        return None;
    }
    if let Some(client) = input.client.layered() {
        if client.library == ClientLibrary::LibrdkafkaOrJava {
            return Some(Inference::UncertainLibrary);
        }
        if client.inference.is_some() {
            return client.inference;
        }
    }
    if is_mixed_yaml(input) {
        return Some(Inference::CustomMap);
    }

    let has_prefix = |entry: ClientEntry<'_>| {
        input.views.iter().any(|view| view.key_for_entry(entry.index).is_some_and(|name| name != entry.key))
    };
    (input.is_prefixed() || entries.any(has_prefix)).then_some(Inference::CustomPrefix)
}

/// Whether at least half of the keys in a flat YAML file are not Kafka keys. No Kafka tool reads flat YAML,
/// so the rest may be application-defined too.
fn is_mixed_yaml(input: &RuleInput<'_>) -> bool {
    let entries = input.client.entries();
    let is_foreign =
        |entry: &ClientEntry<'_>| input.keys[entry.index].is_none() && !input.is_relevant_key(entry.key);
    input.client.host() == Some(Host::Yaml)
        && input.role != Role::Connector
        && !input.client.has_parse_error()
        && 2 * entries.clone().filter(is_foreign).count() >= entries.len()
}

pub(super) fn highest_severity(evidence: EvidenceLevel, finding: &Finding) -> Severity {
    match evidence {
        EvidenceLevel::Observed => Severity::Error,
        EvidenceLevel::Inferred(Inference::DefaultsFile | Inference::Unattached) => Severity::Info,
        EvidenceLevel::Inferred(_) if is_about_delivery(finding) => Severity::Warning,
        EvidenceLevel::Inferred(_) | EvidenceLevel::Test => Severity::Info,
    }
}

/// Returns the reason why evidence lowers a severity.
pub(super) const fn describe_doubt(evidence: EvidenceLevel) -> &'static str {
    match evidence {
        EvidenceLevel::Test => "the file counts as a test",
        EvidenceLevel::Inferred(Inference::OpenLayer) => "some settings were not read",
        EvidenceLevel::Inferred(Inference::DefaultsFile) => "the file holds only defaults",
        EvidenceLevel::Inferred(Inference::UncertainLibrary | Inference::Fork) => "the library is uncertain",
        _ => "the client is inferred",
    }
}

pub(crate) fn is_about_delivery(finding: &Finding) -> bool {
    let is_delivery_key = |name: &String| {
        let name =
            KeyId::named_in_any_family(name).next().map_or(name.as_str(), |key| key.java_or_self().name());
        DeliveryUse::Decisive.keys().any(|key| {
            name.strip_suffix(key).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
        })
    };
    finding.keys.iter().chain(&intended_key(finding)).any(is_delivery_key)
}
