//! A bean that `@Profile` switches off has no finding under that profile.

use rayon::prelude::*;

use crate::{poms::BOOT_POM, project::Project, sample::one_in};

#[test]
fn no_finding_names_a_profile_in_which_its_client_does_not_exist() {
    let conditions = [
        ("!local", &["prod", "staging"][..]),
        ("prod", &["prod"]),
        ("local | staging", &["local", "staging"]),
    ];
    let profiles = ["local", "prod", "staging"];
    let cases = conditions.iter().flat_map(|condition| {
        profiles.iter().flat_map(move |active| (0..8_u8).map(move |cured| (condition, active, cured)))
    });

    one_in(7, cases).collect::<Vec<_>>().into_par_iter().for_each(|((condition, running), active, cured)| {
        let factory = format!(
            "import java.util.Map;\nimport org.springframework.boot.autoconfigure.kafka.KafkaProperties;\n\
             import org.springframework.context.annotation.*;\nimport org.springframework.kafka.core.*;\n\
             @Configuration @Profile(\"{condition}\") public class Writers {{\n\
             @Bean public ProducerFactory<String, Object> writers(KafkaProperties boot) {{\n\
             Map<String, Object> settings = boot.buildProducerProperties(null);\n\
             settings.put(\"value.serializer\", \"io.confluent.kafka.serializers.KafkaAvroSerializer\");\n\
             return new DefaultKafkaProducerFactory<>(settings);\n}} }}\n"
        );
        let base = format!("spring.profiles.active={active}\nspring.kafka.bootstrap-servers=k:9092\n");
        let project = Project::repository(&[
            ("pom.xml", BOOT_POM),
            ("src/main/java/Writers.java", &factory),
            ("src/main/resources/application.properties", &base),
        ]);

        // Each bit of `cured` gives one profile the setting that the serializer needs.
        let is_cured = |profile: &str| {
            profiles.iter().position(|one| *one == profile).is_some_and(|bit| cured >> bit & 1 == 1)
        };
        for profile in profiles {
            let line = if is_cured(profile) {
                "spring.kafka.properties.schema.registry.url=https://schemas.test"
            } else {
                "server.port=8081"
            };
            project.write(&format!("src/main/resources/application-{profile}.properties"), line);
        }

        let report = project.json("check --select serializer-setting-missing");
        let messages: Vec<_> = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["message"].as_str().unwrap())
            .collect();
        let case = format!("{condition}, {active} active, cured {cured:03b}: {messages:?}");
        let mut named = messages.iter().filter_map(|message| Some(message.split_once("under profile ")?.1));
        assert!(named.all(|profile| running.contains(&profile)), "{case}");
        assert_eq!(messages.is_empty(), running.iter().all(|profile| is_cured(profile)), "{case}");
    });
}
