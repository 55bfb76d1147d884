//! Decides which bytes of a file may appear in snippets and diffs.
//!
//! Everything starts hidden. Only names, punctuation and the values on the allow list are revealed, so text
//! that a reader skipped or misread stays hidden, and a new reader needs no redaction code of its own. Source
//! code is redacted by its syntax tree if the build has a grammar for it.

#[cfg(feature = "tree-sitter")]
mod code;
mod names;

use std::collections::{HashMap, HashSet};

use super::{
    Report,
    matcher::MIN_PATTERN_LEN,
    secrets::{MAX_CACHED_FILES, Secrets, all_entries, has_setting_name, own_entries, placeholder_names},
};
use crate::{
    analysis::finding::FileId,
    base::source::{Source, Span},
    input::{client::ParsedFile, reader::is_source_code},
    kafka::is_public_setting,
};

/// The words that a delivery setting can have as its value.
const DELIVERY_WORDS: [&str; 9] = [
    "all",
    "at_least_once",
    "exactly_once",
    "exactly_once_beta",
    "exactly_once_v2",
    "false",
    "read_committed",
    "read_uncommitted",
    "true",
];

/// The redaction mask of a file, which records whether each byte may appear in output.
pub(crate) struct Redaction {
    pub(crate) source: Source,
    /// The known secrets, which are hidden wherever their text occurs outside code.
    pub(crate) secrets: Secrets,
    pub(crate) is_code: bool,
    visibility: Vec<Visibility>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Visibility {
    Hidden,
    /// Shown unless it is a known secret.
    Visible,
    /// Identifiers, keywords and operators, which are always shown.
    Code,
}

impl Redaction {
    pub(crate) fn of(file: &ParsedFile) -> Self {
        Self::with_public_spans(file, &[])
    }

    fn with_public_spans(file: &ParsedFile, public: &[Span]) -> Self {
        let source = file.source();
        let mut redaction = Self {
            source: source.clone(),
            secrets: Secrets::of(file),
            is_code: is_source_code(source.file_name()),
            visibility: vec![Visibility::Hidden; source.bytes().len()],
        };
        #[cfg(feature = "tree-sitter")]
        if redaction.reveal_code(file).is_some() {
            return redaction;
        }

        names::reveal_names(source, !redaction.is_code, |span| redaction.reveal(span));
        // Text inside a value stays hidden even if it looks like a name.
        for entry in own_entries(file) {
            redaction.set_visibility(entry.value_location().span, Visibility::Hidden);
        }
        if source.file_name().to_ascii_lowercase().ends_with(".sql") {
            redaction.reveal_statement_starts(file);
        }

        for span in public {
            redaction.reveal(*span);
        }
        redaction.reveal_settings(file);
        redaction
    }

    /// Returns the ranges to replace with `[hidden]` within `span`, in order. `span` is a line or part of
    /// one.
    pub(crate) fn hidden_within(&self, span: Span) -> Vec<Span> {
        let mut hidden = Vec::new();
        for secret in self.secrets.hidden_within(&self.source, span) {
            let overlap = Span::new(secret.start.max(span.start), secret.end.min(span.end));
            hidden.extend(self.matching_runs(overlap, |visibility| visibility != Visibility::Code));
        }

        let unrevealed = self.matching_runs(span, |visibility| visibility == Visibility::Hidden);
        hidden.extend(unrevealed.filter_map(|run| self.trim_punctuation(run)));

        Span::merge_overlapping(&mut hidden);
        hidden
    }

    /// Whether a line, or the start of a long one, can be shown unchanged next to a finding or an edit.
    pub(crate) fn is_safe_context(&self, line: Span) -> bool {
        let is_pasted = self.is_code && may_be_pasted_text(&self.source.bytes()[line.start..line.end]);
        !is_pasted && self.hidden_within(line).is_empty()
    }

    /// Marks a span as visible. Known secrets in it stay hidden.
    pub(crate) fn reveal(&mut self, span: Span) {
        let bytes = self.visibility.get_mut(span.start..span.end).unwrap_or_default();
        for byte in bytes.iter_mut().filter(|byte| **byte == Visibility::Hidden) {
            *byte = Visibility::Visible;
        }
    }

    /// Marks the text at `span` as visible if it is a literal in code, and holds a short number or one of Kafka's words.
    /// Any other text stays hidden, because the code may also use its constant as a secret.
    fn reveal_delivery_value(&mut self, span: Span) {
        let literal = self.source.bytes().get(span.start..span.end).unwrap_or_default();
        let text = str::from_utf8(literal).unwrap_or_default().trim_matches(['"', '\'', '`']);
        // Another file may use a longer number as a password, and this file's secrets would not include it.
        let is_short_number = text.len() < MIN_PATTERN_LEN && text.parse::<i32>().is_ok();
        let is_word = DELIVERY_WORDS.iter().any(|word| word.eq_ignore_ascii_case(text));

        if self.is_code && (is_short_number || is_word) {
            self.reveal(span);
        }
    }

