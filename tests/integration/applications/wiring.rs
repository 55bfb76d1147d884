//! Tests which clients a Spring application is found to create, in cases that the recordings lack.

use super::{items, text};
use crate::project::Project;

const LISTENER: &str = "@KafkaListener(topics = \"orders\", groupId = \"billing\") void on(String order) {}";
const TEMPLATE: &str = "@Autowired KafkaTemplate<String, String> template;";
const TYPED_FACTORY: &str = r#"@Bean ConsumerFactory<String, String> consumers() {
    return new DefaultKafkaConsumerFactory<>(Map.of("group.id", "billing", "isolation.level", "read_committed"));
}"#;
const WEAK_FACTORY: &str = r#"@Bean ProducerFactory<String, String> producers() {
    return new DefaultKafkaProducerFactory<>(Map.of("enable.idempotence", false));
}"#;
const SERVERS: &str = "spring.kafka.bootstrap-servers=broker:9092\n";
const WEAK_PRODUCER: &str = "spring.kafka.producer.acks=1\n";
const BINDER: &str = "spring.cloud.stream.kafka.binder.brokers=broker\n";

fn application(properties: &str, members: &[&str]) -> Project {
    let code = format!("@SpringBootApplication\nclass Shop {{\n{}\n}}\n", members.join("\n"));
    let project = Project::with(&[
        ("pom.xml", "<project/>"),
        ("shop/pom.xml", "<project/>"),
        ("shop/src/main/java/Shop.java", &code),
    ]);
    if !properties.is_empty() {
        project.write("shop/src/main/resources/application.properties", properties);
    }
    project
}

/// Returns each row as its role, with `idempotent` for a producer and `read-committed` for a consumer.
fn rows(project: &Project) -> Vec<String> {
    rows_with(project, "")
}

fn rows_with(project: &Project, flags: &str) -> Vec<String> {
    let listing = project.json(format!("guarantees --client 3.9.1 {flags}").trim());
    let read = items(&listing["clients"]).iter().filter(|row| row["not_read"].is_null());
    let mut rows: Vec<String> = read
        .map(|row| {
            let guarantee = if row["role"] == "producer" { "idempotent" } else { "read-committed" };
            format!("{} {}", text(&row["role"]), row["guarantees"][guarantee])
        })
        .collect();
    rows.sort();
    rows
}

fn reports(project: &Project, rule: &str) -> bool {
    items(&project.json("check --client 3.9.1")["findings"]).iter().any(|finding| finding["rule"] == rule)
}

#[test]
fn listeners_and_templates_need_no_settings() {
    for properties in ["", "server.port=8080\n", "spring.kafka.admin.fail-fast=true\n"] {
        assert_eq!(
            rows(&application(properties, &[LISTENER, TEMPLATE])),
            ["consumer false", "producer true"]
        );
    }
}

#[test]
fn an_unused_role_loses_its_row_and_keeps_its_findings() {
    let project = application(WEAK_PRODUCER, &[LISTENER]);
    assert_eq!(rows(&project), ["consumer false"]);
    assert!(reports(&project, "idempotence-silently-off"));
}

#[test]
fn a_role_stays_if_other_code_may_use_it() {
    assert_eq!(rows(&application(WEAK_PRODUCER, &[])), ["producer false"]);
    for (path, contents) in [
        ("events/src/main/java/Events.java", "class Events { KafkaTemplate<String, String> template; }"),
        ("shop/build.gradle", "dependencies { implementation 'test.example:acme-kafka-starter:1.0' }"),
        ("shop/build.gradle", "dependencies { implementation 'test.example:kafka-spring-boot-starter:1.0' }"),
        (
            "shop/pom.xml",
            "<project><dependencies><dependency><groupId>test.example</groupId><artifactId>core</artifactId></dependency></dependencies></project>",
        ),
        ("shop/src/main/java/Retries.java", "class Retries { @RetryableTopic void on() {} }"),
    ] {
        let project = application(WEAK_PRODUCER, &[LISTENER]);
        project.write(path, contents);
        assert_eq!(rows(&project), ["consumer false", "producer false"], "{path}");
    }
}

