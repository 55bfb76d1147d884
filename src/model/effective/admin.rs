//! Models the construction of the admin client (`AdminClientConfig` and `KafkaAdminClient`, from 0.11.0.0).

use std::borrow::Cow;

use super::{
    Reason,
    problem::Impact,
    resolution::{LoggedValue, Resolution},
};
use crate::{
    base::version::release,
    kafka::{Value, key},
};

/// Runs the construction steps in the same order as the admin client.
pub(super) fn run(config: &mut Resolution<'_>) {
    config.load_providers();
    config.parse();
    config.check_sasl_mechanism();
    config.resolve_reconnect_backoff();
    config.cap_initial_backoffs();

    if !config.has_client_id() {
        config.override_with(
            key::CLIENT_ID,
            Value::Text(Cow::Borrowed("adminclient-N")),
            "generated because it is not set",
            LoggedValue::Before,
        );
    }

    if config.version < release!("2.2.0") {
        config.instantiate_reporters(None);
        config.set_up_channel();
        check_bootstrap_addresses(config);
    } else {
        check_bootstrap_addresses(config);
        config.instantiate_reporters(None);
        config.set_up_channel();
    }
    resolve_default_api_timeout(config);
}

/// Checks the bootstrap addresses, which may list brokers or controllers but not both
/// (`AdminBootstrapAddresses`, 3.7.0, KIP-919).
fn check_bootstrap_addresses(config: &mut Resolution<'_>) {
    let listed = |key| config.known_value(key).and_then(Value::as_list).is_some_and(|list| !list.is_empty());
    if listed(key::BOOTSTRAP_CONTROLLERS) {
        if listed(key::BOOTSTRAP_SERVERS) {
            let throws = Impact::throws_wrapped("ConfigException");
            config.reject(
                Reason::BootstrapTwice,
                key::BOOTSTRAP_CONTROLLERS,
                &[key::BOOTSTRAP_SERVERS],
                throws,
            );
        } else {
            config.check_or_defer_addresses(key::BOOTSTRAP_CONTROLLERS);
        }
    } else {
        config.check_bootstrap_servers();
    }
}

/// Ensures that `default.api.timeout.ms` is at least `request.timeout.ms`
/// (`KafkaAdminClient.configureDefaultApiTimeoutMs`, 2.5.0, KIP-533).
fn resolve_default_api_timeout(config: &mut Resolution<'_>) {
    if config.version < release!("2.5.0") {
        return;
    }

    config.propagate_unknown_if_unset(key::DEFAULT_API_TIMEOUT_MS, &[key::REQUEST_TIMEOUT_MS]);
    let (Some(api), Some(request)) =
        (config.integer(key::DEFAULT_API_TIMEOUT_MS), config.integer(key::REQUEST_TIMEOUT_MS))
    else {
        return;
    };
    if api >= request {
        return;
    }

    // The client rejects an explicit timeout that is too short, but raises its default.
    if config.is_set(key::DEFAULT_API_TIMEOUT_MS) {
        let throws = Impact::throws_wrapped("ConfigException");
        config.reject(
            Reason::DefaultApiTimeoutBelowRequest,
            key::DEFAULT_API_TIMEOUT_MS,
            &[key::REQUEST_TIMEOUT_MS],
            throws,
        );
    } else {
        config.override_with(
            key::DEFAULT_API_TIMEOUT_MS,
            Value::Number(request),
            "raised to request.timeout.ms",
            LoggedValue::Before,
        );
    }
}
