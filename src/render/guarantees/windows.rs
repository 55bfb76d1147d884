//! The section of the report page about transaction windows.

use std::collections::HashMap;

use super::{
    cells::Tone,
    model::ClientReport,
    page::{
        Cell,
        Line::{Name, Note, Prose, Verdict},
        Section,
    },
};
use crate::{
    analysis::finding::Severity,
    base::{sort::sorted_unique, text::join_and},
    engine::sizing::{ClientWindow, Overview},
    kafka::DeliveryGuarantee,
    render::txn_window::{messages, overview},
    txn_window::inputs::InputName,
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
            match results.iter_mut().find(|(known, _)| *known == cells) {
                Some((_, environments)) => environments.extend_from_slice(&window.client.environments),
                None => results.push((cells, window.client.environments.clone())),
            }
        }
        let mut others = row.client.environments.clone();
        others.retain(|name| results.iter().all(|(_, sized)| !sized.contains(name)));
        let listed =
            row.client.guarantees.iter().find(|one| one.guarantee == DeliveryGuarantee::Transactional);
        match listed.filter(|_| !others.is_empty()).map(|listed| listed.answer.holds) {
            Some(Some(true)) => results.push((
                not_sized("Run `ackward txn-window` on its files, after rendering any chart or overlay."),
                others,
            )),
            Some(None) => {
                results.push((not_sized("It is not known whether this client uses transactions."), others));
            }
            _ => {}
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
        notes.iter().filter(|note| note.severity > Severity::Info).map(|note| Note(note.line_with_help())),
    );
    let verdict = match &client.solution {
        _ if client.timeout.is_none() => Verdict(Tone::Doubt, overview::verdict(client).into()),
        Some(solution) if solution.breaks_requirement => Verdict(Tone::Bad, "fails the policy".into()),
        Some(solution) => Verdict(
            if solution.passes() { Tone::Good } else { Tone::Bad },
            messages::headline(solution.answer()),
        ),
        None => Verdict(
            if client.status.fails() { Tone::Bad } else { Tone::Doubt },
            overview::verdict(client).into(),
        ),
    };
    [timeout, window, vec![verdict]]
}
