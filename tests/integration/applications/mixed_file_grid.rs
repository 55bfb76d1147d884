//! The laws of a file with both Spring's keys and Kafka's own, over its name, its loader, its bare keys and its weak value.

use rayon::prelude::*;
use serde_json::Value;

use crate::{
    hook::CLIENT,
    poms::BOOT_POM,
    project::{Project, SERIALIZER},
    sample::one_in,
};

#[derive(Clone, Copy, PartialEq, Debug)]
enum Loader {
    Nobody,
    Import,
    PropertySource,
    NamedServer,
    GuessedServer,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum BareKeys {
    /// `batch.size` and `retries=0`, which the application reads for itself.
    OwnSettings,
    /// An address for Spring's placeholder, and `client.id`.
    Address,
    /// An address, both serializers, and a `retries=0` that the application reads too.
    WholeClient,
}

/// The key that has `acks=1`.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Weak {
    Neither,
    OfSpring,
    Bare,
    /// A bare key that Spring's key reads through a placeholder.
    Both,
}

#[derive(Clone, Copy, Debug)]
struct Case {
    name: &'static str,
    loader: Loader,
    bare: BareKeys,
    weak: Weak,
}

impl Case {
    fn all() -> Vec<Self> {
        let mut cases = Vec::new();
        for name in ["loans.properties", "loan-producer.properties", "loans.yml"] {
            for loader in [
                Loader::Nobody,
                Loader::Import,
                Loader::PropertySource,
                Loader::NamedServer,
                Loader::GuessedServer,
            ] {
                for bare in [BareKeys::OwnSettings, BareKeys::Address, BareKeys::WholeClient] {
                    cases.extend([Weak::Neither, Weak::OfSpring, Weak::Bare, Weak::Both].map(|weak| Self {
                        name,
                        loader,
                        bare,
                        weak,
                    }));
                }
            }
        }

        // `@PropertySource` cannot load YAML.
        cases.retain(|case| !(case.is_yaml() && case.loader == Loader::PropertySource));
        cases
    }

    fn is_yaml(self) -> bool {
        self.name == "loans.yml"
    }

    fn is_served(self) -> bool {
        matches!(self.loader, Loader::NamedServer | Loader::GuessedServer)
    }

    fn path(self) -> String {
        format!("{}/{}", if self.is_served() { "config" } else { "src/main/resources" }, self.name)
    }

    /// Returns the file's text. Line 1 has Spring's `acks`, and line 2 the bare one, if there is one.
    fn text(self) -> String {
        let acks = match self.weak {
            Weak::Neither => "all\nserver.port=8081",
            Weak::OfSpring => "1\nserver.port=8081",
            Weak::Bare => "all\nacks=1",
            Weak::Both => "${acks}\nacks=1",
        };
        let others = match self.bare {
            BareKeys::OwnSettings => "k:9092\nbatch.size=200\nretries=0".into(),
            BareKeys::Address => "${bootstrap.servers}\nbootstrap.servers=k:9092\nclient.id=loans".into(),
            BareKeys::WholeClient => {
                format!(
                    "k:9092\nbootstrap.servers=k:9092\nkey.serializer={SERIALIZER}\nvalue.serializer={SERIALIZER}\nretries=0"
                )
            }
        };

        let text = format!("spring.kafka.producer.acks={acks}\nspring.kafka.bootstrap-servers={others}\n");
        if self.is_yaml() { text.replace('=', ": ") } else { text }
    }

    fn project(self) -> Project {
        let project = Project::repository(&[CLIENT, (&self.path(), &self.text())]);
        if self.loader == Loader::NamedServer {
            project.write("ackward.toml", format!("{}[config-server]\ndirectory = 'config'\n", CLIENT.1));
        }
        if self.is_served() {
            project.write(
                "config/application.yml",
                "spring.main.banner-mode: log\nmail.attempts: ${retries:3}\n",
            );
            return project;
        }

        let for_loader = |loader, line: &str| {
            if self.loader == loader { line.replace("FILE", self.name) } else { String::new() }
        };
        let import = for_loader(Loader::Import, "spring.config.import=classpath:FILE");
        let annotation = for_loader(Loader::PropertySource, "@PropertySource(\"classpath:FILE\")");
        project.write("pom.xml", BOOT_POM);
        project.write(
            "src/main/resources/application.properties",
            format!("spring.application.name=desk\n{import}\n"),
        );
        project.write(
            "src/main/java/App.java",
            format!(
                "import org.springframework.context.annotation.PropertySource;\nimport org.springframework.kafka.core.KafkaTemplate;\n\
                 {annotation} @org.springframework.boot.autoconfigure.SpringBootApplication class App {{\n\
                 KafkaTemplate<String, String> out;\n@Value(\"${{retries:3}}\") int attempts;\n}}\n"
            ),
        );
        project
    }

    fn has_plain_client(self) -> bool {
        self.bare == BareKeys::WholeClient || self.weak == Weak::Bare
    }

    /// Whether Spring is seen to get the file.
    fn is_loaded(self) -> bool {
        match self.loader {
            Loader::Nobody => false,
            Loader::GuessedServer => !self.has_plain_client(),
            _ => true,
        }
    }

