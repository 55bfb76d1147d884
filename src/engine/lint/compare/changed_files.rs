//! Lists the files that a change edits, adds or deletes, as far as they can matter in production.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::Path,
};

use super::{base_pass::BasePass, old_files::OldFiles};
use crate::{
    base::{source::Source, stage::Stage},
    engine::lint::request::{file_request::FileRequest, files::Input, lookup::Lookup},
    input::layout::is_module_file,
    input::{
        assembly::ProjectInfo as _,
        evidence::{is_documentation, is_searched},
        layout::{is_source_code, split_words},
        reader,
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

pub(super) fn changed_files(base: &BasePass, old: &OldFiles<'_>, request: &FileRequest) -> Vec<ChangedFile> {
    let changed: HashSet<&Path> = base.changed.iter().map(AsRef::as_ref).collect();
    let read = |input: &Input, lookup: &Lookup| {
        let path = input.path(&lookup.here);
        let counts = path.ancestors().any(|above| changed.contains(above))
            && is_for_production(&base.root.relative_path(&input.shown))
            && !lookup.is_excluded_or_test(&path);
        let bytes = counts.then(|| lookup.file_system.read(&path).ok())??;
        Some(Source::new(&input.shown, bytes))
    };
    let before = base.request.inputs.iter().filter_map(|input| read(input, &base.request.lookup));
    let by_current_path = before.flat_map(|source| {
        old.current_paths(source.name()).into_iter().map(move |path| (path, source.clone()))
    });
    let mut before: BTreeMap<_, _> = by_current_path.collect();
    let known = base
        .pass
        .clients
        .iter()
        .map(|row| &row.path)
        .chain(base.pass.run.report.not_checked.iter().map(|gap| &gap.path));
    let known: Vec<_> = known.map(|name| old.path(name)).collect();
    let with_clients: HashSet<_> = known.iter().flat_map(|path| path.ancestors()).collect();
    let is_module = |directory: &Path| {
        request
            .lookup
            .file_system
            .list(directory)
            .is_ok_and(|all| all.iter().any(|entry| is_module_file(entry.name())))
    };
    let now = request.inputs.iter().filter_map(|input| {
        let now = read(input, &request.lookup)?;
        let path = old.path(&input.shown);
        let mut without_clients = path
            .ancestors()
            .skip(1)
            .take_while(|above| above.starts_with(&old.top) && !with_clients.contains(above));
        let old = before.remove(&path);
        Some(ChangedFile {
            is_in_new_module: old.is_none() && without_clients.any(is_module),
            old,
            now: Some(now),
        })
    });
    let mut files: Vec<_> = now.collect();
    files.extend(before.into_values().map(|old| ChangedFile {
        old: Some(old),
        now: None,
        is_in_new_module: false,
    }));
    files.retain(|file| {
        file.old
            .iter()
            .chain(&file.now)
            .any(|source| is_searched(source.file_name()) && !source.bytes().contains(&0))
    });
    files
}

/// Returns the settings that properties files gain, as `key=value`, each with the name of one such file.
pub(super) fn gained_settings(files: &[ChangedFile]) -> HashMap<String, String> {
    let settings = |source: &Option<Source>| -> HashSet<_> {
        let file = source.clone().filter(|own| own.name().ends_with(".properties")).map(reader::parse);
        file.iter()
            .flat_map(|file| file.entries().map(|entry| format!("{}={}", entry.key, entry.value.trim())))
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
fn is_for_production(path: &str) -> bool {
    // A package may be called `example` or `dev`.
    let outside_packages =
        path.split_once("src/").filter(|_| is_source_code(path)).map_or(path, |(above, _)| above);
    let is_test_code = is_source_code(path)
        && path.rsplit('/').take(1).flat_map(split_words).any(|word| matches!(word, "spec" | "test"));
    !is_documentation(path.as_ref())
        && !is_test_code
        && !Stage::preferring_production(outside_packages).is_early()
        && !split_words(outside_packages).any(|word| EXAMPLES.contains(&word))
}
