//! The ways to drop or lower a finding. Only a reason on the closed list can hide a main check through them.

use crate::analysis::{
    finding::{Advice, Clause, Finding, Severity},
    rule::{definition::PolicyFlag, options::Options},
};

/// The policy's action on a finding. One that lowers the severity has the reason that `-v` prints.
#[derive(Clone, Copy)]
pub(super) enum Action {
    Drop,
    /// Drops the finding unless the project sets a severity for its rule.
    DropByDefault,
    /// Caps the severity at warning.
    Warning(&'static str),
    Info(&'static str),
    RemoveFix,
    /// Replaces the help and removes the fix, because following them could do harm.
    Advise(&'static str),
    /// Adds the cost of following the help to it.
    Caution(&'static str),
    /// Lowers the severity by one step.
    Lower(&'static str),
}

/// Whether the closed list in `main_checks` has the reason for which a finding is lowered.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ground {
    Listed,
    Unlisted,
}

impl Action {
    /// Applies this action to a finding, and returns whether the finding is kept.
    pub(super) fn perform(self, finding: &mut Finding, ground: Ground, options: &Options) -> bool {
        match self {
            Self::Drop => return !ground.may_hide(finding),
            Self::DropByDefault => return !ground.may_hide(finding) || options.reports_in_snippets(finding),
            Self::RemoveFix => finding.fix = None,
            Self::Advise(help) => {
                finding.fix = None;
                finding.advice = Advice::new(help);
            }
            Self::Caution(cost) => finding.advise(Clause::Caution(cost.into())),
            Self::Warning(cause) => finding.lower(Severity::Warning, cause, ground),
            Self::Lower(cause) if finding.severity == Severity::Error => {
                finding.lower(Severity::Warning, cause, ground);
            }
            Self::Info(cause) | Self::Lower(cause) => finding.lower(Severity::Info, cause, ground),
        }
        true
    }
}

impl Ground {
    /// Whether a reason on this ground may drop the finding, or make it an info.
    pub(super) fn may_hide(self, finding: &Finding) -> bool {
        self == Self::Listed || !PolicyFlag::MainCheck.applies_to(finding)
    }
}

impl Finding {
    /// Lowers the severity to `highest`, as far as its `ground` allows. `cause` is the reason that `-v` prints.
    pub(super) fn lower(&mut self, highest: Severity, cause: &'static str, ground: Ground) {
        let highest = if ground.may_hide(self) { highest } else { highest.max(Severity::Warning) };
        if self.severity > highest {
            self.severity = highest;
            self.lowered = Some(cause);
        }
    }
}

/// Drops the findings that do not stand for a reason outside the closed list, and so keeps those of the main checks.
pub(crate) fn retain_findings(findings: &mut Vec<Finding>, mut stands: impl FnMut(&mut Finding) -> bool) {
    findings.retain_mut(|finding| stands(finding) || !Ground::Unlisted.may_hide(finding));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        analysis::{
            finding::FileId,
            rule::{bare_finding, message::Details, rule},
        },
        base::rule_id,
    };

    #[test]
    fn a_reason_outside_the_list_hides_every_finding_but_those_of_the_main_checks() {
        let warning = rule(rule_id::CLIENT_RELEASE_UNKNOWN).unwrap();
        let of_rule = |rule| Finding { rule, ..bare_finding(warning, FileId(0), None, &Details::default()) };
        for (id, is_main) in [(rule_id::IDEMPOTENCE_SILENTLY_OFF, true), (rule_id::VALUE_NOT_ACCEPTED, false)]
        {
            let mut findings = vec![of_rule(id)];
            retain_findings(&mut findings, |_| false);
            assert_eq!(findings.len(), usize::from(is_main), "{id}");

            for action in [Action::Drop, Action::DropByDefault, Action::Info("a"), Action::Lower("a")] {
                let is_shown = |ground| {
                    let mut finding = of_rule(id);
                    action.perform(&mut finding, ground, &Options::default())
                        && finding.severity > Severity::Info
                };
                assert_eq!((is_shown(Ground::Unlisted), is_shown(Ground::Listed)), (is_main, false), "{id}");
            }
        }
    }
}
