//! The entries of a client, and how to find them by key or position.

use std::{borrow::Cow, fmt, ops::Range, sync::Arc};

use super::{
    layer::ClientLayer,
    setting::{Editable, LayerOrigin, LayerSetting, LayerValue, SettingLocation},
    types::{Client, Flattened, Settings, position_of},
};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::document::{Comment, Entry, Gap, KeyIndex, Separator, UNKNOWN},
};

/// A key and a value that a client receives, with the place that sets them.
///
/// For a plain client, this is an [`Entry`] of its document. For a layered one, the key is Kafka's name for the
/// setting, and the value has its placeholders resolved as far as possible.
#[derive(Clone, Copy)]
pub struct ClientEntry<'a> {
    /// The index of the entry in its client.
    pub index: usize,
    /// The key that rules match against.
    pub key: &'a str,
    /// Private, so that no caller reads the marker of an unknown value as text by accident.
    value: &'a str,
    key_span: Span,
    value_span: Span,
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
    client: &'a Client,
}

impl Client {
    /// Iterates over the entries in order. If a key repeats, the client uses the last entry.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = ClientEntry<'_>> + ExactSizeIterator + Clone {
        self.entries_from(0)
    }

    /// Iterates over the entries from index `first`, which may be out of bounds.
    pub fn entries_from(
        &self,
        first: usize,
    ) -> impl DoubleEndedIterator<Item = ClientEntry<'_>> + ExactSizeIterator + Clone {
        let count = match &self.settings {
            Settings::Plain(document) => document.entries().len(),
            Settings::Layered(flattened) => flattened.winners.len(),
        };
        (first..count).map(|index| self.entry(index))
    }

    /// Returns the entry at `index`.
    ///
    /// # Panics
    /// Panics if `index` is out of bounds.
    #[must_use]
    #[inline]
    pub fn entry(&self, index: usize) -> ClientEntry<'_> {
        match &self.settings {
            Settings::Plain(document) => self.plain_entry(document.entry(index)),
            Settings::Layered(flattened) => self.winning_entry(flattened, index),
        }
    }

    #[inline]
    fn plain_entry<'a>(&'a self, entry: Entry<'a>) -> ClientEntry<'a> {
        ClientEntry {
            index: entry.index,
            key: entry.key,
            value: entry.marked_value(),
            key_span: entry.key_span,
            value_span: entry.value_span,
            separator: entry.separator,
            line: entry.line,
            last_line: entry.last_line,
            has_lone_surrogate: entry.has_lone_surrogate,
            is_malformed: entry.is_malformed,
            client: self,
        }
    }

    fn winning_entry<'a>(&'a self, flattened: &'a Flattened, index: usize) -> ClientEntry<'a> {
        crate::base::source::steps::count(1);
        let winner = &flattened.winners[index];
        ClientEntry {
            index,
            key: &flattened.setting(index).key,
            value: &winner.marked_value,
            key_span: winner.key_span,
            value_span: winner.value_span,
            separator: winner.separator,
            line: winner.line,
            last_line: winner.last_line,
            has_lone_surrogate: winner.has_lone_surrogate,
            is_malformed: winner.is_malformed,
            client: self,
        }
    }

    /// Returns the last entry with this key, which is the one that takes effect.
    #[must_use]
    pub fn last(&self, key: &str) -> Option<ClientEntry<'_>> {
        match &self.settings {
            Settings::Plain(document) => document.last(key).map(|entry| self.plain_entry(entry)),
            Settings::Layered(flattened) => {
                let key_of = |index| flattened.setting(index).key.as_str();
                let keys = flattened.by_key.get_or_init(|| KeyIndex::new(flattened.winners.len(), key_of));
                keys.last(key, key_of).map(|index| self.entry(index))
            }
        }
    }

    /// Returns the last entry whose key is spelt `name` in its file.
    #[must_use]
    pub fn last_by_raw_key(&self, name: &str) -> Option<ClientEntry<'_>> {
        match &self.settings {
            Settings::Plain(document) => document.last_by_raw_key(name).map(|entry| self.plain_entry(entry)),
            Settings::Layered(flattened) => {
                let name_of = |index| self.entry(index).raw_key();
                let names =
                    flattened.by_raw_key.get_or_init(|| KeyIndex::new(flattened.winners.len(), name_of));
                names.last(name, name_of).map(|index| self.entry(index))
            }
        }
    }

    /// Returns the entry that contains the start of `at`, or ends there.
    #[must_use]
    pub fn entry_at(&self, at: &FileSpan) -> Option<ClientEntry<'_>> {
        let entry = match &self.settings {
            Settings::Plain(document) => self.plain_entry(document.entry_at(at.span.start)?),
            Settings::Layered(flattened) => {
                let start = self.position(at);
                let next =
                    flattened.winners.partition_point(|winner| (winner.file, winner.key_span.start) <= start);
                self.entry(next.checked_sub(1)?)
            }
        };
        (at.is_in(entry.source()) && at.span.start <= entry.span().end).then_some(entry)
    }

    /// Returns a key that sorts places like the client's entries: by file, and then by offset.
    pub(crate) fn position(&self, at: &FileSpan) -> (usize, usize) {
        let sources = self
            .flattened()
            .map_or_else(|| std::slice::from_ref(self.source()), |flattened| &flattened.sources);
        (position_of(&at.source, sources), at.span.start)
    }

    /// Returns the place in the client's own file that creates it, if it has one.
    pub(crate) fn site(&self) -> Option<FileSpan> {
        Some(self.source().at(self.layered()?.site?))
    }

    /// Returns the place of the first malformed escape. It makes `Properties.load` throw
    /// IllegalArgumentException, so no setting reaches the client.
    #[must_use]
    pub fn malformed(&self) -> Option<FileSpan> {
        match &self.settings {
            Settings::Plain(document) => Some(document.source().at(document.malformed()?)),
            Settings::Layered(flattened) => flattened.malformed.clone(),
        }
    }

    /// Iterates over the comments of a plain client's document. A layered client has none.
    pub(crate) fn comments(&self) -> impl Iterator<Item = Comment> {
        self.flattened().is_none().then(|| self.document().comments()).into_iter().flatten()
    }

    /// Creates a layer from all entries of the client, with their keys and values unchanged.
    pub(crate) fn to_layer(&self) -> ClientLayer {
        let settings = self.entries().map(|entry| entry.to_setting(entry.key, entry.marked_value().into()));
        let document = Some(self.document().clone());
        ClientLayer { reports_duplicates: true, document, ..ClientLayer::new(settings) }
    }
}

