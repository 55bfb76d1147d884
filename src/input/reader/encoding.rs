//! Properties files in UTF-16, which `java.util.Properties` cannot read.

use std::ops::Range;

use super::unsupported;
use crate::{
    base::source::{Source, Span},
    input::{
        document::{
            Document, Draft, Gap, GapKind, Grammar, Syntax, SyntaxKind, SyntaxProblem, unparsed_document,
        },
        search::has_client_settings,
        syntax::properties,
    },
};

/// Reads a properties file. If it is in UTF-16, no setting reaches a client, and the decoded text is kept
/// only to show the intended contents.
pub(super) fn read_properties(source: &Source) -> Document {
    match source.utf16_original() {
        Some(original) => utf16_properties(original, source.clone()),
        None => properties::read(source.clone()),
    }
}

/// Reads a file that starts with a NUL byte. Nothing decodes it, so its text only shows whether it concerns Kafka.
pub(super) fn read_if_nul_bytes(source: &Source) -> Option<Document> {
    if !source.starts_with_nul_byte() {
        return None;
    }

    let intended =
        Source::new(source.name(), source.bytes().iter().copied().filter(|byte| *byte != 0).collect());
    if unsupported::read(&intended).is_none() {
        return Some(utf16_properties(source, intended));
    }
    let reason = "the file has NUL bytes; save it as UTF-8";
    let gap = Gap::new(GapKind::OTHER_SYNTAX, "unsupported formats", reason);
    let concerns_kafka =
        intended.contains_any(&["afka", "AFKA"]) || has_client_settings(&intended.whole_text());
    Some(unparsed_document(source, Syntax::Properties).with_gaps(concerns_kafka.then_some(gap)))
}

fn utf16_properties(original: &Source, intended: Source) -> Document {
    let document = Draft::default().finish(original.clone(), Box::new(Utf16File));
    document.with_utf16_decoding(Some(properties::read(intended)))
}

/// A grammar that reports the encoding and offers no edits, because inserted text would corrupt the file.
struct Utf16File;

impl Grammar for Utf16File {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn problems(&self, _: &Document, _: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        vec![SyntaxProblem { kind: SyntaxKind::Utf16, span: Span::new(0, 2), entry: None }]
    }
}
