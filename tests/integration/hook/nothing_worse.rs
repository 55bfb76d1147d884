//! The hook is quiet if nothing got worse.

use super::{CLIENT, HOOK, outcome, staged};

const FILE: &str = "producer.properties";
const WEAK: &str = "bootstrap.servers=k:9092\nclient.id=a\nacks=1\n";

#[test]
fn the_line_that_a_help_recommends_is_not_weaker_but_lower_acks_is() {
    let explicit = format!("{WEAK}enable.idempotence=false\n");
    assert_eq!(outcome(&[CLIENT, (FILE, WEAK)], &[(FILE, &explicit)]), "");
    assert_ne!(outcome(&[CLIENT, (FILE, &explicit)], &[(FILE, &explicit.replace("acks=1", "acks=0"))]), "");
}

#[test]
fn a_new_service_is_not_weaker_but_its_findings_block() {
    let (spring, path) = (
        "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.group-id=a\n",
        "b/src/main/resources/application.properties",
    );
    let base = [CLIENT, ("a/pom.xml", "<project/>"), ("a/src/main/resources/application.properties", spring)];
    for (line, expected) in [
        ("kafka.consumer.own.auto_commit=true", ""),
        ("spring.kafka.producer.acks=1", "idempotence-silently-off application.properties:3"),
    ] {
        assert_eq!(
            outcome(&base, &[("b/pom.xml", "<project/>"), (path, &format!("{spring}{line}"))]),
            expected
        );
    }
    assert_ne!(
        outcome(
            &base,
            &[("a/src/main/resources/application-prod.properties", "kafka.consumer.own.auto_commit=true")]
        ),
        ""
    );
}

#[test]
fn a_renamed_prefix_keeps_its_old_finding() {
    let [old, new] = ["kafka.", "kafka.producer."]
        .map(|prefix| WEAK.lines().flat_map(|line| [prefix, line, "\n"]).collect::<String>());
    assert_eq!(outcome(&[CLIENT, ("app.properties", &old)], &[("app.properties", &new)]), "");
}

#[test]
fn a_weak_line_may_move_within_its_class() {
    let class = |first: &str, second: &str| {
        format!(
            "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass A {{\n\
         A() {{ Properties draft = new Properties();\n{first}\nSite.keep(draft); }}\n\
         Object open() {{ Properties kept = Site.recall();\n{second}\nreturn new KafkaProducer<>(kept); }} }}"
        )
    };
    let (config, path) = (("ackward.toml", "client = '2.8.2'"), "src/main/java/A.java");
    for (old, status) in [("1", 0), ("all", 1)] {
        let before = class(&format!("draft.put(\"acks\", \"{old}\");"), "");
        staged(&[config, (path, &before)], &[(path, &class("", "kept.put(\"acks\", \"1\");"))])
            .run_line(HOOK)
            .assert_status(status);
    }
}

#[test]
fn a_weak_line_must_not_move_to_another_producer() {
    let class = |weak: &str| {
        let methods = ["metrics", "payments"].map(|name| {
            let line = if name == weak { r#"p.put("acks", "1");"# } else { "" };
            format!("Object {name}() {{\nProperties p = Site.load(\"{name}\");\n{line}\nreturn new KafkaProducer<>(p);\n}}\n")
        });
        format!(
            "import java.util.Properties;\nimport org.apache.kafka.clients.producer.*;\nclass A {{\n{}}}",
            methods.concat()
        )
    };
    let (config, path) = (("ackward.toml", "client = '2.8.2'"), "src/main/java/A.java");
    staged(&[config, (path, &class("metrics"))], &[(path, &class("payments"))])
        .run_line(HOOK)
        .assert_status(1);
}

#[test]
fn a_service_that_replaces_another_is_not_new() {
    let [old, new] = ["a", "b"].map(|name| format!("{name}/src/main/resources/application.properties"));
    let weak = "spring.kafka.producer.acks=1\nspring.kafka.producer.properties.enable.idempotence=false\n";
    let project = staged(
        &[CLIENT, ("a/pom.xml", "<project/>"), (&old, "spring.kafka.producer.acks=all\n")],
        &[("b/pom.xml", "<project/>"), (&new, weak)],
    );
    project.git(&["rm", "-r", "a"]);
    let run = project.run_line(HOOK);
    assert!((run.out + &run.err).contains("acks=1"));
}

#[test]
fn a_deleted_login_is_a_notice_even_beside_a_jaas_file() {
    let sasl = "bootstrap.servers=k:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n";
    let login = format!("{sasl}sasl.jaas.config=a.LoginModule required password=\"hunter2\";\n");
    let project = staged(&[CLIENT, (FILE, &login), ("login.conf", "KafkaClient {\n};")], &[(FILE, sasl)]);
    let run = project.run_line(HOOK);
    run.assert_status(0);
    let text = run.out + &run.err;
    assert!(text.contains("sasl.jaas.config is removed") && !text.contains("hunter2"), "{text}");
}

#[test]
fn a_local_profile_may_turn_off_the_login_of_a_factory_in_code() {
    let code = "import org.springframework.boot.autoconfigure.kafka.KafkaProperties;\nimport org.springframework.kafka.core.*;\n\
         @Configuration class A { @Bean ConsumerFactory<String, String> f(KafkaProperties boot) {\n\
         var all = boot.buildConsumerProperties(); all.put(\"client.id\", \"a\"); return new DefaultKafkaConsumerFactory<>(all); } }";
    let lines =
        ["security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.jaas.config=a.LoginModule required;"];
    let sasl = lines.map(|line| format!("spring.kafka.properties.{line}\n")).concat();
    let base = [
        CLIENT,
        ("pom.xml", "<project/>"),
        ("src/main/java/A.java", code),
        ("src/main/resources/application.properties", &sasl),
    ];
    let local = (
        "src/main/resources/application-local.properties",
        "spring.kafka.properties.security.protocol=PLAINTEXT",
    );
    staged(&base, &[local]).run_line(HOOK).assert_status(0);
}
