//! Resolves the clients of a file for the inventory of guarantees and for requirements.

use super::{
    clients::{ListedClient, PlaceholderDefault, join_names},
    connection::Connection,
    deciding_lines::{DecidingLines, id_entries},
    listed_guarantee::ListedGuarantee,
    values::ClientValues,
};
use crate::{
    analysis::{
        finding::ClientKey,
        rule::{FileTarget, input::RuleInput, options::Options, policy, project_facts::ProjectFacts},
    },
    base::{
        hash::stable_hash,
        sort::sorted_unique,
        source::{FileSpan, Span},
        version::{Version, VersionSet},
    },
    input::client::{Client, EvidenceLevel, LayeredClient},
    kafka::{DeliveryGuarantee, Role, Value, key},
    model::{
        effective::{Setting, StartupVerdict},
        framework::FrameworkClientName,
        resolve::{ClientConfig, ResolvedClient},
    },
};

/// The fields of a [`ListedClient`] that a caller needs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowDetail {
    /// Enough to show or count the row. Its `lines`, `connection`, `own_ids`, `settings_hash` and `distinctive_settings` stay empty.
    Guarantees,
    /// All fields but `values`, for comparing revisions or sizing a transaction timeout.
    Full,
    /// All fields, for listing the values that a change affects.
    Values,
}

/// Parts of the keys that describe a cluster or a data format rather than one client.
const COMMON_KEYS: [&str; 6] = ["bootstrap", "sasl.", "schema.", "security.", "serializer", "ssl."];

/// The reason reported for a file whose keys are valid for every kind of client.
pub(super) const UNKNOWN_ROLE: &str = "no setting shows whether it is a producer or a consumer";

impl ListedClient {
    /// Fills in the fields that only [`RowDetail::Full`] has.
    fn add_full_detail(&mut self, client: &ResolvedClient<'_>, written: Option<&ResolvedClient<'_>>) {
        let mut sum = 0_u64;
        for entry in client.configured.entries() {
            let hash = stable_hash((entry.key, entry.marked_value()));
            sum = sum.wrapping_add(hash);
            let is_common = !entry.has_text() || COMMON_KEYS.iter().any(|part| entry.key.contains(part));
            if !is_common {
                self.distinctive_settings.push(hash);
            }
        }
        self.settings_hash = Some(sum);

        self.own_ids =
            id_entries(client).filter_map(|entry| Some(entry.known_value()?.trim().into())).collect();
        self.lines = DecidingLines::of(client, written);
    }

    /// Merges in the same client as resolved on another release. A guarantee that differs between releases
    /// becomes unknown.
    fn add_release(
        &mut self,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
        written: Option<&ResolvedClient<'_>>,
    ) {
        let version = client.effective.version;
        self.releases = self.releases.union(VersionSet::one(version));
        self.failing_on = self.failing_on.union(release_if_failing(client));
        self.failing_line = self.failing_line.take().or_else(|| failing_line(client));
        if let Some(values) = &mut self.values {
            values.merge(&ClientValues::of(config, client));
        }
        for cell in &mut self.guarantees {
            cell.add_release(config, client, written);
        }
    }
}

/// Returns whether a client's settings make it transactional, and its timeout.
fn transaction_facts(ResolvedClient { effective, .. }: &ResolvedClient<'_>) -> (bool, Option<i64>) {
    let has_withdrawn_id = effective.withdrawn.contains(&DeliveryGuarantee::Transactional)
        && effective.value(key::TRANSACTIONAL_ID) != Some(&Value::Null);
    let has_id = effective.guarantees.transactional == Some(true) || has_withdrawn_id;
    (has_id, effective.certain_value(key::TRANSACTION_TIMEOUT_MS).and_then(Value::as_number))
}

fn release_if_failing(client: &ResolvedClient<'_>) -> VersionSet {
    let fails = client.effective.construction().verdict == StartupVerdict::Refuses;
    fails.then_some(client.effective.version).into_iter().collect()
}

/// Returns the line of the setting that is certain to stop a client.
fn failing_line(client: &ResolvedClient<'_>) -> Option<FileSpan> {
    let construction = client.effective.construction();
    if construction.verdict != StartupVerdict::Refuses {
        return None;
    }

    let entry = client.entry(construction.refusal.as_ref()?.key?)?;
    (entry.has_text()).then(|| entry.into())
}

