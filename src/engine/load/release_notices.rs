//! Notes on which releases the files were checked against, and why.

use std::{cmp::Reverse, sync::Arc};

use crate::{
    base::{
        sort::group_by_key,
        text::{pluralize, pluralize_with_verb},
        version::VersionSet,
    },
    engine::{
        notices::{Detail, Notices},
        request::applied::{FileSettings, ReleaseOrigin, ReleaseSelection},
    },
    input::{
        client::{Client, ParsedFile},
        document::ClientKind,
    },
};

/// The maximum number of release notes. The rest are summarised in one line.
const MAX_NOTES: usize = 3;

/// Reports which releases the files were checked against, unless a flag or the project configuration
/// specifies them.
pub fn note_releases(files: impl Iterator<Item = ReleaseSelection>, notices: &mut dyn Notices) {
    let notes = release_notes(files);
    for note in notes.iter().take(MAX_NOTES) {
        notices.closing_note(note);
    }
    if notes.len() > MAX_NOTES {
        let more = notes.len() - MAX_NOTES;
        notices.closing_note(&format!(
            "other files use the releases from {}",
            pluralize(more, "more build file")
        ));
    }
}

/// Prints the notes about the releases of checked files.
pub(crate) fn report_releases<'a>(
    files: impl Iterator<Item = (&'a FileSettings, &'a ParsedFile)> + Clone,
    detail: Detail,
    notices: &mut dyn Notices,
) {
    let releases_of = |(applied, parsed): (&FileSettings, &ParsedFile)| applied.releases_for_file(parsed);
    let has_client = |(_, parsed): &(&FileSettings, &ParsedFile)| {
        parsed.clients().iter().any(|part| part.client_kind() != Some(ClientKind::Broker))
    };
    // A client release says nothing about a broker whose own release is known.
    let files = files.filter(|file| has_client(file) || is_broker_release_guessed(*file));
    match detail {
        Detail::Grouped => note_releases(files.map(releases_of), notices),
        Detail::Full => {
            let notes = release_notes(files.clone().filter(has_client).map(releases_of));
            for note in &notes {
                notices.closing_note(note);
            }
            if files.into_iter().any(is_broker_release_guessed) {
                notices.closing_note("the release of a broker is unknown, so the newest is assumed");
            }
        }
        Detail::Brief => {
            let guessed: Vec<ReleaseSelection> =
                files.filter_map(|(applied, parsed)| applied.guessed_releases(parsed)).collect();
            let releases = guessed.iter().map(|file| file.releases).fold(VersionSet::NONE, VersionSet::union);
            let count = guessed.len();
            match &release_notes(guessed.into_iter())[..] {
                [] => {}
                [only] => notices.closing_note(only),
                _ => notices.closing_note(&format!(
                    "{count} files were read as {}, which is assumed (-v shows why); set the release with \
                     --client or in ackward.toml",
                    releases.format_with_library()
                )),
            }
        }
    }
}

fn is_broker_release_guessed((applied, file): (&FileSettings, &ParsedFile)) -> bool {
    let is_unnamed =
        |part: &Client| part.client_kind() == Some(ClientKind::Broker) && part.release().is_none();
    matches!(applied.client_from, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear)
        && file.parts().iter().chain([file.whole()]).any(is_unnamed)
}

/// Returns one note for each combination of releases and source, least certain first.
fn release_notes(files: impl Iterator<Item = ReleaseSelection>) -> Vec<String> {
    let mut counts = Vec::new();
    let files: Vec<ReleaseSelection> =
        files.filter(|selection| selection.from != ReleaseOrigin::Settings).collect();
    for group in files.chunk_by(|a, b| (a.from, a.releases, &a.because) == (b.from, b.releases, &b.because)) {
        let selection = &group[0];
        // Releases from the file itself and from build files get the same note.
        let from =
            if selection.from == ReleaseOrigin::File { ReleaseOrigin::BuildFiles } else { selection.from };
        counts.push((
            (Reverse(from), selection.releases.format_with_library(), Arc::clone(&selection.because)),
            group.len(),
        ));
    }
    let notes = group_by_key(counts).into_iter().map(|((Reverse(from), clients, because), counts)| {
        let because = match from {
            ReleaseOrigin::Nobody => {
                return format!("assumed {clients}; set it with --client or in ackward.toml");
            }
            ReleaseOrigin::Unclear => format!(", {because}; specify it with --client or in ackward.toml"),
            ReleaseOrigin::TooOld => format!(", the newest known, though {because}"),
            _ => format!(" ({because})"),
        };
        format!("{} read as {clients}{because}", pluralize_with_verb(counts.iter().sum(), "file"))
    });
    notes.collect()
}
