//! `--diff-base auto`: takes the base from the variables of a CI system.
//!
//! A gate that compares nothing passes everything. So an event is without a base only if it is known to have none, and
//! any doubt is an error.

mod event;
mod github;
mod gitlab;
mod jenkins;

use std::path::Path;

use self::event::{EventBase, NoBase, open_repository, variable};
use crate::cli::{CliError, Terminal};

/// Returns the revision to compare with, or `None` if the event has no base.
pub(super) fn find(working_dir: &Path, terminal: &mut Terminal) -> Result<Option<String>, CliError> {
    let result = read_event(working_dir).and_then(|base| verify(base, working_dir, terminal));
    result.map_err(|NoBase(reason)| CliError::Unread(format!("--diff-base auto: {reason}")))
}

fn read_event(working_dir: &Path) -> Result<EventBase, NoBase> {
    if variable("GITHUB_ACTIONS").is_some() {
        return github::base(working_dir);
    }
    if variable("GITLAB_CI").is_some() {
        return gitlab::base();
    }
    // Jenkins sets `JENKINS_URL` only if it knows its address.
    if variable("JENKINS_URL").is_some() || variable("JENKINS_HOME").is_some() {
        return jenkins::base(working_dir);
    }
    Err(NoBase(
        "this is not a job of GitHub Actions, GitLab or Jenkins; name the base, as in --diff-base origin/main".into(),
    ))
}

/// Returns the revision of a base, if git can compare with it.
fn verify(base: EventBase, working_dir: &Path, terminal: &mut Terminal) -> Result<Option<String>, NoBase> {
    let (revision, must_be_ancestor) = match base {
        EventBase::Target(commit) => (commit, false),
        // The whole name, because a tag called `origin/main` would come first.
        EventBase::Branch(name) => (format!("refs/remotes/origin/{name}"), false),
        EventBase::Previous(commit) => (commit, true),
        EventBase::None(event) => {
            terminal.notice(&format!("{event} has no base, so every finding counts"));
            return Ok(None);
        }
    };

    let git = open_repository(working_dir)?;
    if git.is_shallow() && git.base(&revision).is_err() {
        return Err(NoBase(format!(
            "this shallow clone lacks the history back to {revision}; fetch all of it, with `fetch-depth: 0` on GitHub or `GIT_DEPTH: 0` on GitLab"
        )));
    }
    // The merge base would hide a correction that a force push dropped.
    if must_be_ancestor && !git.is_ancestor_of_head(&revision) {
        return Err(NoBase(format!(
            "the branch no longer contains its previous commit {revision}, as after a force push; review the change, and run this job once with a named base"
        )));
    }
    match git.base(&revision) {
        Ok(_) => Ok(Some(revision)),
        Err(error) => Err(NoBase(format!("{error}; fetch all branches of origin before this step"))),
    }
}
