//! The quiet hook skips its passes if the record of an earlier one shows that a commit cannot matter. `series` has the
//! law that this changes no result, and `commits/shortcut.txt` has changes that reach further than they seem to.

mod series;

use std::{
    fs,
    path::{Path, PathBuf},
};

use super::{CLIENT, DELETED, stage};
use crate::project::{Project, Run};

const HOOK: &str = "check --staged --diff-base HEAD --quiet";
const SENDER: &str = "orders/src/main/java/orders/Sender.java";
const PRICES: &str = "orders/src/main/java/orders/Prices.java";
const LEVELS: &str = "common/src/main/java/common/Levels.java";
const DOCUMENT: (&str, &str) = ("README.md", "# The shop\nSet acks=1 in tests.\n");

/// Runs a command line in `directory`, and returns the number of its passes.
fn passes_in(directory: &Path, project: &Project, line: &str) -> usize {
    let arguments: Vec<_> = line.split_whitespace().collect();
    let log =
        Run::of(project.command(&arguments).current_dir(directory).env("ACKWARD_LOG", "debug"), b"").err;
    ["reading the current files", "reading the base revision"]
        .iter()
        .filter(|pass| log.contains(**pass))
        .count()
}

fn passes(project: &Project) -> usize {
    passes_in(project.path(), project, HOOK)
}

fn record_of(project: &Project) -> PathBuf {
    project.path().join(".git/ackward-record")
}

fn sender(package: &str, acks: &str) -> String {
    format!(
        "package {package};\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass Sender {{\n\
         Object open() {{\nvar settings = new java.util.Properties();\nsettings.put(\"bootstrap.servers\", \"k:1\");\n\
         settings.put(\"acks\", {acks});\nreturn new KafkaProducer<>(settings, keys, values);\n}}\n}}\n"
    )
}

fn constant(package: &str, class: &str, acks: &str) -> String {
    format!(
        "package {package};\npublic class {class} {{\npublic static final String SAFE = \"{acks}\";\n}}\n"
    )
}

fn prices(imports: &str, members: &str) -> String {
    format!("package orders;\n{imports}\nclass Prices {{\n{members}\n}}\n")
}

/// Commits a producer whose `acks` is a constant of another module, some files that no client needs, and `more`.
fn shop(more: &[(&str, &str)]) -> Project {
    let project = Project::with(&[
        CLIENT,
        (SENDER, &sender("orders", "common.Levels.SAFE")),
        (LEVELS, &constant("common", "Levels", "all")),
        (PRICES, &prices("", "")),
        ("README.md", "# Shop\n"),
        ("labels.yml", "bug: red\n"),
        ("labels.json", "{\"bug\": \"red\"}\n"),
        ("labels.config", "bug=red\n"),
        ("start.sh", "echo start\n"),
        ("page.ts", "show('Shop');\n"),
    ]);
    for (path, text) in more {
        project.write(path, text);
    }
    project.commit();
    project
}

/// Like [`shop`], after a run of the hook that has left a record.
#[track_caller]
fn recorded_shop(more: &[(&str, &str)]) -> Project {
    let project = shop(more);
    assert_eq!([passes(&project), passes(&project)], [1, 0]);
    project
}

#[test]
fn an_edit_that_no_client_depends_on_needs_no_pass_with_a_record_and_one_without() {
    let project = recorded_shop(&[]);
    let with_members = prices("import java.util.List;", "List<Integer> all;");
    let changes: [&[(&str, &str)]; 6] = [
        &[DOCUMENT],
        &[("README.md", DELETED), ("logo.png", "image")],
        &[(PRICES, &with_members)],
        &[("labels.yml", "bug: blue\n"), ("labels.json", "{}\n")],
        &[("start.sh", "echo stop\n")],
        &[("page.ts", "show('Sale');\n")],
    ];
    for change in changes {
        stage(&project, change);
        assert_eq!(passes(&project), 0, "{change:?}");
        fs::remove_file(record_of(&project)).unwrap();
        assert_eq!([passes(&project), passes(&project)], [1, 0], "{change:?}");
        project.commit();
    }

    stage(&project, &[("labels.config", "bug=blue\n")]);
    assert_eq!(passes(&project), 0);
}

