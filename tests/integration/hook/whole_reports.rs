//! GitLab and code scanning close every alert that a report lacks, so a comparison keeps the old findings in theirs.

use serde_json::Value;

use super::staged;

#[test]
fn the_report_has_the_plain_findings_and_the_losses_but_only_new_ones_fail() {
    let policy = ("ackward.toml", "client = '3.9.1'\nbaseline = 'known.json'\n");
    let project = staged(&[policy, ("known/producer.properties", "acks=1\n")], &[]);
    project.run_line("--write-baseline").assert_status(0);
    project.write("old/producer.properties", "acks=1\nbootstrap.servers=old:9092\n");
    project.write("producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    project.commit();

    let alerts = |flags: &str, status| -> Vec<String> {
        let run = project.run_line(&format!("--diff-base HEAD {flags}"));
        run.assert_status(status);
        let report = run.json();
        let results = report.pointer("/runs/0/results").unwrap_or(&report).as_array().unwrap();
        let describe = |result: &Value| {
            let sarif_path = result.pointer("/locations/0/physicalLocation/artifactLocation/uri");
            let path = sarif_path.unwrap_or(&result["location"]["path"]);
            format!("{path} {}", result.get("ruleId").unwrap_or(&result["check_name"])).replace('"', "")
        };
        results.iter().map(describe).collect()
    };
    let formats = ["--format gitlab", "--format sarif --code-scanning"];

    let old = "old/producer.properties idempotence-silently-off";
    for format in formats {
        assert_eq!(alerts(format, 0), [old]);
    }
    project.write("producer.properties", "bootstrap.servers=k:9092\nenable.idempotence=false\nretries=0\n");
    for format in formats {
        assert_eq!(alerts(format, 1), [old, "producer.properties guarantee-lost"]);
    }
}
