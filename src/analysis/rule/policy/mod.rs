//! Decides which findings are reported, how severe they are, where they point and whether they have a fix.
//!
//! Rules assume that they see the whole configuration of a known client. The policy corrects for everything
//! that makes this uncertain. The engine lowers a finding only through a `DowngradeReason`. A rule opts in to special treatment with
//! `policy` in its file. No reason in this file can hide a main check; `main_checks` has those that can.
//!
//! | evidence | findings about delivery | other findings | fixes |
//! |---|---|---|---|
//! | observed | full severity | full severity | yes |
//! | inferred | at most a warning | info | no |
//! | test | info | info | no |

mod action;
mod anchor;
mod branches;
mod consequences;
mod downgrade;
mod downgrade_reason;
mod evidence;
mod ignored_keys;
mod keys;
mod main_checks;
mod module_text;
mod profiles;
mod reasons;

use self::action::{Action, Ground};
pub(crate) use self::{
    action::retain_findings, downgrade_reason::DowngradeReason, evidence::is_about_delivery,
    ignored_keys::calls_line_ignored, keys::keys_assumed_absent, module_text::KeyInModule,
};
pub(super) use self::{branches::drop_if_read_on_other_branch, keys::survives_syntax_error};
pub(in crate::analysis) use self::{evidence::client_evidence_level, profiles::edited_profiles};
use super::{input::RuleInput, options::Options, steps::effective_corrections};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    input::client::{EvidenceLevel, Inference},
    kafka::Role,
};

