//! Tests that automatic edits affect only the intended setting.

use crate::project::{PRODUCER, Project, Run};

const FIX: &str = "--client 3.9.1 --fix --unsafe-fixes";
const SSL_IN_PROD: (&str, &str) =
    ("ackward.toml", "[[require]]\nprofiles = ['prod']\nsettings = { 'security.protocol' = 'SSL' }\n");
const PLAINTEXT: &str =
    "spring:\n  kafka:\n    security.protocol: PLAINTEXT\n    producer:\n      acks: all\n";

#[track_caller]
fn assert_unchanged(files: &[(&str, &str)], command: &str) -> Run {
    let project = Project::with(files);
    let run = project.run_line(command);
    for (name, text) in files {
        assert_eq!(project.read(name), *text);
    }
    run
}

#[test]
fn an_anchor_that_another_key_uses_is_not_edited() {
    for text in [
        "app.workers: &one 1\napp.shards: *one\nspring.kafka.producer.acks: *one\n",
        "spring.kafka.producer.acks: &one '1'\napp.shards: [*one]\n",
        "app: &shared\n  acks: 1\nspring.kafka.producer:\n  <<: *shared\n",
    ] {
        let indented = text.trim_end().replace('\n', "\n    ");
        let map = format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  application.yml: |\n    {indented}\n");
        for file in [("application.yml", text), ("map.yml", &map)] {
            assert_eq!(assert_unchanged(&[file], &format!("{FIX} --require acks-all")).status, 1, "{file:?}");
        }
    }
}

#[test]
fn a_key_is_not_added_to_a_shared_block() {
    for variable in ["CONNECT_BOOTSTRAP_SERVERS: b:9092", "- CONNECT_BOOTSTRAP_SERVERS=b:9092"] {
        let unshared = format!(
            "services:\n  a:\n    image: confluentinc/cp-kafka-connect:7.9.1\n    environment: &env\n      {variable}\n"
        );
        let command = format!("{FIX} --require read-committed");
        let project = Project::with(&[("compose.yml", &unshared)]);
        project.run_line(&command);
        assert!(project.read("compose.yml").contains("read_committed"));
        assert_unchanged(
            &[("compose.yml", &format!("{unshared}  b:\n    image: other\n    environment: *env\n"))],
            &command,
        );
    }
}

#[test]
fn shared_anchor_does_not_block_other_fixes_or_suppressions() {
    let text = "spring.kafka.producer: &shared\n  retries: 5\n  acks: 1\napp: *shared\n\
                spring.kafka.consumer.isolation-level: read_uncommitted\n";
    let project = Project::with(&[("application.yml", text)]);
    project.run_line(&format!("{FIX} --require read-committed")).assert_status(1);
    assert_eq!(project.read("application.yml"), text.replace("uncommitted", "committed"));
    project.run_line("--client 3.9.1 --add-suppressions=metrics").assert_status(0);
}

#[test]
fn txn_window_does_not_edit_a_shared_anchor() {
    let unshared = "spring.kafka.producer:\n  transaction-id-prefix: tx-\n  properties:\n    \
               transaction.timeout.ms: &limit 60000\n";
    let command = "txn-window . --commit-interval 30s --commit-latency 12s --restart 180s --fix";
    let project = Project::with(&[("application.yml", unshared)]);
    project.run_line(command);
    assert_eq!(project.read("application.yml"), unshared.replace("60000", "450000"));
    let shared = format!("{unshared}    request.timeout.ms: *limit\n");
    assert_ne!(assert_unchanged(&[("application.yml", &shared)], command).status, 0);
}

#[test]
fn fixing_a_profile_requirement_edits_only_that_profile() {
    let prod = "spring:\n  kafka:\n    bootstrap-servers: prod:9093\n";
    let section = format!("{PLAINTEXT}---\n{prod}  config.activate.on-profile: prod\n");
    let quarkus = "mp.messaging.outgoing.a.connector=smallrye-kafka\nkafka.security.protocol=PLAINTEXT\n\
                   %prod.kafka.bootstrap.servers=prod:9093\n";
    for files in [
        &[SSL_IN_PROD, ("application.yml", PLAINTEXT), ("application-prod.yml", prod)][..],
        &[SSL_IN_PROD, ("application.yml", &section)],
        &[SSL_IN_PROD, ("application.properties", quarkus)],
    ] {
        let project = Project::with(files);
        let run = project.run_line(&format!("{FIX} --fail-on error"));
        assert_eq!(run.status, 0, "{}{}", run.out, run.err);
        let dev = project.run_line("effective . --profile dev").out;
        assert!(dev.contains("PLAINTEXT") && !dev.contains("SSL"), "{dev}");
    }
}

