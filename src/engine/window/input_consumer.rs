//! Decides which consumers may be the input of a writer, whose transactions then commit their offsets.
//!
//! Every possible input counts for the verdict, but only a named one is edited. A name rules out all others.

use super::{
    error::SizingError,
    loaders::group_by_loaded_file,
    participant::{Participant, timeout_owner},
    pipeline::LocatedPipeline,
    sizer::Sizer,
};
use crate::{
    analysis::txn_window::{driver::Driver, inputs::InputName, note::Note},
    base::version::Version,
    engine::{
        notices::NoNotices,
        rules::{deployed::DeployedClient, offset_pairs::Pairing},
    },
    kafka::Role,
    workspace::project::pipeline::InputConsumer,
};

/// The consumers that count for a window, apart from a given one that stays among its participants.
#[derive(Default)]
pub(super) struct FoundInput {
    /// The consumer with the shortest poll interval, unless that is the given one.
    pub(super) shortest: Option<Participant>,
    pub(super) others: Vec<Participant>,
    /// A warning if a poll interval may matter but is unknown.
    pub(super) unknown_poll: Option<Note>,
    /// Whether no consumer is left, because the user said that none of the possible inputs is the real one.
    pub(super) is_ruled_out: bool,
}

impl Sizer<'_> {
    /// Decides the input. A consumer among the `participants` was given by the user or a pipeline, and `environments` has
    /// it in its further environments. It is removed unless its poll interval bounds the window.
    pub(super) fn decide_input(
        &self,
        located: &LocatedPipeline,
        participants: &mut Vec<Participant>,
        environments: Vec<Participant>,
        client: Option<&DeployedClient>,
        driver: Option<Driver>,
    ) -> FoundInput {
        let writer = participants.iter().find(|client| client.role == Role::Producer).cloned();
        let position = participants.iter().position(|client| client.role == Role::Consumer);
        let given = position.map(|index| participants[index].clone());
        let named = given.as_ref().filter(|given| !given.is_only_possible);

        let rules_out =
            named.is_none() && self.input.or_else(|| located.saved_input()) == Some(&InputConsumer::None);
        let (Some(writer), Some(client)) = (writer, client) else {
            if rules_out {
                participants.retain(|client| client.role != Role::Consumer);
                return FoundInput { is_ruled_out: true, ..FoundInput::default() };
            }
            return FoundInput { others: environments, ..FoundInput::default() };
        };

        // Collect the candidates, starting with the given one. A pipeline's consumer makes the writer a loop.
        let is_loop = match driver {
            Some(driver) => driver.has_input(),
            None => client.pairing == Pairing::Known || (given.is_some() && !writer.is_flink()),
        };
        let mut consumers: Vec<_> = given.iter().cloned().chain(environments).collect();
        let mut paired = if is_loop { paired_consumers(client, &writer) } else { Vec::new() };
        for consumer in &mut paired {
            self.choose_file_for_new_lines(consumer);
        }
        let is_linked = |consumer: &Participant| {
            let is_paired =
                || paired.iter().any(|other| other.stands_for(consumer) || consumer.stands_for(other));
            (client.pairing == Pairing::Known && is_paired()) || writer.is_seen_to_commit_for(consumer)
        };
        let is_new = |other: &&Participant| !consumers.iter().any(|known| known.stands_for(other));
        consumers.extend(paired.iter().filter(is_new).cloned().collect::<Vec<_>>());

        // The user's word comes before that of the code.
        let is_named = |consumer: &Participant| match (named, self.input.and_then(InputConsumer::file)) {
            (Some(named), _) => {
                consumer.stable_id() == named.stable_id() || consumer.input.shown == named.input.shown
            }
            (None, Some(confirmed)) => confirmed.as_os_str() == consumer.own_file(),
            (None, None) => is_linked(consumer),
        };
        let has_name = consumers.iter().any(is_named);
        consumers.retain(|consumer| !has_name || is_named(consumer));
        for consumer in &mut consumers {
            // The writer's own files were named with it.
            consumer.is_only_possible =
                !has_name && writer.sources().all(|file| file.name() != consumer.own_file());
        }
        consumers.retain(|consumer| !rules_out || !consumer.is_only_possible);

        let is_ruled_out = rules_out && consumers.is_empty();
        let mut found =
            FoundInput { is_ruled_out, ..choose_shortest(consumers, participants, position, client) };
        if driver.is_none() && given.is_none() && client.pairing == Pairing::Ambiguous {
            found.unknown_poll =
                Some(warn_of_poll("it is unknown which consumer's offsets this producer commits"));
        }
        found
    }
}

