//! Chooses the steps that remain for the clients which a piece of advice concerns, and adds them to its finding.

use super::{compliance::ClientPart, step::RemainingStep};
use crate::{
    analysis::rule::{
        advice::Clause,
        definition::{PolicyFlag, Rule},
        policy::Violation,
    },
    base::sort::sorted_unique,
    input::{client::Effect, document::Host},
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
    pub(crate) fn steps_after(&self, effect: Effect) -> Vec<RemainingStep> {
        match effect {
            Effect::AutoCommitOff => self.commit_steps(),
            Effect::TransactionalId if self.send_in_transactions() => vec![RemainingStep::UseOwnId],
            _ => vec![RemainingStep::usual_after(effect)],
        }
    }

    fn send_in_transactions(&self) -> bool {
        !self.own.is_empty() && self.own.iter().all(|client| client.sends_in_transactions())
    }

    /// Returns the way to commit of each kind of consumer that is not seen to commit.
    fn commit_steps(&self) -> Vec<RemainingStep> {
        match self.all_commit() {
            Some(true) => return Vec::new(),
            None => return vec![RemainingStep::CommitInCode],
            Some(false) => {}
        }

        let lacking = self.all().filter(|client| client.commits_offsets() == Some(false));
        sorted_unique(lacking.map(|client| match Host::of(client.part) {
            Some(Host::Flink) => RemainingStep::CommitOnCheckpoints,
            Some(Host::Quarkus) => RemainingStep::CommitInChannel,
            _ => RemainingStep::CommitInCode,
        }))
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

impl Violation {
    /// Removes a fix that would leave a consumer without any commit.
    pub(crate) fn withhold_fix_without_commits(&mut self, clients: &ConcernedClients<'_>) {
        let disables_auto_commit =
            self.corrections.iter().any(|one| one.is_in_fix && one.effect == Effect::AutoCommitOff);
        if self.finding.fix.is_none() || !disables_auto_commit {
            return;
        }

        // It may be unknown whether the consumers commit. An ordinary rule then keeps its fix, which says that the
        // code must commit. A requirement loses its fix, because the requirement would simply pass afterwards.
        if !clients.all_commit().unwrap_or(!Rule::reports_requirement(self.finding.rule)) {
            self.advise(Clause::NoFix("this consumer was not seen to commit its offsets"));
        }
    }

    /// Adds each remaining step to the help and to the title of the fix.
    pub(crate) fn name_remaining_steps(&mut self, clients: &ConcernedClients<'_>) {
        let steps = |only_of_fix: bool| {
            let corrections = self.corrections.iter().filter(|one| one.is_in_fix || !only_of_fix);
            sorted_unique(corrections.flat_map(|one| clients.steps_after(one.effect)))
        };
        let of_fix = steps(true);
        let of_help = if PolicyFlag::NamesStep.applies_to(&self.finding) { Vec::new() } else { steps(false) };

        for step in of_fix {
            self.advice.add_after_edit(Clause::Step(step), &mut self.finding);
        }
        for step in of_help {
            self.advise(Clause::Step(step));
        }
    }
}
