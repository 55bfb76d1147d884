//! The front ends that this build includes.

use std::sync::OnceLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};

use super::{inventory::is_word_byte, syntax::FrontEnd};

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

/// A file in any language may build a client's settings if it has one of these.
const KEY_MARKERS: &[&str] = &[
    "\"acks\"",
    "'acks'",
    "bootstrap.servers",
    "connector.class",
    "enable.auto.commit",
    "enable.idempotence",
    "enable_auto_commit",
    "enable_idempotence",
    "isolation.level",
    "producer.acks",
    "required.acks",
    "transactional.id",
];

/// The front end for a file name.
pub(super) fn front_end(name: &str) -> Option<&'static FrontEnd> {
    let (_, extension) = name.rsplit_once('.')?;
    FRONT_ENDS.iter().copied().find(|front_end| front_end.extensions.contains(&extension))
}

/// Whether a text may configure a client. Searching costs a small fraction of parsing.
pub(super) fn has_marker(front_end: &FrontEnd, text: &[u8]) -> bool {
    static MARKERS: [OnceLock<Option<AhoCorasick>>; FRONT_ENDS.len()] =
        [const { OnceLock::new() }; FRONT_ENDS.len()];
    // Only leftmost matching can use vector instructions. They do most of the work, so a DFA is not worth building.
    let build = || {
        let mut builder = AhoCorasick::builder();
        builder.match_kind(MatchKind::LeftmostLongest).kind(Some(AhoCorasickKind::ContiguousNFA));
        builder.build(front_end.markers.iter().chain(KEY_MARKERS)).ok()
    };
    let index = FRONT_ENDS.iter().position(|known| std::ptr::eq(*known, front_end));
    index
        .and_then(|index| MARKERS[index].get_or_init(build).as_ref())
        .is_none_or(|markers| markers.find_iter(text).any(|found| is_whole(text, found.start(), found.end())))
}

/// Whether a marker that is the name of a class is that of a library, unlike `KafkaConsumerService`.
fn is_whole(text: &[u8], start: usize, end: usize) -> bool {
    const PREFIXES: &[&[u8]] = &[b"", b"Default", b"Flink", b"Kafka"];
    const SUFFIXES: &[&[u8]] =
        &[b"", b"010", b"011", b"Builder", b"Client", b"Configuration", b"Factory", b"FactoryCustomizer"];
    let prefix = text[..start].iter().rev().take(32).take_while(|byte| is_word_byte(**byte)).count();
    let suffix = text[end..].iter().take(32).take_while(|byte| is_word_byte(**byte)).count();
    !text[start].is_ascii_uppercase()
        || !is_word_byte(text[end - 1])
        || PREFIXES.contains(&&text[start - prefix..start]) && SUFFIXES.contains(&&text[end..end + suffix])
}
