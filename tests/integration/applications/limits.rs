//! Tests that large or hostile applications are either checked completely or reported with the limit that
//! they exceed.

use super::{items, text};
use crate::project::Project;

fn generate_lines(count: usize, line: impl Fn(usize) -> String) -> String {
    (0..count).map(line).collect()
}

#[test]
fn every_channel_profile_and_binding_is_checked() {
    let shapes: [fn(usize) -> String; 3] = [
        |n| {
            format!(
                "mp.messaging.outgoing.c{n}.connector=smallrye-kafka\nmp.messaging.outgoing.c{n}.acks=7\n"
            )
        },
        |n| format!("#---\nspring.config.activate.on-profile=p{n}\nspring.kafka.producer.acks=7\n"),
        |n| format!("spring.cloud.stream.kafka.bindings.b{n}-out-0.producer.configuration.acks=7\n"),
    ];
    for shape in shapes {
        let report = Project::repository(&[("application.properties", &generate_lines(550, shape))])
            .json("check --client 3.9.1");
        assert_eq!(report["summary"]["errors"], 550, "{}", shape(0));
    }
}

#[test]
fn placeholders_that_are_too_deep_or_too_large_fail_the_run() {
    let deep = format!("spring.kafka.producer.acks={}1{}\n", "${A:".repeat(20_000), "}".repeat(20_000));
    let doubling = generate_lines(40, |n| format!("a{n}=${{a{0}}}${{a{0}}}{1}\n", n + 1, "x".repeat(100)))
        + "spring.kafka.producer.acks=${a0}\n";
    for (file, limit) in [(deep, "nested placeholders"), (doubling, "bytes of text")] {
        let output =
            Project::repository(&[("application.properties", &file)]).run_line("check --format json");
        let report = output.json();
        assert_eq!(output.status, 2);
        assert!(
            items(&report["not_checked"]).iter().any(|gap| text(&gap["because"]).contains(limit)),
            "{report}"
        );
    }
}

#[test]
fn malformed_build_file_is_reported_with_its_line() {
    let project = Project::repository(&[]);
    project.write("pom.xml", "<project>\n<dependencies>\n</project>\n");
    project.write("application.properties", "spring.kafka.producer.acks=all\n");
    assert!(project.run_line("check").out.contains("pom.xml:3: invalid XML"));
}

#[test]
fn aliases_that_expand_too_far_fail_the_run_wherever_the_kafka_settings_are() {
    let aliases = generate_lines(18, |n| format!("a{0}: &a{0} [*a{n}, *a{n}, *a{n}]\n", n + 1));
    let aliases = format!("a0: &a0 [x, y]\n{aliases}");
    let settings = "spring:\n  kafka:\n    producer:\n      acks: all\n";
    for (path, text) in [
        ("src/main/resources/application.yml", format!("{aliases}{settings}")),
        ("application.yml", format!("{settings}{aliases}")),
    ] {
        let run = Project::repository(&[(path, &text)]).run_line("check");
        run.assert_status(2);
        assert!(format!("{}{}", run.out, run.err).contains("YAML aliases"), "{}", run.err);
    }
}
