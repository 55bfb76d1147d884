//! Decides from its text whether a file may refer to a JVM package.
//!
//! A name may have line breaks or backticks between its parts. Scala can also import a parent package, as in
//! `import shop.{common, tax}`, so there only the last part has to occur.

use aho_corasick::{AhoCorasick, BuildError};

use crate::base::{source::Source, text::simple_name};

/// A search for some packages.
pub(super) struct PackageSearch<'a> {
    packages: Vec<&'a str>,
    whole_names: AhoCorasick,
    last_parts: AhoCorasick,
}

impl<'a> PackageSearch<'a> {
    /// The unnamed package is left out, because the evaluator does not follow it into another module.
    pub(super) fn new(packages: impl IntoIterator<Item = &'a str>) -> Result<Self, BuildError> {
        let packages: Vec<_> = packages.into_iter().filter(|package| !package.is_empty()).collect();
        let last_parts = AhoCorasick::new(packages.iter().map(|package| simple_name(package)))?;
        Ok(Self { whole_names: AhoCorasick::new(&packages)?, last_parts, packages })
    }

    /// Returns the packages that a file may name, once for each place.
    pub(super) fn find(&self, source: &Source) -> Vec<&'a str> {
        let is_scala = source.file_name().rsplit('.').next() == Some("scala");
        let names = if is_scala { &self.last_parts } else { &self.whole_names };

        let mut text = source.bytes().to_vec();
        text.retain(|byte| !byte.is_ascii_whitespace() && *byte != b'`');
        names.find_overlapping_iter(&text).map(|found| self.packages[found.pattern()]).collect()
    }
}
