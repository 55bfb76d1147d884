//! Reads the inputs of the window from the resolved clients of a pipeline.

use super::participant::{Participant, timeout_owner};
use crate::{
    analysis::txn_window::{
        driver::Driver,
        inputs::{BROKER_MAX_KEY, InputName, SWEEP_KEY},
        millis::Millis,
        note::Note,
        request::Request,
        sources::Origin,
    },
    base::{text::intern, version::Version},
    input::{client::ClientEntry, document::Host},
    kafka::{KeyId, Role, Type, Value, equals_ignoring_case},
    model::effective::{Certainty, is_placeholder},
};

const TIMEOUT: &str = "transaction.timeout.ms";

/// The roles and keys that may set an input. The first one that is set wins.
type KeyCandidates = [(Role, &'static str)];

const STREAMS_TIMEOUT_KEYS: &KeyCandidates = &[(Role::Streams, TIMEOUT)];

const CONNECT_TIMEOUT_KEYS: &KeyCandidates = &[(Role::Connector, TIMEOUT), (Role::ConnectWorker, TIMEOUT)];

const CONNECT_INTERVAL_KEYS: &KeyCandidates = &[
    (Role::Connector, "transaction.boundary.interval.ms"),
    (Role::ConnectWorker, "offset.flush.interval.ms"),
];

/// Adds the commit interval, timeout and poll interval from the participants' files as candidate inputs.
pub(super) fn add_inputs(request: &mut Request, parts: &[Participant]) {
    let has = |role| parts.iter().any(|part| part.role == role);
    let chosen_driver = request.driver;
    request.timeout_key = timeout_owner(parts).and_then(|owner| timeout_key(owner, request.client));

    // Unless a driver was chosen, the first of these steps that suggests one decides.
    if has(Role::Streams) {
        add_streams_inputs(request, parts);
    }
    if has(Role::ConnectWorker) || has(Role::Connector) {
        add_connect_inputs(request, parts);
    }
    if has(Role::MirrorMaker) {
        add_mirror_maker_inputs(request, parts);
    }
    if let Some(producer) = parts.iter().find(|part| part.role == Role::Producer) {
        add_producer_inputs(request, parts, producer, chosen_driver);
    }
    if let Some(consumer) = parts.iter().find(|part| part.role == Role::Consumer && !part.is_flink()) {
        add_consumer_inputs(request, parts, consumer);
    }

    warn_of_ignored_broker_settings(request, parts);
}

fn add_streams_inputs(request: &mut Request, parts: &[Participant]) {
    request.driver.get_or_insert(Driver::Streams);
    add_first_set_value(request, parts, InputName::CommitInterval, &[(Role::Streams, "commit.interval.ms")]);
    add_first_set_value(request, parts, InputName::Timeout, STREAMS_TIMEOUT_KEYS);

    let key = "processing.guarantee";
    let is_enabled = |value: &str| value.starts_with("exactly_once");
    warn_if_not_transactional(request, parts, Role::Streams, key, "at_least_once", is_enabled);
}

fn add_connect_inputs(request: &mut Request, parts: &[Participant]) {
    request.driver.get_or_insert(Driver::Connect);
    add_connect_commit_interval(request, parts);
    add_first_set_value(request, parts, InputName::Timeout, CONNECT_TIMEOUT_KEYS);

    let key = "exactly.once.source.support";
    let is_enabled = |value: &str| equals_ignoring_case(value, "enabled");
    warn_if_not_transactional(request, parts, Role::ConnectWorker, key, "disabled", is_enabled);
}

fn add_mirror_maker_inputs(request: &mut Request, parts: &[Participant]) {
    request.driver.get_or_insert(Driver::Connect);
    request.without_default.push(InputName::CommitInterval);
    add_first_set_value(request, parts, InputName::Timeout, &[(Role::MirrorMaker, TIMEOUT)]);
}

/// `chosen_driver` is the driver that the request had before any participant suggested one.
fn add_producer_inputs(
    request: &mut Request,
    parts: &[Participant],
    producer: &Participant,
    chosen_driver: Option<Driver>,
) {
    if producer.configured.host() == Some(Host::Spring) {
        request.driver.get_or_insert(Driver::Spring);
        // The service may only send.
        if chosen_driver.is_none() {
            request.without_default.push(InputName::MaxPollInterval);
        }
    }
    add_first_set_value(request, parts, InputName::Timeout, &[(Role::Producer, TIMEOUT)]);

    let release = request.client;
    let is_set = |key| InputValue::of(producer, key, release).entry.is_some();
    let has_id = chosen_driver.is_some_and(Driver::generates_transactional_id)
        || producer.has_transactional_id()
        || is_set("transactional.id");
    // If the timeout is set, a rule reports this.
    if !has_id && !is_set(TIMEOUT) {
        let path = &producer.input.shown;
        let message = format!("{path} sets no transactional.id: unless code does, there are no transactions");
        request.notes.push(Note::info(message));
    }
}

fn add_consumer_inputs(request: &mut Request, parts: &[Participant], consumer: &Participant) {
    let shares_file_with_producer =
        parts.iter().any(|part| part.role == Role::Producer && part.input == consumer.input);
    if !shares_file_with_producer {
        request.driver.get_or_insert(Driver::Loop);
    }

    let keys = [(Role::Consumer, "max.poll.interval.ms")];
    match consumer.loader_with_shortest_poll_interval(request.client) {
        Some(loader) => add_poll_interval_as_written(request, loader),
        None => add_first_set_value(request, parts, InputName::MaxPollInterval, &keys),
    }
}

fn warn_of_ignored_broker_settings(request: &mut Request, parts: &[Participant]) {
    let frameworks = parts
        .iter()
        .filter(|part| matches!(part.role, Role::Streams | Role::ConnectWorker | Role::Connector));
    for framework in frameworks {
        for entry in [BROKER_MAX_KEY, SWEEP_KEY].iter().filter_map(|key| framework.configured.last(key)) {
            let message = format!(
                "{} is a broker setting and is ignored here; specify the broker's file with --broker",
                entry.key
            );
            request.notes.push(Note::warning(message).at(entry.source().name(), entry.line));
        }
    }
}

/// Adds the poll interval of a consumer that the user did not name.
pub(super) fn add_paired_consumer(request: &mut Request, consumer: Option<&Participant>) {
    let release = request.client;
    let Some(owner) = consumer.map(|consumer| consumer.poll_interval_owner(release)) else { return };

    if owner.poll_interval(release).is_some() {
        request.driver.get_or_insert(Driver::Loop);
        add_poll_interval_as_written(request, owner);
    }
}

/// Adds a consumer's poll interval, even if an outside source may replace it.
fn add_poll_interval_as_written(request: &mut Request, consumer: &Participant) {
    let input = InputName::MaxPollInterval;
    let release = request.client;
    let Some(interval) = consumer.poll_interval(release) else { return };

    let value = InputValue::of(consumer, "max.poll.interval.ms", release);
    let origin = value.entry.map_or_else(
        || Origin::Release(format!("the consumer's default: not set in {}", consumer.input.shown)),
        |entry| Origin::File {
            place: format!("{}:{}", entry.source().name(), entry.line),
            key: entry.raw_key().into(),
        },
    );

    if value.is_overridable {
        if request.sources.get(input).is_some() && value.entry.is_none() {
            return;
        }
        request.notes.push(
            Note::info("max.poll.interval.ms is checked as written; it may differ at run time").about(input),
        );
    }
    request.sources.offer_time(input, interval, origin);
}

/// Returns the key that sets the timeout in the owner's file, or the key to add if it is not set.
fn timeout_key(owner: &Participant, release: Version) -> Option<&'static str> {
    let name = match owner.timeout_entry_to_edit(release) {
        Some(entry) => entry.raw_key().to_owned(),
        None => owner.configured.name_of(&owner.new_timeout_key(release)?),
    };
    Some(intern(name))
}

/// Adds the first of `candidates` that is set as the value of `input`, or else the client's default.
fn add_first_set_value(
    request: &mut Request,
    parts: &[Participant],
    input: InputName,
    candidates: &KeyCandidates,
) {
    let present = candidates
        .iter()
        .filter_map(|(role, key)| Some((parts.iter().find(|part| part.role == *role)?, *key)));
    let mut first_path = None;
    for (part, key) in present {
        first_path.get_or_insert(&part.input.shown);
        let value = InputValue::of(part, key, request.client);
        if value.entry.is_some() || value.is_overridable {
            return value.add_to_request(request, input, key);
        }
    }

    let driver = if input == InputName::MaxPollInterval {
        Driver::Loop
    } else if timeout_owner(parts).is_some_and(Participant::is_flink) {
        Driver::Flink
    } else {
        request.driver.unwrap_or(Driver::Plain)
    };
    if let (Some(path), Some((value, from))) = (first_path, driver.default_of(input, request.client)) {
        request.sources.offer_time(input, value, Origin::Release(format!("{from}: not set in {path}")));
    }
}

/// A participant's value for an input of the window.
#[derive(Default)]
struct InputValue<'a> {
    entry: Option<ClientEntry<'a>>,
    /// The value as the client parses it. `None` for keys that belong to a framework.
    millis: Option<i64>,
    is_overridable: bool,
}

