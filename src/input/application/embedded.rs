//! Applications that are configured inside one file: the keys of a ConfigMap, or a list of variables.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use super::{container::environment_clients, detect, module::Application};
use crate::{
    client::{Client, Layer, Prefixed, Setting, attach},
    config_source::{ConfigFile, Layout, LoadedFiles, Versions, is_application_file},
    document::{Document, Reader, Syntax},
};

/// Replaces the parts that configure an application by its clients.
pub(crate) fn with_applications(document: Document) -> Document {
    let (document, clients) = split_applications(document);
    if clients.is_empty() { document } else { attach(document, clients) }
}

/// The document without the parts that configure an application, and the clients of those.
pub(crate) fn split_applications(document: Document) -> (Document, Vec<Client>) {
    let is_candidate =
        |part: &Document| part.reader() == Some(Reader::Application) || is_application_file(part.file_name());
    if !document.parts().iter().any(is_candidate) {
        return (document, Vec::new());
    }
    let (mut clients, mut gaps) = (Vec::new(), Vec::new());
    let mut directories: BTreeMap<usize, LoadedFiles> = BTreeMap::new();
    // Why the files of a directory may have further settings.
    let mut open: BTreeMap<usize, String> = BTreeMap::new();
    for part in document.parts().iter().filter(|part| is_candidate(part)) {
        open.extend(part.gaps().pop().map(|gap| (part.application(), gap.reason)));
        match part.inset() {
            Some(text) => {
                let file = Arc::new(ConfigFile::embedded(part.source(), part.file_name(), text));
                directories
                    .entry(part.application())
                    .or_default()
                    .insert(Path::new("/").join(part.file_name()), file);
            }
            None => clients.extend(environment_clients(&variables_of(part))),
        }
    }
    for (offset, files) in directories {
        for (index, (files, layout)) in applications_in(files).into_iter().enumerate() {
            let id = format!("{}#{offset}.{index}", document.source().name());
            let application =
                Application { id, ..Application::load(&*files, layout, Versions::default(), None) };
            let mut own = application.clients();
            for client in &mut own {
                client.layers.extend(open.get(&offset).map(Layer::open));
                client.place.application = offset;
            }
            gaps.extend(application.gaps(!own.is_empty()).into_iter().map(|(_, gap)| gap));
            clients.extend(own);
        }
    }
    let mut used: Vec<usize> = clients
        .iter()
        .flat_map(Client::settings)
        .filter_map(Setting::location)
        .map(|at| at.entry().key_span.start)
        .collect();
    used.sort_unstable();
    let is_replaced = |part: &Document| {
        part.reader() == Some(Reader::Application)
            || part.entries().any(|entry| used.binary_search(&entry.key_span.start).is_ok())
    };
    (
        document
            .with_each_part(|part| if is_replaced(&part) { Vec::new() } else { vec![part] })
            .with_gaps(gaps),
        clients,
    )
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
