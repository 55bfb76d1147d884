//! Finds the lines that no reader applies to a client, but that may change it, and makes those answers unknown.

mod chart_values;
mod collect;
mod effect;
mod names;
mod routes;
mod suppliers;

pub(super) use collect::Overrides;
pub(super) use effect::{LineValue, is_timeout};
pub(super) use names::find_named_overrides;
