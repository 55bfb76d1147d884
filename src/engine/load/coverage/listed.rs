//! An index of what the readers have listed: the lines that clients use, and the roles that each service has.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    path::{Path, PathBuf},
};

use crate::{
    base::source::{Source, Span},
    engine::load::{loaded::LoadedFile, unread::gaps_hiding_clients},
    input::{
        assembly::Files,
        client::{LayerSetting, LayeredClient},
        overlays::charts_around,
        ownership::service_of,
    },
    kafka::Role,
};

/// The roles of a service's clients. `None` stands for a client that may have any role.
pub(super) type Roles = BTreeSet<Option<Role>>;

#[derive(Default)]
pub(super) struct Listed<'a> {
    /// The lines of each file that supply a setting. The value is false if only parts that are not clients use it.
    lines: HashMap<&'a str, BTreeMap<usize, bool>>,
    /// The lines of settings in code that could not be traced to a client.
    unattached: HashSet<(&'a str, usize)>,
    /// The files that contribute to a client.
    sources: HashSet<&'a str>,
    /// The roles of the clients and gaps of each service, by its directory.
    pub(super) services: HashMap<PathBuf, Roles>,
}

impl<'a> Listed<'a> {
    /// Indexes `files`. Only the lines of the files called `wanted` are recorded.
    pub(super) fn new(files: &'a [LoadedFile], wanted: impl Iterator<Item = &'a str>, cache: &Files) -> Self {
        let mut listed =
            Self { lines: wanted.map(|name| (name, BTreeMap::new())).collect(), ..Self::default() };
        for file in files {
            let mut roles_by_source = HashMap::<&str, (&Source, Roles)>::new();
            for (part, classification) in file.classification.zip_clients(&file.parsed) {
                let client = part.layered();
                let is_client = classification.is_checked();

                // Record the lines of the part's entries.
                if part.is_part() {
                    for entry in part.entries() {
                        let (source, span) = (entry.source(), entry.key_location().span);
                        listed.add_lines(source, span, is_client);
                        if client.is_some_and(LayeredClient::is_unattached) {
                            listed.unattached.insert((source.name(), source.line_at(span.start)));
                        }
                    }
                }
                if let Some(client) = client {
                    listed.add_lines_of_layers(client, is_client);
                }

                // Record the part's roles under each file that contributes to it.
                let is_created = client
                    .is_none_or(|client| !client.is_test && !client.is_unused && !client.is_unattached());
                if file.has_clients() && is_created {
                    let part_roles: Roles =
                        classification.roles().into_iter().filter_map(client_role).collect();
                    for source in client.into_iter().flat_map(LayeredClient::sources).chain([part.source()]) {
                        let (_, roles) =
                            roles_by_source.entry(source.name()).or_insert_with(|| (source, Roles::new()));
                        roles.extend(&part_roles);
                    }
                }
            }

            // A gap for the whole file may only say that the file is a template.
            let gaps = gaps_hiding_clients(file).into_iter();
            for gap in gaps.filter(|gap| gap.span.is_some()) {
                let source = file.parsed.source();
                let (_, roles) =
                    roles_by_source.entry(source.name()).or_insert_with(|| (source, Roles::new()));
                roles.insert(gap.role);
            }

            for (name, (source, roles)) in roles_by_source {
                if !roles.is_empty() && !file.task.is_test(&file.task.applied.project.here) {
                    listed.sources.insert(name);
                    listed.add_roles(&cache.path(source), &roles, cache);
                }
            }
        }
        listed
    }

    /// Records the lines of a client's settings, of the values that they refer to, and of its caveats.
    fn add_lines_of_layers(&mut self, client: &LayeredClient, is_client: bool) {
        for at in client.settings().filter_map(LayerSetting::location) {
            self.add_lines(at.source(), at.entry().key_span.cover(at.value_span), is_client);
            if let Some(via) = &at.via {
                self.add_lines(&via.source, via.span, is_client);
            }
        }
        for at in client.caveats.iter().flat_map(|caveat| &caveat.at) {
            self.add_lines(&at.source, at.span, is_client);
        }
    }

    fn add_lines(&mut self, source: &Source, span: Span, is_client: bool) {
        if let Some(lines) = self.lines.get_mut(source.name()) {
            for line in
                source.line_at(span.start)..=source.line_at(span.end.saturating_sub(1).max(span.start))
            {
                *lines.entry(line).or_default() |= is_client;
            }
        }
    }

    /// Records that the service of a file has clients. So do the charts that the file is in.
    pub(super) fn add_roles(&mut self, file: &Path, roles: &Roles, cache: &Files) {
        for directory in charts_around(file, cache).map(Path::to_owned).chain([service_of(file, cache)]) {
            self.services.entry(directory).or_default().extend(roles);
        }
    }

    /// Returns whether a client uses any line of `span`. `None` if nothing does, not even a part that is no client.
    pub(super) fn uses(&self, source: &Source, span: Span) -> Option<bool> {
        let lines = source.line_at(span.start)..=source.line_at(span.end.saturating_sub(1).max(span.start));
        let mut uses =
            self.lines.get(source.name())?.range(lines).map(|(_, is_client)| *is_client).peekable();
        uses.peek()?;
        Some(uses.any(|is_client| is_client))
    }

    /// Whether a client that has a row uses the line of `span`.
    pub(super) fn has_row_for(&self, source: &Source, span: Span) -> bool {
        self.uses(source, span) == Some(true)
            && !self.unattached.contains(&(source.name(), source.line_at(span.start)))
    }

    pub(super) fn feeds_client(&self, source: &Source) -> bool {
        self.sources.contains(source.name())
    }

    /// Whether a service has a client that may have `role`. If `role` is `None`, any client counts.
    pub(super) fn has_client(&self, service: &Path, role: Option<Role>) -> bool {
        self.services
            .get(service)
            .is_some_and(|roles| role.is_none() || roles.contains(&role) || roles.contains(&None))
    }
}

/// Maps the role of a row to that of its clients. Brokers and admin clients have none.
#[expect(clippy::option_option, reason = "the inner value is a role in `Roles`")]
fn client_role(role: Role) -> Option<Option<Role>> {
    match role {
        Role::Broker | Role::Admin => None,
        Role::Producer | Role::Consumer => Some(Some(role)),
        Role::ShareConsumer => Some(Some(Role::Consumer)),
        _ => Some(None),
    }
}
