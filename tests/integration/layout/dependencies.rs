//! Tests which dependencies may use Spring Boot's consumer, in a service that has no listener of its own.

use super::{boot_pom, guarantees, write_service};
use crate::project::Project;

const STARTER: &str =
    "<dependency><groupId>com.acme</groupId><artifactId>acme-kafka-starter</artifactId></dependency>";

fn has_consumer(build_files: &[(&str, &str)]) -> bool {
    let project = Project::repository(build_files);
    write_service(&project, "orders");
    guarantees(&project).iter().any(|row| row.contains("orders/consumer"))
}

#[test]
fn a_maven_dependency_counts_unless_it_is_a_comment_or_for_tests() {
    let for_tests = STARTER.replace("</dependency>", "<scope>test</scope></dependency>");
    for (dependency, expected) in
        [(STARTER, true), (&format!("<!-- {STARTER} -->"), false), (&for_tests, false)]
    {
        assert_eq!(has_consumer(&[("orders/pom.xml", &boot_pom(dependency))]), expected, "{dependency}");
    }
}

#[test]
fn a_module_inherits_the_dependencies_of_its_parent_but_not_managed_ones() {
    let child = "<project><parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version></parent>\
                 <artifactId>orders</artifactId></project>";
    let declared = format!("<dependencies>{STARTER}</dependencies>");
    let managed = format!("<dependencyManagement>{declared}</dependencyManagement>");
    for (section, expected) in [(declared, true), (managed, false)] {
        let parent =
            format!("<project><groupId>shop</groupId><artifactId>shop</artifactId>{section}</project>");
        assert_eq!(has_consumer(&[("pom.xml", &parent), ("orders/pom.xml", child)]), expected, "{section}");
    }
}

#[test]
fn a_gradle_dependency_counts_in_the_projects_that_its_block_configures() {
    let starter = "dependencies { implementation 'com.acme:acme-kafka-starter:1' }";
    for (root, own, expected) in [
        ("", starter, true),
        ("", &format!("/*\n{starter}\n*/"), false),
        ("", "dependencies { implementation deps.starter }", true),
        (starter, "", false),
        (&format!("subprojects {{ {starter} }}"), "", true),
        (&format!("project(':orders') {{ {starter} }}"), "", true),
        (&format!("project(':billing') {{ {starter} }}"), "", false),
    ] {
        assert_eq!(
            has_consumer(&[("build.gradle", root), ("orders/build.gradle", own)]),
            expected,
            "{root} | {own}"
        );
    }
}

#[test]
fn a_pom_that_cannot_be_parsed_may_have_any_dependency() {
    assert!(has_consumer(&[("orders/pom.xml", "<project><dependencies>")]));
}

