//! Every finding belongs to the client that has it: no client is hidden, and none is blamed for another's lines.

mod false_findings;
mod hidden_clients;
mod laws;

use crate::project::Project;

const SERIALIZER: &str = "org.apache.kafka.common.serialization.StringSerializer";

fn pom(artifact: &str) -> String {
    format!(
        "<project><artifactId>dues</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
         <artifactId>{artifact}</artifactId><version>3.9.1</version></dependency></dependencies></project>"
    )
}

const BOOT_POM: &str = "<project><artifactId>dues</artifactId><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.5.5</version></parent><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>";

/// Returns the errors and warnings of a command as `rule file:line`.
fn failing(project: &Project, line: &str) -> Vec<String> {
    let report = project.json(line);
    let findings = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");

    let describe = |one: &serde_json::Value| {
        let file = one["path"].as_str().unwrap().rsplit('/').next().unwrap();
        format!("{} {file}:{}", one["rule"].as_str().unwrap(), one["line"])
    };
    findings.map(describe).collect()
}
