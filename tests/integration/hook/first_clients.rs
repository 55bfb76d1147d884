//! A weak value blocks unless it is for the first client of its owner.

use super::outcome;

fn compose(name: &str, image: &str, variables: &[&str]) -> String {
    let lines: Vec<_> = variables.iter().map(|line| format!("      - {line}\n")).collect();
    format!("  {name}:\n    image: {image}\n    environment:\n      - LOG_LEVEL=info\n{}", lines.concat())
}

fn blocks(before: &[(&str, &str)], after: &[(&str, &str)]) -> bool {
    let outcome = outcome(before, after);
    assert!(outcome.contains("guarantee-lost") || outcome.contains("weaker-line"), "silent: {after:?}");
    outcome.contains("guarantee-lost")
}

const ADDRESS: &str = "KAFKA_BOOTSTRAP_SERVERS=kafka:9092";
const WEAK: &str = "KAFKA_ACKS=1";

#[test]
fn a_container_loses_nothing_if_it_is_new_or_only_now_connects() {
    let indexer = compose("indexer", "acme/indexer:4", &[ADDRESS]);
    let cleaner = compose("cleaner", "acme/cleaner:1", &[]);
    let old = format!("services:\n{indexer}{cleaner}");
    let file = "search/docker-compose.yml";
    let other = "harvest/docker-compose.yml";
    for (path, containers, expected) in [
        (other, compose("harvester", "acme/harvester:2", &[ADDRESS, WEAK]), false),
        (other, compose("harvester", "acme/harvester:2", &[WEAK]), false),
        (
            file,
            [&*indexer, &cleaner, &compose("harvester", "acme/harvester:2", &[ADDRESS, WEAK])].concat(),
            false,
        ),
        (file, indexer.clone() + &compose("cleaner", "acme/cleaner:2", &[ADDRESS, WEAK]), false),
        // Its address may come from a Secret.
        (file, indexer.clone() + &compose("cleaner", "acme/cleaner:2", &[WEAK]), true),
        (file, indexer.clone() + &compose("cleaner", "acme/sweeper:1", &[WEAK]), true),
        // Another container of an image that already had a client.
        (other, compose("indexer-eu", "registry.test/acme/indexer:5", &[ADDRESS, WEAK]), true),
        (file, compose("indexer", "acme/indexer:4", &[ADDRESS, WEAK]) + &cleaner, true),
    ] {
        let new = format!("services:\n{containers}");
        assert_eq!(blocks(&[(file, &old)], &[(path, &new)]), expected, "{path}:\n{new}");
    }
}

#[test]
fn an_override_with_another_image_changes_the_existing_service() {
    let built = format!("services:\n  api:\n    build: .\n    environment:\n      - {ADDRESS}\n");
    let pulled = format!("services:\n{}", compose("api", "acme/shop:1", &[ADDRESS]));
    let production = format!("services:\n{}", compose("api", "acme/shop-prod:1", &[WEAK]));
    for base in [built, pulled] {
        assert!(blocks(&[("compose.yaml", &base)], &[("compose.prod.yaml", &production)]), "{base}");
    }
}

#[test]
fn a_container_that_imports_its_variables_may_have_had_a_client() {
    let file = |variables| {
        format!("services:\n{}    env_file: /etc/secrets.env\n", compose("a", "acme/a:1", variables))
    };
    let path = "docker-compose.yml";
    assert!(blocks(&[(path, &file(&[]))], &[(path, &file(&["KAFKA_TOPIC=events", WEAK]))]));
}

#[test]
fn a_settings_file_loses_nothing_if_it_only_now_connects() {
    let other = format!("services:\n{}", compose("indexer", "acme/indexer:4", &[ADDRESS]));
    let file = "persister/settings.yml";
    let connected = "kafka:\n  groupId: metrics\n";
    let weak = "  autoCommitEnable: true\n";
    for (old, new, expected) in [
        ("name: persister\n", format!("name: persister\n{connected}{weak}"), false),
        ("name: persister\n", format!("name: persister\nkafka:\n{weak}"), true),
        (connected, format!("{connected}  topic: events\n{weak}"), true),
    ] {
        assert_eq!(
            blocks(&[("docker-compose.yml", &other), (file, old)], &[(file, &new)]),
            expected,
            "{new}"
        );
    }
}

#[test]
fn a_dependency_alone_is_no_client() {
    let pom = "<project><artifactId>a</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
               <artifactId>kafka-clients</artifactId><version>3.9.1</version></dependency></dependencies></project>";
    let file = "src/main/resources/settings.yml";
    let base = [("pom.xml", pom), ("src/main/java/A.java", "class A {}"), (file, "name: a\n")];
    for (lines, expected) in [("  groupId: metrics\n", false), ("", true)] {
        let new = format!("name: a\nkafka:\n{lines}  autoCommitEnable: true\n");
        assert_eq!(blocks(&base, &[(file, &new)]), expected, "{new}");
    }
}

#[test]
fn a_variable_outside_a_container_may_reach_any_client() {
    let other = format!("services:\n{}", compose("indexer", "acme/indexer:4", &[ADDRESS]));
    let variables = format!("export {ADDRESS}\nexport {WEAK}\n");
    assert!(blocks(&[("docker-compose.yml", &other)], &[("deploy/start.sh", &variables)]));
}

