//! A row of the inventory: one client with its guarantees.

use std::sync::Arc;

use super::{
    connection::Connection,
    deciding_lines::DecidingLines,
    listed_guarantee::{Answers, ListedGuarantee},
    values::ClientValues,
};
use crate::{
    analysis::{finding::ClientKey, rule::project_facts::ProjectFacts},
    base::{
        source::{FileSpan, Span},
        stage::are_before_production,
        version::VersionSet,
    },
    input::{
        client::{
            Client, ConstructionCall, DeclaredClient, EvidenceLevel, Listener, UnreadSource,
            describe_declared_environments,
        },
        document::ClientIdentity,
        layout::is_source_code,
    },
    kafka::{DeliveryGuarantee, Role},
    model::resolve::Basis,
};

/// An entry in the client inventory: a client with its guarantees, or a location that may create a client but
/// could not be analysed.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct ListedClient {
    pub(crate) identity: Arc<ClientIdentity>,
    /// The keys by which requirements identify the clients that were merged into this entry.
    pub(crate) keys: Vec<ClientKey>,
    /// The client's name within Streams, Connect or MirrorMaker 2.
    pub(crate) inner: Option<String>,
    /// The Compose service or the profiles in which the client has these settings.
    pub(crate) environments: Vec<String>,
    /// Whether this is a module's client as it runs in a container.
    pub(crate) is_deployment: bool,
    /// Whether other rows describe the real client, so that this one is neither shown nor counted.
    pub(crate) is_redundant: bool,
    /// The row of the factory in a library that replaces this default of Spring Boot.
    pub(crate) replacement: Option<Box<Self>>,
    /// The path of the file that the client is listed under.
    pub(crate) path: String,
    /// For a row of a base revision, the path before a rename. `path` is then the current one.
    pub(crate) former_path: Option<String>,
    /// The index of the client's part in its file.
    pub(crate) part: usize,
    /// The span that represents the client in its file.
    pub(crate) span: Option<Span>,
    pub(crate) line: Option<usize>,
    pub(crate) name: Option<String>,
    /// The call that creates the client, if it is built in code.
    pub(crate) call: Option<ConstructionCall>,
    pub(crate) listeners: Vec<Listener>,
    /// A hash of the settings that does not depend on their order or format. `None` for an unread client.
    pub(crate) settings_hash: Option<u64>,
    /// A hash of each written setting, except those that unrelated clients tend to share.
    pub(crate) distinctive_settings: Vec<u64>,
    /// The container or Compose service that sets the client's variables.
    pub(crate) workload: Option<crate::input::client::Workload>,
    /// The comma-separated profiles that the client is specific to. Empty if it exists without a profile.
    pub(crate) profile: String,
    /// All profiles of the application under which the client has these settings.
    pub(crate) profiles: Vec<String>,
    /// Whether the client has these settings if a deployment selects no profile.
    pub(crate) is_default_launch: bool,
    pub(crate) application: Option<String>,
    /// The client's role, or `None` if it could not be analysed.
    pub(crate) role: Option<Role>,
    /// The role of a client that could not be analysed, if it is clear.
    pub(crate) unread_role: Option<Role>,
    /// Whether this row stands for an outside source of its service's settings, such as Vault, and not for a client.
    pub(crate) is_outside_source: bool,
    /// The releases that the client was resolved for. Empty if it could not be analysed.
    pub(crate) releases: VersionSet,
    /// The releases on which the client is certain to fail to start.
    pub(crate) failing_on: VersionSet,
    /// The line that stops the client on the newest of those releases, if one does.
    pub(crate) failing_line: Option<FileSpan>,
    /// The source of the client's release: a line in a file, or a flag.
    pub(crate) release_reason: Arc<str>,
    pub(crate) is_release_assumed: bool,
    /// Whether nothing shows that the client uses one of its releases.
    pub(crate) is_release_in_doubt: bool,
    /// Whether the release is assumed only because the real one is newer than all known releases.
    pub(crate) is_release_newer: bool,
    pub(crate) evidence: EvidenceLevel,
    pub(crate) group: Option<String>,
    /// The written ids by which brokers know the client.
    pub(crate) own_ids: Vec<String>,
    pub(crate) guarantees: Vec<ListedGuarantee>,
    /// The guarantees of the environments that were merged into this entry. Their answers are the same as this
    /// entry's, but other lines may decide them.
    pub(crate) merged_guarantees: Vec<ListedGuarantee>,
    pub(crate) outside_sources: Vec<OutsideSource>,
    pub(crate) placeholder_defaults: Vec<PlaceholderDefault>,
    pub(crate) project_facts: ProjectFacts,
    /// The files and environments that a `[[properties]]` block gives the client.
    pub(crate) declared: Option<Arc<DeclaredClient>>,
    pub(crate) lines: DecidingLines,
    pub(crate) connection: Connection,
    /// The effective values, if the run lists those that changed.
    pub(crate) values: Option<ClientValues>,
    /// The value of `auto.offset.reset` as written.
    pub(crate) offset_reset: Option<String>,
    /// Whether the client has a transactional id, but no saved window.
    pub(crate) needs_window: bool,
    /// The transaction timeout as written, in milliseconds, on the newest release.
    pub(crate) transaction_timeout: Option<i64>,
    /// The reason why the client's guarantees could not be determined, if any.
    pub(crate) unread: Option<String>,
}

