//! Keeps the paths that other clones lack out of `ackward.toml`, where they would fail every run. Their figures are saved instead.

use std::path::Path;

use super::options::Sizing;
use crate::{
    analysis::txn_window::{driver::Driver, inputs::InputName, quantity::Quantity, sources::Origin},
    base::vfs::Disk,
    engine::{
        request::ignore_rules::is_ignored_by_git,
        window::{Participant, Query, takes_precedence},
    },
    kafka::Role,
    workspace::git::{display_path, repository_root_in},
};

/// The files of one window that are not saved, and the figures that replace them.
#[derive(Default)]
pub(super) struct LocalFiles {
    /// The roles of the participants whose files are left out.
    pub(super) roles: Vec<Role>,
    pub(super) includes_measurements: bool,
    pub(super) figures: Vec<(InputName, Quantity)>,
    pub(super) warnings: Vec<String>,
}

impl Sizing {
    /// Says why other clones lack the file at an absolute path, if they do. `config` is the file that would name it.
    pub(super) fn why_local(&self, file: &Path, config: &Path) -> Option<String> {
        let name = display_path(file, &self.here);
        let directory = config.parent()?;
        let root = repository_root_in(&Disk, directory);

        // Without a repository, the search ends at the root of the file system.
        let has_repository = root.parent().is_some();
        if has_repository && !file.starts_with(root) {
            return Some(format!("{name} is outside the repository"));
        }
        if !has_repository && !file.starts_with(directory) {
            return Some(format!("{name} is outside the directory of {}", display_path(config, &self.here)));
        }

        is_ignored_by_git(file, directory, &Disk).then(|| format!("git ignores {name}"))
    }

    /// Finds the local files among the measurements of `query` and its `named` participants.
    pub(super) fn local_files(&self, query: &Query, named: &[&Participant], config: &Path) -> LocalFiles {
        let mut local = LocalFiles::default();

        for participant in named {
            let Some(reason) = self.why_local(&self.absolute(&participant.input.shown), config) else {
                continue;
            };
            local.roles.push(participant.role);

            let (inputs, result): (&[InputName], _) = match participant.role {
                Role::Consumer => (
                    &[InputName::MaxPollInterval],
                    "the pipeline leaves it out and does not check its isolation level, its session or a change of its poll interval",
                ),
                Role::Broker => (&[InputName::BrokerMax, InputName::Sweep], "only its figures are saved"),
                _ => (
                    &[InputName::CommitInterval],
                    "the pipeline leaves it out and does not check its settings",
                ),
            };
            local.figures.extend(inputs.iter().filter_map(|input| figure_from_files(query, *input)));
            local.warnings.push(format!("{reason}, so {result}"));
        }

        if let Some(sample) = &query.request.sample
            && let Some(reason) = self.why_local(&self.absolute(&sample.path), config)
        {
            local.includes_measurements = true;
            local
                .figures
                .extend(InputName::FLOOR.into_iter().filter_map(|input| measured_figure(query, input)));
            local.warnings.push(format!("{reason}, so only its figures are saved"));
        }
        local
    }
}

/// Returns the value that `check` would use for an input which the files supply, if it bounds the window.
fn figure_from_files(query: &Query, input: InputName) -> Option<(InputName, Quantity)> {
    let has_poll_loop = query.request.driver.is_none_or(Driver::has_input);
    if input == InputName::MaxPollInterval && !has_poll_loop {
        return None;
    }

    let (_, supplied) = query.supplied.iter().find(|(name, _)| *name == input)?;
    let given = query.request.sources.get(input).filter(|winner| winner.origin.is_override());
    match given {
        Some(given) if !takes_precedence(input, supplied.value, given.value) => Some((input, given.value)),
        _ => Some((input, supplied.value)),
    }
}

/// Returns the value that the window uses for an input which the measurements supply or raise.
fn measured_figure(query: &Query, input: InputName) -> Option<(InputName, Quantity)> {
    let used = query.request.sources.time(input)?;
    if let Some((bound, Origin::Measured(_))) = query.lower_bound(input)
        && bound > used
    {
        return Some((input, Quantity::Time(bound)));
    }

    let mut candidates = query.request.sources.candidates();
    let is_measured =
        candidates.any(|(name, candidate)| name == input && matches!(candidate.origin, Origin::Measured(_)));
    is_measured.then_some((input, Quantity::Time(used)))
}
