//! A single pass of the engine: loads the requested files, runs the rules and builds the report.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{
    details::RunDetails,
    file_findings::FileFindings,
    finding_settings::FindingSettings,
    findings::{self, Collected},
    fixed_file::FixedFile,
    harmful_fixes::remove_harmful_fixes,
    partly_checked::find_partly_checked,
    stopped_search,
};
use crate::{
    analysis::{
        finding::{FileId, FileMap, Finding, Threshold},
        report::{NotChecked, Report, ReportedFile},
        rows::{ListedClient, RowDetail},
        rule::Evaluation,
    },
    base::{source::slash_path, version::VersionSet},
    engine::{
        boundary::ReadersAtRisk,
        error::Error,
        load::{
            assumed::AssumedBlocks,
            coverage::{WeakValue, weak_values},
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
            reading::report_unreadable,
            rendering::locations,
            skipped::{SkippedInputs, file_gaps, not_checked_entries, report_limits},
        },
        notices::{Detail, Notices},
        parallel,
        request::{
            applied::ReleaseOrigin,
            file_request::FileRequest,
            files::{Input, InputSource},
            lookup::Lookup,
            patches::Differences,
            pipelines::{PipelineDeclaration, absolute_path},
            rendering::renders::Renders,
            task::Task,
        },
        rules::{
            context::Context,
            empty_selections, gate,
            siblings::{load_siblings, note_producers_without_broker},
        },
        window::{SavedWindows, WindowFits, WindowResults},
    },
    input::{
        client::ParsedFile,
        document::{ClientMetadata, GapKind},
    },
    model::classify::{Dialect, Kind},
};

/// The result of a check: the report, and the settings and fixes of its files.
///
/// A run without findings may still be `incomplete`.
#[non_exhaustive]
pub struct Run {
    /// The findings, and the files that they are in.
    pub report: Report,
    /// The files of the report, with the settings that apply to each.
    pub tasks: FileMap<Arc<Task>>,
    /// The files changed by fixes, with their old and new contents.
    pub fixed: Vec<FixedFile>,
    /// The fixed contents of standard input, if fixes were applied.
    pub piped: Option<Arc<ParsedFile>>,
    /// The results that differ on other patch releases of a partial version.
    pub differences: Differences,
    /// Whether a path could not be followed or a file could not be read.
    pub incomplete: bool,
    /// Empty until the last pass has ended.
    pub(crate) details: RunDetails,
}

impl Run {
    /// Whether any finding meets the `fail_on` threshold of its file or its declared clients. The finding of a
    /// requirement meets every threshold, unless its rule has a configured severity.
    pub fn fails(&self) -> bool {
        self.report.findings.iter().any(|finding| self.is_failed_by(finding))
    }

    pub(crate) fn is_failed_by(&self, finding: &Finding) -> bool {
        let threshold = match finding.threshold {
            Threshold::OfFile => FindingSettings::of_file(&self.tasks[finding.file]).threshold(finding),
            Threshold::OfClients(threshold) => threshold,
        };
        threshold.is_some_and(|threshold| finding.severity >= threshold)
    }
}

/// One execution of the rules, with the extra state that fixes, baselines and the final notes need. A check
/// makes another pass after it edits files.
pub(crate) struct Pass {
    pub(crate) run: Run,
    /// The ids of the requested files in the report. Only these may be edited.
    pub(crate) requested: HashSet<FileId>,
    /// Findings in reported files for clients that do not depend on any requested file. Related locations are
    /// omitted.
    pub(crate) unaffected: Vec<Finding>,
    /// The reported files that own clients, as opposed to those that only contribute settings.
    pub(crate) owners: Vec<FileId>,
    /// The clients with their guarantees. Empty unless `lists_clients` is set.
    pub(crate) clients: Vec<ListedClient>,
    /// Files with unchecked input that are not in the report, kept in case a lost-guarantee finding needs to
    /// point at one.
    pub(crate) unread: Vec<UnreadFile>,
    /// The weak values that no row shows. Empty unless the run has a base revision.
    pub(crate) weak_values: Vec<WeakValue>,
    pub(crate) fits: WindowFits,
    /// A pipeline of each client that has one, by the client's id.
    pub(crate) pipeline_members: HashMap<String, PipelineDeclaration>,
    pub(crate) renders: Arc<Renders>,
    pub(crate) assumed: Arc<AssumedBlocks>,
    /// Warnings about the globs and profiles of requirements.
    pub(crate) requirement_warnings: Vec<String>,
    /// The results of the requirements in each loaded file.
    pub(crate) evaluations: Vec<Evaluation>,
    /// The consumers that may read aborted records. `None` unless `lists_clients` is set and there is no base.
    pub(crate) readers_at_risk: Option<ReadersAtRisk>,
    /// Warnings about the clients that a pipeline could not compare.
    pipeline_warnings: Vec<String>,
    /// Notes on the files that could not be paired.
    pairing_notes: Vec<String>,
    skipped: SkippedInputs,
    errors: Vec<(Input, Error)>,
}