    /// Marks the SQL text before the first key on each line as visible, unless it contains a quote or the end
    /// of a block comment.
    fn reveal_statement_starts(&mut self, file: &ParsedFile) {
        let mut previous_last_line = 0;
        for entry in file.whole().entries() {
            let is_first_on_line = entry.line > previous_last_line;
            previous_last_line = entry.last_line;
            if !is_first_on_line {
                continue;
            }

            let line_start = self.source.whole_line(entry.key_location().span.start).start;
            let before_key = Span::new(line_start, entry.key_location().span.start);
            let text = self.source.text(before_key);
            if !text.contains(['\'', '"']) && !text.contains("*/") {
                self.set_visibility(before_key, Visibility::Code);
            }
        }
    }

    fn reveal_settings(&mut self, file: &ParsedFile) {
        let mut referenced = HashSet::new();
        for entry in all_entries(file) {
            let is_here = entry.is_in_own_file();
            if is_here && has_setting_name(entry) {
                self.reveal(entry.key_location().span);
            }
            for parent in entry.parents() {
                self.reveal(*parent);
            }
            if !entry.has_empty_value() && is_public_setting(entry.key, entry.marked_value()) {
                if is_here {
                    self.reveal(entry.value_location().span);
                }
                referenced.extend(placeholder_names(entry));
            }
        }

        // A value that a public setting refers to with a placeholder may be shown too.
        for entry in file.whole().entries().filter(|entry| referenced.contains(entry.raw_key())) {
            self.reveal(entry.value_location().span);
        }
    }

    fn set_visibility(&mut self, span: Span, visibility: Visibility) {
        if let Some(bytes) = self.visibility.get_mut(span.start..span.end) {
            bytes.fill(visibility);
        }
    }

    /// Returns the maximal runs of bytes in `span` whose visibility satisfies `matches`.
    fn matching_runs(&self, span: Span, matches: fn(Visibility) -> bool) -> impl Iterator<Item = Span> {
        let bytes = self.visibility.get(span.start..span.end).unwrap_or_default();
        let runs = bytes.chunk_by(move |left, right| matches(*left) == matches(*right));

        let mut next_start = span.start;
        runs.filter_map(move |run| {
            let run_span = Span::new(next_start, next_start + run.len());
            next_start = run_span.end;
            matches(run[0]).then_some(run_span)
        })
    }

    /// Trims the separators, quotes and brackets around hidden text; `None` if there is nothing else.
    fn trim_punctuation(&self, span: Span) -> Option<Span> {
        let bytes = &self.source.bytes()[span.start..span.end];
        let is_text = |byte: &u8| !b" \t\r\n=:,;\"'`()[]{}<>#/\\|-".contains(byte);
        let (first, last) = (bytes.iter().position(is_text)?, bytes.iter().rposition(is_text)?);
        // Slashes, dashes, closing brackets and padding that touch the text may belong to it.
        let tail = bytes[last + 1..].iter().take_while(|byte| b"=)]}>/-".contains(byte)).count();
        let head = bytes[..first].iter().rev().take_while(|byte| b"/-".contains(byte)).count();
        Some(Span::new(span.start + first - head, span.start + last + 1 + tail))
    }
}

/// The redactions of a report's files, computed on first use.
pub(crate) struct Redactions<'a> {
    report: &'a Report,
    /// The places in each file that findings point to, such as the constant that a value comes from.
    related: HashMap<FileId, Vec<Span>>,
    cache: HashMap<FileId, Redaction>,
}

impl<'a> Redactions<'a> {
    pub(crate) fn new(report: &'a Report) -> Self {
        let mut related = HashMap::<FileId, Vec<Span>>::new();
        for place in report.findings.iter().flat_map(|finding| &finding.related) {
            related.entry(place.file).or_default().push(place.at.span);
        }
        Self { report, related, cache: HashMap::new() }
    }

    pub(crate) fn file(&mut self, id: FileId) -> &Redaction {
        if self.cache.len() == MAX_CACHED_FILES && !self.cache.contains_key(&id) {
            self.cache.clear();
        }
        self.cache.entry(id).or_insert_with(|| {
            let file = self.report.file(id);
            let mut redaction = Redaction::with_public_spans(&file.parsed, &file.public_spans);
            for span in self.related.get(&id).into_iter().flatten() {
                redaction.reveal_delivery_value(*span);
            }
            redaction
        })
    }
}

/// Whether a line of code may be pasted text that happens to parse, such as `PASSWORD=hunter2` in Python.
fn may_be_pasted_text(line: &[u8]) -> bool {
    let line = line.trim_ascii();
    let has_value = memchr::memchr2(b'=', b':', line).is_some_and(|at| at + 1 < line.len());
    (has_value || line.starts_with(b"#")) && !line.iter().any(|byte| b"()[]{};,\"'".contains(byte))
}
