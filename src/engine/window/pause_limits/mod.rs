//! Finds the client's own limits that a pause reaches, and values that are enough.
//!
//! `fixtures/brokers/pauses.tsv` and `fixtures/window/advice.jsonl` have the measurements, which are of the Java client and librdkafka.

mod session;
mod settings;

use super::{
    loaders::RunningClient,
    participant::{Participant, timeout_owner},
};
use crate::{
    analysis::{
        rule::BrokerFacts,
        txn_window::{
            answer::Answer,
            driver::Driver,
            inputs::{InputName, KEY_LIMIT},
            interruption::Interruption,
            millis::Millis,
            note::Note,
            pause::{PauseLimit, PauseLimits, ReconnectMargin},
            request::Request,
            retries::Backoff,
            sources::Origin,
            window::round_up_timeout,
        },
    },
    base::{
        text::join_and,
        version::{Family, Version, release},
    },
    input::client::Override,
    kafka::{KeyId, Role, Validator, event_hubs, key},
};

/// The first release that warns if connections can close between two polls.
const WARNS_OF_IDLE_CONNECTIONS: Version = release!("4.4.0");
pub(super) const MAX_SESSION_KEY: &str = "group.max.session.timeout.ms";
const STREAMS_RECOVERY: &str =
    "A shorter pause is a fair choice: Streams reprocesses an aborted transaction.";

/// The clients of one application, with what is known of its release and its brokers.
pub(super) struct PausedClients<'a> {
    pub(super) request: &'a Request,
    pub(super) participants: &'a [Participant],
    pub(super) other_consumers: &'a [Participant],
    pub(super) writer_variants: &'a [Participant],
    pub(super) brokers: &'a BrokerFacts,
    /// The overrides in files that the run did not load.
    pub(super) overrides: &'a [Override],
    pub(super) advised_timeout: Option<Millis>,
}

/// Returns the limits that the pause reaches, and a note about those that could not be checked.
pub(super) fn check_pause(
    clients: &PausedClients<'_>,
    answer: &Answer,
) -> (Option<PauseLimits>, Option<Note>) {
    if !answer.has_transactions || !has_pause(answer) {
        return (None, None);
    }
    // Without a valid timeout the broker ends the transaction anyway, so higher limits would only block for longer.
    if answer.window.recommended.is_none() {
        return (None, None);
    }
    if !matches!(clients.request.client.family(), Family::Java | Family::Librdkafka) {
        return (
            None,
            Some(Note::info("this library's own limits on a pause, such as a session, were not checked")),
        );
    }

    let searches = LimitSearch::for_each_client(clients, answer);
    let reached = searches.iter().filter_map(LimitSearch::reached_limits).reduce(PauseLimits::merge);

    let mut note = searches.iter().find_map(LimitSearch::unknown_limits);
    // The report of a reached limit has its own reminder of the session.
    if note.is_none() && reached.is_none() {
        note = searches[0].unchecked_session();
    }
    (reached, note)
}

/// Whether no limit was checked because the type of application is unknown, although the pause exceeds a default session.
pub(super) fn needs_type(clients: &PausedClients<'_>, answer: &Answer) -> bool {
    if answer.driver.is_some()
        || !has_pause(answer)
        || answer.window.recommended.is_none()
        || clients.request.client.family() != Family::Java
    {
        return false;
    }

    let search = LimitSearch::for_each_client(clients, answer).remove(0);
    let session = search.setting(Role::Consumer, key::SESSION_TIMEOUT_MS);
    search.measured_driver().is_none() && session.is_some_and(|session| session.current < search.needed)
}

/// Whether a running client has to outlast an interruption. A restart ends the client, and its limits with it.
fn has_pause(answer: &Answer) -> bool {
    answer.interruption == Interruption::Pause && answer.inputs.restart > Millis::ZERO
}

/// The search for the limits of one producer and one consumer.
struct LimitSearch<'a> {
    clients: &'a PausedClients<'a>,
    answer: &'a Answer,
    producer: Option<RunningClient<'a>>,
    consumer: Option<RunningClient<'a>>,
    /// The pause with its margin.
    needed: Millis,
    margin: ReconnectMargin,
}

