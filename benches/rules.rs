//! Compares the time of all rules on one file in memory with that of parsing it: `cargo bench --bench rules`.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a benchmark prints, and may panic")]

use std::{hint::black_box, time::Instant};

use ackward::{
    classify::classify,
    finding::FileId,
    reader::read,
    rule::{File, Options, check},
    source::Source,
    version::{Version, VersionSet},
};

const PRODUCER: &str = concat!(include_str!("producer.properties"), "acks=1\n");

fn main() {
    let parse = || read(Source::new("producer.properties", PRODUCER.as_bytes().to_vec()));
    let parsing = microseconds_per_call(|| drop(black_box(parse())));
    let print = |title: &str, time: f64| println!("{title:<28}{time:>9.1} µs{:>8.1}x", time / parsing);
    print("parsing", parsing);

    let document = parse();
    print("classifying", microseconds_per_call(|| drop(black_box(classify(&document)))));
    let classification = classify(&document);
    let file = File { id: FileId(0), parsed: &document, classification: &classification };
    let options = Options::default();
    let rules =
        |releases: VersionSet| microseconds_per_call(|| drop(black_box(check(&file, releases, &options))));
    print("all rules, one release", rules(VersionSet::one(Version::NEWEST)));
    print("all rules, all releases", rules(VersionSet::ALL));
}

/// Returns the duration of one call in microseconds, from the fastest of ten batches.
fn microseconds_per_call(mut call: impl FnMut()) -> f64 {
    const CALLS: u32 = 500;
    let batch = |_| {
        let start = Instant::now();
        (0..CALLS).for_each(|_| call());
        start.elapsed() / CALLS
    };
    (0..10).map(batch).min().unwrap().as_secs_f64() * 1e6
}