/// A file that the report does not list yet.
pub(crate) struct UnreadFile {
    id: FileId,
    pub(crate) task: Arc<Task>,
    pub(crate) file: ReportedFile,
    is_requested: bool,
}

impl Pass {
    /// Loads the requested files, checks their clients and builds the report.
    pub(crate) fn new(
        request: &FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let saved = SavedWindows::to_check(request);
        let mut inventory = load_inventory(request, &saved, context, notices)?;

        // The windows are checked before the rules run, because `collect` merges the findings of both.
        let mut windows = saved.check(&inventory, request, context);
        let Collected { mut findings, evaluations, boundary } =
            findings::collect(&inventory, context, &request.lookup, &mut windows);
        remove_harmful_fixes(&mut findings, &inventory, &context.here);

        // The report starts without files or findings.
        let lookup = &request.lookup;
        let options = lookup.options();
        let is_piped = |file: &&LoadedFile| matches!(file.task.input.place, InputSource::Given(_));
        let run = Run {
            report: Report {
                files: FileMap::reserving(inventory.files.len()),
                here: path_from_root(lookup),
                partly_checked: find_partly_checked(&inventory.files, lookup.profiles.as_deref()),
                ..Report::default()
            },
            tasks: FileMap::reserving(inventory.files.len()),
            fixed: Vec::new(),
            piped: inventory.files.iter().rfind(is_piped).map(|file| Arc::clone(&file.parsed)),
            differences: patch_differences(&inventory, context),
            incomplete: request.failed,
            details: RunDetails { assumed_order: inventory.assumed_order.take(), ..RunDetails::default() },
        };

        // List the clients, if the run needs them.
        let detail = match (options.has_base, options.lists_changes) {
            (false, _) => RowDetail::Guarantees,
            (true, false) => RowDetail::Full,
            (true, true) => RowDetail::Values,
        };
        let clients = if options.lists_clients {
            gate::list_all_clients(&inventory, context, detail)
        } else {
            Vec::new()
        };
        let readers_at_risk = if options.has_base {
            None
        } else {
            ReadersAtRisk::find(&clients, &boundary, &inventory, lookup)
        };
        let mut pairing_notes = Vec::from_iter(note_producers_without_broker(&inventory.files, context));
        if options.detail == Detail::Full {
            pairing_notes.extend(boundary.notes);
        }

        let mut pass = Self {
            run,
            requested: HashSet::new(),
            unaffected: Vec::new(),
            owners: Vec::new(),
            clients,
            unread: Vec::new(),
            weak_values: if request.recording.is_some() { weak_values(&inventory) } else { Vec::new() },
            fits: WindowFits::default(),
            pipeline_members: boundary.members,
            renders: Arc::clone(&inventory.renders),
            assumed: Arc::clone(&inventory.assumed),
            requirement_warnings: Vec::new(),
            evaluations,
            readers_at_risk,
            pipeline_warnings: boundary.warnings,
            pairing_notes,
            skipped: SkippedInputs::default(),
            errors: std::mem::take(&mut inventory.errors),
        };
        pass.keep_window_results(windows, &inventory);

        pass.list_files(&inventory, &findings);
        pass.keep_files_with_weak_values(&inventory);
        pass.add_findings(findings);
        pass.skipped.not_checked.extend(stopped_search::report(&inventory, lookup)?);

        let Run { report, tasks, .. } = &mut pass.run;
        pass.requirement_warnings = empty_selections::report(&inventory, request, context, report, tasks)?;
        pass.run.report.void_forbidden_comments();
        pass.run.report.sort();
        Ok(pass)
    }

    /// Moves a file from `unread` to the report, so that a finding can point at it.
    #[cfg(feature = "system")]
    pub(crate) fn list_unread_file(&mut self, name: &str) -> Option<FileId> {
        let index = self.unread.iter().position(|unread| unread.file.source().name() == name)?;
        let UnreadFile { id, task, file, is_requested } = self.unread.swap_remove(index);

        self.run.tasks.insert(id, task);
        self.run.report.files.insert(id, file);
        if is_requested {
            self.requested.insert(id);
        }
        Some(id)
    }

