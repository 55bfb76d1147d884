//! The syntax problems of a client, from all documents that it gets entries from.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, PoisonError},
};

use super::{
    insertion::FileChange,
    library::ClientLibrary,
    setting::SettingLocation,
    types::{Client, Flattened, Settings, position_of},
};
use crate::{
    base::source::Source,
    input::document::{Document, SyntaxKind, SyntaxProblem},
};

impl Client {
    /// Returns the syntax problems in order, each with its file. `is_key` tests whether a name is a known client key, which distinguishes
    /// a misplaced setting from a coincidence.
    #[must_use]
    pub fn problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<(&Source, SyntaxProblem)> {
        let flattened = match &self.settings {
            Settings::Plain(document) => {
                return document
                    .problems(is_key)
                    .into_iter()
                    .map(|problem| (document.source(), problem))
                    .collect();
            }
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
            problems.extend(self.renumber_problems(document, &document.problems(is_key)));
        }
        for document in self.locations().map(|(_, at)| &at.document).chain([self.document()]).filter(is_new) {
            problems.extend(self.renumber_problems(document, &shared_problems(flattened, document)));
        }

        problems.sort_by_key(|(source, problem)| (position_of(source, &flattened.sources), problem.span));
        problems.dedup_by(|(source, problem), (earlier_source, earlier)| {
            source.name() == earlier_source.name() && problem == earlier
        });
        problems
    }

    /// Whether the client's file is invalid JSON or YAML, so that a strict parser rejects all of it.
    #[must_use]
    pub fn has_parse_error(&self) -> bool {
        self.syntax().is_strict()
            && self.problems(&|_| false).iter().any(|(_, problem)| problem.is_parse_error())
    }

    /// Returns the edits that fix a syntax problem, or none if the intended text is uncertain.
    #[must_use]
    pub fn fixes_for(&self, problem: &SyntaxProblem) -> Vec<FileChange> {
        let (document, changes) = if self.layered().is_none() {
            (self.document(), self.document().fixes_for(problem))
        } else {
            let at = problem.entry.and_then(|entry| self.entry(entry).setting_location());
            let Some(at) = at.filter(|at| at.editable.value) else { return Vec::new() };
            (&at.document, at.document.fixes_for(&SyntaxProblem { entry: Some(at.entry), ..problem.clone() }))
        };
        changes.into_iter().map(|change| (document.source().clone(), change)).collect()
    }

    fn locations(&self) -> impl Iterator<Item = (usize, &SettingLocation)> {
        self.entries().filter_map(|entry| Some((entry.index, entry.setting_location()?)))
    }

    /// Gives a document's problems the client's entry indices, and drops those in entries that it does not receive.
    fn renumber_problems<'a>(
        &self,
        document: &'a Document,
        problems: &[SyntaxProblem],
    ) -> Vec<(&'a Source, SyntaxProblem)> {
        if problems.is_empty() {
            return Vec::new();
        }

        let in_document = self.locations().filter(|(_, at)| at.document.id() == document.id());
        let indices: HashMap<usize, usize> = in_document.map(|(index, at)| (at.entry, index)).collect();

        let renumber = |problem: &SyntaxProblem| {
            let mut problem = problem.clone();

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
            Some((document.source(), problem))
        };
        problems.iter().filter_map(renumber).collect()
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