/// A source outside the repository that may change a client.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct OutsideSource {
    pub(crate) reason: String,
    /// The part of the reason that names the source.
    pub(crate) cause: String,
}

impl From<&UnreadSource> for OutsideSource {
    fn from(UnreadSource { reason, cause, .. }: &UnreadSource) -> Self {
        Self { reason: reason.clone(), cause: cause.as_ref().unwrap_or(reason).clone() }
    }
}

/// A setting whose value is the default of a placeholder.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PlaceholderDefault {
    pub(crate) key: String,
    /// The variables that would replace the default.
    pub(crate) variables: Vec<String>,
    /// The setting's path and line.
    pub(crate) place: String,
}

impl ListedClient {
    pub(crate) fn unresolved(
        client: &Client,
        span: Option<Span>,
        reason: String,
        evidence: EvidenceLevel,
    ) -> Self {
        Self { unread: Some(reason), ..Self::new(client, span, evidence) }
    }

    pub(super) fn new(client: &Client, span: Option<Span>, evidence: EvidenceLevel) -> Self {
        let profiles = client.layered().map(|layered| layered.application.profiles.active.clone());
        Self {
            identity: Arc::clone(client.identity()),
            keys: Vec::new(),
            inner: None,
            environments: client.identity().environments.clone(),
            is_deployment: client.layered().is_some_and(|layered| layered.deployment.module.is_some()),
            path: client.source().name().into(),
            former_path: None,
            is_redundant: false,
            replacement: None,
            is_default_launch: client
                .layered()
                .is_some_and(|layered| layered.application.profiles.is_default_launch),
            part: 0,
            application: client.layered().and_then(|layered| layered.application.id.clone()),
            release_reason: Arc::default(),
            is_release_assumed: false,
            is_release_in_doubt: false,
            is_release_newer: false,
            span,
            line: span.map(|span| client.source().line_at(span.start)),
            name: client.layered().and_then(|layered| layered.name.clone()),
            call: client.layered().and_then(|layered| layered.code.call.clone()),
            profile: client.profile().unwrap_or_default().into(),
            profiles: profiles.unwrap_or_default(),
            listeners: client.layered().map_or_default(|layered| layered.code.listeners.clone()),
            settings_hash: None,
            distinctive_settings: Vec::new(),
            workload: client.layered().and_then(|layered| layered.deployment.workload.clone()),
            role: None,
            unread_role: None,
            is_outside_source: false,
            releases: VersionSet::NONE,
            failing_on: VersionSet::NONE,
            failing_line: None,
            evidence,
            group: None,
            own_ids: Vec::new(),
            declared: None,
            guarantees: Vec::new(),
            merged_guarantees: Vec::new(),
            outside_sources: Vec::new(),
            placeholder_defaults: Vec::new(),
            project_facts: ProjectFacts::default(),
            lines: DecidingLines::default(),
            connection: Connection::default(),
            values: None,
            offset_reset: None,
            needs_window: false,
            transaction_timeout: None,
            unread: None,
        }
    }

    /// Returns the client's id, which is the same in all of its environments.
    pub(crate) fn id(&self) -> String {
        self.identity.id(self.role.or(self.unread_role), self.inner.clone())
    }

    /// Returns the path that the client's file has in its own revision.
    pub(crate) fn original_path(&self) -> &str {
        self.former_path.as_ref().unwrap_or(&self.path)
    }

    /// Whether source code that was not followed may give the client a guarantee.
    pub(crate) fn is_left_to_code(&self, guarantee: DeliveryGuarantee) -> bool {
        self.lines.left_to_code.contains(&guarantee) || (self.role.is_none() && is_source_code(&self.path))
    }

    /// Whether a base revision has this row only to compare a new environment with.
    pub(crate) fn is_anticipated(&self) -> bool {
        self.declared.as_ref().is_some_and(|declared| declared.added_later_by().is_some())
    }

    /// Whether each of the row's environments is a stage before production.
    pub(crate) fn runs_only_before_production(&self) -> bool {
        are_before_production(&self.environments)
    }

    /// Whether no code, framework or container is known to build the client.
    pub(crate) const fn is_of_plain_file(&self) -> bool {
        self.call.is_none() && self.application.is_none() && self.workload.is_none()
    }