#[test]
fn a_file_does_not_start_to_matter_because_it_was_compared() {
    let project = shop(&[]);
    stage(&project, &[("sizes.yml", "small: 1\n")]);
    assert_eq!(passes(&project), 2);
    project.commit();

    stage(&project, &[("sizes.yml", "small: 2\n")]);
    assert_eq!(passes(&project), 0);
}

#[test]
fn yaml_beside_a_chart_matters_once_it_has_a_key_of_that_chart() {
    let project = recorded_shop(&[
        ("chart/Chart.yaml", "name: shop\n"),
        ("chart/values.yaml", "image: shop\nproducer:\n  acks: all\n"),
    ]);
    stage(&project, &[("labels.yml", "bug: blue\nimages: green\n")]);
    assert_eq!(passes(&project), 0);
    stage(&project, &[("labels.yml", "image: green\n")]);
    assert_eq!(passes(&project), 2);
}

#[test]
fn the_search_for_the_limit_of_a_broker_makes_no_other_file_matter() {
    let producer = "bootstrap.servers=k:1\ntransactional.id=orders\ntransaction.timeout.ms=3600000\n";
    // The project is searched only if a loaded file mentions the limit.
    let code = sender("orders", "\"all\"") + "// See transaction.max.timeout.ms.\n";
    let project = recorded_shop(&[
        ("ledger/producer.properties", producer),
        (SENDER, &code),
        ("issues/labels.yml", "bug: red\n"),
    ]);
    stage(&project, &[("issues/labels.yml", "bug: blue\n")]);
    assert_eq!(passes(&project), 0);

    // Another search covers the directories of the producer.
    stage(&project, &[("labels.yml", "bug: blue\n")]);
    assert_eq!(passes(&project), 0);
    stage(&project, &[("labels.yml", "# TRANSACTION_MAX_TIMEOUT_MS\n")]);
    assert_eq!(passes(&project), 2);
}

#[test]
fn a_change_that_a_search_or_a_listing_may_notice_needs_both_passes() {
    let project = recorded_shop(&[
        ("chart/Chart.yaml", "name: shop\n"),
        ("chart/templates/a.txt", "a\n"),
        (".gitattributes", ""),
        ("empty/ackward.toml", ""),
    ]);
    let changes = [
        (LEVELS, constant("common", "Levels", "all") + "// consulted\n"),
        (PRICES, prices("", "// Kafka")),
        (PRICES, prices("", "String file = \"producer.properties\";")),
        (PRICES, prices("", "").replace("orders", "common")),
        (PRICES, DELETED.into()),
        ("orders/src/main/java/orders/Taxes.java", "package orders;\n".into()),
        ("labels.yml", "services:\n  bug: {}\n".into()),
        ("labels.yml", "min.insync.replicas: 2\n".into()),
        ("labels.config", "compression.type=lz4\nbatch.size=9\n".into()),
        ("page.ts", "show('Kafka');\n".into()),
        ("manual/start.md", "# A new directory\n".into()),
        ("chart/templates/notes.md", "A template\n".into()),
        (".gitattributes", "*.png binary\n".into()),
        ("empty/ackward.toml", "fail-on = 'never'\n".into()),
    ];
    let record = fs::read(record_of(&project)).unwrap();
    for (path, text) in changes {
        stage(&project, &[(path, &text)]);
        assert_eq!(passes(&project), 2, "{path}: {text}");
        project.git(&["reset", "-q", "--hard"]);
        fs::write(record_of(&project), &record).unwrap();
    }
}

