//! Models the construction of the consumer and share consumer (`ConsumerConfig`, `KafkaConsumer` and
//! `KafkaShareConsumer`).

use std::borrow::Cow;

use super::{
    GroupProtocol, Reads, Reason,
    problem::Impact,
    resolution::{LoggedValue, Resolution},
};
use crate::{
    base::version::{Version, release, releases},
    kafka::{ClassKind, KeyId, Role, Value, equals_ignoring_case, java_trim, key},
};

/// The first release with `KafkaShareConsumer`.
pub(super) const FIRST_SHARE_CONSUMER: Version = release!("3.9.0");

/// The settings of the classic group protocol that the broker controls under the others.
pub(crate) const SESSION_KEYS: [KeyId; 2] = [key::SESSION_TIMEOUT_MS, key::HEARTBEAT_INTERVAL_MS];

/// Runs the construction steps in the same order as the consumer.
pub(super) fn run(config: &mut Resolution<'_>) {
    let share = config.role == Role::ShareConsumer;

    // Parse the settings, and apply the post-processing that all clients share.
    config.require_keys_before_parsing([key::KEY_DESERIALIZER, key::VALUE_DESERIALIZER]);
    if share {
        reject_unsupported_share_keys(config);
    }
    config.load_providers();
    config.parse();
    config.check_sasl_mechanism();
    config.resolve_reconnect_backoff();
    config.cap_initial_backoffs();

    // Apply the post-processing that only `ConsumerConfig` has.
    let group = Group::of(config);
    let new_protocol = share || protocol_is_consumer(config) == Some(true);
    generate_client_id(config, &group);
    // From 2.6.0, generating a client id validates `group.instance.id` first.
    let instance_id_first = config.version >= release!("2.6.0") && !config.has_client_id();
    if instance_id_first {
        check_instance_id(config, Impact::throws("InvalidConfigurationException"));
    }
    if config.version >= release!("3.7.0") {
        resolve_auto_commit(config, &group, Impact::throws("InvalidConfigurationException"));
    }
    reject_other_protocol_keys(config);

    // The remaining steps belong to the constructor.
    check_request_timeout(config);
    // A share consumer does not otherwise use `group.instance.id`.
    if !instance_id_first && !share {
        check_instance_id(config, Impact::throws_wrapped("InvalidConfigurationException"));
    }
    if config.version < release!("3.7.0") {
        resolve_auto_commit(config, &group, Impact::throws_wrapped("InvalidConfigurationException"));
    }
    // The consumer protocol checks for an empty group id after the addresses.
    let empty_group_late = new_protocol && !share;
    if !empty_group_late {
        check_group_id(config, &group, share, new_protocol);
    }
    config.instantiate_reporters(Some(Impact::throws_wrapped("NullPointerException")));

    // Before 0.10.1.0, the network client comes before the interceptors and deserializers.
    if config.version < release!("0.10.1.0") {
        config.check_bootstrap_servers();
        config.set_up_channel();
        if config.version < release!("0.10.0.0") {
            config.check_client_id_for_jmx();
        }
        check_assignors(config, new_protocol);
        instantiate_interceptors(config);
        check_heartbeat(config, &group, new_protocol);
        instantiate_deserializers(config);
        derive_guarantees(config, share);
        return;
    }

    instantiate_interceptors(config);
    instantiate_deserializers(config);
    config.check_bootstrap_servers();
    if empty_group_late {
        check_group_id(config, &group, share, new_protocol);
    }
    check_network_thread_timeout(config, new_protocol);

    let may_use_new_protocol = new_protocol || config.is_unknown(key::GROUP_PROTOCOL);
    // Up to 4.1.2 the consumer protocol creates its network client on another thread, so a security error
    // does not reach the constructor.
    if !may_use_new_protocol || config.version >= release!("4.2.0") {
        config.set_up_channel();
    }

    check_assignors(config, may_use_new_protocol);
    check_heartbeat(config, &group, may_use_new_protocol);
    if may_use_new_protocol {
        leave_session_to_broker(config, config.version >= release!("4.0.0"));
    }

    derive_guarantees(config, share);
}

/// Marks the session's settings as the broker's. If the release `rejects_own` ones under the consumer protocol, a client that
/// sets one only starts with the classic protocol, and keeps it.
pub(super) fn leave_session_to_broker(config: &mut Resolution<'_>, rejects_own: bool) {
    for key in SESSION_KEYS {
        let key = key.counterpart(config.version.family()).unwrap_or(key);
        if !(rejects_own && config.is_set(key))
            && let Some(setting) = config.setting_mut(key)
        {
            setting.leave_to_broker();
        }
    }
}

