//! Chooses the consumer whose poll interval bounds a producer's transactions.

use super::{
    error::SizingError,
    loaders::group_by_loaded_file,
    participant::{Participant, timeout_owner},
    sizer::Sizer,
};
use crate::{
    engine::lint::{
        NoNotices,
        rules::{deployed::DeployedClient, offset_pairs::Pairing},
    },
    kafka::Role,
    txn_window::{driver::Driver, inputs::InputName, note::Note},
};

/// Adds the client's consumer to `participants`, unless the user named one. Of several, it takes the one with the
/// shortest poll interval, and adds the rest to `others`. Returns a warning if a poll interval may matter but is unknown.
pub(super) fn add_paired(
    participants: &mut Vec<Participant>,
    others: &mut Vec<Participant>,
    client: &DeployedClient,
    driver: Option<Driver>,
) -> Option<Note> {
    let has = |role| participants.iter().any(|part| part.role == role);
    if has(Role::Consumer) || !has(Role::Producer) {
        return None;
    }

    let unchecked = |reason: &str| {
        let message = format!(
            "max.poll.interval.ms was not checked, because {reason}; specify it with --max-poll-interval"
        );
        Note::warning(message).about(InputName::MaxPollInterval)
    };
    match (driver, client.pairing) {
        (Some(Driver::Loop | Driver::Spring), _) | (None, Pairing::Known) => {}
        (None, Pairing::Ambiguous) => {
            return Some(unchecked("it is unknown which consumer's offsets this producer commits"));
        }
        _ => return None,
    }

    let release = client.listed.releases.newest()?;
    let consumers =
        client.consumers.iter().filter(|(_, consumer_client)| consumer_client.family() == release.family());
    let consumers: Vec<_> = consumers
        .map(|(task, consumer_client)| {
            Participant::new(Role::Consumer, task, &task.input, consumer_client.clone())
        })
        .collect();
    let mut consumers = group_by_loaded_file(&consumers);
    for consumer in &mut consumers {
        consumer.keep_inputs_of(&participants[0]);
    }

    let interval = |consumer: &Participant| consumer.poll_interval_owner(release).poll_interval(release);
    let (mut with_interval, without_interval): (Vec<_>, Vec<_>) =
        consumers.into_iter().partition(|consumer| interval(consumer).is_some());
    let warning = without_interval
        .first()
        .map(|consumer| unchecked(&format!("its value in {} is unknown", consumer.input.shown)));

    with_interval.sort_by_cached_key(interval);
    let mut shortest_first = with_interval.into_iter();
    participants.extend(shortest_first.next());
    others.extend(shortest_first.chain(without_interval));
    warning
}

/// Replaces a named, declared consumer with the one that has the shortest poll interval in the writer's environments.
/// Returns the other consumers of those environments.
pub(super) fn match_environments(
    participants: &mut [Participant],
    sizer: &mut Sizer<'_>,
) -> Result<Vec<Participant>, SizingError> {
    let environments = |client: &Participant| Some(client.configured.declared()?.environment_names());
    let of_writer = timeout_owner(participants).and_then(environments).unwrap_or_default();
    let is_declared_consumer =
        |client: &Participant| client.role == Role::Consumer && client.configured.declared().is_some();
    let Some(named) = participants.iter_mut().find(|client| is_declared_consumer(client)) else {
        return Ok(Vec::new());
    };

    if !sizer.declared_consumers.contains_key(&named.input.shown) {
        let mut loaded =
            Participant::load(&named.input, &sizer.read(&named.input)?, &sizer.lookup, &mut NoNotices)?;
        loaded.retain(is_declared_consumer);
        sizer.declared_consumers.insert(named.input.shown.clone(), loaded);
    }
    let declared = &sizer.declared_consumers[&named.input.shown];

    let matching = declared
        .iter()
        .filter(|consumer| environments(consumer).iter().flatten().any(|name| of_writer.contains(name)));
    let mut consumers: Vec<_> = matching.cloned().collect();
    if consumers.is_empty() {
        consumers.clone_from(declared);
    }

    // An unknown interval comes last, so that it cannot hide one that is too short.
    consumers.sort_by_cached_key(|consumer| {
        let interval = consumer.applied.clients.newest().and_then(|release| consumer.poll_interval(release));
        (interval.is_none(), interval)
    });
    if !consumers.is_empty() {
        *named = consumers.remove(0);
    }
    Ok(consumers)
}
