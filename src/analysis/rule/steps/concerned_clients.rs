//! Chooses the steps that remain for the clients which a piece of advice concerns, and adds them to its finding.

use super::{commits::step_to_commit, compliance::ClientPart};
use crate::{
    analysis::{
        finding::{Clause, Finding, RemainingStep},
        rule::definition::{PolicyFlag, Rule},
    },
    base::sort::sorted_unique,
    input::client::RiskyChange,
};

/// The clients that get a corrected setting.
pub(crate) struct ConcernedClients<'a> {
    /// The clients that have the finding.
    pub(crate) own: Vec<ClientPart<'a>>,
    /// The other clients that read the corrected file, such as one in code that loads it.
    pub(crate) others: Vec<ClientPart<'a>>,
}

impl<'a> ConcernedClients<'a> {
    pub(crate) fn only(client: ClientPart<'a>) -> Self {
        Self { own: vec![client], others: Vec::new() }
    }

    /// Returns the steps that an effect leaves. There are none if every client is seen to comply.
    pub(crate) fn steps_after(&self, effect: RiskyChange) -> Vec<RemainingStep> {
        match effect {
            RiskyChange::AutoCommitOff => self.commit_steps(),
            RiskyChange::TransactionalId if self.send_in_transactions() => vec![RemainingStep::UseOwnId],
            _ => vec![RemainingStep::usual_after(effect)],
        }
    }

    fn send_in_transactions(&self) -> bool {
        !self.own.is_empty() && self.own.iter().all(|client| client.sends_in_transactions())
    }

    /// Returns the way to commit of each kind of consumer that is not seen to commit.
    fn commit_steps(&self) -> Vec<RemainingStep> {
        let is_seen = self.all_commit().is_some();
        let of_unseen = self.own.iter().filter(|client| !is_seen && client.commits_offsets().is_none());
        let mut steps: Vec<_> = of_unseen.filter_map(|client| step_to_commit(client.part)).collect();

        for client in self.all() {
            let Some(commits) = client.commits_offsets() else { continue };
            // Listeners are not searched for their acknowledgements.
            steps.extend(
                step_to_commit(client.part).filter(|step| !commits || *step == RemainingStep::Acknowledge),
            );
        }
        sorted_unique(steps)
    }

    /// Returns the step of each poll loop that commits, but not in a transaction. Its call may be the wrong one.
    fn steps_of_loops_outside_transactions(&self) -> impl Iterator<Item = RemainingStep> {
        let loops =
            self.all().filter(|client| client.commits_offsets() == Some(true) && !client.sends_offsets());
        loops.filter_map(|client| step_to_commit(client.part)).filter(|step| step.is_for_poll_loop())
    }

    /// Whether every consumer commits its offsets without auto-commit, or `None` if its code is not in view.
    fn all_commit(&self) -> Option<bool> {
        let seen = self.all().filter_map(ClientPart::commits_offsets).min()?;

        // Code that loads a plain file speaks for that file. It says nothing about a container beside its own.
        let is_unseen = |client: &ClientPart<'_>| {
            client.may_consume() && !client.part.is_whole_file() && client.commits_offsets().is_none()
        };
        (!seen || !self.own.iter().any(is_unseen)).then_some(seen)
    }

    fn all(&self) -> impl Iterator<Item = ClientPart<'a>> {
        self.own.iter().chain(&self.others).copied()
    }
}

impl Finding {
    /// Removes a fix that would leave a consumer without any commit.
    pub(crate) fn withhold_fix_without_commits(&mut self, clients: &ConcernedClients<'_>) {
        let disables_auto_commit = self
            .corrections
            .iter()
            .any(|correction| correction.is_in_fix && correction.effect == RiskyChange::AutoCommitOff);
        if self.fix.is_none() || !disables_auto_commit {
            return;
        }

        // It may be unknown whether the consumers commit. An ordinary rule then keeps its fix, which says that the
        // code must commit. A requirement loses its fix, because the requirement would simply pass afterwards.
        if !clients.all_commit().unwrap_or(!Rule::reports_requirement(self.rule)) {
            self.advise(Clause::NoFix("this consumer was not seen to commit its offsets"));
        }
    }

    /// Adds each remaining step to the help and to the title of the fix.
    pub(crate) fn name_remaining_steps(&mut self, clients: &ConcernedClients<'_>) {
        let doubts_calls = PolicyFlag::OffsetsInTransaction.applies_to(self);
        let steps = |only_of_fix: bool| {
            let mut steps = Vec::new();
            for correction in
                self.corrections.iter().filter(|correction| correction.is_in_fix || !only_of_fix)
            {
                steps.extend(clients.steps_after(correction.effect));
                if doubts_calls && correction.effect == RiskyChange::AutoCommitOff {
                    steps.extend(clients.steps_of_loops_outside_transactions());
                }
            }
            // The step that also speaks of listeners includes the one for a plain loop.
            if steps.contains(&RemainingStep::CommitInLoopBesideListeners) {
                steps.retain(|step| *step != RemainingStep::CommitInJavaLoop);
            }
            sorted_unique(steps)
        };
        let of_fix = steps(true);
        let of_help = steps(false);

        if let Some(fix) = &mut self.fix {
            fix.steps.extend(of_fix.into_iter().map(Clause::Step));
        }
        for step in of_help {
            self.advise(Clause::Step(step));
        }
    }
}
