//! Tells patches from whole resources.

#[cfg(feature = "system")]
pub(super) use crate::input::overlays::is_patch;

/// Without the `system` feature, kustomizations are not read, so no file is known to be a patch.
#[cfg(not(feature = "system"))]
pub(super) fn is_patch(_: &std::path::Path, _: &crate::input::assembly::Files) -> bool {
    false
}
