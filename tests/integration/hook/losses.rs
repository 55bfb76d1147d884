//! How `--diff-base` follows clients and their findings through moves, deployments and merges.

use crate::guarantees::{JAVA, pom};
use crate::project::Project;

const APPLICATION: &str = "pay/src/main/resources/application.properties";
const PROD: &str = "pay/src/main/resources/application-prod.properties";
const CLASS: &str = "pay/src/main/java/A.java";
const LISTENERS: &str = "pay/src/main/java/L.java";
const CONSUMER: &str = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.consumer.group-id=g\n";
const COMMITTED: &str = "spring.kafka.consumer.isolation-level=read_committed\n";
const WEAK_PRODUCER: &str = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=1\n";
const ISOLATION: &str = "SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL";
const LOST: &str = "guarantee-lost";
const SILENTLY_OFF: &str = "idempotence-silently-off";

type Files<'a> = &'a [(&'a str, &'a str)];

/// Returns the findings that block the staged change, each as its rule and message.
fn blocking(project: &Project) -> Vec<String> {
    project.git(&["add", "-A"]);
    let report = project.json("check --tracked --diff-base HEAD --client 3.9.1");
    let findings = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");
    findings.map(|one| format!("{} {}", one["rule"], one["message"])).collect()
}

/// Asserts that a change has one blocking finding for each of the `expected` texts. An empty file is deleted.
#[track_caller]
fn assert_blocks(before: Files<'_>, after: Files<'_>, expected: &[&str]) {
    let project = Project::repository(before);
    project.write("pay/pom.xml", pom("3.9.1"));
    project.commit();
    for (name, text) in after {
        if text.is_empty() {
            project.git(&["rm", "-q", name]);
        } else {
            project.write(name, text);
        }
    }
    let found = blocking(&project);
    assert_eq!(found.len(), expected.len(), "{after:?}: {found:#?}");
    assert!(expected.iter().all(|text| found.iter().any(|one| one.contains(text))), "{after:?}: {found:#?}");
}

