//! Checks one open document, and turns findings and errors into diagnostics.

use std::{
    collections::BTreeSet,
    ops::Bound,
    path::{Path, PathBuf},
    sync::Arc,
};

use gen_lsp_types::{
    Code, CodeDescription, Diagnostic, DiagnosticRelatedInformation, DiagnosticSeverity, Range,
};

use super::{capabilities::Capabilities, workspace::OpenDocument};
use crate::{
    analysis::{
        finding::Severity,
        report::{MAX_FINDINGS, Report},
    },
    base::{
        source::{Source, Span, escaped},
        vfs::{FileSystem, Recording},
    },
    engine::{check::single_file::SingleFile, error::Error, notices::Notices},
    render::check::display::{self, DisplayFinding},
    workspace::project,
};

/// The result of checking a document. A diagnostic can point into another file, so each is paired with the
/// key that identifies its file.
#[derive(Default)]
pub(super) struct CheckedDocument {
    pub(super) report: Report,
    /// One diagnostic for each finding of the report, in the same order.
    pub(super) findings: Vec<(PathBuf, Diagnostic)>,
    /// The errors for which `ackward check` would exit with status 2.
    pub(super) errors: Vec<(PathBuf, Diagnostic)>,
    /// Diagnostics from the last valid version of the document, retained while it has a syntax error.
    pub(super) carried_over: Vec<Diagnostic>,
    /// Log messages for warnings and for settings that were not checked.
    pub(super) log: Vec<String>,
    /// The files that were read or looked for, and the directories that were listed.
    dependencies: BTreeSet<PathBuf>,
    /// The directories whose files were all searched, perhaps without being read again.
    searched_modules: Vec<PathBuf>,
}

impl CheckedDocument {
    pub(super) fn new(document: OpenDocument<'_>, editor: &Capabilities) -> Self {
        let files = Arc::new(Recording::new(Arc::new(document.file_system(&document.buffer.text))));
        let baseline = document.baseline().filter(|path| files.is_file(path));
        let mut notices = NoticeCollector { document, errors: Vec::new(), log: Vec::new() };
        let texts = document.kept_texts();
        let mut report = SingleFile::new(files.clone(), document.root, &document.buffer.path, &mut notices)
            .and_then(|file| file.with_texts(Arc::clone(&texts)).check(baseline, &mut notices))
            .map_err(|error| notices.error(&error))
            .unwrap_or_default();

        let NoticeCollector { errors, mut log, .. } = notices;
        log.extend(
            report.not_checked.iter().map(|gap| format!("{}: not checked: {}", gap.path, gap.because)),
        );
        if report.cap_findings(MAX_FINDINGS) > 0 {
            log.push(format!("findings omitted: the limit is {MAX_FINDINGS} for each rule and file"));
        }

        let findings = DisplayFinding::all(&report)
            .map(|shown| finding_to_diagnostic(&shown, &report, document, editor))
            .collect();
        Self {
            report,
            findings,
            errors,
            carried_over: Vec::new(),
            log,
            dependencies: files.paths(),
            searched_modules: texts.searched_modules(),
        }
    }

    /// Creates the result for a check that did not finish, with `message` as its only error.
    pub(super) fn failed(key: &Path, message: &str) -> Self {
        Self { errors: vec![(key.into(), error_at(Range::default(), message))], ..Self::default() }
    }

    /// Whether the result depends on the content of a file, or of anything in a directory.
    pub(super) fn depends_on_contents_of(&self, path: &Path) -> bool {
        let mut following = self.dependencies.range::<Path, _>((Bound::Included(path), Bound::Unbounded));
        following.next().is_some_and(|dependency| dependency.starts_with(path))
            || self.searched_modules.iter().any(|module| path.starts_with(module))
    }

    /// Whether creating or deleting a path could change the result.
    pub(super) fn depends_on_existence_of(&self, path: &Path) -> bool {
        self.depends_on_contents_of(path)
            || path.ancestors().any(|directory| self.dependencies.contains(directory))
    }
}

fn finding_to_diagnostic(
    shown: &DisplayFinding<'_>,
    report: &Report,
    document: OpenDocument<'_>,
    editor: &Capabilities,
) -> (PathBuf, Diagnostic) {
    let finding = shown.finding;
    let source = report.file(finding.file).source();
    let related =
        finding.related.iter().zip(&shown.related).map(|(place, shown)| DiagnosticRelatedInformation {
            location: document.location(report.file(place.file).source(), place.at.span),
            message: shown.message.clone(),
        });
    let help = shown.help.as_ref().map_or_default(|help| format!("\nhelp: {help}"));
    let link = if editor.supports_code_description() { display::rule_url(finding.rule) } else { None };
    let span = finding.span().or_else(|| source.line_span(1)).unwrap_or_default();

    let diagnostic = Diagnostic {
        severity: Some(match finding.severity {
            Severity::Error => DiagnosticSeverity::Error,
            Severity::Warning => DiagnosticSeverity::Warning,
            Severity::Info => DiagnosticSeverity::Information,
        }),
        code: Some(Code::String(finding.rule.into())),
        code_description: link.map(|link| CodeDescription { href: link.into() }),
        related_information: (editor.supports_related_information() && related.len() > 0)
            .then(|| related.collect()),
        ..error_at(document.range(source, span), &format!("{}{help}", shown.message))
    };
    (document.document_key(source.name()), diagnostic)
}

fn error_at(range: Range, message: &str) -> Diagnostic {
    let severity = Some(DiagnosticSeverity::Error);
    let source = Some("ackward".into());
    Diagnostic::new(range, severity, None, None, source, message.to_owned().into(), None, None, None)
}

/// Collects the warnings and errors that the command line would print on standard error.
struct NoticeCollector<'a> {
    document: OpenDocument<'a>,
    errors: Vec<(PathBuf, Diagnostic)>,
    log: Vec<String>,
}

impl Notices for NoticeCollector<'_> {
    fn note(&mut self, _: &str) {}

    fn warning(&mut self, text: &str) {
        self.log.push(text.into());
    }

    fn error(&mut self, error: &Error) {
        let at_top_of = |key| (key, error_at(Range::default(), &error.to_string()));
        self.errors.push(match (error, self.document.baseline()) {
            (Error::Project(error), _) => project_error(error, self.document),
            (Error::Baseline(_), Some(baseline)) => at_top_of(baseline),
            _ => at_top_of(self.document.buffer.key.clone()),
        });
    }
}

/// Converts an error in `ackward.toml` to a diagnostic that extends from its column to the end of the line.
fn project_error(error: &project::ProjectError, document: OpenDocument<'_>) -> (PathBuf, Diagnostic) {
    let (name, position) = error.location();
    let key = document.document_key(name);
    let source =
        Source::new(name, document.file_system(&document.buffer.text).read(&key).unwrap_or_default());
    let line = source.line_span(position.line).unwrap_or_default();
    let start = (line.start..line.end).find(|offset| source.position(*offset) >= position);
    let range = document.range(&source, Span::new(start.unwrap_or(line.start), line.end));
    (key, error_at(range, &escaped(&error.message)))
}