#[test]
fn a_class_that_starts_to_use_or_extend_a_factory_matters() {
    let factory = sender("common", "level()").replace(
        "class Sender {\nObject open()",
        "public class Factory {\nString level() { return \"all\"; }\npublic Object open()",
    );
    let with_argument = factory.replace("open()", "open(String level)").replace(", level())", ", level)");
    let part = "common/src/main/java/common/Part.java";
    let caller = |acks: &str| {
        prices("import common.Factory;", &format!("Object client = new Factory().open(\"{acks}\");"))
    };
    let cases = [
        (
            &factory,
            part,
            "package common;\nclass Part extends Factory { String level() { return \"1\"; } }\n".to_owned(),
        ),
        (&with_argument, PRICES, caller("1")),
    ];
    for (factory, path, text) in cases {
        let project = recorded_shop(&[
            ("common/src/main/java/common/Factory.java", factory),
            (part, "package common;\nclass Part { String level() { return \"1\"; } }\n"),
        ]);
        stage(&project, &[(path, &text)]);
        assert_eq!(passes(&project), 2, "{text}");
    }
}

#[test]
fn a_line_that_only_the_comparison_reads_keeps_its_notice() {
    let project = recorded_shop(&[("topics.yml", "orders:\n  minInsyncReplicas: 2\n")]);
    stage(&project, &[("topics.yml", "orders:\n  minInsyncReplicas: 1\n")]);
    assert!(project.run_line(HOOK).err.contains("lowers min.insync.replicas from 2 to 1"));
}

#[test]
fn a_blocked_commit_stays_blocked_and_its_reversal_needs_no_pass() {
    let project = recorded_shop(&[]);
    stage(&project, &[(LEVELS, &constant("common", "Levels", "1"))]);
    assert_eq!([HOOK; 2].map(|line| project.run_line(line).status), [1, 1]);

    project.git(&["reset", "-q", "--hard"]);
    assert_eq!(passes(&project), 0);
}

#[test]
fn an_index_that_equals_the_recorded_tree_is_still_compared_with_head() {
    let project = recorded_shop(&[(LEVELS, &constant("common", "Levels", "1"))]);
    stage(&project, &[(LEVELS, &constant("common", "Levels", "all"))]);
    project.commit();

    stage(&project, &[(LEVELS, &constant("common", "Levels", "1"))]);
    project.run_line(HOOK).assert_status(1);
}

#[test]
fn a_commit_without_the_hook_can_make_a_file_matter() {
    let spare = "common/src/main/java/common/Spare.java";
    let project = recorded_shop(&[(spare, &constant("common", "Spare", "all"))]);
    stage(&project, &[(SENDER, &sender("orders", "common.Spare.SAFE"))]);
    project.commit();

    stage(&project, &[(spare, &constant("common", "Spare", "1"))]);
    project.run_line(HOOK).assert_status(1);
}

#[test]
fn a_file_that_is_only_announced_is_not_part_of_the_recorded_tree() {
    let project = shop(&[]);
    project.write("producer.properties", "bootstrap.servers=k:1\nacks=all\n");
    project.git(&["add", "-N", "producer.properties"]);
    assert_eq!([passes(&project), passes(&project)], [1, 0]);
    project.commit();

    stage(&project, &[("producer.properties", "bootstrap.servers=k:1\nacks=1\n")]);
    project.run_line(HOOK).assert_status(1);
}

#[test]
fn only_the_quiet_hook_keeps_a_record_and_only_for_its_own_options() {
    let project = shop(&[]);
    let others = [
        "check --quiet",
        "check --staged --diff-base HEAD",
        "check --tracked --diff-base HEAD --quiet",
        "check --staged --diff-base main --quiet",
        "check --staged --diff-base HEAD --quiet --format json",
        "check --staged --diff-base HEAD --quiet --render",
        "check --staged --diff-base HEAD --quiet .",
    ];
    for line in others {
        project.run_line(line);
        assert!(!record_of(&project).exists(), "{line}");
    }

    assert_eq!([passes(&project), passes(&project)], [1, 0]);
    for line in others.into_iter().chain([&*format!("{HOOK} --require acks-all")]) {
        assert_eq!(passes_in(project.path(), &project, line), 1, "{line}");
    }
}