#[test]
fn boot_ignores_a_typed_consumer_factory() {
    let project = application("spring.kafka.consumer.max-poll-records=7\n", &[TYPED_FACTORY, LISTENER]);
    assert_eq!(rows(&project), ["consumer false"]);
    assert!(reports(&project, "consumer-factory-ignored"));
    assert!(!reports(&project, "setting-not-passed-on"));
}

#[test]
fn a_consumer_factory_that_may_be_used_is_not_reported() {
    for (types, other, expected) in [
        ("<?, ?>", "", &["consumer true"][..]),
        ("", "", &["consumer true"]),
        ("<String, ?>", "", &["consumer null", "consumer true"]),
        (
            "<String, String>",
            "@Autowired ConsumerFactory<String, String> own;",
            &["consumer false", "consumer true"],
        ),
    ] {
        let project = application("", &[&TYPED_FACTORY.replace("<String, String>", types), other, LISTENER]);
        assert_eq!(rows(&project), expected, "{types}");
        assert!(!reports(&project, "consumer-factory-ignored"), "{types}");
    }
}

#[test]
fn a_stray_write_makes_only_its_key_uncertain() {
    let write =
        "void tune(Map<String, Object> settings) { settings.put(ProducerConfig.ACKS_CONFIG, \"1\"); }";
    let rows = rows(&application("", &[TEMPLATE, LISTENER, write]));
    assert_eq!(rows[0], "consumer false");
    assert!(rows.len() > 1 && rows[1..].iter().all(|row| row == "producer null"), "{rows:?}");
}

#[test]
fn a_property_source_belongs_to_the_application() {
    let project = application(
        "",
        &[TEMPLATE, "@Configuration @PropertySource(\"classpath:events.properties\") class Events {}"],
    );
    project.write("shop/src/main/resources/events.properties", WEAK_PRODUCER);
    assert_eq!(rows(&project), ["producer false"]);
    assert!(reports(&project, "idempotence-silently-off"));
}

#[test]
fn the_applications_own_files_override_a_property_source() {
    for (added, expected) in [
        (WEAK_PRODUCER, "producer true"),
        ("spring.kafka.producer.properties.acks=1\n", "producer null"),
        ("spring.kafka.producer.retries=${retries:3}\n", "producer null"),
    ] {
        let class = "@Configuration @PropertySource(\"events.properties\") class Events {}";
        let project = application("spring.kafka.producer.acks=all\n", &[TEMPLATE, class]);
        project.write("shop/src/main/resources/events.properties", added);
        assert_eq!(rows(&project), [expected], "{added}");
    }
}

#[test]
fn an_output_annotation_decides_the_role_of_its_binding() {
    let properties = format!("{BINDER}spring.cloud.stream.bindings.audit.group=shop\n");
    let channels = "@EnableBinding interface Channels { @Output(\"audit\") MessageChannel audit(); }";
    assert_eq!(rows(&application(&properties, &[channels])), ["producer false"]);
}

#[test]
fn a_bridge_to_an_unknown_destination_is_a_producer() {
    let send = "void send(StreamBridge bridge, String topic) { bridge.send(topic, \"paid\"); }";
    assert_eq!(rows(&application(BINDER, &[send])), ["producer false"]);
}

#[test]
fn a_block_that_feeds_a_factory_is_not_another_client() {
    let factory = r#"@Bean ProducerFactory<String, String> producers(@Value("${shop.kafka.enable-idempotence}") boolean on) {
        return new DefaultKafkaProducerFactory<>(Map.of("enable.idempotence", on));
    }"#;
    assert_eq!(rows(&application("shop.kafka.enable-idempotence=false\n", &[factory])), ["producer false"]);
}

#[test]
fn dead_letters_keep_the_producer() {
    let properties = format!(
        "{WEAK_PRODUCER}{BINDER}spring.cloud.stream.kafka.bindings.on-in-0.consumer.enable-dlq=true\n"
    );
    let found = rows(&application(
        &properties,
        &["@Bean java.util.function.Consumer<String> on() { return order -> {}; }"],
    ));
    assert_eq!(found, ["consumer false", "producer false"]);
}

