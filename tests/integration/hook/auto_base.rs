//! `--diff-base auto` under the variables of each CI system.

use std::process::Command;

use serde_json::{Value, json};

use super::CLIENT;
use crate::project::{Project, Run};

const FILE: &str = "producer.properties";
const STRONG: &str = "bootstrap.servers=k:9092\nacks=all\n";
/// A plain run accepts this file, so only a comparison blocks it.
const LOSS: &str = "bootstrap.servers=k:9092\nacks=all\nenable.idempotence=false\n";
const NO_COMMIT: &str = "0000000000000000000000000000000000000000";

/// A checkout whose last two commits lose a guarantee and then change a note. `origin/main` is the commit before them.
struct Job {
    project: Project,
    base: String,
    head: String,
}

impl Job {
    fn new() -> Self {
        let project = Project::with(&[
            CLIENT,
            (FILE, STRONG),
            ("old/producer.properties", "acks=1\nbootstrap.servers=old:9092\n"),
        ]);
        project.commit();
        project.git(&["update-ref", "refs/remotes/origin/main", "HEAD"]);
        for (name, text) in [(FILE, LOSS), ("notes.txt", "harmless\n")] {
            project.write(name, text);
            project.commit();
        }
        Self { base: commit(&project, "HEAD~2"), head: commit(&project, "HEAD"), project }
    }

    fn run(&self, variables: &[(&str, &str)]) -> Run {
        let mut command = self.project.command(&["--diff-base", "auto", "--format", "concise"]);
        Run::of(command.envs(variables.iter().copied()), b"")
    }

    fn github(&self, event: &str, reference: &str, mut payload: Value) -> Run {
        payload["repository"] = json!({ "default_branch": "main" });
        self.project.write(".git/event.json", payload.to_string());
        self.run(&[
            ("GITHUB_ACTIONS", "true"),
            ("GITHUB_EVENT_NAME", event),
            ("GITHUB_EVENT_PATH", ".git/event.json"),
            ("GITHUB_REF", reference),
            ("GITHUB_BASE_REF", "main"),
        ])
    }

    fn request(&self) -> Value {
        json!({ "pull_request": { "base": { "sha": self.base }, "head": { "sha": self.head } } })
    }

    fn gitlab(&self, variables: &[(&str, &str)]) -> Run {
        self.run(&[&[("GITLAB_CI", "true"), ("CI_DEFAULT_BRANCH", "main")], variables].concat())
    }

    fn jenkins(&self, variables: &[(&str, &str)]) -> Run {
        self.run(&[&[("JENKINS_HOME", "/var/jenkins")], variables].concat())
    }
}

fn commit(project: &Project, revision: &str) -> String {
    let mut git = Command::new("git");
    git.args(["--git-dir", ".git", "rev-parse", revision]).current_dir(project.path());
    Run::of(&mut git, b"").out.trim().into()
}

#[track_caller]
fn assert_compared(run: &Run) {
    run.assert_status(1);
    assert!(run.out.contains("guarantee-lost") && !run.out.contains("old/"), "{}", run.out);
}

#[track_caller]
fn assert_everything_counts(run: &Run) {
    run.assert_status(1);
    assert!(run.out.contains("old/") && run.err.contains("has no base"), "{}{}", run.out, run.err);
}

#[track_caller]
fn assert_refused(run: &Run, advice: &str) {
    run.assert_status(2);
    assert!(run.err.contains(advice), "{}", run.err);
}

#[test]
fn github_events_have_their_base() {
    let job = Job::new();
    let after_loss = commit(&job.project, "HEAD~1");

    assert_compared(&job.github("pull_request", "refs/pull/1/merge", job.request()));
    assert_compared(&job.github("pull_request", "refs/pull/1/merge", json!({})));
    assert_compared(&job.github("pull_request_target", "refs/heads/main", job.request()));
    assert_compared(&job.github(
        "merge_group",
        "refs/heads/q",
        json!({ "merge_group": { "base_sha": job.base } }),
    ));
    assert_compared(&job.github("push", "refs/heads/main", json!({ "before": job.base })));
    job.github("push", "refs/heads/main", json!({ "before": after_loss })).assert_status(0);

    // A branch stays red, and a tag cannot stand in for the default branch.
    job.project.git(&["tag", "origin/main"]);
    for event in ["push", "workflow_dispatch"] {
        assert_compared(&job.github(event, "refs/heads/topic", json!({ "before": after_loss })));
    }

    assert_everything_counts(&job.github("push", "refs/heads/main", json!({ "before": NO_COMMIT })));
    assert_everything_counts(&job.github("push", "refs/tags/v1", json!({ "before": NO_COMMIT })));
    assert_everything_counts(&job.github("workflow_dispatch", "refs/heads/main", json!({})));
    assert_everything_counts(&job.run(&[("GITHUB_ACTIONS", "true"), ("GITHUB_EVENT_NAME", "schedule")]));
    assert_refused(&job.github("issue_comment", "refs/heads/main", json!({})), "`issue_comment` is unknown");
}

