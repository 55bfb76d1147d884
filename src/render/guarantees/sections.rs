//! Builds the content of the report page.

use std::collections::HashMap;

use super::{
    cells::{Tone, status_label},
    evidence::{DecidingLines, client_cell, legend},
    model::{
        ASSUMED_LEGEND, ClientReport, EXCLUDED_SHORTFALL, PolicyFinding, Row, Total, WRITTEN_LEGEND, place_of,
    },
    page::{
        Cell, Headline,
        Line::{Code, Mark, Name, Note, Place, Prose, Text, Verdict},
        Page, Section,
    },
    windows,
};
use crate::{
    analysis::report::SecretsCache,
    base::{
        sort::{group_by_key, sorted_unique},
        text::{join_or, pluralize},
    },
    engine::{check::queries::compliance::PolicyStatus, txn_window::ClientWindow},
    kafka::{DeliveryGuarantee, Role},
    render::check::exceptions::describe_reason,
    workspace::{
        git::Head,
        project::{Declaration, DeclarationKind},
    },
};

/// The greatest number of grid rows that may come before the policy findings.
const MAX_ROWS_BEFORE_FINDINGS: usize = 15;

/// The inputs that only the page needs.
pub(crate) struct PageInputs {
    /// The commit of each repository that was read.
    pub(crate) heads: Vec<Head>,
    /// The paths and flags that selected the input.
    pub(crate) arguments: Vec<String>,
    pub(crate) windows: Vec<ClientWindow>,
}

pub(super) fn build(report: &ClientReport, inputs: &PageInputs) -> Page {
    let lines = DecidingLines::of(report);
    let mut sections: Vec<_> = report
        .grids()
        .iter()
        .map(|(title, guarantees, rows)| grid(report, &lines, title, guarantees, rows))
        .collect();

    let mut caveats = report.caveats();
    caveats.extend(report.audit.warnings.iter().map(|warning| format!("Warning: {warning}")));
    if report.has_policy {
        let is_long = report.shown().count() > MAX_ROWS_BEFORE_FINDINGS;
        sections.insert(if is_long { 0 } else { sections.len() }, findings(report));
        sections.push(requirements(report));
    } else {
        caveats.push("No policy is set. Add `[[require]]` to `ackward.toml`, or use `--require`.".into());
    }

    sections.push(exceptions(report));
    sections.push(Section::new(
        "Declared values",
        "The answers rely on these statements, which ackward cannot verify.",
        &["Applies to", "Value", "Reason"],
        declared(report, DeclarationKind::Value).map(declaration_row).collect(),
    ));
    sections.extend(assumed_defaults(report));
    sections.extend([windows::section(report, &inputs.windows), not_read(report), lines.section]);

    if report.shown().any(|row| row.client.role.is_some()) {
        sections.push(legend(report));
    }
    sections.push(limits());
    sections.retain(|section| !section.rows.is_empty());

    let mut headlines: Vec<_> = report.totals.iter().map(headline).collect();
    if headlines.is_empty() {
        let statement = report.counts.trim_end_matches('.').into();
        headlines.push(Headline { statement, details: Vec::new(), shares: Vec::new() });
    }
    Page { facts: facts(report, inputs), headlines, caveats, sections }
}

fn facts(report: &ClientReport, inputs: &PageInputs) -> Vec<(&'static str, String)> {
    let of_heads = |describe: fn(&Head) -> String| {
        let descriptions = inputs.heads.iter().map(describe);
        descriptions.reduce(|text, next| format!("{text}; {next}")).unwrap_or_else(|| "unknown".into())
    };
    let commit = |Head { commit, is_modified, .. }: &Head| {
        format!("`{commit}`, {}", if *is_modified { "with uncommitted changes" } else { "unmodified" })
    };

    let mut scope = pluralize(sorted_unique(report.rows.iter().map(Row::service)).len(), "service");
    if !inputs.arguments.is_empty() {
        scope = format!("{scope}, from `{}`", inputs.arguments.join(" "));
    }

    vec![
        ("Repository", of_heads(|head| format!("`{}`", head.repository))),
        ("Commit", of_heads(commit)),
        ("Committed on", of_heads(|head| head.date.clone())),
        ("Scope", scope),
        ("Checked by", concat!("ackward ", env!("CARGO_PKG_VERSION")).into()),
    ]
}

fn headline(total: &Total) -> Headline {
    let statuses = [
        PolicyStatus::Meets,
        PolicyStatus::MeetsAsWritten,
        PolicyStatus::Fails,
        PolicyStatus::Unproved,
        PolicyStatus::NotEnforced,
        PolicyStatus::InBaseline,
        PolicyStatus::Excepted,
    ];
    Headline {
        statement: total.headline(),
        details: total.remainder().into_iter().map(|(tone, text)| Mark(tone, text)).collect(),
        shares: statuses.map(|status| (Tone::from(status), total.count(status))).into(),
    }
}

