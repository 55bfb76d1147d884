//! The step that remains after an edit fits the client's framework, and is left out if the code already takes it.

use serde_json::Value;

use crate::{
    hook::{CLIENT, HOOK, staged},
    project::{Project, unwrapped},
};

const COMMIT: &str = "the code must commit its offsets: with sendOffsetsToTransaction if it writes in transactions, and \
    otherwise with commitSync, once a poll's records are processed and its sends have succeeded";
const BESIDE_LISTENERS: &str =
    "a listener container commits by itself, but a poll loop must commit its offsets: with";
const WITHHELD: &str = "there is no automatic fix, because this consumer was not seen to commit its offsets";

fn finding(project: &Project, flags: &str, rule: &str) -> Value {
    let report = project.json(flags);
    let found = report["findings"].as_array().unwrap().iter().find(|finding| finding["rule"] == rule);
    found.unwrap_or_else(|| panic!("no {rule} in {report}")).clone()
}

fn help(files: &[(&str, &str)], flags: &str, rule: &str) -> String {
    finding(&Project::with(files), &format!("--client 3.9.1 {flags}"), rule)["help"].as_str().unwrap().into()
}

fn java(statements: &str) -> String {
    format!(
        "import java.util.*;\nimport org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.clients.producer.*;\n\
         class A {{ void run() throws Exception {{\nvar p = new Properties();\np.put(\"bootstrap.servers\", \"k:9092\");\n{statements}\n}} }}\n"
    )
}

fn flink_job(statement: &str) -> String {
    format!(
        "import org.apache.flink.connector.kafka.source.*;\nimport org.apache.flink.streaming.api.environment.*;\n\
         class Job {{ public static void main(String[] all) {{\nvar env = StreamExecutionEnvironment.getExecutionEnvironment();\n{statement}\n\
         env.fromSource(KafkaSource.builder().setBootstrapServers(\"k:9092\").setGroupId(\"dues\")\n\
         .setProperty(\"enable.auto.commit\", \"true\").build(), null, \"in\");\nenv.execute(); }} }}\n"
    )
}

#[test]
fn flink_commits_only_if_checkpoints_are_seen() {
    let table = "CREATE TABLE t (a STRING) WITH ('connector' = 'kafka', 'scan.startup.mode' = 'earliest-offset',\n\
                 'properties.group.id' = 'dues', 'properties.enable.auto.commit' = 'true'OPTION);";
    let interval = "SET 'execution.checkpointing.interval' = '10s';\n";
    let without_commits = ", 'properties.commit.offsets.on.checkpoint' = 'false'";
    for (name, text, commits) in [
        ("Job.java", flink_job(""), false),
        ("Job.java", flink_job("env.enableCheckpointing(10000);"), true),
        ("job.sql", table.replace("OPTION", ""), false),
        ("job.sql", interval.to_owned() + &table.replace("OPTION", ""), true),
        ("job.sql", interval.to_owned() + &table.replace("OPTION", without_commits), false),
    ] {
        let project = Project::with(&[(name, &text)]);
        let found = finding(&project, "--client 3.9.1 --require manual-commit", "requirement-not-met");

        assert_eq!(
            found["help"].to_string().contains(&format!("{WITHHELD}; without auto-commit, the")),
            !commits,
            "{text}\n{found}"
        );
        assert_eq!(found["fix"].is_object(), commits, "{text}\n{found}");
    }
}

#[test]
fn a_channel_commits_unless_its_own_strategy_is_ignore_or_unknown() {
    let channel = |name: &str, strategy: &str| {
        let lines = [
            "connector=smallrye-kafka",
            "isolation.level=read_committed",
            "enable.auto.commit=true",
            strategy,
        ];
        lines.map(|line| format!("mp.messaging.incoming.{name}.{line}\n")).concat()
    };
    for (strategy, commits) in
        [("latest", true), ("throttled", true), ("ignore", false), ("${STRATEGY}", false)]
    {
        let text =
            channel("a", &format!("commit-strategy={strategy}")) + &channel("b", "commit-strategy=ignore");
        let project = Project::with(&[("application.properties", &text)]);
        let found = finding(&project, "--client 3.9.1", "read-committed-with-auto-commit");

        assert_eq!(found["help"].to_string().contains("the channel must commit"), !commits, "{found}");
        assert_eq!(found["fix"].is_object(), commits, "{strategy}: {found}");
    }
}

