//! Gives the clients other than the Java client their family and their releases.
//!
//! The releases that apply to a file as a whole are always the Java client's. These clients carry their own.

use super::{applied::ClientFrom, lookup::Lookup, task::Task};
use crate::{
    base::version::{Family, VersionSet},
    input::assembly::{Files, InputKind},
    input::client::{Client, Inference, Library, ReleaseSource, attach},
    input::document::{Document, Gap, Named, unread},
    model::classify::{Kind, classify},
    model::family::FamilyHints,
    workspace::build_files::bindings::{Selected, release_of},
    workspace::project::{ALWAYS_ISOLATED, By},
};

/// The document with such clients as its parts, or `None` if it has none.
pub(super) fn assign(document: &Document, task: &Task, lookup: &Lookup, files: &Files) -> Option<Document> {
    let applied = &task.applied;
    let spec = &applied.settings.client;
    let requested = task.requested_releases();
    let detect = |library| {
        if ALWAYS_ISOLATED || lookup.isolated {
            return None;
        }
        let path = files.path(document.source());
        release_of(library, path.parent()?, files)
    };
    let finish = |client: &mut Client| {
        if client.library == Library::Java {
            return;
        }
        let because = match &spec.by {
            By::Flag(flag) => format!("{flag} {}", spec.value.trim()),
            by => by.to_string(),
        };
        choose_release(
            client,
            Named { releases: requested.of_family(client.library.family()), because },
            detect,
        );
    };
    // In source code, the import has decided the family.
    if document.other_families().next().is_some() {
        let mut clients: Vec<Client> =
            document.parts().iter().filter_map(Document::client).cloned().collect();
        clients.iter_mut().for_each(finish);
        return Some(attach(document.shared().copy(), clients));
    }
    // A project's Java release does not rule out other clients in the project.
    let only_family = requested.families().next().filter(|_| requested.families().count() == 1);
    let hints = FamilyHints {
        requested: only_family
            .filter(|family| !family.is_go() && (*family != Family::Java || matches!(spec.by, By::Flag(_)))),
        role: applied.role.as_ref().map(|(role, _)| *role),
        is_complete: applied.complete,
        is_named: task.input.named,
        uses_java: applied.client_from != ClientFrom::Nobody,
        uses_librdkafka: &|| detect(Library::Librdkafka).is_some(),
    };
    let is_enabled = applied.settings.preset.value.inputs().contains(InputKind::NonJavaClients)
        || !requested.difference(VersionSet::ALL).is_empty();
    let assigned = hints.apply(document, finish)?;
    if is_enabled || assigned.other_families().next().is_none() {
        return Some(assigned);
    }
    if classify(document).kind == Kind::NotKafka {
        let gap = Gap::newer_preset("files of non-Java clients");
        return Some(unread(document.source(), document.syntax()).with_gaps([gap]));
    }
    FamilyHints { requested: Some(Family::Java), ..hints }.apply(document, finish)
}

fn choose_release(client: &mut Client, requested: Named, detect: impl Fn(Library) -> Option<Selected>) {
    if !requested.releases.is_empty() {
        (client.place.release, client.release_source) = (Some(requested), ReleaseSource::Requested);
    } else if let Some(Selected { release, is_pinned, is_fork }) = detect(client.library) {
        client.place.release = Some(release);
        client.inference = client.inference.or(is_fork.then_some(Inference::Fork));
        client.release_source = if is_pinned { ReleaseSource::Pinned } else { ReleaseSource::Allowed };
    }
    if let (Library::LibrdkafkaOrJava, Some(release)) = (client.library, &mut client.place.release) {
        release.because =
            "it also suits the Java client, so only findings that hold for both are reported; choose \
                           with --client librdkafka-latest or --client latest"
                .into();
    }
}