/// One client of a file, with the configurations to resolve for it.
pub(super) struct ResolvablePart<'a> {
    path: &'a str,
    pub(super) index: usize,
    pub(super) input: RuleInput<'a>,
    pub(super) configs: Vec<ClientConfig<'a>>,
}

impl<'a> ResolvablePart<'a> {
    pub(super) fn all(target: &FileTarget<'a>, options: &Options) -> Vec<Self> {
        let file = target.subject;
        let mut configs = ClientConfig::all(file.parsed, file.classification, options.complete).into_iter();
        let parts = target.clients().enumerate().filter_map(|(index, part)| {
            let count = configs.as_slice().iter().take_while(|config| config.part == index).count();
            let configs = configs.by_ref().take(count).collect();
            Some(Self {
                path: file.parsed.source().name(),
                index,
                input: RuleInput::of(&part.with_declared_releases(options), options)?,
                configs,
            })
        });
        parts.collect()
    }

    /// Whether the kind of client that reads this part is unknown. This is never so for an application
    /// framework, which creates every kind.
    pub(super) fn has_unknown_role(&self) -> bool {
        self.input.is_undecided
            && !self.input.is_application()
            && self.input.client.layered().is_none_or(|client| !client.is_unused)
    }

    /// Returns the key of one of the part's clients, or of the whole part if its role is unknown.
    pub(super) fn key(&self, client: Option<&ResolvedClient<'_>>) -> ClientKey {
        let path = self.path.to_owned();
        let part = self.index;
        match client {
            Some(client) if !self.has_unknown_role() => ClientKey::Read {
                path,
                part,
                role: client.effective.role,
                inner: client.inner.map(|inner| inner.qualified_name()),
            },
            _ => ClientKey::Undecided { path, part },
        }
    }