#[test]
fn a_record_belongs_to_one_build() {
    let project = recorded_shop(&[]);
    let copy =
        project.path().join(".git").join(Path::new(env!("CARGO_BIN_EXE_ackward")).file_name().unwrap());
    // A link has the same size and time, and another thread that starts a process cannot hold it open for writing.
    fs::hard_link(env!("CARGO_BIN_EXE_ackward"), &copy)
        .or_else(|_| fs::copy(env!("CARGO_BIN_EXE_ackward"), &copy).map(drop))
        .unwrap();
    let before = fs::read(record_of(&project)).unwrap();

    let template = project.command(&[]);
    let mut command = std::process::Command::new(copy);
    command.args(HOOK.split(' ')).current_dir(project.path()).env_clear();
    command.envs(template.get_envs().filter_map(|(name, value)| Some((name, value?))));
    Run::of(&mut command, b"").assert_status(0);
    assert_ne!(fs::read(record_of(&project)).unwrap(), before);
}

#[test]
fn a_damaged_or_unwritable_record_costs_only_a_pass() {
    let project = recorded_shop(&[]);
    let path = record_of(&project);
    let whole = fs::read(&path).unwrap();
    let mut altered = whole.clone();
    let digit = 8 + whole[8..].iter().position(|byte| (b'1'..b'9').contains(byte)).unwrap();
    altered[digit] += 1;

    for damaged in [&[][..], &whole[..whole.len() - 1], &altered] {
        fs::write(&path, damaged).unwrap();
        assert_eq!([passes(&project), passes(&project)], [1, 0]);
    }

    fs::remove_file(&path).unwrap();
    fs::create_dir(&path).unwrap();
    let run = project.run_line(HOOK);
    assert_eq!((run.status, &*run.out, &*run.err), (0, "", ""));
    assert_eq!(passes(&project), 1);
}

#[test]
fn two_hooks_can_run_at_once() {
    let project = shop(&[]);
    let runs = std::thread::scope(|scope| {
        [(); 2].map(|()| scope.spawn(|| project.run_line(HOOK))).map(|hook| hook.join().unwrap())
    });
    assert!(runs.iter().all(|run| run.status == 0 && run.err.is_empty()));
    assert_eq!(passes(&project), 0);
}

#[test]
fn a_record_holds_no_text_of_a_file() {
    let settings = "bootstrap.servers=broker-seven:1\nacks=${ORDER_LEVEL:all}\nssl.key.password=hunter-two\n";
    let code = sender("orders", "System.getenv().getOrDefault(\"ORDER_LEVEL\", \"all\")");
    let project = recorded_shop(&[("producer.properties", settings), (SENDER, &code)]);

    let record = String::from_utf8_lossy(&fs::read(record_of(&project)).unwrap()).to_lowercase();
    for text in ["broker-seven", "hunter-two", "order_level", "acks"] {
        assert!(!record.contains(text), "{text}");
    }
}

#[test]
fn a_run_with_a_message_or_status_2_leaves_no_record() {
    let oversized = sender("mail", "\"all\"") + &"// filler\n".repeat(110_000);
    let ended =
        "bootstrap.servers=k:1\n# ackward: ignore[idempotence-silently-off] until=2020-01-31 old\nacks=1\n";
    let cases =
        [(("mail/src/main/java/mail/Large.java", &*oversized), 2), (("producer.properties", ended), 0)];
    for (file, status) in cases {
        let project = shop(&[file]);
        stage(&project, &[DOCUMENT]);
        let run = project.run_line(HOOK);
        assert_eq!(
            (run.status, run.err.is_empty(), record_of(&project).exists()),
            (status, false, false),
            "{}",
            file.0
        );
    }
}

