//! The quiet hook leaves out the files that a change cannot affect, and still prints what a whole comparison prints.
//! `commits/shortcut.txt` has the changes that reach further than they seem to.

mod generated;

use super::{CLIENT, DELETED, staged};
use crate::project::{Project, Run};

const HOOK: &str = "check --staged --diff-base HEAD --quiet";
const SENDER: &str = "orders/src/main/java/orders/Sender.java";
const PRICES: &str = "orders/src/main/java/orders/Prices.java";
const LEVELS: &str = "common/src/main/java/common/Levels.java";

/// Runs a command line, and returns whether it passed the change without a whole comparison.
fn takes_shortcut(project: &Project, line: &str) -> bool {
    let arguments: Vec<_> = line.split_whitespace().collect();
    let log = Run::of(project.command(&arguments).env("ACKWARD_LOG", "debug"), b"").err;
    log.contains("the change cannot affect") && !log.contains("comparing all files")
}

/// Asserts that a command line prints the same as with a path, which rules the shortcut out. Returns its run.
#[track_caller]
fn assert_equals_whole(project: &Project, line: &str, case: &str) -> Run {
    let run = project.run_line(line);
    let whole = project.run_line(&format!("{line} ."));
    // The command that accepts the change repeats the path.
    let without_command = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.starts_with("  ackward ")).map(str::to_owned).collect()
    };
    assert_eq!(
        (run.status, without_command(&run.out), &run.err),
        (whole.status, without_command(&whole.out), &whole.err),
        "{case}"
    );
    run
}

fn sender(package: &str, acks: &str) -> String {
    format!(
        "package {package};\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass Sender {{\n\
         Object open() {{\nvar settings = new java.util.Properties();\nsettings.put(\"bootstrap.servers\", \"k:1\");\n\
         settings.put(\"acks\", {acks});\nreturn new KafkaProducer<>(settings, keys, values);\n}}\n}}\n"
    )
}

fn levels(acks: &str) -> String {
    format!("package common;\npublic class Levels {{ public static final String SAFE = \"{acks}\"; }}\n")
}

/// Stages a change to a repository with a sender in `orders`, and three modules that are not connected to it.
fn beside_other_modules(before: &[(&str, &str)], after: &[(&str, &str)]) -> Project {
    let senders = ["orders", "billing", "mail", "search"]
        .map(|name| (format!("{name}/src/main/java/{name}/Sender.java"), sender(name, "\"all\"")));
    let mut files = vec![CLIENT, ("README.md", "# Shop\n"), (PRICES, "package orders;\nclass Prices {}\n")];
    files.extend(senders.iter().map(|(path, text)| (&**path, &**text)));
    files.extend(before);
    staged(&files, after)
}

/// Returns source code that is too large to be checked.
fn oversized(package: &str) -> String {
    sender(package, "\"all\"") + &"// filler\n".repeat(110_000)
}

#[test]
fn ordinary_changes_need_no_whole_comparison() {
    let with_field = sender("orders", "\"all\"").replace("class Sender {", "class Sender {\nint sent;");
    let changes: [&[(&str, &str)]; 7] = [
        &[],
        &[("README.md", "# The shop\nSet acks=1 in tests.\n")],
        &[("README.md", DELETED), ("logo.png", "image")],
        &[(PRICES, "package orders;\nclass Prices { int total; }\n"), ("README.md", "# The shop\n")],
        &[(PRICES, DELETED)],
        &[("orders/src/main/java/orders/tax/Rates.java", "package orders.tax;\nclass Rates {}\n")],
        &[(SENDER, &with_field)],
    ];
    for change in changes {
        assert!(takes_shortcut(&beside_other_modules(&[], change), HOOK), "{change:?}");
    }
}

#[test]
fn ordinary_policies_and_unstaged_changes_keep_the_shortcut() {
    let policy = "client = '3.9.1'\nexclude = ['old']\n[[require]]\nguarantees = ['acks-all']\nservices = ['mail']\n\
                  [[override]]\npaths = ['search/**']\nclient = '4.0.0'\n";
    let workflow = "on:\n  push:\n    paths-ignore: [README.md]\n";
    let before = [("ackward.toml", policy), (".github/workflows/ci.yml", workflow), ("notes.txt", "a\n")];
    let change = [("README.md", "# The shop\n"), (PRICES, "package orders;\nclass Prices { int total; }\n")];

    for change in [&change[..1], &change] {
        let project = beside_other_modules(&before, change);
        project.write("notes.txt", "unstaged\n");
        project.write("target/producer.properties", "acks=1\n");
        assert!(takes_shortcut(&project, HOOK), "{change:?}");
    }
}

