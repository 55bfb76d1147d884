//! Runs the engine for the commands that list clients or their settings.

#[cfg(feature = "system")]
pub(crate) mod audit;
pub(crate) mod compliance;
pub(crate) mod inspection;
pub(crate) mod listing;
