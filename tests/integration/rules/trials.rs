//! Compares two rules with the Streams applications and Flink jobs that `tests/harness/window/run rules` ran.

use std::fs;

use crate::project::Project;

const OLD_BROKERS: &str = "--broker-version 3.6.2 --broker-set min.insync.replicas=2";

const JOB: &str = r#"import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer;
class Job {
  public static void main(String[] args) throws Exception {
    var env = StreamExecutionEnvironment.getExecutionEnvironment();
    /* setup */
    env.socketTextStream("tills", 7000).sinkTo(SINK);
    env.execute();
  }
}
"#;
const SINK: &str = r#"KafkaSink.builder().setBootstrapServers("kafka:9092")
      .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE).setTransactionalIdPrefix("job").build()"#;
const LEGACY_SINK: &str = r#"new FlinkKafkaProducer<>("out", null, new java.util.Properties(), FlinkKafkaProducer.Semantic.EXACTLY_ONCE)"#;
const DEPLOYMENT: &str = "apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
spec:
  flinkConfiguration:
    parallelism.default: 1
  job:
    jarURI: local:///job.jar
    entryClass: Job
    upgradeMode: stateless
";
const OPTION: &str = "parallelism.default: 1";
const SETUP: &str = "/* setup */";

fn recorded<const COLUMNS: usize>(name: &str) -> Vec<[String; COLUMNS]> {
    let table = fs::read_to_string(format!("fixtures/window/{name}.tsv")).unwrap();
    let cells = |row: &str| row.split('\t').map(str::to_owned).collect::<Vec<_>>().try_into().unwrap();
    let rows: Vec<_> = table.lines().skip(1).map(cells).collect();
    assert!(!rows.is_empty());
    rows
}

/// Returns a field of the rule's finding, or an empty string if there is no finding.
fn finding(project: &Project, flags: &str, rule: &str, field: &str) -> String {
    let report = project.run_line(&format!("check {flags} --format json --fail-on info")).json();
    let found = report["findings"].as_array().unwrap().iter().find(|finding| finding["rule"] == rule);
    found.map_or_default(|finding| finding[field].as_str().unwrap().to_owned())
}

fn application(settings: &str) -> Project {
    let text = format!("application.id=totals bootstrap.servers=kafka:9092 {settings} ");
    Project::with(&[("streams.properties", &text.replace(' ', "\n"))])
}

fn replication_severity(settings: &str, flags: &str) -> String {
    finding(&application(settings), flags, "streams-replication-below-min-insync", "severity")
}

/// Creates a job without checkpoints and its deployment, with each text replaced in both.
fn job(edits: &[(&str, &str)]) -> Project {
    let edit =
        |text: &str| edits.iter().fold(text.replace("SINK", SINK), |text, (old, new)| text.replace(old, new));
    Project::with(&[("src/main/java/Job.java", &edit(JOB)), ("k8s/job.yaml", &edit(DEPLOYMENT))])
}

fn checkpoint_message(project: &Project, path: &str) -> String {
    finding(project, &format!("{path} --client 3.4.0"), "flink-sink-without-checkpoints", "message")
}

#[test]
fn replication_is_reported_where_real_brokers_rejected_the_write() {
    for [broker, client, settings, result] in recorded("replication") {
        let flags = format!(
            "--client {client} --broker-version {broker} --broker-set min.insync.replicas=2 \
             --broker-set default.replication.factor=1"
        );
        let expected = match &*result {
            "written" => "",
            "NotEnoughReplicasException" => "warning",
            other => panic!("{other}"),
        };
        assert_eq!(replication_severity(&settings, &flags), expected, "{broker} {client} {settings}");
    }
}

#[test]
fn unknown_replication_settings_are_no_evidence() {
    for settings in [
        "",
        "replication.factor=-1",
        "replication.factor=${FACTOR}",
        "replication.factor=1 topic.min.insync.replicas=${MINIMUM}",
        "replication.factor=1 producer.acks=${ACKS}",
    ] {
        assert_eq!(
            replication_severity(settings, &format!("--client 3.9.1 {OLD_BROKERS}")),
            "",
            "{settings}"
        );
    }
}

