//! Code actions: the edits of `--fix`, `--unsafe-fixes` and `--add-suppressions`, verified in the same way.

use std::sync::Arc;

use gen_lsp_types::{
    CodeAction, CodeActionKind, CodeActionParams, Diagnostic, OptionalVersionedTextDocumentIdentifier,
    TextDocumentEdit, TextDocumentIdentifier, TextEdit, WorkspaceEdit,
};

use super::{
    capabilities::{Capabilities, FIX_ALL},
    diagnostics::CheckedDocument,
    workspace::OpenDocument,
};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        fix,
        report::{MAX_FINDINGS, Report},
        suppress,
    },
    base::{
        source::{Encoding, Source, Span},
        vfs::FileSystem,
    },
    engine::{check::single_file::SingleFile, edit::new_errors::new_errors, notices::NoNotices},
    input::reader,
    render::check::display::DisplayFinding,
};

/// The maximum number of findings in a selection that get actions. It is limited because each action is
/// verified by checking the edited file.
const MAX_SELECTED_FINDINGS: usize = 20;

pub(super) fn code_actions(
    document: OpenDocument<'_>,
    checked: &CheckedDocument,
    params: &CodeActionParams,
    editor: &Capabilities,
) -> Vec<CodeAction> {
    let builder = ActionBuilder { document, report: &checked.report, editor };
    let findings: Vec<(DisplayFinding<'_>, &Diagnostic)> = DisplayFinding::all(&checked.report)
        .zip(&checked.findings)
        .filter_map(|(shown, (key, diagnostic))| (*key == document.buffer.key).then_some((shown, diagnostic)))
        .collect();
    let is_requested = |kind: &str| {
        let includes = |parent: &CodeActionKind| format!("{kind}.").starts_with(&format!("{parent}."));
        params.context.only.as_ref().is_none_or(|kinds| kinds.iter().any(includes))
    };

    let mut actions = Vec::new();
    if is_requested(CodeActionKind::QuickFix.as_str()) {
        let selected = findings.iter().filter(|(_, Diagnostic { range, .. })| {
            range.start.line <= params.range.end.line && params.range.start.line <= range.end.line
        });
        let selected = selected.take(MAX_SELECTED_FINDINGS);
        actions
            .extend(selected.clone().filter_map(|(shown, diagnostic)| builder.fix_action(shown, diagnostic)));
        actions.extend(
            selected.filter_map(|(shown, diagnostic)| builder.suppression_action(shown.finding, diagnostic)),
        );
        actions.dedup_by(|a, b| a.edit == b.edit);
    }
    if is_requested(FIX_ALL) {
        actions.extend(builder.fix_all(findings.iter().map(|(shown, _)| shown)));
    }
    actions
}

struct ActionBuilder<'a> {
    document: OpenDocument<'a>,
    report: &'a Report,
    editor: &'a Capabilities,
}