#[test]
fn dead_letters_have_their_own_producer() {
    let input = "bindings.on-in-0.consumer";
    for (setting, producer) in [
        ("default.producer.configuration.acks=all", Some("producer false")),
        ("binder.required-acks=all", Some("producer true")),
        ("binder.producer-properties.acks=all", Some("producer true")),
        ("default.consumer.dlq-producer-properties.configuration.acks=all", Some("producer true")),
        (&format!("{input}.dlqProducerProperties.configuration.acks=all"), Some("producer true")),
        (&format!("{input}.transaction-manager=own"), Some("producer null")),
        (&format!("{input}.enableDlq=false"), None),
    ] {
        let properties = format!(
            "spring.cloud.stream.kafka.default.consumer.enable-dlq=true\nspring.cloud.stream.kafka.{setting}\n"
        );
        let found = rows(&application(
            &properties,
            &["@Bean java.util.function.Consumer<String> on() { return order -> {}; }"],
        ));
        assert_eq!(found[1..], *producer.as_slice(), "{setting}");
    }
}

#[test]
fn dead_letters_share_the_transactional_producer() {
    let properties = [
        "default.consumer.enable-dlq=true",
        "binder.transaction.transaction-id-prefix=tx-",
        "binder.required-acks=all",
    ]
    .map(|setting| format!("spring.cloud.stream.kafka.{setting}\n"));
    let project = application(
        &properties.concat(),
        &["@Bean java.util.function.Function<String, String> on() { return order -> order; }"],
    );
    assert_eq!(rows(&project), ["consumer false", "producer true"]);
}

#[test]
fn a_reactive_function_may_commit_before_processing() {
    let functions = [
        "@Bean java.util.function.Function<FluxReading, String> plain() { return Object::toString; }",
        "@Bean java.util.function.Consumer<Flux<String>> on() { return Flux::subscribe; }",
        "@Component static class Audit implements Consumer<Flux<String>> {}",
    ];
    for (binder, definition, option, expected) in [
        ("kafka", "plain", "ack-mode=batch", Some(true)),
        ("kafka", "on", "start-offset=earliest", None),
        ("kafka", "audit\nspring.cloud.stream.bindings.audit-in-0.group=a", "ack-mode=batch", None),
        ("kafka", "plain|on", "ack-mode=record", None),
        ("kafka", "on", "ackMode=MANUAL_IMMEDIATE", Some(true)),
        ("kafka-reactive", "on", "reactiveAutoCommit=false", Some(true)),
        ("kafka-reactive", "on", "reactiveAutoCommit=true", Some(false)),
    ] {
        let properties = format!(
            "spring.cloud.function.definition={definition}\nspring.cloud.stream.kafka.default.consumer.{option}\n"
        );
        let project = application(&properties, &functions);
        project.write("shop/pom.xml", format!(
            "<project><dependencies><dependency><groupId>org.springframework.cloud</groupId>\
             <artifactId>spring-cloud-stream-binder-{binder}</artifactId></dependency></dependencies></project>"));
        let listing = project.json("guarantees --client 3.9.1");
        let consumer = items(&listing["clients"]).iter().find(|row| row["role"] == "consumer").unwrap();
        assert_eq!(consumer["guarantees"]["manual-commit"].as_bool(), expected, "{binder}: {properties}");
    }
}

#[test]
fn a_micronaut_listener_forwards_through_a_producer() {
    let weak = "kafka.producers.shop.acks=1\n";
    for (properties, members, expected) in [
        ("", "", &["producer true"][..]),
        (weak, "", &["producer false"]),
        (weak, "groupId = \"other\"", &["producer false", "producer true"]),
        (weak, "groupId = \"other\", producerClientId = \"shop\"", &["producer false"]),
    ] {
        let project = application(
            &format!("micronaut.application.name=shop\nkafka.bootstrap.servers=broker:9092\n{properties}"),
            &[],
        );
        project.write("shop/src/main/java/Shop.java", format!(
            "import io.micronaut.configuration.kafka.annotation.*;\n@KafkaListener({members}) class Shop {{\n\
             @Topic(\"a\") @SendTo(\"b\") String on(String order) {{ return order; }} }}"));
        assert_eq!(rows(&project)[1..], *expected, "{properties}{members}");
    }
}