impl<'a> ClientEntry<'a> {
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
    fn span(&self) -> Span {
        self.key_span.cover(self.value_span)
    }

    /// Returns the place from the start of the key to the end of the value.
    #[must_use]
    pub fn location(&self) -> FileSpan {
        self.source().at(self.span())
    }

    /// Returns the place of the key, or of its last segment if it is nested.
    #[must_use]
    pub fn key_location(&self) -> FileSpan {
        self.source().at(self.key_span)
    }

    /// Returns the place of the value. If there is no value, that is an empty span at the end of the entry.
    #[must_use]
    pub fn value_location(&self) -> FileSpan {
        self.source().at(self.value_span)
    }

    /// Whether the entry has text in a file. A setting that code only implies has none.
    pub(crate) fn has_text(&self) -> bool {
        !self.span().is_empty()
    }

    /// Whether the entry is in the file that its client is listed under.
    pub(crate) fn is_in_own_file(&self) -> bool {
        self.client.flattened().is_none_or(|flattened| flattened.winners[self.index].file == 0)
    }

    /// Returns the span of the entry, if it is in the file that its client is listed under.
    pub(crate) fn span_in_own_file(&self) -> Option<Span> {
        self.is_in_own_file().then(|| self.span())
    }

    /// Returns the value as its file spells it, with its quotes, escapes and placeholders.
    pub(crate) fn raw_value(&self) -> Cow<'a, str> {
        self.source().text(self.value_span)
    }

    /// Returns the client that receives the entry.
    #[must_use]
    pub const fn client(&self) -> &'a Client {
        self.client
    }

    /// Returns the setting behind the entry, if the client has layers.
    pub(crate) fn setting(&self) -> Option<&'a LayerSetting> {
        Some(self.client.flattened()?.setting(self.index))
    }

    pub(super) fn setting_location(&self) -> Option<&'a SettingLocation> {
        self.setting()?.location()
    }

    /// Returns the entry as its file has it.
    pub(crate) fn written(&self) -> Entry<'a> {
        self.setting_location()
            .map_or_else(|| self.client.document().entry(self.index), SettingLocation::entry)
    }

    /// Returns the file that contains the entry, to which [`Self::line`] refers.
    #[must_use]
    pub fn source(&self) -> &'a Source {
        self.setting_location().map_or_else(|| self.client.source(), SettingLocation::source)
    }

    /// Formats the entry's location for messages, like [`Client::describe_line`].
    pub(crate) fn describe(&self) -> String {
        self.client.describe_line(self.source(), self.line)
    }

    /// Returns the key as it is spelt in the file.
    #[must_use]
    pub fn raw_key(&self) -> &'a str {
        self.setting_location().map_or_else(|| self.written().raw_key(), |at| &at.raw_key)
    }

    /// Returns the spans of the parent keys, outermost first. A layered client has none.
    pub(crate) fn parents(&self) -> &'a [Span] {
        if self.setting().is_some() { &[] } else { self.written().parents() }
    }

    /// Maps a byte range of the value to its place. That is the whole value, if the file has another text.
    #[must_use]
    pub fn value_part(&self, part: Range<usize>) -> FileSpan {
        let written = self.written();
        let Some(setting) = self.setting() else { return self.source().at(written.value_part(part)) };
        let is_unchanged = matches!(&setting.value, LayerValue::Known(text) if text == written.marked_value())
            && self.setting_location().is_some_and(|at| at.value_span == written.value_span);
        let in_file = is_unchanged.then(|| written.value_part(part.clone()));
        self.part_of(self.value, self.value_span, part, in_file)
    }

    /// Maps a byte range of the key to its place, like [`Self::value_part`].
    #[must_use]
    pub fn key_part(&self, part: Range<usize>) -> FileSpan {
        let written = self.written();
        if self.setting().is_none() {
            return self.source().at(written.key_part(part));
        }
        let in_file = (written.key == self.key).then(|| written.key_part(part.clone()));
        self.part_of(self.key, self.key_span, part, in_file)
    }

    /// Maps a range of the `text` at `span`. `in_file` is what the file's grammar says, if it decoded the same text.
    fn part_of(&self, text: &str, span: Span, part: Range<usize>, in_file: Option<Span>) -> FileSpan {
        let source = self.source();
        let is_verbatim =
            self.is_in_own_file() && source.bytes().get(span.start..span.end) == Some(text.as_bytes());
        source.at(if is_verbatim { span.part(part) } else { in_file.unwrap_or(span) })
    }

    /// Creates a setting for another client from the same place. Fixes may change the key and the value if the entry
    /// contains them verbatim.
    pub(crate) fn to_setting(self, key: impl Into<String>, value: LayerValue) -> LayerSetting {
        let Some(at) = self.setting_location() else {
            return LayerSetting::from_entry(key, value, self.written());
        };
        let key = key.into();
        let editable = Editable {
            key: at.editable.key && self.key.ends_with(&key),
            value: at.editable.value && matches!(&value, LayerValue::Known(text) if text == self.value),
            removal: at.editable.removal,
        };
        LayerSetting::new(key, value, LayerOrigin::File(SettingLocation { editable, ..at.clone() }))
    }
}

impl From<ClientEntry<'_>> for FileSpan {
    fn from(entry: ClientEntry<'_>) -> Self {
        entry.location()
    }
}

impl Gap {
    /// Places the gap at the key of `entry`.
    pub(crate) fn at_key(self, entry: ClientEntry<'_>) -> Self {
        let other_file = (!entry.is_in_own_file()).then(|| Arc::new(entry.source().name().to_owned()));
        Self { other_file, ..self.at(entry.key_span) }
    }
}

/// Omits the value, because it may be a secret.
impl fmt::Debug for ClientEntry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientEntry")
            .field("key", &self.key)
            .field("line", &self.line)
            .finish_non_exhaustive()
    }
}
