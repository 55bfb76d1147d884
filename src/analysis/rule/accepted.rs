//! Describes the values that a key accepts, and suggests a replacement for an invalid value.

use super::{amount, class_name, nearest};
use crate::{
    base::version::{Version, release},
    kafka::{Definition, Type, Validator, java_trim, key},
};

/// Describes the values that a key accepts in a release, such as `an integer from 0 to 2147483647` or
/// `one of none, gzip, snappy, lz4, zstd`.
pub(super) fn describe_key(definition: &Definition, version: Version) -> String {
    match key_choices(definition, version) {
        Some((choices, Case::Sensitive)) => return format!("one of {}", choices.join(", ")),
        Some((choices, Case::Insensitive)) => {
            return format!("one of {} (case-insensitive)", choices.join(", "));
        }
        None => {}
    }
    describe_type(definition.kind, definition.validator)
}

/// Describes the values of type `kind` that `validator` accepts.
pub(super) fn describe_type(kind: Type, validator: Validator) -> String {
    match validator {
        Validator::OneOf(choices) => return format!("one of {}", choices.join(", ")),
        Validator::OneOfIgnoringCase(choices) => {
            return format!("one of {} (case-insensitive)", choices.join(", "));
        }
        _ => {}
    }

    let has_range = matches!(validator, Validator::Range { .. } | Validator::RangeOr { .. });
    match (kind, kind.bounds(), validator) {
        (Type::Long, ..) if !has_range => "an integer".into(),
        (Type::Boolean, ..) => "true or false".into(),
        (Type::Double, ..) => "a number".into(),
        (_, Some((lower, upper)), _) => {
            let (min, max) = match validator {
                Validator::Range { min, max } => (min, max),
                Validator::RangeOr { min, max, or } => {
                    return format!("{or}, or an integer from {min} to {max}");
                }
                _ => (f64::NEG_INFINITY, f64::INFINITY),
            };
            let lower = if min.is_finite() { format!("{min}") } else { lower.to_string() };
            let upper = if max.is_finite() { format!("{max}") } else { upper.to_string() };
            format!("an integer from {lower} to {upper}")
        }
        (Type::List, _, Validator::List { .. }) => "a comma-separated list without empty elements".into(),
        (Type::List, ..) => "a comma-separated list".into(),
        (Type::Class, ..) => "a fully qualified class name".into(),
        (.., Validator::NonEmpty) => "a non-empty string".into(),
        _ => "a string".into(),
    }
}

/// Returns the choice that is closest to `text`, if `validator` has a list of choices and one is similar
/// enough.
pub(super) fn suggest_choice(validator: Validator, text: &str) -> Option<String> {
    let (Validator::OneOf(choices) | Validator::OneOfIgnoringCase(choices)) = validator else { return None };
    closest_choice(choices.iter().copied(), java_trim(text))
}

/// The `auto.offset.reset` values of the Scala consumer and other clients, with their Java equivalents.
pub(super) const OFFSET_RESET_ALIASES: [(&str, &str); 4] =
    [("smallest", "earliest"), ("beginning", "earliest"), ("largest", "latest"), ("end", "latest")];

/// Whether a list of choices is case-sensitive.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Case {
    Sensitive,
    Insensitive,
}

/// Returns the fixed choices that a key accepts, including those that only the client's constructor
/// validates.
fn key_choices(definition: &Definition, version: Version) -> Option<(&'static [&'static str], Case)> {
    const CODECS: [&str; 5] = ["none", "gzip", "snappy", "lz4", "zstd"];
    Some(match (definition.validator, definition.key) {
        (Validator::OneOf(choices), _) => (choices, Case::Sensitive),
        (Validator::OneOfIgnoringCase(choices), _) => (choices, Case::Insensitive),
        (Validator::OffsetReset, _) => {
            (&["latest", "earliest", "none", "by_duration:PnDTnHnMnS"], Case::Sensitive)
        }
        (_, key::COMPRESSION_TYPE) => {
            (if version >= release!("2.1.0") { &CODECS } else { &CODECS[..4] }, Case::Sensitive)
        }
        (_, key::SECURITY_PROTOCOL) => {
            let case = if version >= release!("0.10.0.0") { Case::Insensitive } else { Case::Sensitive };
            (&["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"], case)
        }
        _ => return None,
    })
}

/// Suggests a valid value for the invalid `text`: a similar choice, a built-in class, a plain number or a
/// boolean.
pub(super) fn suggest_value(definition: &Definition, text: &str, version: Version) -> Option<String> {
    let text = java_trim(text);
    if definition.key == key::AUTO_OFFSET_RESET
        && let Some((_, replacement)) =
            OFFSET_RESET_ALIASES.iter().find(|(old, _)| old.eq_ignore_ascii_case(text))
    {
        return Some((*replacement).into());
    }

    if let Some((choices, _)) = key_choices(definition, version) {
        return closest_choice(choices.iter().copied().filter(|choice| !choice.contains(':')), text);
    }
    if matches!(definition.key, key::SSL_PROTOCOL | key::SSL_ENABLED_PROTOCOLS) {
        return closest_choice(["TLSv1.3", "TLSv1.2", "TLSv1.1"].into_iter(), text);
    }
    if class_name::expects_class_names(definition) {
        return class_name::suggest_class(text, version);
    }

    match definition.kind {
        Type::Short | Type::Int | Type::Long => {
            let fits = |amount: &i64| {
                definition.kind.bounds().is_some_and(|(lower, upper)| (lower..=upper).contains(amount))
            };
            amount::parse(definition.key, text)
                .filter(fits)
                .map(|amount| amount.to_string())
                .filter(|amount| amount != text)
        }
        Type::Boolean => match text.to_lowercase().as_str() {
            "yes" | "on" | "1" | "y" | "t" => Some("true".into()),
            "no" | "off" | "0" | "n" | "f" => Some("false".into()),
            _ => closest_choice(["true", "false"].into_iter(), text),
        },
        _ => None,
    }
}

fn closest_choice<'a>(choices: impl Iterator<Item = &'a str>, text: &str) -> Option<String> {
    nearest::closest_word(choices, text).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::ClientType;

    #[test]
    fn suggestions_exist_in_the_release() {
        let [old, new] = [release!("3.9.1"), release!("4.0.0")];
        let removed = "org.apache.kafka.clients.producer.internals.DefaultPartitioner";
        let partitioner =
            key::PARTITIONER_CLASS.definition(ClientType::Producer, new).expect("a key of the producer");
        assert_eq!(suggest_value(partitioner, removed, new), None);
        assert_eq!(suggest_value(partitioner, &removed[..removed.len() - 1], old).as_deref(), Some(removed));
        let serializer =
            key::KEY_SERIALIZER.definition(ClientType::Producer, new).expect("a key of the producer");
        let string = "org.apache.kafka.common.serialization.StringSerializer";
        for typo in ["org.apache.kafka.common.serializer.StringSerializer", &format!("{string}.class")] {
            assert_eq!(suggest_value(serializer, typo, new).as_deref(), Some(string));
        }
        assert_eq!(
            suggest_value(serializer, "org.apache.kafka.common.serialization.JsonSerializer", new),
            None
        );
        let codec = key::COMPRESSION_TYPE
            .definition(ClientType::Producer, Version::OLDEST)
            .expect("a key of the producer");
        assert_eq!(suggest_value(codec, "gzp", Version::OLDEST).as_deref(), Some("gzip"));
        assert_eq!(describe_key(codec, Version::OLDEST), "one of none, gzip, snappy, lz4");
    }
}
