//! Finds the base of an event of GitHub Actions, from its variables and its payload.

use std::{fs, path::Path};

use serde::Deserialize;

use super::event::{
    EventBase, NoBase, before_push, is_commit, open_repository, required_variable, unknown_event, variable,
};

/// The fields of an event's payload that decide the base. Each event has only some of them.
#[derive(Deserialize)]
struct Payload {
    before: Option<String>,
    pull_request: Option<PullRequest>,
    merge_group: Option<MergeGroup>,
    repository: Option<Repository>,
}

#[derive(Deserialize)]
struct PullRequest {
    base: Commit,
    head: Commit,
    merged: Option<bool>,
    merge_commit_sha: Option<String>,
}

#[derive(Deserialize)]
struct Commit {
    sha: String,
}

#[derive(Deserialize)]
struct MergeGroup {
    base_sha: String,
}

#[derive(Deserialize)]
struct Repository {
    default_branch: String,
}

pub(super) fn base(working_dir: &Path) -> Result<EventBase, NoBase> {
    let event = required_variable("GITHUB_EVENT_NAME")?;
    // A schedule runs only on the default branch, and GitHub documents no payload for it.
    if event == "schedule" {
        return Ok(EventBase::None("a scheduled run"));
    }

    let payload = read_payload()?;
    if let Some(request) = payload.pull_request {
        return base_of_request(request, &event, working_dir);
    }
    // GitHub documents an empty payload for some pull requests. A merged one has its target checked out.
    let reference = variable("GITHUB_REF").unwrap_or_default();
    if event == "pull_request" {
        if reference.starts_with("refs/heads/") {
            return Err(unknown_event(&event));
        }
        return Ok(EventBase::Branch(required_variable("GITHUB_BASE_REF")?));
    }
    if let Some(group) = payload.merge_group {
        return Ok(EventBase::Target(group.base_sha));
    }

    if reference.starts_with("refs/tags/") {
        return Ok(EventBase::None("a tag"));
    }
    let (Some(branch), Some(repository)) = (reference.strip_prefix("refs/heads/"), payload.repository) else {
        return Err(unknown_event(&event));
    };
    if branch != repository.default_branch {
        let previous = payload.before.filter(|hash| event == "push" && is_commit(hash));
        return Ok(EventBase::DefaultBranch { name: repository.default_branch, previous });
    }

    match (event.as_str(), payload.before) {
        ("push", Some(before)) => Ok(before_push(before)),
        ("workflow_dispatch", _) => Ok(EventBase::None("a manual run")),
        _ => Err(unknown_event(&event)),
    }
}

fn read_payload() -> Result<Payload, NoBase> {
    let path = required_variable("GITHUB_EVENT_PATH")?;
    let bytes = fs::read(&path).map_err(|error| NoBase(format!("{path}: {error}")))?;
    serde_json::from_slice(&bytes).map_err(|error| NoBase(format!("{path}: invalid event: {error}")))
}

fn base_of_request(request: PullRequest, event: &str, working_dir: &Path) -> Result<EventBase, NoBase> {
    let git = open_repository(working_dir)?;

    // GitHub checks out a merge into the target, which may have moved on since the payload's commit.
    if git.commit_named("HEAD^2").as_ref() == Some(&request.head.sha)
        && let Some(target) = git.commit_named("HEAD^1")
    {
        return Ok(EventBase::Target(target));
    }

    // After a squash or a rebase, only the commit of that merge is in the target.
    let merge = if request.merged == Some(true) { request.merge_commit_sha } else { None };
    let is_checked_out =
        [request.head.sha].iter().chain(&merge).any(|commit| git.is_ancestor_of_head(commit));

    // Without the base, as in a shallow clone, the advice to fetch it comes first.
    if git.base(&request.base.sha).is_ok() && !is_checked_out {
        let advice = if event == "pull_request" {
            "give the checkout no `ref`"
        } else {
            "use the event `pull_request` with its default checkout"
        };
        return Err(NoBase(format!(
            "the commit of the pull request is not checked out in this `{event}` job; {advice}"
        )));
    }
    Ok(EventBase::Target(request.base.sha))
}
