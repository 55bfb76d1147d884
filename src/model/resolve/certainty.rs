//! Marks values, guarantees and start-up failures as uncertain if unread settings or a missing transactional
//! id could change them.

use super::template::Template;
use crate::{
    base::{sort::sorted_unique, version::Family},
    input::{
        client::{self, Client, Explicit, LayeredClient},
        document::Because,
    },
    kafka::{KeyId, Role, Value, family::keys::sarama, key},
    model::{
        effective::{Acknowledged, Certainty, Effective, Guarantees, Reason, Refusal, SetBy, Setting},
        resolve::answer_scope::AnswerScope,
    },
};

/// The keys that can turn idempotence on.
const ENABLE_IDEMPOTENCE: [KeyId; 2] = [key::ENABLE_IDEMPOTENCE, key::TRANSACTIONAL_ID];

const TEMPLATE: &str = "a template decides which lines apply";

/// Marks the values, failures and guarantees that depend on an optional transactional id as uncertain.
/// `without` is the same client resolved without the id.
pub(super) fn apply_optional_transactional_id(
    effective: &mut Effective<'_>,
    without: &Effective<'_>,
    id: &client::LayerSetting,
) {
    for setting in &mut effective.settings {
        if without.value(setting.definition.key).map(Value::to_string) != Some(setting.value.to_string()) {
            setting.value = Value::Unknown;
            setting.declared = None;
            setting.because = Some(Because::OptionalId);
        }
    }
    // The Java client rejects a conflicting setting whenever its map has the key, even with a null value.
    if id.explicit == Explicit::Conditional {
        for refusal in &mut effective.refusals {
            refusal.certain &= without
                .refusals
                .iter()
                .any(|other| (other.reason, other.key) == (refusal.reason, refusal.key));
        }
    }
    let current = &mut effective.guarantees;
    let other = without.guarantees;
    current.idempotent.take_if(|current| other.idempotent != Some(*current));
    current.transactional.take_if(|current| other.transactional != Some(*current));
    current.ordered.take_if(|current| other.ordered != Some(*current));
    current.acknowledged_by.take_if(|current| other.acknowledged_by != Some(*current));
    current.duplicates_on_retry.take_if(|current| other.duplicates_on_retry != Some(*current));
}

/// Makes each guarantee unknown that holds, but not in `other`, which is the same client with its files in another
/// order.
pub(super) fn keep_common_guarantees(effective: &mut Effective<'_>, other: &Effective<'_>) {
    let fails = other.refusals.iter().any(|refusal| refusal.certain);
    let current = &mut effective.guarantees;
    let other = other.guarantees;

    for (answer, other_answer, wanted) in [
        (&mut current.idempotent, other.idempotent, true),
        (&mut current.transactional, other.transactional, true),
        (&mut current.ordered, other.ordered, true),
        (&mut current.duplicates_on_retry, other.duplicates_on_retry, false),
        (&mut current.auto_commit, other.auto_commit, false),
    ] {
        answer.take_if(|answer| *answer == wanted && (fails || other_answer != Some(wanted)));
    }
    current.acknowledged_by.take_if(|by| *by == Acknowledged::All && other.acknowledged_by != Some(*by));
    current.reads.take_if(|reads| other.reads != Some(*reads));
}

