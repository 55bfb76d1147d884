//! Defines `Document`, its entries, and the `Grammar` trait for syntax-specific operations.

use std::{fmt, ops::Range, sync::Arc};

use super::{
    change::{Change, EmbeddedText, NewEntry},
    gap::Gap,
    problem::SyntaxProblem,
    record::{CommentRecord, DecodedEntry, Lookups, Record, Separator},
};
use crate::base::source::{FileSpan, Source, Span};

/// The entries and comments of a file, or of one section of it, independent of the file's syntax.
///
/// Entries are ordered by position, and the last entry for a key takes effect. A clone shares them.
#[derive(Clone)]
pub struct Document {
    pub(super) parsed: Arc<Parsed>,
    pub(super) utf16: Option<Arc<Document>>,
    pub(super) gaps: Arc<[Gap]>,
}

/// What a reader found in the text of a document.
pub(super) struct Parsed {
    pub(super) source: Source,
    pub(super) records: Box<[Record]>,
    /// The text of entries that differ from the source bytes, each with its record's index and sorted by it.
    pub(super) decoded: Box<[(u32, DecodedEntry)]>,
    pub(super) comments: Box<[CommentRecord]>,
    pub(super) malformed: Option<Span>,
    pub(super) grammar: Box<dyn Grammar>,
    pub(super) lookups: Lookups,
}

/// Identifies a document and its clones, for as long as one of them exists.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct DocumentId(usize);

/// The marker for the unknown part of a value. Unlike a placeholder, it is never taken literally.
pub(crate) const UNKNOWN: &str = "‹unknown›";

/// A key and its value, borrowed from a document.
///
/// The key and the value are decoded, so they may differ from the source text at their spans. A lone surrogate
/// (`\ud800` without its other half) is U+FFFD in both.
#[derive(Clone, Copy)]
pub struct Entry<'a> {
    /// The index of the entry in its document.
    pub index: usize,
    /// The flat, decoded key that rules match against.
    pub key: &'a str,
    /// Private, so that no caller reads the marker of an unknown value as text by accident.
    value: &'a str,
    /// The span of the key, or of its last segment if it is nested.
    pub key_span: Span,
    /// The span of the value. If there is no value, an empty span at the end of the entry.
    pub value_span: Span,
    /// The separator between the key and the value.
    pub separator: Separator,
    /// The 1-based line on which the key starts.
    pub line: usize,
    /// The 1-based line on which the value ends.
    pub last_line: usize,
    /// Whether the key or value contains an unpaired surrogate.
    pub has_lone_surrogate: bool,
    /// Whether the key or value contains a malformed escape, and so cannot be decoded.
    pub is_malformed: bool,
    document: &'a Document,
}

/// The location of a comment in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comment {
    /// The span of the comment, including its marker.
    pub span: Span,
    /// The 1-based line of the comment.
    pub line: usize,
}

/// The syntax that a file was parsed as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// The format of `java.util.Properties`.
    Properties,
    /// JSON, as defined by RFC 8259.
    Json,
    /// YAML 1.1.
    Yaml,
    /// The `.env` format of Docker Compose.
    Environment,
    /// A template, which cannot be parsed until another program has rendered it.
    Template,
    /// A file that was not parsed, typically because it is too large or deeply nested to be configuration.
    Data,
}

impl Syntax {
    /// Whether a parser of this syntax rejects the whole file for one mistake.
    pub(crate) const fn is_strict(self) -> bool {
        matches!(self, Self::Json | Self::Yaml)
    }

    /// Formats a setting as a line that users can paste.
    pub(crate) fn format_line(self, name: &str, value: &str) -> String {
        match self {
            Self::Json => format!("\"{name}\": \"{value}\""),
            Self::Yaml if name.starts_with('[') => format!("\"{name}\": {value}"),
            Self::Yaml => format!("{name}: {value}"),
            _ => format!("{name}={value}"),
        }
    }
}

/// The syntax-specific operations of a document: locating decoded text, editing entries and reporting syntax
/// problems.
///
/// Fixes describe their edits in terms of keys and values, and the grammar turns them into text. An editing
/// method returns `None` if the syntax cannot express the edit reliably, which is the default.
pub trait Grammar: Send + Sync {
    /// Returns the syntax that this grammar implements.
    fn syntax(&self) -> Syntax;

