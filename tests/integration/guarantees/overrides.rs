//! A line that no reader applies is an override, an unread client or a mention. Only the second has a row.

use proptest::sample::select;
use rayon::prelude::*;

use super::{
    coverage::{FORMS, GATE, POM, SETTINGS, commented, file_name, service, unread},
    guarantee_cells, spring_service,
};
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

const OWN: &str = "freight/src/main/resources/application.properties";
const RELAY: &str = "freight/src/main/java/shop/Relay.java";

fn relay(statements: &str) -> String {
    format!(
        "package shop;\nclass Relay {{ public static void main(String[] args) {{\nvar p = new java.util.Properties();\n\
        p.put(\"bootstrap.servers\", \"k:9092\");\n{statements}\nnew org.apache.kafka.clients.producer.KafkaProducer<>(p, k, v); }} }}\n"
    )
}

/// Returns a service that reads `acks` from a variable, in one of three ways.
fn reading(variable: &str, way: usize, files: &[(String, String)]) -> Project {
    let project = service(&[
        ("tolls/pom.xml", &POM.replace("freight", "tolls")),
        ("tolls/src/main/resources/application.properties", SETTINGS),
    ]);
    let property = variable.to_lowercase().replace('_', ".");
    match way {
        0 => project.write(OWN, SETTINGS.replace("=all", &format!("=${{{variable}:all}}"))),
        1 => project.write(OWN, SETTINGS.replace("=all", &format!("=${{{property}}}\n{property}=all"))),
        _ => project.write(
            RELAY,
            relay(&format!("p.put(\"acks\", System.getenv().getOrDefault(\"{variable}\", \"all\"));")),
        ),
    }
    for (path, text) in files {
        project.write(path, text);
    }
    project
}

#[test]
fn only_a_weak_value_for_the_services_variable_fails_it() {
    let cases = generated_cases(
        1,
        sample_size(6, 300),
        &("[A-Z]{3,8}_[A-Z]{2,6}[0-9]?", 0..3_usize, file_name(), select(&FORMS[..])),
    );
    cases.into_par_iter().for_each(|(variable, way, name, form)| {
        let [weak, same] = ["1", "all"]
            .map(|value| format!("{form}\n").replace("%name%", &variable).replace("%value%", value));
        let path = format!("deploy/{name}");
        let project = reading(&variable, way, &[(path.clone(), weak.clone())]);
        let run = project.run_line(GATE);
        assert!(run.status == 1 && run.out.starts_with(&path), "{way} {name}: {weak}{}{}", run.out, run.err);
        assert_eq!(unread(&project), [""; 0], "{way} {name}: {weak}");

        let mut harmless = vec![(path, commented(&weak, "// ")), (format!("freight/{name}"), same)];
        harmless.extend(
            ["tests", "docs", "tolls"].map(|directory| (format!("{directory}/{name}"), weak.clone())),
        );
        let run = reading(&variable, way, &harmless).run_line(&format!("{GATE} --fail-on-unchecked"));
        assert!(run.status == 0, "{way} {name}: {weak}{}{}", run.out, run.err);
    });
}

fn job(image: &str, line: &str) -> String {
    format!("task {{\n  config {{ image = \"shop/{image}\" }}\n  env {{\n    {line}\n  }}\n}}\n")
}

/// Returns the producer's `acks-all`, `idempotent` and `transactional`.
fn cells(project: &Project) -> String {
    let report = project.json("guarantees --client 3.9.1");
    let row = report["clients"]
        .as_array()
        .unwrap()
        .iter()
        .find(|row| row["guarantees"].get("acks-all").is_some())
        .unwrap();
    assert_eq!(row["guarantees"], row["as_written"]);
    ["acks-all", "idempotent", "transactional"].map(|name| row["guarantees"][name].to_string()).join(" ")
}