    /// Calls `visit` for each client that the service creates, on each release, the newest release first.
    pub(super) fn for_each_client(&self, mut visit: impl FnMut(&ClientConfig<'a>, &ResolvedClient<'_>)) {
        let is_hypothetical =
            |client: &LayeredClient| client.code.call.as_ref().is_some_and(|call| call.is_hypothetical);
        if self.input.client.layered().is_some_and(|client| client.is_unused || is_hypothetical(client)) {
            return;
        }

        let is_listed = |inner: FrameworkClientName<'_>| {
            inner.handles_application_records() || inner.writes_dead_letters()
        };
        let releases: Vec<Version> = self.input.java_client_releases(self.input.releases).iter().collect();
        for config in &self.configs {
            for version in releases.iter().rev() {
                for client in &config.resolve_where(is_listed, *version) {
                    visit(config, client);
                }
            }
        }
    }

    /// Returns the span in the part's file that best represents the client with `role`.
    fn client_span(&self, role: Role) -> Option<Span> {
        let client = self.input.client;

        let specific = self.input.entry_specific_to(role).map(|entry| client.entry(entry));
        let spans = specific.into_iter().chain(client.entries()).filter_map(|entry| entry.span_in_own_file());
        let site = client.layered().and_then(|layered| layered.site);
        site.into_iter().chain(spans).find(|span| !span.is_empty())
    }

    /// Gives the row of a part without a role the values that all of its possible clients have.
    fn add_values_of_any_role(&self, row: &mut ListedClient, detail: RowDetail) {
        let mut is_first = true;
        self.for_each_client(|config, client| {
            if std::mem::take(&mut is_first) {
                row.connection = Connection::of(config, client);
            }
            if detail == RowDetail::Values {
                let values = ClientValues::of(config, client);
                match &mut row.values {
                    Some(common) => common.merge(&values),
                    None => row.values = Some(values),
                }
            }
        });
    }

    fn listed_clients(&self, detail: RowDetail) -> Vec<ListedClient> {
        let configured = self.input.client;
        let evidence = policy::client_evidence_level(&self.input);
        if self.has_unknown_role() {
            let mut client = ListedClient::unresolved(
                configured,
                self.client_span(Role::Admin),
                UNKNOWN_ROLE.into(),
                evidence,
            );
            if detail != RowDetail::Guarantees {
                self.add_values_of_any_role(&mut client, detail);
            }
            return vec![ListedClient { keys: vec![self.key(None)], ..client }];
        }

        let mut listed: Vec<ListedClient> = Vec::new();
        self.for_each_client(|config, client| {
            let role = client.effective.role;
            let version = client.effective.version;
            let as_written = config.as_written();
            let written = as_written.as_ref().and_then(|config| config.resolve_client(client.inner, version));

            let mut row = ListedClient::new(configured, self.client_span(role), evidence);
            row.inner = client.inner.map(|inner| inner.qualified_name());
            row.name = row.name.into_iter().chain(row.inner.clone()).reduce(join_names);

            // A client has one row for all of its releases.
            let is_same_client = |other: &ListedClient| other.role == Some(role) && other.name == row.name;
            if let Some(existing) = listed.iter_mut().find(|other| is_same_client(other)) {
                return existing.add_release(config, client, written.as_ref());
            }

            row.guarantees = DeliveryGuarantee::for_role(role)
                .map(|guarantee| ListedGuarantee::new(guarantee, config, client, written.as_ref()))
                .collect();
            row.outside_sources = sorted_unique(config.outside_sources().map(Into::into));
            row.keys.push(self.key(Some(client)));
            row.placeholder_defaults = placeholder_defaults(configured);
            row.declared = configured.layered().and_then(|client| client.declared.clone());
            row.project_facts = ProjectFacts::of(configured);
            if detail != RowDetail::Guarantees {
                row.add_full_detail(client, written.as_ref());
                row.connection = written.as_ref().map_or_else(
                    || Connection::of(config, client),
                    |written| Connection::of(config, written),
                );
            }
            row.values = (detail == RowDetail::Values).then(|| ClientValues::of(config, client));

            row.role = Some(role);
            row.releases = VersionSet::one(version);
            row.failing_on = release_if_failing(client);
            row.failing_line = failing_line(client);
            let group =
                client.effective.setting(key::GROUP_ID).filter(|group| matches!(group.value, Value::Text(_)));
            row.group = group.map(Setting::display_value);

            let reset = |client: &ResolvedClient<'_>| {
                client.effective.setting(key::AUTO_OFFSET_RESET).map(Setting::display_value)
            };
            row.offset_reset = written.as_ref().map_or_else(|| reset(client), reset);
            (row.needs_window, row.transaction_timeout) =
                written.as_ref().map_or_else(|| transaction_facts(client), transaction_facts);

            if !row.guarantees.is_empty() {
                listed.push(row);
            }
        });

        if listed.is_empty() && self.input.is_scala {
            let reason = "it is for the Scala clients".into();
            listed.push(ListedClient::unresolved(
                configured,
                self.client_span(Role::Admin),
                reason,
                evidence,
            ));
        }
        listed
    }
}

fn placeholder_defaults(client: &Client) -> Vec<PlaceholderDefault> {
    let defaults = client.entries().filter_map(|entry| {
        let provenance = entry.setting()?.provenance.as_ref().filter(|provenance| provenance.uses_default)?;

        (client.last(entry.key)?.index == entry.index).then(|| PlaceholderDefault {
            key: entry.key.into(),
            variables: provenance.unset_names.clone(),
            place: format!("{}:{}", entry.source().name(), entry.location().line()),
        })
    });
    defaults.collect()
}

/// Returns the indices of the parts of a file that the finding policy allows edits to.
pub(crate) fn editable_parts(target: &FileTarget<'_>, options: &Options) -> Vec<usize> {
    let parts = ResolvablePart::all(target, options).into_iter();
    let observed = parts.filter(|part| policy::client_evidence_level(&part.input) == EvidenceLevel::Observed);
    observed.map(|part| part.index).collect()
}

/// Calls `visit` with each client of a file on each release, and the index of its part.
pub(crate) fn for_each_resolved_client(
    target: &FileTarget<'_>,
    options: &Options,
    mut visit: impl FnMut(usize, &ResolvedClient<'_>),
) {
    for part in ResolvablePart::all(target, options) {
        part.for_each_client(|_, client| visit(part.index, client));
    }
}

/// Lists the producers and consumers of a file, with their guarantees.
pub(crate) fn list_clients(
    target: &FileTarget<'_>,
    options: &Options,
    detail: RowDetail,
) -> Vec<ListedClient> {
    ResolvablePart::all(target, options)
        .iter()
        .flat_map(|part| {
            part.listed_clients(detail).into_iter().map(|client| ListedClient { part: part.index, ..client })
        })
        .collect()
}
