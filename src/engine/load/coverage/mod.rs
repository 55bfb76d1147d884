//! Compares the signs of Kafka clients with the clients that the readers found. A sign that no client accounts
//! for becomes a gap, so a pass does not depend on any reader knowing a format or a library.

mod accounting;
mod elsewhere;
mod gaps;
mod listed;
mod packages;
mod standing;
pub(crate) mod weak_values;

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

pub(super) use self::elsewhere::files_naming_requested_services;
pub(crate) use self::weak_values::{WeakValue, changes_spring_client, weak_signs, weak_values};
use self::{accounting::Accounting, gaps::FileGaps, standing::Standing};
use super::{
    loaded::{Interest, LoadedFile},
    overrides::Overrides,
};
use crate::{
    analysis::finding::FileId,
    base::source::Span,
    engine::{parallel, request::file_request::FileRequest},
    input::{
        assembly::Files,
        client::{Client, ParsedFile},
        document::{Gap, GapKind},
        frameworks::application::{FileUse, Loading, is_framework_key},
        ownership::signs_in,
        search::Sign,
    },
    model::classify::Kind,
};

/// Adds a gap for the signs that nothing accounts for, and removes the gaps of files without such signs. Returns
/// the place of each line's gap, by file and offset. `foreign` has the signs that the search for names found.
pub(super) fn add_gaps(
    files: &mut [LoadedFile],
    overrides: &mut Overrides,
    foreign: Vec<(FileId, Sign)>,
    request: &FileRequest,
    cache: &Files,
) -> HashMap<(String, usize), Span> {
    // Collect the signs. Where both searches found the same place, the search for names wins.
    let searched = parallel::map(files.iter().zip(0_usize..).collect(), |(file, index)| {
        Some((index, signs_to_account_for(file, cache)?))
    });
    let mut signs_by_file: BTreeMap<usize, Vec<Sign>> = searched.into_iter().flatten().collect();
    for (FileId(index), sign) in foreign {
        if let Some(pieces) = signs_by_file.get_mut(&index) {
            pieces.retain(|other| other.span != sign.span);
            pieces.push(sign);
        }
    }

    let (unaccounted, mentions) = Accounting::unaccounted(files, signs_by_file, overrides, request, cache);
    let gaps = FileGaps::of_all(files, &unaccounted, cache);

    // Write the results to the files.
    for index in mentions {
        files[index].is_mention = true;
    }
    let mut all_places = HashMap::new();
    for ((index, pieces), FileGaps { added, has_sign, services, places }) in unaccounted.into_iter().zip(gaps)
    {
        let file = &mut files[index];
        let name = file.parsed.source().name();
        all_places.extend(places.into_iter().map(|(start, gap)| ((name.to_owned(), start), gap)));

        file.is_mention |= has_sign
            && !file.has_clients()
            && pieces.iter().all(|(_, standing)| *standing != Standing::UnreadClient);

        // A template or a foreign syntax matters only if the file has a sign of a client.
        if !has_sign && !file.has_clients() {
            if matches!(file.classification.kind, Kind::Dialect(dialect) if dialect.is_only_a_syntax()) {
                file.classification.kind = Kind::NotKafka;
            }
            if file.parsed.gaps().iter().any(Gap::is_whole_template) {
                file.parsed = Arc::new(ParsedFile::clone(&file.parsed).without_gaps(Gap::is_whole_template));
            }
        }

        if !added.is_empty() {
            file.parsed = Arc::new(ParsedFile::clone(&file.parsed).with_gaps(added));
        }
        file.named_modules = services;
    }
    all_places
}

/// Returns the signs in a file, or `None` if the file is not searched.
fn signs_to_account_for(file: &LoadedFile, cache: &Files) -> Option<Vec<Sign>> {
    let parsed = &file.parsed;
    if file.interest != Interest::Requested
        || parsed.gaps().iter().any(|gap| gap.kind == GapKind::LIMIT)
        || file.task.is_test(&file.task.applied.project.here)
    {
        return None;
    }

    if file.is_declared {
        // The user has stated who reads the file, so only a weak value for a framework leaves doubt.
        let mut signs = signs_of_framework(parsed, cache);
        signs.retain(|piece| piece.weakening().is_some());
        return (!signs.is_empty()).then_some(signs);
    }

    let is_plain_client = file.has_clients() && file.parts().iter().all(Client::is_whole_file);
    if !is_plain_client {
        return Some(signs_in(parsed.source(), cache).to_vec());
    }

    // The plain client accounts for every line but the framework's.
    (FileUse::of(parsed.whole(), Loading::NotSeen) == FileUse::Both)
        .then(|| signs_of_framework(parsed, cache))
}

/// Returns the signs in the lines of a file that have a key of Spring or Quarkus.
fn signs_of_framework(file: &ParsedFile, cache: &Files) -> Vec<Sign> {
    if !file.document().entries().any(|entry| is_framework_key(entry.key)) {
        return Vec::new();
    }

    let source = file.source();
    let mut signs = signs_in(source, cache).to_vec();
    signs.retain(|piece| {
        file.document()
            .entry_on(source.line_at(piece.span.start))
            .is_some_and(|entry| is_framework_key(entry.key))
    });
    signs
}
