//! Renders findings as human-readable text: the problem, the source line, and how to fix it.

use std::{
    collections::HashSet,
    fmt,
    io::{self, Write},
};

use anstyle::{AnsiColor, Style};
use miette::{Diagnostic, GraphicalReportHandler, GraphicalTheme, LabeledSpan, SourceCode};

use super::{
    TextStyle,
    display::{self, scope_suffix},
    excerpt::Excerpt,
    grouped_infos::GroupedInfos,
    repeats::{OutputItem, format_omitted, truncate_repeats},
    style::severity_style,
};
use crate::{
    analysis::finding::{FileId, Finding, Severity},
    analysis::report::{Redactions, Report},
    base::rule_id,
    base::source::{Span, slash_path},
    render::escaped,
};

/// Writes every finding with its source excerpt.
pub(super) fn write(report: &Report, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_findings(report, &Vec::from_iter(&report.findings), style, out)
}

/// Writes some of the report's findings.
pub(crate) fn write_findings<'a>(
    report: &'a Report,
    findings: &[&'a Finding],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut files = Redactions::new(report);
    let mut explained = HashSet::new();
    let infos = GroupedInfos::of(report, findings);
    let ungrouped = findings.iter().copied().filter(|finding| !infos.contains(finding)).collect();

    for line in truncate_repeats(ungrouped, |finding| finding) {
        let finding = match line {
            OutputItem::Finding(finding) => finding,
            OutputItem::Omitted(finding, count) => {
                let path = escaped(report.file(finding.file).source().name());
                writeln!(out, "{path}: {}\n", format_omitted(finding, count))?;
                continue;
            }
        };
        let block = FindingBlock { report, style, finding, hint: explained.insert(finding.rule) };
        block.write(&mut files, out)?;
        writeln!(out)?;
    }
    infos.write(style, out)
}

/// The maximum and minimum width of a label, in columns. Longer labels are wrapped.
const LABEL_WIDTH: (usize, usize) = (56, 16);

/// The maximum number of related locations to display.
const MAX_RELATED: usize = 10;
/// The label for a related setting whose own label would only repeat the source text.
const RELATED_LABEL: &str = "related setting";

/// Renders one finding as a block of lines.
struct FindingBlock<'a> {
    report: &'a Report,
    style: TextStyle,
    finding: &'a Finding,
    /// Whether to print the `ackward explain` hint for the rule.
    hint: bool,
}

