//! Removes the step about a new group from advice that only restores the name which the base revision has.

use std::collections::HashMap;

use crate::{
    analysis::{finding::FileId, report::Report, rows::ListedClient, rule::RemainingStep},
    engine::lint::pass::subjects::Subjects,
    input::document::ClientIdentity,
};

/// Drops that step from each finding whose clients had the corrected name before the change. The mistake was never
/// deployed then, so the group keeps its offsets.
pub(super) fn remove_steps_for_restored_names(
    pairs: &[[&ListedClient; 2]],
    subjects: &HashMap<FileId, Subjects>,
    report: &mut Report,
) {
    let mut former_groups = HashMap::<&ClientIdentity, Vec<&str>>::new();
    for [before, now] in pairs {
        former_groups.entry(&now.identity).or_default().extend(before.group.as_deref());
    }

    for index in 0..report.findings.len() {
        let finding = &report.findings[index];
        let Some(subject) = subjects.get(&finding.file).and_then(|in_file| in_file.get(finding)) else {
            continue;
        };
        let Some(corrected) = &subject.corrected_group else { continue };
        let compared = subject.clients.iter().filter_map(|client| former_groups.get(&**client));
        let former: Vec<&str> = compared.flatten().copied().collect();
        if former.is_empty() || former.iter().any(|name| name != corrected) {
            continue;
        }

        report.change_advice(index, |advice| advice.remove_steps(RemainingStep::follows_new_name));
    }
}
