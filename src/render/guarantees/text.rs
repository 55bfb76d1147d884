//! The list of clients for a terminal, with one line for each row.

use std::{
    collections::{HashMap, HashSet},
    io::{self, Write},
};

use anstyle::{AnsiColor, Style};
use textwrap::core::display_width;

use super::{
    cells::{Tone, status_label},
    model::{ClientReport, EXCLUDED_SHORTFALL, PolicyFinding, Row, WRITTEN_LEGEND},
};
use crate::{
    base::{sort::sorted_unique, source::escaped, stage::production_first, text::and_more},
    engine::check::queries::compliance::PolicyStatus,
    kafka::DeliveryGuarantee,
    render::TextStyle,
};

/// The number of columns that name a row: service, client and environment.
const NAMES: usize = 3;

const SERVICE: usize = 0;
const CLIENT: usize = 1;
const ENVIRONMENT: usize = 2;

/// The width below which a name is not shortened.
const MIN_NAME_WIDTH: usize = 8;

/// The ways to fit a table into the terminal. Each includes the savings of those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Layout {
    Full,
    NoRelease,
    ShortHeadings,
    ShortNames,
}

/// The cells of a table. The first line has the headings.
struct Grid {
    layout: Layout,
    lines: Vec<Vec<(String, Style)>>,
    widths: Vec<usize>,
}

pub(super) fn write(
    report: &ClientReport,
    verbose: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut abbreviations = Vec::new();
    let mut releases = Vec::new();
    let mut is_shortened = false;
    let bullet = |text: &str| style.fill(&escaped(text), "  - ", "    ");

    for (title, guarantees, rows) in report.grids() {
        let grid = Grid::fit(report, &guarantees, &rows, style.width);
        writeln!(out, "{}\n{}", paint(title, Style::new().bold(), style), grid.format_line(0, style))?;

        let ambiguous = grid.ambiguous_lines(&rows);
        for (row, line) in rows.iter().zip(1..) {
            writeln!(out, "{}", grid.format_line(line, style))?;
            if verbose || ambiguous.contains(&line) {
                let names = grid.names(line).into_iter().zip(full_names(row));
                for (label, (shown, full)) in ["service", "client", "environment"].into_iter().zip(names) {
                    if !shown.is_empty() && shown != full {
                        writeln!(out, "{}", bullet(&format!("{label}: {full}")))?;
                    }
                }
            }
            for text in details(row, verbose, report.shows_only_failing) {
                writeln!(out, "{}", bullet(&text))?;
            }
        }
        writeln!(out)?;

        // The legend makes up for what the table had to leave out or shorten.
        if grid.layout > Layout::Full {
            let with_known_release = rows.iter().filter(|row| !row.client.is_release_assumed);
            releases.extend(with_known_release.filter_map(|row| row.release()));
        }
        is_shortened |= grid.layout == Layout::ShortNames;
        if grid.layout >= Layout::ShortHeadings {
            grid.add_abbreviations(&guarantees, &mut abbreviations);
        }
    }

    if !report.other_findings.is_empty() {
        writeln!(out, "{}", paint("Other policy findings", Style::new().bold(), style))?;
        for finding in &report.other_findings {
            writeln!(out, "{}", bullet(&describe(finding)))?;
        }
        writeln!(out)?;
    }

    let legend = [
        (!abbreviations.is_empty()).then(|| abbreviations.join(", ") + "."),
        (!releases.is_empty() && !verbose)
            .then(|| format!("Releases: {}.", sorted_unique(releases).join(", "))),
        written_legend(report),
        (is_shortened && !verbose)
            .then(|| "Use -v for full names, all environments and deciding lines.".into()),
    ];
    for text in legend.into_iter().flatten() {
        writeln!(out, "{}", paint(&style.fill(&text, "", ""), Style::new().dimmed(), style))?;
    }

    for text in summary(report).iter().chain(&assumed_releases(report)) {
        writeln!(out, "{}", style.fill(text, "", "  "))?;
    }
    Ok(())
}

