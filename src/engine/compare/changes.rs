//! Collects every kind of change since the base revisions, and reports them in order of precedence.

use std::{
    cell::LazyCell,
    collections::{BTreeSet, HashSet},
};

use super::{
    added_values::{compared_lines, report_added_values},
    base_pass::{BasePass, History},
    base_renders::UncomparedRenders,
    blame::report_changes,
    changed_files::{ChangedFile, changed_files, gained_settings},
    changed_lines::ChangedLines,
    client_pairs::Pairing,
    connection_changes::connection_changes,
    deleted_logins::deleted_logins,
    guarantee_changes::{ChangedClient, compare, newly_listed_clients},
    line_users::LineUsers,
    loss_report::LossReport,
    moved_mode::AddedModes,
    moved_release::MovedRelease,
    observed_peers::defer_to_observed_peers,
    offset_reset::OffsetReset,
    old_files::OldFiles,
    pipeline_exits::{PipelineExit, describe_exits, pipeline_exits},
    replica_changes::lowered_replicas,
    review::Comparison,
    weaker_lines::{WeakerLine, weaker_lines},
    window_changes::UncheckedWindow,
};
use crate::{
    analysis::{report::GateNotice, rows::ListedClient},
    engine::{pass::run::Pass, request::file_request::FileRequest},
};

/// A commit that the change is compared with, and how its clients correspond to the current ones.
pub(super) struct Base<'base, 'rows> {
    pub(super) pass: &'base BasePass,
    pub(super) pairing: &'rows Pairing<'rows>,
}

impl<'base> Base<'base, '_> {
    pub(super) fn files(&self, history: &History<'_>) -> OldFiles<'base> {
        OldFiles::new(self.pass, self.pairing.splits.clone(), history.git.top().into())
    }
}

/// The differences between the bases and the current revision, before any verdict.
pub(super) struct Changes {
    clients: Vec<ChangedClient>,
    newly_listed: Vec<ChangedClient>,
    /// The path and line of each weak value that a pair of rows accounts for.
    compared_lines: HashSet<(String, usize)>,
    windows: Vec<UncheckedWindow>,
    resets: BTreeSet<OffsetReset>,
    weaker_lines: BTreeSet<WeakerLine>,
    connections: BTreeSet<GateNotice>,
    exits: BTreeSet<PipelineExit>,
    moves: Vec<MovedRelease>,
}

impl Changes {
    /// `bases` has the base revision and, in a merge, the other parent. `inherited` pairs the rows of their merge base
    /// with those of the other parent.
    pub(super) fn find(
        bases: &[Base<'_, '_>],
        inherited: &[[&ListedClient; 2]],
        uncompared: &UncomparedRenders,
        lines: &ChangedLines<'_>,
        request: &FileRequest,
        pass: &Pass,
    ) -> Self {
        let Base { pass: old, pairing } = bases[0];
        let binding = pairing.binding_pairs();
        let theirs = bases.get(1).map_or(&[][..], |other| &other.pairing.pairs);

        let mut clients = compare(&binding, theirs, inherited);
        clients.retain(|ChangedClient { now, .. }| {
            now.identity.rendered.as_ref().is_none_or(|render| !uncompared.environments.contains(&render.id))
        });
        defer_to_observed_peers(&mut clients, &pairing.pairs);

        let mut newly_listed =
            newly_listed_clients(&pairing.pairs, [&old.pass.clients, &pass.clients], lines);
        defer_to_observed_peers(&mut newly_listed, &pairing.pairs);

        // In a merge, a client must have been in a pipeline of both parents.
        let exits = bases.iter().map(|base| pipeline_exits(&base.pairing.pairs, [&base.pass.pass, pass]));

        let files: Vec<_> =
            bases.iter().zip(lines.bases).map(|(base, old)| changed_files(base.pass, old, request)).collect();
        let with_files = || bases.iter().zip(&files);
        let fits = [&old.pass.fits, &pass.fits];
        Self {
            clients,
            newly_listed,
            compared_lines: compared_lines(&pairing.pairs),
            windows: binding
                .iter()
                .filter_map(|pair| UncheckedWindow::between(*pair, fits))
                .chain(UncheckedWindow::weakened(fits))
                .collect(),
            resets: binding.iter().filter_map(|pair| OffsetReset::between(*pair, lines)).collect(),
            weaker_lines: common(with_files().map(|(base, files)| weaker_since(base, files, pass))),
            connections: common(
                with_files()
                    .map(|(base, files)| connection_changes(base.pass, &base.pairing.pairs, files, pass)),
            ),
            exits: common(exits),
            moves: MovedRelease::find_all(
                bases.iter().map(|base| (base.pairing, &base.pass.request.lookup)),
                lines,
                &request.lookup,
            ),
        }
    }

    /// Adds the losses to the report of `pass`. `removed` has the clients of the applications that left a config
    /// repository.
    pub(super) fn report(
        self,
        removed: &[ChangedClient],
        old: &BasePass,
        lines: &ChangedLines<'_>,
        request: &FileRequest,
        pass: &mut Pass,
    ) -> Comparison {
        let weak_values = std::mem::take(&mut pass.weak_values);
        let writers: Vec<_> =
            pass.clients.iter().filter(|row| row.lines.mode.is_exactly_once()).cloned().collect();
        let mut report = LossReport::new(pass);

        // Few changes need the texts of their files.
        let files = LazyCell::new(|| changed_files(old, lines.base(), request));
        let gained = LazyCell::new(|| gained_settings(&files));
        let modes = LazyCell::new(|| AddedModes::of(&files, &writers, request));
        let clients = self.clients.iter().chain(removed).chain(&self.newly_listed);
        report_changes(
            clients,
            lines,
            &|setting| gained.get(setting).cloned(),
            &|client, old_file| modes.may_reach(client, old_file),
            &mut report,
        );

        let current_files = &*request.lookup.file_system;
        report_added_values(&weak_values, old, &self.compared_lines, lines.bases, current_files, &mut report);
        for window in self.windows {
            window.report(&mut report);
        }
        for reset in self.resets {
            reset.report(&mut report);
        }
        for moved in self.moves {
            moved.report(&mut report);
        }

        report.notices.extend(describe_exits(self.exits));
        report.notices.extend(self.connections);

        // These come last, because a weaker line gets a notice only if nothing else has reported it.
        report.add_weaker_lines(self.weaker_lines);
        Comparison { changed: self.clients, notices: report.finish(lines.base()), ..Comparison::default() }
    }
}

/// Returns the lines that are weaker than in a base. `files` are those that differ from it.
fn weaker_since(
    Base { pass: base, pairing }: &Base<'_, '_>,
    files: &[ChangedFile],
    now: &Pass,
) -> BTreeSet<WeakerLine> {
    let users = || LineUsers::new(&base.pass.clients, &now.clients, pairing);
    let mut lines = weaker_lines(files, users);
    lines.extend(lowered_replicas(files));
    lines.extend(deleted_logins(files, &base.pass, now, &pairing.pairs));
    lines
}

/// Returns the changes that are new to each base.
fn common<T: Ord>(by_base: impl Iterator<Item = BTreeSet<T>>) -> BTreeSet<T> {
    by_base
        .reduce(|ours, theirs| ours.into_iter().filter(|change| theirs.contains(change)).collect())
        .unwrap_or_default()
}
