//! Enforces the layering of `src`: a module imports only those listed before it, files have no import cycles,
//! and only `cli` uses clap.

mod import_graph;

use std::collections::BTreeSet;

use import_graph::{Edge, ImportGraph};

/// The modules in dependency order, lowest layer first.
const ORDER: &[&str] = &[
    "base/placeholder",
    "base/rule_id",
    "base/sample",
    "base/sort",
    "base/stage",
    "base/spelling",
    "base/source",
    "base/line_diff",
    "base/version",
    "base/text",
    "base/vfs",
    "kafka",
    "input/document",
    "input/client",
    "input/assembly",
    "input/layout",
    "input/declared",
    "input/properties",
    "input/container",
    "input/json",
    "input/env",
    "input/yaml",
    "input/named_values",
    "input/hocon",
    "input/script",
    "input/config_source",
    "input/quarkus",
    "input/spring",
    "input/micronaut",
    "input/camel",
    "input/application",
    "input/librdkafka",
    "input/flink",
    "input/vendored",
    "input/evidence",
    "input/overlays",
    "input/code",
    "input/log",
    "input/reader",
    "input/ownership",
    "model/classify",
    "model/family",
    "model/effective",
    "model/framework",
    "model/resolve",
    "analysis/finding",
    "txn_window",
    "analysis/rule",
    "analysis/rows",
    "analysis/suppress",
    "analysis/fix",
    "analysis/report",
    "analysis/symptom",
    "workspace/git",
    "workspace/build_files",
    "workspace/project",
    "workspace/rendering",
    "engine/lint",
    "engine/window",
    "engine/upgrade",
    "engine/simulate",
    "render",
    "lsp",
    "web",
    "cli",
];

#[test]
fn modules_import_only_lower_layers() {
    let rank = |file: &str| ORDER.iter().position(|known| *known == module_of(file));
    let mut violations = BTreeSet::new();
    for Edge { from, to, .. } in &ImportGraph::shared().edges {
        // Skip files that belong to no layer, such as the crate root.
        let Some(importer_rank) = rank(from) else { continue };
        if rank(to).is_none_or(|target_rank| target_rank > importer_rank) {
            violations.insert(format!("{from} imports {to}"));
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

#[test]
fn steps_of_a_run_import_only_earlier_steps() {
    const STEPS: [&str; 9] =
        ["request", "load", "rules", "window", "boundary", "pass", "edit", "compare", "queries"];
    let rank = |file: &str| {
        let (step, _) = if is_window_step(file) {
            ("window", file)
        } else {
            file.strip_prefix("engine/lint/")?.split_once('/')?
        };
        Some(STEPS.iter().position(|known| *known == step).expect("every directory is a step"))
    };
    let mut edges = ImportGraph::shared().edges.iter();
    let backwards =
        edges.find(|edge| rank(&edge.from).zip(rank(&edge.to)).is_some_and(|(from, to)| to > from));
    assert_eq!(backwards, None);
}

#[test]
fn files_have_no_import_cycles() {
    let cycles = ImportGraph::shared().cycles();
    assert!(cycles.is_empty(), "each of these files is imported by what it imports: {cycles:#?}");
}

#[test]
fn every_module_is_assigned_to_a_layer() {
    for file in &ImportGraph::shared().files {
        let module = module_of(file);
        assert!(
            matches!(module, "lib" | "main") || module.ends_with("/mod") || ORDER.contains(&module),
            "{module} has no place in the order"
        );
    }
}

#[test]
fn every_layer_is_an_existing_module() {
    let modules: BTreeSet<_> = source_files().iter().map(|file| module_of(file)).collect();
    let missing: Vec<_> = ORDER.iter().filter(|module| !modules.contains(**module)).collect();
    assert!(missing.is_empty(), "these modules do not exist: {missing:?}");
}

#[test]
fn only_the_cli_module_uses_clap() {
    for (file, root) in &ImportGraph::shared().external_uses {
        assert!(root != "clap" || module_of(file) == "cli", "{file} uses clap");
    }
}

/// Returns the path of every source file, relative to `src`.
pub(crate) fn source_files() -> &'static BTreeSet<String> {
    &ImportGraph::shared().files
}

/// Returns the name in [`ORDER`] of the module that contains `file`: `kafka`, or `input/yaml` inside a
/// directory that only groups modules.
fn module_of(file: &str) -> &str {
    if is_window_step(file) {
        return "engine/lint";
    }
    let top = file.split('/').next().unwrap();
    let is_group = ORDER.iter().any(|module| module.split_once('/').is_some_and(|(group, _)| group == top));
    let end = file.match_indices('/').nth(usize::from(is_group)).map_or(file.len(), |(at, _)| at);
    file[..end].trim_end_matches(".rs")
}

/// Whether a file of `engine/window` is a step of a check. Only its directory `command` may run a whole check.
fn is_window_step(file: &str) -> bool {
    file.starts_with("engine/window/") && !file.starts_with("engine/window/command/")
}
