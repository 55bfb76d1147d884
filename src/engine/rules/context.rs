//! The context shared by a run, and the checks that need only one file.

use std::{path::PathBuf, sync::Arc};

use super::{
    guessed_release, second_reading,
    uncertain_library::{add_hidden_mistake, allow_for_librdkafka},
};
use crate::{
    analysis::{
        finding::{FileId, Finding, Related},
        rule::{
            BrokerFacts, CheckTarget, ClassifiedClient, ClientPart, ClientTarget, ConcernedClients, File,
            FileTarget, Options, ReleaseCertainty, check_each_client, deduplicate,
        },
        suppress::{self, Suppressed},
    },
    base::version::VersionSet,
    engine::{
        error::Error,
        load::{moved_files::MissingFile, reading::Reading},
        request::{
            applied::{FileLibrary, FileSettings, ReleaseOrigin},
            brokers::Brokers,
            files::Input,
            lookup::Lookup,
            patches::PatchDifference,
            pipelines::Pipelines,
            task::Task,
        },
    },
    input::client::{Client, ParsedFile},
    model::{classify::Classification, resolve::ClientConfig},
};

/// The context shared by all files of a run.
///
/// It combines the broker configuration and pipelines with each file's settings to build the options that the
/// rules run with.
#[derive(Debug, Default)]
pub struct Context {
    /// The working directory.
    pub here: PathBuf,
    /// The broker settings supplied by the caller.
    pub facts: Option<BrokerFacts>,
    /// The `ackward.toml` pipelines that contain the requested files.
    pub pipelines: Pipelines,
}

/// The result of checking one file in isolation.
#[non_exhaustive]
pub struct FileCheckResult {
    /// The kind of configuration in the file.
    pub classification: Classification,
    /// The reported findings, all with `FileId(0)`.
    pub findings: Vec<Finding>,
    /// The findings suppressed by comments.
    pub suppressed: Vec<Suppressed>,
    /// The findings that differ on other patch releases of a partial version.
    pub differing: Vec<PatchDifference>,
}

/// The findings of each part of a file.
pub(crate) struct ClientFindings(Vec<Vec<Finding>>);

impl ClientFindings {
    pub(crate) fn for_client<'a>(
        &'a self,
        config: &ClientConfig<'_>,
    ) -> impl Iterator<Item = &'a Finding> + use<'a> {
        let role = config.role;
        self.0[config.part].iter().filter(move |finding| finding.roles.contains(&role))
    }

    #[cfg(feature = "system")]
    pub(crate) fn has_rule(&self, part: usize, rule: &str) -> bool {
        self.0.get(part).is_some_and(|findings| findings.iter().any(|finding| finding.rule == rule))
    }
}

impl Context {
    /// Creates the context for the files in `reading`.
    pub fn of(reading: &mut Reading, brokers: &Brokers) -> Result<Self, Error> {
        Self::new(reading.tasks.iter().map(|task| &task.input), &reading.lookup, brokers)
    }

