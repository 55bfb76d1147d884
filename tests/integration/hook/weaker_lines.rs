//! A weaker line gets a notice if nothing else reports it, whatever is known about its clients.

use super::{CLIENT, DELETED, HOOK, edit, java, outcome, staged};

const NOTICE: &str = "weaker-line";
const CODE: &str = "src/main/java/example/A.java";
const TOPIC: &str = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: orders\nspec:\n  \
                     replicas: 3\n  config:\n    retention.ms: 1000\n";

fn plain(acks: &str) -> String {
    format!("bootstrap.servers=k:9092\nenable.idempotence=false\nacks={acks}\n")
}

/// Returns code whose producer may get any setting from its caller.
fn open_code(statement: &str) -> String {
    java(&format!("p.putAll(Other.options());\n{statement}"))
}

fn messages(before: &[(&str, &str)], after: &[(&str, &str)]) -> Vec<String> {
    let project = staged(before, after);
    project.run_line(HOOK).assert_status(0);
    let report = project.json(HOOK);
    let notices = report["notices"].as_array().into_iter().flatten();
    notices.map(|one| one["message"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn lower_acks_get_a_notice_and_higher_ones_do_not() {
    let path = "producer.properties";
    assert_eq!(
        messages(&[CLIENT, (path, &plain("1"))], &[(path, &plain("0"))]),
        ["line 3 lowers acks from 1 to 0"]
    );
    assert_eq!(edit(path, &plain("0"), &plain("1")), "");
    assert_eq!(edit(path, &plain("all"), &plain("1")), "guarantee-lost producer.properties:3");
}

#[test]
fn an_old_comment_does_not_hide_lower_acks() {
    let text = |acks| {
        format!("bootstrap.servers=k:9092\n# ackward: ignore[idempotence-silently-off] clicks\nacks={acks}\n")
    };
    assert_eq!(edit("producer.properties", &text(1), &text(0)), NOTICE);
    assert_eq!(outcome(&[CLIENT], &[("producer.properties", &text(1))]), "");
}

#[test]
fn a_removed_strong_value_gets_a_notice_unless_its_clients_do_without() {
    let fallback = "p.putIfAbsent(ProducerConfig.ACKS_CONFIG, \"all\");";
    assert_eq!(
        messages(&[CLIENT, (CODE, &open_code(fallback))], &[(CODE, &open_code(""))]),
        ["acks=all is removed, and `acks-all` is not known to hold without it"]
    );
    assert_eq!(edit(CODE, &java(fallback), &java("")), "");
    assert_eq!(outcome(&[CLIENT, (CODE, &open_code(fallback))], &[(CODE, DELETED)]), "");
}

#[test]
fn a_value_that_moves_or_is_respelt_is_no_change() {
    let strong = open_code("p.putIfAbsent(ProducerConfig.ACKS_CONFIG, \"all\");");
    assert_eq!(edit(CODE, &strong, &open_code("p.putIfAbsent(\"acks\", \"-1\");")), "");
    let shared =
        "class Other { static void add(Map p) { // Kafka\np.put(ProducerConfig.ACKS_CONFIG, \"all\"); } }\n";
    let moved = [(CODE, &*open_code("")), ("src/main/java/example/Defaults.java", shared)];
    assert_eq!(outcome(&[CLIENT, (CODE, &strong)], &moved), "");
}

#[test]
fn a_new_weak_value_counts_only_where_it_may_reach_production() {
    let weak = "bootstrap.servers=k:9092\ngroup.id=a\nenable.auto.commit=true\n";
    for (directory, expected) in [
        ("prod", NOTICE),
        ("clicks", NOTICE),
        ("dev", ""),
        ("docs", ""),
        ("examples", ""),
        ("src/test/resources", ""),
    ] {
        assert_eq!(
            outcome(&[CLIENT], &[(&format!("{directory}/consumer.properties"), weak)]),
            expected,
            "{directory}"
        );
    }
}

#[test]
fn a_repair_is_no_change() {
    let text = |value| format!("bootstrap.servers=k:9092\nacks=1\nenable.idempotence={value}\n");
    assert_eq!(edit("producer.properties", &text("true"), &text("false")), "");
}

#[test]
fn fewer_replicas_get_a_notice() {
    let with_minimum = |value| format!("{TOPIC}    min.insync.replicas: {value}\n");
    let broker = |lines| format!("node.id=1\nlog.dirs=/data\n{lines}");
    let variable = |value| {
        format!(
            "services:\n  kafka:\n    image: apache/kafka:4.{value}.0\n    environment:\n      KAFKA_MIN_INSYNC_REPLICAS: {value}\n"
        )
    };
    for (path, before, after, start) in [
        ("topic.yaml", with_minimum(2), with_minimum(1), "line 9 lowers min.insync.replicas from 2 to 1"),
        ("topic.yaml", with_minimum(2), TOPIC.into(), "min.insync.replicas=2 is removed"),
        ("topic.yaml", TOPIC.into(), with_minimum(1), "line 9 gives a topic min.insync.replicas=1"),
        (
            "topic.yaml",
            TOPIC.into(),
            TOPIC.replace("replicas: 3", "replicas: 1"),
            "line 6 lowers replicas from 3 to 1",
        ),
        (
            "server.properties",
            broker("min.insync.replicas=2\n"),
            broker(""),
            "min.insync.replicas=2 is removed",
        ),
        (
            "server.properties",
            broker("default.replication.factor=3\n"),
            broker("default.replication.factor=2\n"),
            "line 3 lowers default.replication.factor from 3 to 2",
        ),
        ("compose.yaml", variable(2), variable(1), "line 5 lowers min.insync.replicas from 2 to 1"),
    ] {
        let found = messages(&[CLIENT, (path, &before)], &[(path, &after)]);
        assert!(matches!(&found[..], [only] if only.starts_with(start)), "{after}: {found:?}");
        assert_eq!(
            outcome(&[CLIENT, (&format!("dev/{path}"), &before)], &[(&format!("dev/{path}"), &after)]),
            ""
        );
    }
}

#[test]
fn other_changes_of_topics_get_no_notice() {
    let safe = format!("{TOPIC}    min.insync.replicas: 2\n");
    let both = format!("{safe}---\n{}", safe.replace("name: orders", "name: orders-retry"));
    let workload =
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: kafka-ui\nspec:\n  replicas: 3\n";
    for (before, after) in [
        (TOPIC, &*safe),
        (&safe, &safe.replace("1000", "10")),
        (&both, &safe),
        (workload, &workload.replace('3', "1")),
    ] {
        assert_eq!(edit("topics.yaml", before, after), "", "{after}");
    }
}

#[test]
fn a_merge_does_not_repeat_the_notice_of_either_parent() {
    let project = staged(&[CLIENT, ("producer.properties", &plain("1"))], &[]);
    project.git(&["branch", "topic"]);
    project.write("producer.properties", plain("0"));
    project.commit();
    project.git(&["checkout", "-q", "topic"]);
    project.git(&["merge", "-q", "--no-ff", "--no-commit", "-"]);
    assert!(project.json(HOOK)["notices"].is_null());
}

#[test]
fn a_removal_gets_a_notice_in_any_file_whose_client_is_not_known() {
    let streams =
        "import org.apache.kafka.streams.StreamsConfig;\nclass A { static void add(Properties p) {\n@\n} }\n";
    for (path, template, line) in [
        ("run.sh", "#!/bin/sh\n@\nexec java -jar a.jar\n", "export KAFKA_ACKS=all"),
        ("a.js", "const { Kafka } = require('kafkajs');\nconsumer.run({\n@\n});\n", "  autoCommit: false,"),
        (
            "A.java",
            streams,
            "p.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);",
        ),
        ("A.java", streams, "p.put(\"acks\", \"all\");"),
        (
            "A.kt",
            "import org.apache.kafka.clients.producer.*\nval shared = mapOf(\n@\n)\n",
            "  ProducerConfig.ACKS_CONFIG to \"all\",",
        ),
    ] {
        assert_eq!(edit(path, &template.replace('@', line), &template.replace('@', "")), NOTICE, "{line}");
    }
}

#[test]
fn raising_a_variable_for_acks_passes() {
    assert_eq!(edit(".env", "KAFKA_ACKS=0\n", "KAFKA_ACKS=1\n"), "");
}

#[test]
fn production_wins_over_a_word_in_the_name_of_a_file() {
    for (path, expected) in
        [("topic-spec.yaml", NOTICE), ("prod/test-results.yaml", NOTICE), ("test-results.yaml", "")]
    {
        assert_eq!(edit(path, TOPIC, &TOPIC.replace("replicas: 3", "replicas: 2")), expected, "{path}");
    }
}

#[test]
fn a_loss_that_another_rules_comment_excuses_is_a_notice() {
    let weak = "bootstrap.servers=k:9092\n# ackward: ignore[idempotence-silently-off] one broker\nacks=1\n";
    assert_eq!(edit("producer.properties", "bootstrap.servers=k:9092\nacks=all\n", weak), "guarantee-lost");
}

#[test]
fn a_removed_constant_counts_unless_its_key_is_written_again() {
    let code = |line: &str| {
        format!(
            "import org.apache.kafka.clients.producer.*;\nclass A {{ void fill(Acme p) {{\n{line}\n}} }}\n"
        )
    };
    let line = "p.putIfAbsent(ProducerConfig.ACKS_CONFIG, USUAL_ACKS);";
    assert_eq!(edit(CODE, &code(line), &code("")), NOTICE);
    for value in ["Acme.OTHER", "acks()", "\"all\""] {
        assert_eq!(edit(CODE, &code(line), &code(&line.replace("USUAL_ACKS", value))), "", "{value}");
    }
}

#[test]
fn the_last_consumer_key_of_a_mixed_file_gets_a_notice() {
    let kept = "bootstrap.servers=k:9092\nacks=all\n";
    assert_eq!(edit("common.properties", &format!("{kept}enable.auto.commit=false\n"), kept), NOTICE);
}

#[test]
fn a_split_without_ids_names_the_copy_that_lacks_a_line() {
    let weak = "bootstrap.servers=k:9092\nenable.auto.commit=false\n";
    let strong = format!("{weak}isolation.level=read_committed\n");
    let after = [
        ("consumer.properties", DELETED),
        ("a/consumer.properties", &*strong),
        ("b/consumer.properties", weak),
    ];
    let run = staged(&[CLIENT, ("consumer.properties", &strong)], &after).run_line(HOOK);
    assert_eq!(run.status, 0);
    assert!(
        run.err.contains("b/consumer.properties: weaker line: it lacks isolation.level=read_committed"),
        "{}",
        run.err
    );
}

#[test]
fn each_topic_of_a_file_is_compared_and_named() {
    for (path, start, minimum) in [
        ("topics.properties", "topic.@.partitions=6\n", "topic.@.min.insync.replicas=#\n"),
        ("topics.yaml", "@:\n  partitions: 6\n", "  config:\n    min.insync.replicas: #\n"),
        ("topics.sh", "\nkafka-topics.sh --create --topic @", " --config min.insync.replicas=#"),
        ("topics.yaml", "- name: @\n", "  minInsyncReplicas: #\n"),
    ] {
        let topic = |name, value| format!("{start}{minimum}").replace('@', name).replace('#', value);
        let before = topic("logs", "1") + &topic("orders", "2");
        for (orders, is_weaker) in
            [(topic("orders", "1"), true), (start.replace('@', "orders"), true), (String::new(), false)]
        {
            let run = staged(&[(path, &before)], &[(path, &(orders + &topic("logs", "1")))]).run_line(HOOK);
            assert_eq!(
                [run.err.contains("weaker line"), run.err.contains("(orders)")],
                [is_weaker; 2],
                "{before}{}",
                run.err
            );
        }
    }
}

#[test]
fn a_shortened_name_needs_kafka_or_a_producer_in_its_own_path() {
    for (block, blocks) in [("store", false), ("producer", true)] {
        let text =
            |line| format!("kafka {{\n  bootstrap.servers = k\n}}\n{block} {{\n  hosts = a\n{line}}}\n");
        assert_eq!(
            edit("app.tpl", &text(""), &text("  max.inflight.requests = 64\n")).contains("guarantee-lost"),
            blocks
        );
    }
}

#[test]
fn a_notice_states_the_consequence_for_a_known_client() {
    let old = [CLIENT, ("orders/producer.properties", "bootstrap.servers=k:9092\nacks=all\n")];
    for (name, lines, expected) in [
        ("producer", "enable.idempotence=false", "so retries can write duplicates"),
        ("producer", "enable.idempotence=false\nretries=0", "so the producer is not idempotent"),
        ("consumer", "group.id=a\nenable.auto.commit=true", "before their records are processed"),
    ] {
        let path = format!("refunds/{name}.properties");
        let found = messages(&old, &[(&path, &format!("bootstrap.servers=k:9092\n{lines}\n"))]);
        assert!(!found.is_empty() && found.iter().all(|text| text.ends_with(expected)), "{found:?}");
    }
}

#[test]
fn a_layer_without_an_address_gets_a_notice_for_lower_acks() {
    let config =
        "client = '3.9.1'\n[[properties]]\nfiles = ['common.properties', 'apps/{service}.properties']\n";
    let layer = |acks| format!("# ackward: ignore[idempotence-silently-off] clicks\nacks={acks}\n");
    let path = "apps/clicks.properties";
    let old =
        [("ackward.toml", config), ("common.properties", "bootstrap.servers=k:9092\n"), (path, &layer(1))];
    assert_eq!(messages(&old, &[(path, &layer(0))]), ["line 2 lowers acks from 1 to 0"]);
}

#[test]
fn a_placeholder_in_a_frameworks_key_is_no_setting() {
    let old = "spring:\n  cloud:\n    stream:\n      kafka:\n        bindings:\n          a-in-0:\n            consumer:\n";
    let new = format!("{old}              autoCommitOffset: ${{KAFKA_A_AUTO_COMMIT:true}}\n");
    let old = format!("{old}              concurrency: 1\n");
    assert_eq!(messages(&[("application.yml", &old)], &[("application.yml", &new)]), [""; 0]);
}

#[test]
fn a_login_is_not_removed_from_a_file_that_no_client_loaded() {
    let old = [CLIENT, ("jaas.conf", "KafkaClient {\n};\n"), ("start.sh", "cp jaas.conf /etc\nexec app\n")];
    let client = "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n";
    assert_eq!(messages(&old, &[("producer.properties", client), ("start.sh", "exec app\n")]), [""; 0]);
}

#[test]
fn a_byte_order_mark_does_not_hide_a_weaker_line() {
    for mark in ["", "\u{feff}"] {
        let [before, after] = ["all", "1"].map(|acks| format!("{mark}producer:\n  acks: {acks}\n"));
        assert_eq!(edit("env/prod.yaml", &before, &after), "guarantee-lost prod.yaml:2", "{mark:?}");
    }
}