    /// Returns the path and the kind of each gap.
    pub(crate) fn gap_kinds(&self) -> HashSet<(String, GapKind)> {
        self.skipped.not_checked.iter().map(|gap| (gap.path.clone(), gap.kind)).collect()
    }

    /// Reports unreadable files and what was not checked. Only the last pass of a run does this.
    pub(crate) fn emit_final_notices(&mut self, request: &FileRequest, notices: &mut dyn Notices) {
        for message in self.requirement_warnings.iter().chain(&self.pipeline_warnings) {
            notices.warning(message);
        }
        for message in &self.pairing_notes {
            notices.note(message);
        }

        self.report_unread_input(notices);
        let nothing_checked = self.run.tasks.is_empty() && !self.run.incomplete && !request.all_excluded;
        self.skipped.emit_notes(
            request.inputs.len(),
            nothing_checked,
            request.lookup.options().detail,
            notices,
        );
    }

    /// Reports unreadable files and exceeded limits, and adds what was not checked to the report.
    pub(crate) fn report_unread_input(&mut self, notices: &mut dyn Notices) {
        let Self { run, skipped, errors, .. } = self;
        for (input, error) in errors {
            skipped.not_checked.extend(report_unreadable(input, error, &mut run.incomplete, notices));
        }
        run.incomplete |= report_limits(&skipped.not_checked, notices);
        run.report.not_checked.clone_from(&skipped.not_checked);
    }

    /// Keeps the fits, errors and gaps of the saved windows, and marks the listed clients that have a window.
    fn keep_window_results(&mut self, windows: WindowResults, inventory: &Inventory) {
        self.fits = windows.fits;
        self.errors.extend(windows.errors);
        for (client, gap) in windows.gaps {
            let path = inventory.files[client.file].name();
            self.skipped.not_checked.push(NotChecked::new(path, gap));
        }
        for client in self.clients.iter_mut().filter(|client| client.needs_window) {
            client.needs_window = !windows.sized.contains(&client.id());
        }
    }

    /// Adds files to the report, sorted by name.
    fn list_files(&mut self, inventory: &Inventory, findings: &[FileFindings]) {
        let files = &inventory.files;
        let dependents = inventory.dependents();
        let mentioned = mentioned_files(findings);
        let mut order: Vec<FileId> = (0..files.len()).map(FileId).collect();
        order.retain(|id| inventory.renders.file(files[*id].parsed.source()).is_none());
        order.sort_by_key(|id| files[*id].name());

        for id in order {
            let file = &files[id];
            let readers = dependents.get(&id).into_iter().flatten().map(|id| &files[*id]);
            let reader = readers.filter(|other| other.is_checked()).min_by_key(|other| other.name());
            let owner = if file.is_checked() { Some(file) } else { reader };

            let has_affected_client = owner.is_some() && file.has_affected_client();
            if mentioned[id.0] || has_affected_client {
                self.add_to_report(id, file, owner.unwrap_or(file));
                // A file that is only listed for a finding may have been skipped as a whole.
                if owner.is_none() && file.parsed.gaps().is_empty() {
                    let path = file.name();
                    self.skipped
                        .not_checked
                        .extend(file_gaps(file).into_iter().map(|gap| NotChecked::new(path, gap)));
                }
            } else if file.interest == Interest::Requested {
                self.record_skipped(id, file);
            }
        }

        if inventory.renders.is_enabled {
            self.account_for_rendered_files(inventory);
        }
    }

    /// Attributes the clients and gaps of rendered files, which the report omits, to their charts and overlays.
    fn account_for_rendered_files(&mut self, inventory: &Inventory) {
        let renders = &inventory.renders;
        for gap in &mut self.skipped.not_checked {
            if let Some(file) = inventory.named(&gap.path) {
                gap.because = renders.reword(&gap.because, file.parsed.whole());
                gap.needs_rendering = false;
            }
        }
        self.skipped.not_checked.extend(locations::gaps(inventory));
        for file in self.run.report.files.iter_mut() {
            file.role_because = renders.reword(&file.role_because, file.parsed.whole());
            file.client_because = renders.reword(&file.client_because, file.parsed.whole()).into();
        }

        for file in &inventory.files {
            let Some(rendered) = renders.file(file.parsed.source()) else { continue };
            let Some(&id) = inventory.render_inputs.get(rendered.manifest()) else { continue };
            let manifest = &inventory.files[id];
            let release = file.task.applied.releases_for_file(&file.parsed);

            if self.run.tasks.contains(id) {
                if file.has_clients() && release.from != ReleaseOrigin::File && !self.owners.contains(&id) {
                    self.owners.push(id);
                }
            } else if !self.unread.iter().any(|unread| Arc::ptr_eq(&unread.task, &manifest.task)) {
                self.keep_unread(id, manifest);
            }
        }
    }

