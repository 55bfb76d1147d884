//! Files that a template engine or a build rewrites before a client reads them.

use crate::project::{PRODUCER, Project};

/// Returns the errors and warnings of a run as `rule:line`.
fn problems(project: &Project, flags: &str) -> Vec<String> {
    let report = project.json(&format!("check --client 3.9.1 {flags}"));
    let serious =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["severity"] != "info");
    serious.map(|finding| format!("{}:{}", finding["rule"].as_str().unwrap(), finding["line"])).collect()
}

#[test]
fn action_is_not_a_value_even_in_a_complete_file() {
    for (value, expected) in
        [("{{ .Values.acks }}", &[][..]), ("<%= @acks %>", &[]), ("${ACKS}", &["value-not-accepted:4"])]
    {
        let project = Project::with(&[("producer.properties", &format!("{PRODUCER}acks={value}\n"))]);
        assert_eq!(problems(&project, "--complete"), expected, "{value}");
    }
    let looped = "bootstrap.servers=kafka:9092\n{% for key in keys %}\n{{ key }}=1\n{% endfor %}\n";
    assert_eq!(problems(&Project::with(&[("producer.properties.j2", looped)]), "--complete"), [""; 0]);
}

#[test]
fn exclusive_branches_are_checked_apart() {
    const IDEMPOTENT: &str = "enable.idempotence=true";
    for (lines, expected) in [
        (
            &["{% if a %}", IDEMPOTENT, "{% else %}", "acks=1", "{% endif %}"][..],
            "idempotence-silently-off:7",
        ),
        (
            &["<% if @a -%>", "acks=1", "<% elsif @b -%>", IDEMPOTENT, "<% end -%>"],
            "idempotence-silently-off:5",
        ),
        (
            &["{{ if .A }}", "acks=1", "{{ else }}", "acks=all", IDEMPOTENT, "{{ end }}"],
            "idempotence-silently-off:5",
        ),
        (
            &["{% if a %}", "{% if b %}", IDEMPOTENT, "{% endif %}", "{% else %}", "acks=1", "{% endif %}"],
            "idempotence-silently-off:9",
        ),
        (
            &["{% if a %}", IDEMPOTENT, "acks=1", "{% else %}", "{% endif %}"],
            "idempotence-without-acks-all:6",
        ),
        (
            &["{% if a %}", IDEMPOTENT, "{% else %}", "{% endif %}", "acks=1"],
            "idempotence-without-acks-all:8",
        ),
        (
            &[IDEMPOTENT, "{% if a %}", "{% else %}", "acks=1", "{% endif %}"],
            "idempotence-without-acks-all:7",
        ),
    ] {
        let project =
            Project::with(&[("producer.properties.j2", &format!("{PRODUCER}{}\n", lines.join("\n")))]);
        assert_eq!(problems(&project, ""), [expected], "{lines:?}");
    }
}

#[test]
fn yaml_is_read_as_the_build_expands_it() {
    for (build, value, expected) in [
        ("processResources { expand(project.properties) }", r#""\${ACKS:1}""#, "idempotence-silently-off:3"),
        ("processResources { expand(project.properties) }", r"\${ACKS:1}", "idempotence-silently-off:3"),
        ("plugins { id 'java' }", r#""\${ACKS:1}""#, "broken-syntax:3"),
    ] {
        let yaml = format!("spring.kafka:\n  bootstrap-servers: kafka:9092\n  producer.acks: {value}\n");
        let project =
            Project::repository(&[("build.gradle", build), ("src/main/resources/application.yml", &yaml)]);
        assert_eq!(problems(&project, ""), [expected], "{build} {value}");
        project.run_line("check --client 3.9.1 --fix --unsafe-fixes").completed();
        assert!(project.read("src/main/resources/application.yml").contains(value));
    }
}
