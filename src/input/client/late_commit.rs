//! Code that commits offsets itself.

use crate::base::source::FileSpan;

/// A commit in the code that auto-commit would overtake.
#[derive(Clone, Debug)]
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only found in source code"))]
pub(crate) struct LateCommit {
    pub(crate) at: FileSpan,
    /// The variant of the rule's message, which says when auto-commit would run.
    pub(crate) variant: &'static str,
    /// Whether the commit follows the processing in a loop that auto-commit makes lose records.
    pub(crate) shows_loss: bool,
}
