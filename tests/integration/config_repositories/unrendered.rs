//! Patches, values files and templates without `--render`.

use crate::project::Project;

const GATE: &str = "--client 3.9.1 --require acks-all --format concise";
const ACKS: &str = "SPRING_KAFKA_PRODUCER_ACKS";
const CONTAINER: &str = "/spec/template/spec/containers/0";
const CHART: (&str, &str) = ("chart/Chart.yaml", "name: kafka\n");
const PRODUCER: (&str, &str) = ("producer.properties", "bootstrap.servers=kafka:9092\nacks=all\n");

fn workload(fields: &str) -> String {
    let spec = format!("{{template: {{spec: {{containers: [{{name: orders, {fields}}}]}}}}}}");
    format!("{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: orders}}, spec: {spec}}}")
}

fn overlay(fields: &str) -> Project {
    let env = format!("[{{name: LOG, value: info}}, {{name: {ACKS}, value: all}}]");
    Project::repository(&[
        ("base/app.yaml", &workload(&format!("image: orders, env: {env}"))),
        ("base/kustomization.yaml", "resources: [app.yaml]\n"),
        ("prod/kustomization.yaml", &format!("resources: [../base]\n{fields}\n")),
        ("prod/remove.json", &format!(r#"[{{"op": "remove", "path": "{CONTAINER}/env/1"}}]"#)),
        ("fast/kustomization.yaml", &format!("kind: Component\n{}", json_patch("remove", "env", "~"))),
    ])
}

fn json_patch(operation: &str, path: &str, value: &str) -> String {
    let steps = format!("[{{op: {operation}, path: {CONTAINER}/{path}, value: {value}}}]");
    format!("patches: [{{target: {{name: orders}}, patch: '{steps}'}}]\n")
}

fn merge_patch(fields: &str) -> String {
    format!("patchesStrategicMerge: ['{}']\n", workload(fields))
}

fn replacement(variable: &str) -> String {
    let path = format!("spec.template.spec.containers.0.env.[name={variable}].value");
    format!(
        "replacements: [{{sourceValue: '1', targets: [{{select: {{kind: Deployment}}, fieldPaths: ['{path}']}}]}}]"
    )
}

#[track_caller]
fn assert_needs_rendering(project: &Project, arguments: &str, case: &str) {
    let run = project.run_line(arguments);
    assert!(run.status == 1 && run.out.contains("--render"), "{case}\n{arguments}\n{}{}", run.out, run.err);
}

#[test]
fn an_overlay_that_may_change_a_guarantee_fails_both_gates() {
    for fields in [
        json_patch("replace", "env/1/value", "1"),
        json_patch("add", "env/-", &format!("{{name: {ACKS}, value: 1}}")),
        json_patch("add", "env", "[]"),
        // The merge moves LOG away from the first position.
        merge_patch(&format!("env: [{{name: {ACKS}, value: all}}]"))
            + &json_patch("replace", "env/0/value", "1"),
        merge_patch(&format!("env: [{{name: {ACKS}, value: 1}}]")),
        merge_patch(&format!("env: [{{name: {ACKS}, $patch: delete}}]")),
        merge_patch("env: null"),
        merge_patch("args: [--spring.kafka.producer.acks=1]"),
        replacement(ACKS),
        "patches: [{path: remove.json, target: {name: 'ord.*'}}]".into(),
        "patches: [{path: missing.yaml}]".into(),
        "components: [../fast]".into(),
    ] {
        let project = overlay(&fields);
        for arguments in [GATE, &format!("{GATE} base/app.yaml"), "--fail-on-unchecked"] {
            assert_needs_rendering(&project, arguments, &fields);
        }
    }
}

#[test]
fn a_harmless_overlay_changes_nothing() {
    for fields in [
        "namespace: prod\nreplicas: [{name: orders, count: 3}]".into(),
        json_patch("replace", "env/0/value", "debug"),
        json_patch("add", "env/1", "{name: DB_RETRIES, value: 1}"),
        json_patch("remove", "env", "~").replace("orders", "web"),
        merge_patch("resources: {limits: {cpu: 1}}, env: [{name: CALLBACKS, value: 1}]"),
        merge_patch(&format!("env: [{{name: {ACKS}, value: all}}]")),
        replacement("LOG"),
    ] {
        let run = overlay(&fields).run_line(&format!("{GATE} --fail-on-unchecked"));
        assert_eq!(run.status, 0, "{fields}\n{}{}", run.out, run.err);
    }
}

#[test]
fn a_patched_tuning_setting_is_listed_but_fails_no_requirement() {
    let project = overlay(&json_patch("add", "env/-", "{name: SPRING_KAFKA_PRODUCER_BATCH_SIZE, value: 1}"));
    project.run_line(GATE).assert_status(0);
    assert_needs_rendering(&project, "--fail-on-unchecked", "");
}

#[test]
fn a_mistake_in_a_patch_is_an_inferred_warning() {
    let project = overlay("patches: [{path: fast.yaml}]");
    project.write("prod/fast.yaml", workload(&format!("env: [{{name: {ACKS}, value: '1'}}]")));
    let finding = &project.json("check --client 3.9.1")["findings"][0];
    assert_eq!(
        [&finding["rule"], &finding["severity"], &finding["evidence"]],
        ["idempotence-silently-off", "warning", "inferred"]
    );
}

#[test]
fn a_generator_may_remove_the_settings_of_its_base() {
    for (behavior, status) in [("merge", 0), ("replace", 1)] {
        let project = overlay(&format!(
            "configMapGenerator: [{{name: a, behavior: {behavior}, literals: [LOG=debug]}}]"
        ));
        project.write(
            "base/kustomization.yaml",
            format!("configMapGenerator: [{{name: a, literals: [{ACKS}=all]}}]"),
        );
        assert_eq!(project.run_line(GATE).status, status, "{behavior}");
    }
}

#[test]
fn a_positional_patch_affects_only_the_placeholder_of_its_variable() {
    for (path, status) in [("env/0/value", 0), ("env/1/value", 1)] {
        let project = overlay(&json_patch("replace", path, "1"));
        project.write(
            "orders/src/main/resources/application.properties",
            "spring.kafka.producer.acks=${MODE:all}\n",
        );
        let env = "[{name: LOG, value: info}, {name: MODE, value: all}\n ]";
        project.write("base/app.yaml", workload(&format!("image: orders, env: {env}")));
        assert_eq!(project.run_line(GATE).status, status, "{path}");
    }
}

#[test]
fn a_values_file_replaces_a_whole_list() {
    let project = Project::repository(&[
        CHART,
        ("chart/values.yaml", &format!("env: [{{name: {ACKS}, value: all}}]")),
        ("chart/values-qa.yaml", "replicas: 2"),
    ]);
    project.run_line(GATE).assert_status(0);
    project.write("chart/values-prod.yaml", "env: [{name: LOG, value: debug}]");
    assert_needs_rendering(&project, GATE, "");
}

#[test]
fn only_a_template_that_can_hold_a_client_is_a_gap() {
    let named = |kind| format!("kind: {kind}\nmetadata:\n  name: {{{{ include \"kafka.fullname\" . }}}}\n");
    let project = Project::repository(&[
        CHART,
        PRODUCER,
        ("chart/templates/budget.yaml", &named("PodDisruptionBudget")),
        ("chart/templates/job.yaml", &named("Job")),
        ("chart/templates/pod.yaml", "kind: Pod\nspec:\n  containers:\n  - env: {{ tpl .Values.env . }}\n"),
    ]);
    project.run_line(&format!("{GATE} --fail-on-unchecked")).assert_status(0);
    project.write("chart/values.yaml", format!("env: |\n  - name: {ACKS}\n    value: '0'\n"));
    assert!(project.run_line("check").out.contains("--render"));
    let out = project.run_line(GATE).out;
    let listed = ["budget.yaml", "job.yaml", "pod.yaml", "values.yaml"].map(|name| out.contains(name));
    assert_eq!(listed, [false, false, true, true], "{out}");
}

#[test]
fn values_are_no_second_worker() {
    let project = Project::repository(&[
        CHART,
        (
            "chart/values.yaml",
            "connect:\n  image: debezium/connect:2.7\n  env: {BOOTSTRAP_SERVERS: 'kafka:9092'}\n",
        ),
    ]);
    assert!(project.run_line("guarantees").out.contains("task-producer"));
    project.write("chart/templates/_worker.tpl", "offset.storage.topic=offsets\nproducer.acks=1\n");
    assert!(!project.run_line("guarantees chart/values.yaml").out.contains("task-producer"));
}

#[test]
fn naming_an_overlay_checks_its_bases_and_components() {
    let gate = format!("{GATE} prod");
    for arguments in [&gate, "--fail-on-unchecked prod"] {
        assert_needs_rendering(&overlay("components: [../fast]"), arguments, "");
    }
    let project = overlay("");
    project.run_line(&gate).assert_status(0);
    project.write("base/app.yaml", project.read("base/app.yaml").replace("all", "'0'"));
    project.run_line(&gate).assert_status(1);
}

#[test]
fn a_kustomization_that_cannot_be_parsed_may_change_its_bases() {
    for arguments in [GATE, "--fail-on-unchecked"] {
        assert_needs_rendering(&overlay("patches: ["), arguments, "");
    }
}

#[test]
fn a_patch_is_new_only_if_a_deciding_value_changes() {
    for fields in [
        json_patch("replace", "env/1/value", "-1"),
        merge_patch(&format!("env: [{{name: LOG, value: debug}}, {{name: {ACKS}, value: -1}}]")),
        replacement(ACKS).replace("'1'", "'-1'"),
    ] {
        for gate in [GATE, "--fail-on-unchecked"] {
            let (project, file) = (overlay(&fields), "prod/kustomization.yaml");
            project.run_line(&format!("{gate} --baseline known.json --write-baseline"));
            project.commit();
            for (old, new, status) in [("debug", "warn", 0), ("-1", "0", 1)] {
                project.write(file, format!("\n{}", project.read(file).replace(old, new)));
                for base in ["--diff-base HEAD", "--baseline known.json"] {
                    assert_eq!(
                        project.run_line(&format!("{gate} {base}")).status,
                        status,
                        "{fields} {gate} {base}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_patch_of_a_written_setting_is_no_second_client() {
    let report = overlay(&json_patch("replace", "env/1/value", "1")).json("guarantees");
    let paths: Vec<_> = report["clients"].as_array().unwrap().iter().map(|client| &client["path"]).collect();
    assert_eq!(paths, ["base/app.yaml"]);
}

#[test]
fn an_unused_patch_is_listed() {
    let project = overlay("");
    project.write("prod/old.yaml", "- {op: add, path: /spec/config/producer.acks, value: 1}\n");
    assert!(project.run_line("--fail-on-unchecked --format concise").out.contains("no kustomization uses"));
}

#[test]
fn a_new_release_of_a_worker_affects_only_defaults() {
    let worker = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nmetadata: {name: a}\nspec:\n  \
        version: 3.9.1\n  image: example/connect:1\n  bootstrapServers: kafka:9092\n  config:\n    group.id: a\n";
    for fields in [
        "patches: [{target: {name: a}, patch: '[{op: replace, path: /spec/version, value: 2.8.0}]'}]",
        "images: [{name: example/connect, newTag: '2'}]",
    ] {
        let project = overlay(fields);
        project.write("base/app.yaml", worker);
        assert_needs_rendering(&project, GATE, fields);
        project.write("base/app.yaml", format!("{worker}    producer.acks: all\n"));
        assert_eq!(project.run_line(GATE).status, 0, "{fields}");
    }
}
