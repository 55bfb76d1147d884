//! Pairs a transactional producer with the consumers whose offsets it commits.

use std::collections::HashMap;

use crate::{
    analysis::finding::ClientId,
    engine::load::loaded::{LoadedFile, with_ids},
    input::client::{Client, LayeredClient, OffsetRoute},
    kafka::Role,
};

/// How sure it is that a producer commits the offsets of some consumers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pairing {
    /// Code or a framework sends their offsets to the producer, or the user named them.
    Known,
    /// The service sends offsets to a transaction, but several clients may be meant.
    Ambiguous,
    /// They only run beside the producer, and count if `--for` says that it has a consumer.
    Nearby,
}

/// The clients that each service creates.
pub(super) struct ServiceClients<'a>(HashMap<&'a str, Vec<Member<'a>>>);

#[derive(Clone, Copy)]
struct Member<'a> {
    id: ClientId,
    role: Role,
    configured: &'a Client,
}

impl<'a> ServiceClients<'a> {
    pub(super) fn of(files: &'a [LoadedFile]) -> Self {
        let mut services = HashMap::<_, Vec<_>>::new();
        for (file, loaded) in with_ids(files).filter(|(_, file)| file.has_clients()) {
            for (part, client) in loaded.parts().iter().enumerate() {
                let is_left_out =
                    |layered: &LayeredClient| layered.is_unused || layered.is_test || layered.is_unattached();
                if client.layered().is_some_and(is_left_out) {
                    continue;
                }

                let id = ClientId { file, part };
                let roles = loaded.client(id).classification.roles();
                let members = roles.into_iter().map(|role| Member { id, role, configured: client });
                services.entry(&*client.identity().service).or_default().extend(members);
            }
        }
        Self(services)
    }

    pub(super) fn consumers_of(&self, id: ClientId, producer: &Client) -> (Pairing, Vec<ClientId>) {
        let mut peers = self.0.get(&*producer.identity().service).cloned().unwrap_or_default();
        if let Some(client) = producer.layered() {
            peers
                .retain(|peer| peer.configured.layered().is_none_or(|other| may_run_together(other, client)));
        }

        // Every client has a link to each call in its module, so the calls of other producers are ruled out first.
        let other_producers = peers.iter().filter(|peer| peer.role == Role::Producer && peer.id != id);
        let links = other_producers
            .filter_map(|peer| peer.configured.layered())
            .flat_map(|client| &client.commits.offset_links);
        let taken: Vec<_> = links.filter(|link| link.is_certain).map(|link| &link.route).collect();

        let mut pairing = Pairing::Nearby;
        let mut paired = Vec::new();
        for link in producer.layered().into_iter().flat_map(|client| &client.commits.offset_links) {
            if !link.is_certain && taken.contains(&&link.route) {
                continue;
            }

            let (producers, is_producer_known) = users(&peers, &link.route, Role::Producer);
            let (consumers, is_consumer_known) = users(&peers, &link.route, Role::Consumer);
            if !producers.contains(&id) || consumers.is_empty() {
                continue;
            }
            if is_producer_known && is_consumer_known {
                paired.extend(consumers);
            } else {
                pairing = Pairing::Ambiguous;
            }
        }
        if !paired.is_empty() {
            return (Pairing::Known, paired);
        }
        (pairing, peers.iter().filter(|peer| peer.role == Role::Consumer).map(|peer| peer.id).collect())
    }
}

/// Returns the clients of a role that may use a route, and whether they are known to.
fn users(peers: &[Member<'_>], route: &OffsetRoute, role: Role) -> (Vec<ClientId>, bool) {
    let mut certain = Vec::new();
    let mut possible = Vec::new();
    for peer in peers.iter().filter(|peer| peer.role == role) {
        let mut links = peer.configured.layered().into_iter().flat_map(|client| &client.commits.offset_links);
        match links.find(|link| link.route == *route) {
            Some(link) if link.is_certain => certain.push(peer.id),
            Some(_) if role == Role::Consumer || peer.configured.has_transactional_id() => {
                possible.push(peer);
            }
            _ => {}
        }
    }
    if !certain.is_empty() {
        return (certain, true);
    }

    let name = |peer: &Member<'_>| peer.configured.identity().id(Some(role), None);
    let is_one_client = possible.iter().all(|peer| name(peer) == name(possible[0]));
    (possible.iter().map(|peer| peer.id).collect(), is_one_client)
}

/// Whether two clients of a service share a profile and a container. A client without either runs in all.
fn may_run_together(client: &LayeredClient, other: &LayeredClient) -> bool {
    let profiles = &client.application.profiles.active;
    let other_profiles = &other.application.profiles.active;
    let shares_profile = profiles.is_empty()
        || other_profiles.is_empty()
        || profiles.iter().any(|name| other_profiles.contains(name));
    shares_profile
        && (client.deployment.container.is_none()
            || other.deployment.container.is_none()
            || client.deployment.container == other.deployment.container)
}
