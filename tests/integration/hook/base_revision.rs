//! How `--diff-base` reads its base: paths, links, filters, submodules and partial checkouts.

use super::HOOK;
use crate::guarantees::{JAVA, pom};
use crate::project::{Project, Run};

const FILE: &str = "pay/producer.properties";
const STRONG: &str = "bootstrap.servers=k:1\nacks=all\n";
const OFF: &str = "bootstrap.servers=k:1\nacks=all\nenable.idempotence=false\n";
const FLAWED: &str = "bootstrap.servers=k:1\nacks=1\n";

fn hook_as_json() -> Vec<&'static str> {
    HOOK.split(' ').chain(["--format", "json"]).collect()
}

fn committed(text: &str) -> Project {
    let project = Project::with(&[(FILE, text), ("pom.xml", &pom("3.9.1")), ("docs/README.md", "Text.\n")]);
    project.commit();
    project
}

fn git(project: &Project, commands: &str) {
    commands.split("; ").for_each(|line| project.git(&line.split(' ').collect::<Vec<_>>()));
}

fn hook(project: &Project, directory: &str, paths: &[&str]) -> Run {
    Run::of(project.command(&hook_as_json()).args(paths).current_dir(project.path().join(directory)), b"")
}

#[track_caller]
fn assert_passes(run: &Run) {
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
}

#[track_caller]
fn assert_loses(run: &Run) {
    assert!(run.findings().iter().any(|found| found.starts_with("guarantee-lost")), "{}{}", run.out, run.err);
}

#[test]
fn a_path_outside_the_working_directory_is_compared() {
    let project = committed(STRONG);
    project.write(FILE, OFF);
    assert_loses(&hook(&project, "docs", &["../pay"]));
    let project = committed(FLAWED);
    git(&project, "mv pay books");
    assert_passes(&hook(&project, "docs", &["../books"]));
}

#[test]
#[cfg(unix)]
fn links_lead_to_the_old_content() {
    use std::os::unix::fs::symlink;
    let (project, outside) = (committed(STRONG), Project::new());
    symlink(project.path(), outside.path().join("link")).unwrap();
    symlink("../pay/producer.properties", project.path().join("docs/producer.properties")).unwrap();
    project.commit();
    project.write(FILE, OFF);
    assert_loses(&hook(&project, "", &[outside.path().join("link/pay").to_str().unwrap()]));
    assert_loses(&hook(&project, "", &["docs"]));
}

#[test]
fn files_that_no_commit_has_are_new() {
    let (project, outside) = (committed(STRONG), Project::with(&[(FILE, FLAWED)]));
    project.write("new/producer.properties", FLAWED);
    assert_passes(&project.run(&hook_as_json()));
    project.run_line("check --diff-base HEAD").assert_status(1);
    for path in ["new", outside.path().to_str().unwrap()] {
        assert_eq!(hook(&project, "", &[path]).status, 1, "{path}");
    }
}

#[test]
fn a_renamed_file_that_git_ignores_keeps_its_findings() {
    let project = committed(FLAWED);
    project.write(".gitignore", "pay\n");
    project.commit();
    git(&project, "mv pay books");
    assert_passes(&project.run(&hook_as_json()));
}

#[test]
#[cfg(unix)]
fn the_base_is_read_through_its_filter() {
    let project = committed("");
    project.git(&["config", "filter.mask.clean", "sed 's/^/#/'"]);
    project.git(&["config", "filter.mask.smudge", "sed 's/^#//'"]);
    project.write(".gitattributes", "*.properties filter=mask\n");
    project.write(FILE, FLAWED);
    project.commit();
    project.write(FILE, format!("{FLAWED}linger.ms=7\n"));
    assert_passes(&project.run(&hook_as_json()));
    project.write(FILE, STRONG);
    project.commit();
    project.write(FILE, OFF);
    assert_loses(&project.run(&hook_as_json()));
    git(&project, "config filter.mask.smudge false");
    project.run(&hook_as_json()).assert_status(2);
}

