//! The rows and totals that every format shows.

use std::collections::{HashMap, HashSet};

use super::{
    cells::{Tone, distinct_clients, library_and_release},
    merge::merge_profiles,
};
use crate::{
    analysis::{
        finding::Finding,
        report::{Report, SecretsCache},
        rows::{ListedClient, ListedGuarantee},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        text::{pluralize, yes_no_unknown},
    },
    engine::check::queries::{
        audit::Audit,
        compliance::{PolicyStatus, Standing},
    },
    input::client::EvidenceLevel,
    kafka::{DeliveryGuarantee, KeyId, Role, key, redacted},
};

/// The kinds of client, each with its noun.
const KINDS: [(Option<Role>, &str); 3] =
    [(Some(Role::Producer), "producer"), (Some(Role::Consumer), "consumer"), (None, "unchecked client")];

/// The explanation of the mark for a guessed release.
pub(super) const ASSUMED_LEGEND: &str = "yes* depends on a default of the assumed release.";

/// The explanation of the mark for a written answer.
pub(super) const WRITTEN_LEGEND: &str = "An answer in brackets is not proved. It is what the repository says, and an outside source can override it.";

/// The reason why an excluded file makes a client excepted.
pub(super) const EXCLUDED_SHORTFALL: &str = "a requirement is not met or not proved with this excluded file";

/// The clients of a run under its policy.
pub(crate) struct ClientReport {
    /// The check. Its clients have moved to `rows`.
    pub(super) audit: Audit,
    /// All rows, sorted by path.
    pub(super) rows: Vec<Row>,
    /// The requirement findings that belong to no row, such as a glob that selects nothing.
    pub(super) other_findings: Vec<PolicyFinding>,
    pub(super) totals: Vec<Total>,
    /// The numbers of clients, such as `3 producers, 1 idempotent; 2 consumers.`
    pub(super) counts: String,
    pub(super) has_policy: bool,
    pub(super) shows_only_failing: bool,
}

/// A client in those of its environments that have equal guarantees.
pub(super) struct Row {
    pub(super) client: ListedClient,
    pub(super) standing: Standing,
    pub(super) findings: Vec<PolicyFinding>,
}

/// A reason why a requirement is not met or not proved, with secrets hidden.
pub(super) struct PolicyFinding {
    pub(super) status: PolicyStatus,
    pub(super) place: String,
    pub(super) message: String,
}

/// The reason for some of a row's cells.
pub(super) struct Cause<'a> {
    pub(super) guarantees: Vec<DeliveryGuarantee>,
    pub(super) because: &'a str,
    /// The path and line of the deciding setting, if a file has it.
    pub(super) line: Option<(&'a str, usize)>,
}

/// The statuses of the clients of one kind. A client has the worst status of its rows.
pub(super) struct Total {
    pub(super) role: Option<Role>,
    noun: &'static str,
    statuses: Vec<PolicyStatus>,
}

impl ClientReport {
    /// Builds the report. `shows_only_failing` hides rows, but does not change the totals.
    pub(crate) fn new(mut audit: Audit, shows_only_failing: bool) -> Self {
        let mut clients = merge_profiles(std::mem::take(&mut audit.clients));
        let report = &audit.report;
        let counts = format_counts(&clients);
        let mut secrets = SecretsCache::new(report);
        hide_secrets(&mut clients, report, &mut secrets);

        let mut describe = |index: usize| {
            let finding = &report.findings[index];
            let status = PolicyStatus::of_finding(finding)?;
            let message = secrets.file(finding.file).scrub(&finding.message.to_string()).into();
            Some(PolicyFinding { status, place: place_of(finding, report), message })
        };

        let mut rows = Vec::new();
        for client in clients {
            let standing = audit.compliance.of(&client);
            let mut findings: Vec<_> = standing.findings.iter().copied().filter_map(&mut describe).collect();
            if findings.is_empty() && standing.status.is_failing() {
                let cause = client.unread.as_deref().unwrap_or("its release is assumed");
                let message = format!("`ackward check` accepts this client, but {cause}");
                findings.push(PolicyFinding { status: standing.status, place: client.location(), message });
            }
            rows.push(Row { client, standing, findings });
        }

        let in_rows: HashSet<_> = rows.iter().flat_map(|row| &row.standing.findings).collect();
        let other_findings = (0..report.findings.len())
            .filter(|index| !in_rows.contains(index))
            .filter_map(describe)
            .collect();

        let has_policy = audit.has_policy() || rows.iter().any(|row| !row.standing.demands.is_empty());
        let totals = if has_policy {
            KINDS.iter().filter_map(|(role, noun)| Total::of(*role, noun, &rows)).collect()
        } else {
            Vec::new()
        };
        Self { audit, rows, other_findings, totals, counts, has_policy, shows_only_failing }
    }

