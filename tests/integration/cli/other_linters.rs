//! The habits of other linters get the right spelling.

use crate::project::Project;

#[test]
fn nothing_is_silently_ignored() {
    let project = Project::with(&[
        ("a/.ackward.toml", ""),
        ("b/producer.properties", "# noqa: idempotence-silently-off\nacks=1\n"),
        ("c/producer.properties", "# ackward disable=idempotence-silently-off\nacks=1\n"),
        ("d/.ackwardrc", ""),
        ("f/ackward.yaml", ""),
        ("f/producer.properties", "# ackward disable=all\nacks=1\n"),
        ("e/producer.properties", "# noqa\nacks=1\n"),
        ("d/producer.properties", "# ackward-disable-next-line\nacks=1\n"),
    ]);
    for (command, tip) in [
        ("a", "put its settings in ackward.toml"),
        ("d", ".ackwardrc is not read"),
        ("f", "ackward.yaml is not read"),
        ("f", "f/producer.properties:1: this suppresses nothing"),
        ("d", "d/producer.properties:1: this suppresses nothing"),
        ("b", "`ackward: ignore[idempotence-silently-off] REASON`"),
        ("c", "c/producer.properties:1: this suppresses nothing"),
        ("--exclude=idempotence-silently-off", "--ignore idempotence-silently-off"),
        ("e", "e/producer.properties:1: this suppresses nothing"),
        ("--ignore acks", "`ackward rules`"),
        ("-f json", "'--format'"),
        ("rule idempotence-silently-off", "`explain`"),
        ("--select ALL", "did you mean all?"),
        ("--require exactly-once", "transactional,read-committed,manual-commit"),
        ("guarantees -o report.html", "written as text"),
    ] {
        let run = project.run_line(command);
        assert!(run.err.contains(tip), "{command}: {}", run.err);
    }
    assert_eq!(project.run_line("lint b").out, "");
    assert_eq!(project.run_line("effective b -q").completed().err, "");
    project.write("pyproject.toml", "[tool.ackward]\n");
    assert!(project.run_line("b").err.contains("[tool.ackward] is not read"));
}
