//! Flink jobs in SQL and in builder calls, and a comparison with recordings of the released connectors.

use std::fs;

use serde_json::Value;

use super::support::{problems, reported_rules};
use crate::{project::Project, sample::one_in};

const EXACTLY_ONCE: &str = "sink.delivery-guarantee=exactly-once sink.transactional-id-prefix=orders";
const TOO_LONG: &str = "transaction-timeout-above-default-maximum";
const TOO_SHORT: &str = "flink-timeout-below-interval";
const NONE: [&str; 0] = [];

/// Returns SQL for a table with the `key=value` options from line 4 on, and a statement that writes to it.
fn sink_table(options: &str) -> String {
    let options = format!("connector=kafka properties.bootstrap.servers=kafka:9092 {options}");
    let lines: Vec<_> =
        options.split_whitespace().map(|one| format!("  '{}'", one.replace('=', "' = '"))).collect();
    format!(
        "CREATE TABLE orders (id BIGINT) WITH (\n{}\n);\nINSERT INTO orders SELECT 1;\n",
        lines.join(",\n")
    )
}

fn sink_table_with_timeout(millis: u32) -> String {
    sink_table(&format!("{EXACTLY_ONCE} properties.transaction.timeout.ms={millis}"))
}

fn checkpoint_interval_statement(duration: &str) -> String {
    format!("SET 'execution.checkpointing.interval' = '{duration}';\n")
}

fn check_sql(script: &str) -> Vec<String> {
    reported_rules(&Project::with(&[("job.sql", script)]), "")
}

/// Returns a Java job class whose `statements` start on line 6.
fn java_job(statements: &str) -> String {
    format!(
        "import org.apache.flink.connector.base.DeliveryGuarantee;\n\
         import org.apache.flink.connector.kafka.sink.KafkaSink;\n\
         import org.apache.flink.connector.kafka.source.KafkaSource;\n\
         class Job {{\n  void run(Env env) {{\n{statements}\n  }}\n}}\n"
    )
}

fn sink_builder(calls: &str) -> String {
    format!(
        "KafkaSink.<String>builder().setBootstrapServers(\"kafka:9092\")\n\
         .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)\n{calls}.build();\n"
    )
}

fn problems_with_lines(project: &Project) -> Vec<String> {
    let report = project.json("check --client 3.9.1");
    problems(&report)
        .map(|finding| format!("{} {}", finding["line"], finding["rule"].as_str().unwrap()))
        .collect()
}

#[test]
fn the_default_timeout_is_reported_only_for_exactly_once() {
    assert_eq!(
        problems_with_lines(&Project::with(&[("job.sql", &sink_table(EXACTLY_ONCE))])),
        [format!("4 {TOO_LONG}")]
    );
    assert_eq!(
        problems_with_lines(&Project::with(&[("Job.java", &java_job(&sink_builder("")))])),
        [format!("7 {TOO_LONG}")]
    );
    let at_least_once = Project::with(&[("job.sql", &sink_table(""))]).json("check --client 3.9.1");
    assert_eq!(at_least_once["findings"], Value::Array(Vec::new()));
}

#[test]
fn help_omits_the_value_of_a_generated_transactional_id() {
    let table = sink_table(&format!("{EXACTLY_ONCE} properties.enable.idempotence=false"));
    let report = Project::with(&[("job.sql", &table)]).json("check");
    assert!(
        problems(&report).any(|found| found["help"].as_str().unwrap().ends_with("sets transactional.id"))
    );
}

#[test]
fn the_checkpoint_interval_set_before_the_insert_applies() {
    let table = sink_table_with_timeout(60_000);
    assert_eq!(
        check_sql(&(checkpoint_interval_statement("1min") + &table + &checkpoint_interval_statement("5s"))),
        [TOO_SHORT]
    );
    assert_eq!(
        check_sql(&(checkpoint_interval_statement("5s") + &table + &checkpoint_interval_statement("1h"))),
        NONE
    );
    assert_eq!(check_sql(&(checkpoint_interval_statement("1h") + "RESET;" + &table)), NONE);
    assert_eq!(check_sql(&(checkpoint_interval_statement("${interval}") + &table)), NONE);
    assert_eq!(
        check_sql(
            &(checkpoint_interval_statement("5s") + "SET execution.checkpointing.min-pause=2min;" + &table)
        ),
        [TOO_SHORT]
    );
}

