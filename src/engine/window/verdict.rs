//! Judges a client's window on all of its releases. Every command takes its verdict and its advice from here.

use super::{
    misfit::describe_remedy,
    proved::{ProvedProblem, TimeoutBounds},
    query::Query,
};
use crate::analysis::txn_window::{
    advice::{Advice, Solution},
    answer::SolveError,
    millis::Millis,
    note::Note,
};

/// One client's window with its verdict.
pub(crate) struct CheckedWindow<'a> {
    /// A query for each release, oldest first. There is at least one.
    pub(crate) queries: &'a [Query],
    /// A solution for each query, or none if an input is missing or invalid.
    pub(crate) solutions: Vec<Solution>,
    pub(crate) status: WindowStatus,
}

pub(crate) enum WindowStatus {
    Fits,
    /// The known values fit, but the note names a setting that could not be read.
    Uncertain(Note),
    /// The timeout fits, but the pause is known to reach one of the client's own limits.
    CutShort,
    Rejected,
    /// An input is missing or unknown. The others may still prove a problem.
    Incomplete(SolveError, Option<ProvedProblem>),
    Invalid(SolveError),
}

impl WindowStatus {
    /// Whether `--check` passes.
    #[cfg(feature = "system")]
    pub(crate) const fn passes(&self) -> bool {
        matches!(self, Self::Fits)
    }

    /// Whether the transaction is known not to survive the pause.
    pub(crate) const fn fails(&self) -> bool {
        self.rejects_timeout() || matches!(self, Self::CutShort)
    }

    /// Whether the timeout is known not to fit.
    pub(crate) const fn rejects_timeout(&self) -> bool {
        matches!(self, Self::Rejected | Self::Incomplete(_, Some(_)))
    }

    pub(crate) const fn proved_problem(&self) -> Option<ProvedProblem> {
        if let Self::Incomplete(_, proved) = self { *proved } else { None }
    }
}

impl<'a> CheckedWindow<'a> {
    pub(crate) fn judge(queries: &'a [Query]) -> Self {
        let solutions = match queries.iter().map(Query::solve).collect::<Result<Vec<_>, _>>() {
            Ok(solutions) => solutions,
            Err(error) => return Self { queries, solutions: Vec::new(), status: unsolved(queries, error) },
        };

        let unread = solutions.iter().find_map(|solution| solution.answer().unread.first());
        let status = if !solutions.iter().all(Solution::accepts_timeout) {
            WindowStatus::Rejected
        } else if let Some((_, note)) = unread {
            WindowStatus::Uncertain(note.clone())
        } else if solutions.iter().any(Solution::gives_up_sooner) {
            WindowStatus::CutShort
        } else {
            WindowStatus::Fits
        };
        Self { queries, solutions, status }
    }

    /// Returns the reason why the window has no solutions.
    pub(crate) const fn error(&self) -> Option<&SolveError> {
        match &self.status {
            WindowStatus::Incomplete(error, _) | WindowStatus::Invalid(error) => Some(error),
            WindowStatus::Fits
            | WindowStatus::Uncertain(_)
            | WindowStatus::CutShort
            | WindowStatus::Rejected => None,
        }
    }

    pub(crate) fn newest(&self) -> &'a Query {
        self.queries.last().expect("a window has a release")
    }

    pub(crate) fn solved(&self) -> impl DoubleEndedIterator<Item = (&'a Query, &Solution)> + Clone {
        self.queries.iter().zip(&self.solutions)
    }

    /// Returns the release whose advice counts, because one value has to suit them all.
    pub(crate) fn deciding(&self) -> Option<(&'a Query, &Solution)> {
        self.solved().max_by_key(|(_, solution)| solution.advice.length())
    }

    /// Returns the timeout to set, if the current one should change.
    pub(crate) fn new_timeout(&self) -> Option<Millis> {
        match self.deciding()?.1.advice {
            Advice::Set(timeout) => Some(timeout),
            Advice::Keep(_) | Advice::None => None,
        }
    }

    /// Names the code that may replace the timeout under a condition, so that the window is not said to fit.
    pub(crate) fn describe_unsized_code(&self) -> Option<String> {
        // A given timeout confirms the value.
        let (query, _) = self.deciding().filter(|(_, solution)| !solution.has_given_timeout())?;
        Some(format!("{} may override the timeout", query.unsized_code_place.as_ref()?))
    }

    /// Returns the change after which a rejected window fits.
    pub(crate) fn next_step(&self) -> Option<String> {
        let (query, solution) = self.deciding()?;
        if let Some(change) = solution.answer().input_to_change() {
            return Some(change);
        }

        let pipeline = query.pipeline.as_ref().map_or("", |located| &located.name);
        Some(describe_remedy(solution, self.new_timeout(), pipeline))
    }

    /// Whether the pause is known to reach a limit of the client on some release.
    pub(super) fn gives_up_sooner(&self) -> bool {
        self.solutions.iter().any(Solution::gives_up_sooner)
    }

    /// Whether the timeout fits on every release, once `new` is written. Only then are higher limits of any use.
    pub(crate) fn fits_with(&self, new: Option<Millis>) -> bool {
        !self.solutions.is_empty() && self.solutions.iter().all(|solution| solution.fits_with(new))
    }

    /// Whether a timeout suits this window. If none fits, the best available one does.
    pub(super) fn accepts(&self, timeout: Millis) -> bool {
        if matches!(self.status, WindowStatus::Incomplete(..)) {
            return self.queries.iter().all(|query| TimeoutBounds::of(query).problem_with(timeout).is_none());
        }

        let suits = |solution: &Solution| match solution.fitting_range() {
            Some(_) => solution.fits_with(Some(timeout)),
            None => solution.answer().window.recommended == Some(timeout),
        };
        self.new_timeout() == Some(timeout) || self.solutions.iter().all(suits)
    }
}

fn unsolved(queries: &[Query], error: SolveError) -> WindowStatus {
    if matches!(error, SolveError::Input(..)) {
        return WindowStatus::Invalid(error);
    }

    let mut incomplete = queries.iter().rev().filter(|query| !query.missing_inputs().is_empty());
    let proved = incomplete.find_map(ProvedProblem::of);
    WindowStatus::Incomplete(error, proved)
}