#[test]
fn an_override_makes_only_the_cells_unknown_that_it_can_change() {
    for (image, line, expected, rows) in [
        ("freight", "ACKS = \"1\"", "null null false", 0),
        ("freight", "ACKS = \"${var.acks}\"", "null null false", 0),
        ("freight", "ACKS = \"-1\"", "true true false", 0),
        ("freight", "RETRIES = 7", "true true false", 0),
        ("freight", "RETRIES = 0", "true null false", 0),
        ("freight", "PROPERTIES_ENABLE_IDEMPOTENCE = true", "true true false", 0),
        ("freight", "PROPERTIES_ENABLE_IDEMPOTENCE = false", "true null false", 0),
        ("freight", "TRANSACTION_ID_PREFIX = \"tx\"", "true true null", 0),
        ("billing", "ACKS = \"1\"", "true true false", 1),
    ] {
        let project =
            service(&[("freight/deploy/job.nomad", &job(image, &format!("SPRING_KAFKA_PRODUCER_{line}")))]);
        assert_eq!((&*cells(&project), unread(&project).len()), (expected, rows), "{image} {line}");
    }
    let stack = "add({\n  image: Image.fromRegistry('shop/billing'),\n  environment: { LEVEL: '1' },\n});\n";
    for file in [("job.nomad".into(), job("billing", "LEVEL = 1")), ("cdk/stack.ts".into(), stack.into())] {
        let project = reading("LEVEL", 0, &[file]);
        assert_eq!((&*cells(&project), unread(&project).len()), ("true true false", 1));
    }
}

#[test]
fn a_weak_or_unknown_value_of_a_variable_fails_a_requirement() {
    for value in ["1", "${x}"] {
        let project =
            reading("LEVEL", 0, &[("job.nomad".into(), job("freight", &format!("LEVEL = \"{value}\"")))]);
        assert_eq!(project.run_line(GATE).status, 1, "{value}");
    }
}

#[test]
fn an_exception_for_the_former_unread_client_covers_its_overrides_and_no_others() {
    let lines = "SPRING_KAFKA_PRODUCER_ACKS = 1\n    SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL = var.level";
    let comment = "# ackward: ignore[requirement-not-proved] reviewed";
    let stored = r#"{"version": 1, "findings": [{"path": "job.nomad", "rule": "requirement-not-proved", "role": "producer", "keys": {}, "count": 1}]}"#;
    for (text, flag) in [(format!("{comment}\n    {lines}"), ""), (lines.into(), " --baseline known.json")] {
        let project = service(&[("job.nomad", &job("freight", &text)), ("known.json", stored)]);
        project.write("ackward.toml", "ignore = ['idempotence-silently-off']\n");
        let run = project.run_line(&format!("{GATE}{flag}"));
        assert_eq!(run.status, 0, "{}{}", run.out, run.err);
        project.write("second.nomad", job("freight", lines));
        project.run_line(&format!("{GATE}{flag}")).assert_status(1);
    }
}

#[test]
fn a_written_yes_does_not_hide_a_line_that_the_loaded_file_may_have() {
    let code = relay("p.put(\"acks\", \"all\");\np.load(new java.io.FileInputStream(args[0]));");
    for (path, text, status) in [
        ("freight/start.sh", "cat > /srv/a.properties <<EOF\nacks=1\nEOF\n", 1),
        ("roles/a.properties.j2", "acks={{ level }}\n", 1),
        ("freight/start.sh", "echo acks=all > /srv/a.properties\nretries=0\n", 0),
        ("tolls/src/main/resources/start.sh", "echo acks=1 > /srv/a.properties\n", 0),
    ] {
        let run = service(&[(RELAY, &code), (path, text)])
            .run_line("check --client 3.9.1 --require acks-all --as-written --format concise");
        assert_eq!((run.status, run.out.contains(path)), (status, status == 1), "{text}{}", run.out);
    }
}

