//! The notes that say which release each file was read as, and why.

use std::{cmp::Reverse, sync::Arc};

use super::{
    Notices,
    applied::{Applied, ClientFrom, ReadAs},
    notices::Detail,
};
use crate::{
    base::sort::grouped,
    base::spoken::{counted, counted_were},
    base::version::VersionSet,
    input::document::{Document, Reader},
};

/// How many groups of files with the same releases are told apart in a note.
const TOLD_APART: usize = 3;

/// Prints which releases the files were read as, unless a flag or the project's configuration specifies them.
pub fn say_releases(files: impl Iterator<Item = ReadAs>, notices: &mut dyn Notices) {
    let notes = release_notes(files);
    notes.iter().take(TOLD_APART).for_each(|note| notices.note(note));
    if notes.len() > TOLD_APART {
        let more = notes.len() - TOLD_APART;
        notices.note(&format!("other files use the releases from {}", counted(more, "more build file")));
    }
}

/// Prints the notes about the releases of checked files.
pub(super) fn report_releases<'a>(
    files: impl Iterator<Item = (&'a Applied, &'a Document)> + Clone,
    detail: Detail,
    notices: &mut dyn Notices,
) {
    let read_as = |(applied, document): (&Applied, &Document)| applied.read_as_in(document);
    match detail {
        Detail::Grouped => say_releases(files.map(read_as), notices),
        Detail::Full => release_notes(files.map(read_as)).iter().for_each(|note| notices.note(note)),
        Detail::Brief => {
            let guessed: Vec<ReadAs> =
                files.clone().filter_map(|(applied, document)| applied.guessed_releases(document)).collect();
            let releases = guessed.iter().map(|file| file.clients).fold(VersionSet::NONE, VersionSet::union);
            let count = guessed.len();
            match &release_notes(guessed.into_iter())[..] {
                [] if files.into_iter().any(has_guessed_broker) => {
                    notices.note("the release of a broker is unknown, so the newest is assumed");
                }
                [] => {}
                [only] => notices.note(only),
                _ => notices.note(&format!(
                    "{count} files were read as {}, which is a guess (-v shows why); set the release with \
                     --client or in ackward.toml",
                    releases.titled()
                )),
            }
        }
    }
}

fn has_guessed_broker((applied, document): (&Applied, &Document)) -> bool {
    let is_unnamed = |part: &Document| part.reader() == Some(Reader::Broker) && part.release().is_none();
    matches!(applied.client_from, ClientFrom::Nobody | ClientFrom::Unclear)
        && document.parts().iter().chain([document]).any(is_unnamed)
}

/// One sentence for each release and its evidence, starting with the least certain.
fn release_notes(files: impl Iterator<Item = ReadAs>) -> Vec<String> {
    let mut counts = Vec::new();
    let files: Vec<ReadAs> = files.filter(|one| one.from != ClientFrom::Settings).collect();
    for alike in files.chunk_by(|a, b| (a.from, a.clients, &a.because) == (b.from, b.clients, &b.because)) {
        let one = &alike[0];
        // Both get the same note.
        let from = if one.from == ClientFrom::File { ClientFrom::BuildFiles } else { one.from };
        counts.push(((Reverse(from), one.clients.titled(), Arc::clone(&one.because)), alike.len()));
    }
    let notes = grouped(counts).into_iter().map(|((Reverse(from), clients, because), counts)| {
        let because = match from {
            ClientFrom::Nobody => {
                ", the newest known; choose another with --client or in ackward.toml (`ackward init`)".into()
            }
            ClientFrom::Unclear => format!(", {because}; specify it with --client or in ackward.toml"),
            ClientFrom::TooOld => format!(", the newest known, though {because}"),
            _ => format!(" ({because})"),
        };
        format!("{} read as {clients}{because}", counted_were(counts.iter().sum(), "file"))
    });
    notes.collect()
}
