//! `--client` and `ackward.toml` accept a release that is newer than the tables.

use ackward::version::Version;

use crate::project::{PRODUCER, Project};

/// Returns the next patch release and the next feature release.
fn future_releases() -> [String; 2] {
    let numbers: Vec<u32> =
        Version::NEWEST.to_string().split('.').map(|number| number.parse().unwrap()).collect();
    [
        format!("{}.{}.{}", numbers[0], numbers[1], numbers[2] + 1),
        format!("{}.{}.0", numbers[0], numbers[1] + 1),
    ]
}

#[test]
fn the_newest_known_release_is_assumed_aloud() {
    for release in future_releases() {
        let config = format!("client = '{release}'");
        let project = Project::with(&[("ackward.toml", &config), ("producer.properties", "acks=1")]);
        for flag in [String::new(), format!("--client {release}"), format!("--client 4.0.0..{release}")] {
            let run = project.run_line(&format!("check --format json {flag}"));
            assert_eq!(run.findings(), ["idempotence-silently-off:1"]);
            let note =
                format!("{release} is newer than any known release, so {} is assumed", Version::NEWEST);
            assert!(run.err.contains(&note) && run.out.contains(&note), "{}{}", run.out, run.err);
            let text = project.run_line(&format!("check {flag}"));
            assert_eq!((text.out + &text.err).matches(&note).count(), 1);
        }
    }
}

#[test]
fn the_defaults_of_a_newer_feature_release_prove_nothing() {
    let [patch, feature] = future_releases();
    for (release, line, status) in
        [(&patch, "", 0), (&feature, "", 1), (&feature, "enable.idempotence=true", 0)]
    {
        let project = Project::with(&[("producer.properties", &format!("{PRODUCER}{line}"))]);
        project.run_line(&format!("check --require idempotent --client {release}")).assert_status(status);
    }
}

#[test]
fn a_platform_version_and_an_unknown_target_are_errors() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    let run = project.run_line("check --client 7.6.0");
    assert!(run.status == 2 && run.err.contains("Confluent Platform"), "{}", run.err);
    project.run_line(&format!("upgrade --from 3.9.1 --to {}", future_releases()[1])).assert_status(2);
}
