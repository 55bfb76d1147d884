//! The grammar of files that are checked but never edited: templates, scripts and HOCON.

use std::{ops::Range, sync::Arc};

use super::{Contents, Deployment};
use crate::{
    base::source::{Source, Span},
    input::{
        document::{Change, Document, EmbeddedText, Grammar, Syntax, SyntaxProblem},
        syntax::{grammar_context::GrammarContext, tree::Embedded},
    },
};

impl Contents<'_> {
    /// Assembles the clients of a file in which nothing is fixed automatically.
    pub(crate) fn assemble_read_only(self, source: &Source, syntax: Syntax) -> Deployment {
        let mut deployment =
            self.assemble(source, &|_, context| Box::new(ReadOnlyGrammar { syntax, context }));
        // A template may mount something else.
        deployment.mounts.clear();
        deployment
    }
}

struct ReadOnlyGrammar {
    syntax: Syntax,
    context: GrammarContext,
}

impl Grammar for ReadOnlyGrammar {
    fn syntax(&self) -> Syntax {
        self.syntax
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn name(&self, key: &str) -> String {
        self.context.name(key).unwrap_or_else(|| key.to_owned())
    }

    fn problems(&self, _: &Document, _: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        self.context.problems.clone()
    }

    fn inset(&self) -> Option<Arc<dyn EmbeddedText>> {
        Some(Arc::new(ReadOnlyText(self.context.text.clone()?)))
    }

    fn entry_of(&self, document: &Document, comment: usize) -> Option<usize> {
        let same_line = document.entry_on(document.comment(comment).line);
        same_line.map(|entry| entry.index).or_else(|| document.entry_below(comment))
    }
}

/// A file embedded in a read-only file.
#[derive(Debug)]
struct ReadOnlyText(Arc<Embedded>);

impl EmbeddedText for ReadOnlyText {
    fn text(&self) -> &str {
        self.0.text()
    }

    fn outside(&self, span: Span) -> Span {
        self.0.outer_span(span)
    }

    fn inside(&self, span: Span) -> Span {
        EmbeddedText::inside(&*self.0, span)
    }

    fn outer_change(&self, _: Change) -> Option<Change> {
        None
    }
}
