//! Derives each client's standing under the policy from the findings of a check.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{ClientKey, Finding},
        report::Report,
        rows::ListedClient,
        rule::{Evaluation, Proof},
        suppress::SuppressedBy,
    },
    base::{rule_id, sort::sorted_unique},
    kafka::DeliveryGuarantee,
};

/// A client's status under the requirements. If several statuses apply, the one that is declared last wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum PolicyStatus {
    #[default]
    NotInScope,
    Meets,
    /// It meets a requirement only if its outside sources set nothing.
    MeetsAsWritten,
    /// It misses only requirements that say `enforce = false`.
    NotEnforced,
    /// A comment or `ackward.toml` hides all of its findings.
    Excepted,
    /// A baseline hides one of its findings, perhaps without anyone's approval. JSON and CSV call this `excepted` too.
    #[strum(serialize = "excepted")]
    InBaseline,
    Unproved,
    Fails,
}

impl PolicyStatus {
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    pub(crate) fn is_failing(self) -> bool {
        self >= Self::Unproved
    }

    /// Returns the status that a reported finding gives its clients, if it is about a requirement.
    pub(crate) fn of_finding(finding: &Finding) -> Option<Self> {
        match finding.rule {
            _ if finding.policy.is_unenforced => Some(Self::NotEnforced),
            rule_id::REQUIREMENT_NOT_MET => Some(Self::Fails),
            rule_id::REQUIREMENT_NOT_PROVED => Some(Self::Unproved),
            _ => None,
        }
    }
}

/// A client's status, with the facts behind it.
#[derive(Default)]
pub(crate) struct Standing {
    pub(crate) status: PolicyStatus,
    /// The guarantees and settings that are required of the client.
    pub(crate) demands: Vec<&'static str>,
    /// The indices of its requirement findings in the report.
    pub(crate) findings: Vec<usize>,
    /// The guarantees that hold only if the guessed release is right.
    pub(crate) assumed: Vec<DeliveryGuarantee>,
    /// The excluded files that define an environment in which the client does not meet a requirement.
    pub(crate) excluded_files: Vec<String>,
}

/// The standings of all clients of a run.
pub(crate) struct Compliance {
    clients: HashMap<ClientKey, Standing>,
    /// The excluded files in which a client falls short, by its id.
    excluded_files: HashMap<String, Vec<String>>,
}

impl Compliance {
    pub(crate) fn new(evaluations: Vec<Evaluation>, report: &Report) -> Self {
        let mut clients = HashMap::<ClientKey, Standing>::new();
        let mut excluded_files = HashMap::<_, Vec<_>>::new();
        for Evaluation { demands, assumed, excluded, .. } in evaluations {
            for (id, path) in excluded {
                excluded_files.entry(id).or_default().push(path);
            }
            for (key, demand, proof) in demands {
                let status = match proof {
                    Proof::Proved if matches!(key, ClientKey::Read { .. }) => PolicyStatus::Meets,
                    Proof::AsWritten if matches!(key, ClientKey::Read { .. }) => PolicyStatus::MeetsAsWritten,
                    Proof::Proved | Proof::AsWritten => PolicyStatus::Unproved,
                    // If the report has the finding, the finding's status replaces this one.
                    Proof::Missing => PolicyStatus::Excepted,
                    Proof::Unenforced => PolicyStatus::NotEnforced,
                };
                let standing = clients.entry(key).or_default();
                standing.status = standing.status.max(status);
                standing.demands.push(demand);
            }
            for (key, guarantee) in assumed {
                clients.entry(key).or_default().assumed.push(guarantee);
            }
        }
        for suppressed in
            report.suppressed.iter().filter(|suppressed| suppressed.by == SuppressedBy::Baseline)
        {
            for key in suppressed.finding.clients_falling_short() {
                if let Some(standing) = clients.get_mut(key)
                    && standing.status == PolicyStatus::Excepted
                {
                    standing.status = PolicyStatus::InBaseline;
                }
            }
        }
        for (index, finding) in report.findings.iter().enumerate() {
            let Some(status) = PolicyStatus::of_finding(finding) else { continue };
            for key in finding.clients_falling_short().iter().cloned() {
                let standing = clients.entry(key).or_default();
                standing.status = standing.status.max(status);
                standing.findings.push(index);
            }
        }
        Self { clients, excluded_files }
    }

    /// Combines the standings of all environments and branches in a row.
    pub(crate) fn of(&self, row: &ListedClient) -> Standing {
        let standings = || row.keys.iter().filter_map(|key| self.clients.get(key));
        let is_assumed = |guarantee: &DeliveryGuarantee| {
            standings().any(|standing| standing.assumed.contains(guarantee))
                && row.has_guarantee_as_written(*guarantee) == Some(true)
        };
        let excluded = self.excluded_files.get(&row.id());
        let statuses =
            standings().map(|standing| standing.status).chain(excluded.map(|_| PolicyStatus::Excepted));

        Standing {
            excluded_files: sorted_unique(excluded.into_iter().flatten().cloned()),
            status: statuses.max().unwrap_or_default(),
            demands: sorted_unique(standings().flat_map(|standing| &standing.demands).copied()),
            findings: sorted_unique(standings().flat_map(|standing| &standing.findings).copied()),
            assumed: DeliveryGuarantee::ALL.into_iter().filter(is_assumed).collect(),
        }
    }
}
