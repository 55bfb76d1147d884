//! Runs the engine for the commands that list clients or their settings.

#[cfg(feature = "system")]
pub(super) mod audit;
pub(super) mod compliance;
pub(super) mod inspection;
pub(super) mod listing;
