//! The step of `check` that reports the clients whose timeout does not fit their saved window.

use std::{
    collections::{BTreeSet, HashSet},
    path::Path,
    sync::Arc,
};

use super::{
    broker_maximum,
    covered_clients::file_and_only_loader,
    error::SizingError,
    fit::{ClientFit, Fit, WindowFits},
    limit_edits,
    participant::Participant,
    pipeline::LocatedPipeline,
    plan::Planner,
    rejection::{SavedClient, WindowFinding},
    reload::EditedFiles,
    saved::SavedWindows,
    select::{SelectedWindow, Selection, SizedClient, select},
    sizer::Sizer,
    verdict::WindowStatus,
};
use crate::{
    analysis::{
        finding::ClientId,
        rule::{Rule, definition::FileRule},
        txn_window::{answer::SolveError, inputs::InputName, sources::Origin},
    },
    base::text::join_and,
    engine::{
        error::Error,
        load::inventory::Inventory,
        notices::NoNotices,
        request::{
            file_request::FileRequest,
            files::{Input, named_input},
            options::Purpose,
        },
        rules::{
            context::Context,
            deployed::{DeployedClient, DeployedClients},
        },
    },
    input::{
        client::Client,
        document::{Gap, GapKind},
    },
    kafka::Role,
    workspace::{git::display_path_in, project::Pipeline},
};

const WINDOW_RULES: [FileRule; 2] =
    [FileRule::TransactionTimeoutDoesNotFit, FileRule::PauseReachesClientLimit];

/// The results of the saved windows in one pass.
#[derive(Default)]
pub(crate) struct WindowResults {
    pub(crate) findings: Vec<WindowFinding>,
    /// The clients whose window could not be checked.
    pub(crate) gaps: Vec<(ClientId, Gap)>,
    pub(crate) fits: WindowFits,
    /// The clients whose broker maximum is saved or defined in the project, so that the default one does not matter.
    pub(crate) with_broker_max: HashSet<ClientId>,
    /// The files of the consumers whose poll interval a saved window checks.
    pub(crate) input_files: HashSet<String>,
    /// The ids of the clients that have a saved window.
    pub(crate) sized: HashSet<String>,
    /// The pipelines that are invalid, by the file of their clients.
    pub(crate) errors: Vec<(Input, Error)>,
}

impl SavedWindows {
    /// Returns the saved windows that a check reports.
    pub(in crate::engine) fn to_check(request: &FileRequest) -> Self {
        if request.lookup.options().purpose == Purpose::Standings {
            return Self::default();
        }

        let rules = WINDOW_RULES.map(Rule::of);
        let lookup = request.lookup.with_separate_notices();
        Self::of(request, None).filter(|writer| {
            let input = input_at(writer, request);
            !request.excludes(&input)
                && lookup
                    .settings_for(&input, &mut NoNotices)
                    .is_ok_and(|applied| rules.iter().any(|rule| applied.selection.rules.contains(rule)))
        })
    }

    /// Checks the saved windows, and then the other timeouts against the project's broker.
    pub(in crate::engine) fn check(
        &self,
        inventory: &Inventory,
        request: &FileRequest,
        context: &Context,
    ) -> WindowResults {
        let no_flags = Pipeline::default();
        let mut sizer = Sizer::new(request.lookup.without_options(), &no_flags, None)
            .with_brokers(context.facts.as_ref());
        let mut results = self.check_saved(&mut sizer, inventory, request, context);

        // This comes second, because it skips the clients whose saved window has a maximum.
        let against_broker = broker_maximum::check(&mut sizer, inventory, context, &results.with_broker_max);
        for (clients, findings) in against_broker {
            results.with_broker_max.extend(clients);
            results.findings.extend(findings);
        }
        results
    }

    fn check_saved(
        &self,
        sizer: &mut Sizer<'_>,
        inventory: &Inventory,
        request: &FileRequest,
        context: &Context,
    ) -> WindowResults {
        let mut results = WindowResults::default();
        if self.is_empty() {
            return results;
        }

        for (writer, reason) in self.left_out() {
            let Some(file) = inventory.id_named(&input_at(writer, request).shown) else { continue };
            results.gaps.push((ClientId { file, part: 0 }, window_gap(reason)));
        }

        let writers: BTreeSet<_> = self.writers().collect();
        let files = self.files();
        let producers = DeployedClients::of(inventory, context, &[], &files.iter().collect(), |path| {
            writers.contains(path)
        });
        // Only a client without a saved window can fail the whole selection.
        let selected = select(&Selection::default(), self, &producers, sizer).unwrap_or_default();
        let clients = results.record_pipelines(selected.windows, request);

        let mut checked = Vec::new();
        for (located, input, client) in &clients {
            results.sized.insert(client.listed.id());
            let in_writer = inventory.id_named(&input.shown).map(|file| ClientId { file, part: 0 });
            let Some(id) = client.id.or(in_writer) else { continue };

            let saved = SavedClient { located, client, id, window: client.judge() };
            results.record_checked_limits(&saved);

            let fit = results.report_status(&saved, input, inventory);
            if let Some(reason) = fit.describe_gap(&located.name) {
                // A gap is listed under the pipeline's file, because the client's own may be a rendered one.
                results.gaps.push((in_writer.unwrap_or(id), window_gap(reason)));
            }
            results.record_fit(&saved, fit, &producers, inventory);
            checked.push(saved);
        }
        // The profiles of one client share their gaps.
        results
            .gaps
            .dedup_by(|(id, gap), (other_id, other_gap)| id.file == other_id.file && gap == other_gap);

        // The findings are reported even if the search for their edits fails.
        let windows = checked.iter().map(|saved| &saved.window);
        let cut_short: Vec<_> = windows.filter(|window| window.gives_up_sooner()).collect();
        let limits = limit_edits::find(sizer, &cut_short, &[], &EditedFiles::new()).unwrap_or_default();
        results.findings.extend(checked.iter().filter_map(|saved| saved.reached_limits(&limits, inventory)));

        // Rejections come last, because the fix for one window must not break another.
        checked.sort_by_cached_key(|saved| Planner::edit_order(&saved.window));
        let windows: Vec<_> = checked.iter().map(|saved| &saved.window).collect();
        let planner = Planner::new(sizer, &windows, &[]);
        results.findings.extend(checked.iter().filter_map(|saved| saved.rejection(&planner, inventory)));
        results
    }
}

