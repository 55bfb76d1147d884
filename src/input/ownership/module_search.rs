//! Searches the production files of one module for a word.

use std::path::{Path, PathBuf};

use super::search::{ProjectSearch, project_root, searched_path};
use crate::{
    base::source::Source,
    input::{
        assembly::{Files, IndexedTexts, ModuleTexts},
        layout::module_of,
    },
};

/// Runs `test` on the production files that contain `word`, and passes each result to `select`, with the file's name.
/// It searches the module of `directory`, or else its project. The results are kept for each word and type of result,
/// so `test` must depend on nothing else.
pub(crate) fn search_module<T: Send + Sync + 'static, R>(
    directory: &Path,
    word: &str,
    files: &Files,
    test: impl Fn(&Source) -> Option<T>,
    mut select: impl FnMut(&T, String) -> Option<R>,
) -> Vec<R> {
    let root = module_of(directory, files).map_or_else(|| project_root(directory, files), Path::to_owned);
    let read = || {
        let search = ProjectSearch::below(&root, files);
        ModuleTexts::new(IndexedTexts::new(
            search.paths.iter().filter_map(|path| files.scan(path).ok()),
            files,
        ))
    };
    let editor = files.project().editor_texts();
    let texts = editor.map_or_else(|| files.cached(&root, read), |editor| editor.module(&root, read));

    let test_file = |path: &Path, source: &Source| {
        if !source.contains_any(&[word]) {
            return None;
        }
        Some((path.to_owned(), test(source)?))
    };
    let kept = texts.results(word, |texts| {
        texts
            .paths_with_word_ending(word, files)
            .filter_map(|(path, source)| test_file(path, &source))
            .collect()
    });

    // An open file may have changed since the texts were read.
    let open = editor.map_or(&[][..], |editor| &editor.open_files);
    let in_module = open.iter().filter(|path| texts.contains(path));
    let edited: Vec<_> = in_module.filter_map(|path| test_file(path, &files.scan(path).ok()?)).collect();

    let mut results: Vec<&(PathBuf, T)> =
        kept.iter().filter(|(path, _)| !open.contains(path)).chain(&edited).collect();
    results.retain(|(path, _)| {
        !files.project().is_excluded_or_test(path) && searched_path(path, files).is_some()
    });
    results.sort_by_key(|(path, _)| path);
    results.into_iter().filter_map(|(path, result)| select(result, files.name(path))).collect()
}