/// Whether `orders` is proved idempotent, although the library `events` has a weak producer factory.
fn is_proved(build_files: &[(&str, &str)]) -> bool {
    let project = Project::repository(build_files);
    write_service(&project, "orders");
    let factory = "import org.springframework.kafka.core.*;
@Configuration class Events {
    @Bean ProducerFactory<String, String> factory() { return new DefaultKafkaProducerFactory<>(Map.of(\"acks\", \"1\")); }
}";
    project.write("events/src/main/java/Events.java", factory);
    project.run_line("check orders --client 3.9.1 --require idempotent").completed().status == 0
}

#[test]
fn a_module_may_be_a_dependency_in_any_notation() {
    let (block, script) = ("dependencies { api project(':events') }", "orders/build.gradle");
    assert!(is_proved(&[(script, "dependencies { api 'org.springframework.kafka:spring-kafka' }")]));
    for files in [
        &[(script, "def events = project(':events')\ndependencies { api events }")][..],
        &[(script, "dependencies { api findProject(':events') }")],
        &[(script, "dependencies { api project(':renamed') }")],
        &[(script, "dependencies { api platform(project(':bom')) }"), ("bom/build.gradle", block)],
        &[(script, "apply from: \"$rootDir/gradle/events.gradle\""), ("gradle/events.gradle", block)],
        &[(script, "apply from: 'https://builds.example.test/events.gradle'")],
        &[(script, "plugins { id 'shop.events' }"), ("buildSrc/src/main/groovy/shop.events.gradle", block)],
        &[(
            script,
            "dependencySubstitution { substitute(module('org.apache:a')).using(project(':events')) }",
        )],
        &[("orders/orders.gradle", block)],
        &[("build.gradle", "subprojects.each { p -> p.dependencies.add('api', project(':events')) }")],
    ] {
        assert!(!is_proved(files), "{files:?}");
    }
}

#[test]
fn a_maven_property_may_name_a_module() {
    let library = "<project><groupId>shop</groupId><artifactId>events</artifactId></project>";
    let pom = boot_pom("<dependency><groupId>shop</groupId><artifactId>${bus}</artifactId></dependency>");
    for (property, expected) in [("<bus>events</bus>", false), ("<bus>other</bus>", true), ("", false)] {
        let pom = pom.replace("</project>", &format!("<properties>{property}</properties></project>"));
        assert_eq!(
            is_proved(&[("orders/pom.xml", &pom), ("events/pom.xml", library)]),
            expected,
            "{property}"
        );
    }
}

#[test]
fn a_property_in_the_name_of_a_module_matches_any_text() {
    let library =
        "<project><groupId>shop</groupId><artifactId>events_${scala.binary.version}</artifactId></project>";
    for (artifact, expected) in [("events_2.13", false), ("billing_2.13", true)] {
        let pom = boot_pom(&format!(
            "<dependency><groupId>shop</groupId><artifactId>{artifact}</artifactId></dependency>"
        ));
        assert_eq!(
            is_proved(&[("orders/pom.xml", &pom), ("events/pom.xml", library)]),
            expected,
            "{artifact}"
        );
    }
}

#[test]
fn an_alias_means_the_libraries_of_its_catalogue() {
    let catalog = "[libraries]
spring-kafka = { module = 'org.springframework.kafka:spring-kafka' }
bus = 'com.acme:acme-kafka-starter:1'
[bundles]
all = ['spring-kafka', 'bus']";
    for (alias, expected) in
        [("spring.kafka", false), ("bus", true), ("bundles.all", true), ("missing", true)]
    {
        let script = format!("dependencies {{ implementation libs.{alias} }}");
        assert_eq!(
            has_consumer(&[("gradle/libs.versions.toml", catalog), ("orders/build.gradle", &script)]),
            expected,
            "{alias}"
        );
    }
}

#[test]
fn the_connector_of_quarkus_may_come_from_a_library_or_a_convention() {
    let connector = "dependencies { api 'io.quarkus:quarkus-messaging-kafka' }";
    let code = "import org.eclipse.microprofile.reactive.messaging.*;
class Orders { @Channel(\"orders\") Emitter<String> emitter; }";
    for (script, other) in [
        ("plugins { id 'io.quarkus' }\ndependencies { api project(':events') }", "events/build.gradle"),
        ("plugins { id 'io.quarkus'; id 'shop' }", "buildSrc/src/main/groovy/shop.gradle"),
    ] {
        let project = Project::repository(&[
            ("orders/build.gradle", script),
            ("orders/src/main/java/Orders.java", code),
            (
                "orders/src/main/resources/application.properties",
                "kafka.bootstrap.servers=kafka:9092\nquarkus.http.port=80\n",
            ),
            (other, connector),
        ]);
        let rows = guarantees(&project);
        assert!(rows.len() == 1 && rows[0].contains("\"acks-all\":false"), "{rows:?}");
    }
}

#[test]
fn a_binder_for_tests_does_not_replace_that_of_kafka() {
    let binder = |name: &str, scope: &str| {
        format!(
            "<dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-stream-binder-{name}</artifactId><scope>{scope}</scope></dependency>"
        )
    };
    let project = Project::repository(&[
        ("pom.xml", &boot_pom(&(binder("kafka", "compile") + &binder("rabbit", "test")))),
        (
            "src/main/resources/application.properties",
            "spring.cloud.stream.bindings.orders-out-0.destination=orders\n",
        ),
    ]);
    let rows = guarantees(&project);
    assert!(
        rows.iter().any(|row| row.contains("orders-out-0") && row.contains("\"acks-all\":false")),
        "{rows:?}"
    );
}

#[test]
fn a_factory_that_a_library_gets_from_a_helper_may_replace_boots() {
    for (file, method, status) in [
        ("Events.java", "@Bean ProducerFactory<String, String> factory() { return Platform.quick(); }", 1),
        ("Events.kt", "@Bean fun factory(): ProducerFactory<String, String> = Platform.quick()", 1),
        (
            "Events.java",
            "@Bean Audit audit(ProducerFactory<String, String> factory) { return new Audit(factory); }",
            0,
        ),
    ] {
        let project =
            Project::repository(&[("orders/build.gradle", "dependencies { api project(':events') }")]);
        write_service(&project, "orders");
        let code = format!(
            "import org.springframework.kafka.core.ProducerFactory;\n@Configuration class Events {{ {method} }}"
        );
        project.write(&format!("events/src/main/java/{file}"), code);
        assert_eq!(
            project.run_line("check orders --client 3.9.1 --require idempotent").status,
            status,
            "{method}"
        );
    }
}
