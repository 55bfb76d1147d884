//! From the window to the last question, the dialogue fits a terminal of 24 rows and 80 columns.

use rayon::prelude::*;

use super::{
    dialogue::transcript,
    flink_job,
    prompt_limits::{CONSUMER, PRODUCER},
};
use crate::{poms::BOOT_POM, project::Project};

const SPRING: &str = "spring:\n  kafka:\n    bootstrap-servers: k:9092\n    producer:\n      transaction-id-prefix: tx-\n    \
    consumer:\n      group-id: till\n      isolation-level: read_committed\n";
const STREAMS: &str = "bootstrap.servers=k:9092\napplication.id=till\nprocessing.guarantee=exactly_once_v2\n";
const WORKER: &str = "bootstrap.servers=k:9092\ngroup.id=c\nconfig.storage.topic=c\noffset.storage.topic=o\n\
    status.storage.topic=s\nexactly.once.source.support=enabled\n";
const CONNECTOR: &str = "tasks.max=1\nname=till\nconnector.class=a.JdbcSourceConnector\n";

/// Creates a project with the files of one type of application, and returns their paths.
fn application(driver: &str) -> (Project, String) {
    let job = flink_job("", 3_600_000);
    let consumer = format!("bootstrap.servers=k:9092\n{CONSUMER}");
    let files: &[(&str, &str)] = match driver {
        "loop" => &[("producer.properties", PRODUCER), ("consumer.properties", &consumer)],
        "streams" => &[("streams.properties", STREAMS)],
        "connect" => &[("worker.properties", WORKER), ("source.properties", CONNECTOR)],
        "flink" => &[("payouts-job.sql", &job)],
        "spring" => &[("application.yml", SPRING)],
        _ => &[("producer.properties", PRODUCER)],
    };

    let project = Project::repository(&[]);
    if driver == "spring" {
        project.write("pom.xml", BOOT_POM);
    }

    let mut paths = Vec::new();
    for (name, text) in files {
        paths.push(format!("src/main/resources/{name}"));
        project.write(paths.last().unwrap(), text);
    }
    (project, paths.join(" "))
}

/// Returns the text from the window to the last question.
fn last_screen(driver: &str, has_file: bool, visibility: &str) -> String {
    let (project, paths) =
        if has_file { application(driver) } else { (Project::repository(&[]), String::new()) };
    let mut flags = format!("{paths} --commit-latency 12s --visibility {visibility}");
    if !(has_file && matches!(driver, "streams" | "flink")) {
        flags += " --commit-interval 30s";
    }

    let mut replies = vec![(")? ", "180s"), ("can be made true? [none] ", "q")];
    if visibility == "480s" {
        replies[1].0 = if has_file { "change) [" } else { "yes) [" };
    }
    if driver == "unknown" {
        replies.insert(0, ("] ", driver));
    } else {
        flags = format!("{flags} --for {driver}");
    }

    let text = transcript(&project, &flags, &replies);
    let (before, _) = text.rsplit_once("] q").expect(&text);
    let (above, screen) = before.split_once("\nwindow: ").expect(&text);
    assert!(above.contains("floor"), "the number line comes first: {text}");
    format!("window: {screen}] ")
}

#[test]
fn each_type_and_each_result_fits_one_screen_with_and_without_a_file() {
    let mut cases = Vec::new();
    for driver in ["plain", "loop", "streams", "connect", "flink", "spring", "unknown"] {
        for has_file in [true, false] {
            cases.extend(["480s", "300s", "120s"].map(|visibility| (driver, has_file, visibility)));
        }
    }

    cases.into_par_iter().for_each(|(driver, has_file, visibility)| {
        let screen = last_screen(driver, has_file, visibility);
        let case =
            format!("{driver}, file: {has_file}, {visibility}: {} rows\n{screen}", screen.lines().count());
        println!("{case}");

        assert!(screen.lines().count() <= 24, "{case}");
        assert!(screen.lines().all(|line| line.chars().count() <= 80), "{case}");
        assert!(screen.contains("critical commit interval"), "{case}");

        let fits = visibility == "480s";
        assert_eq!(screen.contains("After a crash, consumers stall"), fits, "{case}");
        assert_eq!(screen.contains("No timeout fits") && screen.contains("which is true"), !fits, "{case}");
        assert!(fits || !screen.contains("max.block.ms"), "{case}");
    });
}

#[test]
fn without_a_file_the_screen_says_that_the_broker_rejects_the_default_of_flink() {
    assert!(
        last_screen("flink", false, "480s").contains("the default of 3,600 s is above the broker's maximum")
    );
}

#[test]
fn the_plan_after_a_choice_fits_one_screen_with_its_number_line() {
    let (project, paths) = application("loop");
    let flags = format!("{paths} --for loop --commit-interval 30s --commit-latency 12s --visibility 300s");

    let text = transcript(&project, &flags, &[(")? ", "180s"), ("[none] ", "3"), ("change) [", "q")]);
    let (before, _) = text.rsplit_once("] q").expect(&text);
    let screen: Vec<_> = before.lines().rev().take(24).collect();
    assert!(screen.iter().any(|row| row.contains("60 s") && row.contains("222 s")), "{text}");
    assert!(text.contains("fitting range: 290 s to 290 s") && text.contains("interval: 30 s "), "{text}");
}

#[test]
fn long_paths_do_not_push_the_window_off_the_last_screen() {
    const DIRECTORY: &str = "services/payments/order-relay/src/main/resources/kafka";
    let [producer, consumer] = ["producer", "consumer"].map(|role| format!("{DIRECTORY}/{role}.properties"));
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        (&producer, PRODUCER),
        (&consumer, &format!("bootstrap.servers=k:9092\n{CONSUMER}")),
    ]);

    let flags = format!(
        "{producer} --consumer {consumer} --for loop --commit-interval 30s --commit-latency 12s --visibility 480s"
    );
    let text = transcript(&project, &flags, &[(")? ", "180s"), ("change) [", "yes")]);
    let (_, screen) = text.split_once("\nwindow: ").expect(&text);
    assert!(screen.contains("Wrote consumer.properties") && screen.lines().count() < 24, "{text}");
}
