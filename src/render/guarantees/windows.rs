//! The section of the report page about transaction windows.

use std::collections::HashMap;

use super::{
    cells::Tone,
    model::ClientReport,
    page::{
        Cell,
        Line::{self, Name, Note, Prose, Verdict},
        Section,
    },
};
use crate::{
    analysis::{finding::Severity, txn_window::inputs::InputName},
    base::{sort::sorted_unique, text::join_and},
    engine::txn_window::{ClientWindow, Overview},
    kafka::DeliveryGuarantee,
    render::txn_window::{messages, overview},
};

pub(super) fn section(report: &ClientReport, windows: &[ClientWindow]) -> Section {
    let mut by_client = HashMap::<_, Vec<_>>::new();
    for window in windows {
        by_client.entry(window.client.keys.first()).or_default().push(window);
    }

    let mut rows = Vec::new();
    for row in report.by_service() {
        // The environments of one row can have different timeouts.
        let mut results: Vec<([Cell; 3], Vec<String>)> = Vec::new();
        for window in row.client.keys.iter().filter_map(|key| by_client.get(&Some(key))).flatten() {
            let cells = window.overview.as_ref().map_or_else(|error| not_sized(error), sized);
            match results.iter_mut().find(|(result, _)| *result == cells) {
                Some((_, environments)) => environments.extend_from_slice(&window.client.environments),
                None => results.push((cells, window.client.environments.clone())),
            }
        }

        // An environment without a window is listed too, if the client is a producer that may use transactions.
        let mut without_window = row.client.environments.clone();
        without_window.retain(|name| results.iter().all(|(_, sized)| !sized.contains(name)));
        let transactional =
            row.client.guarantees.iter().find(|cell| cell.guarantee == DeliveryGuarantee::Transactional);
        if !without_window.is_empty()
            && let Some(cell) = transactional
            && cell.answer.holds != Some(false)
        {
            let reason = if cell.answer.holds == Some(true) {
                "Run `ackward txn-window` on its files, after rendering any chart or overlay."
            } else {
                "It is not known whether this client uses transactions."
            };
            results.push((not_sized(reason), without_window));
        }

        for (cells, environments) in results {
            let client = format!("{} · {}", row.name(), sorted_unique(environments).join(", "));
            rows.push([vec![Name(row.service().into()), Note(client)]].into_iter().chain(cells).collect());
        }
    }

    let introduction = "A timeout must outlast a commit interval, a commit and a pause (for Flink, a restart), within the limits of consumers and the broker.";
    Section::new("Transaction windows", introduction, &["Client", "Timeout", "Window", "Verdict"], rows)
}

fn not_sized(reason: &str) -> [Cell; 3] {
    [Vec::new(), vec![Prose(reason.into())], vec![Verdict(Tone::Doubt, "not sized".into())]]
}

fn sized(client: &Overview) -> [Cell; 3] {
    let key = format!(" ({})", client.timeout_key);
    let origin = client.origin(InputName::Timeout).map(|origin| Note(origin.to_string().replace(&key, "")));
    let value = client.timeout.map_or_else(|| "unknown".to_owned(), |timeout| timeout.to_string());
    let timeout = [Name(value)].into_iter().chain(origin).collect();

    let statements = overview::window_statements(client).into_iter();
    let mut window: Cell =
        statements.flat_map(|(statement, reason)| [Prose(statement), Note(reason)]).collect();
    if !client.missing.is_empty() {
        let names: Vec<_> = client.missing.iter().map(|input| format!("`{input}`")).collect();
        window.push(Prose(format!("Missing from `[pipeline.transaction]`: {}.", join_and(&names))));
    }
    let notes = client.solution.as_ref().map_or(&client.notes, |solution| &solution.answer().notes);
    window.extend(
        notes
            .iter()
            .filter(|note| note.severity > Severity::Info)
            .flat_map(|note| note.lines_with_help().into_iter().map(Note)),
    );

    [timeout, window, vec![verdict(client)]]
}

fn verdict(client: &Overview) -> Line {
    if client.timeout.is_none() {
        return Verdict(Tone::Doubt, overview::verdict(client).into());
    }
    let Some(solution) = &client.solution else {
        let tone = if client.status.fails() { Tone::Bad } else { Tone::Doubt };
        return Verdict(tone, overview::verdict(client).into());
    };
    if solution.breaks_requirement {
        return Verdict(Tone::Bad, "fails the policy".into());
    }

    let tone = if solution.passes() { Tone::Good } else { Tone::Bad };
    Verdict(tone, messages::headline_of_solution(solution))
}