impl WindowResults {
    /// Records each pipeline as checked or as invalid. Returns their clients, each with its pipeline and its writer's file.
    fn record_pipelines(
        &mut self,
        windows: Vec<SelectedWindow>,
        request: &FileRequest,
    ) -> Vec<(Arc<LocatedPipeline>, Input, SizedClient)> {
        let mut sized = Vec::new();
        for SelectedWindow { located, clients } in windows {
            let Some((_, writer)) = located.writer() else { continue };
            let input = input_at(&writer, request);
            match clients {
                Ok(clients) => {
                    self.fits.pipelines.insert(located.name.clone());
                    sized.extend(clients.into_iter().map(|client| (located.clone(), input.clone(), client)));
                }
                Err(SizingError::Lint(error @ Error::Project(_))) => self.errors.push((input, error)),
                Err(error) => self.errors.push((input, located.error(&error.to_string()).into())),
            }
        }
        sized
    }

    /// Records whether a window has the broker's maximum, and whose poll intervals it checks.
    fn record_checked_limits(&mut self, saved: &SavedClient<'_>) {
        let query = saved.client.newest();
        let maximum = query.request.sources.get(InputName::BrokerMax);
        if maximum.is_some_and(|maximum| maximum.origin.is_explicit()) {
            let SizedClient { merged, loaded_files, .. } = saved.client;
            self.with_broker_max.extend(merged.iter().chain(loaded_files).chain([&saved.id]));
        }

        if saved.window.error().is_none() {
            let streams = query.owner().filter(|owner| owner.role == Role::Streams);
            let inputs = query.consumers().chain(streams).flat_map(Participant::sources);
            self.input_files.extend(inputs.map(|file| file.name().to_owned()));
        }
    }

    /// Reports an invalid saved input, or a problem that an incomplete window already proves. Returns the client's fit.
    fn report_status(&mut self, saved: &SavedClient<'_>, input: &Input, inventory: &Inventory) -> Fit {
        match &saved.window.status {
            WindowStatus::Fits | WindowStatus::Uncertain(_) | WindowStatus::CutShort => {
                let part = saved.client.id.map(|id| id.client(&inventory.files));
                Fit::of_passing(&saved.window, part.and_then(Client::layered))
            }
            WindowStatus::Rejected => Fit::Rejected,
            WindowStatus::Invalid(error @ SolveError::Input(_, None | Some(Origin::Project { .. }))) => {
                self.errors.push((input.clone(), saved.located.error(&error.to_string()).into()));
                Fit::Rejected
            }
            WindowStatus::Invalid(error) => Fit::UnknownInput(error.to_string()),
            WindowStatus::Incomplete(_, proved) => {
                let query = saved.client.newest();
                let missing = query.missing_inputs();
                let kind = query.request.interruption();
                let names = missing.iter().map(|input| format!("`{}`", input.key(kind)));
                let keys = join_and(&names.collect::<Vec<_>>());

                self.findings.extend(proved.map(|problem| saved.proved_problem(problem, &keys, inventory)));
                Fit::UnknownInput(format!("neither the files nor [pipeline.transaction] give a known {keys}"))
            }
        }
    }

    /// Records the fit of a client, and of the others that its window stands for.
    fn record_fit(
        &mut self,
        saved: &SavedClient<'_>,
        fit: Fit,
        producers: &DeployedClients,
        inventory: &Inventory,
    ) {
        let SavedClient { located, client, .. } = *saved;
        let fit = ClientFit::new(&located.name, fit, &saved.window);

        let merged = client.merged.iter().map(|id| id.client(&inventory.files).identity());
        for identity in merged.chain([&client.listed.identity]) {
            self.fits.clients.insert(Arc::clone(identity), fit.clone());
        }

        // The window of a writer also stands for the files that it loads.
        for id in &client.loaded_files {
            let path = inventory.cache.path(inventory.files[id.file].parsed.source());
            let file = producers.reading(&path).find(|other| other.id == *id);
            self.sized.extend(file.map(|file| file.listed.id()));
        }

        for DeployedClient { listed, .. } in file_and_only_loader(located, producers) {
            let fit = ClientFit { is_only_loader: listed.call.is_some(), ..fit.clone() };
            self.sized.insert(listed.id());
            self.fits.clients.insert(Arc::clone(&listed.identity), fit);
        }
    }
}

fn window_gap(reason: String) -> Gap {
    Gap::new(GapKind::SAVED_WINDOW, "saved windows", reason)
}

fn input_at(path: &Path, request: &FileRequest) -> Input {
    let lookup = &request.lookup;
    named_input(display_path_in(&*lookup.file_system, path, &lookup.here).as_ref(), &lookup.here)
}
