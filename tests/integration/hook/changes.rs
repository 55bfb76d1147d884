//! Changes that lose a guarantee, or move a known finding to other clients.

use crate::guarantees::{JAVA, PRODUCER, application_yml, findings, pom};
use crate::project::Project;

/// Creates a repository with the `before` files committed and the `after` files as uncommitted changes.
fn project_with_changes(before: &[(&str, &str)], after: &[(&str, &str)]) -> Project {
    let project = Project::with(before);
    project.commit();
    for (name, text) in after {
        project.write(name, text);
    }
    project
}

fn lost_guarantees(project: &Project, flags: &str) -> Vec<String> {
    let report = project.json(&format!("check --diff-base HEAD {flags}"));
    let lost =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["rule"] == "guarantee-lost");
    lost.map(|finding| {
        format!("{}:{} {}", finding["path"], finding["line"], finding["message"]).replace('"', "")
    })
    .collect()
}

#[test]
fn a_lost_guarantee_is_reported_at_the_changed_line() {
    let project = project_with_changes(
        &[("application.yml", &application_yml("all", &[]))],
        &[("application.yml", &application_yml("0", &[]))],
    );
    assert_eq!(
        lost_guarantees(&project, "--client 2.7.2"),
        ["application.yml:2 the producer lost `acks-all`: acks=0"]
    );
    let markdown = project.run_line("check --diff-base HEAD --client 2.7.2 --format markdown").out;
    assert_eq!(markdown.matches("`acks-all`").count(), 1, "{markdown}");
}

#[test]
fn a_downgrade_in_a_build_file_can_lose_a_guarantee() {
    let project = project_with_changes(
        &[("producer.properties", PRODUCER), ("pom.xml", &pom("3.9.1"))],
        &[("pom.xml", &pom("2.8.2"))],
    );
    for flags in ["", "pom.xml"] {
        let lost = lost_guarantees(&project, flags);
        assert!(
            lost.iter().any(|text| text.contains("`idempotent`") && text.contains("pom.xml:1")),
            "{lost:?}"
        );
    }
}

#[test]
fn new_profiles_and_renamed_methods_are_compared_with_the_base_client() {
    let base = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=all\n";
    let profile =
        ("application-prod.properties", "spring.kafka.producer.enable-x=1\nspring.kafka.producer.acks=0\n");
    let lost = lost_guarantees(
        &project_with_changes(&[("application.properties", base)], &[profile]),
        "--client 2.8.2",
    );
    assert_eq!(lost, ["application-prod.properties:2 the producer (profile prod) lost `acks-all`: acks=0"]);
    let code = |body: &str| JAVA.replace("BODY", body);
    for (after, is_lost) in [
        (code("p.put(\"linger.ms\", 5);").replace("create", "renamed"), false),
        (code("p.put(\"enable.idempotence\", false);").replace("create", "renamed"), true),
        (code("p.putAll(codec.settings());"), false),
        (code("p.putAll(extra);"), false),
    ] {
        let project = project_with_changes(&[("A.java", &code(""))], &[("A.java", &after)]);
        assert_eq!(!lost_guarantees(&project, "--client 3.9.1").is_empty(), is_lost, "{after}");
    }
}

#[test]
fn a_known_finding_is_new_if_it_affects_another_profile_or_function() {
    let yaml = |base, profiles: &[_]| ("application.yml", application_yml(base, profiles));
    let java = |first: (&str, &str), second: (&str, &str)| {
        let method = |(name, acks)| {
            format!(
                "Object {name}(Codec c) {{ Properties p = new Properties(); p.put(\"acks\", \"{acks}\");\nreturn new KafkaProducer<>(p, c, c); }}\n"
            )
        };
        let imports = "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n";
        ("A.java", format!("{imports}class A {{\n{}{}}}\n", method(first), method(second)))
    };
    let in_dev = || yaml("all", &[("dev", "1"), ("prod", "all")]);
    let in_metrics = || java(("metrics", "1"), ("payments", "all"));
    for ((name, before), (_, after), is_new) in [
        (in_dev(), yaml("all", &[("dev", "all"), ("prod", "1")]), true),
        (in_dev(), yaml("1", &[]), true),
        (in_dev(), yaml("all", &[("prod", "all"), ("dev", "1")]), false),
        (yaml("1", &[("prod", "all")]), yaml("1", &[]), true),
        (yaml("1", &[]), yaml("1", &[("prod", "all")]), false),
        (in_metrics(), java(("metrics", "all"), ("payments", "1")), true),
        (in_metrics(), java(("payments", "all"), ("statistics", "1")), false),
    ] {
        let project = Project::with(&[(name, &before), ("ackward.toml", "client = \"3.9.1\"")]);
        project.run_line("check --write-baseline");
        project.commit();
        project.write(name, &after);
        for flags in ["--diff-base HEAD", "--baseline ackward-baseline.json"] {
            let found = findings(&project, flags, "idempotence-silently-off");
            assert_eq!(found.len(), usize::from(is_new), "{flags}\n{before}\n{after}");
        }
    }
}

