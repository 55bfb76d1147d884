//! Reads the limits of a project's brokers, if the user specifies no broker.

use std::{
    collections::{BTreeMap, HashMap},
    path::PathBuf,
};

use super::{participant::Participant, pause_limits::MAX_SESSION_KEY, pipeline::LocatedPipeline};
use crate::{
    analysis::{
        rule::{BrokerFacts, Fact},
        txn_window::{
            inputs::{BROKER_MAX_KEY, SWEEP_KEY},
            millis::Millis,
        },
    },
    base::{version::Version, vfs::FileKind},
    engine::{request::lookup::Lookup, rules::only_broker::brokers_with_limits},
    kafka::Role,
};

/// A cache of each project's broker settings, so that a project is searched only once.
#[derive(Default)]
pub(super) struct ProjectBrokers(HashMap<Vec<PathBuf>, BrokerLimits>);

#[derive(Clone, Default)]
pub(super) struct BrokerLimits {
    /// The settings on which the brokers agree, and the lowest of their maxima for a session.
    pub(super) settings: BTreeMap<String, Fact>,
    /// If their maxima for the timeout differ, the place and the value of each that is written.
    pub(super) differing_maxima: Vec<(String, Millis)>,
}

impl BrokerLimits {
    fn of(brokers: &[BrokerFacts]) -> Self {
        let Some((first, others)) = brokers.split_first() else { return Self::default() };
        let mut settings = first.settings.clone();
        settings.retain(|key, fact| {
            others
                .iter()
                .all(|other| other.settings.get(key).is_some_and(|theirs| theirs.value == fact.value))
        });

        let number = |broker: &BrokerFacts, key| {
            broker.value(key).or_else(|| broker.default_where_unknown(key, Version::NEWEST))?.as_number()
        };
        let with_sessions =
            brokers.iter().filter_map(|broker| Some((number(broker, MAX_SESSION_KEY)?, broker)));
        if let Some((_, strictest)) = with_sessions.min_by_key(|(maximum, _)| *maximum)
            && let Some(fact) = strictest.settings.get(MAX_SESSION_KEY)
        {
            settings.insert(MAX_SESSION_KEY.into(), fact.clone());
        }

        let mut differing_maxima = Vec::new();
        if !settings.contains_key(BROKER_MAX_KEY) {
            for broker in brokers {
                if let Some(fact) = broker.settings.get(BROKER_MAX_KEY)
                    && let Some(maximum) = number(broker, BROKER_MAX_KEY)
                {
                    differing_maxima.push((fact.origin.clone(), Millis::new(maximum)));
                }
            }
        }
        Self { settings, differing_maxima }
    }
}

impl ProjectBrokers {
    /// Adds the limits on transactions that `facts` lacks. Returns all limits of the brokers that they are from.
    pub(super) fn fill_missing_limits(
        &mut self,
        facts: &mut BrokerFacts,
        participants: &[Participant],
        located: &LocatedPipeline,
        lookup: &Lookup,
    ) -> Option<&BrokerLimits> {
        let is_specified = facts.whole_file
            || facts.settings.contains_key(BROKER_MAX_KEY)
            || participants.iter().any(|participant| participant.role == Role::Broker);
        if is_specified {
            return None;
        }

        let client = participants.first()?;
        let broker = self
            .0
            .entry(search_roots(client, located, lookup))
            .or_insert_with_key(|roots| BrokerLimits::of(&brokers_with_limits(roots, lookup)));
        for key in [BROKER_MAX_KEY, SWEEP_KEY] {
            if let Some(fact) = broker.settings.get(key) {
                facts.settings.entry(key.into()).or_insert_with(|| fact.clone());
            }
        }
        Some(broker)
    }
}

/// Returns the paths to search for a broker: the client's repository, or else the directory of its `ackward.toml`, or else
/// the requested directories.
fn search_roots(client: &Participant, located: &LocatedPipeline, lookup: &Lookup) -> Vec<PathBuf> {
    let mut top = &client.applied.project.top;
    // Without a repository or a configured root, the top is the root of the file system.
    if top.parent().is_none() {
        let nearest = client.applied.project.layers.first().map(|layer| &layer.folder);
        top = if located.config_path.is_some() { &located.directory } else { nearest.unwrap_or(top) };
    }

    if lookup.isolated || top.parent().is_none() {
        let is_directory = |path: &&PathBuf| lookup.file_system.kind(path) == Some(FileKind::Directory);
        return lookup.roots.iter().filter(is_directory).cloned().collect();
    }

    vec![match lookup.here.strip_prefix(top) {
        Ok(relative) => std::iter::once(".").chain(relative.iter().map(|_| "..")).collect(),
        Err(_) => top.clone(),
    }]
}