#[test]
fn a_frameworks_weak_key_overrides_a_channel() {
    let own = "kafka.bootstrap.servers=k:9092\nmp.messaging.incoming.quotes.connector=smallrye-kafka\n";
    let imported = "quarkus.kubernetes-config.enabled=true\nquarkus.kubernetes-config.config-maps=prices";
    for (more, strategy, status) in [
        (imported, "latest", 1),
        (imported, "throttled", 0),
        ("quarkus.kubernetes.env.vars.mp-messaging-incoming-quotes-enable-auto-commit=true", "throttled", 1),
    ] {
        let map = format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  application.properties: |\n    mp.messaging.incoming.quotes.commit-strategy={strategy}\n"
        );
        let project = Project::repository(&[
            ("prices/src/main/resources/application.properties", &format!("{own}{more}\n")),
            ("k8s/map.yaml", &map),
        ]);
        let run = project.run_line("check --client 3.9.1 --require manual-commit --as-written");
        assert_eq!(run.status, status, "{more} {strategy}{}", run.out);
    }
}

#[test]
fn a_mention_has_no_row_and_fails_no_requirement() {
    for file in [
        ("settings/site.ini", "kafka_brokers = k:9092\n"),
        ("freight/config/client.properties", "bootstrap.servers=k:9092\nrequest.timeout.ms=20000\n"),
    ] {
        let project = service(&[file]);
        assert_eq!((project.run_line(GATE).status, unread(&project).len()), (0, 0), "{file:?}");
        assert_eq!(unread(&Project::repository(&[file])).len(), 1, "{file:?}");
    }
}

#[test]
fn a_service_that_names_a_client_but_has_no_row_is_unread() {
    let binder = POM.replace("spring-kafka", "spring-cloud-stream-binder-kafka");
    for files in [
        &[
            ("Pipfile", "[packages]\nconfluent-kafka = \"*\"\n"),
            ("worker.py", "from confluent_kafka import Consumer\nimport bus\nbus.open().poll()\n"),
        ][..],
        &[
            ("pom.xml", &binder),
            ("src/main/java/App.java", "@SpringBootApplication class App { @Bean Store store() {} }"),
            ("src/main/resources/application.properties", "spring.cloud.stream.function.definition=store\n"),
        ],
    ] {
        assert_eq!(Project::repository(files).run_line(GATE).status, 1, "{files:?}");
    }
}

#[test]
fn an_override_excuses_no_missing_setting() {
    let consumer = relay("p.put(\"group.id\", \"a\"); p.put(\"isolation.level\", \"read_committed\");")
        .replace("producer.KafkaProducer", "consumer.KafkaConsumer");
    let project = service(&[(RELAY, &consumer), ("freight/run.sh", "export KAFKA_ENABLE_AUTO_COMMIT=$1\n")]);
    let run = project.run_line("check --client 3.9.1 --format concise");
    assert!(run.out.contains("warning[read-committed-with-auto-commit]"), "{}", run.out);
}

#[test]
fn a_weak_value_is_found_under_a_nested_key() {
    let nested = ("deploy/site.yml".into(), "orders:\n  ackLevel: 1\n".into());
    reading("orders.ackLevel", 0, &[nested]).run_line(GATE).assert_status(1);
}

#[test]
fn a_literal_client_keeps_its_answer_if_another_client_may_load_the_line() {
    let literal = "from confluent_kafka import Consumer\n\
        Consumer({'bootstrap.servers': 'k:1', 'group.id': 'a', 'enable.auto.commit': False})\n";
    let project = Project::repository(&[
        ("requirements.txt", "confluent-kafka==2.10.1\n"),
        ("probe.py", literal),
        ("defaults/consumer.yaml", "enable.auto.commit: true\n"),
    ]);
    project.run_line("check --require manual-commit").assert_status(1);
    project
        .write("worker.py", "from confluent_kafka import Consumer\nimport files\nConsumer(files.load())\n");
    assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), "unknown, yes");
}

#[test]
fn a_property_that_code_reads_from_yaml_is_searched_for() {
    let factory = "@Value(\"${app.level}\") String level;\n\
        @Bean ProducerFactory<String, String> a() { return new DefaultKafkaProducerFactory<>(Map.of(\"acks\", level)); }";
    for settings in ["app:\n  level: all\n", "app:\n  level: ${site.level}\nsite:\n  level: all\n"] {
        for (value, status) in [("all", 0), ("1", 1)] {
            let project = spring_service("3.5.6", "", factory);
            project.write("src/main/resources/application.yml", settings);
            project.write("Dockerfile", format!("FROM jre\nENV APP_LEVEL={value}\n"));
            let run = project.run_line("check --require acks-all --format concise");
            assert_eq!(
                (run.status, run.out.starts_with("Dockerfile:2")),
                (status, status == 1),
                "{settings}{}",
                run.out
            );
        }
    }
}