#[test]
fn a_merged_request_is_not_blamed_for_its_target() {
    let job = Job::new();
    job.project.git(&["checkout", "-q", "--detach", &job.base]);
    job.project.write("other.txt", "harmless\n");
    job.project.commit();
    let head = commit(&job.project, "HEAD");
    job.project.git(&["checkout", "-q", "main"]);
    job.project.git(&["merge", "-q", "--no-edit", &head]);

    let payload = json!({ "pull_request": { "base": { "sha": job.base }, "head": { "sha": head } } });
    job.github("pull_request", "refs/pull/1/merge", payload).assert_status(0);
}

#[test]
fn a_request_that_is_not_checked_out_is_an_error() {
    let job = Job::new();
    job.project.git(&["checkout", "-q", &job.base]);
    assert_refused(
        &job.github("pull_request_target", "refs/heads/main", job.request()),
        "`pull_request_target`",
    );
}

#[test]
fn a_base_that_git_cannot_use_is_an_error() {
    let job = Job::new();
    let push = |before: &str| job.github("push", "refs/heads/main", json!({ "before": before }));
    assert_refused(&push(&"1".repeat(40)), "force push");

    job.project.git(&["checkout", "-q", "HEAD~1"]);
    assert_refused(&push(&job.head), "force push");

    job.project.git(&["update-ref", "-d", "refs/remotes/origin/main"]);
    assert_refused(&job.github("push", "refs/heads/topic", json!({})), "fetch all branches");

    job.project.write(".git/shallow", commit(&job.project, "HEAD"));
    assert_refused(&push(&job.base), "fetch-depth");
    assert_refused(&job.github("pull_request", "refs/pull/1/merge", job.request()), "fetch-depth");

    let other_owner = [("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1"), ("CI_COMMIT_BRANCH", "topic")];
    assert_refused(&job.gitlab(&other_owner), "safe.directory");
}

#[test]
fn gitlab_pipelines_have_their_base() {
    let job = Job::new();
    let after_loss = commit(&job.project, "HEAD~1");

    let request = [("CI_MERGE_REQUEST_IID", "1"), ("CI_MERGE_REQUEST_DIFF_BASE_SHA", &*job.base)];
    let with_target =
        |target| job.gitlab(&[&request[..], &[("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", target)]].concat());
    assert_compared(&with_target(""));
    with_target(&after_loss).assert_status(0);
    assert_compared(&job.gitlab(&[("CI_EXTERNAL_PULL_REQUEST_TARGET_BRANCH_SHA", &job.base)]));
    assert_everything_counts(&job.gitlab(&[("CI_COMMIT_TAG", "v1")]));

    let on = |branch, source, before| {
        job.gitlab(&[
            ("CI_COMMIT_BRANCH", branch),
            ("CI_PIPELINE_SOURCE", source),
            ("CI_COMMIT_BEFORE_SHA", before),
        ])
    };
    assert_compared(&on("topic", "push", &after_loss));
    for source in ["push", "parent_pipeline"] {
        assert_compared(&on("main", source, &job.base));
    }
    for source in ["push", "parent_pipeline", "schedule", "web"] {
        assert_everything_counts(&on("main", source, NO_COMMIT));
    }
    assert_refused(&on("main", "chat", NO_COMMIT), "`chat` is unknown");
}

#[test]
fn jenkins_builds_have_their_base() {
    let job = Job::new();
    let after_loss = commit(&job.project, "HEAD~1");
    let previous = |commit| ("GIT_PREVIOUS_SUCCESSFUL_COMMIT", commit);
    let primary = ("BRANCH_IS_PRIMARY", "true");

    assert_compared(&job.jenkins(&[("CHANGE_ID", "1"), ("CHANGE_TARGET", "main")]));
    assert_everything_counts(&job.jenkins(&[("TAG_NAME", "v1")]));
    assert_compared(&job.jenkins(&[primary, previous(&*job.base)]));
    assert_everything_counts(&job.jenkins(&[primary, ("GIT_COMMIT", &job.head)]));
    assert_refused(&job.jenkins(&[primary]), "GIT_COMMIT is not set");

    let topic = [("BRANCH_NAME", "topic"), previous(&*after_loss)];
    assert_refused(&job.jenkins(&topic), "git remote set-head");
    job.project.git(&["symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/main"]);
    assert_compared(&job.jenkins(&topic));

    job.project.git(&["update-ref", "refs/remotes/origin/main", "HEAD"]);
    for name in ["origin/main", "refs/heads/main", "refs/remotes/origin/main"] {
        assert_compared(&job.jenkins(&[("GIT_BRANCH", name), previous(&*job.base)]));
    }
}

#[test]
fn outside_a_job_only_a_branch_can_be_called_auto() {
    let job = Job::new();
    job.project.git(&["branch", "auto", &job.base]);
    assert_refused(&job.run(&[]), "GitHub Actions, GitLab or Jenkins");
    assert_compared(&job.project.run_line("--diff-base refs/heads/auto --format concise"));
}
