//! No proved yes contradicts Docker, Maven or a framework, and each client is listed once.

use super::{guarantee_cells, spring_service};
use crate::project::Project;

const SETTINGS: &str = "src/main/resources/application.properties";
const STRONG: &str = "spring.kafka.producer.acks=all\n";
const PRODUCER: &str = "import org.apache.kafka.clients.producer.*;\nclass A { Object open() { var p = new java.util.Properties();\n\
    p.put(\"bootstrap.servers\", \"k:1\"); MORE return new KafkaProducer<>(p, a, b); } }\n";

fn coordinates(text: &str) -> String {
    let fields = ["groupId", "artifactId", "version"].iter().zip(text.split(':'));
    fields.map(|(name, value)| format!("<{name}>{value}</{name}>")).collect::<Vec<_>>().concat()
}

fn dependencies(all: &[&str]) -> String {
    let items: Vec<_> =
        all.iter().map(|one| format!("<dependency>{}</dependency>", coordinates(one))).collect();
    format!("<dependencies>{}</dependencies>", items.concat())
}

fn pom(own: &str, parent: &str, rest: &str) -> String {
    let parent =
        if parent.is_empty() { String::new() } else { format!("<parent>{}</parent>", coordinates(parent)) };
    format!("<project>{parent}{}{rest}</project>", coordinates(own))
}

fn boot(version: &str, libraries: &[&str]) -> String {
    pom(
        "shop:orders:1",
        &format!("org.springframework.boot:spring-boot-starter-parent:{version}"),
        &dependencies(libraries),
    )
}

fn cells(files: &[(&str, &str)], guarantee: &str) -> String {
    guarantee_cells(&Project::repository(files), "", &[guarantee])
}

fn deployed(fields: &str, resources: &str) -> Project {
    let project = spring_service("3.5.6", STRONG, "");
    let container = format!("{{name: orders, image: acme/orders, {fields}}}");
    project.write("k8s/orders.yaml", format!("apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  template:\n    spec:\n      containers:\n      - {container}\n{resources}"));
    project
}

#[test]
fn a_dockerfile_exempts_no_container() {
    for dockerfile in [
        "FROM a AS dev\nCMD java -Dspring.profiles.active=dev\nFROM b\n",
        "FROM b\nENV JAVA_OPTS=\"-Dspring.profiles.active=dev\"\n",
        "FROM b\nENV SPRING_PROFILES_ACTIVE=dev\n",
    ] {
        for profile in ["", ", {name: SPRING_PROFILES_ACTIVE, value: prod}"] {
            let project =
                deployed(&format!("env: [{{name: SPRING_KAFKA_PRODUCER_ACKS, value: '1'}}{profile}]"), "");
            project.write("Dockerfile", dockerfile);
            project.write("ackward.toml", "[[require]]\nprofiles = ['prod']\nguarantees = ['acks-all']\n");
            assert!(project.run_line("check").out.contains("requirement-not-met"), "{dockerfile}{profile}");
        }
    }
}

#[test]
fn a_library_runs_on_the_release_of_its_application() {
    let (library, code) = (
        pom("shop:events:1", "", &dependencies(&["org.apache.kafka:kafka-clients:3.9.1"])),
        PRODUCER.replace("MORE", ""),
    );
    for (version, expected) in [("2.5.15", "no"), ("3.5.6", "yes")] {
        let application = boot(version, &["shop:events:1"]);
        let files = [
            ("pom.xml", "<project/>"),
            ("events/pom.xml", &library),
            ("events/src/main/java/A.java", &code),
            ("orders/pom.xml", &application),
            ("orders/src/main/java/B.java", "class B {}"),
        ];
        assert_eq!(cells(&files, "idempotent"), expected);
        assert_eq!(cells(&files[1..], "idempotent"), expected, "without an aggregator");
    }
}

#[test]
fn a_library_is_unproved_if_its_application_may_select_another_release() {
    let library = pom("shop:events:1", "", &dependencies(&["org.apache.kafka:kafka-clients:3.9.1"]));
    for (parent, status) in
        [("", 0), ("corp:base:3", 1), ("org.springframework.boot:spring-boot-starter-parent:${boot}", 1)]
    {
        let project = Project::repository(&[
            ("pom.xml", "<project/>"),
            ("events/pom.xml", &library),
            ("events/src/main/java/A.java", &PRODUCER.replace("MORE", "")),
            ("orders/pom.xml", &pom("shop:orders:1", parent, &dependencies(&["shop:events:1"]))),
            ("orders/src/main/java/B.java", "class B {}"),
        ]);
        assert_eq!(project.run_line("check --require idempotent").status, status, "{parent}");
    }
}

