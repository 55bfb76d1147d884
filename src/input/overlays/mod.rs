//! Helm charts and kustomizations: the units that can be rendered, the files that they read, and what they leave
//! unknown if they are not rendered. Nothing here starts a program.
//!
//! A project's files go in. With rendering, the result is a list of `RenderUnit`s and their inputs: read `units` first.
//! Without it, the result is a gap or an open layer for each patch or override that may change a client: read
//! `assembler` first, and then `changes`.

mod actions;
mod assembler;
mod change;
mod changes;
mod chart;
mod dependencies;
mod digest;
mod disabled;
mod edits;
mod gitops;
mod graph;
mod inputs;
mod kustomization;
mod strict_yaml;
mod templates;
mod units;
mod values;
mod varying;

pub(crate) use self::actions::{included_helper, open_blocks, values_in};
pub(crate) use self::assembler::{Overlays, mark_overlaid_clients};
pub(crate) use self::changes::touched_names;
pub(crate) use self::changes::{is_patch, patches_in};
#[cfg(feature = "system")]
pub(crate) use self::chart::{MANIFEST, OWN_VALUES};
pub(crate) use self::dependencies::{
    absent_dependencies, chart_copies, declared_dependencies, dependency_directory, downloads_for,
};
pub(crate) use self::disabled::{OutputCounts, has_disabled_client};
pub(crate) use self::graph::files_used_by;
pub(crate) use self::units::{RenderUnit, Tool, units_of};
#[cfg(feature = "system")]
pub(crate) use self::values::HAS_SETTING_NAME;
pub(crate) use self::varying::{mask_varying_values, varying_mention};
pub(crate) use self::{
    chart::{charts_around, templates_filled_by},
    gitops::find_overrides,
};

#[cfg(test)]
mod tests;
