//! The session of a loop's consumer, which the client or the broker sets.

use super::{LimitSearch, MAX_SESSION_KEY};
use crate::{
    analysis::txn_window::{
        driver::Driver,
        inputs::{InputName, KEY_LIMIT},
        millis::Millis,
        pause::PauseLimit,
    },
    base::version::{Version, release},
    engine::window::{loaders::RunningClient, participant::timeout_owner},
    kafka::{Role, Value, event_hubs, key},
    model::effective::is_placeholder,
};

/// The first release whose transactions commit offsets as a member of the group (KIP-447).
const FENCES_BY_GROUP: Version = release!("2.5.0");
/// The default session under the `consumer` and `streams` group protocols.
const BROKER_SESSION: Millis = Millis::seconds(45);
const SESSION_COST: &str = "A longer session delays recovery from a crash, or any stop without close().";
/// Streams stays in its group when it closes, so its successor waits for the session to end.
const STREAMS_SESSION_COST: &str = "A longer session delays every deployment, and recovery from a crash. To deploy\n\
     without that wait, give each instance its own stable group.instance.id.";

/// A consumer's session, with what to say about raising it.
pub(super) struct Session {
    pub(super) limit: PauseLimit,
    pub(super) caveat: Option<String>,
    pub(super) cost: Option<&'static str>,
}

impl LimitSearch<'_> {
    /// Whether the transaction depends on a consumer's membership of its group.
    pub(super) fn has_session(&self) -> bool {
        let request = self.clients.request;
        let is_fenced = self.is_librdkafka() || request.client >= FENCES_BY_GROUP;
        if !is_fenced || matches!(self.measured_driver(), None | Some(Driver::Plain)) {
            return false;
        }
        // A Spring service without a known consumer may only send.
        self.consumer.is_some() || !request.without_default.contains(&InputName::MaxPollInterval)
    }

    pub(super) fn session(&self) -> Option<Session> {
        if !self.has_session() {
            return None;
        }
        if let Some(protocol) = self.broker_side_protocol() {
            return Some(self.broker_side_session(protocol));
        }

        let mut session = self.setting(Role::Consumer, key::SESSION_TIMEOUT_MS)?;
        session.condition = self.is_protocol_unknown().then_some("group.protocol is classic");
        session.is_certain &= session.condition.is_none();

        let (maximum, name) = if self.is_on_event_hubs() {
            (Millis::new(event_hubs::MAX_SESSION_MS), "longest session of Event Hubs".to_owned())
        } else {
            (self.broker_setting(MAX_SESSION_KEY).unwrap_or(KEY_LIMIT), format!("broker's {MAX_SESSION_KEY}"))
        };
        if maximum < self.needed {
            let template = "no accepted session.timeout.ms is enough".into();
            let limit = PauseLimit { required: None, template, ..session };
            return Some(Session { limit, caveat: Some(format!("The {name} is {maximum}.")), cost: None });
        }

        // Rounding must not take the session beyond a poll interval that stays.
        let poll = self.poll_interval().map(|poll| poll.current).filter(|poll| *poll >= self.needed);
        session.required = session.required.into_iter().chain([maximum]).chain(poll).min();

        if self.answer.driver == Some(Driver::Streams) && !self.is_static_member() {
            return Some(Session { limit: session, caveat: None, cost: Some(STREAMS_SESSION_COST) });
        }
        let is_assumed = self.consumer.is_none() && timeout_owner(self.clients.participants).is_some();
        let caveat = is_assumed.then(|| "No consumer's file was read.".into());
        Some(Session { limit: session, caveat, cost: Some(SESSION_COST) })
    }

    /// Returns the session that the broker sets under a group `protocol`.
    fn broker_side_session(&self, protocol: &str) -> Session {
        let key = format!("group.{protocol}.session.timeout.ms");
        let current = self.broker_setting(&key).unwrap_or(BROKER_SESSION);
        let template = format!("the broker's {key}");
        let brokers = self.clients.brokers;
        let is_broker_known = brokers.settings.contains_key(&key) || brokers.value(&key).is_some();

        let limit = PauseLimit {
            client: Role::Consumer,
            id: key::SESSION_TIMEOUT_MS,
            path: None,
            line_number: None,
            key,
            current,
            retries: None,
            longest_pause: None,
            is_certain: is_broker_known && self.consumer.is_some(),
            required: None,
            condition: None,
            possible_input: None,
            template,
            suits_file: true,
        };

        let caveat = "No client setting changes it, and brokers allow up to 60 s by default.";
        Session { limit, caveat: Some(caveat.into()), cost: None }
    }

    /// Whether the consumer sets a `group.instance.id`.
    fn is_static_member(&self) -> bool {
        let Some(owner) = self.owner_of(Role::Consumer, key::GROUP_INSTANCE_ID) else { return false };
        let has_id = owner.read_as_written(self.clients.request.client, Role::Consumer, |_, client| {
            Some(client.entry(key::GROUP_INSTANCE_ID).is_some())
        });
        has_id == Some(true)
    }

    /// Returns the group protocol, if it lets the broker set the session.
    fn broker_side_protocol(&self) -> Option<&'static str> {
        let consumer = self.consumer?.with_all_settings();
        if consumer.role == Role::Streams {
            let protocol = consumer.configured.last(key::GROUP_PROTOCOL.name())?;
            return protocol
                .known_value()
                .is_some_and(|value| value.trim().eq_ignore_ascii_case("streams"))
                .then_some("streams");
        }
        consumer.read_as_written(self.clients.request.client, Role::Consumer, |_, client| {
            let protocol = client.effective.value(key::GROUP_PROTOCOL)?.as_text()?;
            protocol.eq_ignore_ascii_case("consumer").then_some("consumer")
        })
    }

    /// Whether `group.protocol` is written with an unknown value. Under the new protocols, a session stops the consumer.
    fn is_protocol_unknown(&self) -> bool {
        let Some(consumer) = self.consumer.map(RunningClient::with_all_settings) else { return false };
        // Streams reads the key itself, and does not pass it to its consumer.
        if consumer.role == Role::Streams {
            return consumer
                .configured
                .last(key::GROUP_PROTOCOL.name())
                .is_some_and(|entry| is_placeholder(entry.marked_value()));
        }

        let is_unknown =
            consumer.read_as_written(self.clients.request.client, Role::Consumer, |_, client| {
                client.entry(key::GROUP_PROTOCOL)?;
                Some(client.effective.value(key::GROUP_PROTOCOL) == Some(&Value::Unknown))
            });
        is_unknown == Some(true)
    }

    pub(super) fn is_on_event_hubs(&self) -> bool {
        // The key may have a prefix, or librdkafka's other name.
        let is_address =
            |key: &str| key.ends_with("bootstrap.servers") || key.ends_with("metadata.broker.list");

        let clients = self.consumer.into_iter().chain(self.producer).map(RunningClient::with_all_settings);
        let mut entries = clients.flat_map(|client| client.configured.entries());
        entries.any(|entry| is_address(entry.key) && event_hubs::is_address(entry.marked_value()))
    }
}
