//! Findings → text for people: what is wrong, the line itself, and how to fix it.

use std::{
    collections::HashSet,
    fmt,
    io::{self, Write},
};

use anstyle::{AnsiColor, Style};
use miette::{Diagnostic, GraphicalReportHandler, GraphicalTheme, LabeledSpan, SourceCode};

use super::{
    Look,
    alike::Alike,
    crowd::{Thinned, rest, thinned},
    excerpt::Excerpt,
    shown::{self, where_it_holds},
    style::severity_style,
};
use crate::{
    analysis::finding::{FileId, Finding, Severity},
    analysis::report::{Redactions, Report},
    base::source::{Span, slashed},
    render::escaped,
};

/// Writes every finding with its line.
pub(super) fn write(report: &Report, look: Look, out: &mut dyn Write) -> io::Result<()> {
    write_findings(report, &Vec::from_iter(&report.findings), look, out)
}

/// Writes some of the report's findings.
pub(crate) fn write_findings<'a>(
    report: &'a Report,
    shown: &[&'a Finding],
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut files = Redactions::new(report);
    let mut explained = HashSet::new();
    let alike = Alike::of(report, shown);
    for line in
        thinned(shown.iter().copied().filter(|finding| !alike.tell(finding)).collect(), |finding| finding)
    {
        let finding = match line {
            Thinned::Finding(finding) => finding,
            Thinned::Rest(finding, count) => {
                writeln!(
                    out,
                    "{}: {}\n",
                    escaped(report.file(finding.file).source().name()),
                    rest(finding, count)
                )?;
                continue;
            }
        };
        let block = Block { report, look, finding, hint: explained.insert(finding.rule) };
        block.write(&mut files, out)?;
        writeln!(out)?;
    }
    alike.write(look, out)
}

/// The most and the least columns of a label; a longer one takes several lines.
const LABEL_WIDTH: (usize, usize) = (56, 16);

/// So many other places that belong to a finding are shown.
const MOST_RELATED: usize = 10;
/// What is said at another setting that belongs to a finding.
const BESIDE: &str = "related setting";

/// One finding, as a block of lines.
struct Block<'a> {
    report: &'a Report,
    look: Look,
    finding: &'a Finding,
    /// Whether to say how to learn more about the rule.
    hint: bool,
}

