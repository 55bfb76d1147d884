//! Weighs the keys of librdkafka in a file against the libraries that its project names.

use std::path::Path;

use super::loaded::LoadedFile;
use crate::{
    base::version::Family,
    engine::request::{
        applied::{FileLibrary, FileSettings, ReleaseOrigin},
        lookup::Lookup,
    },
    input::{
        assembly::Files,
        client::{ClientLibrary, LayeredClient, ParsedFile, flatten_alone},
        layout::{SourceSet, has_jvm_build_file, module_of},
    },
    model::{
        classify::{Classification, classify, count_inherited_keys, count_librdkafka_keys},
        family::{is_librdkafka_by_keys_alone, may_configure_librdkafka},
    },
    workspace::{build_files::bindings::release_of, project::SettingSource},
};

/// Decides whether the project overrules the keys of a file.
pub(super) fn library_of(
    file: &ParsedFile,
    classification: &Classification,
    applied: &FileSettings,
    lookup: &Lookup,
    files: &Files,
) -> FileLibrary {
    // A declared client is judged as one file with all of its lines.
    for part in file.parts().iter().filter(|part| part.declared().is_some()) {
        let Some(client) = part.layered().filter(|_| may_configure_librdkafka(part)) else { continue };
        let lines = LayeredClient::of_files(file.document(), client.layers.clone());
        let stacked = ParsedFile::from(flatten_alone(file.whole(), lines));
        let library = library_of(&stacked, &classify(&stacked), applied, lookup, files);
        if library != FileLibrary::ByContents {
            return library;
        }
    }

    if !is_librdkafka_by_keys_alone(file, classification) {
        return FileLibrary::ByContents;
    }
    let path = files.path(file.source());
    let Some(directory) = applied.built_file(&path).parent() else { return FileLibrary::ByContents };
    if !lookup.isolated && release_of(ClientLibrary::Librdkafka, directory, files).is_some() {
        return FileLibrary::ByContents;
    }

    let own_keys = count_librdkafka_keys(file.whole());
    let has_only_stray_key = own_keys < 2;
    if !names_only_java(applied) {
        // A key of librdkafka's own rules out a Scala client, so several inherited keys beside it are librdkafka's too.
        let is_confirmed = own_keys > 0 && count_inherited_keys(file.whole()) > 1;
        let requested = applied.requested_releases();
        let allows_java = requested.is_empty() || !requested.of_family(Family::Java).is_empty();
        let is_open = has_only_stray_key && !is_confirmed && allows_java;
        return if is_open { FileLibrary::Undecided } else { FileLibrary::ByContents };
    }

    let is_in_jvm_module = is_in_jvm_module(directory, files);
    // The build packs its resources for the Java client, whatever keys they have.
    let is_resource = is_in_jvm_module && SourceSet::containing(directory).is_some();
    if !has_only_stray_key && !is_resource {
        FileLibrary::ByContents
    } else if is_in_jvm_module {
        FileLibrary::Java
    } else {
        FileLibrary::ProbablyJava
    }
}

/// Whether the user or a dependency file names a library for a file, and nothing suggests the Java client.
pub(crate) fn has_only_other_library(file: &LoadedFile, lookup: &Lookup, files: &Files) -> bool {
    let applied = &file.task.applied;
    let path = files.path(file.parsed.source());
    let Some(directory) = applied.built_file(&path).parent() else { return false };
    let is_dependency = |family: &Family| release_of((*family).into(), directory, files).is_some();

    applied.client_from == ReleaseOrigin::Nobody
        && !is_in_jvm_module(directory, files)
        && (!applied.requested_releases().is_empty()
            || (!lookup.isolated && Family::ALL.iter().any(is_dependency)))
}

fn is_in_jvm_module(directory: &Path, files: &Files) -> bool {
    module_of(directory, files).is_some_and(|module| has_jvm_build_file(&files.list(module)))
}

/// Whether `ackward.toml` or the build names the Java client, and no other library. `--client` forces Java by itself.
fn names_only_java(applied: &FileSettings) -> bool {
    let requested = applied.requested_releases();
    if requested.is_empty() {
        return applied.client_from != ReleaseOrigin::Nobody;
    }
    !matches!(applied.settings.client.by, SettingSource::Flag(_)) && requested.families().eq([Family::Java])
}
