//! What the README and the pages under `docs` show is what the binary prints: `UPDATE=1 cargo test` renews
//! it.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use ackward::version::Version;

use crate::generated::assert_generated;

/// Where their commands run.
const EXAMPLE: &str = "fixtures/shop";

#[test]
fn pages_show_what_the_binary_prints() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = fs::read_dir(root.join("docs")).unwrap().map(|page| page.unwrap().path());
    let is_markdown = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "md");
    for path in pages.filter(is_markdown).chain([root.join("README.md")]) {
        let page = fs::read_to_string(&path).unwrap().replace("\r\n", "\n");
        let real = with_real_releases(&with_real_output(&page, &root.join(EXAMPLE)));
        // Another test regenerates one of these pages at the same time, so only a page that differs may be written.
        if real != page {
            assert_generated(&path, &real);
        }
    }
}

/// The page with what each command in it prints, run in a folder or after `$ cd DIRECTORY`.
fn with_real_output(page: &str, folder: &Path) -> String {
    let mut folder = folder.to_owned();
    let mut blocks = page.split("```console\n");
    let mut real = blocks.next().unwrap().to_owned();
    for block in blocks {
        let (console, rest) = block.split_once("```\n").unwrap();
        real.push_str("```console\n");
        if let Some(directory) = console.lines().find_map(|line| line.strip_prefix("$ cd ")) {
            folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(directory);
            real.extend(["$ cd ", directory, "\n"]);
        }
        for command in console.lines().filter_map(|line| line.strip_prefix("$ ackward ")) {
            let output = Command::new(env!("CARGO_BIN_EXE_ackward"))
                .args(command.split(' '))
                .current_dir(&folder)
                .env_clear()
                .output()
                .unwrap();
            let text = String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap();
            real.extend(["$ ackward ", command, "\n", &text]);
        }
        real.extend(["```\n", rest]);
    }
    real
}

/// The README says which releases are known.
fn with_real_releases(page: &str) -> String {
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
