//! Framework properties and annotations that take away what a client's settings promise.

use super::{guarantee_cells, spring_service};
use crate::project::Project;

const BOOT: &str = "spring.kafka.bootstrap-servers=kafka:9092\n";
const LISTENER: &str = "@KafkaListener(topics = \"orders\")";
const OUTGOING: &str = "mp.messaging.outgoing.a.connector=smallrye-kafka\n";

/// Returns a bean for a container factory called `name`, whose consumer leaves auto-commit unset.
fn container_factory(name: &str) -> String {
    format!(
        "@Bean ConcurrentKafkaListenerContainerFactory<String, String> {name}() {{\n\
         var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();\n\
         containers.setConsumerFactory(new DefaultKafkaConsumerFactory<>(\
         Map.of(\"bootstrap.servers\", \"k:1\", \"group.id\", \"{name}\")));\nreturn containers; }}\n"
    )
}

fn channel(attributes: &str) -> Project {
    let lines = attributes.split(' ').map(|attribute| format!("mp.messaging.outgoing.a.{attribute}\n"));
    Project::with(&[(
        "application.properties",
        &[OUTGOING.to_owned()].into_iter().chain(lines).collect::<String>(),
    )])
}

#[test]
fn guarantee_is_yes_only_where_the_real_framework_kept_it() {
    for line in include_str!("../../../fixtures/wiring/caveats.tsv").lines() {
        let [program, library, arguments, outcome] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let (project, guarantee, was_kept) = match program {
            "Resend" => (channel(arguments), "ordered", outcome.split(' ').is_sorted()),
            "AutoCommit" => {
                let boot = if library.contains(":2.2.") { "2.1.18.RELEASE" } else { "2.2.13.RELEASE" };
                let factory = container_factory("kafkaListenerContainerFactory");
                let members = format!("{factory}{LISTENER} void on(String order) {{}}");
                (spring_service(boot, "", &members), "manual-commit", outcome == "false")
            }
            _ => {
                let head = match arguments {
                    "async" => "@Async void",
                    "stage" => "CompletionStage<Void>",
                    _ => "void",
                };
                let members = format!("{LISTENER} {head} on(String order) {{}}");
                (spring_service("3.5.6", BOOT, &members), "manual-commit", outcome == "0")
            }
        };
        let flags = if program == "Resend" { "--client 4.0.0" } else { "" };
        let cell = guarantee_cells(&project, flags, &[guarantee]);
        assert!(if was_kept { cell == "yes" } else { matches!(&*cell, "no" | "unknown") }, "{line}: {cell}");
    }
}

#[test]
fn following_the_help_restores_the_order_of_a_channel() {
    for attributes in ["acks=all", "topic=a", "acks=all max-inflight-messages=${LIMIT}"] {
        let project = channel(attributes);
        for _ in 0..2 {
            let report = project.json("check --client 3.9.1 --require ordered");
            let findings = report["findings"].as_array().unwrap().iter();
            let unmet = findings.filter(|one| one["rule"].as_str().unwrap().starts_with("requirement-"));
            for line in unmet.map(|one| one["help"].as_str().unwrap().strip_prefix("set ").unwrap()) {
                project.write("application.properties", project.read("application.properties") + line + "\n");
            }
        }
        assert_eq!(guarantee_cells(&project, "--client 3.9.1", &["ordered"]), "yes", "{attributes}");
    }
}

#[test]
fn finding_about_a_caveat_does_not_blame_a_setting() {
    let text =
        channel("acks=all enable.idempotence=true").run_line("check --client 3.9.1 --require ordered").out;
    assert!(text.contains("this client") && !text.contains("enable.idempotence is not set"), "{text}");
}

#[test]
fn asynchronous_listener_affects_only_its_own_consumer() {
    let factories = container_factory("kafkaListenerContainerFactory") + &container_factory("other");
    let slow = "@KafkaListener(topics = \"a\", containerFactory = \"other\")";
    for (method, expected) in [
        ("@Async void slow(String order)", "unknown, yes"),
        ("Mono<Void> slow(String order)", "unknown, yes"),
        ("@Async void slow(String order, Acknowledgment done)", "yes, yes"),
    ] {
        let members = format!("{factories}{LISTENER} void on(String order) {{}}\n{slow} {method} {{}}");
        let cells = guarantee_cells(&spring_service("3.5.6", "", &members), "", &["manual-commit"]);
        assert_eq!(cells, expected, "{method}");
    }
}

