//! Reports the saved windows that a change leaves unchecked or weakens. Saving a window asks for proof, so doubt blocks.

use super::loss_report::LossReport;
use crate::{
    analysis::rows::ListedClient,
    base::source::Span,
    engine::lint::window::{ClientFit, Fit, WindowFits},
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
    /// The kind of notice, if the window still fits and so a notice is enough.
    notice: Option<&'static str>,
}

impl UncheckedWindow {
    pub(super) fn between(
        [before, now]: [&ListedClient; 2],
        [old, current]: [&WindowFits; 2],
    ) -> Option<Self> {
        let old = old.clients.get(&before.identity)?;
        let ClientFit { pipeline, fit: was, .. } = old;
        if before.role != Some(Role::Producer) || now.evidence == EvidenceLevel::Test {
            return None;
        }
        let transactional =
            [before, now].map(|row| row.has_guarantee_as_written(DeliveryGuarantee::Transactional));
        // Removing the transactions is reported as a loss, and removing the pipeline as a weakened gate.
        if transactional == [Some(true), Some(false)] {
            return None;
        }
        let new = current.clients.get(&now.identity);
        let (pipeline, fit) = match new {
            Some(ClientFit { pipeline, fit, .. }) => (pipeline, fit),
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
            return Some(Self { places, reason, edition: Edition::V2026_5, notice: None });
        }
        if matches!((was, fit), (Fit::Fits, Fit::FitsAsWritten(_)))
            && now.outside_sources != before.outside_sources
        {
            let reason = format!("the saved window of pipeline {pipeline} now fits only as written");
            return Some(Self { places, reason, edition: Edition::V2026_6, notice: Some("outside-source") });
        }
        if let Some(line) =
            now.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).filter(|line| !line.is_known)
        {
            places.insert(0, (line.at.source.name().into(), Some(line.at.span)));
        }
        let edition = match (was, fit) {
            (Fit::Fits | Fit::FitsAsWritten(_) | Fit::Rejected, Fit::UnknownTimeout) => Edition::V2026_5,
            (Fit::Fits | Fit::FitsAsWritten(_), Fit::UnknownInput(_) | Fit::NotSelected) => Edition::V2026_6,
            _ => {
                let (kind, reason) = weakening(old, new?)?;
                let places = vec![(now.path.clone(), now.span)];
                return Some(Self { places, reason, edition: Edition::V2026_5, notice: Some(kind) });
            }
        };
        Some(Self { places, reason: fit.describe_gap(pipeline)?, edition, notice: None })
    }

    pub(super) fn report(self, report: &mut LossReport<'_>) {
        let Some((path, span)) = self.places.iter().find(|(path, _)| report.includes(path, self.edition))
        else {
            return;
        };
        if let Some(kind) = self.notice {
            return report.notice(kind, path, self.reason);
        }
        let Some(file) = report.file(path) else { return };
        report.add_gap(file, *span, self.reason);
    }
}

/// Returns the kind and the text of a notice, if a window that is still checked now protects less.
fn weakening(old: &ClientFit, new: &ClientFit) -> Option<(&'static str, String)> {
    let pipeline = &new.pipeline;
    if (old.has_input, new.has_input) == (Some(true), Some(false)) {
        let reason = format!(
            "pipeline {pipeline}: its input consumer is no longer known, so its poll interval is not checked; \
             name that file as the pipeline's `consumer`"
        );
        return Some(("gate-weakened", reason));
    }

    let (_, was_allowed) = old.pause?;
    let (pause, allowed) = new.pause?;
    if allowed >= was_allowed.min(pause) {
        return None;
    }
    let reason = format!(
        "pipeline {pipeline}: the client's limits now allow a pause of at most {allowed}, not the saved {pause}; \
         `ackward txn-window` lists them"
    );
    Some(("weaker-line", reason))
}