#[test]
fn a_file_that_cannot_be_read_blocks_only_a_commit_that_can_reach_it() {
    let status = |path: &str, package: &str, change: (&str, &str)| {
        beside_other_modules(&[(path, &oversized(package))], &[change]).run_line(HOOK).status
    };
    let code = (PRICES, "package orders;\nclass Prices { int total; }\n");

    assert_eq!(status("mail/src/main/java/mail/Large.java", "mail", ("README.md", "# The shop\n")), 0);
    assert_eq!(status("mail/src/main/java/mail/Large.java", "mail", code), 0);
    assert_eq!(status("mail/src/main/java/mail/Large.java", "mail", ("start.sh", "echo\n")), 2);
    assert_eq!(status("orders/src/main/java/orders/Large.java", "orders", code), 2);
}

#[test]
fn untouched_tests_are_left_out_unless_one_may_have_a_suppression_comment() {
    // A test that is checked gets a new info, which takes the whole comparison.
    let takes_it_with = |comment: &str| {
        let test = format!("// {comment}\n{}", sender("common", "Levels.SAFE"));
        let before = [("common/src/test/java/common/Sender.java", &*test), (LEVELS, &*levels("all"))];
        takes_shortcut(&beside_other_modules(&before, &[(LEVELS, &levels("1"))]), HOOK)
    };
    assert!(takes_it_with("for backward compatibility"));
    assert!(!takes_it_with("checked by ackward"));
    assert!(!takes_it_with("checked by Ackward"));
}

#[test]
fn a_notice_comes_from_the_whole_comparison_although_no_client_changes() {
    let before = [
        ("ackward.toml", "client = '3.9.1'\nexclude = ['**/generated/**']\n"),
        (SENDER, &*sender("orders", "common.Levels.SAFE")),
        (LEVELS, &*levels("all")),
    ];
    let moved = [(LEVELS, DELETED), ("common/src/main/java/common/generated/Levels.java", &*levels("all"))];

    let project = beside_other_modules(&before, &moved);
    let run = project.run_line(HOOK);
    assert!(run.err.contains("gate weakened"), "{}", run.err);
    assert!(!takes_shortcut(&project, HOOK));
}

#[test]
fn a_summary_counts_the_clients_of_all_modules() {
    let project = beside_other_modules(&[], &[("README.md", "# The shop\n")]);
    let run = project.run_line("check --staged --diff-base HEAD");
    assert!(run.out.contains("4 producers"), "{}", run.out);
}

#[test]
fn a_connected_module_is_checked_even_if_no_code_names_it() {
    let pom = |name: &str, library: &str| {
        let id = |name| format!("<groupId>shop</groupId><artifactId>{name}</artifactId><version>1</version>");
        format!(
            "<project>{}<dependencies><dependency>{}</dependency></dependencies></project>",
            id(name),
            id(library)
        )
    };
    // The file that cannot be read shows whether its module is checked.
    let is_checked = |module: &str, changed: &str, libraries: [&str; 2]| {
        let large = format!("{module}/src/main/java/large/Large.java");
        let changed = format!("{changed}/src/main/java/changed/Part.java");
        let before = [
            (&*large, &*oversized("large")),
            (&*changed, "package changed;\n"),
            ("one/pom.xml", &*pom("one", libraries[0])),
            ("two/pom.xml", &*pom("two", libraries[1])),
        ];
        beside_other_modules(&before, &[(&changed, "package changed;\nclass Part {}\n")])
            .run_line(HOOK)
            .status
            == 2
    };

    assert!(!is_checked("one", "two", ["other", "other"]));
    assert!(is_checked("one", "two", ["two", "other"]));
    assert!(is_checked("one", "two", ["other", "one"]));
    assert!(is_checked("one", "one/inner", ["other", "other"]));
    assert!(is_checked("one/inner", "one", ["other", "other"]));
}

/// Each of these passes the smaller comparison or gets its output from it, but might not beside the other modules.
#[test]
fn a_change_that_other_modules_may_notice_is_compared_whole() {
    let prices = |members: &str| format!("package orders;\nclass Prices {{\n{members}\n}}\n");
    let with_kafka = |members: &str| prices(&format!("// Kafka\n{members}"));
    let with_import =
        |name: &str| format!("package orders;\nimport org.apache.kafka.{name};\nclass Prices {{}}\n");
    let variable = "void run() { environment.put(\"SPRING_KAFKA_PRODUCER_ACKS\", \"all\"); }";
    let marked = |members: &str| with_kafka(&format!("String key = \"bootstrap.servers\";\n{members}"));
    let client = sender("orders", "\"all\"");
    let env_file = "SPRING_KAFKA_BOOTSTRAP_SERVERS=k:1\n";

    let changes = [
        (SENDER, client.clone(), client.replace("return", "settings.put(\"linger.ms\", 5);\nreturn")),
        (SENDER, client.clone(), client.replace("return", "// ackward: ignore[no-such-rule] old\nreturn")),
        (PRICES, prices(""), with_kafka("")),
        (PRICES, with_kafka(""), marked("")),
        (PRICES, marked(""), marked("void add(Settings all) { all.put(\"bootstrap.servers\", key); }")),
        (PRICES, with_kafka(""), with_kafka("String file = \"producer.properties\";")),
        (PRICES, with_import("common.Node"), with_import("clients.producer.Producer")),
        (PRICES, prices(variable), prices(&format!("int total;\n{variable}"))),
        ("notes.md", env_file.into(), format!("{env_file}SIZE=1\n")),
    ];
    let compose = ("compose.yml", "services:\n  tool:\n    image: shop/tool\n    env_file: notes.md\n");
    for (path, before, after) in changes {
        let project =
            beside_other_modules(&[(path, &before), compose, ("notes.md", env_file)], &[(path, &after)]);
        assert!(!takes_shortcut(&project, HOOK), "{after}");
    }
}