    /// Maps the byte range `part` of the key or value decoded from `span` back to the file. A range that ends
    /// inside a character includes the whole character.
    fn locate(&self, source: &Source, span: Span, part: Range<usize>) -> Span;

    /// Returns the edit that replaces an entry's value, or `None` if the syntax cannot express it.
    fn with_value(&self, _entry: Entry<'_>, _value: &str) -> Option<Change> {
        None
    }

    /// Returns the edit that replaces an entry's key.
    fn with_key(&self, _entry: Entry<'_>, _key: &str) -> Option<Change> {
        None
    }

    /// Returns the edit that removes an entry.
    fn without(&self, _entry: Entry<'_>) -> Option<Change> {
        None
    }

    /// Returns the file's spelling of a client key.
    fn name(&self, key: &str) -> String {
        key.to_owned()
    }

    /// Returns the edit that inserts an entry, after the specified one if possible and otherwise at the
    /// default position.
    fn with_entry(
        &self,
        _document: &Document,
        _after: Option<Entry<'_>>,
        _new: NewEntry<'_>,
    ) -> Option<Change> {
        None
    }

    /// Returns the edit that inserts a comment for an entry, or for the whole file if none is specified.
    /// `text` excludes the comment marker.
    fn with_comment(&self, _document: &Document, _target: Option<Entry<'_>>, _text: &str) -> Option<Change> {
        None
    }

    /// Returns the escape sequence for a character that the file's encoding cannot represent.
    fn escaped(&self, _character: char) -> Option<String> {
        None
    }

    /// Returns the syntax problems in file order. `is_key` tests whether a name is a known client key, which
    /// distinguishes a misplaced setting from a coincidence.
    fn problems(&self, _document: &Document, _is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        Vec::new()
    }

    /// Returns the edits that fix a syntax problem, or none if the intended text is uncertain.
    fn edits_for_problem(&self, _document: &Document, _problem: &SyntaxProblem) -> Vec<Change> {
        Vec::new()
    }

    /// Returns the embedded text that the document was parsed from, if any.
    fn inset(&self) -> Option<Arc<dyn EmbeddedText>> {
        None
    }

    /// Returns the spans that reuse the text at a span, such as the aliases of a YAML anchor.
    fn uses(&self, _span: Span) -> Vec<Span> {
        Vec::new()
    }

    /// Returns the nearest line at or before `line` above which a comment can be inserted. A multi-line
    /// literal or comment joins lines, and a suppression covers all of them.
    fn first_joined_line(&self, _source: &Source, line: usize) -> usize {
        line
    }

    /// Returns the index of the entry that a comment applies to. By default, that is the entry directly below
    /// the comment's block.
    fn entry_of(&self, document: &Document, comment: usize) -> Option<usize> {
        document.entry_below(comment)
    }
}

impl Document {
    /// Returns the source file of the document.
    #[must_use]
    pub fn source(&self) -> &Source {
        &self.parsed.source
    }

    pub(crate) fn id(&self) -> DocumentId {
        DocumentId(Arc::as_ptr(&self.parsed).addr())
    }

    /// Returns the syntax that the document was parsed as.
    #[must_use]
    pub fn syntax(&self) -> Syntax {
        self.parsed.grammar.syntax()
    }

