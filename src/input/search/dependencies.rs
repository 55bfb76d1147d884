//! Finds the Kafka libraries that a build file declares for production code.

use std::sync::Arc;

use super::{
    names::{mentions, words},
    outline::Outline,
    types::{Sign, Subject},
};
use crate::base::source::Span;

/// Parts of the names of libraries that have no producer or consumer, or that only tests use.
const WITHOUT_CLIENTS: &str = "admin auth avro embedded instrumentation junit mock registry schema serde serializ test \
    types version";
/// Parts of the lines and sections that do not declare a dependency of production code.
const OTHER_SECTIONS: &str = "constraints dependencymanagement description devdep exclu keywords module name optional parent plugin scripts test url";

/// Whether a dependency is Camel's Kafka component, whose clients no other library's row accounts for.
pub(crate) fn is_camel_component(dependency: &str) -> bool {
    dependency.contains("camel")
}

/// Returns Camel's component, or else the first dependency that has Kafka in its name. `original` is the text with its
/// comments.
pub(super) fn find_dependency(outline: &Outline<'_>, original: &[u8]) -> Option<Sign> {
    let dependencies = outline.lines.iter().enumerate().filter_map(|(index, line)| {
        let is_library = |word: &&str| {
            mentions(word, "kafka sarama franzgo") && *word != "Kafka" && !mentions(word, WITHOUT_CLIENTS)
        };
        let name = words(line.code).filter(is_library).last()?;

        let is_indirect = original[line.span.end..].starts_with(b" // indirect");
        let mut enclosing = outline.path(index).map(|line| &line.code[..line.code.len().min(40)]);
        let is_other = is_indirect
            || line.key() == "groupId"
            || enclosing.any(|code| words(code).next().is_some_and(|key| mentions(key, OTHER_SECTIONS)));

        let start = line.span.start + line.code.rfind(name)?;
        let span = Span::new(start, start + name.len());
        let subject = Subject::Dependency(name.into());
        (!is_other).then(|| Sign { span, subject, role: None, section: Arc::default() })
    });

    dependencies
        .min_by_key(|sign| !matches!(&sign.subject, Subject::Dependency(name) if is_camel_component(name)))
}