/// Returns the consumers that code or their place pairs with a client.
fn paired_consumers(client: &DeployedClient, writer: &Participant) -> Vec<Participant> {
    let family = client.listed.releases.newest().map(Version::family);
    let consumers = client.consumers.iter().filter(|(_, consumer)| Some(consumer.family()) == family);
    let consumers: Vec<_> = consumers
        .map(|(task, consumer)| Participant::new(Role::Consumer, task, &task.input, consumer.clone()))
        .collect();

    let mut consumers = group_by_loaded_file(&consumers);
    for consumer in &mut consumers {
        consumer.keep_inputs_of(writer);
    }
    consumers
}

/// Finds the one of the `consumers` whose poll interval bounds the window. `given` is the position of a given consumer among
/// the `participants`. It stays there if it is that one, or if its interval is unknown, because its own file then says why.
fn choose_shortest(
    mut consumers: Vec<Participant>,
    participants: &mut Vec<Participant>,
    given: Option<usize>,
    client: &DeployedClient,
) -> FoundInput {
    let interval = |consumer: &Participant| {
        let release = client.listed.releases.newest()?;
        consumer.poll_interval_owner(release).poll_interval(release)
    };

    if let Some(index) = given {
        let stays = consumers.first().is_some_and(|first| {
            let is_shorter = |other| interval(other).is_some_and(|other| Some(other) < interval(first));
            first.key() == participants[index].key() && !consumers.iter().any(is_shorter)
        });
        if stays {
            participants[index] = consumers.remove(0);
            return FoundInput { others: consumers, ..FoundInput::default() };
        }
        participants.remove(index);
    }

    let (mut known, unknown): (Vec<_>, Vec<_>) =
        consumers.into_iter().partition(|consumer| interval(consumer).is_some());
    let unknown_poll =
        unknown.first().map(|first| warn_of_poll(&format!("its value in {} is unknown", first.input.shown)));
    known.sort_by_cached_key(interval);

    let mut shortest_first = known.into_iter();
    let shortest = shortest_first.next();
    FoundInput {
        shortest,
        others: shortest_first.chain(unknown).collect(),
        unknown_poll,
        is_ruled_out: false,
    }
}

fn warn_of_poll(reason: &str) -> Note {
    let message = format!(
        "max.poll.interval.ms was not checked, because {reason}; specify it with --max-poll-interval"
    );
    Note::warning(message).about(InputName::MaxPollInterval)
}

impl Participant {
    /// Whether this is the client `other`, also in another environment, or a file that it loads.
    fn stands_for(&self, other: &Self) -> bool {
        let is_same_declared = self.configured.declared().is_some() && self.stable_id() == other.stable_id();
        self.key() == other.key() || is_same_declared || self.configured.is_loaded_by(&other.configured)
    }

    /// Whether code is seen to send the offsets of `consumer` in this writer's transactions. Each may be a file that the code loads.
    fn is_seen_to_commit_for(&self, consumer: &Self) -> bool {
        let mut writers = self.loaders.iter().chain([self]);
        writers.any(|writer| {
            consumer.loaders.iter().chain([consumer]).any(|other| writer.commits_offsets_of(other))
        })
    }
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

    // The named file may be that of one environment, but every environment loads the first own file.
    let first = sizer.input(named.own_file().as_ref());
    if !sizer.declared_consumers.contains_key(&first.shown) {
        let mut loaded = Participant::load(&first, &sizer.read(&first)?, &sizer.lookup, &mut NoNotices)?;
        loaded.retain(is_declared_consumer);
        sizer.declared_consumers.insert(first.shown.clone(), loaded);
    }
    let declared = &sizer.declared_consumers[&first.shown];

    let matching = declared
        .iter()
        .filter(|consumer| environments(consumer).iter().flatten().any(|name| of_writer.contains(name)));
    let mut consumers: Vec<_> = matching.cloned().collect();
    if consumers.is_empty() {
        let reads_named =
            |consumer: &&Participant| consumer.sources().any(|file| file.name() == named.input.shown);
        consumers.extend(declared.iter().filter(reads_named).cloned());
    }

    for consumer in &mut consumers {
        consumer.input = named.input.clone();
        consumer.is_only_possible = named.is_only_possible;
    }

    // An unknown interval comes last, so that it cannot hide one that is too short.
    consumers.sort_by_cached_key(|consumer| {
        let interval = consumer.applied.releases.newest().and_then(|release| consumer.poll_interval(release));
        (interval.is_none(), interval)
    });
    if !consumers.is_empty() {
        *named = consumers.remove(0);
    }
    Ok(consumers)
}
