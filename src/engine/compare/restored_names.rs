//! Removes the step about a new group from advice that only restores the name which the base revision has.

use std::collections::HashMap;

use crate::{
    analysis::{finding::RemainingStep, report::Report, rows::ListedClient},
    input::document::ClientIdentity,
};

/// Drops that step from each finding whose clients had the corrected name before the change. The mistake was never
/// deployed then, so the group keeps its offsets.
pub(super) fn remove_steps_for_restored_names(pairs: &[[&ListedClient; 2]], report: &mut Report) {
    let mut former_groups = HashMap::<&ClientIdentity, Vec<&str>>::new();
    for [before, now] in pairs {
        former_groups.entry(&now.identity).or_default().extend(before.group.as_deref());
    }

    for finding in &mut report.findings {
        let Some(subject) = finding.subject.as_deref() else {
            continue;
        };
        let Some(corrected) = &finding.corrected_group() else { continue };
        let compared = subject.clients.iter().filter_map(|client| former_groups.get(&**client));
        let former: Vec<&str> = compared.flatten().copied().collect();
        if former.is_empty() || former.iter().any(|name| name != corrected) {
            continue;
        }

        finding.remove_steps(RemainingStep::follows_new_name);
    }
}
