//! A misnamed key is the application's own beside the real key, but not above it.

use crate::project::{Project, failing};

fn has_finding(project: &Project, rule: &str) -> bool {
    failing(project, "check --client 3.9.1").iter().any(|finding| finding.contains(rule))
}

#[test]
fn a_served_profile_that_fails_to_override_its_base_is_reported() {
    let real = "spring.kafka.consumer.properties.max.poll.records=100\n";
    let dotted = |value| format!("spring.kafka.consumer.max.poll.records={value}\n");

    for (base, production, is_reported) in [
        (real.to_owned(), dotted(500), true),
        (real.to_owned(), dotted(100), false),
        (format!("{real}{}", dotted(500)), "server.port=1\n".to_owned(), false),
    ] {
        let project = Project::repository(&[
            ("loans.properties", "spring.kafka.consumer.group-id=loans\n"),
            ("application.properties", &format!("spring.kafka.bootstrap-servers=k:9092\n{base}")),
            ("application-prod.properties", &production),
        ]);
        assert_eq!(has_finding(&project, "key-unknown-to-spring"), is_reported, "{base}{production}");
    }
}

#[test]
fn a_declared_file_that_fails_to_override_an_earlier_one_is_reported() {
    let block = "[[properties]]\nfiles = ['common/{name}.properties', '{service}/{name}.properties']\n";
    let real = "default.api.timeout.ms=20000\n";

    for (name, rule) in
        [("default_api_timeout_ms", "key-in-other-style"), ("default.api.timeout", "misspelt-key")]
    {
        let misnamed = format!("{name}=30000\n");
        let both = format!("{real}{misnamed}");
        for (common, own, is_reported) in
            [(real, &*misnamed, true), (&*misnamed, real, false), ("", &*both, false)]
        {
            let project = Project::repository(&[
                ("ackward.toml", block),
                ("common/consumer.properties", &format!("bootstrap.servers=k:9092\n{common}")),
                ("loans/consumer.properties", &format!("group.id=loans\n{own}")),
            ]);
            assert_eq!(has_finding(&project, rule), is_reported, "{common}{own}");
        }
    }
}

#[test]
fn a_failed_override_in_a_module_is_reported_once() {
    let base = "spring.kafka.consumer.group-id=loans\nspring.kafka.producer.properties.linger.ms=5\n";
    for (file, production) in [
        ("properties", "spring.kafka.producer.linger.ms=50\n"),
        ("yml", "spring:\n  kafka:\n    producer:\n      linger-ms: 50\n"),
    ] {
        let project = crate::guarantees::spring_service("3.5.6", base, "");
        project.write(&format!("src/main/resources/application-prod.{file}"), production);

        let report = project.json("check --select key-unknown-to-spring");
        let [finding] = &report["findings"].as_array().unwrap()[..] else { panic!("{report:#}") };
        assert!(!finding["message"].as_str().unwrap().contains(';'), "{finding:#}");
    }
}
