//! The parts of the report page that justify its answers: the deciding lines and the legend.

use std::collections::HashMap;

use super::{
    cells::Tone,
    model::{Cause, ClientReport, Row},
    page::{
        Cell,
        Line::{self, Answer, Evidence, Mark, Name, Note, Place, Prose, Text},
        Section,
    },
};
use crate::{base::sort::sorted_unique, kafka::DeliveryGuarantee};

/// The mark on a `yes` that rests on a declared value.
const DECLARED: &str = "†";

/// The table of deciding lines, with the number of the first line for each cell of the grids.
pub(super) struct DecidingLines {
    pub(super) section: Section,
    numbers: HashMap<(*const Row, &'static str), usize>,
}

impl DecidingLines {
    pub(super) fn of(report: &ClientReport) -> Self {
        let mut rows = Vec::new();
        let mut numbers = HashMap::new();
        let mut count = 0;
        for row in report.by_service() {
            let mut lines = Vec::new();
            for Cause { guarantees, because, line } in row.evidence() {
                count += 1;
                let mut parts = Vec::new();
                for guarantee in guarantees {
                    numbers.entry((std::ptr::from_ref(row), guarantee.name())).or_insert(count);
                    let text = format!("{}: {}", guarantee.name(), answer(row, guarantee));
                    parts.push(Mark(report.tone(row, guarantee), text));
                }
                parts.push(Prose(format!("— {because}")));
                parts.extend(line.map(|(path, line)| Place(format!("{path}:{line}"))));
                lines.push(Evidence(parts, count));
            }

            let basis = row.client.guarantees.iter().flat_map(|cell| row.declared_basis(cell.guarantee));
            lines.extend(sorted_unique(basis).into_iter().map(|text| Text(format!("{DECLARED} {text}"))));

            if !lines.is_empty() {
                let client = [client_cell(row), vec![Place(row.client.location())]].concat();
                rows.push(vec![client, lines]);
            }
        }

        let introduction = "The setting or default behind each answer.";
        let section = Section::new("Deciding lines", introduction, &["Client", "Decided by"], rows);
        Self { section, numbers }
    }

    /// Returns a cell of a grid, which links to its first deciding line.
    pub(super) fn cell(&self, report: &ClientReport, row: &Row, guarantee: DeliveryGuarantee) -> Line {
        let tone = report.tone(row, guarantee);
        let text = answer(row, guarantee);
        match self.numbers.get(&(std::ptr::from_ref(row), guarantee.name())) {
            Some(number) => Answer(tone, text, *number),
            None => Mark(tone, text),
        }
    }
}

/// Names a client outside the grids.
pub(super) fn client_cell(row: &Row) -> Cell {
    vec![Name(row.service().into()), Note(format!("{} · {}", row.name(), row.environments()))]
}

fn answer(row: &Row, guarantee: DeliveryGuarantee) -> String {
    row.answer(guarantee) + if row.declared_basis(guarantee).is_empty() { "" } else { DECLARED }
}

pub(super) fn legend(report: &ClientReport) -> Section {
    let (wanted, unwanted) = if report.has_policy {
        (
            "The client lacks a guarantee that the policy requires.",
            "The client lacks a guarantee that the policy does not require of it.",
        )
    } else {
        ("The client lacks the guarantee.", "The client lacks a guarantee that only transactions need.")
    };

    let marks = [
        (Tone::Good, "yes", "The files prove the guarantee on the client's release."),
        (Tone::Good, "yes†", "The proof rests on a declared value, which ackward cannot verify."),
        (
            Tone::Written,
            "(yes)",
            "The repository says so, but an outside source such as a Secret can override it.",
        ),
        (Tone::Doubt, "yes*", "The answer is the default of a release that is only assumed."),
        (Tone::Bad, "no", wanted),
        (Tone::Neutral, "no", unwanted),
        (Tone::Doubt, "unknown", "The files do not decide it."),
        (
            Tone::Excepted,
            "excepted, in baseline",
            "The client misses a requirement. An exception accepts that, or a baseline records it.",
        ),
    ];

    let rows =
        marks.map(|(tone, mark, meaning)| vec![vec![Mark(tone, mark.into())], vec![Prose(meaning.into())]]);
    Section::new("Legend", "", &["Mark", "Meaning"], rows.into())
}
