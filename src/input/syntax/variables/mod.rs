//! Environment variables, and the rules by which each container image spells a key as one.

mod definition;
pub(crate) mod images;

pub(crate) use self::definition::EnvVar;