impl<'a> LimitSearch<'a> {
    /// Returns at least one search, and enough of them to cover every producer and consumer.
    fn for_each_client(clients: &'a PausedClients<'a>, answer: &'a Answer) -> Vec<Self> {
        let running = |participant: &'a Participant| participant.running_clients(clients.request.client);
        let of_role = |role| clients.participants.iter().find(|participant| participant.role == role);

        let input = of_role(Role::Streams).or_else(|| of_role(Role::Consumer));
        let of_streams = clients.writer_variants.iter().filter(|variant| variant.role == Role::Streams);
        let mut consumers =
            input.into_iter().chain(clients.other_consumers).chain(of_streams).flat_map(running);
        let mut producers =
            timeout_owner(clients.participants).into_iter().chain(clients.writer_variants).flat_map(running);

        // Each further client is paired only with the first one of the other role.
        let first_producer = producers.next();
        let first_consumer = consumers.next();
        let search = |producer, consumer| Self::new(clients, answer, producer, consumer);
        let mut searches = vec![search(first_producer, first_consumer)];
        searches.extend(producers.map(|producer| search(Some(producer), first_consumer)));
        searches.extend(consumers.map(|consumer| search(first_producer, Some(consumer))));
        searches
    }

    fn new(
        clients: &'a PausedClients<'a>,
        answer: &'a Answer,
        producer: Option<RunningClient<'a>>,
        consumer: Option<RunningClient<'a>>,
    ) -> Self {
        let family = clients.request.client.family();
        let margin = ReconnectMargin::new(family, Millis::ZERO);
        let mut search = Self { clients, answer, producer, consumer, needed: Millis::ZERO, margin };

        // The margin depends on the heartbeat interval, which takes a search to read.
        if search.has_session()
            && let Some(heartbeat) = search.setting(Role::Consumer, key::HEARTBEAT_INTERVAL_MS)
        {
            search.margin = ReconnectMargin::new(family, heartbeat.current);
        }
        search.needed = search.margin.shortest_limit_for(answer.inputs.restart);
        search
    }

    fn is_librdkafka(&self) -> bool {
        self.clients.request.client.family() == Family::Librdkafka
    }

    fn reached_limits(&self) -> Option<PauseLimits> {
        let session = self.session().filter(|session| self.is_reached(&session.limit));
        let mut caveats: Vec<_> = session.iter().filter_map(|session| session.caveat.clone()).collect();
        let cost = session.as_ref().and_then(|session| session.cost);

        let poll = self.poll_interval().filter(|poll| self.is_reached(poll));
        let idle = poll.as_ref().and_then(|poll| self.idle_timeout(poll.required?));

        let mut limits = self.reached_producer_limits();
        if let Some(retries) = self.retries().filter(|retries| self.is_reached(retries)) {
            caveats.push(format!(
                "Errors such as NOT_ENOUGH_REPLICAS can use up {}={} in {}.",
                retries.key,
                retries.current_value(),
                retries.current
            ));
            limits.push(retries);
        }
        limits.extend(session.map(|session| session.limit));
        limits.extend(poll);
        for limit in &mut limits {
            let available = self.time_for_pause(limit);
            limit.longest_pause = Some(self.margin.longest_pause_within(available));
        }
        let longest_pause = limits.iter().filter_map(|limit| limit.longest_pause).min()?;

        // These settings only have to rise with the others, so they do not count for the longest pause.
        limits.extend(idle);
        if self.is_librdkafka() {
            self.keep_librdkafka_starting(&mut limits);
        }

        if let Some(file) = self.consumer.and_then(RunningClient::possible_input) {
            for limit in limits.iter_mut().filter(|limit| limit.client == Role::Consumer) {
                limit.possible_input = Some(file.into());
                limit.condition.get_or_insert("it is the input");
            }
        }

        let of_type = match self.answer.driver {
            None => Some("A consumer's session may allow even less; give the application's type (--for)."),
            Some(Driver::Streams) => Some(STREAMS_RECOVERY),
            Some(_) => None,
        };
        let remarks = cost.into_iter().chain(of_type).map(Into::into).collect();
        Some(PauseLimits { longest_pause, limits, caveats, remarks })
    }

    fn reached_producer_limits(&self) -> Vec<PauseLimit> {
        let mut limits: Vec<_> =
            self.producer_keys().iter().filter_map(|key| self.setting(Role::Producer, *key)).collect();

        // In librdkafka, the message timeout follows the transaction's unless it is written, and 0 disables it.
        if self.is_librdkafka() {
            limits.retain(|limit| limit.line_number.is_some() && limit.current > Millis::ZERO);
        }
        limits.retain(|limit| self.is_reached(limit));
        limits
    }

