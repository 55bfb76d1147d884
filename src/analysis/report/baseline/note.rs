//! The fields that people add to an entry of a baseline: a reason, a last day, and any others.

use serde_json::{Map, Value};

use crate::analysis::suppress::Terms;

/// The fields of an entry that do not identify its finding, as they were read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Note(pub(super) Map<String, Value>);

/// Whether a baseline covers a finding, and on which terms.
#[derive(Clone)]
pub(crate) enum Cover {
    Missing,
    InForce(Terms),
    /// The entry no longer covers the finding, for this reason.
    Ended(String),
}

impl Note {
    /// Returns `None` if the date is invalid.
    pub(super) fn terms(&self) -> Option<Terms> {
        let field = |name: &str| self.0.get(name).filter(|value| !value.is_null());
        let until = match field("until") {
            Some(day) => Some(day.as_str()?.parse().ok()?),
            None => None,
        };
        Some(Terms { reason: field("reason").and_then(Value::as_str).map(str::to_owned), until })
    }

    pub(super) fn cover(&self) -> Cover {
        match self.terms() {
            Some(terms) => terms.describe_end().map_or(Cover::InForce(terms), Cover::Ended),
            None => Cover::Ended("its exception has an invalid date".into()),
        }
    }

    pub(super) fn has_ended(&self) -> bool {
        self.terms().is_none_or(|terms| terms.has_ended())
    }

    /// Orders notes by their last day. One without a date comes last.
    pub(super) fn urgency(&self) -> impl Ord + use<> {
        self.terms().map(|terms| (terms.until.is_none(), terms.until))
    }

    pub(super) fn with_terms(mut self, Terms { reason, until }: &Terms) -> Self {
        self.0.extend(reason.clone().map(|reason| ("reason".into(), reason.into())));
        self.0.extend(until.map(|day| ("until".into(), day.to_string().into())));
        self
    }
}

impl Cover {
    pub(crate) const fn is_in_force(&self) -> bool {
        matches!(self, Self::InForce(_))
    }

    /// Adds what another baseline says about the same finding.
    pub(crate) fn add(&mut self, other: Self) {
        if !self.is_in_force() && !matches!(other, Self::Missing) {
            *self = other;
        }
    }
}