#[test]
fn only_the_image_of_a_workload_makes_a_line_another_services() {
    for (path, text) in [
        (
            ".gitlab-ci.yml",
            "deploy:\n  image: shop/kubectl:1\n  script:\n    - kubectl set env deployment/freight LEVEL=1\n",
        ),
        (
            ".gitlab-ci.yml",
            "image: shop/kubectl:1\ndeploy:\n  variables:\n    LEVEL: 1\n  script: [./deploy.sh]\n",
        ),
        (
            "main.tf",
            "module \"tolls\" {\n  image = \"shop/tolls\"\n}\nlocals {\n  shared = { LEVEL = 1 }\n}\n",
        ),
        ("main.tf", "container {\n  image = var.image\n  env = { LEVEL = 1 }\n}\n"),
        ("task.yaml", "- Image: !Ref Url\n  Environment:\n    - Name: LEVEL\n      Value: '1'\n"),
    ] {
        let project = reading("LEVEL", 0, &[(path.into(), text.into())]);
        project.write(
            "ackward.toml",
            "client = '3.9.1'\n[[require]]\nservices = ['freight']\nguarantees = ['acks-all']\n",
        );
        assert_eq!((project.run_line("check").status, unread(&project).len()), (1, 0), "{text}");
    }
}

#[test]
fn a_variable_beside_a_setting_does_not_decide_it() {
    let compose = "services:\n  freight:\n    build: freight\n    environment:\n      \
        {SPRING_KAFKA_PRODUCER_ACKS: all, POOL: '${THREADS:-4}'}\n";
    service(&[("compose.yaml", compose), ("prod.env", "THREADS=1\n")]).run_line(GATE).assert_status(0);
}

#[test]
fn a_variable_that_compose_fills_in_is_searched_for() {
    for name in ["LEVEL", "SPRING_KAFKA_PRODUCER_ACKS"] {
        for (placeholder, defaults) in
            [("${CHOICE:-all}", ""), ("${CHOICE}", "CHOICE=all\n"), ("$CHOICE", "CHOICE=all\n")]
        {
            let compose = format!(
                "services:\n  freight:\n    build: freight\n    environment:\n      {name}: {placeholder}\n"
            );
            let project =
                reading("LEVEL", 0, &[("compose.yaml".into(), compose), (".env".into(), defaults.into())]);
            project.write("tools/Dockerfile", "FROM jre\nENV CHOICE=0\n");
            for (value, status) in [("all", 0), ("1", 1)] {
                project.write(".env.production", format!("CHOICE={value}\n"));
                assert_eq!(project.run_line(GATE).status, status, "{name}: {placeholder}, {value}");
            }
        }
    }
}

#[test]
fn an_edit_of_the_applications_file_needs_no_prefix() {
    for (pattern, status) in [
        ("acks=all/acks=1", 1),
        ("isolation-level=.*/isolation-level=read_uncommitted", 1),
        ("acks=1/acks=all", 0),
        ("retries=3/retries=0", 0),
    ] {
        let image = format!(
            "FROM maven\nRUN sed -i 's/{pattern}/' \\\n  src/main/resources/application.properties\n"
        );
        let project = service(&[("freight/Dockerfile", &image)]);
        assert_eq!((project.run_line(GATE).status, unread(&project).len()), (status, 0), "{pattern}");
    }
}

#[test]
fn a_run_on_one_service_ignores_the_overrides_of_another() {
    let jobs = job("freight", "KAFKA_ACKS = \"all\"") + &job("tolls", "KAFKA_ACKS = \"1\"");
    let project = reading("KAFKA_ACKS", 0, &[("deploy/jobs.hcl".into(), jobs)]);
    for (path, status) in [("freight", 0), ("tolls", 1), ("deploy", 1)] {
        assert_eq!(project.run_line(&format!("{GATE} {path}")).status, status, "{path}");
    }
}

