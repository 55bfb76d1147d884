//! Takes the place of `programs` in a build that cannot start any. Nothing can be rendered there.

use std::{ops::Range, path::Path, sync::Arc};

use super::job::{DecidingLine, RenderJob};
use crate::base::vfs::FileSystem;

/// A type without values, so the code for `--render` compiles but cannot run.
#[derive(Debug)]
pub(crate) enum Renderer {}

impl Renderer {
    pub(crate) fn render(
        &self,
        _: &dyn FileSystem,
        _: &[RenderJob<'_>],
    ) -> Result<Vec<Result<Arc<str>, String>>, String> {
        unreachable!("{self:?} cannot exist")
    }

    pub(crate) fn deciding_line(
        &self,
        _: &dyn FileSystem,
        _: RenderJob<'_>,
        _: &str,
        _: Range<usize>,
    ) -> Option<DecidingLine> {
        unreachable!("{self:?} cannot exist")
    }
}

/// Only the packages of a rendered chart are unpacked.
pub(crate) fn packaged_templates(_: &Path, _: &dyn FileSystem) -> Vec<String> {
    Vec::new()
}