#[test]
fn async_is_followed_through_annotations_and_supertypes() {
    for (declared, class, method, expected) in [
        ("@Async @interface Other {}", "class Slow", "@KafkaListener(topics = \"a\") @Other", "unknown"),
        ("@KafkaListener(topics = \"a\") @interface Other {}", "class Slow", "@Async @Other", "unknown"),
        ("@Async class Other {}", "class Slow extends Other", LISTENER, "unknown"),
        ("interface Other { @Async void on(String a); }", "class Slow implements Other", LISTENER, "unknown"),
        ("class Other { @Async void mail(String a) {} }", "class Slow extends Other", LISTENER, "yes"),
    ] {
        let project = spring_service("3.5.6", BOOT, "");
        let import = "import org.springframework.kafka.annotation.KafkaListener;\n";
        project.write("src/main/java/Other.java", format!("{import}{declared}\n"));
        let listener = format!("{import}@Component {class} {{ {method} public void on(String a) {{}} }}\n");
        project.write("src/main/java/Slow.java", listener);
        assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), expected, "{declared}");
    }
}

#[test]
fn spring_property_that_is_not_modelled_makes_its_guarantees_unknown() {
    const TEMPLATE: &str = "spring.kafka.producer.transaction-id-prefix=a\nspring.kafka.template.";
    const BINDER: &str = "spring.cloud.stream.kafka.binder.required-acks=all\n\
                          spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=a\n\
                          spring.cloud.stream.bindings.a-out-0.destination=a\n\
                          spring.cloud.stream.bindings.b-out-0.destination=b\nspring.cloud.stream.kafka.";
    const NAMED: &str = "spring.cloud.stream.bindings.a-out-0.binder=k\nspring.cloud.stream.binders.k.type=kafka\n\
                         spring.kafka.producer.acks=all\n\
                         spring.cloud.stream.binders.k.environment.spring.kafka.client-id=a\n\
                         spring.cloud.stream.binders.k.";
    for (start, property, expected) in [
        (TEMPLATE, "allow-non-transactional=false", "yes/yes"),
        (TEMPLATE, "allow-non-transactional=true", "yes/unknown"),
        (TEMPLATE, "allowNonTransactional=${ALLOW}", "yes/unknown"),
        (BINDER, "bindings.b-out-0.producer.sync=true", "yes/yes"),
        (BINDER, "bindings.b-out-0.producer.allow-non-transactional=true", "yes/unknown"),
        (BINDER, "default.producer.allow-non-transactional=true", "yes/unknown"),
        (BINDER, "bindings.b-out-0.producer.transaction-manager=own", "unknown/unknown, yes/yes"),
        (NAMED, "inherit-environment=true", "yes/no"),
        (NAMED, "inherit-environment=false", "unknown/unknown"),
    ] {
        let project = Project::with(&[("application.properties", &format!("{BOOT}{start}{property}\n"))]);
        let cells = guarantee_cells(&project, "--client 4.2.1", &["acks-all", "transactional"]);
        assert_eq!(cells, expected, "{property}");
    }
}

#[test]
fn old_binder_may_keep_auto_commit() {
    let settings = "spring.cloud.stream.bindings.a-in-0.group=a\n\
                    spring.cloud.stream.kafka.binder.configuration.enable.auto.commit=true\n";
    for (boot, expected) in [("2.5.15", "unknown"), ("3.5.6", "yes")] {
        assert_eq!(
            guarantee_cells(&spring_service(boot, settings, ""), "", &["manual-commit"]),
            expected,
            "{boot}"
        );
    }
}

#[test]
fn dead_letters_of_the_streams_binder_do_not_get_boots_guarantees() {
    for (handler, has_unknown) in [("logAndFail", false), ("sendToDlq", true)] {
        let settings = format!(
            "{BOOT}spring.kafka.producer.acks=all\n\
             spring.cloud.stream.kafka.streams.binder.deserialization-exception-handler={handler}\n"
        );
        let cells = guarantee_cells(&spring_service("3.5.6", &settings, ""), "", &["idempotent"]);
        assert_eq!(cells.contains("unknown"), has_unknown, "{handler}: {cells}");
    }
}

#[test]
fn spring_code_that_is_not_modelled_makes_its_guarantees_unknown() {
    let settings = format!("{BOOT}spring.kafka.consumer.isolation-level=read_committed\n");
    for (member, expected) in [
        ("", "yes/yes"),
        (
            "@Bean ShareKafkaListenerContainerFactory<String, String> shared() { return null; }",
            "unknown/unknown",
        ),
        ("@AliasFor(annotation = KafkaListener.class) String[] properties() {}", "unknown/unknown"),
    ] {
        let project =
            spring_service("4.0.0", &settings, &format!("{LISTENER} void on(String order) {{}}\n{member}"));
        assert_eq!(guarantee_cells(&project, "", &["read-committed", "manual-commit"]), expected, "{member}");
    }
}

