//! Finds the client's own limits on a pause, which end a transaction although the broker would keep it open.
//!
//! `fixtures/brokers/pauses.tsv` has the measurements, which are of the Java client.

use super::participant::{Participant, timeout_owner};
use crate::{
    base::version::{Family, Version, release},
    kafka::{KeyId, Role, key},
    txn_window::{
        answer::Answer, driver::Driver, inputs::InputName, millis::Millis, note::Note, request::Request,
    },
};

/// The first release whose transactions commit offsets as a member of the group (KIP-447).
const FENCES_BY_GROUP: Version = release!("2.5.0");
/// The broker's setting that replaces `session.timeout.ms` under the consumer protocol, and its default.
const BROKER_SESSION: (&str, Millis) =
    ("the broker's group.consumer.session.timeout.ms", Millis::seconds(45));

struct PauseLimit {
    name: &'static str,
    value: Millis,
    is_default: bool,
    effect: &'static str,
}

/// Returns a note about the shortest limit that the pause exceeds.
pub(super) fn exceeded_limit_note(
    request: &Request,
    participants: &[Participant],
    answer: &Answer,
) -> Option<Note> {
    let driver = answer.driver.filter(|driver| ![Driver::Flink, Driver::Connect].contains(driver))?;
    if request.client.family() != Family::Java || !answer.has_transactions {
        return None;
    }
    let pause = answer.inputs.restart;
    let limits =
        [session_limit(request, participants, driver), delivery_limit(request, participants, driver)]
            .into_iter()
            .flatten();
    let PauseLimit { name, value, is_default, effect } =
        limits.filter(|limit| pause > limit.value).min_by_key(|limit| limit.value)?;
    let origin = if is_default { " by default" } else { "" };
    Some(Note::warning(format!(
        "a pause of {pause} exceeds {name} ({value}{origin}): {effect}, whatever its timeout is; size for --restart {}, \
         or raise that limit",
        value.as_flag()
    )))
}

fn session_limit(request: &Request, participants: &[Participant], driver: Driver) -> Option<PauseLimit> {
    let release = request.client;
    let consumer = participants.iter().find(|one| matches!(one.role, Role::Consumer | Role::Streams));
    // A Spring service without a known consumer may only send.
    let may_only_send = consumer.is_none() && request.without_default.contains(&InputName::MaxPollInterval);
    if driver == Driver::Plain || may_only_send || release < FENCES_BY_GROUP {
        return None;
    }
    let effect = "the consumer leaves its group and the transaction can fail";
    let has_consumer_protocol = consumer.and_then(|one| {
        one.read_as_written(release, Role::Consumer, |client| {
            Some(client.value(key::GROUP_PROTOCOL)?.as_text()?.eq_ignore_ascii_case("consumer"))
        })
    });
    if has_consumer_protocol == Some(true) {
        return Some(PauseLimit {
            name: BROKER_SESSION.0,
            value: BROKER_SESSION.1,
            is_default: true,
            effect,
        });
    }
    client_limit(consumer, Role::Consumer, key::SESSION_TIMEOUT_MS, release, effect)
}

fn delivery_limit(request: &Request, participants: &[Participant], driver: Driver) -> Option<PauseLimit> {
    // With exactly-once, Streams has no such limit unless its files set one.
    if driver == Driver::Streams && timeout_owner(participants).is_none() {
        return None;
    }
    let effect = "a pending send expires and the transaction fails";
    client_limit(
        timeout_owner(participants),
        Role::Producer,
        key::DELIVERY_TIMEOUT_MS,
        request.client,
        effect,
    )
}

/// Returns a participant's value of `key`, or the release's default if there is no participant.
fn client_limit(
    participant: Option<&Participant>,
    role: Role,
    key: KeyId,
    release: Version,
    effect: &'static str,
) -> Option<PauseLimit> {
    let (value, is_default) = match participant {
        Some(own) => own.read_as_written(release, role, |client| {
            Some((client.value(key)?.as_number()?, !client.is_set(key)))
        })?,
        None => (key.definition(role.client()?, release)?.default.value().as_number()?, true),
    };
    Some(PauseLimit { name: key.name(), value: Millis::new(value), is_default, effect })
}
