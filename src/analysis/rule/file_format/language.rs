//! The expression language of rule files: tests, literals and numeric expressions.

use std::fmt;

use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor, value::MapAccessDeserializer},
};

use super::validated::KeyRef;

/// The constraints on one key; every specified constraint must be met.
///
/// Tests use the key's effective value. If the release lacks the key, or the value is unknown (a placeholder)
/// or invalid, a test of that value has no result and the rule does not fire. A key that the release lacks
/// still counts as not set.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Test {
    /// Whether the file sets the key.
    pub written: Option<bool>,
    /// The required value; strings are case-insensitive.
    pub equals: Option<Literal>,
    /// The allowed values; strings are case-insensitive.
    pub one_of: Option<Vec<Literal>>,
    /// A value that the key must not have; a release that lacks the key also passes.
    pub differs: Option<Literal>,
    /// The allowed strings, compared exactly with the trimmed text in the file, even if it is invalid.
    pub text_one_of: Option<Vec<String>>,
    /// The inclusive lower bound.
    pub at_least: Option<QuantitySpec>,
    /// The inclusive upper bound.
    pub at_most: Option<QuantitySpec>,
}

/// A constant value.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema), schemars(untagged))]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub(crate) enum Literal {
    Boolean(bool),
    Number(i64),
    Text(String),
}

/// A number: a constant, the value of a key, or a computation.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema), schemars(untagged))]
#[cfg_attr(ackward_schema, schemars(rename = "Quantity"))]
pub(crate) enum QuantitySpec {
    /// A constant: `5`
    Number(i64),
    /// The value of a key: `"linger.ms"`
    Key(KeyRef),
    /// A computation: `{ sum = […] }`
    Compute(Compute),
}

/// A number computed from others. Sums saturate.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Compute {
    /// The sum of the operands.
    Sum(Vec<QuantitySpec>),
    /// The largest operand.
    Max(Vec<QuantitySpec>),
    /// The smallest operand.
    Min(Vec<QuantitySpec>),
}

/// The value that a fix sets: constant or computed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema), schemars(untagged))]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub(crate) enum Assigned {
    Literal(Literal),
    Compute(Compute),
}

impl<'de> Deserialize<'de> for Literal {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct LiteralVisitor;
        impl Visitor<'_> for LiteralVisitor {
            type Value = Literal;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("true, false, an integer or a string")
            }

            fn visit_bool<E>(self, value: bool) -> Result<Literal, E> {
                Ok(Literal::Boolean(value))
            }

            fn visit_i64<E>(self, value: i64) -> Result<Literal, E> {
                Ok(Literal::Number(value))
            }

            fn visit_str<E>(self, value: &str) -> Result<Literal, E> {
                Ok(Literal::Text(value.to_owned()))
            }
        }
        deserializer.deserialize_any(LiteralVisitor)
    }
}

impl<'de> Deserialize<'de> for QuantitySpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct QuantitySpecVisitor;
        impl<'de> Visitor<'de> for QuantitySpecVisitor {
            type Value = QuantitySpec;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a whole number, a key, or one of { sum = […] }, { max = […] }, { min = […] }")
            }

            fn visit_i64<E>(self, value: i64) -> Result<QuantitySpec, E> {
                Ok(QuantitySpec::Number(value))
            }

            fn visit_str<E: serde::de::Error>(self, value: &str) -> Result<QuantitySpec, E> {
                KeyRef::try_from(value.to_owned()).map(QuantitySpec::Key).map_err(E::custom)
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<QuantitySpec, A::Error> {
                Compute::deserialize(MapAccessDeserializer::new(map)).map(QuantitySpec::Compute)
            }
        }
        deserializer.deserialize_any(QuantitySpecVisitor)
    }
}

impl<'de> Deserialize<'de> for Assigned {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct AssignedVisitor;
        impl<'de> Visitor<'de> for AssignedVisitor {
            type Value = Assigned;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(
                    "true, false, an integer, a string, or one of { sum = […] }, { max = […] }, \
                    { min = […] }",
                )
            }

            fn visit_bool<E>(self, value: bool) -> Result<Assigned, E> {
                Ok(Assigned::Literal(Literal::Boolean(value)))
            }

            fn visit_i64<E>(self, value: i64) -> Result<Assigned, E> {
                Ok(Assigned::Literal(Literal::Number(value)))
            }

            fn visit_str<E>(self, value: &str) -> Result<Assigned, E> {
                Ok(Assigned::Literal(Literal::Text(value.to_owned())))
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Assigned, A::Error> {
                Compute::deserialize(MapAccessDeserializer::new(map)).map(Assigned::Compute)
            }
        }
        deserializer.deserialize_any(AssignedVisitor)
    }
}