    /// Returns the rows that pass the filter, sorted by path.
    pub(super) fn shown(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| !self.shows_only_failing || row.standing.status.is_failing())
    }

    /// Returns the rows that pass the filter, sorted by service and client.
    pub(super) fn by_service(&self) -> Vec<&Row> {
        let mut rows: Vec<_> = self.shown().collect();
        rows.sort_by_cached_key(|row| {
            (
                row.service().to_owned(),
                row.client.role,
                row.name(),
                !row.environments().starts_with("default"),
            )
        });
        rows
    }

    /// Returns the title, the guarantees and the rows of each table that has rows.
    pub(super) fn grids(&self) -> Vec<(&'static str, Vec<DeliveryGuarantee>, Vec<&Row>)> {
        let shown_rows = self.by_service();
        let grids =
            KINDS.iter().zip(["Producers", "Consumers", "Clients not checked"]).map(|((role, _), title)| {
                let rows: Vec<_> =
                    shown_rows.iter().copied().filter(|row| row.client.role == *role).collect();
                (title, role.iter().copied().flat_map(DeliveryGuarantee::for_role).collect(), rows)
            });
        grids.filter(|(.., rows)| !rows.is_empty()).collect()
    }

    /// Returns the tone of a cell. The lack of a guarantee that nobody asks for is not stressed.
    pub(super) fn tone(&self, row: &Row, guarantee: DeliveryGuarantee) -> Tone {
        let is_wanted = if self.has_policy {
            row.standing.demands.contains(&guarantee.name())
        } else {
            !matches!(guarantee, DeliveryGuarantee::Transactional | DeliveryGuarantee::ReadCommitted)
        };
        match row.client.has_guarantee_as_written(guarantee) {
            Some(true) if row.standing.assumed.contains(&guarantee) => Tone::Doubt,
            Some(true) if row.is_only_written(guarantee) => Tone::Written,
            Some(true) => Tone::Good,
            None => Tone::Doubt,
            Some(false) if is_wanted => Tone::Bad,
            Some(false) => Tone::Neutral,
        }
    }

    /// Returns the statements that qualify the totals.
    pub(super) fn caveats(&self) -> Vec<String> {
        let others = self.other_findings.len();
        let caveats = [
            (others > 0).then(|| {
                format!("The policy also has {} outside these clients.", pluralize(others, "finding"))
            }),
            (!self.audit.is_complete)
                .then(|| "Some input could not be read, so clients may be missing.".into()),
            self.shows_only_failing
                .then(|| "Only the clients that fail the policy or are not proved are listed.".into()),
        ];
        caveats.into_iter().flatten().collect()
    }
}

impl Row {
    pub(super) fn has_named_environment(&self) -> bool {
        self.client.environments != ["default"]
    }

    pub(super) fn service(&self) -> &str {
        &self.client.identity.service
    }

    /// Returns the client's name as in its id, or its role if it has none.
    pub(super) fn name(&self) -> String {
        let id = self.client.id();
        let after_service = id.get(self.service().len() + 1..).unwrap_or_default();
        let name = match after_service.split_once('/') {
            Some((_, name)) => name,
            None if self.client.role.is_some() => after_service,
            // The id of a client without a role has a word in its place, which is no name.
            None => "client",
        };
        match self.client.evidence {
            EvidenceLevel::Observed => name.into(),
            evidence => format!("{name} ({})", evidence.name()),
        }
    }

    pub(super) fn environments(&self) -> String {
        self.client.environments.join(", ")
    }

    /// Formats the library and its release, and says if that is assumed.
    pub(super) fn release(&self) -> Option<String> {
        let mark = if self.client.is_release_assumed { " (assumed)" } else { "" };
        library_and_release(self.client.releases)
            .map(|(library, release)| format!("{library} {release}{mark}"))
    }

    /// Formats the proved answer or, in brackets, the written one.
    pub(super) fn answer(&self, guarantee: DeliveryGuarantee) -> String {
        let mark = if self.standing.assumed.contains(&guarantee) { "*" } else { "" };
        let answer = yes_no_unknown(self.client.has_guarantee_as_written(guarantee));
        if self.is_only_written(guarantee) { format!("({answer}{mark})") } else { format!("{answer}{mark}") }
    }

