//! Transactional ids that fence too much or too little.

use crate::project::Project;

#[test]
fn replicas_share_a_prefix_even_if_their_workload_sets_nothing() {
    let listener = r#"@KafkaListener(topics = "paid") void on(String order) {}"#;
    for (client, replicas, member, preset, expected) in [
        ("3.7.1", 3, listener, "2026.6", 1),
        ("3.7.1", 1, listener, "2026.6", 0),
        ("3.7.1", 3, listener, "2026.5", 0),
        ("3.1.2", 3, listener, "2026.6", 0),
        ("3.1.2", 3, "", "2026.6", 1),
    ] {
        let workload = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  replicas: {replicas}\n  template:\n    spec:\n      containers:\n        - {{name: orders, image: 'orders:1'}}\n"
        );
        let code = format!(
            "package orders;\nimport org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.KafkaTemplate;\n\
             @SpringBootApplication class App {{ @Autowired KafkaTemplate<String, String> kafka; {member} }}"
        );
        let project = Project::with(&[
            ("ackward.toml", &format!("preset = '{preset}'\n")),
            ("pom.xml", "<project><artifactId>orders</artifactId></project>"),
            ("k8s/deployment.yaml", &workload),
            ("src/main/java/orders/App.java", &code),
            (
                "src/main/resources/application.properties",
                "spring.kafka.producer.transaction-id-prefix=tx-\n",
            ),
        ]);
        let run = project
            .run_line(&format!("check --format json --client {client} --select transactional-id-shared"));
        assert_eq!(run.findings().len(), expected, "{client} {replicas} {member} {preset}");
    }
}
