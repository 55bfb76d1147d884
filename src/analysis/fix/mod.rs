//! Applies fixes to source text, verifies the result and writes it to disk atomically.

mod edits;
#[cfg(feature = "system")]
mod interrupt;
mod references;
pub(crate) mod verify;
#[cfg(feature = "system")]
mod write;

use std::{borrow::Cow, sync::Arc};

pub use self::edits::{FixLevel, Round, apply, apply_edits};
pub(crate) use self::edits::{apply_and_list, encode_edit_text, spans_conflict};
#[cfg(feature = "system")]
pub(crate) use self::interrupt::{WriteGuard, finish_writes_on_signal, is_interrupted};
pub(crate) use self::references::References;
pub(crate) use self::verify::verify_comments;
pub(crate) use self::verify::{SideEffect, verify, verify_fixes};
#[cfg(feature = "system")]
pub use self::write::{WriteError, write_new, write_over};
#[cfg(feature = "system")]
pub(crate) use self::write::{create_new, lock_directories, require_replaceable, write_report};
use crate::{
    analysis::finding::Finding,
    base::source::Source,
    input::{client::ParsedFile, reader},
};

/// The maximum number of fix rounds, after which the fixes are assumed to undo each other. Each round applies
/// at least one fix, and only conflicting fixes need another round.
const MAX_ROUNDS: usize = 100;

/// The result of fixing a file repeatedly until no applicable fix is left.
#[derive(Debug)]
#[non_exhaustive]
pub struct FixedDocument {
    /// The final file, which is the original if nothing was fixed.
    pub parsed: Arc<ParsedFile>,
    /// The rules whose fixes were applied, one for each fix.
    pub applied: Vec<&'static str>,
    /// The rules whose fixes undo each other. If there are any, the file is unchanged.
    pub circular: Vec<&'static str>,
}

/// Applies the fixes of `findings` to a file, whose id must be `FileId(0)`, and lints it again until no
/// fix is left. If a fix would change an unrelated setting, the file is returned unchanged.
pub fn fix_until_stable(
    file: &Arc<ParsedFile>,
    findings: &[Finding],
    level: FixLevel,
    lint: impl FnMut(&ParsedFile) -> Vec<Finding>,
) -> FixedDocument {
    try_fix_until_stable(file, findings, level, lint).unwrap_or_else(|_| FixedDocument {
        parsed: Arc::clone(file),
        applied: Vec::new(),
        circular: Vec::new(),
    })
}

/// Like [`fix_until_stable`], but returns the reason if the fixes were rejected.
pub(crate) fn try_fix_until_stable(
    original: &Arc<ParsedFile>,
    findings: &[Finding],
    level: FixLevel,
    mut lint: impl FnMut(&ParsedFile) -> Vec<Finding>,
) -> Result<FixedDocument, SideEffect> {
    let mut findings = Cow::Borrowed(findings);
    let mut current = Arc::clone(original);
    let mut applied = Vec::new();

    let mut round = apply(&findings, level, |_| original.source());
    for _ in 0..MAX_ROUNDS {
        let Some((file, bytes)) = round.changed.pop() else { break };
        let next = reader::read(Source::new(original.source().name(), bytes));
        verify_fixes(&current, &next, file, &findings, level)?;

        current = Arc::new(next);
        applied.append(&mut round.applied);
        findings = lint(&current).into();
        round = apply(&findings, level, |_| current.source());
    }
    if round.changed.is_empty() {
        return Ok(FixedDocument { parsed: current, applied, circular: Vec::new() });
    }

    // Fixes are left after the last round, so they are assumed to undo each other.
    round.applied.sort_unstable();
    round.applied.dedup();
    Ok(FixedDocument { parsed: Arc::clone(original), applied: Vec::new(), circular: round.applied })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{analysis::fix::edits::tests::finding, base::source::Span};

    /// Fixes `text` with a fake linter that replaces the whole file with the result of `replacement`, if
    /// there is one.
    fn fix_with(text: &str, replacement: impl Fn(&str) -> Option<&'static str>) -> FixedDocument {
        let lint = |file: &ParsedFile| {
            let text = file.source().text(Span::new(0, file.source().bytes().len()));
            let edit = |new| finding("r", true, &[(0..text.len(), new)]);
            replacement(&text).map(edit).into_iter().collect::<Vec<_>>()
        };
        let file = Arc::new(reader::read(Source::new("a.properties", text.as_bytes().to_vec())));
        fix_until_stable(&file, &lint(&file), FixLevel::Safe, lint)
    }

    #[test]
    fn repeats_until_no_fix_is_left() {
        let chain = |text: &str| match text {
            "a" => Some("b"),
            "b" => Some("c"),
            _ => None,
        };
        let fixed = fix_with("a", chain);
        assert_eq!((fixed.parsed.source().bytes(), fixed.applied.len()), (&b"c"[..], 2));
        assert!(fix_with("c", chain).applied.is_empty());
    }

    #[test]
    fn fixes_that_undo_each_other_change_nothing() {
        let fixed = fix_with("a", |text| Some(if text == "a" { "b" } else { "a" }));
        assert_eq!((fixed.parsed.source().bytes(), fixed.circular), (&b"a"[..], vec!["r"]));
        assert!(fixed.applied.is_empty());
    }
}
