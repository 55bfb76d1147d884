//! A setting is not ignored if a branch of the code switches its feature on.

use crate::project::{Project, failing};

const LOGIN: &str = r#"p.put("sasl.mechanism", "PLAIN"); p.put("sasl.jaas.config",
    "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";");"#;

/// Returns a program which creates a producer after `statements`.
fn program(statements: &str) -> Project {
    let code = format!(
        "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
         class Main {{ public static void main(String[] args) {{\nProperties p = new Properties();\n\
         p.put(\"bootstrap.servers\", args[0]);\n{statements}\nnew KafkaProducer<>(p, new Codec(), new Codec()); }} }}"
    );
    Project::repository(&[("pom.xml", "<project/>"), ("src/main/java/Main.java", &code)])
}

fn failing_rules(statements: &str) -> String {
    failing(&program(statements), "check --client 3.9.1").join(" ")
}

#[test]
fn a_login_is_ignored_only_if_no_branch_uses_it() {
    let protocol = |name| format!(r#"p.put("security.protocol", "{name}");"#);
    let [sasl, tls, plain] = ["SASL_SSL", "SSL", "PLAINTEXT"].map(protocol);
    let when = r#"if (System.getenv().getOrDefault("SECURE", "no").equals("yes"))"#;

    for (statements, rule) in [
        (format!("{LOGIN} {when} {sasl}"), None),
        (format!("{LOGIN} {when} {sasl} else {plain}"), None),
        (format!("{LOGIN} {when} {tls} else {plain}"), Some("sasl-settings-unread")),
        (format!("{LOGIN} {when} {tls} else {sasl}"), Some("sasl-settings-unread")),
        (format!("{LOGIN} {when} {tls}"), Some("security-protocol-missing")),
        (format!(r#"{LOGIN} {when} p.put("linger.ms", "9");"#), Some("security-protocol-missing")),
        (format!("{when} {{ {sasl} {LOGIN} }} else {{ {LOGIN} }}"), Some("security-protocol-missing")),
        (
            format!("{LOGIN} new KafkaProducer<>(p, new Codec(), new Codec()); {sasl}"),
            Some("security-protocol-missing"),
        ),
    ] {
        let found = failing_rules(&statements);
        assert!(rule.map_or(found.is_empty(), |rule| found.contains(rule)), "{statements}: {found}");
    }
}

#[test]
fn an_unrelated_condition_does_not_hide_an_ignored_login() {
    let protocol = |value| format!(r#"p.put("security.protocol", {value});"#);
    let [sasl, tls, plain, given] = [r#""SASL_SSL""#, r#""SSL""#, r#""PLAINTEXT""#, "args[1]"].map(protocol);
    let when = r#"if (System.getenv().getOrDefault("SECURE", "no").equals("yes"))"#;
    let unrelated = r#"if (args.length > 3) p.put("linger.ms", "9");"#;
    let handler = r#"p.put("sasl.client.callback.handler.class", args[2]);"#;

    for (statements, rule) in [
        (format!("{when} {sasl}"), None),
        (format!("{when} {given}"), None),
        (format!("{when} p.putAll(Secrets.load());"), None),
        (format!("{when} {tls}"), Some("security-protocol-missing")),
        (format!("{plain} {when} {handler}"), Some("sasl-settings-unread")),
    ] {
        let found = failing_rules(&format!("{LOGIN} {statements} {unrelated}"));
        assert!(rule.map_or(found.is_empty(), |rule| found.contains(rule)), "{statements}: {found}");
    }
}

#[test]
fn a_branch_whose_finding_is_hidden_does_not_read_the_setting() {
    let protocol = r#"if (args.length > 1) p.put("security.protocol", "SASL_PLAINTEXT");"#;
    let optional_login = r#"if (args[2] != null) p.put("sasl.jaas.config", args[2]);"#;

    for (key, login, flags, rule) in [
        ("ssl.truststore.location", optional_login, "", "tls-settings-unread"),
        ("ssl.truststore.location", "", "--select tls-settings-unread", "tls-settings-unread"),
        ("ssl.truststore.type", "", "", "tls-settings-unread"),
        ("sasl.kerberos.service.name", LOGIN, "", "kerberos-settings-unread"),
    ] {
        let project = program(&format!(r#"p.put("{key}", "a"); {protocol} {login}"#));
        let report = project.json(&format!("check --client 3.9.1 {flags}"));
        let mut findings = report["findings"].as_array().unwrap().iter();
        assert!(findings.any(|finding| finding["rule"] == rule), "{key} {flags}: {report:#}");
    }
}

#[test]
fn another_profile_is_no_branch() {
    let members = format!(
        "@org.springframework.beans.factory.annotation.Value(\"${{app.protocol}}\") String protocol;\n\
         @Bean ProducerFactory<String, String> factory() {{ Map<String, Object> p = new java.util.HashMap<>();\n\
         p.put(\"bootstrap.servers\", \"k:9092\"); p.put(\"security.protocol\", protocol); {LOGIN}\n\
         return new DefaultKafkaProducerFactory<>(p); }}"
    );
    let project = crate::guarantees::spring_service("3.5.6", "app.protocol=SASL_SSL\n", &members);
    project.write("src/main/resources/application-prod.properties", "app.protocol=PLAINTEXT\n");

    let found = failing(&project, "check").join(" ");
    assert!(found.contains("sasl-settings-unread"), "{found}");
}
