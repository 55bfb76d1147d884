//! Maps the entries of a flattened client back to its settings, and forwards edits to the files that contain
//! them.

use std::{
    collections::{HashMap, HashSet},
    ops::Range,
    sync::{Arc, Mutex, PoisonError},
};

use super::{
    declared::{DeclaredClient, describe_declared_environments},
    library::ClientLibrary,
    setting::{LayerSetting, LayerValue, SettingLocation},
    stack::LayeredClient,
};
use crate::{
    base::source::{Source, Span},
    base::version::Family,
    input::document::{
        Change, Document, EmbeddedText, Entry, Grammar, NewEntry, SourceMap, Syntax, SyntaxKind,
        SyntaxProblem,
    },
};

/// The index of a layer, and of a setting in it.
pub(super) type SettingIndex = (usize, usize);

/// A cache of syntax problems, keyed by the document's address and shared by the clients of one file.
pub(super) type ProblemCache = Mutex<HashMap<usize, Arc<[SyntaxProblem]>>>;

/// A client, and the position of the setting that each entry of its flattened document came from.
pub(super) struct FlattenedClient {
    pub(super) client: LayeredClient,
    pub(super) entries: Vec<SettingIndex>,
}

impl FlattenedClient {
    fn setting(&self, entry: usize) -> Option<&LayerSetting> {
        self.entries.get(entry).map(|&(layer, index)| &self.client.layers[layer].settings[index])
    }

    fn location(&self, entry: usize) -> Option<&SettingLocation> {
        self.setting(entry)?.location()
    }
}

impl Document {
    /// Returns the label that distinguishes this client from others with the same file and role, such as
    /// `channel orders, profile prod`.
    pub(crate) fn label(&self) -> Option<String> {
        let name = self.client().and_then(|client| client.name.clone());
        let environments = self
            .declared()
            .and_then(|declared| describe_declared_environments(&declared.environment_names()));
        let profile = self.profile(None).map(|name| format!("profile {name}"));
        let parts: Vec<String> = name.into_iter().chain(profile).chain(environments).collect();
        (!parts.is_empty()).then(|| parts.join(", "))
    }

    /// Returns the label that commands show, which also names the service.
    pub(crate) fn title(&self) -> Option<String> {
        let unused = self.client().filter(|client| client.is_unused).map(|_| "unused".to_owned());
        self.identity().qualify(self.label()).into_iter().chain(unused).reduce(|a, b| format!("{a}, {b}"))
    }

    /// Returns the client that this part was flattened from.
    pub(crate) fn client(&self) -> Option<&LayeredClient> {
        self.backing::<FlattenedClient>().map(|flattened| &flattened.client)
    }

    pub(crate) fn declared(&self) -> Option<&DeclaredClient> {
        self.client()?.declared.as_deref()
    }

    /// Whether this is a file, or a part that stands for all lines of some plain properties files.
    pub(crate) fn is_whole_file(&self) -> bool {
        !self.is_part() || self.client().is_some_and(|client| client.has_whole_files)
    }

    /// Whether this is a plain file that code outside tests loads for the client `other`. A declaration replaces what
    /// code shows. A consumer that replaces the file's group only borrows its settings, unless it is a transaction's input.
    pub(crate) fn is_loaded_by(&self, other: &Self) -> bool {
        let Some(client) = other.client().filter(|client| client.is_in_main_code()) else {
            return false;
        };

        let [own_group, other_group] =
            [self, other].map(|document| document.last("group.id").map(|entry| entry.marked_value()));
        self.is_whole_file()
            && self.declared().is_none()
            && (own_group.is_none() || own_group == other_group || client.has_certain_offset_link())
            && client.loads(self.source().name())
    }

    /// Returns the family of the client that this part configures.
    pub(crate) fn family(&self) -> Family {
        self.client().map_or(Family::Java, |client| client.library.family())
    }

    /// Returns the clients of this part, or of this file, whose family is not Java.
    pub(crate) fn non_java_clients(&self) -> impl Iterator<Item = &LayeredClient> {
        self.parts()
            .iter()
            .chain([self])
            .filter(|part| part.family() != Family::Java)
            .filter_map(Self::client)
    }
}

impl<'a> Entry<'a> {
    /// Returns the setting that this entry came from, if it belongs to a flattened client.
    pub(crate) fn setting(&self) -> Option<&'a LayerSetting> {
        self.document().backing::<FlattenedClient>()?.setting(self.index)
    }
}

/// The grammar of a flattened client.
///
/// The client's entries can come from files of different syntaxes. Each edit is delegated to the grammar of
/// the entry's own file, and its span is translated through the client's source map.
pub(super) struct LayeredGrammar {
    pub(super) flattened: Arc<FlattenedClient>,
    /// The file that the client is listed under.
    pub(super) file: Arc<Document>,
    pub(super) map: Arc<SourceMap>,
    pub(super) problems: Arc<ProblemCache>,
}

impl LayeredGrammar {
    fn to_global_change(&self, source: &Source, change: Change) -> Option<Change> {
        Some(Change { span: self.map.global_span(source, change.span)?, ..change })
    }

    fn locations(&self) -> impl Iterator<Item = (usize, &SettingLocation)> {
        (0..self.flattened.entries.len()).filter_map(|index| Some((index, self.flattened.location(index)?)))
    }

