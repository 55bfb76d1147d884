//! Decides which windows a command line is about. Every run of `txn-window` takes this one route.

use std::{collections::HashSet, path::Path};

use super::{options::Sizing, survey::Survey};
use crate::{
    analysis::rows::ListedClient,
    base::source::{file_name, normalize_path},
    engine::{
        check::queries::listing::Listing,
        notices::{NoNotices, Notices},
        window::{CheckedWindow, Query, SizedClient, Sizer, SizingError},
    },
    kafka::Role,
};

/// One window to size or to check.
#[derive(Clone)]
pub(crate) struct WindowCase {
    /// The client, if a search found it. The command line or a pipeline describes any other window.
    pub(crate) found: Option<ListedClient>,
    /// A query for each release, oldest first. There is at least one.
    pub(crate) queries: Vec<Query>,
}

impl WindowCase {
    pub(super) const fn described(queries: Vec<Query>) -> Self {
        Self { found: None, queries }
    }

    pub(super) fn of_search(client: SizedClient) -> Self {
        Self { found: Some(client.listed), queries: client.queries }
    }

    pub(crate) fn judge(&self) -> CheckedWindow<'_> {
        CheckedWindow::judge(&self.queries)
    }

    pub(crate) fn newest(&self) -> &Query {
        self.queries.last().expect("a window has a release")
    }
}

/// The source of a run's windows.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Target {
    /// The flags, and the files of flags such as `--producer`.
    #[default]
    Flags,
    /// The named files, with their saved windows.
    Files,
    /// The pipelines of `ackward.toml`.
    Pipelines,
    /// The transactional clients under the paths.
    Search,
    /// The transactional clients that read the one named file.
    Readers,
}

impl Target {
    pub(crate) const fn is_search(self) -> bool {
        matches!(self, Self::Search | Self::Readers)
    }
}

#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags")]
pub(crate) struct CaseOptions<'a> {
    pub(crate) profiles: &'a [String],
    /// Whether the run is a gate, which must know of every client that it does not check.
    pub(crate) is_gate: bool,
    pub(crate) varies_inputs: bool,
    /// Whether the dialogue may supply missing inputs.
    pub(crate) is_interactive: bool,
    /// Whether it may also choose a client in the working directory.
    pub(crate) may_ask: bool,
}

/// The windows of a run, and what it could not size.
#[derive(Default)]
pub(crate) struct Cases {
    pub(crate) target: Target,
    pub(crate) windows: Vec<WindowCase>,
    /// The reasons why saved windows could not be applied.
    pub(crate) failures: Vec<SizingError>,
    /// The clients that may be transactional.
    pub(crate) undecided: Vec<ListedClient>,
    /// For a gate on the pipelines, the project's transactional clients that have none.
    pub(crate) unsaved: Vec<ListedClient>,
    pub(crate) has_unreadable_files: bool,
}

impl Cases {
    fn described(target: Target, mut windows: Vec<WindowCase>) -> Self {
        windows.retain(|window| !window.queries.is_empty());
        Self { target, windows, ..Self::default() }
    }

    fn found(target: Target, survey: Survey, notices: &mut dyn Notices) -> Self {
        survey.note_releases(notices);
        let Survey { clients, failures, undecided, is_complete, .. } = survey;
        Self {
            target,
            windows: clients.into_iter().map(WindowCase::of_search).collect(),
            failures: failures.into_iter().map(|(_, error)| error).collect(),
            undecided,
            unsaved: Vec::new(),
            has_unreadable_files: !is_complete,
        }
    }

    /// Adds the `saved` windows of each `ackward.toml` that has none among the cases.
    fn add_saved_windows(&mut self, saved: Vec<SizedClient>) {
        let config_of = |query: &Query| query.pipeline.as_ref()?.config_file();
        let covered: HashSet<_> = self.windows.iter().filter_map(|case| config_of(case.newest())).collect();
        // Without a pipeline, the list holds only a window without inputs, which would be an error.
        if covered.is_empty() && !saved.is_empty() {
            self.windows.clear();
        }

        for client in saved {
            if config_of(client.newest()).is_none_or(|path| !covered.contains(&path)) {
                self.windows.push(WindowCase::described(client.queries));
            }
        }
    }
}

