//! The front ends that this build includes.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};

use super::syntax::FrontEnd;

static FRONT_ENDS: &[&FrontEnd] = &[
    #[cfg(feature = "java")]
    &super::java::FRONT_END,
    #[cfg(feature = "kotlin")]
    &super::kotlin::FRONT_END,
    #[cfg(feature = "scala")]
    &super::scala::FRONT_END,
    #[cfg(feature = "python")]
    &super::python::FRONT_END,
    #[cfg(feature = "go")]
    &super::go::FRONT_END,
];

/// The front end for a file name.
pub(super) fn front_end(name: &str) -> Option<&'static FrontEnd> {
    let (_, extension) = name.rsplit_once('.')?;
    FRONT_ENDS.iter().copied().find(|front_end| front_end.extensions.contains(&extension))
}

/// Whether a text may configure a client. Searching costs a small fraction of parsing.
pub(super) fn has_marker(front_end: &FrontEnd, text: &[u8]) -> bool {
    static MARKERS: LazyLock<Vec<Option<AhoCorasick>>> = LazyLock::new(|| {
        // Only leftmost matching can use vector instructions.
        let build = |markers| AhoCorasick::builder().match_kind(MatchKind::LeftmostFirst).build(markers);
        FRONT_ENDS.iter().map(|front_end| build(front_end.markers).ok()).collect()
    });
    let index = FRONT_ENDS.iter().position(|known| std::ptr::eq(*known, front_end));
    index.and_then(|index| MARKERS[index].as_ref()).is_none_or(|markers| markers.is_match(text))
}
