//! Each client has a service, a stable id and its environments.

use super::{JAVA, PRODUCER};
use crate::project::Project;

const SETTINGS: &str = "app/src/main/resources/application.properties";
const ACKS: &str = "spring.kafka.producer.acks=all\n";
const POM: (&str, &str) = ("app/pom.xml", "<project><artifactId>shop</artifactId></project>");

fn ids(files: &[(&str, &str)]) -> Vec<String> {
    let report = Project::repository(files).json("guarantees");
    report["clients"].as_array().unwrap().iter().map(|row| row["id"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_module_is_named_by_the_project_the_framework_the_artifact_or_the_directory() {
    let named = |name| format!("{ACKS}spring.application.name={name}\n");
    let declared = ("ackward.toml", "[[service]]\nname = 'pay'\npaths = ['app/**']\n");
    assert_eq!(ids(&[(SETTINGS, &named("orders")), POM, declared]), ["pay/producer"]);
    assert_eq!(ids(&[(SETTINGS, &named("orders")), POM]), ["orders/producer"]);
    assert_eq!(ids(&[(SETTINGS, &named("@project.name@")), POM]), ["shop/producer"]);
    assert_eq!(ids(&[(SETTINGS, ACKS)]), ["app/producer"]);
    assert_eq!(ids(&[("application.properties", ACKS)]), ["./producer"]);
}

#[test]
fn ids_of_code_do_not_depend_on_lines() {
    let python =
        "from confluent_kafka import Producer\na = Producer({'acks': 1})\nb = Producer({'acks': 0})\n";
    for padding in ["", "\n\n"] {
        let found = ids(&[
            POM,
            ("app/src/main/java/A.java", &format!("{padding}{}", JAVA.replace("BODY", ""))),
            ("py/pyproject.toml", "[project]\nname = 'mailer'\n"),
            ("py/lib/send.py", &format!("{padding}{python}")),
        ]);
        assert_eq!(
            found,
            ["shop/producer/A.create", "mailer/producer/lib/send.a", "mailer/producer/lib/send.b"]
        );
    }
}

#[test]
fn workloads_and_lone_files_are_services() {
    let pod = |name| {
        format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec:\n  containers:\n  - name: app\n    image: x\n    \
             env: [{{name: SPRING_KAFKA_PRODUCER_ACKS, value: all}}]\n"
        )
    };
    let found = ids(&[
        ("eu/pod.yaml", &(pod("api") + &pod("web"))),
        ("us/pod.yaml", &pod("api")),
        ("us/producer.properties", PRODUCER),
    ]);
    let services: Vec<_> = found.iter().map(|id| id.rsplit_once("/producer").unwrap().0).collect();
    assert_eq!(services, ["api (eu)", "web", "api (us)", "us/producer.properties"]);
}

#[test]
fn a_container_has_its_own_row_only_if_it_changes_a_guarantee() {
    let compose = "services:\n  same:\n    build: ./app\n    environment: [SPRING_KAFKA_BOOTSTRAP_SERVERS=k:9092]\n  \
                   weak:\n    build: ./app\n    environment: [SPRING_KAFKA_PRODUCER_ACKS=1]\n";
    let project = Project::repository(&[
        POM,
        (SETTINGS, ACKS),
        ("app/Dockerfile", "FROM x\nCOPY target/a.jar a.jar\n"),
        ("compose.yaml", compose),
    ]);
    let report = project.json("guarantees --client 3.9.1");
    let rows = report["clients"].as_array().unwrap().iter();
    let rows: Vec<_> = rows
        .map(|row| format!("{} {} {}", row["id"], row["environments"], row["guarantees"]["acks-all"]))
        .collect();
    assert_eq!(
        rows,
        [r#""shop/producer" ["default","service same"] true"#, r#""shop/producer" ["service weak"] false"#]
    );
}

#[test]
fn a_service_without_paths_is_rejected_at_its_line() {
    let config = ("ackward.toml", "[[service]]\nname = 'pay'\npaths = []\n");
    let run = Project::repository(&[config, ("producer.properties", PRODUCER)]).run_line("guarantees");
    assert!(run.status == 2 && run.err.contains("ackward.toml:2"), "{}", run.err);
}

#[test]
fn every_command_names_the_service_and_uses_the_same_id() {
    let settings = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=1\n";
    let project = Project::repository(&[POM, (SETTINGS, settings), ("ackward.toml", "client = '2.8.2'")]);
    for command in ["guarantees", "effective .", "upgrade .", "simulate .", "diff app --to 3.9.1"] {
        let json = project.json(command).to_string();
        assert!(json.contains(r#""id":"shop/producer""#), "{command}: {json}");
        let text = project.run_line(command).out;
        assert!(text.contains("shop"), "{command}: {text}");
    }
}

#[test]
fn totals_count_a_client_once_and_by_its_weakest_environment() {
    let weak = ("app/src/main/resources/application-dev.properties", "spring.kafka.producer.acks=1\n");
    let project = Project::repository(&[POM, (SETTINGS, ACKS), weak]);
    assert!(project.run_line("guarantees --client 3.9.1").out.ends_with("1 producer, 0 idempotent.\n"));
}

#[test]
fn diff_pairs_the_services_of_two_directories_by_name() {
    let files = [("old/a", "orders"), ("old/b", "billing"), ("new/a", "billing"), ("new/b", "orders")].map(
        |(path, name)| {
            let acks = if name == "orders" { "all" } else { "1" };
            let settings = format!("spring.application.name={name}\nspring.kafka.producer.acks={acks}\n");
            (format!("{path}/src/main/resources/application.properties"), settings)
        },
    );
    let files = files.each_ref().map(|(path, text)| (path.as_str(), text.as_str()));
    let run = Project::repository(&files).run_line("diff old new --client 3.9.1");
    assert_eq!((run.status, run.out.matches("(left)").count()), (0, 2), "{}", run.out);
}

#[test]
fn applications_outside_the_sources_of_a_module_are_services() {
    let files =
        [POM, ("app/demo/a/application.properties", ACKS), ("app/demo/b/application.properties", ACKS)];
    assert_eq!(ids(&files), ["a/producer", "b/producer"]);
}

#[test]
fn a_container_has_the_id_and_the_requirements_of_its_module() {
    let compose =
        "services:\n  shop:\n    build: ./app\n    environment: ['SPRING_KAFKA_PRODUCER_ACKS=${ACKS}']\n";
    let config = "client = '3.9.1'\n[[require]]\npaths = ['app/**']\nguarantees = ['acks-all']\n";
    let files =
        [POM, (SETTINGS, ACKS), ("compose.yaml", compose), (".env", "ACKS=1\n"), ("ackward.toml", config)];
    assert_eq!(ids(&files), ["shop/producer"; 2]);
    assert_eq!(super::findings(&Project::repository(&files), "-v", "requirement-not-met").len(), 1);
}

#[test]
fn a_narrow_table_keeps_the_part_of_a_path_that_differs() {
    let project = Project::repository(&[("ackward.toml", "client = '3.9.1'")]);
    for service in ["payments", "refunds"] {
        let path = format!(
            "environments/production/europe-west-1/teams/{service}/configuration/kafka/producer.properties"
        );
        project.write(&path, "bootstrap.servers=kafka:9092\nacks=all\n");
    }
    let out = project.run_line("guarantees").out;
    assert!(out.contains("\n…/payments/… ") && out.contains("\n…/refunds/… "), "{out}");
    assert!(!out.contains("default"), "{out}");
}
