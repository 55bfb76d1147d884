//! The files of a small Spring Boot module.

pub(crate) const SETTINGS: (&str, &str) =
    ("src/main/resources/application.properties", "spring.kafka.bootstrap-servers=k:9092\n");
pub(crate) const MAIN: &str = "src/main/java/App.java";

pub(crate) fn pom(boot: &str, libraries: &[&str]) -> String {
    let dependency = |coordinates: &&str| {
        let (group, artifact) = coordinates.split_once(':').unwrap();
        format!("<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId></dependency>")
    };
    let all: String =
        ["org.springframework.kafka:spring-kafka"].iter().chain(libraries).map(dependency).collect();
    format!(
        "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
         <version>{boot}</version></parent><artifactId>orders</artifactId><dependencies>{all}</dependencies></project>\n"
    )
}

pub(crate) fn application(members: &str) -> String {
    format!(
        "import org.springframework.boot.autoconfigure.SpringBootApplication;\nimport org.springframework.context.annotation.Bean;\n\
         import org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.*;\n\
         @SpringBootApplication\nclass App {{\n{members}\n}}\n"
    )
}

pub(crate) fn sender(members: &str) -> String {
    application(&format!(
        "App(KafkaTemplate<String, String> template) {{ template.send(\"a\", \"b\"); }}\n{members}"
    ))
}
