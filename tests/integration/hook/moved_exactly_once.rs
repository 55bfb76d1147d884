//! Deleting exactly-once passes only if the change adds it in a place that the same client may use.

use super::{HOOK, staged};
use crate::{poms::pom, project::failing};

const MODE: &str = "p.put(\"processing.guarantee\", \"exactly_once_v2\");";

fn job(name: &str, statement: &str) -> String {
    format!(
        "import org.apache.kafka.streams.*;\nclass {name} {{ static void run() {{\nvar p = new java.util.Properties();\n\
         com.example.Platform.configure(p);\np.put(\"bootstrap.servers\", \"k:9092\");\np.put(\"application.id\", \"{name}\");\n\
         {statement}\nnew KafkaStreams(Graph.build(), p).start();\n}} }}\n"
    )
}

#[test]
fn only_a_line_that_the_client_may_use_is_a_move() {
    let path = "dues/src/main/java/Totals.java";
    let library =
        "<dependencies><dependency><groupId>x</groupId><artifactId>common</artifactId></dependency>";
    let before = [
        (
            "pom.xml",
            "<project><groupId>x</groupId><modules><module>dues</module><module>common</module><module>mail</module></modules></project>",
        ),
        ("dues/pom.xml", &pom("kafka-streams").replace("<dependencies>", library)),
        ("common/pom.xml", &pom("kafka-streams").replace("dues", "common")),
        ("mail/pom.xml", &pom("kafka-streams").replace("dues", "mail")),
        (path, &job("Totals", MODE)),
    ];
    let constant = |text: &str| format!("class Modes {{ static final String TEXT = \"{text}\"; }}");
    let method = |statement: &str| format!("class Modes {{ void run() {{\n{statement};\n}} }}");
    let other_application =
        "bootstrap.servers=k:9092\napplication.id=tally\nprocessing.guarantee=exactly_once_v2";

    for (place, text, is_move) in [
        ("dues/src/main/java/Modes.java", constant("exactly_once_v2"), true),
        (
            "dues/src/main/java/Modes.java",
            constant("WITH ('sink.delivery-guarantee' = 'exactly-once')"),
            true,
        ),
        ("dues/src/main/java/Modes.java", constant("running without exactly-once now"), false),
        ("dues/src/main/java/Modes.java", constant("the sink doesn't use exactly-once now"), false),
        ("dues/src/main/java/Modes.java", constant("exactly-once: {}"), false),
        ("dues/src/main/java/Modes.java", method("log.info(\"exactlyOnce={}\", false)"), false),
        ("dues/src/main/java/Modes.java", method("log.warn(\"not {}\", EXACTLY_ONCE_V2)"), false),
        ("dues/src/main/java/Modes.java", method("Platform.select(EXACTLY_ONCE_V2)"), true),
        ("connect/worker.properties", "group.id=c\nexactly.once.source.support=disabled".into(), false),
        ("common/src/main/java/Modes.java", constant("exactly_once_v2"), true),
        ("mail/src/main/java/Modes.java", constant("exactly_once_v2"), false),
        ("dues/src/main/java/Sums.java", job("Sums", MODE), false),
        ("tally/streams.properties", other_application.into(), false),
    ] {
        let blocking = failing(&staged(&before, &[(path, &job("Totals", "")), (place, &text)]), HOOK);

        let is_lost = blocking.iter().any(|finding| finding.starts_with("guarantee-lost"));
        assert_eq!(is_lost, !is_move, "{place}: {text}\n{blocking:?}");
    }
}

#[test]
fn a_line_that_a_changed_file_already_had_is_no_move() {
    let path = "src/main/java/Totals.java";
    let other = "src/main/java/Modes.java";
    let modes = "class Modes {\nstatic final String TEXT = \"exactly_once_v2\";\n}\n";
    let before = [("pom.xml", &*pom("kafka-streams")), (path, &job("Totals", MODE)), (other, modes)];

    let indented = modes.replace("static", "    static");
    let blocking = failing(&staged(&before, &[(path, &job("Totals", "")), (other, &indented)]), HOOK);
    assert!(blocking.iter().any(|finding| finding.starts_with("guarantee-lost")), "{blocking:?}");
}