impl FindingBlock<'_> {
    fn write(&self, files: &mut Redactions<'_>, out: &mut dyn Write) -> io::Result<()> {
        let Self { report, style, finding, .. } = *self;
        let file = report.file(finding.file);
        let color = severity_style(finding.severity, style);
        let bold = if style.color { Style::new().bold() } else { Style::new() };
        let message = files.file(finding.file).secrets.clean(&finding.message.to_string()).into_owned();
        let heading = format!(
            "{color}{}[{}]{color:#}: {bold}{message}{bold:#}{}",
            finding.severity.name(),
            finding.rule,
            scope_suffix(finding, file)
        );
        writeln!(out, "{}", style.fill(&heading, "", "  "))?;

        // A setting that a file lacks has no line to underline.
        let is_absent_from_file = finding.is_about_absent_key() && file.parsed.parts().is_empty();
        let has_no_own_line = finding.rule == rule_id::GUARANTEE_LOST && finding.label.is_none();
        if (has_no_own_line || is_absent_from_file)
            && finding.related.is_empty()
            && let Some(at) = report.position(finding)
        {
            writeln!(out, "   ──▶ {}:{}:{}", escaped(file.source().name()), at.line, at.column)?;
            return self.write_help(files, out);
        }

        if finding.at.is_none() && finding.related.iter().all(|related| related.file != finding.file) {
            writeln!(out, "   ──▶ {}", escaped(file.source().name()))?;
        }
        for (id, locations) in self.locations_by_file() {
            for group in self.partition_by_distance(id, locations, files) {
                if !group.is_empty() {
                    out.write_all(self.render_snippet(id, &group, files).as_bytes())?;
                }
            }
        }
        self.write_help(files, out)
    }

    /// Groups the finding's locations by file, with the finding's own file first.
    fn locations_by_file(&self) -> Vec<(FileId, Vec<LabelledLocation<'_>>)> {
        let finding = self.finding;
        let primary = finding.span().map(|span| {
            (finding.file, LabelledLocation { span, label: finding.label.as_deref(), is_primary: true })
        });
        let mut related: Vec<_> = finding.related.iter().take(MAX_RELATED).collect();
        // The finding's file comes first even if it has no primary span.
        related.sort_by_key(|other| other.file != finding.file);
        let related = related.into_iter().map(|other| {
            (
                other.file,
                LabelledLocation { span: other.at.span, label: Some(&other.message), is_primary: false },
            )
        });
        let mut by_file: Vec<(FileId, Vec<LabelledLocation<'_>>)> = Vec::new();
        for (id, location) in primary.into_iter().chain(related) {
            match by_file.iter_mut().find(|(file, _)| *file == id) {
                Some((_, locations)) => locations.push(location),
                None => by_file.push((id, vec![location])),
            }
        }
        by_file
    }

    /// Splits one file's locations into those near the primary span and the rest. The first group is printed
    /// first, so that the finding's position is in the header.
    fn partition_by_distance<'p>(
        &self,
        id: FileId,
        locations: Vec<LabelledLocation<'p>>,
        files: &mut Redactions<'_>,
    ) -> [Vec<LabelledLocation<'p>>; 2] {
        if locations.len() == 1 || !locations[0].is_primary {
            return [locations, Vec::new()];
        }
        let spans: Vec<Span> = locations.iter().map(|location| location.span).collect();
        let excerpt = Excerpt::of(files.file(id), &spans, self.style.width);
        let marks = excerpt.highlights();
        let near =
            |index: usize| marks.get(index).is_none_or(|mark| excerpt.are_in_same_group(&marks[0], mark));
        let (near, far): (Vec<_>, Vec<_>) =
            locations.into_iter().enumerate().partition(|(index, _)| near(*index));
        [near, far].map(|locations| locations.into_iter().map(|(_, location)| location).collect())
    }

    /// Renders a source snippet with miette. miette's heading is dropped, because the finding's heading is
    /// already printed.
    fn render_snippet(
        &self,
        id: FileId,
        locations: &[LabelledLocation<'_>],
        files: &mut Redactions<'_>,
    ) -> String {
        let file = files.file(id);
        let spans: Vec<Span> = locations.iter().map(|location| location.span).collect();
        let excerpt = Excerpt::of(file, &spans, self.style.width);
        if excerpt.is_all_hidden() {
            let name = escaped(file.source.name());
            let lines =
                spans.iter().map(|span| format!("   ──▶ {name}:{}\n", file.source.position(span.start)));
            return lines.collect::<Vec<_>>().concat();
        }
        let labels = locations.iter().zip(excerpt.highlights()).map(|(location, mark)| {
            let span = &mark.span;
            // The setting is already visible, so state its relation to the finding instead of repeating it.
            let label = location
                .label
                .map(|label| if excerpt.highlight_matches(mark, label) { RELATED_LABEL } else { label });
            let label = label.map(|label| file.secrets.clean(label));
            let (max, min) = LABEL_WIDTH;
            let width = excerpt.room_for_label(mark, self.style.width).clamp(min, max);
            let label = label.map(|label| TextStyle { width, ..self.style }.fill(&label, "", ""));
            if location.is_primary {
                LabeledSpan::new_primary_with_span(label, *span)
            } else {
                LabeledSpan::new_with_span(label, *span)
            }
        });
        let labels: Vec<LabeledSpan> = labels.collect();
        let mut drawn = String::new();
        let mut handler = GraphicalReportHandler::new_themed(self.theme(&labels))
            .with_links(false)
            .with_width(self.style.width);
        if self.finding.at.is_none() && id == self.finding.file {
            // A finding about a missing key has no position.
            handler = handler.without_primary_span_start();
        }
        let snippet = Snippet { excerpt, labels };
        handler
            .render_report(&mut drawn, &snippet)
            .expect("a String takes every write, and every label lies in the excerpt");
        let lines = drawn.split_once('\n').map_or_default(|(_, lines)| lines);
        self.add_hyperlink(id, lines).unwrap_or_else(|| lines.to_owned())
    }

    /// Turns the file name in a snippet into a hyperlink, if the terminal supports that.
    fn add_hyperlink(&self, id: FileId, lines: &str) -> Option<String> {
        let directory = self.report.links.as_ref()?;
        let name = self.report.file(id).source().name();
        if !self.style.color || name == "<stdin>" {
            return None;
        }

        let (before, rest) = lines.split_once("╭─[")?;
        let (location, after) = rest.split_once("]\n")?;
        let path = slash_path(&directory.join(name));
        let uri = display::path_to_uri(&format!("/{}", path.trim_start_matches('/')));
        Some(format!("{before}╭─[\u{1b}]8;;{uri}\u{1b}\\{location}\u{1b}]8;;\u{1b}\\]\n{after}"))
    }

    /// Builds a theme in which the primary span has the severity's colour and other spans are dimmed.
    fn theme(&self, labels: &[LabeledSpan]) -> GraphicalTheme {
        if !self.style.color {
            return GraphicalTheme::unicode_nocolor();
        }

        let mut theme = GraphicalTheme::unicode();
        let primary = match self.finding.severity {
            Severity::Error => theme.styles.error,
            Severity::Warning => theme.styles.warning,
            Severity::Info => theme.styles.advice,
        };

        let mut sorted: Vec<&LabeledSpan> = labels.iter().collect();
        sorted.sort_by_key(|label| label.offset());
        theme.styles.highlights = sorted
            .iter()
            .map(|label| if label.primary() { primary.bold() } else { theme.styles.linum })
            .collect();
        theme
    }

    fn write_help(&self, files: &mut Redactions<'_>, out: &mut dyn Write) -> io::Result<()> {
        let Self { style, finding, .. } = *self;
        let color = if style.color { AnsiColor::Cyan.on_default() } else { Style::new() };
        let mut lead = format!("  {color}help{color:#}: ");
        if let Some(help) = &finding.help() {
            let help = files.file(finding.file).secrets.clean(help);
            writeln!(out, "{}", style.fill_advice(&help, &lead, &" ".repeat(8)))?;
            lead = " ".repeat(8);
        }
        if self.hint {
            let dim = if style.color { Style::new().dimmed() } else { Style::new() };
            writeln!(out, "{lead}{dim}ackward explain {}{dim:#}", finding.rule)?;
        }
        Ok(())
    }
}

