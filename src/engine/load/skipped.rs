//! Collects the input that a run did not check, for the report's `not_checked` list and the related notes.

use std::io;

use super::loaded::{Interest, LoadedFile};
use crate::{
    analysis::report::NotChecked,
    base::{sort::sorted_unique, text::pluralize, version::VersionSet},
    engine::{
        error::Error,
        notices::{Detail, Notices},
        request::{applied::ReleaseOrigin, task::Task},
    },
    input::{
        client::{Client, ParsedFile},
        document::{Gap, GapKind},
        reader::is_source_code,
    },
    kafka::DeliveryUse,
    model::classify::{Classification, Kind},
};

/// The files and parts of files that were not checked.
#[derive(Default)]
pub(crate) struct SkippedInputs {
    pub(crate) not_checked: Vec<NotChecked>,
    /// The note to print if an explicitly specified file is unrelated to Kafka.
    unrelated: Option<String>,
}

/// Converts a file's gaps to `not_checked` entries for the report.
pub(crate) fn not_checked_entries(file: &ParsedFile, releases: VersionSet) -> Vec<NotChecked> {
    let source = file.source();
    let entry = |gap: Gap| match gap.span {
        Some(span) => NotChecked::on_line(source.name(), gap, source.line_at(span.start)),
        None => NotChecked::new(source.name(), gap),
    };
    document_gaps(file, releases).into_iter().map(entry).collect()
}

fn document_gaps(file: &ParsedFile, releases: VersionSet) -> Vec<Gap> {
    let mut gaps = file.gaps();
    gaps.retain(|gap| {
        gap.releases.is_none_or(|affected| affected.iter().any(|release| releases.contains(*release)))
    });
    if !is_source_code(file.source().file_name()) {
        gaps.extend(unknown_value_gaps(file));
    }
    sorted_unique(gaps)
}

/// Returns the gaps of a loaded file, or one for the whole file if it was skipped.
pub(crate) fn file_gaps(file: &LoadedFile) -> Vec<Gap> {
    let release = file.task.applied.releases_for_file(&file.parsed);
    let is_known =
        file.is_checked() && !matches!(release.from, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear);
    let mut gaps = document_gaps(&file.parsed, if is_known { release.releases } else { VersionSet::ALL });

    let is_layer = (file.is_claimed && !file.has_clients()) || file.parsed.is_skipped();
    if gaps.is_empty() && !file.is_checked() && !is_layer && file.interest == Interest::Requested {
        gaps.extend(reason_to_skip(&file.task, &file.classification));
    }
    gaps
}

/// Returns a gap that explains why no rule runs on a file with Kafka settings.
fn reason_to_skip(task: &Task, classification: &Classification) -> Option<Gap> {
    if classification.is_checked() {
        return Some(Gap::new(GapKind::OLD_CLIENT, "unsupported old clients", &*task.applied.client_because));
    }
    let Kind::Dialect(dialect) = classification.kind else { return None };
    Some(Gap::new(GapKind::of_format(dialect.name()), dialect.title(), &classification.because))
}

/// Returns a `Gap` for each guarantee-related setting whose value is only known at run time.
fn unknown_value_gaps(file: &ParsedFile) -> impl Iterator<Item = Gap> {
    let decides_guarantee = |name: &str| {
        let name = ["main.", "producer.", "consumer.", "override."]
            .iter()
            .fold(name, |name, prefix| name.strip_prefix(prefix).unwrap_or(name));
        DeliveryUse::RunTimeValue.includes(name)
    };

    let clients = file.clients().iter().filter(|client| client.is_part());
    let entries = clients.flat_map(Client::entries);
    let unknown = entries.filter(move |entry| entry.known_value().is_none() && decides_guarantee(entry.key));
    unknown.map(move |entry| Gap {
        span: entry.is_in_own_file().then(|| entry.key_location().span),
        ..Gap::unknown_value(entry.key)
    })
}

/// Prints an error for each exceeded limit, and returns whether there was one.
pub(crate) fn report_limits(not_checked: &[NotChecked], notices: &mut dyn Notices) -> bool {
    for entry in not_checked.iter().filter(|entry| entry.is_limit()) {
        let cause = format!("limit exceeded: {}; split or exclude the file", entry.because);
        notices.error(&Error::Read { path: entry.path.clone(), error: io::Error::other(cause) });
    }
    not_checked.iter().any(NotChecked::is_limit)
}

impl SkippedInputs {
    /// Records a file on which no rule ran. Gaps from the reader, if any, are preferred as the explanation.
    pub(crate) fn add(&mut self, task: &Task, classification: Classification, gaps: Vec<NotChecked>) {
        let path = &task.input.shown;
        if !gaps.is_empty() {
            self.not_checked.extend(gaps);
        } else if let Some(gap) = reason_to_skip(task, &classification) {
            self.not_checked.push(NotChecked::new(path, gap));
        } else if task.input.named {
            let reason = classification.because;
            self.unrelated = Some(format!("{path}: not a Kafka client configuration ({reason})"));
        }
    }

    /// Prints the gaps, or explains why there was nothing to check.
    pub(crate) fn emit_notes(
        &self,
        files_read: usize,
        nothing_checked: bool,
        detail: Detail,
        notices: &mut dyn Notices,
    ) {
        let mut gaps: Vec<&NotChecked> =
            self.not_checked.iter().filter(|gap| detail != Detail::Brief && !gap.is_limit()).collect();
        gaps.sort_by_key(|gap| gap.title);
        for group in gaps.chunk_by(|a, b| detail == Detail::Grouped && a.title == b.title) {
            let more = match group.len() - 1 {
                0 => String::new(),
                others => format!("; the same applies to {}", pluralize(others, "more place")),
            };
            notices.note(&(group[0].describe() + &more));
        }

        // A file without settings of its own, such as a chart's values, may still lead to clients.
        if !nothing_checked {
            return;
        }
        if files_read == 1
            && let Some(note) = &self.unrelated
        {
            notices.note(note);
        } else if self.not_checked.is_empty() {
            notices.note(&format!(
                "no Kafka client configuration found ({} read); to check a file anyway, name it and pass \
                 --role",
                pluralize(files_read, "file")
            ));
        }
    }
}
