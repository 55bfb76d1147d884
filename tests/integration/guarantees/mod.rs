//! Tests of the `guarantees` command, of requirements, and of guarantees lost since the diff base.

mod absent_clients;
mod build_releases;
mod caveats;
mod channels;
mod chart_values;
mod code_values;
mod constructions;
mod coverage;
mod dead_letters;
mod environments;
mod exceptions;
mod file_values;
mod fragments;
mod help;
mod inventory;
mod libraries;
mod micronaut;
mod one_finding;
mod other_libraries;
mod outside_sources;
mod overrides;
mod policy_column;
mod proof;
mod real_answers;
mod report_page;
mod required_scope;
mod required_values;
mod requirements;
mod run_time_overrides;
mod services;
mod surplus_rows;
mod unknown_cells;
mod wrappers;
mod written_answers;

use crate::project::Project;

pub(crate) const PRODUCER: &str = "bootstrap.servers=kafka:9092\nlinger.ms=5\n";

pub(crate) const JAVA: &str = "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass A {\n\
                    Object create(Map<String, Object> extra, Codec codec) {\nProperties p = new Properties(); \
                    p.put(\"bootstrap.servers\", \"k:1\");\n\
                    BODY\nreturn new KafkaProducer<>(p, codec, codec); } }\n";

pub(crate) const TEMPLATE: &str = "kind: ConfigMap\ndata:\n{{- if .Values.x }}\n{{ include \"a\" . }}: {{ x }}\n  \
                        bootstrap.servers: {{ .Values.b }}\n  acks: [\n{{- end }}\n";

/// Returns the status of the guarantees in `names` for each client, such as `unknown/no, yes/no` for two
/// clients.
fn guarantee_cells(project: &Project, flags: &str, names: &[&str]) -> String {
    let report = project.json(format!("guarantees {flags}").trim_end());
    let rows = report["clients"].as_array().unwrap().iter().map(|client| {
        let cells = names.iter().filter_map(|name| client["guarantees"].get(name));
        let labels =
            cells.map(|cell| cell.as_bool().map_or("unknown", |holds| if holds { "yes" } else { "no" }));
        labels.collect::<Vec<_>>().join("/")
    });
    let mut rows: Vec<_> = rows.filter(|row| !row.is_empty()).collect();
    rows.sort();
    rows.join(", ")
}

pub(crate) fn pom(release: &str) -> String {
    format!(
        "<project><dependencies><dependency><groupId>org.apache.kafka</groupId>\
         <artifactId>kafka-clients</artifactId><version>{release}</version></dependency></dependencies></project>\n"
    )
}

/// Creates the service `orders` on a release of Spring Boot. Unless `members` is empty, it has a class with them.
pub(crate) fn spring_service(boot: &str, properties: &str, members: &str) -> Project {
    let pom = format!(
        "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
         <version>{boot}</version></parent><artifactId>orders</artifactId></project>\n"
    );
    let project =
        Project::repository(&[("pom.xml", &pom), ("src/main/resources/application.properties", properties)]);
    if !members.is_empty() {
        let imports = "import java.util.*;\nimport org.springframework.kafka.annotation.*;\n\
                       import org.springframework.kafka.config.*;\nimport org.springframework.kafka.core.*;\n";
        project.write("src/main/java/A.java", format!("{imports}@Configuration class A {{\n{members}\n}}\n"));
    }
    project
}

/// Returns an `application.yml` that sets `acks` to `base` and overrides it for each
/// `(profile expression, acks)` pair.
pub(crate) fn application_yml(base: &str, profiles: &[(&str, &str)]) -> String {
    let document = |(profile, acks): &(&str, &str)| {
        format!("---\nspring.config.activate.on-profile: {profile}\nspring.kafka.producer.acks: \"{acks}\"\n")
    };
    let base =
        format!("spring.kafka.bootstrap-servers: kafka:9092\nspring.kafka.producer.acks: \"{base}\"\n");
    [base].into_iter().chain(profiles.iter().map(document)).collect()
}

/// Returns the findings whose rule id starts with `prefix`, each as `severity rule path:line`.
pub(crate) fn findings(project: &Project, flags: &str, prefix: &str) -> Vec<String> {
    let report = project.json(&format!("check {flags}"));
    let findings = report["findings"].as_array().unwrap().iter();
    let matching = findings.filter(|finding| finding["rule"].as_str().unwrap().starts_with(prefix));
    matching
        .map(|finding| {
            format!("{} {} {}:{}", finding["severity"], finding["rule"], finding["path"], finding["line"])
                .replace('"', "")
        })
        .collect()
}
