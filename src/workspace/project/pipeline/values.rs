//! Deserialises the pipeline values that accept several TOML types: broker settings, durations, factors and the input.

use std::{
    borrow::Cow,
    fmt,
    path::{Path, PathBuf},
};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{self, Deserialize, Deserializer, Visitor};

use crate::analysis::txn_window::{
    headroom::{Headroom, parse_headroom},
    millis::{Millis, ParsedDuration, parse_duration},
};

/// The value of a broker setting. TOML strings, numbers and booleans are stored as they would appear in
/// `server.properties`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BrokerSettingValue(pub String);

impl<'de> Deserialize<'de> for BrokerSettingValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(SettingVisitor)
    }
}

struct SettingVisitor;

impl Visitor<'_> for SettingVisitor {
    type Value = BrokerSettingValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a broker setting: a string, number or boolean")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<BrokerSettingValue, E> {
        Ok(BrokerSettingValue(text.to_owned()))
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<BrokerSettingValue, E> {
        Ok(BrokerSettingValue(number.to_string()))
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<BrokerSettingValue, E> {
        Ok(BrokerSettingValue(value.to_string()))
    }
}

impl JsonSchema for BrokerSettingValue {
    fn schema_name() -> Cow<'static, str> {
        "Setting".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "A broker setting, as in server.properties",
            "type": ["string", "integer", "boolean"]
        })
    }
}

/// A duration: `"30s"`, `"7m30s"`, or a number of milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Duration(pub ParsedDuration);

/// A headroom factor: `2`, `1.5` or `"2.25"`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Factor(pub Headroom);

impl<'de> Deserialize<'de> for Duration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DurationVisitor)
    }
}

struct DurationVisitor;

impl Visitor<'_> for DurationVisitor {
    type Value = Duration;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a duration such as \"30s\", or a number of milliseconds")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Duration, E> {
        parse_duration(text).map(Duration).map_err(|error| E::custom(format!("{text:?}: {error}")))
    }

    fn visit_i64<E: de::Error>(self, millis: i64) -> Result<Duration, E> {
        Ok(Duration(ParsedDuration { millis: Millis::new(millis), bare: true }))
    }
}

impl<'de> Deserialize<'de> for Factor {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(FactorVisitor)
    }
}

struct FactorVisitor;

impl Visitor<'_> for FactorVisitor {
    type Value = Factor;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a factor of 1 or more, such as 2 or 1.5")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Factor, E> {
        parse_headroom(text).map(Factor).map_err(|error| E::custom(format!("{text:?}: {error}")))
    }

    fn visit_i64<E: de::Error>(self, whole: i64) -> Result<Factor, E> {
        self.visit_str(&whole.to_string())
    }

    fn visit_f64<E: de::Error>(self, number: f64) -> Result<Factor, E> {
        // Formatting the float reproduces the original digits, as long as there are at most nine decimals.
        self.visit_str(&number.to_string())
    }
}

impl JsonSchema for Duration {
    fn schema_name() -> Cow<'static, str> {
        "Duration".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "A duration: \"30s\", \"7m30s\", or a number of milliseconds",
            "anyOf": [{ "type": "string", "pattern": r"^\s*-?[0-9]" }, { "type": "integer" }]
        })
    }
}

impl JsonSchema for Factor {
    fn schema_name() -> Cow<'static, str> {
        "Factor".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "A headroom of 1 or more: 2, 1.5",
            "anyOf": [
                { "type": "number", "minimum": 1, "maximum": 100 },
                { "type": "string", "pattern": r"^\s*[0-9]" }
            ]
        })
    }
}

/// The input of a loop or a listener: a consumer's file, or `false`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InputConsumer {
    /// The file of the consumer whose offsets the transactions commit.
    File(PathBuf),
    /// None of the consumers that ackward finds is the input.
    None,
}

impl InputConsumer {
    pub(crate) fn file(&self) -> Option<&Path> {
        match self {
            Self::File(path) => Some(path),
            Self::None => None,
        }
    }
}

impl<'de> Deserialize<'de> for InputConsumer {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(InputVisitor)
    }
}

struct InputVisitor;

impl Visitor<'_> for InputVisitor {
    type Value = InputConsumer;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the path of a consumer's file, or false")
    }

    fn visit_str<E: de::Error>(self, path: &str) -> Result<InputConsumer, E> {
        Ok(InputConsumer::File(path.into()))
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<InputConsumer, E> {
        if value {
            Err(E::invalid_value(de::Unexpected::Bool(value), &self))
        } else {
            Ok(InputConsumer::None)
        }
    }
}

impl JsonSchema for InputConsumer {
    fn schema_name() -> Cow<'static, str> {
        "Input".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "The path of a consumer's file, or false",
            "anyOf": [{ "type": "string" }, { "const": false }]
        })
    }
}
