//! Enforces the layering of `src`: a directory imports only those listed before it, files have no import cycles,
//! and only `cli` uses clap.

mod import_graph;

use std::{collections::BTreeSet, path::Path};

use import_graph::{Edge, ImportGraph};

/// The directories in dependency order. `engine` stands for the files directly in it, and `model/family` is one file.
const ORDER: &[&str] = &[
    "base",
    "kafka",
    "input/document",
    "input/client",
    "input/assembly",
    "input/layout",
    "input/syntax",
    "input/deployments",
    "input/frameworks",
    "input/search",
    "input/overlays",
    "input/code",
    "input/reader",
    "input/ownership",
    "model/classify",
    "model/family",
    "model/effective",
    "model/framework",
    "model/resolve",
    "analysis/finding",
    "analysis/txn_window",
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
    "engine",
    "engine/request",
    "engine/load",
    "engine/rules",
    "engine/simulate",
    "engine/window",
    "engine/boundary",
    "engine/pass",
    "engine/edit",
    "engine/compare",
    "engine/check",
    "engine/upgrade",
    "engine/txn_window",
    "render",
    "lsp",
    "web",
    "cli",
];

#[test]
fn directories_import_only_earlier_ones() {
    let edges = ImportGraph::shared().edges.iter();
    let backwards =
        edges.filter(|Edge { from, to, .. }| rank_of(to).is_none() || rank_of(to) > rank_of(from));
    let violations: BTreeSet<_> =
        backwards.map(|Edge { from, to, .. }| format!("{from} imports {to}")).collect();
    assert!(violations.is_empty(), "{violations:#?}");
}

#[test]
fn files_have_no_import_cycles() {
    let cycles = ImportGraph::shared().cycles();
    assert!(cycles.is_empty(), "each of these files is imported by what it imports: {cycles:#?}");
}

#[test]
fn the_order_lists_exactly_the_directories_that_exist() {
    // The other files only declare and re-export modules.
    let has_code = |file: &&String| file.matches('/').count() > usize::from(file.ends_with("/mod.rs"));
    for file in source_files().iter().filter(has_code) {
        assert!(rank_of(file).is_some(), "{file} has no place in the order");
    }
    let used: BTreeSet<_> = source_files().iter().filter_map(|file| rank_of(file)).collect();
    let missing: Vec<_> =
        (0..ORDER.len()).filter(|rank| !used.contains(rank)).map(|rank| ORDER[rank]).collect();
    assert!(missing.is_empty(), "these directories do not exist: {missing:?}");
}

#[test]
fn only_the_cli_module_uses_clap() {
    for (file, root) in &ImportGraph::shared().external_uses {
        assert!(root != "clap" || file.starts_with("cli/"), "{file} uses clap");
    }
}

/// Returns the path of every source file, relative to `src`.
pub(crate) fn source_files() -> &'static BTreeSet<String> {
    &ImportGraph::shared().files
}

/// Returns the position in [`ORDER`] of the innermost listed directory that contains `file`.
fn rank_of(file: &str) -> Option<usize> {
    let module = Path::new(file.trim_end_matches(".rs"));
    module.ancestors().find_map(|directory| ORDER.iter().position(|listed| Path::new(listed) == directory))
}