    pub(crate) fn new<'a>(
        inputs: impl Iterator<Item = &'a Input>,
        lookup: &Lookup,
        brokers: &Brokers,
    ) -> Result<Self, Error> {
        let facts = brokers.load_facts("--broker-set", lookup)?;
        Ok(Self {
            here: lookup.here.clone(),
            facts,
            pipelines: Pipelines::of(inputs, lookup, |pipeline, directory| {
                MissingFile::error(pipeline, &pipeline.name, directory, lookup)
            })?,
        })
    }

    /// Returns the rule options for a file.
    pub fn options(&self, task: &Task) -> Options {
        let facts = self.facts.as_ref().or_else(|| self.pipelines.broker_facts(&task.input, &self.here));
        Options {
            complete: task.applied.complete,
            facts: facts.cloned().unwrap_or_default(),
            rules: task.applied.selection.rules,
            insisted: task.applied.selection.rules_with_severity_override(),
            certainty: task.applied.certainty,
            ..Options::default()
        }
    }

    /// Checks a file on the given releases. Returns the reported findings with their configured severities,
    /// and the findings suppressed by comments.
    pub fn findings(
        &self,
        task: &Task,
        file: &File<'_>,
        releases: VersionSet,
    ) -> (Vec<Finding>, Vec<Suppressed>) {
        let options = self.options(task);
        let findings = self.run_rules(task, file, releases);

        let mut selected = deduplicate(findings, file.parsed);
        selected.retain(|finding| task.applied.selection.is_selected(finding));
        for finding in &mut selected {
            add_use_locations(finding, file.parsed);
        }

        // A client that is checked apart from its file has none of the file's comments.
        let has_comments = task.applied.project.allows_comments() && file.parsed.whole().layered().is_none();
        let (mut findings, suppressed) = if has_comments {
            suppress::apply(file, releases, &options, selected)
        } else {
            (selected, Vec::new())
        };
        for finding in &mut findings {
            task.applied.selection.adjust(finding);
        }
        (findings, suppressed)
    }

    /// Checks a file and returns its reported findings, grouped by client.
    pub(crate) fn findings_by_client(
        &self,
        task: &Task,
        file: &File<'_>,
        releases: VersionSet,
    ) -> ClientFindings {
        // A comparison is about the releases that it was given, so none of them is in doubt.
        let mut applied = FileSettings::clone(&task.applied);
        applied.certainty = ReleaseCertainty { is_exact: true, ..ReleaseCertainty::default() };
        let task = &Task { input: task.input.clone(), applied: Arc::new(applied) };

        let mut by_part = vec![Vec::new(); file.parsed.parts().len().max(1)];
        for mut finding in self.run_rules(task, file, releases) {
            let client = finding.client.part;
            let part = &file.parsed.clients()[client];
            finding.name_remaining_steps(&ConcernedClients::only(ClientPart { part, file: file.parsed }));
            if task.applied.selection.is_selected(&finding) {
                task.applied.selection.adjust(&mut finding);
                by_part[client].push(finding);
            }
        }

        if !task.applied.project.allows_comments() {
            return ClientFindings(by_part);
        }
        let unsuppressed = |findings| suppress::silence(file.parsed.document(), file.id, findings).0;
        ClientFindings(by_part.into_iter().map(unsuppressed).collect())
    }

    /// Returns the indexes of the parts that may be edited, which are those with `Observed` evidence.
    pub(crate) fn editable_parts(&self, task: &Task, file: &File<'_>, releases: VersionSet) -> Vec<usize> {
        crate::analysis::rows::editable_parts(&self.target(task, file, releases), &self.options(task))
    }

    /// Runs the rules on each client of a file and returns the findings.
    pub(crate) fn run_rules(&self, task: &Task, file: &File<'_>, releases: VersionSet) -> Vec<Finding> {
        let mut findings = self.findings_as_read(task, file, releases);
        second_reading::apply(&mut findings, file.parsed, &|second| {
            let classification = &task.classify(second);
            self.findings_as_read(task, &File { id: file.id, parsed: second, classification }, releases)
        });
        findings
    }

    fn findings_as_read(&self, task: &Task, file: &File<'_>, releases: VersionSet) -> Vec<Finding> {
        let target = self.target(task, file, releases);
        let options = self.options(task);
        let mut findings = check_each_client(&target, &options);

        let origin = task.applied.client_from;
        let is_newer = matches!(origin, ReleaseOrigin::Settings | ReleaseOrigin::Unclear)
            && task.applied.build.is_release_newer;
        guessed_release::downgrade_for_newer_release(file.parsed, is_newer, &mut findings);

        // Skip this for a release that is newer than all known ones: older releases do not show what it accepts.
        if !is_newer && matches!(origin, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear) {
            guessed_release::downgrade_for_guessed_release(&target, &options, &mut findings);
        }
        if task.applied.library == FileLibrary::ProbablyJava {
            allow_for_librdkafka(&mut findings);
        }
        self.add_mistakes_as_java(task, file, releases, &mut findings);
        findings
    }

    /// Adds what the main checks find if the Java client reads a file whose library is undecided.
    pub(crate) fn add_mistakes_as_java(
        &self,
        task: &Task,
        file: &File<'_>,
        releases: VersionSet,
        findings: &mut Vec<Finding>,
    ) {
        if task.applied.library != FileLibrary::Undecided || task.applied.certainty.is_exact {
            return;
        }
        let parsed = &file.parsed.with_parts(Vec::new());
        let classification = &task.classify_as_java_client(parsed);
        let as_java = self.target(task, &File { id: file.id, parsed, classification }, releases);
        add_hidden_mistake(findings, check_each_client(&as_java, &self.options(task)));
    }

    /// Builds the rule target for a file, using its path and the project settings.
    pub(crate) fn target<'a>(&self, task: &Task, file: &File<'a>, releases: VersionSet) -> FileTarget<'a> {
        self.target_of(task, *file, file.parsed.clients(), releases)
    }

    /// Builds the rule target for one client of a file, like [`Self::target`].
    pub(crate) fn client_target<'a>(
        &self,
        task: &Task,
        client: ClassifiedClient<'a>,
        releases: VersionSet,
    ) -> ClientTarget<'a> {
        self.target_of(task, client, std::slice::from_ref(client.client), releases)
    }

    fn target_of<T: Copy>(
        &self,
        task: &Task,
        subject: T,
        clients: &[Client],
        releases: VersionSet,
    ) -> CheckTarget<T> {
        CheckTarget {
            is_release_guessed: clients.iter().any(|client| task.applied.is_release_guessed(client)),
            is_role_given: task.applied.role.is_some(),
            is_test: task.is_test(&self.here),
            is_beside_streams: task.applied.build.uses_streams,
            path_stage: task.path_stage(&self.here),
            ..CheckTarget::new(subject, releases)
        }
    }

    /// Finds the rules whose findings differ on other patch releases of a partial version.
    pub(crate) fn patch_differences(&self, task: &Task, file: &File<'_>) -> Vec<PatchDifference> {
        let differing = task.applied.partial.iter().filter_map(|patches| {
            let (findings, _) = self.findings(task, file, patches.all());
            patches.find_difference(findings.iter().map(|finding| (finding.releases, finding.rule)))
        });
        differing.collect()
    }

    /// Checks a file in isolation. If no rule applies to it, returns only its classification as the error.
    pub fn check_file(&self, task: &Task, parsed: &ParsedFile) -> Result<FileCheckResult, Classification> {
        let classification = task.classify(parsed);
        if !classification.is_checked()
            || parsed.is_skipped()
            || task.applied.client_from == ReleaseOrigin::TooOld
        {
            return Err(classification);
        }

        let file = File { id: FileId(0), parsed, classification: &classification };
        let (findings, suppressed) = self.findings(task, &file, task.applied.releases);
        let differing = self.patch_differences(task, &file);
        Ok(FileCheckResult { classification, findings, suppressed, differing })
    }
}

/// The maximum number of "used here" locations per finding.
const MAX_USES: usize = 3;

/// Adds "used here" locations to a finding whose setting is defined once and reused elsewhere in the file.
pub(crate) fn add_use_locations(finding: &mut Finding, parsed: &ParsedFile) {
    let Some(at) = finding.at.as_ref().filter(|at| at.is_in(parsed.source())) else { return };
    let uses = parsed.document().uses(at.span);
    let related =
        |span| Related { file: finding.file, at: parsed.source().at(span), message: "used here".into() };
    finding.related.extend(uses.into_iter().take(MAX_USES).map(related));
}