/// Returns the last line, if a release had to be assumed.
fn assumed_releases(report: &ClientReport) -> Option<String> {
    let assumed = report
        .shown()
        .map(|row| &row.client)
        .filter(|client| client.is_release_assumed && !client.releases.is_empty());
    let assumed: Vec<_> = assumed.collect();
    let advice =
        if assumed.iter().all(|client| client.is_release_newer) { "" } else { "; set it with --client" };
    let releases = sorted_unique(assumed.iter().map(|client| client.releases.format_with_library()));
    let has_mark = report.shown().any(|row| !row.standing.assumed.is_empty());
    let legend = if has_mark { ", which yes* depends on" } else { "" };
    (!releases.is_empty()).then(|| format!("Assumed {}{legend}{advice}.", releases.join(" and ")))
}

/// Explains the written answers, and names their outside sources.
fn written_legend(report: &ClientReport) -> Option<String> {
    const MAX_SOURCES: usize = 3;
    let rows = report.shown().filter(|row| row.describe_outside_sources().is_some());
    let sources = sorted_unique(rows.flat_map(|row| &row.client.outside_sources));
    let named: Vec<_> = sources.iter().take(MAX_SOURCES).map(|source| escaped(&source.cause)).collect();
    let others = and_more(sources.len() - named.len());
    (!named.is_empty()).then(|| format!("{WRITTEN_LEGEND} Here, {}{others}.", named.join("; ")))
}

fn summary(report: &ClientReport) -> Vec<String> {
    let totals = report.totals.iter().map(|total| {
        let statement = total.headline();
        let rest: Vec<_> = total.remainder().into_iter().map(|(_, text)| text).collect();
        let rest = if rest.is_empty() { String::new() } else { format!(" ({})", rest.join(", ")) };
        format!("{statement}{rest}.")
    });

    let mut lines = if report.totals.is_empty() { vec![report.counts.clone()] } else { totals.collect() };
    lines.extend(report.caveats());
    lines
}

/// Returns the lines below a row.
fn details(row: &Row, verbose: bool, shows_findings: bool) -> Vec<String> {
    let place = row.client.location();
    let mut lines = Vec::new();
    if let Some(reason) = &row.client.unread {
        lines.push(format!("{place}: {reason}"));
    }
    if let Some(failure) = row.client.describe_failure() {
        lines.push(format!("{}: {failure}", row.client.failure_location()));
    }

    if verbose {
        lines.extend(row.release().map(|release| format!("{place}, {release}")));
        lines.extend(row.describe_outside_sources());
        lines.extend(row.describe_causes());
        lines.extend(row.standing.excluded_files.iter().map(|path| format!("{path}: {EXCLUDED_SHORTFALL}")));
    }
    if verbose || shows_findings {
        lines.extend(row.findings.iter().map(describe));
    }
    lines
}

fn describe(finding: &PolicyFinding) -> String {
    format!("{}: {}", finding.place, finding.message)
}

impl Grid {
    /// Builds the most detailed table that fits, and cuts the longest names if none does.
    fn fit(report: &ClientReport, guarantees: &[DeliveryGuarantee], rows: &[&Row], width: usize) -> Self {
        let build = |layout| Self::new(report, guarantees, rows, layout);
        let mut roomy = [Layout::Full, Layout::NoRelease, Layout::ShortHeadings].into_iter().map(build);
        let mut grid = roomy.find(|grid| grid.width() <= width).unwrap_or_else(|| build(Layout::ShortNames));

        let repeats_title = |row: &&Row| row.client.role.is_some_and(|role| row.name() == role.name());
        if grid.width() > width && rows.iter().all(repeats_title) {
            grid.omit_column(CLIENT);
        }
        if grid.width() > width {
            grid.cut_shared_directories();
        }
        if grid.layout >= Layout::ShortHeadings {
            grid.restore_headings(guarantees, width);
        }

        // Narrow the names by one character at a time, until the table fits.
        for _ in width..grid.width() {
            // The service keeps more room than the other names.
            let columns = (0..NAMES).filter(|column| grid.widths[*column] > MIN_NAME_WIDTH);
            let Some(widest) = columns.max_by_key(|column| grid.widths[*column] * (column + 2)) else {
                break;
            };
            grid.widths[widest] -= 1;
        }
        for line in &mut grid.lines {
            for ((text, _), column_width) in line.iter_mut().zip(&grid.widths) {
                *text = elide(text, *column_width);
            }
        }
        grid
    }

    fn omit_column(&mut self, column: usize) {
        for line in &mut self.lines {
            line[column].0.clear();
        }
        self.widths[column] = 0;
    }

