//! Checks the timeouts that have no saved window against the project's broker, which `txn-window` uses too.

use std::{
    cell::LazyCell,
    collections::{BTreeSet, HashSet},
    path::PathBuf,
};

use super::{pipeline::LocatedPipeline, rejection::WindowFinding, sizer::Sizer, transactional::participants};
use crate::{
    analysis::{
        finding::{Clause, ClientId, Finding},
        rule::{DowngradeReason, Options, check_client, rule},
        txn_window::{
            inputs::{BROKER_MAX_KEY, InputName},
            keys::window_key,
        },
    },
    base::rule_id,
    engine::{
        load::{inventory::Inventory, loaded::LoadedFile},
        rules::{context::Context, deployed::DeployedClients, only_broker::sets_transaction_limit},
    },
    input::client::{Client, ExactlyOnceSink},
};

/// Returns the clients whose maximum the project's broker supplies, each with a finding if its timeout is above it.
/// The clients in `skipped` have a known maximum already.
pub(super) fn check(
    sizer: &mut Sizer<'_>,
    inventory: &Inventory,
    context: &Context,
    skipped: &HashSet<ClientId>,
) -> Vec<(Vec<ClientId>, Vec<WindowFinding>)> {
    // Finding the broker takes a search of the project, which most runs do not need.
    let paths = paths_to_check(inventory, sizer);
    if paths.is_empty() {
        return Vec::new();
    }

    let producers =
        DeployedClients::of(inventory, context, &[], &BTreeSet::new(), |path| paths.contains(path));
    let mut results = Vec::new();
    for client in producers.all {
        if skipped.contains(&client.id) || client.brokers.settings.contains_key(BROKER_MAX_KEY) {
            continue;
        }

        let mut facts = client.brokers.clone();
        sizer.project_brokers.fill_missing_limits(
            &mut facts,
            &participants(&client),
            &LocatedPipeline::default(),
            &sizer.lookup,
        );
        let maximum =
            facts.settings.get(BROKER_MAX_KEY).filter(|fact| fact.value.trim().parse::<i32>().is_ok());
        let Some(maximum) = maximum.cloned() else { continue };

        let file = &inventory.files[client.id.file];
        let rules = rule(rule_id::TRANSACTION_TIMEOUT_ABOVE_BROKER_MAXIMUM).into_iter().collect();
        let target = context.client_target(&file.task, file.client(client.id), client.listed.releases);
        let findings = check_client(&target, &Options { facts, rules, ..context.options(&file.task) });

        let clients = [vec![client.id], client.merged].concat();
        let findings = findings.into_iter().map(|finding| WindowFinding {
            clients: clients.clone(),
            finding: with_assumed_broker(finding, client.id, &maximum.origin),
            only_cause: None,
        });
        results.push((clients.clone(), findings.collect()));
    }
    results
}

/// Returns the absolute paths of the files that set a timeout, and whose project may have a broker that limits it.
fn paths_to_check(inventory: &Inventory, sizer: &Sizer<'_>) -> HashSet<PathBuf> {
    let reads_all_files = !inventory.renders.is_enabled && !sizer.lookup.options().tracked_only;
    let is_project_loaded = |file: &LoadedFile| {
        let project = &file.task.applied.project;
        let has_no_root = project.top.parent().is_none() && project.layers.is_empty();
        reads_all_files && (has_no_root || inventory.cache.project().is_requested(&project.top))
    };
    let has_limit =
        LazyCell::new(|| inventory.files.iter().any(|file| sets_transaction_limit(file.parsed.source())));

    let files =
        inventory.files.iter().filter(|file| file.is_checked() && file.parts().iter().any(sets_timeout));
    // If the run has loaded the whole project, a broker with a limit is among its files.
    let files = files.filter(|file| !is_project_loaded(file) || *has_limit);
    files.map(|file| inventory.cache.path(file.parsed.source())).collect()
}

fn sets_timeout(client: &Client) -> bool {
    let mut keys = client.entries().map(|entry| entry.key).filter(|key| key.contains("ransaction"));
    ExactlyOnceSink::of(client).is_some()
        || keys.any(|key| matches!(window_key(key), Some((_, Some(InputName::Timeout)))))
}

/// Downgrades a finding and names the broker at `origin`, because the producer may use another one.
fn with_assumed_broker(mut finding: Finding, client: ClientId, origin: &str) -> Finding {
    finding.downgrade(DowngradeReason::OtherBrokers);
    finding.client = client;
    finding.message.remark(format!("assuming the broker in {origin}"));
    finding.advise(Clause::Note("name the producer's broker with --broker".into()));
    finding
}
