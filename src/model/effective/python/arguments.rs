//! Binds keyword arguments, and implements the checks that both Python clients share.
//!
//! A value is a Python literal: `1`, `True`, `None`, `(2, 5)`, `"1"`. Any other text is a string. Neither
//! client converts a string to a number or a boolean.

use super::super::resolution::{Resolution, number_value};
use crate::{
    base::version::Family,
    kafka::{
        Definition, KeyId, Type, Value,
        family::{Trait, keyword},
    },
    model::effective::{Cause, Impact, RawSetting, Reason, is_placeholder},
};

pub(super) const ASSERTION_ERROR: Impact = Impact::throws("AssertionError");
pub(super) const CONFIGURATION_ERROR: Impact = Impact::throws("KafkaConfigurationError");
pub(super) const VALUE_ERROR: Impact = Impact::throws("ValueError");
pub(super) const TYPE_ERROR: Impact = Impact::throws("TypeError");

/// Applies each keyword argument. `unknown_keyword` is the impact of an argument that the constructor does
/// not accept.
pub(super) fn bind_arguments(config: &mut Resolution<'_>, unknown_keyword: Impact) {
    let arguments = config.raw_settings.clone();
    for argument in &*arguments {
        if config.definition_of(argument.key).is_none() {
            config.report_entry(unknown_keyword, Cause::UnknownKey, *argument);
        }
    }

    // As in a dictionary, only the last value of a key counts.
    for argument in arguments.iter().rev() {
        if let Some(definition) = config.definition_of(argument.key)
            && !config.is_set(definition.key)
        {
            let value = convert_argument(config, definition, *argument);
            config.set(definition.key, value, argument.by, is_placeholder(argument.value));
        }
    }
}

/// Returns the failure for an invalid `KafkaProducer` argument: `AssertionError` before 3.0, and `ValueError`
/// from then on.
pub(super) fn producer_validation_error(config: &Resolution<'_>) -> Impact {
    if config.version_at_least(&[3]) { VALUE_ERROR } else { ASSERTION_ERROR }
}

fn parse_literal(text: &str) -> Value<'_> {
    if is_placeholder(text) {
        return Value::Unknown;
    }

    let unquoted = ['"', '\''].into_iter().find_map(|quote| text.strip_prefix(quote)?.strip_suffix(quote));
    match text {
        "None" => Value::Null,
        "True" | "true" => Value::Boolean(true),
        "False" | "false" => Value::Boolean(false),
        _ => text.parse().map_or_else(|_| Value::Text(unquoted.unwrap_or(text).into()), number_value),
    }
}

fn convert_argument<'a>(
    config: &mut Resolution<'a>,
    definition: &Definition,
    argument: RawSetting<'a>,
) -> Value<'a> {
    match (definition.kind, parse_literal(argument.value.trim())) {
        (Type::Boolean, Value::Null) => Value::Boolean(false),
        (Type::Boolean, Value::Number(number)) => Value::Boolean(number != 0),
        (Type::Boolean, Value::Text(text)) => {
            // The truthiness of these strings matches their apparent meaning.
            if !["", "true", "yes", "on", "1"].iter().any(|word| word.eq_ignore_ascii_case(&text)) {
                config.report_entry(Impact::STARTS, Cause::StringForBoolean, argument);
            }
            Value::Boolean(!text.is_empty())
        }
        (Type::Int, Value::Boolean(flag)) => Value::Number(flag.into()),
        (Type::Int, Value::Text(text)) if definition.key == keyword::ACKS => {
            // Keep the quotes to distinguish "1" from 1.
            if text == "all" { Value::Number(-1) } else { Value::Text(argument.value.trim().into()) }
        }
        (Type::Int, Value::Text(_)) => {
            let impact = if definition.has_trait(Trait::TypeChecked) { TYPE_ERROR } else { Impact::MAY_FAIL };
            let cause = if impact == TYPE_ERROR { Reason::NotANumber.into() } else { Cause::StringForNumber };
            config.report_entry(impact, cause, argument);
            Value::Unknown
        }
        (_, value) => value,
    }
}

