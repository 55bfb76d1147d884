//! `--render`: each values file and overlay is an environment of the same service.

use serde_json::{Value, json};

use super::programs::Programs;
use crate::project::{Project, Run};

const DEPLOYMENT: &str = "apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  template:
    spec:
      containers:
        - name: orders
          image: example/orders:1
          env:
            - name: SPRING_KAFKA_PRODUCER_ACKS
              value: all
";
const PATCH: &str = "resources: [../base]
namePrefix: prod-
patches:
  - target: {kind: Deployment}
    patch: |-
      - {op: replace, path: /spec/template/spec/containers/0/env/0/value, value: \"1\"}
";
const TEMPLATE: &str = "chart/templates/app.yaml";
const GATE: &str = "check --require acks-all";

struct Repository(Project, Programs);

impl Repository {
    /// Creates a chart whose template computes `acks` with `expression`. Only prod overrides the value.
    fn chart(expression: &str) -> Self {
        let files = [
            ("chart/Chart.yaml", "apiVersion: v2\nname: orders\nversion: 1.0.0\n"),
            ("chart/values.yaml", "level: all\n"),
            ("chart/values-dev.yaml", "replicas: 1\n"),
            ("chart/values-prod.yaml", "token: hunter2\nlevel: \"1\"\n"),
            (TEMPLATE, &DEPLOYMENT.replace("all", &format!("{{{{ {expression} | quote }}}}"))),
        ];
        Self(Project::repository(&files), Programs::new())
    }

    fn overlays() -> Self {
        let files = [
            ("base/app.yaml", DEPLOYMENT),
            ("base/kustomization.yaml", "resources: [app.yaml]\n"),
            ("dev/kustomization.yaml", "resources: [../base]\n"),
            ("perf/kustomization.yaml", "resources: [../base]\n"),
            ("prod/kustomization.yaml", PATCH),
        ];
        Self(Project::repository(&files), Programs::new())
    }

    fn run(&self, line: &str) -> Run {
        let args: Vec<_> = line.split(' ').chain(["--render", "--client", "3.9.1"]).collect();
        let run = Run::of(self.0.command(&args).env("PATH", self.1.path()), b"");
        for text in [&run.out, &run.err] {
            assert!(!text.contains('‹') && !text.contains("hunter2"), "{text}");
        }
        run
    }

    #[track_caller]
    fn assert_status(&self, line: &str, status: i32) -> String {
        let run = self.run(line);
        let text = run.out + &run.err;
        assert_eq!(run.status, status, "{text}");
        text
    }

    /// Returns the id, the environments and `acks-all` of each row.
    fn rows(&self, path: &str) -> Value {
        let json = self.run(&format!("guarantees --format json {path}")).json();
        let rows = json["clients"].as_array().unwrap().iter();
        rows.map(|row| json!([row["id"], row["environments"], row["guarantees"]["acks-all"]])).collect()
    }

    /// Asserts that `rule` has one finding, and returns it as `path:line: message`.
    #[track_caller]
    fn finding(&self, line: &str, rule: &str) -> String {
        let json = self.run(&format!("{line} --format json")).json();
        let found: Vec<_> =
            json["findings"].as_array().unwrap().iter().filter(|one| one["rule"] == rule).collect();
        let [one] = found[..] else { panic!("{json:#}") };
        assert!(one["fix"].is_null());
        format!("{}:{}: {}", one["path"].as_str().unwrap(), one["line"], one["message"].as_str().unwrap())
    }

    fn require(&self, selector: &str) {
        self.0.write("ackward.toml", format!("[[require]]\n{selector}\nguarantees = [\"acks-all\"]\n"));
    }
}

#[track_caller]
fn assert_between(text: &str, start: &str, end: &str) {
    assert!(text.starts_with(start) && text.ends_with(end), "{text}");
}

#[test]
fn environments_share_an_id_and_equal_rows_merge() {
    let (id, chart) = ("orders/producer/container orders", Repository::chart(".Values.level"));
    assert_eq!(chart.rows("."), json!([[id, ["default", "dev"], true], [id, ["prod"], false]]));
    assert_eq!(chart.rows(TEMPLATE), chart.rows("."));
    assert_eq!(chart.rows("chart/values-prod.yaml"), json!([[id, ["prod"], false]]));
    let overlays = Repository::overlays();
    assert_eq!(overlays.rows("."), json!([[id, ["dev", "perf"], true], [id, ["prod"], false]]));
    assert_eq!(overlays.rows("base/app.yaml"), overlays.rows("."));
}

#[test]
fn a_finding_points_at_the_deciding_line_and_names_its_environments() {
    let (chart, rule) = (Repository::chart(".Values.level"), "requirement-not-met");
    assert_between(&chart.finding(GATE, rule), "chart/values-prod.yaml:2:", "in environment prod");
    assert!(chart.assert_status(GATE, 1).contains("level: \"1\""));
    for format in ["sarif", "github", "gitlab", "junit", "checkstyle", "rdjson", "markdown"] {
        chart.assert_status(&format!("{GATE} --verbose --format {format}"), 1);
    }
    let overlays = Repository::overlays();
    assert_between(&overlays.finding(GATE, rule), "prod/kustomization.yaml:6:", "in environment prod");
    overlays.0.write("prod/kustomization.yaml", "resources: [../base]\n");
    overlays.0.write("base/app.yaml", DEPLOYMENT.replace("all", "\"0\""));
    assert_between(&overlays.finding(GATE, rule), "base/app.yaml:13:", "environments dev, perf and prod");
}

#[test]
fn a_computed_value_is_quoted_at_the_chart() {
    let finding = Repository::chart("sub 9 8").finding(GATE, "requirement-not-met");
    assert_between(&finding, "chart/Chart.yaml:", "in environments default, dev and prod");
    assert!(
        finding.contains("`SPRING_KAFKA_PRODUCER_ACKS=1` in the rendered Deployment orders"),
        "{finding}"
    );
}

#[test]
fn requirements_select_environments_by_name_and_path() {
    let overlays = Repository::overlays();
    for (selector, status) in [
        ("profiles = ['perf']", 0),
        ("profiles = ['prod']", 1),
        ("paths = ['dev/**']", 0),
        ("paths = ['base/app.yaml']", 1),
        ("services = ['orders']", 1),
    ] {
        overlays.require(selector);
        let text = overlays.assert_status("check --ignore idempotence-silently-off", status);
        assert_eq!(text.contains("requirement-not-met"), status == 1, "{text}");
    }
    let chart = Repository::chart(".Values.level");
    chart.require("profiles = ['prod']");
    chart.0.write("chart/values.yaml", "level: \"0\"\n");
    chart.0.write("chart/values-prod.yaml", "level: all\n");
    chart.0.write("chart/values-prod-eu.yaml", "replicas: 2\n");
    assert_between(
        &chart.finding("check", "requirement-not-met"),
        "chart/values.yaml:1",
        "environment prod-eu",
    );
}

#[test]
fn added_comments_suppress_findings() {
    for repository in
        [Repository::chart(".Values.level"), Repository::chart("sub 9 8"), Repository::overlays()]
    {
        let rows = repository.rows(".");
        repository.assert_status(&format!("{GATE} --fix --unsafe-fixes"), 1);
        repository.assert_status(&format!("{GATE} --add-suppressions=metrics"), 0);
        repository.assert_status(GATE, 0);
        assert_eq!(repository.rows("."), rows);
    }
}

#[test]
fn a_comment_stays_outside_a_json_patch() {
    let patch = "patch: |-\n      [\n        {\n          \"op\": \"replace\",\n          \
                 \"path\": \"/spec/template/spec/containers/0/env/0/value\",\n          \
                 \"value\": \"1\"\n        }\n      ]\n";
    let (overlays, name) = (Repository::overlays(), "prod/kustomization.yaml");
    overlays.0.write(
        name,
        format!("resources: [../base]\npatches:\n  - target: {{kind: Deployment}}\n    {patch}"),
    );
    let rows = overlays.rows(".");
    overlays.assert_status(GATE, 1);
    overlays.assert_status(&format!("{GATE} --add-suppressions=metrics"), 0);
    assert!(overlays.0.read(name).ends_with(patch), "{}", overlays.0.read(name));
    assert_eq!(overlays.rows("."), rows);
}

#[test]
fn a_baseline_covers_neither_another_value_nor_another_environment() {
    let (chart, check) = (Repository::chart(".Values.level"), format!("{GATE} --baseline=known.json"));
    chart.0.write("chart/values.yaml", "level: \"1\"\n");
    chart.0.write("chart/values-prod.yaml", "level: all\n");
    chart.run(&format!("{GATE} --write-baseline=known.json"));
    chart.assert_status(&check, 0);
    chart.0.write("chart/values.yaml", "level: \"0\"\n");
    chart.finding(&check, "requirement-not-met");
    chart.0.write("chart/values.yaml", "level: \"1\"\n");
    chart.0.write("chart/values-prod.yaml", "replicas: 2\n");
    chart.finding(&check, "requirement-not-met");
}

#[test]
fn the_base_revision_is_rendered_from_its_own_files() {
    let (chart, check) = (Repository::chart("include \"acks\" ."), "check --diff-base HEAD");
    let define = |text: &str| {
        chart.0.write("chart/templates/_acks.tpl", format!("{{{{ define \"acks\" }}}}{text}{{{{ end }}}}"));
    };
    define("all");
    chart.0.commit();
    chart.assert_status(check, 0);
    define("0");
    let text = chart.assert_status(&format!("{check} --format json"), 1);
    assert_eq!(text.matches("lost `acks-all`").count(), 1, "{text}");
    assert!(text.contains("environments default, dev and prod) lost `acks-all`"), "{text}");
    define("{{ fail \"no acks\" }}");
    assert!(chart.finding(check, "guarantee-lost").contains("no acks"));
}

const DEPENDENT: &str = "apiVersion: v2\nname: orders\nversion: 1.0.0\ndependencies:\n  \
                         - {name: helpers, version: 1.0.0, repository: \"https://charts.example.test\"}\n";
const COMPARISONS: [&str; 2] = ["check --diff-base HEAD", "check --diff-base HEAD --tracked"];

/// Creates a chart with a remote dependency, which git ignores. Its prod environment never had `acks-all`.
fn chart_with_dependency(is_built: bool) -> Repository {
    let chart = Repository::chart(".Values.level");
    chart.0.write(".gitignore", "chart/charts/\n");
    chart.0.write("chart/Chart.yaml", DEPENDENT);
    chart.0.write("chart/Chart.lock", "digest: first\n");
    if is_built {
        let library = "apiVersion: v2\nname: helpers\nversion: 1.0.0\ntype: library\n";
        chart.0.write("chart/charts/helpers/Chart.yaml", library);
    }
    chart.0.commit();
    chart
}

#[test]
fn ignored_dependencies_are_used_on_both_sides() {
    let chart = chart_with_dependency(true);
    for check in COMPARISONS {
        chart.0.write("chart/values-dev.yaml", "replicas: 1\n");
        chart.assert_status(&format!("{check} --fail-on-unchecked"), 0);
        chart.0.write("chart/values-dev.yaml", "replicas: 2\n");
        chart.assert_status(&format!("{check} --fail-on-unchecked"), 0);
        chart.0.write("chart/values-dev.yaml", "level: \"0\"\n");
        let text = chart.assert_status(check, 1);
        assert!(text.contains("environment dev) lost `acks-all`"), "{text}");
    }
}

#[test]
fn changed_dependencies_are_a_gap() {
    for (file, text) in
        [("Chart.lock", "digest: second\n"), ("Chart.yaml", &DEPENDENT.replace("1.0.0,", "1.x,"))]
    {
        for check in COMPARISONS {
            let (chart, check) =
                (chart_with_dependency(true), &format!("{check} --ignore idempotence-silently-off"));
            chart.0.write(&format!("chart/{file}"), text);
            let json = chart.run(&format!("{check} --format json")).json();
            assert_eq!((&json["findings"], &json["not_checked"][0]["kind"]), (&json!([]), &json!("render")));
            assert!(chart.assert_status(check, 0).contains("other dependencies"));
            chart.finding(&format!("{check} --fail-on-unchecked"), "not-checked");
            chart.0.write("chart/values-dev.yaml", "level: \"0\"\n");
            assert!(chart.finding(check, "not-checked").starts_with("chart/Chart.yaml"));
        }
    }
}

#[test]
fn a_change_to_a_chart_that_never_renders_is_reported() {
    for check in COMPARISONS {
        let chart = chart_with_dependency(false);
        chart.0.write("producer.properties", "bootstrap.servers=kafka:9092\n");
        chart.0.git(&["add", "."]);
        chart.assert_status(check, 0);
        chart.0.write("chart/values-dev.yaml", "level: \"-1\"\n");
        assert!(chart.finding(check, "not-checked").contains("renders neither"));
        chart.finding(&format!("{check} chart/values-dev.yaml"), "not-checked");
        chart.0.git(&["add", "."]);
        chart.assert_status(&format!("{check} --add-suppressions=accepted"), 0);
    }
}

#[test]
fn deleting_an_environment_of_a_chart_that_never_renders_is_reported() {
    for check in COMPARISONS {
        let chart = chart_with_dependency(false);
        chart.0.git(&["rm", "chart/values-dev.yaml"]);
        assert!(chart.finding(check, "not-checked").contains("renders neither"));
    }
}

#[test]
fn the_base_revision_does_not_get_a_packaged_local_dependency() {
    let chart = Repository::chart("include \"acks\" .");
    let write_library = |directory: &str, acks: &str| {
        let manifest = "apiVersion: v2\nname: helpers\nversion: 1.0.0\ntype: library\n";
        let helper = format!("{{{{ define \"acks\" }}}}{acks}{{{{ end }}}}");
        chart.0.write(&format!("{directory}/Chart.yaml"), manifest);
        chart.0.write(&format!("{directory}/templates/_acks.tpl"), helper);
    };
    chart.0.write(".gitignore", "chart/charts/\n");
    chart.0.write("chart/Chart.yaml", DEPENDENT.replace("https://charts.example.test", "file://../helpers"));
    write_library("helpers", "all");
    chart.0.commit();
    write_library("helpers", "0");
    write_library("chart/charts/helpers", "0");
    for check in COMPARISONS {
        assert!(chart.assert_status(check, 1).contains("lost `acks-all`"));
    }
}

#[test]
fn tracked_ignores_an_untracked_values_file() {
    let chart = Repository::chart(".Values.level");
    chart.0.write("chart/values-prod.yaml", "level: all\n");
    chart.0.commit();
    chart.0.write("chart/values-mine.yaml", "level: \"0\"\n");
    chart.assert_status(GATE, 1);
    chart.assert_status(&format!("{GATE} --tracked --fail-on-unchecked"), 0);
}

#[test]
fn a_failed_render_fails_every_gate() {
    let overlays = Repository::overlays();
    overlays.0.write("prod/kustomization.yaml", "resources: [../base, missing.yaml]\n");
    overlays.assert_status("check", 0);
    overlays.finding("check --fail-on-unchecked", "not-checked");
    for selector in ["services = ['orders']", "profiles = ['prod']", "paths = ['base/**']"] {
        overlays.require(selector);
        assert_between(
            &overlays.finding("check", "requirement-not-proved"),
            "prod/kustomization.yaml",
            "prod",
        );
    }
}

#[test]
fn a_chart_that_needs_a_values_file_is_a_note() {
    let chart = Repository::chart("required \"give acks\" .Values.acks");
    chart.0.write("chart/values-prod.yaml", "acks: all\n");
    assert!(chart.finding(GATE, "requirement-not-proved").contains("give acks"));
    chart.0.write("chart/values-dev.yaml", "acks: all\n");
    assert!(chart.assert_status(&format!("{GATE} --fail-on-unchecked"), 0).contains("give acks"));
}

#[test]
fn a_chart_that_fails_keeps_its_written_mistakes() {
    let chart = Repository::chart("fail \"broken\"");
    chart.0.write("chart/templates/other.yaml", DEPLOYMENT.replace("all", "most"));
    assert!(chart.assert_status("check", 1).contains("chart/templates/other.yaml:1"));
}

#[test]
fn a_rendered_container_runs_its_module() {
    let chart = Repository::chart(".Values.level");
    chart.0.write(TEMPLATE, chart.0.read(TEMPLATE).replace("SPRING_KAFKA_PRODUCER_ACKS", "ORDER_ACKS"));
    chart.0.write("orders/pom.xml", "<project><artifactId>orders</artifactId></project>");
    chart.0.write(
        "orders/src/main/resources/application.properties",
        "spring.kafka.producer.acks=${ORDER_ACKS:all}\n",
    );
    let id = "orders/producer";
    assert_eq!(chart.rows("."), json!([[id, ["prod"], false], [id, ["default", "dev"], true]]));
    chart.require("paths = ['orders/**']");
    assert!(chart.finding("check", "requirement-not-met").ends_with("in environment prod"));
    chart.assert_status("check --verbose", 1);
}

#[test]
fn a_value_that_a_command_sets_overrides_the_render() {
    let container = DEPLOYMENT.split("            - name").next().unwrap();
    for (before, value, after, option) in [
        ("{{ if .Values.bus.optional }}", "{{ .Values.bus.optional }}", "{{ end }}", "optional=1"),
        ("{{ with .Values.bus.optional }}", "{{ . }}", "{{ end }}", "optional=1"),
        ("{{ with .Values.bus }}", "{{ .level }}", "{{ end }}", "level=1"),
        ("{{ $bus := .Values.bus }}", "{{ $bus.level }}", "", "level=1"),
        (
            "",
            "{{ include \"level\" . }}",
            "{{ define \"level\" }}{{ .Values.bus.level }}{{ end }}",
            "level=1",
        ),
        ("{{ if .Values.bus.fast }}", "1", "{{ end }}", "fast=true"),
        ("{{ if ne (toString .Values.bus.mode) \"fast\" }}{{ else }}", "1", "{{ end }}", "mode=fast"),
        ("{{ with .Values.log }}{{ end }}", "{{ tpl .Values.bus.level . }}", "", "level=1"),
    ] {
        for name in ["LEVEL", "SPRING_KAFKA_PRODUCER_ACKS"] {
            let template = format!(
                "{container}          - {{name: SPRING_KAFKA_CLIENT_ID, value: a}}\n{before}\n          - name: {name}\n            value: '{value}'\n{after}\n"
            );
            let project = Project::repository(&[
                ("chart/Chart.yaml", "apiVersion: v2\nname: orders\nversion: 1.0.0\n"),
                ("chart/values.yaml", "bus:\n  level: all\n"),
                (TEMPLATE, &template),
                ("orders/pom.xml", "<project><artifactId>orders</artifactId></project>"),
                (
                    "orders/src/main/resources/application.properties",
                    "spring.kafka.producer.acks=${LEVEL:all}\n",
                ),
                (
                    "deploy.sh",
                    "helm upgrade orders chart --set bus.level=all,bus.fast=false,bus.mode=safe,log=1\n",
                ),
            ]);
            let chart = Repository(project, Programs::new());
            chart.assert_status(GATE, 0);
            chart.0.write("deploy.sh", format!("helm upgrade orders chart --set bus.{option}\n"));
            assert!(chart.assert_status(GATE, 1).contains("deploy.sh:1"), "{template}");
        }
    }
}

#[test]
fn each_overlay_has_its_own_config_map() {
    let (id, overlays) = ("orders/producer/container orders", Repository::overlays());
    let start = DEPLOYMENT.split("env:").next().unwrap();
    overlays.0.write("base/app.yaml", format!("{start}envFrom: [{{configMapRef: {{name: kafka}}}}]\n"));
    for (name, acks) in [("dev", "all"), ("perf", "all"), ("prod", "1")] {
        let generator = format!("- name: kafka\n  literals: [SPRING_KAFKA_PRODUCER_ACKS={acks}]\n");
        overlays.0.write(
            &format!("{name}/kustomization.yaml"),
            format!("resources: [../base]\nconfigMapGenerator:\n{generator}"),
        );
    }
    assert_eq!(overlays.rows("."), json!([[id, ["dev", "perf"], true], [id, ["prod"], false]]));
}

#[test]
fn a_connector_keeps_a_worker_that_is_rendered() {
    let worker = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nmetadata:\n  name: main\n\
                  spec:\n  bootstrapServers: k:9092\n  config:\n    producer.acks: \"1\"\n";
    let connector = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\nmetadata:\n  name: cdc\n  \
                     labels: {strimzi.io/cluster: main}\nspec:\n  class: a.FileSourceConnector\n  config: {a: b}\n";
    let files = [
        ("cdc/connector.yaml", connector),
        ("connect/worker.yaml", worker),
        ("connect/kustomization.yaml", "resources: [worker.yaml]\n"),
    ];
    let repository = Repository(Project::repository(&files), Programs::new());
    assert_eq!(repository.rows(".")[0][2], false);
    let patch = PATCH
        .replace("base", "connect")
        .replace("namePrefix: prod-\n", "")
        .replace("Deployment", "KafkaConnect");
    let patch = patch.replace("template/spec/containers/0/env/0/value", "config/producer.acks");
    repository.0.write("dev/kustomization.yaml", &patch);
    repository.0.write("prod/kustomization.yaml", patch.replace("\"1\"", "all"));
    assert!(repository.finding("check --fail-on-unchecked", "not-checked").starts_with("cdc/connector.yaml"));
    assert_eq!(repository.rows(".")[0][2], Value::Null);
    assert!(repository.finding(GATE, "requirement-not-proved").contains("differs between environments"));
    repository.0.write("cdc/connector.yaml", connector.replace("a: b", "producer.override.acks: all"));
    assert_eq!(repository.rows(".")[0][2], true);

    let both = format!("{worker}    producer.enable.idempotence: true\n---\n{connector}");
    repository.0.write("connect/worker.yaml", both);
    let text = repository.assert_status(&format!("{GATE} --format concise dev"), 1);
    assert_eq!((text.matches("error[").count(), text.matches("environment dev").count()), (1, 1), "{text}");
}

#[test]
fn naming_a_module_checks_only_its_own_deployments() {
    let properties = "orders/src/main/resources/application.properties";
    for repository in [Repository::chart(".Values.level"), Repository::overlays()] {
        repository.0.write("orders/pom.xml", "<project><artifactId>orders</artifactId></project>");
        repository.0.write(properties, "spring.kafka.producer.acks=all\n");
        repository.0.write("other/app.yaml", DEPLOYMENT.replace("orders", "other").replace("all", "most"));
        repository.0.write("other/kustomization.yaml", "resources: [app.yaml]\n");
        repository.0.write("broken/kustomization.yaml", "resources: [missing.yaml]\n");
        for path in ["orders", properties] {
            let text = repository.assert_status(&format!("{GATE} --verbose --format concise {path}"), 1);
            assert!(text.contains("environment prod"), "{text}");
            assert!(["other/", "broken/", "--render"].iter().all(|word| !text.contains(word)), "{text}");
        }
        repository.0.write("broken/kustomization.yaml", "resources: [orders.yaml]\n");
        assert!(
            repository.finding(&format!("{GATE} orders"), "requirement-not-proved").starts_with("broken/")
        );
    }
}

#[test]
fn a_client_in_code_gets_the_variables_of_a_rendered_container() {
    let chart = Repository::chart(".Values.level");
    chart.0.write(TEMPLATE, chart.0.read(TEMPLATE).replace("SPRING_KAFKA_PRODUCER_ACKS", "ORDER_ACKS"));
    chart.0.write("orders/requirements.txt", "confluent-kafka==2.3.0\n");
    chart.0.write("orders/Dockerfile", "FROM python\n");
    let code = "import os\nfrom confluent_kafka import Producer\n\
                p = Producer({'bootstrap.servers': 'k:9092', 'acks': os.getenv('ORDER_ACKS', 'all')})\n";
    chart.0.write("orders/app.py", code);
    for path in [".", "orders/app.py"] {
        assert_between(
            &chart.finding(&format!("{GATE} {path}"), "requirement-not-met"),
            "",
            "in environment prod",
        );
    }
}

#[test]
fn a_service_declares_further_values_files() {
    let (id, chart) = ("orders/producer/container orders", Repository::chart(".Values.level"));
    chart.0.write(
        "ackward.toml",
        "[[service]]\nname = 'orders'\npaths = ['chart/**']\nvalues = ['envs/eu/values.yaml']\n",
    );
    let text = chart.assert_status("check --fail-on never", 0);
    assert!(text.contains("chart/Chart.yaml with envs/eu/values.yaml cannot be rendered"), "{text}");
    chart.0.write("envs/eu/values.yaml", "level: \"0\"\n");
    assert_eq!(chart.rows("envs"), json!([[id, ["eu"], false]]));
    assert_between(
        &chart.finding(&format!("{GATE} envs"), "requirement-not-met"),
        "envs/eu/values.yaml:1",
        "environment eu",
    );
}

#[test]
fn a_new_environment_is_compared_with_an_old_one() {
    for (repository, path, harmless, harmful) in [
        (Repository::chart(".Values.level"), "chart/values-eu.yaml", "replicas: 2\n", "level: \"1\"\n"),
        (Repository::overlays(), "prod-eu/kustomization.yaml", "resources: [../base]\n", PATCH),
    ] {
        if harmful == PATCH {
            repository.0.write("dev/kustomization.yaml", PATCH);
            repository.0.write("prod/kustomization.yaml", harmless);
        }
        repository.0.commit();
        for named in [".", path] {
            let check = format!("check --diff-base HEAD {named}");
            repository.0.write(path, harmless);
            repository.assert_status(&check, 0);
            repository.0.write(path, harmful);
            let text = repository.assert_status(&check, 1);
            assert!(text.contains("eu) lost `acks-all`"), "{text}");
        }
    }
}

#[test]
fn prod_selects_other_spellings_of_production() {
    let chart = Repository::chart(".Values.level");
    chart.require("profiles = ['prod']");
    chart.0.write("chart/values.yaml", "level: \"0\"\n");
    for name in ["prd", "prod", "prod2", "dev-producer"] {
        chart.0.write(&format!("chart/values-{name}.yaml"), "replicas: 2\n");
    }
    assert_between(&chart.finding("check", "requirement-not-met"), "", "environments prd, prod and prod2");
}

#[test]
fn failed_renders_share_a_note_and_do_not_advise_the_flag() {
    let chart = Repository::chart("fail \"broken\" .Values.level");
    let text = chart.assert_status("check --ignore idempotence-silently-off", 0);
    assert_eq!(text.matches("cannot be rendered: `helm template` failed").count(), 1, "{text}");
    assert!(text.contains("chart/Chart.yaml with chart/values-prod.yaml"), "{text}");
    for line in ["check --verbose --require idempotent", "check --format json", "guarantees --verbose"] {
        let Run { out, err, .. } = chart.run(line);
        assert!(!out.contains("--render") && !err.contains("--render"), "{out}{err}");
    }
}

#[test]
fn output_without_a_reader_stays_listed() {
    let chart = Repository::chart(".Values.level");
    chart.0.write(
        TEMPLATE,
        chart.0.read(TEMPLATE).replace("SPRING_KAFKA_PRODUCER_ACKS", "SHOP_BOOTSTRAP_SERVERS"),
    );
    assert!(chart.finding("check --fail-on-unchecked", "not-checked").contains("rendered Deployment orders"));
}

#[test]
fn disabling_idempotence_loses_no_transactions_that_were_never_set() {
    let files = [
        ("application.yml", "spring.kafka.producer.acks: all\n"),
        ("orders.yml", "spring.kafka.producer.retries: 5\n"),
    ];
    let served = Repository(Project::repository(&files), Programs::new());
    served.0.commit();
    served.0.write("application.yml", "spring.kafka.producer.acks: 0\n");
    let text = served.assert_status("check --diff-base HEAD --format concise", 1);
    assert!(text.contains("`idempotent`") && !text.contains("transactional"), "{text}");
}

#[test]
fn other_values_files_are_listed_if_they_may_change_a_client() {
    let inside = ["chart/values.eu.yaml", "chart/eu-values.yaml", "chart/examples/eu.yaml"];
    for file in
        inside.into_iter().chain(["values/eu.yaml", "staging.yaml", "a/b/c/d/eu.yaml", "envs/eu/orders.yaml"])
    {
        let (chart, gate) = (Repository::chart(".Values.level"), format!("{GATE} --format concise"));
        chart.0.write("chart/values-prod.yaml", "level: all\n");
        chart.0.write(file, "level: all\nreplicas: 2\n");
        chart.assert_status(&gate, 0);
        chart.0.write(file, "level: 0\n");
        for text in [chart.assert_status(&gate, 1), chart.0.run_line(&gate).out] {
            assert!(text.contains(file) && text.contains("[[service]] values"), "{text}");
        }
    }
}

#[test]
fn a_client_that_no_values_file_enables_is_listed() {
    let optional = |text: &str| format!("{{{{- if .Values.extra }}}}\n{text}{{{{- end }}}}\n");
    let extra = DEPLOYMENT.replace("orders", "extra");
    let sidecar = &extra[extra.find("        - name").unwrap()..];
    let (container, variables) = sidecar.split_once("env:").unwrap();
    let included = format!("{container}env: {{{{ include \"variables\" . }}}}\n");
    let beside_main = |text: &str| DEPLOYMENT.replace("orders", "main") + &optional(text);
    for template in [optional(&extra), beside_main(sidecar), beside_main(&included)] {
        let chart = Repository::chart("\"all\"");
        chart.0.write("chart/templates/extra.yaml", template);
        chart.0.write(
            "chart/templates/_env.tpl",
            format!("{{{{ define \"variables\" }}}}{variables}{{{{ end }}}}"),
        );
        chart.0.write("chart/templates/ingress.yaml", optional("apiVersion: v1\nkind: Ingress\n"));
        let finding = chart.finding(GATE, "requirement-not-proved");
        assert_between(&finding, "chart/templates/extra.yaml", "exclude the template");
        chart.assert_status("check --fail-on-unchecked", 1);
        chart.0.write("ackward.toml", "exclude = [\"chart/templates/extra.yaml\"]\n");
        chart.assert_status(GATE, 0);
        chart.0.write("ackward.toml", "");
        chart.0.write("chart/values-dev.yaml", "extra: true\n");
        chart.assert_status(GATE, 0);
        chart.assert_status(&format!("{GATE} chart/values-prod.yaml"), 0);
    }
}

#[test]
fn the_client_of_an_aliased_subchart_is_not_disabled() {
    let chart = Repository::chart("\"all\"");
    let dependency = "dependencies: [{name: worker, version: 1.0.0, alias: billing}]\n";
    chart.0.write("chart/Chart.yaml", chart.0.read("chart/Chart.yaml") + dependency);
    chart.0.write("chart/charts/sub/Chart.yaml", "apiVersion: v2\nname: worker\nversion: 1.0.0\n");
    chart.0.write("chart/charts/sub/templates/app.yaml", DEPLOYMENT.replace("orders", "{{ .Chart.Name }}"));
    chart.assert_status(GATE, 0);
}

#[test]
fn a_profile_that_selects_a_longer_environment_name_is_not_a_typo() {
    let chart = Repository::chart("\"all\"");
    let values = |name: &str| chart.0.path().join(format!("chart/values-{name}.yaml"));
    std::fs::rename(values("prod"), values("prod-eu")).unwrap();
    chart.require("profiles = [\"prod\"]");
    chart.assert_status("check", 0);
}

#[test]
fn local_dependencies_are_rendered_with_their_chart() {
    let chart = Repository::chart("include \"acks\" .");
    let uses =
        |name| format!("dependencies: [{{name: {name}, version: 1.0.0, repository: 'file://../{name}'}}]\n");
    let library = |name| format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\ntype: library\n");
    chart.0.write("chart/Chart.yaml", chart.0.read("chart/Chart.yaml") + &uses("a"));
    chart.0.write("a/Chart.yaml", library("a") + &uses("b"));
    chart.0.write("b/Chart.yaml", library("b"));
    chart.0.write("b/templates/_acks.tpl", "{{ define \"acks\" }}{{ .Values.level }}{{ end }}");
    for path in ["chart", "b"] {
        let text = chart.assert_status(&format!("{GATE} {path}"), 1);
        assert!(text.contains("chart/values-prod.yaml:2"), "{text}");
    }
}

#[test]
fn an_environment_that_names_no_stage_is_held_to_every_profile() {
    for (file, status) in [("common", 1), ("qa2-eu", 0)] {
        let chart = Repository::chart(".Values.level");
        chart.0.write("chart/values-prod.yaml", "level: all\n");
        chart.0.write(&format!("chart/values-{file}.yaml"), "level: \"1\"\n");
        chart.0.write("ackward.toml", "[[require]]\nprofiles = ['prod']\nguarantees = ['acks-all']\n");
        chart.assert_status("check --ignore idempotence-silently-off", status);
    }
}

#[test]
fn a_nested_list_of_values_files_is_one_environment() {
    let id = "orders/producer/container orders";
    for (files, prod) in [
        ("'chart/values-prod.yaml', 'chart/values-eu.yaml'", true),
        ("'chart/values-eu.yaml', 'chart/values-prod.yaml'", false),
    ] {
        let chart = Repository::chart(".Values.level");
        chart.0.write("chart/values-eu.yaml", "level: all\n");
        chart.0.write(
            "ackward.toml",
            format!("[[service]]\nname = 'orders'\npaths = ['chart/**']\nvalues = [[{files}]]\n"),
        );
        let expected = if prod {
            json!([[id, ["default", "dev", "prod"], true]])
        } else {
            json!([[id, ["default", "dev"], true], [id, ["prod"], false]])
        };
        assert_eq!(chart.rows("."), expected);
        assert_eq!(chart.rows("chart/values-eu.yaml"), json!([[id, ["prod"], prod]]));
    }
}
