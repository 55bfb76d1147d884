//! Decides whether a deployed client uses transactions.

use std::sync::Arc;

use super::participant::Participant;
use crate::{
    analysis::rows::ListedClient,
    base::version::Version,
    engine::{request::task::Task, rules::deployed::DeployedClient},
    input::{client::Client, search::has_outside_comments},
    kafka::{DeliveryGuarantee, Role, Value, key},
};

/// Returns a client's participants: the producer or its framework and, for a connector, its worker.
pub(crate) fn participants(client: &DeployedClient) -> Vec<Participant> {
    let mut participants = participants_of(&client.roles, &client.config, client.worker.as_ref());

    let loaders: Vec<_> =
        client.loaders.iter().flat_map(|loader| Participant::all_of(loader, &loader.task.input)).collect();
    participants[0] = participants[0].with_loaders(&loaders);
    participants
}

/// Returns the writer of each of [`DeployedClient::variants`].
pub(super) fn writer_variants(client: &DeployedClient) -> Vec<Participant> {
    client.variants.iter().flat_map(|config| participants_of(&client.roles, config, None)).collect()
}

/// Like [`participants`] without loaders, from the roles and the configuration of a client, and the configuration of its worker.
pub(crate) fn participants_of(
    roles: &[Role],
    config: &(Arc<Task>, Client),
    worker: Option<&(Arc<Task>, Client)>,
) -> Vec<Participant> {
    let frameworks = [Role::Streams, Role::Connector, Role::ConnectWorker, Role::MirrorMaker];
    let role = frameworks.into_iter().find(|role| roles.contains(role)).unwrap_or(Role::Producer);
    let configs = std::iter::once((role, config)).chain(worker.map(|worker| (Role::ConnectWorker, worker)));
    configs.map(|(role, (task, client))| Participant::new(role, task, &task.input, client.clone())).collect()
}

/// The evidence that a client uses transactions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TransactionUse {
    /// Its settings have a transactional id or turn exactly-once on.
    Configured,
    /// Its settings are not fully known, but its file mentions a transactional id.
    Mentioned,
    /// Its settings are not fully known.
    Possible,
    RuledOut,
}

impl TransactionUse {
    pub(crate) fn of(client: &DeployedClient) -> Self {
        Self::of_row(&client.listed, &participants_of(&client.roles, &client.config, client.worker.as_ref()))
    }

    /// Judges one configuration by its settings alone, without the text around them.
    pub(super) fn of_settings(client: &Participant, release: Option<Version>) -> Self {
        if client.has_transactional_id() {
            return Self::Configured;
        }

        let Some(release) = release else { return Self::Possible };
        match client.resolve(release, |_, resolved| resolved.effective.guarantees.transactional).flatten() {
            Some(true) => Self::Configured,
            Some(false) => Self::RuledOut,
            None => Self::Possible,
        }
    }

    pub(super) fn is_possible(self) -> bool {
        self != Self::RuledOut
    }

    fn of_row(row: &ListedClient, participants: &[Participant]) -> Self {
        match is_configured_for_transactions(row, participants) {
            Some(true) => Self::Configured,
            Some(false) => Self::RuledOut,
            None if mentions_transactional_id(row, &participants[0].configured) => Self::Mentioned,
            None => Self::Possible,
        }
    }
}

/// Whether a client's files or code write a transactional id or turn exactly-once on. Its `transactional` may still be
/// unknown.
pub(crate) fn is_writer(
    row: &ListedClient,
    client: &Client,
    participants: impl FnOnce() -> Vec<Participant>,
) -> bool {
    if row.role != Some(Role::Producer) {
        return false;
    }
    // Spring may also send outside transactions, which makes the answer no although it has an id.
    if row.has_guarantee_as_written(DeliveryGuarantee::Transactional) == Some(false)
        && !client.has_transactional_id()
    {
        return false;
    }

    matches!(
        TransactionUse::of_row(row, &participants()),
        TransactionUse::Configured | TransactionUse::Mentioned
    )
}

/// Like [`is_writer`], and also true for a framework that is configured for transactions.
pub(super) fn writes(client: &DeployedClient) -> bool {
    let (_, configured) = &client.config;
    TransactionUse::of(client) == TransactionUse::Configured
        || is_writer(&client.listed, configured, || participants(client))
}

/// Whether anything suggests that a producer without a known transactional id uses transactions.
pub(super) fn may_write(client: &DeployedClient) -> bool {
    matches!(TransactionUse::of(client), TransactionUse::Mentioned | TransactionUse::Possible)
        || client.is_seen_in_transactions
        || client.listed.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).is_some()
}

fn mentions_transactional_id(listed: &ListedClient, client: &Client) -> bool {
    const NAMES: [&str; 2] = ["transactional.id", "TRANSACTIONAL_ID"];
    let has_id = client.last(NAMES[0]).is_some() || has_outside_comments(client.source(), &NAMES);
    has_id && listed.unread.is_none() && !listed.releases.is_empty()
}

/// Returns `None` if the settings that are known do not decide it.
fn is_configured_for_transactions(listed: &ListedClient, participants: &[Participant]) -> Option<bool> {
    if listed.unread.is_some() {
        return None;
    }
    let release = listed.releases.newest()?;

    // A client that fails to start has no guarantees, but its settings show the intent.
    let intends = |participant: &Participant| {
        participant.resolve(release, |_, client| {
            let id = client.effective.setting(key::TRANSACTIONAL_ID);
            let has_id = id.is_some_and(|id| id.by.is_some() && id.value != Value::Null);
            if has_id { Some(true) } else { client.effective.guarantees.transactional }
        })?
    };

    let primary = &participants[0];
    if primary.role == Role::Connector {
        return match participants.get(1) {
            Some(worker) => intends(worker),
            None => Some(connector_expects_transactions(primary, release)),
        };
    }

    // The job may choose its delivery guarantee at run time.
    let is_open_flink_job = primary.is_flink()
        && primary
            .configured
            .layered()
            .is_some_and(|client| client.commits.sink.is_none() && !client.gaps.is_empty());
    if is_open_flink_job {
        return None;
    }

    if intends(primary) == Some(true) {
        return Some(true);
    }
    listed.has_guarantee(DeliveryGuarantee::Transactional)
}

/// Whether a connector requires exactly-once, or has a setting that only matters with transactions.
fn connector_expects_transactions(connector: &Participant, release: Version) -> bool {
    let support = connector.configured.last("exactly.once.support");
    let is_required = support.is_some_and(|entry| {
        entry.known_value().is_some_and(|value| value.trim().eq_ignore_ascii_case("required"))
    });

    is_required
        || connector.configured.last("transaction.boundary").is_some()
        || connector.timeout_entry(release).is_some()
}