#[test]
fn code_that_is_seen_to_commit_needs_no_step() {
    for (call, commits) in [
        ("c.commitSync();", true),
        ("log(\"\\\"\", '\\'', \"\\\\\");\nc.commitSync();", true),
        ("// c.commitSync();", false),
        ("System.out.println(\"c.commitSync()\");", false),
    ] {
        let code = java(&format!(
            "p.put(\"group.id\", \"dues\");\np.put(\"auto.commit.enable\", \"false\");\n\
             var c = new KafkaConsumer<>(p, a, b);\nc.poll(100);\n{call}"
        ));
        let help = help(&[("A.java", &code)], "", "old-client-name");

        assert_eq!([COMMIT, WITHHELD].map(|text| help.contains(text)), [!commits; 2], "{call}: {help}");
    }
}

#[test]
fn one_commit_call_does_not_count_for_two_consumers() {
    let code = java(
        "p.put(\"group.id\", \"dues\");\nvar first = new KafkaConsumer<>(p, a, b);\nfirst.poll(100);\nfirst.commitSync();\n\
         p.put(\"auto.commit.enable\", \"false\");\nvar second = new KafkaConsumer<>(p, a, b);\nsecond.poll(100);",
    );
    let help = help(&[("A.java", &code)], "", "old-client-name");

    assert!(help.contains(COMMIT) && help.contains(WITHHELD), "{help}");
}

#[test]
fn code_that_sends_in_transactions_still_needs_its_own_id() {
    for (call, step) in [
        ("q.beginTransaction();", "each instance needs its own id"),
        ("", "the code must send in transactions, and each instance needs its own id"),
    ] {
        let code = java(&format!(
            "p.put(\"transaction.id\", \"till\");\nvar q = new KafkaProducer<>(p, a, b);\n{call}"
        ));

        let expected = format!("rename it to transactional.id; with a transactional id, {step}");
        assert_eq!(help(&[("A.java", &code)], "", "misspelt-key"), expected);
    }
}

#[test]
fn a_write_that_misses_its_client_has_the_step_of_its_key() {
    let create = "var c = new KafkaConsumer<>(p, a, b);";
    for (rule, statements) in [
        ("write-after-construction", format!("{create}\np.put(\"enable.auto.commit\", \"false\");")),
        (
            "properties-defaults-ignored",
            "p.put(\"enable.auto.commit\", \"false\");\nnew KafkaConsumer<>(new Properties(p), a, b);".into(),
        ),
    ] {
        let code = java(&format!("p.put(\"group.id\", \"dues\");\n{statements}"));
        let help = help(&[("A.java", &code)], "", rule);

        assert_eq!(help.matches(COMMIT.trim_start_matches("the code")).count(), 1, "{rule}: {help}");
    }

    let code = java("p.put(ProducerConfig.TRANSACTIONAL_ID_DOC, \"till\");\nnew KafkaProducer<>(p, a, b);");
    let help = help(&[("A.java", &code)], "", "doc-constant-as-key");
    assert!(help.ends_with("each instance needs its own id"), "{help}");
}

#[test]
fn a_misplaced_setting_of_a_binding_has_its_step() {
    for (line, step) in [
        ("spring.cloud.stream.bindings.dues-in-0.consumer.group=dues", "the new group has no offsets"),
        (
            "spring.cloud.stream.bindings.dues-in-0.consumer.ack-mode=manual",
            "every listener must acknowledge",
        ),
    ] {
        let text = format!(
            "spring.cloud.stream.kafka.binder.brokers=k:9092\nspring.cloud.stream.bindings.dues-in-0.destination=dues\n{line}\n"
        );
        let out =
            unwrapped(&Project::with(&[("application.properties", &text)]).run_line("--client 3.9.1").out);

        assert_eq!(out.matches(step).count(), 1, "{out}");
    }
}