    /// Returns the context-independent syntax problems of a document. Used for documents that also contain
    /// settings unrelated to this client.
    fn shared_problems(&self, document: &Arc<Document>) -> Arc<[SyntaxProblem]> {
        let find = || document.problems(&|_| false).into_iter().filter(is_context_independent).collect();
        let mut cache = self.problems.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(cache.entry(Arc::as_ptr(document).addr()).or_insert_with(find))
    }

    /// Translates a document's problems, and drops those in entries that the client does not receive.
    fn translate_problems(&self, document: &Arc<Document>, problems: &[SyntaxProblem]) -> Vec<SyntaxProblem> {
        if problems.is_empty() {
            return Vec::new();
        }

        let in_document = self.locations().filter(|(_, at)| Arc::ptr_eq(&at.document, document));
        let indices: HashMap<usize, usize> = in_document.map(|(index, at)| (at.entry, index)).collect();

        let translate = |problem: &SyntaxProblem| {
            let mut problem = problem.clone();
            problem.span = self.map.global_span(document.source(), problem.span)?;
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

impl Grammar for LayeredGrammar {
    fn syntax(&self) -> Syntax {
        self.flattened.client.embedded_file().unwrap_or(&self.file).syntax()
    }

    fn inset(&self) -> Option<Arc<dyn EmbeddedText>> {
        self.flattened.client.embedded_file()?.embedded_text()
    }

    fn locate(&self, _: &Source, span: Span, part: Range<usize>) -> Span {
        let (source, local) = self.map.local_span(span);
        let mut candidates = self.locations().filter(|(_, at)| at.source().name() == source.name());
        let part_span = candidates.find_map(|(index, at)| {
            let setting = self.flattened.setting(index)?;
            let entry = at.entry();
            if entry.value_span == local
                && matches!(&setting.value, LayerValue::Known(text) if text == entry.marked_value())
            {
                return Some(entry.value_part(part.clone()));
            }
            (entry.key_span == local && entry.key == setting.key).then(|| entry.key_part(part.clone()))
        });
        part_span.and_then(|part_span| self.map.global_span(source, part_span)).unwrap_or(span)
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        let at = self.flattened.location(entry.index).filter(|at| at.editable.value)?;
        self.to_global_change(at.source(), at.entry().with_value(value)?)
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        let at = self.flattened.location(entry.index).filter(|at| at.editable.key)?;
        let original = at.entry();
        if original.key == entry.key {
            return self.to_global_change(at.source(), original.with_key(key)?);
        }
        let start =
            original.key_span.start + at.source().borrowed_text(original.key_span)?.rfind(entry.key)?;
        self.to_global_change(
            at.source(),
            Change { span: Span::new(start, start + entry.key.len()), text: key.into() },
        )
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        let at = self
            .flattened
            .location(entry.index)
            .filter(|at| at.editable.removal && at.overridden.is_none())?;
        self.to_global_change(at.source(), at.entry().removal_edit()?)
    }

    fn name(&self, key: &str) -> String {
        self.flattened.client.insertion.as_ref().map_or_else(|| key.into(), |insertion| insertion.name(key))
    }

    fn with_entry(&self, _: &Document, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        let client = &self.flattened.client;
        let insertion = client.insertion.as_ref()?;
        // The new key could replace a value that cannot be seen.
        if client.may_override(new.key) {
            return None;
        }

        let after = after.and_then(|entry| self.flattened.location(entry.index)).map(SettingLocation::entry);
        let (source, change) = insertion.insert(after, new)?;
        self.to_global_change(&source, change)
    }

    fn with_comment(&self, _: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let Some(at) = target.and_then(|entry| self.flattened.location(entry.index)) else {
            return self.file.with_comment(None, text);
        };
        self.to_global_change(at.source(), at.document.with_comment(Some(at.entry()), text)?)
    }

    fn uses(&self, span: Span) -> Vec<Span> {
        self.file.uses(span)
    }

    fn escaped(&self, character: char) -> Option<String> {
        self.file.escaped(character)
    }

    fn problems(&self, _: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        // .NET allows comments and trailing commas in JSON.
        if self.flattened.client.library == ClientLibrary::ConfluentDotnet {
            return Vec::new();
        }

        let mut seen = HashSet::new();
        let mut is_new = |document: &&Arc<Document>| seen.insert(Arc::as_ptr(document));
        let mut problems = Vec::new();
        let whole = self.flattened.client.layers.iter().filter_map(|layer| layer.document.as_ref());
        for document in whole.filter(&mut is_new) {
            problems.extend(self.translate_problems(document, &document.problems(is_key)));
        }
        for document in self.locations().map(|(_, at)| &at.document).chain([&self.file]).filter(is_new) {
            problems.extend(self.translate_problems(document, &self.shared_problems(document)));
        }

        problems.sort_by_key(|problem| problem.span);
        problems.dedup();
        problems
    }

    fn mended(&self, _: &Document, problem: &SyntaxProblem) -> Vec<Change> {
        let at = problem.entry.and_then(|entry| self.flattened.location(entry));
        let Some(at) = at.filter(|at| at.editable.value) else { return Vec::new() };
        let local = SyntaxProblem {
            span: self.map.local_span(problem.span).1,
            entry: Some(at.entry),
            ..problem.clone()
        };
        at.document
            .fixes_for(&local)
            .into_iter()
            .filter_map(|change| self.to_global_change(at.source(), change))
            .collect()
    }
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
