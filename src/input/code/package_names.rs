//! Decides from its text whether a file may refer to a JVM package.
//!
//! A name may have line breaks or backticks between its parts. Scala can also import a parent package, as in
//! `import shop.{common, tax}`, so there only the last part has to occur.

use memchr::memmem;

use crate::base::{source::Source, text::simple_name};

/// The unnamed package does not count, because the evaluator does not follow it into another module.
pub(super) fn may_name_package(source: &Source, package: &str) -> bool {
    let is_scala = source.file_name().rsplit('.').next() == Some("scala");
    let name = if is_scala { simple_name(package) } else { package };

    let mut text = source.bytes().to_vec();
    text.retain(|byte| !byte.is_ascii_whitespace() && *byte != b'`');
    !package.is_empty() && memmem::find(&text, name.as_bytes()).is_some()
}