/// A predicate that decides whether to drop or downgrade a finding.
type Reason = fn(&RuleInput<'_>, &Finding) -> bool;

/// The conditions for dropping or downgrading a finding based on its file's contents, each with its action.
const FILE_POLICY: &[(Reason, Action)] = &[
    (reasons::framework_client_may_be_unused, Action::Warning("the framework may never use this client")),
    (reasons::is_unused_framework_setting, Action::Info("the framework does not need this setting")),
    (reasons::code_may_override_shared_config, Action::Info("code may set the missing key")),
    (reasons::code_may_set_the_sasl_mechanism, Action::Warning("code may set the mechanism")),
    (reasons::key_exists_in_another_release, Action::Warning("another release has this key")),
    (reasons::key_suggests_another_release, Action::Info("the release is assumed")),
    (reasons::key_suggests_another_release, Action::RemoveFix),
    (
        reasons::application_may_alias_the_key,
        Action::Info("the application may have its own name for the key"),
    ),
    (reasons::application_translates_the_section, Action::Info("code passes these settings on")),
    (reasons::application_may_translate_the_value, Action::Info("code may translate the value")),
    (reasons::is_scheme_in_localhost_fallback, Action::Info("the address is a local fallback")),
    (reasons::own_provider_may_support_the_name, Action::Info("the client registers its own provider")),
    (
        reasons::own_provider_may_support_the_name,
        Action::Advise("check that a provider in security.providers supports this name"),
    ),
    (
        reasons::help_lowers_flink_timeout,
        Action::Caution("Flink loses records after an outage longer than its timeout"),
    ),
    (reasons::value_is_intentionally_blank, Action::Drop),
    (reasons::mixes_exclusive_branches, Action::Drop),
    (reasons::framework_runs_the_poll_loop, Action::Drop),
    (reasons::consumer_joins_no_group, Action::Drop),
    (reasons::absent_key_may_be_set_in_code, Action::DropByDefault),
    (reasons::security_may_be_set_elsewhere, Action::DropByDefault),
    (reasons::form_may_get_absent_key, Action::Info("the file is a form to fill in")),
    (reasons::only_some_roles_would_fail, Action::Warning("the role is unknown")),
    (reasons::is_scala_client_config, Action::Warning("the file is for a Scala client")),
    (reasons::role_is_a_guess, Action::Lower("the role is a guess")),
    (reasons::environment_may_override, Action::Warning("the environment may override it")),
    (reasons::ignored_setting_is_redundant, Action::Info("another setting has the same effect")),
    (ignored_keys::is_harmless_leftover, Action::Info("nothing is lost without this setting")),
    (ignored_keys::asks_for_the_default, Action::Info("the client has this value by default")),
    (reasons::logs_in_with_kerberos, Action::Info("a Kerberos login usually comes from a JAAS file")),
    (reasons::schema_registry_url_is_unused, Action::Info("no serializer uses Schema Registry")),
];

/// The conditions for dropping or downgrading a finding based on its client's metadata, each with its action.
const CLIENT_POLICY: &[(Reason, Action)] = &[
    (reasons::client_is_switched_off, Action::Drop),
    (reasons::client_has_started, Action::Drop),
    (reasons::setting_may_be_absent, Action::Drop),
    (reasons::value_is_a_sample_placeholder, Action::Drop),
    (reasons::ignored_value_may_be_a_default, Action::Drop),
    (reasons::application_reads_the_property, Action::Drop),
    (reasons::application_translates_the_name, Action::Info("the application translates these names")),
    (reasons::application_translates_the_name, Action::RemoveFix),
    (reasons::setting_may_reach_another_client, Action::Drop),
    (reasons::unread_config_may_set_absent_key, Action::Drop),
    (reasons::unread_config_may_set_intended_key, Action::Warning("some settings were not read")),
    (reasons::start_script_may_read_the_variable, Action::Info("a start script may read the variable")),
    (reasons::another_file_disables_the_feature, Action::Info("another file disables the feature")),
    (reasons::no_login_is_lost, Action::Info("no login is lost in production")),
    (reasons::value_is_a_fallback, Action::Warning("the value is a fallback")),
    (reasons::mixes_fallback_and_branch_values, Action::Info("the values may not apply together")),
];

/// Applies the policy to the findings of one client, or of one file that several clients share.
pub(super) fn apply(mut findings: Vec<Finding>, input: &RuleInput<'_>, options: &Options) -> Vec<Finding> {
    main_checks::apply_closed_list(&mut findings, input, options);
    apply_actions(FILE_POLICY, &mut findings, input, options);
    for finding in &mut findings {
        defer_task_failure(finding);
    }
    apply_actions(CLIENT_POLICY, &mut findings, input, options);

    retain_findings(&mut findings, |finding| !reasons::key_may_follow_syntax_error(input, finding));
    consequences::drop_caused_by_misnamed_keys(&mut findings, input.client);

    for finding in &mut findings {
        finalize(finding, input, None, options);
    }
    findings.retain(|finding| !finding.is_needless_question());
    consequences::merge_lost_idempotence(&mut findings, options);
    findings
}

/// Applies the policy to the findings from comparing the client `subject` with `other`.
pub(super) fn apply_to_pair(
    mut findings: Vec<Finding>,
    subject: &RuleInput<'_>,
    other: &RuleInput<'_>,
    options: &Options,
) -> Vec<Finding> {
    findings.retain(|finding| {
        !reasons::pair_depends_on_overridable_default(subject, other, finding)
            || options.reports_in_snippets(finding)
    });
    findings.retain(|finding| !reasons::client_is_switched_off(other, finding));

    for finding in &mut findings {
        if reasons::pair_uses_different_topics(subject, other, finding) {
            Action::Info("the clients use different topics").perform(finding, Ground::Unlisted, options);
        }
    }
    apply_actions(CLIENT_POLICY, &mut findings, subject, options);
    for finding in &mut findings {
        finalize(finding, subject, Some(other), options);
    }
    findings
}

/// Applies the policy to findings from comparing a connector with its worker, or one Streams application with
/// another.
pub(super) fn apply_to_deployment(
    mut findings: Vec<Finding>,
    input: &RuleInput<'_>,
    options: &Options,
) -> Vec<Finding> {
    for finding in &mut findings {
        defer_task_failure(finding);
        finalize(finding, input, None, options);
    }
    findings
}

/// Applies the policy to the finding of a pipeline's consumer. Its row has decided that the finding holds, so only the
/// evidence can lower it.
pub(in crate::analysis) fn apply_to_pipeline_reader(
    finding: &mut Finding,
    input: &RuleInput<'_>,
    options: &Options,
) {
    finalize(finding, input, None, options);
}

/// Applies the policy to a requirement finding. The severity never drops below warning, because weak evidence
/// does not prove that the requirement is met.
pub(in crate::analysis) fn apply_to_requirement(
    finding: &mut Finding,
    input: &RuleInput<'_>,
    options: &Options,
) {
    let original = finding.severity;
    finalize(finding, input, None, options);
    finding.severity = finding.severity.max(Severity::Warning);
    if finding.severity >= original {
        finding.lowered = None;
    }
}

/// Keeps a finding only if the Java client (`as_java`) has one for the same key, and uses the lower of the
/// two severities.
pub(super) fn intersect_with_java_findings(findings: &mut Vec<Finding>, as_java: &[Finding]) {
    findings.retain_mut(|finding| {
        let same = as_java.iter().filter(|java| java.keys.first() == finding.keys.first());
        same.map(|java| java.severity)
            .max()
            .inspect(|java| finding.severity = finding.severity.min(*java))
            .is_some()
    });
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
/// overrides. It keeps only the corrections that change the client.
fn finalize(
    finding: &mut Finding,
    input: &RuleInput<'_>,
    partner: Option<&RuleInput<'_>>,
    options: &Options,
) {
    let client_evidence = evidence::evidence_for(input, finding);
    let evidence = partner
        .map_or(client_evidence, |partner| client_evidence.max(evidence::evidence_for(partner, finding)));

    // Limit the severity and the fix to what the evidence supports.
    let highest = evidence::highest_severity(evidence, finding);
    // This note depends on the fix, so it is made before the fix may be removed.
    let restored = keys::describe_restored_line(finding, input.client);
    let is_observed = evidence == EvidenceLevel::Observed;
    let is_limited = !is_observed && (finding.fix.is_some() || finding.severity > highest);
    if !is_observed {
        finding.fix = None;
    }
    finding.lower(highest, evidence::describe_doubt(evidence), Ground::of_evidence(evidence));

    // Tell the user what is uncertain.
    let doubt = match client_evidence {
        EvidenceLevel::Inferred(Inference::OpenLayer) => evidence::stays_below_open_layer(finding)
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
    for note in doubt.into_iter().chain(restored) {
        finding.add_note(note);
    }
    evidence::add_module_condition(finding, input);

    if finding.file == input.id && profiles::fix_affects_other_profiles(finding, input.client) {
        finding.fix = None;
    }
    anchor::assign_location(finding, input);
    if let Some((_, severity)) = options.severities.iter().rfind(|(rule, _)| rule.id == finding.rule) {
        finding.severity = *severity;
    }

    finding.corrections = effective_corrections(&finding.corrections, input, finding.releases);
    finding.evidence = evidence;
    finding.client = input.client_id;
}

fn apply_actions(
    policy: &[(Reason, Action)],
    findings: &mut Vec<Finding>,
    input: &RuleInput<'_>,
    options: &Options,
) {
    findings.retain_mut(|finding| {
        policy.iter().all(|(reason, action)| {
            !reason(input, finding) || action.perform(finding, Ground::Unlisted, options)
        })
    });
}