#[test]
fn a_validation_message_is_not_a_setting() {
    let validator = "void validate(Errors errors) { errors.rejectValue(\"acks\", \"invalid value\"); }";
    assert_eq!(
        rows(&application("spring.kafka.producer.acks=all\n", &[TEMPLATE, validator])),
        ["producer true"]
    );
}

fn fails_idempotence_under(project: &Project, profile: &str) -> bool {
    project.write(
        "ackward.toml",
        format!("[[require]]\nprofiles = [\"{profile}\"]\nguarantees = [\"idempotent\"]\n"),
    );
    reports(project, "requirement-not-met")
}

#[test]
fn a_bean_exists_only_under_its_profiles() {
    let on_class = application(SERVERS, &[TEMPLATE]);
    on_class.write(
        "shop/src/main/java/Dev.java",
        format!("@Configuration @Profile(\"!prod\") class Dev {{ {WEAK_FACTORY} }}"),
    );
    for project in [application(SERVERS, &[TEMPLATE, "@Profile({\"dev\", \"qa\"})", WEAK_FACTORY]), on_class]
    {
        assert_eq!(rows(&project), ["producer false", "producer true"]);
        assert_eq!(rows_with(&project, "--profile dev"), ["producer false"]);
        assert_eq!(rows_with(&project, "--profile prod"), ["producer true"]);
        assert!(fails_idempotence_under(&project, "dev"));
        assert!(!fails_idempotence_under(&project, "prod"));
    }
}

#[test]
fn a_profile_for_a_feature_may_be_active_in_any_stage() {
    let project = application(SERVERS, &[TEMPLATE, "@Profile(\"events\")", WEAK_FACTORY]);
    assert!(fails_idempotence_under(&project, "prod"));
}

#[test]
fn a_factory_whose_condition_always_holds_replaces_boots() {
    for condition in [
        "@Profile(\"!test\")",
        "@ConditionalOnProperty(prefix = \"shop\", name = \"bus\", havingValue = \"Kafka\")",
        "@ConditionalOnProperty(value = \"shop.events\", matchIfMissing = true)",
    ] {
        let project =
            application(&format!("{SERVERS}shop.bus=kafka\n"), &[TEMPLATE, condition, WEAK_FACTORY]);
        assert_eq!(rows(&project), ["producer false"], "{condition}");
    }
}

#[test]
fn a_profile_can_switch_a_bean_off_with_a_property() {
    let members = [TEMPLATE, "@ConditionalOnProperty(\"shop.fast\")", WEAK_FACTORY];
    let project = application(&format!("{SERVERS}shop.fast=true\n"), &members);
    for (value, fails) in [("false", false), ("${FAST:false}", true)] {
        project.write("shop/src/main/resources/application-prod.properties", format!("shop.fast={value}\n"));
        assert_eq!(fails_idempotence_under(&project, "prod"), fails, "{value}");
    }
    assert!(fails_idempotence_under(&application("shop.fast=false\n", &members), "prod"));
}

#[test]
fn a_container_switches_a_factory() {
    let (property, profile) = ("@ConditionalOnProperty(\"shop.fast\")", "@Profile(\"fast\")");
    for (condition, setting, variable, is_idempotent) in [
        (property, "shop.fast=true", "SHOP_FAST=false", true),
        (property, "shop.fast=${FAST:true}", "FAST=false", true),
        (property, "shop.fast=false", "SHOP_FAST=true", false),
        (profile, "spring.profiles.active=fast", "SPRING_PROFILES_ACTIVE=prod", true),
        (profile, "", "SPRING_PROFILES_ACTIVE=fast", false),
    ] {
        let properties = format!("spring.kafka.producer.batch-size=1000\n{setting}\n");
        let project = application(&properties, &[TEMPLATE, condition, WEAK_FACTORY]);
        project.write(
            "compose.yaml",
            format!("services:\n  shop:\n    build: ./shop\n    environment: [{variable}]\n"),
        );
        let listing = project.json("guarantees --client 3.9.1");
        let deployed = items(&listing["clients"])
            .iter()
            .filter(|row| items(&row["environments"]).iter().any(|name| name == "service shop"));
        let cells: Vec<_> = deployed.map(|row| row["guarantees"]["idempotent"].as_bool()).collect();
        assert_eq!(cells, [Some(is_idempotent)], "{variable}");
        assert!(!reports(&project, "setting-not-passed-on"), "{variable}");
    }
}

