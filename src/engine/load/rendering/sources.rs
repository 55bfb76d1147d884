//! Loads the files of rendered charts and overlays. They have no clients, but findings point at them.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::gaps::{disabled_clients, failed_renders};
use crate::{
    analysis::finding::FileId,
    base::source::Source,
    engine::{
        error::Error,
        load::loaded::{Interest, LoadedFile},
        notices::NoNotices,
        request::{
            file_request::FileRequest,
            files::{Input, InputSource},
            rendering::{
                inputs::{is_hidden_from_readers, unnamed_input},
                renders::Renders,
            },
            task::Task,
        },
    },
    input::{
        assembly::Files,
        client::ParsedFile,
        document::{Document, Syntax, read_by_line, unparsed_document},
    },
    model::classify::classify,
};

/// Adds the gaps of the renders, and the inputs of each render that is related to Kafka. Returns the index of
/// each file by its path.
pub(crate) fn add(
    loaded: &mut Vec<LoadedFile>,
    renders: &Renders,
    request: &FileRequest,
    files: &Files,
) -> Result<HashMap<PathBuf, FileId>, Error> {
    let here = &request.lookup.here;
    let unrelated = classify(&unparsed_document(&Source::new("empty.yaml", Vec::new()), Syntax::Yaml).into());
    let without_clients = |input: Input, document: Document| -> Result<LoadedFile, Error> {
        let task = Task { applied: request.lookup.settings_for(&input, &mut NoNotices)?, input };
        Ok(LoadedFile::new_requested(Arc::new(task), Arc::new(document.into()), unrelated.clone()))
    };

    for (file, gap) in failed_renders(renders) {
        let name = file.source.name();
        if let Some(existing) = loaded.iter_mut().find(|other| other.parsed.source().name() == name) {
            existing.parsed = Arc::new(ParsedFile::clone(&existing.parsed).with_gaps([gap]));
        } else {
            let document = unparsed_document(&file.source, Syntax::Yaml).with_gaps([gap]);
            loaded.push(without_clients(unnamed_input(&files.path(&file.source), files), document)?);
        }
    }

    // Collect the files to add: the replaced inputs, the manifests, and the files with a disabled client.
    let requested: HashMap<_, _> = request.inputs.iter().map(|input| (input.path(here), input)).collect();
    let piped = requested.iter().filter(|(_, input)| matches!(input.place, InputSource::Given(_)));
    let mut paths: BTreeSet<_> =
        piped.map(|(path, _)| path).filter(|path| renders.replaced.contains(*path)).collect();
    for render in loaded.iter().filter_map(|file| Some(&renders.file(file.parsed.source())?.render)) {
        paths.extend(render.inputs.iter().filter(|path| renders.replaced.contains(*path)));
        paths.insert(&render.unit.manifest);
    }
    let is_excluded = |path: &Path| request.excludes(&unnamed_input(path, files));
    let mut disabled = disabled_clients(requested.keys(), is_excluded, renders, files);
    paths.extend(disabled.keys());

    let mut indices: HashMap<_, _> = loaded.iter().map(|file| file.task.input.path(here)).zip(0..).collect();
    for path in paths {
        let (input, interest) = match requested.get(path) {
            Some(input) => (Input { named: false, ..(*input).clone() }, Interest::Requested),
            None => (unnamed_input(path, files), Interest::Related),
        };
        if request.excludes(&input) {
            continue;
        }

        // A file in which the readers found something keeps its document.
        if let Some(existing) = indices.get(path).map(|index| &mut loaded[*index])
            && !(renders.replaced.contains(path) && is_hidden_from_readers(path))
            && (existing.has_clients() || existing.is_claimed || !existing.parsed.gaps().is_empty())
        {
            existing.interest = interest;
            continue;
        }

        let source = Source::new(input.shown.clone(), files.file_system().read(path).unwrap_or_default());
        let gap = disabled.remove(path);
        let file = LoadedFile { interest, ..without_clients(input, read_by_line(&source).with_gaps(gap))? };
        let index = *indices.entry(path.clone()).or_insert(loaded.len());
        match loaded.get_mut(index) {
            Some(existing) => *existing = file,
            None => loaded.push(file),
        }
    }
    Ok(indices.into_iter().map(|(path, index)| (path, FileId(index))).collect())
}
