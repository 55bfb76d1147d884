//! Resolves a client with and without a line's value, to see what that line can change.

use crate::{
    analysis::finding::ClientId,
    engine::load::loaded::LoadedFile,
    input::{
        document::UNKNOWN,
        search::{Weakening, literal},
    },
    kafka::{DeliveryGuarantee, KeyId, Role, SerializerKey},
    model::{
        effective::{Effective, StartupVerdict},
        resolve::ClientConfig,
    },
};

/// A value that a line may give to a setting.
#[derive(Clone, Copy)]
pub(in super::super) struct LineValue<'a> {
    /// The Java client's name of the setting, or a framework's key.
    pub(in super::super) key: &'static str,
    /// The text from the start of the value.
    pub(in super::super) value: &'a str,
    pub(in super::super) role: Option<Role>,
    /// Whether the line is in the client's own module or chart, or names it, and sets a name that the client reads.
    pub(in super::super) is_tied: bool,
}

pub(in super::super) fn is_timeout(key: &str) -> bool {
    key == crate::kafka::key::TRANSACTION_TIMEOUT_MS.name()
}

#[derive(Default)]
pub(super) struct OverrideEffect {
    /// The value under each key that takes it. Empty if the client has another role.
    pub(super) settings: Vec<(String, String)>,
    /// The guarantees that the client may lose.
    pub(super) removes: Vec<DeliveryGuarantee>,
    pub(super) changes_answer: bool,
    pub(super) changes_value: bool,
}

impl OverrideEffect {
    /// Tries a change on top of the `earlier` ones, which changed nothing by themselves.
    pub(super) fn of(
        change: LineValue<'_>,
        earlier: &[(String, String)],
        file: &LoadedFile,
        id: ClientId,
    ) -> Self {
        let part = file.client(id);
        let key = KeyId::named(change.key).and_then(|key| key.counterpart(part.client.family()));
        let value = literal(change.value).unwrap_or_else(|| UNKNOWN.into());
        let weakened = Weakening::of(change.key, change.value).map(|weak| weak.guarantee);
        let releases = file.task.applied.releases_for(part.client).releases;

        let mut effect = Self::default();
        for config in ClientConfig::of(part.client, part.classification, file.task.applied.complete) {
            for before in releases.iter().flat_map(|release| config.resolve_known_settings(None, release)) {
                let Effective { role, version, .. } = before.effective;
                if !before.handles_application_records()
                    || change.role.is_some_and(|intended| intended != role)
                {
                    continue;
                }

                let prefix = config.prefix(before.inner, &[version]);
                let setting =
                    (key.map_or(change.key.into(), |key| format!("{prefix}{}", key.name())), value.clone());
                // A serializer's key is not among the client's effective values.
                if SerializerKey::named(change.key).is_some_and(|key| key.is_read_by(role)) {
                    let written = config.settings.last_setting(change.key);
                    effect.changes_value |= written.is_none_or(|(written, _)| written.trim() != value);
                }

                let added = [earlier, std::slice::from_ref(&setting)].concat();
                for after in
                    config.with_changes(&added, &[], &prefix).resolve_known_settings(before.inner, version)
                {
                    effect.compare(&before.effective, &after.effective, key, weakened);
                }

                if !effect.settings.contains(&setting) {
                    effect.settings.push(setting);
                }
            }
        }
        effect
    }

    fn compare(
        &mut self,
        before: &Effective<'_>,
        after: &Effective<'_>,
        key: Option<KeyId>,
        weakened: Option<DeliveryGuarantee>,
    ) {
        let [failed, fails] = [before.construction().verdict, after.construction().verdict]
            .map(|verdict| verdict == StartupVerdict::Refuses);
        self.changes_value |= key.is_some_and(|key| {
            before.value(key).map(ToString::to_string) != after.value(key).map(ToString::to_string)
        });
        self.changes_answer |= failed != fails;

        let starts_to_fail = fails && !failed;
        for guarantee in DeliveryGuarantee::for_role(before.role) {
            let held = guarantee.is_provided_by(before);
            let holds = guarantee.is_provided_by(after);
            let is_weakened = weakened == Some(guarantee);
            let is_removed = match held {
                Some(false) => false,
                Some(true) => is_weakened || holds != held || starts_to_fail,
                None => is_weakened || holds == Some(false),
            };

            self.changes_answer |= is_removed || (held.is_some() && holds != held);
            if is_removed && !self.removes.contains(&guarantee) {
                self.removes.push(guarantee);
            }
        }
    }
}
