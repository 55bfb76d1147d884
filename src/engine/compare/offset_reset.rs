//! Gives a notice if a consumer without a committed offset now skips the waiting records.

use super::{changed_lines::ChangedLines, loss_report::LossReport, observed_peers::is_only_a_layer};
use crate::{analysis::rows::ListedClient, input::client::EvidenceLevel, kafka::key};

/// A consumer's move to `auto.offset.reset=latest`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct OffsetReset {
    client_file: String,
    /// The file whose line changed. The consumers that share it get one notice.
    changed_file: Option<String>,
}

impl OffsetReset {
    pub(super) fn between([before, now]: [&ListedClient; 2], lines: &ChangedLines<'_>) -> Option<Self> {
        // Libraries have several names for each policy.
        const KEEPING: [&str; 5] = ["earliest", "smallest", "beginning", "none", "error"];
        const SKIPPING: [&str; 3] = ["latest", "largest", "end"];
        if now.evidence == EvidenceLevel::Test
            || !KEEPING.contains(&before.offset_reset.as_deref()?)
            || !SKIPPING.contains(&now.offset_reset.as_deref()?)
        {
            return None;
        }

        let [old, new] = [before, now].map(|row| {
            if row.identity.rendered.is_some() {
                None
            } else {
                row.lines.setting(key::AUTO_OFFSET_RESET.name())
            }
        });
        let written = new.and_then(|line| line.places().find(|at| lines.is_new(at)));
        // A layer only counts if the change writes its line, because other rows describe the consumers that get it.
        if written.is_none() && is_only_a_layer(now) {
            return None;
        }

        let changed = written.or_else(|| old?.places().find(|at| lines.is_gone(at)));
        Some(Self { client_file: now.path.clone(), changed_file: changed.map(|at| at.source.name().into()) })
    }

    pub(super) fn report(self, report: &mut LossReport<'_>) {
        if report.has_file(&self.client_file) {
            let message =
                "auto.offset.reset is now latest, so a group without offsets skips the waiting records";
            report.notice("offset-reset", &self.changed_file.unwrap_or(self.client_file), message.into());
        }
    }
}
