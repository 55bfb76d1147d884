//! The facts that a team's requirements and exceptions add to a finding.

use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct PolicyFacts {
    /// The `message` of the finding's requirement.
    pub(crate) team_message: Option<Arc<str>>,
    /// Whether its requirement says `enforce = false`.
    pub(crate) is_unenforced: bool,
    /// Says that an exception for the finding has ended.
    pub(crate) ended_exception: Option<String>,
}

impl PolicyFacts {
    /// Returns the remarks with which the finding's message ends.
    pub(crate) fn remarks(&self) -> impl Iterator<Item = &str> {
        let unenforced = self.is_unenforced.then_some("not enforced");
        [unenforced, self.ended_exception.as_deref(), self.team_message.as_deref()].into_iter().flatten()
    }
}
