//! The tree of maps and lists that YAML and JSON are parsed into.

mod embedded;
mod node;
mod scalar;

pub(crate) use self::{
    embedded::Embedded,
    node::{Content, Member, MergeTag, MergeTags, Node, is_properties},
    scalar::{normalise_boolean, yaml_scalar},
};
