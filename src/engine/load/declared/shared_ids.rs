//! Finds declared services that use one transactional id on the same brokers.

use std::collections::{HashMap, HashSet};

use crate::{
    base::rule_id,
    input::{
        client::{LayeredClient, Problem},
        deployments::container::id_on_shared_brokers,
    },
    model::effective::is_placeholder,
};

/// Reports each producer whose id an earlier service has in the same environment.
pub(super) fn report_shared_ids(mut clients: Vec<&mut LayeredClient>) {
    // The requested files must not decide which service is the earlier one.
    clients.sort_by_cached_key(|client| client.declared.as_ref().map(|declared| declared.service.clone()));

    // A base that may also run alone is no second service beside those that load it.
    let all = clients.iter().filter_map(|client| client.declared.as_deref());
    let bases: HashSet<_> = all
        .flat_map(|client| &client.files)
        .filter(|file| !file.is_own)
        .map(|file| file.file.name().to_owned())
        .collect();
    clients.retain(|client| !bases.contains(client.file.name()));

    let mut first_uses = HashMap::new();
    let mut reported = HashSet::new();
    for client in clients {
        let Some(declared) = client.declared.clone() else { continue };
        let Some((id, brokers, at)) = id_on_shared_brokers(client) else { continue };
        if is_placeholder(id) || is_placeholder(brokers) {
            continue;
        }

        let mut problem = None;
        for environment in &declared.environments {
            let shared = (environment.name.clone(), id.to_owned(), brokers.to_owned());
            let first = first_uses.entry(shared.clone()).or_insert_with(|| declared.service.clone());
            // One finding is enough for a shared line, however many services load it.
            let line = (shared, at.source().name().to_owned());
            if *first != declared.service && reported.insert(line) {
                let shared =
                    Problem::new(rule_id::TRANSACTIONAL_ID_SHARED, &at.raw_key).with_location(at.entry());
                problem = Some(
                    shared.variant("services").with_arg("owner", &declared.service).with_arg("part", &*first),
                );
            }
        }
        client.problems.extend(problem);
    }
}
