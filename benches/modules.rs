//! Measures how CPU time grows with ten times the modules: `cargo bench --bench modules`. Append `-- BINARY` to
//! measure another build.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a benchmark prints, and may panic")]

use std::{
    env, fs,
    path::Path,
    process::{Command, Stdio},
};

use nix::sys::{
    resource::{UsageWho, getrusage},
    time::TimeValLike,
};

const POM: &str = "<project><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.3.4</version></parent><artifactId>NAME</artifactId>\
    <dependencies><dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>\
    </dependency></dependencies></project>";
const GRADLE: &str = "plugins {
    id 'org.springframework.boot' version '3.3.4'
    id 'io.spring.dependency-management' version '1.1.6'
}
dependencies { implementation 'org.springframework.kafka:spring-kafka' }
";
const SENDER: &str = "package shop;
import org.springframework.kafka.core.KafkaTemplate;
@org.springframework.stereotype.Service
class Sender {
    KafkaTemplate<String, String> template;
    void send() { template.send(\"orders\", \"order\"); }
}
";
const DEPLOYMENT: &str = "apiVersion: apps/v1
kind: Deployment
metadata:
  name: NAME
spec:
  template:
    spec:
      containers:
        - name: app
          image: acme/NAME:1
          env:
            - name: SPRING_KAFKA_BOOTSTRAP_SERVERS
              value: kafka:9092
";

/// A generated repository: its description, the smaller number of modules, whether it uses Gradle rather than Maven
/// and Deployments, and the value of `acks`. `NAME` stands for a module's name.
const SHAPES: [(&str, usize, bool, &str); 3] = [
    ("one Gradle build", 300, true, "all"),
    ("a variable for each service", 400, false, "${ACKS_NAME:all}"),
    ("one variable for all services", 200, false, "${KAFKA_ACKS:all}"),
];
const RUNS: usize = 3;

fn main() {
    let argument = env::args().skip(1).find(|argument| !argument.starts_with('-'));
    let binary = fs::canonicalize(argument.as_deref().unwrap_or(env!("CARGO_BIN_EXE_ackward"))).unwrap();
    for (description, modules, is_gradle, acks) in SHAPES {
        let [small, large] = [modules, modules * 10].map(|count| {
            let directory = tempfile::tempdir().unwrap();
            write_repository(directory.path(), count, is_gradle, acks);
            (0..RUNS).map(|_| cpu_milliseconds(&binary, directory.path())).min().unwrap()
        });
        let tenths = large * 10 / small;
        println!(
            "{description}: {small} ms for {modules} modules, and {}.{} times that for ten times as many",
            tenths / 10,
            tenths % 10
        );
    }
}

fn write_repository(root: &Path, modules: usize, is_gradle: bool, acks: &str) {
    let settings = format!("spring.application.name=NAME\nspring.kafka.producer.acks={acks}\n");
    let mut files = vec![
        ("NAME/src/main/resources/application.properties", settings.as_str()),
        ("NAME/src/main/java/shop/Sender.java", SENDER),
    ];
    if is_gradle {
        files.push(("NAME/build.gradle", GRADLE));
    } else {
        files.extend([("NAME/pom.xml", POM), ("k8s/NAME.yaml", DEPLOYMENT)]);
    }
    let names: Vec<_> = (0..modules).map(|index| format!("s{index}")).collect();
    for name in &names {
        for (path, text) in &files {
            let path = root.join(path.replace("NAME", name));
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text.replace("NAME", name)).unwrap();
        }
    }
    if is_gradle {
        fs::write(root.join("settings.gradle"), format!("include '{}'\n", names.join("'\ninclude '")))
            .unwrap();
    }
    fs::create_dir(root.join(".git")).unwrap();
}

fn cpu_milliseconds(binary: &Path, repository: &Path) -> i64 {
    let used = || {
        let usage = getrusage(UsageWho::RUSAGE_CHILDREN).unwrap();
        (usage.user_time() + usage.system_time()).num_milliseconds()
    };
    let (before, mut command) = (used(), Command::new(binary));
    command.args(["check", "--require", "idempotent"]).current_dir(repository);
    assert!(command.stdout(Stdio::null()).stderr(Stdio::null()).status().unwrap().success());
    used() - before
}