#[test]
fn only_the_requested_parent_manages_versions_and_its_last_entry_wins() {
    let managed =
        dependencies(&["org.apache.kafka:kafka-clients:2.8.2", "org.apache.kafka:kafka-clients:3.9.1"]);
    let parent = pom("shop:parent:2", "", &format!("<dependencyManagement>{managed}</dependencyManagement>"));
    for (version, status) in [(2, 0), (1, 1)] {
        let module = pom(
            "shop:a",
            &format!("shop:parent:{version}"),
            &dependencies(&["org.apache.kafka:kafka-clients"]),
        );
        let project = Project::repository(&[
            ("pom.xml", &parent),
            ("a/pom.xml", &module),
            ("a/producer.properties", "bootstrap.servers=k:1\nlinger.ms=5\n"),
        ]);
        assert_eq!(project.run_line("check --require idempotent").status, status);
    }
}

#[test]
fn the_sql_connector_has_its_own_client() {
    let build = pom(
        "shop:a:1",
        "",
        &dependencies(&[
            "org.apache.flink:flink-sql-connector-kafka:3.0.1-1.18",
            "org.apache.kafka:kafka-clients:2.8.2",
        ]),
    );
    let job = "CREATE TABLE a (id STRING) WITH ('connector' = 'kafka', 'topic' = 'a', 'properties.bootstrap.servers' = 'k:1');\nINSERT INTO a VALUES ('a');\n";
    assert_eq!(cells(&[("pom.xml", &build), ("src/main/resources/job.sql", job)], "idempotent"), "yes");
}

#[test]
fn spring_cloud_creates_producers_and_sources_by_itself() {
    let with = |libraries: &[&str], settings: &str| {
        cells(&[("pom.xml", &boot("3.5.6", libraries)), (SETTINGS, settings)], "acks-all")
    };
    let (bus, address) = (
        ["org.springframework.cloud:spring-cloud-starter-bus-kafka"],
        "spring.kafka.bootstrap-servers=k:1\n",
    );
    assert_eq!(with(&bus, address), "no");
    assert!(
        !with(&bus, &format!("{address}spring.cloud.bus.enabled=false\n"))
            .split(", ")
            .any(|cell| cell == "no")
    );
    assert_eq!(
        with(&[], "spring.cloud.stream.kafka.streams.binder.deserialization-exception-handler=sendToDlq\n")
            .matches("unknown")
            .count(),
        1
    );
    assert_eq!(
        with(
            &[
                "org.springframework.cloud:spring-cloud-starter-consul-all",
                "org.springframework.cloud:spring-cloud-starter-bootstrap"
            ],
            STRONG
        ),
        "unknown"
    );
}

#[test]
fn what_an_audit_lacks_is_unknown_only_on_a_newer_framework() {
    let listener = "@KafkaListener(topics = \"a\", commitsEarly = true) void on(String a) {}";
    for (version, expected) in [("3.5.6", "yes"), ("9.0.0", "unknown")] {
        let settings = "spring.kafka.consumer.group-id=a\nspring.kafka.listener.commit-early=true\n";
        assert_eq!(guarantee_cells(&spring_service(version, settings, ""), "", &["manual-commit"]), expected);
        let project = spring_service(version, "spring.kafka.consumer.group-id=a\n", "");
        project.write(
            "src/main/java/A.java",
            format!("import org.springframework.kafka.annotation.KafkaListener;\nclass A {{ {listener} }}"),
        );
        assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), expected);
    }
}

#[test]
fn smallrye_may_acknowledge_in_another_stage() {
    let (first, settings) = (
        "@Incoming(\"a\") @Outgoing(\"b\") String a(String a) { return a; }",
        "mp.messaging.incoming.a.connector=smallrye-kafka\n",
    );
    for (other, expected) in [
        ("@Incoming(\"b\") void b(String a) {}", "yes"),
        ("@Incoming(\"b\") @Outgoing(\"c\") Multi<String> b(Multi<String> a) { return a; }", "unknown"),
        ("@ExactlyOnce", "unknown"),
    ] {
        let code = format!(
            "import org.eclipse.microprofile.reactive.messaging.*;\nimport io.smallrye.mutiny.*;\nclass A {{ {other} {first} }}"
        );
        assert_eq!(
            cells(&[(SETTINGS, settings), ("src/main/java/A.java", &code)], "manual-commit"),
            expected,
            "{other}"
        );
    }
}

