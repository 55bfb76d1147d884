//! Finds the lines of a project that may set an environment variable or a property, by their text alone.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::languages::front_end;
use crate::{
    base::{
        source::{Source, file_name},
        vfs::FileKind,
    },
    input::layout::{Walk, is_source_tree, is_test_code, search_root, source_root},
    input::{assembly::Files, client::FileSpan, env::is_env_file_name},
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

/// The files of a project, outside tests, that may set a variable or a property.
#[derive(Default)]
pub(super) struct SearchScope {
    pub root: PathBuf,
    pub settings: Vec<PathBuf>,
    pub code: Vec<PathBuf>,
    pub is_complete: bool,
}

impl SearchScope {
    pub(super) fn around(directory: &Path, files: &Files) -> Arc<Self> {
        let build = search_root(directory, files);
        let project = files.project().root(directory).filter(|root| build.starts_with(root));
        let root = project.as_deref().unwrap_or(build);
        files.cached(root, || Self::read(root, files))
    }

    fn read(root: &Path, files: &Files) -> Self {
        let mut scope = Self { root: root.into(), ..Self::default() };
        let mut walk = Walk::new(root, files, |_| true);
        for directory in &mut walk {
            let module = source_root(&directory, files);
            let is_in_tree = is_source_tree(module, files);
            for entry in files.list(&directory).iter().filter(|entry| entry.kind != FileKind::Directory) {
                let (name, path) = (entry.name(), &entry.path);
                if is_settings_file(path) {
                    scope
                        .settings
                        .extend((!is_in_tree || !is_test_code(path, module, files)).then(|| path.clone()));
                } else if front_end(name).is_some() && !is_test_code(path, module, files) {
                    scope.code.push(path.clone());
                }
            }
        }
        Self { is_complete: walk.is_complete(), ..scope }
    }

    /// Returns the settings files that contain any of `words`.
    pub(super) fn settings_with(&self, words: &[&str], files: &Files) -> Arc<Vec<SearchedFile>> {
        files.cached(&self.root.join(format!("\0{}", words.join("\0"))), || {
            let has_word = |path: &&PathBuf| files.scan(path).is_ok_and(|source| source.contains_any(words));
            self.settings.iter().filter(has_word).filter_map(|path| SearchedFile::read(path, files)).collect()
        })
    }

    /// Finds a JSON patch that may change the variable with the normalized `name` by its position.
    pub(super) fn positional_patch(&self, name: &str, files: &Files) -> Option<FileSpan> {
        let is_positional = |line: &str| {
            let rest = line.split_once("/containers/").and_then(|(_, rest)| rest.split_once("/env/"));
            rest.is_some_and(|(_, rest)| rest.contains("/value"))
        };
        let patches = self.settings_with(&["/containers/"], files);
        patches.iter().find_map(|file| {
            let line = file.text.lines().position(is_positional)? + 1;
            // A kustomization identifies the patch's target, and so the variable.
            if let changes @ [_, ..] = &crate::input::overlays::touched_names(&file.path, files)[..] {
                let is_name =
                    |word: &String| normalize(word).replace('.', "").ends_with(&name.replace('.', ""));
                return changes.iter().find(|(_, names)| names.iter().any(is_name)).map(|(at, _)| at.clone());
            }
            file.location(line)
        })
    }
}

/// Whether the search reads all lines of a file.
pub(crate) fn is_settings_file(path: &Path) -> bool {
    let name = file_name(path);
    is_env_file_name(name)
        || name.starts_with("Dockerfile")
        || name.starts_with("env.") && front_end(name).is_none()
        || EXTENSIONS.iter().any(|known| path.extension().unwrap_or_default() == *known)
}

/// A file that may set a variable or a property.
pub(super) struct SearchedFile {
    pub path: PathBuf,
    pub source: Source,
    /// The [normalized](normalize) text. Comments and lines that only read a variable are empty.
    pub text: String,
}

impl SearchedFile {
    pub(super) fn read(path: &Path, files: &Files) -> Option<Self> {
        let is_settings = is_settings_file(path);
        let source = files.scan(path).ok().filter(|source| is_settings || source.contains_any(SETTERS))?;
        memchr::memchr(0, source.bytes()).is_none().then_some(())?;
        let text = String::from_utf8_lossy(source.bytes());
        let only_reads = |line: &str| {
            !is_settings
                && ["etenv(", "environ.get("].iter().any(|call| line.contains(call))
                && !SETTERS.iter().any(|call| line.contains(call))
        };

        let lines = text
            .lines()
            .map(|line| if line.trim_start().starts_with('#') || only_reads(line) { "" } else { line });
        let text = normalize(&lines.collect::<Vec<_>>().join("\n"));
        Some(Self { path: path.into(), source, text })
    }

    /// Returns the line and the value of each possible assignment to the normalized `name`.
    pub(super) fn assignments<'a>(&'a self, name: &'a str) -> impl Iterator<Item = (usize, &'a str)> {
        let (mut line, mut counted) = (1, 0);
        assigned_values(&self.text, name).map(move |(end, value)| {
            line += self.text[std::mem::replace(&mut counted, end)..end].matches('\n').count();
            (line, value)
        })
    }

    pub(super) fn location(&self, line: usize) -> Option<FileSpan> {
        Some(FileSpan { source: self.source.clone(), span: self.source.line_span(line)? })
    }
}

/// Removes the differences between the spellings of a name: case, hyphens and underscores. Keeps minus signs.
pub(super) fn normalize(text: &str) -> String {
    let mut previous = ' ';
    let kept = text.chars().filter(|c| {
        let is_in_word = std::mem::replace(&mut previous, *c).is_alphanumeric();
        *c != '_' && !(*c == '-' && is_in_word)
    });
    kept.map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns the end of each word that may set `name`, with any prefix or as a nested key, and the text after it.
fn assigned_values<'t>(text: &'t str, name: &'t str) -> impl Iterator<Item = (usize, &'t str)> {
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
        let value =
            after.trim_start_matches([',', '"', '\'']).trim_start().strip_prefix("value:").unwrap_or(after);
        Some((
            end,
            value.lines().next().unwrap_or_default().trim_matches([' ', '"', '\'', '=', ':', ',', '}', ']']),
        ))
    })
}