#[test]
fn explain_finds_the_replication_factor_and_names_the_broker_release() {
    let line = format!("explain NotEnoughReplicasException . --client 3.9.1 {OLD_BROKERS}");
    let out = application("replication.factor=1").run_line(&line).out;
    assert!(out.contains("streams.properties:3") && out.contains("3.7.0"), "{out}");
}

#[test]
fn checkpoints_are_reported_where_a_real_job_committed_nothing() {
    for [sink, input, option, interval, visible] in recorded("checkpointing") {
        let (setup, is_legacy) =
            (format!("env.enableCheckpointing({interval});"), sink == "FlinkKafkaProducer");
        let mut edits =
            vec![if is_legacy { (SINK, LEGACY_SINK) } else { ("EXACTLY_ONCE", &*sink) }, (OPTION, &option)];
        edits.extend((interval != "0").then_some((SETUP, &*setup)));
        edits.extend(
            (input == "bounded").then_some((r#"socketTextStream("tills", 7000)"#, "fromSequence(0, 5)")),
        );
        let message = checkpoint_message(&job(&edits), ".");
        // The batch job committed nothing either, but batch mode has no checkpoints to enable.
        let needs_checkpoints = visible == "false" && !option.ends_with("BATCH");
        assert_eq!(message.contains("never commits"), needs_checkpoints, "{edits:?}: {message}");
        assert_eq!(message.contains("without transactions"), is_legacy, "{edits:?}: {message}");
    }
}

#[test]
fn unrelated_job_settings_do_not_hide_missing_checkpoints() {
    for edit in [
        (SETUP, "// env.enableCheckpointing(1000);"),
        (SETUP, "env.setParallelism(2); env.getCheckpointConfig().setCheckpointTimeout(1000);"),
        (OPTION, "execution.runtime-mode: STREAMING"),
        ("entryClass: Job", "parallelism: 2"),
        ("var env", "final StreamExecutionEnvironment env"),
    ] {
        for path in [".", "k8s/job.yaml", "src/main/java/Job.java"] {
            assert_ne!(checkpoint_message(&job(&[edit]), path), "", "{edit:?} {path}");
        }
    }
}

#[test]
fn a_job_that_may_commit_is_not_reported() {
    for edit in [
        (SETUP, "Platform.prepare(env);"),
        (SETUP, "Platform.prepare(env.getCheckpointConfig());"),
        (SETUP, "Platform.interval().ifPresent(env::enableCheckpointing);"),
        (SETUP, "var other = env; other.enableCheckpointing(1000);"),
        (SETUP, "env = Platform.environment();"),
        (SETUP, "env.setParallelism(1).enableCheckpointing(1000);"),
        (SETUP, "env.getCheckpointConfig().setCheckpointInterval(1000);"),
        (SETUP, "env.configure(Platform.options());"),
        (SETUP, "env.setRuntimeMode(RuntimeExecutionMode.BATCH);"),
        ("getExecutionEnvironment()", "getExecutionEnvironment(Platform.options())"),
        ("StreamExecutionEnvironment.get", "Platform.get"),
        (r#"socketTextStream("tills", 7000)"#, "fromSource(KafkaSource.builder().setBounded(end).build())"),
        (OPTION, "execution.runtime-mode: BATCH"),
        (OPTION, "execution: { checkpointing: { interval: 1s } }"),
        (OPTION, "kubernetes.operator.periodic.checkpoint.interval: 1m"),
        (OPTION, "{{- toYaml .Values.flink | nindent 4 }}"),
        (OPTION, "${OPTIONS}"),
        ("stateless", "last-state"),
        ("entryClass: Job", "entryClass: Other"),
        ("kind: FlinkDeployment", "kind: FlinkSessionJob"),
    ] {
        assert_eq!(checkpoint_message(&job(&[edit]), "."), "", "{edit:?}");
    }
    for (path, text) in [
        ("k8s/kustomization.yaml", "resources: [job.yaml]\n"),
        (
            "deploy/operator/values.yaml",
            "defaultConfiguration:\n  flink-conf.yaml: |\n    execution.checkpointing.interval: 1s\n",
        ),
    ] {
        let project = job(&[]);
        project.write(path, text);
        assert_eq!(checkpoint_message(&project, "."), "", "{path}");
    }
}