#[test]
fn a_choice_at_run_time_is_no_no() {
    let sink = "import org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer;\nclass A { Object a() { var p = new java.util.Properties();\n\
        p.put(\"bootstrap.servers\", \"k:1\"); return new FlinkKafkaProducer<>(\"partitions\", schema, p, Options.semantic()); } }";
    assert_eq!(cells(&[("A.java", sink)], "transactional"), "unknown");
    let table = "CREATE TABLE a (id INT) WITH ('connector' = 'kafka', 'properties.bootstrap.servers' = 'k:1', 'sink.delivery-guarantee' = '${MODE}');";
    assert_eq!(cells(&[("job.sql", table)], "transactional"), "unknown");
    let connector = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\nmetadata:\n  name: a\n  labels:\n    strimzi.io/cluster: ${WORKER}\n\
        spec:\n  class: io.debezium.connector.postgresql.PostgresConnector\n  config:\n    topic.prefix: a\n";
    assert_eq!(cells(&[("a.yaml", connector)], "idempotent"), "unknown");
    let with_helper =
        connector.replace("strimzi.io/cluster: ${WORKER}", "{{- include \"labels\" . | nindent 4 }}");
    assert_eq!(cells(&[("a.yaml", &with_helper)], "idempotent"), "unknown");
}

#[test]
fn a_sink_that_is_exactly_once_in_one_branch_is_unproved() {
    let sink = "import org.apache.flink.connector.kafka.sink.*;\nimport org.apache.flink.connector.base.DeliveryGuarantee;\n\
        class A { public static void main(String[] a) { var b = KafkaSink.<String>builder().setBootstrapServers(\"k:1\");\n\
        if (a.length > 0) { b.setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE); } b.build(); } }";
    let out =
        Project::with(&[("A.java", sink)]).run_line("check --require transactional --format concise").out;
    assert!(out.contains("requirement-not-proved") && !out.contains("requirement-not-met"), "{out}");
}

#[test]
fn a_secret_that_a_second_resource_extends_stays_an_outside_source() {
    let secret = |name, spec| {
        format!(
            "---\napiVersion: external-secrets.io/v1\nkind: ExternalSecret\nmetadata: {{name: {name}}}\nspec: {spec}\n"
        )
    };
    let project =
        deployed("envFrom: [{secretRef: {name: own}}]", &secret("own", "{data: [{secretKey: PASSWORD}]}"));
    assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "yes");
    project.write(
        "k8s/secrets/more.yaml",
        secret("more", "{target: {name: own, creationPolicy: Merge}, dataFrom: [a]}"),
    );
    assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "unknown, yes");
}

#[test]
fn spring_prefers_the_upper_case_variable() {
    let project = deployed(
        "env: [{name: SPRING_KAFKA_PRODUCER_ACKS, value: '1'}, {name: spring.kafka.producer.acks, value: all}]",
        "",
    );
    assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "no, yes");
}

#[test]
fn sections_of_one_client_are_one_row() {
    let (code, section) =
        (PRODUCER.replace("MORE", ""), "kafka.producer {\n  linger.ms = 5\n  batch.size = 9\n}\n");
    assert_eq!(
        cells(
            &[
                ("pom.xml", "<project/>"),
                ("src/main/java/A.java", &code),
                ("src/main/resources/application.conf", section)
            ],
            "acks-all"
        ),
        "yes"
    );
    let job = "sink {\n  kafka {\n    bootstrap.servers = \"k:1\"\n    kafka.config = {\n      acks = all\n      linger.ms = 5\n    }\n  }\n}\n";
    assert_eq!(cells(&[("job.conf", job)], "transactional"), "unknown");
    assert_eq!(cells(&[("job.conf", &(job.replace("all", "1") + job))], "acks-all"), "unknown");
}

#[test]
fn an_own_method_called_create_consumer_is_no_client() {
    let project = spring_service(
        "3.5.6",
        "spring.kafka.consumer.group-id=a\n",
        "ConsumerFactory<String, String> factory; Farms farms; void a() { farms.createConsumer(); }",
    );
    project.write("src/main/java/Farms.java", "class Farms { void createConsumer() {} }");
    assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), "yes");
}

