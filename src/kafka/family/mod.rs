//! The settings of non-Java clients, and how they correspond to the Java client's.
//!
//! The `.tsv` files in this directory are generated from the released libraries, or compared with them. Each
//! setting has its own [`KeyId`], which uses the library's spelling of the name.

use std::ops::Range;

use super::{
    ClientType, Definition, KeyId, key,
    tables::{FAMILY_DEFINITIONS, FAMILY_NAMES},
};
use crate::base::spelling;
use crate::base::version::{Family, VersionSet};

#[allow(dead_code, clippy::unreadable_literal, reason = "written by the build script")]
pub(crate) mod keys {
    use super::{KeyId, KeyTable, Trait, VersionSet, key};
    include!(concat!(env!("OUT_DIR"), "/family_details.rs"));
}

use keys::{ALIASES, KEY_TABLES, TRAITS};
pub(crate) use keys::{keyword, property};

/// An attribute of a non-Java setting that the Java client's `ConfigDef` cannot express.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Trait {
    /// A librdkafka property that both producers and consumers use.
    AnyRole,
    /// A librdkafka property of the topic configuration.
    Topic,
    Deprecated,
    /// A librdkafka property that is left out of its documentation.
    Hidden,
    /// A keyword argument that is accepted but has no effect.
    Ignored,
    /// A numeric keyword argument. Passing a string makes the constructor raise `TypeError`.
    TypeChecked,
    /// A Go duration. Its value is in milliseconds.
    Duration,
    /// A Go client setting that is not a field or option itself, but is derived from them or from the
    /// surrounding code.
    Derived,
}

/// The keys of a family, and how they correspond to the Java client's.
#[derive(Clone)]
struct KeyTable {
    /// The positions of the family's keys in `FAMILY_NAMES`.
    indices: Range<usize>,
    /// The word separator in key names.
    separator: &'static str,
    /// The Java settings that this family names differently, without an alias for the Java name. Generated
    /// from `counterparts.tsv`.
    renamed: &'static [(KeyId, KeyId)],
}

impl KeyTable {
    const JAVA: Self = Self { indices: 0..0, separator: ".", renamed: &[] };

    fn of(family: Family) -> Self {
        KEY_TABLES[family as usize].clone()
    }
}

impl KeyId {
    /// Looks up a key by name or alias, across all releases of a client family.
    pub(crate) fn named_in(family: Family, name: &str) -> Option<Self> {
        match family {
            Family::Java => Self::named(name),
            _ => lookup(family, name).map(|(key, _)| key),
        }
    }

    /// The keys of every release of a family, in alphabetical order.
    pub(crate) fn all_in(family: Family) -> impl Iterator<Item = Self> {
        let java = (family == Family::Java).then(Self::all).into_iter().flatten();
        java.chain(KeyTable::of(family).indices.map(Self::from_family_index))
    }

    /// Returns the equivalent key in `family`, such as `request.required.acks` for the Java client's `acks`.
    pub(crate) fn counterpart(self, family: Family) -> Option<Self> {
        let KeyTable { indices, separator, renamed } = KeyTable::of(family);
        match self.family_index() {
            None if family == Family::Java => Some(self),
            None => match renamed.iter().find(|(java, _)| *java == self) {
                Some((_, key)) => Some(*key),
                None if separator == "." => Self::named_in(family, self.name()),
                None => Self::named_in(family, &self.name().replace('.', separator)),
            },
            Some(index) if indices.contains(&index) => Some(self),
            Some(index) => {
                // The key belongs to another family, so it is translated through its Java equivalent.
                let source =
                    *Family::ALL.iter().find(|source| KeyTable::of(**source).indices.contains(&index))?;
                let names = self.aliases().chain([self.name()]);
                let mut candidates = names
                    .filter_map(|name| Self::named(&name.replace('_', ".")))
                    .chain(KeyTable::of(source).renamed.iter().map(|(java, _)| *java));
                match candidates.find(|java| java.counterpart(source) == Some(self)) {
                    Some(java) => java.counterpart(family),
                    None if family.is_go() => Self::named_in(family, self.name()),
                    None => None,
                }
            }
        }
    }

    /// Returns the Java client's equivalent key, or this key if there is none.
    pub(crate) fn java_or_self(self) -> Self {
        self.counterpart(Family::Java).unwrap_or(self)
    }

