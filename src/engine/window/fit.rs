//! Whether each client is known to fit its saved window.

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    sync::Arc,
};

use super::{problems::Problem, query::Query, verdict::CheckedWindow};
use crate::{
    analysis::txn_window::{advice::Solution, inputs::InputName, millis::Millis, sources::Origin},
    base::sort::sorted_unique,
    input::{
        client::{LayeredClient, Override},
        document::ClientIdentity,
    },
    kafka::key,
};

#[derive(Default)]
pub(crate) struct WindowFits {
    /// The names of the pipelines that were checked.
    pub(crate) pipelines: HashSet<String>,
    pub(crate) clients: HashMap<Arc<ClientIdentity>, ClientFit>,
}

/// The result of one producer's saved window.
#[derive(Clone)]
pub(crate) struct ClientFit {
    pub(crate) pipeline: String,
    /// The display path of the writer's file.
    pub(crate) path: String,
    pub(crate) fit: Fit,
    /// The saved pause, and the part of it that the client's own limits allow.
    pub(crate) pause: Option<(Millis, Millis)>,
    /// Whether the client is known to have those limits, so that a warning reports them.
    pub(crate) gives_up_sooner: bool,
    /// The files of the consumers that count as the input of a loop or a listener.
    pub(crate) inputs: Vec<String>,
    /// The `group.id` of each, which identifies it after its file is renamed.
    pub(super) groups: Vec<String>,
    /// Whether nobody has named the input among those.
    pub(super) has_possible_inputs: bool,
    pub(super) problems: Vec<Problem>,
    /// Whether the window covers this code only because nothing else loads the file that its `id` names.
    pub(crate) is_only_loader: bool,
}

impl ClientFit {
    pub(super) fn new(pipeline: &str, fit: Fit, window: &CheckedWindow<'_>) -> Self {
        let pauses = window.solutions.iter().map(|solution| {
            let saved = solution.answer().inputs.restart;
            (saved, solution.pause_limits.as_ref().map_or(saved, |reached| reached.longest_pause))
        });

        let gives_up_sooner = window.gives_up_sooner();

        let query = window.newest();
        let inputs = if query.is_for_loop() {
            sorted_unique(query.consumers().map(|consumer| consumer.own_file().to_owned()))
        } else {
            Vec::new()
        };
        let groups = query.consumers().filter_map(|consumer| consumer.configured.last(key::GROUP_ID.name()));
        let problems = window.solved().flat_map(|(query, solution)| {
            [query.problems_of_timeout(solution), Problem::of_limits(solution)].concat()
        });

        let path = query.writer().map_or_default(|writer| writer.configured.source().name().into());
        Self {
            pipeline: pipeline.into(),
            path,
            fit,
            pause: pauses.min(),
            gives_up_sooner,
            inputs,
            groups: groups.map(|entry| entry.marked_value().to_owned()).collect(),
            has_possible_inputs: query.consumers().any(|consumer| consumer.is_only_possible),
            problems: problems.collect(),
            is_only_loader: false,
        }
    }

    /// Returns the files of the possible inputs that a change adds to the `old` ones. A file that replaces another is none.
    pub(crate) fn added_inputs(&self, old: &Self) -> Vec<&String> {
        if !self.has_possible_inputs || self.inputs.len() <= old.inputs.len() {
            return Vec::new();
        }
        self.inputs.iter().filter(|file| !old.inputs.contains(file)).collect()
    }

    /// Whether the window now names another consumer than the one that the `old` window named.
    pub(crate) fn names_other_input(&self, old: &Self) -> bool {
        let is_named = |fit: &Self| !fit.inputs.is_empty() && !fit.has_possible_inputs;
        let is_same = self.inputs.iter().any(|file| old.inputs.contains(file))
            || self.groups.iter().any(|group| old.groups.contains(group));
        is_named(self) && is_named(old) && !is_same
    }

    /// Whether an added possible input has one of the problems with these `names`, and the `old` window had all others.
    pub(crate) fn only_added_inputs_cause(&self, names: &BTreeSet<String>, old: &Self) -> bool {
        let added = self.added_inputs(old);
        let (of_added, others): (Vec<_>, Vec<_>) =
            self.problems.iter().filter(|problem| names.contains(&problem.name)).partition(|problem| {
                problem.possible_input.as_ref().is_some_and(|file| added.contains(&file))
            });

        !of_added.is_empty() && others.iter().all(|problem| old.problems.contains(problem))
    }
}

