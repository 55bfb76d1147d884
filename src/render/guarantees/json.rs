//! The JSON of `ackward guarantees`.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    cells::library_and_release,
    model::{ClientReport, PolicyFinding, Row},
};
use crate::{engine::check::queries::compliance::PolicyStatus, kafka::Role};

/// The output of `ackward guarantees --format json`. Later versions may add fields.
#[derive(Serialize, JsonSchema)]
#[schemars(title = "ackward guarantees")]
pub(crate) struct GuaranteesJson<'a> {
    /// The version of this format.
    version: u32,
    clients: Vec<ClientJson<'a>>,
    /// The numbers of clients by role, also those that `--failing` hides. Empty without a requirement.
    policy_totals: Vec<TotalJson>,
    /// The findings of requirements that belong to no client, such as a glob that selects nothing.
    other_policy_findings: Vec<PolicyFindingJson<'a>>,
}

/// The number of clients with each status. A client has the worst status of its rows.
#[derive(Serialize, JsonSchema)]
struct TotalJson {
    /// `producer` or `consumer`. Null for the other unread clients.
    role: Option<&'static str>,
    meets: usize,
    /// The clients that meet the policy only if their outside sources set nothing.
    meets_as_written: usize,
    fails: usize,
    unproved: usize,
    /// The clients that miss only requirements with `enforce = false`.
    not_enforced: usize,
    excepted: usize,
    not_in_scope: usize,
}

#[derive(Serialize, JsonSchema)]
struct PolicyFindingJson<'a> {
    /// `fails`, `unproved` or `not-enforced`.
    policy: &'static str,
    /// The path, followed by `:` and the line if there is one.
    location: &'a str,
    message: &'a str,
}

impl<'a> PolicyFindingJson<'a> {
    fn of(finding: &'a PolicyFinding) -> Self {
        Self { policy: finding.status.name(), location: &finding.place, message: &finding.message }
    }
}

/// A producer, a consumer, or a place that may create one and was not read.
#[derive(Serialize, JsonSchema)]
struct ClientJson<'a> {
    /// The module, workload, connector or lone settings file that the client belongs to.
    service: &'a str,
    /// The service, role and name of the client. Rows for different environments of one client share it.
    id: String,
    /// The profiles, containers and rendered environments in which the client has these guarantees.
    environments: &'a [String],
    /// The file that the client is listed under.
    path: &'a str,
    line: Option<usize>,
    /// The client's bean, channel, binding or service, if it has one.
    name: Option<&'a str>,
    /// `producer` or `consumer`. Null if it is unknown.
    role: Option<&'static str>,
    /// The application profiles under which the client has these guarantees.
    profiles: &'a [String],
    /// The client library. Null if the client was not read.
    library: Option<String>,
    release: Option<String>,
    /// Whether the release is unspecified, so that the newest known one is used.
    release_assumed: bool,
    /// `observed`, `inferred` or `test`.
    evidence: &'static str,
    /// The consumer group, if it is known and the same in all profiles.
    group: Option<&'a str>,
    /// The guarantees of the client's role. Null means unknown.
    guarantees: BTreeMap<&'static str, Option<bool>>,
    /// The guarantees if the outside sources set nothing. They differ from `guarantees` only where that has null.
    as_written: BTreeMap<&'static str, Option<bool>>,
    /// The sources outside the repository that may change the client, such as a Vault import.
    outside_sources: Vec<&'a str>,
    /// Whether the client is certain to fail to start on one of its releases.
    fails_to_start: bool,
    /// The setting that decides each guarantee.
    decided_by: BTreeMap<&'static str, CauseJson<'a>>,
    /// Why the client was not read, and so has no guarantees.
    not_read: Option<&'a str>,
    /// The guarantees that are true, proved or as written, only by a default of the assumed release.
    assumed: Vec<&'static str>,
    /// `meets`, `meets-as-written`, `fails`, `unproved`, `not-enforced`, `excepted` or `not-in-scope`, in the worst of the row's environments.
    policy: &'static str,
    /// The reasons for `fails`, `unproved` and `not-enforced`.
    policy_findings: Vec<PolicyFindingJson<'a>>,
}

#[derive(Serialize, JsonSchema)]
struct CauseJson<'a> {
    key: &'static str,
    /// The file that sets the key. Null for a default.
    path: Option<&'a str>,
    line: Option<usize>,
    because: &'a str,
}

impl<'a> GuaranteesJson<'a> {
    pub(super) fn of(report: &'a ClientReport) -> Self {
        let totals = report.totals.iter().map(|total| TotalJson {
            role: total.role.map(Role::name),
            meets: total.count(PolicyStatus::Meets),
            meets_as_written: total.count(PolicyStatus::MeetsAsWritten),
            fails: total.count(PolicyStatus::Fails),
            unproved: total.count(PolicyStatus::Unproved),
            not_enforced: total.count(PolicyStatus::NotEnforced),
            excepted: total.count(PolicyStatus::Excepted) + total.count(PolicyStatus::InBaseline),
            not_in_scope: total.count(PolicyStatus::NotInScope),
        });
        Self {
            version: 1,
            clients: report.shown().map(ClientJson::of).collect(),
            policy_totals: totals.collect(),
            other_policy_findings: report.other_findings.iter().map(PolicyFindingJson::of).collect(),
        }
    }
}

impl<'a> ClientJson<'a> {
    fn of(Row { client, standing, findings }: &'a Row) -> Self {
        let (library, release) = library_and_release(client.releases).unzip();
        let causes = client.guarantees.iter().map(|listed| {
            let (path, line) = listed.location.as_ref().map(|(path, _, line)| (path.as_str(), *line)).unzip();
            let cause =
                CauseJson { key: listed.answer.key.name(), path, line, because: &listed.answer.because };
            (listed.guarantee.name(), cause)
        });
        let answers = client.guarantees.iter().map(|listed| (listed.guarantee.name(), listed.answer.holds));
        let written_answers = client
            .guarantees
            .iter()
            .map(|listed| (listed.guarantee.name(), listed.as_written().answer.holds));

        Self {
            service: &client.identity.service,
            id: client.id(),
            environments: &client.environments,
            path: &client.path,
            line: client.line,
            name: client.name.as_deref(),
            role: client.role.or(client.unread_role).map(Role::name),
            profiles: &client.profiles,
            library,
            release,
            release_assumed: client.is_release_assumed,
            evidence: client.evidence.name(),
            group: client.group.as_deref(),
            guarantees: answers.collect(),
            as_written: written_answers.collect(),
            outside_sources: client.outside_reasons(),
            fails_to_start: !client.failing_on.is_empty(),
            decided_by: causes.collect(),
            not_read: client.unread.as_deref(),
            assumed: standing.assumed.iter().map(|guarantee| guarantee.name()).collect(),
            policy: standing.status.name(),
            policy_findings: findings.iter().map(PolicyFindingJson::of).collect(),
        }
    }
}
