//! How `--render` runs the programs: isolation, limits, failures, and tracing a value to its line.

use std::{
    fs,
    net::TcpListener,
    os::unix::{fs::symlink, process::ExitStatusExt},
    process::Command,
    sync::mpsc,
    thread,
};

use super::programs::Programs;
use crate::project::{PRODUCER, Project, Run};

const ARGUMENTS: &[&str] = &["check", "--render", "--client", "3.9.1", "--format", "json"];
const CHART: &str = "apiVersion: v2\nname: orders\nversion: 1.0.0\n";
const FROM_VALUES: &str = "{{ .Values.acks | quote }}";

/// Returns a Deployment with a producer. The value of `acks` is on line 15.
fn deployment(name: &str, acks: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
spec:
  template:
    spec:
      containers:
        - name: app
          image: example/app:1.4.0
          env:
            - name: SPRING_KAFKA_BOOTSTRAP_SERVERS
              value: kafka:9092
            - name: SPRING_KAFKA_PRODUCER_ACKS
              value: {acks}
"
    )
}

fn chart(acks: &str, values: &str) -> Project {
    Project::repository(&[
        ("chart/Chart.yaml", CHART),
        ("chart/values.yaml", values),
        ("chart/templates/app.yaml", &deployment("{{ .Release.Name }}", acks)),
    ])
}

fn overlay(acks: &str, rest: &str) -> Project {
    Project::repository(&[
        ("k8s/base/app.yaml", &deployment("orders", acks)),
        ("k8s/base/kustomization.yaml", "resources: [app.yaml]\n"),
        ("k8s/prod/kustomization.yaml", &format!("resources:\n- ../../k8s/base\n{rest}")),
    ])
}

fn render(project: &Project, programs: &Programs) -> Run {
    Run::of(project.command(ARGUMENTS).env("PATH", programs.path()), b"")
}

fn gaps(project: &Project, programs: &Programs) -> String {
    render(project, programs).completed().json()["not_checked"].to_string()
}

/// Returns the place of the only finding about `acks=1`.
#[track_caller]
fn place(project: &Project) -> String {
    let json = render(project, &Programs::new()).json();
    let findings = json["findings"].as_array().unwrap().iter();
    let found: Vec<_> = findings.filter(|finding| finding["rule"] == "idempotence-silently-off").collect();
    assert_eq!(found.len(), 1, "{json:#}");
    format!("{}:{}", found[0]["path"].as_str().unwrap(), found[0]["line"])
}

#[test]
fn only_a_needed_program_must_be_installed() {
    let run = |project: &Project| Run::of(project.command(ARGUMENTS).env("PATH", ""), b"");
    for (project, name) in [(chart("all", ""), "helm"), (overlay("all", ""), "kustomize")] {
        let run = run(&project);
        assert_eq!((run.status, run.err.matches("--render").count()), (2, 1));
        assert!(run.err.contains(&format!("install {name}")), "{}", run.err);
    }
    run(&Project::with(&[("producer.properties", PRODUCER)])).assert_status(0);
}

#[test]
fn a_failed_render_only_fails_the_gate_if_the_chart_mentions_kafka() {
    let programs = Programs::scripted("echo 'Error: invalid' >&2; exit 1");
    for (prefix, status) in [("SPRING_KAFKA", 1), ("SHOP", 0)] {
        let project = chart("all", "");
        let template = deployment("orders", "all").replace("SPRING_KAFKA", prefix);
        let template = template.replace("kafka:9092", "a").replace("BOOTSTRAP_SERVERS", "HOST");
        project.write("chart/templates/app.yaml", template.replace("SHOP_PRODUCER_ACKS", "SHOP_REGION"));
        project.write("billing/producer.properties", "bootstrap.servers=k:1\nacks=all\n");
        let mut command = project.command(ARGUMENTS);
        let run = Run::of(command.args(["--require", "acks-all"]).env("PATH", programs.path()), b"");
        assert_eq!(run.status, status, "{}", run.out);
    }
}

