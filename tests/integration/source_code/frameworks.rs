//! Settings that look wrong on their own, but that code or a framework makes valid.

use std::collections::BTreeSet;

use super::support::{reported_rules, sender_class};
use crate::project::Project;

#[test]
fn a_listener_annotation_may_supply_deserializer_settings() {
    let properties = "spring.kafka.bootstrap-servers=kafka:9092\n\
        spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JsonDeserializer\n";
    let listener = r#"class Orders {
        @KafkaListener(topics = "orders", properties = "spring.json.value.default.type=shop.Order")
        void receive(Order order) {}
    }"#;
    let project = Project::with(&[("application.properties", properties)]);
    assert_eq!(reported_rules(&project, "."), ["serializer-setting-missing"]);
    project.write("Orders.java", listener);
    assert!(reported_rules(&project, ".").is_empty());
}

#[test]
fn a_quarkus_property_read_by_code_is_not_reported() {
    let properties = "quarkus.application.name=shop\nmp.messaging.incoming.orders.connector=smallrye-kafka\n\
        kafka.bootstrap-servers=kafka:9092\n";
    let project = Project::with(&[("application.properties", properties)]);
    assert_eq!(reported_rules(&project, "."), ["key-in-other-style"]);
    project.write(
        "Shop.java",
        r#"class Shop { @ConfigProperty(name = "kafka.bootstrap-servers") String servers; }"#,
    );
    assert!(reported_rules(&project, ".").is_empty());
}

#[test]
fn streams_does_not_create_the_configured_deserializer() {
    for (key, class, is_reported) in [
        ("value.deserializer", "serializers.KafkaAvroDeserializer", false),
        ("default.value.serde", "streams.serdes.avro.GenericAvroSerde", true),
    ] {
        let text =
            format!("application.id=shop\nbootstrap.servers=kafka:9092\n{key}=io.confluent.kafka.{class}\n");
        let rules = reported_rules(&Project::with(&[("streams.properties", &text)]), ".");
        assert_eq!(rules.iter().any(|rule| rule == "serializer-setting-missing"), is_reported, "{key}");
    }
}

#[test]
fn a_package_name_is_not_a_spring_property() {
    let project = Project::with(&[
        ("producer.properties", "bootstrap.servers=kafka:9092\nacks=all\n"),
        ("Order.java", "package shop.spring.kafka.model;\nclass Order {}\n"),
    ]);
    assert_eq!(project.json("check .")["summary"]["not_checked"], 0);
}

