//! The files at hand → the numbers in them that the window is computed from.
//!
//! Which key of a file reaches a producer inside Streams or Connect [`crate::framework`] knows.

use super::{family, parts::Part};
use crate::{
    classify::classify_as,
    document::{Document, Entry, Host},
    effective::{By, Written, is_placeholder},
    framework::File,
    kafka::{KeyId, Role, Type, Value, equals_ignoring_case},
    txn_window::{
        driver::Driver,
        inputs::{BROKER_MAX_KEY, InputName, SWEEP_KEY},
        millis::Millis,
        note::Note,
        request::Request,
        sources::Origin,
    },
    version::Version,
};

const TIMEOUT: &str = "transaction.timeout.ms";

/// Where a number may stand: in whose file, under which key. The first that is written counts.
type Places = [(Role, &'static str)];

/// Whose producers open the transactions inside a framework; the first that is given a timeout counts.
const OF_STREAMS: &Places = &[(Role::Streams, TIMEOUT)];

const OF_CONNECT: &Places = &[(Role::Connector, TIMEOUT), (Role::ConnectWorker, TIMEOUT)];

const OF_BOUNDARY: &Places = &[
    (Role::Connector, "transaction.boundary.interval.ms"),
    (Role::ConnectWorker, "offset.flush.interval.ms"),
];

/// Offers what the files say of commit interval, timeout and poll interval.
pub(super) fn offer(request: &mut Request, parts: &[Part]) {
    let has = |role| parts.iter().any(|part| part.role == role);
    let is_flink = |part: &Part| Host::of(&part.document) == Some(Host::Flink);
    if let Some(sink) = parts.iter().find(|part| part.role == Role::Producer && is_flink(part)) {
        super::flink::offer_checkpoints(request, &sink.document);
    }
    let said = request.driver;
    if has(Role::Streams) {
        request.driver.get_or_insert(Driver::Streams);
        take(request, parts, InputName::CommitInterval, &[(Role::Streams, "commit.interval.ms")]);
        take(request, parts, InputName::Timeout, OF_STREAMS);
        premise(request, parts, Role::Streams, "processing.guarantee", "at_least_once", |value| {
            value.starts_with("exactly_once")
        });
    }
    if has(Role::ConnectWorker) || has(Role::Connector) {
        request.driver.get_or_insert(Driver::Connect);
        boundary(request, parts);
        take(request, parts, InputName::Timeout, OF_CONNECT);
        // The worker's file says it for every connector, and a connector's for itself.
        let is_of_worker = request.driver == Some(Driver::Connect) && !has(Role::Connector);
        request.timeout_key = is_of_worker.then_some("producer.transaction.timeout.ms");
        let enabled = |value: &str| equals_ignoring_case(value, "enabled");
        premise(request, parts, Role::ConnectWorker, "exactly.once.source.support", "disabled", enabled);
    }
    if let Some(producer) = parts.iter().find(|part| part.role == Role::Producer) {
        if Host::of(&producer.document) == Some(Host::Spring) {
            request.driver.get_or_insert(Driver::Spring);
        }
        take(request, parts, InputName::Timeout, &[(Role::Producer, TIMEOUT)]);
        let written = |key| entry(&producer.document, Role::Producer, key).is_some();
        // Beside a written timeout a rule says it.
        if !said.is_some_and(Driver::names_transactions) && !written("transactional.id") && !written(TIMEOUT)
        {
            let path = &producer.input.shown;
            let message =
                format!("{path} sets no transactional.id: unless code does, there are no transactions");
            request.notes.push(Note::info(message));
        }
    }
    if let Some(consumer) = parts.iter().find(|part| part.role == Role::Consumer && !is_flink(part)) {
        if !parts.iter().any(|part| part.role == Role::Producer && part.input == consumer.input) {
            request.driver.get_or_insert(Driver::Loop);
        }
        take(request, parts, InputName::MaxPollInterval, &[(Role::Consumer, "max.poll.interval.ms")]);
    }
    for part in
        parts.iter().filter(|part| matches!(part.role, Role::Streams | Role::ConnectWorker | Role::Connector))
    {
        for entry in [BROKER_MAX_KEY, SWEEP_KEY].iter().filter_map(|key| part.document.last(key)) {
            let message = format!(
                "{} is a broker setting and is ignored here; specify the broker's file with --broker",
                entry.key
            );
            request.notes.push(Note::warning(message).at(entry.source().name(), entry.line));
        }
    }
}

/// Offers the first number that is written; where none is, what the client takes then.
fn take(request: &mut Request, parts: &[Part], input: InputName, places: &Places) {
    let of = |role: Role| parts.iter().find(|part| part.role == role);
    let written = places.iter().find_map(|(role, key)| {
        let part = of(*role)?;
        match KeyId::named(key).filter(|_| role.client().is_none()) {
            Some(key) => of_producer(&part.document, *role, key, request.client),
            None => entry(&part.document, *role, key),
        }
    });
    let is_open = |(role, key): &&(Role, &str)| {
        of(*role).and_then(|part| part.document.client()).is_some_and(|client| client.may_override(key))
    };
    if let Some((_, key)) = places.iter().find(is_open) {
        let message =
            format!("{key} may be set in configuration that cannot be read; if so, specify --{input}");
        request.notes.push(Note::info(message).about(input));
    }
    let Some(entry) = written else {
        let paths: Vec<&str> =
            places.iter().filter_map(|(role, _)| of(*role)).map(|part| part.input.shown.as_str()).collect();
        let driver = if input == InputName::MaxPollInterval {
            Driver::Loop
        } else {
            request.driver.unwrap_or(Driver::Plain)
        };
        if let (Some(path), Some((value, from))) = (paths.first(), driver.default_of(input, request.client)) {
            request.sources.offer_time(input, value, Origin::Release(format!("{from}: not set in {path}")));
        }
        return;
    };
    let (path, line) = (entry.source().name(), entry.line);
    let kind = if input == InputName::CommitInterval { Type::Long } else { Type::Int };
    match family::value_of(entry, request.client).or_else(|| Value::parse(kind, entry.value).ok()) {
        Some(Value::Number(value)) if !is_placeholder(entry.value) => {
            let origin = Origin::File { place: format!("{path}:{line}"), key: entry.written().to_owned() };
            request.sources.offer_time(input, Millis::new(value), origin);
        }
        _ => {
            let is_open = is_placeholder(entry.value);
            let what = if is_open { "has an unknown value" } else { "is not a valid number" };
            let note = Note::info(format!("{} {what}; specify it with --{input}", entry.key))
                .at(path, line)
                .about(input);
            // What is refused is for the rules to say.
            request.notes.extend(is_open.then(|| note.clone()));
            request.unread.push((input, note));
        }
    }
}

/// The entry that gives a key to the producer that a framework makes of its file on a release.
fn of_producer(document: &Document, role: Role, key: KeyId, client: Version) -> Option<Entry<'_>> {
    let written: Vec<Written<'_>> =
        document.entries().map(|entry| Written::by_entry(entry.key, entry.value, entry.index)).collect();
    let files = File::read(role, &written);
    let inside = files.first()?.on(client, false)?;
    let producer =
        inside.clients.iter().find(|client| matches!(client.name, "producer" | "task-producer"))?;
    let setting = producer.settings.iter().find(|setting| setting.key == key.name())?;
    if let By::Entry(entry) = setting.by { Some(document.entry(entry)) } else { None }
}

/// The entry that gives a client a key: the last one, behind what stands before it in such a file.
fn entry<'a>(document: &'a Document, role: Role, key: &str) -> Option<Entry<'a>> {
    if role.client().is_none() {
        return document.last(key);
    }
    let key =
        KeyId::named(key).and_then(|key| key.counterpart(document.family())).map_or(key, |key| key.name());
    let classification = classify_as(document, role, "");
    let index =
        classification.views.first()?.settings(document).filter(|(name, _)| *name == key).last()?.1.index;
    Some(document.entry(index))
}

