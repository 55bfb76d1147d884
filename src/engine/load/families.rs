//! Assigns a family and releases to non-Java clients.
//!
//! The releases that apply to a whole file are always the Java client's, so other clients store theirs
//! individually.

use crate::{
    base::version::Family,
    engine::request::{applied::ReleaseOrigin, lookup::Lookup, task::Task},
    input::{
        assembly::Files,
        client::{Client, ClientLibrary, Inference, LayeredClient, ParsedFile, ReleaseSource, attach},
        document::{DeclaredReleases, RequestedReleases},
    },
    model::family::FamilyHints,
    workspace::build_files::bindings::{SelectedRelease, release_of},
};

/// Returns the file with its non-Java clients attached as parts, or `None` if it has none.
pub(super) fn assign_families(
    file: &ParsedFile,
    task: &Task,
    lookup: &Lookup,
    files: &Files,
) -> Option<ParsedFile> {
    let applied = &task.applied;
    let of_file = applied.request();

    let detect = |library| {
        if lookup.isolated {
            return None;
        }
        let path = files.path(file.source());
        release_of(library, applied.built_file(&path).parent()?, files)
    };

    let finish = |client: &mut LayeredClient| {
        if client.library == ClientLibrary::Java {
            return;
        }
        let family = client.library.family();
        let RequestedReleases { releases, because, newer, .. } =
            client.metadata.listed.as_ref().unwrap_or(&of_file).clone();
        choose_release(client, DeclaredReleases { releases: releases.of_family(family), because }, detect);
        if newer.contains(&family) {
            client.release_source = ReleaseSource::Newer;
        }
    };

    // In source code, the import determines the family.
    if file.non_java_clients().next().is_some() {
        let mut clients: Vec<LayeredClient> =
            file.parts().iter().filter_map(Client::layered).cloned().collect();
        for client in &mut clients {
            finish(client);
        }
        return Some(attach(file.with_parts(Vec::new()), clients));
    }

    if applied.library.is_java() {
        return None;
    }

    let hints = FamilyHints {
        requested: &|client| requested_family(client.listed_releases().unwrap_or(&of_file)),
        role: applied.role.as_ref().map(|(role, _)| *role),
        is_complete: applied.complete,
        is_named: task.input.named,
        uses_java: applied.client_from != ReleaseOrigin::Nobody,
        uses_librdkafka: &|| detect(ClientLibrary::Librdkafka).is_some(),
    };
    hints.apply(file, finish)
}

/// Returns the family that a value of `client` selects for plain files.
fn requested_family(request: &RequestedReleases) -> Option<Family> {
    let [family] = request.releases.families().collect::<Vec<_>>()[..] else { return None };
    // A project's Java release does not rule out other clients in the project.
    (!family.is_go() && (family != Family::Java || request.is_flag)).then_some(family)
}

fn choose_release(
    client: &mut LayeredClient,
    requested: DeclaredReleases,
    detect: impl Fn(ClientLibrary) -> Option<SelectedRelease>,
) {
    if !requested.releases.is_empty() {
        client.metadata.release = Some(requested);
        client.release_source = ReleaseSource::Requested;
    } else if let Some(SelectedRelease { release, source, is_fork }) = detect(client.library) {
        client.metadata.release = Some(release);
        client.inference = client.inference.or(is_fork.then_some(Inference::Fork));
        client.release_source = source;
    }
    if let (ClientLibrary::LibrdkafkaOrJava, Some(release)) = (client.library, &mut client.metadata.release) {
        release.because =
            "it also suits the Java client, so only findings that hold for both are reported; choose \
                           with --client librdkafka-latest or --client latest"
                .into();
    }
}
