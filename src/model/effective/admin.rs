//! The admin client: `AdminClientConfig` and `KafkaAdminClient`, from 0.11.0.0.

use std::borrow::Cow;

use super::{
    Reason,
    problem::Impact,
    resolution::{Resolution, Shows},
};
use crate::{
    base::version::release,
    kafka::{Value, key},
};

/// Runs every step of the construction in the admin client's own order.
pub(super) fn run(config: &mut Resolution<'_>) {
    config.load_providers();
    config.parse();
    config.sasl_mechanism();
    config.reconnect_backoff();
    config.static_backoff();
    if !config.has_client_id() {
        config.override_with(
            key::CLIENT_ID,
            Value::Text(Cow::Borrowed("adminclient-N")),
            "generated because it is not set",
            Shows::Before,
        );
    }
    if config.version < release!("2.2.0") {
        config.reporters(None);
        config.channel();
        bootstrap(config);
    } else {
        bootstrap(config);
        config.reporters(None);
        config.channel();
    }
    default_api_timeout(config);
}

/// `AdminBootstrapAddresses`, 3.7.0 (KIP-919): brokers or controllers, not both.
fn bootstrap(config: &mut Resolution<'_>) {
    let listed = |key| config.known(key).and_then(Value::as_list).is_some_and(|list| !list.is_empty());
    if listed(key::BOOTSTRAP_CONTROLLERS) {
        if listed(key::BOOTSTRAP_SERVERS) {
            let throws = Impact::wrapped("ConfigException");
            config.refuse(
                Reason::BootstrapTwice,
                key::BOOTSTRAP_CONTROLLERS,
                &[key::BOOTSTRAP_SERVERS],
                throws,
            );
        } else {
            config.addresses(key::BOOTSTRAP_CONTROLLERS);
        }
    } else {
        config.bootstrap();
    }
}

/// `KafkaAdminClient.configureDefaultApiTimeoutMs`, 2.5.0 (KIP-533): not below request.timeout.ms.
fn default_api_timeout(config: &mut Resolution<'_>) {
    if config.version < release!("2.5.0") {
        return;
    }
    config.default_depends_on(key::DEFAULT_API_TIMEOUT_MS, &[key::REQUEST_TIMEOUT_MS]);
    let (Some(api), Some(request)) =
        (config.integer(key::DEFAULT_API_TIMEOUT_MS), config.integer(key::REQUEST_TIMEOUT_MS))
    else {
        return;
    };
    if api >= request {
        return;
    }
    if config.is_set(key::DEFAULT_API_TIMEOUT_MS) {
        let throws = Impact::wrapped("ConfigException");
        config.refuse(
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
            Shows::Before,
        );
    }
}