#[test]
fn the_hook_leaves_out_the_step_if_the_correction_restores_the_name() {
    let address = "bootstrap.servers=k:9092";
    for (file, others, key, rule, step) in [
        ("consumer.properties", address, "group.id", "quoted-value", "no offsets"),
        ("streams.properties", address, "application.id", "application-id-no-topic-name", "empty state"),
        ("sink.properties", "connector.class=FileStreamSink\ntopics=t", "name", "quoted-value", "no offsets"),
    ] {
        for (name, has_step) in [("dues", false), ("fees", true)] {
            let before = format!("{others}\n{key}=dues\n");
            let after = format!("{others}\n{key}=\"{name}\"\n");
            let project = staged(&[CLIENT, (file, &before)], &[(file, &after)]);
            let found = finding(&project, HOOK, rule);

            let texts = [&found["help"], &found["fix"]["title"]];
            assert_eq!(texts.map(|text| text.as_str().unwrap().contains(step)), [has_step; 2], "{found}");

            let notices = unwrapped(&project.run_line(&format!("{HOOK} --fix --unsafe-fixes")).err);
            assert_eq!(project.read(file), format!("{others}\n{key}={name}\n"));
            assert_eq!(notices.contains(step), has_step, "{notices}");
        }
    }
}

#[test]
fn the_hook_keeps_the_step_of_a_help_whose_opt_out_it_removes() {
    let before = "bootstrap.servers=k:9092\ngroup.id=dues\nenable.auto.commit=false\n";
    let after = before.replace("enable.", "kafka.enable.");
    let project = staged(&[CLIENT, ("consumer.properties", before)], &[("consumer.properties", &after)]);

    let expected = format!("rename it to enable.auto.commit; without auto-commit, {COMMIT}");
    assert_eq!(finding(&project, HOOK, "prefixed-key-ignored")["help"], expected);
}

#[test]
fn only_flink_is_told_the_price_of_a_shorter_timeout() {
    let table = "SET 'execution.checkpointing.interval' = '10s';\nCREATE TABLE t (a STRING) WITH ('connector' = 'kafka',\n\
                 'sink.delivery-guarantee' = 'exactly-once', 'sink.transactional-id-prefix' = 't');\nINSERT INTO t SELECT 'a';";
    let producer = "transactional.id=t\ntransaction.timeout.ms=3600000";
    for (file, has_price) in [(("job.sql", table), true), (("producer.properties", producer), false)] {
        let help = help(&[file], "", "transaction-timeout-above-default-maximum");

        assert_eq!(
            help.ends_with("Flink loses records after an outage longer than its timeout"),
            has_price,
            "{help}"
        );
    }
}

#[test]
fn explain_gives_the_steps_that_concern_the_clients_in_the_files() {
    let project = Project::with(&[
        ("plain/consumer.properties", "group.id=dues\n"),
        ("spring/application.properties", "spring.kafka.consumer.group-id=dues\n"),
    ]);
    for (paths, expected) in [("", [true, true]), ("plain", [true, false]), ("spring", [false, true])] {
        let out = unwrapped(&project.run_line(&format!("explain offsets-committed-unasked {paths}")).out);

        assert_eq!(
            [COMMIT, "every listener must acknowledge"].map(|step| out.contains(step)),
            expected,
            "{out}"
        );
    }
}

#[test]
fn a_pin_against_idempotence_says_when_it_stops_the_producer() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:9092\nlinger.ms=5\n")]);
    project.run_line("upgrade --from 2.8.2 --to 3.9.1 --pin --fix").completed();

    let text = unwrapped(&project.read("producer.properties").replace('#', ""));
    assert!(
        text.contains("remove this line if code sets transactional.id or enable.idempotence acks=1"),
        "{text}"
    );
}

const MAIN_CHECK: &str = "read-committed-with-auto-commit";

