//! Finds the tool that manages a repository's hooks. It may not have installed them yet, but it will replace ackward's.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::{Map, Value, json};

use crate::{
    base::{
        source::{decode, file_name},
        text::join_and,
    },
    engine::lint::Error,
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
        Ok(husky_directory(root)?.map(|directory| husky(&directory, working_dir)))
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

fn husky(directory: &Path, working_dir: &Path) -> HookManager {
    let files = join_and(&HOOKS.map(|hook| display_path(&directory.join(hook), working_dir)));
    // A later command may change the directory.
    let step = format!("add the line above to {files}, before their other commands, unless they have it");
    HookManager { name: "husky", lines: format!("{COMMAND} || exit\n"), step }
}

/// Returns the directory of husky's hooks. It may be in any package of the repository, or not exist yet.
fn husky_directory(root: &Path) -> Result<Option<PathBuf>, Error> {
    if root.join(HUSKY_DIRECTORY).is_dir() {
        return Ok(Some(root.join(HUSKY_DIRECTORY)));
    }

    let files = tracked_files(root)?;
    if let Some(directory) =
        files.iter().filter_map(|file| file.parent()).find(|path| path.ends_with(HUSKY_DIRECTORY))
    {
        return Ok(Some(directory.into()));
    }

    let manifest = root.join("package.json");
    let mut manifests = files.iter().filter(|file| file_name(file) == "package.json").chain([&manifest]);
    Ok(manifests.find(|file| installs_husky(file)).map(|file| file.with_file_name(HUSKY_DIRECTORY)))
}

/// Whether `npm install` runs husky for a package.
fn installs_husky(manifest: &Path) -> bool {
    let Ok(bytes) = fs::read(manifest) else { return false };
    let Ok(package) = serde_json::from_str::<Value>(&decode(&bytes)) else { return false };
    ["prepare", "postinstall"]
        .iter()
        .any(|script| package["scripts"][script].as_str().is_some_and(|command| command.contains("husky")))
}