impl Sizing {
    pub(crate) fn cases(
        &self,
        options: CaseOptions<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Cases, SizingError> {
        let mut cases = self.select_cases(options, notices)?;

        // The search takes as long as a check of the project, so an overview does without it.
        let is_judged =
            |case: &&mut WindowCase| options.is_interactive || case.newest().missing_inputs().is_empty();
        self.add_overrides(cases.windows.iter_mut().filter(is_judged).collect(), options.profiles);
        Ok(cases)
    }

    fn select_cases(
        &self,
        options: CaseOptions<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Cases, SizingError> {
        if self.names_directory() {
            let mut survey = self.survey(options.profiles, notices)?;
            // A gate does not pass or fail on a client that may have no transactions.
            if survey.clients.is_empty() && !options.is_gate {
                survey.clients.append(&mut survey.possible);
            }
            return Ok(Cases::found(Target::Search, survey, notices));
        }

        let mut sizer = self.sizer(options.profiles)?;
        if self.is_empty() {
            return self.cases_of_project(options, &mut sizer, notices);
        }
        self.cases_of_files(options, &mut sizer, notices)
    }

    pub(crate) fn names_directory(&self) -> bool {
        self.paths.iter().any(|path| self.here.join(path).is_dir())
    }

    /// Selects the windows of the named files. Their clients are loaded once, whichever windows they turn out to have.
    fn cases_of_files(
        &self,
        options: CaseOptions<'_>,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Cases, SizingError> {
        let listing =
            Listing::of_files(&self.writer_paths(), self.pipeline.as_deref(), &sizer.lookup, notices)?;

        let lacks_inputs = !self.has_measurement_flag() && !options.varies_inputs;
        if self.may_search_files() && (lacks_inputs || self.paths.len() == 1) {
            let survey = self.survey_listing(&listing, sizer)?;
            if lacks_inputs
                && !survey.clients.is_empty()
                && !self.names_input_of_saved_window(&listing, &survey)
            {
                return Ok(Cases::found(Target::Search, survey, notices));
            }
            if self.stands_for_other_clients(&survey) {
                return Ok(Cases::found(Target::Readers, survey, notices));
            }
        }

        let target = if self.paths.is_empty() { Target::Flags } else { Target::Files };
        Ok(Cases::described(target, self.described_windows(&listing, options.profiles, sizer, notices)?))
    }

    /// Selects the pipelines, for a run without files or input values. Without one, the dialogue searches the working
    /// directory.
    fn cases_of_project(
        &self,
        options: CaseOptions<'_>,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Cases, SizingError> {
        let no_files = Listing::of_files(&[], None, &sizer.lookup, notices)?;
        let windows = self.described_windows(&no_files, options.profiles, sizer, notices)?;
        let mut cases = Cases::described(Target::Pipelines, windows);

        let has_pipeline = cases.windows.iter().any(|case| case.newest().pipeline.is_some());
        if !has_pipeline && options.may_ask && self.may_search_working_dir() {
            let survey = self.with_paths(vec![".".into()]).survey(options.profiles, notices)?;
            if !survey.clients.is_empty() {
                return Ok(Cases::found(Target::Search, survey, notices));
            }
        }

        if options.is_gate && self.pipeline.is_none() {
            self.cover_project(&mut cases, options.profiles)?;
        }
        Ok(cases)
    }

    /// Adds the saved windows of the project's other `ackward.toml` files, and the transactional clients without one.
    fn cover_project(&self, cases: &mut Cases, profiles: &[String]) -> Result<(), SizingError> {
        let here = || self.may_search_working_dir().then(|| ".".into());
        let Some(directory) = self.project_directory()?.or_else(here) else { return Ok(()) };
        let Survey { clients, failures, undecided, is_complete, .. } =
            self.with_paths(vec![directory]).survey(profiles, &mut NoNotices)?;
        if let Some((_, error)) = failures.into_iter().next() {
            return Err(error);
        }

        let (saved, unsaved): (Vec<_>, Vec<_>) =
            clients.into_iter().partition(|client| client.newest().pipeline.is_some());
        cases.add_saved_windows(saved);
        cases.unsaved = unsaved.into_iter().map(|client| client.listed).collect();
        cases.undecided = undecided;
        cases.has_unreadable_files = !is_complete;
        Ok(())
    }

    /// Whether a further path is a consumer's. It then replaces the input of a saved window, which a search would not do.
    fn names_input_of_saved_window(&self, listing: &Listing, survey: &Survey) -> bool {
        let is_consumer = |path| {
            let mut configurations = listing.producers.named_configurations(&self.absolute(path)).iter();
            configurations.next().is_some_and(|first| first.roles == [Role::Consumer])
        };
        self.paths.len() > 1
            && self.paths.iter().any(is_consumer)
            && survey.clients.iter().any(|client| client.newest().is_covered)
    }

    /// Whether only the paths say which clients are meant.
    fn may_search_files(&self) -> bool {
        let names_role = self.flags.writers().next().is_some() || self.flags.consumer.is_some();
        !self.paths.is_empty() && !names_role && !self.requests_pipelines() && self.given.is_none()
    }

    /// Whether a flag gives an input that no file of a client has.
    fn has_measurement_flag(&self) -> bool {
        self.flags.transaction.as_ref().is_some_and(|flags| {
            flags.commit_latency.is_some() || flags.interruption().is_some() || flags.latencies.is_some()
        })
    }

    /// Whether several transactional clients without saved inputs read the one named file, or code creates its client.
    fn stands_for_other_clients(&self, Survey { clients, failures, .. }: &Survey) -> bool {
        let [path] = &self.paths[..] else { return false };
        let named = normalize_path(self.here.join(path));
        let has_unsaved = clients.iter().any(|client| client.newest().pipeline.is_none());
        let is_sized_separately = |query: &Query| {
            let Some(writer) = query.writer() else { return false };
            // The saved window of one environment or class must not hide the others that load the file.
            if writer.configured.declared().is_some() || has_window_for_another_file(query, &named) {
                return has_unsaved;
            }
            let is_loaded_streams = writer.role == Role::Streams && query.involves_code();
            query.pipeline.is_none() && (writer.role == Role::Producer || is_loaded_streams)
        };
        if !failures.is_empty() || !clients.iter().all(|client| is_sized_separately(client.newest())) {
            return false;
        }

        let is_elsewhere = |client: &SizedClient| !path.ends_with(file_name(client.listed.path.as_ref()));
        clients.len() > 1 || clients.iter().any(|client| client.has_referrers || is_elsewhere(client))
    }
}

/// Whether a writer in code has a saved window that is not for the file at the absolute path `named`.
fn has_window_for_another_file(query: &Query, named: &Path) -> bool {
    let Some((_, file)) = query.pipeline.as_ref().and_then(|located| located.writer()) else { return false };
    query.involves_code() && file != named
}
