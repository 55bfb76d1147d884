//! What a file gives a client, and two releases → what it runs with on each release between them.

use crate::{
    base::version::{Version, VersionSet},
    model::effective::Effective,
    model::resolve::ClientRef,
};

/// The releases from one to another, both ends in, in the order in which they are passed; down as well as up.
pub(super) struct Way<'a> {
    stops: Vec<(Version, Option<Effective<'a>>)>,
}

impl<'a> Way<'a> {
    /// Resolves the client on each of them. Where both ends are one release there is one stop.
    pub(super) fn of(given: &ClientRef<'a>, from: Version, to: Version) -> Self {
        let mut stops: Vec<_> = VersionSet::range(from.min(to), from.max(to))
            .iter()
            .map(|version| (version, given.on(version)))
            .collect();
        if to < from {
            stops.reverse();
        }
        Self { stops }
    }

    /// The part of it between two releases, down as well as up.
    pub(super) fn between(&self, from: Version, to: Version) -> Self {
        let between = |(version, _): &&(Version, _)| (from.min(to)..=from.max(to)).contains(version);
        let mut stops: Vec<_> = self.stops.iter().filter(between).cloned().collect();
        stops.sort_by_key(|(version, _)| *version);
        if to < from {
            stops.reverse();
        }
        Self { stops }
    }

    /// No way: two ends of which nothing tells what lies between them.
    pub(super) const fn none() -> Self {
        Self { stops: Vec::new() }
    }

    /// What the client runs with on the first release and on the last one.
    pub(super) fn ends(&self) -> [Option<Effective<'a>>; 2] {
        [self.stops.first(), self.stops.last()].map(|end| end.and_then(|(_, effective)| effective.clone()))
    }

    /// The first release on the way from which something holds without a break up to its end.
    pub(super) fn since(&self, holds: impl Fn(&Effective<'a>) -> bool) -> Option<Version> {
        self.since_release(|_, effective| effective.is_some_and(&holds))
    }

    /// The same of what can also be said of a release that has no such client.
    pub(super) fn since_release(
        &self,
        holds: impl Fn(Version, Option<&Effective<'a>>) -> bool,
    ) -> Option<Version> {
        let held =
            self.stops.iter().rev().take_while(|(version, effective)| holds(*version, effective.as_ref()));
        held.last().map(|(version, _)| *version)
    }

    /// What the client runs with on each release, in the order in which they are passed.
    pub(super) fn stops(&self) -> impl Iterator<Item = (Version, Option<&Effective<'a>>)> {
        self.stops.iter().map(|(version, effective)| (*version, effective.as_ref()))
    }

    /// The releases that it passes.
    pub(super) fn releases(&self) -> VersionSet {
        self.stops.iter().map(|(version, _)| *version).collect()
    }
}