    /// Whether a guarantee has a written answer but no proved one.
    pub(super) fn is_only_written(&self, guarantee: DeliveryGuarantee) -> bool {
        self.client.answers(guarantee).only_written().is_some()
    }

    /// Names the outside sources, if the row has an answer that is only written.
    pub(super) fn describe_outside_sources(&self) -> Option<String> {
        let has_written = self.client.guarantees.iter().any(|cell| self.is_only_written(cell.guarantee));
        let sources = self.client.outside_sources.iter().map(|source| &*source.cause);
        has_written.then(|| format!("as written: {}", sources.collect::<Vec<_>>().join("; ")))
    }

    /// Whether a `yes` or a required setting depends on a key, which may have a framework's prefix.
    pub(super) fn relies_on(&self, key: &str) -> bool {
        let mut provided =
            self.client.guarantees.iter().filter(|cell| cell.as_written().answer.holds == Some(true));
        self.is_processing_guarantee(key)
            || self.standing.demands.contains(&without_prefix(key))
            || provided.any(|cell| self.depends_on(cell.guarantee, key))
    }

    fn is_processing_guarantee(&self, key: &str) -> bool {
        without_prefix(key) == "processing.guarantee" && self.client.inner.is_some()
    }

    fn depends_on(&self, guarantee: DeliveryGuarantee, key: &str) -> bool {
        let keys = KeyId::named_in_any_family(without_prefix(key));
        self.is_processing_guarantee(key)
            || keys.flat_map(|id| [id, id.java_or_self()]).any(|id| guarantee.keys().contains(&id))
    }

    /// Describes the declared values that a `yes` rests on. Empty for any other answer.
    pub(super) fn declared_basis(&self, guarantee: DeliveryGuarantee) -> Vec<String> {
        let declared = &self.client.project_facts;
        let cells: Vec<_> = self.cells().filter(|cell| cell.guarantee == guarantee).collect();
        if cells.is_empty() || cells.iter().any(|cell| cell.answer.holds != Some(true)) {
            return Vec::new();
        }

        let settings = declared.settings.iter().filter(|setting| self.depends_on(guarantee, &setting.key));
        let mut basis = sorted_unique(settings.map(|setting| {
            let (path, line, _) = &setting.variable;
            format!("the value of {} is declared in {path}:{line}", setting.key)
        }));
        if declared.is_complete {
            basis.push("the files are declared complete".into());
        }
        basis
    }

    /// Returns the written answers of all of the row's environments.
    fn cells(&self) -> impl Iterator<Item = &ListedGuarantee> {
        self.client.guarantees.iter().chain(&self.client.merged_guarantees).map(ListedGuarantee::as_written)
    }

    /// Returns the distinct causes of the missing and unknown guarantees.
    pub(super) fn causes(&self) -> Vec<Cause<'_>> {
        Cause::of(self.cells().filter(|cell| cell.answer.holds != Some(true)))
    }

    /// Returns the distinct causes of all answers.
    pub(super) fn evidence(&self) -> Vec<Cause<'_>> {
        Cause::of(self.cells())
    }

    /// Formats each cause, as in `acks-all, idempotent: acks=1 (line 2)`.
    pub(super) fn describe_causes(&self) -> Vec<String> {
        let describe = |Cause { guarantees, because, line }| {
            let names = guarantees.iter().map(|guarantee| guarantee.name()).collect::<Vec<_>>().join(", ");
            match line {
                Some((path, line)) if path == self.client.path => format!("{names}: {because} (line {line})"),
                Some((path, line)) => format!("{names}: {because} ({path}:{line})"),
                None => format!("{names}: {because}"),
            }
        };
        self.causes().into_iter().map(describe).collect()
    }
}

impl<'a> Cause<'a> {
    fn of(cells: impl Iterator<Item = &'a ListedGuarantee>) -> Vec<Self> {
        let mut causes: Vec<Self> = Vec::new();
        for listed in cells {
            let because = listed.answer.because.as_str();
            let line = listed.location.as_ref().map(|(path, _, line)| (path.as_str(), *line));
            match causes.iter_mut().find(|cause| (cause.because, cause.line) == (because, line)) {
                Some(cause) if cause.guarantees.contains(&listed.guarantee) => {}
                Some(cause) => cause.guarantees.push(listed.guarantee),
                None => causes.push(Self { guarantees: vec![listed.guarantee], because, line }),
            }
        }
        causes
    }
}