#[test]
#[cfg(unix)]
fn the_base_is_read_with_its_own_attributes() {
    let mask = "/producer.properties filter=mask\n";
    for (before, after, moves) in [("", mask, false), (mask, "", false), (mask, mask, true)] {
        for (old, new) in [(FLAWED, FLAWED), (STRONG, OFF)] {
            let project = committed("");
            project.write("smudge.sh", "sed 's/^.//'\n");
            project.git(&["config", "filter.mask.clean", "sed 's/^/#/'"]);
            project.git(&["config", "filter.mask.smudge", "sh smudge.sh"]);
            project.write("pay/.gitattributes", before);
            project.write(FILE, format!("client.id=payments-ledger\n{old}"));
            project.commit();
            project.write("pay/.gitattributes", after);
            project.write(FILE, format!("client.id=payments-ledger\n{new}\n"));
            git(&project, if moves { "mv pay books; add ." } else { "add ." });
            let index = || std::fs::read(project.path().join(".git/index")).unwrap();
            let staged = index();
            let run = project.run(&hook_as_json());
            if old == new {
                assert_passes(&run);
            } else {
                assert_loses(&run);
            }
            assert_eq!(staged, index());
        }
    }
}

fn with_submodule(text: &str) -> Project {
    let project = Project::with(&[("lib/producer.properties", text), ("lib/pom.xml", &pom("3.9.1"))]);
    git(&project, "-C lib init -q; -C lib add .; -C lib commit -qm one");
    project.commit();
    project
}

#[test]
fn a_moved_submodule_is_compared_with_its_old_place() {
    let project = with_submodule(FLAWED);
    git(&project, "mv lib moved");
    assert_passes(&project.run(&hook_as_json()));
    assert_passes(&hook(&project, "", &["moved"]));
    git(&project, "clone -q moved second; add second");
    project.run(&hook_as_json()).assert_status(1);
    let project = with_submodule(STRONG);
    project.write("lib/producer.properties", OFF);
    git(&project, "mv lib moved; -C moved commit -qam two; add moved");
    assert_loses(&project.run(&hook_as_json()));
}

#[test]
fn a_submodule_without_its_base_commit_is_new_and_gets_a_warning() {
    for (text, status) in [(STRONG, 0), (FLAWED, 1)] {
        let project = with_submodule(text);
        git(&project, "-C lib commit -q --allow-empty -m two; commit -qam two");
        git(&project, "clone -q . ci; clone -q --no-local --depth 1 lib ci/lib");
        let mut command = project.command(&["check", "--diff-base", "HEAD~1"]);
        let run = Run::of(command.current_dir(project.path().join("ci")), b"");
        assert_eq!(run.status, status, "{}", run.err);
        assert!(run.err.contains("the submodule lib lacks its base commit"), "{}", run.err);
    }
}

#[test]
fn a_submodule_with_an_empty_git_directory_is_not_checked_out() {
    let project = with_submodule(STRONG);
    project.write(FILE, STRONG);
    git(&project, "add pay; commit -qm two; clone -q . ci");
    std::fs::create_dir(project.path().join("ci/lib/.git")).unwrap();
    assert_passes(&hook(&project, "ci", &[]));
}

#[test]
fn edits_that_git_does_not_watch_count_only_without_tracked() {
    for flag in ["--skip-worktree", "--assume-unchanged"] {
        let project = committed(STRONG);
        project.git(&["update-index", flag, FILE]);
        project.write(FILE, OFF);
        assert_passes(&project.run(&hook_as_json()));
        assert_loses(&project.run_line("check --diff-base HEAD --format json"));
    }
}

#[test]
fn a_submodule_counts_at_its_staged_commit_also_in_a_linked_work_tree() {
    let project =
        Project::with(&[("lib/a/producer.properties", FLAWED), ("lib/b/producer.properties", STRONG)]);
    git(&project, "-C lib init -q; -C lib add .; -C lib commit -qm one");
    project.commit();
    git(&project, "worktree add -q linked; clone -q lib linked/lib");
    let directory = project.path().join(".git/worktrees/linked");
    let run = || {
        let mut command = project.command(&hook_as_json());
        command.env("GIT_DIR", &directory).env("GIT_INDEX_FILE", directory.join("index"));
        Run::of(command.current_dir(project.path().join("linked")), b"")
    };
    project.write("linked/lib/b/producer.properties", OFF);
    project.write("linked/lib/c/producer.properties", FLAWED);
    assert_passes(&run());
    git(&project, "-C linked/lib commit -qam two");
    assert_passes(&run());
    git(&project, "-C linked add lib");
    assert_loses(&run());
}

