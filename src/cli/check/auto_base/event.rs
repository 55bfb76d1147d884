//! The kinds of base and the access to variables, which the readers of all CI systems share.

use std::{env, path::Path};

use crate::workspace::git::Git;

/// The base of one event.
pub(super) enum EventBase {
    /// The commit that a request or a queue builds on. The run compares with its merge base.
    Target(String),
    /// A branch of the remote `origin`.
    Branch(String),
    /// The commit that the default branch had before. It must be an ancestor of the checked one.
    Previous(String),
    /// The event has no base. The text names the event.
    None(&'static str),
}

/// The reason why an event's base cannot be determined, with what to do about it.
pub(super) struct NoBase(pub(super) String);

pub(super) fn open_repository(working_dir: &Path) -> Result<Git, NoBase> {
    Git::at(working_dir).map_err(|error| {
        NoBase(format!(
            "{error}; run this in the checkout, and if another user owns that, add it to git's `safe.directory`"
        ))
    })
}

/// Returns the value of a variable, unless it is empty.
pub(super) fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}

pub(super) fn required_variable(name: &str) -> Result<String, NoBase> {
    variable(name).ok_or_else(|| NoBase(format!("{name} is not set; pass it to this step, or name the base")))
}

/// Returns the base of a push to the default branch. For the first push, both GitHub and GitLab give a hash of zeros.
pub(super) fn before_push(commit: String) -> EventBase {
    if commit.bytes().all(|digit| digit == b'0') {
        return EventBase::None("the first push");
    }
    EventBase::Previous(commit)
}

pub(super) fn unknown_event(name: &str) -> NoBase {
    NoBase(format!("the base of the event `{name}` is unknown; name the base, or check without one"))
}
