//! Uses substring search to decide whether a source file may configure a client. Searching costs a small
//! fraction of parsing.

use std::{ops::Range, sync::OnceLock};

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};

use super::{
    inventory::skip_type_arguments,
    ir::simple_name,
    keys::is_delivery_key,
    languages::{FRONT_ENDS, front_end},
    syntax::FrontEnd,
};
use crate::base::{sort::sorted_unique, source::Probe, text::is_word_byte};
use crate::kafka::KeyId;

/// Substrings that suggest, in any language, that a file builds a client's settings.
const KEY_MARKERS: &[&str] = &[
    "\"acks\"",
    "'acks'",
    "EnableAutoCommit",
    "EnableIdempotence",
    "acks=\"",
    "acks='",
    "bootstrap.servers",
    "connector.class",
    "enable.auto.commit",
    "enable.idempotence",
    "enableAutoCommit",
    "enableIdempotence",
    "enable_auto_commit",
    "enable_idempotence",
    "isolation.level",
    "producer.acks",
    "required.acks",
    "transactional.id",
];

/// Common setting names that indicate Kafka configuration only if the file also imports a client library.
const SETTING_NAMES: &[&str] =
    &["Acks", "ConfigMap", "IsolationLevel", "acks", "isolation_level", "transactional_id"];

/// One searcher for each front end, built on first use.
struct Searchers([OnceLock<Option<AhoCorasick>>; FRONT_ENDS.len()]);

impl Searchers {
    const fn new() -> Self {
        Self([const { OnceLock::new() }; FRONT_ENDS.len()])
    }

    fn get(&self, front_end: &FrontEnd, words: impl FnOnce() -> Vec<&'static str>) -> Option<&AhoCorasick> {
        // Only leftmost matching can use vector instructions. They do most of the work, so a DFA is not worth building.
        let build = || {
            let mut builder = AhoCorasick::builder();
            builder.match_kind(MatchKind::LeftmostLongest).kind(Some(AhoCorasickKind::ContiguousNFA));
            builder.build(words()).ok()
        };
        let index = FRONT_ENDS.iter().position(|candidate| std::ptr::eq(*candidate, front_end))?;
        self.0[index].get_or_init(build).as_ref()
    }
}

/// Whether source text may set a Kafka setting or construct a client. A file that only uses a client has no
/// marker.
pub(super) static HAS_MARKER: Probe<bool> = Probe::new("has a marker", |source| {
    front_end(source.file_name()).is_some_and(|front_end| has_marker(front_end, source.bytes()))
});

fn has_marker(front_end: &FrontEnd, text: &[u8]) -> bool {
    static MARKERS: Searchers = Searchers::new();
    let Some(markers) = MARKERS.get(front_end, || [KEY_MARKERS, front_end.markers].concat()) else {
        return true;
    };

    let mut imports_library = false;
    for marker in markers.find_iter(text) {
        let is_key = marker.pattern().as_usize() < KEY_MARKERS.len();
        if is_key {
            return true;
        }
        // A front end's own markers are mostly class names on the JVM, and imports in the other languages.
        if !front_end.dialect.is_jvm {
            imports_library = true;
        } else if is_library_class_use(text, marker.range()) {
            return true;
        }
    }
    imports_library && mentions_client_or_setting(front_end, text)
}

/// Whether a Python or Go file contains the name of a client constructor or a setting as a whole word.
fn mentions_client_or_setting(front_end: &FrontEnd, text: &[u8]) -> bool {
    static NAMES: Searchers = Searchers::new();
    let names = || {
        let targets = front_end.dialect.targets;
        let mut names: Vec<&str> =
            targets.iter().flat_map(|target| target.paths).copied().map(simple_name).collect();
        for library in targets.iter().filter_map(|target| target.typed) {
            let keys = library.keys().map(KeyId::name).filter(|key| is_delivery_key(key));
            names.extend(keys.map(simple_name).chain(library.unread.iter().copied()));
        }
        names.extend(SETTING_NAMES);
        sorted_unique(names)
    };

    let splits_word = |at: usize| {
        at > 0 && text.get(at - 1..=at).is_some_and(|pair| pair.iter().copied().all(is_word_byte))
    };
    NAMES.get(front_end, names).is_none_or(|names| {
        names.find_iter(text).any(|name| !splits_word(name.start()) && !splits_word(name.end()))
    })
}

/// Whether a matched class name refers to a library class (unlike `KafkaConsumerService`) and is used as more
/// than a type annotation.
fn is_library_class_use(text: &[u8], marker: Range<usize>) -> bool {
    const PREFIXES: &[&[u8]] = &[b"", b"Default", b"Flink", b"Kafka"];
    const SUFFIXES: &[&[u8]] = &[
        b"",
        b"09",
        b"010",
        b"011",
        b"Builder",
        b"Client",
        b"Configuration",
        b"Factory",
        b"FactoryCustomizer",
    ];

    if !text[marker.start].is_ascii_uppercase() || !is_word_byte(text[marker.end - 1]) {
        return true;
    }

    let start = marker.start
        - text[..marker.start].iter().rev().take(32).take_while(|byte| is_word_byte(**byte)).count();
    let end = marker.end + text[marker.end..].iter().take(32).take_while(|byte| is_word_byte(**byte)).count();
    let prefix = &text[start..marker.start];
    let suffix = &text[marker.end..end];
    if !PREFIXES.contains(&prefix) || !SUFFIXES.contains(&suffix) {
        return false;
    }

    let package_length = text[..start]
        .iter()
        .rev()
        .take(256)
        .take_while(|byte| is_word_byte(**byte) || **byte == b'.')
        .count();
    let before = text[..start - package_length].trim_ascii_end();
    // A subclass, an alias, or a bean of this type.
    let is_declaration = ["extends", "new", "="].iter().any(|word| before.ends_with(word.as_bytes()))
        || suffix.starts_with(b"Factory");
    is_declaration
        || match skip_type_arguments(&text[end..]).trim_ascii_start() {
            [b'.', member @ ..] => !member.starts_with(b"class"),
            [b'(', ..] | [b':', b':', ..] | [b'a', b's', b' ', ..] | [b'=', b'>', ..] => true,
            _ => false,
        }
}