#[test]
fn relative_path_entries_are_ignored() {
    let (project, programs) = (chart("all", ""), Programs::new());
    symlink(programs.directory(), project.path().join("bin")).unwrap();
    let run = Run::of(project.command(ARGUMENTS).env("PATH", "bin:./bin:"), b"");
    assert_eq!((run.status, programs.calls()), (2, 0));
}

#[test]
fn programs_get_a_temporary_copy_and_no_environment() {
    let (project, temporary) = (chart("all", ""), Project::new());
    let programs = Programs::scripted(
        r#"touch chart/written; echo "Error: saw <$KUBECONFIG$(ls -A "$HOME")$(ls -A "$1")> in $PWD/chart" >&2; exit 1"#,
    );
    let mut command = project.command(ARGUMENTS);
    command.env("PATH", programs.path()).env("TMPDIR", temporary.path());
    let run = Run::of(command.env("KUBECONFIG", "cluster").env("HOME", project.path()), b"");
    assert!(run.out.contains("saw <> in chart"), "{}", run.out);
    assert!(!project.path().join("chart/written").exists());
    assert_eq!(fs::read_dir(temporary.path()).unwrap().count(), 0);
}

#[test]
fn an_interrupted_run_removes_its_copies() {
    let (project, temporary) = (chart("all", ""), Project::new());
    let programs = Programs::scripted("kill $PPID; exec sleep 60");
    let mut command = project.command(ARGUMENTS);
    let output = command.env("PATH", programs.path()).env("TMPDIR", temporary.path()).output().unwrap();
    assert_eq!(output.status.signal(), Some(15));
    assert_eq!(fs::read_dir(temporary.path()).unwrap().count(), 0);
}

#[test]
fn names_do_not_become_arguments() {
    let project = chart(FROM_VALUES, "acks: all\n");
    project.write("chart/Chart.yaml", CHART.replace("orders", "--Help"));
    project.write("chart/values-a,b $(c).yaml", "acks: 1\n");
    fs::rename(project.path().join("chart"), project.path().join("--version")).unwrap();
    assert_eq!(place(&project), "--version/values-a,b $(c).yaml:1");
}

#[test]
fn links_stay_inside_the_project() {
    let outside = Project::with(&[("note.txt", "text")]);
    for (target, calls) in [
        (outside.path().join("note.txt"), 0),
        ("../../.git/note.txt".into(), 0),
        ("../../note.txt".into(), 1),
    ] {
        let (project, programs) = (chart("all", ""), Programs::new());
        project.write(".git/note.txt", "text");
        project.write("note.txt", "text");
        symlink(target, project.path().join("chart/templates/NOTES.txt")).unwrap();
        let gaps = gaps(&project, &programs);
        assert_eq!((programs.calls(), gaps.contains("outside the project")), (calls, calls == 0), "{gaps}");
    }
}

#[test]
fn input_and_output_are_limited() {
    let (project, programs) = (chart("all", ""), Programs::scripted("exec yes"));
    assert!(gaps(&project, &programs).contains("16 MiB of output"));
    for index in 0..5 {
        fs::File::create(project.path().join(format!("chart/templates/{index}.bin")))
            .unwrap()
            .set_len(15 << 20)
            .unwrap();
    }
    assert!(gaps(&project, &programs).contains("64 MiB of input"));
    assert_eq!(programs.calls(), 1);
}