    /// Whether the client is known only from a container's variables, without the module that it runs.
    pub(crate) fn is_unlinked_container(&self) -> bool {
        self.workload.is_some() && !self.is_deployment
    }

    pub(crate) fn outside_reasons(&self) -> Vec<&str> {
        self.outside_sources.iter().map(|source| &*source.reason).collect()
    }

    /// Whether the client is certain to fail to start on all of its releases.
    pub(crate) fn never_starts(&self) -> bool {
        !self.releases.is_empty() && self.failing_on == self.releases
    }

    /// Whether the client is, or may be, of the role that can have a guarantee. A client in tests is not.
    pub(crate) fn may_need(&self, guarantee: DeliveryGuarantee) -> bool {
        self.evidence != EvidenceLevel::Test
            && self.role.or(self.unread_role).is_none_or(|role| role == guarantee.role())
    }

    /// Formats the client's location as `path:line`.
    pub(crate) fn location(&self) -> String {
        self.line.map_or_else(|| self.path.clone(), |line| format!("{}:{line}", self.path))
    }

    /// Formats the place of the cause of a failed start. Without such a line, it is the call that creates the client, or
    /// else its file.
    pub(crate) fn failure_location(&self) -> String {
        // A line of rendered output is in no file that the user can open.
        if let Some(at) = &self.failing_line
            && self.identity.rendered.is_none()
        {
            return format!("{}:{}", at.source.name(), at.line());
        }
        if self.call.is_some() { self.location() } else { self.path.clone() }
    }

    /// Names the client's service, the client and its profile, as far as it has them.
    pub(crate) fn title(&self) -> Option<String> {
        let profile = (!self.profile.is_empty()).then(|| format!("profile {}", self.profile));
        self.identity.qualify(self.name.iter().cloned().chain(profile).reduce(join_names))
    }

    /// Returns the title, followed by the environments of a declared client.
    pub(crate) fn title_with_environments(&self) -> Option<String> {
        if !self.identity.is_declared {
            return self.title();
        }
        let environments = describe_declared_environments(&self.environments);
        self.title().into_iter().chain(environments).reduce(join_names)
    }

    /// Returns `fails to start`, followed by the releases unless it applies to all. `None` if the client may start.
    pub(crate) fn describe_failure(&self) -> Option<String> {
        if self.failing_on.is_empty() {
            return None;
        }

        let scope = if self.failing_on != self.releases {
            format!(" on {}", crate::base::text::format_releases(self.failing_on, self.releases))
        } else if self.is_release_assumed {
            " on the assumed release".into()
        } else {
            String::new()
        };
        Some(format!("fails to start{scope}"))
    }

    pub(crate) fn cell(&self, guarantee: DeliveryGuarantee) -> Option<&ListedGuarantee> {
        self.guarantees.iter().find(|listed| listed.guarantee == guarantee)
    }

    /// Returns the proved answer for a guarantee.
    pub(crate) fn has_guarantee(&self, guarantee: DeliveryGuarantee) -> Option<bool> {
        self.cell(guarantee)?.answer.holds
    }

    /// Returns the answer for a guarantee if the outside sources set nothing.
    pub(crate) fn has_guarantee_as_written(&self, guarantee: DeliveryGuarantee) -> Option<bool> {
        self.cell(guarantee)?.as_written().answer.holds
    }

    /// Whether the client is idempotent only by the default of a release that it may not use.
    pub(crate) fn is_idempotence_assumed(&self) -> bool {
        let cell = self.cell(DeliveryGuarantee::Idempotent);
        self.is_release_in_doubt && cell.is_some_and(|cell| cell.as_written().answer.basis == Basis::Default)
    }

    pub(crate) fn answers(&self, guarantee: DeliveryGuarantee) -> Answers {
        Answers { proved: self.has_guarantee(guarantee), written: self.has_guarantee_as_written(guarantee) }
    }

    /// Words a known answer, as in `idempotent` or `not manual-commit as written`.
    pub(crate) fn describe_guarantee(&self, guarantee: DeliveryGuarantee) -> String {
        let Answers { proved, written } = self.answers(guarantee);
        let not = if written == Some(false) { "not " } else { "" };
        let scope = if proved.is_none() { " as written" } else { "" };
        format!("{not}{}{scope}", guarantee.name())
    }

    /// Whether `other` has the same two answers for each of this client's guarantees.
    pub(crate) fn has_same_guarantees(&self, other: &Self) -> bool {
        self.guarantees.iter().all(|listed| self.answers(listed.guarantee) == other.answers(listed.guarantee))
    }

    /// Returns the releases on which the client is known to lack `guarantee`.
    pub(crate) fn releases_lacking(&self, guarantee: DeliveryGuarantee) -> VersionSet {
        self.cell(guarantee).map_or(VersionSet::NONE, |listed| listed.lacking_on)
    }
}

pub(super) fn join_names(outer: String, inner: String) -> String {
    [outer, inner].join(", ")
}