impl ActionBuilder<'_> {
    fn fix_action(&self, shown: &DisplayFinding<'_>, diagnostic: &Diagnostic) -> Option<CodeAction> {
        let (fix, mut title) = shown.fix.as_ref().map(|shown| (shown.fix, shown.title.clone()))?;
        title.get_mut(..1).map(str::make_ascii_uppercase);
        if !fix.safe {
            title += " (may change behaviour)";
        }
        let edit = self.workspace_edit(&fix.edits, &[shown.finding])?;
        Some(CodeAction { is_preferred: Some(fix.safe), ..quick_fix(title, diagnostic, edit) })
    }

    fn suppression_action(&self, finding: &Finding, diagnostic: &Diagnostic) -> Option<CodeAction> {
        let edits = self.report.suppression_edits(
            finding.file,
            std::slice::from_ref(finding),
            suppress::REASON_PLACEHOLDER,
        );
        let title = format!("Suppress {} with a comment", finding.rule);
        Some(quick_fix(title, diagnostic, self.workspace_edit(&edits, &[])?))
    }

    /// Builds the action that applies all safe fixes in the document. A fix that touches an earlier one is
    /// left for the next request.
    fn fix_all<'s>(&self, findings: impl Iterator<Item = &'s DisplayFinding<'s>>) -> Option<CodeAction> {
        let mut edits = Vec::<Edit>::new();
        let mut fixed = Vec::new();

        for DisplayFinding { finding, fix, .. } in findings {
            let is_disjoint = |new: &Edit| {
                new.file == finding.file
                    && edits
                        .iter()
                        .all(|old| old.at.span.end < new.at.span.start || new.at.span.end < old.at.span.start)
            };
            if let Some(shown) = fix
                && shown.fix.safe
                && shown.fix.edits.iter().all(is_disjoint)
            {
                edits.extend(shown.fix.edits.iter().cloned());
                fixed.push(*finding);
            }
        }

        Some(CodeAction {
            title: "Apply ackward's safe fixes".into(),
            kind: Some(CodeActionKind::new(FIX_ALL)),
            edit: Some(self.workspace_edit(&edits, &fixed)?),
            ..CodeAction::default()
        })
    }

    /// Converts edits to a workspace edit. Returns `None` if they change nothing in the editor, change an
    /// unrelated setting, or cause an error.
    fn workspace_edit(&self, edits: &[Edit], fixed: &[&Finding]) -> Option<WorkspaceEdit> {
        let by_file = self.report.group_by_file(edits.iter().map(|edit| (edit.file, edit.clone())));
        let files = by_file.iter().map(|(file, edits)| {
            let key = self.document.document_key(self.report.file(*file).source().name());
            Some((self.document.workspace.uri_and_version(&key), self.text_edits(*file, edits, fixed)?))
        });
        let files = files.collect::<Option<Vec<_>>>().filter(|files| !files.is_empty())?.into_iter();
        if !fixed.is_empty() && !new_errors(self.report, &self.report_after_edits(&by_file)?).is_empty() {
            return None;
        }

        if !self.editor.supports_versioned_edits() {
            let changes = files.map(|((uri, _), edits)| (uri, edits)).collect();
            return Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() });
        }
        let changes = files.map(|((uri, version), edits)| {
            let text_document =
                OptionalVersionedTextDocumentIdentifier::new(version, TextDocumentIdentifier { uri });
            TextDocumentEdit { text_document, edits: edits.into_iter().map(Into::into).collect() }.into()
        });
        Some(WorkspaceEdit { document_changes: Some(changes.collect()), ..WorkspaceEdit::default() })
    }

    /// Applies the edits in memory, checks the document again and returns the new report.
    fn report_after_edits(&self, edits: &[(FileId, Vec<Edit>)]) -> Option<Report> {
        let OpenDocument { buffer, root, .. } = self.document;
        let mut files = self.document.file_system(&buffer.text);
        for (file, edits) in edits {
            let source = self.report.file(*file).source();
            files.insert(root.join(source.name()), fix::apply_edits(source, edits)?);
        }
        let baseline = self.document.baseline().filter(|path| files.is_file(path));
        let file = SingleFile::new(Arc::new(files), root, &buffer.path, &mut NoNotices).ok()?;
        let mut report = file.check(baseline, &mut NoNotices).ok()?;
        report.cap_findings(MAX_FINDINGS);
        Some(report)
    }

    fn text_edits(&self, file: FileId, edits: &[Edit], fixed: &[&Finding]) -> Option<Vec<TextEdit>> {
        let before = &self.report.file(file).parsed;
        let source = before.source();
        let after = reader::read(Source::new(source.name(), fix::apply_edits(source, edits)?));

        let edits_to_verify = Vec::from_iter(edits);
        if fixed.is_empty() {
            fix::verify_comments(before, &after, &edits_to_verify).ok()?;
        } else {
            let reported: Vec<Span> = fixed
                .iter()
                .filter(|finding| finding.file == file)
                .filter_map(|finding| finding.span())
                .collect();
            fix::verify(before, &after, &edits_to_verify, &reported).ok()?;
        }

        let converted = edits.iter().map(|edit| {
            let bytes = fix::encode_edit_text(edit, source);
            let new_text = match source.encoding() {
                Encoding::Utf8 => String::from_utf8_lossy(&bytes).into_owned(),
                Encoding::Latin1 => bytes.into_iter().map(char::from).collect(),
            };
            TextEdit { range: self.document.range(source, edit.at.span), new_text }
        });

        // An edit cannot remove a byte order mark that the editor hides.
        let effective =
            converted.filter(|edit| edit.range.start != edit.range.end || !edit.new_text.is_empty());
        Some(effective.collect::<Vec<_>>()).filter(|edits| !edits.is_empty())
    }
}

fn quick_fix(title: String, diagnostic: &Diagnostic, edit: WorkspaceEdit) -> CodeAction {
    CodeAction {
        title,
        kind: Some(CodeActionKind::QuickFix),
        diagnostics: Some(vec![diagnostic.clone()]),
        edit: Some(edit),
        ..CodeAction::default()
    }
}
