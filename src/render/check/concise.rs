//! Renders each finding on one line: `path:line:column: warning[rule] message`.

use std::io::{self, Write};

use super::{
    TextStyle,
    display::scope_suffix,
    repeats::{OutputItem, format_omitted, truncate_repeats},
    style::severity_style,
};
use crate::{
    analysis::report::{Report, SecretsCache},
    render::escaped,
};

/// Writes one line per finding, and a count for repeated findings that are omitted.
pub(super) fn write(report: &Report, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let mut secrets = SecretsCache::new(report);
    for line in truncate_repeats(report.findings.iter().collect(), |finding| finding) {
        let (OutputItem::Finding(finding) | OutputItem::Omitted(finding, _)) = line;
        let file = report.file(finding.file);
        write!(out, "{}:", escaped(file.source().name()))?;
        if let OutputItem::Omitted(_, count) = line {
            writeln!(out, " {}", format_omitted(finding, count))?;
            continue;
        }

        if let Some(position) = report.position(finding) {
            write!(out, "{position}:")?;
        }
        let color = severity_style(finding.severity, style);
        write!(
            out,
            " {color}{}[{}]{color:#} {}",
            finding.severity.name(),
            finding.rule,
            secrets.file(finding.file).clean(&finding.message.to_string())
        )?;
        writeln!(out, "{}", scope_suffix(finding, file))?;
    }
    Ok(())
}