impl Block<'_> {
    fn write(&self, files: &mut Redactions<'_>, out: &mut dyn Write) -> io::Result<()> {
        let Self { report, look, finding, .. } = *self;
        let file = report.file(finding.file);
        let style = severity_style(finding.severity, look);
        let bold = if look.color { Style::new().bold() } else { Style::new() };
        let message = files.file(finding.file).secrets.clean(&finding.message);
        let heading = format!(
            "{style}{}[{}]{style:#}: {bold}{message}{bold:#}{}",
            finding.severity.name(),
            finding.rule,
            where_it_holds(finding, file)
        );
        writeln!(out, "{}", look.fill(&heading, "", "  "))?;
        if finding.span.is_none() && finding.related.iter().all(|related| related.file != finding.file) {
            writeln!(out, "   ──▶ {}", escaped(file.source().name()))?;
        }
        for (id, places) in self.places() {
            for places in self.pieces(id, places, files).iter().filter(|places| !places.is_empty()) {
                out.write_all(self.snippet(id, places, files).as_bytes())?;
            }
        }
        self.write_help(files, out)
    }

    /// The places of the finding by file, its own file first.
    fn places(&self) -> Vec<(FileId, Vec<Marked<'_>>)> {
        let finding = self.finding;
        let own = finding
            .span
            .map(|span| (finding.file, Marked { span, label: finding.label.as_deref(), own: true }));
        let mut related: Vec<_> = finding.related.iter().take(MOST_RELATED).collect();
        // A file that writes nothing of what it is about comes first all the same.
        related.sort_by_key(|other| other.file != finding.file);
        let related = related
            .into_iter()
            .map(|other| (other.file, Marked { span: other.span, label: Some(&other.message), own: false }));
        let mut by_file: Vec<(FileId, Vec<Marked<'_>>)> = Vec::new();
        for (id, place) in own.into_iter().chain(related) {
            match by_file.iter_mut().find(|(known, _)| *known == id) {
                Some((_, places)) => places.push(place),
                None => by_file.push((id, vec![place])),
            }
        }
        by_file
    }

    /// The places of one file in the order of its snippets: what is shown in one piece with the finding
    /// itself comes first, so that its position heads it.
    fn pieces<'p>(
        &self,
        id: FileId,
        places: Vec<Marked<'p>>,
        files: &mut Redactions<'_>,
    ) -> [Vec<Marked<'p>>; 2] {
        if places.len() == 1 || !places[0].own {
            return [places, Vec::new()];
        }
        let spans: Vec<Span> = places.iter().map(|place| place.span).collect();
        let excerpt = Excerpt::of(files.file(id), &spans, self.look.width);
        let marks = excerpt.marks();
        let near = |index: usize| marks.get(index).is_none_or(|mark| excerpt.are_near(&marks[0], mark));
        let (near, far): (Vec<_>, Vec<_>) =
            places.into_iter().enumerate().partition(|(index, _)| near(*index));
        [near, far].map(|places| places.into_iter().map(|(_, place)| place).collect())
    }

    /// The lines, as miette draws them. It draws a heading too, which is dropped: ours stands above.
    fn snippet(&self, id: FileId, places: &[Marked<'_>], files: &mut Redactions<'_>) -> String {
        let file = files.file(id);
        let spans: Vec<Span> = places.iter().map(|place| place.span).collect();
        let excerpt = Excerpt::of(file, &spans, self.look.width);
        let labels = places.iter().zip(excerpt.marks()).map(|(place, mark)| {
            let span = &mark.span;
            // The setting itself is seen; what it has to do with the finding is not.
            let label = place.label.map(|label| if excerpt.shows(mark, label) { BESIDE } else { label });
            let label = label.map(|label| file.secrets.clean(label));
            let (most, least) = LABEL_WIDTH;
            let width = excerpt.room_for_label(mark, self.look.width).clamp(least, most);
            let label = label.map(|label| Look { width, ..self.look }.fill(&label, "", ""));
            if place.own {
                LabeledSpan::new_primary_with_span(label, *span)
            } else {
                LabeledSpan::new_with_span(label, *span)
            }
        });
        let labels: Vec<LabeledSpan> = labels.collect();
        let mut drawn = String::new();
        let mut handler = GraphicalReportHandler::new_themed(self.theme(&labels))
            .with_links(false)
            .with_width(self.look.width);
        if self.finding.span.is_none() && id == self.finding.file {
            // It is about a key that is not there, and stands nowhere.
            handler = handler.without_primary_span_start();
        }
        let snippet = Snippet { excerpt, labels };
        handler
            .render_report(&mut drawn, &snippet)
            .expect("a String takes every write, and every label lies in the excerpt");
        let lines = drawn.split_once('\n').map(|(_, lines)| lines).unwrap_or_default();
        self.linked(id, lines).unwrap_or_else(|| lines.to_owned())
    }

    /// The lines with a link at the name of the file, where the terminal makes something of it.
    fn linked(&self, id: FileId, lines: &str) -> Option<String> {
        let folder = self.report.links.as_ref().filter(|_| self.look.color)?;
        let name = self.report.file(id).source().name();
        let (before, rest) = lines.split_once("╭─[")?;
        let (place, after) = rest.split_once("]\n")?;
        let path = slashed(&folder.join(name));
        let uri = shown::uri(&format!("/{}", path.trim_start_matches('/')));
        (name != "<stdin>")
            .then(|| format!("{before}╭─[\u{1b}]8;;{uri}\u{1b}\\{place}\u{1b}]8;;\u{1b}\\]\n{after}"))
    }

    /// The finding's own mark has its severity's colour, the others a quiet one.
    fn theme(&self, labels: &[LabeledSpan]) -> GraphicalTheme {
        if !self.look.color {
            return GraphicalTheme::unicode_nocolor();
        }
        let mut theme = GraphicalTheme::unicode();
        let own = match self.finding.severity {
            Severity::Error => theme.styles.error,
            Severity::Warning => theme.styles.warning,
            Severity::Info => theme.styles.advice,
        };
        let mut sorted: Vec<&LabeledSpan> = labels.iter().collect();
        sorted.sort_by_key(|label| label.offset());
        theme.styles.highlights = sorted
            .iter()
            .map(|label| if label.primary() { own.bold() } else { theme.styles.linum })
            .collect();
        theme
    }

    fn write_help(&self, files: &mut Redactions<'_>, out: &mut dyn Write) -> io::Result<()> {
        let Self { look, finding, .. } = *self;
        let style = if look.color { AnsiColor::Cyan.on_default() } else { Style::new() };
        let mut lead = format!("  {style}help{style:#}: ");
        if let Some(help) = &finding.help {
            let help = files.file(finding.file).secrets.clean(help);
            writeln!(out, "{}", look.fill(&help, &lead, &" ".repeat(8)))?;
            lead = " ".repeat(8);
        }
        if self.hint {
            let dim = if look.color { Style::new().dimmed() } else { Style::new() };
            writeln!(out, "{lead}{dim}ackward explain {}{dim:#}", finding.rule)?;
        }
        Ok(())
    }
}