#[test]
fn a_switched_factory_is_compared_with_the_one_that_it_replaces() {
    let strong = WEAK_FACTORY.replace("false", "true");
    for (properties, factory, was_on) in [(SERVERS, WEAK_FACTORY, false), (WEAK_PRODUCER, &*strong, true)] {
        let members = [TEMPLATE, "@ConditionalOnProperty(\"shop.own\")", factory];
        let project = application(&format!("{properties}shop.own={was_on}\n"), &members);
        let compose =
            |is_on| format!("services:\n  shop:\n    build: ./shop\n    environment: [SHOP_OWN={is_on}]\n");
        project.write("compose.yaml", compose(was_on));
        project.git(&["init", "-q"]);
        project.commit();
        project.write("compose.yaml", compose(!was_on));
        let report = project.json("check --client 3.9.1 --diff-base HEAD");
        assert!(items(&report["findings"]).iter().any(|one| one["rule"] == "guarantee-lost"), "{was_on}");
    }
}

fn pom_with(group: &str, artifact: &str, scope: &str) -> String {
    format!(
        "<project><dependencies><dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId>\
         <scope>{scope}</scope></dependency></dependencies></project>"
    )
}

#[test]
fn a_passive_dependency_uses_no_role() {
    for pom in [
        pom_with("test.example", "mocks", "test"),
        pom_with("org.springframework.integration", "spring-integration-kafka", "compile"),
    ] {
        let project = application(WEAK_PRODUCER, &[LISTENER]);
        project.write("shop/pom.xml", &pom);
        assert_eq!(rows(&project), ["consumer false"], "{pom}");
        project.write(
            "shop/src/main/java/Flows.java",
            "import org.springframework.integration.kafka.dsl.Kafka;",
        );
        assert_eq!(rows(&project), ["consumer false", "producer false"], "{pom}");
    }
}

#[test]
fn a_shared_module_is_read_without_a_parent_build() {
    let project = application(WEAK_PRODUCER, &[]);
    std::fs::remove_file(project.path().join("pom.xml")).unwrap();
    project.write("shop/pom.xml", pom_with("test.example", "common", "compile"));
    project.write("common/pom.xml", "<project><groupId>test.example</groupId></project>");
    project.write("common/src/main/java/Orders.java", format!("@Service class Orders {{ {LISTENER} }}"));
    assert_eq!(rows(&project), ["consumer false"]);
}

#[test]
fn built_in_interfaces_declare_bindings() {
    let both = ["consumer false", "producer false"];
    for (name, expected) in [("Sink", &both[..1]), ("Source", &both[1..]), ("Processor", &both[..])] {
        let member = format!("@EnableBinding({name}.class) class Channels {{}}");
        assert_eq!(rows(&application(BINDER, &[&member])), expected, "{name}");
    }
}

#[test]
fn a_binding_needs_code_that_may_be_a_function() {
    let properties = format!("{BINDER}spring.cloud.stream.bindings.ticks-out-0.destination=ticks\n");
    assert_eq!(rows(&application(&properties, &[LISTENER])), ["consumer false"]);
    let supplier = "@Component class Ticks implements Supplier<String> {}";
    assert_eq!(rows(&application(&properties, &[LISTENER, supplier])), ["consumer false", "producer false"]);
}

#[test]
fn a_listener_in_a_comment_is_no_client() {
    for comment in [format!("/*\n{LISTENER}\n*/"), format!("char quote = '\"'; // {LISTENER}")] {
        assert_eq!(rows(&application(SERVERS, &[TEMPLATE, &comment])), ["producer true"], "{comment}");
    }
    assert_eq!(rows(&application("", &["String glob = \"\\\" /*\"; /**/", LISTENER])), ["consumer false"]);
}

#[test]
fn a_consumer_bean_has_no_output() {
    let properties = format!("{BINDER}spring.cloud.stream.bindings.on-out-0.destination=orders\n");
    let project =
        application(&properties, &["@Bean java.util.function.Consumer<String> on() { return order -> {}; }"]);
    project.write("shop/build.gradle", "dependencies { implementation 'test.example:money:1.0' }");
    assert_eq!(rows(&project), ["consumer false"]);
}

