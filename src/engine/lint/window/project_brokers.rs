//! Reads the limits on which a project's brokers agree, if the user specifies no broker.

use std::{collections::HashMap, path::PathBuf};

use super::{participant::Participant, pipeline::LocatedPipeline};
use crate::{
    analysis::rule::BrokerFacts,
    base::vfs::FileKind,
    engine::lint::{Lookup, rules::only_broker::sole_broker_facts},
    kafka::Role,
    txn_window::inputs::{BROKER_MAX_KEY, SWEEP_KEY},
};

/// A cache of each project's broker settings, so that a project is searched only once.
#[derive(Default)]
pub(super) struct ProjectBrokers(HashMap<Vec<PathBuf>, Option<BrokerFacts>>);

impl ProjectBrokers {
    /// Adds the limits on transactions that `facts` lacks. Returns all settings of the broker that they are from.
    pub(super) fn fill_missing_limits(
        &mut self,
        facts: &mut BrokerFacts,
        participants: &[Participant],
        located: &LocatedPipeline,
        lookup: &Lookup,
    ) -> Option<&BrokerFacts> {
        let is_specified = facts.whole_file
            || facts.settings.contains_key(BROKER_MAX_KEY)
            || participants.iter().any(|one| one.role == Role::Broker);
        let client = participants.first().filter(|_| !is_specified)?;
        let broker = self
            .0
            .entry(search_roots(client, located, lookup))
            .or_insert_with_key(|roots| sole_broker_facts(roots, lookup));
        for key in [BROKER_MAX_KEY, SWEEP_KEY] {
            if let Some(fact) = broker.as_ref().and_then(|broker| broker.settings.get(key)) {
                facts.settings.entry(key.into()).or_insert_with(|| fact.clone());
            }
        }
        broker.as_ref()
    }
}

/// Returns the paths to search for a broker: the client's repository, or else the directory of its `ackward.toml`, or else
/// the requested directories.
fn search_roots(client: &Participant, located: &LocatedPipeline, lookup: &Lookup) -> Vec<PathBuf> {
    let top = &client.applied.project.top;
    let nearest = client.applied.project.layers.first().map(|layer| &layer.folder);
    let configured = located.config_path.as_ref().map(|_| &located.directory).or(nearest);
    let top = configured.filter(|_| top.parent().is_none()).unwrap_or(top);
    if lookup.isolated || top.parent().is_none() {
        let is_directory = |path: &&PathBuf| lookup.file_system.kind(path) == Some(FileKind::Directory);
        return lookup.roots.iter().filter(is_directory).cloned().collect();
    }
    vec![match lookup.here.strip_prefix(top) {
        Ok(relative) => std::iter::once(".").chain(relative.iter().map(|_| "..")).collect(),
        Err(_) => top.clone(),
    }]
}
