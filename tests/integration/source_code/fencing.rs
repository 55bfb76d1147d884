//! Transactional ids that fence too much or too little.

use crate::project::Project;

#[test]
fn replicas_share_a_prefix_even_if_their_workload_sets_nothing() {
    let listener = r#"@KafkaListener(topics = "paid") void on(String order) {}"#;
    for (client, replicas, member, expected) in [
        ("3.7.1", 3, listener, 1),
        ("3.7.1", 1, listener, 0),
        ("3.1.2", 3, listener, 0),
        ("3.1.2", 3, "", 1),
        ("3.7.1", 3, "void start() { kafka.setTransactionIdPrefix(host()); }", 0),
    ] {
        let workload = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  replicas: {replicas}\n  template:\n    spec:\n      containers:\n        - {{name: orders, image: 'orders:1'}}\n"
        );
        let code = format!(
            "package orders;\nimport org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.KafkaTemplate;\n\
             @SpringBootApplication class App {{ @Autowired KafkaTemplate<String, String> kafka; {member} }}"
        );
        let project = Project::with(&[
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
        assert_eq!(run.findings().len(), expected, "{client} {replicas} {member}");
    }
}

#[test]
fn a_generated_id_stays_random_through_a_chain_of_calls() {
    let go = (
        "main.go",
        "package main\nimport (\n\"fmt\"\n\"github.com/google/uuid\"\n\"github.com/twmb/franz-go/pkg/kgo\"\n)\n\
         func main() {\nid := VALUE\nkgo.NewClient(kgo.TransactionalID(id))\n}\n",
    );
    let python = (
        "main.py",
        "import uuid\nfrom confluent_kafka import Producer\nProducer({'transactional.id': VALUE})\n",
    );
    let java = ("Sender.java", &*super::support::sender_class(r#"props.put("transactional.id", VALUE);"#));
    for ((name, code), value, expected) in [
        (go, "uuid.New().String()", 1),
        (go, r#""tx-" + uuid.Must(uuid.NewV7()).String()"#, 1),
        (go, r#"fmt.Sprintf("tx-%s", uuid.New())"#, 1),
        (go, "uuid.NewSHA1(space, host).String()", 0),
        (go, r#"fmt.Sprintf("tx-%s", host)"#, 0),
        (python, "uuid.uuid4().hex[:8]", 1),
        (python, "'tx-{}'.format(uuid.uuid4())", 1),
        (python, "uuid.uuid5(space, host).hex", 0),
        (java, r#"UUID.randomUUID().toString().replace("-", "").substring(0, 8)"#, 1),
    ] {
        let project = Project::with(&[(name, &code.replace("VALUE", value))]);
        let run = project.run_line("check --format json --select transactional-id-random");
        assert_eq!(run.findings().len(), expected, "{value}");
    }
}
