//! Lowers a finding for a reason outside its client's settings.

use super::{action::Ground, downgrade_reason::DowngradeReason};
use crate::{
    analysis::{
        finding::{Advice, Clause, Finding, Message, Opening, Outcome, Severity, Statement},
        rule::definition::PolicyFlag,
    },
    base::{
        text,
        version::{Version, VersionSet},
    },
};

impl Finding {
    /// Whether this asks for a release although a reason on the closed list would hide the answer.
    pub(crate) fn is_needless_question(&self) -> bool {
        PolicyFlag::AsksForRelease.applies_to(self)
            && self.lowered.is_some()
            && self.severity == Severity::Info
    }

    /// Caps the severity according to `reason` and, for most reasons, explains it in the message or the help.
    pub(crate) fn downgrade(&mut self, reason: DowngradeReason<'_>) {
        let (highest, cause) = reason.severity_limit(self);
        self.lower(highest, cause, Ground::of_project(reason));

        // The edit is right only on the guessed release, and may break the client on the real one.
        if matches!(reason, DowngradeReason::AcceptedBy(_) | DowngradeReason::RemovedSetting) {
            self.fix = None;
        }

        match reason {
            DowngradeReason::AcceptedBy(other) | DowngradeReason::NoErrorOn(other, None) => {
                let affected = text::format_releases(self.releases, VersionSet::ALL);
                self.message.remark(format!("on {affected}, not on {other}"));
            }
            DowngradeReason::NoErrorOn(other, Some(instead)) => self.compare_with_release(other, instead),
            DowngradeReason::NewerRelease => {
                self.message.remark("unless the newer release has it".into());
                self.fix = None;
            }
            DowngradeReason::SetInCode { key, path } => {
                self.fix = None;
                self.advice = Advice::new(format!("check that {path} sets {key} for this client"));
                self.corrections.clear();
            }
            DowngradeReason::AddressOfAbsentCode => {
                self.fix = None;
                self.advice = Advice::new("check that the application's code reads this key");
                self.corrections.clear();
            }
            DowngradeReason::LoginInFile { path } => {
                self.advice = Advice::new(format!("check that this client gets its login through {path}"));
            }
            DowngradeReason::ProtocolInWorkload { path } => {
                self.fix = None;
                self.advice = Advice::new(format!(
                    "{path} sets security.protocol; set it wherever else this client needs it"
                ));
            }
            DowngradeReason::ProtocolIsFallback => {
                self.advice =
                    Advice::new("check that each deployment replaces the fallback of security.protocol");
            }
            DowngradeReason::SetInProduction { profile } => {
                self.advise(Clause::Note(format!(
                    "the profile {profile} sets it, but a start without a profile lacks it"
                )));
            }
            DowngradeReason::SecondReading => self.fix = None,
            DowngradeReason::OtherBrokers
            | DowngradeReason::RemovedSetting
            | DowngradeReason::KeyInCode
            | DowngradeReason::OtherLibrary
            | DowngradeReason::UncertainLimit => {}
        }
    }

    /// Adds to the message that the release `other` has the problem `instead`.
    fn compare_with_release(&mut self, other: Version, instead: &Message) {
        let affected = text::format_releases(self.releases, VersionSet::ALL);
        let own = self.message.setting_and_effect().map(|(setting, _)| setting);
        let Some((setting, effect)) =
            instead.setting_and_effect().filter(|(setting, _)| own == Some(setting))
        else {
            return self.message.restate(|text| format!("on {affected}, {text}; on {other}, {instead}"));
        };

        if self.outcome == Outcome::RefusesToStart && self.label.is_some() {
            // The label and the help give the cause, so the message only compares the results.
            let result = effect.split(": ").next().unwrap_or(effect);
            self.message = Message::from(Statement {
                text: format!("{setting} prevents start-up on {affected}; on {other}, it {result}"),
                opening: Some(Opening::Subject(setting.into())),
            });
        } else {
            self.message.restate(|text| format!("on {affected}, {text}; on {other}, it {effect}"));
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
            Self::AddressOfAbsentCode => (Severity::Info, "code outside the project may read the key"),
            Self::LoginInFile { .. } => (Severity::Info, "the project has a JAAS file"),
            Self::ProtocolInWorkload { .. } => (Severity::Info, "a workload sets the protocol"),
            Self::ProtocolIsFallback => (Severity::Info, "the protocol is a fallback"),
            Self::SetInProduction { .. } => (Severity::Info, "a production profile has the setting"),
            Self::SecondReading => (Severity::Warning, "the client may not get these settings"),
            Self::OtherLibrary => (Severity::Info, "the project names only another library"),
            Self::UncertainLimit => (Severity::Info, "the client is not known to have these limits"),
        }
    }
}
