//! Groups related clients from different files for the cross-file rules.
//!
//! Clients are related if they share an application or a pipeline, are a connector and its worker, or are
//! [`Siblings`].

use std::{collections::HashMap, path::PathBuf};

use super::{context::Context, members::Member, siblings::Siblings};
use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding},
        rule::{BrokerFacts, Options, check_against_broker, check_application, check_group},
    },
    base::{rule_id, sort::group_by_key, source::normalize_path},
    engine::load::loaded::{LoadedFile, with_ids},
    kafka::Role,
};

/// A group of related clients that cross-client rules check together.
pub(crate) enum ClientGroup<'a> {
    /// Whole files and declared clients of one directory.
    Files(Vec<ClientId>),
    /// Whole files and declared clients of a pipeline, with its broker settings, if any.
    Pipeline(Vec<ClientId>, Option<&'a BrokerFacts>),
    /// Clients of one application and profile.
    Application(Vec<ClientId>),
    /// A connector and its worker.
    Link([ClientId; 2]),
    /// A producer and the broker that it connects to.
    Cluster([ClientId; 2]),
}

impl<'a> ClientGroup<'a> {
    pub(crate) fn all(
        files: &[LoadedFile],
        links: &[(ClientId, ClientId)],
        context: &'a Context,
    ) -> Vec<Self> {
        let mut groups: Vec<Self> = multi_file_applications(files).map(Self::Application).collect();
        let links = links.iter().filter(|(connector, _)| files[connector.file].is_checked());
        groups.extend(links.map(|link| Self::Link((*link).into())));

        let ids = |members: Vec<Member<'_>>| members.iter().map(|member| member.id).collect();
        for siblings in Siblings::all(files) {
            let related = siblings.pairs().into_iter().chain([siblings.with_role(Role::Streams)]);
            groups.extend(related.map(|members| Self::Files(ids(members))));
            groups.extend(siblings.producers_with_brokers().into_iter().map(Self::Cluster));
        }

        if context.pipelines.groups().next().is_some() {
            let members = Member::by_name(files)
                .into_iter()
                .map(|(name, member)| (normalize_path(context.here.join(name)), member));
            let by_path: HashMap<PathBuf, _> = group_by_key(members).into_iter().collect();
            for (paths, facts) in context.pipelines.groups() {
                let mut members: Vec<_> =
                    paths.iter().filter_map(|path| by_path.get(path)).flatten().copied().collect();
                members.sort_by_key(|member| member.file.name());
                groups.extend(
                    Member::by_environment(members)
                        .into_iter()
                        .map(|members| Self::Pipeline(ids(members), facts)),
                );
            }
        }

        groups.retain(
            |group| !matches!(group, Self::Files(members) | Self::Pipeline(members, _) if members.len() < 2),
        );
        groups
    }

    pub(crate) fn clients(&self, files: &[LoadedFile]) -> Vec<ClientId> {
        let parts = |&id: &ClientId| {
            let count = if is_one_client(id, files) { 1 } else { files[id.file].parts().len() };
            (id.part..id.part + count).map(move |part| ClientId { part, ..id })
        };
        match self {
            Self::Files(members) | Self::Pipeline(members, _) => members.iter().flat_map(parts).collect(),
            Self::Application(clients) => clients.clone(),
            Self::Link(clients) | Self::Cluster(clients) => clients.into(),
        }
    }

    /// Runs the cross-client rules on the group.
    pub(crate) fn check(&self, files: &[LoadedFile], context: &Context) -> Vec<Finding> {
        let (members, has_files) = match self {
            Self::Files(members) | Self::Pipeline(members, _) => (members.clone(), true),
            _ => (self.clients(files), false),
        };
        log::debug!(
            "checked together: {:?}",
            members.iter().map(|id| files[id.file].parsed.source().name()).collect::<Vec<_>>()
        );

        let mut options: Options = context.options(&files[members[0].file].task);
        match self {
            Self::Files(_) => options.facts = context.facts.clone().unwrap_or_default(),
            Self::Pipeline(_, facts) => {
                options.facts = context.facts.as_ref().or(*facts).cloned().unwrap_or_default();
            }
            _ => {}
        }

        let mut targets = Vec::new();
        for id in members {
            let file = &files[id.file];
            let task = &file.task;
            options.rules.add(task.applied.selection.rules);
            if has_files && !is_one_client(id, files) {
                let releases = task.applied.releases_for_file(&file.parsed).releases;
                targets.extend(context.target(task, &file.rule_input(id.file), releases).group_members());
            } else {
                let releases = task.applied.releases_for(file.part(id)).releases;
                targets.push(context.client_target(task, file.client(id), releases));
            }
        }

        match self {
            Self::Application(_) => check_application(&targets, &options),
            Self::Cluster(_) => check_against_broker(&targets[0], targets[1].subject.client, &options),
            Self::Pipeline(..) => {
                let mut findings = check_group(&targets, &options);
                // The step `boundary` decides this rule for all clients of a pipeline.
                findings.retain(|finding| finding.rule != rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS);
                findings
            }
            Self::Files(_) | Self::Link(_) => check_group(&targets, &options),
        }
    }
}

/// Whether a member stands for one client, instead of its file with all parts.
fn is_one_client(id: ClientId, files: &[LoadedFile]) -> bool {
    let file = &files[id.file];
    file.is_declared || file.plain_role(id.part).is_some()
}

fn checked_files(files: &[LoadedFile]) -> impl Iterator<Item = (FileId, &LoadedFile)> {
    with_ids(files).filter(|(_, file)| file.is_checked())
}

/// Returns the clients of each application whose clients span several files.
fn multi_file_applications(files: &[LoadedFile]) -> impl Iterator<Item = Vec<ClientId>> {
    let mut members = Vec::new();
    for (file, loaded) in checked_files(files) {
        for (part, client) in loaded.parts().iter().enumerate() {
            if let Some(name) = client.layered().and_then(|layered| layered.application.id.as_deref()) {
                members.push(((name, client.profile()), ClientId { file, part }));
            }
        }
    }
    members.sort_by_key(|(_, id)| files[id.file].name());
    group_by_key(members)
        .into_iter()
        .map(|(_, clients)| clients)
        .filter(|clients| clients.iter().any(|id| id.file != clients[0].file))
}
