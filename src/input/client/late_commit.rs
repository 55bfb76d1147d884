//! Code that commits offsets after it has processed the records.

use super::file_span::FileSpan;

/// A commit in a poll loop that follows the processing, and that auto-commit would overtake.
#[derive(Clone, Debug)]
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only found in source code"))]
pub(crate) struct LateCommit {
    pub(crate) at: FileSpan,
    /// The variant of the rule's message, which says when auto-commit would run.
    pub(crate) variant: &'static str,
}
