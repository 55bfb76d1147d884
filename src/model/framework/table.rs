//! Row types for the `.tsv` tables in this directory, which describe how each framework configures its
//! clients.

use crate::{
    base::version::VersionSet,
    input::document::Because,
    kafka::{Default, Role, Type, Validator},
};

#[allow(clippy::unreadable_literal)]
mod tables {
    use super::{
        ClientSpec, Conditions, ForwardedKeys, Framework, Key, Precedence, PrefixSpec, SettingSpec,
        ValueCheck, ValueSpec,
    };
    use crate::{
        base::version::VersionSet,
        input::document::{Because, FrameworkDefault},
        kafka::{Default, Role, Type, Validator},
    };
    include!(concat!(env!("OUT_DIR"), "/framework_tables.rs"));
}

/// Connect's own converters, transformations and predicates.
pub(super) use tables::CLASSES;
/// Releases whose jars were unavailable. They are assumed to behave like the adjacent releases.
pub(super) use tables::UNMEASURED;
pub(super) use tables::{CLIENTS, KEYS, TEXTS};

/// A Kafka component that creates clients from its own configuration.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Framework {
    /// A Streams application.
    Streams,
    /// A Connect worker in distributed mode.
    Distributed,
    /// A Connect worker in standalone mode.
    Standalone,
    /// A connector that writes to Kafka.
    SourceConnector,
    /// A connector that reads from Kafka.
    SinkConnector,
    /// A MirrorMaker 2 flow from one cluster to another.
    MirrorMaker,
}

/// A row of `clients.tsv`: a client that a framework creates in a range of releases.
pub(super) struct ClientSpec {
    pub(super) framework: Framework,
    pub(super) name: &'static str,
    pub(super) owner: &'static str,
    pub(super) role: Role,
    /// Whether the client is created for a task, after the framework has started.
    pub(super) is_late: bool,
    pub(super) when: Conditions,
    pub(super) releases: VersionSet,
    /// The key prefixes that configure this client. Later ones take priority.
    pub(super) prefixes: &'static [PrefixSpec],
    pub(super) settings: &'static [SettingSpec],
}

/// A key prefix that passes settings on to a client.
pub(super) struct PrefixSpec {
    /// The prefix text. `{source}`, `{target}` and `{flow}` are replaced with names from a MirrorMaker 2
    /// file.
    pub(super) text: &'static str,
    pub(super) forwards: ForwardedKeys,
    /// Whether the prefix is specific to this client, and so overrides the values that the framework shares
    /// between clients.
    pub(super) is_client_specific: bool,
    pub(super) releases: VersionSet,
}

/// The keys that a prefix passes on to the client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ForwardedKeys {
    All,
    /// Only the keys that the client defines.
    Known,
    /// Only `bootstrap.servers`, `security.protocol` and the `ssl.` and `sasl.` keys.
    Security,
}

/// A row of `settings.tsv`: a setting that a framework supplies to, or withholds from, a client.
pub(super) struct SettingSpec {
    pub(super) when: Conditions,
    pub(super) precedence: Precedence,
    pub(super) key: &'static str,
    pub(super) value: ValueSpec,
    pub(super) releases: VersionSet,
    pub(super) because: Because,
}

/// How a framework's setting interacts with the user's. The variants are applied in this order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Precedence {
    /// A default, which any user setting overrides.
    Default,
    /// The framework throws while merging settings if the user sets the key for several clients at once.
    Refused,
    /// A user setting shared by several clients is discarded.
    Ignored,
    /// Overrides user settings shared by several clients, but not client-specific ones.
    Shared,
    /// The user's setting is discarded under every prefix.
    IgnoredEverywhere,
    /// Overrides any user setting, unless that has the same value ignoring case.
    Ensured,
    /// Overrides any user setting.
    Forced,
}

/// A value that a framework supplies: a literal or a template.
#[derive(Clone, Copy)]
pub(super) enum ValueSpec {
    Plain(&'static str),
    /// An index into `TEXTS`. Names in braces are replaced with values from the file.
    Template(usize),
}

/// A key of the framework's own ConfigDef.
pub(super) struct Key {
    pub(super) framework: Framework,
    pub(super) name: &'static str,
    pub(super) releases: VersionSet,
    pub(super) kind: Type,
    pub(super) default: Default,
    pub(super) check: ValueCheck,
}

/// The check that a framework applies to a parsed value.
pub(super) enum ValueCheck {
    Valid(Validator),
    /// A list of at most five elements.
    FiveAtMost,
    /// A list of `http` or `https` URLs. The configuration class rejects empty URLs, and the REST server
    /// rejects other invalid ones.
    Listeners {
        /// Whether the list may be empty.
        empty: bool,
    },
    /// `all`, `none`, or a list of Streams topology optimisations.
    Optimizations,
    /// A list without duplicate names.
    UniqueNames,
    /// `host:port`, or an empty string.
    Endpoint,
    /// Comma-separated rules for the REST server's response headers, such as `set Name: value`.
    Headers,
}

/// A bit set of conditions on a framework's configuration. A table row applies if any of its conditions is
/// met, or if it has none.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct Conditions(u8);

impl Conditions {
    pub(super) const AT_LEAST_ONCE: Self = Self(1);
    pub(super) const EXACTLY_ONCE_V1: Self = Self(1 << 1);
    pub(super) const EXACTLY_ONCE_V2: Self = Self(1 << 2);
    /// The leader fences out other workers: `exactly.once.source.support` is `preparing` or `enabled`.
    pub(super) const FENCING: Self = Self(1 << 3);
    /// Source tasks write in transactions.
    pub(super) const EXACTLY_ONCE_SOURCE: Self = Self(1 << 4);
    /// A sink connector sends unreadable records to a dead letter queue.
    pub(super) const DEAD_LETTERS: Self = Self(1 << 5);
    /// A flow stores its offset syncs in the source cluster.
    pub(super) const SYNCS_AT_SOURCE: Self = Self(1 << 6);
    /// A flow stores its offset syncs in the target cluster.
    pub(super) const SYNCS_AT_TARGET: Self = Self(1 << 7);

    const fn from_bits(bits: u8) -> Self {
        Self(bits)
    }

    pub(super) const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    const fn overlaps(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

/// The conditions that a configuration meets, and those that cannot be determined.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct ConditionState {
    /// The conditions that are met.
    pub(super) met: Conditions,
    /// The conditions that depend on a placeholder.
    pub(super) unknown: Conditions,
}

impl ConditionState {
    /// Whether a row's conditions are met. Returns `None` if that cannot be determined from the file.
    pub(super) const fn meets(self, when: Conditions) -> Option<bool> {
        if when.0 == 0 || self.met.overlaps(when) {
            Some(true)
        } else if self.unknown.overlaps(when) {
            None
        } else {
            Some(false)
        }
    }
}
