//! Docker Compose projects: merging, interpolation, and the clients and brokers of their services.

mod clusters;
mod dockerfile;
mod file;
mod include;
mod interpolation;
mod project;
mod scalar;
mod services;

pub(crate) use file::{ComposeFile, MergeTag, MergeTags};
pub(crate) use interpolation::{Definitions, Interpolator};
pub(super) use services::read_compose_services;