/// Returns the files of a chart whose container gets `acks` from an action.
fn chart(name: &str, action: &str, acks: &str) -> [(String, String); 3] {
    let workload = format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    spec:\n      \
         containers:\n        - name: app\n          image: acme/{name}:1\n          env:\n            \
         - name: SPRING_KAFKA_BOOTSTRAP_SERVERS\n              value: \"{{{{ .Values.kafka.brokers }}}}\"\n            \
         - name: SPRING_KAFKA_PRODUCER_ACKS\n              value: \"{{{{ {action} }}}}\"\n"
    );
    [
        (format!("charts/{name}/Chart.yaml"), format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\n")),
        (format!("charts/{name}/values.yaml"), format!("kafka:\n  brokers: k:9092\n{acks}")),
        (format!("charts/{name}/templates/workload.yaml"), workload),
    ]
}

fn borrowed(files: &[(String, String)]) -> Vec<(&str, &str)> {
    files.iter().map(|(path, text)| (&**path, &**text)).collect()
}

#[test]
fn values_for_an_existing_chart_are_not_for_a_first_client() {
    let named = chart("fees", ".Values.kafka.acks | default `all`", "");
    let in_map = chart("fees", "include \"fees.tuning\" .Values.kafka", "  acks: all\n");
    let helmfile = "releases:\n  - name: fees-eu\n    chart: ./charts/fees\n    values:\n      - kafka:\n          \
                    brokers: eu:9092\n          acks: 1\n";

    for base in [named, in_map] {
        for added in [
            ("envs/eu/fees.yaml", "kafka:\n  brokers: eu:9092\n  acks: 1\n"),
            ("envs/eu/fees.yaml", "kafka:\n  topic: fees-eu\n  acks: 1\n"),
            ("helmfile.yaml", helmfile),
            // With Kafka's own names, the file also looks like a client.
            (
                "envs/eu/fees.yaml",
                "kafka:\n  bootstrap.servers: eu:9092\n  acks: 1\n  enable.idempotence: false\n",
            ),
        ] {
            assert!(blocks(&borrowed(&base), &[added]), "{added:?} for {base:?}");
        }
    }
}

#[test]
fn values_for_a_module_or_template_count_only_if_it_reads_their_name() {
    let running = format!("services:\n{}", compose("indexer", "acme/indexer:4", &[ADDRESS]));
    let variables = ("envs/eu.tfvars", "kafka_brokers = \"eu:9092\"\nkafka_acks = \"1\"\n");
    let hosts = ("group_vars/eu.yml", "kafka_brokers: eu:9092\nkafka_acks: 1\n");

    for (reader, added, expected) in [
        (("main.tf", "locals {\n  level = var.kafka_acks\n}\n"), variables, true),
        (("main.tf", "locals {\n  level = var.region\n}\n"), variables, false),
        (("main.tf", "locals {\n  level = var.kafka_acks\n}\n"), hosts, false),
        (("roles/fees/templates/start.j2", "run --level {{ kafka_acks }}\n"), hosts, true),
        (("roles/fees/templates/start.j2", "run --level {{ region }}\n"), hosts, false),
    ] {
        assert_eq!(
            blocks(&[("compose.yaml", &running), reader], &[added]),
            expected,
            "{reader:?}, {added:?}"
        );
    }
}

#[test]
fn a_new_chart_has_values_of_its_own() {
    let old = chart("fees", ".Values.kafka.acks", "  acks: all\n");
    let new = chart("gauges", ".Values.kafka.acks", "  acks: 1\n");

    assert!(!outcome(&borrowed(&old), &borrowed(&new)).contains("guarantee-lost"));
}

#[test]
fn a_new_terraform_module_has_variables_of_its_own_unless_it_calls_another() {
    let running = format!("services:\n{}", compose("indexer", "acme/indexer:4", &[ADDRESS]));
    let reader = "locals {\n  level = var.kafka_acks\n}\n";
    let caller = "module \"fees\" {\n  source = \"../fees\"\n  kafka_acks = var.kafka_acks\n}\n";
    let base = [("compose.yaml", &*running), ("fees/main.tf", reader)];
    let variables = ("gauges/terraform.tfvars", "kafka_brokers = \"eu:9092\"\nkafka_acks = \"1\"\n");

    let results = [reader, caller].map(|module| blocks(&base, &[("gauges/main.tf", module), variables]));
    assert_eq!(results, [false, true]);
}

#[test]
fn a_map_with_the_names_of_kafka_is_a_new_client_if_no_chart_reads_them() {
    let base = chart("fees", ".Values.kafka.level", "  level: all\n");
    let added = "kafka:\n  bootstrap.servers: eu:9092\n  acks: 1\n  enable.idempotence: false\n";

    assert!(!blocks(&borrowed(&base), &[("tools/gauges.yaml", added)]));
}

#[test]
fn inline_values_of_argo_cd_and_flux_count_if_a_chart_reads_their_name() {
    let argo = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata:\n  name: fees-eu\nspec:\n  source:\n    \
                path: charts/fees\n    helm:\n      valuesObject:\n        kafka:\n          acks: 1\n";
    let flux = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata:\n  name: fees-eu\nspec:\n  \
                values:\n    kafka:\n      brokers: eu:9092\n      acks: 1\n";

    for resource in [argo, flux] {
        let results = ["acks", "level"].map(|name| {
            let base = chart("fees", &format!(".Values.kafka.{name}"), &format!("  {name}: all\n"));
            blocks(&borrowed(&base), &[("clusters/eu/fees.yaml", resource)])
        });
        assert_eq!(results, [true, false], "{resource}");
    }
}
