//! Follows the quickstart and the guide for plain files, with the files and commands of their code blocks.

use crate::project::Project;

const PAGE: &str = include_str!("../../docs/quickstart.md");
const PRODUCER_FILE: &str = "producer.properties";

/// Splits a command at the spaces outside double quotes, and removes the quotes.
fn split_words(command: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut is_quoted = false;
    for next in command.trim().chars() {
        match next {
            '"' => is_quoted = !is_quoted,
            ' ' if !is_quoted => words.push(String::new()),
            _ => words.last_mut().unwrap().push(next),
        }
    }
    words
}

#[track_caller]
fn assert_status(project: &Project, command: &str, status: i32) {
    let words = split_words(command);
    assert_eq!(words[0], "ackward");
    let args: Vec<&str> = words[1..].iter().map(String::as_str).collect();
    let run = project.run(&args);
    assert_eq!(run.status, status, "{command}\n{}{}", run.out, run.err);
}

/// Runs each `sh` block, and looks for each `text` block in `ackward.toml`. Writes every other block to the file that its first line names.
fn follow(page: &str) -> Project {
    let project = Project::new();
    project.git(&["init", "-q", "-b", "main"]);
    let page = page.replace("\r\n", "\n");
    for block in page.split("```").skip(1).step_by(2) {
        let (language, text) = block.split_once('\n').unwrap();
        if language == "sh" {
            for line in text.lines() {
                let (command, status) = line.split_once("# exits with ").unwrap_or((line, "0"));
                assert_status(&project, command, status.parse().unwrap());
            }
        } else if language == "text" {
            assert!(project.read("ackward.toml").contains(text), "{text}");
        } else {
            let name = text.lines().next().unwrap().strip_prefix("# ").unwrap();
            project.write(name, text);
        }
    }
    project
}

#[test]
fn the_commands_fix_ignore_and_size() {
    let fixed = follow(PAGE.split("## Ignore").next().unwrap()).read(PRODUCER_FILE);
    assert!(fixed.contains("\nacks=all\n"), "{fixed}");
    let project = follow(PAGE);
    for (name, expected) in [
        (PRODUCER_FILE, "\ntransaction.timeout.ms=150000\n"),
        ("consumer.properties", "# ackward: ignore[read-committed-with-auto-commit] the dashboard"),
        ("ackward.toml", "[pipeline.transaction]"),
    ] {
        let text = project.read(name);
        assert!(text.contains(expected), "{name} lacks {expected:?}:\n{text}");
    }
    assert_status(&project, "ackward", 0);
}

#[test]
fn the_hook_passes_the_first_commit_and_blocks_weaker_settings() {
    let project = follow(PAGE);
    let script = project.read(".git/hooks/pre-commit");
    let call = script.lines().find_map(|line| line.strip_suffix(" && exit")).unwrap();
    let entry = &call.replace("\"$program\"", "ackward");
    project.git(&["add", "."]);
    assert_status(&project, entry, 0);
    project.git(&["commit", "-qnm", "first"]);
    assert_status(&project, entry, 0);
    let committed = project.read(PRODUCER_FILE);
    for (strong, weak) in [("acks=all", "acks=1"), ("=150000", "=60000")] {
        project.write(PRODUCER_FILE, committed.replace(strong, weak));
        project.git(&["add", "."]);
        assert_status(&project, entry, 1);
    }
}

/// Follows one section of the guide for configuration repositories.
fn follow_section(heading: &str) -> Project {
    let guide = include_str!("../../docs/check-a-config-repository.md");
    follow(guide.split("\n## ").find(|section| section.starts_with(heading)).unwrap())
}

#[test]
fn the_guide_for_whole_files_requires_idempotence_only_in_production() {
    let project = follow_section("Plain properties files");
    assert_eq!(project.json("guarantees")["clients"][0]["service"], "mail");

    project.write(
        "services/mail/prod/producer.properties",
        project.read("services/mail/dev/producer.properties"),
    );
    let run = project.run_line("--format concise");
    assert!(
        run.status == 1 && run.out.contains("prod/producer.properties:3:1: error[requirement-not-met]"),
        "{}",
        run.out
    );
}

#[test]
fn the_guide_for_layers_blocks_a_shared_line() {
    let project = follow_section("Layers of properties files");
    project.commit();
    let path = "common/producer.properties";
    project.write(path, project.read(path).replace("acks=all", "acks=1"));
    let run = project.run_line(&format!("{} --format concise", crate::hook::HOOK));
    assert!(
        run.status == 1
            && run
                .out
                .contains("service billing, environments dev and prod; service orders, environment prod")
            && run.out.lines().count() == 1,
        "{}",
        run.out
    );
}