    /// Whether a value that may have been written for another library means the same to this key in `family`.
    pub(crate) fn takes_value_in(self, family: Family, value: &str) -> bool {
        match self.java_or_self() {
            // The Java client takes a class, and librdkafka a word. Python and Go take an object, which no text can give.
            key::PARTITIONER_CLASS | key::PARTITION_ASSIGNMENT_STRATEGY => match family {
                Family::Java => value.split(',').all(|name| name.contains('.')),
                Family::Librdkafka => !value.contains('.'),
                _ => false,
            },
            // In librdkafka, 0 stands for no limit or for the system's default. The others take it literally.
            key::CONNECTIONS_MAX_IDLE_MS
            | key::DELIVERY_TIMEOUT_MS
            | key::METADATA_MAX_AGE_MS
            | key::RECEIVE_BUFFER_BYTES
            | key::REQUEST_TIMEOUT_MS
            | key::SEND_BUFFER_BYTES => family == Family::Librdkafka || value.trim() != "0",
            // Java disables the check with an empty value, and does not know OpenSSL's names for cipher suites.
            key::SSL_ENDPOINT_IDENTIFICATION_ALGORITHM => family != Family::Java || value != "none",
            key::SSL_CIPHER_SUITES => family != Family::Java || !value.contains('-'),
            _ => true,
        }
    }

    /// Returns the keys with this name or alias in every client family.
    pub(crate) fn named_in_any_family(name: &str) -> impl Iterator<Item = Self> {
        Family::ALL.iter().filter_map(move |family| Self::named_in(*family, name))
    }

    /// Whether any definition of the key has the given trait.
    pub(crate) fn has_trait(self, expected: Trait) -> bool {
        self.definitions(ClientType::Producer).iter().any(|definition| definition.has_trait(expected))
    }

    /// The other names of a librdkafka property.
    pub(crate) fn aliases(self) -> impl Iterator<Item = &'static str> {
        ALIASES.iter().filter(move |(_, key, _)| *key == self).map(|(name, ..)| *name)
    }
}

impl Definition {
    pub(crate) fn has_trait(&self, expected: Trait) -> bool {
        let offset = std::ptr::from_ref(self).addr().wrapping_sub(FAMILY_DEFINITIONS.as_ptr().addr());
        TRAITS.get(offset / size_of::<Self>()).is_some_and(|traits| traits.contains(&expected))
    }

    /// Whether the setting affects `client`. librdkafka also accepts settings that only apply to the other
    /// role.
    pub(crate) fn is_used_by(&self, client: ClientType) -> bool {
        self.key.family_index().is_none() || self.client == client || self.has_trait(Trait::AnyRole)
    }
}

/// Looks up a name in a non-Java family. Returns the key and the releases in which some client accepts the
/// name.
pub(crate) fn lookup(family: Family, name: &str) -> Option<(KeyId, VersionSet)> {
    let scoped =
        || lookup_exact(family, name.strip_prefix("topic.")?).filter(|(key, _)| key.has_trait(Trait::Topic));
    lookup_exact(family, name).or_else(scoped)
}

/// Suggests the key name or alias closest to a misspelled name, ignoring case and separators.
pub(crate) fn closest_name(family: Family, name: &str) -> Option<&'static str> {
    let separator = KeyTable::of(family).separator;
    let name = name.trim().to_ascii_lowercase().replace(['.', '_', '-'], separator);
    // In a short name, one different letter more often makes another word.
    let tolerance = (name.len() / 8).min(2);
    let names = KeyId::all_in(family).flat_map(|key| key.aliases().chain([key.name()]));
    let similar = names
        .filter_map(|candidate| Some((spelling::distance_within(candidate, &name, tolerance)?, candidate)));
    similar.min().map(|(_, candidate)| candidate)
}

fn lookup_exact(family: Family, name: &str) -> Option<(KeyId, VersionSet)> {
    let indices = KeyTable::of(family).indices;
    let (key, releases) = if let Ok(index) = FAMILY_NAMES[indices.clone()].binary_search(&name) {
        let key = KeyId::from_family_index(indices.start + index);
        let by_client = ClientType::ALL.iter().map(|client| key.releases(*client));
        (key, by_client.fold(VersionSet::NONE, VersionSet::union))
    } else {
        ALIASES.iter().find(|(alias, ..)| *alias == name).map(|(_, key, releases)| (*key, *releases))?
    };
    Some((key, releases.of_family(family))).filter(|(_, releases)| !releases.is_empty())
}
