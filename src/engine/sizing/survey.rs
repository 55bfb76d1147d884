//! Finds every transactional client under the requested paths.

use std::{path::Path, sync::Arc};

use super::options::Sizing;
use crate::{
    analysis::rule::{BrokerFacts, ListedClient},
    base::source::normalize_path,
    base::version::{Version, VersionSet},
    engine::lint::{
        Brokers, DeployedClient, Notices, Scope, list_deployed_producers, note_releases,
        window::{LocatedPipeline, Participant, Query, SizingError},
    },
    input::client::EvidenceLevel,
    kafka::{Role, Value, key},
    model::resolve::DeliveryGuarantee,
    txn_window::inputs::InputName,
    workspace::project::preset::Edition,
};

/// The transactional clients found under the requested paths.
pub(crate) struct Survey {
    /// The transactional clients, each with a query for its newest release.
    pub(crate) clients: Vec<(ListedClient, Query)>,
    /// The clients that could not be read fully enough to determine whether they are transactional.
    pub(crate) undecided: Vec<ListedClient>,
    /// Whether every file could be read.
    pub(crate) is_complete: bool,
}

impl Sizing {
    /// Whether the project settings for `path` make `--check` fail when a transaction window could not be
    /// checked.
    pub(crate) fn fails_on_unchecked(&self, path: &Path) -> Result<bool, SizingError> {
        let path = normalize_path(self.here.join(path));
        let directory = path.parent().filter(|_| !path.is_dir()).unwrap_or(&path);
        let project = self.sizer(&[])?.lookup.project(directory)?;
        Ok(project.fails_on_unchecked() && project.settings(&path).preset.value.includes(Edition::V2026_4))
    }

    /// Whether the user supplied the inputs that client files cannot provide: the commit latency and the
    /// restart time.
    pub(crate) fn has_measured_inputs(&self) -> Result<bool, SizingError> {
        let pipeline = LocatedPipeline::empty(&self.here);
        let releases = VersionSet::one(Version::NEWEST);
        let queries = self.sizer(&[])?.queries(&pipeline, Vec::new(), releases, BrokerFacts::default())?;
        Ok(queries.iter().flat_map(Query::missing_inputs).all(|input| input == InputName::CommitInterval))
    }

    pub(crate) fn survey(
        &self,
        profiles: &[String],
        notices: &mut dyn Notices,
    ) -> Result<Survey, SizingError> {
        let Self { here, paths, said: flags, config, isolated, .. } = self;
        let scope = Scope {
            here: here.clone(),
            paths: paths.clone(),
            given: Vec::new(),
            config: config.clone(),
            isolated: *isolated,
            overrides: self.overrides(profiles),
        };
        let brokers = Brokers {
            given: None,
            file: flags.broker.clone(),
            settings: flags.broker_set.iter().map(|(key, value)| (key.clone(), value.0.clone())).collect(),
            version: flags.broker_version.clone(),
        };
        let (deployed, is_complete) = list_deployed_producers(&scope, &brokers, notices)?;
        let pipeline = LocatedPipeline::empty(here);
        let mut survey = Survey { clients: Vec::new(), undecided: Vec::new(), is_complete };
        let (mut applied, mut sizer) = (Vec::new(), self.sizer(profiles)?);
        for client in deployed.into_iter().filter(|client| client.listed.evidence != EvidenceLevel::Test) {
            let participants = participants(&client);
            match is_transactional(&client.listed, &participants) {
                Some(true) => {
                    applied.push(Arc::clone(&participants[0].applied));
                    let releases = client.listed.releases.newest().into_iter().collect();
                    let mut queries = sizer.queries(&pipeline, participants, releases, client.brokers)?;
                    survey.clients.extend(queries.pop().map(|query| (client.listed, query)));
                }
                Some(false) => {}
                None => survey.undecided.push(client.listed),
            }
        }
        note_releases(applied.iter().map(|applied| applied.default_releases()), notices);
        Ok(survey)
    }
}

/// Returns a client's participants: the producer or its framework and, for a connector, its worker.
pub(super) fn participants(client: &DeployedClient) -> Vec<Participant> {
    let frameworks = [Role::Streams, Role::Connector, Role::ConnectWorker, Role::MirrorMaker];
    let role = frameworks.into_iter().find(|role| client.roles.contains(role)).unwrap_or(Role::Producer);
    let worker = client.worker.iter().map(|worker| (Role::ConnectWorker, worker));
    let all = std::iter::once((role, &client.config)).chain(worker);
    all.map(|(role, (task, document))| Participant::new(role, task, &task.input, Arc::clone(document)))
        .collect()
}

/// Whether a client is configured for transactions, or `None` if that is unknown.
pub(super) fn is_transactional(listed: &ListedClient, participants: &[Participant]) -> Option<bool> {
    let (primary, release) =
        (&participants[0], listed.releases.newest().filter(|_| listed.unread.is_none())?);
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