#[derive(Clone)]
pub(crate) enum Fit {
    Fits,
    /// Only an outside source, or an override that fits, may change this input.
    FitsAsWritten(InputName),
    /// A finding or an error gives the reason.
    Rejected,
    /// These overrides may set a timeout that does not fit, or an unknown one. The shortest comes first.
    Overridden(Vec<Override>),
    UnknownTimeout,
    /// Another input is missing or uncertain, for this reason.
    UnknownInput(String),
    /// The pipeline does not select the client.
    NotSelected,
}

impl Fit {
    /// Judges a client whose known inputs pass on every release.
    pub(super) fn of_passing(window: &CheckedWindow<'_>, client: Option<&LayeredClient>) -> Self {
        let unfit = unfit_overrides(window, client);
        if !unfit.is_empty() {
            return Self::Overridden(unfit);
        }
        if window.solved().all(|(query, solution)| is_timeout_unknown(query, solution)) {
            return Self::UnknownTimeout;
        }
        let Some(input) = first_uncertain_input(window) else { return Self::Fits };

        // The overrides are known to fit by now.
        let sources: Vec<_> = client.into_iter().flat_map(LayeredClient::unread_sources).collect();
        if !sources.is_empty() && sources.iter().all(|source| source.is_outside || source.is_override) {
            Self::FitsAsWritten(input)
        } else {
            Self::UnknownInput(format!("the {} is unknown", input.description()))
        }
    }

    /// Returns the reason why the window was not checked, or `None` if it was.
    pub(crate) fn describe_gap(&self, pipeline: &str) -> Option<String> {
        let reason = match self {
            Self::Fits | Self::Rejected => return None,
            Self::Overridden(lines) => {
                let file = lines.first()?.at.source.file_name().escape_debug();
                match lines[0].number.map(Millis::new) {
                    Some(timeout) => format!("{file} may set the timeout to {timeout}, which does not fit"),
                    None => format!("{file} may override the timeout"),
                }
            }
            Self::UnknownTimeout => {
                "the timeout is unknown; write it in the client's files, or save it as `timeout`".into()
            }
            Self::FitsAsWritten(input) => format!("the {} is unknown", input.description()),
            Self::UnknownInput(reason) => reason.clone(),
            Self::NotSelected => {
                "its file no longer configures this producer; name the producer's file in the pipeline".into()
            }
        };
        Some(format!("pipeline {pipeline}: {reason}"))
    }
}

/// Returns the overrides whose timeout is unknown or does not fit on some release, the shortest first.
fn unfit_overrides(window: &CheckedWindow<'_>, client: Option<&LayeredClient>) -> Vec<Override> {
    let fits = |line: &Override| {
        window.solved().all(|(_, solution)| {
            let Some(timeout) = line.number.map(Millis::new) else { return false };
            solution.fitting_range().is_some_and(|[from, to]| (from..=to).contains(&timeout))
        })
    };

    let overrides = client.into_iter().flat_map(|client| &client.overrides);
    let unfit = overrides.filter(|line| line.key == key::TRANSACTION_TIMEOUT_MS.name() && !fits(line));
    let mut unfit: Vec<_> = unfit.cloned().collect();
    unfit.sort_by_key(|line| line.number.unwrap_or(i64::MAX));
    unfit
}

/// Whether the files give no timeout, or a file that was not applied may replace it. An outside source does not count.
fn is_timeout_unknown(query: &Query, solution: &Solution) -> bool {
    let answer = solution.answer();
    if answer.judgement.is_none() {
        return true;
    }
    // A timeout from a flag or the pipeline does not depend on the files.
    if answer.origin(InputName::Timeout).is_some_and(Origin::is_override) {
        return false;
    }

    let Some(client) = query.owner().and_then(|owner| owner.configured.layered()) else { return false };
    client.layers.iter().any(|layer| {
        layer.open_keys.is_some()
            && layer.is_open_for(key::TRANSACTION_TIMEOUT_MS.name())
            && layer.open.iter().all(|source| !source.is_override)
    })
}

/// Returns an input that depends on settings that were not read, or else the poll interval if the newest release lacks it.
fn first_uncertain_input(window: &CheckedWindow<'_>) -> Option<InputName> {
    if let Some((input, _)) = window.solved().find_map(|(_, solution)| solution.answer().unread.first()) {
        return Some(*input);
    }

    let (newest, _) = window.solved().next_back()?;
    lacks_poll_interval(newest).then_some(InputName::MaxPollInterval)
}

/// Whether a consumer's poll interval may bound the window but is unknown.
fn lacks_poll_interval(query: &Query) -> bool {
    let Some(owner) = query.owner() else { return false };

    query.request.sources.get(InputName::MaxPollInterval).is_none()
        && query.request.notes.iter().any(|note| note.about == Some(InputName::MaxPollInterval))
        // The interval of Streams is not an input, and a note about it may be a finding.
        && owner.poll_interval(query.request.client).is_none()
}
