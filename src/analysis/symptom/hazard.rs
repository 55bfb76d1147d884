//! Finds the lines that put records at risk although a client has its guarantees.

use std::path::Path;

use super::{
    catalog::symptoms,
    exposure::{Exposure, Risk, Statement, Subject},
    pattern::to_dotted,
};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        report::Report,
        rows::ListedClient,
        rule::rule,
    },
    base::source::FileSpan,
    input::client::{Client, ClientEntry},
    kafka::{DeliveryUse, Role},
};

/// Framework settings that can drop records: the end of the key, parts of its harmless values, and the role.
const SKIPPING: [(&str, &[&str], Role); 7] = [
    ("deserialization.exception.handler", &["logandfail"], Role::Consumer),
    ("processing.exception.handler", &["logandfail"], Role::Consumer),
    ("production.exception.handler", &[".defaultproduction"], Role::Producer),
    ("timestamp.extractor", &["failoninvalid", "timeoninvalid", "wallclock"], Role::Consumer),
    ("failure.strategy", &["fail", "dead-letter-queue"], Role::Consumer),
    ("errors.tolerance", &["none"], Role::Consumer),
    ("errors.tolerance", &["none"], Role::Producer),
];

/// A finding or a framework setting that rules out a "no" for the clients of its service.
pub(crate) struct Hazard {
    path: String,
    line: Option<usize>,
    /// The roles of the affected clients. Empty for all.
    roles: Vec<Role>,
    risk: Risk,
    text: String,
}

impl Hazard {
    pub(crate) fn find_all(findings: &[Finding], report: &Report) -> Vec<Self> {
        let documents = report.files.iter().map(|file| &*file.parsed);
        let entries =
            documents.flat_map(|file| file.parts().iter().chain([file.whole()])).flat_map(Client::entries);
        let mut hazards: Vec<_> = entries.flat_map(|entry| Self::of_entry(&entry)).collect();

        for finding in findings {
            let source = report.file(finding.file).parsed.source();
            let title = rule(finding.rule).map_or("", |rule| rule.title);
            let roles =
                [Role::Producer, Role::Consumer].into_iter().filter(|role| finding.roles.contains(role));
            for risk in risks_of(finding) {
                hazards.push(Self {
                    path: source.name().into(),
                    line: finding.at.as_ref().map(FileSpan::line),
                    roles: roles.clone().collect(),
                    risk,
                    text: format!("this service has the finding {} ({title})", finding.rule),
                });
            }
        }
        hazards
    }

    fn of_entry(entry: &ClientEntry<'_>) -> Vec<Self> {
        let key = to_dotted(entry.key);
        let value = entry.known_value().unwrap_or_default().trim().to_lowercase();
        let loss = |role: Role, text: String| Self {
            path: entry.source().name().into(),
            line: Some(entry.line),
            roles: vec![role],
            risk: Risk::Lose,
            text,
        };

        let mut hazards = Vec::new();
        for (end, harmless, role) in SKIPPING {
            if key.ends_with(end) && !harmless.iter().any(|part| value.contains(part)) {
                let text = format!("this {} may skip a record that fails", end.replace('.', " "));
                hazards.push(loss(role, text));
            }
        }

        let is_for_own_topics = key.strip_suffix("replication.factor").is_some_and(|prefix| {
            !["topic.", "log.", "storage.", "default."].iter().any(|other| prefix.ends_with(other))
        });
        if is_for_own_topics && value == "1" {
            let text = "a topic that is created with replication.factor=1 is lost with its broker's disk";
            hazards.push(loss(Role::Producer, text.into()));
        }
        hazards
    }

    /// Adds an unknown answer to the clients of the services whose files are nearest to the hazard.
    pub(crate) fn apply(&self, clients: &mut [(ListedClient, Vec<Statement>)]) {
        let shared_depth = |row: &ListedClient| {
            Path::new(&row.path)
                .iter()
                .zip(Path::new(&self.path))
                .take_while(|(of_client, of_hazard)| of_client == of_hazard)
                .count()
        };
        let deepest = clients.iter().map(|(row, _)| shared_depth(row)).max();
        let nearest = clients.iter().filter(|(row, _)| Some(shared_depth(row)) == deepest);
        let services: Vec<_> = nearest.map(|(row, _)| row.identity.service.clone()).collect();

        for (row, statements) in clients {
            let has_role = row.role.is_some_and(|role| self.roles.is_empty() || self.roles.contains(&role));
            if has_role && services.contains(&row.identity.service) {
                statements.push(Statement {
                    subject: Subject::Risk(self.risk),
                    exposure: Exposure::Unknown,
                    location: self
                        .line
                        .map_or_else(|| self.path.clone(), |line| format!("{}:{line}", self.path)),
                    is_written: self.line.is_some(),
                    cites_default: false,
                    text: self.text.clone(),
                });
            }
        }
    }
}

/// Returns the risks that a finding bears on, unless each client's own guarantees already account for it.
fn risks_of(finding: &Finding) -> Vec<Risk> {
    if finding.severity == Severity::Info {
        return Vec::new();
    }

    let mut risks = Vec::new();
    let is_assessed = finding.keys.iter().any(|key| DeliveryUse::Assessed.may_be_named(&to_dotted(key)));
    if !is_assessed {
        let linked = symptoms().iter().filter(|symptom| symptom.rules.iter().any(|id| id == finding.rule));
        risks.extend(linked.filter_map(|symptom| symptom.risk));
    }
    if finding.outcome == Outcome::FailsLater {
        risks.push(Risk::Lose);
    }
    risks
}
