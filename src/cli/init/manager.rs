//! Finds the tool that manages a repository's hooks. It may not have installed them yet, but it will replace ackward's.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::{Map, Value, json};

use crate::{
    base::{
        source::{decode, file_name, normalize_path},
        text::{join_and, shell_word},
        vfs::{Disk, FileSystem},
    },
    engine::error::Error,
    workspace::git::{display_path, tracked_files},
};

pub(super) const HOOKS: [&str; 2] = ["pre-commit", "pre-merge-commit"];
pub(super) const COMMAND: &str = "ackward check --staged --diff-base HEAD --quiet";

/// The paths of lefthook's configuration without their extension. The shared ones come first.
const LEFTHOOK_FILES: [&str; 6] = [
    "lefthook",
    ".lefthook",
    ".config/lefthook",
    "lefthook-local",
    ".lefthook-local",
    ".config/lefthook-local",
];
const LEFTHOOK_EXTENSIONS: [&str; 5] = ["yml", "yaml", "toml", "json", "jsonc"];
const PACKAGE: &str = "package.json";
const HUSKY_DIRECTORY: &str = ".husky";

/// A hook manager, and how to make it run ackward.
pub(super) struct HookManager {
    pub(super) name: &'static str,
    /// The text to add to its configuration.
    pub(super) lines: String,
    /// Where that text belongs, and what else is needed.
    pub(super) step: String,
}

impl HookManager {
    pub(super) fn find(root: &Path, working_dir: &Path) -> Result<Option<Self>, Error> {
        if let Some(manager) = pre_commit(root, working_dir).or_else(|| lefthook(root, working_dir)) {
            return Ok(Some(manager));
        }
        husky(root, working_dir)
    }
}

fn pre_commit(root: &Path, working_dir: &Path) -> Option<HookManager> {
    let config = root.join(".pre-commit-config.yaml");
    if !config.exists() {
        return None;
    }
    let lines = include_str!("pre-commit.yaml").into();
    Some(HookManager { name: "pre-commit", lines, step: describe_merge(&config, "pre-commit", working_dir) })
}

fn lefthook(root: &Path, working_dir: &Path) -> Option<HookManager> {
    let with_extensions =
        |name| LEFTHOOK_EXTENSIONS.map(|extension| root.join(format!("{name}.{extension}")));
    let config = LEFTHOOK_FILES.into_iter().flat_map(with_extensions).find(|path| path.is_file())?;

    let lines = match config.extension()?.to_str()? {
        "toml" => HOOKS.map(|hook| format!("[{hook}.commands.ackward]\nrun = \"{COMMAND}\"\n")).concat(),
        "json" | "jsonc" => {
            let entry =
                |hook: &str| (hook.to_owned(), json!({ "commands": { "ackward": { "run": COMMAND } } }));
            format!("{:#}\n", Value::Object(Map::from_iter(HOOKS.map(entry))))
        }
        _ => HOOKS.map(|hook| format!("{hook}:\n  commands:\n    ackward:\n      run: {COMMAND}\n")).concat(),
    };
    Some(HookManager { name: "lefthook", lines, step: describe_merge(&config, "lefthook", working_dir) })
}

fn describe_merge(config: &Path, program: &str, working_dir: &Path) -> String {
    let config = display_path(config, working_dir);
    format!("merge the lines above into {config}, unless it has them, and run `{program} install`")
}

fn husky(root: &Path, working_dir: &Path) -> Result<Option<HookManager>, Error> {
    let mut files = tracked_files(root)?;
    files.extend(Disk.list(root).unwrap_or_default().into_iter().map(|entry| entry.path));

    let shown = |path: &Path| display_path(path, working_dir);
    let hooks_in = |directory: &Path| join_and(&HOOKS.map(|hook| shown(&directory.join(hook))));
    let install =
        |package: &Path| format!("install the packages of {}, as `npm install` does", shown(package));

    // A fresh clone runs none of husky's hooks before the last step.
    let (place, activation) = if let Some((package, directory)) = installing_package(root, &files) {
        (
            hooks_in(&normalize_path(root.join(directory))),
            format!("make both files executable, and {}", install(package)),
        )
    } else if let Some(directory) = existing_directory(root, &files) {
        let command = format!("npx husky {}", shell_word(&display_path(directory, root)));
        (hooks_in(directory), format!("run `{command}` at the root of the repository, with husky 9"))
    } else if let Some(config) = files.iter().find(|file| configures_husky_4(file)) {
        (
            format!("the {} hooks in {}", join_and(&HOOKS), shown(config)),
            install(&config.with_file_name(PACKAGE)),
        )
    } else {
        return Ok(None);
    };

    // A later command may change the directory.
    let step = format!(
        "add the line above to {place}, before their other commands, unless they have it; then {activation}"
    );
    Ok(Some(HookManager { name: "husky", lines: format!("{COMMAND} || exit\n"), step }))
}

/// Returns the package whose installation activates husky, and the directory of the hooks. That may not exist yet.
fn installing_package<'a>(root: &Path, files: &'a [PathBuf]) -> Option<(&'a Path, String)> {
    files.iter().find_map(|file| {
        Some((&**file, directory_in_script(&read_package(file)?, file.parent() == Some(root))?))
    })
}

fn existing_directory<'a>(root: &Path, files: &'a [PathBuf]) -> Option<&'a Path> {
    let mut directories = files.iter().flat_map(|file| file.ancestors().take(2));
    directories.find(|path| path.starts_with(root) && path.ends_with(HUSKY_DIRECTORY))
}

/// Returns the directory that husky gets if `npm install` runs it for a package.
fn directory_in_script(package: &Value, is_at_root: bool) -> Option<String> {
    let scripts =
        ["prepare", "postinstall"].map(|name| package["scripts"][name].as_str().unwrap_or_default());
    let (before, after) = scripts.iter().find_map(|script| script.split_once("husky"))?;
    // Husky does nothing outside the root of a repository.
    if !is_at_root && !before.split([' ', '(']).any(|word| word == "cd") {
        return None;
    }

    let rest_of_command = after.split(['&', '|', ';']).next()?;
    // The first piece is the rest of the program's name, such as a version.
    let mut arguments = rest_of_command.split(' ').skip(1).filter(|word| !word.is_empty());
    Some(arguments.find(|word| *word != "install").unwrap_or(HUSKY_DIRECTORY).into())
}

/// Whether a file has the hooks of husky 4 or earlier, which has no directory.
fn configures_husky_4(file: &Path) -> bool {
    let name = file_name(file);
    name.starts_with(".huskyrc")
        || name.starts_with("husky.config.")
        || read_package(file).is_some_and(|package| package["husky"].is_object())
}

fn read_package(file: &Path) -> Option<Value> {
    if file_name(file) != PACKAGE {
        return None;
    }
    serde_json::from_str(&decode(&fs::read(file).ok()?)).ok()
}
