//! Builds the clients in source code again for each environment that changes their settings or conditions.

use std::{cell::LazyCell, collections::BTreeMap, path::Path};

use super::{
    assembler::{assemble_scanned, module_clients, module_root},
    libraries::client_kind_of,
    lookup::{Query, ValueLookup},
    scan::{CachedEvaluation, Evaluations, scan_in},
};
use crate::{
    base::placeholder,
    input::{
        assembly::Files,
        client::{ApplicationFacts, ClientLayer, LayerValue, LayeredClient},
        code::{build::ModuleListing, keys::is_delivery_key, module::Module},
        deployments::container::is_address_name,
        frameworks::application::{Application, ModuleEnvironment},
    },
};

/// Whether the source code in a directory, or in a JVM module's `src`, mentions Kafka or includes code that does.
pub(crate) fn mentions_kafka(root: &Path, files: &Files) -> bool {
    module_root(root, files).is_some_and(|module| module == root)
        && ModuleListing::for_root(root, files).may_have_clients(files)
}

/// Returns the clients of the code in `root` that an environment switches on, or whose settings it changes,
/// other than their addresses.
pub(crate) fn clients_in_environments(
    root: &Path,
    environments: &[&ModuleEnvironment],
    files: &Files,
) -> Vec<LayeredClient> {
    if environments.is_empty() || !mentions_kafka(root, files) {
        return Vec::new();
    }

    let base = module_clients(root, files);
    let evaluations = Evaluations::for_root(root, files);
    let module = LazyCell::new(|| Module::read(root, files));
    let activation = &base.usage.activation;
    let has_optional_factory = base.assembly.clients.iter().any(|client| {
        client.role.is_some_and(|role| base.usage.wiring.replaced.contains(&role))
            && activation.can_switch(client)
    });

    let mut clients = Vec::new();
    for &environment in environments {
        let mut changed: Vec<LayeredClient> = Vec::new();
        for scenario in
            0..environment.application.as_ref().map_or(1, |application| application.scenarios.len())
        {
            let is_unchanged = |profiles: &[CachedEvaluation]| {
                let path = &files.path(&profiles[0].source);
                let lookup = ValueLookup { files, path, environment: Some(environment), scenario };
                profiles[0].is_test
                    || profiles.iter().all(|cached| cached.evaluation.clients.is_empty())
                    || profiles.iter().any(|cached| reads_same_values(cached, lookup))
            };

            let switched = environment
                .application
                .as_ref()
                .map(|application| &application.scenarios[scenario..=scenario]);
            let switched =
                switched.filter(|scenarios| has_optional_factory || activation.differs_in(scenarios));
            if switched.is_none()
                && evaluations.0.chunk_by(|a, b| a.source.name() == b.source.name()).all(is_unchanged)
            {
                continue;
            }

            let scanned = scan_in(&module, environment, scenario);
            for mut client in assemble_scanned(&module, scanned, switched).assembly.clients {
                let mut base_clients = &base.assembly.clients[..];
                if let Some([scenario]) = switched {
                    // The framework's own clients have no role here, and are built from the container's properties.
                    if client.is_unused || client.role.is_none() {
                        continue;
                    }
                    if activation.can_switch(&client) {
                        base_clients = &[];
                        client.metadata.profile = scenario.profile();
                    }
                }
                if !client.is_test
                    && !base_clients.iter().chain(&changed).any(|listed| repeats(&client, listed))
                {
                    // Its unchanged peers are left out, so the rules that compare clients would see too few.
                    let application = ApplicationFacts { id: None, ..client.application };
                    changed.push(LayeredClient { application, ..client });
                }
            }
        }

        for client in &mut changed {
            environment.adopt(client);
        }
        clients.append(&mut changed);
    }
    clients
}

/// Whether an evaluation would read the same values from `lookup`, apart from addresses.
fn reads_same_values(cached: &CachedEvaluation, lookup: ValueLookup<'_>) -> bool {
    let is_address = |query: &Query| match query {
        Query::Property { template, .. } => placeholder::names(template).all(is_address_name),
        Query::Variable(name) => is_address_name(name),
    };
    let has_same_properties = |role| {
        let layers = |application: &Application, index: usize| {
            Some(application.scenarios.get(index)?.kafka_properties(client_kind_of(role)))
        };
        let (application, index) = cached.application.as_ref()?;
        Some(have_same_settings(
            &layers(&*lookup.application()?, lookup.scenario)?,
            &layers(application, *index)?,
        ))
    };

    let has_same_answers = cached
        .answers
        .iter()
        .all(|(query, text)| is_address(query) || lookup.answer(query).map(|answer| answer.text) == *text);
    let mut bound = cached.evaluation.clients.iter().filter(|client| client.uses_spring_properties());
    has_same_answers && bound.all(|client| has_same_properties(client.target.role) == Some(true))
}

fn repeats(client: &LayeredClient, other: &LayeredClient) -> bool {
    (client.site, client.file.name(), &client.name, client.role, client.is_unused)
        == (other.site, other.file.name(), &other.name, other.role, other.is_unused)
        && have_same_settings(&client.layers, &other.layers)
}

/// Whether two stacks agree on all but addresses and the names of the client and its group.
fn have_same_settings(left: &[ClientLayer], right: &[ClientLayer]) -> bool {
    fn summary(layers: &[ClientLayer]) -> (bool, BTreeMap<&str, Option<&LayerValue>>) {
        let settings =
            layers.iter().flat_map(|layer| &layer.settings).filter(|setting| !is_address_name(&setting.key));
        let values = settings.map(|setting| {
            let is_name =
                !is_delivery_key(&setting.key) && setting.key.rsplit(['.', '_']).next() == Some("id");
            (&*setting.key, (!is_name).then_some(&setting.value))
        });
        (layers.iter().any(|layer| layer.open.is_some()), values.collect())
    }
    summary(left) == summary(right)
}
