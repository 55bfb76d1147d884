//! Decides which clients of different files belong together.
//!
//! They do in one application, in one pipeline, as a connector and its worker, as the Streams applications of a
//! directory, as a directory's only producer and consumer with the same brokers, or as a transactional producer and
//! the only broker that its directory deploys.

use std::{
    collections::HashMap,
    path::{Path, PathBuf},
};

use super::{
    Error, Notices,
    context::Context,
    inventory::Inventory,
    loaded::{ClientId, Interest, LoadedFile},
    pipelines::place,
    request::Request,
};
use crate::{
    analysis::rule::{
        BrokerFacts, File, Options, Violation, check_against_broker, check_application, check_group,
    },
    base::sort::{Sort, grouped},
    base::source::plain,
    base::vfs::FileKind,
    input::document::Reader,
    input::reader,
    kafka::{Role, java_trim, key},
};

/// Clients that rules compare with each other.
pub(crate) enum Group<'a> {
    /// Whole files, with the brokers that their pipeline names.
    Files(Vec<usize>, Option<&'a BrokerFacts>),
    /// Clients of one application and profile.
    Application(Vec<ClientId>),
    /// A connector and its worker.
    Link([ClientId; 2]),
    /// A producer and the broker that it connects to.
    Cluster([ClientId; 2]),
}

impl<'a> Group<'a> {
    pub(crate) fn all(
        files: &[LoadedFile],
        links: &[(ClientId, ClientId)],
        context: &'a Context,
    ) -> Vec<Self> {
        let mut groups: Vec<Self> = applications(files).map(Self::Application).collect();
        let links = links.iter().filter(|(connector, _)| files[connector.file].is_checked());
        groups.extend(links.map(|link| Self::Link((*link).into())));
        for (_, members) in &by_directory(files) {
            groups.extend(in_directory(members, files).map(|members| Self::Files(members, None)));
            groups.extend(with_only_broker(members, files).into_iter().map(Self::Cluster));
        }
        if context.pipelines.groups().next().is_some() {
            let by_path: HashMap<PathBuf, usize> =
                checked(files).map(|(index, file)| (place(&file.task.input, &context.here), index)).collect();
            groups.extend(context.pipelines.groups().map(|(paths, facts)| {
                let mut members: Vec<usize> =
                    paths.iter().filter_map(|path| by_path.get(path).copied()).collect();
                members.order_by_key(|index| &files[*index].task.input.shown);
                members.dedup();
                Self::Files(members, facts)
            }));
        }
        groups.retain(|group| !matches!(group, Self::Files(members, _) if members.len() < 2));
        groups
    }

    pub(super) fn clients(&self, files: &[LoadedFile]) -> Vec<ClientId> {
        let parts = |&file: &usize| (0..files[file].parts().len()).map(move |part| ClientId { file, part });
        match self {
            Self::Files(members, _) => members.iter().flat_map(parts).collect(),
            Self::Application(clients) => clients.clone(),
            Self::Link(clients) | Self::Cluster(clients) => clients.into(),
        }
    }

    /// The violations that the clients have only together. [`Violation::client`] is an index into [`Self::clients`].
    pub(crate) fn check(&self, files: &[LoadedFile], context: &Context) -> Vec<Violation> {
        let members: Vec<File<'_>> = match self {
            Self::Files(members, _) => members.iter().map(|index| files[*index].for_rules(*index)).collect(),
            _ => self.clients(files).into_iter().map(|id| files[id.file].client(id)).collect(),
        };
        let mut options: Options = context.options(&files[members[0].id.0].task);
        if let Self::Files(_, facts) = self {
            options.facts = context.facts.as_ref().or(*facts).cloned().unwrap_or_default();
        }
        let mut targets = Vec::new();
        for member in members {
            let task = &files[member.id.0].task;
            options.rules.add(task.applied.selection.rules);
            targets.push(context.target(task, &member, task.applied.read_as_in(member.document).clients));
        }
        match self {
            Self::Application(_) => check_application(&targets, &options),
            Self::Cluster(_) => check_against_broker(&targets[0], targets[1].file.document, &options),
            _ => check_group(&targets, &options),
        }
    }
}

fn checked(files: &[LoadedFile]) -> impl Iterator<Item = (usize, &LoadedFile)> {
    files.iter().enumerate().filter(|(_, file)| file.is_checked())
}

/// The applications whose clients are listed under more than one file.
fn applications(files: &[LoadedFile]) -> impl Iterator<Item = Vec<ClientId>> {
    let mut members = Vec::new();
    for (file, loaded) in checked(files) {
        for (part, document) in loaded.parts().iter().enumerate() {
            if let Some(name) = document.client().and_then(|client| client.application.as_deref()) {
                members.push(((name, document.profile(None)), ClientId { file, part }));
            }
        }
    }
    members.order_by_key(|(_, id)| &files[id.file].task.input.shown);
    grouped(members)
        .into_iter()
        .map(|(_, clients)| clients)
        .filter(|clients| clients.iter().any(|id| id.file != clients[0].file))
}

