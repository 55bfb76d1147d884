//! Each client has one report, and the format of the reports does not change the exit status.

use super::{
    FITTING, SPRING,
    layers::loader,
    reach::{SHARED, TILL, client, module, saved_window},
    run_in,
};
use crate::project::Project;

#[test]
fn every_format_has_the_exit_status_of_all_clients() {
    let timeout = "spring.kafka.producer.properties.transaction.timeout.ms";

    for (in_prod, status, shown) in
        [("460000", 0, Some(450_000)), ("5000", 1, Some(5_000)), ("${TIMEOUT}", 2, None)]
    {
        let text = format!(
            "{SPRING}{timeout}=450000\n#---\nspring.config.activate.on-profile=prod\n{timeout}={in_prod}\n"
        );
        let project = Project::repository(&[("application.properties", &text)]);
        let check =
            |format| run_in(&project, &format!("application.properties {FITTING} --check --format {format}"));

        for format in ["text", "json", "markdown", "svg"] {
            check(format).assert_status(status);
        }
        assert_eq!(check("json").json()["inputs"]["timeout_ms"].as_u64(), shown, "{in_prod}");
    }
}

const OWN_TIMEOUT: (&str, &str) = ("transaction.timeout.ms", "450000");

#[test]
fn a_file_and_its_only_loader_have_one_report() {
    let streams = "application.id=a\nprocessing.guarantee=exactly_once_v2\n";

    for (lines, class, timeout) in [
        ("transactional.id=a\nacks=all\n", "KafkaProducer", OWN_TIMEOUT),
        (streams, "KafkaStreams", ("producer.transaction.timeout.ms", "450000")),
    ] {
        for (in_code, status) in [(&[][..], 1), (&[timeout], 0)] {
            let project = module(lines, &[("Till", &client("out", class, in_code))]);

            for path in [".", SHARED, TILL] {
                let run = run_in(&project, &format!("{path} {FITTING} --check"));
                assert_eq!(run.out.matches("window: ").count(), 1, "{path}: {}", run.out);
                assert!(!run.err.contains("one of 2"), "{path}: {}", run.err);
                run.assert_status(status);
            }
            assert_eq!(project.json("txn-window .")["clients"].as_array().unwrap().len(), 1);
        }
    }
}

#[test]
fn a_saved_file_keeps_its_report_if_only_it_fails() {
    for (line, reports) in [("transaction.timeout.ms=5000\n", 1), ("", 2)] {
        let till = loader("Platform.adjust(outSettings);");
        let project = module(&format!("transactional.id=a\nacks=all\n{line}"), &[("Till", &till)]);
        project.write("ackward.toml", saved_window("till", SHARED));

        let run = run_in(&project, "--check");
        assert_eq!((run.status, run.out.matches("window: ").count()), (1, reports), "{}", run.out);
    }
}

#[test]
fn a_line_to_paste_names_source_code_only_if_it_is_code() {
    let with_map =
        "var out = new KafkaProducer<>(java.util.Map.of(\"transactional.id\", \"a\"), k, v);\n".to_owned();

    for (code, expected) in [
        (client("out", "KafkaProducer", &[]), format!("delivery.timeout.ms=210000 in {SHARED}")),
        (client("out", "KafkaProducer", &[("acks", "all")]), format!("\"210000\"); in {TILL}")),
        (with_map, format!("delivery.timeout.ms=210000 for the producer that {TILL} creates")),
    ] {
        let project = module("transactional.id=a\n", &[("Till", &code)]);
        project.write(
            "ackward.toml",
            saved_window("till", TILL).replace("172s", "12s").replace("20s", "3m") + "for = 'plain'\n",
        );

        let report = project.json("check");
        let mut findings = report["findings"].as_array().unwrap().iter();
        let finding = findings.find(|finding| finding["rule"] == "pause-reaches-client-limit").unwrap();
        assert!(finding["help"].as_str().unwrap().contains(&expected), "{finding}");
    }
}
