//! Reports the saved windows that a change leaves unchecked. Saving a window asks for proof, so doubt blocks.

use super::loss_report::LossReport;
use crate::{
    analysis::rows::ListedClient,
    base::source::Span,
    engine::lint::window::{Fit, WindowFits},
    input::client::{EvidenceLevel, Override},
    kafka::{DeliveryGuarantee, Role, key},
    workspace::project::preset::Edition,
};

pub(super) struct UncheckedWindow {
    /// The override or the unknown timeout, if there is one, and then the client.
    places: Vec<(String, Option<Span>)>,
    reason: String,
    /// The first preset that reports it.
    edition: Edition,
    /// Whether the window still fits as written, so that a notice is enough.
    is_notice: bool,
}

impl UncheckedWindow {
    pub(super) fn between(
        [before, now]: [&ListedClient; 2],
        [old, current]: [&WindowFits; 2],
    ) -> Option<Self> {
        let (pipeline, was) = old.clients.get(&before.identity)?;
        if before.role != Some(Role::Producer) || now.evidence == EvidenceLevel::Test {
            return None;
        }
        let transactional =
            [before, now].map(|row| row.has_guarantee_as_written(DeliveryGuarantee::Transactional));
        // Removing the transactions is reported as a loss, and removing the pipeline as a weakened gate.
        if transactional == [Some(true), Some(false)] {
            return None;
        }
        let (pipeline, fit) = match current.clients.get(&now.identity) {
            Some((pipeline, fit)) => (pipeline, fit),
            None if !current.pipelines.contains(pipeline) || transactional[1] == Some(false) => return None,
            None => (pipeline, &Fit::NotSelected),
        };
        let mut places = vec![(now.path.clone(), now.span)];
        if let Fit::Overridden(lines) = fit {
            let known = if let Fit::Overridden(known) = was { &known[..] } else { &[] };
            let count = |all: &[Override], number| all.iter().filter(|line| line.number == number).count();
            let added = lines.iter().rfind(|line| count(lines, line.number) > count(known, line.number))?;
            places.insert(0, (added.at.source.name().into(), Some(added.at.span)));
            let reason = Fit::Overridden(vec![added.clone()]).describe_gap(pipeline)?;
            return Some(Self { places, reason, edition: Edition::V2026_5, is_notice: false });
        }
        if matches!((was, fit), (Fit::Fits, Fit::FitsAsWritten(_)))
            && now.outside_sources != before.outside_sources
        {
            let reason = format!("the saved window of pipeline {pipeline} now fits only as written");
            return Some(Self { places, reason, edition: Edition::V2026_6, is_notice: true });
        }
        if let Some(line) =
            now.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).filter(|line| !line.is_known)
        {
            places.insert(0, (line.at.source.name().into(), Some(line.at.span)));
        }
        let edition = match (was, fit) {
            (Fit::Fits | Fit::FitsAsWritten(_) | Fit::Rejected, Fit::UnknownTimeout) => Edition::V2026_5,
            (Fit::Fits | Fit::FitsAsWritten(_), Fit::UnknownInput(_) | Fit::NotSelected) => Edition::V2026_6,
            _ => return None,
        };
        Some(Self { places, reason: fit.describe_gap(pipeline)?, edition, is_notice: false })
    }

    pub(super) fn report(self, report: &mut LossReport<'_>) {
        let Some((path, span)) = self.places.iter().find(|(path, _)| report.includes(path, self.edition))
        else {
            return;
        };
        if self.is_notice {
            return report.notice("outside-source", path, self.reason);
        }
        let Some(file) = report.file(path) else { return };
        report.add_gap(file, *span, self.reason);
    }
}
