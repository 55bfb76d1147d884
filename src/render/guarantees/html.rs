//! Writes the report page as one HTML file that has no script and loads nothing.

use std::io::{self, Write};

use sha2::{Digest, Sha256};

use super::{
    cells::Tone,
    page::{Headline, Line, Page, Section, TITLE, format_prose},
};
use crate::render::escape_xml as text;

pub(super) fn write(page: &Page, out: &mut dyn Write) -> io::Result<()> {
    // A browser normalises line endings before it compares the hash.
    let style = include_str!("page.css").replace('\r', "");
    let hash = data_encoding::BASE64.encode(&Sha256::digest(&style));

    writeln!(
        out,
        r#"<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'sha256-{hash}'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{TITLE}</title>
<style>{style}</style>
</head>
<body>
<header>
<h1>{TITLE}</h1>
<dl>"#
    )?;

    for (label, value) in &page.facts {
        writeln!(out, "<div><dt>{label}</dt> <dd>{}</dd></div>", prose(value))?;
    }
    writeln!(out, "</dl>\n<div class=\"totals\">")?;
    page.headlines.iter().try_for_each(|headline| write_headline(headline, out))?;
    writeln!(out, "</div>")?;
    for caveat in &page.caveats {
        writeln!(out, "<p class=\"caveat\">{}</p>", prose(caveat))?;
    }

    writeln!(out, "</header>\n<nav>")?;
    for section in &page.sections {
        writeln!(out, "<a href=\"#{}\">{}</a>", anchor(section), section.title)?;
    }

    writeln!(out, "</nav>\n<main>")?;
    page.sections.iter().try_for_each(|section| write_section(section, out))?;
    writeln!(out, "</main>\n</body>\n</html>")
}

fn write_headline(headline: &Headline, out: &mut dyn Write) -> io::Result<()> {
    let Headline { statement, details, shares } = headline;
    writeln!(out, "<div>\n<p>{}</p>", text(statement))?;
    let mut start = 0;
    let total = shares.iter().map(|(_, count)| count).sum::<usize>();
    if total > 0 {
        write!(out, r#"<svg viewBox="0 0 {total} 1" preserveAspectRatio="none" aria-hidden="true">"#)?;
        for (tone, count) in shares {
            write!(out, r#"<rect class="{}" x="{start}" width="{count}" height="1"/>"#, tone.name())?;
            start += count;
        }
        writeln!(out, "</svg>")?;
    }
    writeln!(out, "{}\n</div>", format_lines(details))
}

fn write_section(section: &Section, out: &mut dyn Write) -> io::Result<()> {
    let Section { title, introduction, headings, rows } = section;
    writeln!(out, "<section id=\"{}\" aria-label=\"{title}\">\n<h2>{title}</h2>", anchor(section))?;
    if !introduction.is_empty() {
        writeln!(out, "<p>{}</p>", prose(introduction))?;
    }

    if !rows.is_empty() {
        write!(out, "<table>\n<thead><tr>")?;
        headings.iter().try_for_each(|heading| write!(out, "<th scope=\"col\">{heading}</th> "))?;
        writeln!(out, "</tr></thead>\n<tbody>")?;
        for row in rows {
            write!(out, "<tr>")?;
            row.iter().try_for_each(|cell| write!(out, "<td>{}</td> ", format_lines(cell)))?;
            writeln!(out, "</tr>")?;
        }
        writeln!(out, "</tbody>\n</table>")?;
    }
    writeln!(out, "</section>")
}

fn anchor(section: &Section) -> String {
    section.title.to_lowercase().replace(' ', "-")
}

fn format_lines(lines: &[Line]) -> String {
    let format = |line: &Line| match line {
        Line::Prose(value) => format!("<div>{}</div>", prose(value)),
        Line::Name(value) => format!("<div class=\"name\">{}</div>", with_breaks(value)),
        Line::Note(value) => format!("<div class=\"note\">{}</div>", prose(value)),
        Line::Code(value) => format!("<div>{}</div>", code(value)),
        Line::Place(value) => format!("<div class=\"note\">{}</div>", code(value)),
        Line::Text(value) => format!("<div>{}</div>", text(value)),
        Line::Mark(tone, value) => mark("mark", *tone, &text(value)),
        Line::Verdict(tone, value) => mark("verdict", *tone, &text(value)),
        Line::Answer(tone, value, number) => {
            mark("mark", *tone, &format!("<a href=\"#evidence-{number}\">{}</a>", text(value)))
        }
        Line::Evidence(parts, number) => {
            format!("<div class=\"evidence\" id=\"evidence-{number}\">{}</div>", format_lines(parts))
        }
    };
    lines.iter().map(format).collect::<Vec<_>>().join(" ")
}

fn mark(class: &str, tone: Tone, content: &str) -> String {
    let symbol = tone.symbol();
    let tone = tone.name();
    format!("<div class=\"{class} {tone}\"><i aria-hidden=\"true\">{symbol}</i> {content}</div>")
}

fn prose(value: &str) -> String {
    format_prose(value, text, code)
}

/// Lets a long path or name wrap between its parts.
fn with_breaks(value: &str) -> String {
    const LONG: usize = 24;
    let parts = value
        .split_inclusive('/')
        .map(|part| if part.len() > LONG { text(part).replace('.', "<wbr/>.") } else { text(part) });
    parts.collect::<Vec<_>>().join(if value.len() > LONG { "<wbr/>" } else { "" })
}

fn code(value: &str) -> String {
    format!("<code>{}</code>", with_breaks(value))
}
