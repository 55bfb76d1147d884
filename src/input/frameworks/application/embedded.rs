//! Applications that are configured inside one file: the keys of a ConfigMap, or a list of variables.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    container::{environment_clients, unknown_properties_gap},
    detect,
    module::Application,
    mounted::mounted_clients,
};
use crate::{
    base::{sort::group_by_key, source::Span},
    input::{
        client::{ApplicationFacts, Client, ClientLayer, LayerSetting, LayeredClient, ParsedFile, attach},
        deployments::container::Deployment,
        document::{ClientKind, Document, Gap},
        frameworks::config_source::{ConfigFile, LoadedFiles, ResourceLayout, Versions, is_application_file},
    },
};

/// Expands each application in a deployment into its Kafka clients, and returns the deployment's file
/// with all its clients. Containers that run a module are skipped, because they are assembled with that
/// module. `neighbours` are the other manifests whose containers may mount this one's files.
pub(crate) fn bind_applications(
    deployment: &Deployment,
    neighbours: &[&Deployment],
) -> (Document, Vec<LayeredClient>) {
    let mut clients = Vec::new();
    let mut gaps = Vec::new();
    let mut embedded = Vec::new();

    let mounted = mount_usages(deployment, neighbours);
    for (index, client) in deployment.clients.iter().enumerate() {
        let start =
            client.embedded_file().and_then(Document::embedded_text).map(|text| text.outside(Span::at(0)));
        let usage = start.and_then(|start| mounted.get(&start));
        if usage.is_some_and(|(usage, _)| *usage == MountUsage::Combined) {
            continue;
        }

        let is_application = client.metadata.reader == Some(ClientKind::Application);
        if client.embedded_file().is_some() && (is_application || is_application_file(&client.metadata.name))
        {
            embedded.push((client.metadata.application, (client, usage)));
        } else if !is_application {
            clients.push(client.clone());
        } else if !deployment.modules.contains_key(&index) {
            let container = as_application(client, index);
            let created =
                deployment.mounts.get(&index).and_then(|mounts| mounted_clients(&container, mounts));
            let created = created.unwrap_or_else(|| environment_clients(&container));
            if let Some(gap) = unknown_properties_gap(client)
                && created.is_empty()
            {
                gaps.push(gap);
            }
            clients.extend(created);
        }
    }

    for (offset, files) in group_by_key(embedded) {
        let (files, usages): (Vec<_>, Vec<_>) = files.into_iter().unzip();
        let mut created = embedded_file_clients(offset, &files, &mut gaps);
        if let Some(&(MountUsage::Module { is_overridden }, ref modules)) = usages.into_iter().flatten().max()
        {
            for client in &mut created {
                client.deployment.overlaid_modules.clone_from(modules);
                client.assumes_no_other_settings |= !client.is_open();
                let position = if is_overridden { client.layers.len() } else { 0 };
                client.layers.insert(
                    position,
                    ClientLayer::open(
                        "the container that mounts the file runs a module with further settings",
                    ),
                );
            }
        }

        let used: HashSet<usize> = created.iter().flat_map(key_offsets).collect();
        // An `application.properties` that no framework reads is checked as a plain file.
        let plain = files.into_iter().filter(|file| {
            file.metadata.reader != Some(ClientKind::Application)
                && !key_offsets(file).any(|key| used.contains(&key))
        });
        clients.extend(plain.cloned().chain(created));
    }
    (deployment.document.clone().with_gaps(gaps), clients)
}

/// The way in which a container uses a mounted file. Among several containers, the greatest applies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MountUsage {
    /// The file is checked with the container.
    Combined,
    /// The file is checked alone.
    Separate,
    /// The file lies over a module's files, and the container's variables may override it.
    Module { is_overridden: bool },
}

/// Maps the start of each mounted file of `deployment` to its usage, and to the modules that run with it.
fn mount_usages(
    deployment: &Deployment,
    neighbours: &[&Deployment],
) -> HashMap<Span, (MountUsage, Vec<PathBuf>)> {
    let mut usages = HashMap::new();
    let name = deployment.document.source().name();
    for manifest in neighbours.iter().chain([&deployment]) {
        for (index, mounts) in &manifest.mounts {
            let container = &manifest.clients[*index];
            let mut has_clients = None;
            let files_of_deployment = mounts
                .files
                .iter()
                .filter(|file| file.manifest.as_ref().unwrap_or(&container.file).name() == name);
            for file in files_of_deployment {
                let is_overridden =
                    *has_clients.get_or_insert_with(|| mounted_clients(container, mounts).is_some());
                let usage = match (manifest.modules.contains_key(index), is_overridden) {
                    (true, _) => MountUsage::Module { is_overridden },
                    (false, true) => MountUsage::Combined,
                    (false, false) => MountUsage::Separate,
                };

                let (greatest, modules) =
                    usages.entry(file.text.outer_span(Span::at(0))).or_insert((usage, Vec::new()));
                *greatest = usage.max(*greatest);
                modules.extend(manifest.modules.get(index).into_iter().flat_map(|link| link.modules.clone()));
            }
        }
    }
    usages
}