/// Marks the results in `effective` as uncertain if unread configuration or template logic could change them.
///
/// `prefixes` are the key prefixes that configure the client, from lowest to highest priority.
pub(super) fn apply_open_layers<'a>(
    effective: &mut Effective<'a>,
    configured: &Client,
    client: Option<&'a LayeredClient>,
    template: Option<&Template<'_>>,
    prefixes: &[String],
    scope: AnswerScope,
) {
    let sources = client.into_iter().flat_map(LayeredClient::unread_sources);
    let reasons = sources.filter(|source| scope.includes(source)).map(|source| source.reason.as_str());
    effective.open_reasons = sorted_unique(reasons.chain(template.map(|_| TEMPLATE)));

    let may_override = |key: &str| {
        let layers = client.into_iter().flat_map(|client| client.overriding_layers(key));
        template.is_some_and(|template| template.may_affect(key))
            || layers.flat_map(|layer| &layer.open).any(|source| scope.includes(source))
    };
    for setting in &mut effective.settings {
        // No field of Sarama's configuration changes this.
        if setting.definition.key == sarama::ENABLE_AUTO_OFFSET_STORE {
            continue;
        }
        let name = setting.definition.key.name();
        let explicit = setting.entry().and_then(|entry| configured.entries_from(entry).next());
        let explicit = explicit.map(|entry| entry.key);
        let names = prefixes.iter().rev().map(|prefix| format!("{prefix}{name}"));
        // In a plain client, the entry has already won over its other prefixes and aliases.
        let mut stronger = names.take_while(|name| prefixes.len() > 1 && Some(name.as_str()) != explicit);
        if !may_override(explicit.unwrap_or(name)) && !stronger.any(|name| may_override(&name)) {
            continue;
        }
        mark_overridable(setting, &mut effective.overridable);
    }

    for refusal in effective.refusals.iter_mut().filter(|refusal| refusal.certain) {
        let is_overridable = |key| effective.overridable.iter().any(|setting| setting.definition.key == key);
        refusal.certain = !refusal.key.iter().chain(&refusal.with).copied().any(is_overridable);
        if !refusal.certain && refusal.with.iter().any(|key| ENABLE_IDEMPOTENCE.contains(&key.java_or_self()))
        {
            // The visible values conflict, so they imply nothing about a run in which the client starts.
            let Guarantees { idempotent, transactional, ordered, duplicates_on_retry, .. } =
                &mut effective.guarantees;
            [*idempotent, *transactional, *ordered, *duplicates_on_retry] = [None; 4];
        }
    }

    effective.guarantees = certain_guarantees(effective);
    if client.is_none_or(|client| !client.has_started) {
        effective.refusals.push(Refusal { certain: false, ..Refusal::without_key(Reason::Placeholder, "") });
    }
}

/// Records that unread configuration may change a setting. A written value stays, and any other becomes unknown.
fn mark_overridable<'a>(setting: &mut Setting<'a>, overridable: &mut Vec<Setting<'a>>) {
    overridable.push(setting.clone());
    if !matches!(setting.by, Some(SetBy::Entry(_))) {
        setting.value = Value::Unknown;
        setting.declared = None;
        setting.because = Some(Because::NotRead);
    }
}

/// Returns the guarantees that hold regardless of any unread configuration, provided that the client starts.
pub(super) fn certain_guarantees(effective: &Effective<'_>) -> Guarantees {
    let mut guarantees = effective.guarantees;
    let is_fixed = |key: KeyId| effective.certainty(key) != Certainty::Overridable;
    guarantees.transactional.take_if(|_| !is_fixed(key::TRANSACTIONAL_ID));
    guarantees.auto_commit.take_if(|_| !is_fixed(key::ENABLE_AUTO_COMMIT));
    // kafka-go returns aborted records at either level.
    guarantees
        .reads
        .take_if(|_| !is_fixed(key::ISOLATION_LEVEL) && effective.version.family() != Family::KafkaGo);
    guarantees.group_protocol.take_if(|_| !is_fixed(key::GROUP_PROTOCOL));

    // A client fails to start if another value conflicts with explicit idempotence or with transactions.
    let is_enforced = is_fixed(key::ENABLE_IDEMPOTENCE) || guarantees.transactional == Some(true);
    if is_enforced && guarantees.idempotent == Some(true) {
        return guarantees;
    }
    guarantees.acknowledged_by.take_if(|_| !is_fixed(key::ACKS));
    let never_retries =
        effective.role == Role::Producer && effective.certain_value(key::RETRIES) == Some(&Value::Number(0));
    let is_ruled_out = guarantees.idempotent == Some(false)
        && (never_retries || guarantees.acknowledged_by.is_some_and(|by| by != Acknowledged::All));
    guarantees.idempotent.take_if(|_| !is_enforced && !is_ruled_out);
    if guarantees.idempotent == Some(false) {
        // Transactions require idempotence.
        guarantees.transactional = effective.guarantees.transactional.filter(|transactional| !transactional);
    }
    let is_known_with = |key| guarantees.idempotent.is_some() && is_fixed(key::RETRIES) && is_fixed(key);
    let knows_order = never_retries || is_known_with(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
    let knows_duplicates = is_known_with(key::ACKS);
    guarantees.ordered.take_if(|_| !knows_order);
    guarantees.duplicates_on_retry.take_if(|_| !knows_duplicates);
    if never_retries || guarantees.acknowledged_by == Some(Acknowledged::Nobody) {
        guarantees.duplicates_on_retry = Some(false);
    }
    guarantees
}
