//! A framework's default proves a guarantee only if the build decides it, and its properties count as read only if
//! code reads them.

use super::{answers, coordinates, pom, severities};
use crate::project::Project;

const APPLICATION: &str = "src/main/resources/application.properties";
const CLOUD: &str = "org.springframework.cloud";
const BINDER: &str = "org.springframework.cloud:spring-cloud-stream-binder-kafka";
const NEW_CLIENT: &str = "org.apache.kafka:kafka-clients:4.2.0";
const SPRING_KAFKA: &str = "org.springframework.kafka:spring-kafka";
const BINDING: &str =
    "spring.kafka.bootstrap-servers=k:9092\nspring.cloud.stream.bindings.label-out-0.destination=b\n";

fn boot(version: &str) -> String {
    format!(
        "<parent>{}</parent>",
        coordinates(&format!("org.springframework.boot:spring-boot-starter-parent:{version}"))
    )
}

fn import(bom: &str) -> String {
    let dependency =
        format!("<dependency>{}<type>pom</type><scope>import</scope></dependency>", coordinates(bom));
    format!("<dependencyManagement><dependencies>{dependency}</dependencies></dependencyManagement>")
}

#[test]
fn the_binders_default_is_that_of_the_published_jar() {
    let table = include_str!("../../../../fixtures/applications/binder_acks.tsv");
    let rows = table
        .lines()
        .skip(1)
        .map(|line| <[&str; 4]>::try_from(line.split('\t').collect::<Vec<_>>()).unwrap());
    let project = Project::repository(&[("ackward.toml", "client = '4.2.0'")]);
    let mut expected = Vec::new();
    for [artifact, version, _, acks] in rows.filter(|row| row[3] != "unavailable") {
        let name = format!("{CLOUD}:{artifact}:{version}");
        let (maven, gradle) = if artifact.ends_with("dependencies") {
            (
                pom(&import(&name), &[BINDER]),
                format!("implementation platform('{name}')\nimplementation '{BINDER}'"),
            )
        } else {
            (pom("", &[&name]), format!("implementation '{name}'"))
        };
        for (file, text) in [("pom.xml", maven), ("build.gradle", format!("dependencies {{\n{gradle}\n}}"))] {
            let module = format!("{artifact}-{version}-{file}");
            project.write(&format!("{module}/{file}"), text);
            project.write(&format!("{module}/{APPLICATION}"), BINDING);
            expected.push(format!("{module}/{APPLICATION} {}", acks == "all"));
        }
    }
    let report = project.json("guarantees");
    let row = |row: &serde_json::Value| {
        format!("{} {}", row["path"].as_str().unwrap(), row["guarantees"]["acks-all"])
    };
    let mut actual: Vec<_> = report["clients"].as_array().unwrap().iter().map(row).collect();
    actual.sort();
    expected.sort();
    assert!(expected.len() > 50);
    assert_eq!(actual, expected);
}

#[test]
fn a_binder_that_the_build_does_not_decide_proves_nothing() {
    let old_bom = import(&format!("{CLOUD}:spring-cloud-dependencies:2025.1.1"));
    let written = "spring.cloud.stream.kafka.binder.required-acks=all\n";
    for (build, line, expected) in [
        (pom("", &[BINDER, NEW_CLIENT]), "", "unknown"),
        (pom(&boot("4.0.7"), &[BINDER]), "", "unknown"),
        (pom(&old_bom, &[&format!("{BINDER}:5.0.2"), NEW_CLIENT]), "", "unknown"),
        (pom(&(boot("4.0.7") + &old_bom), &[BINDER]), "", "no"),
        (pom(&boot("3.5.7"), &[BINDER]), "", "no"),
        (pom("", &[BINDER, NEW_CLIENT]), written, "yes"),
    ] {
        let project = Project::repository(&[("pom.xml", &build), (APPLICATION, &format!("{BINDING}{line}"))]);
        assert_eq!(answers(&project, "idempotent"), [expected], "{build}");
        let gate = project.run_line("--require idempotent --format concise");
        assert!(expected != "unknown" || gate.out.contains("required-acks"), "{}", gate.out);
    }
}