#[test]
fn a_run_that_edits_files_or_names_paths_compares_all_of_them() {
    let project = beside_other_modules(&[], &[("README.md", "# The shop\n")]);
    let takes_it_with =
        |flags| takes_shortcut(&project, &format!("check --tracked --diff-base HEAD --quiet {flags}"));
    assert_eq!(["", "--diff", "--fix", "."].map(takes_it_with), [true, false, false, false]);
}

#[test]
fn the_files_of_an_untracked_package_are_checked() {
    let project = beside_other_modules(&[], &[]);
    project.write("orders/src/main/java/orders/fast/Sender.java", sender("orders.fast", "\"al\""));
    assert_equals_whole(&project, "check --diff-base HEAD --quiet", "").assert_status(1);

    // Git lists the file that it no longer tracks, but not the new one beside it.
    let tracked = "orders/src/main/java/orders/fast/Rates.java";
    project.write(tracked, "package orders.fast;\nclass Rates {}\n");
    project.git(&["add", tracked]);
    project.git(&["commit", "-qm", "rates"]);
    project.git(&["rm", "-q", "--cached", tracked]);
    assert_equals_whole(&project, "check --diff-base HEAD --quiet", "").assert_status(1);
}

#[test]
fn the_files_of_a_new_submodule_are_checked() {
    let project = beside_other_modules(&[], &[]);
    project.write("tools/producer.properties", "bootstrap.servers=k:1\nacks=al\n");
    for command in ["init -q", "add .", "commit -qm first"] {
        project.git(&["-C", "tools"].into_iter().chain(command.split(' ')).collect::<Vec<_>>());
    }
    project.git(&["add", "tools"]);
    assert_equals_whole(&project, HOOK, "").assert_status(1);
}

#[test]
fn a_merge_is_compared_whole() {
    let project = beside_other_modules(&[], &[]);
    project.git(&["checkout", "-q", "-b", "notes"]);
    project.write("README.md", "# The shop\n");
    project.commit();
    project.git(&["checkout", "-q", "main"]);
    project.git(&["merge", "-q", "--no-ff", "--no-commit", "notes"]);
    assert!(!takes_shortcut(&project, HOOK));
}

#[cfg(unix)]
#[test]
fn a_document_behind_a_link_is_configuration() {
    let project = beside_other_modules(&[("notes.md", "bootstrap.servers=k:1\nacks=all\n")], &[]);
    std::os::unix::fs::symlink("notes.md", project.path().join("producer.properties")).unwrap();
    project.commit();
    project.write("notes.md", "bootstrap.servers=k:1\nacks=1\n");
    project.git(&["add", "."]);
    assert_equals_whole(&project, HOOK, "").assert_status(1);
}

#[cfg(unix)]
#[test]
fn a_link_that_gets_another_target_is_compared_whole() {
    let project = beside_other_modules(&[("a.md", "a\n"), ("b.md", "b\n")], &[]);
    let link = project.path().join("notes.md");
    std::os::unix::fs::symlink("a.md", &link).unwrap();
    project.commit();
    std::fs::remove_file(&link).unwrap();
    std::os::unix::fs::symlink("b.md", &link).unwrap();
    project.git(&["add", "."]);
    assert!(!takes_shortcut(&project, HOOK));
}

#[test]
fn a_run_in_a_subdirectory_sees_a_change_outside_it() {
    let client = sender("orders", "relay.Defaults.SAFE");
    let relay =
        "package relay;\npublic class Defaults { public static final String SAFE = common.Levels.SAFE; }\n";
    let before =
        [(SENDER, &*client), ("relay/src/main/java/relay/Defaults.java", relay), (LEVELS, &*levels("all"))];
    let project = beside_other_modules(&before, &[(LEVELS, &levels("1"))]);

    let arguments: Vec<_> = HOOK.split(' ').collect();
    Run::of(project.command(&arguments).current_dir(project.path().join("orders")), b"").assert_status(1);
}
