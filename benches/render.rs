//! Compares `--render` on 100 charts with Helm's own time: `cargo bench --bench render`. Needs `helm` on
//! PATH, and fails if ackward adds more than 25 %.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a bench prints, and may panic")]

use std::{
    fs,
    path::Path,
    process::Command,
    time::{Duration, Instant},
};

use rayon::prelude::*;

const CHARTS: usize = 100;
/// The number of charts with a finding, each of which takes one more render to locate.
const CHARTS_WITH_FINDING: usize = 10;
const RUNS: usize = 5;
const MAX_RATIO: f64 = 1.25;
const VARIABLES: &str = "          env:
            - name: SPRING_KAFKA_BOOTSTRAP_SERVERS
              value: kafka:9092
            - name: SPRING_KAFKA_PRODUCER_ACKS
              value: {{ .Values.acks | quote }}
";

fn main() {
    let directory = tempfile::tempdir().unwrap();
    let root = directory.path();
    let names: Vec<String> = (0..CHARTS).map(|index| format!("service-{index}")).collect();
    for (index, name) in names.iter().enumerate() {
        helm(root, &["create", name]);
        let acks = if index < CHARTS_WITH_FINDING { "acks: 1\n" } else { "acks: all\n" };
        insert_before(&root.join(name).join("values.yaml"), "replicaCount:", acks);
        insert_before(&root.join(name).join("templates/deployment.yaml"), "          ports:", VARIABLES);
    }

    let (mut own, mut total) = (Vec::new(), Vec::new());
    for _ in 0..RUNS {
        let start = Instant::now();
        names
            .par_iter()
            .with_max_len(1)
            .for_each(|name| helm(root, &["template", "--skip-tests", name, name]));
        own.push(start.elapsed());

        let start = Instant::now();
        let mut command = Command::new(env!("CARGO_BIN_EXE_ackward"));
        command.args(["check", "--render", "--client", "3.9.1", "--format", "concise"]);
        let report = String::from_utf8(command.current_dir(root).output().unwrap().stdout).unwrap();
        total.push(start.elapsed());
        assert_eq!(report.matches("idempotence-silently-off").count(), CHARTS_WITH_FINDING, "{report}");
    }
    let (own, total) = (median(own), median(total));
    let ratio = total.div_duration_f64(own);
    println!("{CHARTS} charts: helm {own:.2?}, ackward --render {total:.2?}, ratio {ratio:.2}");
    assert!(ratio <= MAX_RATIO);
}

fn helm(directory: &Path, arguments: &[&str]) {
    let output =
        Command::new("helm").args(arguments).current_dir(directory).output().expect("helm is on PATH");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

fn insert_before(path: &Path, anchor: &str, lines: &str) {
    let mut text = fs::read_to_string(path).unwrap();
    text.insert_str(text.find(anchor).unwrap(), lines);
    fs::write(path, text).unwrap();
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort();
    times[times.len() / 2]
}
