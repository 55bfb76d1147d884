//! Kafka client versions and sets of releases.
//!
//! A [`Version`] always stores four numbers. A [`VersionSet`] is an arbitrary set of *known* releases rather
//! than a lower bound, so it can describe behaviour that is added, removed and added again.
//!
//! Refer to releases with [`release!`] and [`releases!`], which check at compile time that they exist.
//!
//! Every version belongs to a [`Family`], and a set may span several. Items that specify no family, such as
//! [`RELEASES`] and [`VersionSet::ALL`], refer to the Java client.

mod family;

use std::{cmp::Ordering, fmt};

pub use family::Family;

include!(concat!(env!("OUT_DIR"), "/releases.rs"));

/// A version of a client library, such as `3.9.1` or `0.10.2.2`.
///
/// A version need not have been released. Versions are ordered by family and then numerically.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Version {
    family: Family,
    numbers: [u16; 4],
}

/// Equivalent to the derived order, but uses a single integer comparison because rules compare releases very
/// often.
impl Ord for Version {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let packed = |version: &Self| {
            version
                .numbers
                .iter()
                .fold(version.family as u128, |bits, number| bits << 16 | u128::from(*number))
        };
        packed(self).cmp(&packed(other))
    }
}

impl PartialOrd for Version {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Expands to the [`Version`] of a release, given its full number. An unknown release is a compile error:
///
/// ```
/// use ackward::version::release;
///
/// assert!(release!("3.9.2") < release!("4.0.0"));
/// ```
/// ```compile_fail,E0080
/// let never_released = ackward::version::release!("3.9.9");
/// ```
/// ```compile_fail,E0080
/// let incomplete = ackward::version::release!("3.9");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! __release {
    ($name:literal) => {{
        // Use a `const` item, since `cargo check` does not evaluate `const` blocks.
        const RELEASE: $crate::version::Version = $crate::version::Version::named($name);
        RELEASE
    }};
}
#[doc(inline)]
pub use __release as release;

/// Expands to the [`VersionSet`] for a range of releases in Rust's range syntax. An open range extends to the
/// newest release. An unknown release or a reversed range is a compile error:
///
/// ```
/// use ackward::version::releases;
///
/// assert_eq!(releases!("3.0.1"..="3.1.1").to_string(), "3.0.1 to 3.1.1");
/// assert_eq!(releases!("3.0.1".."3.1.1").to_string(), "3.0.1 to 3.1.0");
/// assert!(releases!("4.0.0"..).contains(ackward::version::Version::NEWEST));
/// ```
/// ```compile_fail,E0080
/// let never_released = ackward::version::releases!("3.3.0"..="3.9.9");
/// ```
/// ```compile_fail,E0080
/// let backwards = ackward::version::releases!("3.9.0"..="3.3.0");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! __releases {
    ($first:literal ..= $last:literal) => {{
        const RELEASES: $crate::version::VersionSet =
            $crate::version::VersionSet::between($first, $last, true);
        RELEASES
    }};
    ($first:literal .. $end:literal) => {{
        const RELEASES: $crate::version::VersionSet =
            $crate::version::VersionSet::between($first, $end, false);
        RELEASES
    }};
    ($first:literal ..) => {{
        const RELEASES: $crate::version::VersionSet = $crate::version::VersionSet::since($first);
        RELEASES
    }};
}
#[doc(inline)]
pub use __releases as releases;

impl Version {
    /// Looks up a release by name, for [`release!`]. In a constant, an unknown name is a compile error.
    #[doc(hidden)]
    pub const fn named(name: &str) -> Self {
        RELEASES[release_index(name)]
    }

    /// The newest known release of the Java client.
    pub const NEWEST: Self = RELEASES[RELEASES.len() - 1];

    /// The oldest known release of the Java client.
    pub const OLDEST: Self = RELEASES[0];

    /// Returns the index in [`RELEASES`], or `None` if this version was never released.
    pub fn index(self) -> Option<usize> {
        RELEASES.binary_search(&self).ok()
    }

    /// Parses a version such as `3.9.1`, `0.10.2.2` or `3.0`. Missing components are 0.
    ///
    /// Returns `None` if the syntax is invalid. Use [`Version::index`] to check whether the version was
    /// released.
    pub fn parse(text: &str) -> Option<Self> {
        let mut numbers = [0; 4];
        let mut parts = text.split('.');
        for number in &mut numbers {
            match parts.next() {
                Some(part) if part.bytes().all(|byte| byte.is_ascii_digit()) => {
                    *number = part.parse().ok()?;
                }
                Some(_) => return None,
                None => break,
            }
        }
        (!text.is_empty() && parts.next().is_none()).then_some(Self { family: Family::Java, numbers })
    }

