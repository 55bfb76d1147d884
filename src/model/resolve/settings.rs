//! Collects a client's settings for one role, such as producer or consumer.

use std::borrow::Cow;

use super::blanks::is_left_blank_in_form;
use crate::{
    base::version::Version,
    input::{
        client::{Client, ClientEntry},
        document::{ClientKind, FrameworkDefault, UNKNOWN},
    },
    kafka::{KeyId, Role, key},
    model::{
        classify::View,
        effective::{Effective, RawSetting, SetBy, resolve},
        framework::FrameworkConfig,
    },
};

const SERIALIZERS: [KeyId; 4] =
    [key::KEY_SERIALIZER, key::VALUE_SERIALIZER, key::KEY_DESERIALIZER, key::VALUE_DESERIALIZER];

/// The settings of a client, a framework or a broker, with any application-defined prefix stripped.
#[derive(Clone)]
pub(crate) struct ClientSettings<'a> {
    pub(crate) role: Role,
    pub(crate) client: &'a Client,
    /// Unprefixed settings, then prefixed ones, each in file order. The last one for a key wins.
    pub(crate) explicit: Vec<RawSetting<'a>>,
    /// The index of the first prefixed setting.
    first_prefixed: usize,
}

impl<'a> ClientSettings<'a> {
    pub(crate) fn new(view: &View, configured: &'a Client) -> Self {
        let explicit = view.seen.iter().map(|visible| {
            let entry = configured.entry(visible.entry);
            let value = if is_left_blank_in_form(entry) { UNKNOWN } else { entry.marked_value() };
            RawSetting::from_entry(&entry.key[visible.prefix..], value, visible.entry)
        });
        Self {
            role: view.role,
            client: configured,
            explicit: explicit.collect(),
            first_prefixed: view.seen.partition_point(|visible| visible.prefix == 0),
        }
    }

    /// Resolves the effective values, assuming that unread configuration sets nothing. Returns `None` if the
    /// release has no such client.
    pub(crate) fn resolve_known_settings(&self, version: Version, complete: bool) -> Option<Effective<'a>> {
        let mut settings = settings_on_release(self.client, &self.explicit, version);
        if complete && is_built_by_framework(self.client) {
            let by = SetBy::Framework { because: FrameworkDefault::Serializer.into(), of: None };
            let keys =
                SERIALIZERS.iter().filter(|key| self.role.client().is_some_and(|of| key.is_known_to(of)));
            settings.to_mut().splice(..0, keys.map(|key| RawSetting { key: key.name(), value: UNKNOWN, by }));
        }
        resolve(self.role, version, &settings, complete)
    }

    /// Returns the configuration of Streams, Connect or each enabled MirrorMaker 2 flow. Empty for other
    /// roles.
    pub(crate) fn frameworks(&self) -> Vec<FrameworkConfig<'a>> {
        match self.role {
            // An image or an operator adds the same values on every release.
            Role::ConnectWorker | Role::Connector => FrameworkConfig::read(
                self.role,
                &settings_on_release(self.client, &self.explicit, Version::NEWEST),
            ),
            role => FrameworkConfig::read(role, &self.explicit),
        }
    }

    /// Returns the explicitly set keys that any release of the Java client recognises.
    pub(crate) fn keys(&self) -> impl Iterator<Item = KeyId> {
        self.explicit.iter().filter_map(|setting| KeyId::named(setting.key))
    }

    /// Returns the value and entry of the last setting with this name, which is the one that takes effect.
    pub(crate) fn last_setting(&self, name: &str) -> Option<(&'a str, ClientEntry<'a>)> {
        let setting = self.explicit.iter().rfind(|setting| setting.key == name)?;
        Some((setting.value, self.client.entry(setting.by.entry()?)))
    }

    /// Returns the key that the client receives for the entry at this index.
    pub(crate) fn key_for_entry(&self, entry: usize) -> Option<&'a str> {
        let (plain, prefixed) = self.explicit.split_at(self.first_prefixed);
        [plain, prefixed].into_iter().find_map(|part| {
            let at = part.binary_search_by_key(&Some(entry), |setting| setting.by.entry()).ok()?;
            Some(part[at].key)
        })
    }
}

/// Whether a framework or an application's own code builds the client from these settings. It then supplies the
/// serializers, so even a complete file may omit them.
fn is_built_by_framework(client: &Client) -> bool {
    client.client_kind().is_some_and(ClientKind::is_application_client)
        && client.layered().is_some_and(|layered| layered.role.is_none())
}

/// Returns the settings that reach a client on a release: its framework's values, followed by the explicit
/// ones.
#[must_use]
pub fn settings_on_release<'a, 'w>(
    client: &'a Client,
    explicit: &'w [RawSetting<'a>],
    version: Version,
) -> Cow<'w, [RawSetting<'a>]> {
    let supplied = client.framework_settings();
    let limited = client.release_limited_entries();
    if supplied.is_empty() && limited.is_empty() {
        return explicit.into();
    }

    let supplied =
        supplied.iter().filter(|setting| setting.releases.contains(version)).map(|setting| RawSetting {
            key: &setting.key,
            value: &setting.value,
            by: SetBy::Framework { because: setting.because, of: None },
        });

    let is_for_other_releases = |entry| {
        let at = limited.binary_search_by_key(&entry, |(other, _)| *other);
        at.is_ok_and(|at| !limited[at].1.contains(version))
    };
    let explicit = explicit.iter().filter(|explicit| !explicit.by.entry().is_some_and(is_for_other_releases));
    supplied.chain(explicit.copied()).collect()
}
