//! Decides which files are searched, and which kinds of sign count in them.

use std::{path::Path, sync::LazyLock};

use aho_corasick::{AhoCorasick, MatchKind};
use memchr::memmem;

use super::names::{is_listed, mentions};
use crate::{
    base::source::{Probe, Source, Span, decode},
    input::layout::{FileType, is_source_code},
};

/// A file with neither one of these strings nor a `sed` command has no signs.
/// Most lack their first letter, which may be a capital.
const TRIGGERS: &str = "afka AFKA ootstrap.server ootstrap_server ootstrap-server ootstrapServer ootstrapserver \
    OOTSTRAP_SERVER OOTSTRAPSERVER broker.list dempotence DEMPOTENCE roducer RODUCER able.auto.commit \
    ABLE_AUTO_COMMIT isolation.level onnector.class CONNECT_ essaging ESSAGING cloud.stream cloud_stream cloud-stream loudStream \
    CLOUD_STREAM cloud.function stream: argoproj.io/ fluxcd.io/ confluent mskconnect faust quixstreams goka sarama franz-go go-queue";

static AUTOMATON: LazyLock<AhoCorasick> = LazyLock::new(|| {
    // Only leftmost matching can use vector instructions.
    let built = AhoCorasick::builder()
        .match_kind(MatchKind::LeftmostFirst)
        .build(TRIGGERS.split(' ').chain(["sed -"]));
    built.expect("a few short patterns fit any automaton")
});

/// The extensions of media, archives, compiled code, data, schemas, and backup, lock and ignore files.
const SKIPPED_EXTENSIONS: &str = "avdl avsc bak bin class css dll dockerignore drawio eot exe gif gitignore gz helmignore ico ignore jar jpeg jpg jsonl lock lockfile \
    map mp4 ndjson orig otf parquet pdf png proto puml pyc rej scss so sum svg tgz tsv ttf war webp woff woff2 xsd zip";
/// The names of lock files, of metadata, and of ackward's own configuration, whose requirements quote settings.
const SKIPPED_NAMES: &str = "ackward.toml additional-spring-configuration-metadata.json package-lock.json \
    pnpm-lock.yaml spring-configuration-metadata.json verification-metadata.xml";
const DOCUMENTATION_NAMES: &str = "changelog changes license notes notice readme";
const DOCUMENTATION_DIRECTORIES: &str = "doc docs documentation";

/// Strings near the start of API descriptions, and of reports and baselines. These only quote settings.
const QUOTING_HEADERS: &str = "asyncapi: \"asyncapi\": openapi: \"openapi\": swagger: \"swagger\": json-schema.org \
    <checkstyle <testsuite sarif- \"check_name\": \"findings\": \"role_because\": \"bomFormat\":";
/// The start of ackward's JSON, and a field of `guarantees`, `effective`, `upgrade` and `simulate` that soon follows it.
const OWN_JSON: (&str, &str) =
    ("{\n  \"version\": 1,\n", "\"release_assumed\": \"client_of\": \"construction\": \"copies\":");
const HEADER_BYTES: usize = 1024;

/// Parts of the paths of CI pipelines, without separators.
const PIPELINES: &str = "github/ gitlabci circleci/ jenkinsfile travis azurepipelines bitbucketpipelines droneyml tekton/ makefile toxini";

/// Whether a file with this name is searched. Any name that is not known to be irrelevant is.
pub(crate) fn is_searched(name: &str) -> bool {
    let (stem, extension) = name.rsplit_once('.').unwrap_or((name, "txt"));
    !(FileType::of(name) == FileType::Prose
        || is_listed(extension, SKIPPED_EXTENSIONS)
        || is_listed(name, SKIPPED_NAMES)
        || (extension == "txt" && is_listed(stem, DOCUMENTATION_NAMES)))
}

/// Whether a path, relative to the project's root, is in a directory of documentation. A path with a `src`
/// directory is not, because a package or a service may be called `docs` too.
pub(crate) fn is_documentation(path: &Path) -> bool {
    let mut names = path.parent().into_iter().flatten().filter_map(|name| name.to_str());
    names.any(|name| is_listed(name, DOCUMENTATION_DIRECTORIES)) && !path.iter().any(|name| name == "src")
}

