//! Detection of the client release from build files, and the behaviour if it cannot be detected.

use ackward::version::Version;

use crate::project::{PRODUCER, Project, Run};

fn pom(dependency: &str) -> String {
    format!(
        "<project>\n<dependencies><dependency><groupId>org.apache.kafka</groupId>\n\
         {dependency}</dependency></dependencies>\n</project>\n"
    )
}

#[test]
fn an_unsupported_old_release_is_not_checked() {
    let pom = pom("<artifactId>kafka_2.11</artifactId><version>0.8.2.1</version>");
    let broken = "bootstrap.servers=a:1\nacks=everyone\n";
    let project = Project::with(&[("pom.xml", &pom), ("a.properties", broken), ("b.properties", broken)]);
    let run = project.run(&["."]);
    let reason = "pom.xml:3: kafka_2.11 is 0.8.2.1 (older than 0.9.0.0, the oldest supported release)";
    assert_eq!(run.status, 0, "{}", run.out);
    assert_eq!(run.line(), "note: 2 files were not checked (unsupported old clients); use -v for details");
    assert_eq!(
        project.run(&["a.properties"]).line(),
        format!(
            "note: a.properties has settings that were not checked (unsupported old clients): {reason}; use \
             --client to check another release"
        )
    );
    project.run(&[".", "--client", "0.9.0.0"]).assert_status(1);
    let run = project.run(&["effective", "a.properties"]);
    assert_eq!(
        run.line(),
        format!(
            "note: 1 file was read as kafka-clients {}, the newest known, though {reason}",
            Version::NEWEST
        )
    );
}

#[test]
fn an_unresolved_version_is_reported_with_its_line() {
    let pom = pom("<artifactId>kafka-clients</artifactId><version>${kafka.version}</version>");
    let project = Project::with(&[("pom.xml", &pom), ("a.properties", PRODUCER)]);
    let run = project.run(&[".", "--format", "json"]);
    let reason = "the newest known release, since it is not clear which is used: pom.xml:3: kafka-clients is \
         ${kafka.version} (the version is not specified in this repository)";
    assert_eq!(
        run.line(),
        format!(
            "note: 1 file was read as kafka-clients {}, {reason}; specify it with --client or in ackward.toml",
            Version::NEWEST
        )
    );
    let report: serde_json::Value = serde_json::from_str(&run.out).expect("JSON");
    assert_eq!(report["files"][0]["client_because"], reason);
    assert_eq!(report["files"][0]["clients"], serde_json::json!([Version::NEWEST.to_string()]));
    project.run(&["init"]);
    let written = std::fs::read_to_string(project.path().join("ackward.toml")).expect("it was written");
    assert!(written.contains("pom.xml:3: kafka-clients is ${kafka.version}"), "{written}");
}

#[test]
fn a_recently_removed_key_is_an_info_if_the_release_is_unknown() {
    let flows = "clusters=a, b\na.bootstrap.servers=x:1\nb.bootstrap.servers=y:1\na->b.enabled=true\n\
                 topics.blacklist=x\n";
    let project = Project::with(&[("mm2.properties", flows)]);
    let is_info =
        |found: &str| found.lines().find(|line| line.contains("earlier-release")).unwrap().contains("info[");
    assert!(is_info(&project.run(&["--format", "concise"]).out));
    assert!(!is_info(&project.run(&["--format", "concise", "--client", "4.0.0"]).out));
}

#[test]
fn overruled_by_spring_is_an_info_if_the_release_is_unknown() {
    let text = "spring.kafka.properties.bootstrap.servers=broker1.example.test:9092\n\
                spring.kafka.producer.acks=all\n";
    let project = Project::with(&[("application.properties", text)]);
    let guessed = project.run(&["--format", "concise"]).out;
    assert!(guessed.contains("info[overruled-by-spring]"), "{guessed}");
    let named = project.run(&["--format", "concise", "--client", "3.9.1"]).out;
    assert!(named.contains("warning[overruled-by-spring]"), "{named}");
}

#[test]
fn a_failure_on_newer_releases_is_an_info_if_the_release_is_unknown() {
    let text = "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner\nacks=7\n";
    let project = Project::with(&[("producer.properties", text)]);
    let guessed = project.run(&["--format", "concise"]).out;
    assert!(guessed.contains(":1:1: info[class-not-found]"), "{guessed}");
    assert!(guessed.contains(", not on 3.9.2)"), "{guessed}");
    assert!(guessed.contains(":2:1: error[value-not-accepted]"), "{guessed}");
    let named = project.run(&["--client", "4.0.0", "--format", "concise"]).out;
    assert!(named.contains(":1:1: error[class-not-found]") && !named.contains("3.9.2"), "{named}");
}

const INVALID: &str = "bootstrap.servers=a:1\nacks=7\n";

/// Returns the paths of the files that have a warning or an error.
fn paths_with_problems(run: &Run) -> Vec<String> {
    let report = run.json();
    let findings = report["findings"].as_array().unwrap().iter().filter(|found| found["severity"] != "info");
    let mut paths: Vec<_> = findings.map(|found| found["path"].as_str().unwrap().to_owned()).collect();
    paths.dedup();
    paths
}

