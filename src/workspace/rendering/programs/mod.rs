//! Runs `helm` and `kustomize` on a private copy of a chart or overlay, which may come from a stranger.

mod archive;
mod cause;
mod origin;
mod process;
mod program;
mod renderer;
mod staging;

pub(crate) use self::{archive::packaged_templates, renderer::Renderer};