#[test]
fn shared_settings_are_not_edited_to_fix_one_profile() {
    let unset = "spring:\n  kafka:\n    producer:\n      acks: all\n";
    for (base, prefix) in [(PLAINTEXT, "spring.kafka"), (unset, "spring.kafka.producer.properties")] {
        let run = assert_unchanged(&[SSL_IN_PROD, ("application.yml", base)], FIX);
        let help = format!("set {prefix}.security.protocol=SSL under profile prod");
        assert!(run.status == 1 && run.out.replace("\n        ", " ").contains(&help), "{}", run.out);
    }
    let idempotence = "spring.kafka.producer.properties.enable.idempotence";
    let (base, prod) =
        (format!("spring.kafka.producer.acks=1\n{idempotence}=false\n"), format!("{idempotence}=true\n"));
    let files = [("application.properties", &*base), ("application-prod.properties", &prod)];
    assert_eq!(assert_unchanged(&files, &format!("{FIX} --select idempotence-without-acks-all")).status, 1);
}

#[test]
fn auto_commit_is_disabled_only_in_a_program_that_commits() {
    let java = r#"import org.apache.kafka.clients.consumer.KafkaConsumer;
class A { void run() {
  var p = new java.util.Properties();
  p.put("group.id", "g");
  p.put("isolation.level", "read_committed");
  p.put("enable.auto.commit", "true");
  var c = new KafkaConsumer<String, String>(p);
  c.poll(100);
  CALL;
} }
"#;
    let python = "from confluent_kafka import Consumer\n\
                  c = Consumer({'group.id': 'g', 'isolation.level': 'read_committed', 'enable.auto.commit': 'true'})\n\
                  m = c.poll(1)\nCALL\n";
    for (name, text, call, commits) in [
        ("A.java", java, "c.commitSync()", true),
        ("A.java", java, "db.commit()", false),
        ("A.java", java, "otherConsumer.commitSync()", false),
        ("A.java", java, "/* c.commitSync() */ log(\"commitSync\")", false),
        ("a.py", python, "c.commit(m)", true),
        ("a.py", python, "db.commit()  # c.commit()", false),
    ] {
        for flags in ["--fix --unsafe-fixes", "--fix --unsafe-fixes --require manual-commit"] {
            let project = Project::with(&[(name, &text.replace("CALL", call))]);
            project.run_line(flags);
            assert_eq!(project.read(name).contains("false"), commits, "{call} {flags}");
        }
    }
}

#[test]
fn auto_commit_is_fixed_for_spring_but_not_for_a_standalone_file() {
    let command = format!("{FIX} --require manual-commit");
    let spring = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.enable-auto-commit=true\n";
    Project::with(&[("application.properties", spring)]).run_line(&command).assert_status(0);
    assert_eq!(assert_unchanged(&[("consumer.properties", "group.id=g\n")], &command).status, 1);
}

#[test]
fn fixes_that_cause_an_error_are_not_written() {
    let files = [
        ("ackward.toml", "[[require]]\nsettings = { 'acks' = ['0', '1'] }\n"),
        ("producer.properties", &format!("{PRODUCER}acks=1\nlinger.mss=5\n")),
    ];
    let project = Project::with(&files);
    let run = project.run_line(FIX);
    assert_eq!(project.read("producer.properties"), files[1].1.replace("mss", "ms"));
    assert!(run.status == 1 && run.err.contains("`requirement-not-met`"), "{}", run.err);
}

#[test]
fn pins_that_break_a_requirement_get_a_warning() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    let command = "upgrade --from 2.8.2 --to 3.9.1 --pin --diff";
    assert!(!project.run_line(command).err.contains("requires"));
    project.write("ackward.toml", "[[require]]\nguarantees = ['idempotent']\n");
    assert!(project.run_line(command).err.contains("requires `idempotent`"));
}

#[test]
fn timeout_fix_does_not_affect_other_profiles_or_settings() {
    let command =
        "txn-window . --commit-interval 30s --commit-latency 5s --restart 30s --visibility 3m --fix";
    let key = "spring.kafka.producer.properties.transaction.timeout.ms";
    let base = format!("spring.kafka.producer.transaction-id-prefix=t\n{key}=600000\n");
    let project = Project::with(&[
        ("application.properties", &base),
        ("application-dev.properties", "spring.kafka.producer.retries=5\n"),
    ]);
    project.run_line(&format!("{command} --profile dev")).completed();
    assert_eq!(project.read("application.properties"), base);

    let referring = format!("{base}spring.kafka.producer.properties.request.timeout.ms=${{{key}}}\n");
    let run = assert_unchanged(&[("application.properties", &referring)], command);
    assert!(run.err.contains("another setting refers to its value"), "{}", run.err);
}

#[test]
fn a_consumer_outside_a_listener_container_keeps_auto_commit() {
    let code = "import org.springframework.kafka.core.ConsumerFactory;\n\
                class A { void run(ConsumerFactory<String, String> f) { f.createConsumer().poll(1); } }\n";
    let settings = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.enable-auto-commit=true\n";
    let files = [("src/main/java/A.java", code), ("src/main/resources/application.properties", settings)];
    assert_eq!(assert_unchanged(&files, &format!("{FIX} --require manual-commit")).status, 1);
}

