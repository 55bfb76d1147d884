//! Renders an upgrade report in the subset of Markdown that both GitHub and GitLab support, for use in a
//! ticket.

use std::io::{self, Write};

use super::{blocks::Block, pins, report::UpgradeReport};
use crate::render::check::markdown::{escape_markdown, inline_code};

/// Writes a heading, and a table for each group of changes that affect the same clients. The first line is an
/// HTML comment that lets a script find its previous report.
pub(super) fn write<'a>(report: &'a UpgradeReport<'a>, pin: bool, out: &mut dyn Write) -> io::Result<()> {
    let heading = match report.ends {
        [Some(from), Some(to)] => to.family().format_with_library(format_args!("{from} to {to}")),
        [None, Some(to)] => to.family().format_with_library(format_args!("to {to}")),
        _ => "kafka-clients".into(),
    };
    writeln!(out, "<!-- ackward upgrade -->\n### {heading}")?;

    let blocks = Block::from_report(report);
    for block in &blocks {
        let mut heading = block.heading(report, inline_code, escape_markdown);
        if report.ends.contains(&None) {
            heading.insert(0, block.describe_releases(report));
        }
        let heading = heading.join("<br>");
        if block.lines.is_empty() {
            writeln!(out, "\n{heading}\n\nNothing changes.")?;
            continue;
        }

        writeln!(out, "\n{heading}\n\n| | | {} |\n|---|---|---|", block.release_prefix())?;
        for line in &block.lines {
            let what: Vec<String> = line.details.iter().map(|text| escape_markdown(text)).collect();
            let since = line.since.map_or_else(String::new, |since| since.to_string());
            writeln!(out, "| {} | {} | {since} |", line.kind, what.join("<br>"))?;
        }
    }

    if pin {
        pins::write_markdown(report, out)?;
    }
    if blocks.iter().any(|block| !block.lines.is_empty()) {
        writeln!(out, "\n{}", Block::verdict(&blocks, report))?;
    }
    Ok(())
}