#[test]
fn a_submodule_is_compared_with_its_own_old_commit() {
    let project = Project::with(&[("lib/producer.properties", "bootstrap.servers=k:1\nacks=1\n")]);
    for args in [&["init", "-q"][..], &["add", "."], &["commit", "-qm", "x"]] {
        project.git(&[&["-C", "lib"], args].concat());
    }
    project.commit();
    assert_eq!([project.run_line("check").status, project.run_line("check --diff-base HEAD").status], [1, 0]);
    project.write("lib/producer.properties", "bootstrap.servers=k:1\nacks=0\n");
    project.run_line("check --diff-base HEAD").assert_status(1);
}

#[test]
fn a_client_that_disappears_is_a_possible_loss_only_if_it_became_unreadable() {
    let consumer = "spring.kafka.consumer.group-id: g\n";
    let before = format!("spring.kafka.producer.acks: all\n{consumer}");
    let template =
        "spring:\n  kafka:\n    producer:\n      acks: 0\n{{- if .x }}\n      retries: 1\n{{- end }}\n";
    for (after, is_lost) in [(consumer, false), (template, true)] {
        let lost = lost_guarantees(
            &project_with_changes(&[("application.yml", &before)], &[("application.yml", after)]),
            "--client 2.8.2",
        );
        assert_eq!(
            lost.iter().any(|text| text.contains("the producer may have lost `acks-all`")),
            is_lost,
            "{after}: {lost:?}"
        );
    }
}

#[test]
fn neighbouring_applications_are_each_compared_with_their_old_version() {
    let settings =
        |acks: &str| format!("spring.kafka.bootstrap-servers: k:1\nspring.kafka.producer.acks: {acks}\n");
    let config_map = |acks: &str| {
        let text = settings(acks).replace("spring", "    spring");
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  application.yml: |\n{text}")
    };
    // Each layout has a function that generates one application, and the file of each application.
    let layouts = [
        (&settings as &dyn Fn(&str) -> String, ["audit.yml", "billing.yml", "orders.yml"]),
        (&config_map, ["a.yml", "b.yml", "c.yml"]),
        (&config_map, ["all.yml"; 3]),
    ];
    for (text, names) in layouts {
        let write = |project: &Project, all: &[&str]| {
            for name in &names[..all.len()] {
                let in_file = names.iter().zip(all).filter(|(other, _)| *other == name);
                project.write(
                    name,
                    in_file
                        .enumerate()
                        .map(|(n, (_, acks))| text(acks).replace("name: a", &format!("name: a{n}")))
                        .collect::<Vec<_>>()
                        .join("---\n"),
                );
            }
        };
        for (before, after, losses) in [
            (&["all", "1"][..], &["all", "1"][..], 0),
            (&["1", "all"], &["1", "all"], 0),
            (&["all", "1"], &["all", "0"], 0),
            (&["all", "all"], &["all", "all", "1"], 0),
            (&["all", "1"], &["1", "1"], 1),
            (&["1", "all"], &["all", "1"], 1),
        ] {
            let project = Project::with(&[]);
            write(&project, before);
            project.commit();
            write(&project, after);
            // In a config repository, defaults count only if the files are complete.
            let complete = if names[0] == "audit.yml" { " --complete" } else { "" };
            let lost = lost_guarantees(&project, &format!("--client 2.8.2{complete}"));
            assert_eq!(lost.len(), losses, "{before:?} to {after:?} in {names:?}: {lost:?}");
        }
    }
}