fn grid(
    report: &ClientReport,
    lines: &DecidingLines,
    title: &'static str,
    guarantees: &[DeliveryGuarantee],
    rows: &[&Row],
) -> Section {
    let has_environments = report.rows.iter().any(Row::has_named_environment);
    let mut headings = vec!["Service", "Client"];
    if has_environments {
        headings.push("Environment");
    }
    headings.extend(guarantees.iter().map(|guarantee| guarantee.name()));
    if guarantees.is_empty() {
        headings.push("Reason");
    }
    if report.has_policy {
        headings.push("Policy");
    }

    let cells = |row: &&Row| {
        let kind = row.release().or_else(|| row.client.unread_role.map(Role::name).map(str::to_owned));
        let failure = row.client.describe_failure().map(|failure| Mark(Tone::Bad, failure));
        // The name of a client in code, such as `main.p`, does not say where it is.
        let client = [Text(row.name())]
            .into_iter()
            .chain(row.client.call.as_ref().map(|_| Place(file_and_line(row))))
            .chain(kind.map(Note))
            .chain(row.describe_outside_sources().map(Note))
            .chain(failure)
            .collect();

        let mut cells = vec![vec![Name(row.service().into())], client];
        if has_environments {
            cells.push(vec![Text(row.environments())]);
        }
        cells.extend(guarantees.iter().map(|guarantee| vec![lines.cell(report, row, *guarantee)]));
        if let Some(reason) = &row.client.unread {
            cells.push(vec![Prose(reason.clone()), Place(row.client.location())]);
        }
        if report.has_policy {
            cells.push(verdict(row.standing.status));
        }
        cells
    };

    let legends = [
        rows.iter().any(|row| !row.standing.assumed.is_empty()).then_some(ASSUMED_LEGEND),
        rows.iter().any(|row| row.describe_outside_sources().is_some()).then_some(WRITTEN_LEGEND),
    ];
    let legend = legends.into_iter().flatten().collect::<Vec<_>>().join(" ");
    Section::new(title, &legend, &headings, rows.iter().map(cells).collect())
}

fn file_and_line(row: &Row) -> String {
    row.client.location().rsplit('/').next().unwrap_or_default().into()
}

fn verdict(status: PolicyStatus) -> Cell {
    vec![Verdict(status.into(), status_label(status).into())]
}

fn findings(report: &ClientReport) -> Section {
    let mut rows = Vec::new();
    let mut add = |client: Cell, findings: &[PolicyFinding]| {
        let by_place = findings.iter().map(|finding| ((finding.status, &finding.place), finding));
        for ((status, place), group) in group_by_key(by_place) {
            let messages = group.iter().map(|finding| Prose(finding.message.clone()));
            let lines = messages.chain([Place(place.clone())]);
            rows.push(vec![client.clone(), lines.collect(), verdict(status)]);
        }
    };

    for row in report.by_service() {
        add(client_cell(row), &row.findings);
    }
    add(vec![Note("no listed client".into())], &report.other_findings);

    let introduction = "Requirements that are not met or not proved, and have no exception.";
    Section::new("Policy findings", introduction, &["Client", "Finding", "Policy"], rows)
}

fn declared(report: &ClientReport, kind: DeclarationKind) -> impl Iterator<Item = &Declaration> {
    report.audit.declarations.iter().filter(move |declaration| declaration.kind == kind)
}

fn declaration_row(Declaration { scope, settings, place, reason, .. }: &Declaration) -> Vec<Cell> {
    let whole = if place.is_some() { "the project" } else { "this run" };
    let place = place.iter().map(|(path, line)| Place(format!("{path}:{line}")));
    vec![
        vec![Name(scope.as_deref().unwrap_or(whole).into())],
        settings.iter().cloned().map(Code).chain(place).collect(),
        vec![reason.clone().map_or_else(|| Note("none".into()), Text)],
    ]
}

fn requirements(report: &ClientReport) -> Section {
    let rows = declared(report, DeclarationKind::Requirement)
        .map(|requirement| declaration_row(requirement).split_off(1));
    let introduction = "A client meets the policy if every requirement that selects it is proved, in each selected environment.";
    Section::new("Requirements", introduction, &["Requirement", "Reason"], rows.collect())
}

