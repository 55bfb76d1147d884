//! Maven build files for a module named `dues`.

/// Returns the build file of a module that depends on one of Kafka's artifacts.
pub(crate) fn pom(artifact: &str) -> String {
    format!(
        "<project><artifactId>dues</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
         <artifactId>{artifact}</artifactId><version>3.9.1</version></dependency></dependencies></project>"
    )
}

pub(crate) const BOOT_POM: &str = "<project><artifactId>dues</artifactId><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.5.5</version></parent><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>";
