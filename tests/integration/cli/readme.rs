//! Checks that the examples in the README and under `docs` match the binary's output, and that links lead
//! somewhere. `UPDATE=1 cargo test` regenerates the examples.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use ackward::version::Version;
use pulldown_cmark::{Event, Parser, Tag};
use serde_json::Value;

use crate::{generated::assert_generated, project::Project};

/// Returns the README and the Markdown files under `docs`, except those of the web page's packages.
fn pages(root: &Path) -> impl Iterator<Item = PathBuf> {
    ignore::WalkBuilder::new(root.join("docs"))
        .filter_entry(|entry| entry.file_name() != "web")
        .build()
        .map(|entry| entry.unwrap().into_path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "md"))
        .chain([root.join("README.md")])
}

#[test]
fn documentation_examples_match_the_actual_output() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for path in pages(root) {
        let page = fs::read_to_string(&path).unwrap().replace("\r\n", "\n");
        let real = update_release_range(&update_console_blocks(&page, root));
        // Another test regenerates one of these pages at the same time, so only a page that differs may be written.
        if real != page {
            assert_generated(&path, &real);
        }
    }
}

/// Returns `page` with the actual output of each command in its console blocks. The commands run verbatim in
/// the repository root.
fn update_console_blocks(page: &str, root: &Path) -> String {
    let mut real = String::new();
    let mut is_console = false;
    for line in page.split_inclusive('\n') {
        if line.starts_with("```") {
            is_console = line == "```console\n";
            real.push_str(line);
        } else if let Some(command) = line.strip_prefix("$ ") {
            assert!(is_console, "only a console block is tested: {line}");
            real.push_str(line);
            real.push_str(&run_example(command.trim_end(), root));
        } else if !is_console {
            real.push_str(line);
        }
    }
    real
}

/// Runs `ackward ARGUMENTS` or `cat FILE`. Any other command, such as `cd`, fails the test.
fn run_example(command: &str, root: &Path) -> String {
    let needs_shell = command.contains(['"', '\'', '|', '<', '>', '$', '*', '&', ';', '#']);
    assert!(!needs_shell, "an example cannot use shell syntax: {command}");
    if let Some(file) = command.strip_prefix("cat ") {
        return fs::read_to_string(root.join(file)).unwrap().replace("\r\n", "\n");
    }
    let Some(arguments) = command.strip_prefix("ackward ") else {
        panic!("an example can only run ackward or cat: {command}");
    };
    let output = Command::new(env!("CARGO_BIN_EXE_ackward"))
        .args(arguments.split(' '))
        .current_dir(root)
        .env_clear()
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{command} failed: {text}");
    text
}

/// Returns `page` with the current range of known releases in the README's sentence about them.
fn update_release_range(page: &str) -> String {
    let Some((before, rest)) = page.split_once("\nReleases ") else { return page.to_owned() };
    let (_, after) = rest.split_once(" are known").unwrap();
    format!("{before}\nReleases {} to {} are known{after}", Version::OLDEST, Version::NEWEST)
}

#[test]
fn ci_runs_the_test_command_of_the_readme() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let readme = fs::read_to_string(root.join("README.md")).unwrap();
    assert!(readme.lines().any(|line| line == "cargo test --locked"));
    assert!(
        fs::read_to_string(root.join(".ci/run")).unwrap().contains("grep -m1 -x 'cargo test .*' README.md")
    );
}

#[test]
fn every_harness_has_a_caller() {
    let [run, full, weekly] =
        [".ci/run", ".ci/full", ".github/workflows/proof.yml"].map(|path| fs::read_to_string(path).unwrap());
    let (parts, _) = full.split_once("parts=(").unwrap().1.split_once(')').unwrap();
    assert!(weekly.contains(&format!("part: [{}]", parts.replace(' ', ", "))));
    let callers = [run, full, weekly].concat();
    let calls = callers.lines().filter(|line| line.contains("harness") && !line.starts_with('#'));
    let words: Vec<_> = calls.flat_map(|line| line.split([' ', '/', ';'])).collect();
    for entry in fs::read_dir("tests/harness").unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        assert!(!entry.path().join("run").is_file() || words.contains(&name.as_str()), "{name}");
    }
}

#[test]
fn relative_links_lead_to_a_file_and_a_heading() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut broken = Vec::new();
    for path in pages(root).chain(["CHANGELOG.md", "CONTRIBUTING.md"].map(|name| root.join(name))) {
        let page = fs::read_to_string(&path).unwrap();
        for event in Parser::new(&page) {
            let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event else {
                continue;
            };
            let (file, anchor) = dest_url.split_once('#').unwrap_or((&dest_url, ""));
            let target = if file.is_empty() { path.clone() } else { path.with_file_name(file) };
            let is_valid = file.contains("://")
                || (target.exists() && (anchor.is_empty() || has_heading(&target, anchor)));
            if !is_valid {
                broken.push(format!("{}: {dest_url}", path.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

/// Whether the page has a heading to which GitHub gives this anchor.
fn has_heading(page: &Path, anchor: &str) -> bool {
    fs::read_to_string(page).unwrap().lines().filter(|line| line.starts_with('#')).any(|heading| {
        let words = heading.replace(|c: char| !c.is_alphanumeric() && !" -_".contains(c), "");
        words.trim().to_lowercase().replace(' ', "-") == anchor
    })
}

#[test]
fn the_manual_names_every_key_of_the_configuration() {
    fn keys(schema: &Value, root: &Value, prefix: &str, all: &mut Vec<String>) {
        let target = schema["$ref"].as_str().and_then(|pointer| root.pointer(&pointer[1..]));
        let variants = schema["anyOf"].as_array().into_iter().flatten();
        for inner in variants.chain(target).chain(schema.get("items")) {
            keys(inner, root, prefix, all);
        }
        for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
            let count = all.len();
            keys(inner, root, &format!("{prefix}{name}."), all);
            all.extend((all.len() == count).then(|| format!("{prefix}{name}")));
        }
    }
    let (schema, mut all) = (Project::new().run(&["schema", "config"]).json(), Vec::new());
    keys(&schema, &schema, "", &mut all);
    assert!(all.contains(&"pipeline.transaction.restart".into()), "{all:?}");
    let page = include_str!("../../../docs/reference/configuration.md");
    all.retain(|path| {
        let key = path.rsplit('.').next().unwrap();
        !page.contains(&format!("`{key}`")) && !page.contains(&format!("\n{key} = "))
    });
    assert_eq!(all, Vec::<String>::new());
}