impl<'a> InputValue<'a> {
    fn of(part: &'a Participant, name: &str, release: Version) -> Self {
        let configured = &part.configured;
        let entry = configured.last(name);
        let is_overridable = part.may_override(name);

        let Some(key) = KeyId::named(name) else { return Self { entry, millis: None, is_overridable } };
        let is_partly_unread_file = is_overridable && configured.layered().is_none();
        let value = part.resolve(release, |_, client| Self {
            entry: client.entry(key).map(|entry| configured.entry(entry.index)),
            millis: client.effective.value(key).and_then(Value::as_number),
            is_overridable: client.effective.certainty(key) == Certainty::Overridable
                || is_partly_unread_file,
        });
        value.unwrap_or_default()
    }

    /// Offers the value as a candidate for `input`, and notes what is uncertain about it.
    fn add_to_request(&self, request: &mut Request, input: InputName, key: &str) {
        if self.is_overridable {
            // Of the values that may be overridden, only a timeout that is set to a number is still offered.
            let is_explicit = input == InputName::Timeout && self.entry.is_some() && self.millis.is_some();
            note_overridable(request, input, key, is_explicit);
            if !is_explicit {
                return;
            }
        }

        let Some(entry) = self.entry else { return };
        let path = entry.source().name();
        let line = entry.line;
        let kind = if input == InputName::CommitInterval { Type::Long } else { Type::Int };
        let is_unknown = is_placeholder(entry.marked_value());
        let millis = self.millis.or_else(|| Value::parse(kind, entry.known_value()?).ok()?.as_number());
        if !is_unknown && let Some(millis) = millis {
            let origin = Origin::File { place: format!("{path}:{line}"), key: entry.raw_key().to_owned() };
            request.sources.offer_time(input, Millis::new(millis), origin);
            return;
        }

        let problem = if is_unknown { "has an unknown value" } else { "is not a valid number" };
        let note = Note::info(format!("{} {problem}; specify it with --{input}", entry.key))
            .at(path, line)
            .about(input);
        // A rule reports an invalid value.
        if is_unknown {
            request.notes.push(note.clone());
        }
        request.unread.push((input, note));
    }
}

