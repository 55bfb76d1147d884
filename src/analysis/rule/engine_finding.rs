//! Creates the findings that the engine reports itself, rather than through a rule's check.

use super::{
    definition::{NativeRule, Rule},
    message::{Details, Rendered},
};
use crate::{
    analysis::finding::{FileId, Finding},
    base::source::FileSpan,
};

/// Creates a finding on behalf of the engine, with no keys, roles or releases.
pub(crate) fn engine_finding(
    rule: impl Into<NativeRule>,
    file: FileId,
    at: Option<FileSpan>,
    details: &Details,
) -> Finding {
    bare_finding(Rule::of(rule), file, at, details)
}

/// Like [`engine_finding`], for a rule that need not be native.
pub(crate) fn bare_finding(rule: &Rule, file: FileId, at: Option<FileSpan>, details: &Details) -> Finding {
    Rendered::of(rule, details, None).into_finding(rule, file, at)
}
