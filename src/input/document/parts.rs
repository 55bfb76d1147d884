//! A document as a place in another file, and the places in it: what each says of its settings.

use super::{
    place::{Container, Given, Named, Place, Reader},
    record::{Held, Lookups},
    seam::Document,
};
use crate::{base::source::Span, base::version::VersionSet};

impl Document {
    /// What each of several clients is given that the file configures one by one, if it does. An entry of the
    /// document may be in several parts, and then stands at the same place in each.
    #[must_use]
    pub fn parts(&self) -> &[Self] {
        &self.parts
    }

    /// The documents of its clients: its parts, or itself if it has none.
    pub(crate) fn parts_or_self(&self) -> &[Self] {
        if self.parts.is_empty() { std::slice::from_ref(self) } else { &self.parts }
    }

    /// What the file is called, or else its place in another file: `consumer.properties`.
    #[must_use]
    pub fn file_name(&self) -> &str {
        self.place.as_ref().map_or_else(|| self.source.file_name(), |place| &place.name)
    }

    /// What is sure to read it, where it is a place in another file that tells.
    #[must_use]
    pub fn reader(&self) -> Option<Reader> {
        self.place.as_ref().and_then(|place| place.reader)
    }

    /// The releases that read it, where it is a place in another file that names them.
    #[must_use]
    pub fn release(&self) -> Option<&Named> {
        self.place.as_ref().and_then(|place| place.release.as_ref())
    }

    /// Whether what reads it is also given settings that stand elsewhere.
    #[must_use]
    pub fn is_completed(&self) -> bool {
        self.place.as_ref().is_some_and(|place| place.is_completed)
    }

    /// What its client is given that the file does not write.
    #[must_use]
    pub fn given(&self) -> &[Given] {
        self.place.as_ref().map_or(&[], |place| &place.given)
    }

    /// The entries that reach the client on some releases only, and those releases.
    #[must_use]
    pub fn partly(&self) -> &[(usize, VersionSet)] {
        self.place.as_ref().map_or(&[], |place| &place.partly)
    }

    /// The profile of the application under which alone the setting at a stretch of the file holds: `prod`.
    #[must_use]
    pub fn profile(&self, span: Option<Span>) -> Option<&str> {
        match span.and_then(|span| self.held_at(span.start)) {
            Some(held) => self.parts[held.part].profile(None).filter(|_| held.has_one_profile),
            None => self.place.as_ref()?.profile.as_deref(),
        }
    }

    /// The parts of the same file that are the brokers it talks to, by their index.
    #[must_use]
    pub fn brokers(&self) -> &[usize] {
        self.place.as_ref().map_or(&[], |place| &place.brokers)
    }

    /// What the file says of the container that reads it, where one does.
    #[must_use]
    pub fn container(&self) -> Option<&Container> {
        self.place.as_ref().map(|place| &place.container)
    }

    /// Whether it is a place in another file.
    #[must_use]
    pub fn is_part(&self) -> bool {
        self.place.is_some()
    }

    /// The same as a place in another file.
    #[must_use]
    pub fn at(self, place: Place) -> Self {
        Self { place: Some(place), ..self }
    }

    /// What holds the setting at a stretch of the file, or else all that the file configures: `compose`.
    #[must_use]
    pub fn holder(&self, span: Option<Span>) -> Option<&'static str> {
        let own = self.place.as_ref().and_then(|place| place.holder);
        if let Some(span) = span {
            return self.part_at(span.start).unwrap_or(self).holder(None);
        }
        let mut holders = self.parts.iter().map(|part| part.holder(None));
        let first = holders.next().unwrap_or(own);
        first.filter(|_| holders.all(|other| other == first))
    }

    /// The first part that has an entry at an offset.
    pub(crate) fn part_at(&self, offset: usize) -> Option<&Self> {
        self.held_at(offset).map(|held| &self.parts[held.part])
    }

    /// The entry of a part that an offset is in, or directly behind.
    fn held_at(&self, offset: usize) -> Option<&Held> {
        let held = self.lookups.held.get_or_init(|| self.held());
        let behind = held.partition_point(|held| held.span.start <= offset);
        held.get(behind.checked_sub(1)?).filter(|held| offset <= held.span.end)
    }

    fn held(&self) -> Box<[Held]> {
        let held = self.parts.iter().enumerate().flat_map(|(index, part)| {
            part.entries().map(move |entry| Held { span: entry.span(), part: index, has_one_profile: true })
        });
        let mut held: Vec<Held> = held.collect();
        held.sort_by_key(|held| held.span);
        let profile = |held: &Held| self.parts[held.part].profile(None);
        held.dedup_by(|next, first| {
            let is_same = next.span == first.span;
            if is_same && profile(next) != profile(first) {
                first.has_one_profile = false;
            }
            is_same
        });
        held.into()
    }

    /// Together with what each client in it is given.
    #[must_use]
    pub fn parted(self, parts: Vec<Self>) -> Self {
        // What was looked up before knows nothing of them.
        Self { parts: parts.into(), lookups: Lookups::default(), ..self }
    }

    /// Together with what further clients in it are given.
    #[must_use]
    pub fn with_parts(self, more: Vec<Self>) -> Self {
        let parts = self.parts.into_iter().chain(more).collect();
        Self { parts, lookups: Lookups::default(), ..self }
    }

    /// Its parts alone.
    #[must_use]
    pub fn into_parts(self) -> Vec<Self> {
        self.parts.into()
    }

    /// The same with what is made of each of its parts in their place.
    #[must_use]
    pub fn with_each_part(self, made: impl FnMut(Self) -> Vec<Self>) -> Self {
        let parts = self.parts.into_iter().flat_map(made).collect();
        Self { parts, ..self }
    }

    /// Where the application stands in the file that makes the client.
    #[must_use]
    pub fn application(&self) -> usize {
        self.place.as_ref().map_or(0, |place| place.application)
    }
}