#[test]
fn smallrye_attribute_that_is_not_modelled_makes_its_guarantees_unknown() {
    for (property, expected) in [
        ("mp.messaging.incoming.a.commit-strategy=throttled", "no/yes"),
        ("mp.messaging.incoming.a.commit-strategy=ignore", "no/unknown"),
        ("mp.messaging.incoming.a.commit-strategy=latest", "no/unknown"),
        ("mp.messaging.connector.smallrye-kafka.failure-strategy=ignore", "no/unknown"),
        ("kafka.failure-strategy=ignore", "no/unknown"),
        ("kafka.failure-strategy=ignore\nmp.messaging.incoming.a.failure-strategy=fail", "no/yes"),
        ("mp.messaging.incoming.a.broadcast=true", "no/unknown"),
        ("mp.messaging.incoming.a.share-group=true", "unknown/unknown"),
    ] {
        let text = format!("mp.messaging.incoming.a.connector=smallrye-kafka\n{property}\n");
        let project = Project::with(&[("application.properties", &text)]);
        let cells = guarantee_cells(&project, "--client 3.9.1", &["read-committed", "manual-commit"]);
        assert_eq!(cells, expected, "{property}");
    }
}

#[test]
fn micronaut_listener_commits_only_what_it_has_finished() {
    const RETRY: &str = "errorStrategy = @ErrorStrategy(RETRY_ON_ERROR)";
    for (members, head, expected) in [
        (format!("offsetStrategy = SYNC, {RETRY}"), "void", "yes"),
        ("offsetStrategy = SYNC, batch = true".into(), "void", "yes"),
        ("offsetStrategy = SYNC".into(), "void", "unknown"),
        (format!("offsetStrategy = SEND_TO_TRANSACTION, {RETRY}"), "void", "unknown"),
        (format!("offsetStrategy = SYNC, {RETRY}"), "CompletableFuture<Void>", "unknown"),
        (format!("offsetStrategy = SYNC, {RETRY}"), "@Blocking Mono<Void>", "yes"),
        (format!("offsetStrategy = DISABLED, {RETRY}"), "@Async void", "yes"),
        ("groupId = \"a\"".into(), "void", "no"),
    ] {
        let code = format!(
            "import io.micronaut.configuration.kafka.annotation.*;\n\
             @KafkaListener({members}) class A {{ @Topic(\"a\") {head} on(String order) {{}} }}\n"
        );
        let project = Project::repository(&[
            (
                "src/main/resources/application.properties",
                "micronaut.application.name=a\nkafka.bootstrap.servers=k:1\n",
            ),
            ("src/main/java/A.java", &code),
        ]);
        assert_eq!(
            guarantee_cells(&project, "--client 3.9.1", &["manual-commit"]),
            expected,
            "{members} {head}"
        );
    }
}

#[test]
fn flink_sink_is_transactional_only_with_checkpoints() {
    for (statement, expected) in [
        ("env.enableCheckpointing(30000);", "yes"),
        ("if (args.length > 0) { env.enableCheckpointing(30000); }", "unknown"),
        ("enable(env, true);", "yes"),
        ("if (args.length == 0) return; env.enableCheckpointing(30000);", "yes"),
        ("if (args.length > 0) enable(env, true);", "unknown"),
        ("enable(env, args.length > 0);", "unknown"),
        ("env.enableCheckpointing(30000); env.getCheckpointConfig().disableCheckpointing();", "unknown"),
        ("", "unknown"),
    ] {
        let code = format!(
            "import org.apache.flink.connector.base.DeliveryGuarantee;\n\
             import org.apache.flink.connector.kafka.sink.KafkaSink;\n\
             class Job {{ private static void enable(StreamExecutionEnvironment env, boolean on) {{\n\
             if (!on) return; env.enableCheckpointing(1000); }}\n\
             public static void main(String[] args) {{\n\
             var env = StreamExecutionEnvironment.getExecutionEnvironment();\n{statement}\n\
             env.fromData(1).sinkTo(KafkaSink.builder().setBootstrapServers(\"k:1\")\
             .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE).setTransactionalIdPrefix(\"a\").build());\n}} }}\n"
        );
        let project = Project::repository(&[("Job.java", &code)]);
        assert_eq!(guarantee_cells(&project, "--client 3.9.1", &["transactional"]), expected, "{statement}");
    }
}

#[test]
fn a_transactional_channel_is_ordered_once_every_failed_send_aborts() {
    let project = channel("transactional.id=a acks=all enable.idempotence=true");

    for (release, expected) in [("3.1.2", "unknown"), ("3.2.0", "yes")] {
        assert_eq!(guarantee_cells(&project, &format!("--client {release}"), &["ordered"]), expected);
    }
}