#[test]
fn causes_have_no_secrets_or_scratch_paths() {
    let range = "{{ range .Values.db.pw }}{{ end }}";
    let (dependent, named) =
        (chart("all", "existingSecret: postgresql\n"), chart("all", "cluster: kafka-1\n"));
    dependent
        .write("chart/Chart.yaml", format!("{CHART}dependencies: [{{name: postgresql, version: 1.0.0}}]\n"));
    named.write("chart/templates/kafka-1-secret.yaml", "{{ .Values.a.b }}");
    let latin1 = overlay("all", "secretGenerator: [{name: a, envs: [a.env]}]\n");
    latin1.write("k8s/prod/a.env", b"X=hunter\xe9\n");
    for (project, cause) in [
        (latin1, "invalid utf8 bytes"),
        (dependent, "`helm dependency build` to get the charts postgresql"),
        (named, "templates/kafka-1-secret.yaml:1"),
        (chart("all", "password: *hunter2@x\n"), "unknown anchor"),
        (chart("{{ tpl .Values.password . }}", "password: a{{hunter2|b\n"), "not defined"),
        (overlay("*hunter2", ""), "unknown anchor"),
        (chart(range, "db: {pw: hunter2}\n"), "can't iterate over [hidden]"),
        (chart("{{ fail .Values.password }}", "password: hunter\n"), "orders/templates/app.yaml:15"),
        (chart("{{ fail (b64enc .Values.password) }}", "password: hunter2\n"), "): [hidden]"),
        (chart("{{ fail (toJson .Values) }}", "a: hunter\n"), "execution error"),
        (chart("{{ required \"set a password\" .Values.password }}", "log: error\n"), "set a password"),
        (
            overlay("all", "secretGenerator:\n- name: a\n  literals: [x=hunter, hunter3]\n"),
            "expected key=value",
        ),
        (overlay("all", "patches:\n- patch: 'x: hunter'\n"), "PatchTransformer"),
        (overlay("a: b", ""), "../base"),
    ] {
        let gaps = gaps(&project, &Programs::new());
        assert!(gaps.contains(cause), "{cause}: {gaps}");
        assert!(!["hunter", "ackward-render", ".tmp"].iter().any(|text| gaps.contains(text)), "{gaps}");
    }
}

