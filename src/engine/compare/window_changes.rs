//! Reports the saved windows that a change leaves unchecked or weakens. Saving a window asks for proof, so doubt blocks.

use super::loss_report::LossReport;
use crate::{
    analysis::rows::ListedClient,
    base::{source::Span, text::join_and},
    engine::window::{ClientFit, Fit, WindowFits},
    input::client::{EvidenceLevel, Override},
    kafka::{DeliveryGuarantee, Role, key},
};

const OUTSIDE_SOURCE: &str = "outside-source";

pub(super) struct UncheckedWindow {
    /// The override or the unknown timeout, if there is one, and then the client.
    places: Vec<(String, Option<Span>)>,
    reason: String,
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

        let (pipeline, fit) = match current.clients.get(&now.identity) {
            Some(ClientFit { pipeline, fit, .. }) => (pipeline, fit),
            None if !current.pipelines.contains(pipeline) || transactional[1] == Some(false) => return None,
            None if old.is_only_loader => {
                let reason = format!(
                    "pipeline {pipeline}: its `id` no longer covers this code, which is not its file's only loader any more"
                );
                return Some(Self::notice("gate-weakened", &now.path, reason));
            }
            None => (pipeline, &Fit::NotSelected),
        };

        let mut places = vec![(now.path.clone(), now.span)];
        if let Fit::Overridden(lines) = fit {
            // Only an override with a value that the base lacked is reported.
            let old_lines = if let Fit::Overridden(old_lines) = was { &old_lines[..] } else { &[] };
            let count =
                |lines: &[Override], number| lines.iter().filter(|line| line.number == number).count();
            let added =
                lines.iter().rfind(|line| count(lines, line.number) > count(old_lines, line.number))?;
            places.insert(0, (added.at.source.name().into(), Some(added.at.span)));
            let reason = Fit::Overridden(vec![added.clone()]).describe_gap(pipeline)?;
            return Some(Self { places, reason, notice: None });
        }

        if matches!((was, fit), (Fit::Fits, Fit::FitsAsWritten(_)))
            && now.outside_sources != before.outside_sources
        {
            let reason = format!("the saved window of pipeline {pipeline} now fits only as written");
            return Some(Self { places, reason, notice: Some(OUTSIDE_SOURCE) });
        }

        if let Some(line) =
            now.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).filter(|line| !line.is_known)
        {
            places.insert(0, (line.at.source.name().into(), Some(line.at.span)));
        }
        let became_unchecked = matches!(
            (was, fit),
            (
                Fit::Fits | Fit::FitsAsWritten(_),
                Fit::UnknownTimeout | Fit::UnknownInput(_) | Fit::NotSelected
            ) | (Fit::Rejected, Fit::UnknownTimeout)
        );
        if !became_unchecked {
            return None;
        }
        Some(Self { places, reason: fit.describe_gap(pipeline)?, notice: None })
    }

    /// Returns the notices for the windows that are still checked, but protect less. The run need not list their writers.
    pub(super) fn weakened([old, current]: [&WindowFits; 2]) -> Vec<Self> {
        let mut notices = Vec::new();
        for (identity, new) in &current.clients {
            if let Some((kind, reason)) = old.clients.get(identity).and_then(|old| weakening(old, new)) {
                notices.push((&new.path, kind, reason));
            }
        }

        notices.sort();
        notices.into_iter().map(|(path, kind, reason)| Self::notice(kind, path, reason)).collect()
    }

    fn notice(kind: &'static str, path: &str, reason: String) -> Self {
        Self { places: vec![(path.into(), None)], reason, notice: Some(kind) }
    }

    pub(super) fn report(self, report: &mut LossReport<'_>) {
        let place = self.places.iter().find(|(path, _)| report.has_file(path));
        if let Some(kind) = self.notice {
            // A run may name only the consumer's file, so the first place stands in for one that the run lacks.
            let place = if kind == OUTSIDE_SOURCE { place } else { place.or(self.places.first()) };
            // A file and its loader, or several profiles, may have one window.
            if let Some((path, _)) = place
                && report.notices.iter().all(|notice| notice.message != self.reason)
            {
                report.notice(kind, path, self.reason);
            }
            return;
        }

        let Some((path, span)) = place else { return };
        let Some(file) = report.file(path) else { return };
        report.add_gap(file, *span, self.reason);
    }
}

/// Returns the kind and the text of a notice, if a window that is still checked now protects less.
fn weakening(old: &ClientFit, new: &ClientFit) -> Option<(&'static str, String)> {
    let pipeline = &new.pipeline;
    if !old.inputs.is_empty() && new.inputs.is_empty() {
        let reason = format!(
            "pipeline {pipeline}: its input consumer is no longer known, so its limits are not checked; \
             name that file as the window's `input`"
        );
        return Some(("gate-weakened", reason));
    }
    if new.names_other_input(old) {
        let [now, before] = [new, old].map(|fit| join_and(&fit.inputs));
        return Some((
            "gate-weakened",
            format!("pipeline {pipeline}: it now checks {now} as its input, instead of {before}"),
        ));
    }
    if let added @ [_, ..] = &new.added_inputs(old)[..] {
        let reason = format!(
            "pipeline {pipeline}: its input became ambiguous, because {} may be that consumer; \
             name the real one as the window's `input`",
            join_and(added)
        );
        return Some(("gate-weakened", reason));
    }

    let (_, was_allowed) = old.pause?;
    let (pause, allowed) = new.pause?;
    if allowed >= was_allowed.min(pause) || new.gives_up_sooner {
        return None;
    }
    let reason = format!(
        "pipeline {pipeline}: the client's limits now allow a pause of at most {allowed}, not the saved {pause}; \
         `ackward txn-window` lists them"
    );
    Some(("weaker-line", reason))
}
