//! Treats a file that `include=` names as an outside source, because only some loaders follow that line.

use crate::{
    base::source::normalize_path,
    input::{
        assembly::Files,
        client::{Client, ClientLayer, LayeredClient, ParsedFile, UnreadSource, attach},
        document::{Entry, Syntax},
    },
};

/// Returns the file with an open layer on each client that includes a file without being declared to load it.
pub(super) fn open_includes(file: &ParsedFile, files: &Files) -> Option<ParsedFile> {
    let is_plain = |part: &Client| {
        !part.is_part() || part.layered().is_some_and(|client| !client.has_code() && part.host().is_none())
    };
    let parts = file.clients();
    if file.syntax() != Syntax::Properties || !parts.iter().all(is_plain) {
        return None;
    }

    let layers: Vec<_> = parts.iter().map(|part| unread_include(part, file, files)).collect();
    if layers.iter().all(Option::is_none) {
        return None;
    }

    let clients = parts.iter().zip(layers).map(|(part, layer)| {
        let mut client = part.layered().cloned().unwrap_or_else(|| {
            LayeredClient::of_files(file.document(), vec![ClientLayer::of(file.document())])
        });
        // Loaders differ in whether the included file or the including one wins.
        client.layers.extend(layer);
        client
    });
    Some(attach(file.with_parts(Vec::new()), clients.collect()))
}

fn unread_include(part: &Client, file: &ParsedFile, files: &Files) -> Option<ClientLayer> {
    let declared = part.declared().into_iter().flat_map(|client| &client.files);
    let paths: Vec<_> = declared.map(|declared| files.path(&declared.file)).collect();
    let loaded: Vec<_> = paths.iter().filter_map(|path| files.parsed(path).ok()).collect();

    let entries =
        loaded.iter().flat_map(|parsed| parsed.document().entries()).chain(file.document().entries());
    let line = entries.filter(|entry| entry.key == "include").find(|entry| {
        let including = files.path(entry.source());
        let is_declared = |name: &str| {
            let beside = normalize_path(including.with_file_name("").join(name));
            paths.iter().any(|path| *path == beside || (path.ends_with(name) && *path != including))
        };
        entry
            .marked_value()
            .split(',')
            .map(str::trim)
            .any(|name| name.ends_with(".properties") && !is_declared(name))
    })?;

    let source = UnreadSource {
        written_keys: included_keys(line, files),
        ..UnreadSource::outside("the file that `include` names is not declared in [[properties]]")
    };
    Some(ClientLayer { opened_at: Some(line.into()), ..ClientLayer::open(source) })
}

/// Returns the keys of the files that `line` includes, or `None` if one of them is missing or includes another.
fn included_keys(line: Entry<'_>, files: &Files) -> Option<Vec<String>> {
    let directory = files.path(line.source()).with_file_name("");
    let mut keys = Vec::new();
    for name in line.marked_value().split(',').map(str::trim) {
        let included = files.parsed(&normalize_path(directory.join(name))).ok()?;
        if included.document().last("include").is_some() {
            return None;
        }
        // Auto-commit is on by default, so a line that enables it cures nothing.
        let repeats_default =
            |entry: &Entry<'_>| (entry.key, entry.marked_value().trim()) == ("enable.auto.commit", "true");
        keys.extend(
            included
                .document()
                .entries()
                .filter(|entry| !repeats_default(entry))
                .map(|entry| entry.key.to_owned()),
        );
    }
    Some(keys)
}