/// Removes a framework's prefix from a client's key.
fn without_prefix(key: &str) -> &str {
    ["producer.", "consumer.", "override."]
        .iter()
        .fold(key, |key, prefix| key.split_once(prefix).map_or(key, |(_, rest)| rest))
}

impl Total {
    fn of(role: Option<Role>, noun: &'static str, rows: &[Row]) -> Option<Self> {
        let kind = |row: &Row| {
            let client_role = row.client.role.or(row.client.unread_role);
            client_role.filter(|role| matches!(role, Role::Producer | Role::Consumer))
        };
        let rows =
            rows.iter().filter(|row| kind(row) == role).map(|row| (row.client.id(), row.standing.status));
        let statuses: Vec<_> =
            group_by_key(rows).into_iter().filter_map(|(_, of_client)| of_client.into_iter().max()).collect();
        (!statuses.is_empty()).then_some(Self { role, noun, statuses })
    }

    pub(super) fn count(&self, status: PolicyStatus) -> usize {
        self.statuses.iter().filter(|client_status| **client_status == status).count()
    }

    /// Returns a statement such as `19 of 21 producers meet the policy`.
    pub(super) fn headline(&self) -> String {
        let noun = self.noun;
        let meeting = self.count(PolicyStatus::Meets);
        match self.statuses.len() - self.count(PolicyStatus::NotInScope) {
            0 => format!("No {noun} is subject to the policy"),
            1 => format!("{meeting} of 1 {noun} meets the policy"),
            in_scope => format!("{meeting} of {in_scope} {noun}s meet the policy"),
        }
    }

    /// Counts the clients that do not meet the policy, as in `1 failing` and `2 excepted`.
    pub(super) fn remainder(&self) -> Vec<(Tone, String)> {
        let is_subject = self.count(PolicyStatus::NotInScope) < self.statuses.len();
        let labels = [
            (PolicyStatus::MeetsAsWritten, "more as written"),
            (PolicyStatus::Fails, "failing"),
            (PolicyStatus::Unproved, "not proved"),
            (PolicyStatus::NotEnforced, "not enforced"),
            (PolicyStatus::InBaseline, "in the baseline"),
            (PolicyStatus::Excepted, "excepted"),
            (PolicyStatus::NotInScope, if is_subject { "more not in scope" } else { "not in scope" }),
        ];
        let present = labels.into_iter().filter(|(status, _)| self.count(*status) > 0);
        present.map(|(status, label)| (status.into(), format!("{} {label}", self.count(status)))).collect()
    }
}

/// Formats a finding's location as `path:line`.
pub(super) fn place_of(finding: &Finding, report: &Report) -> String {
    let path = report.file(finding.file).source().name();
    report.position(finding).map_or_else(|| path.into(), |at| format!("{path}:{}", at.line))
}

/// Hides the secrets of a file in the reasons that quote its values, and one that has slipped into a group.
fn hide_secrets(clients: &mut [ListedClient], report: &Report, secrets: &mut SecretsCache<'_>) {
    let ids: HashMap<_, _> = report.files.with_ids().map(|(id, file)| (file.source().name(), id)).collect();
    let mut hide = |listed: &mut ListedGuarantee| {
        if let Some(id) = listed.location.as_ref().and_then(|(path, ..)| ids.get(path.as_str())) {
            listed.answer.because = secrets.file(*id).scrub(&listed.answer.because).into();
        }
    };

    for row in clients {
        if let Some(group) = &mut row.group {
            *group = redacted(key::GROUP_ID.name(), group).into_owned();
        }
        for listed in row.guarantees.iter_mut().chain(&mut row.merged_guarantees) {
            listed.for_each_answer(&mut hide);
        }
    }
}

fn format_counts(rows: &[ListedClient]) -> String {
    if rows.is_empty() {
        return "No producer or consumer was found.".into();
    }

    let clients = distinct_clients(rows);
    let counts = KINDS.iter().filter_map(|(role, noun)| {
        let of_kind = || clients.iter().filter(|client| client.role == *role);
        let count = of_kind().count();
        if count == 0 {
            return None;
        }

        Some(match role {
            Some(Role::Producer) => {
                let idempotent = of_kind().filter(|client| {
                    client.has_guarantee(DeliveryGuarantee::Idempotent) == Some(true)
                        && !client.is_idempotence_assumed()
                });
                format!("{}, {} idempotent", pluralize(count, noun), idempotent.count())
            }
            Some(_) => pluralize(count, noun),
            None => pluralize(count, "client") + " not checked",
        })
    });
    counts.collect::<Vec<_>>().join("; ") + "."
}
