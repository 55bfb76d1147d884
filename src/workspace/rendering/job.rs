//! The input and the results of a render.

use std::{ops::Range, path::PathBuf};

use crate::input::overlays::RenderUnit;

/// A chart or overlay that may be rendered.
#[derive(Clone, Copy)]
pub(crate) struct RenderJob<'a> {
    pub(crate) unit: &'a RenderUnit,
    /// The files that the program reads, highest precedence first.
    pub(crate) inputs: &'a [PathBuf],
}

/// The place in the project that supplies a rendered value.
#[derive(Clone, Debug)]
pub(crate) struct DecidingLine {
    pub(crate) path: PathBuf,
    /// The bytes of the value, within one line.
    pub(crate) range: Range<usize>,
}