#[test]
fn a_requirement_on_the_command_line_edits_only_the_selected_profile() {
    let base = "spring.kafka.producer.acks=1\nspring.kafka.producer.properties.enable.idempotence=false\n";
    let project = Project::with(&[
        ("application.properties", base),
        ("application-prod.properties", "spring.kafka.producer.retries=5\n"),
    ]);
    project.run_line(&format!("{FIX} --profile prod --require acks-all")).assert_status(0);
    assert_eq!(project.read("application.properties"), base);
}

#[test]
fn a_value_that_another_setting_refers_to_is_not_edited() {
    let (acks, shards) = ("spring.kafka.producer.acks=1\n", "app.shards=${spring.kafka.producer.acks}\n");
    let yaml = "spring.kafka:\n  producer:\n    acks: 1\napp.shards: ${spring.kafka.producer.acks:2}\n";
    for files in [
        &[("application.properties", &*format!("{acks}{shards}"))][..],
        &[("application.yml", yaml)],
        &[("application.properties", acks), ("application-prod.properties", shards)],
    ] {
        assert_eq!(assert_unchanged(files, FIX).status, 1, "{files:?}");
    }
    let project = Project::with(&[("application.properties", &format!("{acks}# {shards}"))]);
    project.run_line(FIX).assert_status(0);
}

#[test]
fn pins_that_cause_an_error_are_not_written() {
    let files = [
        ("ackward.toml", "[severity]\nretries-without-idempotence = 'error'\n"),
        ("producer.properties", PRODUCER),
    ];
    let run = assert_unchanged(&files, "upgrade --from 2.8.2 --to 3.9.1 --pin --fix");
    assert!(run.err.contains("would cause the error `retries-without-idempotence`"), "{}", run.err);
}

#[test]
fn a_string_template_in_code_does_not_refer_to_a_setting() {
    let code = r#"import org.apache.kafka.clients.producer.*
fun a(acks: Int) {
  println("${acks}")
  val p = mapOf("bootstrap.servers" to "k:9092", "acks" to "1")
  KafkaProducer<String, String>(p, k, v)
}
"#;
    let project = Project::repository(&[("A.kt", code)]);

    project.run_line(FIX).assert_status(0);
    assert_eq!(project.read("A.kt"), code.replace("\"1\"", "\"all\""));
}

#[test]
fn a_file_with_a_malformed_escape_gets_its_other_fixes() {
    let text = "acks=1\nssl.truststore.location=C:\\users\\a\n";
    let project = Project::repository(&[("producer.properties", text)]);

    project.run_line(FIX).assert_status(1);
    assert_eq!(project.read("producer.properties"), text.replace("acks=1", "acks=all"));
}

#[test]
fn a_finding_that_a_fix_uncovers_in_another_file_is_fixed_too() {
    let consumer = "bootstrap.servers=k:9092\ngroup.id=g\nenable.auto.commit=false\n";
    let project = Project::repository(&[
        ("producer.properties", "bootstrap.servers=k:9092\ntransaction.id=t\n"),
        ("consumer.properties", consumer),
    ]);

    project.run_line(FIX).assert_status(0);
    assert_eq!(project.read("consumer.properties"), format!("{consumer}isolation.level=read_committed\n"));
}

#[test]
fn a_fix_of_two_files_is_applied_once_together_with_another_fix() {
    let in_flight = "spring.kafka.producer.properties.max.in.flight.requests.per.connection";
    let project = Project::repository(&[
        (
            "application.properties",
            "spring.kafka.producer.acks=1\nspring.kafka.producer.properties.linger.mss=5\n",
        ),
        ("application.yml", &format!("{in_flight}: 10\n")),
    ]);

    let run = project.run_line(FIX);
    assert!(run.err.contains("2 findings fixed"), "{}", run.err);
    assert_eq!(
        project.read("application.properties"),
        "spring.kafka.producer.acks=all\nspring.kafka.producer.properties.linger.ms=5\n"
    );
    assert_eq!(project.read("application.yml"), format!("{in_flight}: 5\n"));
}

#[test]
fn the_best_timeout_is_written_although_it_lacks_headroom() {
    let config = "[[pipeline]]\nname = 'a'\nproducer = 'producer.properties'\n[pipeline.transaction]\n\
                  commit-interval = '30s'\ncommit-latency = '12s'\nrestart = '210s'\nvisibility = '8m'\n";
    let producer = format!("{PRODUCER}transactional.id=t\ntransaction.timeout.ms=60000\n");
    let project = Project::repository(&[("ackward.toml", config), ("producer.properties", &producer)]);

    project.run_line(FIX).assert_status(1);
    assert_eq!(project.read("producer.properties"), producer.replace("60000", "470000"));
}