    fn check_weak_value(self, project: &Project) -> Result<(), &'static str> {
        let report = project.json("check");
        let in_file = |field: &str| -> Vec<&Value> {
            report[field].as_array().into_iter().flatten().filter(|one| one["path"] == *self.path()).collect()
        };
        let mut warnings = in_file("findings");
        warnings.retain(|one| one["severity"] != "info");

        if self.weak == Weak::Neither {
            let is_false_alarm = self.is_loaded() && !self.has_plain_client() && !warnings.is_empty();
            return if is_false_alarm { Err("the application's own key has a warning") } else { Ok(()) };
        }

        let is_warned = warnings.iter().any(|one| one["rule"] == "idempotence-silently-off");
        // No Kafka client loads YAML, so a gap is enough for its bare keys.
        if !is_warned && self.is_loaded() && !(self.is_yaml() && self.weak == Weak::Bare) {
            return Err("acks=1 has no warning");
        }
        // A YAML resource that the application does not load reaches no client.
        if is_warned || !in_file("not_checked").is_empty() || self.is_yaml() && self.loader == Loader::Nobody
        {
            return Ok(());
        }
        let casts_doubt = project.run_line("guarantees --format json").out.contains("may override acks");
        if casts_doubt { Ok(()) } else { Err("acks=1 is silent") }
    }

    fn check_rows(self, project: &Project) -> Result<(), &'static str> {
        let report = project.json("guarantees");
        let rows = report["clients"].as_array().unwrap().iter();
        let producers = rows.filter(|row| row["guarantees"].get("acks-all").is_some()).count();

        // A file that the application does not load is a client beside the application's own.
        let expected = 1 + usize::from(self.has_plain_client() || self.loader == Loader::Nobody);
        if producers > expected { Err("a client is listed twice") } else { Ok(()) }
    }

    fn check_fix(self, project: &Project) -> Result<(), &'static str> {
        project.run_line("--fix --unsafe-fixes").completed();

        let is_kept = project.read(&self.path()).contains("retries") == self.text().contains("retries");
        if is_kept { Ok(()) } else { Err("the fix removes a line that the application reads") }
    }
}

#[test]
fn no_weak_value_is_silent_no_client_is_listed_twice_and_no_needed_line_is_removed() {
    let failures_of = |case: &Case| {
        let project = case.project();
        let results = [case.check_weak_value(&project), case.check_rows(&project), case.check_fix(&project)];
        results.map(|result| result.err().map(|reason| format!("{case:?}: {reason}")))
    };

    let cases: Vec<_> = one_in(11, Case::all()).collect();
    let failures: Vec<_> = cases.par_iter().flat_map_iter(failures_of).flatten().collect();
    assert!(
        failures.is_empty(),
        "{} failures in {} cases:\n{}",
        failures.len(),
        cases.len(),
        failures.join("\n")
    );
}

#[test]
fn a_bare_key_of_a_served_file_fails_a_requirement_only_if_it_is_weak() {
    let named = format!("{}[config-server]\ndirectory = 'config'\n", CLIENT.1);
    let beside_spring = "bootstrap.servers=k:9092\nspring.kafka.producer.acks=all\nretries=";

    for (config, name, start, strong) in [
        (CLIENT.1, "producer.properties", beside_spring, "5"),
        (&*named, "producer.properties", beside_spring, "5"),
        (CLIENT.1, "producer.properties", "spring.application.name=a\nlinger.ms=5\nretries=", "5"),
        (&*named, "loans.yml", "spring.kafka.producer.acks: all\nacks: ", "all"),
        (&*named, "loans.yml", "spring.kafka.producer.acks: all\nenable.auto.commit: true\nacks: ", "all"),
    ] {
        for (value, status) in [("0", 1), (strong, 0)] {
            let project = Project::repository(&[
                ("ackward.toml", config),
                ("config/application.properties", "spring.kafka.bootstrap-servers=k:9092\n"),
                (&format!("config/{name}"), &format!("{start}{value}\n")),
            ]);

            let run = project.run_line("check --require idempotent --as-written");
            assert_eq!(run.status, status, "{config}{start}{value}\n{}", run.out);
        }
    }
}

#[test]
fn a_served_key_that_a_placeholder_reads_fails_no_requirement() {
    let config = format!("{}[config-server]\ndirectory = 'config'\n", CLIENT.1);
    let placeholder = "mail.attempts: ${retries}\n";

    for (in_own_file, in_shared_file, status) in [("", "", 1), (placeholder, "", 0), ("", placeholder, 0)] {
        let project = Project::repository(&[
            ("ackward.toml", &config),
            ("config/application.yml", &format!("spring.kafka.bootstrap-servers: k:9092\n{in_shared_file}")),
            (
                "config/loans.yml",
                &format!("spring.kafka.producer.acks: all\nacks: all\nretries: 0\n{in_own_file}"),
            ),
        ]);
        project.run_line("check --require idempotent --as-written").assert_status(status);
    }
}

#[test]
fn retries_in_the_served_file_of_a_consumer_is_no_producer() {
    let project = Project::repository(&[
        CLIENT,
        ("config/application.properties", "spring.kafka.bootstrap-servers=k:9092\n"),
        ("config/loan-consumer.properties", "spring.kafka.consumer.group-id=a\nretries=0\n"),
    ]);
    project.run_line("check --require idempotent --as-written").assert_status(0);
}
