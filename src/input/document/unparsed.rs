//! Documents for files that are not parsed: templates, data, and files unrelated to Kafka.

use std::ops::Range;

use super::{
    draft::Draft,
    gap::Gap,
    types::{Document, Grammar, Syntax},
};
use crate::base::source::{Source, Span};

/// Creates an empty document for a file that is not parsed. `syntax` records the kind of file.
#[must_use]
pub fn unparsed_document(source: &Source, syntax: Syntax) -> Document {
    Draft::default().finish(source.clone(), Box::new(UnparsedGrammar(syntax)))
}

impl Document {
    /// Attaches `gaps`, the records of unchecked settings.
    pub(crate) fn with_gaps(self, gaps: impl IntoIterator<Item = Gap>) -> Self {
        Self { gaps: self.gaps.iter().cloned().chain(gaps).collect(), ..self }
    }

    pub(crate) fn gaps(&self) -> &[Gap] {
        &self.gaps
    }
}

/// The grammar of an unparsed file, which supports no edits.
struct UnparsedGrammar(Syntax);

impl Grammar for UnparsedGrammar {
    fn syntax(&self) -> Syntax {
        self.0
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }
}
