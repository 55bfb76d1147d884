//! Parses and validates setting values like `org.apache.kafka.common.config.ConfigDef`.

use std::{borrow::Cow, fmt};

use super::{
    config_def::{Type, Validator},
    java::{equals_ignoring_case, is_java_space, java_double, java_trim, parse_double, parse_integer},
    offset_reset::is_offset_reset,
};

/// A setting's value after parsing.
///
/// `ConfigDef` types with the same representation share a variant. Strings and list elements borrow from the
/// source text if possible. `Unknown` has no equivalent in Kafka: it represents a value that is only
/// available at run time.
#[derive(Clone, Debug)]
pub enum Value<'a> {
    /// No value.
    Null,
    /// A BOOLEAN.
    Boolean(bool),
    /// A SHORT, INT or LONG.
    Number(i64),
    /// A DOUBLE.
    Double(f64),
    /// A STRING, CLASS or PASSWORD.
    Text(Cow<'a, str>),
    /// A LIST.
    List(Cow<'a, [&'a str]>),
    /// A value that cannot be determined from the file: a placeholder, or a reference that a config provider
    /// resolves.
    Unknown,
}

/// Compares values like Java's `equals`, so NaN equals itself.
impl PartialEq for Value<'_> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Null, Self::Null) | (Self::Unknown, Self::Unknown) => true,
            (Self::Boolean(left), Self::Boolean(right)) => left == right,
            (Self::Number(left), Self::Number(right)) => left == right,
            (Self::Double(left), Self::Double(right)) => left == right || (left.is_nan() && right.is_nan()),
            (Self::Text(left), Self::Text(right)) => left == right,
            (Self::List(left), Self::List(right)) => left == right,
            _ => false,
        }
    }
}

/// The reason why `ConfigDef` rejects a value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs, reason = "the names are the reasons of the JSON contract")]
pub enum ValueError {
    NotANumber,
    NotBoolean,
    BelowMin,
    AboveMax,
    NotInRange,
    NotInEnum,
    Empty,
    ListEmpty,
    ListEmptyElement,
}

impl<'a> Value<'a> {
    /// Parses a string like `ConfigDef.parseType`, which trims it first for every type.
    pub fn parse(kind: Type, text: &'a str) -> Result<Self, ValueError> {
        let text = java_trim(text);
        match kind {
            Type::Boolean if equals_ignoring_case(text, "true") => Ok(Self::Boolean(true)),
            Type::Boolean if equals_ignoring_case(text, "false") => Ok(Self::Boolean(false)),
            Type::Boolean => Err(ValueError::NotBoolean),
            Type::Short | Type::Int | Type::Long => {
                let (min, max) = kind.bounds().unwrap_or((i64::MIN, i64::MAX));
                parse_integer(text)
                    .filter(|number| (min..=max).contains(number))
                    .map(Self::Number)
                    .ok_or(ValueError::NotANumber)
            }
            Type::Double => parse_double(text).map(Self::Double).ok_or(ValueError::NotANumber),
            Type::String | Type::Class | Type::Password => Ok(Self::Text(Cow::Borrowed(text))),
            Type::List if text.is_empty() => Ok(Self::List(Cow::Borrowed(&[]))),
            Type::List => {
                Ok(Self::List(text.split(',').map(|element| element.trim_matches(is_java_space)).collect()))
            }
        }
    }

    /// Validates a parsed value. A list validator first removes duplicates and keeps the first occurrence, as
    /// 4.2.0 does.
    pub fn validate(&mut self, validator: Validator) -> Result<(), ValueError> {
        if let (Self::List(list), Validator::List { .. }) = (&mut *self, validator) {
            drop_duplicates(list);
        }
        match (validator, &*self) {
            (Validator::Range { min, max }, value) => {
                let number = match value {
                    #[allow(clippy::cast_precision_loss, reason = "Range compares Number.doubleValue()")]
                    Self::Number(number) => *number as f64,
                    Self::Double(number) => *number,
                    _ => return Ok(()),
                };
                if number < min {
                    Err(ValueError::BelowMin)
                } else if number > max {
                    Err(ValueError::AboveMax)
                } else {
                    Ok(())
                }
            }
            (Validator::RangeOr { min, max, or }, Self::Number(number))
                if !(min..=max).contains(number) && *number != or =>
            {
                Err(ValueError::NotInRange)
            }
            (Validator::NonEmpty, Self::Text(text)) if text.is_empty() => Err(ValueError::Empty),
            (Validator::OneOf(allowed), Self::Text(text)) if !allowed.contains(&text.as_ref()) => {
                Err(ValueError::NotInEnum)
            }
            (Validator::OneOfIgnoringCase(allowed), Self::Text(text)) => {
                let upper = text.to_uppercase();
                if allowed.iter().any(|word| word.to_uppercase() == upper) {
                    Ok(())
                } else {
                    Err(ValueError::NotInEnum)
                }
            }
            (Validator::OffsetReset, Self::Text(text)) if !is_offset_reset(text) => {
                Err(ValueError::NotInEnum)
            }
            (Validator::List { empty: false }, Self::List(list)) if list.is_empty() => {
                Err(ValueError::ListEmpty)
            }
            (Validator::List { .. }, Self::List(list)) if list.contains(&"") => {
                Err(ValueError::ListEmptyElement)
            }
            _ => Ok(()),
        }
    }

