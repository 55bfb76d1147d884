//! Tests of units, inputs and refusals. No program is started.

use std::{path::Path, sync::Arc};

use super::{RenderUnit, Tool, units_of};
use crate::{
    base::{source::slash_path, vfs::Memory},
    input::{
        assembly::{Files, NoProject},
        document::{Syntax, unparsed_document},
    },
};

const ROOT: &str = "/project";
const PROD: &str = "prod/kustomization.yaml";
const BASE: [(&str, &str); 2] = [("base/kustomization.yaml", "resources: [app.yaml]"), ("base/app.yaml", "")];

fn project(contents: &[(&str, &str)]) -> Files {
    let mut memory = Memory::default();
    for (name, text) in BASE.iter().chain(contents) {
        memory.insert(Path::new(ROOT).join(name), text);
    }
    Files::new(Arc::new(memory), ROOT.as_ref(), Arc::new(NoProject), |source| {
        unparsed_document(&source, Syntax::Yaml).into()
    })
}

fn units(file: &str, files: &Files) -> Vec<RenderUnit> {
    units_of(&Path::new(ROOT).join(file), ROOT.as_ref(), files)
}

fn environments(file: &str, files: &Files) -> String {
    units(file, files).into_iter().map(|unit| unit.environment).collect::<Vec<_>>().join(" ")
}

fn inputs(file: &str, files: &Files) -> Result<String, String> {
    let paths = units(file, files)[0]
        .inputs(ROOT.as_ref(), &**files.file_system())
        .map_err(|refusal| refusal.reason)?;
    Ok(paths.iter().map(|path| slash_path(path.strip_prefix(ROOT).unwrap())).collect::<Vec<_>>().join(" "))
}

#[track_caller]
fn assert_refused(contents: &[(&str, &str)], reason: &str) {
    let result = inputs(PROD, &project(contents));
    assert!(result.as_ref().is_err_and(|found| found.contains(reason)), "{contents:?}: {result:?}");
}

#[test]
fn a_chart_has_one_unit_for_each_values_file() {
    let files = project(&[
        ("a/Chart.yaml", "name: a"),
        ("a/values.yaml", ""),
        ("a/values-prod.yaml", ""),
        ("a/values-qa.yml", ""),
        ("a/producer.properties", ""),
        ("a/charts/b/Chart.yaml", "name: b"),
        ("lib/Chart.yaml", "type: library"),
    ]);
    for (file, expected) in [
        ("a/values.yaml", "default prod qa"),
        ("a/charts/b/Chart.yaml", "default prod qa"),
        ("a/values-prod.yaml", "prod"),
        ("a/producer.properties", ""),
        ("lib/Chart.yaml", ""),
    ] {
        assert_eq!(environments(file, &files), expected, "{file}");
    }
    assert_eq!(units("a/values.yaml", &files)[0].tool, Tool::Helm);
    let expected = "a/values-prod.yaml a/values.yaml a/charts/b/Chart.yaml a/Chart.yaml";
    assert_eq!(inputs("a/values-prod.yaml", &files).unwrap(), expected);
}

#[test]
fn bases_components_and_aggregators_are_no_environments() {
    let files = project(&[
        ("kustomization.yaml", "resources: [blue, prod]"),
        ("blue/kustomization.yml", "resources: [../base]"),
        (PROD, "resources: [../base]\ncomponents: [../fast]\npatches: [{path: a.yaml}, {path: b.yaml}]"),
        ("prod/a.yaml", ""),
        ("prod/b.yaml", ""),
        ("fast/Kustomization", "kind: Component"),
        ("qa/orders/kustomization.yaml", "bases: [../../base]"),
    ]);
    assert_eq!(environments("base/app.yaml", &files), "blue prod qa");
    assert_eq!(environments("kustomization.yaml", &files), "blue prod");
    assert_eq!(environments("fast/Kustomization", &files), "prod");
    let rest = "prod/b.yaml prod/a.yaml fast/Kustomization base/kustomization.yaml base/app.yaml";
    assert_eq!(inputs(PROD, &files).unwrap(), format!("{PROD} {rest}"));
}

#[test]
fn an_overlay_that_another_builds_on_is_an_environment() {
    for (used, expected) in [("prod", "canary prod"), ("live", "canary live"), ("common", "canary")] {
        let files = project(&[
            (&format!("{used}/kustomization.yaml"), "resources: [../base]"),
            ("canary/kustomization.yaml", &format!("resources: [../{used}]\npatches: [{{path: a.yaml}}]")),
        ]);
        assert_eq!(environments("base/app.yaml", &files), expected);
    }
    let parts = [("prod/a/kustomization.yaml", ""), ("b/kustomization.yaml", "")];
    let files = project(&[(PROD, "resources: [a, ../b]"), parts[0], parts[1]]);
    assert_eq!(parts.map(|(file, _)| environments(file, &files)), ["prod", "prod"]);
}