fn deployment(name: &str, variable: &str, value: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    spec:\n      \
         containers:\n      - name: app\n        image: {name}:1\n        env:\n        \
         - {{name: {variable}, value: \"{value}\"}}\n"
    )
}

fn producer(class: &str, setting: &str) -> String {
    JAVA.replace("class A", &format!("class {class}")).replace("BODY", &format!("p.put({setting});"))
}

/// Returns a class with one listener for each list of further annotation members.
fn listeners(members: &[&str]) -> String {
    let method = |(n, more)| format!("@KafkaListener(topics = \"t\"{more}) void on{n}(String s) {{}}");
    let methods = members.iter().enumerate().map(method).collect::<Vec<_>>().join("\n");
    format!(
        "import org.springframework.kafka.annotation.KafkaListener;\n@Component class L {{\n{methods}}}\n"
    )
}

fn container_factory(name: &str, level: &str) -> String {
    format!(
        "import org.springframework.kafka.core.*;\nimport org.springframework.kafka.config.*;\nimport java.util.*;\n\
         @Configuration class A {{ @Bean ConcurrentKafkaListenerContainerFactory<String, String> {name}(Codec c) {{\n\
         Map<String, Object> p = new HashMap<>(); p.put(\"bootstrap.servers\", \"k:1\"); p.put(\"group.id\", \"g\");\n\
         p.put(\"isolation.level\", \"{level}\");\n\
         var f = new ConcurrentKafkaListenerContainerFactory<String, String>();\n\
         f.setConsumerFactory(new DefaultKafkaConsumerFactory<>(p, c, c)); return f; }} }}\n"
    )
}

fn channel(name: &str, acks: &str) -> String {
    format!(
        "mp.messaging.outgoing.{name}.connector=smallrye-kafka\nmp.messaging.outgoing.{name}.acks={acks}\n"
    )
}

#[test]
fn unknown_to_no_is_a_loss() {
    let before = deployment("other", "SPRING_KAFKA_CONSUMER_GROUP_ID", "g");
    let after = deployment("other", ISOLATION, "read_uncommitted");
    assert_blocks(&[("d.yaml", &before)], &[("d.yaml", &after)], &["may have lost `read-committed`"]);
}

#[test]
fn a_new_container_is_compared_with_its_module() {
    let [strong, weak] =
        ["read_committed", "read_uncommitted"].map(|level| deployment("pay", ISOLATION, level));
    let before = [(APPLICATION, &*format!("{CONSUMER}{COMMITTED}")), ("dev/d.yaml", &strong)];
    assert_blocks(&before, &[("dev/d.yaml", &weak)], &["workload pay) lost `read-committed`"]);
    assert_blocks(&before, &[("prod/d.yaml", &weak)], &[LOST]);
    let compose =
        format!("services:\n  app:\n    build: pay\n    environment: [{ISOLATION}=read_uncommitted]\n");
    assert_blocks(&before, &[("compose.yaml", &compose)], &[LOST]);
    assert_blocks(&[before[0], ("dev/d.yaml", &weak)], &[("dev/d.yaml", ""), ("k8s/pay.yaml", &weak)], &[]);
}

#[test]
fn code_is_compared_in_each_container_that_still_runs_it() {
    let code = producer("A", r#""enable.idempotence", System.getenv().getOrDefault("ONCE", "false")"#);
    let [on, unset] = ["ONCE", "OTHER"].map(|name| deployment("pay", name, "true"));
    let before = [(CLASS, &*code), ("dev/d.yaml", &unset), ("prod/d.yaml", &on)];
    assert_blocks(&before, &[("prod/d.yaml", &unset)], &["workload pay) lost `idempotent`"]);
    assert_blocks(&before, &[("prod/d.yaml", &unset), ("dev/d.yaml", &on)], &[LOST]);
    assert_blocks(&before, &[("prod/d.yaml", "")], &[]);
}

#[test]
fn a_client_has_one_id_although_a_container_takes_another_branch() {
    let branch = r#"if ("all".equals(System.getenv("ACKS"))) { Map m = new HashMap(); } else { Map n = new HashMap(); }"#;
    let code = producer("A", r#""acks", System.getenv().getOrDefault("ACKS", "0")"#)
        .replace("Properties p", &format!("{branch} Properties p"));
    let files =
        [(CLASS, &*code), ("pay/pom.xml", &pom("3.9.1")), ("d.yaml", &deployment("pay", "ACKS", "all"))];
    let report = Project::repository(&files).json("guarantees");
    let ids: Vec<_> = report["clients"].as_array().unwrap().iter().map(|row| &row["id"]).collect();
    assert_eq!(ids, ["pay/producer/A.create"; 2]);
}

#[test]
fn a_removed_profile_or_factory_is_compared_with_what_takes_over() {
    assert_blocks(&[(APPLICATION, CONSUMER), (PROD, COMMITTED)], &[(PROD, "")], &["profile prod) lost"]);
    let factory = container_factory("kafkaListenerContainerFactory", "read_committed");
    let before = [(APPLICATION, CONSUMER), (CLASS, &factory), (LISTENERS, &listeners(&[""]))];
    assert_blocks(&before, &[(CLASS, "")], &[LOST]);
}

#[test]
fn removing_the_properties_of_a_consumer_is_a_loss_only_if_code_uses_it() {
    let both = (APPLICATION, &*format!("{WEAK_PRODUCER}{COMMITTED}"));
    assert_blocks(&[both], &[(APPLICATION, WEAK_PRODUCER)], &[]);
    assert_blocks(&[both, (LISTENERS, &listeners(&[""]))], &[(APPLICATION, WEAK_PRODUCER)], &[LOST]);
}

#[test]
fn a_listener_is_followed_to_another_consumer() {
    let application = (APPLICATION, &*format!("{CONSUMER}{COMMITTED}"));
    let own = ", properties = \"isolation.level=read_uncommitted\"";
    let before = [application, (LISTENERS, &listeners(&["", ""]))];
    assert_blocks(&before, &[(LISTENERS, &listeners(&["", own]))], &[LOST]);
    assert_blocks(&before, &[(LISTENERS, &listeners(&["", "", own]))], &[]);
    let (weak, factory) = (", containerFactory = \"weak\"", container_factory("weak", "read_uncommitted"));
    let before = [application, (CLASS, &factory), (LISTENERS, &listeners(&["", "", weak]))];
    assert_blocks(&before, &[(LISTENERS, &listeners(&["", weak, weak]))], &[LOST]);
    assert_blocks(&before, &[(LISTENERS, &listeners(&["", "", weak, weak]))], &[]);
}

#[test]
fn a_moved_client_keeps_its_findings_and_can_lose_a_guarantee() {
    let (weak, build) = (r#""acks", "1""#, pom("3.9.1"));
    let other = ("pay/src/main/java/Other.java", &*producer("Other", r#""linger.ms", 5"#));
    for (path, class) in [("pay/src/main/java/B.java", "B"), ("books/src/main/java/A.java", "A")] {
        let after = [(CLASS, "class A {}"), (path, &producer(class, weak)), ("books/pom.xml", &build)];
        let before = [(CLASS, &*producer("A", weak)), other];
        assert_blocks(&before, &after, &[]);
        assert_blocks(&before, &after[1..], &[SILENTLY_OFF]);
        assert_blocks(&[(CLASS, &producer("A", r#""acks", "all""#)), other], &after, &[LOST, SILENTLY_OFF]);
    }
    let file = "bootstrap.servers=k:1\nacks=1\n";
    let rewritten = "# A comment that hides the rename from git.\nacks = 1\nbootstrap.servers = k:1\n";
    assert_blocks(&[("a.properties", file)], &[("a.properties", ""), ("b/c.properties", rewritten)], &[]);
}

#[test]
fn a_renamed_channel_keeps_only_its_own_finding() {
    for (before, after, expected) in [
        (channel("a", "1"), channel("b", "1"), &[][..]),
        (channel("a", "1"), channel("b", "0"), &[SILENTLY_OFF]),
        (channel("a", "1"), channel("b", "1") + &channel("c", "1"), &[SILENTLY_OFF]),
        (channel("a", "all"), channel("b", "1"), &[LOST, SILENTLY_OFF]),
        (channel("a", "1") + &channel("b", "all"), channel("b", "1"), &[LOST, SILENTLY_OFF]),
    ] {
        assert_blocks(&[(APPLICATION, &before)], &[(APPLICATION, &after)], expected);
    }
}

#[test]
fn python_clients_are_paired_by_their_variables() {
    let code = |clients: &[(&str, &str)]| {
        let line = |(name, value): &(_, _)| {
            format!("{name} = Producer({{'bootstrap.servers': 'k:1', 'enable.idempotence': {value}}})")
        };
        format!(
            "from confluent_kafka import Producer\n{}\n",
            clients.iter().map(line).collect::<Vec<_>>().join("\n")
        )
    };
    let before = [("a.py", &*code(&[("a", "True"), ("b", "False")]))];
    assert_blocks(&before, &[("a.py", &code(&[("b", "False"), ("a", "True")]))], &[]);
    assert_blocks(&before, &[("a.py", &code(&[("a", "False"), ("b", "False"), ("c", "True")]))], &[LOST]);
}

#[test]
fn an_old_finding_stays_old_in_another_format_or_environment() {
    let policy = "[[require]]\nguarantees = [\"idempotent\", \"transactional\"]\n";
    let before = [(APPLICATION, WEAK_PRODUCER), ("ackward.toml", policy)];
    let yaml = (
        "pay/src/main/resources/application.yml",
        "spring:\n  kafka:\n    bootstrapServers: k:1\n    producer:\n      acks: \"1\"\n",
    );
    assert_blocks(&before, &[(APPLICATION, ""), yaml, ("ackward.toml", &format!("\n\n{policy}"))], &[]);
    let other_demand = policy.replace("idempotent", "acks-all");
    assert_blocks(&before, &[(APPLICATION, ""), yaml, ("ackward.toml", &other_demand)], &["`acks-all`"]);
    assert_blocks(&before, &[(PROD, "spring.kafka.producer.batch-size=20000\n")], &[]);
    assert_blocks(&before[..1], &[(PROD, WEAK_PRODUCER)], &[SILENTLY_OFF]);
}

#[test]
fn a_merge_accepts_only_what_the_other_parent_changed() {
    let file = |settings: &str| format!("bootstrap.servers=k:1\n{settings}\n");
    for (fork, ours, theirs, count) in [
        ("acks=all", "acks=all\ntransactional.id=t", "acks=all\nlinger.ms=1", 1),
        ("acks=1", "acks=all", "acks=1\nlinger.ms=1", 2),
        ("acks=all", "acks=all\nlinger.ms=1", "acks=1", 0),
        ("acks=all", "acks=all\ntransactional.id=t", "acks=1", 1),
    ] {
        let project = Project::repository(&[("producer.properties", &file(fork))]);
        project.commit();
        project.git(&["branch", "fork"]);
        for (branch, settings) in [("theirs", theirs), ("ours", ours)] {
            project.git(&["checkout", "-qb", branch, "fork"]);
            project.write("producer.properties", file(settings));
            project.commit();
        }
        project.git(&["merge", "-q", "--no-commit", "-s", "ours", "theirs"]);
        project.write("producer.properties", file(theirs));
        let found = blocking(&project);
        assert_eq!(found.len(), count, "{fork}, {ours}, {theirs}: {found:#?}");
    }
}

#[test]
fn a_service_is_followed_to_another_name_and_directory() {
    let (code, build) = (listeners(&[""]), pom("3.9.1"));
    let main = ("pay/src/main/java/Main.java", "class Main {}\n");
    let before = [(APPLICATION, &*format!("{CONSUMER}{COMMITTED}")), (LISTENERS, &code), main];
    let unrelated = code.replace("class L", "class Mail").replace("on0", "send");
    for (file, code, expected) in [("L", &code, &[LOST][..]), ("Mail", &unrelated, &[])] {
        let after = [
            (APPLICATION, ""),
            (LISTENERS, ""),
            (main.0, ""),
            ("pay/pom.xml", ""),
            ("bill/pom.xml", &build),
            ("bill/src/main/java/Main.java", main.1),
            (
                "bill/src/main/resources/application.properties",
                "spring.application.name=bill\nspring.kafka.consumer.group-id=bill\n",
            ),
            (&format!("bill/src/main/java/{file}.java"), code),
        ];
        assert_blocks(&before, &after, expected);
    }
}

#[test]
fn a_renamed_and_edited_file_is_recognised_by_its_settings() {
    let before =
        [("a.properties", "bootstrap.servers=k:1\nlinger.ms=5\nacks=all\ntransactional.id=payments\n")];
    for (linger, expected) in [(5, &[LOST][..]), (50, &[])] {
        let text = format!("bootstrap.servers=kafka:9092\nlinger.ms={linger}\nacks=all\n");
        assert_blocks(&before, &[("a.properties", ""), ("b.properties", &text)], expected);
    }
}

#[test]
fn a_renamed_profile_is_compared_with_its_old_self() {
    let [old, new] = ["stg", "staging"].map(|name| PROD.replace("prod", name));
    let before = [(APPLICATION, CONSUMER), (&old, COMMITTED)];
    let after = [(&*old, ""), (&new, COMMITTED)];
    assert_blocks(&before, &after, &[]);
    let stale = deployment("pay", "SPRING_PROFILES_ACTIVE", "stg");
    assert_blocks(&[before[0], before[1], ("d.yaml", &stale)], &after, &[LOST]);
    assert_blocks(&[before[0], (PROD, COMMITTED)], &[(PROD, ""), after[1]], &[LOST]);
    let base = (APPLICATION, "spring.kafka.producer.acks=all\n");
    assert_blocks(&[base, (&old, WEAK_PRODUCER)], &[after[0], (&new, WEAK_PRODUCER)], &[]);
}

fn compose(variable: &str) -> String {
    format!("services:\n  pay:\n    image: pay:1\n    environment:\n      SPRING_KAFKA_{variable}\n")
}

#[test]
fn a_container_that_outlives_its_module_loses_only_through_its_variables() {
    let application = (APPLICATION, &*format!("{CONSUMER}{COMMITTED}"));
    let [plain, weak] = ["CONSUMER_GROUP_ID: h", "CONSUMER_ISOLATION_LEVEL: read_uncommitted"].map(compose);
    for (before, now, expected) in [(&plain, &plain, &[][..]), (&weak, &weak, &[]), (&plain, &weak, &[LOST])]
    {
        let after = [(APPLICATION, ""), ("pay/pom.xml", ""), ("compose.yaml", now)];
        assert_blocks(&[application, ("compose.yaml", before)], &after, expected);
    }
}

#[test]
fn a_variable_that_a_factory_ignores_is_not_a_client() {
    let factory = "import org.springframework.kafka.core.*;\nimport java.util.*;\n\
        @Configuration class A { @Bean ConsumerFactory<Object, Object> factory(Codec c) {\n\
        Map<String, Object> p = new HashMap<>(); p.put(\"bootstrap.servers\", \"k:1\"); p.put(\"group.id\", \"g\");\n\
        p.put(\"isolation.level\", \"read_committed\"); return new DefaultKafkaConsumerFactory<>(p, c, c); } }\n";
    let policy = ("ackward.toml", "[[require]]\nguarantees = ['read-committed']\n");
    let before = [(APPLICATION, CONSUMER), (CLASS, factory), (LISTENERS, &listeners(&[""])), policy];
    assert_blocks(&before, &[("compose.yaml", &compose("CONSUMER_ENABLE_AUTO_COMMIT: 'true'"))], &[]);
}

#[test]
fn replacing_a_python_package_is_a_loss_only_if_it_is_a_downgrade() {
    let code = "from kafka import KafkaProducer\np = KafkaProducer(bootstrap_servers='k:1')\n";
    for (before, is_lost) in [("kafka\n", false), ("kafka-python\n", false), ("kafka-python==3.0.13\n", true)]
    {
        let project = Project::repository(&[("a.py", code), ("requirements.txt", before)]);
        project.commit();
        project.write("requirements.txt", "kafka-python-ng\n");
        assert_eq!(project.run_line("check --diff-base HEAD").out.contains(LOST), is_lost, "{before}");
    }
}

#[test]
fn deleting_a_channel_leaves_the_finding_of_another_old() {
    let [a, b] = ["a", "b"].map(|name| format!("mp.messaging.incoming.{name}.connector=smallrye-kafka\n"));
    let policy = "[[require]]\nguarantees = ['read-committed']\n";
    let both = format!("{a}{b}%prod.mp.messaging.incoming.a.enable.auto.commit=true\n");
    let before = [(APPLICATION, &*both), ("ackward.toml", &format!("{policy}profiles = ['prod']\n"))];
    assert_blocks(&before, &[(APPLICATION, &b)], &[]);

    let container = deployment("pay", "KAFKA_BOOTSTRAP_SERVERS", "k:2");
    let before = [(APPLICATION, &*format!("{a}{b}")), ("ackward.toml", policy), ("d.yaml", &container)];
    let moved = (
        "pay/src/main/resources/application.yml",
        "mp: {messaging: {incoming: {b: {connector: smallrye-kafka}}}}\n",
    );
    assert_blocks(&before, &[(APPLICATION, ""), moved], &[]);
}