/// Returns a copy of a container, marked as a separate application. `index` is its position among the clients
/// of its file.
pub(crate) fn as_application(container: &LayeredClient, index: usize) -> LayeredClient {
    let mut client = container.clone();
    client.application.id = Some(format!("{}#{index}", container.file.name()));
    client
}

fn key_offsets(client: &LayeredClient) -> impl Iterator<Item = usize> {
    client.settings().filter_map(LayerSetting::location).map(|at| at.entry().key_span.start)
}

/// Returns the clients that applications create from the embedded files of the map at `offset`.
fn embedded_file_clients(offset: usize, files: &[&LayeredClient], gaps: &mut Vec<Gap>) -> Vec<LayeredClient> {
    let loaded = files.iter().filter_map(|file| {
        let parsed = ConfigFile::parse_embedded(
            &file.file,
            &file.metadata.name,
            file.embedded_file()?.embedded_text()?,
        );
        Some((Path::new("/").join(&file.metadata.name), Arc::new(parsed)))
    });
    let open_reason = files.iter().flat_map(|file| file.open_reasons()).last();

    let mut clients = Vec::new();
    for (index, (loaded, layout)) in group_into_applications(loaded.collect()).into_iter().enumerate() {
        let id = format!("{}#{offset}.{index}", files[0].file.name());
        let application =
            Application { id, ..Application::load(&*loaded, layout, Versions::default(), None) };
        let mut created = application.clients();
        for client in &mut created {
            client.layers.extend(open_reason.map(ClientLayer::open));
            client.metadata.application = offset;
        }
        gaps.extend(application.gaps(!created.is_empty()).into_iter().map(|(_, gap)| gap));
        clients.extend(created);
    }
    clients
}

/// Expands the application settings in a standalone environment file (one that no container loads) into Kafka
/// clients.
pub(crate) fn bind_env_file(file: &ParsedFile) -> ParsedFile {
    let (applications, others): (Vec<_>, Vec<_>) =
        file.parts().iter().cloned().partition(|part| part.client_kind() == Some(ClientKind::Application));
    let clients = applications.iter().flat_map(|part| environment_clients(&container_from_entries(part)));
    attach(file.with_parts(others), clients.collect())
}

/// Groups the files of a ConfigMap into applications: one for each framework, and one for each file with a
/// non-standard name.
fn group_into_applications(files: LoadedFiles) -> Vec<(Arc<LoadedFiles>, ResourceLayout)> {
    let has_standard_name = |path: &Path| is_application_file(&path.to_string_lossy()[1..]);
    let named: Vec<_> =
        files.iter().filter(|(path, _)| has_standard_name(path)).map(|(_, file)| &**file).collect();
    let main = detect::framework_from_properties(&named);
    let (of_main_framework, of_other_framework): (LoadedFiles, LoadedFiles) = files
        .into_iter()
        .partition(|(_, file)| main.is_none_or(|main| !detect::is_for_other_framework(file, main)));

    let mut applications = Vec::new();
    for files in
        [of_main_framework, of_other_framework].map(Arc::new).iter().filter(|files| !files.is_empty())
    {
        let standalone = files
            .keys()
            .filter(|path| !has_standard_name(path))
            .map(|path| ResourceLayout::for_single_file(path));
        let layouts = [ResourceLayout::for_resources(Path::new("/"))].into_iter().chain(standalone);
        applications.extend(layouts.map(|layout| (Arc::clone(files), layout)));
    }
    applications
}

/// Builds a container whose environment variables are the entries of `part`.
fn container_from_entries(part: &Client) -> LayeredClient {
    LayeredClient {
        application: ApplicationFacts {
            id: Some(format!("{}#{}", part.source().name(), part.application_offset())),
            ..ApplicationFacts::default()
        },
        metadata: part.metadata().cloned().unwrap_or_default(),
        insertion: Some(part.insertion_under(String::new())),
        ..LayeredClient::new(part.source(), vec![part.to_layer()])
    }
}