#[test]
fn a_local_dependency_must_be_a_chart_of_the_project() {
    for (name, path, expected) in [
        ("c", "../c", "a/Chart.yaml b/Chart.yaml c/Chart.yaml"),
        ("c", "../../c", "outside"),
        ("c", "/c", "outside"),
        ("c", "../d", "does not exist"),
        ("../c", "../c", "invalid name"),
        ("a", "../a", "cycle"),
    ] {
        let files = project(&[
            ("a/Chart.yaml", "dependencies: [{name: b, repository: 'file://../b'}]"),
            ("b/Chart.yaml", &format!("dependencies: [{{name: {name}, repository: 'file://{path}'}}]")),
            ("c/Chart.yaml", "type: library"),
        ]);
        let (Ok(found) | Err(found)) = inputs("a/Chart.yaml", &files);
        assert!(found.contains(expected), "{path}: {found}");
    }
}

#[test]
fn every_field_with_a_path_is_checked() {
    let builtins = [
        "PatchTransformer, path: X",
        "PatchJson6902Transformer, PATH: X",
        "PatchStrategicMergeTransformer, paths: [X]",
        "ReplacementTransformer, replacements: [{path: X}]",
        "ValueAddTransformer, targetFilePath: X",
        "ConfigMapGenerator, files: [X]",
        "SecretGenerator, envs: [X]",
    ]
    .map(|fields| format!("{{apiVersion: builtin, kind: {fields}}}"));
    let lists = "resources Resources bases components crds configurations generators transformers validators patchesStrategicMerge";
    let others = [
        "openapi: {path: X}",
        "patches: [{Path: X}]",
        "patchesJson6902: [{path: X}]",
        "replacements: [{path: X}]",
        "configMapGenerator: [{files: [key=X]}]",
        "secretGenerator: [{env: X}]",
        "resources: [X]\nresources: []",
        "resources: []\n<<: {resources: [X]}",
        "metadata: {name: &a X}\nresources: [*a]",
        "namespace: a\n---\nresources: [X]",
    ];
    let inline = builtins.iter().map(|text| format!("transformers: ['{text}']"));
    let texts: Vec<_> = lists
        .split(' ')
        .map(|name| format!("{name}: [X]"))
        .chain(others.map(String::from))
        .chain(inline)
        .collect();
    for (path, reason) in [
        ("https://example.invalid/a", "remote"),
        ("git@example.invalid/a/b", "remote"),
        ("GitHub.com/a/b", "remote"),
        ("/project/base", "outside"),
        ("../../project/base", "outside"),
    ] {
        for text in &texts {
            assert_refused(&[(PROD, "resources: [../base]"), (BASE[0].0, &text.replace('X', path))], reason);
        }
        for text in &builtins {
            let listed = ("prod/t/kustomization.yaml", "resources: [t.yaml]");
            assert_refused(
                &[(PROD, "transformers: [t]"), listed, ("prod/t/t.yaml", &text.replace('X', path))],
                reason,
            );
        }
    }
}

#[test]
fn plugins_and_unclear_input_are_refused() {
    for (text, reason) in [
        ("helmCharts: [{name: a}]", "helmCharts"),
        ("generators: ['{apiVersion: builtin, kind: HelmChartInflationGenerator}']", "plugin"),
        ("transformers: ['{apiVersion: a/v1, kind: PatchTransformer}']", "plugin"),
        ("transformers: [t]", "configuration of a transformer"),
        ("patchesStrategicMerge: ['https://example.invalid/a: b']", "remote"),
        ("configMapGenerator: [{files: [../.git/config]}]", "outside"),
        ("re\u{17f}ources: [a]", "unknown field"),
        ("resources: [missing.yaml]", "missing.yaml does not exist"),
        ("resources: [", "not valid YAML"),
        ("resources: [!!binary YQ==]", "not valid YAML"),
        ("resources: [&a:b ../base]", "not valid YAML"),
        ("# a\u{2028}resources: [a]", "not valid YAML"),
    ] {
        assert_refused(&[(PROD, text), ("prod/t/kustomization.yaml", "patches: [{patch: '[]'}]")], reason);
    }
}

#[test]
fn urls_in_data_and_empty_fields_are_accepted() {
    let text = "resources:\npatchesStrategicMerge: ['data: {a: https://example.invalid}']\n\
        configMapGenerator: [{name: a, literals: [A=https://example.invalid]}]\n---\n";
    assert_eq!(inputs(PROD, &project(&[(PROD, text)])).unwrap(), PROD);
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_must_stay_in_the_project() {
    let outer = tempfile::tempdir().unwrap();
    let root = outer.path().join("project");
    std::fs::create_dir(&root).unwrap();
    std::fs::write(outer.path().join("other.yaml"), "").unwrap();
    std::os::unix::fs::symlink("../other.yaml", root.join("values.yaml")).unwrap();
    for (tool, name) in [(Tool::Helm, "Chart.yaml"), (Tool::Kustomize, "kustomization.yaml")] {
        std::fs::write(root.join(name), "resources: [values.yaml]").unwrap();
        let unit =
            RenderUnit { tool, manifest: root.join(name), environment: String::new(), values: Vec::new() };
        let inputs = |root| unit.inputs(root, &crate::base::vfs::Disk);
        assert!(inputs(&root).unwrap_err().reason.contains("symbolic link"));
        assert!(inputs(outer.path()).is_ok());
    }
}
