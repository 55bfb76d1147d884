//! Spring Boot 4 configures Kafka only with its starter.

use super::boot_module::{MAIN, SETTINGS, application, pom, sender};
use crate::{
    hook::{HOOK, staged},
    project::Project,
};

const REQUIRE: &str = "check --require idempotent";

#[test]
fn spring_boot_4_has_no_default_client_without_its_kafka_module() {
    let factory = "@Bean ProducerFactory<String, String> factory() { return new DefaultKafkaProducerFactory<>(\
                   java.util.Map.of(\"bootstrap.servers\", \"k:9092\"), a, b); }";
    for (boot, library, members, is_missing) in [
        ("4.0.2", "org.slf4j:slf4j-api", "", true),
        ("4.0.2", "tools.jackson.core:jackson-databind", "", true),
        ("3.5.6", "org.slf4j:slf4j-api", "", false),
        ("4.0.2", "org.springframework.boot:spring-boot-starter-kafka", "", false),
        ("4.0.2", "org.springframework.boot:spring-boot-starter-classic", "", false),
        ("4.0.2", "com.acme:platform", "", false),
        ("4.0.2", "org.slf4j:slf4j-api", factory, false),
    ] {
        let run = Project::with(&[("pom.xml", &pom(boot, &[library])), SETTINGS, (MAIN, &sender(members))])
            .run_line(REQUIRE);
        assert_eq!(
            run.out.contains("spring-boot-starter-kafka"),
            is_missing,
            "{boot} {library}: {}",
            run.out
        );
        run.assert_status(is_missing.into());
    }
}

#[test]
fn the_hook_names_the_starter_that_an_upgrade_needs() {
    let listener = application("@KafkaListener(topics = \"a\", groupId = \"a\") void take(String record) {}");
    let before = [("pom.xml", &*pom("3.5.6", &[])), SETTINGS, (MAIN, &listener)];
    let run = staged(&before, &[("pom.xml", &pom("4.0.2", &[]))]).run_line(&format!("{HOOK} --quiet"));
    assert!(run.err.contains("spring-boot-starter-kafka"), "{}{}", run.out, run.err);
}
