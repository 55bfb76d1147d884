//! Derives the inputs of a client's transaction window from its files, and solves it.

pub(crate) mod error;
pub(crate) mod findings;
pub(crate) mod flink;
mod job_limits;
pub(crate) mod librdkafka;
pub(crate) mod participant;
#[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only the command gives advice about files"))]
pub(crate) mod query;
mod requirements;
pub(crate) mod values;
