//! Times writing 500 findings in each output format: `cargo bench --bench formats`. There are no assertions.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a bench prints, and may panic")]

use std::{hint::black_box, time::Instant};

use ackward::{
    lint::lint_all,
    render::{TextStyle, check::Format},
    source::Source,
};

const TEXT: &str = "\
bootstrap.servers=broker-1:9092,broker-2:9092
acks=1
enable.idempotent=true
linger.ms=5
linger.ms=20 # ms
ssl.key.password=\"hunter2\"
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" \
password=\"secret\";
max.poll.records=500
";

fn main() {
    let file = |index| Source::new(format!("services/{index}/producer.properties"), TEXT.as_bytes().to_vec());
    let findings_per_file = lint_all([file(0)], "3.9.1").unwrap().findings.len();
    let mut report = lint_all((0..500_usize.div_ceil(findings_per_file)).map(file), "3.9.1").unwrap();
    report.findings.truncate(500);
    report.sort();
    println!("{} findings in {} files", report.findings.len(), report.files.len());
    for format in Format::ALL {
        let mut best = f64::INFINITY;
        let mut length = 0;
        for _ in 0..20 {
            let mut out = Vec::new();
            let start = Instant::now();
            format.write(black_box(&report), TextStyle::default(), &mut out).unwrap();
            best = best.min(start.elapsed().as_secs_f64() * 1000.0);
            length = out.len();
        }
        println!("{:10} {best:6.2} ms  {length:7} bytes", format.name());
    }
}
