//! The reasons why no command edits a client's timeout, wherever the edit would go.

use super::{participant::Participant, query::Query, sizer::Sizer};
use crate::{
    analysis::txn_window::advice::Solution,
    input::client::{EvidenceLevel, Override},
    kafka::key,
};

pub(super) enum Obstacle {
    /// A line of the project may decide the timeout instead, so following the advice by hand may not help either.
    Replaced(String),
    Other(String),
}

impl Obstacle {
    pub(super) fn of(query: &Query, solution: &Solution, sizer: &Sizer<'_>) -> Option<Self> {
        let owner = query.owner()?;
        if let Some(line) = owner.timeout_override().or(query.override_elsewhere(key::TRANSACTION_TIMEOUT_MS))
        {
            let place = format!("{}:{}", line.at.source.name(), line.at.line());
            return Some(Self::Replaced(format!(
                "{place} may override it, so change or remove that line too if production uses it"
            )));
        }

        if let Some((input, _)) = solution.answer().unread.first() {
            return Some(Self::Other(format!("the {} is uncertain; set it yourself", input.description())));
        }
        if let Some(entry) = owner.timeout_entry(query.request.client)
            && let Some(reason) = sizer.why_optional(entry.source(), owner)
        {
            return Some(Self::Replaced(format!("{reason}; move its timeout to another file")));
        }

        if solution.has_given_timeout() {
            return Some(Self::Other(
                "the advice is for a timeout that was given, and not the client's own".into(),
            ));
        }
        if query.evidence != EvidenceLevel::Observed {
            let reason = query.evidence.reason().unwrap_or("the client belongs to a test");
            return Some(Self::Other(format!("{reason}; set it yourself")));
        }
        if owner.configured.identity().rendered.is_some() {
            return Some(Self::Other(
                "the client comes from a rendered chart or overlay; set it yourself".into(),
            ));
        }

        // A worker can run connectors that no file beside it shows.
        if query.connector_on_owning_worker().is_some() && solution.lowers_timeout() {
            return Some(Self::Other(
                "the edit would shorten the timeout of all connectors of this worker".into(),
            ));
        }

        owner.obstacle_in_files(query).map(Self::Other)
    }

    pub(super) fn reason(&self) -> &str {
        let (Self::Replaced(reason) | Self::Other(reason)) = self;
        reason
    }
}

impl Participant {
    /// Returns a line that may set the timeout instead of the client's files, such as a variable in a start script.
    pub(crate) fn timeout_override(&self) -> Option<&Override> {
        self.configured
            .layered()?
            .overrides
            .iter()
            .find(|line| line.key == key::TRANSACTION_TIMEOUT_MS.name())
    }

    fn obstacle_in_files(&self, query: &Query) -> Option<String> {
        if self.configured.is_utf16() {
            return Some("the file is UTF-16, so the client reads none of its keys; save it as UTF-8".into());
        }

        let declared = self.configured.declared()?;
        let entry = self.timeout_entry(query.request.client)?;
        let later_files = declared.files.iter().rev().take_while(|layer| !layer.is_own);
        let name = later_files.map(|layer| layer.file.name()).find(|name| entry.source().name() == *name)?;
        Some(format!("the shared file {name} is loaded later, and would override it"))
    }
}
