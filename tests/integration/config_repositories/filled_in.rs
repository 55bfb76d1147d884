//! Files that a person, a script or a deployment fills in, and files that others complete.

use crate::project::{Project, failing};

const RELEASE: (&str, &str) = ("ackward.toml", "client = '3.9.1'\n");
const SILENTLY_OFF: &str = "idempotence-silently-off";
const AUTO_COMMIT: &str = "read-committed-with-auto-commit";

/// Returns the errors and warnings of a repository on 3.9.1.
fn findings(files: &[(&str, &str)]) -> Vec<String> {
    failing(&Project::repository(&[&[RELEASE], files].concat()), "check")
}

fn rules(files: &[(&str, &str)]) -> Vec<String> {
    findings(files).iter().map(|finding| finding.split(' ').next().unwrap().to_owned()).collect()
}

#[test]
fn a_form_may_have_blanks_and_lack_keys_but_keeps_the_main_checks() {
    let serializers = "key.serializer=a.Serializer\nvalue.serializer=a.Serializer\n";
    let blank = format!("bootstrap.servers=\n{serializers}");
    let no_login = "bootstrap.servers=k:9093\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n";
    for (text, rule) in [(&*blank, "value-empty"), (no_login, "jaas-config-missing")] {
        assert_eq!(rules(&[("producer.properties", text)]), [rule]);
        for suffix in ["dist", "example", "sample", "template"] {
            assert_eq!(
                rules(&[(&format!("producer.properties.{suffix}"), text)]),
                [""; 0],
                "{suffix}: {text}"
            );
        }
    }

    let reader = "bootstrap.servers=\ngroup.id=g\nisolation.level=read_committed\n";
    assert_eq!(rules(&[("consumer.properties.example", reader)]), [AUTO_COMMIT]);
    assert_eq!(rules(&[("producer.properties.example", "bootstrap.servers=\nacks=1\n")]), [SILENTLY_OFF]);
}

#[test]
fn a_blank_in_a_form_is_unknown() {
    let project =
        Project::repository(&[RELEASE, ("producer.properties.dist", "bootstrap.servers=k:1\nclient.id=\n")]);
    let report = project.json("effective producer.properties.dist --keys client.id");
    assert!(report["files"][0]["clients"][0]["settings"][0]["value"].is_null(), "{report}");
}

#[test]
fn a_name_between_single_underscores_is_a_marker() {
    for (value, expected) in [("_BATCH_SIZE_", &[][..]), ("MAX_VALUE", &["value-not-a-number"])] {
        assert_eq!(rules(&[("producer.properties", &format!("acks=all\nbatch.size={value}\n"))]), expected);
    }
}

#[test]
fn templates_of_freemarker_and_puppet_are_read() {
    for name in ["producer.properties.ftl", "producer.properties.epp"] {
        assert_eq!(rules(&[(name, "bootstrap.servers=${brokers}\nacks=1\n")]), [SILENTLY_OFF], "{name}");
    }
}

#[test]
fn a_weak_default_is_reported_but_proves_nothing() {
    for (value, is_weak) in
        [("${A:1}", true), ("${A:-0}", true), ("${A:all}", false), ("${A}", false), ("${A:-1}", false)]
    {
        let project =
            Project::repository(&[RELEASE, ("producer.properties", &format!("linger.ms=1\nacks={value}\n"))]);
        assert_eq!(failing(&project, "check").is_empty(), !is_weak, "{value}");
        assert!(project.json("guarantees")["clients"][0]["guarantees"]["acks-all"].is_null(), "{value}");
        assert_eq!(project.run_line("check --diff --unsafe-fixes").out, "", "{value}");
    }

    let reader = "group.id=g\nisolation.level=read_committed\nenable.auto.commit=${AUTO:-true}\n";
    assert_eq!(rules(&[("consumer.properties", reader)]), [AUTO_COMMIT]);
}

#[test]
fn a_weak_default_of_a_declared_layer_is_reported_in_its_file() {
    let block =
        "client = '3.9.1'\n[[properties]]\nfiles = ['common.properties', '{service}/producer.properties']\n";
    let files = [
        ("ackward.toml", block),
        ("common.properties", "bootstrap.servers=k:9092\nacks=${ACKS:1}\n"),
        ("mail/producer.properties", "linger.ms=5\n"),
    ];
    assert_eq!(findings(&files), [format!("{SILENTLY_OFF} common.properties:2")]);
}

#[test]
fn test_is_an_environment_only_beside_production() {
    let weak = "bootstrap.servers=k:9092\nacks=1\n";
    for (path, other, is_environment) in [
        ("test/producer.properties", "prod/a.txt", true),
        ("envs/e2e/producer.properties", "envs/prod-eu/a.txt", true),
        ("test/producer.properties", "products/a.txt", false),
        ("test/testdata/producer.properties", "prod/a.txt", false),
        ("src/test/producer.properties", "src/prod/a.txt", false),
    ] {
        assert_eq!(
            findings(&[(path, weak), (other, "")]).len(),
            usize::from(is_environment),
            "{path} {other}"
        );
    }
}

