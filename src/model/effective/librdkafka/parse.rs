//! Sets one property from its text, as `rd_kafka_conf_set` does.

use super::{
    super::resolution::{Resolution, number_value},
    numbers::{strtod, strtol, trim_start},
};
use crate::{
    kafka::{Definition, Type, Validator, Value, family::property},
    model::effective::{Cause, Impact, RawSetting, Reason, is_placeholder},
};

/// A start-up failure without an exception name, because librdkafka returns an error message instead.
pub(super) const FAILS: Impact = Impact::throws("");

pub(super) fn set_property<'a>(config: &mut Resolution<'a>, entry: RawSetting<'a>) {
    let Some(definition) = config.definition_of(entry.key) else {
        // A plug-in can define properties of its own.
        let impact = if config.has_value(property::PLUGIN_LIBRARY_PATHS) { Impact::MAY_FAIL } else { FAILS };
        return config.report_entry(impact, Cause::UnknownKey, entry);
    };

    let value = if is_placeholder(entry.value) {
        if definition.kind == Type::Boolean || definition.validator != Validator::Any {
            config.report_entry(Impact::MAY_FAIL, Reason::Placeholder, entry);
        }
        Value::Unknown
    } else {
        match parse(config, definition, entry.value) {
            Ok(Some(value)) => value,
            Ok(None) => return,
            Err(reason) => {
                config.report_entry(FAILS, reason, entry);
                Value::Unknown
            }
        }
    };
    config.set(definition.key, value, entry.by, is_placeholder(entry.value));

    if is_misread(entry, config.number(definition.key)) {
        config.report_entry(Impact::STARTS, Cause::NumberMisread, entry);
    }
    if definition.key == property::PLUGIN_LIBRARY_PATHS && config.has_value(definition.key) {
        config.report_entry(Impact::MAY_FAIL, Cause::Plugin, entry);
    }
}

/// Parses a property value. Returns `Ok(None)` if librdkafka accepts it but leaves the property unchanged.
fn parse<'a>(
    config: &Resolution<'a>,
    definition: &Definition,
    text: &'a str,
) -> Result<Option<Value<'a>>, Reason> {
    if definition.key == property::REQUEST_REQUIRED_ACKS && text.eq_ignore_ascii_case("all") {
        return Ok(Some(Value::Number(-1)));
    }

    let value = match (definition.kind, definition.validator) {
        (Type::Boolean, _) => match text.to_ascii_lowercase().as_str() {
            "true" | "t" | "1" => Value::Boolean(true),
            "false" | "f" | "0" => Value::Boolean(false),
            _ => return Err(Reason::NotBoolean),
        },
        (kind, Validator::Range { min, max }) => {
            let number = if kind == Type::Double { strtod(text) } else { strtol(text).map(f64::from) };
            let number = number.ok_or(Reason::NotANumber)?;
            if number < min || number > max {
                return Err(Reason::NotInRange);
            }
            number_value(number)
        }
        (_, Validator::OneOfIgnoringCase(_)) if text.is_empty() => return Err(Reason::NotInEnum),
        (_, Validator::OneOfIgnoringCase(_)) if trim_start(text).is_empty() => return Ok(None),
        (Type::List, Validator::OneOfIgnoringCase(allowed)) => {
            parse_flags(allowed, config.text(definition.key), text)?
        }
        (_, Validator::OneOfIgnoringCase(allowed)) => {
            Value::Text(match match_enum_value(allowed, trim_start(text))? {
                "earliest" | "beginning" => "smallest".into(),
                "latest" | "end" => "largest".into(),
                word => word.into(),
            })
        }
        _ => parse_string(config, definition, text)?,
    };
    Ok(Some(value))
}

fn match_enum_value(allowed: &[&'static str], text: &str) -> Result<&'static str, Reason> {
    allowed.iter().copied().find(|word| word.eq_ignore_ascii_case(text)).ok_or(Reason::NotInEnum)
}

/// Adds `flag` and `+flag` to the current flags, and removes `-flag`.
fn parse_flags<'a>(allowed: &[&'static str], current: Option<&str>, text: &str) -> Result<Value<'a>, Reason> {
    let mut enabled: Vec<&str> = current.into_iter().flat_map(|flags| flags.split(',')).collect();
    for item in text.split(',').map(trim_start) {
        let name = item.strip_prefix(['+', '-']).unwrap_or(item);
        if name.is_empty() {
            continue;
        }
        match (item.starts_with('-'), match_enum_value(allowed, name)?) {
            (true, "all") => enabled.clear(),
            (true, flag) => enabled.retain(|other| ![flag, "all"].contains(other)),
            (false, "all") => enabled.extend(allowed),
            (false, flag) => enabled.push(flag),
        }
    }
    let ordered: Vec<&str> = allowed.iter().copied().filter(|word| enabled.contains(word)).collect();
    Ok(if ordered.is_empty() { Value::Null } else { Value::Text(ordered.join(",").into()) })
}

fn parse_string<'a>(
    config: &Resolution<'_>,
    definition: &Definition,
    text: &'a str,
) -> Result<Value<'a>, Reason> {
    let is_verbatim = matches!(definition.key, property::CLIENT_RACK | property::GROUP_PROTOCOL_TYPE);
    let trimmed = if config.version_at_least(&[1, 9]) && !is_verbatim { trim_start(text) } else { text };
    let is_valid = match (definition.key, definition.validator) {
        (_, Validator::OneOf(allowed)) => allowed.contains(&trimmed),
        (property::SASL_MECHANISMS, _) => !text.is_empty() && !trimmed.contains([',', ' ']),
        (property::BROKER_VERSION_FALLBACK, _) => {
            !(text.is_empty() || trimmed.starts_with("0.6.") || trimmed.starts_with("0.7."))
        }
        _ => true,
    };
    if !is_valid {
        return Err(Reason::NotInEnum);
    }

    Ok(if text.is_empty() { definition.default.value() } else { Value::Text(trimmed.into()) })
}

/// Whether librdkafka parses a different number from the one intended, as with `5s`, `1e6` or `010`.
fn is_misread(entry: RawSetting<'_>, parsed: f64) -> bool {
    // Dropping a comment, a trailing separator or the setting's own unit does no harm.
    let text = entry.value.split(['#', ';']).next().unwrap_or_default().to_ascii_lowercase();
    let text = text.trim().trim_end_matches([',', 'l']);
    let text = text.strip_suffix(entry.key.rsplit('.').next().unwrap_or_default()).unwrap_or(text);
    let is_plain = text.trim().parse::<f64>().is_ok_and(|intended| (intended - parsed).abs() < 1.0);
    !(parsed.is_nan() || is_plain || text.starts_with("0x") || entry.value.eq_ignore_ascii_case("all"))
}
