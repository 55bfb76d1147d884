//! Steps of the 0.1 engine, which checked one file at a time. `Check::run` now includes all of them.

use std::{collections::HashSet, sync::Arc};

use crate::{
    analysis::finding::{FileId, Finding},
    analysis::fix::{self, FixLevel, FixedDocument},
    analysis::rule::Violation,
    analysis::suppress::{self, Suppressed},
    base::source::{Source, normalize_path},
    engine::lint::{
        self, ClientGroup, Context, Error, FixOptions, FixedFile, LoadedFile, Notices, Pipelines, Reading,
        Run, Task, files::Input,
    },
    input::document::Document,
    input::reader,
    workspace::git::display_path,
};

/// A placeholder type for the unused fields of [`Context`].
#[derive(Debug, Default)]
pub struct Retired;

impl Retired {
    /// Always returns `None`, because documents already include the settings of their base files.
    #[expect(clippy::unused_self, reason = "the signature is released")]
    pub fn under(&self, _: &Input, _: &Document) -> Option<Document> {
        None
    }
}

impl Context {
    /// Returns the document unchanged.
    #[deprecated = "`Reading::read` returns documents as their containers read them"]
    pub fn as_given(&self, _: &Task, document: Arc<Document>) -> Arc<Document> {
        document
    }
}

impl Pipelines {
    /// Returns tasks for the pipeline members that are not already in `reading`.
    #[deprecated = "`Check::run` loads these files"]
    pub fn partners(&self, reading: &Reading, notices: &mut dyn Notices) -> Result<Vec<Task>, Error> {
        let working_dir = &reading.lookup.here;
        let mut known: HashSet<_> =
            reading.tasks.iter().map(|task| normalize_path(working_dir.join(&task.input.shown))).collect();
        let mut partners = Vec::new();
        for member in self.groups().flat_map(|(members, _)| members) {
            if known.insert(member.clone()) {
                let input = Input {
                    shown: display_path(member, working_dir),
                    ..lint::files::named_input(member, working_dir)
                };
                let applied = reading.lookup.settings_for(&input, notices)?;
                partners.push(Task { input, applied });
            }
        }
        Ok(partners)
    }
}

impl FixedFile {
    /// Applies the fixes of one file's findings. `None` if there are none.
    #[deprecated = "use `Check::run` with `Check::mending`"]
    pub fn of(
        before: &Arc<Document>,
        found: &[Finding],
        level: FixLevel,
        task: &Task,
        context: &Context,
    ) -> Option<Self> {
        let lint = |document: &Document| {
            context.check_file(task, document).map_or_else(|_| Vec::new(), |checked| checked.findings)
        };
        let FixedDocument { document: after, applied, circular } =
            fix::fix_until_stable(before, found, level, lint);
        let is_changed = after.source().bytes() != before.source().bytes() || !circular.is_empty();
        is_changed.then(|| Self { before: Arc::clone(before), after, fixes: applied.len(), circular })
    }
}

impl Run {
    /// Runs the cross-file rules, and returns the reported and suppressed findings in the first `file_count`
    /// files.
    #[deprecated = "the report includes these findings"]
    pub fn together(&self, file_count: usize, context: &Context) -> (Vec<Finding>, Vec<Suppressed>) {
        let files = self.tasks.iter().zip(&self.report.files).map(|(task, file)| {
            LoadedFile::new_requested(
                Arc::clone(task),
                Arc::clone(&file.document),
                task.classify(&file.document),
            )
        });
        let files: Vec<LoadedFile> = files.collect();
        let mut reported = Vec::new();
        let mut suppressed = Vec::new();
        for Violation { mut finding, .. } in
            ClientGroup::all(&files, &[], context).iter().flat_map(|group| group.check(&files, context))
        {
            let file = &files[finding.file.0];
            file.task.applied.selection.adjust(&mut finding);
            if finding.file.0 < file_count && !reported.contains(&finding) {
                let (kept, silenced) = suppress::silence(&file.document, finding.file, vec![finding]);
                reported.extend(kept);
                suppressed.extend(silenced);
            }
        }
        (reported, suppressed)
    }

    /// Does nothing.
    #[deprecated = "the report no longer includes the findings that this removed"]
    pub fn withdraw_presumptions(&mut self, _file_count: usize, _context: &Context) {}

    /// Applies the fixes of [`Run::together`].
    #[deprecated = "use `Check::run` with `Check::mending`"]
    pub fn mend_together(
        &mut self,
        file_count: usize,
        context: &Context,
        options: FixOptions,
    ) -> Result<(), Error> {
        let Some(level) = options.which else { return Ok(()) };
        let round =
            fix::apply(&self.together(file_count, context).0, level, |id| self.report.file(id).source());
        let mut fixes = round.applied.len();
        for (id, bytes) in round.changed.into_iter().filter(|(id, _)| id.0 < file_count) {
            let before = Arc::clone(&self.report.file(id).document);
            let after = Arc::new(reader::read(Source::new(before.source().name(), bytes)));
            if options.writes() {
                lint::replace(&self.tasks[id.0].input, before.source(), after.source())?;
                self.replace(id, Arc::clone(&after), context);
            }
            self.mended.push(FixedFile {
                before,
                after,
                fixes: std::mem::take(&mut fixes),
                circular: Vec::new(),
            });
        }
        Ok(())
    }

    /// Replaces a file of the report, and checks it again on its own.
    #[deprecated = "run the check again with the new text in `Scope::given`"]
    pub fn replace(&mut self, id: FileId, document: Arc<Document>, context: &Context) {
        self.report.findings.retain(|finding| finding.file != id);
        self.report.suppressed.retain(|suppressed| suppressed.finding.file != id);
        let task = &self.tasks[id.0];
        let file = crate::analysis::rule::File {
            id,
            document: &document,
            classification: &task.classify(&document),
        };
        let (findings, suppressed) = context.findings(task, &file, task.applied.clients);
        self.report.findings.extend(findings);
        self.report.suppressed.extend(suppressed);
        self.report.files[id.0].document = document;
    }
}
