//! Decides whether a deployed client uses transactions.

use std::sync::Arc;

use super::participant::Participant;
use crate::{
    analysis::rows::ListedClient,
    base::version::Version,
    engine::lint::{Task, rules::deployed::DeployedClient},
    input::{document::Document, evidence::has_outside_comments},
    kafka::{DeliveryGuarantee, Role, Value, key},
};

/// Returns a client's participants: the producer or its framework and, for a connector, its worker.
pub(crate) fn participants(client: &DeployedClient) -> Vec<Participant> {
    let mut all = participants_of(&client.roles, &client.config, client.worker.as_ref());

    let loaders: Vec<_> =
        client.loaders.iter().flat_map(|loader| Participant::all_of(loader, &loader.task.input)).collect();
    all[0] = all[0].with_loaders(&loaders);
    all
}

/// Returns the writer of each of [`DeployedClient::variants`].
pub(super) fn writer_variants(client: &DeployedClient) -> Vec<Participant> {
    client.variants.iter().flat_map(|config| participants_of(&client.roles, config, None)).collect()
}

/// Like [`participants`] without loaders, from the roles and the configuration of a client, and the configuration of its worker.
pub(crate) fn participants_of(
    roles: &[Role],
    config: &(Arc<Task>, Arc<Document>),
    worker: Option<&(Arc<Task>, Arc<Document>)>,
) -> Vec<Participant> {
    let frameworks = [Role::Streams, Role::Connector, Role::ConnectWorker, Role::MirrorMaker];
    let role = frameworks.into_iter().find(|role| roles.contains(role)).unwrap_or(Role::Producer);
    let all = std::iter::once((role, config)).chain(worker.map(|worker| (Role::ConnectWorker, worker)));
    all.map(|(role, (task, document))| Participant::new(role, task, &task.input, Arc::clone(document)))
        .collect()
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
        match client.resolve(release, |_, own| own.effective.guarantees.transactional).flatten() {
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
            None if mentions_transactional_id(row, &participants[0].document) => Self::Mentioned,
            None => Self::Possible,
        }
    }
}

/// Whether a client's files or code write a transactional id or turn exactly-once on. Its `transactional` may still be
/// unknown.
pub(crate) fn is_writer(
    row: &ListedClient,
    document: &Document,
    participants: impl FnOnce() -> Vec<Participant>,
) -> bool {
    if row.role != Some(Role::Producer) {
        return false;
    }
    // Spring may also send outside transactions, which makes the answer no although it has an id.
    if row.has_guarantee_as_written(DeliveryGuarantee::Transactional) == Some(false)
        && !document.has_transactional_id()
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
    let (_, document) = &client.config;
    TransactionUse::of(client) == TransactionUse::Configured
        || is_writer(&client.listed, document, || participants(client))
}

/// Whether anything suggests that a producer without a known transactional id uses transactions.
pub(super) fn may_write(client: &DeployedClient) -> bool {
    matches!(TransactionUse::of(client), TransactionUse::Mentioned | TransactionUse::Possible)
        || client.is_seen_in_transactions
        || client.listed.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).is_some()
}

fn mentions_transactional_id(listed: &ListedClient, document: &Document) -> bool {
    const NAMES: [&str; 2] = ["transactional.id", "TRANSACTIONAL_ID"];
    let has_id = document.last(NAMES[0]).is_some() || has_outside_comments(document.source(), &NAMES);
    has_id && listed.unread.is_none() && !listed.releases.is_empty()
}

/// Returns `None` if the settings that are known do not decide it.
fn is_configured_for_transactions(listed: &ListedClient, participants: &[Participant]) -> Option<bool> {
    let primary = &participants[0];
    let release = listed.releases.newest().filter(|_| listed.unread.is_none())?;
    // A client that fails to start has no guarantees, but its settings show the intent.
    let intends = |one: &Participant| {
        one.resolve(release, |_, client| {
            let id = client.effective.setting(key::TRANSACTIONAL_ID);
            let has_id = id.is_some_and(|id| id.by.is_some() && id.value != Value::Null);
            has_id.then_some(true).or(client.effective.guarantees.transactional)
        })?
    };
    match (primary.role, participants.get(1)) {
        (Role::Connector, Some(worker)) => intends(worker),
        (Role::Connector, None) => {
            let support = primary.document.last("exactly.once.support");
            let is_required =
                support.is_some_and(|entry| entry.value.trim().eq_ignore_ascii_case("required"));
            Some(
                is_required
                    || primary.document.last("transaction.boundary").is_some()
                    || primary.timeout_entry(release).is_some(),
            )
        }
        // The job may choose its delivery guarantee at run time.
        _ if primary.is_flink()
            && primary
                .document
                .client()
                .is_some_and(|client| client.sink.is_none() && !client.gaps.is_empty()) =>
        {
            None
        }
        _ => intends(primary)
            .filter(|is_intended| *is_intended)
            .or(listed.has_guarantee(DeliveryGuarantee::Transactional)),
    }
}
