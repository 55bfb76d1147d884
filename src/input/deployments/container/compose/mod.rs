//! Docker Compose projects: merging, interpolation, and the clients and brokers of their services.
//!
//! The tree of a Compose file goes in, with access to the files that it names. A `Part` comes out for each worker,
//! broker or application. Start with `read_compose_services` in `services.rs`, then read `project.rs`, which
//! resolves one service to a container.

mod clusters;
mod dockerfile;
mod file;
mod include;
mod interpolation;
mod project;
mod scalar;
mod services;

pub(crate) use file::ComposeFile;
pub(crate) use interpolation::{Definitions, Interpolator};
pub(super) use services::read_compose_services;
