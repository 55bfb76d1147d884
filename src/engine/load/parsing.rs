//! Parses and classifies one input, and decides whether a run needs it.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    assemble::{AssemblyUnit, assembly_units_for},
    loaded::Interest,
    oversized::enforce_limits,
};
use crate::{
    base::source::Probe,
    engine::{
        error::Error,
        request::{
            files::{self, Input},
            logs,
            pipelines::absolute_path,
        },
    },
    input::{
        assembly::{AssembledFile, Files},
        client::ParsedFile,
        document::{Syntax, unparsed_document},
        ownership::signs_in,
        reader,
    },
    model::{
        classify::{Classification, Kind, classify},
        family::may_configure_librdkafka,
    },
};

/// A requested file and the assembly units, such as applications, that it may belong to.
pub(super) struct OpenedInput {
    pub(super) input: Input,
    pub(super) path: PathBuf,
    pub(super) units: Vec<AssemblyUnit>,
    /// The file parsed on its own, if it has no units.
    pub(super) standalone: Option<ParseResult>,
}

/// A file that is about to be parsed.
pub(super) struct PendingInput {
    pub(super) input: Input,
    pub(super) interest: Interest,
    pub(super) assembled: Option<AssembledFile>,
}

/// A parsed file, before the expensive lookup of its project settings.
pub(super) struct ParsedInput {
    pub(super) input: Input,
    pub(super) interest: Interest,
    pub(super) is_claimed: bool,
    /// Whether the file is only loaded for its signs, and is dropped again if those are accounted for.
    pub(super) has_only_signs: bool,
    pub(super) parsed: Arc<ParsedFile>,
    pub(super) classification: Classification,
}

pub(super) type ParseResult = Result<Option<Box<ParsedInput>>, Box<(Input, Error)>>;

pub(crate) struct ClassifiedFile {
    file: Arc<ParsedFile>,
    classification: Classification,
    is_unrelated: bool,
}

/// Parses a file that belongs to no client of another file. Most such files are unrelated to Kafka, and the run leaves them out.
pub(crate) static PARSED_ALONE: Probe<ClassifiedFile> = Probe {
    name: "parsed alone",
    answer: |source| ClassifiedFile::new(Arc::new(logs::parse(source.clone()))),
    has_same_effect: |old, new| old.is_unrelated && new.is_unrelated,
};

impl ClassifiedFile {
    fn new(file: Arc<ParsedFile>) -> Self {
        let file = enforce_limits(file);
        let classification = classify(&file);
        let is_unrelated = classification.kind == Kind::NotKafka
            && file.gaps().is_empty()
            && !may_configure_librdkafka(file.whole());
        Self { file, classification, is_unrelated }
    }
}

impl OpenedInput {
    /// Finds a file's units, and parses it immediately if it has none. Most such files are unrelated to
    /// Kafka, so their text can be freed.
    pub(super) fn new(input: Input, cache: &Files, working_dir: &Path) -> Self {
        let path = cache_path(&input, working_dir);
        let units = if is_only_searched(&input) { Vec::new() } else { assembly_units_for(&path, cache) };
        let standalone = (units.is_empty() && !input.named).then(|| {
            PendingInput { input: input.clone(), interest: Interest::Requested, assembled: None }
                .parse(cache, working_dir)
        });
        if matches!(standalone, Some(Ok(None))) {
            cache.evict(&path);
        }
        Self { input, path, units, standalone }
    }
}

impl PendingInput {
    /// Parses and classifies the file. Returns `Ok(None)` if it can be left out, as when it is unrelated to Kafka.
    pub(super) fn parse(self, cache: &Files, working_dir: &Path) -> ParseResult {
        let Self { input, interest, assembled } = self;
        let path = cache_path(&input, working_dir);
        let is_unparsed = assembled.is_none() && is_only_searched(&input);
        let is_needed = input.named || assembled.is_some();
        let is_claimed = assembled.as_ref().is_some_and(AssembledFile::is_claimed);
        if !is_needed && cache.is_blank(&path) {
            return Ok(None);
        }

        let read = || cache.scan(&path).map_err(|error| files::read_error(&input, &error));
        let parse = || {
            if is_unparsed {
                Ok(Arc::new(unparsed_document(&read()?, Syntax::Properties).into()))
            } else {
                cache.scan_parsed(&path).map_err(|error| files::read_error(&input, &error))
            }
        };
        let classified = match assembled {
            Some(assembled) => assembled.into_file(parse).map(Arc::new).map(ClassifiedFile::new),
            None if is_needed || is_unparsed || cache.is_parsed(&path) => parse().map(ClassifiedFile::new),
            None => read().map(|source| source.probe(&PARSED_ALONE)),
        };
        let ClassifiedFile { file, classification, is_unrelated } = match classified {
            Ok(classified) => classified,
            Err(error) if interest == Interest::Requested => return Err(Box::new((input, error))),
            Err(_) => return Ok(None),
        };

        let is_kept = is_needed || !is_unrelated;
        let has_only_signs =
            !is_kept && interest == Interest::Requested && !signs_in(file.source(), cache).is_empty();
        let parsed =
            ParsedInput { input, interest, is_claimed, has_only_signs, parsed: file, classification };
        Ok((is_kept || has_only_signs).then(|| Box::new(parsed)))
    }
}

/// Whether a directory search found a file whose name suggests no format. No reader guesses one.
fn is_only_searched(input: &Input) -> bool {
    let name = input.shown.rsplit('/').next().unwrap_or_default();
    !input.named && !reader::is_candidate(name) && !reader::can_configure_client(name)
}

/// Returns the cache key for an input's contents. An explicitly specified file uses the path as the user
/// typed it.
fn cache_path(input: &Input, working_dir: &Path) -> PathBuf {
    if input.named { absolute_path(input, working_dir) } else { input.path(working_dir) }
}