    /// Adds a file to the report with the role and release of `owner`, whose clients read it.
    fn add_to_report(&mut self, id: FileId, file: &LoadedFile, owner: &LoadedFile) {
        let is_owner = std::ptr::eq(file, owner);
        let release = owner.task.applied.releases_for_file(&owner.parsed);
        // A file that only contributes settings takes its owner's kind of source, such as `compose`.
        let parsed = match (file.parsed.host(), owner.parsed.host()) {
            (None, host @ Some(_)) if !file.has_clients() => {
                let metadata = ClientMetadata { host, ..ClientMetadata::default() };
                Arc::new(file.parsed.with_metadata(metadata))
            }
            _ => Arc::clone(&file.parsed),
        };

        self.run.report.files.insert(
            id,
            ReportedFile {
                parsed,
                role: owner.classification.kind.name(),
                roles: owner.classification.roles(),
                role_because: if is_owner {
                    file.classification.because.clone()
                } else {
                    format!("a client in {} reads it", owner.name())
                },
                releases: release.releases,
                client_because: release.because,
                allows_comments: file.task.applied.project.allows_comments(),
                public_spans: Vec::new(),
            },
        );
        self.run.tasks.insert(id, Arc::clone(&file.task));

        if is_owner && file.has_clients() {
            self.owners.push(id);
        }
        if file.has_affected_client() {
            // If the release is a guess, list the gaps for every release.
            let is_guessed = matches!(release.from, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear);
            let releases = if is_guessed { VersionSet::ALL } else { release.releases };
            self.skipped.not_checked.extend(not_checked_entries(&file.parsed, releases));
        }
        if file.interest == Interest::Requested {
            self.requested.insert(id);
        }
    }

    /// Adds the files with a weak value to `unread`, unless they are in the report.
    fn keep_files_with_weak_values(&mut self, inventory: &Inventory) {
        let mut names: HashSet<_> = self.weak_values.iter().map(|value| value.file.clone()).collect();
        let lines = self.clients.iter().flat_map(|row| &row.lines.weak);
        names.extend(lines.map(|line| line.at.source.name().to_owned()));
        for UnreadFile { task, .. } in &self.unread {
            names.remove(&task.input.shown);
        }

        for (file, id) in inventory.files.iter().zip((0..).map(FileId)) {
            if !self.run.tasks.contains(id) && names.remove(file.name()) {
                self.keep_unread(id, file);
            }
        }
    }

    fn keep_unread(&mut self, id: FileId, file: &LoadedFile) {
        let listed = ReportedFile {
            parsed: Arc::clone(&file.parsed),
            role: file.classification.kind.name(),
            roles: file.classification.roles(),
            role_because: file.classification.because.clone(),
            releases: file.task.applied.releases,
            client_because: Arc::clone(&file.task.applied.client_because),
            allows_comments: file.task.applied.project.allows_comments(),
            public_spans: Vec::new(),
        };
        let is_requested = file.interest == Interest::Requested;
        self.unread.push(UnreadFile { id, task: Arc::clone(&file.task), file: listed, is_requested });
    }

    /// Records why a requested file is not in the report.
    fn record_skipped(&mut self, id: FileId, file: &LoadedFile) {
        if !self.clients.is_empty() && !file_gaps(file).is_empty() {
            self.keep_unread(id, file);
        }

        let gaps = not_checked_entries(&file.parsed, VersionSet::ALL);
        // An application may have no client under the chosen profiles.
        let is_unused = file.is_claimed
            && matches!(
                file.classification.kind,
                Kind::Dialect(Dialect::Spring | Dialect::Quarkus | Dialect::Camel)
            );
        let has_nothing_to_check = file.classification.is_checked() && !file.has_clients();
        if is_unused || file.is_declared || has_nothing_to_check {
            self.skipped.not_checked.extend(gaps);
        } else {
            self.skipped.add(&file.task, file.classification.clone(), gaps);
        }
    }

