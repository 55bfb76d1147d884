//! Writes the report page as Markdown.

use std::io::{self, Write};

use super::page::{Headline, Line, Page, Section, TITLE, format_prose};
use crate::render::check::markdown::{code_span, plain_text};

pub(super) fn write(page: &Page, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "# {TITLE}\n")?;
    for (label, text) in &page.facts {
        writeln!(out, "- {label}: {}", prose(text))?;
    }
    for Headline { statement, details, .. } in &page.headlines {
        let separator = if details.is_empty() { "" } else { ": " };
        writeln!(out, "\n**{statement}**{separator}{}", join(details, ", "))?;
    }
    for caveat in &page.caveats {
        writeln!(out, "\n> {}", prose(caveat))?;
    }

    for Section { title, introduction, headings, rows } in &page.sections {
        writeln!(out, "\n## {title}")?;
        if !introduction.is_empty() {
            writeln!(out, "\n{}", prose(introduction))?;
        }

        if !rows.is_empty() {
            writeln!(out, "\n| {} |\n|{}", headings.join(" | "), "---|".repeat(headings.len()))?;
        }
        for row in rows {
            let cells: Vec<_> = row.iter().map(|cell| join(cell, "<br>")).collect();
            writeln!(out, "| {} |", cells.join(" | "))?;
        }
    }
    Ok(())
}

fn join(lines: &[Line], separator: &str) -> String {
    let format = |line: &Line| match line {
        Line::Prose(text) | Line::Note(text) => prose(text),
        Line::Name(text) | Line::Text(text) => plain_text(text),
        Line::Code(text) | Line::Place(text) => code_span(text),
        Line::Evidence(parts, _) => join(parts, " "),
        Line::Mark(tone, text) | Line::Answer(tone, text, _) => {
            format!("{} {}", tone.symbol(), plain_text(text))
        }
        Line::Verdict(tone, text) => format!("{} **{}**", tone.symbol(), plain_text(text)),
    };
    lines.iter().map(format).collect::<Vec<_>>().join(separator)
}

fn prose(text: &str) -> String {
    format_prose(text, plain_text, code_span)
}
