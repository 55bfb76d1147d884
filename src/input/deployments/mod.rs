//! Reads the clients of containers, operators and connectors, and those that `ackward.toml` declares.

pub(crate) mod container;
pub(crate) mod declared;
pub(crate) mod files;
