//! Runs each line of `fixtures/search/lines.toml` against each way to read `acks`, and writes the results and their
//! reasons to `grid.txt` beside it.

use std::{fs, path::Path, sync::Arc};

use serde::Deserialize;

use crate::{
    base::{
        sample::{assert_recorded, is_sampled},
        vfs::Disk,
    },
    engine::{
        check::entry::Check,
        load::inventory::Inventory,
        notices::NoNotices,
        request::{file_request::FileRequest, scope::Scope},
    },
    input::{
        ownership::OwnedLine,
        search::{Outline, find_assignments, for_each_name, without_comments},
    },
};

const BOOT: &str = "<parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
    <version>3.4.1</version></parent>";
const SPRING_KAFKA: &str =
    "<groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>";
const CLIENTS: &str =
    "<groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.9.1</version>";
const CODE: &str = r#"package shop;
class Main { public static void main(String[] args) {
  var p = new java.util.Properties();
  p.put("bootstrap.servers", "kafka:9092");
  p.put("acks", System.getenv().getOrDefault("ORDERS_ACKS", "all"));
  new org.apache.kafka.clients.producer.KafkaProducer<>(p, k, v);
} }
"#;

/// The name of each way, its variable, and the value in Spring Boot's file. Without one, code reads the variable.
const WAYS: [(&str, &str, Option<&str>); 4] = [
    ("framework", "SPRING_KAFKA_PRODUCER_ACKS", Some("all")),
    ("own name", "ORDERS_ACKS", Some("${ORDERS_ACKS:all}")),
    ("Kafka's name", "KAFKA_ACKS", Some("${KAFKA_ACKS:all}")),
    ("code", "ORDERS_ACKS", None),
];

#[derive(Deserialize)]
struct Lines {
    line: Vec<Line>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
struct Line {
    name: String,
    path: String,
    text: String,
    fails: Option<bool>,
    #[serde(default)]
    only_own_name: bool,
}

fn write_project(root: &Path, value: Option<&str>, (path, text): (&str, &str)) {
    let write = |path: &str, text: &str| {
        fs::create_dir_all(root.join(path).parent().unwrap()).unwrap();
        fs::write(root.join(path), text).unwrap();
    };
    let pom = |name: &str, parent: &str, dependency: &str| {
        format!(
            "<project>{parent}<artifactId>{name}</artifactId><dependencies><dependency>{dependency}</dependency></dependencies></project>"
        )
    };
    fs::create_dir(root.join(".git")).unwrap();
    write("ackward.toml", "[[require]]\nguarantees = ['acks-all']\n");
    write(
        "billing/pom.xml",
        &pom("billing", BOOT, "<groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId>"),
    );
    write(
        "billing/src/main/java/shop/Billing.java",
        "class Billing { public static void main(String[] a) {} }",
    );
    if let Some(value) = value {
        write("orders/pom.xml", &pom("orders", BOOT, SPRING_KAFKA));
        let settings =
            format!("spring.kafka.bootstrap-servers=kafka:9092\nspring.kafka.producer.acks={value}\n");
        write("orders/src/main/resources/application.properties", &settings);
    } else {
        write("orders/pom.xml", &pom("orders", "", CLIENTS));
        write("orders/src/main/java/shop/Main.java", CODE);
    }
    write(path, text);
}

/// Returns what the lines of a file do with a variable, and whether those that assign it reach the service.
fn reasons(scope: &Scope, path: &str, variable: &str) -> String {
    let request = FileRequest::new(Arc::new(Disk), scope, &mut NoNotices).unwrap();
    let inventory = Inventory::load(&request, &[], &mut NoNotices, |_, _| Ok(())).unwrap();
    let files = &inventory.cache;
    let mut reasons = Vec::new();
    let source = files.source(&scope.here.join(path)).unwrap();
    let text = without_comments(source.file_name(), source.bytes());
    let outline = Outline::new(&text);
    for (index, line) in outline.lines.iter().enumerate() {
        for_each_name(
            line.code,
            index,
            |name| name.contains(variable),
            |name, _| {
                reasons.extend(format!("{:?}", outline.usage(name)).split('(').next().map(str::to_owned));
            },
        );
    }
    for line in find_assignments(&source, variable) {
        let line = OwnedLine::of_read_name(&source, line.at.span, &line.section, files);
        reasons.push(format!("{:?}", line.reach(&scope.here.join("orders"), files)));
    }
    reasons.dedup();
    reasons.join(", ")
}

#[test]
fn a_weak_line_fails_and_a_harmless_one_passes_whichever_way_the_value_is_read() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/search");
    let lines: Lines = toml::from_str(&fs::read_to_string(directory.join("lines.toml")).unwrap()).unwrap();
    let mut grid = Vec::new();
    let mut wrong = Vec::new();
    for (index, line) in lines.line.iter().enumerate() {
        for (column, (way, variable, value)) in WAYS.into_iter().enumerate() {
            if !is_sampled(index, column, WAYS.len()) {
                continue;
            }
            let root = tempfile::tempdir().unwrap();
            let here = root.path().canonicalize().unwrap();
            write_project(&here, value, (&line.path, &line.text.replace("NAME", variable)));
            let scope = Scope { here, paths: vec![".".into()], ..Scope::default() };
            let reasons = reasons(&scope, &line.path, variable);
            let fails = Check { scope, ..Check::default() }.run(&mut NoNotices).unwrap().fails();
            let row =
                format!("{:18} {way:13} {:7} {reasons}", line.name, if fails { "fails" } else { "passes" });
            grid.push(format!("{}\n", row.trim_end()));
            if line.fails == Some(!fails) && (way == "own name" || !line.only_own_name) {
                wrong.push(row);
            }
        }
    }
    assert_recorded(&grid.concat(), &directory.join("grid.txt"));
    assert!(wrong.is_empty(), "{wrong:#?}");
}