#[test]
fn the_cluster_configuration_applies_whichever_file_is_checked() {
    for (name, text) in [
        ("config.yaml", "execution:\n  checkpointing:\n    interval: 3 min\n"),
        ("flink-conf.yaml", "execution.checkpointing.interval: 3min\n"),
    ] {
        let project = Project::with(&[(name, text), ("job.sql", &sink_table_with_timeout(60_000))]);
        for path in [".", name, "job.sql"] {
            assert_eq!(reported_rules(&project, path), [TOO_SHORT], "{path}");
        }
        project.write("job.sql", &(checkpoint_interval_statement("5s") + &sink_table_with_timeout(60_000)));
        assert_eq!(reported_rules(&project, ""), NONE);
    }
}

#[test]
fn missing_options_are_not_reported_if_they_may_be_set_elsewhere() {
    let table = sink_table("sink.delivery-guarantee=exactly-once");
    assert_eq!(check_sql(&table.replace("\n);", "\n) LIKE base;")), NONE);
    assert_eq!(check_sql(&table.replace("orders SELECT", "orders /*+ OPTIONS('a'='b') */ SELECT")), NONE);
    assert_eq!(check_sql(&format!("/* {table} */")), NONE);
}

#[test]
fn client_rules_fixes_and_suppressions_apply_to_tables() {
    let transactional = sink_table_with_timeout(60_000).replace("\n);", ",'properties.acks'='1');");
    assert_eq!(check_sql(&transactional), ["transactional-without-idempotence"]);
    let project = Project::with(&[("job.sql", &sink_table("properties.acks=1"))]);
    assert_eq!(reported_rules(&project, "--fix --unsafe-fixes"), NONE);
    assert_eq!(project.read("job.sql"), sink_table("properties.acks=all"));
    project.write("job.sql", sink_table(EXACTLY_ONCE));
    assert_eq!(reported_rules(&project, "--add-suppressions=raised"), NONE);
    assert!(project.read("job.sql").contains(&format!("  -- ackward: ignore[{TOO_LONG}] raised\n")));
}

