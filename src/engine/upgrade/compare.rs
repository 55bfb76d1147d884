//! Compares one client on two releases, or two clients with each other.

use super::{
    guarantees::{self, Direction, GuaranteeChange},
    keys::{self, KeyChange},
    release_path::ReleasePath,
    values::{self, ValueChange},
};
use crate::{
    analysis::rule::File,
    base::sort::sorted_unique,
    base::version::{Version, VersionSet},
    model::effective::{Effective, StartupVerdict},
    model::resolve::ClientRef,
};

/// The differences between two effective configurations of a client.
///
/// The sides are either one configuration on two releases or two separate configurations. Only the first case
/// has a release path, so only then is `keys` filled and each change attributed to a release. The lists of
/// changes are empty if the client does not exist on one side.
pub struct Comparison<'a> {
    /// The effective configuration on the starting release, or `None` if that release has no such client.
    pub before: Option<Effective<'a>>,
    /// The effective configuration on the target release, or `None` if that release has no such client.
    pub after: Option<Effective<'a>>,
    /// The first release from which the final start-up verdict (starts, fails or depends on the machine)
    /// applies. `None` if the verdict is unchanged.
    pub start_since: Option<Version>,
    /// The guarantees that changed.
    pub guarantees: Vec<GuaranteeChange>,
    /// The effective values that differ, which can happen without any change to the file.
    pub values: Vec<ValueChange>,
    /// The explicitly set keys that the target release treats differently.
    pub keys: Vec<KeyChange>,
}

impl<'a> Comparison<'a> {
    /// Compares a client's configuration on two releases. `file` is the client's file, in the form that rules
    /// check.
    pub fn of(client: &ClientRef<'a>, file: &File<'_>, from: Version, to: Version) -> Self {
        Self::along_path(&ReleasePath::of(client, from, to), client, file)
    }

    /// Returns one comparison for each `(from, to)` pair in `moves`, resolving the client only once per
    /// release.
    pub fn for_release_pairs(
        client: &ClientRef<'a>,
        file: &File<'_>,
        moves: &[(Version, Version)],
    ) -> Vec<Self> {
        let ends = || moves.iter().flat_map(|(from, to)| [*from, *to]);
        let (Some(oldest), Some(newest)) = (ends().min(), ends().max()) else { return Vec::new() };
        let full_path = ReleasePath::of(client, oldest, newest);
        moves
            .iter()
            .map(|(from, to)| Self::along_path(&full_path.subpath(*from, *to), client, file))
            .collect()
    }

    fn along_path(path: &ReleasePath<'a>, client: &ClientRef<'a>, file: &File<'_>) -> Self {
        if path.iter().count() < 2 {
            return Self::between(path.endpoints());
        }
        let mut comparison = Self::from_endpoints(path.endpoints(), path);
        if let (Some(before), Some(after)) = (&comparison.before, &comparison.after) {
            comparison.keys = keys::find_changes(file, client, [before, after], path);
        }
        comparison
    }

    /// Compares two clients that no release path connects, such as the clients of two files.
    pub fn between(ends: [Option<Effective<'a>>; 2]) -> Self {
        Self::from_endpoints(ends, &ReleasePath::empty())
    }

    fn from_endpoints([before, after]: [Option<Effective<'a>>; 2], path: &ReleasePath<'a>) -> Self {
        let [old, new] = [&before, &after].map(|end| verdict(end.as_ref()));
        let start_since =
            if old == new { None } else { path.true_since_release(|_, effective| verdict(effective) == new) };
        let (guarantees, values) = match (&before, &after) {
            (Some(before), Some(after)) => {
                (guarantees::find_changes(before, after, path), values::find_changes(before, after, path))
            }
            _ => (Vec::new(), Vec::new()),
        };
        Self { before, after, start_since, guarantees, values, keys: Vec::new() }
    }

    /// Whether a client that could start before now fails to start or has a weaker guarantee.
    pub fn is_worse(&self) -> bool {
        let [started, starts] = [&self.before, &self.after].map(|end| may_start(end.as_ref()));
        started && (!starts || self.guarantees.iter().any(|change| change.direction() == Direction::Weaker))
    }

    /// Returns the reasons why either configuration could not be read completely. If there are any, the
    /// comparison may miss differences.
    pub(crate) fn open_reasons(&self) -> Vec<&'a str> {
        let ends = self.before.iter().chain(&self.after);
        sorted_unique(ends.flat_map(|end| end.open_reasons.iter().copied()))
    }

    /// Whether the client fails to start on both releases.
    pub fn was_refused_already(&self) -> bool {
        [&self.before, &self.after].iter().all(|end| verdict(end.as_ref()) == Some(StartupVerdict::Refuses))
    }

    /// Whether there are no differences that affect the client's behaviour.
    pub fn is_empty(&self) -> bool {
        let [old, new] = [&self.before, &self.after].map(|end| verdict(end.as_ref()));
        let values = self.values.iter().filter(|change| change.idle.is_none()).count();
        let keys = self.keys.iter().filter(|change| !change.is_idle).count();
        old == new && values + self.guarantees.len() + keys == 0
    }
}

/// The changes that one release on the upgrade path introduces.
pub struct Step<'a> {
    /// The release that introduces the changes.
    pub version: Version,
    /// The differences from the previous release on the path.
    pub changes: Comparison<'a>,
}

impl<'a> Step<'a> {
    /// Returns a step for each release between `from` and `to` that changes something for the client.
    pub fn all(client: &ClientRef<'a>, file: &File<'_>, from: Version, to: Version) -> Vec<Self> {
        let mut path: Vec<Version> = VersionSet::range(from.min(to), from.max(to)).iter().collect();
        if to < from {
            path.reverse();
        }
        let moves: Vec<(Version, Version)> = path.windows(2).map(|pair| (pair[0], pair[1])).collect();
        let changes = Comparison::for_release_pairs(client, file, &moves);
        let steps =
            moves.iter().zip(changes).map(|((_, version), changes)| Self { version: *version, changes });
        steps.filter(|step| !step.changes.is_empty()).collect()
    }
}

/// Returns the client's start-up verdict, or `None` if the client does not exist.
fn verdict(effective: Option<&Effective<'_>>) -> Option<StartupVerdict> {
    effective.map(|effective| effective.construction().verdict)
}

/// Whether the client exists and can start on at least some machines.
pub(super) fn may_start(effective: Option<&Effective<'_>>) -> bool {
    verdict(effective).is_some_and(|verdict| verdict != StartupVerdict::Refuses)
}
