//! Merges the user's settings with the framework's defaults and overrides for one client.

use foldhash::{HashMap, HashMapExt};

use super::{
    config::{FrameworkClient, FrameworkConfig, Ignored},
    keys::config_error,
    mirror::is_connection_key,
    streams,
    table::{ClientSpec, ConditionState, ForwardedKeys, Framework, Precedence, PrefixSpec, ValueSpec},
};
use crate::{
    base::version::{Version, VersionSet, release},
    input::document::{Because, UNKNOWN},
    kafka::{KeyId, Role, java_trim, key},
    model::effective::{RawSetting, Reason, Refusal, SetBy},
};

/// The settings merged so far for one client. Later values replace earlier ones.
#[derive(Default)]
pub(super) struct SettingsMerger<'f> {
    slots: Vec<SettingSlot<'f>>,
    slot_by_key: HashMap<&'f str, usize>,
    ignored: Vec<Ignored>,
    refusals: Vec<Refusal>,
}

/// The framework's and the user's value for one key. The user's value wins unless the framework later
/// discards it.
#[derive(Default)]
struct SettingSlot<'f> {
    framework: Option<RawSetting<'f>>,
    user: Option<RawSetting<'f>>,
}

impl<'f> SettingsMerger<'f> {
    /// Merges a client's settings in the framework's order: defaults, settings shared by several clients,
    /// client-specific settings, and forced values.
    pub(super) fn merge(
        file: &'f FrameworkConfig<'_>,
        client: &'static ClientSpec,
        version: Version,
        state: ConditionState,
        complete: bool,
    ) -> Self {
        let release = VersionSet::one(version);
        let capacity = client.settings.len() + file.client_settings.len();
        let mut merger = Self {
            slots: Vec::with_capacity(capacity),
            slot_by_key: HashMap::with_capacity(capacity),
            ..Self::default()
        };
        let apply = |merger: &mut Self, precedence| {
            merger.apply_framework_settings(file, client, release, state, precedence);
        };
        let in_flight = |merger: &Self| {
            streams::check_in_flight(file, merger.user_setting(IN_FLIGHT), version, state, complete)
        };
        apply(&mut merger, Precedence::Default);
        merger.add_user_settings(file, client, version, false);
        // Streams does not validate the settings under `admin.`.
        let is_validated = client.role != Role::Admin;
        if is_validated {
            merger.refusals.extend(in_flight(&merger));
        }
        apply(&mut merger, Precedence::Refused);
        apply(&mut merger, Precedence::Ignored);
        apply(&mut merger, Precedence::Shared);
        merger.add_user_settings(file, client, version, true);
        if is_validated && version >= release!("4.2.0") && merger.refusals.is_empty() {
            merger.refusals.extend(in_flight(&merger));
        }
        apply(&mut merger, Precedence::IgnoredEverywhere);
        apply(&mut merger, Precedence::Ensured);
        apply(&mut merger, Precedence::Forced);
        merger
    }

