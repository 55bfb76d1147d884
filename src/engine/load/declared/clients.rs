//! Builds the layers of one declared client in each of its environments.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    path::Path,
    sync::Arc,
};

use super::stack::{link_overrides, remove_framework_keys, stack_files};
use crate::{
    base::{
        sort::sorted_unique,
        source::{file_name, slash_path},
    },
    engine::{
        error::Error,
        load::{families::assign_families, library_of_file::library_of},
        notices::NoNotices,
        request::{
            files::{named_input, read_error},
            lookup::Lookup,
            task::Task,
        },
    },
    input::{
        assembly::{Assembly, Files},
        client::{
            Client, ClientEntry, ClientLayer, DeclaredClient, DeclaredFile, LayerSetting, LayeredClient,
            ParsedFile, VaryingKey, flatten_alone,
        },
        deployments::declared::{DeclaredBlock, DeclaredFiles, LoadOrder, as_intended, is_kafka_key},
        document::{Gap, GapKind, Syntax},
    },
    kafka::{KeyId, Role},
    model::classify::{
        Kind, PrefixedKeys, classify, classify_client, clients_of_prefixes, may_tune_framework,
        role_of_own_lines, split_by_prefix,
    },
    workspace::project::Project,
};

/// The parsed files of a client.
type Documents<'a> = BTreeMap<&'a Path, Arc<ParsedFile>>;

pub(super) struct ClientBuilder<'a> {
    pub(super) block: &'a DeclaredBlock,
    pub(super) lookup: &'a Lookup,
    pub(super) files: &'a Files,
    pub(super) requested: &'a HashSet<&'a Path>,
}

