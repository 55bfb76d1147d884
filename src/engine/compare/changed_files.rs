//! Lists the files that a change edits, adds or deletes, as far as they can matter.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::Path,
};

use super::{base_pass::BasePass, old_files::OldFiles};
use crate::{
    base::{source::Source, stage::Stage},
    engine::request::{file_request::FileRequest, files::Input},
    input::{
        assembly::ProjectInfo as _,
        layout::{is_module_file, is_source_code, split_words},
        reader,
        search::{is_documentation, is_searched},
    },
};

const EXAMPLES: [&str; 6] = ["demo", "demos", "example", "examples", "sample", "samples"];

pub(super) struct ChangedFile {
    /// The old text, under the name that the base revision's report has for it.
    pub(super) old: Option<Source>,
    pub(super) now: Option<Source>,
    /// Whether the file is new, and its module had neither a client nor a gap.
    pub(super) is_in_new_module: bool,
}

impl ChangedFile {
    pub(super) const fn sides(&self) -> [Option<&Source>; 2] {
        [self.old.as_ref(), self.now.as_ref()]
    }

    /// Returns the current name, or the old one of a deleted file.
    pub(super) fn name(&self) -> &str {
        self.now.as_ref().or(self.old.as_ref()).map_or("", Source::name)
    }
}

/// Returns the changed files that can matter in production.
pub(super) fn changed_files(base: &BasePass, old: &OldFiles<'_>, request: &FileRequest) -> Vec<ChangedFile> {
    changed_files_where(base, old, request, is_for_production)
}

/// Returns the changed files whose path in the repository `is_wanted`.
pub(super) fn changed_files_where(
    base: &BasePass,
    old: &OldFiles<'_>,
    request: &FileRequest,
    is_wanted: fn(&str) -> bool,
) -> Vec<ChangedFile> {
    let changed: HashSet<&Path> = base.changed.iter().map(AsRef::as_ref).collect();
    let read = |input: &Input, request: &FileRequest| {
        let lookup = &request.lookup;
        let path = input.path(&lookup.here);
        let counts = path.ancestors().any(|above| changed.contains(above))
            && is_wanted(&base.root.relative_path(&input.shown))
            && !lookup.is_excluded_or_test(&path);
        if !counts {
            return None;
        }
        Some(Source::new(&input.shown, request.files_to_compare().read(&path).ok()?))
    };

    let before = base.request.inputs.iter().filter_map(|input| read(input, &base.request));
    let by_current_path = before.flat_map(|source| {
        old.current_paths(source.name()).into_iter().map(move |path| (path, source.clone()))
    });
    let mut before: BTreeMap<_, _> = by_current_path.collect();

    let rows = base.pass.clients.iter().map(|row| &row.path);
    let gaps = base.pass.run.report.not_checked.iter().map(|gap| &gap.path);
    let kafka_files: Vec<_> = rows.chain(gaps).map(|name| old.path(name)).collect();
    let with_clients: HashSet<_> = kafka_files.iter().flat_map(|path| path.ancestors()).collect();
    let is_module = |directory: &Path| {
        let listing = request.lookup.file_system.list(directory);
        listing.is_ok_and(|entries| entries.iter().any(|entry| is_module_file(entry.name())))
    };
    let is_in_module_without_clients = |path: &Path| {
        let directories = path.ancestors().skip(1);
        directories
            .take_while(|above| above.starts_with(&old.top) && !with_clients.contains(above))
            .any(is_module)
    };

    // Each current file takes its old text. The texts that remain are those of deleted files.
    let mut files = Vec::new();
    for input in &request.inputs {
        let Some(now) = read(input, request) else { continue };
        let path = old.path(&input.shown);
        let old_text = before.remove(&path);
        // Only a new file needs this answer, which costs a listing of each directory above it.
        let is_in_new_module = old_text.is_none() && is_in_module_without_clients(&path);
        files.push(ChangedFile { old: old_text, now: Some(now), is_in_new_module });
    }
    for deleted in before.into_values() {
        files.push(ChangedFile { old: Some(deleted), now: None, is_in_new_module: false });
    }

    let is_searched_text = |source: &Source| is_searched(source.file_name()) && !source.bytes().contains(&0);
    files.retain(|file| file.old.iter().chain(&file.now).any(is_searched_text));
    files
}

/// Returns the settings that properties files gain, as `key=value`, each with the name of one such file.
pub(super) fn gained_settings(files: &[ChangedFile]) -> HashMap<String, String> {
    let settings = |source: &Option<Source>| -> HashSet<_> {
        let file = source.clone().filter(|source| source.name().ends_with(".properties")).map(reader::parse);
        file.iter()
            .flat_map(|file| {
                file.document()
                    .entries()
                    .map(|entry| format!("{}={}", entry.key, entry.marked_value().trim()))
            })
            .collect()
    };
    let gained = files.iter().flat_map(|file| {
        (&settings(&file.now) - &settings(&file.old))
            .into_iter()
            .filter_map(|line| Some((line, file.now.as_ref()?.name().into())))
    });
    gained.collect()
}

/// Whether a path in the repository is not that of documentation, an example or a stage before production.
pub(super) fn is_for_production(path: &str) -> bool {
    // A package may be called `example` or `dev`.
    let outside_packages = match path.split_once("src/") {
        Some((above, _)) if is_source_code(path) => above,
        _ => path,
    };
    is_outside_tests(path)
        && !Stage::preferring_production(outside_packages).is_early()
        && !split_words(outside_packages).any(|word| EXAMPLES.contains(&word))
}

/// Whether a path in the repository is not that of documentation, or of code that is named like a test.
pub(super) fn is_outside_tests(path: &str) -> bool {
    let is_test_code = is_source_code(path)
        && path.rsplit('/').take(1).flat_map(split_words).any(|word| matches!(word, "spec" | "test"));
    !is_documentation(path.as_ref()) && !is_test_code
}