/// Checks that `ConsumerNetworkThread` has time to start. From 4.2.0 the constructor waits at most
/// `default.api.timeout.ms` for it.
fn check_network_thread_timeout(config: &mut Resolution<'_>, new_protocol: bool) {
    const SAFE_TIMEOUT_MS: i64 = 1000;
    if !new_protocol || config.version < release!("4.2.0") {
        return;
    }

    let timeout = config.integer(key::DEFAULT_API_TIMEOUT_MS);
    if timeout.is_some_and(|timeout| timeout < SAFE_TIMEOUT_MS) {
        let throws = Impact::throws_wrapped("TimeoutException");
        config.reject(Reason::NetworkThreadLate, key::DEFAULT_API_TIMEOUT_MS, &[], throws.into_uncertain());
    }
}

/// Checks the interceptor classes. A share consumer has no interceptors, and rejects the key from 4.1.0.
fn instantiate_interceptors(config: &mut Resolution<'_>) {
    if config.role != Role::ShareConsumer {
        config.instantiate_all(key::INTERCEPTOR_CLASSES, ClassKind::Interceptor);
    }
}

fn instantiate_deserializers(config: &mut Resolution<'_>) {
    config.instantiate(key::KEY_DESERIALIZER, ClassKind::Deserializer);
    config.instantiate(key::VALUE_DESERIALIZER, ClassKind::Deserializer);
}

/// The state of `group.id`.
enum Group {
    /// The id is null, so the consumer has no group. This is the default from 2.2.0; earlier, the default is empty.
    None,
    /// The id is blank.
    Empty,
    /// A known, non-empty id.
    Named(String),
    /// The id is a placeholder.
    Unknown,
}

impl Group {
    fn of(config: &Resolution<'_>) -> Self {
        match config.setting(key::GROUP_ID).map(|setting| &setting.value) {
            Some(Value::Null) => Self::None,
            Some(Value::Text(id)) if id.is_empty() => Self::Empty,
            Some(Value::Text(id)) => Self::Named(id.clone().into_owned()),
            _ => Self::Unknown,
        }
    }
}

/// Whether `group.protocol` is `consumer` (KIP-848, 3.7.0). False if the release lacks the key.
fn protocol_is_consumer(config: &Resolution<'_>) -> Option<bool> {
    match config.setting(key::GROUP_PROTOCOL) {
        None => Some(false),
        Some(_) => {
            config.text(key::GROUP_PROTOCOL).map(|protocol| equals_ignoring_case(protocol, "consumer"))
        }
    }
}

/// Disables auto-commit for a consumer without a group, or fails if it is explicitly enabled
/// (`ConsumerConfig.maybeOverrideEnableAutoCommit`, or `KafkaConsumer` before 3.7.0).
fn resolve_auto_commit(config: &mut Resolution<'_>, group: &Group, throws: Impact) {
    if !matches!(group, Group::None) {
        return;
    }
    if !config.is_set(key::ENABLE_AUTO_COMMIT) {
        let logged =
            if config.version < release!("3.7.0") { LoggedValue::Before } else { LoggedValue::After };
        config.override_with(
            key::ENABLE_AUTO_COMMIT,
            Value::Boolean(false),
            "disabled because group.id is not set",
            logged,
        );
    } else if config.flag(key::ENABLE_AUTO_COMMIT) == Some(true) {
        // If the configuration is incomplete, the application may still set `group.id` in code.
        let certain = config.is_complete;
        let with = [key::GROUP_ID];
        config.reject(
            Reason::AutoCommitWithoutGroup,
            key::ENABLE_AUTO_COMMIT,
            &with,
            throws.certain_if(certain),
        );
    }
}

fn check_group_id(config: &mut Resolution<'_>, group: &Group, share: bool, new_protocol: bool) {
    let throws = Impact::throws_wrapped("InvalidGroupIdException");
    match group {
        Group::None if share && config.is_complete => {
            config.reject(Reason::GroupIdMissing, key::GROUP_ID, &[], throws);
        }
        Group::Empty if share => config.reject(Reason::GroupIdMissing, key::GROUP_ID, &[], throws),
        Group::Empty if config.version >= release!("4.0.0") || new_protocol => {
            config.reject(Reason::GroupIdEmpty, key::GROUP_ID, &[], throws);
        }
        _ => {}
    }
}