#[test]
fn only_a_messaging_library_may_use_a_role_without_settings() {
    for (artifact, count) in [("money", 1), ("money-outbox", 2)] {
        let project = application(SERVERS, &[LISTENER]);
        project.write(
            "shop/build.gradle",
            format!("dependencies {{ implementation 'test.example:{artifact}:1.0' }}"),
        );
        assert_eq!(rows(&project).len(), count, "{artifact}");
    }
}

#[test]
fn a_customizer_gives_only_its_unconditional_values() {
    for (condition, expected) in [("", "producer false"), ("if (fast)", "producer null")] {
        let customizer = format!(
            "@Bean DefaultKafkaProducerFactoryCustomizer tune(boolean fast) {{
                return factory -> {{ {condition} factory.updateConfigs(Map.of(ProducerConfig.ACKS_CONFIG, \"1\")); }};
            }}"
        );
        assert_eq!(rows(&application(SERVERS, &[TEMPLATE, &customizer])), [expected]);
    }
}

#[test]
fn a_map_is_not_listed_beside_the_client_that_stands_for_it() {
    let map = r#"@Bean Map<String, Object> settings() {
        return Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "broker:9092", ProducerConfig.ACKS_CONFIG, "1");
    }"#;
    let user = "public void open(Registry all) { new KafkaProducer<>(all.lookUp()); }";
    assert_eq!(rows(&application("", &[map, user])), ["producer null"]);
    assert_eq!(rows(&application("", &[map, "@Autowired KafkaTemplate<?, ?> kafka;"])), ["producer true"]);
}

#[test]
fn a_block_that_code_binds_is_not_another_client() {
    let code = r#"@ConfigurationProperties("kafkaprops") record Delivery(boolean enableIdempotence) {}
    @Bean ProducerFactory<String, String> producers(Delivery delivery) {
        return new DefaultKafkaProducerFactory<>(Map.of("enable.idempotence", delivery.enableIdempotence()));
    }"#;
    let listing =
        application("kafkaprops.enableIdempotence=false\n", &[code]).json("guarantees --client 3.9.1");
    let rows = items(&listing["clients"]);
    assert!(!rows.is_empty() && rows.iter().all(|row| row["name"] == "Shop.producers"), "{rows:?}");
}

#[test]
fn a_template_from_a_method_is_not_boots() {
    let project = application("", &[&WEAK_FACTORY.replace("@Bean", "")]);
    let code = "class Sender {\nvoid send() {\nKafkaTemplate<?, ?> one = pool.template();\n}\nprivate void flush(KafkaTemplate<?, ?> one) {}\n}";
    project.write("shop/src/main/java/Sender.java", code);
    assert_eq!(rows(&project), ["producer false"]);
}

#[test]
fn a_streams_config_bean_configures_the_default_application() {
    let bean = r#"@Bean(name = "defaultKafkaStreamsConfig") StreamsConfig settings() {
        return new StreamsConfig(Map.of("application.id", "shop", "bootstrap.servers", "broker:9092",
            StreamsConfig.PROCESSING_GUARANTEE_CONFIG, "exactly_once_v2"));
    }"#;
    assert_eq!(rows(&application(SERVERS, &[bean])), ["consumer true", "producer true"]);
}

#[test]
fn a_factory_in_a_nested_transitive_module_may_replace_boots() {
    let group = "<project><parent><groupId>test.example</groupId><artifactId>all</artifactId></parent>";
    let pom = |name: &str, dependency| {
        let start = format!("{group}<artifactId>{name}</artifactId>");
        pom_with("test.example", dependency, "compile").replace("<project>", &start)
    };
    let gradle = |dependency: &str| format!("dependencies {{\n implementation({dependency})\n}}\n");
    for (file, [shop, events, library]) in [
        ("pom.xml", [pom("shop", "events"), pom("events", "acme-io"), pom("acme-io", "events")]),
        ("build.gradle", ["project(':events')", "project(path: ':infra:event-io')", ""].map(gradle)),
        ("build.gradle.kts", ["projects.events", "projects.infra.eventIo", ""].map(gradle)),
    ] {
        let project = application("spring.kafka.producer.acks=all\n", &[TEMPLATE]);
        project.write(&format!("events/{file}"), events);
        project.write(&format!("infra/event-io/{file}"), library);
        project.write(
            "infra/event-io/src/main/java/Io.java",
            format!("@Configuration class Io {{ {WEAK_FACTORY} }}"),
        );
        assert_eq!(rows(&project), ["producer false", "producer true"], "{file}");
        project.write(&format!("shop/{file}"), shop);
        assert_eq!(rows(&project), ["producer false", "producer null"], "{file}");
    }
}

