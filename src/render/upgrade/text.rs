//! Renders an upgrade report for a terminal.

use std::io::{self, Write};

use anstyle::Style;

use super::{blocks::Block, messages::no_effect_note, pins, report::UpgradeReport};
use crate::render::{TextStyle, escaped, table};

/// Writes each change once, under the clients that it affects, then the clients for which nothing changes, and a verdict.
pub(super) fn write<'a>(
    report: &'a UpgradeReport<'a>,
    pin: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    let blocks = Block::from_report(report);

    let releases = match report.ends {
        [Some(from), Some(to)] => {
            Some(format!("from {}", to.family().format_with_library(format_args!("{from} to {to}"))))
        }
        _ => None,
    };
    if report.clients.len() > 1
        && let Some(releases) = &releases
    {
        writeln!(out, "{releases}\n")?;
    }

    let escape = |text: &str| escaped(text).into_owned();
    let last_with_changes = blocks.iter().rposition(|block| !block.lines.is_empty());
    for (index, block) in blocks.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }

        let mut heading = block.heading(report, escape, escape);
        match &releases {
            Some(_) if report.clients.len() > 1 => {}
            Some(releases) => heading[0] = format!("{}, {releases}", heading[0]),
            None => heading.insert(0, block.describe_releases(report)),
        }

        match &heading[..] {
            [only] if block.lines.is_empty() => {
                writeln!(out, "{}", style.fill(&format!("{only}: nothing changes"), "", "  "))?;
            }
            _ => {
                let heading: Vec<String> = heading.iter().map(|row| style.fill(row, "", "  ")).collect();
                writeln!(out, "{bold}{}{bold:#}\n", heading.join("\n"))?;
                write_rows(block, style, out)?;
            }
        }

        if last_with_changes == Some(index)
            && let Some(note) = no_effect_note(&report.clients)
        {
            let gap = if index > 0 { "\n" } else { "" };
            writeln!(out, "{gap}{}", style.fill(&format!("({note})"), " ", "  "))?;
        }
    }

    if pin {
        pins::write_text(report, style, out)?;
    }
    // Without any change, "nothing changes" is the verdict.
    if last_with_changes.is_some() {
        writeln!(out, "\n{}", style.fill(&Block::verdict(&blocks, report), "", "  "))?;
    }
    Ok(())
}

fn write_rows(block: &Block<'_>, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    if block.lines.is_empty() {
        return writeln!(out, " nothing changes");
    }
    let mut before = "";
    let rows = block.lines.iter().map(|line| {
        let kind = line.kind.as_ref();
        let kind = if std::mem::replace(&mut before, kind) == kind { "" } else { kind };
        let since =
            line.since.map_or_else(String::new, |since| format!("{} {since}", block.release_prefix()));
        [kind.to_owned(), line.details.join("\n"), since]
    });
    let table = table(style, ["", "", ""], rows);
    // The columns are self-explanatory, so drop the header row.
    writeln!(out, "{}", table.split_once('\n').map_or("", |(_, rows)| rows))
}
