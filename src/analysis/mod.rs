//! Rules and their results: findings, suppressions, fixes and reports. The timeout solver is in `txn_window`.

pub mod finding;
pub mod fix;
pub mod report;
pub(crate) mod rows;
pub mod rule;
pub mod suppress;
#[cfg(feature = "system")]
pub(crate) mod symptom;
pub mod txn_window;
