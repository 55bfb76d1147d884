//! Checks the timeouts that have no saved window against the project's broker, which `txn-window` uses too.

use std::{
    cell::LazyCell,
    collections::{BTreeSet, HashSet},
};

use super::{
    pipeline::LocatedPipeline, rejection::WindowViolation, sizer::Sizer, transactional::participants,
};
use crate::{
    analysis::rule::Clause,
    analysis::rule::{DowngradeReason, Options, check_file, rule},
    base::rule_id,
    engine::lint::{
        Context,
        load::{
            inventory::Inventory,
            loaded::{ClientId, LoadedFile},
        },
        rules::{deployed::DeployedClients, only_broker::sets_transaction_limit},
    },
    input::{client::ExactlyOnceSink, document::Document},
    txn_window::{
        inputs::{BROKER_MAX_KEY, InputName},
        keys::window_key,
    },
    workspace::project::preset::Edition,
};

/// Returns the clients whose maximum the project's broker supplies, each with a finding if its timeout is above it.
/// The clients in `skipped` have a known maximum already.
pub(super) fn check(
    sizer: &mut Sizer<'_>,
    inventory: &Inventory,
    context: &Context,
    skipped: &HashSet<ClientId>,
) -> Vec<(Vec<ClientId>, Vec<WindowViolation>)> {
    // Finding the broker takes a search of the project, which most runs do not need.
    let files =
        inventory.files.iter().filter(|file| file.is_checked() && file.parts().iter().any(sets_timeout));
    let has_limit =
        LazyCell::new(|| inventory.files.iter().any(|file| sets_transaction_limit(file.document.source())));
    let reads_all_files = !inventory.renders.is_enabled && !sizer.lookup.gate.tracked_only;
    let is_read_whole = |file: &LoadedFile| {
        let project = &file.task.applied.project;
        let has_no_root = project.top.parent().is_none() && project.layers.is_empty();
        reads_all_files && (has_no_root || inventory.cache.project().is_requested(&project.top))
    };
    let files = files.filter(|file| !is_read_whole(file) || *has_limit);
    let paths: HashSet<_> = files.map(|file| inventory.cache.path(file.document.source())).collect();
    if paths.is_empty() {
        return Vec::new();
    }
    let mut results = Vec::new();
    for client in
        DeployedClients::of(inventory, context, &[], &BTreeSet::new(), |path| paths.contains(path)).all
    {
        if skipped.contains(&client.id) || client.brokers.settings.contains_key(BROKER_MAX_KEY) {
            continue;
        }
        let file = &inventory.files[client.id.file];
        let mut facts = client.brokers.clone();
        sizer.project_brokers.fill_missing_limits(
            &mut facts,
            &participants(&client),
            &LocatedPipeline::default(),
            &sizer.lookup,
        );
        let Some(maximum) = facts
            .settings
            .get(BROKER_MAX_KEY)
            .filter(|fact| fact.value.trim().parse::<i32>().is_ok())
            .cloned()
        else {
            continue;
        };
        let rules = rule(rule_id::TRANSACTION_TIMEOUT_ABOVE_BROKER_MAXIMUM).into_iter().collect();
        let target = context.target(&file.task, &file.client(client.id), client.listed.releases);
        let violations = check_file(&target, &Options { facts, rules, ..context.options(&file.task) });
        if !violations.is_empty() && !file.task.applied.settings.preset.value.includes(Edition::V2026_6) {
            continue;
        }
        let clients = [vec![client.id], client.merged].concat();
        let found = violations.into_iter().map(|mut violation| {
            violation.downgrade(DowngradeReason::OtherBrokers);
            violation.client = client.id.part;
            violation.finding.message =
                format!("{} (assuming the broker in {})", violation.finding.message, maximum.origin);
            violation.advise(Clause::Note("name the producer's broker with --broker".into()));
            WindowViolation {
                clients: clients.clone(),
                violation,
                problems: BTreeSet::new(),
                only_cause: None,
            }
        });
        results.push((clients.clone(), found.collect()));
    }
    results
}

fn sets_timeout(client: &Document) -> bool {
    let mut keys = client.entries().map(|entry| entry.key).filter(|key| key.contains("ransaction"));
    ExactlyOnceSink::of(client).is_some()
        || keys.any(|key| matches!(window_key(key), Some((_, Some(InputName::Timeout)))))
}