#[test]
fn a_new_finding_that_does_not_block_still_gets_its_notice_on_the_next_commit() {
    let file = "src/main/resources/application.yml";
    let policy = "client = '3.9.1'\nfail-on = 'error'\n";
    let project = shop(&[("ackward.toml", policy), (file, "spring.kafka.producer.acks: all\n")]);
    let ended =
        "# ackward: ignore[idempotence-silently-off] until=2020-01-31 old\nspring.kafka.producer.acks: 1\n";
    stage(&project, &[(file, ended)]);
    project.run_line(HOOK).assert_status(0);
    project.commit();

    stage(&project, &[DOCUMENT]);
    assert!(project.run_line(HOOK).err.contains("exception ended"));
}

#[test]
fn a_record_has_its_day_only_if_an_exception_can_end() {
    let has_day = |until: &str| {
        let text = format!(
            "bootstrap.servers=k:1\n# ackward: ignore[idempotence-silently-off] {until} old\nacks=1\n"
        );
        let record = fs::read(record_of(&recorded_shop(&[("producer.properties", &text)]))).unwrap();
        String::from_utf8_lossy(&record).contains("\"day\":\"")
    };
    assert_eq!(["until=9000-01-31", ""].map(has_day), [true, false]);
}

#[test]
fn the_checks_of_the_work_tree_run_with_a_record() {
    let project = recorded_shop(&[]);
    project.write("orders/.ackward.toml", "");
    assert!(project.run_line(HOOK).err.contains(".ackward.toml is not read"));

    fs::rename(project.path().join("orders/.ackward.toml"), project.path().join("orders/ackward.toml"))
        .unwrap();
    project.run_line(HOOK).assert_status(2);
}

#[test]
fn unstaged_and_untracked_files_need_no_pass() {
    let project = recorded_shop(&[]);
    project.write(LEVELS, constant("common", "Levels", "1"));
    project.write("notes/producer.properties", "acks=1\n");
    assert_eq!(passes(&project), 0);
}

#[test]
fn a_policy_that_git_does_not_track_is_read_again() {
    let project = shop(&[]);
    for (policy, passes) in
        [(project.path().join(".git/policy.toml"), 0), (project.path().join("policy.toml"), 1)]
    {
        let arguments: Vec<_> = HOOK.split(' ').chain(["--config", policy.to_str().unwrap()]).collect();
        fs::write(&policy, CLIENT.1).unwrap();
        project.run(&arguments).assert_status(0);
        let log = Run::of(project.command(&arguments).env("ACKWARD_LOG", "debug"), b"").err;
        assert_eq!(log.matches("reading the current files").count(), passes);

        fs::remove_file(&policy).unwrap();
        project.run(&arguments).assert_status(2);
    }
}

#[test]
fn a_submodule_that_gets_checked_out_is_read() {
    let project = shop(&[]);
    project.write("tools/ackward.toml", "client = 'none'\n");
    project.write("tools/producer.properties", "bootstrap.servers=k:1\nacks=all\n");
    for command in ["init -q", "add .", "commit -qm first"] {
        project.git(&["-C", "tools"].into_iter().chain(command.split(' ')).collect::<Vec<_>>());
    }
    project.commit();

    let [tools, away] = ["tools", ".git/away"].map(|name| project.path().join(name));
    fs::rename(&tools, &away).unwrap();
    fs::create_dir(&tools).unwrap();
    assert_eq!([passes(&project), passes(&project)], [1, 0]);

    fs::remove_dir(&tools).unwrap();
    fs::rename(&away, &tools).unwrap();
    project.run_line(HOOK).assert_status(2);
}

#[test]
fn a_file_that_a_sparse_checkout_gains_or_loses_needs_a_pass() {
    let project = recorded_shop(&[]);
    project.git(&["update-index", "--skip-worktree", LEVELS]);
    assert_eq!(passes(&project), 0);

    fs::remove_file(project.path().join(LEVELS)).unwrap();
    assert_eq!([passes(&project), passes(&project)], [1, 0]);
    project.write(LEVELS, constant("common", "Levels", "all"));
    assert_eq!(passes(&project), 1);
}