struct LabelledLocation<'a> {
    span: Span,
    label: Option<&'a str>,
    is_primary: bool,
}

/// The diagnostic that miette renders as a source snippet.
#[derive(Debug)]
struct Snippet {
    excerpt: Excerpt,
    labels: Vec<LabeledSpan>,
}

impl fmt::Display for Snippet {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        Ok(())
    }
}

impl std::error::Error for Snippet {}

impl Diagnostic for Snippet {
    fn source_code(&self) -> Option<&dyn SourceCode> {
        Some(&self.excerpt)
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        Some(Box::new(self.labels.iter().cloned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::{VersionSet, release, releases};
    use crate::{
        analysis::finding::{Outcome, Related},
        analysis::report::ReportedFile,
        base::source::Source,
        input::reader::read,
        kafka::Role,
    };

    fn report(text: &str, spans: &[(usize, usize)]) -> Report {
        let set = releases!("3.0.0"..="3.2.0");
        let source = Source::new("producer.properties", text.as_bytes().to_vec());
        let at = |(start, end): (usize, usize)| source.at(Span::new(start, end));
        let finding = Finding {
            at: spans.first().copied().map(at),
            keys: vec!["acks".into()],
            roles: vec![Role::Producer],
            releases: VersionSet::one(release!("3.0.1")),
            message: "acks=1 silently disables idempotence".into(),
            label: Some("a retry can now write a record twice".into()),
            advice: crate::analysis::finding::Advice::new(
                "set acks=all, or set enable.idempotence=false if this is intended",
            ),
            related: spans
                .iter()
                .skip(1)
                .map(|location| Related {
                    file: FileId(0),
                    at: at(*location),
                    message: "written here".into(),
                })
                .collect(),
            ..Finding::new("idempotence-silently-off", Severity::Warning, Outcome::WeakerGuarantee, FileId(0))
        };
        let file = ReportedFile {
            parsed: read(Source::new("producer.properties", text.as_bytes().to_vec())).into(),
            role: "producer",
            roles: vec![Role::Producer],
            role_because: String::new(),
            releases: set,
            client_because: "".into(),
            allows_comments: true,
            public_spans: Vec::new(),
        };
        Report { files: [file].into_iter().collect(), findings: vec![finding], ..Report::default() }
    }

    fn render(report: &Report, style: TextStyle) -> String {
        let mut out = Vec::new();
        write(report, style, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn finding_is_shown_with_its_source_line() {
        let text = "# a\nbootstrap.servers=broker-1:9092\nacks=1\n";
        snapbox::assert_data_eq!(
            render(&report(text, &[(36, 42)]), TextStyle::default()),
            snapbox::str![[r#"
warning[idempotence-silently-off]: acks=1 silently disables idempotence (on
  3.0.1)
   ╭─[producer.properties:3:1]
 2 │ bootstrap.servers=broker-1:9092
 3 │ acks=1
   · ───┬──
   ·    ╰── a retry can now write a record twice
   ╰────
  help: set acks=all, or set enable.idempotence=false if this is intended
        ackward explain idempotence-silently-off


"#]]
        );
    }

    #[test]
    fn distant_related_location_gets_its_own_snippet() {
        let text = "acks=1\nlinger.ms=5\nb=2\nc=3\nd=4\ne=5\nacks=1\n";
        snapbox::assert_data_eq!(
            render(&report(text, &[(35, 41), (0, 6)]), TextStyle { color: false, width: 60 }),
            snapbox::str![[r#"
warning[idempotence-silently-off]: acks=1 silently disables
  idempotence (on 3.0.1)
   ╭─[producer.properties:7:1]
 7 │ acks=1
   · ───┬──
   ·    ╰── a retry can now write a record twice
   ╰────
   ╭─[producer.properties:1:1]
 1 │ acks=1
   · ───┬──
   ·    ╰── written here
 2 │ linger.ms=5
   ╰────
  help: set acks=all, or set enable.idempotence=false if
        this is intended
        ackward explain idempotence-silently-off


"#]]
        );
    }

    #[test]
    fn location_is_a_hyperlink_if_the_terminal_supports_it() {
        let linked = Report { links: Some("/a b/c".into()), ..report("acks=1\n", &[(0, 6)]) };
        let style = TextStyle { color: true, width: 80 };
        let link = "╭─[\u{1b}]8;;file:///a%20b/c/producer.properties\u{1b}\\";
        let text = render(&linked, style);
        assert!(text.contains(link) && text.contains("\u{1b}]8;;\u{1b}\\]\n"), "{text:?}");
        assert!(!render(&report("acks=1\n", &[(0, 6)]), style).contains("]8;;"));
        assert!(!render(&linked, TextStyle { color: false, width: 80 }).contains('\u{1b}'));
    }

    #[test]
    fn finding_without_a_span_shows_only_the_file_name() {
        let output = render(&report("acks=1\n", &[]), TextStyle { color: true, width: 80 });
        assert!(output.contains("\u{1b}[") && output.contains("──▶ producer.properties\n"), "{output}");
    }
}