#[test]
fn a_client_in_code_lists_every_profile_that_gives_its_settings() {
    let factory = "@Bean ProducerFactory<String, String> a(@Value(\"${servers}\") String servers) { return new DefaultKafkaProducerFactory<>(Map.of(\"bootstrap.servers\", servers)); }";
    let project = spring_service("3.5.6", "spring.profiles.active=@stage@\n", factory);
    for stage in ["dev", "prod"] {
        project.write(&SETTINGS.replace(".prop", &format!("-{stage}.prop")), "servers=\n");
    }
    assert_eq!(project.json("guarantees")["clients"][0]["environments"].to_string(), r#"["dev","prod"]"#);
}

#[test]
fn a_guarded_login_is_not_missing() {
    for (login, is_missing) in [
        ("", true),
        ("var login = Vault.login(); if (login != null) p.put(\"sasl.jaas.config\", login);", false),
    ] {
        let code = PRODUCER.replace(
            "MORE",
            &format!(
                "p.put(\"security.protocol\", \"SASL_SSL\"); p.put(\"sasl.mechanism\", \"PLAIN\"); {login}"
            ),
        );
        assert_eq!(
            Project::with(&[("A.java", &code)]).run_line("check -v").out.contains("jaas-config-missing"),
            is_missing
        );
    }
}

#[test]
fn the_reply_consumer_of_smallrye_fails_a_requirement() {
    let code = "import io.smallrye.reactive.messaging.kafka.reply.*;\nclass A { KafkaRequestReply<String, String> a; }";
    let project = Project::repository(&[
        (SETTINGS, "mp.messaging.outgoing.a.connector=smallrye-kafka\n"),
        ("src/main/java/A.java", code),
    ]);
    let run = project.run_line("check --require read-committed --format concise");
    assert!(run.status == 1 && run.out.contains("SmallRye's reply consumer"), "{}", run.out);
}

#[test]
fn a_service_answers_for_the_library_client_that_it_opens() {
    let library = pom("shop:events:1", "", &dependencies(&["org.apache.kafka:kafka-clients:2.8.2"]));
    let project = Project::repository(&[
        ("pom.xml", "<project/>"),
        ("events/pom.xml", &library),
        ("events/src/main/java/shop/A.java", &format!("package shop;\n{}", PRODUCER.replace("MORE", ""))),
        ("orders/pom.xml", &boot("2.5.15", &["shop:events:1"])),
        ("orders/src/main/java/shop/B.java", "package shop;\nclass B { void b() { new A().open(); } }"),
        ("ackward.toml", "[[require]]\nservices = ['orders']\nguarantees = ['idempotent']\n"),
    ]);
    assert_eq!(guarantee_cells(&project, "", &["idempotent"]), "no");
    assert!(project.run_line("check --format concise").out.contains("requirement-not-met"));
}

#[test]
fn an_accepted_no_also_accepts_an_unknown() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:1\nacks=${ACKS}\n")]);
    let check = |flag: &str| project.run_line(&format!("check --require acks-all {flag}")).status;
    assert_eq!(check("--no-baseline"), 1);
    check("--write-baseline old.json");
    let baseline = project.read("old.json");
    assert!(baseline.contains("requirement-not-proved"), "{baseline}");
    project.write("old.json", baseline.replace("requirement-not-proved", "requirement-not-met"));
    assert_eq!(check("--baseline old.json"), 0);
}

#[test]
fn a_section_of_a_job_keeps_its_own_weak_value() {
    let weak = "bootstrap.servers=\"k:1\"\nacks=1\n";
    let nested = format!("sink.kafka {{\n{weak}dlq {{\n{}}}\n}}\n", weak.replace("=1", "=all"));
    for job in [nested, format!("source.producer {{\n{weak}}}\n")] {
        let run = Project::repository(&[("job.conf", &job)]).run_line("--require acks-all --format concise");
        assert!(run.status == 1 && run.out.contains("job.conf:3"), "{job}{}", run.out);
    }
}

