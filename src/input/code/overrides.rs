//! Searches a repository for anything that may override a default in source code.
//!
//! The search is textual and errs towards a match, because a match only makes a value unknown.

use std::path::{Path, PathBuf};

use super::{
    build::is_source_tree, eval::WrittenDefault, languages::front_end, module::Module, source_file::is_test,
};
use crate::{
    base::{placeholder, source::file_name, vfs::FileKind},
    input::{assembly::Files, config_source::is_application_file, env::is_env_file_name},
};

/// The extensions of settings, manifests, build files and scripts. A `Dockerfile` or a `Makefile` has none.
const EXTENSIONS: &[&str] = &[
    "",
    "bash",
    "bat",
    "cfg",
    "conf",
    "gradle",
    "hcl",
    "ini",
    "j2",
    "json",
    "jsonnet",
    "kts",
    "properties",
    "ps1",
    "sh",
    "tf",
    "tfvars",
    "toml",
    "tpl",
    "xml",
    "yaml",
    "yml",
];
/// The hidden directories that hold no configuration of the project.
const TOOL_DIRECTORIES: &[&str] = &[".git", ".gradle", ".idea", ".mypy_cache", ".terraform", ".tox", ".venv"];
/// The code that sets a variable or a property of its own process.
const SETTERS: &[&str] = &[
    "System.setProperty(",
    "Setenv(",
    "environ[",
    "environ.setdefault(",
    "environ.update(",
    "putenv(",
    "setDefaultProperties(",
    "SpringApplicationBuilder",
];
const MAX_DEPTH: usize = 24;
/// The maximum size of the searched text. In a larger repository, every default may be overridden.
const MAX_BYTES: usize = 16 << 20;

/// The path and the [normalized](normalize) text of each file that may set a variable. `None` if a limit was exceeded.
struct SearchedFiles(Option<Vec<(PathBuf, String)>>);

/// Whether a file of the repository may replace `default` with another value.
pub(super) fn may_override(default: &WrittenDefault, module: &Module<'_>) -> bool {
    let build = module.build();
    let searched = module.files.cached(module.build_root(), || {
        SearchedFiles(build.is_complete.then(|| read_files(&build.directories, module.files)).flatten())
    });
    let Some(searched) = &searched.0 else { return true };
    let value = default.value.as_deref().map(normalize);
    let (mut names, mut next) = (vec![normalize(&default.name)], 0);
    while let Some(name) = names.get(next).cloned() {
        next += 1;
        for (path, text) in searched {
            let is_applied = || {
                default.is_property
                    && is_application_file(file_name(path))
                    && path.parent().is_some_and(|directory| {
                        ["", "main/resources"].iter().any(|own| module.root.join(own) == directory)
                    })
            };
            for assigned in assigned_values(text, &name) {
                if is_applied() {
                    for variable in placeholder::names(assigned) {
                        if names.iter().all(|known| known != variable) {
                            names.push(variable.into());
                        }
                    }
                } else if value.as_deref() != Some(assigned) {
                    return true;
                }
            }
        }
    }
    false
}

/// Removes the differences between the spellings of a name: case, hyphens and underscores. Keeps minus signs.
fn normalize(text: &str) -> String {
    let mut previous = ' ';
    let kept = text.chars().filter(|c| {
        let is_in_word = std::mem::replace(&mut previous, *c).is_alphanumeric();
        *c != '_' && !(*c == '-' && is_in_word)
    });
    kept.map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns the text after each word that may set `name`, with any prefix or as a nested key.
fn assigned_values<'t>(text: &'t str, name: &'t str) -> impl Iterator<Item = &'t str> {
    let last = name.rsplit('.').next().filter(|_| name.split('.').all(|part| text.contains(part)));
    let ends =
        last.into_iter().flat_map(move |last| text.match_indices(last)).map(|(at, word)| at + word.len());
    ends.filter_map(move |end| {
        let (before, after) = text.split_at(end);
        let is_word = |c: char| c.is_alphanumeric() || c == '.';
        (!after.starts_with(is_word)).then_some(())?;
        let (start, word) = before.split_at(before.trim_end_matches(is_word).len());
        let is_name = word.replace('.', "").ends_with(&name.replace('.', "")) || name.ends_with(word);
        (is_name && (!start.ends_with("${") || after.starts_with(":="))).then_some(())?;
        // Kubernetes has the value on the line after the name.
        let value = after.trim_start().strip_prefix("value:").unwrap_or(after);
        Some(value.lines().next().unwrap_or_default().trim_matches([' ', '"', '\'', '=', ':', ',']))
    })
}

fn read_files(directories: &[PathBuf], files: &Files) -> Option<Vec<(PathBuf, String)>> {
    let (mut found, mut size) = (Vec::new(), 0);
    for root in directories {
        let mut pending = vec![(root.clone(), 0)];
        while let Some((directory, depth)) = pending.pop() {
            for entry in files.list(&directory).iter() {
                if entry.kind == FileKind::Directory {
                    let is_unlisted = depth > 0
                        || entry.name().starts_with('.')
                        || entry.name() == "build"
                            && !files.file_system().is_directory(&entry.path.join("classes"))
                        || is_source_tree(root, files);
                    if is_unlisted && depth < MAX_DEPTH && !TOOL_DIRECTORIES.contains(&entry.name()) {
                        pending.push((entry.path.clone(), depth + 1));
                    }
                } else if let Some(text) = searched_text(&entry.path, root, files) {
                    size += text.len();
                    (size <= MAX_BYTES).then_some(())?;
                    found.push((entry.path.clone(), text));
                }
            }
        }
    }
    Some(found)
}

/// Returns the normalized text of a file outside tests that may set a variable or a property.
fn searched_text(path: &Path, root: &Path, files: &Files) -> Option<String> {
    let name = file_name(path);
    let is_settings = is_env_file_name(name)
        || name.starts_with("Dockerfile")
        || name.starts_with("env.") && front_end(name).is_none()
        || EXTENSIONS.contains(&path.extension().unwrap_or_default().to_str()?);
    let is_test_code = (!is_settings || is_source_tree(root, files)) && is_test(path, root);
    (!is_test_code && (is_settings || front_end(name).is_some())).then_some(())?;
    let source = files.scan(path).ok().filter(|source| is_settings || source.contains_any(SETTERS))?;
    memchr::memchr(0, source.bytes()).is_none().then_some(())?;
    let text = String::from_utf8_lossy(source.bytes());
    let only_reads = |line: &str| {
        !is_settings
            && ["etenv(", "environ.get("].iter().any(|call| line.contains(call))
            && !SETTERS.iter().any(|call| line.contains(call))
    };
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#') && !only_reads(line));
    Some(normalize(&lines.collect::<Vec<_>>().join("\n")))
}