#[test]
fn a_fixed_profile_stays_active_beside_one_that_is_chosen_later() {
    for active in ["@stage@,kafka", "kafka,@stage@", "${STAGE},kafka"] {
        let project = Project::repository(&[
            ("pom.xml", &pom(&boot("3.5.7"), &[SPRING_KAFKA])),
            (
                APPLICATION,
                &format!("spring.profiles.active={active}\nspring.kafka.producer.batch-size=20000\n"),
            ),
            ("src/main/resources/application-prod.properties", "server.port=8080\n"),
            ("src/main/resources/application-kafka.properties", "spring.kafka.producer.acks=1\n"),
            (
                "compose.yml",
                "services:\n  app:\n    build: .\n    environment:\n      SPRING_KAFKA_BOOTSTRAP_SERVERS: k:9092\n",
            ),
        ]);
        // The container's row is merged into that of the profile only if both have `acks=1`.
        assert_eq!(answers(&project, "idempotent"), ["no"], "{active}");
    }
}

fn flink(version: &str) -> String {
    pom("", &[&format!("org.apache.flink:flink-connector-kafka_2.12:{version}")])
}

fn table(options: &str) -> String {
    format!(
        "CREATE TABLE a (x STRING) WITH ('connector'='kafka', 'topic'='a', 'properties.bootstrap.servers'='k:9092'{options});\n"
    )
}

#[test]
fn a_table_of_old_flink_may_commit_automatically() {
    let disabled = ", 'properties.enable.auto.commit'='false'";
    for (version, option, expected) in
        [("1.13.6", "", "unknown"), ("1.13.6", disabled, "yes"), ("1.14.6", "", "yes")]
    {
        let script = table(&format!(", 'properties.group.id'='g'{option}")) + "SELECT * FROM a;";
        let project =
            Project::repository(&[("pom.xml", &flink(version)), ("src/main/resources/job.sql", &script)]);
        assert_eq!(answers(&project, "manual-commit"), [expected], "{version}{option}");
    }
}

#[test]
fn a_table_of_old_flink_is_told_to_enable_checkpoints_only_if_it_has_none() {
    for (setting, is_told) in [("", true), ("SET 'execution.checkpointing.interval' = '10s';\n", false)] {
        let script = format!("{setting}{}SELECT * FROM a;", table(", 'properties.group.id'='g'"));
        let project =
            Project::repository(&[("pom.xml", &flink("1.13.6")), ("src/main/resources/job.sql", &script)]);

        let help = project.json("check --require manual-commit")["findings"][0]["help"].to_string();
        assert!(help.contains("'properties.enable.auto.commit' = 'false'"), "{help}");
        assert_eq!(help.contains("the job must enable checkpoints"), is_told, "{help}");
    }
}

#[test]
fn an_old_sink_without_checkpoints_loses_what_its_transactional_id_gave() {
    for (statement, expected) in [
        ("", "unknown"),
        ("env.enableCheckpointing(5000);", "yes"),
        ("p.setProperty(\"enable.idempotence\", \"true\");", "yes"),
    ] {
        let code = format!(
            "import org.apache.flink.streaming.api.environment.*;\nimport org.apache.flink.streaming.connectors.kafka.*;\n\
             class Job {{ public static void main(String[] a) throws Exception {{\n\
             StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();\n\
             java.util.Properties p = new java.util.Properties();\np.setProperty(\"bootstrap.servers\", \"k:9092\");\n{statement}\n\
             env.fromElements(\"a\").addSink(new FlinkKafkaProducer<String>(\"b\", new Lines(), p, FlinkKafkaProducer.Semantic.EXACTLY_ONCE));\n\
             env.execute(); }} }}"
        );
        let project =
            Project::repository(&[("pom.xml", &flink("1.14.6")), ("src/main/java/Job.java", &code)]);
        assert_eq!(answers(&project, "idempotent"), [expected], "{statement}");
    }
}