pub(crate) static HAS_TRIGGER: Probe<bool> =
    Probe::new("has a trigger", |source| has_trigger(source.file_name(), source.bytes()));

/// Like [`is_worth_searching`], for a file that is not decoded yet. Decoding all of a binary file would take very long.
pub(crate) static HAS_TRIGGER_ONCE_DECODED: Probe<bool> =
    Probe::new("has a trigger once decoded", |source| {
        let bytes = source.bytes();
        let start = decode(&bytes[..bytes.len().min(4 * HEADER_BYTES)]);
        !header(start.as_bytes()).contains(&0) && has_trigger(source.file_name(), decode(bytes).as_bytes())
    });

/// Whether a file may have signs. This costs a small fraction of the search.
pub(crate) fn is_worth_searching(source: &Source) -> bool {
    source.probe(&HAS_TRIGGER)
}

pub(crate) fn has_trigger(name: &str, bytes: &[u8]) -> bool {
    !header(bytes).contains(&0) && (AUTOMATON.is_match(bytes) || name.contains("afka")) && is_searched(name)
}

/// Returns the parts of a file that may have signs, in order. In a large file that never mentions Kafka, a setting
/// only counts below a trigger such as `producer`, so only the text around each trigger is searched.
pub(super) fn parts_to_search(name: &str, bytes: &[u8]) -> Vec<Span> {
    const LARGE: usize = 1 << 20;
    const BEFORE: usize = 1 << 12;
    const AFTER: usize = 1 << 14;
    let names_kafka = || ["afka", "AFKA"].iter().any(|word| memmem::find(bytes, word.as_bytes()).is_some());
    if bytes.len() < LARGE
        || is_source_code(name)
        || mentions(name, "kafka producer consumer")
        || names_kafka()
    {
        return vec![Span::new(0, bytes.len())];
    }

    let around = AUTOMATON.find_iter(bytes).map(|trigger| {
        let start = trigger.start().saturating_sub(BEFORE);
        // The rest of a line would seem to enclose the following ones.
        let line = if start > 0 { memchr::memchr(b'\n', &bytes[start..trigger.start()]) } else { None };
        Span::new(start + line.unwrap_or(0), bytes.len().min(trigger.end() + AFTER))
    });
    let mut parts = around.collect();
    Span::merge_overlapping(&mut parts);
    parts
}

/// Whether a file is a schema or a report.
pub(super) fn only_quotes_settings(bytes: &[u8]) -> bool {
    // A YAML key counts only at the top level, because an application may have a section called `swagger`.
    let is_in_header = |marker: &str| {
        let is_key = marker.ends_with(':') && !marker.starts_with('"');
        let is_top_level_key =
            |at: usize| (at == 0 || bytes[at - 1] == b'\n') && bytes.get(at + marker.len()) == Some(&b' ');
        memmem::find_iter(header(bytes), marker).any(|at| !is_key || is_top_level_key(at))
    };
    let is_own_json = || bytes.starts_with(OWN_JSON.0.as_bytes()) && OWN_JSON.1.split(' ').any(is_in_header);

    QUOTING_HEADERS.split(' ').any(is_in_header)
        || is_own_json()
        || ["openAPIV3Schema", "[[require]]"]
            .iter()
            .any(|marker| memmem::find(bytes, marker.as_bytes()).is_some())
}

/// Whether a broker's address in a file suggests a client. In scripts and CI pipelines, it is for Kafka's own tools
/// or for tests.
pub(super) fn addresses_count_in(path: &str, bytes: &[u8]) -> bool {
    !(is_script(path.rsplit('/').next().unwrap_or(path), bytes)
        || mentions(path, PIPELINES)
        || memmem::find(bytes, b" runs-on:").is_some())
}

fn is_script(name: &str, bytes: &[u8]) -> bool {
    FileType::of(name) == FileType::Script || bytes.starts_with(b"#!")
}

fn header(bytes: &[u8]) -> &[u8] {
    &bytes[..bytes.len().min(HEADER_BYTES)]
}
