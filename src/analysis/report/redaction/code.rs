//! Redacts source code by its syntax tree: identifiers are shown, literals and comments are hidden.

use super::{Redaction, Visibility, names};
use crate::{
    analysis::report::secrets::{has_setting_name, own_entries},
    base::source::Span,
    input::{
        client::ParsedFile,
        code::{Fragment, Literals},
    },
    kafka::{KeyId, is_public_setting, looks_like_name},
};

impl Redaction {
    /// Sets the visibility of a source file's bytes from its syntax tree. Returns `None` if this build has no
    /// grammar for the file.
    pub(super) fn reveal_code(&mut self, file: &ParsedFile) -> Option<()> {
        let source = file.source();
        let Literals { fragments, comments, errors } = Literals::of(source)?;

        self.visibility.fill(Visibility::Code);
        for span in fragments.iter().map(|fragment| fragment.text).chain(comments.iter().copied()) {
            self.set_visibility(span, Visibility::Hidden);
        }

        names::reveal_names(source, false, |span| self.reveal(span));
        for entry in own_entries(file) {
            // Text inside a value stays hidden even if it looks like a name.
            for (_, part) in overlapping_fragments(&fragments, entry.value_location().span) {
                self.set_visibility(part, Visibility::Hidden);
            }
        }

        // A literal that is a short number or a Kafka key may be shown, even outside a setting.
        for Fragment { text: span, is_number, .. } in &fragments {
            let text = source.text(*span);
            let digits = text.trim_end_matches(['l', 'L']);
            let is_short_number =
                *is_number && !digits.contains(['x', 'X']) && looks_like_name(digits.as_bytes());
            if is_short_number || KeyId::named_in_any_family(&text).next().is_some() {
                self.reveal(*span);
            }
        }

        for entry in own_entries(file) {
            if has_setting_name(entry) {
                self.reveal_literals(&fragments, entry.key_location().span, entry.key);
            }
            if is_public_setting(entry.key, entry.marked_value()) {
                self.reveal_literals(&fragments, entry.value_location().span, entry.marked_value());
            }
        }

        // Lines with a syntax error come last, so that nothing in them stays revealed.
        for lines in errors {
            self.set_visibility(lines, Visibility::Hidden);
        }
        Some(())
    }

    /// Reveals the literals that make up a value, but not others in its expression, such as arguments.
    fn reveal_literals(&mut self, fragments: &[Fragment], expression: Span, value: &str) {
        for (Fragment { literal, .. }, part) in overlapping_fragments(fragments, expression) {
            let is_the_value = literal.cover(expression) == *literal;
            if is_the_value || value.contains(&*self.source.text(part)) {
                self.reveal(part);
            }
        }
    }
}

/// Returns the fragments that overlap `span`, each paired with the range of the overlap.
fn overlapping_fragments(fragments: &[Fragment], span: Span) -> impl Iterator<Item = (&Fragment, Span)> {
    let first = fragments.partition_point(|fragment| fragment.text.end <= span.start);
    let overlapping = fragments[first..].iter().take_while(move |fragment| fragment.text.start < span.end);
    overlapping.map(move |fragment| {
        let start = fragment.text.start.max(span.start);
        (fragment, Span::new(start, fragment.text.end.min(span.end).max(start)))
    })
}