#[test]
fn an_application_that_uses_a_librarys_factories_does_not_pass_unproved() {
    for name in ["kafkaListenerContainerFactory", "batches"] {
        let project = application("", &[LISTENER, TEMPLATE]);
        project.write("shop/build.gradle", "dependencies { implementation project(':io') }");
        let code = format!(
            "@Configuration class Io {{ {TYPED_FACTORY} {WEAK_FACTORY}
            @Bean KafkaListenerContainerFactory<?> {name}() {{
                var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
                factory.setConsumerFactory(consumers());
                return factory;
            }} }}"
        );
        project.write("io/src/main/java/Io.java", code);
        let boots = (name == "batches").then_some("consumer null");
        let expected: Vec<_> = boots.into_iter().chain(["consumer true", "producer false"]).collect();
        assert_eq!(rows(&project), expected, "{name}");
        for guarantee in ["idempotent", "read-committed"] {
            project.run_line(&format!("check shop --client 3.9.1 --require {guarantee}")).assert_status(1);
        }
    }
}

#[test]
fn a_customizer_that_only_sets_serializers_keeps_the_guarantees() {
    for (statement, expected) in [
        ("json.setAddTypeInfo(false);", "producer true"),
        ("Tuning.apply(factory);", "producer null"),
        ("extras.forEach(factory::updateConfigs);", "producer null"),
    ] {
        let customizer = format!(
            "@Bean DefaultKafkaProducerFactoryCustomizer tune() {{
                return factory -> {{ var json = new JsonSerializer(); {statement} factory.setValueSerializer(json); }};
            }}"
        );
        assert_eq!(rows(&application(SERVERS, &[TEMPLATE, &customizer])), [expected], "{statement}");
    }
}

#[test]
fn a_container_gets_the_release_that_is_guessed_for_its_module() {
    let project = Project::repository(&[
        (
            "shop/build.gradle",
            "dependencies {\n implementation 'io.micronaut:micronaut-bom:1.0.1'\n \
             implementation 'io.micronaut.configuration:micronaut-kafka'\n}\n",
        ),
        (
            "shop/src/main/resources/application.properties",
            "micronaut.application.name=shop\nkafka.producers.default.linger.ms=5\n",
        ),
        (
            "compose.yaml",
            "services:\n  shop:\n    build: shop\n    environment: [KAFKA_BOOTSTRAP_SERVERS=kafka:9092]\n",
        ),
    ]);
    let listing = project.json("guarantees");
    let [row] = items(&listing["clients"]) else { panic!("{listing:#}") };
    assert_eq!((text(&row["release"]), items(&row["environments"]).len()), ("2.5.0", 2));
    assert_eq!(row["guarantees"]["idempotent"], false);
}

#[test]
fn a_factory_in_an_inherited_dependency_replaces_boots() {
    let pom = pom_with("test.example", "io", "compile");
    let managed = pom
        .replace("<dependencies>", "<dependencyManagement><dependencies>")
        .replace("</dependencies>", "</dependencies></dependencyManagement>");
    for (file, build, expected) in [
        ("pom.xml", &*pom, "producer false"),
        ("pom.xml", &*managed, "producer false, producer true"),
        ("build.gradle", "subprojects {\n dependencies { api project(':io') }\n}\n", "producer false"),
    ] {
        let project = application("spring.kafka.producer.acks=all\n", &[TEMPLATE]);
        project.write(file, build);
        project.write("shop/pom.xml", "<project><parent><groupId>test.example</groupId></parent></project>");
        project.write("io/pom.xml", "<project><groupId>test.example</groupId></project>");
        project.write("io/src/main/java/Io.java", format!("@Configuration class Io {{ {WEAK_FACTORY} }}"));
        assert_eq!(rows(&project).join(", "), expected, "{build}");
    }
}