#[test]
fn checking_a_pom_checks_only_the_modules_that_inherit_from_it() {
    let clients = pom("<artifactId>kafka-clients</artifactId><version>3.0.0</version>");
    let named = |name: &str| format!("<project><groupId>g</groupId><artifactId>{name}</artifactId>");
    let child = |name, parent| {
        format!(
            "{}<parent><groupId>g</groupId><artifactId>{parent}</artifactId><version>1</version>\
             <relativePath>../{parent}</relativePath></parent></project>",
            named(name)
        )
    };
    let project = Project::with(&[
        ("parent/pom.xml", &clients.replace("<project>", &named("parent"))),
        ("middle/pom.xml", &child("middle", "parent")),
        ("app/pom.xml", &child("app", "middle")),
        ("app/config/producer.properties", PRODUCER),
        ("other/pom.xml", &clients),
        ("other/producer.properties", INVALID),
        ("producer.properties", INVALID),
    ]);
    let expected = ["app/config/producer.properties"];
    let check =
        |arguments: &[&str]| paths_with_problems(&project.run(&[arguments, &["--format=json"]].concat()));
    assert_eq!(check(&["parent/pom.xml"]), expected, "outside a repository");
    project.write(".git/HEAD", b"");
    assert_eq!(check(&["parent/pom.xml"]), expected);
    assert_eq!(check(&["middle/pom.xml"]), expected);
    assert_eq!(check(&["parent/pom.xml", "--exclude", "app"]), [""; 0]);
    assert_eq!(check(&["parent/pom.xml", "--isolated"]), [""; 0]);
    let mut inside = project.command(&["../parent/pom.xml", "--format=json"]);
    let inside = Run::of(inside.current_dir(project.path().join("app")), b"");
    assert_eq!(paths_with_problems(&inside), ["config/producer.properties"]);
}

#[test]
fn checking_a_dependency_file_checks_the_clients_that_use_it() {
    let send = "from kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='a:1', acks=1)\n";
    let package = r#"<Project><PackageReference Include="Confluent.Kafka" Version="2.6.1"/></Project>"#;
    let reference = r#"<Project><ProjectReference Include="../lib/lib.fsproj"/></Project>"#;
    let settings = r#"{"Kafka": {"BootstrapServers": "a:1", "Acks": "Leader", "EnableIdempotence": true}}"#;
    for (build_file, text, client) in [
        ("requirements/base.txt", "kafka-python==3.0.13\n", ("app/send.py", send)),
        ("Pipfile", "[packages]\nkafka-python = \"==3.0.13\"\n", ("app/send.py", send)),
        ("lib/lib.fsproj", package, ("app/appsettings.json", settings)),
    ] {
        let project =
            Project::with(&[(build_file, text), client, ("app/app.csproj", reference), (".git/HEAD", "")]);
        assert_eq!(
            paths_with_problems(&project.run(&[build_file, "--format=json"])),
            [client.0],
            "{build_file}"
        );
    }
}

#[test]
fn init_lists_the_detected_releases() {
    let python = "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'b:9092'})\n";
    let project = Project::with(&[
        ("a/send.py", python),
        ("a/uv.lock", "[[package]]\nname = \"confluent-kafka\"\nversion = \"2.6.1\"\n"),
    ]);
    let config = project.path().join("ackward.toml");
    project.run(&["init"]);
    let text = std::fs::read_to_string(&config).unwrap();
    assert!(
        text.contains("Here that is librdkafka 2.6.1 (a/uv.lock") && !text.contains("4.4.0\"\n"),
        "{text}"
    );

    std::fs::remove_file(&config).unwrap();
    project.write("b/producer.properties", b"acks=all\n");
    project
        .write("b/build.gradle", b"dependencies { implementation 'org.apache.kafka:kafka-clients:3.0.0' }\n");
    let run = project.run(&["init"]);
    assert!(run.err.contains("kafka-clients 3.0.0, librdkafka 2.6.1 (it differs by module)"), "{}", run.err);
}

#[test]
fn init_asks_for_the_release_only_if_it_finds_none() {
    let step = "next, set `client` in ackward.toml";
    let producer = ("producer.properties", PRODUCER);

    let run = Project::repository(&[producer]).run(&["init"]);
    run.assert_status(0);
    assert!(run.err.contains(step), "{}", run.err);

    let pom = pom("<artifactId>kafka-clients</artifactId><version>3.9.1</version>");
    let run = Project::repository(&[("pom.xml", &pom), producer]).run(&["init"]);
    assert!(run.err.contains("kafka-clients 3.9.1") && !run.err.contains(step), "{}", run.err);

    let run = Project::repository(&[("pom.xml", &pom)]).run(&["init"]);
    assert!(!run.err.contains(step), "{}", run.err);
}

#[test]
fn a_configured_release_that_the_build_does_not_use_is_checked_beside_it() {
    let releases = |client: &str, version: &str, file: (&str, &str), line: &str| {
        let pom = pom(&format!("<artifactId>kafka-clients</artifactId><version>{version}</version>"));
        let configuration = format!("client = \"{client}\"\n");
        let project = Project::repository(&[("ackward.toml", &configuration), ("old/pom.xml", &pom), file]);
        project.json(line)["files"][0]["clients"].to_string().replace(['"', '[', ']'], "")
    };
    let producer = ("old/producer.properties", PRODUCER);
    let worker = "bootstrap.servers=a:1\ngroup.id=connect\noffset.storage.topic=offsets\nkey.converter=a.B\n";
    let broker = "node.id=1\nlog.dirs=/data\nprocess.roles=broker\n";

    for (client, version, file, line, expected) in [
        ("3.9.1", "2.8.2", producer, "check .", "2.8.2,3.9.1"),
        ("2.8.2,3.9.1", "2.8.2", producer, "check .", "2.8.2,3.9.1"),
        ("3.9.1", "${unknown}", producer, "check .", "3.9.1"),
        ("3.9.1", "2.8.2", producer, "check . --client 4.0.0", "4.0.0"),
        ("3.9.1", "2.8.2", ("old/worker.properties", worker), "check .", "3.9.1"),
        ("3.9.1", "2.8.2", ("old/server.properties", broker), "check .", "3.9.1"),
    ] {
        assert_eq!(releases(client, version, file, line), expected, "{client}, {version}, {}", file.0);
    }
}