#[test]
fn nothing_is_fetched() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let (sender, connections) = mpsc::channel();
    thread::spawn(move || listener.incoming().try_for_each(|_stream| sender.send(())));

    let (schema, dependency) = (chart("all", ""), chart("all", ""));
    schema.write("chart/values.schema.json", format!(r#"{{"$ref": "{url}/schema.json"}}"#));
    dependency.write(
        "chart/Chart.yaml",
        format!("{CHART}dependencies:\n- {{name: a, version: 1.0.0, repository: '{url}'}}\n"),
    );
    // The port differs between runs, so these renders have no recording.
    let real = Programs::real_directory();
    let programs = Programs::scripted(&match &real {
        Some(real) => format!("PATH=$1; shift; exec '{}/helm' \"$@\"", real.display()),
        None => "echo \"$*\" | grep -q -e --skip-schema-validation".to_owned(),
    });
    assert!(!gaps(&schema, &programs).contains("failed"));
    assert_eq!(programs.calls(), 1);
    render(&dependency, &programs).completed();

    for reference in [
        "- URL/a.yaml",
        "components: ['URL/a/b.git']",
        "patches: [{path: 'URL/a.yaml'}]",
        "Patches: [{PATH: 'URL/a.yaml'}]",
        "patchesStrategicMerge: ['URL/a.yaml']",
        "configMapGenerator: [{name: a, files: ['a=URL/a']}]",
        "secretGenerator: [{name: a, envs: ['URL/a']}]",
        "replacements: [{path: 'URL/a.yaml'}]",
        "openapi: {path: 'URL/a.json'}",
        "crds: ['URL/a.json']",
        "configurations: ['URL/a.yaml']",
        "transformers:\n- |\n  apiVersion: builtin\n  kind: PatchTransformer\n  metadata: {name: a}\n  path: URL/a.yaml",
    ] {
        let programs = Programs::new();
        let gaps = gaps(&overlay("all", &reference.replace("URL", &url)), &programs);
        assert!(programs.calls() == 0 && gaps.contains("k8s/prod"), "{reference}: {gaps}");
    }
    assert_eq!(connections.try_iter().count(), 0);

    // Without ackward, both programs do connect to the listener.
    if let Some(real) = real {
        let remote = overlay("all", &format!("- {url}/a.yaml"));
        for (name, arguments, project) in
            [("helm", ["template", "./chart"], schema), ("kustomize", ["build", "k8s/prod"], remote)]
        {
            let mut command = Command::new(real.join(name));
            command.env_clear().env("HOME", project.path()).current_dir(project.path());
            command.args(arguments).output().unwrap();
            assert_ne!(connections.try_iter().count(), 0, "{name}");
        }
    }
}

#[test]
fn the_release_is_named_after_the_chart() {
    let (project, programs) = (chart("all", ""), Programs::new());
    let run =
        Run::of(project.command(&["guarantees"]).args(&ARGUMENTS[1..]).env("PATH", programs.path()), b"");
    assert!(run.out.contains("orders") && !run.out.contains("release-name"), "{}", run.out);
    assert_eq!(programs.calls(), 1);
}

#[test]
fn a_refused_link_is_not_quoted() {
    let outside = Project::with(&[("app.yaml", &deployment("private", "\"1\""))]);
    for (project, link) in [
        (chart("all", ""), "chart/templates/other.yaml"),
        (overlay("all", "- https://example.invalid/a\n- other.yaml\n"), "k8s/prod/other.yaml"),
        (overlay("all", "patches: [{path: other.yaml}]\n"), "k8s/prod/other.yaml"),
    ] {
        symlink(outside.path().join("app.yaml"), project.path().join(link)).unwrap();
        let run = render(&project, &Programs::new());
        assert_eq!(run.findings(), [""; 0], "{link}");
        assert!(run.out.contains("cannot be rendered") && !run.out.contains("private"), "{}", run.out);
    }
}

fn require_acks(acks: &str) -> Run {
    let (project, programs) = (chart(acks, "extra:\n- {name: KAFKA_ACKS, value: '1'}\n"), Programs::new());
    project.write(
        "chart/templates/_helpers.tpl",
        r#"{{ define "outer" }}{{ include "level" . }}{{ end }}
{{ define "level" }}{{ if .Release.IsInstall }}all{{ else }}1{{ end }}{{ end }}"#,
    );
    let mut command = project.command(ARGUMENTS);
    let run = Run::of(command.args(["--require", "acks-all"]).env("PATH", programs.path()), b"");
    // A varying template costs one more render, which shows whether it has any output.
    assert!(programs.calls() <= 2, "{acks}");
    run
}

#[test]
fn a_varying_setting_never_passes() {
    for (acks, is_gap) in [
        (r#"{{ index (list "all" "1") (randInt 0 2) | quote }}"#, false),
        (r#"{{ ternary "1" "all" $.Release.IsUpgrade }}"#, false),
        (r#"{{ include "outer" . }}"#, false),
        (r#"{{ ternary "1" "all" (eq .Release.Namespace "prod") }}"#, false),
        (r#"{{ if .Capabilities.APIVersions.Has "a/v1" }}1{{ else }}all{{ end }}"#, true),
        (r#"{{ if eq (now | date "2006") "2000" }}1{{ else }}all{{ end }}"#, true),
        (
            "all\n{{ $old := lookup `v1` `Secret` `a` `b` }}\n{{ if $old.data }}{{ toYaml .Values.extra }}{{ end }}",
            true,
        ),
    ] {
        let run = require_acks(acks);
        assert_eq!((run.status, run.out.contains("depend on chance")), (1, is_gap), "{acks}: {}", run.out);
        assert_eq!(run.out, require_acks(acks).out);
    }
}

#[test]
fn a_varying_variable_with_any_name_is_not_checked() {
    for lines in [
        "{{ range $k, $v := (lookup `v1` `ConfigMap` `a` `b`).data }}\n- name: {{ $k }}\n  value: {{ $v }}\n{{ end }}",
        "- name: MODE\n  value: {{ if .Release.IsUpgrade }}1{{ else }}all{{ end }}",
        "{{ include `variables` (dict `old` .Release.IsUpgrade) | nindent 12 }}",
    ] {
        let run = require_acks(&format!("all\n{lines}").replace('\n', "\n            "));
        assert!(run.status == 1 && run.out.contains("depend on chance"), "{lines}: {}", run.out);
    }
}

#[test]
fn a_varying_block_of_literal_text_is_ignored_unless_it_may_configure_a_client() {
    for (lines, is_gap) in [
        ("- name: FONT_DIR\n  value: /tmp/fonts", false),
        ("- name: FONT_DIR\n  value: {{ .Values.fonts }}", true),
        ("- name: ORDERS_ACKS\n  value: '1'", true),
        ("- name: SPRING_PROFILES_ACTIVE\n  value: quick", true),
    ] {
        let block =
            format!("all\n{{{{- if .Capabilities.APIVersions.Has `a/v1` }}}}\n{lines}\n{{{{- end }}}}");
        let run = require_acks(&block.replace('\n', "\n            "));
        assert_eq!(
            (run.status == 1, run.out.contains("depend on chance")),
            (is_gap, is_gap),
            "{lines}: {}",
            run.out
        );
    }
}

#[test]
fn a_varying_value_is_followed_through_a_secret_and_into_a_workload() {
    let secret = "apiVersion: v1\nkind: Secret\ndata:\n  mode: {{ .Release.IsUpgrade | ternary `1` `all` | b64enc }}\n";
    let workload = "{{ define `pod` }}\nspec:\n  containers: {{ .old }}\n{{ end }}\n\
                    {{ include `pod` (dict `old` .Release.IsUpgrade) }}\n";
    for template in [secret, workload] {
        let project = chart("all", "");
        project.write("chart/templates/other.yaml", template);
        let run = render(&project, &Programs::new());
        assert!(run.out.contains("depend on chance"), "{template}: {}", run.out);
    }
}

fn package(files: &[(&str, &str)]) -> Vec<u8> {
    let mut package =
        tar::Builder::new(flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::none()));
    for (name, text) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        package.append_data(&mut header, name, text.as_bytes()).unwrap();
    }
    package.into_inner().unwrap().finish().unwrap()
}

#[test]
fn a_disabled_client_of_a_packaged_subchart_is_listed() {
    let template = format!("{{{{ if .Values.enabled }}}}\n{}\n{{{{ end }}}}", deployment("sub", "all"));
    let manifest = "apiVersion: v2\nname: sub\nversion: 1.0.0\n";
    let bytes = package(&[("sub/Chart.yaml", manifest), ("sub/templates/app.yaml", &template)]);
    for is_enabled in [false, true] {
        let project = chart("all", &format!("sub: {{enabled: {is_enabled}}}\n"));
        project.write("chart/charts/sub.tgz", &bytes);
        let run = render(&project, &Programs::new());
        assert_eq!(run.out.contains("exclude the package"), !is_enabled, "{}", run.out);
    }
}

#[test]
fn a_packaged_subchart_is_inspected() {
    let bytes =
        package(&[("sub/templates/map.yaml", "{{ if .Release.IsUpgrade }}\nKAFKA_ACKS: 1\n{{ end }}")]);
    for (bytes, cause) in [(&bytes[..], "map.yaml:1"), (&bytes[..20], "cannot unpack")] {
        let project = chart("all", "");
        project.write("chart/charts/sub.tgz", bytes);
        let run = render(&project, &Programs::new());
        assert!(run.out.contains(cause), "{}", run.out);
    }
}

#[test]
fn varying_credentials_ids_and_annotations_pass() {
    let run = require_acks(
        r#"all {{/* for now */}}
            {{- if not (lookup "v1" "Secret" "a" "b") }}
            - name: SPRING_KAFKA_SSL_KEY_PASSWORD
              value: p{{ randAlphaNum 9 }}
            {{- end }}
            - name: SPRING_KAFKA_CLIENT_ID
              value: "app-{{ uuidv4 }}"
    metadata:
      annotations:
        restarted: {{ now | quote }}"#,
    );
    assert_eq!(run.status, 0, "{}", run.out);
}

#[test]
fn a_value_that_also_adds_lines_is_traced() {
    let acks = "{{ quote .Values.acks }}\n{{- if eq .Values.acks `1` }}\n  replicas: 2\n{{- end }}";
    assert_eq!(place(&chart(acks, "acks: '1'\n")), "chart/values.yaml:1");
}

#[test]
fn a_dropped_key_has_its_line() {
    let project = chart("all", "");
    project.write(
        "chart/templates/app.yaml",
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nmetadata: {name: w}\nspec:\n  \
         bootstrapServers: k:9092\n  config:\n    group.id: g\n    plugin.path: /p\n",
    );
    let json = render(&project, &Programs::new()).json();
    assert_eq!(json["findings"][0]["line"], 8, "{json:#}");
}

#[test]
fn a_value_is_traced_past_lines_that_only_look_alike() {
    let values = "unused:\n  producerAcks: 1\nreplicas: 1\nlevel: 1\n";
    assert_eq!(place(&chart("{{ .Values.level | int | quote }}", values)), "chart/values.yaml:4");
    assert_eq!(place(&chart("\"1\"", values)), "chart/templates/app.yaml:15");
    assert_eq!(place(&overlay("\"1\"", "")), "k8s/base/app.yaml:15");
    let patch = "patches:\n- target: {kind: Deployment}\n  patch: |-\n    \
                 - {op: replace, path: /spec/template/spec/containers/0/env/1/value, value: \"1\"}\n";
    assert_eq!(place(&overlay("\"1\"", patch)), "k8s/prod/kustomization.yaml:6");
}

#[test]
fn a_computed_value_has_no_line() {
    let place = place(&chart("{{ sub .Values.copies .Values.acks | quote }}", "copies: 2\nacks: 1\n"));
    assert!(place.starts_with("chart/Chart.yaml"), "{place}");
}

#[test]
fn a_varying_choice_is_ignored_if_its_template_has_no_output() {
    let choice = "{{ if .Capabilities.APIVersions.Has `a/v1` }}KAFKA_ACKS: '1'{{ end }}";
    let resource = format!(
        "{{{{ if .Values.on }}}}\napiVersion: v1\nkind: ConfigMap\ndata:\n  {choice}\n{{{{ end }}}}\n"
    );
    let helper = format!("{{{{ define `data` }}}}{choice}{{{{ end }}}}\n");
    let user =
        "{{ if .Values.on }}\napiVersion: v1\nkind: ConfigMap\ndata:\n  {{ include `data` . }}\n{{ end }}\n";
    for files in [&[("other.yaml", &*resource)][..], &[("_helpers.tpl", &helper), ("other.yaml", user)]] {
        for is_on in [false, true] {
            let project = chart("all", &format!("\"on\": {is_on}\n"));
            for (name, text) in files {
                project.write(&format!("chart/templates/{name}"), text);
            }
            assert_eq!(gaps(&project, &Programs::new()).contains("depend on chance"), is_on, "{files:?}");
        }
    }
}

#[test]
fn an_excluded_resource_is_left_out_of_a_render_unless_its_whole_base_is_excluded() {
    for (pattern, count) in [("k8s/base/app.yaml", 0), ("k8s/base/", 1)] {
        let project = overlay("'1'", "");
        project.write("ackward.toml", format!("exclude = ['{pattern}']\n"));
        let report = render(&project, &Programs::new()).json();
        let findings = report["findings"].as_array().unwrap().iter();
        assert_eq!(
            findings.filter(|one| one["rule"] == "idempotence-silently-off").count(),
            count,
            "{pattern}"
        );
    }
}

#[test]
fn a_varying_variable_makes_the_placeholder_that_it_fills_unknown() {
    for (variable, status) in [("DURABILITY", 1), ("FONT", 0)] {
        let project = Project::repository(&[
            ("src/main/resources/application.properties", "spring.kafka.producer.acks=${DURABILITY:all}\n"),
            ("chart/Chart.yaml", CHART),
        ]);
        project.write(
            "chart/templates/a.yaml",
            format!(
                "apiVersion: v1\nkind: Pod\nmetadata: {{name: a}}\nspec:\n  containers:\n  - name: a\n    image: a\n    env:\n\
                 {{{{- if .Capabilities.APIVersions.Has \"m/v1\" }}}}\n    - {{name: {variable}, value: \"1\"}}\n{{{{- end }}}}\n"
            ),
        );
        let programs = Programs::new();
        let mut command =
            project.command(&["check", "--render", "--client", "3.9.1", "--require", "acks-all"]);
        assert_eq!(Run::of(command.env("PATH", programs.path()), b"").status, status, "{variable}");
    }
}
