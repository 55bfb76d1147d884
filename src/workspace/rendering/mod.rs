//! Renders charts and overlays. Only `programs` needs an operating system.

mod confined;
mod job;
#[cfg(not(feature = "system"))]
mod no_programs;
#[cfg(feature = "system")]
mod programs;

#[cfg(not(feature = "system"))]
pub(crate) use self::no_programs::{Renderer, packaged_templates};
#[cfg(feature = "system")]
pub(crate) use self::programs::{Renderer, packaged_templates};
pub(crate) use self::{confined::Confined, job::RenderJob};
