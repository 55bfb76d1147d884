//! Checks the assumptions of findings against nearby files.
//!
//! A finding may assume a broker or worker default although the real configuration is available, or assume
//! that a key is absent although code sets it.

use std::{collections::HashSet, path::Path};

use super::{context::Context, groups::ClientGroup};
use crate::{
    analysis::{
        finding::{Clause, ClientId, Finding, Severity},
        rule::{DowngradeReason, Rule, keys_assumed_absent, rule},
    },
    base::{rule_id, source::Source},
    engine::load::{inventory::Inventory, loaded::LoadedFile},
    input::{assembly::Files, document::ClientKind, frameworks::spring::ACK_MODE, reader},
    kafka::Role,
    model::classify::classify,
};

/// Tests the assumptions of findings against nearby broker, worker and source files.
pub(crate) struct Assumptions<'a> {
    inventory: &'a Inventory,
    context: &'a Context,
    with_worker: HashSet<ClientId>,
}

/// The cached result of checking whether a broker in a directory sets a key. The cache key is
/// `directory/key`.
struct SetByBroker(bool);

impl<'a> Assumptions<'a> {
    pub(crate) fn new(inventory: &'a Inventory, groups: &[ClientGroup<'_>], context: &'a Context) -> Self {
        let files = &inventory.files;
        let is_worker = |id: &ClientId| {
            files[id.file].client(*id).classification.kind.role() == Some(Role::ConnectWorker)
        };
        let groups = groups.iter().map(|group| group.clients(files));
        Self {
            inventory,
            context,
            with_worker: groups.filter(|clients| clients.iter().any(is_worker)).flatten().collect(),
        }
    }

    pub(crate) fn is_superseded(&self, finding: &Finding, client: ClientId) -> bool {
        if finding.rule == rule_id::OVERRIDE_NEEDS_POLICY {
            return self.with_worker.contains(&client);
        }
        if finding.rule == rule_id::ACKNOWLEDGMENT_WITHOUT_MANUAL_MODE {
            return self.may_be_set_by_container(ACK_MODE, client);
        }
        rule(finding.rule)
            .and_then(Rule::assumed_broker_setting)
            .is_some_and(|key| self.is_set_by_nearby_broker(key, client))
    }

    /// Downgrades a finding in a plain client file to an info if source code may set the missing key.
    pub(crate) fn downgrade_if_handled_in_code(&self, finding: &mut Finding) {
        let file = &self.inventory.files[finding.file.0];
        let kind = file.classification.kind;
        let is_fragment = file.parts()[0].is_whole_file() && !file.task.applied.complete;
        let is_loaded_by_code = kind.is_client() || kind.role() == Some(Role::Streams);
        if finding.severity == Severity::Info || !(is_fragment && is_loaded_by_code) {
            return;
        }

        let source = file.parsed.source();
        let top = file.task.applied.project.root(&self.context.here);
        let setters = keys_assumed_absent(finding, file.parsed.whole()).filter_map(|key| {
            Some((key.to_owned(), setter_in_code(key, source, top, &self.inventory.cache)?))
        });
        let Some((key, (setter, confirms))) = setters.min_by_key(|(_, (_, confirms))| *confirms) else {
            return;
        };

        if !confirms {
            return finding.downgrade(DowngradeReason::SetInCode { key: &key, path: setter.name() });
        }

        // A weak write of another cure, such as `processing.guarantee`, does not override this finding's fix.
        if !finding.keys.contains(&key) {
            return;
        }

        // The code would override a line that a fix adds to the file.
        finding.fix = None;
        finding.advise(Clause::Caution(format!("change {key} in {}, which sets it", setter.name())));
    }

    /// Whether a container that runs the module of `consumer` may give `key` another value.
    fn may_be_set_by_container(&self, key: &str, consumer: ClientId) -> bool {
        let Inventory { files, cache, .. } = self.inventory;
        let file = &files[consumer.file];
        let path = cache.path(file.parsed.source());
        let value = file.part(consumer).last(key).map(|entry| entry.marked_value());
        files.iter().flat_map(LoadedFile::parts).any(|part| {
            part.layered().is_some_and(|client| {
                client.metadata.reader == Some(ClientKind::Consumer)
                    && client.deployment.module.as_ref().is_some_and(|module| path.starts_with(module))
                    && (client.may_override(key)
                        || part.last(key).is_some_and(|entry| Some(entry.marked_value()) != value))
            })
        })
    }

    /// Whether `key` is set by a broker configuration in the client's directory or one of its parents within
    /// the project.
    fn is_set_by_nearby_broker(&self, key: &str, client: ClientId) -> bool {
        let cache = &self.inventory.cache;
        let file = &self.inventory.files[client.file];
        // The user has specified the client's brokers.
        if self.context.facts.is_some()
            || self.context.pipelines.broker_facts(&file.task.input, &self.context.here).is_some()
        {
            return false;
        }
        let path = cache.path(file.parsed.source());
        let top = file.task.applied.project.root(&self.context.here);
        let above = path.ancestors().skip(2).take_while(|directory| directory.starts_with(top));
        let mut directories = path.parent().into_iter().chain(above);
        directories.any(|directory| {
            cache.cached(&directory.join(key), || SetByBroker::search(key, directory, cache)).0
        })
    }
}

/// Finds a source file that may set `key` on top of the configuration in `file`, and whether code only repeats its default.
#[cfg(feature = "tree-sitter")]
fn setter_in_code(key: &str, file: &Source, top: &Path, cache: &Files) -> Option<(Source, bool)> {
    let code = cache.cached(&cache.path(file), || crate::input::code::CompletingCode::of(file, top, cache));
    (*code).as_ref()?.find_write(key).map(|write| (write.source, write.is_weak))
}

#[cfg(not(feature = "tree-sitter"))]
fn setter_in_code(_key: &str, _file: &Source, _top: &Path, _cache: &Files) -> Option<(Source, bool)> {
    None
}

impl SetByBroker {
    fn search(key: &str, directory: &Path, cache: &Files) -> Self {
        let variable = key.to_ascii_uppercase().replace('.', "_");
        let entries = cache.list(directory);
        let candidates = entries.iter().filter(|entry| reader::is_candidate(entry.name()));
        let sources = candidates.filter_map(|entry| cache.scan(&entry.path).ok());
        let mentioning = sources.filter(|source| source.contains_any(&[key, &variable]));
        Self(mentioning.map(reader::read).any(|parsed| {
            classify(&parsed).zip_clients(&parsed).any(|(part, classification)| {
                classification.kind.role() == Some(Role::Broker) && part.last(key).is_some()
            })
        }))
    }
}
