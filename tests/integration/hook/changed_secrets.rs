//! No output of a comparison shows a secret, wherever the change puts it.

use super::{
    CLIENT, HOOK, staged,
    value_changes::{edited, table},
};
use crate::project::Project;

const SECRET: &str = "Zq7Example81";

fn assert_hidden(project: &Project) {
    let formats = ["text", "concise", "json", "markdown", "sarif", "github", "gitlab"];
    let comparisons = formats.map(|format| format!("{HOOK} -v --format {format}"));
    for command in comparisons.iter().map(String::as_str).chain(["effective", "effective --format json"]) {
        let run = project.run_line(command).completed();
        let text = run.out + &run.err;
        assert!(!text.contains(SECRET), "{command}\n{text}");
    }
}

#[test]
fn a_line_that_is_appended_to_a_path_stays_hidden() {
    let path = "acks=all\nssl.truststore.location=/etc/kafka/trust.jks";
    for line in ["ssl.truststore.password=", "ssl.key.password: ", "ssl.key.password:", "sasl.username="] {
        let project = edited(path, &format!("{path}{line}{SECRET}"));
        assert_hidden(&project);
        assert_eq!(table(&project, ""), ["ssl.truststore.location [hidden] → [hidden] producer.properties"]);
    }

    let rows = table(&edited(path, "acks=all\nssl.truststore.location=${file:/run/secrets.txt:path}"), "");
    assert!(rows[0].contains("/etc/kafka/trust.jks → ${file:/run/secrets.txt:path}"), "{rows:?}");
}

#[test]
fn a_trailing_comment_with_a_secret_stays_hidden() {
    for line in
        ["acks=all # password ", "client.id=a // the token is ", "client.id=a # ", "client.id=a ; password "]
    {
        assert_hidden(&edited("acks=all", &format!("{line}{SECRET}")));
    }
    assert!(edited("acks=all", "acks=all # for audits").run_line(HOOK).out.contains("# for audits"));
}

#[test]
fn a_user_name_stays_hidden() {
    let login = |name: &str| {
        format!(
            "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.username={name}\nsasl.password=p4ss\n"
        )
    };
    let before = [("ackward.toml", "client = 'librdkafka-2.6.1'\n"), ("producer.properties", &login("old"))];
    let project = staged(&before, &[("producer.properties", &login(SECRET))]);
    assert_hidden(&project);
    assert_eq!(table(&project, ""), ["sasl.username [hidden] → [hidden] producer.properties"]);
}

#[test]
fn the_key_of_a_plug_in_is_hidden_unless_it_is_known() {
    let sink = |topic: &str, value: &str| {
        format!("name=sink\nconnector.class=com.example.Sink\ntopics={topic}\nwarehouse.account={value}\n")
    };
    let project =
        staged(&[CLIENT, ("sink.properties", &sink("a", "old"))], &[("sink.properties", &sink("b", SECRET))]);
    assert_hidden(&project);
    assert_eq!(table(&project, ""), ["topics [a] → [b] sink", "warehouse.account [hidden] → [hidden] sink"]);

    for line in ["basic.auth.user.info=a:", "schema.registry.url=https://a:", "client.id=${PASSWORD:"] {
        assert_hidden(&edited("acks=all", &format!("acks=all\n{line}{SECRET}@host}}")));
    }
}
