//! Decides which violations are reported, how severe they are, where they point and whether they have a fix.
//!
//! Rules assume that they see the whole configuration of a known client. The policy corrects for everything
//! that makes this uncertain, and nothing else lowers a severity. A rule opts in to special treatment with
//! `policy` in its file.
//!
//! | evidence | findings about delivery | other findings | fixes |
//! |---|---|---|---|
//! | observed | full severity | full severity | yes |
//! | inferred | at most a warning | info | no |
//! | test | info | info | no |

mod anchor;
mod consequences;
mod evidence;
mod keys;
mod profiles;
mod reasons;
mod violation;

pub(in crate::analysis) use self::{evidence::client_evidence_level, profiles::edited_profiles};
pub(crate) use self::{
    keys::keys_assumed_absent,
    violation::{DowngradeReason, Violation},
};
use super::{definition::PolicyFlag, edition::Edition, input::RuleInput, options::Options};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    input::{
        client::{EvidenceLevel, Inference},
        document::Document,
    },
    kafka::Role,
};

/// A predicate that decides whether to drop or downgrade a finding.
type Reason = fn(&RuleInput<'_>, &Finding) -> bool;

#[derive(Clone, Copy)]
enum Action {
    Drop,
    /// Drops the finding unless the project sets a severity for its rule.
    DropByDefault,
    Cap(Severity),
    /// Lowers the severity by one step.
    Lower,
}

/// The conditions for dropping or downgrading a finding based on its file's contents, each with its action.
const FILE_POLICY: &[(Reason, Action)] = &[
    (reasons::framework_client_may_be_unused, Action::Cap(Severity::Warning)),
    (reasons::is_unused_framework_setting, Action::Cap(Severity::Info)),
    (reasons::code_may_override_shared_config, Action::Cap(Severity::Info)),
    (reasons::code_may_set_the_sasl_mechanism, Action::Cap(Severity::Warning)),
    (reasons::key_exists_in_another_release, Action::Cap(Severity::Warning)),
    (reasons::application_may_alias_the_key, Action::Cap(Severity::Info)),
    (reasons::application_translates_the_section, Action::Cap(Severity::Info)),
    (reasons::application_may_translate_the_value, Action::Cap(Severity::Info)),
    (reasons::is_scheme_in_localhost_fallback, Action::Cap(Severity::Info)),
    (reasons::value_is_intentionally_blank, Action::Drop),
    (reasons::mixes_exclusive_branches, Action::Drop),
    (reasons::framework_runs_the_poll_loop, Action::Drop),
    (reasons::consumer_joins_no_group, Action::Drop),
    (reasons::absent_key_may_be_set_in_code, Action::DropByDefault),
    (reasons::security_may_be_set_elsewhere, Action::DropByDefault),
    (reasons::only_some_roles_would_fail, Action::Cap(Severity::Warning)),
    (reasons::is_scala_client_config, Action::Cap(Severity::Warning)),
    (reasons::role_is_a_guess, Action::Lower),
    (reasons::environment_may_override, Action::Cap(Severity::Warning)),
    (reasons::ignored_setting_is_redundant, Action::Cap(Severity::Info)),
    (reasons::schema_registry_url_is_unused, Action::Cap(Severity::Info)),
    (reasons::preset_predates_the_warning, Action::Cap(Severity::Info)),
    (reasons::release_is_part_of_a_range, Action::Cap(Severity::Info)),
];

/// The conditions for dropping or downgrading a finding based on its client's metadata, each with its action.
const CLIENT_POLICY: &[(Reason, Action)] = &[
    (reasons::client_has_started, Action::Drop),
    (reasons::setting_may_be_absent, Action::Drop),
    (reasons::value_is_a_sample_placeholder, Action::Drop),
    (reasons::ignored_value_may_be_a_default, Action::Drop),
    (reasons::application_reads_the_property, Action::Drop),
    (reasons::setting_may_reach_another_client, Action::Drop),
    (reasons::unread_config_may_set_absent_key, Action::Drop),
    (reasons::unread_config_may_set_intended_key, Action::Cap(Severity::Warning)),
    (reasons::start_script_may_read_the_variable, Action::Cap(Severity::Info)),
    (reasons::another_file_disables_the_feature, Action::Cap(Severity::Info)),
    (reasons::no_login_is_lost, Action::Cap(Severity::Info)),
    (reasons::value_is_a_fallback, Action::Cap(Severity::Warning)),
    (reasons::mixes_fallback_and_branch_values, Action::Cap(Severity::Info)),
];

/// Applies the policy to the findings of one client, or of one file that several clients share.
pub(super) fn apply(mut findings: Vec<Finding>, input: &RuleInput<'_>, options: &Options) -> Vec<Violation> {
    apply_actions(FILE_POLICY, &mut findings, input, options);
    findings.iter_mut().for_each(defer_task_failure);
    apply_actions(CLIENT_POLICY, &mut findings, input, options);
    if !findings.is_empty() && input.document.has_parse_error() {
        findings.retain(|finding| survives_syntax_error(finding, input.document));
    }
    consequences::drop_caused_by_misnamed_keys(&mut findings, input.document);
    let mut violations =
        findings.into_iter().map(|finding| finalize_finding(finding, input, None, options)).collect();
    if input.edition >= Edition::V2026_4 {
        consequences::merge_lost_idempotence(&mut violations, options);
    }
    violations
}

/// Applies the policy to the findings from comparing the client `subject` with `other`.
pub(super) fn apply_to_pair(
    mut findings: Vec<Finding>,
    subject: &RuleInput<'_>,
    other: &RuleInput<'_>,
    options: &Options,
) -> Vec<Violation> {
    findings.retain(|finding| {
        !reasons::pair_depends_on_overridable_default(subject, other, finding)
            || options.reports_in_snippets(finding)
    });
    for finding in &mut findings {
        if reasons::pair_uses_different_topics(subject, other, finding) {
            finding.severity = Severity::Info;
        }
    }
    apply_actions(CLIENT_POLICY, &mut findings, subject, options);
    findings.into_iter().map(|finding| finalize_finding(finding, subject, Some(other), options)).collect()
}

/// Applies the policy to findings from comparing a connector with its worker, or one Streams application with
/// another.
pub(super) fn apply_to_deployment(
    mut findings: Vec<Finding>,
    input: &RuleInput<'_>,
    options: &Options,
) -> Vec<Violation> {
    findings.iter_mut().for_each(defer_task_failure);
    findings.into_iter().map(|finding| finalize_finding(finding, input, None, options)).collect()
}

/// Applies the policy to a requirement finding. The severity never drops below warning, because weak evidence
/// does not prove that the requirement is met.
pub(in crate::analysis) fn apply_to_requirement(
    finding: Finding,
    input: &RuleInput<'_>,
    options: &Options,
) -> Violation {
    let mut violation = finalize_finding(finding, input, None, options);
    violation.finding.severity = violation.finding.severity.max(Severity::Warning);
    violation
}

/// Keeps a violation only if the Java client (`as_java`) has one for the same key, and uses the lower of the
/// two severities.
pub(super) fn intersect_with_java_violations(violations: &mut Vec<Violation>, as_java: &[Violation]) {
    violations.retain_mut(|Violation { finding, .. }| {
        let same =
            as_java.iter().map(|java| &java.finding).filter(|java| java.keys.first() == finding.keys.first());
        same.map(|java| java.severity)
            .max()
            .inspect(|java| finding.severity = finding.severity.min(*java))
            .is_some()
    });
}

/// Whether a finding is still valid if parsing stopped at a syntax error. A key that seems to be missing may
/// come after the error.
pub(super) fn survives_syntax_error(finding: &Finding, document: &Document) -> bool {
    PolicyFlag::UnparsedSetting.applies_to(finding)
        || finding.keys.iter().all(|key| keys::entry(document, key).is_some())
}

/// Changes a start-up failure to `FailsLater` if it affects only clients created for tasks, because the
/// framework itself still starts.
fn defer_task_failure(finding: &mut Finding) {
    let is_for_task = !finding.inner.is_empty() && finding.inner.iter().all(|client| client.is_late);
    if is_for_task && finding.outcome == Outcome::RefusesToStart {
        finding.outcome = Outcome::FailsLater;
    }
}

/// Limits a finding's severity and fix according to its evidence, gives it a location, and applies severity
/// overrides.
fn finalize_finding(
    mut finding: Finding,
    input: &RuleInput<'_>,
    partner: Option<&RuleInput<'_>>,
    options: &Options,
) -> Violation {
    let client_evidence = evidence::evidence_for(input, &finding);
    let evidence = partner
        .map_or(client_evidence, |partner| client_evidence.max(evidence::evidence_for(partner, &finding)));
    let highest = evidence::highest_severity(evidence, &finding);
    let is_limited =
        evidence != EvidenceLevel::Observed && (finding.fix.take().is_some() || finding.severity > highest);
    finding.severity = finding.severity.min(highest);
    let advice = match client_evidence {
        EvidenceLevel::Inferred(Inference::OpenLayer) => PolicyFlag::SingleCause
            .applies_to(&finding)
            .then(|| "settings that were not read may override this".to_owned()),
        // One role would hide the file's other client.
        EvidenceLevel::Inferred(_) if input.role == Role::Shared && !input.is_undecided => None,
        EvidenceLevel::Inferred(_) if is_limited => {
            let role = finding.roles.first().unwrap_or(&input.role);
            let role = if *role == Role::Shared { "producer or consumer" } else { role.name() };
            Some(format!("this client is inferred; confirm it with --role {role} or in ackward.toml"))
        }
        _ => None,
    };
    if let Some(advice) = advice {
        finding.add_help(&advice);
    }
    evidence::add_module_condition(&mut finding, input);
    if finding.file == input.id && profiles::fix_affects_other_profiles(&finding, input.document) {
        finding.fix = None;
    }
    anchor::assign_location(&mut finding, input);
    if let Some((_, severity)) = options.severities.iter().rfind(|(rule, _)| rule.id == finding.rule) {
        finding.severity = *severity;
    }
    Violation { finding, evidence, client: 0, shortfall: None }
}

fn apply_actions(
    policy: &[(Reason, Action)],
    findings: &mut Vec<Finding>,
    input: &RuleInput<'_>,
    options: &Options,
) {
    findings.retain_mut(|finding| {
        policy.iter().all(|(reason, action)| !reason(input, finding) || action.perform(finding, options))
    });
}

impl Action {
    /// Applies this action to a finding, and returns whether the finding is kept.
    fn perform(self, finding: &mut Finding, options: &Options) -> bool {
        finding.severity = match self {
            Self::Drop => return false,
            Self::DropByDefault => return options.reports_in_snippets(finding),
            Self::Cap(highest) => finding.severity.min(highest),
            Self::Lower if finding.severity == Severity::Error => Severity::Warning,
            Self::Lower => Severity::Info,
        };
        true
    }
}
