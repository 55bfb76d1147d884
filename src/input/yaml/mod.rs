//! Parses YAML into a `ParsedFile`. It contains the clients that the file's resources configure, with the span of
//! each scalar, and all other strings too, so that secrets can be recognised.
//!
//! Read `tree.rs` first: it turns a file into a tree. `deployment.rs` finds the clients of Compose files and manifests
//! in that tree, and `properties.rs` flattens it for application frameworks. `grammar.rs` makes the edits for fixes.

mod anchors;
mod comments;
mod deployment;
mod detect;
mod errors;
mod grammar;
mod neighbour;
mod nested_insert;
mod parse;
mod placeholder;
mod properties;
mod scalar;
mod schemas;
mod template;
mod tree;

pub(crate) use self::anchors::UsedAnchors;
pub(crate) use self::comments::has_same_values;
pub(crate) use self::deployment::{is_invalid_manifest, read_custom_maps, read_deployment, read_standalone};
pub(crate) use self::detect::is_unnamed_yaml;
pub(crate) use self::nested_insert::insert_nested;
pub(crate) use self::properties::{Leaf, Shape, read_expanded_properties, read_properties};
pub(crate) use self::template::TemplateAction;
pub(crate) use self::tree::{inspect, inspect_or_explain, inspect_template};

/// Whether the contents start like a Kubernetes resource printed by `kubectl`. Used for files whose name does
/// not identify them as YAML.
#[must_use]
pub(crate) fn looks_like_yaml(bytes: &[u8]) -> bool {
    bytes.starts_with(b"apiVersion:")
}

#[cfg(test)]
mod tests;