    /// Iterates over the entries in file order. If a key repeats, the client uses the last entry.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = Entry<'_>> + ExactSizeIterator + Clone {
        (0..self.parsed.records.len()).map(|index| self.entry(index))
    }

    /// Iterates over the entries from index `first`, which may be out of bounds.
    pub fn entries_from(&self, first: usize) -> impl DoubleEndedIterator<Item = Entry<'_>> + Clone {
        (first..self.parsed.records.len()).map(|index| self.entry(index))
    }

    /// Returns the entry at `index`.
    ///
    /// # Panics
    /// Panics if `index` is out of bounds.
    #[must_use]
    #[inline]
    pub fn entry(&self, index: usize) -> Entry<'_> {
        crate::base::source::steps::count(1);
        let record = &self.parsed.records[index];
        let key_span = record.key.span();
        let value_span = record.value.span();
        let value = self.decoded_text(index).and_then(|decoded| decoded.value.as_deref());

        Entry {
            index,
            key: self.key(index),
            value: value.or_else(|| self.parsed.source.borrowed_text(value_span)).unwrap_or_default(),
            key_span,
            value_span,
            separator: record.separator,
            line: record.line as usize,
            last_line: record.last_line as usize,
            has_lone_surrogate: record.has_lone_surrogate,
            is_malformed: record.is_malformed,
            document: self,
        }
    }

    /// Iterates over the comments in file order.
    pub fn comments(&self) -> impl Iterator<Item = Comment> {
        (0..self.parsed.comments.len()).map(|index| self.comment(index))
    }

    /// Returns the comment at `index`.
    ///
    /// # Panics
    /// Panics if `index` is out of bounds.
    #[must_use]
    pub fn comment(&self, index: usize) -> Comment {
        let CommentRecord { at, line } = self.parsed.comments[index];
        Comment { span: at.span(), line: line as usize }
    }

    /// Returns the index of the entry that a comment applies to.
    #[must_use]
    pub fn entry_of(&self, comment: usize) -> Option<usize> {
        self.parsed.grammar.entry_of(self, comment)
    }

    /// Returns the nearest line above which a comment can be inserted; see [`Grammar::first_joined_line`].
    pub(crate) fn first_joined_line(&self, line: usize) -> usize {
        self.parsed.grammar.first_joined_line(&self.parsed.source, line)
    }

    /// Returns the span of the first malformed escape. It makes `Properties.load` throw
    /// IllegalArgumentException, so no setting reaches the client.
    #[must_use]
    pub fn malformed(&self) -> Option<Span> {
        self.parsed.malformed
    }

    /// Whether the file is invalid JSON or YAML, so that a strict parser rejects all of it.
    #[must_use]
    pub fn has_parse_error(&self) -> bool {
        self.syntax().is_strict() && self.problems(&|_| false).iter().any(SyntaxProblem::is_parse_error)
    }

    /// Returns the correctly decoded document if the file is UTF-16, which the client cannot read.
    #[must_use]
    pub fn decoded_as_utf16(&self) -> Option<&Self> {
        self.utf16.as_deref()
    }

    /// Attaches the document that results from decoding the file as UTF-16.
    #[must_use]
    pub fn with_utf16_decoding(self, decoded: Option<Self>) -> Self {
        Self { utf16: decoded.map(Arc::new), ..self }
    }

    /// Returns the embedded text that the document was parsed from; see [`Grammar::inset`].
    #[must_use]
    pub fn embedded_text(&self) -> Option<Arc<dyn EmbeddedText>> {
        self.parsed.grammar.inset()
    }

    /// Returns the edit that inserts an entry; see [`Grammar::with_entry`].
    #[must_use]
    pub fn with_entry(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        self.parsed.grammar.with_entry(self, after, new)
    }

    /// Returns the file's spelling of a client key; see [`Grammar::name`].
    #[must_use]
    pub fn name_of(&self, key: &str) -> String {
        self.parsed.grammar.name(key)
    }

    /// Returns the edit that inserts a comment; see [`Grammar::with_comment`].
    #[must_use]
    pub fn with_comment(&self, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        self.parsed.grammar.with_comment(self, target, text)
    }

    /// Returns the escape sequence for a character; see [`Grammar::escaped`].
    #[must_use]
    pub fn escaped(&self, character: char) -> Option<String> {
        self.parsed.grammar.escaped(character)
    }

    /// Returns the syntax problems in file order; see [`Grammar::problems`].
    #[must_use]
    pub fn problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        self.parsed.grammar.problems(self, is_key)
    }

    /// Returns the edits that fix a syntax problem; see [`Grammar::edits_for_problem`].
    #[must_use]
    pub fn fixes_for(&self, problem: &SyntaxProblem) -> Vec<Change> {
        self.parsed.grammar.edits_for_problem(self, problem)
    }

    #[inline]
    pub(super) fn key(&self, index: usize) -> &str {
        let decoded = self.decoded_text(index).and_then(|decoded| decoded.key.as_deref());
        decoded
            .or_else(|| self.parsed.source.borrowed_text(self.parsed.records[index].key.span()))
            .unwrap_or_default()
    }

    /// Returns the decoded text of an entry, if it differs from the source bytes.
    #[inline]
    fn decoded_text(&self, index: usize) -> Option<&DecodedEntry> {
        if !self.parsed.records[index].has_decoded {
            return None;
        }
        // Fast path: in many files every entry has decoded text, so the indices coincide.
        let is_match =
            |at: &usize| self.parsed.decoded.get(*at).is_some_and(|(owner, _)| *owner as usize == index);
        let search = || self.parsed.decoded.binary_search_by_key(&index, |(owner, _)| *owner as usize).ok();
        let at = Some(index).filter(is_match).or_else(search)?;
        Some(&self.parsed.decoded[at].1)
    }
}

