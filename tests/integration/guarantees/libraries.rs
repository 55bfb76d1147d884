//! The listeners and bindings of a library module belong to the applications that include it.

use crate::project::Project;

/// Returns a build in which `app` includes `lib`, and `lib` depends on `artifact`.
fn build(artifact: &str, files: &[(&str, &str)]) -> Project {
    let module = |name: &str, group: &str, dependency: &str| {
        format!(
            "<project><groupId>g</groupId><artifactId>{name}</artifactId><dependencies><dependency>\
             <groupId>{group}</groupId><artifactId>{dependency}</artifactId></dependency></dependencies></project>"
        )
    };
    let own = [
        ("pom.xml", "<project><modules><module>app</module><module>lib</module></modules></project>"),
        ("app/pom.xml", &module("app", "g", "lib")),
        ("lib/pom.xml", &module("lib", "org.springframework", artifact)),
        ("app/src/main/java/App.java", "@SpringBootApplication class App {}\n"),
        ("app/src/main/resources/application.properties", "server.port=8080\n"),
    ];
    Project::repository(&[&own, files].concat())
}

/// Returns the service, role and `guarantee` of each row.
fn rows(project: &Project, guarantee: &str) -> Vec<String> {
    let report = project.json("guarantees --client 3.9.1");
    let rows = report["clients"].as_array().unwrap().iter();
    rows.map(|row| {
        format!("{} {} {}", row["service"], row["role"], row["guarantees"][guarantee]).replace('"', "")
    })
    .collect()
}

#[test]
fn a_listener_gives_an_application_without_kafka_settings_a_consumer() {
    let listener = "import org.springframework.kafka.annotation.KafkaListener;\n\
                    class L { @KafkaListener(topics = \"a\", groupId = \"g\") void on(String s) {} }\n";
    let project = build("spring-kafka", &[("lib/src/main/java/L.java", listener)]);
    assert_eq!(rows(&project, "read-committed"), ["app consumer false"]);
}

#[test]
fn a_binding_gets_the_binder_settings_of_the_application() {
    let bindings = (
        "lib/src/main/resources/channels.properties",
        "spring.cloud.stream.bindings.tow-out-0.destination=a\n",
    );
    let project = build("spring-cloud-starter-stream-kafka", &[bindings]);
    assert_eq!(rows(&project, "acks-all"), ["app producer false"]);
    project.write(
        "app/src/main/resources/application.properties",
        "spring.cloud.stream.kafka.binder.required-acks=all\n",
    );
    assert_eq!(rows(&project, "acks-all"), ["app producer true"]);
}

#[test]
fn a_binding_without_an_application_is_unread() {
    let bindings = (
        "lib/src/main/resources/channels.properties",
        "spring.cloud.stream.bindings.tow-out-0.destination=a\n",
    );
    let project = build("spring-cloud-starter-stream-kafka", &[bindings, ("app/pom.xml", "<project/>")]);
    let run = project.run_line("check --require acks-all --format concise");
    assert!(run.status == 1 && run.out.contains("channels.properties:1"), "{}", run.out);
}

#[test]
fn a_library_that_enables_auto_configuration_is_no_application() {
    let pom = "<project><dependencies><dependency><groupId>org.springframework.boot</groupId>\
               <artifactId>spring-boot-autoconfigure</artifactId><version>3.3.5</version></dependency>\
               <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>\
               <version>3.2.4</version></dependency></dependencies></project>";

    for (method, status) in [
        ("", 1),
        ("void start() { SpringApplication.run(News.class); }", 0),
        ("public static void main(String[] args) { new Starter(News.class).start(args); }", 0),
        ("@SpringBootConfiguration static class Root {}", 0),
    ] {
        let code = format!(
            "import org.springframework.kafka.core.KafkaTemplate;\n@EnableAutoConfiguration class News {{\n\
             @Autowired KafkaTemplate<String, String> template;\n\
             void send() {{ template.send(\"news\", \"a\"); }}\n{method} }}"
        );
        let project = Project::repository(&[("pom.xml", pom), ("src/main/java/News.java", &code)]);
        project.run_line("check --require idempotent").assert_status(status);
    }
}
