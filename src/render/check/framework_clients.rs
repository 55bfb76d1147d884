//! Describes a framework's clients in prose, such as `the tasks' producers`.

use crate::{analysis::finding::InnerClient, base::text::join_and, kafka::Role};

/// A client's owner, and its name within that owner.
type OwnerAndName<'a> = (&'a str, String);

/// Describes a list of clients, grouped by owner.
pub(super) fn describe_clients(clients: &[InnerClient]) -> String {
    let mut owners: Vec<(&str, Vec<String>)> = Vec::new();
    for (owner, name) in owners_and_names(clients) {
        match owners.iter_mut().find(|(listed_owner, _)| *listed_owner == owner) {
            Some((_, names)) if names.contains(&name) => {}
            Some((_, names)) => names.push(name),
            None => owners.push((owner, vec![name])),
        }
    }

    let phrases = owners.into_iter().map(|(owner, names)| match owner {
        "worker" => "the worker's own clients".to_owned(),
        "tasks" => format!("the tasks' {}", join_and(&names)),
        "connector" => format!("the connector's {}", join_and(&names)),
        STREAMS if names.len() == 3 => "all Streams clients".to_owned(),
        STREAMS => format!("Streams' {}", join_and(&names)),
        flow => format!("the {} of {flow}", join_and(&names)),
    });
    join_and(&phrases.collect::<Vec<_>>())
}

const STREAMS: &str = "streams";

fn owners_and_names(clients: &[InnerClient]) -> Vec<OwnerAndName<'_>> {
    let consumers = clients.iter().filter(|client| streams_consumer_name(client).is_some()).count();
    let name = |client: &InnerClient| {
        let name = if client.role == Role::Admin { "admin client" } else { client.role.name() };
        let is_streams_admin = client.of == STREAMS && client.role == Role::Admin;
        let is_singular = client.of == "connector" || is_streams_admin;
        if is_singular { name.to_owned() } else { format!("{name}s") }
    };

    let named = clients.iter().map(|client| match streams_consumer_name(client) {
        // The main, restore and global consumers are all included.
        Some(_) if consumers == 3 => (STREAMS, "consumers".to_owned()),
        Some(which) => (STREAMS, which.to_owned()),
        None => (client.of.as_str(), name(client)),
    });
    named.collect()
}

/// Returns the name of a Streams consumer, such as `main consumer`, or `None` for other clients.
fn streams_consumer_name(client: &InnerClient) -> Option<&str> {
    client.of.strip_prefix(STREAMS)?.strip_prefix(' ')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_are_grouped_by_owner() {
        let client =
            |(of, role): &(&str, Role)| InnerClient { of: (*of).to_owned(), role: *role, is_late: false };
        for (clients, expected) in [
            (&[("tasks", Role::Producer), ("tasks", Role::Producer)][..], "the tasks' producers"),
            (
                &[("connector", Role::Producer), ("connector", Role::Admin)],
                "the connector's producer and admin client",
            ),
            (&[("worker", Role::Admin), ("worker", Role::ConnectWorker)], "the worker's own clients"),
            (&[("streams main consumer", Role::Consumer)], "Streams' main consumer"),
            (
                &[
                    ("streams", Role::Admin),
                    ("streams global consumer", Role::Consumer),
                    ("streams restore consumer", Role::Consumer),
                    ("streams", Role::Producer),
                    ("streams main consumer", Role::Consumer),
                ],
                "all Streams clients",
            ),
            (&[("us-east->us-west", Role::Producer)], "the producers of us-east->us-west"),
        ] {
            let clients: Vec<InnerClient> = clients.iter().map(client).collect();
            assert_eq!(describe_clients(&clients), expected);
        }
    }
}