/// Checks that `request.timeout.ms` exceeds the session timeout and the fetch wait. Up to 1.1.1, this is the
/// first check in the `KafkaConsumer` constructor.
fn check_request_timeout(config: &mut Resolution<'_>) {
    if config.version >= release!("2.0.0") {
        return;
    }
    let (Some(request), Some(session), Some(wait)) = (
        config.integer(key::REQUEST_TIMEOUT_MS),
        config.integer(key::SESSION_TIMEOUT_MS),
        config.integer(key::FETCH_MAX_WAIT_MS),
    ) else {
        return;
    };
    if request <= session || request <= wait {
        let with = [key::SESSION_TIMEOUT_MS, key::FETCH_MAX_WAIT_MS];
        let reason = Reason::RequestNotAboveSessionAndFetchWait;
        config.reject(reason, key::REQUEST_TIMEOUT_MS, &with, Impact::throws_wrapped("ConfigException"));
    }
}

/// Checks that `group.instance.id` has at most 249 characters, all valid in a topic name (2.3.0, KIP-345).
fn check_instance_id(config: &mut Resolution<'_>, throws: Impact) {
    let Some(id) = config.text(key::GROUP_INSTANCE_ID) else { return };
    let valid = !matches!(id, "" | "." | "..")
        && id.chars().count() <= 249
        && id.chars().all(|char| char.is_ascii_alphanumeric() || matches!(char, '.' | '_' | '-'));
    if valid {
        return;
    }
    if config.version < release!("2.5.0") {
        let with = [key::GROUP_INSTANCE_ID];
        config.record(Reason::NullPointerBug, None, &with, Impact::throws("NullPointerException"));
        return;
    }
    config.reject(Reason::GroupInstanceIdInvalid, key::GROUP_INSTANCE_ID, &[], throws);
}

/// Rejects keys that belong to another group protocol (`ConsumerConfig.checkUnsupportedConfigsPostProcess`
/// and its predecessor, from 3.9.0).
fn reject_other_protocol_keys(config: &mut Resolution<'_>) {
    let Some(is_consumer_protocol) = protocol_is_consumer(config) else { return };
    let version = config.version;

    // Each forbidden key comes with the first release that rejects it.
    let share_keys =
        [(key::SHARE_ACKNOWLEDGEMENT_MODE, release!("4.1.0")), (key::SHARE_ACQUIRE_MODE, release!("4.2.0"))];
    let share_keys = if config.role == Role::ShareConsumer { &[][..] } else { &share_keys[..] };
    let by_protocol: &[(KeyId, Version)] = if is_consumer_protocol {
        &[
            (key::PARTITION_ASSIGNMENT_STRATEGY, release!("4.0.0")),
            (key::HEARTBEAT_INTERVAL_MS, release!("4.0.0")),
            (key::SESSION_TIMEOUT_MS, release!("4.0.0")),
        ]
    } else {
        &[(key::GROUP_REMOTE_ASSIGNOR, release!("3.9.0"))]
    };

    let keys: Vec<KeyId> = by_protocol
        .iter()
        .chain(share_keys)
        .filter(|(key, from)| {
            version >= *from && config.raw_value(*key).is_some_and(|text| !java_trim(text).is_empty())
        })
        .map(|(key, _)| *key)
        .collect();
    if let Some((first, rest)) = keys.split_first() {
        let with: Vec<KeyId> = rest.iter().copied().chain([key::GROUP_PROTOCOL]).collect();
        config.reject(Reason::ForbiddenWithProtocol, *first, &with, Impact::CONFIG);
    }
}

/// Rejects the ten keys that a share consumer forbids, regardless of their values and before parsing
/// (`ShareConsumerConfig`, 4.1.0, KIP-932).
fn reject_unsupported_share_keys(config: &mut Resolution<'_>) {
    const KEYS: [KeyId; 10] = [
        key::AUTO_OFFSET_RESET,
        key::ENABLE_AUTO_COMMIT,
        key::GROUP_INSTANCE_ID,
        key::ISOLATION_LEVEL,
        key::PARTITION_ASSIGNMENT_STRATEGY,
        key::INTERCEPTOR_CLASSES,
        key::SESSION_TIMEOUT_MS,
        key::HEARTBEAT_INTERVAL_MS,
        key::GROUP_PROTOCOL,
        key::GROUP_REMOTE_ASSIGNOR,
    ];
    if config.version < release!("4.1.0") {
        return;
    }

    let keys: Vec<KeyId> = KEYS.into_iter().filter(|key| config.is_set(*key)).collect();
    if let Some((first, rest)) = keys.split_first() {
        config.reject(Reason::ForbiddenWithShareGroup, *first, rest, Impact::CONFIG);
    }
}

