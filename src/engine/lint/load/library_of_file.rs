//! Keeps a properties file with the Java client if only one stray key suggests librdkafka.

use crate::{
    base::version::Family,
    engine::lint::request::{
        applied::{FileLibrary, FileSettings, ReleaseOrigin},
        lookup::Lookup,
    },
    input::{
        assembly::Files,
        client::{ClientLibrary, ParsedFile},
        layout::{has_jvm_build_file, module_of},
    },
    model::{
        classify::{Classification, count_librdkafka_keys},
        family::is_librdkafka_by_keys_alone,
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
    if !is_librdkafka_by_keys_alone(file, classification)
        || !names_only_java(applied)
        || count_librdkafka_keys(file.whole()) > 1
    {
        return FileLibrary::ByContents;
    }

    let path = files.path(file.source());
    let Some(directory) = applied.built_file(&path).parent() else { return FileLibrary::ByContents };
    if !lookup.isolated && release_of(ClientLibrary::Librdkafka, directory, files).is_some() {
        FileLibrary::ByContents
    } else if module_of(directory, files).is_some_and(|module| has_jvm_build_file(&files.list(module))) {
        FileLibrary::Java
    } else {
        FileLibrary::ProbablyJava
    }
}

/// Whether `ackward.toml` or the build names the Java client, and no other library. `--client` forces Java by itself.
fn names_only_java(applied: &FileSettings) -> bool {
    let requested = applied.requested_releases();
    if requested.is_empty() {
        return applied.client_from != ReleaseOrigin::Nobody;
    }
    !matches!(applied.settings.client.by, SettingSource::Flag(_)) && requested.families().eq([Family::Java])
}
