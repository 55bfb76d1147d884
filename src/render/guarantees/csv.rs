//! The list of clients as CSV.

use std::io::{self, Write};

use super::{
    cells::library_and_release,
    model::{ClientReport, Row},
};
use crate::{
    base::{source::escaped, text::yes_no_unknown},
    kafka::DeliveryGuarantee,
};

pub(super) fn write(report: &ClientReport, out: &mut dyn Write) -> io::Result<()> {
    let mut csv = csv::Writer::from_writer(out);

    let identity_headings = [
        "path",
        "line",
        "name",
        "role",
        "profiles",
        "library",
        "release",
        "release-assumed",
        "evidence",
        "group",
    ];
    let detail_headings = ["because", "service", "id", "environments", "policy", "assumed", "fails-to-start"];
    let written_headings = DeliveryGuarantee::ALL.map(|guarantee| format!("{}-as-written", guarantee.name()));

    let headings = identity_headings
        .into_iter()
        .chain(DeliveryGuarantee::ALL.map(DeliveryGuarantee::name))
        .chain(detail_headings)
        .chain(written_headings.iter().map(String::as_str))
        .chain(["outside-sources"]);
    csv.write_record(headings)?;

    for row @ Row { client, standing, .. } in report.shown() {
        let role = client.role.or(client.unread_role);
        let (library, release) = library_and_release(client.releases).unzip();
        let identity = [
            Some(client.path.clone()),
            client.line.map(|line| line.to_string()),
            client.name.clone(),
            role.map(|role| role.name().into()),
            Some(client.profiles.join(", ")),
            library,
            release,
            Some(yes_no_unknown(Some(client.is_release_assumed)).into()),
            Some(client.evidence.name().into()),
            client.group.clone(),
        ];

        let applies = |guarantee: DeliveryGuarantee| role.is_none_or(|role| role == guarantee.role());
        let answers = DeliveryGuarantee::ALL.map(|guarantee| {
            applies(guarantee).then(|| yes_no_unknown(client.has_guarantee(guarantee)).into())
        });
        let written_answers = DeliveryGuarantee::ALL.map(|guarantee| {
            applies(guarantee).then(|| yes_no_unknown(client.has_guarantee_as_written(guarantee)).into())
        });

        let reason = client.unread.clone().unwrap_or_else(|| {
            let causes = row.describe_outside_sources().into_iter().chain(row.describe_causes());
            causes.collect::<Vec<_>>().join("; ")
        });
        let assumed: Vec<_> = standing.assumed.iter().map(|guarantee| guarantee.name()).collect();
        let details = [
            reason,
            client.identity.service.clone(),
            client.id(),
            row.environments(),
            standing.status.name().into(),
            assumed.join(", "),
            yes_no_unknown(Some(!client.failing_on.is_empty())).into(),
        ];

        let cells = identity
            .into_iter()
            .chain(answers)
            .chain(details.map(Some))
            .chain(written_answers)
            .chain([Some(client.outside_reasons().join("; "))]);
        csv.write_record(cells.map(|cell| escape_formula(&cell.unwrap_or_default())))?;
    }
    csv.flush()
}

/// Prefixes a cell with an apostrophe if a spreadsheet would otherwise evaluate it as a formula.
fn escape_formula(cell: &str) -> String {
    let cell = escaped(cell);
    if cell.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{cell}") } else { cell.into() }
}