    /// Parses a version of any family as it is displayed: `3.9.1`, `librdkafka-2.6.1`.
    pub fn parse_qualified(text: &str) -> Option<Self> {
        let (family, number) = Family::split_prefix(text);
        Some(Self { family, ..Self::parse(number)? })
    }

    /// Returns the client family of this version.
    pub const fn family(self) -> Family {
        self.family
    }

    pub(crate) const fn numbers(self) -> [u16; 4] {
        self.numbers
    }

    /// Returns the closest known release: preferably one of the same feature release, otherwise the latest
    /// earlier one.
    pub(crate) fn nearest_release(self) -> Self {
        let distance = |release: &Self| {
            let steps =
                release.numbers.map(|number| if *release > self { number } else { u16::MAX - number });
            (release.numbers[..2] != self.numbers[..2], *release > self, steps)
        };
        VersionSet::all_of(self.family).iter().min_by_key(distance).unwrap_or(self)
    }

    /// Whether this release belongs to a later feature release than any that is known.
    pub(crate) fn is_newer_than_tables(self) -> bool {
        self.numbers[..2] > Self::newest_of(self.family).numbers[..2]
    }

    /// The newest known release of a family.
    pub fn newest_of(family: Family) -> Self {
        VersionSet::all_of(family).newest().unwrap_or(Self::NEWEST)
    }

    /// Returns the numbers that identify the feature release: the first two, or the first three before Kafka
    /// 1.0.
    pub fn minor(self) -> &'static [u16] {
        if let Ok(index) = OTHER_RELEASES.binary_search(&self) {
            return &OTHER_RELEASES[index].numbers[..2];
        }
        let index = self.index().unwrap_or(0);
        let numbers = &RELEASES[index].numbers;
        if numbers[0] == 0 { &numbers[..3] } else { &numbers[..2] }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.family != Family::Java {
            write!(f, "{}-", self.family.name())?;
        }
        let len = if self.numbers[0] == 0 && self.family == Family::Java { 4 } else { 3 };
        for (index, number) in self.numbers[..len].iter().enumerate() {
            write!(f, "{}{number}", if index == 0 { "" } else { "." })?;
        }
        Ok(())
    }
}

impl fmt::Debug for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Returns the index of the named release in [`RELEASES`], and panics if there is none.
const fn release_index(name: &str) -> usize {
    let mut index = 0;
    while index < NAMES.len() {
        if const_str_eq(NAMES[index], name) {
            return index;
        }
        index += 1;
    }
    panic!("no known release of kafka-clients has this name");
}

/// Compares two strings in a `const` context, where `==` is unavailable.
const fn const_str_eq(left: &str, right: &str) -> bool {
    let left = left.as_bytes();
    let right = right.as_bytes();
    let mut at = 0;
    while at < left.len() && at < right.len() && left[at] == right[at] {
        at += 1;
    }
    at == left.len() && at == right.len()
}

const _: () =
    assert!(RELEASES.len() <= 128 && OTHER_RELEASES.len() <= 128, "a VersionSet holds one bit a release");

/// A set of known releases, possibly of several client families.
///
/// Rules, defaults and findings use it to state exactly which releases they apply to. It stores one bit per
/// release, so it is cheap to copy and cannot contain a version that was never released.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct VersionSet {
    /// One bit for each of [`RELEASES`].
    java: u128,
    /// One bit for each of `OTHER_RELEASES`.
    others: u128,
}

impl VersionSet {
    /// The empty set.
    pub const NONE: Self = Self::from_bits(0);

    /// Every known release of the Java client.
    pub const ALL: Self = Self::from_bits(u128::MAX >> (128 - RELEASES.len()));

    /// Every known release of a family.
    pub const fn all_of(family: Family) -> Self {
        match family {
            Family::Java => Self::ALL,
            _ => Self { java: 0, others: FAMILY_BITS[family as usize] },
        }
    }

    /// The releases of this set that belong to a family.
    pub const fn of_family(self, family: Family) -> Self {
        self.intersection(Self::all_of(family))
    }

