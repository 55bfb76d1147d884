//! Decides whether a Python file may configure a client, where that depends on other files.

use std::path::{Path, PathBuf};

use super::{
    clients::imports::imports_client_library, ir::simple_name, markers::HAS_MARKER, syntax::FrontEnd,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, Span},
    },
    input::{
        assembly::Files,
        document::{Gap, GapKind, Limit},
        layout::vendored::kafka_python_version_file,
    },
    kafka::Role,
};

/// The maximum number of modules to read while following the imports of one class.
const MAX_MODULES: usize = 32;

/// Whether a file has a marker, or calls a client class that another module re-exports. In a copy of
/// kafka-python, only a file that calls a client class counts.
pub(super) fn may_configure_client(
    front_end: &FrontEnd,
    path: &Path,
    source: &Source,
    files: &Files,
) -> bool {
    if source.probe(&HAS_MARKER) {
        return !path.ancestors().any(|directory| kafka_python_version_file(directory, files).is_some())
            || !called_classes(front_end, source).is_empty();
    }
    called_classes(front_end, source).iter().any(|class| is_reexported(class, front_end, path, source, files))
}

/// Returns the names of the client classes that a file calls but does not declare.
fn called_classes(front_end: &FrontEnd, source: &Source) -> Vec<&'static str> {
    if !source.contains_any(&["Producer(", "Consumer(", "AdminClient("]) {
        return Vec::new();
    }
    let text = source.whole_text();
    let paths = front_end.dialect.targets.iter().flat_map(|target| target.paths);
    let mut names = sorted_unique(paths.copied().map(simple_name).collect::<Vec<_>>());
    names.retain(|name| {
        text.match_indices(&format!("{name}(")).any(|(at, _)| !text[..at].ends_with(is_word_char))
            && !declares(&text, name)
    });
    names
}

/// Returns a gap for each client class that a file only exports under another name. Its callers are not found.
pub(super) fn renamed_exports(front_end: &FrontEnd, source: &Source) -> Vec<Gap> {
    let text = source.whole_text();
    let mut gaps = Vec::new();
    for (class, role) in [("Producer as ", Role::Producer), ("Consumer as ", Role::Consumer)] {
        for (at, _) in text.match_indices(class).take(Limit::CLIENTS.max) {
            let alias = text[at + class.len()..].split(|char| !is_word_char(char)).next().unwrap_or_default();
            // A quoted name is an entry of `__all__`, and not a use.
            let words = text.split(|char| !is_word_char(char) && !matches!(char, '"' | '\''));
            let line = source.whole_line(at);
            if imports_client_library(front_end, &source.bytes()[line.start..line.end])
                && words.filter(|word| *word == alias).count() == 1
            {
                let gap = Gap::new(
                    GapKind::SOURCE_CODE,
                    "source code",
                    "a client class is exported under another name",
                );
                gaps.push(Gap { role: Some(role), ..gap }.at(Span::new(at, at + class.len() + alias.len())));
            }
        }
    }
    gaps
}

fn is_word_char(char: char) -> bool {
    char.is_alphanumeric() || char == '_'
}

fn declares(text: &str, class: &str) -> bool {
    text.split(&format!("class {class}")).skip(1).any(|rest| rest.starts_with(['(', ':']))
}

/// Whether a file's imports lead to a client library through modules that mention `class` without declaring it.
fn is_reexported(class: &str, front_end: &FrontEnd, path: &Path, source: &Source, files: &Files) -> bool {
    let mut pending = imported_files(path, &source.whole_text(), files);
    for index in 0..MAX_MODULES {
        let Some(path) = pending.get(index) else { break };
        let Ok(module) = files.scan(path) else { continue };
        let text = module.whole_text();

        let may_export =
            text.contains("import *") || text.split(|char| !is_word_char(char)).any(|word| word == class);
        if may_export && !declares(&text, class) {
            if imports_client_library(front_end, module.bytes()) {
                return true;
            }
            let imported = imported_files(path, &text, files);
            pending.extend(imported);
        }
    }
    false
}

/// Returns the files that a module may import from its own directory, those above it and their `src`.
fn imported_files(path: &Path, text: &str, files: &Files) -> Vec<PathBuf> {
    let mut modules = Vec::new();
    for line in text.lines() {
        let mut words = line.split([' ', '\t', ',']).filter(|word| !word.is_empty());
        match words.next() {
            Some("import") => modules.extend(words.map(String::from)),
            Some("from") => {
                let package = words.next().unwrap_or_default();
                modules.push(package.into());
                modules.extend(words.skip(1).map(|name| format!("{package}.{name}")));
            }
            _ => {}
        }
    }

    let child = |directory: &Path, name: &str| {
        files.list(directory).iter().find(|entry| entry.name() == name).map(|entry| entry.path.clone())
    };
    let locate = |root: &Path, module: &str| {
        let mut names = module.split('.').filter(|name| !name.is_empty());
        let last = names.next_back().unwrap_or("__init__");
        let package = names.try_fold(root.to_owned(), |directory, name| child(&directory, name))?;
        child(&package, &format!("{last}.py")).or_else(|| child(&child(&package, last)?, "__init__.py"))
    };

    let directories = files.ancestors(path.parent().unwrap_or(path));
    let roots: Vec<PathBuf> =
        directories.flat_map(|root| [Some(root.into()), child(root, "src")]).flatten().collect();
    modules.iter().filter_map(|module| roots.iter().find_map(|root| locate(root, module))).collect()
}