#[test]
fn only_a_scanned_factory_of_a_library_replaces_spring_boots() {
    let spring = "org.springframework.kafka:spring-kafka:3.3.10";
    let (library, application) =
        (pom("shop:bus:1", "", &dependencies(&[spring])), boot("3.5.6", &[spring, "shop:bus:1"]));
    let factories = ["Producer", "Consumer"].map(|role| {
        format!("@Bean {role}Factory<String, String> own{role}() {{ return new DefaultKafka{role}Factory<>(java.util.Map.of(\"isolation.level\", \"read_committed\")); }}\n")
    });
    let beans = format!(
        "package bus;\nimport org.springframework.kafka.core.*;\n@Configuration class Beans {{\n{}\
        @Bean ConcurrentKafkaListenerContainerFactory<String, String> bus() {{ return wrap(ownConsumer()); }} }}",
        factories.concat()
    );
    for (annotation, member, expected) in [
        ("@ComponentScan(\"bus\")", "", 0),
        ("@ComponentScan(\"bus\")", "@KafkaListener(topics = \"a\") void on(String a) {}", 1),
        ("@ComponentScan(\"shop\") @EntityScan(\"bus\")", "", 2),
        ("@ComponentScan(\"bus\")", "@KafkaListener(containerFactory = \"bus\") void on(String a) {}", 0),
        ("// @ComponentScan(\"bus\")", "", 2),
        ("import bus.Beans;\n@Import(Beans.class)", "", 0),
        ("import other.Beans;\n@Import(Beans.class)", "", 2),
    ] {
        let main = format!(
            "package shop;\nimport org.springframework.kafka.annotation.*;\n{annotation}\n@SpringBootApplication class Main {{ {member} }}"
        );
        let project = Project::repository(&[
            ("pom.xml", "<project/>"),
            ("bus/pom.xml", &library),
            ("bus/src/main/java/bus/Beans.java", &beans),
            ("orders/pom.xml", &application),
            ("orders/src/main/java/shop/Main.java", &main),
            (&format!("orders/{SETTINGS}"), &format!("{STRONG}spring.kafka.consumer.group-id=a\n")),
        ]);
        let report = project.json("guarantees");
        let rows = report["clients"].as_array().unwrap().iter();
        assert_eq!(rows.filter(|row| row["service"] == "orders").count(), expected, "{main}");
        if expected == 0 && member.is_empty() {
            project.commit();
            let hook = || project.run_line("--diff-base HEAD --format concise");
            let (own, library) = ("orders/src/main/java/shop/Own.java", "bus/src/main/java/bus/Beans.java");
            project.write(
                own,
                "import org.springframework.kafka.core.*;\nclass Own { Own(ConsumerFactory<?, ?> factory) {\n\
                factory.updateConfigs(java.util.Map.of(\"isolation.level\", \"read_uncommitted\")); } }",
            );
            assert!(hook().out.contains("warning[guarantee-lost]"));
            project.write(own, "");
            project.write(library, beans.replace("@Bean Cons", "@ConditionalOnBean(A.class) @Bean Cons"));
            assert!(project.run_line("--diff-base HEAD -v").err.contains("guarantee in doubt"));
            project.write(library, "");
            assert!(hook().out.contains(") lost `read-committed`"));
        }
    }
}

#[test]
fn a_gradle_library_runs_on_the_release_of_its_application() {
    let old = "configurations.all { resolutionStrategy.force 'org.apache.kafka:kafka-clients:2.7.2' }";
    for (path, script) in [
        ("orders/build.gradle", format!("{old}\ndependencies {{ api 'shop:events:1' }}")),
        (
            "build.gradle",
            format!("project(':orders') {{\n{old}\ndependencies {{ api project(':events') }}\n}}"),
        ),
        (
            "orders/build.gradle",
            "dependencies { api project(':events'); api enforcedPlatform(project(':bom')) }".into(),
        ),
    ] {
        let files = [
            ("settings.gradle", "include 'events', 'orders', 'bom'"),
            (
                "bom/build.gradle",
                "dependencies { constraints { api 'org.apache.kafka:kafka-clients:2.7.2' } }",
            ),
            (
                "events/build.gradle",
                "group = 'shop'\ndependencies { api 'org.apache.kafka:kafka-clients:3.9.1' }",
            ),
            ("events/src/main/java/A.java", &PRODUCER.replace("MORE", "")),
            ("orders/src/main/java/B.java", "class B {}"),
            (path, &script),
        ];
        assert_eq!(cells(&files, "idempotent"), "no", "{script}");
    }
}

#[test]
fn topic_names_beside_camel_are_no_second_client() {
    let camel = "quarkus.log.level=INFO\ncamel.component.kafka.brokers=k:1\n";
    let with_topic = format!("{camel}kafka.topic.orders=a\n");
    assert_eq!(cells(&[(SETTINGS, &with_topic)], "idempotent"), cells(&[(SETTINGS, camel)], "idempotent"));
}

#[test]
fn a_table_that_another_script_writes_is_a_producer() {
    let table =
        "CREATE TABLE a (id INT) WITH ('connector' = 'kafka', 'properties.bootstrap.servers' = 'k:1');";
    let files = [("tables.sql", table), ("job.sql", "INSERT INTO a SELECT 1;")];
    assert_eq!([cells(&files[..1], "transactional"), cells(&files, "transactional")], ["", "no"]);
}