#[test]
fn a_script_takes_its_release_only_from_a_build_with_the_connector() {
    for (build, status) in [(pom("", &[NEW_CLIENT]), 1), (flink("1.17.2"), 0)] {
        let script = table("") + "INSERT INTO a SELECT 'x';";
        let project = Project::repository(&[("pom.xml", &build), ("flink/job.sql", &script)]);
        project.run_line("--require idempotent").assert_status(status);
    }
}

#[test]
fn only_camels_own_endpoints_account_for_its_component() {
    let consumer = "import org.apache.kafka.clients.consumer.KafkaConsumer;\n\
        class Audit { Object open() { return new KafkaConsumer<>(java.util.Map.of(\"bootstrap.servers\", \"k:9092\")); } }";
    let route = |uri: &str| {
        format!("class Routes extends RouteBuilder {{ public void configure() {{ from({uri}); }} }}")
    };
    let project = Project::repository(&[
        ("pom.xml", &pom("", &[NEW_CLIENT, "org.apache.camel:camel-kafka:4.8.0"])),
        ("src/main/java/Audit.java", consumer),
        ("src/main/java/Routes.java", &route("System.getenv(\"URI\")")),
    ]);
    let has_gap =
        || project.json("")["not_checked"].as_array().unwrap().iter().any(|gap| gap["path"] == "pom.xml");
    assert!(has_gap());
    project.run_line("--require idempotent").assert_status(1);
    project.write("src/main/java/Routes.java", route("\"kafka:orders?brokers=k:9092\""));
    assert!(!has_gap());
}

fn spring_service(version: &str, line: &str, code: &str) -> Project {
    Project::repository(&[
        ("pom.xml", &pom(&boot(version), &[SPRING_KAFKA])),
        (APPLICATION, &format!("spring.kafka.bootstrap-servers=k1:9092,k2:9092\n{line}\n")),
        (
            "src/main/java/a/App.java",
            "package a;\n@SpringBootApplication\nclass App { KafkaTemplate<String, String> out; }",
        ),
        ("src/main/java/a/Other.java", &format!("package a;\n{code}")),
    ])
}

#[test]
fn a_prefix_in_an_annotation_reads_only_the_names_that_it_binds() {
    let condition = |name: &str| {
        format!("@ConditionalOnProperty(prefix = \"spring.kafka\", name = \"{name}\") class Other {{}}")
    };
    let bound = |rest: &str| format!("@ConfigurationProperties(\"spring.kafka.producer\")\n{rest}");
    let value = "@Value(\"${spring.kafka.producer.ack}\") String level;";
    for (code, is_read) in [
        (condition("bootstrap-servers"), false),
        (condition("producer.ack"), true),
        (bound("class Other { String topic; }"), false),
        (bound("class Other { String ack; }"), true),
        (bound("class Other extends Base {}"), true),
        (format!("class Other {{ {value} }}"), true),
        (format!("class Other {{\n// {value}\n}}"), false),
    ] {
        let project = spring_service("3.5.7", "spring.kafka.producer.ack=all", &code);
        assert_eq!(severities(&project, "key-unknown-to-spring").is_empty(), is_read, "{code}");
    }
}

#[test]
fn only_a_write_of_a_delivery_setting_hides_the_default_of_3_0_0() {
    let change = |statement: &str| {
        format!(
            "import org.springframework.boot.autoconfigure.kafka.KafkaProperties;\n\
             @Configuration class Other {{ Other(KafkaProperties properties, DefaultKafkaConsumerFactory in) {{\n{statement}\n}} }}"
        )
    };
    for (statement, count) in [
        ("", 1),
        ("properties.getProducer().setClientId(\"a\");", 1),
        (
            "// The ProducerFactory stays as it is.\nin.updateConfigs(java.util.Map.of(\"client.id\", \"a\"));",
            1,
        ),
        ("properties.getProducer().getProperties().put(\"enable.idempotence\", \"true\");", 0),
    ] {
        let project = spring_service("2.6.3", "spring.kafka.producer.acks=all", &change(statement));
        let warnings = severities(&project, "idempotence-default-not-applied");
        assert_eq!(warnings.iter().filter(|severity| *severity == "warning").count(), count, "{statement}");
    }
}