#[test]
fn a_variable_of_a_builds_test_task_changes_nothing() {
    for name in ["LEVEL", "SPRING_KAFKA_PRODUCER_ACKS"] {
        let maven = |plugin: &str| {
            let plugins = format!(
                "\n<plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>\n<plugin><artifactId>{plugin}</artifactId>\n<{name}>1</{name}>\n</plugin></project>"
            );
            ("freight/pom.xml".into(), POM.replace("</project>", &plugins))
        };
        let gradle = |task: &str| {
            ("freight/build.gradle".into(), format!("{task} {{\n  environment '{name}', '1'\n}}\n"))
        };
        for (file, status) in [
            (maven("maven-surefire-plugin"), 0),
            (maven("jib-maven-plugin"), 1),
            (gradle("tasks.named('test')"), 0),
            (gradle("bootRun"), 1),
        ] {
            assert_eq!(
                reading("LEVEL", 0, std::slice::from_ref(&file)).run_line(GATE).status,
                status,
                "{file:?}"
            );
        }
    }
}

#[test]
fn a_sourced_file_may_change_a_variable_before_its_export() {
    let script = ("run.sh".into(), "LEVEL=all\n. /etc/site.conf\nexport LEVEL\n".into());
    assert!(reading("LEVEL", 0, &[script]).run_line(GATE).out.starts_with("run.sh:3"));
}

#[test]
fn only_a_whole_word_marks_a_test_or_an_env_file() {
    let compose =
        "services:\n  freight:\n    build: freight\n    environment:\n      LEVEL: ${CHOICE:-all}\n";
    for (path, text, status) in [
        ("envoy/Dockerfile", "FROM proxy\nENV CHOICE=0\n", 0),
        ("envs/prod", "CHOICE=0\n", 1),
        ("freight/run.sh", "sed -i 's/acks=.*/acks=1/' /opt/latest/application.properties\n", 1),
        ("freight/run.sh", "sed -i 's/acks=.*/acks=1/' src/test/resources/application.properties\n", 0),
    ] {
        let project =
            reading("LEVEL", 0, &[("compose.yaml".into(), compose.into()), (path.into(), text.into())]);
        assert_eq!(project.run_line(GATE).status, status, "{path}: {text}");
    }
}

#[test]
fn only_a_whole_word_marks_a_directory_that_deploys_other_code() {
    for (directory, status) in
        [("ops", 1), ("ops-tools", 1), ("cdk8s", 1), ("deployer", 1), ("opsgenie", 0), ("charting", 0)]
    {
        let files = [("package.json", "{}"), ("Dockerfile", "FROM node\nENV LEVEL=1\n")];
        let files = files.map(|(name, text)| (format!("{directory}/{name}"), text.into()));
        assert_eq!(reading("LEVEL", 0, &files).run_line(GATE).status, status, "{directory}");
    }
}

#[test]
fn each_of_many_variables_is_found() {
    let project = Project::repository(&[]);
    for number in 0..40 {
        let settings = format!(
            "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=${{LEVEL_{number}:all}}\n"
        );
        project.write(&format!("s{number}/pom.xml"), POM.replace("freight", &format!("s{number}")));
        project.write(&format!("s{number}/src/main/resources/application.properties"), settings);
        project.write(&format!("s{number}/run.sh"), format!("export LEVEL_{number}=1\n"));
    }
    let run = project.run_line("check --client 3.9.1 --require acks-all --format concise");
    assert_eq!(run.out.matches("/run.sh:1:8: warning[requirement-not-proved]").count(), 40, "{}", run.out);
}

#[test]
fn a_workers_weak_variable_without_an_owner_fails_a_required_service() {
    let project = service(&[
        ("deploy/up.sh", "#!/bin/sh\nexport CONNECT_PRODUCER_ACKS=1\n"),
        (
            "ackward.toml",
            "client = '3.9.1'\n[[require]]\nservices = ['freight']\nguarantees = ['acks-all']\n",
        ),
    ]);
    for path in [".", "freight"] {
        project.run_line(&format!("check {path}")).assert_status(1);
    }
}