    /// Replaces the start and the end that the paths of all services share, because neither tells them apart.
    fn cut_shared_directories(&mut self) {
        let names = self.lines[1..].iter().map(|line| line[SERVICE].0.clone());
        let paths = sorted_unique(names.filter(|name| name.contains('/')));
        let parts: Vec<Vec<_>> = paths.iter().map(|path| path.split('/').collect()).collect();
        let [first, _, ..] = &parts[..] else { return };

        // Every path keeps at least one of its parts.
        let spare = parts.iter().map(Vec::len).min().unwrap_or(1) - 1;
        let start = (0..spare).take_while(|at| parts.iter().all(|path| path[*at] == first[*at])).count();
        let is_shared_end =
            |back: &usize| parts.iter().all(|path| path[path.len() - back] == first[first.len() - back]);
        let end = (1..=spare - start).take_while(is_shared_end).count();

        for line in &mut self.lines[1..] {
            let Ok(index) = paths.binary_search(&line[SERVICE].0) else { continue };
            let kept_parts = &parts[index][start..parts[index].len() - end];
            let prefix = if start > 0 { "…/" } else { "" };
            let suffix = if end > 0 { "/…" } else { "" };
            line[SERVICE].0 = [prefix, &kept_parts.join("/"), suffix].concat();
        }
        self.widths[SERVICE] =
            self.lines.iter().map(|line| display_width(&line[SERVICE].0)).max().unwrap_or(0);
    }

    /// Spells out the guarantees if the other savings have left room for all of them.
    fn restore_headings(&mut self, guarantees: &[DeliveryGuarantee], width: usize) {
        let headings = || guarantees.iter().map(|guarantee| guarantee.name()).zip(NAMES..);
        let growth: usize = headings().map(|(name, column)| name.len() - self.widths[column]).sum();
        if self.width() + growth <= width {
            for (name, column) in headings() {
                self.lines[0][column].0 = name.into();
                self.widths[column] = name.len();
            }
        }
    }

    /// Adds the meanings of the table's short headings and marks to those of the earlier tables.
    fn add_abbreviations(&self, guarantees: &[DeliveryGuarantee], abbreviations: &mut Vec<String>) {
        for (guarantee, (heading, _)) in guarantees.iter().zip(&self.lines[0][NAMES..]) {
            if heading != guarantee.name() {
                abbreviations.push(format!("{}: {}", abbreviate(*guarantee), guarantee.name()));
            }
        }

        for (mark, meaning) in [("?", "unknown"), ("n/a", "not in scope")] {
            if self.lines.iter().flatten().any(|(text, _)| text == mark) {
                abbreviations.retain(|abbreviation| !abbreviation.starts_with(mark));
                abbreviations.push(format!("{mark}: {meaning}"));
            }
        }
    }

    fn new(report: &ClientReport, guarantees: &[DeliveryGuarantee], rows: &[&Row], layout: Layout) -> Self {
        let is_short = layout >= Layout::ShortHeadings;
        let has_release = layout == Layout::Full && !guarantees.is_empty();

        let mut headings = vec!["service", "client", if is_short { "env" } else { "environment" }];
        if has_release {
            headings.push("release");
        }
        for guarantee in guarantees {
            headings.push(if is_short { abbreviate(*guarantee) } else { guarantee.name() });
        }
        if report.has_policy {
            headings.push("policy");
        }

        let mut lines: Vec<Vec<(String, Style)>> =
            vec![headings.iter().map(|text| ((*text).into(), Style::new().dimmed())).collect()];
        for row in rows {
            let names = if layout == Layout::ShortNames { short_names(row) } else { full_names(row) };
            let mut cells = Vec::with_capacity(headings.len());
            cells.extend(names.map(|name| (name, Style::new())));
            if has_release {
                cells.push((row.release().unwrap_or_default(), Style::new()));
            }

            for &guarantee in guarantees {
                let is_mark = is_short && row.client.has_guarantee_as_written(guarantee).is_none();
                let answer = if is_mark { "?".into() } else { row.answer(guarantee) };
                cells.push((answer, colour(report.tone(row, guarantee))));
            }

            if report.has_policy {
                let status = row.standing.status;
                let label = match status {
                    PolicyStatus::NotInScope if is_short => "n/a",
                    PolicyStatus::MeetsAsWritten if is_short => "(meets)",
                    _ => status_label(status),
                };
                cells.push((label.into(), colour(status.into())));
            }
            lines.push(cells);
        }

        let width =
            |column: usize| lines.iter().map(|line| display_width(&line[column].0)).max().unwrap_or(0);
        let mut grid = Self { layout, widths: (0..headings.len()).map(width).collect(), lines };
        if !rows.iter().any(|row| row.has_named_environment()) {
            grid.omit_column(ENVIRONMENT);
        }
        grid
    }