#[test]
fn only_kafkas_template_creates_a_consumer_to_receive() {
    for (path, members, expected) in [
        (
            "A.java",
            "A(KafkaTemplate<String, String> bus, JmsTemplate jmsTemplate) { jmsTemplate.receive(\"a\"); }",
            false,
        ),
        (
            "A.java",
            "A(KafkaTemplate<String, String> bus, JmsTemplate jmsTemplate) { bus.receive(\"a\", 0, 1); }",
            true,
        ),
        ("A.java", "void a() { var bus = new KafkaTemplate<>(factory); bus\n.receive(offsets); }", true),
        ("A.kt", "fun a(bus: KafkaTemplate<String, String>) = bus.receive(offsets)", true),
    ] {
        let project = spring_service("3.5.6", STRONG, "");
        project.write(
            &format!("src/main/java/{path}"),
            format!("import org.springframework.kafka.core.KafkaTemplate;\nclass A {{ {members} }}"),
        );
        let out = project.run_line("check --require read-committed --format concise").out;
        assert_eq!(out.contains("Spring Kafka's polling"), expected, "{members}{out}");
    }
}

#[test]
fn a_library_runs_on_the_release_of_a_distribution_but_not_of_its_tests() {
    let library = pom("shop:events:1", "", &dependencies(&["org.apache.kafka:kafka-clients:3.9.1"]));
    let user =
        pom("shop:all:1", "", &dependencies(&["shop:events:1", "org.apache.kafka:kafka-clients:2.7.2"]));
    for (other, status) in [
        ("all/src/assembly/bin.xml", 1),
        ("all/src/integrationTest/java/B.java", 0),
        ("all/child/pom.xml", 0),
    ] {
        let project = Project::repository(&[
            ("events/pom.xml", &library),
            ("events/src/main/java/A.java", &PRODUCER.replace("MORE", "")),
            ("all/pom.xml", &user),
            (other, ""),
        ]);
        assert_eq!(project.run_line("check --require idempotent").status, status, "{other}");
    }
}

#[test]
fn a_bootstrap_context_loads_a_source_without_its_starter() {
    let source = ["org.springframework.cloud:spring-cloud-starter-consul-config"];
    for (version, variable, status) in
        [("2.3.12.RELEASE", "A", 1), ("3.5.6", "SPRING_CLOUD_BOOTSTRAP_ENABLED", 1), ("3.5.6", "A", 0)]
    {
        let project = deployed(&format!("env: [{{name: {variable}, value: 'true'}}]"), "");
        project.write("pom.xml", boot(version, &source));
        project.write("src/main/resources/bootstrap.properties", "spring.application.name=orders\n");
        assert_eq!(project.run_line("check --require acks-all").status, status, "{version} {variable}");
        assert_eq!(
            project.run_line("check --require acks-all --as-written").status,
            0,
            "{version} {variable}"
        );
    }
}

#[test]
fn an_older_library_keeps_its_release_only_if_it_runs_by_itself() {
    let library = pom("shop:events:1", "", &dependencies(&["org.apache.kafka:kafka-clients:2.8.2"]));
    for (member, packaging, status) in
        [("", "jar", 0), ("", "war", 1), ("public static void main(String[] args) {}", "jar", 1)]
    {
        let library =
            library.replace("<dependencies>", &format!("<packaging>{packaging}</packaging><dependencies>"));
        let project = Project::repository(&[
            ("events/pom.xml", &library),
            ("events/src/main/java/A.java", &PRODUCER.replace("MORE", "")),
            ("events/src/main/java/C.java", &format!("class C {{ {member} }}")),
            ("orders/pom.xml", &boot("3.5.6", &["shop:events:1"])),
            ("orders/src/main/java/B.java", "class B {}"),
        ]);
        assert_eq!(project.run_line("check --require idempotent").status, status, "{member}");
    }
}

#[test]
fn a_bus_on_another_broker_adds_no_consumer() {
    let code = "import org.springframework.kafka.core.KafkaTemplate;\n@SpringBootApplication class A { A(KafkaTemplate<String, String> out) {} }";
    let build = boot("3.5.6", &["org.springframework.cloud:spring-cloud-starter-bus-amqp"]);
    let files = [
        ("pom.xml", &*build),
        (SETTINGS, "spring.kafka.bootstrap-servers=k:1\n"),
        ("src/main/java/A.java", code),
    ];
    assert_eq!(cells(&files, "read-committed"), "");
}
