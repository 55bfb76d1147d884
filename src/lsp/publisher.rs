//! Keeps the editor's diagnostics up to date: tracks which results are stale, and sends only what changed.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    path::{Path, PathBuf},
};

use gen_lsp_types::{
    Diagnostic, LogMessageParams, MessageType, PublishDiagnosticsParams, ShowMessageParams, Uri,
};
use lsp_server::Notification;

use super::{
    buffer::Buffer,
    diagnostics::CheckedDocument,
    last_valid::{LastValid, is_syntax_error},
    workspace::Workspace,
};
use crate::base::source::escaped;

/// Caches the check result of each open document and tracks which diagnostics the editor has received. All
/// maps are indexed by document key.
#[derive(Default)]
pub(super) struct Publisher {
    /// The current check results. An open document without one is waiting to be checked.
    results: BTreeMap<PathBuf, CheckedDocument>,
    /// The document version and diagnostics that were last sent to the editor.
    published: BTreeMap<PathBuf, (Option<i32>, Vec<Diagnostic>)>,
    last_valid: BTreeMap<PathBuf, LastValid>,
    logged: HashSet<String>,
    last_edited: PathBuf,
}

impl Publisher {
    pub(super) fn result(&self, key: &Path) -> Option<&CheckedDocument> {
        self.results.get(key)
    }

    pub(super) fn invalidate(&mut self, is_stale: impl Fn(&CheckedDocument) -> bool) {
        self.results.retain(|_, checked| !is_stale(checked));
    }

    /// Discards a document's cached result. If the document is still open, it is the next to be checked.
    pub(super) fn invalidate_document(&mut self, key: &Path) {
        self.results.remove(key);
        self.last_edited = key.into();
    }

    pub(super) fn is_edited_document_stale(&self) -> bool {
        self.result(&self.last_edited).is_none()
    }

    pub(super) fn next_stale(&self, workspace: &Workspace) -> Option<PathBuf> {
        let edited = workspace.buffers.get(&self.last_edited).map(|buffer| &buffer.key);
        edited
            .into_iter()
            .chain(workspace.buffers.keys())
            .find(|key| !self.results.contains_key(*key))
            .cloned()
    }

    /// Stores the result of a document and publishes its own diagnostics.
    pub(super) fn update(
        &mut self,
        key: &Path,
        mut checked: CheckedDocument,
        workspace: &Workspace,
    ) -> Vec<Notification> {
        if let Some(buffer) = workspace.buffers.get(key) {
            self.carry_over_findings(buffer, &mut checked);
        }
        let new_lines = checked.log.iter().filter(|line| self.logged.insert((*line).clone()));
        let log =
            new_lines.map(|line| LogMessageParams { kind: MessageType::Info, message: escaped(line).into() });
        let log: Vec<_> = log.map(|params| Notification::new("window/logMessage".into(), params)).collect();
        self.results.insert(key.into(), checked);
        [self.publish(key, workspace), log].concat()
    }

    fn carry_over_findings(&mut self, buffer: &Buffer, checked: &mut CheckedDocument) {
        let in_document = checked.findings.iter().filter(|(file, _)| *file == buffer.key);
        let diagnostics: Vec<Diagnostic> = in_document.map(|(_, diagnostic)| diagnostic.clone()).collect();
        if !diagnostics.iter().any(is_syntax_error) {
            self.last_valid.insert(buffer.key.clone(), LastValid { text: buffer.text.clone(), diagnostics });
        } else if let Some(last) = self.last_valid.get(&buffer.key) {
            checked.carried_over = last.relocate_diagnostics(&buffer.text);
            checked
                .carried_over
                .retain(|old| diagnostics.iter().all(|new| (new.range, &new.code) != (old.range, &old.code)));
        }
    }

    /// Publishes or clears the diagnostics of every affected file. To avoid flicker, call this only when all
    /// results are up to date.
    pub(super) fn publish_all(&mut self, workspace: &Workspace) -> Vec<Notification> {
        let reported =
            self.results.values().flat_map(|checked| checked.findings.iter().chain(&checked.errors));
        let keys: BTreeSet<PathBuf> =
            reported.map(|(key, _)| key).chain(self.published.keys()).cloned().collect();
        keys.iter().flat_map(|key| self.publish(key, workspace)).collect()
    }

    /// Clears the diagnostics of a document that was closed, under the URI that the editor used for it.
    pub(super) fn clear(&mut self, buffer: Buffer) -> Notification {
        self.published.remove(&buffer.key);
        self.last_valid.remove(&buffer.key);
        diagnostics_notification(buffer.uri, None, Vec::new())
    }

    fn publish(&mut self, key: &Path, workspace: &Workspace) -> Vec<Notification> {
        let (uri, version) = workspace.uri_and_version(key);
        let diagnostics = self.diagnostics(key);
        let (old_version, old) = self.published.remove(key).unwrap_or_default();
        let mut notifications = Vec::new();
        if version != old_version || diagnostics != old {
            notifications.push(diagnostics_notification(uri, version, diagnostics.clone()));
        }

        // Many editors do not show the diagnostics of a closed file, and this error suppresses all findings.
        let has_error =
            |diagnostics: &[Diagnostic]| diagnostics.iter().any(|diagnostic| diagnostic.code.is_none());
        if version.is_none() && has_error(&diagnostics) && !has_error(&old) {
            let message = format!("ackward cannot check files because {} is invalid", key.display());
            let params = ShowMessageParams { kind: MessageType::Error, message: escaped(&message).into() };
            notifications.push(Notification::new("window/showMessage".into(), params));
        }

        if version.is_some() || !diagnostics.is_empty() {
            self.published.insert(key.into(), (version, diagnostics));
        }
        notifications
    }

    /// Collects the diagnostics for a file. An open document uses its own findings; a closed file gets those
    /// reported by open documents.
    fn diagnostics(&self, key: &Path) -> Vec<Diagnostic> {
        let is_open = self.results.contains_key(key);
        let mut diagnostics: Vec<Diagnostic> = Vec::new();
        for (owner, checked) in &self.results {
            let findings = if is_open && owner != key { &[] } else { &checked.findings[..] };
            let earlier = diagnostics.len();
            for (_, new) in findings.iter().chain(&checked.errors).filter(|(file, _)| file == key) {
                if !diagnostics[..earlier].iter().any(|old| old.range == new.range && old.code == new.code) {
                    diagnostics.push(new.clone());
                }
            }
        }
        diagnostics.extend(self.result(key).into_iter().flat_map(|checked| checked.carried_over.clone()));
        diagnostics
    }
}

fn diagnostics_notification(uri: Uri, version: Option<i32>, diagnostics: Vec<Diagnostic>) -> Notification {
    Notification::new(
        "textDocument/publishDiagnostics".into(),
        PublishDiagnosticsParams { uri, version, diagnostics },
    )
}
