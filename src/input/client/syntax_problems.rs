//! The syntax problems of a client, from all documents that it gets entries from.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, PoisonError},
};

use super::{
    library::ClientLibrary,
    setting::SettingLocation,
    types::{Client, Flattened, Settings},
};
use crate::input::document::{Change, Document, SyntaxKind, SyntaxProblem};

impl Client {
    /// Returns the syntax problems in order. `is_key` tests whether a name is a known client key, which distinguishes
    /// a misplaced setting from a coincidence.
    #[must_use]
    pub fn problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        let flattened = match &self.settings {
            Settings::Plain(document) => return document.problems(is_key),
            Settings::Layered(flattened) => flattened,
        };
        // .NET allows comments and trailing commas in JSON.
        if flattened.layered.library == ClientLibrary::ConfluentDotnet {
            return Vec::new();
        }

        let mut seen = HashSet::new();
        let mut is_new = |document: &&Document| seen.insert(document.id());
        let mut problems = Vec::new();
        let whole = flattened.layered.layers.iter().filter_map(|layer| layer.document.as_ref());
        for document in whole.filter(&mut is_new) {
            problems.extend(self.translate_problems(document, &document.problems(is_key)));
        }
        for document in self.locations().map(|(_, at)| &at.document).chain([self.document()]).filter(is_new) {
            problems.extend(self.translate_problems(document, &shared_problems(flattened, document)));
        }

        problems.sort_by_key(|problem| problem.span);
        problems.dedup();
        problems
    }

    /// Whether the client's file is invalid JSON or YAML, so that a strict parser rejects all of it.
    #[must_use]
    pub fn has_parse_error(&self) -> bool {
        self.syntax().is_strict() && self.problems(&|_| false).iter().any(SyntaxProblem::is_parse_error)
    }

    /// Returns the edits that fix a syntax problem, or none if the intended text is uncertain.
    #[must_use]
    pub fn fixes_for(&self, problem: &SyntaxProblem) -> Vec<Change> {
        if let Settings::Plain(document) = &self.settings {
            return document.fixes_for(problem);
        }

        let at = problem.entry.and_then(|entry| self.entry(entry).setting_location());
        let Some(at) = at.filter(|at| at.editable.value) else { return Vec::new() };
        let local =
            SyntaxProblem { span: self.locate(problem.span).1, entry: Some(at.entry), ..problem.clone() };
        let changes = at.document.fixes_for(&local).into_iter();
        changes.filter_map(|change| self.to_global_change(at.source(), change)).collect()
    }

    fn locations(&self) -> impl Iterator<Item = (usize, &SettingLocation)> {
        self.entries().filter_map(|entry| Some((entry.index, entry.setting_location()?)))
    }

    /// Translates a document's problems, and drops those in entries that the client does not receive.
    fn translate_problems(&self, document: &Document, problems: &[SyntaxProblem]) -> Vec<SyntaxProblem> {
        if problems.is_empty() {
            return Vec::new();
        }

        let in_document = self.locations().filter(|(_, at)| at.document.id() == document.id());
        let indices: HashMap<usize, usize> = in_document.map(|(index, at)| (at.entry, index)).collect();

        let translate = |problem: &SyntaxProblem| {
            let mut problem = problem.clone();
            problem.span = self.source_map()?.global_span(document.source(), problem.span)?;
            if let Some(entry) = &mut problem.entry {
                *entry = *indices.get(entry)?;
            }
            match &mut problem.kind {
                SyntaxKind::LostContinuation { next } | SyntaxKind::MissingContinuation { next } => {
                    *next = *indices.get(next)?;
                }
                SyntaxKind::BrokenJaas { strays } => {
                    *strays = *indices.get(&strays.start)?..indices.get(&strays.end.checked_sub(1)?)? + 1;
                }
                _ => {}
            }
            Some(problem)
        };
        problems.iter().filter_map(translate).collect()
    }
}

/// Returns the context-independent syntax problems of a document that also contains settings unrelated to the client.
fn shared_problems(flattened: &Flattened, document: &Document) -> Arc<[SyntaxProblem]> {
    let find = || document.problems(&|_| false).into_iter().filter(is_context_independent).collect();
    let mut cache = flattened.problems.lock().unwrap_or_else(PoisonError::into_inner);
    Arc::clone(cache.entry(document.id()).or_insert_with(find))
}

/// Whether a syntax problem applies to any file, regardless of what its other entries configure.
fn is_context_independent(problem: &SyntaxProblem) -> bool {
    matches!(
        problem.kind,
        SyntaxKind::Broken { .. }
            | SyntaxKind::MalformedEscape
            | SyntaxKind::QuotedValue
            | SyntaxKind::InlineComment
            | SyntaxKind::InvisibleCharacter { .. }
            | SyntaxKind::EatenBackslash
            | SyntaxKind::DoubledSeparator
    )
}