#[test]
fn only_a_poll_loop_is_told_to_call_its_consumer() {
    let under = |prefix: &str| {
        format!(
            "{prefix}group.id=dues\n{prefix}isolation.level=read_committed\n{prefix}enable.auto.commit=true\n"
        )
    };
    let in_code = |creation: &str| {
        java(&format!(
            "p.put(\"group.id\", \"dues\");\np.put(\"isolation.level\", \"read_committed\");\np.put(\"enable.auto.commit\", \"true\");\n{creation};"
        ))
    };
    let spring = under("spring.kafka.consumer.properties.");
    let binding = under("spring.cloud.stream.kafka.bindings.dues-in-0.consumer.configuration.");
    let factory = "new org.springframework.kafka.core.DefaultKafkaConsumerFactory<>(p)";
    let polling = "var c = new KafkaConsumer<>(p, a, b);\nc.poll(100);";
    let python = "from confluent_kafka import Consumer\nConsumer({'group.id': 'dues', 'isolation.level': 'read_committed'})";
    let table = "SET 'execution.checkpointing.interval' = '10s';\nCREATE TABLE t (a STRING) WITH ('connector' = 'kafka',\n\
                 'properties.group.id' = 'dues', 'properties.isolation.level' = 'read_committed',\n\
                 'properties.enable.auto.commit' = 'true', 'properties.commit.offsets.on.checkpoint' = 'false');";

    for (file, text, step) in [
        ("consumer.properties", under(""), Some(COMMIT)),
        ("A.java", in_code(&format!("{polling} c.commitSync()")), Some(COMMIT)),
        (
            "A.java",
            in_code(&format!("{polling} out.sendOffsetsToTransaction(next, c.groupMetadata())")),
            None,
        ),
        ("A.java", in_code(&format!("{factory}.createConsumer()")), Some(BESIDE_LISTENERS)),
        ("A.java", in_code(factory), None),
        ("application.conf", under("akka.kafka.consumer.kafka-clients."), Some("must be set to commit")),
        ("a.py", python.into(), Some("in the transaction if it writes in transactions")),
        ("application.properties", spring.clone(), None),
        (
            "application.properties",
            spring + "spring.kafka.listener.ack-mode=manual",
            Some("every listener must acknowledge"),
        ),
        ("application.properties", binding.clone(), None),
        (
            "application.properties",
            binding + "spring.cloud.stream.kafka.default.consumer.ack-mode=MANUAL",
            Some("every listener must acknowledge"),
        ),
        (
            "sink.properties",
            under("consumer.override.") + "name=a\nconnector.class=FileStreamSink\ntopics=t",
            None,
        ),
        (
            "job.sql",
            table.into(),
            Some("without auto-commit, the source's commit.offsets.on.checkpoint must be changed"),
        ),
    ] {
        let found = finding(&Project::with(&[(file, &text)]), "", MAIN_CHECK);
        let help = found["help"].as_str().unwrap();

        assert!(step.map_or(help.ends_with("=false"), |step| help.contains(step)), "{text}\n{help}");
        for advice in [help].into_iter().chain(found["fix"]["title"].as_str()) {
            assert_eq!(
                advice.contains("commitSync"),
                matches!(step, Some(COMMIT | BESIDE_LISTENERS)),
                "{text}\n{advice}"
            );
        }
    }
}

#[test]
fn a_rename_that_would_cost_idempotence_names_the_limit_of_requests_in_flight() {
    let spring =
        "spring.kafka.producer.acks=ACKS\nspring.kafka.producer.max-in-flight-requests-per-connection";
    let plain = "bootstrap.servers=k:9092\nacks=ACKS\nmax.in.flight.request.per.connection";
    for (name, lines, rule) in [
        ("application.properties", spring, "key-unknown-to-spring"),
        ("producer.properties", plain, "misspelt-key"),
    ] {
        for (acks, requests, has_step) in [("all", 6, true), ("all", 5, false), ("1", 6, false)] {
            let text = format!("{}={requests}\n", lines.replace("ACKS", acks));

            let help = help(&[(name, &text)], name, rule);
            assert_eq!(help.contains("must be at most 5"), has_step, "{text}{help}");
        }
    }
}

#[test]
fn an_ignored_default_that_is_written_twice_is_named_once() {
    let code = java(
        "p.put(\"acks\", \"1\");\np.put(\"linger.ms\", \"5\");\nif (safe()) p.put(\"acks\", \"all\");\n\
         new KafkaProducer<>(new Properties(p), a, b);",
    );

    let found =
        finding(&Project::with(&[("A.java", &code)]), "--client 3.9.1", "properties-defaults-ignored");
    assert_eq!(found["message"].as_str().unwrap().matches("acks").count(), 1, "{found}");
}
