//! Finds the clients that still exist, but that no pipeline stands for any longer.

use std::collections::{BTreeSet, HashSet};

use crate::{
    analysis::{report::GateNotice, rows::ListedClient},
    base::{sort::group_by_key, text::pluralize},
    engine::{pass::run::Pass, request::pipelines::PipelineDeclaration},
    input::client::EvidenceLevel,
    kafka::Role,
};

/// A client that has left every pipeline.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct PipelineExit {
    former: PipelineDeclaration,
    /// The client's role and current location.
    client: String,
}

pub(super) fn pipeline_exits(
    pairs: &[[&ListedClient; 2]],
    [old, current]: [&Pass; 2],
) -> BTreeSet<PipelineExit> {
    // A pipeline with a missing file has no members, and its error already fails the run.
    if old.pipeline_members.is_empty() || current.run.incomplete {
        return BTreeSet::new();
    }

    // A client that was split stays in a pipeline if any of its successors does.
    let staying = pairs.iter().filter(|[_, now]| current.pipeline_members.contains_key(&now.id()));
    let staying: HashSet<String> = staying.map(|[before, _]| before.id()).collect();

    let exit = |[before, now]: &[&ListedClient; 2]| {
        let id = before.id();
        if staying.contains(&id) || now.evidence == EvidenceLevel::Test || now.is_redundant {
            return None;
        }

        let former = old.pipeline_members.get(&id)?.clone();
        let role = now.role?;
        // A producer that loses its saved window gets a notice or a finding for that.
        if role == Role::Producer && former.has_saved_window {
            return None;
        }
        Some(PipelineExit { former, client: format!("{role} in {}", now.path) })
    };
    pairs.iter().filter_map(exit).collect()
}

/// Returns one notice for each pipeline that has lost clients.
pub(super) fn describe_exits(exits: BTreeSet<PipelineExit>) -> impl Iterator<Item = GateNotice> {
    let by_pipeline = group_by_key(exits.into_iter().map(|exit| (exit.former, exit.client)));
    by_pipeline.into_iter().map(|(PipelineDeclaration { config_path, name, .. }, clients)| {
        let others = match clients.len() - 1 {
            0 => String::new(),
            count => format!(" and {}", pluralize(count, "more client")),
        };
        let message = format!("pipeline `{name}` no longer checks the {}{others}", clients[0]);
        GateNotice::new("gate-weakened", &config_path, message)
    })
}
