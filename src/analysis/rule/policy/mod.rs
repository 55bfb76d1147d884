//! Decides which findings are reported, how severe they are and where they point.
//!
//! Rules assume that they see the whole configuration of a known client. The policy corrects for everything
//! that makes this uncertain. A rule asks for special treatment with `policy` in its file.

mod anchor;
mod consequences;
mod evidence;
mod reasons;

pub(crate) use self::evidence::keys_assumed_absent;
use super::{definition::PolicyFlag, options::Options, subject::Subject};
use crate::{
    document::Document,
    finding::{Finding, Severity},
};

/// A reason to drop or downgrade a finding.
type Reason = fn(&Subject<'_>, &Finding) -> bool;

#[derive(Clone, Copy)]
enum Action {
    Drop,
    /// Drops the finding unless the project sets a severity for its rule.
    DropByDefault,
    Cap(Severity),
    /// Lowers the severity by one step.
    Lower,
}

/// The reasons that depend on how a file is written.
const FILE_POLICY: &[(Reason, Action)] = &[
    (reasons::value_is_left_blank_for_code, Action::Drop),
    (reasons::framework_runs_the_poll_loop, Action::Drop),
    (reasons::absent_key_may_be_set_in_code, Action::DropByDefault),
    (reasons::security_may_be_set_elsewhere, Action::DropByDefault),
    (reasons::only_some_roles_would_fail, Action::Cap(Severity::Warning)),
    (reasons::file_is_for_the_scala_client, Action::Cap(Severity::Warning)),
    (reasons::role_is_a_guess, Action::Lower),
    (reasons::environment_may_override, Action::Cap(Severity::Warning)),
    (reasons::release_is_part_of_a_range, Action::Cap(Severity::Info)),
];

/// The reasons that depend on what the reader of a client knows about it.
const CLIENT_POLICY: &[(Reason, Action)] = &[
    (reasons::client_has_started, Action::Drop),
    (reasons::setting_may_be_absent, Action::Drop),
    (reasons::sample_code_has_a_blank_to_fill, Action::Drop),
    (reasons::ignored_value_may_be_a_default, Action::Drop),
    (reasons::application_reads_the_property, Action::Drop),
    (reasons::setting_may_reach_another_client, Action::Drop),
    (reasons::open_layer_may_set_absent_key, Action::Drop),
    (reasons::open_layer_may_override, Action::Cap(Severity::Warning)),
    (reasons::start_script_may_read_the_variable, Action::Cap(Severity::Info)),
    (reasons::guarantee_is_weakened_in_a_test, Action::Cap(Severity::Info)),
];

/// Applies the policy to the findings of one client, or of one file that several clients share.
pub(super) fn apply(findings: &mut Vec<Finding>, subject: &Subject<'_>, options: &Options) {
    enforce(FILE_POLICY, findings, subject, options);
    enforce(CLIENT_POLICY, findings, subject, options);
    drop_after_syntax_error(findings, subject.document);
    consequences::drop_explained(findings, subject.document);
    for finding in findings.iter_mut() {
        anchor::place(finding, subject);
    }
    set_severities(findings, options);
}

/// Applies the policy to what is found in `own` because of `other`.
pub(super) fn apply_to_pair(
    findings: &mut Vec<Finding>,
    own: &Subject<'_>,
    other: &Subject<'_>,
    options: &Options,
) {
    findings.retain(|finding| {
        !reasons::pair_may_be_completed_in_code(own, other, finding) || options.insists(finding)
    });
    enforce(CLIENT_POLICY, findings, own, options);
    for finding in findings {
        if reasons::guarantee_is_weakened_in_a_test(other, finding) {
            finding.severity = Severity::Info;
        }
        anchor::place(finding, own);
    }
}

/// Drops the findings about absent keys where parsing stopped early: the keys may follow the error.
pub(super) fn drop_after_syntax_error(findings: &mut Vec<Finding>, document: &Document) {
    if !findings.is_empty() && document.is_broken_off() {
        findings.retain(|finding| {
            PolicyFlag::UnparsedSetting.applies_to(finding)
                || finding.keys.iter().all(|key| evidence::entry(document, key).is_some())
        });
    }
}

/// Gives findings the severities that the caller chose for their rules.
pub(super) fn set_severities(findings: &mut [Finding], options: &Options) {
    for (rule, severity) in &options.severities {
        for finding in findings.iter_mut().filter(|finding| finding.rule == rule.id) {
            finding.severity = *severity;
        }
    }
}

fn enforce(
    policy: &[(Reason, Action)],
    findings: &mut Vec<Finding>,
    subject: &Subject<'_>,
    options: &Options,
) {
    findings.retain_mut(|finding| {
        policy.iter().all(|(reason, action)| !reason(subject, finding) || action.perform(finding, options))
    });
}

impl Action {
    /// Changes a finding, and returns whether it is kept.
    fn perform(self, finding: &mut Finding, options: &Options) -> bool {
        finding.severity = match self {
            Self::Drop => return false,
            Self::DropByDefault => return options.insists(finding),
            Self::Cap(highest) => finding.severity.min(highest),
            Self::Lower if finding.severity == Severity::Error => Severity::Warning,
            Self::Lower => Severity::Info,
        };
        true
    }
}
