//! Measures edit-to-diagnostics latency in a workspace of 10,000 files, compared with a small one. Then measures what
//! a misspelt key adds in a single module of that size: `cargo bench --bench lsp`. Set `ACKWARD` to measure another
//! binary.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a bench prints, and may panic")]

#[path = "../tests/integration/lsp/editor.rs"]
mod editor;

use std::{collections::BTreeMap, env, fs, time::Instant};

use editor::{BINARY, Editor};
use serde_json::json;
use tempfile::TempDir;

const EDITS: usize = 200;

/// The edited files, which are all open. Each has a `1000` that the edits replace.
const EDITED: [(&str, &str); 8] = [
    ("Spring base file", "service0/src/main/resources/application.yml"),
    ("Spring profile", "service0/src/main/resources/application-prod.yml"),
    ("Java with a producer", "service0/src/main/java/shop/Publisher.java"),
    ("Java without Kafka", "service0/src/main/java/shop/part0/Order0.java"),
    ("Compose file", "service0/compose.yml"),
    ("plain producer", "service0/tools/producer.properties"),
    ("producer, flat directory", "clients/producer0.properties"),
    ("consumer, flat directory", "clients/consumer0.properties"),
];

const PRODUCER: &str = "bootstrap.servers=kafka:9092\nacks=1\nlinger.ms=1000\n";
const CONSUMER: &str =
    "bootstrap.servers=kafka:9092\ngroup.id=a\nisolation.level=read_committed\nmax.poll.records=1000\n";
const PARENT: &str = "<project><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.4.0</version></parent>\
    <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version><modules>MODULES</modules></project>";
const POM: &str = "<project><parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version></parent>\
    <dependencies><dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>\
    </dependency></dependencies></project>";
const APPLICATION: &str = "spring:\n  kafka:\n    bootstrap-servers: kafka:9092\n    producer:\n      acks: 1\n    \
    consumer:\n      group-id: orders\n      max-poll-records: 1000\n";
const PROFILE: &str = "spring.kafka.producer.properties:\n  lingr.ms: 1000\n";
const COMPOSE: &str =
    "services:\n  app:\n    build: .\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: 1000\n";
const PUBLISHER: &str = "package shop;\nimport org.apache.kafka.clients.producer.*;\nclass Publisher {\n  \
    Producer<String, String> create() {\n    var config = new java.util.Properties();\n    \
    config.put(ProducerConfig.ACKS_CONFIG, \"1\");\n    config.put(ProducerConfig.LINGER_MS_CONFIG, 1000);\n    \
    return new KafkaProducer<>(config);\n  }\n}\n";

fn main() {
    let binary = env::var("ACKWARD").unwrap_or_else(|_| BINARY.into());
    compare_workspace_sizes(&binary);
    compare_with_misspelt_key(&binary);
}

fn compare_workspace_sizes(binary: &str) {
    let mut sessions = [generate_workspace(40, 193, 1000), generate_workspace(1, 1, 1)]
        .map(|files| Session::start(binary, files, &EDITED.map(|(_, name)| name)));
    println!(
        "{} files against {}, {EDITS} edits each, in ms",
        sessions[0].files.len(),
        sessions[1].files.len()
    );
    println!("{:26}{:>8}{:>8}{:>10}{:>8}", "", "p50", "p95", "tiny p95", "ratio");
    for (title, name) in EDITED {
        let [(p50, p95), (_, tiny)] = percentiles(&mut sessions, name);
        println!("{title:26}{p50:8.1}{p95:8.1}{tiny:10.1}{:8.1}", p95 / tiny);
    }
}