    /// Returns the limit of a written number of retries. With idempotence, the default is unlimited in every release.
    fn retries(&self) -> Option<PauseLimit> {
        self.measured_driver()?;
        let written =
            self.setting(Role::Producer, key::RETRIES).filter(|limit| limit.line_number.is_some())?;
        let count = written.current.get();

        // The default stands in for a wait that is unknown.
        let mut is_certain = written.is_certain;
        let mut wait = |key| {
            let default = self.definition(Role::Producer, key)?.default.value().as_number()?;
            let setting = self.setting(Role::Producer, key);
            is_certain &= setting.is_some();
            Some(setting.map_or(Millis::new(default), |setting| setting.current))
        };
        let backoff = Backoff {
            release: self.clients.request.client,
            first: wait(key::RETRY_BACKOFF_MS)?,
            longest: wait(key::RETRY_BACKOFF_MAX_MS),
        };

        let most = match self.definition(Role::Producer, key::RETRIES)?.validator {
            #[expect(
                clippy::cast_possible_truncation,
                reason = "the bounds of an integer setting are whole numbers"
            )]
            Validator::Range { max, .. } => Millis::new(max as i64).min(KEY_LIMIT),
            _ => KEY_LIMIT,
        };
        Some(PauseLimit {
            current: backoff.shortest_duration_of(count),
            retries: Some(count),
            required: Some(most),
            is_certain,
            ..written
        })
    }

    fn is_reached(&self, limit: &PauseLimit) -> bool {
        self.time_for_pause(limit) < self.needed
    }

    /// Returns the part of a limit that is left for a pause and its margin.
    fn time_for_pause(&self, limit: &PauseLimit) -> Millis {
        if limit.id != key::MAX_POLL_INTERVAL_MS {
            return limit.current;
        }

        // The loop's own work also lies between two polls.
        let work = self.answer.poll.map_or(0, |gap| gap.taken.wide());
        Millis::from_wide(limit.current.wide() - work)
    }

    /// Adds the lines without which librdkafka would reject the others: a message timeout must not exceed the
    /// transaction's, and a session must not exceed the poll interval.
    fn keep_librdkafka_starting(&self, limits: &mut Vec<PauseLimit>) {
        let raised = |role, key, to: Option<Millis>| {
            let limit = self.setting(role, key).filter(|limit| Some(limit.current) < to)?;
            Some(PauseLimit { required: to, ..limit })
        };

        let longest = limits
            .iter()
            .filter(|limit| limit.client == Role::Consumer)
            .filter_map(|limit| limit.required)
            .max();
        let poll = raised(Role::Consumer, key::MAX_POLL_INTERVAL_MS, longest)
            .filter(|poll| limits.iter().all(|limit| limit.key != poll.key));
        limits.extend(poll);

        let Some(message) = limits.iter_mut().find(|limit| limit.id == key::DELIVERY_TIMEOUT_MS) else {
            return;
        };
        let timeout = self.clients.advised_timeout.filter(|timeout| *timeout >= self.needed);
        message.required = message.required.min(timeout);
        if timeout.is_none() {
            message.template = format!("remove {}", message.key);
        }
        limits.splice(..0, raised(Role::Producer, key::TRANSACTION_TIMEOUT_MS, timeout));
    }

    /// Returns a note about the limits that apply to the clients, but whose values are unknown.
    fn unknown_limits(&self) -> Option<Note> {
        let mut keys: Vec<_> = self.producer_keys().iter().map(|key| (Role::Producer, *key)).collect();
        if self.has_session() {
            if self.session().is_none() {
                keys.push((Role::Consumer, key::SESSION_TIMEOUT_MS));
            }
            if self.poll_interval().is_none() {
                keys.push((Role::Consumer, key::MAX_POLL_INTERVAL_MS));
            }
        }
        keys.retain(|&(role, key)| self.definition(role, key).is_some() && self.setting(role, key).is_none());

        let names: Vec<_> = keys.into_iter().map(|(_, key)| key.name().to_owned()).collect();
        let verb = match names.len() {
            0 => return self.unknown_retries(),
            1 => "is",
            _ => "are",
        };
        let names = join_and(&names);
        let needed = self.needed;
        Some(Note::info(format!(
            "{names} {verb} unknown; below {needed}, the pause can fail the transaction"
        )))
    }

    fn unknown_retries(&self) -> Option<Note> {
        self.measured_driver()?;
        let owner = self.owner_of(Role::Producer, key::RETRIES)?;
        owner.read_as_written(self.clients.request.client, Role::Producer, |_, client| {
            client.entry(key::RETRIES).map(drop)
        })?;

        let is_unknown = self.setting(Role::Producer, key::RETRIES).is_none();
        is_unknown.then(|| {
            Note::info("retries is unknown; a small number can fail the transaction during the pause")
        })
    }

    /// Returns a reminder if the type of application is unknown, and a consumer's session would be too short.
    fn unchecked_session(&self) -> Option<Note> {
        if self.answer.driver.is_some() || self.measured_driver().is_none() {
            return None;
        }
        let session = self.setting(Role::Consumer, key::SESSION_TIMEOUT_MS)?.current;
        (session < self.needed).then(|| {
            Note::info(
                "a consumer's session may be shorter than the pause; give the application's type with --for",
            )
        })
    }

    /// Returns the type of application, if the measurements cover it.
    fn measured_driver(&self) -> Option<Driver> {
        match self.answer.driver {
            Some(Driver::Flink | Driver::Connect) => None,
            Some(driver) => Some(driver),
            None if self.is_librdkafka() => Some(Driver::Plain),
            // Flink generates the transactional id, so a file that has one is not Flink's.
            None => timeout_owner(self.clients.participants)?.read_as_written(
                self.clients.request.client,
                Role::Producer,
                |_, client| client.entry(key::TRANSACTIONAL_ID).map(|_| Driver::Plain),
            ),
        }
    }

    fn producer_keys(&self) -> &'static [KeyId] {
        match self.measured_driver() {
            None => &[],
            Some(_) if self.is_librdkafka() => &[key::DELIVERY_TIMEOUT_MS],
            // With exactly-once, Streams has no delivery timeout unless its files set one.
            Some(Driver::Streams) if timeout_owner(self.clients.participants).is_none() => {
                &[key::MAX_BLOCK_MS]
            }
            Some(_) => &[key::MAX_BLOCK_MS, key::DELIVERY_TIMEOUT_MS],
        }
    }

    fn poll_interval(&self) -> Option<PauseLimit> {
        let gap = self.answer.poll;
        let key = key::MAX_POLL_INTERVAL_MS;
        if gap.is_none() && self.answer.driver != Some(Driver::Streams) {
            return None;
        }

        let setting = self.setting(Role::Consumer, key);
        let has_line = setting.as_ref().is_some_and(|setting| setting.line_number.is_some());
        let given = self.given_poll_interval(has_line);
        let written = setting.or_else(|| Some(self.limit(Role::Consumer, key, given?)))?;

        // The new interval has to cover the loop's work and the session, and must not lower a line.
        let with_work = gap.map(|gap| rounded(self.needed.wide() + gap.taken.wide()).max(gap.recommended));
        let session = self.setting(Role::Consumer, key::SESSION_TIMEOUT_MS).map(|session| session.current);
        let required = written.required.max(with_work).max(session).max(has_line.then_some(written.current));

        let current = given.unwrap_or(written.current);
        let line_number = if current == written.current { written.line_number } else { None };
        let is_stated = self.answer.origin(InputName::MaxPollInterval).is_some_and(Origin::is_override);
        let is_certain = written.is_certain || (given.is_some() && is_stated && self.producer.is_some());
        Some(PauseLimit { line_number, current, is_certain, required, ..written })
    }

    /// Returns the poll interval among the window's inputs, if it describes this consumer. `has_line` says whether the
    /// consumer sets one itself.
    fn given_poll_interval(&self, has_line: bool) -> Option<Millis> {
        // Of several consumers, a flag describes only those without a line, and one file's value describes no other.
        let is_flag = self.answer.origin(InputName::MaxPollInterval).is_some_and(Origin::is_override);
        let applies = if self.clients.other_consumers.is_empty() {
            is_flag || !self.consumer.is_some_and(RunningClient::has_loaders)
        } else {
            is_flag && !has_line
        };
        if !applies {
            return None;
        }

        let allowed = self.answer.poll.map(|gap| gap.allowed);
        allowed.or(self.clients.request.sources.time(InputName::MaxPollInterval))
    }

    /// Returns the idle timeout, if it has to rise with the poll interval.
    fn idle_timeout(&self, poll: Millis) -> Option<PauseLimit> {
        if self.is_librdkafka()
            || self.measured_driver().is_none()
            || self.clients.request.client < WARNS_OF_IDLE_CONNECTIONS
        {
            return None;
        }

        let idle = self.setting(Role::Consumer, key::CONNECTIONS_MAX_IDLE_MS)?;
        let required = rounded(poll.wide() + 1);
        if self.is_on_event_hubs() && required.get() >= event_hubs::LOAD_BALANCER_TIMEOUT_MS {
            return None;
        }
        (Millis::ZERO..poll)
            .contains(&idle.current)
            .then_some(PauseLimit { required: Some(required), ..idle })
    }
}

fn rounded(millis: i128) -> Millis {
    Millis::from_wide(round_up_timeout(millis)).min(KEY_LIMIT)
}