#[test]
fn a_pass_that_also_read_the_layout_of_its_base_leaves_no_record() {
    let project = shop(&[("producer.properties", "bootstrap.servers=k:1\nacks=all\n")]);
    stage(&project, &[("producer.properties", "bootstrap.servers=k:2\nacks=all\n")]);
    project.run_line(HOOK).assert_status(0);
    assert!(!record_of(&project).exists());
}

#[test]
fn a_skipped_run_empties_its_report() {
    let project = shop(&[]);
    let line = format!("{HOOK} --format text=.git/report.txt");
    project.run_line(&line).assert_status(0);
    project.write(".git/report.txt", "old");
    assert_eq!(passes_in(project.path(), &project, &line), 0);
    assert_eq!(project.read(".git/report.txt"), "");
}

#[test]
fn a_merge_gets_its_passes() {
    let project = recorded_shop(&[]);
    project.git(&["checkout", "-q", "-b", "notes"]);
    stage(&project, &[DOCUMENT]);
    project.commit();
    project.git(&["checkout", "-q", "main"]);
    project.git(&["merge", "-q", "--no-ff", "--no-commit", "notes"]);
    assert_eq!(passes(&project), 2);
}

#[test]
fn a_run_in_a_subdirectory_sees_a_change_outside_it() {
    let project = shop(&[]);
    let orders = project.path().join("orders");
    assert_eq!([(); 2].map(|()| passes_in(&orders, &project, HOOK)), [1, 0]);

    stage(&project, &[(LEVELS, &constant("common", "Levels", "1"))]);
    let arguments: Vec<_> = HOOK.split(' ').collect();
    Run::of(project.command(&arguments).current_dir(orders), b"").assert_status(1);
}

#[test]
fn the_files_of_an_untracked_package_are_compared() {
    let project = shop(&[]);
    project.write("orders/src/main/java/orders/fast/Sender.java", sender("orders.fast", "\"al\""));
    project.run_line("check --diff-base HEAD --quiet").assert_status(1);

    // Git lists the file that it no longer tracks, but not the new one beside it.
    let tracked = "orders/src/main/java/orders/fast/Rates.java";
    project.write(tracked, "package orders.fast;\nclass Rates {}\n");
    project.git(&["add", tracked]);
    project.git(&["commit", "-qm", "rates"]);
    project.git(&["rm", "-q", "--cached", tracked]);
    project.run_line("check --diff-base HEAD --quiet").assert_status(1);
}

#[cfg(unix)]
#[test]
fn a_document_behind_a_link_is_configuration() {
    let link = |project: &Project, target: &str| {
        let path = project.path().join("producer.properties");
        drop(fs::remove_file(&path));
        std::os::unix::fs::symlink(target, path).unwrap();
    };
    let strong = "bootstrap.servers=k:1\nacks=all\n";
    let project = shop(&[("a.md", strong), ("b.md", strong)]);
    link(&project, "a.md");
    project.commit();
    assert_eq!([passes(&project), passes(&project)], [1, 0]);

    for target in ["a.md", "b.md"] {
        link(&project, target);
        project.git(&["add", "."]);
        project.git(&["commit", "-q", "--allow-empty", "-m", "link"]);
        stage(&project, &[(target, &strong.replace("all", "1"))]);
        project.run_line(HOOK).assert_status(1);
        project.git(&["reset", "-q", "--hard"]);
    }
}

#[cfg(unix)]
#[test]
fn a_file_that_became_a_link_needs_a_pass() {
    let project = recorded_shop(&[("notes.md", "bug=red\n")]);
    let path = project.path().join("labels.config");
    fs::remove_file(&path).unwrap();
    std::os::unix::fs::symlink("notes.md", path).unwrap();
    project.commit();
    assert_eq!([passes(&project), passes(&project)], [1, 0]);

    // Under the name of its link, this text is a client.
    stage(&project, &[("notes.md", "compression.type=lz4\nbatch.size=9\n")]);
    assert_eq!(passes(&project), 2);
}
