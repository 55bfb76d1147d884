//! Finds the `${key}` placeholders through which an edit of one setting would change another.

use std::collections::HashMap;

use crate::{
    base::{
        placeholder,
        source::{Source, Span},
    },
    input::{frameworks::config_source::relaxed_name, reader::is_source_code},
};

/// An index of the `${key}` placeholders in a settings file. Maps the relaxed form of each referenced key to
/// the placeholders' offsets.
pub(crate) struct References(HashMap<String, Vec<usize>>);

impl References {
    pub(crate) fn of(source: &Source) -> Self {
        let bytes = if is_source_code(source.file_name()) { &[] } else { source.bytes() };
        let mut offsets: HashMap<String, Vec<usize>> = HashMap::new();
        for range in placeholder::name_ranges(bytes) {
            let at = range.start;
            let name = &bytes[range];
            if !bytes[source.whole_line(at).start..].trim_ascii_start().starts_with(b"#") {
                offsets.entry(relaxed_name(&String::from_utf8_lossy(name))).or_default().push(at);
            }
        }
        Self(offsets)
    }

    /// Returns the offset of the first placeholder that refers to `key` and is outside the `intended` spans.
    pub(crate) fn first_reference_to(&self, key: &str, intended: &[Span]) -> Option<usize> {
        let is_intended = |at: &usize| intended.iter().any(|span| (span.start..span.end).contains(at));
        self.0.get(&relaxed_name(key))?.iter().copied().find(|at| !is_intended(at))
    }
}
