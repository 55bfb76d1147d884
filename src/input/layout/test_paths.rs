//! Recognises the directories that contain tests and their resources.

use std::path::Path;

/// Directory names that indicate tests at any depth.
const TEST_DIRECTORIES: [&str; 9] = [
    "__tests__",
    "e2e",
    "e2e-tests",
    "integration-tests",
    "integration_tests",
    "it-tests",
    "test-resources",
    "testdata",
    "tests",
];

/// Whether `path`, relative to the project root, is in a test directory.
///
/// A directory named `test` may also be an environment, as in `deploy/test`, so it only matches at the
/// project root or as a source set.
pub(crate) fn is_test_path(path: &Path) -> bool {
    let directories: Vec<&str> =
        path.parent().into_iter().flatten().filter_map(|name| name.to_str()).collect();
    let source_set = directories.windows(3).rev().find_map(|names| match names {
        ["src", set, "java" | "kotlin" | "scala" | "groovy" | "resources"] => Some(*set),
        _ => None,
    });
    match source_set {
        Some(set) => {
            ["it", "itest", "inttest", "integtest", "integrationtest", "unittest"]
                .contains(&set.trim_end_matches('s'))
                || set.starts_with("test")
                || ["Test", "-test", "Tests", "-tests"].iter().any(|end| set.ends_with(end))
        }
        None => {
            directories.first() == Some(&"test")
                || directories.windows(2).any(|names| names == ["src", "test"])
                || directories.iter().any(|name| TEST_DIRECTORIES.contains(name))
        }
    }
}

/// Whether a path is test code. Uses the source set if there is one, such as `src/test` or
/// `src/integrationTest`, and otherwise the file and directory names.
pub(crate) fn is_test_code(path: &Path, root: &Path) -> bool {
    const TEST_WORDS: [&str; 6] = ["test", "itest", "inttest", "integtest", "integrationtest", "unittest"];
    const TEST_SUFFIXES: [&str; 5] = ["Test", "Tests", "IT", "Spec", "Suite"];
    let mut components =
        path.parent().and_then(|directory| directory.strip_prefix(root).ok()).into_iter().flatten();
    let (first, second) = (components.next(), components.next());
    let set = first.or(root.file_name()).unwrap_or_default().to_string_lossy();
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let is_test_set = match &*set {
        "test" | "tests" => true,
        // `src/it/acme` is an Italian package, whereas a source set has a directory for each language.
        "it" => second.is_none_or(|name| {
            ["java", "kotlin", "scala", "resources"]
                .iter()
                .any(|start| name.to_string_lossy().starts_with(start))
        }),
        _ => {
            first.is_some()
                && split_words(&set)
                    .any(|word| TEST_WORDS.contains(&word.to_lowercase().trim_end_matches('s')))
        }
    };
    let is_test_name = stem.starts_with("test_")
        || stem.ends_with("_test")
        || split_words(&stem)
            .last()
            .is_some_and(|word| TEST_SUFFIXES.contains(&word) && stem.ends_with(word));
    is_test_set || set != "main" && is_test_name
}

/// Splits a name in camel, snake or kebab case into words. Digits separate words too.
fn split_words(name: &str) -> impl Iterator<Item = &str> {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn source_set_takes_precedence_over_directory_names() {
        for (path, expected) in [
            ("shop/src/test/resources/a.properties", true),
            ("src/integrationTest/resources/a.yml", true),
            ("src/it/resources/a.conf", true),
            ("src/itest/resources/a.conf", true),
            ("tests/integration/helpers.py", true),
            ("test/a.properties", true),
            ("pkg/testdata/a.properties", true),
            ("tests/app/src/main/resources/a.yml", false),
            ("src/main/java/com/acme/tests/A.java", false),
            ("src/latest/resources/a.yml", false),
            ("deploy/test/a.properties", false),
            ("tests", false),
        ] {
            assert_eq!(is_test_path(Path::new(path)), expected, "{path}");
        }
    }
}