    /// Builds the client from the winning setting for each key.
    pub(super) fn finish(self, client: &'static ClientSpec, owner: &'f str) -> FrameworkClient<'f> {
        let Self { slots, ignored, refusals, .. } = self;
        let settings = slots.into_iter().filter_map(|slot| slot.user.or(slot.framework)).collect();
        let ClientSpec { name, role, is_late, .. } = *client;
        FrameworkClient { name, of: owner, role, is_late, settings, ignored, refusals }
    }

    fn user_setting(&self, key: &str) -> Option<RawSetting<'f>> {
        self.slot_by_key.get(key).and_then(|index| self.slots[*index].user)
    }

    fn add_user_settings(
        &mut self,
        file: &'f FrameworkConfig<'_>,
        client: &'static ClientSpec,
        version: Version,
        client_specific: bool,
    ) {
        let release = VersionSet::one(version);
        for prefix in client.prefixes.iter().filter(|prefix| {
            prefix.is_client_specific == client_specific && prefix.releases.overlaps(release)
        }) {
            let lines = file
                .client_settings
                .iter()
                .filter(|(template, _)| *template == prefix.text)
                .map(|(_, line)| line);
            for line in lines.filter(|line| prefix.forwards_key(client, version, line.key)) {
                self.insert(*line);
            }
        }
    }

    fn apply_framework_settings(
        &mut self,
        file: &'f FrameworkConfig<'_>,
        client: &'static ClientSpec,
        release: VersionSet,
        state: ConditionState,
        precedence: Precedence,
    ) {
        for row in client
            .settings
            .iter()
            .filter(|row| row.precedence == precedence && row.releases.overlaps(release))
        {
            #[cfg(feature = "differential")]
            if super::mutation::is_row_disabled(row) {
                continue;
            }
            let met = state.meets(row.when);
            if met == Some(false) {
                continue;
            }

            let (value, of) = match row.value {
                ValueSpec::Plain(text) => (text, None),
                ValueSpec::Template(index) => {
                    (file.expanded[index].text.as_str(), file.expanded[index].source_entry)
                }
            };
            let is_written =
                self.user_setting(row.key).is_some_and(|line| line.value.eq_ignore_ascii_case(value));
            if precedence == Precedence::Ensured && is_written {
                continue;
            }

            if met.is_none() {
                let because = match client.framework {
                    Framework::Streams => "it depends on processing.guarantee".into(),
                    Framework::SourceConnector => {
                        "it depends on the worker's exactly.once.source.support".into()
                    }
                    _ => row.because,
                };
                self.make_unknown(row.key, because, precedence);
                continue;
            }

            match precedence {
                Precedence::Refused => {
                    if self.user_setting(row.key).is_some() {
                        self.refusals.push(config_error(Reason::FrameworkValueRefused, row.key));
                    }
                }
                Precedence::Ignored | Precedence::IgnoredEverywhere => {
                    self.discard_user_setting(row.key, row.because);
                }
                Precedence::Default | Precedence::Shared | Precedence::Ensured | Precedence::Forced => {
                    let by = SetBy::Framework { because: row.because, of };
                    self.insert(RawSetting { key: row.key, value, by });
                }
            }
        }
    }

    /// Marks `key` as unknown when it is uncertain whether a framework setting applies. The user's value may
    /// still take effect, so it is not reported as ignored.
    fn make_unknown(&mut self, key: &'static str, because: Because, precedence: Precedence) {
        let only_affects_user_value =
            matches!(precedence, Precedence::Refused | Precedence::Ignored | Precedence::IgnoredEverywhere);
        if !only_affects_user_value || self.user_setting(key).is_some() {
            let ignored = self.ignored.len();
            self.insert(RawSetting { key, value: UNKNOWN, by: SetBy::Framework { because, of: None } });
            self.ignored.truncate(ignored);
        }
    }

    fn insert(&mut self, setting: RawSetting<'f>) {
        if let SetBy::Framework { because, of } = setting.by {
            let is_source = |line: RawSetting<'_>| of.is_some() && line.by.entry() == of;
            // The framework only passes on the value that the user set.
            if self
                .user_setting(setting.key)
                .is_some_and(|line| is_source(line) && java_trim(line.value) == setting.value)
            {
                return;
            }
            self.discard_user_setting(setting.key, because);
            // An entry that the new value is derived from has an effect.
            self.ignored.retain(|ignored| Some(ignored.entry) != of);
        }
        let index = *self.slot_by_key.entry(setting.key).or_insert_with(|| {
            self.slots.push(SettingSlot::default());
            self.slots.len() - 1
        });
        let slot = &mut self.slots[index];
        match setting.by {
            SetBy::Entry(_) => slot.user = Some(setting),
            SetBy::Framework { .. } => slot.framework = Some(setting),
        }
    }

    /// Removes the user's value for a key and records it as ignored. The framework's value is kept.
    fn discard_user_setting(&mut self, key: &str, because: Because) {
        let setting = self.slot_by_key.get(key).and_then(|index| self.slots[*index].user.take());
        self.ignored.extend(setting.and_then(|line| line.by.entry()).map(|entry| Ignored { entry, because }));
    }
}

impl PrefixSpec {
    /// Whether `key`, set under this prefix, reaches the client on the given release.
    pub(super) fn forwards_key(&self, client: &ClientSpec, version: Version, key: &str) -> bool {
        match self.forwards {
            ForwardedKeys::All => true,
            ForwardedKeys::Known => is_known_to_client(client, version, key),
            ForwardedKeys::Security => is_connection_key(key),
        }
    }
}

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";

/// Whether the client defines `key`. Config provider settings always count, because they are passed on too.
fn is_known_to_client(client: &ClientSpec, version: Version, key: &str) -> bool {
    let is_defined =
        |key: KeyId| client.role.client().is_some_and(|client| key.definition(client, version).is_some());
    KeyId::named(key).is_none_or(|key| is_defined(key) || key == key::CONFIG_PROVIDERS)
}
