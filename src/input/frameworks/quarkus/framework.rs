//! Decides which clients a Quarkus application has.

use super::{
    channels,
    connector::{self, CONNECTOR},
    declared::DeclaredChannels,
    problems, profiles,
};
use crate::{
    base::version::releases,
    input::{
        client::LayerSetting,
        document::{ClientKind, Host},
        frameworks::config_source::{
            AppFramework, BoundClients, ClientDraft, Environment, LaunchContext, Versions,
        },
    },
    kafka::KeyId,
};

/// Quarkus, and other applications that use SmallRye Reactive Messaging.
pub(crate) struct Quarkus;

impl AppFramework for Quarkus {
    fn host(&self) -> Host {
        Host::Quarkus
    }

    fn environments(&self, context: &LaunchContext<'_>) -> Vec<Environment> {
        profiles::environments(context)
    }

    fn bind(&self, environment: &Environment, versions: &Versions) -> BoundClients {
        Self::bind_with_code(environment, versions, &DeclaredChannels::default())
    }
}

impl Quarkus {
    /// Binds the channels that properties configure, and those that only code declares.
    pub(crate) fn bind_with_code(
        environment: &Environment,
        versions: &Versions,
        code: &DeclaredChannels,
    ) -> BoundClients {
        let mut channels = channels::find(environment);
        let shared = connector::shared_settings(environment);
        let ignored = problems::find(environment, &channels);
        let streams = connector::streams_client(environment);
        let has_configured_client = !channels.is_empty() || streams.is_some();
        // Quarkus 1 attaches no channels, and Quarkus 2.0 ships kafka-clients 2.8.
        if versions.get("quarkus").is_none_or(|version| releases!("2.8.0"..).contains(version.client)) {
            channels.extend(channels::find_attached(environment, &code.attachable, &channels));
        }

        let mut clients: Vec<ClientDraft> = channels
            .iter()
            .map(|channel| connector::client(environment, channel, &shared, code, versions))
            .collect();
        clients.extend(
            channels
                .iter()
                .filter_map(|channel| connector::dead_letter_client(environment, channel, &shared, versions)),
        );
        for client in &mut clients {
            client.is_unused = client.channel.as_ref().is_some_and(|name| code.is_unused(name));
        }
        clients.extend(streams);

        // The shared settings are checked on their own unless clients receive them all.
        let is_received = |setting: &LayerSetting| {
            clients.iter().any(|client| client.winning_setting(&setting.key).is_some())
        };
        let are_checked = has_configured_client || (!clients.is_empty() && shared.iter().all(is_received));
        let first_shared =
            ["kafka", CONNECTOR].into_iter().find_map(|prefix| environment.definitions_under(prefix).pop());
        let declared = if are_checked {
            None
        } else if first_shared.is_some() && !channels::has_in_memory_channel(environment) {
            first_shared
        } else {
            ignored.first().map(|(definition, _)| *definition)
        };
        if let Some(declared) = declared {
            // Beside Camel's clients, keys such as `kafka.topic.orders` are the application's own.
            let are_application_keys = shared.iter().all(|setting| KeyId::named(&setting.key).is_none())
                && !environment.definitions_under("camel.component.kafka").is_empty();
            // Quarkus creates a client only for a channel. Without the application's own files, those are not known.
            clients.push(ClientDraft {
                settings: shared,
                is_unused: !environment.is_fragment || are_application_keys || code.used.is_some(),
                ..ClientDraft::new(Host::Quarkus, ClientKind::Clients, "kafka", declared)
            });
        }

        // An ignored property is reported on its channel's client, or else on the first client.
        for (definition, setting) in ignored {
            let owner =
                channels.iter().rposition(|channel| definition.property.name.starts_with(&channel.prefix));
            clients[owner.unwrap_or_default()].settings.push(setting);
        }

        let problems = channels.iter().flat_map(|channel| problems::unknown_strategies(environment, channel));
        BoundClients { clients, problems: problems.collect() }
    }
}
