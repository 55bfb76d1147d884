//! Rules of a kind, selected and graded together.

use crate::project::Project;

const IN_CLEAR: &str = "bootstrap.servers=broker-1:9092\ngroup.id=g\nenable.auto.commit=false\n\
                        security.protocol=SASL_PLAINTEXT\n\
                        sasl.mechanism=PLAIN\n\
                        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                        username=\"a\" password=\"b\";\nssl.truststore.location=t.jks\n";

#[test]
fn a_group_stands_wherever_a_rule_does() {
    let config = |text: &str| format!("client = \"3.9.1\"\n{text}\n");
    let folder = Project::with(&[
        ("plain/consumer.properties", IN_CLEAR),
        ("raised/ackward.toml", &config("[severity]\n\"group:security\" = \"error\"")),
        ("raised/consumer.properties", IN_CLEAR),
        (
            "one/ackward.toml",
            &config("[severity]\n\"group:security\" = \"error\"\npassword-in-clear = \"warning\""),
        ),
        ("one/consumer.properties", IN_CLEAR),
        ("alone/ackward.toml", &config("select = [\"group:security\"]")),
        ("alone/consumer.properties", IN_CLEAR),
        ("without/ackward.toml", &config("ignore = [\"group:security\"]")),
        ("without/consumer.properties", IN_CLEAR),
    ]);
    let told = |args: &[&str]| {
        let run = folder.run(&[args, &["--client", "3.9.1", "--format", "json"]].concat());
        let findings = run.json()["findings"].as_array().expect("a list").clone();
        let about = |finding: &&serde_json::Value| finding["rule"] == "password-in-clear";
        let severity = findings
            .iter()
            .find(about)
            .map(|finding| finding["severity"].as_str().expect("a name").to_owned());
        (run.status, findings.len(), severity)
    };
    let (status, all, severity) = told(&["plain"]);
    assert_eq!((status, severity.as_deref()), (0, Some("info")));
    assert!(all > 1, "a trust store that nothing reads is worth a word");
    assert_eq!(told(&["plain", "--select", "group:security"]), (0, 1, Some("info".into())));
    assert_eq!(told(&["plain", "--ignore", "group:security"]), (0, all - 1, None));
    assert_eq!(told(&["raised"]), (1, all, Some("error".into())));
    assert_eq!(told(&["one"]), (1, all, Some("warning".into())));
    assert_eq!(told(&["alone"]), (0, 1, Some("info".into())));
    assert_eq!(told(&["without"]), (0, all - 1, None));
}

#[test]
fn a_group_that_nobody_knows_is_refused_and_the_others_are_listed() {
    let folder = Project::with(&[("a.properties", IN_CLEAR)]);
    let run = folder.run(&["a.properties", "--select", "group:secure"]);
    assert_eq!(
        (run.status, run.line()),
        (2, "error: unknown rule `group:secure`; did you mean group:security?")
    );
    let list = folder.run(&["rules", "group:security"]).out;
    assert!(list.contains("\ngroup:security, weak connection security:"), "{list}");
    assert!(list.starts_with("group:auth\nhost-name-unchecked: info\n"), "{list}");
}