    /// Returns the number of spaces before a column.
    fn gap(&self, column: usize) -> usize {
        match column {
            SERVICE => 0,
            CLIENT | ENVIRONMENT if self.widths[column] == 0 => 0,
            _ if column > NAMES && self.layout == Layout::ShortNames => 1,
            _ => 2,
        }
    }

    fn width(&self) -> usize {
        self.widths.iter().enumerate().map(|(column, width)| self.gap(column) + width).sum()
    }

    fn names(&self, line: usize) -> [String; NAMES] {
        std::array::from_fn(|column| self.lines[line][column].0.clone())
    }

    /// Returns the lines whose shortened names also stand for another client or environment.
    fn ambiguous_lines(&self, rows: &[&Row]) -> HashSet<usize> {
        let mut meanings = HashMap::<_, HashSet<_>>::new();
        for (row, line) in rows.iter().zip(1..) {
            meanings.entry(self.names(line)).or_default().insert(full_names(row));
        }
        (1..self.lines.len()).filter(|line| meanings[&self.names(*line)].len() > 1).collect()
    }

    fn format_line(&self, line: usize, style: TextStyle) -> String {
        let mut text = String::new();
        let mut padding = 0;
        for (column, (cell, look)) in self.lines[line].iter().enumerate() {
            text.extend([" ".repeat(padding + self.gap(column)), paint(cell, *look, style)]);
            padding = self.widths[column].saturating_sub(display_width(cell));
        }
        text
    }
}

fn full_names(row: &Row) -> [String; NAMES] {
    [row.service(), &row.name(), &row.environments()].map(|name| escaped(name).into())
}

/// Leaves out the file, class and role in a client's name, and counts the environments after the first.
fn short_names(row: &Row) -> [String; NAMES] {
    let [service, name, environments] = full_names(row);
    let stem = std::path::Path::new(&row.client.path).file_stem().unwrap_or_default();
    let name = name.split_once(&format!("{}.", stem.display())).map_or(&*name, |(_, rest)| rest);
    let name = name.trim_start_matches("binding ").trim_start_matches("channel ");
    let name = row.client.role.and_then(|role| name.strip_suffix(&format!(".{role}"))).unwrap_or(name);

    let environments = match &production_first(&row.client.environments)[..] {
        [first, others @ ..] if !others.is_empty() => format!("{} +{}", escaped(first), others.len()),
        _ => environments,
    };
    [service, name.into(), environments]
}

/// Replaces the middle of a text with an ellipsis if it is wider than `width`.
fn elide(text: &str, width: usize) -> String {
    if display_width(text) <= width {
        return text.into();
    }
    let starts = || text.char_indices().map(|(at, _)| at);
    let head = starts().take_while(|at| display_width(&text[..*at]) <= width / 2).last().unwrap_or(0);
    let tail = starts().rev().take_while(|at| display_width(&text[*at..]) <= (width - 1) / 2).last();
    format!("{}…{}", &text[..head], &text[tail.unwrap_or(text.len())..])
}

const fn abbreviate(guarantee: DeliveryGuarantee) -> &'static str {
    match guarantee {
        DeliveryGuarantee::AcksAll => "acks",
        DeliveryGuarantee::Idempotent => "idem",
        DeliveryGuarantee::Ordered => "ord",
        DeliveryGuarantee::Transactional => "txn",
        DeliveryGuarantee::ReadCommitted => "read",
        DeliveryGuarantee::ManualCommit => "manual",
    }
}

fn colour(tone: Tone) -> Style {
    match tone {
        Tone::Good => AnsiColor::Green.on_default(),
        Tone::Written => AnsiColor::Blue.on_default(),
        Tone::Bad => AnsiColor::Red.on_default().bold(),
        Tone::Doubt => AnsiColor::Yellow.on_default(),
        Tone::Excepted => AnsiColor::Cyan.on_default(),
        Tone::Neutral => Style::new(),
    }
}

fn paint(text: &str, look: Style, style: TextStyle) -> String {
    if style.color { format!("{look}{text}{look:#}") } else { text.into() }
}
