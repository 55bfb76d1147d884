//! Bytes → a document, in YAML: the clients of the resources that it holds, each scalar at its place, and
//! every other text, so that it is known what is secret.

mod above;
mod anchors;
mod deployment;
mod detect;
mod fault;
mod grammar;
mod neighbour;
mod parse;
mod placeholder;
mod properties;
mod scalar;
mod schemas;
mod template;
mod tree;

use std::sync::Arc;

pub(crate) use self::above::below;
pub(crate) use self::anchors::UsedAnchors;
pub(crate) use self::deployment::{read_alone, read_deployment, read_own_maps};
pub(crate) use self::detect::is_unnamed_yaml;
use self::grammar::Yaml;
pub(crate) use self::properties::{Leaf, Shape, read_properties};
pub(crate) use self::tree::inspect;
#[allow(deprecated)]
pub use crate::compat::takers::{read_application, read_yaml as read, takers_in};
use crate::{input::container::About, input::document::Grammar};

/// Whether a file that is not named for it is YAML: a resource of Kubernetes, as `kubectl` prints it.
#[must_use]
pub fn looks_like_it(bytes: &[u8]) -> bool {
    bytes.starts_with(b"apiVersion:")
}

/// How things are written back into such a file, where no properties file stands in it.
#[must_use]
pub fn grammar() -> Box<dyn Grammar> {
    Box::new(Yaml { about: About::default(), texts: Arc::new([]), uses: Arc::new([]) })
}

#[cfg(test)]
mod tests;