/// The commit interval of a source task is known only where its boundary is `interval`; the default is
/// `poll`.
fn boundary(request: &mut Request, parts: &[Part]) {
    let Some(connector) = parts.iter().find(|part| part.role == Role::Connector) else {
        return take(request, parts, InputName::CommitInterval, OF_BOUNDARY);
    };
    let written = connector.document.last("transaction.boundary");
    let boundary = written.map_or("poll", |entry| entry.value.trim());
    if equals_ignoring_case(boundary, "interval") {
        return take(request, parts, InputName::CommitInterval, OF_BOUNDARY);
    }
    request.without_default.push(InputName::CommitInterval);
    let what = if equals_ignoring_case(boundary, "connector") {
        "the connector decides when to commit; set --commit-interval to its longest interval"
    } else {
        "each batch is one transaction; set --commit-interval to the longest batch duration"
    };
    let note = Note::info(format!("transaction.boundary is {boundary}: {what}"));
    request.notes.push(match written {
        Some(entry) => note.at(entry.source().name(), entry.line),
        None => note,
    });
}

/// Says it where a setting keeps a framework from opening transactions, since the answer is about them.
fn premise(
    request: &mut Request,
    parts: &[Part],
    role: Role,
    key: &str,
    default: &str,
    opens: impl Fn(&str) -> bool,
) {
    let Some(part) = parts.iter().find(|part| part.role == role) else { return };
    let written = part.document.last(key);
    let value = written.map_or(default, |entry| entry.value.trim());
    if opens(value) || is_placeholder(value) {
        return;
    }
    let note = Note::warning(format!(
        "{key} is {value}, which does not use transactions; the result assumes that you enable them"
    ));
    request.notes.push(match written {
        Some(entry) => note.at(entry.source().name(), entry.line),
        None => note,
    });
}