/// Records that configuration which cannot be read may set `input`.
fn note_overridable(request: &mut Request, input: InputName, key: &str, is_explicit: bool) {
    let note = if is_explicit {
        Note::warning(format!(
            "{key} may differ at run time, as some configuration cannot be read; confirm it with --{input}"
        ))
    } else {
        Note::info(format!(
            "{key} may be set in configuration that cannot be read; specify it with --{input}"
        ))
    };

    let note = note.about(input);
    request.unread.push((input, note.clone()));
    request.notes.push(note);
}

/// Adds the commit interval of a Connect source task, which is known only if `transaction.boundary` is
/// `interval`.
fn add_connect_commit_interval(request: &mut Request, parts: &[Participant]) {
    let Some(connector) = parts.iter().find(|part| part.role == Role::Connector) else {
        if parts.iter().all(|part| part.configured.last("offset.flush.interval.ms").is_none()) {
            request.without_default.push(InputName::CommitInterval);
            let note =
                "each connector's transaction.boundary decides the commit interval; name the connector too";
            return request.notes.push(Note::info(note));
        }
        return add_first_set_value(request, parts, InputName::CommitInterval, CONNECT_INTERVAL_KEYS);
    };

    let setting = connector.configured.last("transaction.boundary");
    let boundary = setting.map_or("poll", |entry| entry.marked_value().trim());
    if equals_ignoring_case(boundary, "interval") {
        return add_first_set_value(request, parts, InputName::CommitInterval, CONNECT_INTERVAL_KEYS);
    }

    request.without_default.push(InputName::CommitInterval);
    let hint = if is_placeholder(boundary) {
        "it is only known at run time; set --commit-interval to the longest transaction"
    } else if equals_ignoring_case(boundary, "connector") {
        "the connector decides when to commit; set --commit-interval to its longest interval"
    } else {
        "each batch is one transaction; set --commit-interval to the longest batch duration"
    };
    let note = Note::info(format!("transaction.boundary is {boundary}: {hint}"));
    request.notes.push(match setting {
        Some(entry) => note.at(entry.source().name(), entry.line),
        None => note,
    });
}

/// Warns if a setting keeps a framework from using transactions.
fn warn_if_not_transactional(
    request: &mut Request,
    parts: &[Participant],
    role: Role,
    key: &str,
    default: &str,
    enables_transactions: impl Fn(&str) -> bool,
) {
    let Some(part) = parts.iter().find(|part| part.role == role) else { return };
    let setting = part.configured.last(key);
    let value = setting.map_or(default, |entry| entry.marked_value().trim());

    let note = if is_placeholder(value) || part.may_override(key) {
        Note::warning(format!("{key} is unknown; the result assumes that it enables transactions"))
    } else if enables_transactions(value) {
        return;
    } else {
        Note::warning(format!(
            "{key} is {value}, which does not use transactions; the result assumes that you enable them"
        ))
    };
    request.notes.push(match setting {
        Some(entry) => note.at(entry.source().name(), entry.line),
        None => note,
    });
}
