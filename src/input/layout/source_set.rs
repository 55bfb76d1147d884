//! Finds the source set of a directory, such as `src/main` or `src/integrationTest`.

use std::path::Path;

use super::{
    gradle_script::{GradleScript, TEST_TASK_WORDS},
    names::GRADLE_SCRIPTS,
};
use crate::{
    base::source::decode,
    base::{source::file_name, vfs::FileSystem},
    input::assembly::Files,
};

/// The directories that a JVM source set has for its code and resources.
const LANGUAGES: [&str; 5] = ["groovy", "java", "kotlin", "resources", "scala"];

/// A directory `src/<name>` of a Maven, Gradle or sbt module.
#[derive(Clone, Copy)]
pub(crate) struct SourceSet<'p> {
    pub(crate) directory: &'p Path,
    pub(crate) module: &'p Path,
}

impl<'p> SourceSet<'p> {
    /// Returns the source set whose code or resources contain `directory`. Other directories in `src` may be packages:
    /// `src/it/java` is a source set, but `src/it/acme` is an Italian package.
    pub(crate) fn containing(directory: &'p Path) -> Option<Self> {
        Self::at(Self::language_directory(directory)?.parent()?)
    }

    /// Returns the directory of a source set's code or resources, such as `src/main/java`, at or above `directory`.
    fn language_directory(directory: &'p Path) -> Option<&'p Path> {
        if !may_be_in_src(directory) {
            return None;
        }

        // The name may have a suffix, as in `scala-2.13` and `java11`.
        let is_language = |directory: &&Path| {
            LANGUAGES.contains(
                &file_name(directory).split(|c: char| !c.is_alphabetic()).next().unwrap_or_default(),
            )
        };
        directory
            .ancestors()
            .filter(is_language)
            .find(|language| language.parent().and_then(Self::at).is_some())
    }

    /// Returns the enclosing `src/main` or test source set. Unlike [`Self::containing`], it also covers directories
    /// such as `src/main/docker`.
    pub(crate) fn main_or_test_above(directory: &'p Path, files: &Files) -> Option<Self> {
        if !may_be_in_src(directory) {
            return None;
        }

        let standard = directory
            .ancestors()
            .filter(|above| above.ends_with("main") || above.ends_with("test"))
            .find_map(Self::at);
        standard.or_else(|| Self::containing(directory).filter(|set| set.is_test(files)))
    }

    /// Returns `directory` as a source set if it is directly in `src`.
    pub(crate) fn at(directory: &'p Path) -> Option<Self> {
        let module = directory.parent().filter(|parent| parent.ends_with("src"))?.parent()?;
        Some(Self { directory, module })
    }

    /// Whether the source set holds tests, by its name or because a Gradle `Test` task runs it.
    pub(crate) fn is_test(self, files: &Files) -> bool {
        struct IsRun(bool);
        self.has_test_name()
            || files.cached(self.directory, || IsRun(self.is_run_by_test_task(&**files.file_system()))).0
    }

    /// Like [`Self::is_test`], but it ignores the name and caches nothing. The main source set never counts, although
    /// a task may look for tests in it.
    pub(crate) fn is_run_by_test_task(self, file_system: &dyn FileSystem) -> bool {
        let name = file_name(self.directory);
        let runs = |directory: &Path| {
            let mut scripts =
                GRADLE_SCRIPTS.iter().filter_map(|script| file_system.read(&directory.join(script)).ok());
            let Some(bytes) = scripts.next() else { return false };
            let text = decode(&bytes);
            TEST_TASK_WORDS.iter().any(|word| text.contains(word))
                && GradleScript::parse(&text).test_source_sets.iter().any(|(projects, set)| {
                    set == name && projects.include(self.module, directory == self.module)
                })
        };

        let mut directories = std::iter::successors(Some(self.module), |directory| {
            let parent = directory.parent()?;
            if file_system.is_repository(directory) { None } else { Some(parent) }
        });
        name != "main" && directories.any(runs)
    }

    /// Whether the source set has a usual name for tests, such as `test`, `it` or `functionalTest`.
    pub(crate) fn has_test_name(self) -> bool {
        let name = file_name(self.directory);
        name == "it" || name.starts_with("test") || has_test_word(name)
    }
}

/// Whether a name contains a word such as `test`. The name `latest` does not.
pub(super) fn has_test_word(name: &str) -> bool {
    const TEST_WORDS: [&str; 6] = ["test", "itest", "inttest", "integtest", "integrationtest", "unittest"];
    split_words(name).any(|word| TEST_WORDS.contains(&word.to_lowercase().trim_end_matches('s')))
}

/// Splits a name in camel, snake or kebab case into words. Digits separate words too.
pub(crate) fn split_words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|char: char| !char.is_alphabetic()).flat_map(|mut rest| {
        std::iter::from_fn(move || {
            let starts_word = |at: &usize| {
                let (before, after) = rest.split_at(*at);
                let mut after = after.chars();
                after.next().is_some_and(char::is_uppercase)
                    && (before.ends_with(char::is_lowercase) || after.next().is_some_and(char::is_lowercase))
            };
            let end = rest.char_indices().skip(1).map(|(at, _)| at).find(starts_word).unwrap_or(rest.len());
            let (word, after) = rest.split_at(end);
            rest = after;
            (!word.is_empty()).then_some(word)
        })
    })
}

/// Rules out most directories without splitting their paths, which is slow.
fn may_be_in_src(directory: &Path) -> bool {
    directory.as_os_str().as_encoded_bytes().windows(3).any(|part| part == b"src")
}
