//! Sizes every transactional client of a scope, with the inputs of the pipelines that it belongs to.

use super::{
    options::Sizing,
    overview::Overview,
    survey::{is_transactional, participants},
};
use crate::{
    analysis::rule::{BrokerFacts, ListedClient},
    base::source::normalize_path,
    engine::lint::{
        Brokers, DeployedClient, NoNotices, Scope, list_deployed_producers,
        window::{LocatedPipeline, Sizer, SizingError, split_by_producer},
    },
    input::client::LayeredClient,
};

/// The transaction window of one client, or the reason why it has none.
pub(crate) struct ClientWindow {
    pub(crate) client: ListedClient,
    pub(crate) overview: Result<Overview, String>,
}

/// Returns a window for each transactional client and each of its pipelines.
pub(crate) fn client_windows(scope: &Scope, profiles: &[String]) -> Result<Vec<ClientWindow>, SizingError> {
    let sizing = Sizing {
        here: scope.here.clone(),
        config: scope.config.clone(),
        isolated: scope.isolated,
        ..Sizing::default()
    };
    let (mut windows, mut sizer) = (Vec::new(), sizing.sizer(profiles)?);
    for client in list_deployed_producers(scope, &Brokers::default(), &mut NoNotices)?.0 {
        if is_transactional(&client.listed, &participants(&client)) == Some(true) {
            for pipeline in sizing.pipelines_of(&client) {
                let overview = Sizing::size(&client, &pipeline, &mut sizer);
                let overview = overview.map_err(|error| error.to_string()).transpose();
                windows.extend(
                    overview.map(|overview| ClientWindow { client: client.listed.clone(), overview }),
                );
            }
        }
    }
    Ok(windows)
}

impl Sizing {
    /// Returns the pipelines with transaction inputs that name a file of the client, or else an empty one.
    fn pipelines_of(&self, client: &DeployedClient) -> Vec<LocatedPipeline> {
        let (task, document) = &client.config;
        let sources =
            document.client().into_iter().flat_map(LayeredClient::sources).chain([document.source()]);
        let files: Vec<_> = sources.map(|source| normalize_path(self.here.join(source.name()))).collect();
        let mut found: Vec<LocatedPipeline> = Vec::new();
        for (_, layer) in task.applied.project.enclosing_layers() {
            let declared = layer.config.pipelines.iter().filter(|one| one.value.transaction.is_some());
            let all =
                declared.flat_map(|one| split_by_producer(LocatedPipeline::in_layer(layer, &one.value)));
            found.extend(all.filter(|LocatedPipeline { pipeline, directory, .. }| {
                let connect = pipeline.connector.as_ref().or(pipeline.worker.as_ref());
                let mut writers = pipeline.producer.iter().chain(&pipeline.streams).chain(connect);
                writers.any(|path| files.contains(&normalize_path(directory.join(path))))
            }));
        }
        if found.is_empty() { vec![LocatedPipeline::empty(&self.here)] } else { found }
    }

    /// Sizes a client on its newest release. The pipeline supplies the other participants.
    fn size(
        client: &DeployedClient,
        located: &LocatedPipeline,
        sizer: &mut Sizer<'_>,
    ) -> Result<Option<Overview>, Box<dyn std::error::Error>> {
        let (mut all, mut others) = (participants(client), sizer.participants(located, &[], &mut NoNotices)?);
        others.retain(|other| all.iter().all(|own| own.role != other.role));
        all.append(&mut others);
        let mut facts = sizer.broker_facts(located, &all)?;
        if facts == *BrokerFacts::NONE {
            facts.clone_from(&client.brokers);
        }
        let releases = client.listed.releases.newest().into_iter().collect();
        let Some(query) = sizer.queries(located, all, releases, facts)?.pop() else { return Ok(None) };
        let solution = query.missing_inputs().is_empty().then(|| query.solve()).transpose()?;
        Ok(Some(Overview::of(client.listed.clone(), &query, solution)))
    }
}
