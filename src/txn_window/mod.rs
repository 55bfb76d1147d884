//! Computes the transaction window: the range of suitable values for `transaction.timeout.ms`, and the cost
//! of each.
//!
//! A timeout must be long enough for the slowest transaction to commit (the floor). It must also be short
//! enough that the broker accepts it and that an abandoned transaction does not block consumers for too long
//! (the ceiling). The floor is the sum of the commit interval, the commit latency and the restart time. The
//! ceiling follows from the visibility limit and the broker's settings.

pub(crate) mod advice;
pub mod answer;
pub mod assessment;
pub mod decimal;
pub mod driver;
pub mod headroom;
pub mod inputs;
pub mod inverse;
pub(crate) mod keys;
pub mod latencies;
pub(crate) mod measurements;
pub mod millis;
pub mod note;
pub(crate) mod pause;
pub mod poll;
pub mod quantity;
pub mod remedy;
pub mod request;
pub mod sources;
pub mod vary;
pub mod warnings;
pub mod window;

#[cfg(test)]
pub(crate) mod testing;

#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::txn_window::*;