/// Checks the assignors of the classic protocol (`ConsumerPartitionAssignor.getAssignorInstances`). For a
/// share consumer, `new_protocol` is true.
fn check_assignors(config: &mut Resolution<'_>, new_protocol: bool) {
    if new_protocol && config.version >= release!("3.8.0") {
        return;
    }
    config.instantiate_assignors();

    let rejects_duplicates = releases!("3.1.0".."4.2.0").contains(config.version);
    if !rejects_duplicates {
        return;
    }
    let Some(Value::List(names)) = config.known_value(key::PARTITION_ASSIGNMENT_STRATEGY) else { return };
    let repeated = names.iter().enumerate().find(|(index, name)| names[..*index].contains(name));
    if let Some((_, name)) = repeated {
        let name = (*name).to_owned();
        let throws = Impact::throws_wrapped("KafkaException");
        config.record(Reason::AssignorTwice, Some(key::PARTITION_ASSIGNMENT_STRATEGY), &[], throws).part =
            Some(name);
    }
}

/// Checks the heartbeat interval like `Heartbeat`. That class is created with the coordinator: always up to
/// 2.1.1, only with a group from 2.2.0, and never with the consumer protocol.
fn check_heartbeat(config: &mut Resolution<'_>, group: &Group, new_protocol: bool) {
    let has_coordinator =
        config.version < release!("2.2.0") || matches!(group, Group::Empty | Group::Named(_));
    if new_protocol || !has_coordinator {
        return;
    }
    let (Some(heartbeat), Some(session)) =
        (config.integer(key::HEARTBEAT_INTERVAL_MS), config.integer(key::SESSION_TIMEOUT_MS))
    else {
        return;
    };

    let throws = Impact::throws_wrapped("IllegalArgumentException");
    if heartbeat >= session {
        config.reject(
            Reason::HeartbeatNotBelowSession,
            key::HEARTBEAT_INTERVAL_MS,
            &[key::SESSION_TIMEOUT_MS],
            throws,
        );
    } else if heartbeat < 0 && config.version >= release!("2.1.0") {
        config.reject(
            Reason::HeartbeatNegative,
            key::HEARTBEAT_INTERVAL_MS,
            &[key::SESSION_TIMEOUT_MS],
            throws,
        );
    }
}

/// Generates the client id `consumer-N` if none is set. From 2.4.0 it includes the group, and from 2.6.0 it
/// also appears in the client's configuration.
fn generate_client_id(config: &mut Resolution<'_>, group: &Group) {
    if config.has_client_id() {
        return;
    }

    let instance = config.text(key::GROUP_INSTANCE_ID).unwrap_or("N");
    let id = if config.version < release!("2.4.0") {
        Some("consumer-N".to_owned())
    } else if config.is_unknown(key::GROUP_INSTANCE_ID) {
        None
    } else {
        match group {
            Group::Named(group) => Some(format!("consumer-{group}-{instance}")),
            Group::None | Group::Empty if config.version < release!("2.6.0") => Some("consumer-N".to_owned()),
            Group::Empty => Some(format!("consumer--{instance}")),
            Group::None => Some(format!("consumer-null-{instance}")),
            Group::Unknown => None,
        }
    };

    let logged = if config.version < release!("2.6.0") { LoggedValue::Before } else { LoggedValue::After };
    let id = id.map_or(Value::Unknown, |id| Value::Text(Cow::Owned(id)));
    config.override_with(key::CLIENT_ID, id, "generated because it is not set", logged);
}

fn derive_guarantees(config: &mut Resolution<'_>, share: bool) {
    if share {
        // Share consumers acknowledge records, so they have no offset commits and no isolation level of their
        // own.
        return;
    }
    config.guarantees.group_protocol = protocol_is_consumer(config)
        .map(|consumer| if consumer { GroupProtocol::Consumer } else { GroupProtocol::Classic });
    config.guarantees.auto_commit = config.flag(key::ENABLE_AUTO_COMMIT);
    let isolation = config.setting(key::ISOLATION_LEVEL).is_some();
    config.guarantees.reads = match config.text(key::ISOLATION_LEVEL) {
        Some("read_committed") => Some(Reads::Committed),
        Some(_) => Some(Reads::Uncommitted),
        None if !isolation => Some(Reads::Uncommitted),
        None => None,
    };
}
