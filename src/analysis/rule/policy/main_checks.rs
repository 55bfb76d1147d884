//! The closed list of reasons that may hide a main check, by dropping its finding or making it an info.
//!
//! For these rules, asking is cheaper than guessing, because one line answers the finding. Every other reason can lower
//! them only to a warning. Do not add a row for a false warning: find the evidence that puts it in an existing group.

use super::{
    action::{Action, Ground},
    downgrade_reason::DowngradeReason,
    evidence::assumes_key_is_unset,
    keys, reasons,
};
use crate::{
    analysis::{
        finding::Finding,
        rule::{
            certainty::DEFAULT_IDEMPOTENCE_RULES, definition::PolicyFlag, input::RuleInput, options::Options,
        },
    },
    base::rule_id,
    input::{
        client::{EvidenceLevel, Inference, UnreadSource},
        document::Host,
        frameworks::config_source::is_application_file,
        search::Weakening,
    },
    kafka::key,
};

/// A reason, in the form in which its step knows it.
enum Row {
    /// A fact about the client's own settings, and its result.
    Client(fn(&RuleInput<'_>, &Finding) -> bool, Action),
    /// A fact that the engine finds in other files.
    Project(fn(DowngradeReason<'_>) -> bool),
    Evidence(EvidenceLevel),
}

/// The user's exceptions, severities, roles and declarations apply outside the policy, so they need no row.
const CLOSED_LIST: &[Row] = &[
    // The user or a dependency file names only another library.
    Row::Project(|reason| matches!(reason, DowngradeReason::OtherLibrary)),
    // A cure is seen.
    Row::Client(own_switch_may_cure, Action::Info("the application may have its own name for the key")),
    Row::Client(overlay_cures_a_value, Action::Info("an overlay replaces the value")),
    Row::Project(|reason| matches!(reason, DowngradeReason::SetInCode { .. })),
    // It is known not to apply.
    Row::Client(framework_commits_for_the_map, Action::Info("code passes these settings on")),
    Row::Client(is_not_created, Action::DropByDefault),
    Row::Client(reasons::client_is_switched_off, Action::Drop),
    Row::Client(reasons::client_has_started, Action::Drop),
    Row::Client(reasons::mixes_exclusive_branches, Action::Drop),
    // A deciding value is itself unknown.
    Row::Client(project_may_set_absent_key, Action::Drop),
    Row::Client(reasons::key_may_follow_syntax_error, Action::Drop),
    // For source code, the evaluator's answer is final.
    Row::Client(reasons::setting_may_be_absent, Action::Drop),
    Row::Client(reasons::mixes_fallback_and_branch_values, Action::Info("the values may not apply together")),
    Row::Evidence(EvidenceLevel::Inferred(Inference::Unattached)),
    // It is a test.
    Row::Evidence(EvidenceLevel::Test),
];

impl Ground {
    pub(super) fn of_evidence(evidence: EvidenceLevel) -> Self {
        Self::find(|row| matches!(row, Row::Evidence(level) if *level == evidence))
    }

    pub(super) fn of_project(reason: DowngradeReason<'_>) -> Self {
        Self::find(|row| matches!(row, Row::Project(is_reason) if is_reason(reason)))
    }

    fn find(is_row: impl Fn(&Row) -> bool) -> Self {
        if CLOSED_LIST.iter().any(is_row) { Self::Listed } else { Self::Unlisted }
    }
}

/// Applies the rows about a client's own settings to the findings of the main checks.
pub(super) fn apply_closed_list(findings: &mut Vec<Finding>, input: &RuleInput<'_>, options: &Options) {
    findings.retain_mut(|finding| {
        !PolicyFlag::MainCheck.applies_to(finding)
            || CLOSED_LIST.iter().all(|row| match row {
                Row::Client(reason, action) if reason(input, finding) => {
                    action.perform(finding, Ground::Listed, options)
                }
                _ => true,
            })
    });
}

/// Whether the application has its own switch for the missing key, such as `autoCommit`, with a value that may end the
/// finding.
fn own_switch_may_cure(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_about_commits = finding.rule == rule_id::READ_COMMITTED_WITH_AUTO_COMMIT;
    let key = if is_about_commits { key::ENABLE_AUTO_COMMIT } else { key::ENABLE_IDEMPOTENCE };
    if input.sets_key(key) {
        return false;
    }

    let Some(switch) = reasons::own_name_for(key, input, finding) else { return false };
    let Some(is_on) = reasons::is_switched_on(switch) else { return true };
    match finding.rule {
        rule_id::READ_COMMITTED_WITH_AUTO_COMMIT | rule_id::IDEMPOTENCE_SILENTLY_OFF => !is_on,
        rule_id::REORDERING_POSSIBLE => is_on,
        // Either value replaces the default, but neither makes more than 5 requests safe.
        rule => DEFAULT_IDEMPOTENCE_RULES.contains(&rule),
    }
}

fn overlay_cures_a_value(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let Some(client) = input.client.layered() else { return false };
    client.overlaid.iter().any(|overlaid| {
        let is_for_client = || {
            let mut values = input.client.entries().map(|entry| entry.value_location());
            values.any(|at| at.source.name() == client.file.name() && overlaid.beside.contains(at.span.start))
        };
        finding.keys.iter().any(|key| key == overlaid.key)
            && Weakening::of(overlaid.key, &overlaid.value).is_none()
            && is_for_client()
    })
}

/// Whether a consumer's settings are a map in a framework's file. Such a map goes to a listener container, which disables
/// auto-commit unless the map sets it.
fn framework_commits_for_the_map(input: &RuleInput<'_>, finding: &Finding) -> bool {
    finding.rule == rule_id::READ_COMMITTED_WITH_AUTO_COMMIT
        && input.client.host() == Some(Host::Application)
        && is_application_file(input.client.source().file_name())
        && !input.sets_key(key::ENABLE_AUTO_COMMIT)
}

/// Whether a finding is about a default of a client that does not exist: a role of a framework that nothing uses, or a
/// section that only supplies other clients.
fn is_not_created(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let only_supplies =
        input.client.layered().is_some_and(|client| client.is_unused) && !input.is_application();
    (only_supplies || !reasons::is_used(input))
        && input.completeness.is_snippet()
        && keys::depends_on_absent_key(finding, |key| input.sets_key(key))
}

/// Whether a part of the project that was not applied, such as a patch or a write in code, may set a key that the finding
/// assumes is absent. A source outside the repository counts only if its copy in the project has that key.
fn project_may_set_absent_key(input: &RuleInput<'_>, finding: &Finding) -> bool {
    // For source code, the evaluator's answer is final: a file that it loads by an unknown path has the missing keys.
    if input.client.host() == Some(Host::Code) {
        return reasons::unread_config_may_set_absent_key(input, finding);
    }

    let is_written = finding.keys.first().is_some_and(|key| keys::entry(input.client, key).is_some());
    let is_in_project = |source: &UnreadSource| !source.is_outside || source.written_keys.is_some();
    (!is_written || reasons::is_replaced_factory(input))
        && assumes_key_is_unset(input, finding, is_in_project)
}
