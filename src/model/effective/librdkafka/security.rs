//! Models the TLS and SASL checks in `rd_kafka_conf_finalize` and `rd_kafka_new`.

use super::{super::resolution::Resolution, parse::FAILS};
use crate::{
    kafka::{KeyId, family::property},
    model::effective::{Cause, Impact, Reason},
};

const MECHANISMS: &[&str] = &["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"];

/// Settings that OpenSSL loads or interprets when the client is created.
const READ_BY_OPENSSL: [KeyId; 13] = [
    property::SSL_CA_LOCATION,
    property::SSL_CA_PEM,
    property::SSL_CRL_LOCATION,
    property::SSL_CERTIFICATE_LOCATION,
    property::SSL_CERTIFICATE_PEM,
    property::SSL_KEY_LOCATION,
    property::SSL_KEY_PEM,
    property::SSL_KEYSTORE_LOCATION,
    property::SSL_CIPHER_SUITES,
    property::SSL_CURVES_LIST,
    property::SSL_SIGALGS_LIST,
    property::SSL_PROVIDERS,
    property::SSL_ENGINE_LOCATION,
];

/// Runs the checks that apply regardless of `security.protocol`.
pub(super) fn check_settings(config: &mut Resolution<'_>) {
    if config.has_value(property::SSL_KEYSTORE_LOCATION) {
        require_setting(config, property::SSL_KEYSTORE_PASSWORD, property::SSL_KEYSTORE_LOCATION);
    }
    let authorities = [property::HTTPS_CA_LOCATION, property::HTTPS_CA_PEM];
    if authorities.iter().all(|key| config.text(*key).is_some()) {
        config.report(FAILS, Cause::MutuallyExclusive, &authorities);
    } else if is_loaded_at_startup(config, property::HTTPS_CA_LOCATION) {
        config.report(Impact::MAY_FAIL, Reason::Keystore, &[property::HTTPS_CA_LOCATION]);
    }
    let mechanism = config.text(property::SASL_MECHANISMS).unwrap_or_default();
    if mechanism.eq_ignore_ascii_case("OAUTHBEARER")
        && config.text(property::SASL_OAUTHBEARER_METHOD) == Some("oidc")
    {
        check_oidc(config);
    }
}

fn check_oidc(config: &mut Resolution<'_>) {
    let method = property::SASL_OAUTHBEARER_METHOD;
    let unsecured = property::ENABLE_SASL_OAUTHBEARER_UNSECURE_JWT;
    if config.flag(unsecured) == Some(true) {
        config.report(FAILS, Cause::MutuallyExclusive, &[unsecured, method]);
    }

    let is_default = |key, default| !config.is_set(key) || config.text(key) == Some(default);
    let mut required = Vec::new();
    if is_default(property::SASL_OAUTHBEARER_METADATA_AUTHENTICATION_TYPE, "none") {
        if is_default(property::SASL_OAUTHBEARER_GRANT_TYPE, "client_credentials") {
            required = vec![property::SASL_OAUTHBEARER_CLIENT_ID, property::SASL_OAUTHBEARER_CLIENT_SECRET];
        }
        let position = if config.version_at_least(&[2, 11]) { 0 } else { required.len() };
        required.insert(position, property::SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
    }
    for key in required {
        require_setting(config, key, method);
    }

    config.report(Impact::MAY_FAIL, Cause::BuildOption, &[method]);
}

fn require_setting(config: &mut Resolution<'_>, key: KeyId, required_by: KeyId) {
    if config.is_missing(key) {
        config.report(FAILS, Reason::Missing, &[key, required_by]);
    }
}

fn is_loaded_at_startup(config: &Resolution<'_>, key: KeyId) -> bool {
    config.has_value(key) && config.text(key) != Some("probe")
}

/// Runs the checks that are specific to the configured `security.protocol`.
pub(super) fn check_protocol(config: &mut Resolution<'_>) {
    config.propagate_unknown_if_unset(
        property::ENABLED_EVENTS,
        &[property::ENABLE_SASL_OAUTHBEARER_UNSECURE_JWT],
    );
    let has_builtin_token = config.flag(property::ENABLE_SASL_OAUTHBEARER_UNSECURE_JWT) == Some(true);
    if has_builtin_token && config.text(property::SASL_OAUTHBEARER_METHOD) != Some("oidc") {
        config.derive_default(property::ENABLED_EVENTS, Some(0x100), "the token refresh event");
    }
    // The built-in mock cluster resets the protocol to plaintext.
    if config.number(property::TEST_MOCK_NUM_BROKERS) > 0.0 {
        return;
    }
    let protocol = config.text(property::SECURITY_PROTOCOL).unwrap_or_default();
    let uses_tls = protocol.ends_with("ssl");
    if protocol.starts_with("sasl") {
        check_sasl(config);
    }
    if uses_tls && let Some(key) = READ_BY_OPENSSL.into_iter().find(|key| is_loaded_at_startup(config, *key))
    {
        config.report(Impact::MAY_FAIL, Reason::Keystore, &[key]);
    }
}

fn check_sasl(config: &mut Resolution<'_>) {
    let key = property::SASL_MECHANISMS;
    let Some(mechanism) = config.text(key) else { return };
    let supported = if config.version_at_least(&[1, 1]) { MECHANISMS } else { &MECHANISMS[..4] };
    let needs_credentials = mechanism == "PLAIN" || mechanism.starts_with("SCRAM-SHA-");

    if needs_credentials
        && (config.is_missing(property::SASL_USERNAME) || config.is_missing(property::SASL_PASSWORD))
    {
        config.report(
            FAILS,
            Cause::SaslNeedsCredentials,
            &[property::SASL_USERNAME, key, property::SASL_PASSWORD],
        );
    } else if mechanism == "GSSAPI" {
        config.report(Impact::MAY_FAIL, Cause::BuildOption, &[key]);
    } else if !supported.contains(&mechanism) && mechanism != "SCRAM-SHA-1" {
        config.report(FAILS, Reason::NotInEnum, &[key]).accepted = supported;
    }
}