/// A misspelt key makes a check search the whole module for code that reads it. The file is not a resource, because a
/// resource makes every check read that code anyway.
fn compare_with_misspelt_key(binary: &str) {
    const NAME: &str = "service0/config/consumer.properties";
    let mut sessions = ["fetch.min.byts", "fetch.min.bytes"].map(|key| {
        let mut files = generate_workspace(1, 10_000, 0);
        let text = format!("bootstrap.servers=kafka:9092\ngroup.id=a\nenable.auto.commit=true\n{key}=1000\n");
        files.insert(NAME.into(), text);
        Session::start(binary, files, &[NAME])
    });
    let is_reported = sessions
        .each_mut()
        .map(|session| session.editor.diagnostic_codes(NAME).contains(&"misspelt-key".into()));
    assert_eq!(is_reported, [true, false]);
    let [(with_key, _), (without, _)] = percentiles(&mut sessions, NAME);
    println!("\none module of 10,000 classes, p50 in ms");
    println!("with a misspelt key {with_key:.1}, without {without:.1}, ratio {:.1}", with_key / without);
}

/// Edits a file in each session in turn, and returns the median and the 95th percentile of each.
fn percentiles(sessions: &mut [Session; 2], name: &str) -> [(f64, f64); 2] {
    let samples: Vec<[f64; 2]> =
        (0..EDITS).map(|edit| sessions.each_mut().map(|session| session.time_edit(name, edit))).collect();
    [0, 1].map(|index| {
        let mut times: Vec<f64> = samples.iter().map(|pair| pair[index]).collect();
        times.sort_by(f64::total_cmp);
        (times[EDITS / 2], times[EDITS * 95 / 100])
    })
}

/// Generates Spring Boot modules with 4 kB Java classes, and one directory of producer and consumer files.
fn generate_workspace(modules: usize, classes: usize, pairs: usize) -> BTreeMap<String, String> {
    let names: Vec<_> = (0..modules).map(|module| format!("<module>service{module}</module>")).collect();
    let mut files = BTreeMap::from([("pom.xml".into(), PARENT.replace("MODULES", &names.concat()))]);
    let methods: Vec<_> = (0..70)
        .map(|index| format!("  long total{index}(long count) {{\n    return count * 1000;\n  }}\n"))
        .collect();
    for module in 0..modules {
        let mut add = |name: &str, text: &str| files.insert(format!("service{module}/{name}"), text.into());
        add("pom.xml", POM);
        add("compose.yml", COMPOSE);
        add("tools/producer.properties", PRODUCER);
        add("src/main/resources/application.yml", APPLICATION);
        add("src/main/resources/application-dev.yml", PROFILE);
        add("src/main/resources/application-prod.yml", PROFILE);
        add("src/main/java/shop/Publisher.java", PUBLISHER);
        for class in 0..classes {
            let text =
                format!("package shop.part{};\nclass Order{class} {{\n{}}}\n", class / 10, methods.concat());
            add(&format!("src/main/java/shop/part{}/Order{class}.java", class / 10), &text);
        }
    }
    for pair in 0..pairs {
        files.insert(format!("clients/producer{pair}.properties"), PRODUCER.into());
        files.insert(format!("clients/consumer{pair}.properties"), CONSUMER.into());
    }
    files
}

struct Session {
    editor: Editor,
    files: BTreeMap<String, String>,
    _directory: TempDir,
}

impl Session {
    fn start(binary: &str, files: BTreeMap<String, String>, open: &[&str]) -> Self {
        let directory = tempfile::tempdir().unwrap();
        fs::create_dir(directory.path().join(".git")).unwrap();
        for (name, text) in &files {
            let path = directory.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).and_then(|()| fs::write(&path, text)).unwrap();
        }
        let mut editor = Editor::spawn(binary, directory.path(), &[]);
        editor.initialize(&json!({}));
        for &name in open {
            editor.open(name, &files[name]);
            assert_eq!(editor.diagnostic_codes(name).is_empty(), name.contains("Order"), "{name}");
        }
        Self { editor, files, _directory: directory }
    }

    /// Edits a file and returns the milliseconds until its new diagnostics arrive. Also waits for dependent
    /// files, so that they do not delay the next edit.
    fn time_edit(&mut self, name: &str, edit: usize) -> f64 {
        let text = self.files[name].replace("1000", &(2000 + edit).to_string());
        let start = Instant::now();
        let version = self.editor.change(name, &text);
        self.editor.wait_for(|message| message["params"]["version"] == version);
        let elapsed = start.elapsed();
        self.editor.diagnostics(name);
        elapsed.as_secs_f64() * 1000.0
    }
}