#[test]
fn a_map_with_kafkas_names_gets_the_main_checks() {
    let flat = "bootstrap.servers: k:9092\ngroup.id: g\nisolation.level: read_committed\n";
    let nested = format!("app:\n  kafka:\n    {}", flat.replace('\n', "\n    "));
    for text in [flat, &nested] {
        assert_eq!(rules(&[("consumer.yaml", text)]), [AUTO_COMMIT], "{text}");
        assert_eq!(rules(&[("consumer.yaml", &format!("{text}enable.auto.commit: false\n"))]), [""; 0]);
    }
}

#[test]
fn an_include_hides_a_missing_key_only_if_it_is_seen_to_have_it() {
    let reader =
        ("consumer.properties", "include=a.properties\ngroup.id=g\nisolation.level=read_committed\n");
    for (included, expected) in [
        (("a.properties", "bootstrap.servers=k:9092\n"), &[AUTO_COMMIT][..]),
        (("a.properties", "enable.auto.commit=false\n"), &[]),
        (("a.properties", "include=b.properties\n"), &[AUTO_COMMIT]),
        (("other.txt", ""), &[AUTO_COMMIT]),
    ] {
        assert_eq!(rules(&[reader, included]), expected, "{included:?}");
    }
}

const POM: &str = "<project><artifactId>mail</artifactId><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>\
    </dependency></dependencies></project>";
const APPLICATION: (&str, &str) = (
    "src/main/resources/application.properties",
    "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n",
);

#[test]
fn a_weak_literal_in_an_override_is_a_warning_unless_it_is_for_development() {
    for (name, value, is_reported) in [
        ("Dockerfile", "1", true),
        ("Dockerfile", "all", false),
        ("Dockerfile", "$ACKS", false),
        ("Dockerfile.dev", "1", false),
    ] {
        let image = format!("FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS={value}\n");
        let expected = Vec::from_iter(is_reported.then(|| format!("{SILENTLY_OFF} Dockerfile:2")));
        assert_eq!(findings(&[("pom.xml", POM), APPLICATION, (name, &image)]), expected, "{name} {value}");
    }
}

#[test]
fn the_literals_of_one_file_apply_together() {
    let image = "FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS=1\n\
                 ENV SPRING_KAFKA_PRODUCER_PROPERTIES_ENABLE_IDEMPOTENCE=false\n";
    assert_eq!(findings(&[("pom.xml", POM), APPLICATION, ("Dockerfile", image)]), [""; 0]);
}

#[test]
fn a_literal_that_names_no_service_is_only_doubt() {
    let application = (&*format!("mail/{}", APPLICATION.0), APPLICATION.1);
    for (script, count) in [("run.sh", 0), ("mail/run.sh", 1)] {
        let files = [("mail/pom.xml", POM), application, (script, "export SPRING_KAFKA_PRODUCER_ACKS=1\n")];
        assert_eq!(findings(&files).len(), count, "{script}");
    }
}

const CHART: [(&str, &str); 3] = [
    ("chart/Chart.yaml", "apiVersion: v2\nname: mail\nversion: 1.0.0\n"),
    ("chart/values.yaml", "kafka:\n  acks: \"1\"\n"),
    (
        "chart/templates/config.yaml",
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: mail\ndata:\n  producer.properties: |\n    \
             bootstrap.servers=k:9092\n    acks={{ .Values.kafka.acks }}\n",
    ),
];

#[test]
fn a_values_file_is_checked_with_the_templates_that_it_fills_in() {
    let project = Project::repository(&[&[RELEASE], &CHART[..]].concat());
    assert_eq!(failing(&project, "check chart/values.yaml"), [format!("{SILENTLY_OFF} values.yaml:2")]);
    project.write("chart/values.yaml", "kafka:\n  acks: all\n");
    let run = project.run_line("check chart/values.yaml");
    run.assert_status(0);
    assert!(!run.err.contains("not a Kafka client configuration"), "{}", run.err);
    project.run_line("check chart/values.yaml --require transactional").assert_status(1);
}

#[test]
fn the_gap_of_a_literal_agrees_with_its_warning() {
    for (value, reason) in [("1", "may override a client"), ("$ACKS", "no client is known to receive it")] {
        let image = format!("FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS={value}\n");
        let project = Project::repository(&[RELEASE, ("pom.xml", POM), APPLICATION, ("Dockerfile", &image)]);
        let gaps = project.json("check")["not_checked"].to_string();
        assert!(gaps.contains(reason), "{gaps}");
    }
}

#[test]
fn a_comment_accepts_the_literal_of_an_override() {
    let image = ("Dockerfile", "FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS=1\n");
    for files in [[("pom.xml", POM), APPLICATION, image], CHART] {
        let project = Project::repository(&[&[RELEASE], &files[..]].concat());
        project.run_line("check").assert_status(1);
        project.run_line("check --add-suppressions=metrics").assert_status(0);
        assert_eq!(failing(&project, "check"), [""; 0]);
    }
}
