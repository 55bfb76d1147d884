//! A client resolved on one release, with the source locations of its values.

use super::answer_scope::AnswerScope;
use crate::{
    base::version::Version,
    input::client::{self, Client, ClientEntry, Explicit, LayerOrigin},
    kafka::{HIDDEN, KeyId, is_public_setting, secret_parts},
    model::{
        effective::{Effective, Setting},
        framework::{FrameworkClientName, Ignored},
    },
};

/// A client resolved on one release.
///
/// It pairs the effective configuration with the `Client` that it came from, so that values can be traced to
/// their entries. A guarantee is `None` unless it is certain.
pub(crate) struct ResolvedClient<'a> {
    pub(crate) configured: &'a Client,
    /// The client's name within the framework that creates it, if any.
    pub(crate) inner: Option<FrameworkClientName<'a>>,
    /// The entries for this client that its framework ignores.
    pub(crate) ignored: Vec<Ignored>,
    pub(crate) effective: Effective<'a>,
    /// The unread sources that its answers allow for. `None` if only its known settings were resolved.
    pub(super) scope: Option<AnswerScope>,
}

impl<'a> ResolvedClient<'a> {
    pub(crate) fn path(&self) -> &'a str {
        self.configured.source().name()
    }

    /// Returns a name that distinguishes this client from the others in its file, if one is needed.
    pub(crate) fn name(&self) -> Option<String> {
        let names = [self.inner.map(|inner| inner.qualified_name()), self.configured.label()];
        names.into_iter().flatten().reduce(|names, name| format!("{names}, {name}"))
    }

    /// Returns the client's entry that sets `key`, if any.
    pub(crate) fn entry(&self, key: KeyId) -> Option<ClientEntry<'a>> {
        self.configured.entries_from(self.effective.setting(key)?.entry()?).next()
    }

    /// Whether `key` gets a new random value each time the application starts.
    pub(crate) fn is_random(&self, key: KeyId) -> bool {
        self.entry(key).is_some_and(|entry| {
            entry.marked_value().contains("${random.")
                || entry.setting().is_some_and(|setting| setting.value == client::LayerValue::Random)
        })
    }
}

/// A value overridden by a higher-priority configuration layer.
pub(crate) struct OverriddenValue<'a> {
    /// The value, with secrets hidden. `None` if it is unknown.
    pub(crate) value: Option<&'a str>,
    pub(crate) origin: &'a LayerOrigin,
}

/// Returns the lower-priority values that `setting` overrides in this release, highest priority first.
pub(crate) fn overridden_values<'a>(
    configured: &'a Client,
    setting: &Setting<'_>,
    version: Version,
) -> Vec<OverriddenValue<'a>> {
    if setting.by.is_none() {
        return Vec::new();
    }
    let Some(client) = configured.layered() else { return Vec::new() };

    let key = setting.entry().map_or(setting.definition.key.name(), |entry| configured.entry(entry).key);
    let applies = |other: &&client::LayerSetting| {
        other.key == key
            && other.explicit != Explicit::No
            && other.releases.is_none_or(|on| on.contains(version))
    };

    let lower = client.settings().rev().filter(applies).skip(1).filter_map(|other| {
        let value = match &other.value {
            client::LayerValue::Unset => return None,
            client::LayerValue::Known(text)
                if is_public_setting(key, text) && secret_parts(key, text).is_empty() =>
            {
                Some(text.as_str())
            }
            client::LayerValue::Known(_) => Some(HIDDEN),
            _ => None,
        };
        Some(OverriddenValue { value, origin: &other.origin })
    });
    lower.collect()
}
