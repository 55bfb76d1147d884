//! Parses YAML into a tree with the span of each scalar.
//!
//! Read `tree.rs` first: it turns a file into a tree. `properties.rs` flattens that for application frameworks, and
//! `grammar.rs` makes the edits for fixes.

mod anchors;
mod comments;
mod detect;
mod errors;
pub(in crate::input) mod grammar;
mod neighbour;
mod nested_insert;
pub(in crate::input) mod parse;
mod placeholder;
mod properties;
mod scalar;
mod schemas;
pub(in crate::input) mod template;
pub(in crate::input) mod tree;

pub(crate) use self::anchors::UsedAnchors;
pub(crate) use self::comments::has_same_values;
pub(crate) use self::detect::is_unnamed_yaml;
pub(crate) use self::nested_insert::insert_nested;
pub(crate) use self::properties::{Leaf, Shape, read_expanded_properties, read_properties};
pub(crate) use self::template::TemplateAction;
pub(crate) use self::tree::{inspect, inspect_or_explain, inspect_template};
use crate::base::source::{Place, Source};

/// Whether the contents start like a Kubernetes resource printed by `kubectl`. Used for files whose name does
/// not identify them as YAML.
#[must_use]
pub(crate) fn looks_like_yaml(source: &Source) -> bool {
    source.has("apiVersion:", Place::Start)
}