fn exceptions(clients: &ClientReport) -> Section {
    let report = &clients.audit.report;
    let mut secrets = SecretsCache::new(report);
    let services: HashMap<_, _> =
        clients.rows.iter().flat_map(|row| row.client.keys.iter().map(|key| (key, row.service()))).collect();
    let by_path = clients.rows.iter().map(|row| (row.client.path.as_str(), row.service()));
    let by_path: HashMap<_, _> = group_by_key(sorted_unique(by_path)).into_iter().collect();

    // The findings that comments and baselines accept.
    let by_place = report.suppressed.iter().map(|exception| {
        let finding = &exception.finding;
        ((place_of(finding, report), describe_reason(exception, &mut secrets)), finding)
    });
    let mut rows = Vec::new();
    for ((place, reason), findings) in group_by_key(by_place) {
        let keys = findings.iter().flat_map(|finding| finding.clients_falling_short().iter().cloned());
        let names = sorted_unique(keys.filter_map(|key| services.get(&key).copied()));
        let source = report.file(findings[0].file).source();
        let scope = if !names.is_empty() {
            names.join(", ")
        } else if let Some(&[service]) = by_path.get(source.name()).map(Vec::as_slice) {
            service.into()
        } else {
            source.name().into()
        };

        let messages = findings
            .iter()
            .map(|finding| secrets.file(finding.file).scrub(&finding.message.to_string()).into_owned());
        let rules = sorted_unique(findings.iter().map(|finding| finding.rule)).join(", ");
        let lines = sorted_unique(messages).into_iter().map(Prose).chain([Note(rules), Place(place)]);
        rows.push(vec![vec![Name(scope)], lines.collect(), vec![Text(reason)]]);
    }

    // The clients that are excepted because of an excluded file.
    let excluded = clients
        .rows
        .iter()
        .flat_map(|row| row.standing.excluded_files.iter().map(|path| (row.service(), row.name(), path)));
    rows.extend(sorted_unique(excluded).into_iter().map(|(service, client, path)| {
        vec![
            vec![Name(service.into()), Note(client)],
            vec![Prose(EXCLUDED_SHORTFALL.into()), Place(path.clone())],
            vec![Prose("the file matches `exclude`".into())],
        ]
    }));

    rows.extend(declared(clients, DeclarationKind::Exception).map(declaration_row));
    let introduction = "Accepted findings, and settings that change what is checked. An excepted client does not count as meeting the policy.";
    Section::new("Exceptions", introduction, &["Applies to", "Exception", "Reason"], rows)
}

fn assumed_defaults(report: &ClientReport) -> Option<Section> {
    let mut rows = Vec::new();
    for row in report.by_service() {
        let defaults = row.client.placeholder_defaults.iter().filter(|default| row.relies_on(&default.key));
        for default in sorted_unique(defaults) {
            // A rendered file is not in the repository.
            let place = if row.client.identity.rendered.is_some() {
                row.client.location()
            } else {
                default.place.clone()
            };
            let variables: Vec<_> = default.variables.iter().map(|name| format!("`{name}`")).collect();
            rows.push(vec![
                client_cell(row),
                vec![Code(default.key.clone()), Place(place)],
                vec![Prose(join_or(&variables))],
            ]);
        }
    }
    let introduction = "These settings have a placeholder's default. A deployment that sets the variable can change the answers.";
    (!rows.is_empty())
        .then(|| Section::new("Assumed defaults", introduction, &["Client", "Setting", "Variable"], rows))
}

fn not_read(report: &ClientReport) -> Section {
    let gaps = report.audit.report.not_checked.iter().map(|gap| (&gap.path, &gap.because));
    let mut gaps: Vec<_> = gaps.collect();
    let paths = sorted_unique(gaps.iter().map(|(path, _)| *path));
    let unread = report.rows.iter().filter_map(|row| Some((&row.client.path, row.client.unread.as_ref()?)));
    gaps.extend(unread.filter(|(path, _)| paths.binary_search(path).is_err()));

    let files = group_by_key(sorted_unique(gaps)).into_iter();
    let files = files.map(|(path, reasons)| {
        vec![vec![Code(path.clone())], reasons.into_iter().cloned().map(Prose).collect()]
    });
    let errors = report
        .audit
        .errors
        .iter()
        .map(|error| vec![vec![Mark(Tone::Bad, "error".into())], vec![Prose(error.clone())]]);

    let introduction = "These files may hold clients or settings that this report does not show.";
    Section::new("Not checked", introduction, &["File", "Reason"], errors.chain(files).collect())
}

fn limits() -> Section {
    let rows = DeliveryGuarantee::ALL.map(|guarantee| {
        let meaning = guarantee.definition();
        let limit = guarantee.limits();
        vec![vec![Name(guarantee.name().into())], vec![Prose(meaning.into())], vec![Prose(limit.into())]]
    });
    let introduction = "The answers come from files, not from running systems. Settings that are applied elsewhere, \
                        such as a variable that replaces a default in code, can change them. Findings of other rules \
                        are not listed: `ackward check` reports them, and can fail although every client meets the policy.";
    Section::new("Limits", introduction, &["Guarantee", "Meaning", "Limit"], rows.into())
}