#[test]
fn a_sparse_checkout_lacks_the_same_files_on_both_sides() {
    let project = committed(STRONG);
    project.write("common/Shared.java", "class Shared { static final String ACKS = \"all\"; }\n");
    project.write("pay/A.java", JAVA.replace("BODY", "p.put(\"acks\", Shared.ACKS);"));
    project.commit();
    git(&project, "sparse-checkout set --cone pay");
    project.write(FILE, format!("{STRONG}linger.ms=7\n"));
    assert_passes(&project.run(&hook_as_json()));
}

#[test]
fn a_saved_window_outside_a_sparse_checkout_is_left_out() {
    let project = committed(STRONG);
    project.write("orders/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=orders\n");
    project.write("cluster/server.properties", "node.id=1\nlog.dirs=/data\n");
    project.write(
        "ackward.toml",
        "client = '3.9.1'\n[[pipeline]]\nname = 'orders'\nproducer = 'orders/producer.properties'\n\
         broker = 'cluster/server.properties'\n[pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\n\
         restart = '1s'\nvisibility = '2m'\n",
    );
    project.commit();
    for (directory, has_gap) in [("pay", false), ("orders", true)] {
        git(&project, &format!("sparse-checkout set --cone {directory}"));
        project.write(FILE, format!("{STRONG}linger.ms=7\n"));
        assert_passes(&project.run(&hook_as_json()));
        let gaps = project.json("check")["not_checked"].to_string();
        assert_eq!(
            gaps.contains("cluster/server.properties, which is outside the sparse checkout"),
            has_gap,
            "{gaps}"
        );
    }
}

#[test]
#[cfg(unix)]
fn a_blobless_clone_fetches_the_base_or_fails() {
    let origin = committed(STRONG);
    origin.write(FILE, OFF);
    git(&origin, "commit -qam two; config uploadpack.allowFilter true");
    let [online, offline] = [Project::new(), Project::new()];
    for clone in [&online, &offline] {
        clone.git(&[
            "clone",
            "-q",
            "--filter=blob:none",
            &format!("file://{}", origin.path().display()),
            ".",
        ]);
    }
    assert_loses(&online.run_line("check --diff-base HEAD~1 --format json"));
    std::fs::remove_dir_all(origin.path().join(".git")).unwrap();
    let run = offline.run_line("check --diff-base HEAD~1");
    assert!(run.status == 2 && run.err.contains("git"), "{}", run.err);
}

#[test]
fn skipping_the_base_gives_the_result_of_a_full_comparison() {
    let project = committed(FLAWED);
    project.write("chart/templates/map.yaml", crate::guarantees::TEMPLATE);
    project.commit();
    project.write("docs/README.md", "Other text.\n");
    let run = || {
        ["json", "text", "markdown"].map(|format| {
            let run = project.run(&["check", "--diff-base", "HEAD", "--format", format]);
            (run.status, run.out, run.err)
        })
    };
    let skipped = run();
    project.write("pom.xml", pom("3.9.1") + "\n");
    assert_eq!(skipped, run());
}

#[test]
fn comparing_a_commit_with_itself_is_a_warning() {
    let settings = "bootstrap.servers=k:9092\nacks=all\n";
    let project = Project::with(&[super::CLIENT, ("producer.properties", settings)]);
    project.commit();
    let warns = |flags: &str| {
        let run = project.run_line(&format!("--quiet {flags}"));
        run.assert_status(0);
        run.err.contains("warning: nothing was compared")
    };

    project.write("report.md", "");
    assert!(warns("--diff-base main") && !warns("--diff-base HEAD"));

    project.write("new/producer.properties", settings);
    assert!(!warns("--diff-base main") && warns("--diff-base main --tracked"));

    project.write("producer.properties", format!("{settings}linger.ms=5\n"));
    assert!(!warns("--diff-base main --tracked") && warns("--diff-base main --staged"));

    project.git(&["checkout", "-q", "-b", "topic"]);
    project.commit();
    assert!(!warns("--diff-base main"));
}