    /// Returns the value as an integer, if it is one.
    pub const fn as_number(&self) -> Option<i64> {
        match self {
            Self::Number(number) => Some(*number),
            // kafka-python's default for `retries`.
            Self::Double(f64::INFINITY) => Some(i64::MAX),
            _ => None,
        }
    }

    /// Returns the value as a boolean, if it is one.
    pub const fn as_bool(&self) -> Option<bool> {
        match self {
            Self::Boolean(value) => Some(*value),
            _ => None,
        }
    }

    /// Returns the value as a string, if it is one.
    pub fn as_text(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Returns the value as a list, if it is one.
    pub fn as_list(&self) -> Option<&[&'a str]> {
        match self {
            Self::List(list) => Some(list),
            _ => None,
        }
    }
}

/// Formats the value as Kafka prints it.
impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Boolean(value) => write!(f, "{value}"),
            Self::Number(value) => write!(f, "{value}"),
            Self::Double(value) => f.write_str(&java_double(*value)),
            Self::Text(value) => f.write_str(value),
            Self::List(list) => write!(f, "[{}]", list.join(", ")),
            Self::Unknown => f.write_str("?"),
        }
    }
}

fn drop_duplicates(list: &mut Cow<'_, [&str]>) {
    let repeated = list.iter().enumerate().any(|(index, element)| list[..index].contains(element));
    if repeated {
        let mut unique: Vec<&str> = Vec::with_capacity(list.len());
        for element in list.iter() {
            if !unique.contains(element) {
                unique.push(element);
            }
        }
        *list = Cow::Owned(unique);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_parse_as_in_java() {
        for (text, value) in
            [("5", 5), (" +5\t", 5), ("-0", 0), ("٣٠", 30), ("-9223372036854775808", i64::MIN)]
        {
            assert_eq!(Value::parse(Type::Long, text), Ok(Value::Number(value)), "{text}");
        }
        for text in ["", "5.0", "1e3", "1_000", "0x10", "5L", "-", "9223372036854775808", "５\u{a0}"] {
            assert_eq!(Value::parse(Type::Long, text), Err(ValueError::NotANumber), "{text}");
        }
        assert_eq!(Value::parse(Type::Int, "3000000000"), Err(ValueError::NotANumber));
    }

    #[test]
    fn doubles_parse_as_in_java() {
        for (text, value) in [
            ("8e-1", 0.8),
            ("0.8d", 0.8),
            (".5f", 0.5),
            ("5.", 5.0),
            ("0x1.8p1", 3.0),
            ("-Infinity", f64::NEG_INFINITY),
        ] {
            assert_eq!(Value::parse(Type::Double, text), Ok(Value::Double(value)), "{text}");
        }
        for text in ["", "inf", "nan", "1e", "0x1", "1_0", "--1", "."] {
            assert_eq!(Value::parse(Type::Double, text), Err(ValueError::NotANumber), "{text}");
        }
    }

    #[test]
    fn booleans_accept_only_true_or_false_ignoring_case() {
        assert_eq!(Value::parse(Type::Boolean, " TRUE "), Ok(Value::Boolean(true)));
        assert_eq!(Value::parse(Type::Boolean, "fal\u{17f}e"), Ok(Value::Boolean(false)));
        for text in ["", "yes", "1", "on", "true\u{a0}"] {
            assert_eq!(Value::parse(Type::Boolean, text), Err(ValueError::NotBoolean));
        }
    }

    #[test]
    fn lists_keep_their_empty_elements() {
        let list = |text| Value::parse(Type::List, text).map(|value| value.to_string());
        assert_eq!(list(" a ,, b "), Ok("[a, , b]".into()));
        assert_eq!(list(""), Ok("[]".into()));
        assert_eq!(list(","), Ok("[, ]".into()));
    }

    #[test]
    fn list_validator_drops_duplicates_and_rejects_empty_elements() {
        let mut list = Value::parse(Type::List, "a,b,a").expect("a list");
        assert_eq!(list.validate(Validator::List { empty: false }), Ok(()));
        assert_eq!(list.to_string(), "[a, b]");
        let mut list = Value::parse(Type::List, "a,").expect("a list");
        assert_eq!(list.validate(Validator::List { empty: true }), Err(ValueError::ListEmptyElement));
    }
}
