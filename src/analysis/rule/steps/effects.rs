//! Compares the settings that advice leads to with those that the client runs with today.

use super::commits::has_manual_ack_mode;
use crate::{
    analysis::rule::input::RuleInput,
    base::version::VersionSet,
    input::client::{Correction, Receiver, RiskyChange},
    kafka::{Role, Value, key},
    model::{
        effective::StartupVerdict,
        resolve::{ClientConfig, ResolvedClient},
    },
};

/// Returns the `corrections` that change the client of `input` on any of `releases`.
pub(in crate::analysis::rule) fn effective_corrections(
    corrections: &[Correction],
    input: &RuleInput<'_>,
    releases: VersionSet,
) -> Vec<Correction> {
    // Almost no finding has a correction, so almost none pays for resolving its client.
    if corrections.is_empty() {
        return Vec::new();
    }

    let configs = input.configs();
    corrections.iter().filter(|correction| has_effect(correction, &configs, releases)).cloned().collect()
}

fn has_effect(correction: &Correction, configs: &[ClientConfig<'_>], releases: VersionSet) -> bool {
    let receivers: Vec<_> =
        configs.iter().filter(|config| may_read(config.role, correction.effect)).collect();
    let is_receiver_unseen = match correction.receiver {
        // A map in code that was not followed to its client has no configuration.
        Receiver::Own => configs.is_empty(),
        Receiver::ByRole => receivers.is_empty(),
        Receiver::Other => true,
    };
    // A client that is not in view may lack the setting, but nothing shows that it has a name to lose.
    if is_receiver_unseen {
        return !matches!(correction.effect, RiskyChange::NewGroupId | RiskyChange::NewApplicationId);
    }

    receivers.into_iter().any(|config| changes(correction, config, releases))
}

/// Whether a change can have an effect on a role. Streams and Connect commit offsets and choose transactional ids
/// themselves.
const fn may_read(role: Role, effect: RiskyChange) -> bool {
    match effect {
        RiskyChange::AutoCommitOff | RiskyChange::ManualAckMode => matches!(role, Role::Consumer),
        RiskyChange::TransactionalId => matches!(role, Role::Producer),
        RiskyChange::ExactlyOnce | RiskyChange::NewApplicationId => matches!(role, Role::Streams),
        RiskyChange::NewGroupId => {
            matches!(role, Role::Consumer | Role::ShareConsumer | Role::Connector | Role::ConnectWorker)
        }
        RiskyChange::TooManyInFlight => !matches!(role, Role::Consumer | Role::ShareConsumer | Role::Admin),
        RiskyChange::IgnoredSettings => true,
    }
}

fn changes(correction: &Correction, config: &ClientConfig<'_>, releases: VersionSet) -> bool {
    let mut clients = releases.iter().flat_map(|release| config.resolve_known_settings(None, release));
    match correction.effect {
        RiskyChange::AutoCommitOff => clients.any(|client| !has_auto_commit_off(&client)),
        RiskyChange::ManualAckMode => !has_manual_ack_mode(config.client),
        RiskyChange::TransactionalId => clients.any(|client| !has_transactional_id(&client)),
        RiskyChange::ExactlyOnce => clients.any(|ResolvedClient { effective, .. }| {
            effective.role == Role::Producer && effective.guarantees.transactional != Some(true)
        }),
        RiskyChange::NewGroupId | RiskyChange::NewApplicationId => {
            clients.any(|client| names_group(correction, config, &client) && loses_name(correction, &client))
        }
        RiskyChange::TooManyInFlight => clients.any(|ResolvedClient { effective, .. }| {
            effective.role == Role::Producer && effective.guarantees.idempotent != Some(false)
        }),
        RiskyChange::IgnoredSettings => true,
    }
}

/// Whether auto-commit is off whatever else code sets. By default it is off only until code supplies a group.
fn has_auto_commit_off(ResolvedClient { effective, .. }: &ResolvedClient<'_>) -> bool {
    if effective.version.family().is_go() {
        return effective.guarantees.auto_commit == Some(false);
    }
    let setting = effective.setting(key::ENABLE_AUTO_COMMIT);
    setting.is_some_and(|setting| setting.by.is_some() && setting.value == Value::Boolean(false))
}

fn has_transactional_id(client: &ResolvedClient<'_>) -> bool {
    let setting = client.entry(key::TRANSACTIONAL_ID).and_then(|entry| entry.setting());
    if setting.is_some_and(|id| id.may_be_absent) {
        return false;
    }
    client.effective.value(key::TRANSACTIONAL_ID).is_some_and(is_given)
}

/// Whether the corrected key decides the group of a client. The `group.id` of a Connect worker, for one, is not that
/// of its tasks.
fn names_group(correction: &Correction, config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> bool {
    let is_consumer = matches!(client.effective.role, Role::Consumer | Role::ShareConsumer);
    if !is_consumer || !client.handles_application_records() {
        return false;
    }
    if correction.renames_connector() {
        let decides_group = client.entry(key::GROUP_ID).is_some_and(|entry| entry.key == correction.key);
        return config.role == Role::Connector && decides_group;
    }
    if client.inner.is_none() || config.role == Role::Streams {
        return true;
    }

    let corrected_prefix = correction.key.strip_suffix(key::GROUP_ID.name());
    config
        .prefixes(client.inner, client.effective.version)
        .iter()
        .any(|prefix| Some(&**prefix) == corrected_prefix)
}

/// Whether a client that starts today has a group, and the correction gives it another.
fn loses_name(correction: &Correction, ResolvedClient { effective, .. }: &ResolvedClient<'_>) -> bool {
    if effective.construction().verdict == StartupVerdict::Refuses {
        return false;
    }
    let Some(present) = effective.value(key::GROUP_ID).filter(|name| is_given(name)) else { return false };

    correction.new_group().is_none_or(|name| present.as_text() != Some(&name))
}

fn is_given(id: &Value<'_>) -> bool {
    *id != Value::Null && id.as_text() != Some("")
}