#[test]
fn properties_bound_to_a_configuration_class_are_application_defined() {
    let micronaut = "micronaut.application.name=shop\nkafka.bootstrap.servers=kafka:9092\nkafka.";
    let quarkus = "mp.messaging.incoming.orders.connector=smallrye-kafka\n%prod.kafka.";
    let spring = "spring.kafka.bootstrap-servers=kafka:9092\nspring.kafka.consumer.properties.";
    for (start, code) in [
        (micronaut, r#"@ConfigurationProperties("kafka") record Shop(int maxPollRecords) {}"#),
        (micronaut, r#"@ConfigurationProperties("kafka") interface Shop { int getMaxPollRecords(); }"#),
        (micronaut, r#"class Shop { @Value("${kafka.max-poll-records:5}") int limit; }"#),
        (quarkus, r#"@ConfigMapping(prefix = "kafka") interface Shop { int maxPollRecords(); }"#),
        (
            quarkus,
            r#"@ConfigMapping(prefix = "kafka") interface Shop { @WithName("max-poll-records") int limit(); }"#,
        ),
        (
            spring,
            r#"@ConfigurationProperties(prefix = "spring.kafka.consumer.properties") class Shop { int maxPollRecords; }"#,
        ),
    ] {
        let project = Project::with(&[("application.properties", &format!("{start}max-poll-records=5\n"))]);
        assert_eq!(reported_rules(&project, "."), ["key-in-other-style"], "{code}");
        project.write("Shop.java", code);
        assert!(reported_rules(&project, ".").is_empty(), "{code}");
        project.write("application.properties", format!("{start}max.pool.records=5\n"));
        assert_eq!(reported_rules(&project, "."), ["misspelt-key"], "{code}");
    }
}

#[test]
fn a_hyphenated_key_is_reported_if_code_reads_only_the_dotted_form() {
    let project = Project::with(&[
        ("application.properties", "micronaut.application.name=shop\nkafka.max-poll-records=5\n"),
        ("Shop.java", r#"class Shop { @Value("${kafka.max.poll.records:1}") int limit; }"#),
    ]);
    assert_eq!(reported_rules(&project, "."), ["key-in-other-style"]);
}

#[test]
fn an_unused_producer_factory_is_not_paired_with_a_consumer() {
    let is_paired = |annotation: &str, other: &str| {
        let code = format!(
            r#"import java.util.Map;
            import org.springframework.kafka.core.*;
            @Configuration class Shop {{
                @Bean ConsumerFactory<String, String> readers() {{
                    return new DefaultKafkaConsumerFactory<>(Map.of("bootstrap.servers", "kafka:9092"), keys, values);
                }}
                {annotation} ProducerFactory<String, String> writers() {{
                    return new DefaultKafkaProducerFactory<>(
                        Map.of("bootstrap.servers", "kafka:9092", "transactional.id", "shop"), keys, values);
                }}
            }}"#
        );
        let rules = reported_rules(&Project::with(&[("Shop.java", &code), ("Other.java", other)]), ".");
        rules.iter().any(|rule| rule == "read-uncommitted-behind-transactions")
    };
    assert!(!is_paired("", ""));
    assert!(is_paired("@Bean", ""));
    assert!(is_paired("", "class Other { void send(Shop shop) { shop.writers(); } }"));
}

#[test]
fn a_camel_endpoint_is_listed_as_not_checked() {
    for (statement, expected) in [
        (r#"from("kafka:orders").to("log:orders");"#, 1),
        (r#"String uri = "kafka:" + topic + "?groupId=shop&brokers=kafka:9092";"#, 1),
        (r#"String address = "kafka:9092";"#, 0),
        (r#"Address.from("kafka:9092");"#, 0),
    ] {
        for code in
            [format!("class Sender {{ void configure() {{ {statement} }} }}"), sender_class(statement)]
        {
            let report = Project::with(&[("Sender.java", &code), ("producer.properties", "acks=all\n")])
                .json("check .");
            assert_eq!(report["not_checked"].as_array().unwrap().len(), expected, "{code}");
        }
    }
}

#[test]
fn keys_for_other_clients_are_allowed_in_a_shared_map() {
    for (body, expected) in [
        ("Admin.create(settings());", &["key-of-other-client", "misspelt-key", "streams-key-in-client"][..]),
        (
            "Admin.create(settings()); Admin.create(settings());",
            &["key-of-other-client", "misspelt-key", "streams-key-in-client"],
        ),
        ("Admin.create(settings()); job.configure(settings());", &["misspelt-key"]),
        ("Properties all = settings(); Admin.create(all); job.configure(all);", &["misspelt-key"]),
        (
            "Properties all = settings(); Admin.create(all); new KafkaStreams(topology, all);",
            &["misspelt-key"],
        ),
    ] {
        let code = format!(
            r#"import java.util.Properties;
            import org.apache.kafka.clients.admin.Admin;
            import org.apache.kafka.streams.KafkaStreams;
            class Shop {{
                Properties settings() {{
                    Properties props = new Properties();
                    props.put("bootstrap.servers", "kafka:9092");
                    props.put("application.id", "shop");
                    props.put("linger.ms", "5");
                    props.put("request.timeuot.ms", "5000");
                    return props;
                }}
                void start(Job job) {{ {body} }}
            }}"#
        );
        let report = Project::with(&[("Shop.java", &code)])
            .json("check --select key-of-other-client,misspelt-key,streams-key-in-client");
        let rules: BTreeSet<&str> = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|finding| finding["rule"].as_str())
            .collect();
        assert_eq!(Vec::from_iter(rules), expected, "{body}");
    }
}

#[test]
fn a_kafka_template_overrides_the_spring_boot_factory_settings() {
    let code = r#"import org.springframework.kafka.core.*;
@Configuration class Templates {
    @Bean KafkaTemplate<String, String> fast(ProducerFactory<String, String> factory) {
        return new KafkaTemplate<>(factory, Map.of("acks", "1"));
    }
}"#;
    for (property, expected) in [
        ("", &["idempotence-silently-off"][..]),
        ("spring.kafka.producer.properties.enable.idempotence=false", &[]),
        ("spring.kafka.producer.transaction-id-prefix=a-", &["transactional-without-idempotence"]),
    ] {
        let properties = format!("spring.kafka.bootstrap-servers=kafka:9092\n{property}");
        let project = Project::with(&[("application.properties", &properties), ("Templates.java", code)]);
        let mut rules = reported_rules(&project, ".");
        rules.retain(|rule| rule != "reordering-possible");
        assert_eq!(rules, expected, "{property}");
    }
}

#[test]
fn an_unset_record_property_uses_its_default_value_annotation() {
    let record = r#"@ConfigurationProperties("shop") record Shop(@DefaultValue("1") String acks) {}"#;
    let factory = r#"import org.springframework.kafka.core.*;
@Configuration class Factories {
    @Bean ProducerFactory<String, String> factory(Shop shop) {
        return new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "k:1", "acks", shop.acks()), keys, values);
    }
}"#;
    for (properties, expected) in [("a=b", &["idempotence-silently-off"][..]), ("shop.acks=all", &[])] {
        let files =
            [("application.properties", properties), ("Shop.java", record), ("Factories.java", factory)];
        assert_eq!(reported_rules(&Project::with(&files), "."), expected, "{properties}");
    }
}

#[test]
fn only_streams_removes_a_client_prefix_from_the_shared_properties() {
    let properties = "spring.kafka.bootstrap-servers=kafka:9092\nspring.kafka.properties.producer.acks=1\n";
    let project = Project::with(&[("application.properties", properties)]);
    let output = project.run_line("check --client 3.9.1 --format concise").out;
    assert!(output.contains("did you mean `spring.kafka.producer.properties.acks`?"), "{output}");
    project
        .write("application.properties", format!("{properties}spring.kafka.streams.application-id=shop\n"));
    assert!(!reported_rules(&project, ".").contains(&"key-unknown-to-spring".into()));
}

#[test]
fn a_shared_property_with_a_client_prefix_reaches_only_streams() {
    let properties = "spring.application.name=shop\nspring.kafka.properties.producer.acks=1\n";
    let project = Project::with(&[("application.properties", properties)]);
    assert_eq!(reported_rules(&project, "."), ["key-unknown-to-spring"]);
    project.write("build.gradle", "dependencies { implementation 'org.apache.kafka:kafka-streams:3.9.1' }");
    assert_eq!(reported_rules(&project, "."), ["idempotence-silently-off"]);
}

#[test]
fn kafka_template_findings_are_marked_inferred_if_the_factory_is_customized() {
    let code = r#"import org.springframework.kafka.core.*;
@Configuration class Templates {
    @Bean DefaultKafkaProducerFactoryCustomizer plain() { return factory -> factory.updateConfigs(more()); }
    @Bean KafkaTemplate<String, String> fast(ProducerFactory<String, String> factory) {
        return new KafkaTemplate<>(factory, Map.of("acks", "1"));
    }
}"#;
    let files = [("application.properties", "spring.kafka.bootstrap-servers=k:1"), ("Templates.java", code)];
    let run = Project::with(&files).run_line("check --client 3.9.1 --format json -v");
    assert_eq!(run.findings(), ["idempotence-silently-off:5"]);
    assert_eq!(run.json()["findings"][0]["evidence"], "inferred");
    assert!(run.err.contains("Templates.java has settings that were not checked"), "{}", run.err);
}

#[test]
fn a_map_with_only_consumer_keys_is_reported_for_a_producer() {
    for (more, expected) in [("", 1), (r#"props.put("acks", "all");"#, 0)] {
        let code = super::support::sender_class(&format!(
            r#"props.put("group.id", "g"); {more} new org.apache.kafka.clients.consumer.KafkaConsumer<>(props, k, v);"#
        ));
        let run = Project::with(&[("Sender.java", &code)])
            .run_line("check --format json --select key-of-other-client");
        assert_eq!(run.findings().len(), expected, "{code}");
    }
}

#[test]
fn a_spark_job_that_reads_files_and_writes_to_kafka_has_a_producer() {
    let scala = r#"import org.apache.spark.sql.SparkSession
object Job {
  def run(spark: SparkSession): Unit =
    spark.read.parquet("/lake").write.format("kafka").option("kafka.acks", "1").save()
}"#;

    let report = crate::project::Project::with(&[("Job.scala", scala)]).json("guarantees --client 3.9.1");
    let rows = report["clients"].as_array().unwrap().iter();
    let rows: Vec<_> = rows.map(|row| format!("{} {}", row["role"], row["guarantees"]["acks-all"])).collect();
    assert_eq!(rows, [r#""producer" false"#]);
}