    /// Formats the releases with their library name: `kafka-clients 3.9.1`, `librdkafka 2.0.2 to 2.6.1`.
    pub(crate) fn format_with_library(self) -> String {
        let titles: Vec<String> =
            self.families().map(|family| family.format_with_library(self.of_family(family))).collect();
        titles.join(" and ")
    }

    /// Returns the family of the first release, or Java if the set is empty.
    pub(crate) fn family(self) -> Family {
        self.families().next().unwrap_or_default()
    }

    /// The families that have a release in this set.
    pub fn families(self) -> impl Iterator<Item = Family> {
        Family::ALL.iter().copied().filter(move |family| self.overlaps(Self::all_of(*family)))
    }

    /// Creates a set from a bit mask in which bit *n* is `RELEASES[n]`.
    pub const fn from_bits(bits: u128) -> Self {
        Self { java: bits, others: 0 }
    }

    /// Creates a set from a bit mask in which bit *n* is line *n* of `src/kafka/family/releases.txt`.
    pub(crate) const fn from_other_bits(bits: u128) -> Self {
        Self { java: 0, others: bits }
    }

    /// Returns the range between two named releases. Used by [`releases!`].
    #[doc(hidden)]
    pub const fn between(first: &str, last: &str, with_last: bool) -> Self {
        let (first, last) = (release_index(first), release_index(last));
        assert!(first < last || first == last && with_last, "the range is empty");
        Self::from_bits(
            Self::ALL.java >> first << first & Self::ALL.java >> (RELEASES.len() - last - with_last as usize),
        )
    }

    /// Returns the named release and all later ones. Used by [`releases!`].
    #[doc(hidden)]
    pub const fn since(first: &str) -> Self {
        let first = release_index(first);
        Self::from_bits(Self::ALL.java >> first << first)
    }

    /// Returns the set containing only `version`, or the empty set if it was never released.
    pub fn one(version: Version) -> Self {
        let bit = |releases: &[Version]| releases.binary_search(&version).map_or(0, |index| 1 << index);
        match version.family {
            Family::Java => Self::from_bits(bit(&RELEASES)),
            _ => Self { java: 0, others: bit(&OTHER_RELEASES) },
        }
    }

    /// Returns all known releases from `first` to `last` inclusive. The bounds need not be known releases.
    pub fn range(first: Version, last: Version) -> Self {
        let lowest = |count: usize| if count == 0 { 0 } else { u128::MAX >> (128 - count) };
        let bits = |releases: &[Version]| {
            lowest(releases.partition_point(|version| *version <= last))
                & !lowest(releases.partition_point(|version| *version < first))
        };
        Self { java: bits(&RELEASES), others: bits(&OTHER_RELEASES) }.of_family(first.family)
    }

    /// Whether the release is in the set.
    pub fn contains(self, version: Version) -> bool {
        self.overlaps(Self::one(version))
    }

    /// Whether the set is empty.
    pub const fn is_empty(self) -> bool {
        self.java | self.others == 0
    }

    /// Returns the number of releases in the set.
    pub const fn len(self) -> usize {
        (self.java.count_ones() + self.others.count_ones()) as usize
    }

    /// Releases in either set.
    pub const fn union(self, other: Self) -> Self {
        Self { java: self.java | other.java, others: self.others | other.others }
    }

    /// Releases in both sets.
    pub const fn intersection(self, other: Self) -> Self {
        Self { java: self.java & other.java, others: self.others & other.others }
    }

    /// Whether some release is in both sets.
    pub const fn overlaps(self, other: Self) -> bool {
        !self.intersection(other).is_empty()
    }

    /// Releases in this set and not in the other.
    pub const fn difference(self, other: Self) -> Self {
        Self { java: self.java & !other.java, others: self.others & !other.others }
    }

    /// The releases, oldest first.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = Version> + Clone {
        Iter(self)
    }

    /// The newest release in the set.
    pub fn newest(self) -> Option<Version> {
        self.iter().next_back()
    }

    /// Returns the inclusive ranges of consecutive releases, oldest first.
    pub fn runs(self) -> Vec<(Version, Version)> {
        self.runs_within(self.families().map(Self::all_of).fold(Self::NONE, Self::union))
    }

    /// Returns the inclusive ranges of releases that are consecutive in `within`. For example, 3.0.0 and
    /// 3.9.1 form one range if `within` contains only those two.
    pub fn runs_within(self, within: Self) -> Vec<(Version, Version)> {
        let mut runs: Vec<(Version, Version)> = Vec::new();
        let mut open = false;
        for version in within.iter() {
            if !self.contains(version) {
                open = false;
                continue;
            }
            match runs.last_mut() {
                Some(run) if open && run.1.family == version.family => run.1 = version,
                _ => runs.push((version, version)),
            }
            open = true;
        }
        runs
    }
}

