//! Keeps a document's findings while a half-typed line prevents it from being checked.

use gen_lsp_types::{Code, Diagnostic};

use crate::base::rule_id;

/// The text and the diagnostics of a document when it last had no syntax error.
pub(super) struct LastValid {
    pub(super) text: String,
    pub(super) diagnostics: Vec<Diagnostic>,
}

pub(super) fn is_syntax_error(diagnostic: &Diagnostic) -> bool {
    matches!(&diagnostic.code, Some(Code::String(rule)) if rule == rule_id::BROKEN_SYNTAX)
}

impl LastValid {
    /// Returns the diagnostics above and below the changed lines, moved to their positions in `text`.
    pub(super) fn relocate_diagnostics(&self, text: &str) -> Vec<Diagnostic> {
        let [old, new] = [&self.text, text].map(|text| text.lines().collect::<Vec<_>>());
        let above = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
        let reversed = old[above..].iter().rev().zip(new[above..].iter().rev());
        let below = reversed.take_while(|(old, new)| old == new).count();

        let moved = |diagnostic: &Diagnostic| {
            let mut diagnostic = Diagnostic { related_information: None, ..diagnostic.clone() };
            let range = &mut diagnostic.range;
            if range.start.line as usize >= old.len() - below {
                for position in [&mut range.start, &mut range.end] {
                    position.line = u32::try_from(position.line as usize + new.len() - old.len()).ok()?;
                }
            } else if range.end.line as usize >= above {
                return None;
            }
            Some(diagnostic)
        };
        self.diagnostics.iter().filter_map(moved).collect()
    }
}
