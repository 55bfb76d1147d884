//! Weak values under an application's own prefix, which no client is known to read.

use super::outcome;

const POM: &str = "pom.xml";
const SETTINGS: &str = "src/main/resources/application.properties";
const ADDRESS: &str = "spring.application.name=parcels\nspring.kafka.bootstrap-servers=k:9092\n";
const APPLICATION: (&str, &str) = (
    "src/main/java/App.java",
    "import org.springframework.boot.autoconfigure.SpringBootApplication;\n@SpringBootApplication class App {}\n",
);
const SENDER: (&str, &str) = (
    "src/main/java/Sender.java",
    "import org.springframework.kafka.core.KafkaTemplate;\n@org.springframework.stereotype.Service\n\
     class Sender { KafkaTemplate<String, String> template; void send() { template.send(\"a\", \"b\"); } }\n",
);
const LISTENER: (&str, &str) = (
    "src/main/java/Reader.java",
    "import org.springframework.kafka.annotation.KafkaListener;\n@org.springframework.stereotype.Service\n\
     class Reader { @KafkaListener(topics = \"a\", groupId = \"a\") void read(String text) {} }\n",
);

fn boot_pom(version: &str) -> String {
    format!(
        "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
         <version>{version}</version></parent><artifactId>parcels</artifactId><dependencies><dependency>\
         <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>\n"
    )
}

#[test]
fn a_consumers_value_in_a_service_that_only_sends_is_a_notice() {
    let pom = boot_pom("3.2.5");
    let sends = [(POM, &*pom), (SETTINGS, ADDRESS), APPLICATION, SENDER];
    let weak = format!("{ADDRESS}kafka.consumer.config.auto_commit=true\n");
    assert_eq!(outcome(&sends, &[(SETTINGS, &weak)]), "weaker-line");

    let also_listens = [&sends[..], &[LISTENER]].concat();
    assert!(outcome(&also_listens, &[(SETTINGS, &weak)]).contains("guarantee-lost"));

    let with_topic = format!("{weak}kafka.consumer.config.topic=parcels\n");
    assert!(outcome(&sends, &[(SETTINGS, &with_topic)]).contains("guarantee-lost"));

    let with_other_topic = format!("{weak}mail.topic=parcels\n");
    assert_eq!(outcome(&sends, &[(SETTINGS, &with_other_topic)]), "weaker-line");
}

#[test]
fn an_upgrade_is_not_blocked_for_a_line_that_it_leaves_alone() {
    let sender = SENDER
        .1
        .replace("org.springframework.kafka.core.KafkaTemplate", "com.example.kafka.TracedKafkaTemplate");
    let sender = sender.replace("{ KafkaTemplate", "{ TracedKafkaTemplate");
    let settings = |retries: u32| {
        format!(
            "{ADDRESS}spring.kafka.producer.batch-size=100\nkafka.producer.config.retries_config={retries}\n"
        )
    };
    let upgraded = [(POM, &*boot_pom("3.2.5")), (SETTINGS, &*format!("{}server.port=8081\n", settings(0)))];

    for (old_retries, blocks) in [(0, false), (3, true)] {
        let before =
            [(POM, &*boot_pom("2.2.6.RELEASE")), (SETTINGS, &*settings(old_retries)), (SENDER.0, &*sender)];

        let result = outcome(&before, &upgraded);
        assert_eq!(result.contains("guarantee-lost"), blocks, "{result}");
    }
}
