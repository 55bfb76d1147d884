//! The client model: which clients a file configures, and the values they run with.

pub mod classify;
pub mod effective;
pub(crate) mod family;
pub mod framework;
pub mod resolve;
