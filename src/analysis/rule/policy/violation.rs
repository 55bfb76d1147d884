//! A finding with its evidence, before it is assigned to a file of the report.

use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    analysis::rule::{
        advice::{Advice, Clause},
        definition::PolicyFlag,
        shortfall::Shortfall,
    },
    base::{
        text,
        version::{Version, VersionSet},
    },
    input::client::{Correction, EvidenceLevel},
};

/// One client's violation of a rule, after the policy was applied.
///
/// It wraps a finished `Finding` with the evidence that its settings reach a client, and with that client's
/// index, so that later steps can merge the findings that several clients share.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Violation {
    pub(crate) finding: Finding,
    /// The parts of the finding's help.
    pub(crate) advice: Advice,
    pub(crate) evidence: EvidenceLevel,
    /// The index of the client among those that were checked together.
    pub(crate) client: usize,
    /// The facts behind the finding, if it is about a requirement.
    pub(crate) shortfall: Option<Box<Shortfall>>,
    /// The reason why the severity was lowered, if it was.
    pub(crate) lowered: Option<&'static str>,
    /// The changes to the client that following the advice makes, if they may leave a step for the user.
    pub(crate) corrections: Vec<Correction>,
}

/// A reason to lower a violation's severity, based on context outside the client's settings.
#[derive(Clone, Copy)]
pub(crate) enum DowngradeReason<'a> {
    /// The client was checked against the brokers in its file, but may connect to others.
    OtherBrokers,
    /// The release is a guess, and the setting suggests an older one.
    RemovedSetting,
    /// The release is a guess, and this equally likely release accepts the settings.
    AcceptedBy(Version),
    /// The release is a guess, and this other release does not have the error. The message describes the problem
    /// that the settings cause there instead, if any.
    NoErrorOn(Version, Option<&'a str>),
    /// The client's release is newer than any known one, so it may have a key that is unknown here.
    NewerRelease,
    /// A source file may set the missing key.
    SetInCode { key: &'a str, path: &'a str },
    /// Source code names the ignored key, and may read it.
    KeyInCode,
    /// A file of the project gives the JVM a login.
    LoginInFile { path: &'a str },
    /// The workloads that run the client set the security protocol. This is the manifest of one.
    ProtocolInWorkload { path: &'a str },
    /// The security protocol is only the fallback of a variable, which a deployment may set.
    ProtocolIsFallback,
    /// Only a start without a profile lacks the setting, and this profile for production supplies it.
    SetInProduction { profile: &'a str },
    /// The limits that a pause reaches are only assumed, or those of a consumer that may not be the input.
    UncertainLimit,
    /// A fragment does not have the finding if it is loaded after its bases.
    OnlyWithoutBases,
    /// The finding rests on a setting that the client is not known to get.
    SecondReading,
}

impl Violation {
    pub(crate) fn new(finding: Finding, evidence: EvidenceLevel) -> Self {
        let advice = Advice::of_plain(&finding);
        Self { finding, advice, evidence, client: 0, shortfall: None, lowered: None, corrections: Vec::new() }
    }

    /// Whether this asks for a release although the client is in doubt too, so that an answer would settle nothing.
    pub(crate) fn is_needless_question(&self) -> bool {
        let is_lowered_to_info = self.lowered.is_some() && self.finding.severity == Severity::Info;
        PolicyFlag::AsksForRelease.applies_to(&self.finding)
            && (self.evidence != EvidenceLevel::Observed || is_lowered_to_info)
    }

    /// Adds a clause to the help.
    pub(crate) fn advise(&mut self, clause: Clause) {
        self.advice.add(clause, &mut self.finding);
    }

    pub(crate) fn replace_advice(&mut self, advice: Advice) {
        advice.write_to(&mut self.finding);
        self.advice = advice;
    }

    /// Caps the severity according to `reason` and, for most reasons, explains it in the message or the help.
    pub(crate) fn downgrade(&mut self, reason: DowngradeReason<'_>) {
        let finding = &mut self.finding;
        let (highest, cause) = reason.severity_limit(finding);
        if finding.severity > highest {
            finding.severity = highest;
            self.lowered = Some(cause);
        }

        // The edit is right only on the guessed release, and may break the client on the real one.
        if matches!(reason, DowngradeReason::AcceptedBy(_) | DowngradeReason::RemovedSetting) {
            finding.fix = None;
        }

        let affected = || text::format_releases(finding.clients, VersionSet::ALL);
        match reason {
            DowngradeReason::AcceptedBy(other) | DowngradeReason::NoErrorOn(other, None) => {
                finding.message = format!("{} (on {}, not on {other})", finding.message, affected());
            }
            DowngradeReason::NoErrorOn(other, Some(instead)) => {
                let subject = finding.message.split(' ').next().filter(|word| word.contains('='));
                finding.message = match subject.and_then(|word| Some((word, instead.strip_prefix(word)?))) {
                    // The label and the help give the cause, so the message only compares the results.
                    Some((setting, rest))
                        if finding.outcome == Outcome::RefusesToStart && finding.label.is_some() =>
                    {
                        let effect = rest.split(": ").next().unwrap_or(rest);
                        format!("{setting} prevents start-up on {}; on {other}, it{effect}", affected())
                    }
                    Some((_, rest)) => {
                        format!("on {}, {}; on {other}, it{rest}", affected(), finding.message)
                    }
                    None => format!("on {}, {}; on {other}, {instead}", affected(), finding.message),
                };
            }
            DowngradeReason::NewerRelease => {
                finding.message = format!("{} (unless the newer release has it)", finding.message);
                finding.fix = None;
            }
            DowngradeReason::SetInCode { key, path } => {
                finding.fix = None;
                self.replace_advice(Advice::new(format!("check that {path} sets {key} for this client")));
                self.corrections.clear();
            }
            DowngradeReason::LoginInFile { path } => {
                self.replace_advice(Advice::new(format!(
                    "check that this client gets its login through {path}"
                )));
            }
            DowngradeReason::ProtocolInWorkload { path } => {
                finding.fix = None;
                self.replace_advice(Advice::new(format!(
                    "{path} sets security.protocol; set it wherever else this client needs it"
                )));
            }
            DowngradeReason::ProtocolIsFallback => {
                self.replace_advice(Advice::new(
                    "check that each deployment replaces the fallback of security.protocol",
                ));
            }
            DowngradeReason::SetInProduction { profile } => {
                self.advise(Clause::Note(format!(
                    "the profile {profile} sets it, but a start without a profile lacks it"
                )));
            }
            DowngradeReason::OnlyWithoutBases => {
                finding.fix = None;
                self.replace_advice(Advice::new(
                    "if other files are loaded first, declare them in [[properties]]",
                ));
                self.corrections.clear();
            }
            DowngradeReason::SecondReading => finding.fix = None,
            DowngradeReason::OtherBrokers
            | DowngradeReason::RemovedSetting
            | DowngradeReason::KeyInCode
            | DowngradeReason::UncertainLimit => {}
        }
    }
}

impl DowngradeReason<'_> {
    /// Returns the highest severity that `finding` may keep, and the reason that `-v` prints.
    fn severity_limit(self, finding: &Finding) -> (Severity, &'static str) {
        let guessed = "the release is assumed";
        let newer = "the release is newer than any known one";
        match self {
            Self::OtherBrokers => (Severity::Warning, "the client may use other brokers"),
            Self::NoErrorOn(..) => (Severity::Warning, guessed),
            // A key that resembles a known one is still more likely to be a mistake than new.
            Self::NewerRelease if PolicyFlag::MisnamedKey.applies_to(finding) => (Severity::Warning, newer),
            Self::NewerRelease => (Severity::Info, newer),
            Self::RemovedSetting | Self::AcceptedBy(_) => (Severity::Info, guessed),
            Self::SetInCode { .. } => (Severity::Info, "source code uses the key"),
            Self::KeyInCode => (Severity::Info, "source code may read the key"),
            Self::LoginInFile { .. } => (Severity::Info, "the project has a JAAS file"),
            Self::ProtocolInWorkload { .. } => (Severity::Info, "a workload sets the protocol"),
            Self::ProtocolIsFallback => (Severity::Info, "the protocol is a fallback"),
            Self::SetInProduction { .. } => (Severity::Info, "a production profile has the setting"),
            Self::OnlyWithoutBases => (Severity::Info, "a file that may be loaded first ends the finding"),
            Self::SecondReading => (Severity::Warning, "the client may not get these settings"),
            Self::UncertainLimit => (Severity::Info, "the client is not known to have these limits"),
        }
    }
}