impl ClientBuilder<'_> {
    pub(super) fn assemble(&self, client: &DeclaredFiles) -> Result<Assembly, Error> {
        let mut assembly = Assembly::default();
        let mut documents = Documents::new();
        for path in client.orders.iter().flat_map(LoadOrder::paths) {
            let unreadable = |error: Arc<_>| read_error(&named_input(path, &self.lookup.here), &error);
            documents.insert(path, self.files.parsed(path).map_err(unreadable)?);
        }

        let is_plain =
            |file: &Arc<ParsedFile>| file.syntax() == Syntax::Properties && file.parts().is_empty();
        if !documents.values().all(is_plain) {
            return Ok(assembly);
        }

        // The role comes from the own files of all environments together.
        let own_files = sorted_unique(client.orders.iter().flat_map(LoadOrder::own_files));
        let Some(first) = own_files.first().map(|path| &documents[path]) else { return Ok(assembly) };
        let layers = own_files.iter().map(|path| ClientLayer::of(as_intended(documents[path].document())));
        let mut merged = LayeredClient::of_files(as_intended(first.document()), layers.collect());
        if self.block.prefixes.is_empty() {
            remove_framework_keys(&mut merged.layers);
        }
        merged.metadata.name.insert_str(0, &format!("{} ", client.name.as_deref().unwrap_or_default()));
        let own_lines = flatten_alone(&as_intended(first.document()).clone().into(), merged);
        let framework = if may_tune_framework(&own_lines) { framework_of(first, &documents) } else { None };
        let role = framework.or_else(|| role_of_own_lines(&own_lines));

        // Files with neither a role nor a Kafka key, such as `log4j.properties`, form no client.
        let is_unrelated = role.is_none()
            && !own_lines.entries().any(|entry| is_kafka_key(entry.key))
            && self.block.prefixes.is_empty();
        if is_unrelated || role == Some(Role::Broker) {
            return Ok(assembly);
        }

        for order in &client.orders {
            let is_requested = order.paths().any(|path| self.requested.contains(path));
            if is_requested || !self.lookup.options().skips_other_environments {
                self.add_load_order(client, order, role, &documents, &mut assembly)?;
            }
        }
        Ok(assembly)
    }

    fn add_load_order(
        &self,
        client: &DeclaredFiles,
        order: &LoadOrder,
        role: Option<Role>,
        documents: &Documents<'_>,
        assembly: &mut Assembly,
    ) -> Result<(), Error> {
        let Some(last) = order.own_files().next_back() else { return Ok(()) };
        let file = &documents[last];
        let own_files: Vec<_> = order.own_files().map(Path::to_owned).collect();
        let applied = self.lookup.settings_for_declared(
            &own_files,
            &self.block.directory,
            self.files,
            &mut NoNotices,
        )?;
        let Some(applied) = applied else { return Ok(()) };
        let task = Task { applied, input: named_input(last, &self.lookup.here) };
        let configured_role = task.applied.role.as_ref().map(|(role, _)| *role);
        let role = if self.block.prefixes.is_empty() { configured_role.or(role) } else { None };

        let layers =
            order.files.iter().map(|DeclaredFile { file, is_own }| (documents[&**file].document(), *is_own));
        let whole = stack_files(layers, file.document(), role, !self.block.prefixes.is_empty());

        // Split the stacked files into clients and gaps.
        let mut declared = self.describe(client, order, &task, documents);
        let (mut clients, mut gaps) = self.split(&whole, &task, role, &mut declared);
        if clients.is_empty() && gaps.is_empty() {
            return Ok(());
        }
        assembly.claimed.extend(order.paths().map(|path| Arc::clone(&documents[path])));
        if declared.environments.is_empty() {
            return Ok(());
        }

        for client in &mut clients {
            link_overrides(&mut client.layers);
            client.depends_on.extend(declared.sources().cloned());
            client.declared = Some(Arc::new(declared.clone()));
        }
        gaps.extend(self.unread_prefixes(&whole, &clients));

        // A shared file may have a prefix for the other role.
        let is_own = |name: &str| declared.own_files().any(|source| source.name() == name);
        let suits =
            |other: Option<Role>| role.and_then(Role::client).is_none() || other.is_none() || other == role;
        gaps.retain(|gap| suits(gap.role) || gap.other_file.as_ref().is_none_or(|name| is_own(name)));
        clients.retain(|client| {
            client.has_whole_files
                || client.settings().filter_map(LayerSetting::location).any(|at| is_own(at.source().name()))
                || classify_client(&flatten_alone(file.whole(), client.clone()))
                    .roles()
                    .into_iter()
                    .map(Some)
                    .any(suits)
        });

        // All gaps are listed under the last own file, so one from another file names that file instead of a line.
        for mut gap in gaps {
            if let Some(other_file) = gap.other_file.take() {
                gap.span = None;
                gap.reason = format!("in {other_file}, {}", gap.reason);
            }
            assembly.gaps.push((file.source().clone(), gap));
        }
        assembly.clients.extend(clients);
        Ok(())
    }

    /// Returns the clients that one file with all lines would have, and its gaps.
    fn split(
        &self,
        whole: &Client,
        task: &Task,
        role: Option<Role>,
        declared: &mut DeclaredClient,
    ) -> (Vec<LayeredClient>, Vec<Gap>) {
        if !self.block.prefixes.is_empty() {
            let mut clients = clients_of_prefixes(whole, &self.block.prefixes);
            // A UTF-16 file has no key under any prefix, but each client must still report it.
            let layers = whole.layered().into_iter().flat_map(|client| &client.layers);
            for layer in layers
                .filter(|layer| layer.document.as_ref().is_some_and(|file| file.decoded_as_utf16().is_some()))
            {
                if clients.is_empty() {
                    declared.role = Some(Role::Shared);
                    return (Vec::from_iter(whole.layered().cloned()), Vec::new());
                }
                for client in &mut clients {
                    client.layers.insert(0, layer.clone());
                }
            }
            return (clients, Vec::new());
        }

        let file = &ParsedFile::from(whole.clone());
        let classification = classify(file);
        let library = library_of(file, &classification, &task.applied, self.lookup, self.files);
        if library.is_java() || task.forces_java_client(file, &classification) {
            declared.role = role.or_else(|| task.classify_as_java_client(file).kind.role());
            return (Vec::from_iter(whole.layered().cloned()), Vec::new());
        }

        let split = assign_families(file, task, self.lookup, self.files)
            .or_else(|| split_by_prefix(file, &classification, false));
        if let Some(split) = split {
            return (split.parts().iter().filter_map(Client::layered).cloned().collect(), split.gaps());
        }

        match classification.kind {
            Kind::Dialect(dialect) => (
                Vec::new(),
                vec![Gap::new(GapKind::of_format(dialect.name()), dialect.title(), classification.because)],
            ),
            Kind::NotKafka if role.is_none() => Default::default(),
            kind => {
                declared.role = role.filter(|role| kind.role() != Some(*role));
                (Vec::from_iter(whole.layered().cloned()), Vec::new())
            }
        }
    }

    fn unread_prefixes(&self, whole: &Client, clients: &[LayeredClient]) -> Vec<Gap> {
        let prefixes = PrefixedKeys::all(whole);
        let has_list = !self.block.prefixes.is_empty();
        if prefixes.is_empty() && !has_list {
            return Vec::new();
        }

        let mut read = HashSet::new();
        for client in clients {
            let part = flatten_alone(whole, client.clone());
            let classification = classify_client(&part);
            let seen = classification.views.iter().flat_map(|view| view.settings(&part));
            // A framework has prefixes of its own.
            let seen =
                seen.filter(|(name, _)| KeyId::named(name).is_some() || !classification.kind.is_client());
            let direct = client
                .settings()
                .filter(|setting| KeyId::named(&setting.key).is_some())
                .filter_map(LayerSetting::location);
            read.extend(
                seen.map(|(_, entry)| entry.raw_key().to_owned()).chain(direct.map(|at| at.raw_key.clone())),
            );
        }

        let is_read = |entry: ClientEntry<'_>| read.contains(entry.raw_key());
        let gaps = PrefixedKeys::gaps(&prefixes, whole, is_read);
        if gaps.is_empty() && has_list {
            Vec::from_iter(PrefixedKeys::unlisted(whole, is_read))
        } else {
            gaps
        }
    }

    /// Returns the name that a `[[service]]` gives the client. The last own file that one matches wins.
    fn configured_service(
        &self,
        client: &DeclaredFiles,
        order: &LoadOrder,
        project: &Project,
    ) -> Option<String> {
        let in_own_project = |path: &Path| {
            let project = self.lookup.project(path.parent()?).ok()?;
            let name = project.service_name(path)?;
            let escapes_requirement = project.renames_required_service(path, name, || client.service.clone());
            (!escapes_requirement).then(|| name.to_owned())
        };
        let declaring = project.declaring_project(&self.block.directory);
        let in_declaring_project = |path: &Path| declaring.service_name(path).map(str::to_owned);
        order.own_files().rev().find_map(|path| in_own_project(path).or_else(|| in_declaring_project(path)))
    }

    fn describe(
        &self,
        client: &DeclaredFiles,
        order: &LoadOrder,
        task: &Task,
        documents: &Documents<'_>,
    ) -> DeclaredClient {
        let project = &task.applied.project;
        let service = self.configured_service(client, order, project).or_else(|| client.service.clone());
        let path = slash_path(
            client.template.strip_prefix(project.root(&self.lookup.here)).unwrap_or(&client.template),
        );
        let stem =
            file_name(&client.template).trim_end_matches(".properties").trim_matches(['*', '-', '_', '.']);
        let name = client.name.as_deref().unwrap_or(stem);

        let mut environments = order.environments.clone();
        if let Some(chosen) = &self.lookup.profiles {
            environments.retain(|environment| {
                chosen.iter().any(|profile| environment.is_selected_by(profile) != Some(false))
            });
        }

        // Other environments may load the same last file, together with files that this one lacks.
        let last = task.input.path(&self.lookup.here);
        let sharing = client.orders.iter().filter(|other| other.own_files().any(|path| path == last));
        let shares_last_file =
            sharing.clone().map(|other| other.environments.len()).sum::<usize>() > environments.len();
        let mut varying_keys = BTreeSet::new();
        for other in sharing {
            let position_of_last = other.paths().position(|path| path == last);
            let further = other.files.iter().enumerate().filter(|(_, file)| !order.files.contains(file));
            for (index, DeclaredFile { file: path, .. }) in further {
                let is_loaded_earlier = Some(index) < position_of_last;
                let keys = documents[&**path].document().entries().map(|entry| entry.key.to_owned());
                varying_keys.extend(keys.map(|name| VaryingKey { name, is_loaded_earlier }));
            }
        }

        let files = order.files.iter().map(|DeclaredFile { file, is_own }| DeclaredFile {
            file: documents[&**file].source().clone(),
            is_own: *is_own,
        });
        DeclaredClient {
            is_service_named: service.is_some(),
            name: (service.is_some() && !name.is_empty()).then(|| name.to_owned()),
            service: service.unwrap_or(path),
            block_directory: Arc::clone(&self.block.directory),
            environments,
            files: files.collect(),
            environment_path: client.environment_path.clone(),
            shares_last_file,
            varying_keys,
            role: None,
        }
    }
}

/// Returns the framework, such as Streams, that all of a client's files configure together.
fn framework_of(first: &ParsedFile, documents: &Documents<'_>) -> Option<Role> {
    let merged = LayeredClient::of_files(
        first.document(),
        documents.values().map(|file| ClientLayer::of(file.document())).collect(),
    );
    let kind = classify_client(&flatten_alone(first.whole(), merged)).kind;
    if kind.is_client() { None } else { kind.role() }
}
