//! Applications that are configured inside one file: the keys of a ConfigMap, or a list of variables.

use std::{collections::HashSet, path::Path, sync::Arc};

use super::{container::environment_clients, detect, module::Application};
use crate::base::sort::grouped;
use crate::input::{
    client::{Client, Layer, Prefixed, Setting, attach},
    config_source::{ConfigFile, Layout, LoadedFiles, Versions, is_application_file},
    container::Deployment,
    document::{Document, Gap, Reader, Syntax},
};

/// The document of a deployment and its clients, with each application replaced by the clients that it creates.
/// Containers that run a module are left out, because they are assembled with that module.
pub(crate) fn bind_applications(deployment: &Deployment) -> (Document, Vec<Client>) {
    let (mut clients, mut gaps) = (Vec::new(), Vec::new());
    let mut embedded = Vec::new();
    for (index, client) in deployment.clients.iter().enumerate() {
        let is_application = client.place.reader == Some(Reader::Application);
        if client.embedded_file().is_some() && (is_application || is_application_file(&client.place.name)) {
            embedded.push((client.place.application, client));
        } else if !is_application {
            clients.push(client.clone());
        } else if !deployment.modules.contains_key(&index) {
            clients.extend(environment_clients(&as_application(client, index)));
        }
    }
    for (offset, files) in grouped(embedded) {
        let created = directory_clients(offset, &files, &mut gaps);
        let used: HashSet<usize> = created.iter().flat_map(key_offsets).collect();
        // An `application.properties` that no framework reads is checked as a plain file.
        let plain = files.into_iter().filter(|file| {
            file.place.reader != Some(Reader::Application)
                && !key_offsets(file).any(|key| used.contains(&key))
        });
        clients.extend(plain.cloned().chain(created));
    }
    (deployment.document.copy().with_gaps(gaps), clients)
}

/// A container as an application of its own. `index` is its position among the clients of its file.
pub(crate) fn as_application(container: &Client, index: usize) -> Client {
    Client { application: Some(format!("{}#{index}", container.file.name())), ..container.clone() }
}

fn key_offsets(client: &Client) -> impl Iterator<Item = usize> {
    client.settings().filter_map(Setting::location).map(|at| at.entry().key_span.start)
}

/// The clients that applications create from the embedded files of the map at `offset`.
fn directory_clients(offset: usize, files: &[&Client], gaps: &mut Vec<Gap>) -> Vec<Client> {
    let loaded = files.iter().filter_map(|file| {
        let parsed = ConfigFile::embedded(&file.file, &file.place.name, file.embedded_file()?.inset()?);
        Some((Path::new("/").join(&file.place.name), Arc::new(parsed)))
    });
    let open_reason = files.iter().flat_map(|file| file.open_reasons()).last();
    let mut clients = Vec::new();
    for (index, (loaded, layout)) in applications_in(loaded.collect()).into_iter().enumerate() {
        let id = format!("{}#{offset}.{index}", files[0].file.name());
        let application =
            Application { id, ..Application::load(&*loaded, layout, Versions::default(), None) };
        let mut own = application.clients();
        for client in &mut own {
            client.layers.extend(open_reason.map(Layer::open));
            client.place.application = offset;
        }
        gaps.extend(application.gaps(!own.is_empty()).into_iter().map(|(_, gap)| gap));
        clients.extend(own);
    }
    clients
}

/// Replaces the application in an environment file that no container loads by the clients that it creates.
pub(crate) fn bind_env_file(document: Document) -> Document {
    let mut clients = Vec::new();
    let document = document.with_each_part(|part| {
        if part.reader() != Some(Reader::Application) {
            return vec![part];
        }
        clients.extend(environment_clients(&variables_of(&part)));
        Vec::new()
    });
    attach(document, clients)
}

/// The applications among the files of a ConfigMap: one for each framework, and one for each file of another name.
fn applications_in(files: LoadedFiles) -> Vec<(Arc<LoadedFiles>, Layout)> {
    let is_named = |path: &Path| is_application_file(&path.to_string_lossy()[1..]);
    let named: Vec<_> = files.iter().filter(|(path, _)| is_named(path)).map(|(_, file)| &**file).collect();
    let main = detect::by_properties(&named);
    let groups: (LoadedFiles, LoadedFiles) = files
        .into_iter()
        .partition(|(_, file)| main.is_none_or(|main| !detect::is_for_other_framework(file, main)));
    let mut applications = Vec::new();
    for files in [groups.0, groups.1].map(Arc::new).iter().filter(|files| !files.is_empty()) {
        let alone = files.keys().filter(|path| !is_named(path)).map(|path| Layout::of_file(path));
        let layouts = [Layout::of_resources(Path::new("/"))].into_iter().chain(alone);
        applications.extend(layouts.map(|layout| (Arc::clone(files), layout)));
    }
    applications
}

/// A container whose variables are the entries of a document.
pub(crate) fn variables_of(part: &Document) -> Client {
    Client {
        application: Some(format!("{}#{}", part.source().name(), part.application())),
        place: part.place().cloned().unwrap_or_default(),
        insertion: Some(Arc::new(Prefixed { document: part.shared(), prefix: String::new() })),
        ..Client::new(part.source(), vec![Layer::of(part)])
    }
}

/// The clients that are listed under a file, where `neighbours` are the only other files.
pub(crate) fn among(document: &Document, neighbours: &[Arc<Document>]) -> Vec<Client> {
    let path = |document: &Document| Path::new("/").join(document.source().file_name());
    let parse = |document: &Document| {
        (path(document), Arc::new(ConfigFile::parse(document.source(), document.syntax() == Syntax::Yaml)))
    };
    let files: LoadedFiles = neighbours.iter().map(|file| &**file).chain([document]).map(parse).collect();
    let is_named = is_application_file(document.source().file_name());
    let layout =
        if is_named { Layout::of_resources(Path::new("/")) } else { Layout::of_file(&path(document)) };
    let mut clients = Application::load(&files, layout, Versions::default(), None).clients();
    clients.retain(|client| client.file.name() == document.source().name());
    clients
}