    /// Moves the findings into the report.
    fn add_findings(&mut self, findings: Vec<FileFindings>) {
        let report = &mut self.run.report;
        for (mut in_file, file) in findings.into_iter().zip((0..).map(FileId)) {
            if !report.files.contains(file) {
                continue;
            }
            report.files[file].public_spans = in_file.public_spans;
            report.findings.append(&mut in_file.reported);
            report.suppressed.append(&mut in_file.suppressed);
            let detached = |finding| Finding { related: Vec::new(), fix: None, ..finding };
            self.unaffected.extend(in_file.unaffected.into_iter().map(detached));
        }
    }
}

/// Loads the requested files, and the files that their pipelines, saved windows and directories relate them to.
fn load_inventory(
    request: &FileRequest,
    saved: &SavedWindows,
    context: &Context,
    notices: &mut dyn Notices,
) -> Result<Inventory, Error> {
    let writers = saved.requested_writers();
    let partners = [context.pipelines.members(), writers.clone()].concat();
    let mut inventory = Inventory::load(request, &partners, notices, |inventory, notices| {
        load_siblings(inventory, request, &writers, &Vec::from_iter(saved.writers()), notices)
    })?;

    // A requested broker configuration affects every client of its pipeline.
    for file in inventory.files.iter_mut().filter(|file| file.interest == Interest::Related) {
        if context.pipelines.has_requested_broker(&absolute_path(&file.task.input, &context.here)) {
            file.set_all_affected(true);
        }
    }

    if log::log_enabled!(log::Level::Debug) {
        let revision = if request.lookup.is_base_revision() { "base revision" } else { "current files" };
        log::debug!("reading the {revision}");
        for file in &inventory.files {
            log_reading(file, context);
        }
    }
    Ok(inventory)
}

fn log_reading(file: &LoadedFile, context: &Context) {
    let name = file.name();
    let why = match file.interest {
        Interest::Requested => "it is among the paths to check",
        Interest::Related => "another file may depend on it",
        Interest::Excluded => "another file may depend on it, although it is excluded",
    };
    log::debug!("{name}: read{} because {why}", if gate::is_test(file, context) { " as a test" } else { "" });
    for (part, classification) in file.classification.zip_clients(&file.parsed) {
        let layers = if part.is_part() { ", from all its layers" } else { "" };
        log::debug!("{name}: role {}{layers}: {}", classification.kind.name(), classification.because);
        if classification.is_checked() {
            let release = file.task.applied.releases_for(part);
            log::debug!("{name}: release {}: {}", release.releases, release.because);
        }
    }
}

/// Returns a flag for each loaded file, set if any finding refers to that file.
fn mentioned_files(findings: &[FileFindings]) -> Vec<bool> {
    let mut mentioned = vec![false; findings.len()];
    for in_file in findings {
        let suppressed = in_file.suppressed.iter().map(|suppressed| &suppressed.finding);
        for finding in in_file.reported.iter().chain(suppressed) {
            let related = finding.related.iter().map(|related| related.file);
            let edits = finding.fix.iter().flat_map(|fix| &fix.edits).map(|edit| edit.file);
            for file in related.chain(edits).chain([finding.file]) {
                mentioned[file.0] = true;
            }
        }
    }
    mentioned
}

/// Returns the results that differ on other patch releases, for the files whose version is partial.
fn patch_differences(inventory: &Inventory, context: &Context) -> Differences {
    let is_partial = |file: &&LoadedFile| {
        !file.task.applied.partial.is_empty() && file.is_checked() && file.has_affected_client()
    };
    let compared = parallel::map(inventory.files.iter().filter(is_partial).collect(), |file| {
        (file.name(), context.patch_differences(&file.task, &file.rule_input(FileId(0))))
    });

    let mut differences = Differences::default();
    for (name, differing) in compared {
        let name = &inventory
            .renders
            .files
            .get(name)
            .map_or_else(|| name.to_owned(), |file| locations::manifest_name(file, inventory));
        differences.add(name, differing);
    }
    differences
}

/// The path from the root of the repository to the working directory, such as `services/orders/`.
fn path_from_root(lookup: &Lookup) -> String {
    let root = lookup.here.ancestors().find(|directory| lookup.file_system.is_repository(directory));
    let relative = root.and_then(|root| lookup.here.strip_prefix(root).ok());
    relative
        .filter(|relative| !relative.as_os_str().is_empty())
        .map_or_else(String::new, |relative| slash_path(relative) + "/")
}