impl<'a> Entry<'a> {
    /// Returns the value that the client receives, or `None` if any part of it is only known at run time.
    #[must_use]
    pub fn known_value(&self) -> Option<&'a str> {
        (!self.value.contains(UNKNOWN)).then_some(self.value)
    }

    /// Returns the value with `‹unknown›` in the place of each part that is only known at run time.
    ///
    /// This suits printing the value, passing it to the resolver, and searching its known parts. To conclude something
    /// about the whole value, use [`Self::known_value`]: two unknown values look equal here.
    #[must_use]
    pub const fn marked_value(&self) -> &'a str {
        self.value
    }

    /// Whether the value is known to be empty.
    pub(crate) const fn has_empty_value(&self) -> bool {
        self.value.is_empty()
    }

    /// Returns the span from the start of the key to the end of the value.
    #[must_use]
    pub fn span(&self) -> Span {
        self.key_span.cover(self.value_span)
    }

    /// Returns the document that contains the entry.
    #[must_use]
    pub const fn document(&self) -> &'a Document {
        self.document
    }

    /// Returns the file that contains the entry.
    pub(crate) fn source(&self) -> &'a Source {
        self.document.source()
    }

    /// Returns the key as it is spelt in the file.
    #[must_use]
    pub fn raw_key(&self) -> &'a str {
        let nested = self.document.decoded_text(self.index).and_then(|decoded| decoded.nested.as_ref());
        nested.map_or(self.key, |nested| &nested.written)
    }

    /// Returns the spans of the parent keys, outermost first.
    #[must_use]
    pub fn parents(&self) -> &'a [Span] {
        let nested = self.document.decoded_text(self.index).and_then(|decoded| decoded.nested.as_ref());
        nested.map_or(&[], |nested| &nested.parents)
    }

    /// Maps a byte range of `value` to its span in the file. A range that ends inside a character includes
    /// the whole character.
    #[must_use]
    pub fn value_part(&self, part: Range<usize>) -> Span {
        self.locate(|decoded| &decoded.value, self.value_span, part)
    }

    /// Maps a byte range of `key` to its span in the file, like [`Entry::value_part`].
    #[must_use]
    pub fn key_part(&self, part: Range<usize>) -> Span {
        self.locate(|decoded| &decoded.key, self.key_span, part)
    }

    /// Returns the edit that replaces the value; see [`Grammar::with_value`].
    #[must_use]
    pub fn with_value(&self, value: &str) -> Option<Change> {
        self.document.parsed.grammar.with_value(*self, value)
    }

    /// Returns the edit that replaces the key; see [`Grammar::with_key`].
    #[must_use]
    pub fn with_key(&self, key: &str) -> Option<Change> {
        self.document.parsed.grammar.with_key(*self, key)
    }

    /// Returns the edit that removes the entry; see [`Grammar::without`].
    #[must_use]
    pub fn removal_edit(&self) -> Option<Change> {
        self.document.parsed.grammar.without(*self)
    }

    fn locate(&self, text: fn(&DecodedEntry) -> &Option<Box<str>>, span: Span, part: Range<usize>) -> Span {
        if self.document.decoded_text(self.index).is_none_or(|decoded| text(decoded).is_none()) {
            return span.part(part);
        }
        self.document.parsed.grammar.locate(&self.document.parsed.source, span, part)
    }
}

impl From<Entry<'_>> for FileSpan {
    fn from(entry: Entry<'_>) -> Self {
        entry.source().at(entry.span())
    }
}

/// Omits the contents, because files may contain secrets.
impl fmt::Debug for Document {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Document")
            .field("source", &self.parsed.source)
            .field("syntax", &self.syntax())
            .field("entries", &self.parsed.records.len())
            .finish_non_exhaustive()
    }
}

/// Omits the value, because it may be a secret.
impl fmt::Debug for Entry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Entry")
            .field("key", &self.key)
            .field("key_span", &self.key_span)
            .field("value_span", &self.value_span)
            .field("separator", &self.separator)
            .field("line", &self.line)
            .finish_non_exhaustive()
    }
}
