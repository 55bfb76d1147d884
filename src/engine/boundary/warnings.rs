//! Says what a pipeline could not compare, so that it never does nothing in silence.

use std::path::Path;

use super::{members::MemberFiles, rows::has_boundary_rule};
use crate::{
    analysis::rows::{ListedClient, ListedGuarantee},
    base::{
        sort::{group_by_key, sorted_unique},
        text::and_more,
    },
    engine::{
        load::loaded::Interest,
        request::{lookup::Lookup, pipelines::ResolvedPipeline},
    },
    kafka::{
        DeliveryGuarantee::{ReadCommitted, Transactional},
        Role,
    },
};

/// Returns a warning for each file that has no client of the role under which the pipeline lists it.
pub(super) fn describe_files_without_clients(
    pipeline: &ResolvedPipeline,
    members: &MemberFiles<'_>,
    lookup: &Lookup,
) -> Vec<String> {
    // A pipeline that only saves a window has nothing to compare, and its window reports what it lacks.
    if pipeline.declaration.has_saved_window && pipeline.files().all(|(key, _)| key != Role::Consumer) {
        return Vec::new();
    }
    let problems =
        pipeline.files().filter_map(|(key, path)| describe_missing_client(key, path, members, lookup));
    problems
        .map(|problem| format!("pipeline {}: {problem}, so it was not compared", pipeline.declaration.name))
        .collect()
}

fn describe_missing_client(
    key: Role,
    path: &Path,
    members: &MemberFiles<'_>,
    lookup: &Lookup,
) -> Option<String> {
    let file = members.file(path).filter(|file| has_boundary_rule(file))?;
    let name = file.name();
    let role = if key == Role::Consumer { Role::Consumer } else { Role::Producer };
    let rows = members.rows(key, path, role);
    if rows.iter().any(|row| row.role.is_some()) {
        return None;
    }
    // `--profile` leaves out the clients of the other profiles and environments.
    if lookup.profiles.is_some() && (file.is_claimed || file.is_declared) {
        return None;
    }
    if file.interest == Interest::Excluded {
        return Some(format!("{name} is excluded"));
    }
    let noun = if key == Role::Streams { "Streams application" } else { role.name() };
    Some(match rows.first().and_then(|row| row.unread.as_ref()) {
        Some(reason) => format!("{name} has no {noun} that could be read ({reason})"),
        None => format!("{name} has no {noun}"),
    })
}

/// Returns one warning for each reason why `read-committed` is unknown for some of the `readers`.
pub(super) fn describe_unknown_readers(
    pipeline: &ResolvedPipeline,
    readers: &[&ListedClient],
) -> Vec<String> {
    let with_reasons = readers.iter().filter_map(|reader| {
        let in_cell = reader.cell(ReadCommitted).map(|cell| &cell.as_written().answer.because);
        Some((in_cell.or(reader.unread.as_ref())?, reader.location()))
    });
    let describe = |(reason, places): (&String, Vec<String>)| {
        let places = sorted_unique(places);
        format!(
            "pipeline {}: `read-committed` is unknown at {}{}, so aborted records may be read: {reason}",
            pipeline.declaration.name,
            places[0],
            and_more(places.len() - 1)
        )
    };
    group_by_key(with_reasons).into_iter().map(describe).collect()
}

/// Says that a pipeline without a writer compared nothing, if `transactional` is unknown for one of its `producers`.
/// `kind` selects the proved or the written answer.
pub(super) fn describe_unknown_producer(
    pipeline: &ResolvedPipeline,
    producers: &[&ListedClient],
    kind: fn(&ListedGuarantee) -> &ListedGuarantee,
) -> Option<String> {
    producers.iter().find_map(|producer| {
        let answer =
            &producer.cell(Transactional).map(kind).filter(|cell| cell.answer.holds.is_none())?.answer;
        Some(format!(
            "pipeline {}: no consumer was compared, because `transactional` is unknown at {}: {}",
            pipeline.declaration.name,
            producer.location(),
            answer.because
        ))
    })
}
