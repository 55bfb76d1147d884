//! Selects the timeout key of a non-Java client, and reports the librdkafka settings that depend on the
//! timeout.

use super::participant::Participant;
use crate::{
    analysis::txn_window::{advice::Advice, answer::Answer, millis::Millis, note::Note, request::Request},
    base::{
        text::join_and,
        version::{Family, Version},
    },
    input::client::Client,
    kafka::{KeyId, Role, Value, family::property, key},
    model::effective::{Cause, RawSetting, ValueOrigin, resolve},
};

/// Sets the timeout key for the client family, and adds notes on how the current and the advised timeout
/// affect librdkafka.
pub(super) fn add_key_and_notes(request: &mut Request, participants: &[Participant]) {
    let release = request.client;
    let family = request.client.family();
    if family != Family::Java {
        request.timeout_key =
            request.timeout_key.or(key::TRANSACTION_TIMEOUT_MS.counterpart(family).map(KeyId::name));
    }
    if family != Family::Librdkafka {
        return;
    }

    let Ok(answer) = Answer::of(request.clone()) else { return };
    if !answer.has_transactions {
        return;
    }
    let producer = participants.iter().find(|part| part.role == Role::Producer).map(|part| &part.configured);
    let current = answer.judgement.as_ref().map(|assessment| assessment.timeout);

    // If transactions do not work, an error says so already.
    if let Some(timeout) = current
        && answer.transactions_work()
    {
        request.notes.extend(timeout_effect_note(timeout, release, producer, Note::error));
    }
    if let Some(advised) = Advice::of(&answer).timeout()
        && (current.is_none() || !answer.fits())
    {
        request.notes.extend(timeout_effect_note(advised, release, producer, Note::warning));
    }
}

/// Returns a note about the setting that conflicts with `timeout`, or else about the timeouts that librdkafka
/// derives from it.
fn timeout_effect_note(
    timeout: Millis,
    release: Version,
    producer: Option<&Client>,
    conflict: fn(String) -> Note,
) -> Option<Note> {
    let text = timeout.get().to_string();
    let added = [("transactional.id", "id"), ("transaction.timeout.ms", &text)];
    let entries = producer.into_iter().flat_map(Client::entries);
    let entries = entries.map(|entry| RawSetting::from_entry(entry.key, entry.marked_value(), entry.index));
    let settings: Vec<RawSetting<'_>> =
        entries.chain(added.map(|(key, value)| RawSetting::from_entry(key, value, 0))).collect();
    let effective = resolve(Role::Producer, release, &settings, false)?;

    let assignment = |key: KeyId| Some(format!("{}={}", key.name(), effective.value(key)?));
    let premise = format!("with transaction.timeout.ms={text}, librdkafka");
    if effective.value(property::TRANSACTION_TIMEOUT_MS) == Some(&Value::Unknown) {
        return Some(conflict(format!(
            "{premise} fails to start: the value must be from 1000 to {}",
            i32::MAX
        )));
    }

    let rejected = effective.problems.iter().find_map(|problem| match problem.cause {
        Cause::MessageTimeoutAboveTransaction => Some(property::MESSAGE_TIMEOUT_MS),
        Cause::SocketTimeoutAboveTransaction => Some(property::SOCKET_TIMEOUT_MS),
        Cause::MessageTimeoutNotAboveLinger | Cause::FirstTopicFails => {
            Some(property::QUEUE_BUFFERING_MAX_MS)
        }
        _ => None,
    });
    if let Some(key) = rejected {
        return Some(conflict(format!("{premise} rejects {}: lower or remove it", assignment(key)?)));
    }

    let is_derived =
        |key: &KeyId| effective.setting(*key).is_some_and(|setting| setting.origin != ValueOrigin::Written);
    let derived: Vec<String> = [property::MESSAGE_TIMEOUT_MS, property::SOCKET_TIMEOUT_MS]
        .into_iter()
        .filter(is_derived)
        .filter_map(assignment)
        .collect();
    (!derived.is_empty()).then(|| Note::info(format!("{premise} also sets {}", join_and(&derived))))
}