/// The checked files of each directory, sorted by name.
fn by_directory(files: &[LoadedFile]) -> Vec<(&std::ffi::OsStr, Vec<usize>)> {
    let mut sorted: Vec<usize> = checked(files).map(|(index, _)| index).collect();
    sorted.order_by_key(|index| &files[*index].task.input.shown);
    grouped(sorted.into_iter().map(|index| (files[index].directory().as_os_str(), index)))
}

fn in_directory(members: &[usize], files: &[LoadedFile]) -> [Vec<usize>; 2] {
    let matching = |test: &dyn Fn(&LoadedFile) -> bool| -> Vec<usize> {
        members.iter().copied().filter(|index| test(&files[*index])).collect()
    };
    let with_role = |role| matching(&|file| file.plain_role() == Some(role));
    let pair = match (&with_role(Role::Producer)[..], &with_role(Role::Consumer)[..]) {
        _ if files[members[0]].pairs_named_files() => matching(&|file| file.task.input.named),
        (&[producer], &[consumer])
            if brokers(&files[producer]).is_some_and(|own| Some(own) == brokers(&files[consumer])) =>
        {
            vec![producer, consumer]
        }
        _ => Vec::new(),
    };
    [pair, with_role(Role::Streams)]
}

/// Each transactional producer whose address is advertised by the only broker that its directory deploys.
fn with_only_broker(members: &[usize], files: &[LoadedFile]) -> Vec<[ClientId; 2]> {
    let deployed = members.iter().flat_map(|&file| {
        let parts = files[file].document.parts().iter().enumerate();
        parts
            .filter(|(_, part)| part.reader() == Some(Reader::Broker))
            .map(move |(part, _)| ClientId { file, part })
    });
    let [broker] = deployed.take(2).collect::<Vec<_>>()[..] else { return Vec::new() };
    let listeners = files[broker.file].parts()[broker.part].last("advertised.listeners");
    let is_advertised = |address: &&str| {
        let mut listeners = listeners.iter().flat_map(|entry| entry.value.split(','));
        listeners
            .any(|listener| java_trim(listener).split_once("://").is_some_and(|(_, own)| own == *address))
    };
    let connects = |file: &LoadedFile| {
        file.plain_role() == Some(Role::Producer)
            && setting(file, key::TRANSACTIONAL_ID.name()).is_some()
            && brokers(file).is_some_and(|addresses| addresses.iter().all(is_advertised))
    };
    let producers = members.iter().filter(|index| connects(&files[**index]));
    producers.map(|&file| [ClientId { file, part: 0 }, broker]).collect()
}

/// The bootstrap servers of a plain file, in any order.
fn brokers(file: &LoadedFile) -> Option<Vec<&str>> {
    let value = setting(file, key::BOOTSTRAP_SERVERS.name())?;
    let mut addresses: Vec<&str> =
        value.split(',').map(java_trim).filter(|address| !address.is_empty()).collect();
    addresses.order_by(Ord::cmp);
    Some(addresses).filter(|addresses| !addresses.is_empty())
}

fn setting<'a>(file: &'a LoadedFile, name: &str) -> Option<&'a str> {
    let settings = file.classification.views.first()?.settings(&file.document);
    settings.filter(|(key, _)| *key == name).last().map(|(_, entry)| entry.value)
}

/// Loads the other files of each directory in which a requested file could be part of a group.
pub(super) fn load_siblings(
    inventory: &mut Inventory,
    request: &Request,
    notices: &mut dyn Notices,
) -> Result<(), Error> {
    let searches = by_directory(&inventory.files).into_iter().filter_map(|(directory, members)| {
        let members = || members.iter().map(|index| &inventory.files[*index]);
        let roles: Vec<Role> = members().filter_map(LoadedFile::plain_role).collect();
        let is_needed = may_form_group(&roles) && members().any(may_have_partner);
        is_needed.then(|| (plain(request.lookup.here.join(Path::new(directory))), roles))
    });
    for (directory, mut roles) in searches.collect::<Vec<_>>() {
        let entries = inventory.cache.list(&directory);
        for entry in
            entries.iter().filter(|entry| entry.kind == FileKind::File && reader::is_candidate(entry.name()))
        {
            roles.extend(
                inventory.load_sibling(&entry.path, request, notices)?.and_then(LoadedFile::plain_role),
            );
            if !may_form_group(&roles) {
                break;
            }
        }
    }
    Ok(())
}

fn may_form_group(roles: &[Role]) -> bool {
    let is_unique = |role| roles.iter().filter(|other| **other == role).count() < 2;
    roles.contains(&Role::Streams) || is_unique(Role::Producer) && is_unique(Role::Consumer)
}

fn may_have_partner(file: &LoadedFile) -> bool {
    let could_pair = match file.plain_role() {
        Some(Role::Streams) => true,
        Some(Role::Consumer) => !file.pairs_named_files(),
        // Rules compare only transactional producers with their consumers.
        Some(Role::Producer) => {
            !file.pairs_named_files() && setting(file, key::TRANSACTIONAL_ID.name()).is_some()
        }
        _ => false,
    };
    // Standard input without a file name is not in any directory.
    let is_in_directory = || reader::is_candidate(file.document.source().file_name());
    could_pair && file.interest == Interest::Requested && is_in_directory() && brokers(file).is_some()
}