/// Reports a value that the client does not accept, in its constructor or later.
pub(super) fn reject(
    config: &mut Resolution<'_>,
    impact: Impact,
    key: KeyId,
    accepted: &'static [&'static str],
) {
    let cause = if impact == Impact::STARTS { Cause::InvalidWhenUsed } else { Reason::NotInEnum.into() };
    config.report(impact, cause, &[key]).accepted = accepted;
}

pub(super) fn expect_one_of(
    config: &mut Resolution<'_>,
    impact: Impact,
    key: KeyId,
    allowed: &'static [&'static str],
) {
    if config.text(key).is_some_and(|text| !allowed.contains(&text)) {
        reject(config, impact, key, allowed);
    }
}

/// Whether `acks` has a known value that is not in `numbers`.
pub(super) fn acks_is_none_of(config: &Resolution<'_>, numbers: &[i64]) -> bool {
    let acks = config.value(keyword::ACKS);
    *acks != Value::Unknown && acks.as_number().is_none_or(|acks| !numbers.contains(&acks))
}

pub(super) fn check_acks(config: &mut Resolution<'_>, impact: Impact) {
    if acks_is_none_of(config, &[-1, 0, 1]) {
        reject(config, impact, keyword::ACKS, &["0", "1", "-1", "all"]);
    }
}

pub(super) fn check_compression(config: &mut Resolution<'_>) {
    const CODECS: &[&str] = &["None", "gzip", "snappy", "lz4", "zstd"];
    let has_zstd = config.version.family() == Family::Aiokafka || config.version_at_least(&[2, 0, 2]);
    let codecs = if has_zstd { CODECS } else { &CODECS[..4] };
    match config.text(keyword::COMPRESSION_TYPE) {
        None | Some("gzip") => {}
        // These codecs each need an additional package.
        Some(codec) if codecs[2..].contains(&codec) => {
            config.report(Impact::MAY_FAIL, Cause::BuildOption, &[keyword::COMPRESSION_TYPE]);
        }
        Some(_) => reject(config, VALUE_ERROR, keyword::COMPRESSION_TYPE, codecs),
    }
}

pub(super) fn check_security_protocol(config: &mut Resolution<'_>, impact: Impact) {
    expect_one_of(
        config,
        impact,
        keyword::SECURITY_PROTOCOL,
        &["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"],
    );
}

pub(super) fn check_dns_lookup(config: &mut Resolution<'_>) {
    let modes = &["use_all_dns_ips", "resolve_canonical_bootstrap_servers_only"];
    expect_one_of(config, VALUE_ERROR, keyword::CLIENT_DNS_LOOKUP, modes);
}

/// Checks `auto_offset_reset`. An unknown policy acts as `none`, so the first poll without a committed offset
/// raises an exception.
pub(super) fn check_offset_reset(config: &mut Resolution<'_>) {
    const POLICIES: &[&str] = &["earliest", "latest", "none"];
    let policy = config.text(keyword::AUTO_OFFSET_RESET).map(str::to_lowercase);
    // `error` is librdkafka's name for that behaviour, so it works as intended.
    if policy.is_some_and(|policy| !POLICIES.contains(&policy.as_str()) && policy != "error") {
        reject(config, Impact::STARTS, keyword::AUTO_OFFSET_RESET, POLICIES);
    }
}

/// Whether `api_version` pins a broker version older than `version`. If it is unset, brokers are assumed to
/// be recent.
pub(super) fn api_version_is_below(config: &Resolution<'_>, version: &[u32]) -> bool {
    let text = config.value(keyword::API_VERSION).to_string();
    let parts = text.split(['(', ')', ',', '.', ' ']).filter(|part| !part.is_empty());
    let pinned: Option<Vec<u32>> = parts.map(|part| part.parse().ok()).collect();
    pinned.is_some_and(|pinned| !pinned.is_empty() && pinned.as_slice() < version)
}

/// Returns the keyword argument that enables idempotence.
pub(super) fn key_enabling_idempotence(config: &Resolution<'_>) -> KeyId {
    if config.has_value(keyword::TRANSACTIONAL_ID) {
        keyword::TRANSACTIONAL_ID
    } else {
        keyword::ENABLE_IDEMPOTENCE
    }
}
