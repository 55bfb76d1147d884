//! The options that decide which results a run produces.

use std::sync::Arc;

use crate::{analysis::rows::Requirement, engine::notices::Detail, workspace::rendering::Renderer};

/// The options of a run that only the commands can set. They do not change once the run has started.
#[derive(Clone, Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "independent flags")]
pub(crate) struct RunOptions {
    pub(crate) required: Option<Arc<Requirement>>,
    /// The reason and the date for the entries that the run adds to a baseline.
    pub(crate) terms_of_new_entries: crate::analysis::suppress::Terms,
    pub(crate) fails_on_unchecked: bool,
    /// Whether to disregard the `baseline` of `ackward.toml`.
    pub(crate) ignores_baseline: bool,
    /// Whether to disregard the files that git does not track.
    pub(crate) tracked_only: bool,
    /// Whether to read those that it tracks from the index.
    pub(crate) reads_index: bool,
    /// Whether to resolve the guarantees of every client.
    pub(crate) lists_clients: bool,
    /// Whether only the findings that a base revision lacks are reported. Only then do rows and findings carry the
    /// facts that a comparison needs.
    pub(crate) has_base: bool,
    /// The commit before a push, if the base is another branch. The run also fails on what is new since that commit.
    #[cfg(feature = "system")]
    pub(crate) before_push: Option<String>,
    /// Whether a comparison lists the effective values that differ.
    pub(crate) lists_changes: bool,
    /// Whether the output is empty unless the change adds a problem.
    pub(crate) shows_only_new_problems: bool,
    pub(crate) detail: Detail,
    /// Whether the output itself says which clients have an assumed release, so that no note needs to.
    pub(crate) names_assumed_release: bool,
    /// Whether it also says that an order of loading was assumed.
    pub(crate) states_assumed_order: bool,
    pub(crate) purpose: Purpose,
    /// Runs Helm and Kustomize. Only `--render` sets it.
    pub(crate) renderer: Option<Arc<Renderer>>,
    /// Whether to find the line that costs a rendered client a guarantee, which takes further renders.
    pub(crate) finds_deciding_lines: bool,
    /// Whether it does so for a `yes` too.
    pub(crate) finds_lines_of_yes: bool,
    /// Whether to leave out the environments of a declared client that load none of the requested files.
    pub(crate) skips_other_environments: bool,
    /// Whether to search for overrides of the transaction timeout even if the project has no saved window.
    pub(crate) checks_timeout: bool,
}

/// The results that a run has to produce.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Purpose {
    #[default]
    Findings,
    /// The standing of each client under the requirements. No other rule runs.
    Standings,
    Both,
}