struct Marked<'a> {
    span: Span,
    label: Option<&'a str>,
    own: bool,
}

/// What miette is given to draw.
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
        analysis::report::JudgedFile,
        base::source::Source,
        input::reader::read,
        kafka::Role,
    };

    fn report(text: &str, spans: &[(usize, usize)]) -> Report {
        let set = releases!("3.0.0"..="3.2.0");
        let span = |(start, end): (usize, usize)| Span::new(start, end);
        let finding = Finding {
            rule: "idempotence-silently-off",
            severity: Severity::Warning,
            outcome: Outcome::WeakerGuarantee,
            file: FileId(0),
            span: spans.first().copied().map(span),
            keys: vec!["acks".into()],
            roles: vec![Role::Producer],
            inner: Vec::new(),
            clients: VersionSet::one(release!("3.0.1")),
            message: "acks=1 silently disables idempotence".into(),
            label: Some("a retry can now write a record twice".into()),
            help: Some("set acks=all, or set enable.idempotence=false if this is intended".into()),
            related: spans
                .iter()
                .skip(1)
                .map(|place| Related { file: FileId(0), span: span(*place), message: "written here".into() })
                .collect(),
            fix: None,
        };
        let file = JudgedFile {
            document: read(Source::new("producer.properties", text.as_bytes().to_vec())).into(),
            role: "producer",
            roles: vec![Role::Producer],
            role_because: String::new(),
            clients: set,
            client_because: "".into(),
        };
        Report { files: vec![file], findings: vec![finding], ..Report::default() }
    }

    fn shown(report: &Report, look: Look) -> String {
        let mut out = Vec::new();
        write(report, look, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn a_finding_stands_at_its_line() {
        let text = "# a\nbootstrap.servers=broker-1:9092\nacks=1\n";
        snapbox::assert_data_eq!(
            shown(&report(text, &[(36, 42)]), Look::default()),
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
    fn other_places_are_shown_near_and_far() {
        let text = "acks=1\nlinger.ms=5\nb=2\nc=3\nd=4\ne=5\nacks=1\n";
        snapbox::assert_data_eq!(
            shown(&report(text, &[(35, 41), (0, 6)]), Look { color: false, width: 60 }),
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
    fn a_place_is_a_link_where_the_terminal_has_them() {
        let linked = Report { links: Some("/a b/c".into()), ..report("acks=1\n", &[(0, 6)]) };
        let look = Look { color: true, width: 80 };
        let link = "╭─[\u{1b}]8;;file:///a%20b/c/producer.properties\u{1b}\\";
        let text = shown(&linked, look);
        assert!(text.contains(link) && text.contains("\u{1b}]8;;\u{1b}\\]\n"), "{text:?}");
        assert!(!shown(&report("acks=1\n", &[(0, 6)]), look).contains("]8;;"));
        assert!(!shown(&linked, Look { color: false, width: 80 }).contains('\u{1b}'));
    }

    #[test]
    fn what_is_not_there_has_no_line() {
        let shown = shown(&report("acks=1\n", &[]), Look { color: true, width: 80 });
        assert!(shown.contains("\u{1b}[") && shown.contains("──▶ producer.properties\n"), "{shown}");
    }
}
