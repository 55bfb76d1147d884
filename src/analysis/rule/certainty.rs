//! How certain the releases of a check are, and how they combine with those that a client declares.

use crate::{
    base::{
        rule_id,
        version::{Family, VersionSet},
    },
    input::{client::Client, document::ClientKind},
    model::effective::Era,
};

/// The rules about a producer that leaves idempotence to its default. The certainty of its release selects one.
pub(super) const DEFAULT_IDEMPOTENCE_RULES: [&str; 2] =
    [rule_id::IDEMPOTENCE_DEFAULT_NOT_APPLIED, rule_id::CLIENT_RELEASE_UNKNOWN];

/// The certainty of the requested releases of the Java client: who named them, and which are only assumed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReleaseCertainty {
    /// Whether a flag, an override or a pipeline chose the releases, so that no others count.
    pub(crate) is_exact: bool,
    /// The releases that `client` names. They apply to every client, beside those that it is known to use.
    pub(crate) named: VersionSet,
    /// The releases that a build adds to the named ones.
    pub(crate) added_by_build: VersionSet,
    /// The releases that are checked although they may not be in use.
    pub(crate) in_doubt: VersionSet,
}

impl Default for ReleaseCertainty {
    /// The requested releases are in use, unless a client declares its own.
    fn default() -> Self {
        let none = VersionSet::NONE;
        Self { is_exact: false, named: none, added_by_build: none, in_doubt: none }
    }
}

impl ReleaseCertainty {
    /// Returns the releases of a file or a part of one. It may declare its own, as with an image's tag.
    pub(crate) fn releases_of(self, part: &Client, requested: VersionSet) -> VersionSet {
        let family = part.family();
        let requested = requested.of_family(family);
        let Some(declared) = part.release().map(|declared| declared.releases) else { return requested };
        if part.has_listed_release() && !self.is_exact {
            return declared;
        }
        if family != Family::Java {
            return if requested.is_empty() { declared } else { requested };
        }

        if self.is_exact {
            requested
        } else if self.named.is_empty() {
            declared
        } else if part.client_kind() == Some(ClientKind::Broker) {
            requested.difference(self.added_by_build)
        } else {
            requested.difference(self.added_by_build).union(self.beyond_named(declared))
        }
    }

    /// Returns the releases that a file or a part of one is checked on, although it may not use them.
    pub(crate) fn in_doubt_for(self, part: &Client) -> VersionSet {
        match part.release() {
            Some(declared) if !self.is_exact && part.has_listed_release() => {
                Self::in_doubt_within(declared.releases)
            }
            Some(declared) if !self.is_exact => Self::in_doubt_within(self.beyond_named(declared.releases)),
            _ => self.in_doubt,
        }
    }

    /// Returns the releases on which idempotence differs from that on the other releases of their range.
    pub(crate) fn in_doubt_within(releases: VersionSet) -> VersionSet {
        let ranges = ranges(releases).filter(|range| range.len() > 1);
        Era::DefaultNotApplied.among(ranges.fold(VersionSet::NONE, VersionSet::union))
    }

    /// Returns the ranges of `known` that contradict `client`. It settles a range of which it names a release.
    fn beyond_named(self, known: VersionSet) -> VersionSet {
        ranges(known).filter(|range| !range.overlaps(self.named)).fold(VersionSet::NONE, VersionSet::union)
    }
}

fn ranges(releases: VersionSet) -> impl Iterator<Item = VersionSet> {
    releases.runs().into_iter().map(|(first, last)| VersionSet::range(first, last))
}