#[test]
fn sink_builders_are_checked_for_short_timeouts_and_shared_prefixes() {
    let sink =
        sink_builder(r#".setTransactionalIdPrefix("a").setProperty("transaction.timeout.ms", "30000")"#);
    let project =
        Project::with(&[("Job.java", &java_job(&format!("env.enableCheckpointing(60 * 1000L);{sink}")))]);
    assert_eq!(problems_with_lines(&project), [format!("8 {TOO_SHORT}")]);
    let window = project.json("txn-window Job.java --commit-latency 5s --restart 1m");
    assert_eq!([&window["inputs"]["commit_interval_ms"], &window["inputs"]["timeout_ms"]], [60_000, 30_000]);
    project.write("Job.java", java_job(&sink.repeat(2)));
    assert_eq!(problems_with_lines(&project), ["11 flink-prefix-shared"]);
}

#[test]
fn sql_in_a_string_is_reported_at_its_line_and_suppressed_above_the_string() {
    let source = java_job(&format!("env.executeSql(\"\"\"\n{}\"\"\");", sink_table("properties.acks=1")));
    let project = Project::with(&[("Job.java", &source)]);
    assert_eq!(problems_with_lines(&project), ["10 idempotence-silently-off"]);
    reported_rules(&project, "--fix --unsafe-fixes");
    reported_rules(&project, "--add-suppressions=metrics");
    let comment = "// ackward: ignore[idempotence-silently-off] metrics\n";
    assert_eq!(
        project.read("Job.java"),
        source.replace("env.executeSql", &format!("{comment}env.executeSql"))
    );
}

#[test]
fn predictions_match_the_recorded_flink_connectors() {
    for row in one_in(5, fs::read_to_string("fixtures/flink/recorded.tsv").unwrap().lines()) {
        let [version, kind, input, expected] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let build =
            format!("dependencies {{ implementation 'org.apache.flink:flink-connector-kafka:{version}' }}");
        let (name, text) = match kind {
            "table" => ("job.sql", sink_table(input)),
            "duration" => ("job.sql", checkpoint_interval_statement(input) + &sink_table(EXACTLY_ONCE)),
            "source" => ("Job.java", java_job(r#"KafkaSource.builder().setGroupId("g").build();"#)),
            _ => ("Job.java", java_job(&sink_builder(""))),
        };
        let project = Project::with(&[("build.gradle", &build), (name, &text)]);
        let client =
            |flags: &str| project.json(&format!("effective {flags}"))["files"][0]["clients"][0].take();
        let actual = match kind {
            "client" => client("")["client"].take(),
            "sink" | "source" => client(&format!("--keys {input}"))["settings"][0]["value"].take(),
            "duration" => commit_interval(&project).map_or("IllegalArgumentException".into(), Value::from),
            _ => {
                let mut construction = client("")["construction"].take();
                if construction["outcome"] == "refuses" {
                    construction["exception"].take()
                } else {
                    Value::Null
                }
            }
        };
        assert_eq!(actual.as_str().unwrap_or("accepted"), expected, "{row}");
    }
}

/// Returns the commit interval that `txn-window` reads from `job.sql`, if any.
fn commit_interval(project: &Project) -> Option<String> {
    let run = project.run_line("txn-window job.sql --commit-latency 1s --restart 1s --format json");
    let window: Value = serde_json::from_str(&run.out).ok()?;
    Some(window["inputs"]["commit_interval_ms"].to_string())
}

#[test]
fn mutually_exclusive_sinks_may_share_a_transactional_id_prefix() {
    let sink =
        sink_builder(r#".setTransactionalIdPrefix("a").setProperty("transaction.timeout.ms", "60000")"#);
    let check = |code: String| reported_rules(&Project::with(&[("Job.java", &java_job(&code))]), "");
    assert_eq!(check(format!("if (env.isLocal()) {{ {sink} }} else {{ {sink} }}")), NONE);
    assert_eq!(check(format!("if (env.isLocal()) {{ {sink} }} {sink}")), ["flink-prefix-shared"]);
}

#[test]
fn a_helper_that_builds_two_sinks_needs_a_prefix_for_each() {
    let timeout = r#".setProperty("transaction.timeout.ms", "60000")"#;
    let (twice, shared) = (r#"Sinks.to("a"); Sinks.to("b");"#, &["flink-prefix-shared"][..]);
    for (calls, job, expected) in [
        ("", twice, shared),
        (r#".setTransactionalIdPrefix("shop")"#, twice, shared),
        (".setTransactionalIdPrefix(name)", r#"Sinks.to("a"); Sinks.to("a");"#, shared),
        (".setTransactionalIdPrefix(name)", twice, &[]),
        (".setTransactionalIdPrefix(name)", "Sinks.to(env.first()); Sinks.to(env.second());", &[]),
        (".setBootstrapServers(name + \":9092\")", twice, &[]),
        (".setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)", twice, &[]),
        ("", r#"Sinks.to("a");"#, &[]),
        ("", r#"if (env.isLocal()) { Sinks.to("a"); } else { Sinks.to("b"); }"#, &[]),
        ("", r#"Sinks.to("a"); } void other(Env env) { Sinks.to("b");"#, &[]),
    ] {
        let sink = sink_builder(&format!("{timeout}{calls}"));
        let helper =
            format!("class Sinks {{ static KafkaSink<String> to(String name) {{ return {sink} }} }}");
        let imports = java_job("").split("class Job").next().unwrap().to_owned();
        for project in [
            Project::with(&[("Job.java", &(java_job(job) + &helper))]),
            Project::with(&[("Job.java", &java_job(job)), ("Sinks.java", &(imports + &helper))]),
        ] {
            let mut rules = reported_rules(&project, "");
            rules.retain(|rule| rule == shared[0]);
            assert_eq!(rules, expected, "{calls} {job}");
        }
    }
}

#[test]
fn sql_built_with_string_join_is_checked() {
    let lines = sink_table(EXACTLY_ONCE).replace('\n', "\",\n\"");
    let source = java_job(&format!(r#"env.executeSql(String.join("\n", "{lines}"));"#));
    assert_eq!(reported_rules(&Project::with(&[("Job.java", &source)]), ""), [TOO_LONG]);
}

#[test]
fn consecutive_set_statements_need_no_semicolons() {
    let script = format!(
        "SET 'pipeline.name' = 'orders'\n{}{}",
        checkpoint_interval_statement("2min"),
        sink_table_with_timeout(60_000)
    );
    assert_eq!(check_sql(&script.replace(';', "")), [TOO_SHORT]);
}

#[test]
fn a_local_lazy_val_is_not_evaluated_eagerly() {
    let source = r#"import java.util.Properties
import org.apache.flink.connector.kafka.sink.KafkaSink
object Job {
  def run(): Unit = {
    val props = new Properties()
    lazy val unused = props.put("acks", "9")
    KafkaSink.builder[String]().setBootstrapServers("kafka:9092").setKafkaProducerConfig(props).build()
  }
}
"#;
    let check = |source: &str| reported_rules(&Project::with(&[("Job.scala", source)]), "");
    assert_eq!(check(source), NONE);
    assert_eq!(check(&source.replace("lazy ", "")), ["value-not-accepted"]);
}

#[test]
fn a_syntax_error_in_the_options_is_reported_with_its_line() {
    let table = sink_table("topic=orders format=json");
    let gaps = |name, text: &str| {
        let report = Project::with(&[(name, text)]).json("check");
        assert_eq!(problems(&report).count(), 0, "{report}");
        report["not_checked"].to_string()
    };
    for (from, to, expected) in [
        ("'orders',", "'orders'", "expected `,` or `)` after a value (line 4)"),
        ("'kafka',", "'kafka'", "expected `,` or `)` after a value (line 2)"),
        ("'orders',", "'orders,", "a closing quote is missing (line 4)"),
        ("'topic'", "'topic", "a closing quote is missing (line 4)"),
        ("'json'", "'json", "a closing quote is missing (line 5)"),
        ("'topic'", "topic'", "expected a key in single quotes (line 4)"),
        ("'orders'", "orders", "expected a value in single quotes (line 4)"),
        ("'topic' =", "'topic'", "expected `=` after a key (line 4)"),
        ("'json'", "'json',", "expected a key in single quotes (line 5)"),
        ("\n);", ";", "expected `,` or `)` after a value (line 5)"),
    ] {
        let gaps = gaps("job.sql", &table.replace(from, to));
        assert!(gaps.contains(&format!("syntax error in the WITH list: {expected}")), "{to}: {gaps}");
    }
    for template in ["'json', ${more}", "'json' {% if a %}, 'a' = 'b' {% endif %}", "{{ format }}"] {
        let gaps = gaps("job.sql", &table.replace("'json'", template));
        assert!(gaps.contains("or a template"), "{template}: {gaps}");
    }
    let embedded =
        |sql: &str| gaps("Job.java", &java_job(&format!("env.executeSql(\"{}\");", sql.replace('\n', " "))));
    assert!(embedded(&table.replace("'orders',", "'orders'")).contains("after a value (line 6)"));
    assert!(embedded(&table.replace("'json'", "'json'\" + env.more() + \"")).contains("or a template"));
}
