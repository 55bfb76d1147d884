//! What an upgrade changes → Markdown for the ticket of the upgrade, as GitHub and GitLab share it.

use std::io::{self, Write};

use super::{blocks::Block, kept, report::UpgradeReport};
use crate::render::{
    check::markdown::{code, prose},
    key_filter::KeyFilter,
    list,
};

/// Writes a heading, and a table for each client for which anything changes. The first line is a comment by
/// which a script finds what it wrote before.
pub(super) fn write<'a>(report: &'a UpgradeReport<'a>, pin: bool, out: &mut dyn Write) -> io::Result<()> {
    let heading = match report.ends {
        [Some(from), Some(to)] => to.family().titled(format_args!("{from} to {to}")),
        [None, Some(to)] => to.family().titled(format_args!("to {to}")),
        _ => "kafka-clients".into(),
    };
    writeln!(out, "<!-- ackward upgrade -->\n### {heading}")?;
    let (mut same, mut above) = (Vec::new(), None);
    for block in Block::all(report) {
        let files = block.files(above.as_ref().filter(|_| !block.is_empty()), code);
        let parts = [files, prose(&block.about.who())].into_iter().filter(|part| !part.is_empty());
        let name = parts.collect::<Vec<_>>().join(": ");
        if block.is_empty() {
            same.push(name);
            continue;
        }
        let (from, to) = (block.first.from, block.first.to);
        let way = if report.ends.contains(&None) { format!(", {from} to {to}") } else { String::new() };
        writeln!(out, "\n{name}{way}\n\n| | | {} |\n|---|---|---|", block.direction())?;
        for line in &block.lines {
            let what: Vec<String> = line.what.iter().map(|text| prose(text)).collect();
            let since = line.since.map_or_else(String::new, |since| since.to_string());
            writeln!(out, "| {} | {} | {since} |", line.kind, what.join("<br>"))?;
        }
        let filter = KeyFilter::new(block.first.given.document);
        let adopt = block.adopt().iter().map(|entry| block.first.given.document.entry(*entry));
        let adopt: Vec<String> = adopt
            .map(|entry| format!("{} ({})", code(&filter.key(entry.written())), prose(&entry.describe())))
            .collect();
        if !adopt.is_empty() {
            writeln!(out, "\nSame as the new default: {}", list(&adopt))?;
        }
        above = Some(block);
    }
    if !same.is_empty() {
        writeln!(out, "\nNothing changes for {}", same.join("; "))?;
    }
    if pin { kept::markdown(report, out) } else { Ok(()) }
}
