//! A client with an empty value fails to start only if a finding says why.

use crate::project::{PRODUCER, Project};

const CLIENT: (&str, &str) = ("ackward.toml", "client = '3.9.1'");
const SPRING: &str = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.batch-size=1\n";

#[test]
fn a_failure_to_start_has_a_finding() {
    let spring = |line: &str| ("application.properties", format!("{SPRING}spring.kafka.{line}\n"));
    let plain = |text: &str| ("producer.properties", text.to_owned());
    for ((name, text), fails) in [
        (spring("properties.security.protocol=${PROTOCOL:}"), false),
        (spring("properties.security.protocol="), false),
        (spring("properties.security.protocol=${PROTOCOL:SASL_TLS}"), true),
        (spring("consumer.group-id=${GROUP:}"), false),
        (plain("bootstrap.servers=\nacks=all\n"), false),
        (plain(&format!("{PRODUCER}linger.ms=\nbatch.size=\nbuffer.memory=\nmax.block.ms=\n")), false),
        (plain(&format!("{PRODUCER}linger.ms=\n")), true),
    ] {
        let project = Project::with(&[CLIENT, (name, &text)]);
        assert_eq!(project.run_line("guarantees").out.contains("fails to start"), fails, "{text}");
        assert_eq!(project.run_line("check --format json").out.contains("refuses-to-start"), fails, "{text}");
    }
}

#[test]
fn an_empty_default_does_not_blind_the_hook() {
    let text = format!("{SPRING}spring.kafka.properties.security.protocol=${{PROTOCOL:}}\n");
    let strong = format!("{text}spring.kafka.producer.acks=all\n");
    let project = Project::with(&[("ackward.toml", "client = '2.8.2'"), ("application.properties", &strong)]);
    project.run_line("check --require acks-all").assert_status(0);
    project.commit();
    project.write("application.properties", text);
    project.run_line("check --diff-base HEAD").assert_status(1);
}
