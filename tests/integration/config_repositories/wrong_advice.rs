//! Files that are right, or nearly so, and whose findings once advised a harmful edit.

use crate::project::{Project, failing};

#[test]
fn a_rename_gives_no_key_a_value_that_it_cannot_mean() {
    for (line, fixed) in [
        ("ssl.truststore=JKS", "ssl.truststore.type=JKS"),
        ("ssl.truststore=/etc/trust.jks", "ssl.truststore.location=/etc/trust.jks"),
        ("ssl.truststore.typ=/etc/trust.jks", "ssl.truststore.location=/etc/trust.jks"),
        ("partitioner.clas=murmur2", "partitioner.clas=murmur2"),
        ("linger.mss=${LINGER}", "linger.ms=${LINGER}"),
    ] {
        let start = "bootstrap.servers=k:9093\nsecurity.protocol=SSL\nacks=all\n";
        let project = Project::repository(&[("producer.properties", &format!("{start}{line}\n"))]);
        project.run_line("check --client 3.9.1 --fix --unsafe-fixes");
        assert_eq!(project.read("producer.properties"), format!("{start}{fixed}\n"));
    }
}

#[test]
fn a_key_of_share_consumers_decides_the_role_whatever_the_name() {
    let share = "bootstrap.servers=k:9092\ngroup.id=g\nshare.acknowledgement.mode=explicit\n";
    let project = Project::repository(&[("consumer.properties", share)]);
    project.run_line("check --client 4.4.0").assert_status(0);
    project.write("consumer.properties", format!("{share}enable.auto.commit=false\n"));
    project.run_line("check --client 4.4.0").assert_status(1);
}

fn pom(name: &str, dependency: &str) -> String {
    format!(
        "<project><parent><groupId>shop</groupId><artifactId>all</artifactId></parent><artifactId>{name}</artifactId>\
         <dependencies>{dependency}</dependencies></project>"
    )
}

#[test]
fn a_key_is_not_ignored_if_a_module_that_gets_the_file_reads_it() {
    let key = "spring.kafka.producer.delivery.timeout.ms";
    let events = "<dependency><groupId>shop</groupId><artifactId>events</artifactId></dependency>";
    for (has_code, dependency, is_read) in [(false, "", true), (true, events, true), (true, "", false)] {
        let project = Project::repository(&[
            (
                "pom.xml",
                "<project><parent><groupId>org.springframework.boot</groupId>\
                 <artifactId>spring-boot-starter-parent</artifactId><version>3.3.5</version></parent>\
                 <groupId>shop</groupId><artifactId>all</artifactId>\
                 <modules><module>app</module><module>events</module></modules></project>",
            ),
            ("app/pom.xml", &pom("app", dependency)),
            ("app/application.properties", &format!("spring.kafka.bootstrap-servers=k:1\n{key}=90000\n")),
            ("events/pom.xml", &pom("events", "")),
            (
                "events/src/main/java/Events.java",
                &format!("class Events {{ @Value(\"${{{key}}}\") String limit; }}"),
            ),
        ]);
        if has_code {
            project.write("app/src/main/java/App.java", "class App {}");
        }
        assert_eq!(failing(&project, "check --client 3.9.1").is_empty(), is_read, "{has_code} {dependency}");
    }
}

#[test]
fn the_rest_of_a_broken_password_is_not_printed() {
    let text = "bootstrap.servers=k:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nacks=all\n\
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"hunt\n\
        erTwo=xyz\";\n";
    let project = Project::repository(&[("producer.properties", text)]);
    for format in ["text", "json", "sarif", "markdown"] {
        let run = project.run_line(&format!("check -v --format {format}"));
        assert!(run.status == 1 && !format!("{}{}", run.out, run.err).contains("erTwo"), "{}", run.out);
    }
}

#[cfg(unix)]
#[test]
fn a_link_and_its_target_are_fixed_once() {
    let project =
        Project::repository(&[("a/producer.properties", "acks=all\nlinger.mss=5\n"), ("b/keep.txt", "")]);
    std::os::unix::fs::symlink("../a/producer.properties", project.path().join("b/producer.properties"))
        .unwrap();
    project.run_line("check --client 3.9.1 --fix --unsafe-fixes a b/producer.properties").assert_status(0);
    assert_eq!(project.read("a/producer.properties"), "acks=all\nlinger.ms=5\n");
}

#[test]
fn ignored_files_are_counted_outside_a_repository() {
    let files = [
        (".gitignore", "prod/\n"),
        ("producer.properties", "acks=all\n"),
        ("prod/producer.properties", "acks=1\n"),
    ];
    let project = Project::with(&files);
    let notes = || project.run_line("check --client 3.9.1").err;
    assert!(notes().contains("skipped 1 path that ignore files match"), "{}", notes());
    project.commit();
    assert!(!notes().contains("skipped"), "{}", notes());
}

#[test]
fn a_client_in_the_baseline_is_not_called_excepted() {
    let config = "client = '3.9.1'\nbaseline = 'b.json'\n[[require]]\nguarantees = ['idempotent']\n";
    let project = Project::repository(&[
        ("ackward.toml", config),
        ("producer.properties", "enable.idempotence=false\n"),
    ]);
    project.run_line("check --write-baseline");
    let out = project.run_line("guarantees").out;
    assert!(out.contains("1 in the baseline") && !out.contains("excepted"), "{out}");
    assert_eq!(project.json("guarantees")["clients"][0]["policy"], "excepted");
}