/// A double-ended iterator over the releases in a set.
#[derive(Clone)]
struct Iter(VersionSet);

impl Iterator for Iter {
    type Item = Version;

    fn next(&mut self) -> Option<Version> {
        let lowest = |bits: u128| Some(bits.trailing_zeros());
        pop_release(&mut self.0.java, &RELEASES, lowest)
            .or_else(|| pop_release(&mut self.0.others, &OTHER_RELEASES, lowest))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.0.len(), Some(self.0.len()))
    }
}

impl DoubleEndedIterator for Iter {
    fn next_back(&mut self) -> Option<Version> {
        let highest = u128::checked_ilog2;
        pop_release(&mut self.0.others, &OTHER_RELEASES, highest)
            .or_else(|| pop_release(&mut self.0.java, &RELEASES, highest))
    }
}

/// Clears the bit that `pick` chooses and returns its release.
fn pop_release(bits: &mut u128, releases: &[Version], pick: impl Fn(u128) -> Option<u32>) -> Option<Version> {
    let index = pick(*bits)?;
    let version = *releases.get(index as usize)?;
    *bits &= !(1 << index);
    Some(version)
}

impl FromIterator<Version> for VersionSet {
    fn from_iter<I: IntoIterator<Item = Version>>(versions: I) -> Self {
        versions.into_iter().fold(Self::NONE, |set, version| set.union(Self::one(version)))
    }
}

/// Formats the set as a list of ranges, such as `2.8.2, 3.0.1 to 3.9.2`.
impl fmt::Display for VersionSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (first, last)) in self.runs().into_iter().enumerate() {
            f.write_str(if index == 0 { "" } else { ", " })?;
            if first == last { write!(f, "{first}")? } else { write!(f, "{first} to {last}")? }
        }
        Ok(())
    }
}

impl fmt::Debug for VersionSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{self}}}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_are_sorted_and_display_their_full_number() {
        assert!(RELEASES.is_sorted());
        assert_eq!(release!("0.10.2.2").to_string(), "0.10.2.2");
        assert_eq!(Version::parse("3.9"), Some(release!("3.9.0")));
        assert!(Version::parse("3.10.0") > Some(release!("3.9.2")));
    }

    #[test]
    fn invalid_versions_are_rejected() {
        for text in ["", "banana", "3.x", "3..1", "1.2.3.4.5", "-1", "+3.0", "3.0.", "99999.0"] {
            assert_eq!(Version::parse(text), None, "{text}");
        }
        assert_eq!(Version::parse("99.9.9").and_then(Version::index), None);
    }

    #[test]
    fn equal_numbers_in_different_families_are_distinct() {
        assert!(OTHER_RELEASES.is_sorted());
        let names = ["2.8.0", "librdkafka-2.8.0", "librdkafka-2.10.1", "aiokafka-0.12.0"];
        let set: VersionSet = names.into_iter().filter_map(Version::parse_qualified).collect();
        assert_eq!(set.to_string(), "2.8.0, librdkafka-2.8.0 to librdkafka-2.10.1, aiokafka-0.12.0");
        assert_eq!(set.of_family(Family::Java), VersionSet::one(release!("2.8.0")));
        assert!(set.iter().rev().map(|version| version.to_string()).eq(names.into_iter().rev()));
    }

    #[test]
    fn sets_are_displayed_as_ranges() {
        let set = releases!("3.0.1"..="3.0.2").union(releases!("3.1.1"..="3.2.0"));
        assert_eq!(set.to_string(), "3.0.1 to 3.0.2, 3.1.1 to 3.2.0");
        assert!(!set.contains(release!("3.1.0")));
        assert_eq!(set.len(), 5);
        let requested: VersionSet = [release!("3.0.2"), release!("3.2.0")].into_iter().collect();
        assert_eq!(set.runs_within(requested), [(release!("3.0.2"), release!("3.2.0"))]);
    }
}
