//! Keeps the names of build files and skipped directories in the modules that own them.

use std::{fs, path::Path};

use crate::imports::source_files;

/// The layout, and the list from which release detection and the hooks' pattern are derived.
const OWNERS: [&str; 3] =
    ["input/layout/", "workspace/build_files/names.rs", "workspace/build_files/bindings/manifests.rs"];

const NAMES: [&str; 15] = [
    ".terraform",
    ".venv",
    "Pipfile",
    "__pycache__",
    "build.gradle",
    "build.gradle.kts",
    "build.sbt",
    "go.mod",
    "node_modules",
    "pom.xml",
    "pyproject.toml",
    "settings.gradle",
    "settings.gradle.kts",
    "site-packages",
    "vendor",
];

#[test]
fn only_their_owners_name_build_files_and_skipped_directories() {
    let mut violations = Vec::new();
    let is_checked =
        |file: &&String| !file.ends_with("tests.rs") && !OWNERS.iter().any(|owner| file.starts_with(owner));
    for file in source_files().iter().filter(is_checked) {
        let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(file)).unwrap();
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let has = |name: &str| code.contains(&format!("\"{name}\""));
        violations.extend(NAMES.iter().filter(|name| has(name)).map(|name| format!("{file}: {name}")));
        let is_list = |line: &&str| {
            !line.trim_start().starts_with("//")
                && line.split([' ', '"']).filter(|word| NAMES.contains(word)).count() > 1
        };
        violations.extend(code.lines().filter(is_list).map(|line| format!("{file}: {line}")));
        violations.extend(code.contains("\"src/main").then(|| format!("{file}: src/main")));
        // Each of these words has other meanings, but together they are a list of skipped directories.
        violations.extend((has("target") && has("build")).then(|| format!("{file}: target and build")));
    }
    assert!(violations.is_empty(), "ask input/layout instead: {violations:#?}");
}
